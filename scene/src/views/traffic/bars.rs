//! The bars of a workload. Each has the requests that began in its stretch of time, with the failed ones at the bottom.

use super::SMALL;
use crate::View;
use crate::draw::canvas::Canvas;
use crate::draw::geometry::{Rect, Segment};
use crate::draw::mark::{Ink, Mark, Point};
use crate::facts::load::Schedule;
use ringside_core::{Span, Time};
use ringside_sim::traffic::{Counts, Traffic};

const MOST_BARS: u64 = 30;
/// The least height of the failed or the stale part of a bar, so that a single such request stays visible.
const LEAST_PART: f64 = 4.0;
const SECOND: u64 = 1_000_000;
/// The axis of a longer workload begins with this length, and doubles when it is full. Its first bars would be slivers otherwise.
const FIRST_AXIS: u64 = 30 * SECOND;
/// From this length on, a bar has whole seconds.
const BY_SECONDS: u64 = 8 * SECOND;

/// The time axis, which begins with the first workload, and the scale of the bars.
pub(super) struct Axes {
    start: Time,
    /// The µs of one bar.
    step: u64,
    bars: u64,
    /// The number of requests in a bar of full height.
    full: usize,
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
    /// The axes for the width of `room`, which the `opposite` side of a comparison shares. `None` if no workload has begun.
    pub(super) fn of(view: &View<'_>, opposite: Option<&View<'_>>, room: Rect) -> Option<Self> {
        let schedule = |view: &View<'_>| Schedule::of(view.trace(), view.position);
        let own = schedule(view)?;
        let other = opposite.and_then(schedule);
        let both = || [&own].into_iter().chain(&other);
        let length =
            both().map(Schedule::times).map(|times| times.end.since(times.start).as_micros()).max()?;
        let elapsed =
            |view: &View<'_>| Some(view.snapshot.at.since(schedule(view)?.times().start).as_micros());
        let elapsed = elapsed(view).max(opposite.and_then(elapsed))?;
        let length = length.min(FIRST_AXIS * elapsed.div_ceil(FIRST_AXIS).next_power_of_two());
        let rate = both().map(|it| it.rates()[1]).max()?;
        // A bar that is shorter than the time between two requests would be empty, as if the clients had paused.
        let shortest = if length >= BY_SECONDS { SECOND } else { SECOND.div_ceil(rate) };
        let step = round_time(length.div_ceil(MOST_BARS).max(shortest));
        let sending = both().map(Schedule::sending_time).max()?.as_micros();
        Some(Self {
            start: own.times().start,
            step,
            bars: length.div_ceil(step).max(1),
            full: rate.saturating_mul(step.min(sending)).div_ceil(SECOND) as usize,
            left: room.left(),
            right: room.right(),
        })
    }

    pub(super) fn x(&self, at: Time) -> f64 {
        let share = at.max(self.start).since(self.start).as_micros() as f64 / (self.step * self.bars) as f64;
        self.left + (self.right - self.left) * share.min(1.0)
    }

    pub(super) fn draw_bars(&self, traffic: &Traffic, top: f64, height: f64, canvas: &mut Canvas) {
        const APART: f64 = 1.5;
        let bottom = top + height;
        let edge = |bar: u64| self.start + Span::from_micros(self.step * bar);
        canvas.draw(
            Mark::line(Point::new(self.left, bottom), Point::new(self.right, bottom)).line_of(Ink::Hair, 1.0),
        );
        for bar in 0..self.bars {
            let [left, right] = [bar, bar + 1].map(|bar| self.x(edge(bar)));
            let mut base = bottom;
            for (fill, part) in self.parts(traffic.begun_within(edge(bar)..edge(bar + 1)), height) {
                if part > 0.0 {
                    let rect = Rect::between(Point::new(left, base - part), Point::new(right - APART, base));
                    canvas.draw_all(fill.marks(rect));
                    base -= part;
                }
            }
        }
    }

    /// The heights of a bar's parts, from the bottom up. The tallest part gives up what the others get beyond their share.
    fn parts(&self, counts: Counts, height: f64) -> [(Fill, f64); 4] {
        let exact = |count: usize| height * count as f64 / self.full.max(counts.all()).max(1) as f64;
        let visible = |count: usize| if count == 0 { 0.0 } else { exact(count).max(LEAST_PART) };
        let mut parts = [
            (Fill::Failed, visible(counts.failed)),
            (Fill::Stale, visible(counts.stale)),
            (Fill::Ok, exact(counts.ok)),
            (Fill::Pending, exact(counts.pending)),
        ];
        let excess = parts.iter().map(|(_, part)| part).sum::<f64>() - exact(counts.all());
        if let Some((_, tallest)) = parts.iter_mut().max_by(|one, other| one.1.total_cmp(&other.1)) {
            *tallest = (*tallest - excess).max(tallest.min(LEAST_PART));
        }
        parts
    }

    /// Writes round times of the run's clock along the axis.
    pub(super) fn draw_times(&self, y: f64, canvas: &mut Canvas) {
        /// The least distance between two times, and between their labels, in pixels.
        const APART: [f64; 2] = [52.0, 8.0];
        let start = self.start.as_micros();
        let length = self.step * self.bars;
        let every = round_time((length as f64 * APART[0] / (self.right - self.left).max(APART[0])) as u64);
        // A workload usually begins just after a round time, which then still labels the left end.
        let first = start.saturating_sub(length / 100).div_ceil(every);
        let mut taken = f64::NEG_INFINITY;
        for at in (first..=(start + length) / every).map(|index| Time::from_micros(index * every)) {
            let words = if at == Time::ZERO { "0".to_owned() } else { at.to_string() };
            let half = SMALL.width(&words) / 2.0;
            let x = self.x(at).max(self.left + half).min(self.right - half);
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

/// The shortest round time of at least this many µs: 1, 2 or 5 of a decimal unit, or a part of a minute, an hour or a day.
fn round_time(least: u64) -> u64 {
    const SECONDS: [u64; 12] = [10, 20, 30, 60, 120, 300, 600, 1_800, 3_600, 7_200, 21_600, 43_200];
    const DAY: u64 = 86_400 * SECOND;
    let decimal = (0..=SECOND.ilog10()).flat_map(|power| [1, 2, 5].map(|factor| factor * 10_u64.pow(power)));
    let mut round = decimal.chain(SECONDS.map(|seconds| seconds * SECOND));
    round.find(|time| *time >= least).unwrap_or_else(|| least.next_multiple_of(DAY))
}
