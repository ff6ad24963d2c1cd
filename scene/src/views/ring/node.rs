//! A node on the ring: its disc, its versions of the key in question, and a few words about it.

use crate::layout::LETTERED;
use crate::mark::{Ink, Lettering, Mark, Point, Stroke, Thing};
use crate::palette::{Pattern, pattern};
use crate::ring::CROWD;
use crate::values::Values;
use crate::views::ring::dial::Dial;
use crate::{View, reach, text};
use ringside_core::{NodeId, Time};
use ringside_sim::{NodeSnapshot, NodeState};

/// The most nodes with room for words beside them.
const FEW: u32 = 24;
/// The smallest font size of a shortened name.
const SMALLEST_LABEL: f64 = 10.0;
/// The longest names that stand beside their nodes in full.
const FULL_NAME: usize = 10;

/// Draws a node; `heard` tells when the selected news reached it.
pub(crate) fn draw(
    view: &View<'_>,
    layout: &Dial,
    (node, heard): (NodeId, Option<&str>),
    values: Option<&Values>,
    marks: &mut Vec<Mark>,
) {
    let at = layout.node(node);
    let radius = radius(view, layout, node);
    halo(view, layout, node, radius, marks);
    let named = disc(view, node, (at, radius), marks);
    let chip = values.and_then(|values| values.draw(view, layout, node, marks));
    beside(view, layout, node, (named, heard, chip), marks);
}

/// Draws a disc: filled if the node is up, hollow with a slash if it is down, dashed if it is no member. Returns whether
/// its name fits into it.
pub(crate) fn disc(view: &View<'_>, node: NodeId, place: (Point, f64), marks: &mut Vec<Mark>) -> bool {
    disc_as(view, node, place, (view.is_up(node), view.state(node) == NodeState::Left), marks)
}

/// Draws a node as if it were up. A label that does not fit inside lies across it.
pub(crate) fn running_disc(view: &View<'_>, node: NodeId, place: (Point, f64), marks: &mut Vec<Mark>) {
    if !disc_as(view, node, place, (true, false), marks) && place.1 >= LETTERED {
        label_across(view, node, place.0, marks);
    }
}

fn label_across(view: &View<'_>, node: NodeId, at: Point, marks: &mut Vec<Mark>) {
    let label = Mark::text(at, view.label(node), Lettering::plain(SMALLEST_LABEL).bold(), Ink::Text);
    marks.extend(label.plate().into_iter().chain([label]));
}

fn disc_as(
    view: &View<'_>,
    node: NodeId,
    (at, radius): (Point, f64),
    (up, absent): (bool, bool),
    marks: &mut Vec<Mark>,
) -> bool {
    let inside = name_inside(view, node, radius);
    if absent {
        marks.push(Mark::circle(at, radius).fill(Ink::Ground).stroke(Stroke::dashed(Ink::Muted, 1.4)));
    } else if up {
        marks.push(Mark::circle(at, radius).fill(Ink::Node(node)).line_of(Ink::Rim, 1.3));
        // A shortened name fills its disc, and could not be read over a pattern.
        if inside.is_none() || view.label(node) == view.name(node) {
            texture(node, (at, radius), marks);
        }
    } else {
        hollow(node, (at, radius), marks);
    }
    if let Some(inside) = inside {
        marks.push(Mark::text(at, view.label(node), inside, if up { Ink::OnNode(node) } else { Ink::Muted }));
    }
    if !up && !absent && radius >= LETTERED {
        slash((at, radius), marks);
    }
    inside.is_some()
}

/// Draws a disc for a view without words beside its nodes. A label that does not fit inside lies across it.
pub(crate) fn labelled_disc(
    view: &View<'_>,
    node: NodeId,
    (at, radius): (Point, f64),
    marks: &mut Vec<Mark>,
) {
    if !disc(view, node, (at, radius), marks) && view.setup().names.len() <= FEW as usize / 2 {
        label_across(view, node, at, marks);
    }
}

/// The lettering of a node's label inside its disc; `None` if it does not fit.
pub(crate) fn name_inside(view: &View<'_>, node: NodeId, radius: f64) -> Option<Lettering> {
    let mut inside = Lettering::plain((radius * 0.78).clamp(11.0, 20.0)).bold();
    let label = view.label(node);
    if label != view.name(node) {
        // Shortened names shrink to one size, so that they are either all inside or all outside.
        inside.size = inside.size.min(radius * 2.7 / view.recording.labels().longest_label() as f64);
        let fits = inside.size >= SMALLEST_LABEL && inside.width(label) <= radius * 1.9;
        return (radius >= LETTERED && fits).then_some(inside);
    }
    (radius >= LETTERED && inside.width(label) <= radius * 1.75).then_some(inside)
}

/// The disc of a node that is down.
pub(crate) fn hollow(node: NodeId, (at, radius): (Point, f64), marks: &mut Vec<Mark>) {
    // The hue stays, as a ring between two thin lines: a pale hue alone would not show on a light page.
    let wide = (radius * 0.18).clamp(0.8, 4.5);
    marks.push(Mark::circle(at, radius).fill(Ink::Ground).line_of(Ink::Text, 1.0));
    marks.push(Mark::circle(at, radius - wide / 2.0 - 0.5).line_of(Ink::Node(node), wide));
}

/// A slash at the rim, which leaves the letter free.
pub(crate) fn slash((at, radius): (Point, f64), marks: &mut Vec<Mark>) {
    for turn in [0.125, 0.625] {
        let angle = std::f64::consts::TAU * turn;
        let slash = Mark::line(at.polar(radius * 0.62, angle), at.polar(radius * 1.14, angle));
        marks.push(slash.line_of(Ink::Text, 2.0));
    }
}

/// A node without a copy of the key in question is small.
pub(super) fn radius(view: &View<'_>, layout: &Dial, node: NodeId) -> f64 {
    let concerned =
        |key| view.snapshot.owners(key).contains(&node) || view.op().is_some_and(|op| op.via == node);
    let small = layout.around && !view.selection.asked && view.key().is_some_and(|key| !concerned(key));
    let holds = || {
        let node = view.snapshot.nodes.get(node.index());
        let of = |node: &NodeSnapshot, key| {
            node.store.get(key).is_some() || node.hints.of_key(key).next().is_some()
        };
        node.zip(view.key()).is_some_and(|(node, key)| of(node, key))
    };
    if small && !holds() { (layout.disc * 0.72).max(9.0) } else { layout.disc }
}

/// The mark around a disc that is selected, cut off from the selected one, or on its way in or out.
pub(super) fn halo(view: &View<'_>, layout: &Dial, node: NodeId, radius: f64, marks: &mut Vec<Mark>) {
    let at = layout.node(node);
    let ring = Mark::circle(at, radius + 4.0);
    if view.selection.node == Some(node) || view.selection.picked.contains(&node) {
        // Four corners, since a ring would mean that the node took part in a request.
        let (out, long) = (layout.edge().max(radius + 3.0) + 2.0, (radius * 0.5).max(4.0));
        for (x, y) in [(-1.0, -1.0), (1.0, -1.0), (1.0, 1.0), (-1.0, 1.0)] {
            let corner = at.moved(x * out, y * out);
            let ends = [corner.moved(-x * long, 0.0), corner, corner.moved(0.0, -y * long)];
            marks.push(Mark::path(&ends).line_of(Ink::Text, 2.6));
        }
    } else if view.selection.node.is_some_and(|selected| reach::is_cut_off(view, selected, node)) {
        marks.push(ring.stroke(Stroke::dashed(Ink::Muted, 1.6)));
    } else if view.state(node).is_moving() {
        marks.push(ring.stroke(Stroke::dashed(Ink::Text, 1.4)));
    }
}

/// Writes words above or below a disc, on the side away from the ring's middle and beyond the node's chip. `chip` is
/// the distance from the disc's middle to the outer edge of the chip. Where the band is in the way, the words stand on
/// the other side.
fn beside(
    view: &View<'_>,
    layout: &Dial,
    node: NodeId,
    (named, heard, chip): (bool, Option<&str>, Option<f64>),
    marks: &mut Vec<Mark>,
) {
    let mut words = words(view, layout, node, named);
    words.extend(heard.map(str::to_owned));
    if words.is_empty() {
        return;
    }
    let (told, lettering) = (words.join(" · "), Lettering::plain(layout.small).halo());
    let (half, tall) = (lettering.width(&told) / 2.0, layout.small / 2.0);
    let disc = layout.node(node);
    let away = layout.away(node);
    let outwards = disc.moved(0.0, away * (chip.unwrap_or(layout.edge()) + 2.0 + tall));
    let inwards = disc.moved(0.0, -away * (layout.edge() + 2.0 + tall));
    let places = [outwards, inwards].map(|at| layout.within_band(at, half, tall));
    let free = |at: &Point| {
        // The rim of these words would cut into letters beside them.
        let words = marks.iter().any(|mark| mark.reaches_into(*at, half + 3.0, tall + 2.0));
        !words && !hides_another(layout, node, *at, half, tall)
    };
    let place = places.into_iter().flatten().find(free);
    let Some(at) = place else { return };
    // The band may push the words between two nodes. A line then says whose they are.
    let as_near = |other: NodeId| other != node && layout.node(other).distance(at) < disc.distance(at) * 1.3;
    if (at.x - disc.x).abs() > half && view.setup().nodes().any(as_near) {
        let end = at.moved((disc.x - at.x).signum() * half * 0.2, (disc.y - at.y).signum() * (tall + 2.0));
        let rim = disc.towards(end, (layout.edge() + 1.0) / disc.distance(end));
        marks.push(Mark::line(rim, end).line_of(Ink::Muted, 1.0));
    }
    marks.push(Mark::text(at, told, lettering, Ink::Muted));
}

/// Whether words round `at` would cover the disc of a node other than `theirs`.
fn hides_another(layout: &Dial, theirs: NodeId, at: Point, half: f64, tall: f64) -> bool {
    (0..layout.nodes).map(NodeId).filter(|other| *other != theirs).any(|other| {
        let disc = layout.node(other);
        let (x, y) = ((disc.x - at.x).abs() - half, (disc.y - at.y).abs() - tall);
        libm::hypot(x.max(0.0), y.max(0.0)) < layout.disc
    })
}

/// The words for a node: its name where that does not fit inside, its zone, its condition.
pub(super) fn words(view: &View<'_>, layout: &Dial, node: NodeId, named: bool) -> Vec<String> {
    let pointed = view.selection.hover == Some(Thing::Node(node)) || view.selection.node == Some(node);
    let mut words = Vec::new();
    if layout.nodes > FEW && !pointed {
        // Among many nodes only the replicas of the key in question have names, and the node that is asked.
        let concerned = !view.selection.asked
            && (view.key().is_some_and(|key| view.snapshot.owners(key).contains(&node))
                || view.op().is_some_and(|op| op.via == node));
        if concerned || layout.nodes > CROWD {
            words.push(view.name_within(node, FULL_NAME).to_owned());
        }
        return words;
    }
    if !named {
        words.push(view.name_within(node, FULL_NAME).to_owned());
    }
    words.extend(view.setup().zone(node).map(str::to_owned));
    let state = view.state(node);
    // A slash says that a node is down.
    let said = state == NodeState::Down && !pointed && layout.lettered();
    if state != NodeState::Up && !said {
        words.push(view.condition(node).to_owned());
    } else if view.selection.node.is_some_and(|selected| reach::is_cut_off(view, selected, node)) {
        words.push("cut off".to_owned());
    }
    words.extend(hints(view, node));

    if state == NodeState::Up {
        words.extend(ails(view, node));
    }
    words
}

/// Hints for keys other than the one in question, whose own hint is shown as a chip.
fn hints(view: &View<'_>, node: NodeId) -> Option<String> {
    let kept = &view.snapshot.nodes.get(node.index())?.hints;
    let shown = view.key().map_or(0, |key| kept.of_key(key).count());
    match kept.len() - shown {
        0 => None,
        1 => Some("1 more hint".to_owned()).filter(|_| shown > 0).or_else(|| Some("1 hint".to_owned())),
        more => Some(format!("{more} hints")),
    }
}

/// The faults of a node that is up: slow links, or a wrong clock.
fn ails(view: &View<'_>, node: NodeId) -> Option<String> {
    /// Clocks are never quite alike: less than this is no fault, in µs.
    const ALIKE: u64 = 10_000;
    let snapshot = view.snapshot.nodes.get(node.index())?;
    let (wall, at): (Time, Time) = (snapshot.wall(view.snapshot.at), view.snapshot.at);
    let slow = (snapshot.slow > 1).then(|| "slow".to_owned());
    let off = |span: ringside_core::Span, sign: &str| {
        (span.as_micros() >= ALIKE).then(|| format!("clock {sign}{}", text::rounded(span)))
    };
    let told: Vec<String> =
        slow.into_iter().chain(off(wall.since(at), "+")).chain(off(at.since(wall), "−")).collect();
    (!told.is_empty()).then(|| told.join(" · "))
}

/// The pattern of a node that shares its hue with another. The middle stays free for the letter.
fn texture(node: NodeId, (at, radius): (Point, f64), marks: &mut Vec<Mark>) {
    let kind = pattern(node);
    let ink = Ink::OnNode(node);
    if kind == Pattern::Plain || radius < 5.0 {
        return;
    }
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
    if radius >= LETTERED {
        marks.push(Mark::circle(at, radius * 0.62).fill(Ink::Node(node)));
    }
}
