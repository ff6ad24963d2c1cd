//! The two properties of `docs/reference/properties.md` that are about what replicas store. Each function says whether its property is
//! violated.

use ringside_core::node::anti_entropy::Comparison;
use ringside_core::{Key, Message, NodeId, Note, Siblings, Tombstones, Transfer};
use ringside_sim::{Act, Cursor, Event, Op, Snapshot, What};

use super::facts::Facts;

pub(super) fn diverges(facts: &Facts<'_>) -> bool {
    let end = facts.run.snapshot(facts.run.len());
    let stored = |node: NodeId| end.nodes[node.index()].store.get(&facts.key);
    let purged = |node: NodeId| {
        let trace = facts.run.trace();
        let turns = trace.events().iter().filter(|event| match event.what {
            What::Woke(own, _) => own == node,
            // A message may arrive just as a grace period ends.
            What::Delivered(id) => {
                trace.message(id).envelope.to == node && matches!(end.config.tombstones, Tombstones::Grace(_))
            }
            _ => false,
        });
        let mut notes = turns.flat_map(|event| &event.notes).rev();
        notes.find_map(|note| if let Note::Collected { versions, .. } = note { Some(versions) } else { None })
    };
    let agree = |one: NodeId, other: NodeId| {
        stored(one) == stored(other)
            || stored(one).or_else(|| purged(one)) == stored(other).or_else(|| purged(other))
    };
    let replicas = end.owners(&facts.key);
    let differs =
        |one: &NodeId| replicas.iter().any(|other| end.reachable(*one, *other) && !agree(*one, *other));
    let awaits_hint =
        end.nodes.iter().any(|node| node.hints.iter().any(|(owner, ..)| end.reachable(node.id, owner)));
    replicas.iter().any(differs) || awaits_hint
}

pub(super) fn keeps_other_siblings(facts: &Facts<'_>) -> bool {
    let end = facts.run.snapshot(facts.run.len());
    let collected = facts.collected_before(u64::MAX);
    let has_seen =
        |later: &[&Op], write: &Op| later.iter().any(|it| write.write.is_some_and(|id| it.saw.contains(id)));
    facts.run.setup().nodes().zip(disks(facts)).any(|(node, Disk { reached, stored })| {
        let kept = facts.stored(&end, node);
        reached.iter().any(|write| {
            let may_be_gone =
                collected.contains(write) || has_seen(&collected, write) && !stored.contains(write);
            if kept.contains(write) {
                has_seen(&reached, write)
            } else {
                !has_seen(&reached, write) && !may_be_gone
            }
        })
    })
}

/// The writes that have reached a node since it last lost or forgot the key, and those of them that it has ever stored.
#[derive(Clone, Default)]
struct Disk<'a> {
    reached: Vec<&'a Op>,
    stored: Vec<&'a Op>,
}

/// The disk of each node at the end of the run.
fn disks<'a>(facts: &Facts<'a>) -> Vec<Disk<'a>> {
    let setup = facts.run.setup();
    let fresh =
        |then: &Snapshot, node| Disk { reached: facts.stored(then, node), stored: facts.stored(then, node) };
    let mut cursor = Cursor::default();
    let mut before = facts.run.snapshot_from(&mut cursor, 0);
    let mut disks: Vec<Disk<'a>> = setup.nodes().map(|node| fresh(&before, node)).collect();
    let mut started_on = disks.clone();
    let is_routine = |note: &Note| matches!(note, Note::Learned { .. });
    let events = (1..).zip(facts.run.trace().events());
    for (at, event) in
        events.filter(|(_, it)| matches!(it.what, What::Act { .. }) || !it.notes.iter().all(is_routine))
    {
        let after = facts.run.snapshot_from(&mut cursor, at);
        match event.act() {
            Some(&Act::Crash(node)) if setup.sync.is_some() => {
                disks[node.index()] = fresh(&after, node);
            }
            Some(&Act::RestartOld(node)) => {
                disks[node.index()] = started_on[node.index()].clone();
            }
            _ => {}
        }
        for (node, write) in arrivals(facts, at, event) {
            disks[node.index()].reached.push(write);
        }
        for (node, disk) in setup.nodes().zip(&mut disks) {
            let stored = facts.stored(&after, node);
            if stored.is_empty() {
                *disk = Disk::default();
            }
            let new: Vec<&Op> = stored.into_iter().filter(|write| !disk.stored.contains(write)).collect();
            disk.reached.extend(&new);
            disk.stored.extend(new);
            if before.nodes[node.index()].actor != after.nodes[node.index()].actor {
                started_on[node.index()] = disk.clone();
            }
        }
        before = after;
    }
    disks
}

/// The writes that an event brings to the store of a node, whether or not the node keeps them.
fn arrivals<'a>(facts: &Facts<'a>, at: u64, event: &Event) -> Vec<(NodeId, &'a Op)> {
    let trace = facts.run.trace();
    let mut all = Vec::new();
    let mut bring =
        |node: NodeId, versions| all.extend(facts.writers(versions).into_iter().map(|write| (node, write)));
    let is_turned_away = |note: &Note| matches!(note, Note::Ignored { .. } | Note::HintStored { .. });
    if let What::Delivered(id) = event.what
        && !event.notes.iter().any(is_turned_away)
    {
        let envelope = &trace.message(id).envelope;
        bring(envelope.to, carried(&envelope.message, &facts.key));
    }
    // A coordinator sends itself no message: it stores its own write, or the replies to its get.
    for note in &event.notes {
        let Note::Repairs { request, to, .. } = note else { continue };
        let sent = trace.op(*request).into_iter().flat_map(|get| &get.sent).map(|id| trace.message(*id));
        for reply in sent.filter(|it| {
            it.envelope.to == *to && it.fate.is_some_and(|fate| fate.lost.is_none() && fate.position <= at)
        }) {
            if let Message::ReadReply { versions, .. } = &reply.envelope.message {
                bring(*to, Some(versions));
            }
        }
    }
    let is_stored = event.notes.iter().any(|note| matches!(note, Note::Stored { .. }));
    let made = facts.writes().filter_map(|write| {
        write.dot.filter(|(_, made)| *made == at).map(|(dot, _)| (dot.actor.node, write))
    });
    all.extend(made.filter(|_| is_stored));
    all
}

fn carried<'m>(message: &'m Message, wanted: &Key) -> Option<&'m Siblings> {
    match message {
        Message::Write { key, versions, .. } | Message::Repair { key, versions, .. } => {
            (key == wanted).then_some(versions)
        }
        Message::Hint { hints: all, .. }
        | Message::Merkle { comparison: Comparison::Versions { versions: all, .. }, .. }
        | Message::Transfer(Transfer::Batch { keys: all, .. } | Transfer::Owed { keys: all, .. }) => {
            all.iter().find(|(key, _)| key == wanted).map(|(_, versions)| versions)
        }
        _ => None,
    }
}
