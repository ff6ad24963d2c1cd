//! The labels of the ring when the view has its table of keys: the names of the keys, and the previous and new owner of each
//! range that moves.

use crate::draw::canvas::{Canvas, Pinned};
use crate::draw::geometry::{Circle, Rect};
use crate::draw::label::Label;
use crate::draw::mark::{Ink, Lettering, Point, Thing};
use crate::facts::modulo::Reassignment;
use crate::views::common::dial::Dial;
use crate::views::common::layout::{clockwise, direction};
use crate::views::common::places::{self, Named};
use crate::{Size, View};
use ringside_core::Move;
use std::f64::consts::PI;

/// The space between the nodes' circles and the names of keys. A key's dot moves into this space while a node covers the key's
/// position.
const GAP: f64 = 9.0;
/// If more ranges than this move, none is labelled.
const MOST_RANGES: usize = 4;

/// Draws a dot and a name for each key. The names lie on a circle outside all nodes, so dragging a node moves no name.
pub(super) fn keys(view: &View<'_>, dial: &Dial, listed: &[Reassignment], canvas: &mut Canvas) {
    let plain = Lettering::plain(dial.small - 0.5).mono();
    let clear = GAP + if dial.has_nodes_at_tokens() { dial.orbit + dial.disc } else { dial.band_outer };
    let mut dots = Vec::new();
    let mut crowded = Vec::new();
    for row in listed {
        let key = &row.key;
        let moves = row.moves_on_the_ring();
        if !moves && dial.at_stop.passes_over(view, key) {
            places::pale_dot(view, dial, key, canvas);
            continue;
        }
        let angle = direction(view.position_of(key));
        let rect = beyond(dial.centre.polar(clear, angle), angle, plain.rect(dial.centre, key.as_str()).size);
        if canvas.placer().is_free(rect) {
            let lettering = if moves { plain.bold() } else { plain };
            canvas.text(rect.centre, key.as_str(), lettering, if moves { Ink::Text } else { Ink::Muted });
            canvas.area(Thing::Key(key.clone()), rect.midline(), plain.size);
            dots.push((
                key,
                Circle::new(dial.key_dot(view, key), dial.small * if moves { 0.45 } else { 0.33 }),
            ));
        } else {
            crowded.push(Named { key, notes: Vec::new(), matters: moves });
        }
    }
    for (key, dot) in dots {
        canvas.draw(dot.mark().fill(Ink::Text).line_of(Ink::Ground, 1.5));
        canvas.pin(Pinned::Key(key.clone()), dot.bounds());
    }
    places::keys(view, dial, &crowded, canvas);
}

/// Labels each range that moves with its owners, such as `C → F`. The label is inside the ring, at the free place nearest to
/// the middle of the range.
pub(super) fn ranges(view: &View<'_>, dial: &Dial, ranges: &[Move], canvas: &mut Canvas) {
    for range in ranges.iter().filter(|_| ranges.len() <= MOST_RANGES) {
        let Some(from) = range.from else { continue };
        let words = format!("{} → {}", view.label(from), view.label(range.to));
        let start = dial.angle(range.start);
        let sweep = clockwise(start, dial.angle(range.end));
        canvas.place(&Label::new(words, Lettering::plain(dial.small).bold(), Ink::Text), |placer, size| {
            let at = |depth: f64, part: f64| {
                let angle = start + sweep * part;
                beyond(dial.centre.polar(dial.band_inner - dial.small * depth, angle), angle + PI, size)
            };
            let along = |depth| [0.5, 0.35, 0.65, 0.2, 0.8].map(|part| at(depth, part));
            placer.first_free([0.9, 2.0, 3.0].into_iter().flat_map(along))
        });
    }
}

/// A rectangle of this size that touches the point `at`, and lies in the direction `angle` from it.
fn beyond(at: Point, angle: f64, size: Size) -> Rect {
    let out = Point::default().polar(1.0, angle);
    // Unless the direction is nearly along an axis, the box touches the point with its corner.
    let half = |share: f64, side: f64| side / 2.0 * (share * 2.2).clamp(-1.0, 1.0);
    Rect::new(at.moved(half(out.x, size.width), half(out.y, size.height)), size)
}
