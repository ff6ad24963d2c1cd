//! One property at a time, for searches that check thousands of runs.

use super::history::{History, Missed};
use super::reason::Reason;
use super::staleness::{Removal, Staleness};
use super::{
    Claim, Evidence, Verdict, finding, fresh_reads, linearizable, monotonic_reads, no_lost_writes,
    read_your_writes,
};
use crate::setup::Setup;
use crate::snapshot::Snapshot;
use crate::trace::{Op, OpKind, Trace};
use ringside_core::RequestId;
use std::mem::{Discriminant, discriminant};

/// The kind of reason for a violation, without its nodes and times.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Cause {
    reason: Option<Discriminant<Reason>>,
    staleness: Option<Discriminant<Staleness>>,
    removal: Option<Discriminant<Removal>>,
    excused: bool,
}

impl Cause {
    /// Whether an earlier get returned the write before enough replicas had it.
    pub(crate) fn is_missing_repair(self) -> bool {
        self.reason == Some(discriminant(&Reason::NotRepaired { get: RequestId(0) }))
    }
}

/// Whether [`is_violated`] reads more of a trace than its requests and its collections of tombstones.
pub(crate) const fn needs_messages(claim: Claim) -> bool {
    !matches!(
        claim,
        Claim::FreshReads
            | Claim::ReadYourWrites
            | Claim::MonotonicReads
            | Claim::Linearizable
            | Claim::NoLostWrites
    )
}

/// Whether a property is violated at the end of a trace. The snapshot is taken only if it is needed.
pub(crate) fn is_violated(
    claim: Claim,
    setup: &Setup,
    trace: &Trace,
    snapshot: impl FnOnce() -> Snapshot,
) -> bool {
    let position = trace.events.len() as u64;
    let history = || History::of(setup, trace, position);
    match claim {
        Claim::FreshReads => fresh_reads::violation(&history()).1.is_some(),
        Claim::ReadYourWrites => read_your_writes::violation(&history()).1.is_some(),
        Claim::MonotonicReads => monotonic_reads::violation(&history()).1.is_some(),
        Claim::Linearizable => linearizable::is_violated(&history()),
        Claim::NoLostWrites => !no_lost_writes::lost(&history(), &snapshot()).is_empty(),
        Claim::CausalSiblings
        | Claim::UniqueDots
        | Claim::HintConservation
        | Claim::RingAgreement
        | Claim::Convergence
        | Claim::NoResurrection => {
            finding(claim, &history(), Evidence { setup, trace, position, snapshot: &snapshot() }).verdict
                == Verdict::Broken
        }
    }
}

/// Whether the values of the last request show that it violates one of the three properties about stale reads. They do not if
/// it has only missed a tombstone: a client cannot distinguish that from a key that was never written.
pub(crate) fn last_get_shows(claim: Claim, setup: &Setup, trace: &Trace) -> bool {
    let history = History::of(setup, trace, trace.events.len() as u64);
    let (_, missed) = if claim == Claim::MonotonicReads {
        monotonic_reads::violation(&history)
    } else if claim == Claim::ReadYourWrites {
        read_your_writes::violation(&history)
    } else {
        fresh_reads::violation(&history)
    };
    missed.is_some_and(|Missed { get, due }| {
        let deleted = history.superseded_by(std::iter::once(due.write));
        let is_deleted = |write: &Op| write.kind != OpKind::Delete && history.is_superseded(write, &deleted);
        trace.ops.last().is_some_and(|last| last.request == get.op.request)
            && (due.write.kind != OpKind::Delete || history.returned(get).any(is_deleted))
    })
}

pub(crate) fn cause(claim: Claim, evidence: Evidence<'_>) -> Cause {
    let found = finding(claim, &History::new(evidence), evidence);
    let reason = found.shown.and_then(|(_, reason)| reason);
    let staleness = if let Some(Reason::Stale { cause, .. }) = &reason { Some(cause) } else { None };
    let removal = if let Some(Staleness::NotKept { loss, .. }) = staleness { loss.as_ref() } else { None };
    Cause {
        reason: reason.as_ref().map(discriminant),
        staleness: staleness.map(discriminant),
        removal: removal.map(discriminant),
        excused: found.excuse.is_some(),
    }
}
