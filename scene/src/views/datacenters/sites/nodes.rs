//! The nodes in their racks: a disc, the chip of its value on one side, and a caption with its hints on the other.

use super::floor::{CHIPPED, Floor, Rack, Site};
use crate::View;
use crate::draw::canvas::Canvas;
use crate::draw::geometry::Circle;
use crate::draw::label::Label;
use crate::draw::mark::{Anchor, Ink, Lettering, Mark, Point, Thing};
use crate::narration::{label, text};
use crate::views::ring::node;
use crate::views::ring::values::Values;
use ringside_core::NodeId;
use ringside_sim::availability::Share;

/// The smallest radius at which a disc has a caption.
const CAPTIONED: f64 = 7.0;
/// The distance between the lines of a caption, as a multiple of the size of small text.
const LINE: f64 = 1.2;

/// A node that is drawn, and its place.
struct Seat<'a> {
    view: &'a View<'a>,
    floor: &'a Floor<'a>,
    site: &'a Site<'a>,
    rack: &'a Rack<'a>,
    node: NodeId,
    at: Point,
}

pub(super) fn draw(view: &View<'_>, floor: &Floor<'_>, ownership: &[(NodeId, Share)], canvas: &mut Canvas) {
    // Equal shares carry little information, so they are hidden while a request or a workload is in flight.
    let in_flight = |id| view.snapshot.under_way.binary_search(id).is_ok();
    let is_busy = view.snapshot.loads > 0 || view.op().is_some_and(|op| op.sent.iter().any(in_flight));
    let ownership =
        if is_busy && ownership.windows(2).all(|pair| pair[0].1 == pair[1].1) { &[] } else { ownership };
    let values = Values::of_key(view);
    for site in &floor.sites {
        for rack in &site.racks {
            for node in rack.drawn.iter().copied() {
                let Some(at) = floor.node(node) else { continue };
                let seat = Seat { view, floor, site, rack, node, at };
                seat.disc(canvas);
                if let Some(values) = &values {
                    seat.chip(values, canvas);
                }
                let share = ownership.iter().find(|(owner, _)| *owner == node).map(|(_, share)| *share);
                let hint = values.as_ref().map(|values| seat.hint(values)).unwrap_or_default();
                seat.caption(share, &hint, canvas);
            }
        }
    }
}

impl Seat<'_> {
    fn disc(&self, canvas: &mut Canvas) {
        let circle = Circle::new(self.at, self.floor.disc);
        canvas.spot(Thing::Node(self.node), self.at, self.floor.reach());
        if self.view.selection.node == Some(self.node) {
            canvas.draw(circle.grown(4.0).mark().line_of(Ink::Text, 2.0));
        }
        node::disc(self.view, self.node, circle, canvas);
    }

    fn chip(&self, values: &Values, canvas: &mut Canvas) {
        let Self { view, floor, .. } = *self;
        let Some(chips) = values.chips(view, self.node) else { return };
        let lettering = Lettering::plain(floor.small - 0.5).mono();
        let room = floor.chip_room(self.node, |other| values.at(view, other).is_some());
        let beyond_rim = |pixels: f64| self.at.moved(0.0, self.site.away * (floor.disc + pixels));
        if floor.disc < CHIPPED || room < lettering.width("a word") {
            return canvas.draw_all(chips.dot(view).at(beyond_rim(4.5)));
        }
        let chips = chips.row_of_height(view, lettering.size, floor.chip_height(), room);
        // The chip overlaps the rim a little, as if it were pinned to the disc.
        canvas.draw_all(chips.at(beyond_rim(floor.chip_height() / 2.0 - 2.0)));
    }

    /// The wordings of the node's hints, the longest first; none if it has no hint, or the author hides the words.
    fn hint(&self, values: &Values) -> Vec<String> {
        let Self { view, node, .. } = *self;
        let Some(named) = values.hint_note(view, node).filter(|note| !note.is_empty()) else {
            return Vec::new();
        };
        let count = values.hinted(view, node).len();
        let has_count = view.has_word_like(label::HINTS[usize::from(count > 1)], "hint for {node}");
        [named].into_iter().chain(has_count.then(|| view.count(count, label::HINTS))).collect()
    }

    /// `hint` has the wordings of the node's hints. They get a line of their own, or else the place of the share.
    fn caption(&self, share: Option<Share>, hint: &[String], canvas: &mut Canvas) {
        let Self { view, floor, .. } = *self;
        if floor.disc < CAPTIONED {
            return;
        }
        let shares: Vec<String> = share
            .into_iter()
            .flat_map(|share| [view.say("owns {share}", &[&share.to_string()]), share.to_string()])
            .collect();
        let has_two_lines = floor.headroom(self.rack) >= floor.small * (1.25 + LINE);
        let first = self.words(if hint.is_empty() || has_two_lines { &shares } else { hint });
        let second = Label::of_forms(hint, self.lettering(), Ink::Text)
            .whole_within(floor.room(self.node) - 4.0)
            .filter(|_| has_two_lines)
            .map(|words| words.at(self.line(if first.is_some() { 1.0 } else { 0.0 })));
        for words in first.into_iter().chain(second) {
            self.write(words, canvas);
        }
    }

    const fn lettering(&self) -> Lettering {
        Lettering::plain(self.floor.small - 1.0)
    }

    /// The middle of a line of the caption; 0 is the one at the disc.
    fn line(&self, number: f64) -> Point {
        self.at.moved(0.0, -self.site.away * (self.floor.disc + self.floor.small * (0.75 + number * LINE)))
    }

    fn write(&self, words: Mark, canvas: &mut Canvas) {
        // The caption gets a background, since a client's arrow may pass behind it.
        if !self.is_rack_low() {
            let behind = if self.site.name.or(self.rack.name).is_some() { Ink::Ground } else { Ink::Shade };
            canvas.draw_all(words.plate().map(|plate| plate.fill(behind)));
        }
        canvas.draw(words);
    }

    fn is_rack_low(&self) -> bool {
        self.floor.headroom(self.rack) < self.floor.small
    }

    /// The node's name unless that is inside the disc, and the first of `notes` for which there is room.
    fn words(&self, notes: &[String]) -> Option<Mark> {
        let Self { view, floor, node, .. } = *self;
        let room = floor.room(node);
        let lettering = self.lettering();
        let name = node::name_inside(view, node, floor.disc).is_none().then(|| view.label(node));
        let named = |note: &String| label::joined([name.unwrap_or_default().to_owned(), note.clone()], " · ");
        let with_note: Vec<String> = notes.iter().map(named).collect();
        if self.is_rack_low() {
            // In a low rack the words stand beside the disc, off the line of a client's arrow.
            let forms = with_note.iter().map(String::as_str).chain(name);
            let beside = Label::of_forms(forms, lettering.anchor(Anchor::Start), Ink::Muted)
                .whole_within(room / 2.0 - floor.disc + 2.0);
            if name.is_none() || beside.is_some() {
                return Some(
                    beside?.at(self.at.moved(floor.disc + 2.0, -self.site.away * floor.small * 0.65)),
                );
            }
        }
        let alone = |name: &str| {
            let ends = (1..name.len()).rev().map(|letters| text::clipped_before(name, letters));
            let forms = [view.name(node).to_owned(), name.to_owned()].into_iter().chain(ends);
            Label::of_forms(forms, lettering, Ink::Muted).within(room + 4.0)
        };
        let words = Label::of_forms(with_note, lettering, Ink::Muted)
            .whole_within(room - 4.0)
            .or_else(|| name.map(alone))?;
        Some(words.at(self.line(0.0)))
    }
}
