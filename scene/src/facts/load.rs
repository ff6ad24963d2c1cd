//! The workloads of a run: when they send their requests, and what their count says first.

use super::actions;
use ringside_core::{Key, Span, Time};
use ringside_sim::traffic::{Losses, Traffic};
use ringside_sim::{Act, Recording, Trace, What, Workload};
use std::ops::Range;

/// The workloads that have begun by a position.
pub(crate) struct Schedule(Vec<Sending>);

struct Sending {
    rate: u32,
    /// The times at which the workload sends. The end is the planned one, until the workload is stopped.
    times: Range<Time>,
}

/// The gravest thing that a count has. Each `of` counts only requests that have ended.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Gravest {
    LostWrites(usize),
    Failures { failed: usize, of: usize },
    StaleGets { stale: usize, of: usize },
    Nothing { ok: usize, of: usize },
}

impl Schedule {
    /// `None` if no workload has begun.
    pub(crate) fn of(trace: &Trace, position: u64) -> Option<Self> {
        let mut all: Vec<Sending> = Vec::new();
        for (here, event) in trace.acts().take_while(|(at, _)| *at <= position) {
            if let What::Act { act: Act::Workload(load), .. } = &event.what {
                all.push(Sending { rate: load.rate, times: event.at..event.at + load.lasts });
            } else if let What::Act { act: Act::StopWorkloads, .. } = event.what {
                // A request may have been sent at the very time of the stop.
                let last = trace.ops[..trace.ops.partition_point(|op| op.start_at <= here)].last();
                let end = last.map_or(event.at, |op| event.at.max(op.start + Span::from_micros(1)));
                all.iter_mut().for_each(|it| it.times.end = it.times.end.min(end));
            }
        }
        (!all.is_empty()).then_some(Self(all))
    }

    /// The times from the first request to the last.
    pub(crate) fn times(&self) -> Range<Time> {
        let start = self.0[0].times.start;
        start..self.0.iter().map(|it| it.times.end).fold(start, Time::max)
    }

    /// The time for which the workloads send, added up.
    pub(crate) fn sending_time(&self) -> Span {
        Span::from_micros(self.0.iter().map(|it| it.times.end.since(it.times.start).as_micros()).sum())
    }

    /// The lowest and the highest number of requests a second, while any workload sends.
    pub(crate) fn rates(&self) -> [u64; 2] {
        let rate_at = |at: Time| -> u64 {
            self.0.iter().filter(|it| it.times.contains(&at)).map(|it| u64::from(it.rate)).sum()
        };
        let rates =
            self.0.iter().flat_map(|it| [it.times.start, it.times.end]).map(rate_at).filter(|rate| *rate > 0);
        [rates.clone().min(), rates.max()].map(|rate| rate.unwrap_or(self.0[0].rate.max(1).into()))
    }
}

impl Gravest {
    pub(crate) fn of(traffic: &Traffic, losses: Losses) -> Self {
        let counts = traffic.counts();
        if losses.lost > 0 {
            Self::LostWrites(losses.lost)
        } else if counts.failed > 0 {
            Self::Failures { failed: counts.failed, of: counts.ended() }
        } else if counts.stale > 0 {
            Self::StaleGets { stale: counts.stale, of: traffic.gets().counts().ended() }
        } else {
            Self::Nothing { ok: counts.ok, of: counts.ended() }
        }
    }

    pub(crate) const fn is_alarm(self) -> bool {
        !matches!(self, Self::Nothing { .. })
    }
}

/// The workloads of a story, whether or not they have begun.
pub(crate) fn workloads(recording: &Recording) -> impl Iterator<Item = &Workload> {
    actions(recording).filter_map(|act| if let Act::Workload(load) = act { Some(load) } else { None })
}

pub(crate) fn has_workload(recording: &Recording) -> bool {
    workloads(recording).next().is_some()
}

/// For how long the workloads send that are running at a position, by their plan; `None` if the run is not under load there.
#[must_use]
pub fn load_duration(recording: &Recording, position: u64) -> Option<Span> {
    let period = recording.load_period(position).filter(|period| period.covers(position))?;
    let trace = recording.trace();
    Some(Schedule::of(trace, position)?.times().end.since(trace.time_of(period.begins)))
}

/// The key that pictures keep to during a workload, which is that of its first request. The latest request's would change in every
/// frame.
pub(crate) fn watched_key(recording: &Recording, position: u64) -> Option<&Key> {
    let begins = recording.load_period(position)?.begins;
    let ops = &recording.trace().ops;
    ops[ops.partition_point(|op| op.start_at <= begins)..]
        .iter()
        .find(|op| op.is_of_workload())
        .map(|op| &op.key)
}
