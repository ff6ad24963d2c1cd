//! Adding and removing a node. Each is rehearsed, since a change that waits for a node that is down would stall without end.

use super::recipes::{down, recover, running};
use super::rehearsal::Rehearsal;
use crate::actions::{response, traffic, turn};
use crate::activity::Activity;
use crate::deck::Deck;
use crate::playback::Motion;
use crate::refusal::Refusal;
use crate::run::{can_join, label};
use ringside_core::{NodeId, Want};
use ringside_scene::{Experiment, text};
use ringside_sim::faults::Fault;
use ringside_sim::{Act, NodeSnapshot, NodeState, Recording, Snapshot};

/// Lets a node of this name join, or replace a dead one. It is not rehearsed, since the workbench is also for changes that stall.
pub(in crate::actions) fn join(
    deck: &mut Deck,
    activity: &mut Activity,
    name: &str,
    dead: Option<NodeId>,
) -> Result<(), Refusal> {
    response::adopt_right_side(deck, activity)?;
    turn::wait_for(deck, activity, &turn::Turn::Next);
    deck.add_node(name, dead).map_err(Refusal::new)
}

pub(in crate::actions) fn remove(
    deck: &mut Deck,
    activity: &mut Activity,
    node: NodeId,
    motion: Motion,
) -> Result<(), Refusal> {
    change(deck, activity, Experiment::RemoveNode, motion, |rehearsal| take_out(rehearsal, node))
}

pub(in crate::actions) fn rejoin(
    deck: &mut Deck,
    activity: &mut Activity,
    node: NodeId,
    motion: Motion,
) -> Result<(), Refusal> {
    change(deck, activity, Experiment::AddNode, motion, |rehearsal| {
        if !can_join(&rehearsal.snapshot(), node) {
            return Err("Only a node that has left by itself can join again.".to_owned());
        }
        add(rehearsal, node)
    })
}

fn change(
    deck: &mut Deck,
    activity: &mut Activity,
    experiment: Experiment,
    motion: Motion,
    recipe: impl FnOnce(&mut Rehearsal) -> Result<(), String>,
) -> Result<(), Refusal> {
    if activity.has_traffic(deck) {
        response::adopt_right_side(deck, activity)?;
        let recording = deck.run.recording().clone();
        return change_under_traffic(deck, activity, &recording, motion, recipe);
    }
    super::run_whole(deck, activity, experiment, motion, |rehearsal, _, _| {
        rehearsal.marked(recipe).map_err(Refusal::new)
    })
}

/// Makes the change with which a recipe begins, in `recording`, which is the run's own or has one more machine. The recipe is rehearsed
/// without the traffic, and only to see that the change comes to its end. It is no experiment, whose end a further action would cut off.
pub(super) fn change_under_traffic(
    deck: &mut Deck,
    activity: &mut Activity,
    recording: &Recording,
    motion: Motion,
    recipe: impl FnOnce(&mut Rehearsal) -> Result<(), String>,
) -> Result<(), Refusal> {
    let (position, at) = deck.run.place_of_action();
    let mut rehearsal = super::rehearsal_of(&deck.run, recording.clone());
    rehearsal.act(Act::StopWorkloads).and_then(|()| recipe(&mut rehearsal)).map_err(Refusal::new)?;
    let (rehearsed, ..) = rehearsal.finish();
    let change =
        rehearsed.acts().iter().find(|placed| placed.after > position).map(|placed| placed.act.clone());
    let change = change.expect("a recipe that succeeds has acted");
    turn::act_and_play(deck, activity, motion, |deck, activity| {
        let label = label(recording, &change);
        let extension = traffic::extension(deck, activity).filter(|_| matches!(change, Act::Join(_)));
        let acts: Vec<Act> = extension.into_iter().chain([change]).collect();
        let count = acts.len() as u64;
        deck.take(recording.branch_all(position, at, acts).map_err(Refusal::new)?, &label, count);
        Ok(())
    })
}

/// Why the cluster cannot spare a member; `None` if it can.
pub(crate) fn obstacle_to_removal(recording: &Recording, now: &Snapshot) -> Option<String> {
    // Under traffic, the next removal may come while the last one is still in progress.
    let is_leaving = |node: &NodeId| {
        let mut in_force = recording.faults().all().iter().filter(|period| period.covers(now.position));
        in_force.any(|it| matches!(it.fault, Fault::Change(of, Want::Leave | Want::Remove) if of == *node))
    };
    let staying = now.plan.members().iter().filter(|node| !is_leaving(node)).count();
    let n = now.config.n;
    let remedy = if n > 1 { "Lower N, or add a node" } else { "Add a node first" };
    (staying <= n as usize).then(|| format!("Too few nodes would be left for N = {n}. {remedy}."))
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
        let remedy = match down(&snapshot).len() {
            0 => "End the faults that keep them apart",
            1 => "Restart the node that is down",
            _ => "Restart the nodes that are down",
        };
        return Err(format!("{stuck} {remedy} first."));
    }
    await_handover(rehearsal)
}

/// As [`add`], but a join that no fault can stall is not simulated. It may have to wait for any number of earlier joins.
pub(super) fn add_under_traffic(rehearsal: &mut Rehearsal, node: NodeId) -> Result<(), String> {
    let now = rehearsal.snapshot();
    let mut in_force =
        rehearsal.recording().faults().all().iter().filter(|period| period.covers(now.position));
    let may_stall = now.config.gossip.is_none()
        || in_force.any(|period| !matches!(period.fault, Fault::Change(_, Want::Join)));
    if may_stall { add(rehearsal, node) } else { rehearsal.act(Act::Join(node)) }
}

pub(super) fn take_out(rehearsal: &mut Rehearsal, node: NodeId) -> Result<(), String> {
    let snapshot = rehearsal.snapshot();
    let own = snapshot
        .nodes
        .get(node.index())
        .filter(|_| snapshot.plan.has(node))
        .ok_or("That node is not a member.")?;
    obstacle_to_removal(rehearsal.recording(), &snapshot).map_or(Ok(()), Err)?;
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
