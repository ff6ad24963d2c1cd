//! Checks a single property without explaining the verdict, for searches that check thousands of runs.

use super::history::{History, Missed};
use super::reason::Reason;
use super::{
    Evidence, finding, fresh_reads, linearizable, monotonic_reads, no_lost_writes, read_your_writes,
};
use crate::history::snapshot::Snapshot;
use crate::history::staleness::{Removal, Staleness};
use crate::history::trace::{OpKind, Trace};
use crate::model::claim::{Claim, Verdict};
use crate::model::setup::Setup;
use ringside_core::RequestId;
use std::mem::{Discriminant, discriminant};

/// The kind of cause of a violation, without its nodes and times, so that violations in different runs can be compared.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Cause {
    reason: Option<Discriminant<Reason>>,
    staleness: Option<Discriminant<Staleness>>,
    removal: Option<Discriminant<Removal>>,
    excused: bool,
}

impl Cause {
    /// Whether the cause is a missing read repair: an earlier get returned a write before enough replicas had that write.
    pub(crate) fn is_missing_repair(self) -> bool {
        self.reason == Some(discriminant(&Reason::NotRepaired { get: RequestId(0) }))
    }
}

/// Whether [`is_violated`] needs a trace with messages to check this property. For the other properties, the requests and the
/// tombstone collections are enough.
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
    let position = trace.events().len() as u64;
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

/// Whether the last request is a get whose returned values visibly violate `claim` (`fresh-reads`, `read-your-writes` or
/// `monotonic-reads`). A get that missed a tombstone but returned no deleted value does not count: to a client, its answer looks
/// correct.
pub(crate) fn last_get_shows(claim: Claim, setup: &Setup, trace: &Trace) -> bool {
    let history = History::of(setup, trace, trace.events().len() as u64);
    let (_, missed) = if claim == Claim::MonotonicReads {
        monotonic_reads::violation(&history)
    } else if claim == Claim::ReadYourWrites {
        read_your_writes::violation(&history)
    } else {
        fresh_reads::violation(&history)
    };
    missed.is_some_and(|Missed { get, due }| {
        trace.ops().last().is_some_and(|last| last.request == get.op.request)
            && (due.write.kind != OpKind::Delete || history.returns_deleted_value(get, due.write))
    })
}

/// Checks a property, and classifies the cause of its violation.
pub(crate) fn cause(claim: Claim, evidence: Evidence<'_>) -> Cause {
    let found = finding(claim, &History::new(evidence), evidence);
    let reason = found.occurrence.and_then(|(_, reason)| reason);
    let staleness = if let Some(Reason::Stale { cause, .. }) = &reason { Some(cause) } else { None };
    let removal = if let Some(Staleness::NotKept { loss, .. }) = staleness { loss.as_ref() } else { None };
    Cause {
        reason: reason.as_ref().map(discriminant),
        staleness: staleness.map(discriminant),
        removal: removal.map(discriminant),
        excused: found.excuse.is_some(),
    }
}
