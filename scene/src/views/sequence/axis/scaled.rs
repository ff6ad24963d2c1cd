//! The time axis drawn to scale, for comparing the latencies of two runs. Each *period*, a group of overlapping requests, gets its
//! own section of the axis, and both runs use the same scale.

use super::{Axis, LEAST_IDLE};
use crate::draw::scale::Scale;
use crate::facts::timing::Period;
use crate::views::sequence::arrows::{Arrow, Role};
use crate::views::sequence::episodes::Tick;
use crate::views::sequence::labels::Style;
use ringside_core::{Span, Time};
use std::ops::Range;

/// The gap between the sections of two periods, in pixels.
pub(super) const APART: f64 = 44.0;
/// The free space at each end of the axis, in pixels.
const MARGIN: f64 = 14.0;
/// The distance in pixels between a request and its answer, if the answer took no time.
const AT_ONCE: f64 = 8.0;
/// The minimum distance between two time labels on a ruler, in pixels.
const GRADUATIONS: f64 = 52.0;

/// The section of the axis that shows one period to scale.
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

    /// The ruler's time labels: the x coordinate of each, and its round time since the start of the period.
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
    /// The x coordinate of a tick that lies between two episodes. On an axis that is to scale, this is the middle of the gap between
    /// their periods, where no arrow ends.
    pub(in crate::views::sequence) fn x_between_episodes(&self, tick: Tick) -> f64 {
        let x = self.x(tick);
        let next = self.columns.iter().find(|column| column.tick > tick).map_or(x, |column| column.x);
        let begun = self.rulers.iter().find(|ruler| x < ruler.left && ruler.left <= next);
        begun.map_or(x, |ruler| ruler.left - APART / 2.0)
    }

    /// The x coordinate of the time `at`, on the ruler of the period in which a message was `sent`. `None` unless
    /// the axis is to scale.
    pub(in crate::views::sequence) fn scaled_x(&self, sent: Time, at: Time) -> Option<f64> {
        let ruler = self.rulers.iter().rfind(|ruler| ruler.start <= sent)?;
        Some(ruler.x(at.since(ruler.start)))
    }

    /// Positions the columns in proportion to their times, within the x range `room`. A short period is widened
    /// for its request's label.
    pub(in crate::views::sequence) fn draw_to_scale(
        &mut self,
        periods: &[Period],
        arrows: &[Arrow<'_>],
        style: Style,
        room: Range<f64>,
    ) {
        self.add_rulers(periods, arrows, style, &room);
        self.place_on_rulers(arrows, room.start);
    }

    /// Gives each period a ruler, at the largest common scale at which all rulers fit into the x range `room`.
    fn add_rulers(&mut self, periods: &[Period], arrows: &[Arrow<'_>], style: Style, room: &Range<f64>) {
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
    }

    /// Moves each column to its time on its ruler. Columns before the first ruler go to the x coordinate `left`.
    fn place_on_rulers(&mut self, arrows: &[Arrow<'_>], left: f64) {
        // The ruler index, the time and the x coordinate of the previous column.
        let mut previous: Option<(usize, Time, f64)> = None;
        for column in &mut self.columns {
            let index = self.rulers.iter().rposition(|ruler| ruler.start <= column.at);
            let x =
                index.map_or(left, |index| self.rulers[index].x(column.at.since(self.rulers[index].start)));
            let is_at_once = |arrow: &Arrow<'_>| {
                arrow.end == column.tick && matches!(arrow.role, Role::Answer(op) if op.start == column.at)
            };
            let x = if arrows.iter().any(is_at_once) { x + AT_ONCE } else { x };
            column.x = previous.map_or(x, |(.., previous)| x.max(previous));
            let left_behind = previous.filter(|(ruler, ..)| index.is_some_and(|index| index > *ruler));
            column.idle =
                left_behind.map(|(_, at, _)| column.at.since(at)).filter(|idle| *idle >= LEAST_IDLE);
            previous = Some((index.unwrap_or(0), column.at, column.x));
        }
    }
}
