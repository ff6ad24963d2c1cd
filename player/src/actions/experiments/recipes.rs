//! What each experiment does. An error is a sentence for the visitor.

use super::rehearsal::Rehearsal;
use crate::run::CLIENT;
use ringside_core::{Key, Message, NodeId, Note, RequestId, Span, Time};
use ringside_sim::warnings::IncompleteRepair;
use ringside_sim::{Act, Deed, MessageId, NodeSnapshot, NodeState, Snapshot, What};

/// Keys that a stale replica may miss besides the visitor's own.
const KEYS: [&str; 10] =
    ["theme", "lunch", "list", "order", "menu", "snack", "stock", "basket", "shelf", "dinner"];

pub(super) fn down(snapshot: &Snapshot) -> Vec<NodeId> {
    let down =
        snapshot.nodes.iter().filter(|node| node.state == NodeState::Down && snapshot.plan.has(node.id));
    down.map(|node| node.id).collect()
}

pub(super) fn running(snapshot: &Snapshot) -> impl Iterator<Item = &NodeSnapshot> {
    snapshot.nodes.iter().filter(|node| node.runs())
}

pub(super) fn running_replicas(snapshot: &Snapshot, key: &Key) -> Vec<NodeId> {
    snapshot.owners(key).into_iter().filter(|node| snapshot.reachable(*node, *node)).collect()
}

/// The first group of at least two replicas that reach each other; empty if there is no such group.
pub(super) fn connected_replicas(snapshot: &Snapshot, key: &Key) -> Vec<NodeId> {
    let replicas = running_replicas(snapshot, key);
    let group = |of: &NodeId| {
        replicas.iter().copied().filter(|node| snapshot.reachable(*of, *node)).collect::<Vec<_>>()
    };
    replicas.iter().map(group).find(|group| group.len() > 1).unwrap_or_default()
}

pub(super) fn coordinator(snapshot: &Snapshot, key: &Key) -> Result<NodeId, String> {
    snapshot.first_up(key, |_| true).ok_or_else(|| "No node is running. Restart one first.".to_owned())
}

/// The error for a key without two replicas that reach each other, with a remedy.
pub(super) fn needs_two(snapshot: &Snapshot, purpose: &str) -> String {
    let remedy = match snapshot.replicas() {
        _ if snapshot.plan.members().len() < 2 => "Add a node",
        ..2 => "Raise N",
        _ if snapshot.needs_healing() => "Heal the network",
        _ => "Restart the node that is down",
    };
    format!("{purpose} needs two replicas that reach each other. {remedy} first.")
}

pub(super) fn put(rehearsal: &mut Rehearsal, key: &Key) -> Result<RequestId, String> {
    let snapshot = rehearsal.snapshot();
    let via = coordinator(&snapshot, key)?;
    let request = rehearsal.put(CLIENT, via, key, rehearsal.context(key, via, &snapshot))?;
    rehearsal.settle(request).map(|()| request)
}

/// Waits until no node coordinates the request any more. A coordinator that does not suspect a replica tries a fallback only after half the
/// timeout.
pub(super) fn await_fallbacks(rehearsal: &mut Rehearsal, request: RequestId) -> Result<(), String> {
    rehearsal
        .wait_for(|now, _| {
            running(now).flat_map(|node| &node.coordinating).all(|open| open.request != request)
        })
        .map(drop)
}

pub(super) fn crash(rehearsal: &mut Rehearsal, key: &Key) -> Result<(), String> {
    let snapshot = rehearsal.snapshot();
    let victim = running_replicas(&snapshot, key)
        .pop()
        .ok_or("No replica of this key is running. Restart one first.")?;
    if running(&snapshot).count() < 2 {
        return Err("No node would be left to notice the crash. Add a node first.".to_owned());
    }
    rehearsal.act(Act::Crash(victim))?;
    if snapshot.config.detects_failures() {
        rehearsal.wait_for(|now, _| {
            running(now).flat_map(|node| &node.mind).all(|mind| !mind.detector.believes_up(now.at, victim))
        })?;
    }
    rehearsal.wait_a_moment()?;
    let request = put(rehearsal, key)?;
    await_fallbacks(rehearsal, request)
}

pub(super) fn restart(rehearsal: &mut Rehearsal) -> Result<(), String> {
    let down = down(&rehearsal.snapshot());
    if down.is_empty() {
        return Err("No node is down.".to_owned());
    }
    down.into_iter().try_for_each(|node| rehearsal.act(Act::Restart(node)))?;
    recover(rehearsal)
}

/// Waits until nodes that reach each other have replayed their hints, and trust each other again.
pub(super) fn recover(rehearsal: &mut Rehearsal) -> Result<(), String> {
    rehearsal.wait_for(|now, _| {
        running(now).all(|node| node.hints.owners().all(|owner| !now.reachable(node.id, owner)))
    })?;
    let trusts = |now: &Snapshot, node: &NodeSnapshot| {
        node.mind
            .iter()
            .flat_map(|mind| mind.detector.suspected(now.at).chain(mind.detector.avoided()))
            .all(|peer| !now.reachable(node.id, peer))
    };
    rehearsal.wait_for(|now, _| running(now).all(|node| trusts(now, node))).map(drop)
}

pub(super) fn split(rehearsal: &mut Rehearsal, key: &Key) -> Result<(), String> {
    let snapshot = rehearsal.snapshot();
    let [first, second, ..] = running_replicas(&snapshot, key)[..] else {
        return Err(needs_two(&snapshot, "Writing on both sides"));
    };
    // One side is the first replica and the nodes before it, so that each side is contiguous on the ring.
    let members = snapshot.plan.members().len();
    let walk = snapshot.plan.ring().preference(key, members as u32);
    let before = walk.into_iter().rev().filter(|node| ![first, second].contains(node));
    let side: Vec<NodeId> = before.take(members / 2 - 1).chain([first]).collect();
    let context = rehearsal.context(key, first, &snapshot);
    rehearsal.act(Act::Partition(vec![side]))?;
    let other = &rehearsal.other_client.clone();
    for (client, via) in [(other.as_str(), first), (CLIENT, second)] {
        rehearsal.wait_a_moment()?;
        let request = rehearsal.put(client, via, key, context.clone())?;
        await_fallbacks(rehearsal, request)?;
    }
    rehearsal.wait_a_moment()?;
    let get = rehearsal.get(other, first, key)?;
    rehearsal.await_answer(get)
}

pub(super) fn heal(rehearsal: &mut Rehearsal, key: &Key) -> Result<(), String> {
    if !rehearsal.snapshot().needs_healing() {
        return Err("The network is not split.".to_owned());
    }
    rehearsal.act(Act::Heal)?;
    recover(rehearsal)?;
    // A get with a low R may miss one side. Its read repair brings the sides together for a second get.
    for _ in 0..2 {
        rehearsal.wait_a_moment()?;
        let via = coordinator(&rehearsal.snapshot(), key)?;
        let request = rehearsal.get(CLIENT, via, key)?;
        rehearsal.settle(request)?;
        let held = rehearsal
            .snapshot()
            .nodes
            .get(via.index())
            .and_then(|node| Some(node.store.get(key)?.versions().len()));
        let returned = rehearsal
            .trace()
            .op(request)
            .and_then(|op| Some(op.end.as_ref()?.returned.as_ref()?.versions().len()));
        if returned.is_none() || returned >= held {
            break;
        }
    }
    Ok(())
}

pub(super) fn repair(rehearsal: &mut Rehearsal, key: &Key) -> Result<(), String> {
    /// The most replicas that are tried as the stale one. Each try simulates the whole experiment.
    const MOST_TRIED: usize = 3;
    let snapshot = rehearsal.snapshot();
    let group = connected_replicas(&snapshot, key);
    let [via, ref peers @ ..] = group[..] else { return Err(needs_two(&snapshot, "A repair")) };
    // Where every repair would fail for want of a node, that is what the experiment shows.
    let is_blocked = |node: &NodeId| IncompleteRepair::blocked(rehearsal.setup(), &snapshot, *node).is_some();
    if group[..peers.len()].iter().all(is_blocked) {
        miss_writes(rehearsal, key, via, peers[peers.len() - 1], 1)?;
        return rehearsal.act(Act::Repair(via));
    }
    // Periodic anti-entropy may repair the stale replica first, so retry with another replica or a later start. The coordinator's hint may
    // too, so retry with its replays dropped for four timeouts: the next replay is then another four timeouts away.
    for (later, timeouts) in [(false, 1), (false, 4), (true, 1)] {
        for (at, stale) in peers.iter().enumerate().rev().take(MOST_TRIED) {
            let mut attempt = rehearsal.fork();
            if later {
                attempt.postpone(snapshot.config.timeout.times(2))?;
            }
            miss_writes(&mut attempt, key, via, *stale, timeouts)?;
            if run_repair(&mut attempt, group[at], *stale)? {
                *rehearsal = attempt;
                return Ok(());
            }
        }
    }
    Err("Periodic anti-entropy or a fault would get in the way of this repair. Play on a little, and try again.".to_owned())
}

/// Puts `key` and another key with the same replicas, and drops both writes to `stale` for `timeouts` timeouts.
fn miss_writes(
    rehearsal: &mut Rehearsal,
    key: &Key,
    via: NodeId,
    stale: NodeId,
    timeouts: u64,
) -> Result<(), String> {
    let snapshot = rehearsal.snapshot();
    let mut others =
        KEYS.into_iter().map(Key::new).chain((1..1_000).map(|number| Key::new(&format!("item{number}"))));
    let other = others.find(|other| other != key && snapshot.owners(other) == snapshot.owners(key));
    // Filler already gives the trees other keys, and a second path through them would leave few to skip.
    let other = other.filter(|_| !rehearsal.has_filler());
    let mut requests = Vec::new();
    for key in other.iter().chain([key]) {
        requests.push(rehearsal.put(CLIENT, via, key, rehearsal.context(key, via, &snapshot))?);
    }
    let deadline = rehearsal.here().at + snapshot.config.timeout.times(timeouts);
    lose_writes(rehearsal, &requests, stale, deadline)?;
    rehearsal.wait_a_moment()?;
    let mut ends = requests.iter().filter_map(|request| rehearsal.trace().op(*request)?.end.as_ref());
    if ends.any(|end| end.is_unavailable()) {
        return Err(
            "No replica can miss a write while writes are refused. Lower W, or end the other faults first."
                .to_owned(),
        );
    }
    Ok(())
}

/// Runs a repair to its end. Returns whether it brought the stale replica a key.
fn run_repair(rehearsal: &mut Rehearsal, fresh: NodeId, stale: NodeId) -> Result<bool, String> {
    let from = rehearsal.here().position as usize;
    rehearsal.act(Act::Repair(fresh))?;
    let compares = |message: &Message| matches!(message, Message::Merkle { exchange, .. } if exchange.asked);
    rehearsal.wait_for(|now, trace| {
        !now.under_way.iter().any(|id| compares(&trace.message(*id).envelope.message))
    })?;
    let trace = rehearsal.trace();
    Ok(trace.events().range(from..rehearsal.here().position as usize).iter().any(|event| {
        let What::Delivered(id) = event.what else { return false };
        let envelope = &trace.message(id).envelope;
        envelope.to == stale
            && compares(&envelope.message)
            && event.notes.iter().any(|note| matches!(note, Note::Synchronised { changed: true, .. }))
    }))
}

/// Drops, until `deadline`, the writes of these requests to `node`, their writes to its fallbacks, and all hint replays to it.
pub(super) fn lose_writes(
    rehearsal: &mut Rehearsal,
    requests: &[RequestId],
    node: NodeId,
    deadline: Time,
) -> Result<(), String> {
    loop {
        let in_flight = rehearsal.snapshot().under_way;
        let trace = rehearsal.trace();
        let here = rehearsal.here();
        let doomed = |id: &MessageId| {
            let message = trace.message(*id);
            let hint_for = if let Message::Write { hint_for, request, .. } = message.envelope.message {
                requests.contains(&request).then_some(hint_for)?
            } else {
                matches!(message.envelope.message, Message::Hint { .. })
                    .then_some(Some(message.envelope.to))?
            };
            let way = message
                .way(here.position)
                .filter(|_| message.fate.is_none_or(|fate| fate.position > here.position))?;
            // A direct write is dropped halfway, so that its loss is visible. Messages with hints are dropped at once.
            let flown = if hint_for.is_some() { 0 } else { way.due.since(way.from).as_micros() / 2 };
            (hint_for.unwrap_or(message.envelope.to) == node)
                .then_some((way.from + Span::from_micros(flown), *id))
        };
        let next = in_flight.iter().filter_map(doomed).min();
        match next {
            Some((at, message)) if at <= here.at => {
                rehearsal.act(Act::ToMessage { message, deed: Deed::Drop })?;
            }
            _ if rehearsal.step(next.map_or(deadline, |(at, _)| at))? => {}
            Some((at, _)) => rehearsal.wait_until(at)?,
            None => return Ok(()),
        }
    }
}
