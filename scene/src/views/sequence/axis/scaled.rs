//! An axis on which equal times have equal lengths, on both sides of a comparison.

use super::{Axis, LEAST_IDLE};
use crate::draw::scale::Scale;
use crate::facts::timing::Period;
use crate::views::sequence::arrows::{Arrow, Role};
use crate::views::sequence::episodes::Tick;
use crate::views::sequence::labels::Style;
use ringside_core::{Span, Time};
use std::ops::Range;

/// The distance between two periods, and the room at both ends of the axis, in pixels.
pub(super) const APART: f64 = 44.0;
const MARGIN: f64 = 14.0;
/// The distance between a request and an answer that took no time.
const AT_ONCE: f64 = 8.0;
/// The least distance between two graduations.
const GRADUATIONS: f64 = 52.0;

/// The stretch of the axis that shows one period.
#[derive(Clone, Debug)]
pub(in crate::views::sequence) struct Ruler {
    start: Time,
    length: Span,
    pub(super) left: f64,
    pixels_per_micro: f64,
}

impl Ruler {
    fn x(&self, since_start: Span) -> f64 {
        self.left + since_start.min(self.length).as_micros() as f64 * self.pixels_per_micro
    }

    /// Round times since the start of the period, with their places.
    pub(in crate::views::sequence) fn graduations(&self) -> Vec<(f64, Span)> {
        let scale = Scale::new(
            Time::ZERO,
            Time::ZERO + self.length,
            self.left,
            self.x(self.length).max(self.left + 1.0),
        );
        let times = scale.ticks(GRADUATIONS).into_iter().map(|tick| tick.since(Time::ZERO));
        times.filter(|time| *time <= self.length).map(|time| (self.x(time), time)).collect()
    }
}

impl Axis {
    /// The place of a tick that parts two episodes. To scale, that is the gap between their periods, where no arrow ends.
    pub(in crate::views::sequence) fn parting(&self, tick: Tick) -> f64 {
        let x = self.x(tick);
        let next = self.columns.iter().find(|column| column.tick > tick).map_or(x, |column| column.x);
        let begun = self.rulers.iter().find(|ruler| x < ruler.left && ruler.left <= next);
        begun.map_or(x, |ruler| ruler.left - APART / 2.0)
    }

    /// The place of a moment that has no column; `None` unless the axis is to scale.
    pub(in crate::views::sequence) fn scaled_x(&self, sent: Time, at: Time) -> Option<f64> {
        let ruler = self.rulers.iter().rfind(|ruler| ruler.start <= sent)?;
        Some(ruler.x(at.since(ruler.start)))
    }

    /// Places the columns by their times. A short period still gets the width of its request's label.
    pub(in crate::views::sequence) fn draw_to_scale(
        &mut self,
        periods: &[Period],
        arrows: &[Arrow<'_>],
        style: Style,
        room: Range<f64>,
    ) {
        let requests = || arrows.iter().filter(|arrow| matches!(arrow.role, Role::Request));
        let free = room.end - room.start - MARGIN * 2.0 - APART * (periods.len() as f64 - 1.0);
        let label = requests().map(|arrow| style.reach(arrow).1).fold(0.0, f64::max);
        let least = label.min(free / periods.len() as f64 * 0.8);
        let width = |period: &Period, scale: f64| (period.length.as_micros() as f64 * scale).max(least);
        let longest = periods.iter().map(|period| period.length.as_micros()).max().unwrap_or(0).max(1);
        let scales = (1..=100).rev().map(|percent| free * f64::from(percent) / 100.0 / longest as f64);
        let fits =
            |scale: &f64| periods.iter().map(|period| width(period, *scale)).sum::<f64>() <= free + 0.01;
        let pixels_per_micro = scales.into_iter().find(fits).unwrap_or(0.0).max(0.0);
        let mut left = room.start + MARGIN;
        for period in periods {
            self.rulers.push(Ruler { start: period.start, length: period.length, left, pixels_per_micro });
            left += width(period, pixels_per_micro) + APART;
        }

        let mut previous: Option<(usize, Time, f64)> = None;
        for column in &mut self.columns {
            let index = self.rulers.iter().rposition(|ruler| ruler.start <= column.at);
            let x = index
                .map_or(room.start, |index| self.rulers[index].x(column.at.since(self.rulers[index].start)));
            let is_at_once = |arrow: &Arrow<'_>| matches!(arrow.role, Role::Answer(op) if arrow.end == column.tick && op.start == column.at);
            let x = if arrows.iter().any(is_at_once) { x + AT_ONCE } else { x };
            column.x = previous.map_or(x, |(.., previous)| x.max(previous));
            let left_behind = previous.filter(|(ruler, ..)| index.is_some_and(|index| index > *ruler));
            column.idle =
                left_behind.map(|(_, at, _)| column.at.since(at)).filter(|idle| *idle >= LEAST_IDLE);
            previous = Some((index.unwrap_or(0), column.at, column.x));
        }
    }
}
