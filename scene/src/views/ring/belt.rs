//! The *belt* along the inside of the ring's band: a dot for each unnamed key, and a tint on the ranges that the cluster works on.

use crate::View;
use crate::draw::canvas::Canvas;
use crate::draw::geometry::{Circle, Rect};
use crate::draw::label::Label;
use crate::draw::mark::{Ink, Lettering, Mark};
use crate::draw::placer::Weight;
use crate::facts::descent::complement;
use crate::facts::filler;
use crate::views::common::dial::Dial;
use ringside_core::Key;
use ringside_core::order::inserted;
use std::collections::BTreeMap;
use std::f64::consts::{PI, TAU};
use std::ops::Range;

/// The most dots. More would merge into a line.
const MOST_DOTS: usize = 120;
/// The opacity of a range that is still in question, and of a hash that differs.
pub(super) const STRONG: f64 = 0.26;
/// The opacity of a range that has been ruled out, and of a hash that matches.
pub(super) const FAINT: f64 = 0.06;

#[derive(Default)]
pub(super) struct Belt {
    /// The ranges that the work concerns. If there are any, the rest of the band is pale.
    pub(super) concerned: Vec<Range<u128>>,
    pub(super) tints: Vec<Tint>,
    /// By position and key. On a ring with few positions, several keys share one.
    pub(super) dots: BTreeMap<(u64, Key), Dot>,
}

pub(super) struct Tint {
    pub(super) spans: Vec<Range<u128>>,
    pub(super) ink: Ink,
    pub(super) opacity: f64,
    /// The word beside the longest span.
    pub(super) word: String,
}

#[derive(Clone, Copy)]
pub(super) enum Dot {
    Quiet,
    /// A key that moves, or that an exchange has not ruled out.
    Strong,
    /// A key that an exchange skips.
    Faded,
}

impl Belt {
    /// The belt at rest: the filler keys that some node holds, if each can have a dot.
    pub(super) fn of_filler(view: &View<'_>) -> Self {
        let keys = Some(filler::keys(view.recording)).filter(|keys| keys.len() <= MOST_DOTS);
        let kept = keys.into_iter().flatten().filter(|key| view.snapshot.copies(key).next().is_some());
        let dots = kept.map(|key| ((view.position_of(key), key.clone()), Dot::Quiet));
        Self { dots: inserted(dots), ..Self::default() }
    }

    /// Gives these keys a dot, or a sample of them if they are many.
    pub(super) fn with_keys(mut self, view: &View<'_>, keys: &[&Key], dot: impl Fn(&Key) -> Dot) -> Self {
        for key in keys.iter().step_by(keys.len().div_ceil(MOST_DOTS).max(1)) {
            self.dots.insert((view.position_of(key), (*key).clone()), dot(key));
        }
        self
    }

    pub(super) fn draw_ranges(&self, dial: &Dial, canvas: &mut Canvas) {
        for rest in complement(self.concerned.iter().cloned()) {
            canvas.underlay([arc(dial, &rest, dial.band_inner - 0.7, dial.band_outer + 0.7)
                .fill(Ink::Ground)
                .faded(0.7)]);
        }
        for Tint { spans, ink, opacity, .. } in &self.tints {
            let arcs =
                spans.iter().map(|span| arc(dial, span, dial.band_inner - depth(dial), dial.band_inner));
            canvas.underlay(arcs.map(|arc| arc.fill(*ink).faded(*opacity)));
        }
    }

    /// Keeps the texts that are placed from now on off the belt, unless it is empty.
    pub(super) fn reserve(&self, dial: &Dial, canvas: &mut Canvas) {
        if !self.dots.is_empty() || !self.tints.is_empty() {
            canvas
                .placer()
                .take_band(Circle::new(dial.centre, dial.band_outer), dial.band_inner - depth(dial) * 0.75);
        }
    }

    /// Names each tint, inside the ring.
    pub(super) fn draw_words(&self, dial: &Dial, canvas: &mut Canvas) {
        for tint in self.tints.iter().filter(|_| !dial.bare) {
            let Some(span) = tint.spans.iter().max_by_key(|span| span.end - span.start) else { continue };
            let lettering = Lettering::plain(dial.small - 0.5);
            let length = (span.end - span.start) as f64 / u64::MAX as f64 * TAU * dial.band_inner;
            let label = if tint.opacity > FAINT {
                Label::new(&tint.word, lettering.bold(), Ink::Text)
            } else if length >= lettering.width(&tint.word) {
                Label::new(&tint.word, lettering, Ink::Muted)
            } else {
                // The words would reach the neighbouring range, which is easier to see and may differ.
                continue;
            };
            canvas.place(&label, |placer, size| {
                let beside = |(gap, tenths): (f64, u128)| {
                    let angle = dial.angle((span.start + (span.end - span.start) * tenths / 10) as u64);
                    let edge = dial.centre.polar(dial.band_inner - depth(dial), angle);
                    placer.beside(Circle::new(edge, gap), angle + PI, size)
                };
                let places =
                    [5.0, 16.0].into_iter().flat_map(|gap| [5, 7, 3, 9, 1].map(|tenths| (gap, tenths)));
                placer.first_free(places.map(beside))
            });
        }
    }

    /// Draws the dots. They come last, and keep off the texts.
    pub(super) fn draw_dots(&self, dial: &Dial, canvas: &mut Canvas) {
        if self.dots.is_empty() {
            return;
        }
        let visible = canvas.visible();
        let radius = (dial.band_outer * 0.011).clamp(1.4, 2.2);
        let dots: Vec<(u64, Dot)> = self.dots.iter().map(|((position, _), dot)| (*position, *dot)).collect();
        // The dots of one position share the belt's depth, so that they can be counted.
        let spread = dots.chunk_by(|one, other| one.0 == other.0).flat_map(|same| {
            same.iter().enumerate().map(|(index, dot)| (dot, (index as f64 + 0.5) / same.len() as f64))
        });
        for ((position, dot), share) in spread {
            let at = dial.centre.polar(dial.band_inner - depth(dial) * share, dial.angle(*position));
            let mark = match dot {
                Dot::Quiet => Mark::circle(at, radius).fill(Ink::Muted).faded(0.5),
                Dot::Strong => Mark::circle(at, radius * 1.35).fill(Ink::Text),
                Dot::Faded => Mark::circle(at, radius).fill(Ink::Muted).faded(0.4),
            };
            // Only a tint keeps all labels off the belt.
            let is_covered = self.tints.is_empty()
                && visible.heaviest(Rect::square(at, radius * 4.0)) == Some(Weight::Text);
            canvas.underlay((!is_covered).then_some(mark));
        }
    }
}

fn depth(dial: &Dial) -> f64 {
    // Nodes that are not at their tokens stand close inside the band.
    if dial.has_nodes_at_tokens() { (dial.band_outer * 0.1).clamp(10.0, 20.0) } else { 8.0 }
}

fn arc(dial: &Dial, span: &Range<u128>, inner: f64, outer: f64) -> Mark {
    // The end of the last span wraps round to position 0.
    dial.range((span.start as u64, span.end as u64), inner, outer)
}
