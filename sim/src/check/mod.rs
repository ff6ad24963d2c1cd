//! The checkers, one file per property. A checker reads the history ([`Trace`]) and the stored data ([`Snapshot`]), never a node's
//! internal state.
//!
//! A *position* is a point in a run, given as the number of events so far. An *excuse* is a setting or fault that explains a
//! violation, so that the violation is not a bug. A *clause* is part of a sentence of the report, without a full stop.
//!
//! Only `threats` asks the world itself, to learn whether a crash lost unsynced writes.

mod breaches;
mod causal_siblings;
mod convergence;
mod copies;
pub mod expect;
mod fresh_reads;
pub(crate) mod guarantee;
mod hint_conservation;
mod history;
mod levels;
mod lineage;
mod linearizable;
mod monotonic_reads;
mod no_lost_writes;
mod no_resurrection;
pub(crate) mod noted;
mod reached;
mod read_your_writes;
mod reason;
mod register;
mod remembered;
mod repeated;
mod ring_agreement;
mod settings;
mod staleness;
#[cfg(test)]
mod story;
mod threats;
mod timestamps;
pub(crate) mod traffic;
mod unique_dots;
mod verdict;
pub(crate) mod warnings;
pub mod words;

pub use crate::history::staleness::{Misorder, Removal, Staleness};
use crate::model::claim::{Claim, Verdict};
pub use breaches::{Breach, BreachSearch, Judged, breaches};
pub use lineage::{Lineage, WriteOrder};
pub(crate) use settings::loses_disk;
pub use settings::lost_disks;
pub(crate) use verdict::{Cause, cause, is_violated, last_get_shows, needs_messages};

use crate::check::guarantee::Guarantee;
use crate::history::snapshot::Snapshot;
use crate::history::trace::{Op, Trace};
use crate::model::setup::Setup;
use crate::recording::Recording;
use history::History;
use reason::Reason;
use ringside_core::order::by_number;
use ringside_core::{Key, NodeId};
use threats::Run;

/// A verdict with its reasons.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Judgement {
    /// The property that was checked.
    pub claim: Claim,
    /// The outcome.
    pub verdict: Verdict,
    /// Whether a violation in this run would be a bug, because neither the run's settings nor its faults could explain one. Other
    /// runs with the same settings may violate the property; [`Recording::guarantee`] says what the settings guarantee.
    pub owed: bool,
    /// The names of the operations that are evidence for the verdict, in the order of invocation.
    pub ops: Vec<String>,
    /// The nodes that are involved in the violation, if there is one.
    pub nodes: Vec<NodeId>,
    /// The explanation, in full sentences.
    pub why: String,
}

/// The input of the checkers.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Evidence<'a> {
    /// The setup of the run.
    pub(crate) setup: &'a Setup,
    /// The whole trace, also beyond `position`.
    pub(crate) trace: &'a Trace,
    /// The position (number of events) at which the run is checked. Later events count as not having happened.
    pub(crate) position: u64,
    /// The state of the cluster at `position`.
    pub(crate) snapshot: &'a Snapshot,
}

/// A checker's verdict, before it is known whether the property was guaranteed.
#[derive(Debug)]
struct Finding {
    claim: Claim,
    verdict: Verdict,
    ops: Vec<String>,
    nodes: Vec<NodeId>,
    why: String,
    /// The key that the violation concerns; `None` unless all of its operations are on one key.
    key: Option<Key>,
    /// The fault that explains the violation although the settings guarantee the property, as a clause without a full stop.
    excuse: Option<String>,
    /// The position of the violation, if known, and the fact that made it possible.
    occurrence: Option<(u64, Option<Reason>)>,
}

/// Checks every property, in the order of [`Claim::ALL`].
#[must_use]
pub(crate) fn judge(evidence: Evidence<'_>) -> Vec<Judgement> {
    let history = History::new(evidence);
    let run = Run::new(&history, evidence);
    let check = |claim| {
        let Finding { claim, verdict, ops, nodes, mut why, key, excuse, occurrence } =
            finding(claim, &history, evidence);
        let excuse = match occurrence {
            // Only the settings and faults up to the violation's position can have caused the violation.
            Some((position, reason)) => Run::new(&history, Evidence { position, ..evidence })
                .excuse(claim, key.as_ref())
                .map(|general| reason.and_then(|reason| reason.clause(&history)).unwrap_or(general)),
            None => excuse.or_else(|| run.excuse(claim, key.as_ref())),
        };
        if verdict == Verdict::Broken {
            why = format!("{why} {}", describe_guarantee(&run.settings.guarantee(claim), excuse.as_deref()));
        }
        Judgement { claim, verdict, owed: excuse.is_none(), ops, nodes, why }
    };
    Claim::ALL.into_iter().map(check).collect()
}

/// The closing sentences of a violation's explanation: whether the settings guarantee the property, and which setting or fault
/// (`excuse`) explains the violation.
fn describe_guarantee(guarantee: &Guarantee, excuse: Option<&str>) -> String {
    match excuse {
        Some(excuse) if guarantee.is_given() => format!("It is {guarantee}. Here, {excuse}."),
        Some(excuse) => format!("It is not guaranteed here: {excuse}."),
        None => format!("Neither the settings nor a fault explain that: {}.", guarantee.basis()),
    }
}

/// Runs the checker of one property.
fn finding<'a>(claim: Claim, history: &History<'a>, evidence: Evidence<'a>) -> Finding {
    match claim {
        Claim::FreshReads => fresh_reads::check(history),
        Claim::ReadYourWrites => read_your_writes::check(history),
        Claim::MonotonicReads => monotonic_reads::check(history),
        Claim::Linearizable => linearizable::check(history),
        Claim::NoLostWrites => no_lost_writes::check(history, evidence),
        Claim::CausalSiblings => causal_siblings::check(history, evidence),
        Claim::UniqueDots => unique_dots::check(history, evidence.trace),
        Claim::HintConservation => hint_conservation::check(evidence),
        Claim::RingAgreement => ring_agreement::check(evidence),
        Claim::Convergence => convergence::check(history, evidence.snapshot),
        Claim::NoResurrection => no_resurrection::check(history, evidence),
    }
}

impl Recording {
    /// Checks every property at a position.
    #[must_use]
    pub fn judge(&self, position: u64) -> Vec<Judgement> {
        let snapshot = self.snapshot(position);
        let setup = self.setup();
        let trace = self.trace();
        judge(Evidence { setup, trace, position: snapshot.position, snapshot: &snapshot })
    }
}

impl Finding {
    fn not_applicable(claim: Claim, why: &str) -> Self {
        Self {
            claim,
            verdict: Verdict::NotApplicable,
            ops: Vec::new(),
            nodes: Vec::new(),
            why: why.to_owned(),
            key: None,
            excuse: None,
            occurrence: None,
        }
    }

    fn holds(claim: Claim, why: String) -> Self {
        Self { verdict: Verdict::Holds, why, ..Self::not_applicable(claim, "") }
    }

    /// A violation that involves `ops`, which may be in any order and repeat. The finding names each once, in the order of
    /// invocation.
    fn broken(claim: Claim, ops: &[&Op], nodes: Vec<NodeId>, why: String) -> Self {
        let mut ops: Vec<&Op> = ops.to_vec();
        by_number(&mut ops, |op| op.request.0);
        ops.dedup_by_key(|op| op.request);
        let key = ops.first().map(|op| op.key.clone()).filter(|key| ops.iter().all(|op| op.key == *key));
        let ops = ops.into_iter().map(|op| op.id.clone()).collect();
        Self { claim, verdict: Verdict::Broken, ops, nodes, why, key, excuse: None, occurrence: None }
    }

    /// Adds the cause that excuses the violation, if there is one.
    fn excused(self, excuse: Option<String>) -> Self {
        Self { excuse, ..self }
    }

    /// Adds the position of the violation and the fact that made it possible.
    fn occurred_at(self, position: u64, reason: Option<Reason>) -> Self {
        Self { occurrence: Some((position, reason)), ..self }
    }
}
