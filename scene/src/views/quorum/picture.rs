//! The drawing of a write quorum and a read quorum: a heading with its reasons, above a [`Row`] of replicas. The drawing is
//! scaled as a whole to the available space.

use super::request::Request;
use super::row::{CHIP_SIZE, Heights, Row};
use crate::draw::canvas::Canvas;
use crate::draw::label::Label;
use crate::draw::mark::{Ink, Lettering, Point};
use crate::draw::parts::{SMALLEST_TEXT, is_narrow, wrapped};
use crate::narration::label;
use crate::views::LEGIBLE_SCALE;
use crate::views::below::{Entry, entries};
use crate::views::common::chips::Chips;
use crate::{Size, View};
use ringside_core::NodeId;

const SMALL: Lettering = Lettering::plain(12.0);
/// The height of a line below the headline.
const LINE: f64 = 16.0;
/// The sum of the left and right margins of the lines below the heading.
const LINE_MARGINS: f64 = 8.0;
/// The sum of the left and right margins of the row of replicas.
const ROW_MARGINS: f64 = 24.0;
/// The largest factor by which the drawing is enlarged.
const LARGEST_SCALE: f64 = 1.35;
/// The smallest scale at which the layout [`Heights::FULL`] is legible.
const LEAST_SCALE: f64 = 0.83;
/// Below this height, the drawing uses its compact layout.
const COMPACT_BELOW: f64 = 295.0;
/// The same limit for a bare picture, which needs no height for a heading.
const BARE_COMPACT_BELOW: f64 = 235.0;

/// The content of the drawing: the replicas, the two requests, and the texts above them.
pub(super) struct Quorums<'a> {
    /// The replicas, ordered so that each quorum is contiguous.
    pub(super) replicas: Vec<Replica>,
    pub(super) put: Option<Request<'a>>,
    pub(super) get: Option<Request<'a>>,
    pub(super) discs: Discs,
    /// A small label above the heading, such as `worst case`. Even a bare picture, which has no heading, shows this label.
    pub(super) tag: String,
    pub(super) heading: String,
    pub(super) is_alarm: bool,
    /// The reason for the outcome, written below the heading and above the caveats.
    pub(super) reason: String,
    pub(super) caveats: Vec<String>,
}

/// Whether all nodes are drawn as running, or each in its actual state.
#[derive(Clone, Copy)]
pub(super) enum Discs {
    AllUp,
    AsInTheRun,
}

pub(super) struct Replica {
    pub(super) node: NodeId,
    pub(super) chips: Chips,
    /// The notes below the replica's value, such as `not yet`.
    pub(super) notes: Vec<String>,
    pub(super) is_in_both: bool,
}

/// Whether the available space is so low that it gets the compact layout, which has one line below the heading.
pub(super) fn is_low(room: Size) -> bool {
    room.height < COMPACT_BELOW
}

/// The texts above the replicas.
struct Head {
    /// The small label above the heading; empty if the compact layout has appended it to the heading.
    tag: String,
    /// The heading; `None` in a bare picture, which has no generated explanations.
    heading: Option<Label>,
    /// The height of the heading's row.
    heading_height: f64,
    lines: Vec<(String, Ink)>,
    /// The width that the drawing needs before it is scaled.
    width: f64,
    is_low: bool,
}

impl Head {
    fn new(quorums: &Quorums<'_>, canvas: &Canvas) -> Self {
        let room = canvas.size();
        let is_low = if canvas.is_bare() { room.height < BARE_COMPACT_BELOW } else { is_low(room) };
        let least_width = if is_low { 340.0 } else { 350.0 };
        if canvas.is_bare() {
            let tag = quorums.tag.clone();
            return Self {
                tag,
                heading: None,
                heading_height: 0.0,
                lines: Vec::new(),
                width: least_width,
                is_low,
            };
        }

        let caveats = quorums.caveats.iter().map(|caveat| (caveat, Ink::Text));
        let sentences = [(&quorums.reason, Ink::Muted)].into_iter().chain(caveats);
        let wrap = room.width.max(least_width) - LINE_MARGINS;
        let lines: Vec<(String, Ink)> = sentences
            .filter(|(words, _)| !words.is_empty())
            .flat_map(|(words, ink)| wrapped(words, SMALL, wrap).into_iter().map(move |line| (line, ink)))
            .collect();
        let width =
            lines.iter().map(|(line, _)| SMALL.width(line) + LINE_MARGINS).fold(least_width, f64::max);

        let ink = if quorums.is_alarm { Ink::Alarm } else { Ink::Text };
        let heading = |words: String, size: f64| {
            Some(Label::new(words, Lettering::plain(size).bold(), ink).down_to(SMALLEST_TEXT))
        };
        if is_low {
            let heading = heading(label::joined([quorums.heading.clone(), quorums.tag.clone()], " · "), 14.0);
            return Self { tag: String::new(), heading, heading_height: 18.0, lines, width, is_low };
        }
        let heading = heading(quorums.heading.clone(), 20.0);
        Self { tag: quorums.tag.clone(), heading, heading_height: 36.0, lines, width, is_low }
    }

    fn tag_height(&self) -> f64 {
        if self.tag.is_empty() { 0.0 } else { LINE }
    }

    fn height(&self) -> f64 {
        self.tag_height() + self.heading_height + LINE * self.lines.len() as f64
    }

    fn draw(&self, canvas: &mut Canvas) {
        let width = canvas.size().width;
        let at = |y: f64| Point::new(width / 2.0, y);
        if let Some(heading) = &self.heading {
            canvas.label(heading, at(self.tag_height() + self.heading_height / 2.0), width - 2.0);
        }
        canvas.label(&Label::new(&self.tag, SMALL.bold(), Ink::Muted), at(LINE / 2.0 + 1.0), width);
        let first = self.tag_height() + self.heading_height + LINE / 2.0 - 1.0;
        for (row, (line, ink)) in (0..).zip(&self.lines) {
            canvas.label(&Label::new(line, SMALL, *ink), at(first + LINE * f64::from(row)), width);
        }
    }
}

/// Draws the quorums. Returns how much more height they need to stay legible, if any.
pub(super) fn draw(view: &View<'_>, quorums: &Quorums<'_>, canvas: &mut Canvas) -> Option<f64> {
    let room = canvas.size();
    let head = Head::new(quorums, canvas);
    let wrapped_heights =
        |width| [&quorums.put, &quorums.get].map(|it| it.as_ref().map_or(0.0, |it| it.wrapped_height(width)));
    let [above, below] = wrapped_heights(room.width.max(head.width));
    let texts = head.height() + above + below;
    // With many lines of caveats, the full layout would have to shrink until it is illegible, so the compact one is used.
    let is_cramped = room.height < (texts + Heights::FULL.whole) * LEAST_SCALE;
    let heights = if head.is_low || is_cramped { &Heights::LOW } else { &Heights::FULL };
    let height = texts + heights.whole;

    let chip_width = |replica: &Replica| replica.chips.row(view, CHIP_SIZE, room.width).width();
    let widest_chip = quorums.replicas.iter().map(chip_width).fold(0.0, f64::max);
    let count = quorums.replicas.len() as f64;
    // The drawing is enlarged only as far as the replicas' values still fit side by side without being cut.
    let largest = (room.width / ((widest_chip + 6.0) * count + ROW_MARGINS)).clamp(1.0, LARGEST_SCALE);
    // Nor may enlarging it wrap a line that has no height for that.
    let largest =
        if wrapped_heights((room.width / largest).max(head.width)) == [above, below] { largest } else { 1.0 };
    let scale = (room.height / height).min(room.width / head.width).min(largest);
    let width = room.width / scale;

    let pitch = ((width - ROW_MARGINS) / count).min(widest_chip.max(118.0) + 14.0);
    let smallest_text = (SMALLEST_TEXT / scale).min(CHIP_SIZE);
    let chip_size =
        (CHIP_SIZE * (pitch - 12.0) / (widest_chip - 7.0).max(1.0)).clamp(smallest_text, CHIP_SIZE);
    let mut row = canvas.part(Size::new(width, heights.whole));
    Row { view, quorums, heights, width, pitch, smallest_text, chip_size }.draw(&mut row);

    let mut whole = canvas.part(Size::new(width, height));
    whole.paste(row, 1.0, Point::new(0.0, head.height() + above));
    head.draw(&mut whole);
    canvas.paste(whole, scale, Point::new(0.0, (room.height - height * scale) / 2.0));
    // A phone has already scaled the picture down for its width.
    let legible = if is_narrow(room) { 1.0 } else { LEGIBLE_SCALE };
    (room.height < height * legible).then_some(texts + Heights::FULL.whole - room.height)
}

impl Quorums<'_> {
    /// The entries for the table below the picture: what each replica holds.
    pub(super) fn holdings(&self, view: &View<'_>) -> Vec<Entry> {
        entries::holdings(view, self.replicas.iter().map(|replica| (replica.node, replica.chips.clone())))
    }
}
