//! The experiments that end in a read right after a write.

use super::recipes::{await_fallbacks, connected_replicas, lose_writes, needs_two, running_replicas};
use super::rehearsal::Rehearsal;
use ringside_core::order::by_number;
use ringside_core::{Key, Kind, NodeId, ReadRepair, RequestId};
use ringside_sim::race::{Race, Timing};
use ringside_sim::{Act, Snapshot};

/// Performs the worst case that the Quorum view draws: a get races a put over slowed links. The get's read repair is included.
pub(super) fn race(rehearsal: &mut Rehearsal, key: &Key) -> Result<(), String> {
    rehearsal.settle_latest(key)?;
    let snapshot = rehearsal.snapshot();
    if snapshot.needs_healing() {
        return Err("This race needs a network without faults. Heal it first.".to_owned());
    }
    let replicas = running_replicas(&snapshot, key);
    let race = Race::worst_on(rehearsal.setup(), &snapshot.config, &replicas);
    let race = race.ok_or("No replica of this key is running. Restart one first.")?;
    let order = race.order();
    let timing = Timing::new(order, snapshot.config.timeout);
    timing.before_put().into_iter().try_for_each(|act| rehearsal.act(act))?;
    let put = write(rehearsal, order[0], key)?;
    rehearsal.wait_until(rehearsal.here().at + timing.pause())?;
    timing.before_get().into_iter().try_for_each(|act| rehearsal.act(act))?;
    let get = rehearsal.get(Race::READER, order[order.len() - 1], key)?;
    rehearsal.settle(get)?;
    // Wait for the put's late writes too: overlapping the next request, they would make both hard to follow.
    rehearsal.settle(put)?;
    if order.len() > 1 { rehearsal.act(Act::Heal) } else { Ok(()) }
}

/// Cuts off a replica with just enough other nodes for W, fallbacks first. The other side then reads without them.
pub(super) fn fallback(rehearsal: &mut Rehearsal, key: &Key) -> Result<(), String> {
    rehearsal.settle_latest(key)?;
    let snapshot = rehearsal.snapshot();
    let replicas = snapshot.owners(key);
    let members = snapshot.plan.members().len() as u32;
    if snapshot.needs_healing() || running_replicas(&snapshot, key) != replicas {
        return Err(
            "This needs a cluster without faults. Heal the network and restart the nodes first.".to_owned()
        );
    }
    let spares =
        snapshot.plan.ring().preference(key, members).into_iter().filter(|node| !replicas.contains(node));
    let writer = replicas[0];
    let reader = replicas[replicas.len() - 1];
    let side = [writer].into_iter().chain(spares).chain(replicas[1..].iter().copied());
    rehearsal.act(Act::Partition(vec![side.take(snapshot.config.w as usize).collect()]))?;
    // A coordinator tries one fallback per replica. If that fallback is cut off, the coordinator must suspect it before the put.
    for waits in [false, true] {
        let mut attempt = rehearsal.fork();
        if waits {
            await_suspicion(&mut attempt, [writer, reader])?;
        }
        attempt.wait_a_moment()?;
        let put = write(&mut attempt, writer, key)?;
        await_fallbacks(&mut attempt, put)?;
        attempt.wait_a_moment()?;
        let get = attempt.get(Race::READER, reader, key)?;
        attempt.await_answer(get)?;
        if attempt.is_stale(get) {
            *rehearsal = attempt;
            return Ok(());
        }
    }
    Err("One partition does not make a read stale on this cluster. Guarantees searches for other faults."
        .to_owned())
}

/// Drops a write to the last replica, and reads through the first, whose read repair then has a message of its own.
pub(super) fn read_repair(rehearsal: &mut Rehearsal, key: &Key) -> Result<(), String> {
    rehearsal.settle_latest(key)?;
    let snapshot = rehearsal.snapshot();
    if snapshot.config.read_repair == ReadRepair::Off {
        return Err("Read repair is off. Turn it on in the workbench.".to_owned());
    }
    let replicas = connected_replicas(&snapshot, key);
    let reads_only_needed = snapshot.config.reads_only_needed();
    if reads_only_needed && snapshot.config.reads().of(snapshot.config.n) == 1 {
        return Err("A get that reads a single replica repairs none. Raise R first.".to_owned());
    }
    let (via, candidates) = match replicas[..] {
        [via, ref others @ ..] if reads_only_needed && !others.is_empty() => {
            // Such a get repairs only what it reads: its own datacenter first, and there possibly the replicas that have been fast.
            let mut others = others.to_vec();
            by_number(&mut others, |node| {
                (rehearsal.setup().centre(*node) != rehearsal.setup().centre(via)).into()
            });
            (via, others)
        }
        [via, .., stale] => (via, vec![stale]),
        _ => return Err(needs_two(&snapshot, "A read repair")),
    };
    // The coordinator's hint may repair the replica first, so retry with its replays dropped for longer.
    for (stale, timeouts) in candidates.into_iter().flat_map(|stale| [(stale, 1), (stale, 4)]) {
        let mut attempt = rehearsal.fork();
        let put = attempt.put(Race::WRITER, via, key, attempt.context(key, via, &snapshot))?;
        let deadline = attempt.here().at + snapshot.config.timeout.times(timeouts);
        lose_writes(&mut attempt, &[put], stale, deadline)?;
        attempt.wait_a_moment()?;
        let get = attempt.get(Race::READER, via, key)?;
        attempt.settle(get)?;
        let trace = attempt.trace();
        let mut sent =
            trace.op(get).into_iter().flat_map(|op| &op.sent).map(|id| &trace.message(*id).envelope);
        if sent.any(|sent| sent.to == stale && sent.message.kind() == Kind::Repair) {
            *rehearsal = attempt;
            return Ok(());
        }
    }
    if let Some(apart) = snapshot.owners(key).into_iter().find(|node| !replicas.contains(node)) {
        let apart = rehearsal.setup().name(apart);
        return Err(format!("No get repairs a replica while {apart} is out of reach. End the faults first."));
    }
    Err("No replica stays stale until a get with these settings and faults. Lower W, or end the faults first.".to_owned())
}

/// Waits until each observer suspects every running node that it cannot reach.
fn await_suspicion(rehearsal: &mut Rehearsal, observers: [NodeId; 2]) -> Result<(), String> {
    let knows = |now: &Snapshot, observer: NodeId| {
        let mind = now.nodes.get(observer.index()).and_then(|node| node.mind.as_ref());
        let mut apart = now.nodes.iter().filter(|peer| peer.runs() && !now.reachable(observer, peer.id));
        apart.all(|peer| mind.is_none_or(|mind| !mind.detector.believes_up(now.at, peer.id)))
    };
    rehearsal.wait_for(|now, _| observers.iter().all(|observer| knows(now, *observer))).map(drop)
}

/// Has the writer put the key, and waits for its answer.
fn write(rehearsal: &mut Rehearsal, via: NodeId, key: &Key) -> Result<RequestId, String> {
    let snapshot = rehearsal.snapshot();
    let request = rehearsal.put(Race::WRITER, via, key, rehearsal.context(key, via, &snapshot))?;
    rehearsal.await_answer(request).map(|()| request)
}
