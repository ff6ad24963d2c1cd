//! Finds the fact that let a get miss a write, or two writes become siblings.

use super::super::history::{Get, History, Missed};
use super::super::settings::configs;
use super::super::staleness::{self, EndedRequest, only_datacenter};
use super::super::timestamps;
use super::Reason;
use crate::check::guarantee::Threat;
use crate::history::staleness::Staleness;
use crate::history::trace::Op;
use ringside_core::{Config, Counters, Key, ReadRepair, Versions};

/// The fact that explains why a get missed a write that it had to return, if the run shows one.
pub(in crate::check) fn missed<'a>(history: &History<'a>, missed: &Missed<'a>) -> Option<Reason> {
    let write = missed.due.write;
    let get = EndedRequest::of(history, missed.get.op)?;
    let cause = staleness::discarded(history, write, &get)
        .or_else(|| staleness::of_acknowledged(history, write, &get));
    let earlier = || EndedRequest::of(history, missed.due.by).filter(|by| !by.op.kind.is_write());
    cause.map(|cause| stale(write, &get, cause)).or_else(|| went_back(history, write, &earlier()?, &get))
}

const fn stale(write: &Op, get: &EndedRequest<'_>, cause: Staleness) -> Reason {
    Reason::Stale { write: write.request, get: get.op.request, cause }
}

/// If neither of two writes had seen the other, the reason that says so. Such writes become siblings.
pub(in crate::check) fn concurrent(history: &History<'_>, one: &Op, other: &Op) -> Option<Reason> {
    let earlier = one.request.min(other.request);
    let later = one.request.max(other.request);
    (earlier != later && !history.saw(one, other) && !history.saw(other, one))
        .then_some(Reason::Concurrent { earlier, later })
}

/// Why a get returned a write as a sibling of a write that supersedes it: the write was repeated, or the versioning rule is
/// unsafe.
pub(in crate::check) fn superseded_sibling(history: &History<'_>, get: Get<'_>) -> Option<Reason> {
    let repeated = get
        .versions()
        .iter()
        .find(|version| history.trace.repeated_writes().contains_key(&(version.request, version.dot)));
    let repeated =
        repeated.map(|version| Reason::Repeated { node: version.dot.actor.node, write: version.request });
    repeated.or_else(|| rule(history, &get.op.key, get.end.position))
}

/// The unsafe versioning rule that has applied to `key` up to `position`, if any.
pub(in crate::check) fn rule(history: &History<'_>, key: &Key, position: u64) -> Option<Reason> {
    let configs = configs(history.setup, history.trace, position);
    let ever = |test: fn(&Config) -> bool| configs.iter().any(test);
    let threat = match history.setup.config.versions {
        Versions::LastWriteWins if let Some(disorder) = timestamps::disorder(history, key, position) => {
            return Some(Reason::Rule(disorder));
        }
        Versions::LastWriteWins => Threat::NoSiblings,
        Versions::Plain => Threat::PlainVectors,
        Versions::Dotted if ever(|config| config.clock_limit > 0) => Threat::PrunedVector,
        Versions::Dotted if ever(|config| config.counters == Counters::PerKey) => Threat::PurgedCounter,
        Versions::Dotted => return None,
    };
    Some(Reason::Rule(threat.reason().to_owned()))
}

/// Why a get missed a write that an earlier get had returned.
fn went_back(
    history: &History<'_>,
    write: &Op,
    earlier: &EndedRequest<'_>,
    get: &EndedRequest<'_>,
) -> Option<Reason> {
    let stale = |cause| stale(write, get, cause);
    let fallback = || earlier.fallback(|_| true).or_else(|| get.fallback(|_| true));
    let mut shared = earlier.holders(history, write.request);
    shared.retain(|(node, _)| get.end.replies.contains(node));
    let lost = shared.iter().find_map(|held| staleness::lost_at(history, write, *held, get));
    if let Some(lost) = lost.or_else(|| staleness::lost_after_ack(history, write, get)) {
        return Some(stale(lost));
    }
    if let Some((node, _)) = shared.iter().find(|(node, _)| earlier.preference.contains(node)) {
        return Some(stale(Staleness::NotKept { node: *node, loss: None }));
    }
    if !shared.is_empty() {
        return fallback().map(stale);
    }
    let (_, began) = earlier.op.coordinator.unwrap_or_default();
    let configs = configs(history.setup, history.trace, began.max(earlier.op.start_at));
    if configs.last().is_some_and(|config| config.read_repair != ReadRepair::Blocking) {
        return Some(Reason::NotRepaired { get: earlier.op.request });
    }
    let other_nodes = || fallback().or_else(|| staleness::moved(history, earlier, get)).map(stale);
    if history.reads_only_needed {
        return other_nodes()
            .or(Some(Reason::DisjointReads { earlier: earlier.op.request, get: get.op.request }));
    }
    if get.need < earlier.need && get.n() == earlier.n() {
        return Some(Reason::LowerR { from: earlier.need, to: get.need });
    }
    other_nodes().or_else(|| {
        let repaired = only_datacenter(history, earlier.op)?;
        let outside = get.end.replies.iter().any(|node| history.setup.centre(*node) != Some(repaired));
        outside.then_some(Reason::LocalRepair { earlier: earlier.op.request, get: get.op.request })
    })
}
