//! A client's *tally*: the consistency level of its request, and a symbol for the response of each node that can count towards that
//! level. The symbols are in the same order as the nodes in the picture.

use super::floor::Floor;
use super::lines::can_count;
use crate::draw::canvas::Canvas;
use crate::draw::geometry::{Circle, Rect};
use crate::draw::mark::{Ink, Lettering, Point};
use crate::draw::parts::left;
use crate::facts::tally::{Response, Tally};
use crate::narration::label;
use crate::views::common::tally::{level, sign};
use crate::{Size, View};
use ringside_core::{Level, NodeId};
use ringside_sim::Op;

/// The distances (*pitches*) between the centres of a tally's symbols that are tried, in pixels, largest first.
const PITCHES: [f64; 2] = [19.0, 15.0];
/// The extra space between the symbols of two datacenters, as a fraction of the distance between symbols.
const BETWEEN_DATACENTERS: f64 = 0.4;
/// The space between the text of the consistency level and the symbols beside it, in pixels.
const GAP: f64 = 5.0;

/// The contents of a client's tally: the consistency level, and a row of symbols for the nodes' responses.
pub(super) struct TallyRow {
    /// Alternative texts for the consistency level, longest first.
    levels: Vec<String>,
    /// For each symbol: its offset from the first one, in multiples of the distance between symbols, and the node's response. The
    /// response is `None` for a replica that was not contacted.
    symbols: Vec<(f64, Option<Response>)>,
    /// The width of the row of symbols once the request has ended, in multiples of the distance between symbols.
    span: f64,
    lettering: Lettering,
}

/// One way to lay out a tally's consistency level and symbols.
#[derive(Clone, Copy)]
pub(super) struct Arrangement {
    /// The index of the text that is used for the consistency level; `None` if the level is left out.
    wording: Option<usize>,
    is_level_above: bool,
    /// The distance between the centres of neighbouring symbols, in pixels.
    pitch: f64,
    pub(super) size: Size,
}

impl Arrangement {
    pub(super) const fn has_level(self) -> bool {
        self.wording.is_some()
    }
}

impl TallyRow {
    /// The tally of a request at the view's position; `None` if the request has no quorum to show.
    pub(super) fn of(view: &View<'_>, floor: &Floor<'_>, op: &Op) -> Option<Self> {
        let tally = Tally::of(view, op).filter(|_| !view.has_single_copies() && !view.selection.asked)?;
        let end = op.end.as_ref().map_or(view.position, |end| end.position.max(view.position));
        let last = Tally::of(&View { position: end, ..*view }, op)?;
        let span = symbols(view, floor, op, &last).last().map(|(offset, _)| offset + 1.0)?;
        let own = view.trace().level(view.setup(), op);
        let alone = (!matches!(own, Level::Count(_))).then(|| label::level(view, own));
        let levels = [level(view, op)].into_iter().chain(alone).filter(|words| !words.is_empty()).collect();
        Some(Self {
            levels,
            symbols: symbols(view, floor, op, &tally),
            span,
            lettering: left(floor.small - 1.0),
        })
    }

    /// The most detailed arrangement that fits into `room`. The consistency level goes beside the symbols if possible, else above
    /// them, and is dropped last.
    pub(super) fn within(&self, room: Size) -> Option<Arrangement> {
        let wordings = || (0..self.levels.len()).map(Some);
        let beside = wordings().map(|wording| (wording, false));
        let shapes = beside.chain(wordings().map(|wording| (wording, true))).chain([(None, false)]);
        let mut arrangements = shapes.flat_map(|(wording, is_level_above)| {
            PITCHES.map(|pitch| self.arrange(wording, is_level_above, pitch))
        });
        arrangements.find(|arrangement| {
            arrangement.size.width <= room.width && arrangement.size.height <= room.height
        })
    }

    fn arrange(&self, wording: Option<usize>, is_level_above: bool, pitch: f64) -> Arrangement {
        let level = wording.map_or(0.0, |index| self.lettering.width(&self.levels[index]) + GAP);
        let symbols = self.span * pitch;
        let size = if is_level_above {
            Size::new(symbols.max(level - GAP), pitch + self.line())
        } else {
            Size::new(level + symbols, pitch)
        };
        Arrangement { wording, is_level_above, pitch, size }
    }

    fn line(&self) -> f64 {
        self.lettering.size * 1.35
    }

    pub(super) fn draw(&self, arrangement: Arrangement, corner: Point, canvas: &mut Canvas) {
        let Arrangement { pitch, is_level_above, .. } = arrangement;
        let room = Rect::from_corner(corner, arrangement.size);
        let y = room.bottom() - pitch / 2.0;
        if let Some(index) = arrangement.wording {
            let at = Point::new(room.left(), if is_level_above { room.top() + self.line() / 2.0 } else { y });
            canvas.text(at, &self.levels[index], self.lettering, Ink::Muted);
        }
        let first = if is_level_above { room.left() } else { room.right() - self.span * pitch };
        for (offset, response) in &self.symbols {
            let circle = Circle::new(Point::new(first + (offset + 0.5) * pitch, y), pitch * 0.43);
            match response {
                Some(response) => canvas.draw_all(sign(*response, circle)),
                // A replica that was not contacted gets a dot, so that the other symbols still line up with the order of the nodes.
                None => canvas.draw(Circle::new(circle.centre, 1.5).mark().fill(Ink::Muted)),
            }
        }
    }
}

/// The offset and the response of each replica or fallback node that can count for a request, in the order of the picture. Offsets
/// are multiples of the distance between symbols.
fn symbols(view: &View<'_>, floor: &Floor<'_>, op: &Op, tally: &Tally) -> Vec<(f64, Option<Response>)> {
    let has_symbol = |node: &NodeId| {
        let is_fallback = tally.fallbacks.iter().any(|fallback| fallback.node == *node && fallback.counts);
        (tally.replicas.contains(node) || is_fallback) && can_count(view, op, *node)
    };
    let mut symbols = Vec::new();
    let mut offset = 0.0;
    for site in &floor.sites {
        let before = symbols.len();
        for node in site.racks.iter().flat_map(|rack| &rack.nodes).copied().filter(has_symbol) {
            symbols.push((offset, tally.response(node)));
            offset += 1.0;
        }
        offset += if symbols.len() > before { BETWEEN_DATACENTERS } else { 0.0 };
    }
    symbols
}
