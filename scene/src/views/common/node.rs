//! A node's disc, with its name.
//!
//! A node's name is written inside its disc if it fits. Otherwise it may be on a *tag*, a small box that takes the place of the disc.

mod badges;
mod notes;
mod rim;

pub(crate) use badges::{badge, badges};
pub(crate) use notes::whole_label;
pub(crate) use notes::{clock, label};
pub(crate) use rim::rim;

use super::row::Row;
use crate::draw::canvas::{Canvas, Pinned};
use crate::draw::geometry::{Circle, Rect};
use crate::draw::mark::{Ink, Lettering, Mark, Point, Stroke};
use crate::draw::palette::{Pattern, pattern};
use crate::views::common::dial::Dial;
use crate::views::common::layout::LETTERED;
use crate::views::common::reach;
use crate::{Size, View};
use ringside_core::{Key, NodeId};
use ringside_sim::NodeSnapshot;

/// The largest cluster in which every node gets notes beside its disc.
const MOST_WITH_NOTES: u32 = 24;
/// The largest cluster in which long names are drawn on tags.
const MOST_TAGS: usize = 12;
/// How far a name tag may stick out beyond its disc. Message lines end about that far from the disc.
const OVERHANG: f64 = 6.5;
/// The smallest font size of a shortened name.
const SMALLEST_LABEL: f64 = 10.0;
/// The width that an unabbreviated name is scaled down to inside a disc, as a multiple of the disc's radius.
const NAME_IN_A_DISC: f64 = 1.74;
/// The font of a name tag, the box that replaces a disc that is too small for the name.
pub(crate) const TAG: Lettering = Lettering::plain(SMALLEST_LABEL).bold();
pub(crate) const TAG_HEIGHT: f64 = TAG.size + 5.0;
/// The most characters of a name that is written in full beside its node.
pub(crate) const FULL_NAME: usize = 12;

/// How a node's disc is painted.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Condition {
    /// Filled.
    Up,
    /// Hollow, with a slash.
    Down,
    /// Dashed: the node is not a member of the ring.
    Absent,
}

impl Condition {
    fn of(view: &View<'_>, node: NodeId) -> Self {
        if view.has_left(node) {
            Self::Absent
        } else if view.is_up(node) {
            Self::Up
        } else {
            Self::Down
        }
    }
}

/// Draws a node's disc, with its name if that [fits](is_named).
pub(crate) fn disc(view: &View<'_>, node: NodeId, circle: Circle, canvas: &mut Canvas) {
    disc_as(view, node, circle, Condition::of(view, node), Naming::of(view, node, circle.radius), canvas);
}

/// Draws a further token of a node.
pub(crate) fn token(view: &View<'_>, node: NodeId, circle: Circle, canvas: &mut Canvas) {
    match Naming::of(view, node, circle.radius) {
        Naming::OnTag => draw_tag(view, node, circle.centre, Condition::of(view, node), canvas),
        Naming::Inside(_) | Naming::Elsewhere => disc(view, node, circle, canvas),
    }
}

/// Draws a node's disc without its name, for a caller that writes the name itself.
pub(crate) fn unnamed_disc(view: &View<'_>, node: NodeId, circle: Circle, canvas: &mut Canvas) {
    disc_as(view, node, circle, Condition::of(view, node), Naming::Elsewhere, canvas);
}

/// Draws a node's disc as if the node were up. A name that does not fit inside goes on a tag, if the tag is at most
/// `width` wide.
pub(crate) fn running_disc(view: &View<'_>, node: NodeId, circle: Circle, width: f64, canvas: &mut Canvas) {
    disc_as(view, node, circle, Condition::Up, Naming::within(view, node, circle.radius, width), canvas);
}

/// Draws a node's disc for a view that writes no labels beside its nodes. In a small cluster, a name that does not fit inside goes on
/// a tag, if the tag is at most `width` wide.
pub(crate) fn labelled_disc(view: &View<'_>, node: NodeId, circle: Circle, width: f64, canvas: &mut Canvas) {
    let width = if view.setup().names.len() <= MOST_TAGS { width } else { 0.0 };
    let naming = Naming::within(view, node, circle.radius, width);
    disc_as(view, node, circle, Condition::of(view, node), naming, canvas);
}

/// The width of the name tag that [`labelled_disc`] draws for a node in this layout; 0 if it draws no tag.
pub(crate) fn labelled_width(view: &View<'_>, dial: &Dial, node: NodeId) -> f64 {
    let is_tagged = view.setup().names.len() <= MOST_TAGS
        && matches!(Naming::within(view, node, dial.disc, room_for_tag(dial, node)), Naming::OnTag);
    if is_tagged { tag_width(view, node) } else { 0.0 }
}

/// The greatest width that a node's name tag can have without touching the discs or tags of the nodes to its left and right.
pub(crate) fn room_for_tag(dial: &Dial, node: NodeId) -> f64 {
    let at = dial.node(node);
    let others = (0..dial.nodes.min(MOST_WITH_NOTES))
        .map(NodeId)
        .filter(|other| *other != node)
        .map(|other| dial.node(other));
    let beside = others.filter(|other| (other.y - at.y).abs() < dial.disc + TAG_HEIGHT / 2.0);
    beside.map(|other| (other.x - at.x).abs() - 1.0).fold(f64::INFINITY, f64::min)
}

/// Draws a node as the heading of a table column: always as if it were up, and not as a target for callouts. The name goes inside the
/// disc, or else on a tag at most `width` wide. If neither fits, a replica shows its number in the preference list.
pub(crate) fn small_disc(view: &View<'_>, node: NodeId, circle: Circle, width: f64, canvas: &mut Canvas) {
    let inside = name_inside(view, node, circle.radius);
    if inside.is_none() && tag_width(view, node) <= width {
        return draw_tag(view, node, circle.centre, Condition::Up, canvas);
    }
    canvas.draw(circle.mark().fill(Ink::Node(node)).line_of(Ink::Rim, 1.0));
    if let Some(lettering) = inside {
        canvas.text(circle.centre, view.label(node), lettering, Ink::OnNode(node));
    } else if let Some(rank) =
        view.key().and_then(|key| view.snapshot.owners(key).iter().position(|it| *it == node))
    {
        canvas.text(circle.centre, (rank + 1).to_string(), Lettering::plain(11.0).bold(), Ink::OnNode(node));
    }
}

/// A node's [small disc](small_disc) at the start of a row, or a tag if its label does not fit into the disc.
pub(crate) fn head(view: &View<'_>, node: NodeId, radius: f64) -> Row {
    let size = Size::new(column_width(view, [node].into_iter(), radius).max(radius * 2.0), radius * 2.0);
    let draw = |canvas: &mut Canvas| {
        small_disc(view, node, Circle::new(Point::default(), radius), size.width, canvas);
    };
    Row::of_marks(Canvas::layer_of(size, draw).marks, size)
}

/// What stands before a node's whole name in a row: its [`head`], or a plain disc if a tag would only repeat a part of that name.
pub(crate) fn head_before_name(view: &View<'_>, node: NodeId, radius: f64) -> Row {
    if !is_tag_in_name(view, node, radius) {
        return head(view, node, radius);
    }
    let disc = Mark::circle(Point::default(), radius * 0.75).fill(Ink::Node(node)).line_of(Ink::Rim, 1.0);
    Row::of_marks(vec![disc], Size::new(radius * 1.5, radius * 2.0))
}

/// Whether a node's short label is a part of its name, and too long for a disc of this radius: `euw1-a` of `sess-euw1-a`.
pub(crate) fn is_tag_in_name(view: &View<'_>, node: NodeId, radius: f64) -> bool {
    let label = view.label(node);
    label != view.name(node) && view.name(node).contains(label) && name_inside(view, node, radius).is_none()
}

/// The column width that the name tags of these nodes need; 0 if every name fits inside a disc of this radius.
pub(crate) fn column_width(view: &View<'_>, nodes: impl Iterator<Item = NodeId>, radius: f64) -> f64 {
    let tagged = nodes.filter(|node| name_inside(view, *node, radius).is_none());
    tagged.map(|node| tag_width(view, node) + 2.0).fold(0.0, f64::max)
}

/// Where a node's name is written. A node has the same name throughout a picture, so a name is never shortened further to fit a disc.
#[derive(Clone, Copy)]
enum Naming {
    Inside(Lettering),
    /// On a tag, a small box that replaces the disc and is wider than it.
    OnTag,
    /// Not on the disc.
    Elsewhere,
}

impl Naming {
    fn of(view: &View<'_>, node: NodeId, radius: f64) -> Self {
        let fits = || {
            view.setup().names.len() <= MOST_TAGS
                && view.setup().nodes().all(|node| tag_width(view, node) / 2.0 <= radius + OVERHANG)
        };
        let naming = Self::within(view, node, radius, f64::INFINITY);
        if matches!(naming, Self::OnTag) && !fits() { Self::Elsewhere } else { naming }
    }

    /// Puts the name inside the disc if it fits, or else on a tag if that is at most `width` wide.
    fn within(view: &View<'_>, node: NodeId, radius: f64, width: f64) -> Self {
        match name_inside(view, node, radius) {
            Some(lettering) => Self::Inside(lettering),
            None if radius >= LETTERED && tag_width(view, node) <= width => Self::OnTag,
            None => Self::Elsewhere,
        }
    }
}

/// The least radius at which every disc has its name inside. `None` if that would make the discs too large for a small ring.
pub(crate) fn least_radius(view: &View<'_>) -> Option<f64> {
    const LARGEST: f64 = 17.0;
    let nodes = view.setup().nodes().take(MOST_TAGS + 1);
    let widest = nodes.map(|node| TAG.width(view.label(node))).fold(0.0, f64::max);
    Some(widest / NAME_IN_A_DISC + 0.05)
        .filter(|radius| *radius <= LARGEST && view.setup().names.len() <= MOST_TAGS)
}

/// The least radius at which every disc of a small cluster has its name on a tag; 0 in a large cluster.
pub(crate) fn radius_for_tags(view: &View<'_>) -> f64 {
    let nodes = view.setup().nodes().filter(|_| view.setup().names.len() <= MOST_TAGS);
    nodes.map(|node| tag_width(view, node) / 2.0 - OVERHANG + 0.05).fold(0.0, f64::max)
}

/// Whether [`disc`] draws the node's name on a disc of this radius.
pub(crate) fn is_named(view: &View<'_>, node: NodeId, radius: f64) -> bool {
    !matches!(Naming::of(view, node, radius), Naming::Elsewhere)
}

/// Half the width of what [`disc`] draws: the disc's radius, or half the width of its name tag if that is greater.
pub(crate) fn half_width(view: &View<'_>, node: NodeId, radius: f64) -> f64 {
    let is_tagged = matches!(Naming::of(view, node, radius), Naming::OnTag);
    if is_tagged { radius.max(tag_width(view, node) / 2.0) } else { radius }
}

/// The largest [`half_width`] of any node.
pub(crate) fn largest_half_width(view: &View<'_>, radius: f64) -> f64 {
    view.setup().nodes().take(MOST_TAGS).map(|node| half_width(view, node, radius)).fold(radius, f64::max)
}

/// Two circles that cover the ends of the tag that [`disc`] draws at `at`; none if it draws no tag.
fn tag_ends(view: &View<'_>, node: NodeId, at: Point, radius: f64) -> Vec<Circle> {
    let half = half_width(view, node, radius);
    let end = |side: f64| Circle::new(at.moved(side * (half - TAG_HEIGHT / 2.0), 0.0), TAG_HEIGHT / 2.0);
    if half > radius { vec![end(-1.0), end(1.0)] } else { Vec::new() }
}

pub(crate) fn tag_width(view: &View<'_>, node: NodeId) -> f64 {
    TAG.width(view.label(node)) + 6.0
}

/// The outline of a node's tag.
pub(crate) fn tag(view: &View<'_>, node: NodeId, at: Point) -> Mark {
    Rect::new(at, Size::new(tag_width(view, node), TAG_HEIGHT)).plaque()
}

fn draw_tag(view: &View<'_>, node: NodeId, at: Point, condition: Condition, canvas: &mut Canvas) {
    let (fill, rim, ink) = match condition {
        Condition::Up => (Ink::Node(node), Ink::Rim, Ink::OnNode(node)),
        Condition::Down | Condition::Absent => (Ink::Ground, Ink::Muted, Ink::Muted),
    };
    canvas.draw(tag(view, node, at).fill(fill).line_of(rim, 1.0));
    canvas.text(at, view.label(node), TAG, ink);
}

/// Draws a node as its tag alone. Labels keep clear of its `circle` all the same, since lines end there.
fn tag_as(view: &View<'_>, node: NodeId, circle: Circle, condition: Condition, canvas: &mut Canvas) {
    canvas.placer().take_disc(circle);
    let size = Size::new(tag_width(view, node), TAG_HEIGHT.max(circle.radius * 1.2));
    let outline = Rect::new(circle.centre, size).plaque();
    let (shape, ink) = match condition {
        Condition::Up => (outline.fill(Ink::Node(node)).line_of(Ink::Rim, 1.3), Ink::OnNode(node)),
        Condition::Down => (outline.fill(Ink::Ground).line_of(Ink::Node(node), 2.0), Ink::Muted),
        Condition::Absent => (outline.fill(Ink::Ground).stroke(Stroke::dashed(Ink::Muted, 1.4)), Ink::Muted),
    };
    canvas.draw(shape);
    canvas.text(circle.centre, view.label(node), TAG, ink);
    if condition == Condition::Down {
        canvas.draw_all(slash(Circle::new(circle.centre, circle.radius.max(TAG_HEIGHT)), 0.0));
    }
}

fn disc_as(
    view: &View<'_>,
    node: NodeId,
    circle: Circle,
    condition: Condition,
    naming: Naming,
    canvas: &mut Canvas,
) {
    canvas.pin(Pinned::Node(node), circle.bounds());
    if matches!(naming, Naming::OnTag) {
        return tag_as(view, node, circle, condition, canvas);
    }
    let label = view.label(node);
    let name_half_width = if let Naming::Inside(inside) = naming { inside.width(label) / 2.0 } else { 0.0 };
    match condition {
        Condition::Absent => {
            canvas.draw(circle.mark().fill(Ink::Ground).stroke(Stroke::dashed(Ink::Muted, 1.4)));
        }
        Condition::Down => canvas.draw_all(hollow(node, circle, name_half_width)),
        Condition::Up => {
            canvas.draw(circle.mark().fill(Ink::Node(node)).line_of(Ink::Rim, 1.3));
            match naming {
                // A shortened name fills its disc, and could not be read over a pattern.
                Naming::Inside(_) if label != view.name(node) => {}
                Naming::Inside(inside) => {
                    let letters = libm::hypot(inside.width(label), inside.size) / 2.0;
                    canvas.draw_all(pattern_marks(node, circle, Some(letters)));
                }
                Naming::OnTag | Naming::Elsewhere => canvas.draw_all(pattern_marks(node, circle, None)),
            }
        }
    }
    let slash =
        (condition == Condition::Down && circle.radius >= LETTERED).then(|| slash(circle, name_half_width));
    if let Naming::Inside(inside) = naming {
        let ink = if condition == Condition::Up { Ink::OnNode(node) } else { Ink::Muted };
        canvas.text(circle.centre, label, inside, ink);
    }
    canvas.draw_all(slash.into_iter().flatten());
}

/// The lettering of a node's label inside its disc; `None` if it does not fit.
pub(crate) fn name_inside(view: &View<'_>, node: NodeId, radius: f64) -> Option<Lettering> {
    let mut inside = Lettering::plain((radius * 0.78).clamp(11.0, 20.0)).bold();
    let label = view.label(node);
    if label != view.name(node) {
        // All abbreviated names get the same font size, chosen for the longest, so that they are either all inside their discs or all
        // outside.
        inside.size = inside.size.min(radius * 2.7 / view.recording.labels().longest_label() as f64);
        let fits = inside.size >= SMALLEST_LABEL && inside.width(label) <= radius * 1.9;
        return (radius >= LETTERED && fits).then_some(inside);
    }
    if view.setup().names.len() <= MOST_WITH_NOTES as usize && view.recording.labels().longest_label() > 1 {
        // Unabbreviated names also shrink to a common font size, provided that the widest one is still legible at that size.
        let widest = view.setup().nodes().map(|node| inside.width(view.label(node))).fold(0.0, f64::max);
        let size = inside.size * radius * NAME_IN_A_DISC / widest;
        inside.size = if size >= SMALLEST_LABEL { size.min(inside.size) } else { inside.size };
    }
    (radius >= LETTERED && inside.width(label) <= radius * 1.75).then_some(inside)
}

/// The hollow disc of a node that is down. The name inside extends `name_half_width` pixels from the centre, and the coloured rim
/// leaves space for it.
pub(crate) fn hollow(node: NodeId, circle: Circle, name_half_width: f64) -> [Mark; 2] {
    // The node's colour remains as a rim with a thin dark outline, since a pale colour alone would not show on a light page.
    let wide = (circle.radius * 0.18).min((circle.radius - name_half_width - 1.0).max(1.8)).clamp(0.8, 4.5);
    [
        circle.mark().fill(Ink::Ground).line_of(Ink::Text, 1.0),
        circle.grown(-wide / 2.0 - 0.5).mark().line_of(Ink::Node(node), wide),
    ]
}

/// The slash through the disc of a node that is down. Only its two ends are drawn, to spare the name, which extends `name_half_width`
/// pixels from the centre.
pub(crate) fn slash(Circle { centre, radius }: Circle, name_half_width: f64) -> [Mark; 2] {
    let (inner, outer) = if name_half_width > radius * 0.62 { (0.8, 1.3) } else { (0.62, 1.14) };
    [0.125, 0.625].map(|turn| {
        let angle = std::f64::consts::TAU * turn;
        Mark::line(centre.polar(radius * inner, angle), centre.polar(radius * outer, angle))
            .line_of(Ink::Text, 2.0)
    })
}

/// The radius of a node's disc: smaller if the node is not a replica of the current key, holds none of it, and did not get the request.
pub(crate) fn radius(view: &View<'_>, dial: &Dial, node: NodeId) -> f64 {
    let was_asked = |key: &Key| view.steady_op().is_some_and(|op| op.key == *key && op.via == node);
    let concerned = |key| view.snapshot.owners(key).contains(&node) || was_asked(key);
    let small = dial.around && !view.selection.asked && view.key().is_some_and(|key| !concerned(key));
    let holds = || {
        let node = view.snapshot.nodes.get(node.index());
        let of = |node: &NodeSnapshot, key| {
            node.store.get(key).is_some() || node.hints.of_key(key).next().is_some()
        };
        node.zip(view.key()).is_some_and(|(node, key)| of(node, key))
    };
    if small && !holds() { small_radius(view, dial, node) } else { dial.disc }
}

/// The reduced radius for a node that is not involved in the request. The disc keeps its full size if its name would not fit
/// otherwise.
pub(crate) fn small_radius(view: &View<'_>, dial: &Dial, node: NodeId) -> f64 {
    let reduced = (dial.disc * 0.66).max(LETTERED).min(dial.disc);
    let is_inside = |radius| name_inside(view, node, radius).is_some();
    let loses_name = is_inside(dial.disc) && !is_inside(reduced)
        || is_named(view, node, dial.disc) && !is_named(view, node, reduced);
    if loses_name { dial.disc } else { reduced }
}

/// The mark around a node that is selected, cut off from the selected node, or joining or leaving.
pub(crate) fn halo(view: &View<'_>, dial: &Dial, node: NodeId, radius: f64) -> Vec<Mark> {
    let mut marks = Vec::new();
    let at = dial.node(node);
    let ring = Mark::circle(at, radius + 4.0);
    if view.selection.node == Some(node) || view.selection.picked.contains(&node) {
        // The selection is a solid ring inside the margin that labels keep from a disc, so that it crosses none of them.
        marks.push(Mark::circle(at, radius + 2.8).line_of(Ink::Text, 2.6));
    } else if view.selection.node.is_some_and(|selected| reach::is_cut_off(view, selected, node)) {
        marks.push(ring.stroke(Stroke::dashed(Ink::Muted, 1.6)));
    } else if view.state(node).is_moving() {
        marks.push(ring.stroke(Stroke::dashed(Ink::Text, 1.4)));
    }
    marks
}

/// The pattern that distinguishes nodes of the same hue. The pattern has the label's colour, so it is faint and stays
/// clear of the label, whose corners lie `letters` pixels from the centre.
fn pattern_marks(node: NodeId, Circle { centre: at, radius }: Circle, letters: Option<f64>) -> Vec<Mark> {
    let kind = pattern(node);
    let ink = Ink::OnNode(node);
    let plain = letters.map(|letters| (letters + 1.0).max(radius * 0.68));
    if kind == Pattern::Plain || radius < 5.0 || plain.is_some_and(|plain| plain > radius - 1.5) {
        return Vec::new();
    }
    let mut marks = Vec::new();
    let step = (radius / 3.0).max(3.0);
    let lines = (radius / step) as i32;
    for line in -lines..=lines {
        let off = f64::from(line) * step;
        let half = libm::sqrt((radius * radius - off * off).max(0.0)) - 1.4;
        if half < 1.0 {
            continue;
        }
        if kind == Pattern::Dots {
            for dot in -lines..=lines {
                let along = f64::from(dot) * step;
                if along.abs() < half {
                    marks.push(Mark::circle(at.moved(along, off), 1.2).fill(ink));
                }
            }
            continue;
        }
        marks.push(Mark::line(at.moved(off, -half), at.moved(off, half)).line_of(ink, 1.1));
        if kind == Pattern::Grid {
            marks.push(Mark::line(at.moved(-half, off), at.moved(half, off)).line_of(ink, 1.1));
        }
    }
    marks.iter_mut().for_each(|mark| mark.opacity = 0.55);
    marks.extend(plain.map(|plain| Mark::circle(at, plain).fill(Ink::Node(node))));
    marks
}
