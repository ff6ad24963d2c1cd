//! When two nodes were cut off from each other: by a partition, or by a link that is cut in either direction.

use crate::history::faults::{Fault, FaultPeriod, Faults, LinkFault};
use ringside_core::NodeId;
use std::ops::Range;

/// The partitions and the cut links of a run, in the order in which they began.
#[derive(Clone, Default)]
pub(super) struct Cuts(Vec<FaultPeriod>);

impl Cuts {
    pub(super) fn of(faults: &Faults) -> Self {
        let is_cut = |period: &&FaultPeriod| {
            matches!(period.fault, Fault::Partition(_) | Fault::Link(_, _, LinkFault::Cut))
        };
        Self(faults.all().iter().filter(is_cut).cloned().collect())
    }

    pub(super) const fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// Whether any nodes are cut off from each other at a position.
    pub(super) fn has_any_at(&self, position: u64) -> bool {
        self.0.iter().any(|period| period.covers(position))
    }

    /// The positions around `position` at which two nodes are cut off without interruption; `None` if they are not cut off there.
    /// The range ends at `u64::MAX` if the run has not got to its end.
    pub(super) fn around(&self, nodes: [NodeId; 2], position: u64) -> Option<Range<u64>> {
        let mut joined: Option<Range<u64>> = None;
        for period in self.0.iter().filter(|period| separates(&period.fault, nodes)) {
            let own = period.from.position..period.to.map_or(u64::MAX, |to| to.position);
            match &mut joined {
                Some(earlier) if own.start <= earlier.end => earlier.end = earlier.end.max(own.end),
                _ if own.start > position => break,
                _ => joined = Some(own),
            }
        }
        joined.filter(|range| range.contains(&position))
    }
}

fn separates(fault: &Fault, [one, other]: [NodeId; 2]) -> bool {
    if let Fault::Partition(sides) = fault {
        return sides
            .iter()
            .any(|side| side.binary_search(&one).is_ok() != side.binary_search(&other).is_ok());
    }
    matches!(*fault, Fault::Link(from, to, _) if [from, to] == [one, other] || [to, from] == [one, other])
}
