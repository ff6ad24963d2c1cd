//! *Miss a write*: a put that leaves one replica stale, with nothing on its way to mend it.

use super::recipes::{await_fallbacks, coordinator, needs_two, recover};
use super::rehearsal::{Rehearsal, VALUES};
use crate::actions::requests::{self, Request, checked_key};
use crate::actions::sender;
use crate::activity::Activity;
use crate::activity::workbench::Via;
use crate::deck::Deck;
use crate::playback::Motion;
use crate::refusal::Refusal;
use crate::run::{CLIENT, Run};
use ringside_core::{Config, Key, Kind, NodeId, Span, Value};
use ringside_scene::{Experiment, Performed};
use ringside_sim::{
    Act, ConfigChange, Matcher, NodeState, OpOutcome, Operation, OperationKind, Snapshot, plural,
};

pub(in crate::actions) fn run(
    deck: &mut Deck,
    activity: &mut Activity,
    request: &Request,
    motion: Motion,
) -> Result<(), Refusal> {
    super::run_whole(deck, activity, Experiment::MissWrite, motion, |rehearsal, run, activity| {
        let put = requests::operation_of(run, activity.sender(), request)?;
        if !put.kind.is_write() {
            return Err(Refusal::new("A replica can miss a put or a delete, but not a get."));
        }
        perform(rehearsal, put).map_err(Refusal::new)
    })?;
    if deck.run.last_manual_value() != request.value() {
        let begins = Performed::latest(deck.run.recording(), u64::MAX).map_or(0, |it| it.begins());
        activity.set_prelude(
            deck,
            begins..=u64::MAX,
            "The replica has that value already, so another is put.",
        );
    }
    Ok(())
}

/// Why no replica can miss a write of the typed key now; `None` if one can.
pub(crate) fn obstacle(run: &Run, key: &str) -> Option<String> {
    let key = checked_key(key).ok()?;
    victim(&run.snapshot(), &key, sender::coordinator(run, Via::Replica, &key)?).err()
}

/// The heal or the restart that brings back a replica of the typed key, while no replica can miss a write.
pub(crate) fn remedy(run: &Run, key: &str) -> Option<Act> {
    obstacle(run, key)?;
    let key = checked_key(key).ok()?;
    let now = run.snapshot();
    let via = sender::coordinator(run, Via::Replica, &key)?;
    let replicas = now.owners(&key);
    if replicas.iter().any(|node| now.side(*node) != now.side(via)) {
        return Some(Act::Heal);
    }
    replicas.into_iter().find(|node| now.nodes[node.index()].state == NodeState::Down).map(Act::Restart)
}

/// The replica that is to miss a put through `via`: the second of those that `via` reaches.
fn victim(now: &Snapshot, key: &Key, via: NodeId) -> Result<NodeId, String> {
    let replicas = now.owners(key);
    let reached: Vec<NodeId> = replicas.iter().copied().filter(|node| now.reachable(via, *node)).collect();
    let needed = now.config.writes().of(now.replicas()) as usize;
    let victim =
        reached.iter().skip(1).chain(&reached).find(|node| **node != via).filter(|_| reached.len() > 1);
    let victim = victim.ok_or_else(|| needs_two(now, "Missing a write"))?;
    if reached.len() > needed {
        return Ok(*victim);
    }
    let remedy = if replicas.len() > needed { "Lower W, or end the fault" } else { "Lower W, or raise N" };
    Err(format!(
        "Only {} would be left to ack the put, and W is {needed}. {remedy}.",
        plural::count(reached.len() - 1, "replica")
    ))
}

/// As [`perform`], with a value of the experiments' own.
pub(super) fn perform_with_any_value(rehearsal: &mut Rehearsal, key: &Key) -> Result<(), String> {
    let now = rehearsal.snapshot();
    let via = coordinator(&now, key)?;
    let put = rehearsal.next_put(CLIENT, via, key, rehearsal.context(key, via, &now));
    perform(rehearsal, put)
}

fn perform(rehearsal: &mut Rehearsal, mut put: Operation) -> Result<(), String> {
    // A coordinator sends nothing to a restarted replica that it still suspects, and the drop would then hit a later put.
    recover(rehearsal)?;
    rehearsal.postpone(Span::ZERO)?;
    let now = rehearsal.snapshot();
    let victim = victim(&now, &put.key, put.via)?;
    make_value_new(&mut put, &now, victim);
    let without_hints = Experiment::settings_of_missed_write().apply(&now.config);
    let switch = |rehearsal: &mut Rehearsal, from: &Config, to: &Config| {
        if from == to { Ok(()) } else { rehearsal.act(Act::Set(ConfigChange::between(from, to))) }
    };
    rehearsal.begin()?;
    switch(rehearsal, &now.config, &without_hints)?;
    rehearsal.act(Act::Drop {
        matcher: Matcher { kind: Some(Kind::Write), from: None, to: Some(victim) },
        count: 1,
    })?;
    let request = rehearsal.send(put)?;
    await_fallbacks(rehearsal, request)?;
    rehearsal.settle(request)?;
    let trace = rehearsal.trace();
    let is_missed = trace.op(request).is_some_and(|op| {
        let mut sent = op.sent.iter().map(|id| trace.message(*id));
        op.end.as_ref().is_some_and(|end| end.outcome == OpOutcome::Ok)
            && sent.any(|it| it.envelope.to == victim && it.fate.is_some_and(|fate| fate.lost.is_some()))
    });
    if !is_missed {
        return Err("Another fault or a workload gets in the way of this put. End it first.".to_owned());
    }
    switch(rehearsal, &without_hints, &now.config)?;
    rehearsal.act(Act::Note)
}

/// Replaces the value of a put if the victim holds it already. That replica would be stale, and yet look like the others.
fn make_value_new(put: &mut Operation, now: &Snapshot, victim: NodeId) {
    let held = now.nodes[victim.index()].store.get(&put.key);
    let is_held = |value: &Value| held.is_some_and(|held| held.values().any(|own| own == value));
    if let OperationKind::Put { value, .. } | OperationKind::PutAt { value, .. } = &mut put.kind
        && is_held(value)
        && let Some(other) = VALUES.into_iter().map(Value::new).find(|other| !is_held(other))
    {
        *value = other;
    }
}
