//! The capacity of a node, and the queue that follows from it.

use super::act::Act;
use super::workload::WorkloadRole;
use ringside_core::{Span, Time};
use std::fmt;
use std::num::NonZeroU32;

/// How many units of work each node can do in a second. It is a setting of the simulator: no node knows of it.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub enum Capacity {
    /// A node handles any load at once.
    #[default]
    Unlimited,
    /// At most [`Capacity::MAX`].
    PerSecond(NonZeroU32),
}

impl Capacity {
    /// The highest limit. Simulated time has steps of a microsecond.
    pub const MAX: u32 = 1_000_000;
    /// The fewest units that must fit into a timeout. Any fewer would leave no room for a queue.
    const UNITS_PER_TIMEOUT: u64 = 5;
    const SECOND: u64 = Span::from_secs(1).as_micros();

    /// A limit of this many units a second; no limit for 0.
    #[must_use]
    pub fn of(units: u32) -> Self {
        NonZeroU32::new(units).map_or(Self::Unlimited, Self::PerSecond)
    }

    /// The units per second; `None` if there is no limit.
    #[must_use]
    pub const fn limit(self) -> Option<u32> {
        match self {
            Self::Unlimited => None,
            Self::PerSecond(units) => Some(units.get()),
        }
    }

    /// How many units a node's queue holds: 0.4 of a `timeout` of work, and at most a second. A request may wait at two nodes, so
    /// with a longer queue even the requests that are accepted would time out.
    #[must_use]
    pub fn queue_length(self, timeout: Span) -> usize {
        let Some(units) = self.limit() else { return usize::MAX };
        let micros = (timeout.as_micros().saturating_mul(2) / 5).min(Self::SECOND);
        usize::try_from(micros * u64::from(units) / Self::SECOND).unwrap_or(usize::MAX)
    }

    /// How long one unit keeps a node busy, in nanoseconds.
    pub(crate) fn nanos_per_unit(self) -> u32 {
        self.limit().map_or(0, |units| 1_000_000_000 / units)
    }

    /// The lowest limit that a timeout allows. It may exceed [`Capacity::MAX`].
    pub(crate) fn least_within(timeout: Span) -> u64 {
        (Self::UNITS_PER_TIMEOUT * Self::SECOND).div_ceil(timeout.as_micros().max(1))
    }

    /// Checks that enough units fit into a timeout.
    ///
    /// # Errors
    /// A clause that says what would be right.
    pub fn check(self, timeout: Span) -> Result<(), String> {
        let Some(units) = self.limit().map(u64::from) else { return Ok(()) };
        let least_capacity = Self::least_within(timeout);
        if units >= least_capacity {
            return Ok(());
        }
        let least_timeout = Span::from_millis((Self::UNITS_PER_TIMEOUT * 1_000).div_ceil(units));
        let or_capacity = if least_capacity <= Self::MAX.into() {
            format!(", or capacity at least {least_capacity}")
        } else {
            String::new()
        };
        Err(format!(
            "capacity = {units} allows fewer than {} reads and writes within the timeout of {timeout}; make timeout at least \
             {least_timeout}{or_capacity}",
            Self::UNITS_PER_TIMEOUT
        ))
    }
}

/// The capacity of a run's nodes, as its actions change it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct CapacityInForce {
    /// The cluster's own setting.
    pub own: Capacity,
    /// The capacity of a [limited](WorkloadRole::Limited) workload, and the time just after its last request.
    temporary: Option<(Capacity, Time)>,
}

impl CapacityInForce {
    pub(crate) const fn new(own: Capacity) -> Self {
        Self { own, temporary: None }
    }

    /// The capacity at a time that is not before the last action.
    pub(crate) fn at(self, now: Time) -> Capacity {
        self.temporary.filter(|(_, end)| now < *end).map_or(self.own, |(capacity, _)| capacity)
    }

    /// When the cluster's own capacity returns, unless an action comes first; `None` if no workload has replaced it.
    pub(crate) fn returns_at(self) -> Option<Time> {
        self.temporary.map(|(_, end)| end)
    }

    /// Takes an action at the time `now` into account.
    pub(crate) fn apply(&mut self, now: Time, act: &Act) {
        self.temporary.take_if(|(_, end)| *end <= now);
        if let Act::Workload(load) = act {
            let end = now + load.last_moment() + Span::from_micros(1);
            self.temporary = match load.role {
                WorkloadRole::Plain => self.temporary,
                WorkloadRole::Limited(capacity) => Some((capacity, end)),
                WorkloadRole::NewRate | WorkloadRole::Extension => {
                    self.temporary.map(|(capacity, _)| (capacity, end))
                }
            };
        } else if *act == Act::StopWorkloads {
            self.temporary = None;
        } else if let Act::Set(change) = act
            && let Some(own) = change.capacity
        {
            *self = Self::new(own);
        }
    }
}

impl fmt::Display for Capacity {
    /// Writes the number, or `none`.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Unlimited => f.write_str("none"),
            Self::PerSecond(units) => units.fmt(f),
        }
    }
}
