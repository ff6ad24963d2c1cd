//! Adding and removing a node. Each is rehearsed, since a change that waits for a node that is down would stall without end.

use super::recipes::{down, recover, running};
use super::rehearsal::Rehearsal;
use crate::activity::Activity;
use crate::deck::Deck;
use crate::playback::Motion;
use crate::refusal::Refusal;
use ringside_core::NodeId;
use ringside_scene::{Experiment, text};
use ringside_sim::{Act, NodeSnapshot, NodeState, Snapshot};

pub(in crate::actions) fn remove(
    deck: &mut Deck,
    activity: &mut Activity,
    node: NodeId,
    motion: Motion,
) -> Result<(), Refusal> {
    super::run_whole(deck, activity, Experiment::RemoveNode, motion, |rehearsal, _, _| {
        rehearsal.marked(|rehearsal| take_out(rehearsal, node)).map_err(Refusal::new)
    })
}

pub(in crate::actions) fn rejoin(
    deck: &mut Deck,
    activity: &mut Activity,
    node: NodeId,
    motion: Motion,
) -> Result<(), Refusal> {
    super::run_whole(deck, activity, Experiment::AddNode, motion, |rehearsal, run, _| {
        if !run.can_join(node) {
            return Err(Refusal::new("Only a node that has left by itself can join again."));
        }
        rehearsal.marked(|rehearsal| add(rehearsal, node)).map_err(Refusal::new)
    })
}

/// Why the cluster cannot spare a member; `None` if it can.
pub(crate) fn obstacle_to_removal(now: &Snapshot) -> Option<String> {
    let n = now.config.n;
    let remedy = if n > 1 { "Lower N, or add a node" } else { "Add a node first" };
    (now.plan.members().len() <= n as usize)
        .then(|| format!("Too few nodes would be left for N = {n}. {remedy}."))
}

pub(super) fn add(rehearsal: &mut Rehearsal, node: NodeId) -> Result<(), String> {
    let snapshot = rehearsal.snapshot();
    if snapshot.config.gossip.is_none() {
        return Err("A node joins by gossip, which is off. Turn it on in the workbench.".to_owned());
    }
    let stuck = "A new node needs its keys from their previous owners.";
    if snapshot.is_split() {
        return Err(format!("{stuck} Heal the network first."));
    }
    rehearsal.act(Act::Join(node))?;
    if !rehearsal.wait_for(|now, _| now.plan.has(node))? {
        let remedy = if down(&snapshot).is_empty() {
            "End the faults that keep them apart"
        } else {
            "Restart the node that is down"
        };
        return Err(format!("{stuck} {remedy} first."));
    }
    await_handover(rehearsal)
}

pub(super) fn take_out(rehearsal: &mut Rehearsal, node: NodeId) -> Result<(), String> {
    let snapshot = rehearsal.snapshot();
    let own = snapshot
        .nodes
        .get(node.index())
        .filter(|_| snapshot.plan.has(node))
        .ok_or("That node is not a member.")?;
    obstacle_to_removal(&snapshot).map_or(Ok(()), Err)?;
    if snapshot.config.gossip.is_none() {
        return Err("A removal spreads by gossip, which is off. Turn it on in the workbench.".to_owned());
    }
    let stuck = format!("The other nodes have to take over the keys of {}.", own.name);
    if snapshot.is_split() {
        return Err(format!("{stuck} Heal the network first."));
    }
    rehearsal.act(if own.state == NodeState::Down { Act::Remove(node) } else { Act::Leave(node) })?;
    if !rehearsal.wait_for(|now, _| !now.plan.has(node))? {
        let others = down(&snapshot).into_iter().filter(|other| *other != node);
        let names: Vec<String> = others.map(|other| rehearsal.setup().name(other).to_owned()).collect();
        let remedy = if names.is_empty() {
            "End the other faults".to_owned()
        } else {
            format!("Restart {}", text::list(names))
        };
        return Err(format!("{stuck} {remedy} first."));
    }
    await_handover(rehearsal)?;
    rehearsal.wait_for(|now, _| running(now).all(|holder| holder.hints.of(node).next().is_none()))?;
    recover(rehearsal)
}

/// Waits until every running node knows the new ring, and each member has dropped the keys that it no longer owns.
fn await_handover(rehearsal: &mut Rehearsal) -> Result<(), String> {
    let is_done = |now: &Snapshot, node: &NodeSnapshot| {
        if !now.plan.has(node.id) {
            return node.state == NodeState::Left;
        }
        node.members.plan().is_some_and(|plan| plan.epoch() == now.plan.epoch())
            && node.mind.iter().all(|mind| mind.transfers.strange() == 0)
    };
    // A previous owner keeps its copies while a member is down, so the second wait may not end.
    rehearsal.wait_for(|now, _| running(now).all(|node| now.plan.has(node.id) || is_done(now, node)))?;
    rehearsal.wait_for(|now, _| running(now).all(|node| is_done(now, node))).map(drop)
}
