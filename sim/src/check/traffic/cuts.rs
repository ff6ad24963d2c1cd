//! When one node could not reach another: across a partition, or over a link that is cut or loses every message.

use crate::history::faults::{Fault, FaultPeriod, Faults, LinkFault};
use crate::support::ratio::Ratio;
use ringside_core::NodeId;
use std::collections::BTreeMap;
use std::ops::{Range, RangeInclusive};

/// The cuts of a run. A range of positions ends at `u64::MAX` if the run has not got to its end.
#[derive(Clone, Default)]
pub(super) struct Cuts {
    /// The faults that cut some link, in the order in which they began.
    periods: Vec<FaultPeriod>,
    /// The positions at which any link is cut. Each range ends with a heal.
    splits: Vec<Range<u64>>,
    /// Caches the positions at which a link is cut, by its sender and its receiver.
    links: BTreeMap<(NodeId, NodeId), Vec<Range<u64>>>,
}

impl Cuts {
    pub(super) fn of(faults: &Faults) -> Self {
        let periods: Vec<FaultPeriod> = faults.all().iter().filter(|it| is_cut(&it.fault)).cloned().collect();
        Self { splits: joined(periods.iter()), periods, links: BTreeMap::new() }
    }

    pub(super) const fn is_empty(&self) -> bool {
        self.periods.is_empty()
    }

    /// The first position after `position` at which no link is cut; `None` if none is cut at `position`.
    pub(super) fn heal_after(&self, position: u64) -> Option<u64> {
        self.splits.iter().find(|split| split.contains(&position)).map(|split| split.end)
    }

    /// Whether no message could get from one node to the other at any of these positions.
    pub(super) fn is_cut_throughout(
        &mut self,
        from: NodeId,
        to: NodeId,
        positions: &RangeInclusive<u64>,
    ) -> bool {
        let periods = self.periods.iter().filter(|period| from != to && separates(&period.fault, from, to));
        let cuts = self.links.entry((from, to)).or_insert_with(|| joined(periods));
        cuts.iter().any(|cut| cut.contains(positions.start()) && cut.contains(positions.end()))
    }
}

/// The positions that these periods cover, with ranges that overlap or touch joined.
fn joined<'a>(periods: impl Iterator<Item = &'a FaultPeriod>) -> Vec<Range<u64>> {
    let mut ranges: Vec<Range<u64>> = Vec::new();
    for period in periods {
        let own = period.from.position..period.to.map_or(u64::MAX, |to| to.position);
        match ranges.last_mut() {
            Some(earlier) if own.start <= earlier.end => earlier.end = earlier.end.max(own.end),
            Some(_) | None => ranges.push(own),
        }
    }
    ranges
}

fn is_cut(fault: &Fault) -> bool {
    let is_total = |loss: &Ratio| loss.numerator >= loss.denominator;
    matches!(fault, Fault::Partition(_) | Fault::Link(_, _, LinkFault::Cut))
        || matches!(fault, Fault::Loss(loss) | Fault::Link(_, _, LinkFault::Loss(loss)) if is_total(loss))
}

/// Whether a fault that [is a cut](is_cut) stops the messages from one node to another.
fn separates(fault: &Fault, from: NodeId, to: NodeId) -> bool {
    if let Fault::Partition(sides) = fault {
        return sides.iter().any(|side| side.binary_search(&from).is_ok() != side.binary_search(&to).is_ok());
    }
    !matches!(*fault, Fault::Link(sender, receiver, _) if (sender, receiver) != (from, to))
}
