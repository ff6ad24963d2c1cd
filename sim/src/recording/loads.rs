//! The periods in which a run is under load: from the start of a workload until its last request has ended.

use super::{Derivation, Recording};
use crate::history::trace::{Op, Trace, What};
use crate::model::act::Act;

/// A period in which workloads send requests or wait for answers. Overlapping workloads share one.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct LoadPeriod {
    /// The position at which its first workload has begun.
    pub begins: u64,
    /// The position at which its last request has ended; `None` if the run has not got that far.
    pub ends: Option<u64>,
}

impl LoadPeriod {
    /// Whether the period has begun at a position, and has not ended.
    #[must_use]
    pub fn covers(&self, position: u64) -> bool {
        self.begins <= position && self.ends.is_none_or(|end| position < end)
    }
}

impl Recording {
    /// The latest period of load that has begun by `position`.
    #[must_use]
    pub fn load_period(&self, position: u64) -> Option<LoadPeriod> {
        self.derived(|periods: &mut Periods| {
            periods.read(&self.trace);
            periods.found[..periods.found.partition_point(|it| it.begins <= position)].last().copied()
        })
    }

    /// Whether a workload is running at a position, or one of its requests is pending.
    #[must_use]
    pub fn is_under_load(&self, position: u64) -> bool {
        self.load_period(position).is_some_and(|period| period.covers(position))
    }
}

#[derive(Clone, Default)]
struct Periods {
    found: Vec<LoadPeriod>,
    /// The number of events that have been read.
    position: u64,
    /// The number of requests that the running workloads have yet to send.
    unsent: u64,
    /// The position after each action that has been read, with the value of `unsent` there.
    unsent_after_actions: Vec<(u64, u64)>,
    /// The number of the run's first operations of which none is a workload's pending request.
    settled: usize,
}

impl Derivation for Periods {
    fn rewind(&mut self, branch: &Recording, position: u64) {
        if self.position <= position {
            return;
        }
        self.position = position;
        self.found.retain(|period| period.begins <= position);
        if let Some(period) = self.found.last_mut() {
            period.ends.take_if(|end| *end > position);
        }
        self.unsent_after_actions.retain(|(action, _)| *action <= position);
        // All requests since the last action are those of workloads.
        let (action, unsent) = self.unsent_after_actions.last().copied().unwrap_or_default();
        let begun = |position| branch.trace().ops().partition_point(|op| op.start_at <= position);
        self.unsent = unsent - (begun(position) - begun(action)) as u64;
        self.settled = 0;
    }
}

impl Periods {
    fn read(&mut self, trace: &Trace) {
        while let Some(event) = trace.event(self.position + 1) {
            self.position += 1;
            if let Some(Act::Workload(load)) = event.act() {
                self.unsent = load.operations() + if load.role.continues() { 0 } else { self.unsent };
                if !self.is_open() {
                    self.found.push(LoadPeriod { begins: self.position, ends: None });
                }
            } else if let Some(Act::StopWorkloads) = event.act() {
                self.unsent = 0;
            } else if let What::Asked(..) = event.what {
                self.unsent -= 1;
            }
            if event.act().is_some() {
                self.unsent_after_actions.push((self.position, self.unsent));
            }
            if self.unsent == 0
                && self.is_open()
                && !self.has_pending(trace)
                && let Some(period) = self.found.last_mut()
            {
                period.ends = Some(self.position);
            }
        }
    }

    fn is_open(&self) -> bool {
        self.found.last().is_some_and(|period| period.ends.is_none())
    }

    fn has_pending(&mut self, trace: &Trace) -> bool {
        let position = self.position;
        let is_settled = |op: &&Op| op.end_by(position).is_some() || !op.is_of_workload();
        self.settled += trace.ops().range(self.settled..).iter().take_while(is_settled).count();
        trace.ops().get(self.settled).is_some_and(|op| op.start_at <= position)
    }
}
