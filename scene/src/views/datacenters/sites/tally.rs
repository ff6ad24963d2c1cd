//! A client's tally: the request's level, and a sign for each node whose response can count, in the order of the picture.

use super::floor::Floor;
use super::lines::can_count;
use crate::draw::canvas::Canvas;
use crate::draw::geometry::{Circle, Rect};
use crate::draw::mark::{Ink, Lettering, Point};
use crate::draw::parts::left;
use crate::facts::tally::{Response, Tally};
use crate::narration::label;
use crate::views::ring::tally::{level, sign};
use crate::{Size, View};
use ringside_core::{Level, NodeId};
use ringside_sim::Op;

/// The distances between signs that are tried, the largest first.
const PITCHES: [f64; 2] = [19.0, 15.0];
/// The extra space between the signs of two datacenters, in pitches.
const BETWEEN_DATACENTERS: f64 = 0.4;
/// The space between the level and the signs beside it.
const GAP: f64 = 5.0;

pub(super) struct Ticks {
    /// The wordings of the level, the longest first.
    levels: Vec<String>,
    /// Each sign with its distance from the first one, in pitches. `None` for a replica that was not asked.
    signs: Vec<(f64, Option<Response>)>,
    /// The width that the signs take by the end of the request, in pitches.
    span: f64,
    lettering: Lettering,
}

/// One way to set a tally.
#[derive(Clone, Copy)]
pub(super) struct Setting {
    /// The index of its level's wording; `None` without the level.
    wording: Option<usize>,
    is_level_above: bool,
    pitch: f64,
    pub(super) size: Size,
}

impl Setting {
    pub(super) const fn has_level(self) -> bool {
        self.wording.is_some()
    }
}

impl Ticks {
    /// `None` for a request that has no quorum to show.
    pub(super) fn of(view: &View<'_>, floor: &Floor<'_>, op: &Op) -> Option<Self> {
        let tally = Tally::of(view, op).filter(|_| !view.has_single_copies() && !view.selection.asked)?;
        let end = op.end.as_ref().map_or(view.position, |end| end.position.max(view.position));
        let last = Tally::of(&View { position: end, ..*view }, op)?;
        let signs = |tally: &Tally| {
            let is_party = |node: &NodeId| {
                let is_fallback =
                    tally.fallbacks.iter().any(|fallback| fallback.node == *node && fallback.counts);
                (tally.replicas.contains(node) || is_fallback) && can_count(view, op, *node)
            };
            let mut signs = Vec::new();
            let mut offset = 0.0;
            for site in &floor.sites {
                let before = signs.len();
                for node in site.racks.iter().flat_map(|rack| &rack.nodes).copied().filter(is_party) {
                    signs.push((offset, tally.response(node)));
                    offset += 1.0;
                }
                offset += if signs.len() > before { BETWEEN_DATACENTERS } else { 0.0 };
            }
            signs
        };
        let span = signs(&last).last().map(|(offset, _)| offset + 1.0)?;
        let own = view.trace().level(view.setup(), op);
        let alone = (!matches!(own, Level::Count(_))).then(|| label::level(view, own));
        let levels = [level(view, op)].into_iter().chain(alone).filter(|words| !words.is_empty()).collect();
        Some(Self { levels, signs: signs(&tally), span, lettering: left(floor.small - 1.0) })
    }

    /// The fullest setting that fits a room.
    pub(super) fn within(&self, room: Size) -> Option<Setting> {
        let wordings = || (0..self.levels.len()).map(Some);
        let beside = wordings().map(|wording| (wording, false));
        let shapes = beside.chain(wordings().map(|wording| (wording, true))).chain([(None, false)]);
        let mut settings = shapes.flat_map(|(wording, is_level_above)| {
            PITCHES.map(|pitch| self.set(wording, is_level_above, pitch))
        });
        settings.find(|setting| setting.size.width <= room.width && setting.size.height <= room.height)
    }

    fn set(&self, wording: Option<usize>, is_level_above: bool, pitch: f64) -> Setting {
        let level = wording.map_or(0.0, |index| self.lettering.width(&self.levels[index]) + GAP);
        let signs = self.span * pitch;
        let size = if is_level_above {
            Size::new(signs.max(level - GAP), pitch + self.line())
        } else {
            Size::new(level + signs, pitch)
        };
        Setting { wording, is_level_above, pitch, size }
    }

    fn line(&self) -> f64 {
        self.lettering.size * 1.35
    }

    pub(super) fn draw(&self, setting: Setting, corner: Point, canvas: &mut Canvas) {
        let Setting { pitch, is_level_above, .. } = setting;
        let room = Rect::from_corner(corner, setting.size);
        let y = room.bottom() - pitch / 2.0;
        if let Some(index) = setting.wording {
            let at = Point::new(room.left(), if is_level_above { room.top() + self.line() / 2.0 } else { y });
            canvas.text(at, &self.levels[index], self.lettering, Ink::Muted);
        }
        let first = if is_level_above { room.left() } else { room.right() - self.span * pitch };
        for (offset, response) in &self.signs {
            let circle = Circle::new(Point::new(first + (offset + 0.5) * pitch, y), pitch * 0.43);
            match response {
                Some(response) => canvas.draw_all(sign(*response, circle)),
                // The dot keeps the order of the signs that of the nodes.
                None => canvas.draw(Circle::new(circle.centre, 1.5).mark().fill(Ink::Muted)),
            }
        }
    }
}
