//! The nodes in their racks: a disc, the chip of its value on one side, and a caption on the other.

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
                seat.caption(share, canvas);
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

    fn caption(&self, share: Option<Share>, canvas: &mut Canvas) {
        let Some(words) = self.words(share).filter(|_| self.floor.disc >= CAPTIONED) else { return };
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

    /// The node's name unless that is inside the disc, and its ownership if there is room.
    fn words(&self, share: Option<Share>) -> Option<Mark> {
        let Self { view, floor, node, .. } = *self;
        let room = floor.room(node);
        let lettering = Lettering::plain(floor.small - 1.0);
        let name = node::name_inside(view, node, floor.disc).is_none().then(|| view.label(node));
        let shares = share
            .into_iter()
            .flat_map(|share| [view.say("owns {share}", &[&share.to_string()]), share.to_string()]);
        let with_share: Vec<String> =
            shares.map(|share| label::joined([name.unwrap_or_default().to_owned(), share], " · ")).collect();
        if self.is_rack_low() {
            // In a low rack the words stand beside the disc, off the line of a client's arrow.
            let forms = with_share.iter().map(String::as_str).chain(name);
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
        let words = Label::of_forms(with_share, lettering, Ink::Muted)
            .whole_within(room - 4.0)
            .or_else(|| name.map(alone))?;
        Some(words.at(self.at.moved(0.0, -self.site.away * (floor.disc + floor.small * 0.75))))
    }
}
