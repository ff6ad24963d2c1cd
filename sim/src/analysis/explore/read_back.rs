//! Cross-checks `no-lost-writes`. It reads every key from all members of a healed cluster, as a coordinator would, and looks
//! at all disks after each fault that destroys data. Both must agree with the checker.
//!
//! It decides for itself which writes must survive: with the checker's list, it would share the checker's mistakes.

use crate::check::{Judgement, loses_disk};
use crate::history::causality::Writes;
use crate::history::snapshot::{Snapshot, is_evicted};
use crate::history::trace::{Op, What};
use crate::model::claim::{Claim, Verdict};
use crate::model::references::OpOutcome;
use crate::recording::Recording;
use ringside_core::node::outbox::Out;
use ringside_core::{Envelope, Input, Key, Message, Node, Note, Now, Outbox, Siblings, Versions};
use std::collections::BTreeMap;

/// How the cluster contradicts the verdict, as a sentence. `None` if they agree.
pub(super) fn contradiction(recording: &Recording, judgements: &[Judgement]) -> Option<String> {
    let checked = judgements.iter().find(|checked| checked.claim == Claim::NoLostWrites)?;
    let snapshot = &recording.snapshot(recording.len());
    let is_read = |op: &Op| {
        // Owners come first, since the first of them nearly always has the write.
        let asked = snapshot.owners(&op.key).into_iter().chain(snapshot.plan.members().iter().copied());
        let mut replies =
            asked.filter_map(|id| recording.head().node(id)).map(|node| read(node.clone(), snapshot, op));
        replies.any(|reply| covers(recording, &reply, op))
    };
    match checked.verdict {
        Verdict::Holds if let Some((op, position)) = lost_to_a_fault(recording) => {
            let at = recording.trace().time_of(position);
            Some(format!("The checker reports no loss, but at {at} no disk holds {}.", op.id))
        }
        // Under unsafe versioning rules a reply may leave out what a disk holds.
        Verdict::Holds if checked.owed && is_healed(recording, snapshot) => {
            let missing = required(recording, recording.len()).into_iter().find(|op| !is_read(op))?;
            Some(format!("The checker found a copy of {}, but no member returns it.", missing.id))
        }
        Verdict::Broken => {
            let op = recording.trace().op_named(checked.ops.first()?)?;
            // A recorded loss is checked at the moment of the loss, since a write that supersedes the lost one later is not a
            // copy of it.
            let is_found = match snapshot.lost_writes.all().iter().rfind(|lost| lost.request == op.request) {
                Some(lost) => is_stored(recording, &recording.snapshot(lost.position), op, true),
                None => is_healed(recording, snapshot) && is_read(op),
            };
            is_found.then(|| format!("The checker reports {} as lost, but a member returns it.", op.id))
        }
        Verdict::Holds | Verdict::NotApplicable => None,
    }
}

/// A write that is on no disk after a fault, and still on none before its key is written again.
fn lost_to_a_fault(recording: &Recording) -> Option<(&Op, u64)> {
    let trace = recording.trace();
    let destroys =
        |what: &What| matches!(what, What::Act { act, .. } if loses_disk(recording.setup(), act).is_some());
    trace.acts().filter(|(_, event)| destroys(&event.what)).find_map(|(fault, _)| {
        let after = recording.snapshot(fault);
        let mut missing =
            required(recording, fault).into_iter().filter(|op| !is_stored(recording, &after, op, false));
        missing.find_map(|op| {
            let writes = trace.ops().iter().filter(|later| later.key == op.key).filter_map(|later| later.dot);
            let next = writes
                .filter_map(|(_, at)| at.checked_sub(1))
                .filter(|at| *at >= fault)
                .min()
                .unwrap_or(recording.len());
            let is_required = required(recording, next).iter().any(|still| still.request == op.request);
            (is_required && !is_stored(recording, &recording.snapshot(next), op, false)).then_some((op, next))
        })
    })
}

/// The writes that must survive at `position`: those acknowledged by then, unless another acknowledged write or a collected
/// tombstone has superseded them.
fn required(recording: &Recording, position: u64) -> Vec<&Op> {
    let trace = recording.trace();
    let is_acknowledged =
        |op: &&Op| op.write.is_some() && op.end_by(position).is_some_and(|end| end.outcome == OpOutcome::Ok);
    let acknowledged = || trace.ops().iter().filter(is_acknowledged);
    let notes = (1..=position).zip(trace.events()).flat_map(|(_, event)| &event.notes);
    let collected = notes
        .filter_map(|note| if let Note::Collected { versions, .. } = note { Some(versions) } else { None });
    let collected = collected.flat_map(Siblings::versions).filter_map(|version| trace.op(version.request));
    let mut replaced: BTreeMap<&Key, (Writes, u64)> = BTreeMap::new();
    for (op, is_collected) in acknowledged().map(|op| (op, false)).chain(collected.map(|op| (op, true))) {
        let (writes, began) = replaced.entry(&op.key).or_default();
        writes.join(&op.saw);
        writes.join(&op.write.filter(|_| is_collected).into_iter().collect());
        *began = op.start_at.max(*began);
    }
    acknowledged()
        .filter(|op| !is_replaced(recording, op, &replaced[&op.key].0, replaced[&op.key].1))
        .collect()
}

/// Whether other writes supersede `op`. `seen` has the writes that they had seen, and `began` is the position at which the last
/// of them began.
fn is_replaced(recording: &Recording, op: &Op, seen: &Writes, began: u64) -> bool {
    op.write.is_some_and(|write| seen.contains(write))
        || recording.setup().config.versions == Versions::LastWriteWins
            && op.end_by(began.saturating_sub(1)).is_some()
}

/// Whether these versions have the write, or one that supersedes it.
fn covers(recording: &Recording, versions: &Siblings, op: &Op) -> bool {
    let mut writes = versions.versions().iter().filter_map(|version| recording.trace().op(version.request));
    writes.any(|write| write.request == op.request || is_replaced(recording, op, &write.saw, write.start_at))
}

fn is_stored(recording: &Recording, snapshot: &Snapshot, op: &Op, on_a_member: bool) -> bool {
    let mut nodes =
        snapshot.nodes.iter().filter(|node| !on_a_member || node.runs() && snapshot.plan.has(node.id));
    nodes.any(|node| {
        let hints = node.hints.of_key(&op.key).map(|(_, hint)| &hint.versions);
        node.store.get(&op.key).into_iter().chain(hints).any(|versions| covers(recording, versions, op))
    })
}

/// Whether no fault is left that keeps a member from answering with all that the cluster has.
fn is_healed(recording: &Recording, snapshot: &Snapshot) -> bool {
    let world = recording.head();
    world.quiet()
        && members_have_everything(snapshot)
        && snapshot.plan.members().iter().all(|id| world.node(*id).is_some())
}

/// Whether every node outside the ring has had the chance to hand over its data, or was given up as dead.
fn members_have_everything(snapshot: &Snapshot) -> bool {
    let outside = snapshot.nodes.iter().filter(|node| !snapshot.plan.has(node.id));
    outside.filter(|node| !node.store.is_empty() || !node.hints.is_empty()).all(|node| {
        let hands_over = node.runs() && snapshot.config.gossip.is_some() && !snapshot.needs_healing();
        hands_over || (node.mind.is_none() && is_evicted(&snapshot.plan, node.id))
    })
}

/// The node's reply to a read of a write's key. Each read needs a fresh copy of the node, since any input lets it purge the
/// tombstones that are due.
fn read(mut node: Node, snapshot: &Snapshot, write: &Op) -> Siblings {
    let (id, epoch) = (node.actor().node, node.membership().plan().epoch());
    let message = Message::Read { request: write.request, key: write.key.clone() };
    let mut out = Outbox::new();
    node.handle(
        Now::at(snapshot.at),
        Input::Delivered(Envelope { from: id, to: id, epoch, message }),
        &mut out,
    );
    let reply = |item| {
        let Out::Send(Envelope { message: Message::ReadReply { versions, .. }, .. }) = item else {
            return None;
        };
        Some(versions)
    };
    out.drain().find_map(reply).unwrap_or_default()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::model::scenario::Scenario;

    #[test]
    fn a_wrong_verdict_is_contradicted_in_both_directions() {
        let step = |at: &str, act: &str| format!("[[step]]\nat = '{at}'\n{act}\n");
        let remove = |node: &str| {
            step("1s", &format!("crash = '{node}'")) + &step("2s", &format!("remove = '{node}'"))
        };
        let (wipe, again) = (step("1s", "wipe = 'k#1'"), step("2s", "put = { key = 'k', value = 'x' }"));
        for (steps, wrong, told) in [
            (remove("k#1"), Verdict::Holds, "no member returns it"),
            (remove("k#2"), Verdict::Broken, "a member returns it"),
            (wipe.clone(), Verdict::Holds, "no disk holds w"),
            (wipe + &again, Verdict::Holds, "no disk holds w"),
        ] {
            let put = step("1ms", "put = { id = 'w', key = 'k', value = 'v' }");
            let text = format!("ringside = 1\n[cluster]\nnodes = 3\nn = 1\nr = 1\nw = 1\n{put}{steps}");
            let mut recording = Recording::new(Scenario::parse(&text).unwrap());
            recording.run_to_end();
            let mut judgements = recording.judge(recording.len());
            assert_eq!(contradiction(&recording, &judgements), None);
            for checked in &mut judgements {
                (checked.verdict, checked.owed, checked.ops) = (wrong, true, vec!["w".to_owned()]);
            }
            assert!(contradiction(&recording, &judgements).is_some_and(|why| why.contains(told)), "{steps}");
        }
    }
}
