//! Draws the nodes in their racks. A replica of the view's key has a full-size disc, and a badge with its rank among the replicas in
//! its datacenter. Below each disc are a chip with the node's value, and notes such as `down`.

use super::floor::{Floor, LEAST_RADIUS_WITH_CHIP};
use crate::View;
use crate::draw::canvas::Canvas;
use crate::draw::geometry::{Circle, Rect};
use crate::draw::label::Label;
use crate::draw::mark::{Ink, Lettering, Point, Thing};
use crate::draw::needs::Part;
use crate::draw::parts::SMALLEST_TEXT;
use crate::facts::busy::Utilization;
use crate::narration::label;
use crate::views::common::chips::{Chips, UNLIMITED};
use crate::views::common::layout::LETTERED;
use crate::views::common::node;
use crate::views::common::part::{self, Role};
use crate::views::common::staging::Staging;
use crate::views::common::values::Values;
use ringside_core::NodeId;
use ringside_sim::NodeState;
use std::collections::BTreeMap;

/// The radius of the badge that shows a replica's rank in its datacenter.
const BADGE: f64 = 7.0;

/// The replicas of the view's key, and the values that the nodes hold for that key.
pub(super) struct KeyHolders {
    /// The replicas in the order of the preference list. Empty if the view has no key, or while a quiz asks the
    /// reader where the key is stored.
    replicas: Vec<NodeId>,
    values: Option<Values>,
}

/// The space below one node's disc, which is filled from the top with the node's name, value and notes.
struct BelowDisc {
    node: NodeId,
    /// The centre of the top edge of the next row.
    next: Point,
    lines_left: usize,
}

impl KeyHolders {
    pub(super) fn of(view: &View<'_>) -> Self {
        let key = view.key().filter(|_| !view.selection.asked);
        Self {
            replicas: key.map(|key| view.snapshot.owners(key)).unwrap_or_default(),
            values: Values::of_key(view),
        }
    }

    /// The radius of a node's disc. The disc is smaller if the node is no replica, holds no value for the key and has received none
    /// of the shown requests, unless its name would then not fit.
    pub(super) fn radius(&self, view: &View<'_>, floor: &Floor<'_>, node: NodeId) -> f64 {
        let takes_part = self.replicas.is_empty()
            || self.replicas.contains(&node)
            || self.holds(view, node)
            || floor.slots.iter().any(|slot| slot.client.op.is_some_and(|op| op.via == node));
        let reduced = (floor.disc * 0.7).max(LETTERED).min(floor.disc);
        let keeps_name = node::name_inside(view, node, reduced).is_some() || floor.has_names_below;
        if takes_part || !keeps_name { floor.disc } else { reduced }
    }

    fn holds(&self, view: &View<'_>, node: NodeId) -> bool {
        self.values.as_ref().is_some_and(|values| values.at(view, node).is_some())
    }
}

pub(super) fn draw<'a>(
    view: &View<'a>,
    floor: &Floor<'a>,
    followed: &[Staging<'a>],
    shares: &[(NodeId, [String; 2])],
    canvas: &mut Canvas,
) {
    let mut holders = KeyHolders::of(view);
    holders.values.take_if(|_| followed.iter().any(|staging| !staging.has_values));
    let mut spaces = Vec::new();
    for (node, at) in floor.places() {
        draw_disc(view, floor, &holders, node, at, canvas);
        let mut space = BelowDisc { node, next: at.moved(0.0, floor.disc + 2.0), lines_left: floor.lines };
        if floor.has_names_below {
            space.write_name(view, floor, canvas);
        }
        space.draw_chip(view, floor, &holders, canvas);
        spaces.push(space);
    }
    let mut roles = BTreeMap::<NodeId, Role>::new();
    for staging in followed.iter().rev().filter(|_| !canvas.is_bare()) {
        roles.extend(part::roles(view, staging));
    }
    let notes = |node: NodeId| {
        let share = shares.iter().find(|(of, _)| *of == node).map(|(_, share)| share);
        notes(view, floor, &holders, node, roles.get(&node).cloned().unwrap_or_default(), share)
    };
    let notes: Vec<Vec<Vec<String>>> = spaces.iter().map(|space| notes(space.node)).collect();
    // Every node writes its first note before any writes its second, since a long note takes room from its neighbours.
    for rank in 0..notes.iter().map(Vec::len).max().unwrap_or(0) {
        for (space, notes) in spaces.iter_mut().zip(&notes) {
            if let Some(wordings) = notes.get(rank) {
                space.write(floor, wordings, canvas);
            }
        }
    }
}

/// Draws the rims of nodes that have a capacity. They are thin, since the notes begin just below a disc.
pub(in crate::views::datacenters) fn draw_rims(view: &View<'_>, floor: &Floor<'_>, canvas: &mut Canvas) {
    const WIDTH: f64 = 2.4;
    let Some(utilization) = Utilization::of(view) else { return };
    let holders = KeyHolders::of(view);
    for (node, at) in floor.places() {
        let rim = Circle::new(at, holders.radius(view, floor, node) + WIDTH / 2.0);
        canvas.underlay(utilization.of_node(node).into_iter().flat_map(|busy| node::rim(rim, WIDTH, busy)));
    }
}

fn draw_disc(
    view: &View<'_>,
    floor: &Floor<'_>,
    holders: &KeyHolders,
    node: NodeId,
    at: Point,
    canvas: &mut Canvas,
) {
    /// The angle of the replica badge, in radians clockwise from the top. The badge is beside the disc, since lines end above the
    /// disc and the value is below it.
    const BADGE_DIRECTION: f64 = 1.85;
    let circle = Circle::new(at, holders.radius(view, floor, node));
    canvas.spot(Thing::Node(node), at, floor.reach());
    if view.selection.node == Some(node) {
        canvas.draw(circle.grown(4.0).mark().line_of(Ink::Text, 2.0));
    }
    if floor.has_names_below {
        node::unnamed_disc(view, node, circle, canvas);
    } else {
        node::disc(view, node, circle, canvas);
    }
    let is_local = |replica: &&NodeId| view.setup().centre(**replica) == view.setup().centre(node);
    let rank = (1..).zip(holders.replicas.iter().filter(is_local)).find(|(_, replica)| **replica == node);
    let half_width =
        if floor.has_names_below { circle.radius } else { node::half_width(view, node, circle.radius) };
    let has_room = circle.radius >= LETTERED && floor.room(node) >= (half_width + BADGE) * 2.0 - 2.0;
    if let Some((number, _)) = rank.filter(|_| has_room) {
        // The badge may overlap the disc's rim, unless a long name inside the disc extends to that rim.
        let overlap =
            if view.recording.labels().longest_label() > 2 && !floor.has_names_below { 1.0 } else { 4.0 };
        canvas.draw_all(node::badge(at.polar(half_width + BADGE - overlap, BADGE_DIRECTION), BADGE, number));
    }
}

/// The notes for a node, such as `down` or `hint for B`, the most important first. Each note is a list of
/// alternative texts, longest first.
fn notes<'a>(
    view: &View<'a>,
    floor: &Floor<'a>,
    holders: &KeyHolders,
    node: NodeId,
    role: Role,
    share: Option<&[String; 2]>,
) -> Vec<Vec<String>> {
    let values = holders.values.as_ref();
    let mut notes = Vec::new();
    // If a whole datacenter is down, its box says so, and its nodes do not repeat that.
    let is_site_down = floor.site(node).is_some_and(|site| site.is_down(view));
    if view.standing(node) != NodeState::Up && !is_site_down {
        notes.push(vec![view.word(view.condition(node))]);
    }
    let hint = values.and_then(|values| hint(view, values, node));
    let has_hint = hint.is_some();
    notes.extend(hint.or_else(|| Some(vec![values?.word(view, node, View::name)?])));
    notes.extend(role.words(view, has_hint).into_iter().map(|words| vec![words]));
    if view.snapshot.nodes.get(node.index()).is_some_and(|it| it.state == NodeState::Up && it.slow > 1) {
        notes.push(vec![view.word("slow")]);
    }
    notes.extend(share.map(|wordings| wordings.to_vec()));
    notes.retain(|wordings| wordings.iter().all(|words| !words.is_empty()));
    notes
}

/// Alternative texts, longest first, for the hints that a node holds for the view's key; `None` if it holds none.
fn hint(view: &View<'_>, values: &Values, node: NodeId) -> Option<Vec<String>> {
    let owners = Some(values.hinted(view, node)).filter(|owners| !owners.is_empty())?;
    let named = view.say("hint for {node}", &[&label::nodes(view, &owners)]);
    let count = owners.len();
    let has_count = view.has_word_like(label::HINTS[usize::from(count > 1)], "hint for {node}");
    Some([named].into_iter().chain(has_count.then(|| view.count(count, label::HINTS))).collect())
}

impl BelowDisc {
    /// Uses up the next row of this height below the node, and returns the row's centre.
    fn take_row(&mut self, height: f64) -> Point {
        let middle = self.next.moved(0.0, height / 2.0);
        self.next = self.next.moved(0.0, height);
        middle
    }

    fn write_name<'a>(&mut self, view: &View<'a>, floor: &Floor<'a>, canvas: &mut Canvas) {
        let name = floor.name(view, self.node);
        let width = floor.room(self.node) + 2.0;
        let label =
            |words| Label::new(words, floor.note_lettering().bold(), Ink::Text).down_to(SMALLEST_TEXT);
        // The addresses of a rack differ at their end, so one that is too wide loses its first numbers.
        let endings = name.match_indices('.').filter(|_| name.starts_with('.')).map(|(at, _)| &name[at..]);
        let fitting = endings.map(label).find(|label| label.whole_within(width).is_some());
        canvas.label(&fitting.unwrap_or_else(|| label(name)), self.take_row(floor.line_height()), width);
    }

    fn draw_chip(&mut self, view: &View<'_>, floor: &Floor<'_>, holders: &KeyHolders, canvas: &mut Canvas) {
        /// The minimum width of a chip in which a truncated value is still readable, as a multiple of the font size.
        const NARROWEST: f64 = 3.8;
        let Some(chips) = holders.values.as_ref().and_then(|values| values.chips(view, self.node)) else {
            return;
        };
        let usual = floor.small - 0.5;
        let whole = |other| Some(holders.values.as_ref()?.chips(view, other)?.whole_row(view, usual).width);
        let room = floor.chip_room(self.node, whole);
        let is_too_wide = |chips: &Chips| chips.whole_row(view, SMALLEST_TEXT).width > room;
        let chips = if canvas.is_whole() && is_too_wide(&chips) { chips.counted(view) } else { chips };
        let is_whole = |size: &f64| chips.row(view, *size, UNLIMITED).width <= room;
        let may_be_cut =
            |size: &f64| !canvas.is_whole() && chips.least_width() == 0.0 && room >= NARROWEST * size;
        let size =
            [usual, SMALLEST_TEXT].into_iter().find(is_whole).or(Some(SMALLEST_TEXT).filter(may_be_cut));
        let row = match size.filter(|_| floor.disc >= LEAST_RADIUS_WITH_CHIP) {
            // A value that fits gets unlimited width, so that rounding the width down to whole characters cannot truncate it.
            Some(size) if is_whole(&size) => chips.row_of_height(view, size, floor.chip_height(), UNLIMITED),
            Some(size) => chips.row_of_height(view, size, floor.chip_height(), room),
            None => {
                canvas.need_below(Part::Values);
                chips.dot(view)
            }
        };
        let at = self.take_row(row.height + 1.0);
        canvas.draw_all(row.at(at));
    }

    /// Writes a note below the node: the first of its alternative texts that overlaps no other text and stays
    /// within the datacenter's box.
    fn write(&mut self, floor: &Floor<'_>, wordings: &[String], canvas: &mut Canvas) {
        /// The space between a note and its neighbours.
        const APART: f64 = 3.0;
        let Some(site) = floor.site(self.node).filter(|_| self.lines_left > 0) else { return };
        let at = self.next.moved(0.0, floor.line_height() / 2.0);
        let lettering: Lettering = floor.note_lettering();
        let texts = canvas.texts();
        let has_room = |rect: Rect| {
            rect.left() >= site.frame.left + APART
                && rect.right() <= site.frame.right - APART
                && texts.iter().all(|text| !text.overlaps(rect.padded(APART * 2.0, 0.0)))
        };
        // The width is limited because a note that extends under the neighbouring disc would seem to describe that neighbour.
        let widest = floor.room(self.node) * 1.5;
        let fits = |words: &&String| lettering.width(words) <= widest && has_room(lettering.rect(at, words));
        if let Some(words) = wordings.iter().find(fits) {
            canvas.text(self.take_row(floor.line_height()), words, lettering, Ink::Muted);
            self.lines_left -= 1;
        }
    }
}
