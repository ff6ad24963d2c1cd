//! Warns where hints behave differently in Cassandra. Our hint window limits the age of a hint. Cassandra's limits the downtime
//! during which hints are written, and there the tombstone grace period limits a hint's age.

use crate::history::snapshot::{NodeSnapshot, Snapshot};
use crate::history::trace::{HintFact, HintRecord};
use crate::model::act::Act;
use crate::model::vocabulary::lasting;
use crate::recording::Recording;
use ringside_core::{Change, Tombstones};
use std::collections::BTreeMap;

/// Warns of the first hint that expired, or was stored after a downtime longer than the hint window, if its owner is running
/// again. Cassandra would have replayed the former, and never stored the latter.
pub(super) fn warning(recording: &Recording, snapshot: &Snapshot) -> Option<String> {
    let (setup, trace) = (recording.setup(), recording.trace());
    let (mut acts, mut window) = (trace.acts().peekable(), setup.config.hint_window);
    let mut down_since = vec![None; setup.names.len()];
    for hint in trace.hints().iter().take_while(|hint| hint.position <= snapshot.position) {
        while let Some((_, event)) = acts.next_if(|(position, _)| *position <= hint.position) {
            let Some(act) = event.act() else { continue };
            if let Act::Set(change) = act {
                window = change.hint_window.unwrap_or(window);
            } else if let Act::Crash(node) = act {
                down_since[node.index()].get_or_insert(event.at);
            } else if let Act::Restart(node) | Act::RestartOld(node) | Act::Wipe(node) = act {
                down_since[node.index()] = None;
            }
        }
        let late =
            down_since[hint.owner.index()].is_some_and(|since| trace.time_of(hint.position) > since + window);
        let what = if hint.fact == HintFact::Expired {
            "expired at an age of"
        } else if late && matches!(hint.fact, HintFact::Stored { .. }) {
            "was stored after a downtime of more than"
        } else {
            continue;
        };
        if snapshot.nodes.get(hint.owner.index()).is_some_and(NodeSnapshot::runs) {
            let (owner, window) = (setup.name(hint.owner), lasting(window));
            return Some(format!(
                "A hint for {owner} {what} {window}, the hint window. Cassandra writes hints only during the first {window} \
                 of downtime, and replays them even later."
            ));
        }
    }
    None
}

/// The first hint that was replayed although it was older than the grace period of tombstones.
pub(super) fn older_than_grace(recording: &Recording, position: u64) -> Option<String> {
    let trace = recording.trace();
    let mut acts = trace.acts().peekable();
    let mut tombstones = recording.setup().config.tombstones;
    let mut stored = BTreeMap::new();
    for hint in trace.hints().iter().take_while(|hint| hint.position <= position) {
        while let Some((_, event)) = acts.next_if(|(at, _)| *at <= hint.position) {
            if let Some(Act::Set(change)) = event.act() {
                tombstones = change.tombstones.unwrap_or(tombstones);
            }
        }
        let place = (hint.holder, hint.owner, &hint.key);
        let now = trace.time_of(hint.position);
        if matches!(hint.fact, HintFact::Stored { .. }) {
            stored.insert(place, now);
        } else if hint.fact == HintFact::Merged
            && let Tombstones::Grace(grace) = tombstones
            && stored.get(&place).is_some_and(|since| now.since(*since) > grace)
        {
            return Some(format!(
                "A hint for {} was replayed although it was older than the grace period, {}. Cassandra discards a hint that is \
                 older than gc_grace_seconds, as a hint_window of that length does.",
                recording.setup().name(hint.owner),
                lasting(grace)
            ));
        }
    }
    None
}

/// Warns of the first hint that was passed on to the key's current owners because its intended owner had left or been removed.
pub(super) fn outlives_owner(recording: &Recording, snapshot: &Snapshot) -> Option<String> {
    let hints = recording.trace().hints().iter().take_while(|hint| hint.position <= snapshot.position);
    let departure = |hint: &HintRecord| {
        snapshot.plan.log().iter().find_map(|change| match change {
            Change::Remove(dead) => dead.contains(&hint.owner).then_some("been removed"),
            Change::Leave(node) => (*node == hint.owner).then_some("left"),
            Change::Join(_) | Change::Replace { .. } | Change::Replicas(_) => None,
        })
    };
    let (hint, gone) = hints
        .filter(|hint| hint.fact == HintFact::PassedOn)
        .find_map(|hint| Some((hint, departure(hint)?)))?;
    let [holder, owner] = [hint.holder, hint.owner].map(|node| recording.setup().name(node));
    Some(format!(
        "{holder} passed its hint for {owner} on to the key's owners, since {owner} had {gone}. Cassandra deletes the hints \
         for such a node, so a write that only a hint held is lost there."
    ))
}
