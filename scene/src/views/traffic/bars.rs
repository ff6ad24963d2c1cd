//! The bars of a workload. Each has the requests that began in its stretch of time, with the failed ones at the bottom.

use super::SMALL;
use crate::draw::canvas::Canvas;
use crate::draw::geometry::{Rect, Segment};
use crate::draw::mark::{Ink, Mark, Point};
use crate::facts::grid::{Grid, round_time};
use ringside_core::{Span, Time};
use ringside_sim::traffic::{Counts, Traffic};

/// The least height of the stale part of a bar, so that the hatching of a single such request stays visible.
const LEAST_PART: f64 = 4.0;
/// The same for the solid part of the failures. Any higher, and a few failures would look like many in a low bar.
const LEAST_FAILED: f64 = 2.0;

/// The time axis that all rows share, and where it lies in the picture.
pub(super) struct Axes {
    pub(super) grid: Grid,
    pub(super) left: f64,
    pub(super) right: f64,
}

/// The look of the requests with one outcome.
#[derive(Clone, Copy)]
pub(super) enum Fill {
    Failed,
    Stale,
    Ok,
    Pending,
}

impl Axes {
    pub(super) fn x(&self, at: Time) -> f64 {
        let Grid { start, bars, .. } = self.grid;
        let share =
            at.max(start).since(start).as_micros() as f64 / self.grid.length_of(bars).as_micros() as f64;
        self.left + (self.right - self.left) * share.min(1.0)
    }

    /// The part of a bar between two heights of the picture.
    pub(super) fn bar(&self, bar: u64, top: f64, bottom: f64) -> Rect {
        const APART: f64 = 1.5;
        let [left, right] = [bar, bar + 1].map(|bar| self.x(self.grid.edge(bar)));
        Rect::between(Point::new(left, top), Point::new(right - APART, bottom))
    }

    /// A faint line along the axis.
    pub(super) fn rule(&self, y: f64) -> Mark {
        Mark::line(Point::new(self.left, y), Point::new(self.right, y)).line_of(Ink::Hair, 1.0)
    }

    pub(super) fn draw_bars(&self, traffic: &Traffic, top: f64, height: f64, canvas: &mut Canvas) {
        let bottom = top + height;
        canvas.draw(self.rule(bottom));
        for bar in 0..self.grid.bars {
            let counts = traffic.begun_within(self.grid.edge(bar)..self.grid.edge(bar + 1));
            let mut base = bottom;
            for (fill, part) in self.parts(counts, height) {
                if part > 0.0 {
                    canvas.draw_all(fill.marks(self.bar(bar, base - part, base)));
                    base -= part;
                }
            }
        }
    }

    /// The heights of a bar's parts, from the bottom up. The tallest part gives up what the others get beyond their share.
    fn parts(&self, counts: Counts, height: f64) -> [(Fill, f64); 4] {
        let exact = |count: usize| height * count as f64 / self.grid.full.max(counts.all()).max(1) as f64;
        let visible = |count: usize, least| if count == 0 { 0.0 } else { exact(count).max(least) };
        let mut parts = [
            (Fill::Failed, visible(counts.failed, LEAST_FAILED)),
            (Fill::Stale, visible(counts.stale, LEAST_PART)),
            (Fill::Ok, exact(counts.ok)),
            (Fill::Pending, exact(counts.pending)),
        ];
        let excess = parts.iter().map(|(_, part)| part).sum::<f64>() - exact(counts.all());
        if let Some((_, tallest)) = parts.iter_mut().max_by(|one, other| one.1.total_cmp(&other.1)) {
            *tallest = (*tallest - excess).max(tallest.min(LEAST_PART));
        }
        parts
    }

    /// Writes round times since `origin` along the axis.
    pub(super) fn draw_times(&self, origin: Time, y: f64, canvas: &mut Canvas) {
        /// The least distance between two times, and between their labels, in pixels.
        const APART: [f64; 2] = [52.0, 8.0];
        let start = self.grid.start.max(origin).since(origin).as_micros();
        let length = self.grid.length_of(self.grid.bars).as_micros();
        let every = round_time((length as f64 * APART[0] / (self.right - self.left).max(APART[0])) as u64);
        // A workload usually begins just after a round time, which then still labels the left end.
        let first = start.saturating_sub(length / 100).div_ceil(every);
        let mut taken = f64::NEG_INFINITY;
        for at in (first..=(start + length) / every).map(|index| Span::from_micros(index * every)) {
            let words = if at == Span::ZERO { "0".to_owned() } else { (Time::ZERO + at).to_string() };
            let half = SMALL.width(&words) / 2.0;
            let x = self.x(origin + at).max(self.left + half).min(self.right - half);
            if x - half >= taken + APART[1] {
                taken = canvas.text(Point::new(x, y), words, SMALL, Ink::Muted).right();
            }
        }
    }
}

impl Fill {
    pub(super) fn marks(self, rect: Rect) -> Vec<Mark> {
        match self {
            Self::Failed => vec![rect.polygon().fill(Ink::Alarm)],
            Self::Stale => hatching(rect),
            Self::Ok => vec![rect.polygon().fill(Ink::Muted).faded(0.35)],
            Self::Pending => vec![rect.polygon().line_of(Ink::Muted, 0.7)],
        }
    }
}

fn hatching(rect: Rect) -> Vec<Mark> {
    const PITCH: f64 = 4.0;
    let strokes = (1..=((rect.size.width + rect.size.height) / PITCH) as u32).filter_map(|index| {
        let reach = PITCH * f64::from(index);
        Segment::new(rect.corner().moved(reach, 0.0), rect.corner().moved(0.0, reach)).within(rect)
    });
    let outline = rect.polygon().line_of(Ink::Alarm, 0.6);
    strokes.map(|stroke| stroke.mark().line_of(Ink::Alarm, 1.2)).chain([outline]).collect()
}
