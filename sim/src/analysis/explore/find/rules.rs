//! Decides whether a property is guaranteed for every run that a search could generate. It is if the search's faults can cause
//! none of the property's risks (the ways in which it can be violated). Risks that they cannot cause become assumptions.

use super::Goal;
use super::lab::Lab;
use super::plan::Wait;
use crate::check::guarantee::Fault;
use crate::check::guarantee::{Guarantee, Risk, Threat};
use crate::model::claim::Claim;
use crate::model::preset::Store;
use crate::model::vocabulary::lasting;
use ringside_core::{ReadRepair, Span, Tombstones};

/// What the rules say about one goal.
pub(super) struct Ruling {
    /// Why the property is guaranteed, with the assumptions, or why it is not: a clause.
    pub(super) guarantee: Result<String, String>,
    /// What a guarantee rests on besides the settings: clauses.
    pub(super) assumptions: Vec<String>,
    /// Why a search cannot find the only violation that the rules allow: a sentence.
    pub(super) unsearchable: Option<String>,
}

pub(super) const NO_CHANGES: &str = "The search makes no membership changes.";

pub(super) fn ruling(lab: &Lab, goal: &Goal<'_>) -> Ruling {
    let guarantee = lab.guarantee(goal.property);
    let possible = || guarantee.risks.iter().filter(|risk| can_cause(goal, risk));
    let searchable = possible().find(|risk| out_of_reach(lab, goal, risk).is_none());
    if let Some(risk) = searchable.or_else(|| possible().min_by_key(|risk| period(lab, risk))) {
        let unsearchable = out_of_reach(lab, goal, risk);
        return Ruling { guarantee: Err(risk.reason.to_owned()), assumptions: Vec::new(), unsearchable };
    }
    let (basis, assumptions) = (guarantee.basis(), assumptions(lab, goal, &guarantee));
    let because = if assumptions.is_empty() {
        basis.to_owned()
    } else {
        format!("{basis}. This assumes that {}", assumptions.join("; "))
    };
    Ruling { guarantee: Ok(because), assumptions, unsearchable: None }
}

/// The shortest period that matters to the property, and that is too long to search: a sentence.
pub(super) fn blind_spot(lab: &Lab, goal: &Goal<'_>) -> Option<String> {
    let guarantee = lab.guarantee(goal.property);
    let possible = guarantee.risks.iter().filter(|risk| can_cause(goal, risk));
    let unreached = possible.filter_map(|risk| Some((period(lab, risk), out_of_reach(lab, goal, risk)?)));
    unreached.min_by_key(|(period, _)| *period).map(|(_, sentence)| sentence)
}

fn can_cause(goal: &Goal<'_>, risk: &Risk) -> bool {
    if matches!(risk.threat, Threat::ConcurrentWrites | Threat::UnseenPut) {
        return goal.writers > 1;
    }
    risk.is_within(goal.faults)
}

/// Why the search cannot bring a risk about, although its faults could: a sentence.
fn out_of_reach(lab: &Lab, goal: &Goal<'_>, risk: &Risk) -> Option<String> {
    if goal.property == Claim::RingAgreement {
        return Some(NO_CHANGES.to_owned());
    }
    lab.waits.out_of_reach(wait(lab, risk)?)
}

/// What an outage must outlast to bring a risk about.
fn wait(lab: &Lab, risk: &Risk) -> Option<Wait> {
    if risk.threat == Threat::CollectedTombstone {
        Some(Wait::Grace)
    } else if risk.threat == Threat::ExpiredHint {
        Some(lab.waits.hint_expiry)
    } else {
        (risk.threat == Threat::WithheldHint).then_some(Wait::HintWindow)
    }
}

fn period(lab: &Lab, risk: &Risk) -> Option<Span> {
    lab.waits.period(wait(lab, risk)?)
}

fn assumptions(lab: &Lab, goal: &Goal<'_>, guarantee: &Guarantee) -> Vec<String> {
    let mut all: Vec<String> =
        guarantee.risks.iter().filter_map(|risk| assumption(lab, goal, risk)).collect();
    all.extend(idealisations(lab, goal, guarantee).map(str::to_owned));
    all
}

/// The assumption that a risk does not occur, as a clause. `None` where the table of results already implies it: the risk needs a
/// more severe fault class, or a membership change, which the search never makes.
#[expect(clippy::wildcard_enum_match_arm, reason = "the other risks need a worse fault, or another member")]
fn assumption(lab: &Lab, goal: &Goal<'_>, risk: &Risk) -> Option<String> {
    let config = &lab.setup.config;
    let fixed = match risk.threat {
        Threat::ConcurrentWrites | Threat::UnseenPut => {
            "one client writes each key, and waits for each write"
        }
        Threat::MovedClient => "each client stays in its datacenter",
        Threat::TimedOutPut => "no request times out",
        Threat::EqualTimestamps => "clocks are exact, and no two writes of a key share a microsecond",
        Threat::LateWrite if risk.fault.is_some() => "no message takes longer than the timeout",
        Threat::LastingFault => "messages are no longer slowed down or dropped in the final hour",
        Threat::CollectedTombstone if let Tombstones::Grace(grace) = config.tombstones => {
            return Some(format!(
                "no tombstone has been collected, which happens {} after a delete",
                lasting(grace)
            ));
        }
        Threat::ExpiredHint if goal.loses_messages(&lab.setup) && lab.waits.hint_expiry == Wait::Grace => {
            return Some(format!(
                "no outage outlasts the grace period of {}",
                lasting(config.hint_lifetime()?)
            ));
        }
        Threat::ExpiredHint | Threat::WithheldHint if goal.loses_messages(&lab.setup) => {
            return Some(format!("no outage outlasts the hint window of {}", lasting(config.hint_window)));
        }
        _ => return None,
    };
    Some(fixed.to_owned())
}

/// Settings on which a guarantee rests, and which a real store may not have.
fn idealisations(lab: &Lab, goal: &Goal<'_>, guarantee: &Guarantee) -> impl Iterator<Item = &'static str> {
    let (config, is_cassandra) = (&lab.setup.config, Store::of(&lab.setup) == Some(Store::Cassandra));
    let needs_disks = guarantee.risks.iter().any(|risk| matches!(risk.threat, Threat::LostDisks(_)));
    let synced = if is_cassandra {
        "every write is synced before it is acknowledged, unlike with a periodic commit log"
    } else {
        "every write is synced before it is acknowledged"
    };
    let synced = (needs_disks && goal.faults.contains(&Fault::Crash)).then_some(synced);
    let needs_repair = matches!(goal.property, Claim::MonotonicReads | Claim::Linearizable)
        && config.read_repair == ReadRepair::Blocking
        && !lab.setup.config.reads_only_needed();
    let repaired = (needs_repair && is_cassandra && !super::changes::reads_a_quorum(config))
        .then_some("read repair also blocks a read of less than a quorum, unlike Cassandra's");
    synced.into_iter().chain(repaired)
}
