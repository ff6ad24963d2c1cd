//! The nodes in their racks. A replica has a large disc with its number within its datacenter.
//! Below each disc are the chip of its value and a few words.

use super::floor::{CHIPPED, Floor};
use crate::View;
use crate::draw::canvas::Canvas;
use crate::draw::geometry::{Circle, Rect};
use crate::draw::label::Label;
use crate::draw::mark::{Ink, Lettering, Point, Thing};
use crate::draw::parts::SMALLEST_TEXT;
use crate::narration::label;
use crate::views::ring::layout::LETTERED;
use crate::views::ring::node;
use crate::views::ring::part::{self, Role};
use crate::views::ring::staging::Staging;
use crate::views::ring::values::Values;
use ringside_core::NodeId;
use ringside_sim::NodeState;
use ringside_sim::availability::Share;
use std::collections::BTreeMap;

/// The radius of the badge with a replica's number.
const BADGE: f64 = 7.0;

/// The nodes that have to do with the view's key.
pub(super) struct Parties {
    /// In the order of the preference list; empty without a key, or while the reader is asked where it lives.
    replicas: Vec<NodeId>,
    values: Option<Values>,
}

/// A node while its words are written.
struct Seat {
    node: NodeId,
    /// The middle of its next line.
    next: Point,
    lines_left: usize,
}

impl Parties {
    pub(super) fn of(view: &View<'_>) -> Self {
        let key = view.key().filter(|_| !view.selection.asked);
        Self {
            replicas: key.map(|key| view.snapshot.owners(key)).unwrap_or_default(),
            values: Values::of_key(view),
        }
    }

    /// A node's disc is smaller if it is no replica, holds nothing of the key, and was not asked. It keeps the size that its name needs.
    pub(super) fn radius(&self, view: &View<'_>, floor: &Floor<'_>, node: NodeId) -> f64 {
        let takes_part = self.replicas.is_empty()
            || self.replicas.contains(&node)
            || self.holds(view, node)
            || floor.stands.iter().any(|stand| stand.member.op.is_some_and(|op| op.via == node));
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
    ownership: &[(NodeId, Share)],
    canvas: &mut Canvas,
) {
    let parties = Parties::of(view);
    let mut seats = Vec::new();
    for (node, at) in floor.places() {
        draw_disc(view, floor, &parties, node, at, canvas);
        let mut seat = Seat { node, next: at.moved(0.0, floor.disc + 2.0), lines_left: floor.lines };
        if floor.has_names_below {
            seat.write_name(view, floor, canvas);
        }
        seat.draw_chip(view, floor, &parties, canvas);
        seats.push(seat);
    }
    let mut roles = BTreeMap::<NodeId, Role>::new();
    for staging in followed.iter().rev().filter(|_| !canvas.is_bare()) {
        roles.extend(part::roles(view, staging));
    }
    let notes = |node: NodeId| {
        let share = ownership.iter().find(|(owner, _)| *owner == node).map(|(_, share)| *share);
        notes(view, floor, &parties, node, roles.get(&node).copied().unwrap_or_default(), share)
    };
    let notes: Vec<Vec<Vec<String>>> = seats.iter().map(|seat| notes(seat.node)).collect();
    // Every node writes its first note before any writes its second, since a long note takes room from its neighbours.
    for rank in 0..notes.iter().map(Vec::len).max().unwrap_or(0) {
        for (seat, notes) in seats.iter_mut().zip(&notes) {
            if let Some(wordings) = notes.get(rank) {
                seat.write(floor, wordings, canvas);
            }
        }
    }
}

fn draw_disc(
    view: &View<'_>,
    floor: &Floor<'_>,
    parties: &Parties,
    node: NodeId,
    at: Point,
    canvas: &mut Canvas,
) {
    /// The direction of the badge: beside the disc, since lines end above it and chips lie below.
    const BADGE_DIRECTION: f64 = 1.85;
    let circle = Circle::new(at, parties.radius(view, floor, node));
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
    let rank = (1..).zip(parties.replicas.iter().filter(is_local)).find(|(_, replica)| **replica == node);
    let half_width =
        if floor.has_names_below { circle.radius } else { node::half_width(view, node, circle.radius) };
    let has_room = circle.radius >= LETTERED && floor.room(node) >= (half_width + BADGE) * 2.0 - 2.0;
    if let Some((number, _)) = rank.filter(|_| has_room) {
        // A badge may cover the rim of a disc with one letter, but a longer name reaches the rim.
        let overlap =
            if view.recording.labels().longest_label() > 2 && !floor.has_names_below { 1.0 } else { 4.0 };
        canvas.draw_all(node::badge(at.polar(half_width + BADGE - overlap, BADGE_DIRECTION), BADGE, number));
    }
}

/// What there is to say about a node, the most important first. Each note has its wordings, the longest first.
fn notes<'a>(
    view: &View<'a>,
    floor: &Floor<'a>,
    parties: &Parties,
    node: NodeId,
    role: Role,
    share: Option<Share>,
) -> Vec<Vec<String>> {
    let values = parties.values.as_ref();
    let mut notes = Vec::new();
    // The box of a datacenter that is down says so once.
    let is_site_down = floor.site(node).is_some_and(|site| site.is_down(view));
    if view.state(node) != NodeState::Up && !is_site_down {
        notes.push(vec![view.word(view.condition(node))]);
    }
    let hint = values.and_then(|values| hint(view, floor, values, node));
    let has_hint = hint.is_some();
    notes.extend(hint.or_else(|| Some(vec![values?.word(view, node)?])));
    notes.extend(role.words(view, has_hint).into_iter().map(|words| vec![words]));
    if view.snapshot.nodes.get(node.index()).is_some_and(|it| it.state == NodeState::Up && it.slow > 1) {
        notes.push(vec![view.word("slow")]);
    }
    notes.extend(share.map(|share| vec![view.say("owns {share}", &[&share.to_string()]), share.to_string()]));
    notes.retain(|wordings| wordings.iter().all(|words| !words.is_empty()));
    notes
}

/// The wordings of a node's hints for the key; `None` if it has none.
fn hint<'a>(view: &View<'a>, floor: &Floor<'a>, values: &Values, node: NodeId) -> Option<Vec<String>> {
    let owners = Some(values.hinted(view, node)).filter(|owners| !owners.is_empty())?;
    let names = label::list(view, owners.iter().map(|owner| floor.name(view, *owner)));
    let named = view.say("hint for {node}", &[&names]);
    let count = owners.len();
    let has_count = view.has_word_like(label::HINTS[usize::from(count > 1)], "hint for {node}");
    Some([named].into_iter().chain(has_count.then(|| view.count(count, label::HINTS))).collect())
}

impl Seat {
    /// Takes a row of this height, and returns its middle.
    fn take_row(&mut self, height: f64) -> Point {
        let middle = self.next.moved(0.0, height / 2.0);
        self.next = self.next.moved(0.0, height);
        middle
    }

    fn write_name<'a>(&mut self, view: &View<'a>, floor: &Floor<'a>, canvas: &mut Canvas) {
        let name = floor.name(view, self.node);
        let label = Label::new(name, floor.note_lettering().bold(), Ink::Text).down_to(SMALLEST_TEXT);
        canvas.label(&label, self.take_row(floor.line_height()), floor.room(self.node) + 2.0);
    }

    fn draw_chip(&mut self, view: &View<'_>, floor: &Floor<'_>, parties: &Parties, canvas: &mut Canvas) {
        /// The narrowest chip in which a cut value is still a word, as a multiple of its font size.
        const NARROWEST: f64 = 3.8;
        let Some(chips) = parties.values.as_ref().and_then(|values| values.chips(view, self.node)) else {
            return;
        };
        let room = floor.chip_room(self.node, |other| parties.holds(view, other));
        let usual = floor.small - 0.5;
        let is_whole = |size: &f64| chips.row(view, *size, f64::from(u16::MAX)).width <= room;
        let may_be_cut = |size: &f64| chips.least_width() == 0.0 && room >= NARROWEST * size;
        let size =
            [usual, SMALLEST_TEXT].into_iter().find(is_whole).or(Some(SMALLEST_TEXT).filter(may_be_cut));
        let row = match size.filter(|_| floor.disc >= CHIPPED) {
            // A whole value must not be cut by the rounding of its width to letters.
            Some(size) if is_whole(&size) => {
                chips.row_of_height(view, size, floor.chip_height(), f64::from(u16::MAX))
            }
            Some(size) => chips.row_of_height(view, size, floor.chip_height(), room),
            None => chips.dot(view),
        };
        let at = self.take_row(row.height + 1.0);
        canvas.draw_all(row.at(at));
    }

    /// Writes the first wording that keeps clear of other texts and stays within the node's datacenter.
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
        // A note that reaches below the next disc would seem to be about that node.
        let widest = floor.room(self.node) * 1.5;
        let fits = |words: &&String| lettering.width(words) <= widest && has_room(lettering.rect(at, words));
        if let Some(words) = wordings.iter().find(fits) {
            canvas.text(self.take_row(floor.line_height()), words, lettering, Ink::Muted);
            self.lines_left -= 1;
        }
    }
}
