//! Applies actions, from scenario steps or manual ones, to the world.

use super::host::{Host, Waiting};
use super::untimed::Rest;
use super::{Draft, World, round_trips};
use crate::history::hints;
use crate::history::links::MessageFault;
use crate::history::snapshot::is_former_member;
use crate::history::trace::{Loss, Origin, Trace, What};
use crate::model::act::{Act, NetworkChange};
use crate::model::vocabulary::ConfigChange;
use crate::support::rng::Rng;
use ringside_core::node::claimant::claimant;
use ringside_core::node::outbox::Out;
use ringside_core::{Admin, Disk, Input, Node, NodeId, Note, RequestId, Start, Status, Unwilling, Want};
use std::sync::Arc;

impl World {
    pub(super) fn perform(&mut self, mut act: Act, step: Option<u32>, log: Option<&mut Trace>) {
        self.choose_node(&mut act);
        let request = matches!(act, Act::Operation(_)).then_some(RequestId(self.requests));
        let mut draft = Draft::new(self.now, What::Act { step, act: Box::new(act.clone()), request }, log);
        let machine = machine_of(&act).map(|node| (node, self.hosts[node.index()].disk().hints.clone()));
        let plan = machine.as_ref().map(|_| Arc::clone(self.plan()));
        if let Some(step) = step {
            self.follow(step + 1, Rest::of(&act, request));
        }
        if request.is_none() {
            self.targets = None;
        }
        let origin = if step.is_some() { Origin::Scripted } else { Origin::Manual };
        self.capacity.apply(self.now, &act);
        match act {
            Act::Operation(operation) => self.invoke(&Arc::new(operation), origin, &mut draft),
            Act::Crash(node) => self.crash(node, &mut draft),
            Act::Restart(node) => self.restart(node),
            Act::Wipe(node) | Act::RestartOld(node) if !self.hosts[node.index()].used => {}
            Act::Wipe(node) => {
                self.crash(node, &mut draft);
                self.start(node, Disk::default());
            }
            Act::RestartOld(node) => {
                self.crash(node, &mut draft);
                self.start(node, self.hosts[node.index()].started_on.clone());
            }
            Act::Partition(groups) => self.links.partition(&groups),
            Act::Link(change) => self.links.change(&change),
            Act::Heal => self.links.heal(),
            Act::Hold(matcher) => self.links.hold(matcher),
            Act::Release(matcher) => {
                self.links.release(matcher);
                self.release_held(&matcher, &mut draft);
            }
            Act::Drop { matcher, count } => self.links.inject(MessageFault::Drop, matcher, count),
            Act::Duplicate { matcher, count } => self.links.inject(MessageFault::Duplicate, matcher, count),
            Act::Corrupt { matcher, count } => self.links.inject(MessageFault::Corrupt, matcher, count),
            Act::Replay { matcher, count } => self.replay(&matcher, count, &mut draft),
            Act::Pause(node) => self.pause(node),
            Act::Resume(node) => self.resume(node, &mut draft),
            Act::Slow { node, factor } => self.links.slow(node, factor),
            Act::Skew { node, by } => Arc::make_mut(&mut self.hosts[node.index()]).clock.skew(self.now, by),
            Act::Drift { node, millionths } => {
                Arc::make_mut(&mut self.hosts[node.index()]).clock.drift(self.now, millionths);
            }
            Act::Workload(what) => self.begin(what, step),
            Act::StopWorkloads => self.stop_workloads(),
            Act::Network(change) => self.change_network(&change),
            Act::Set(change) => self.set(&change, &mut draft),
            Act::Repair(node) => self.repair(node, &mut draft),
            Act::Join(node) => self.join(node, None, &mut draft),
            Act::Replace { dead, new } => self.replace(dead, new, &mut draft),
            Act::Remove(dead) => self.remove(dead, &mut draft),
            Act::Leave(node) => self.send_admin(node, Admin::Wish(Want::Leave), &mut draft),
            Act::Abort(node) => self.abort(node, &mut draft),
            Act::Note => {}
            Act::ToMessage { message, deed } => self.do_to_message(message, deed, &mut draft),
        }
        if let Some((node, before)) = machine {
            for note in hints::replaced(&before, &self.hosts[node.index()].disk().hints) {
                draft.note(node, note, self.position + 1);
            }
        }
        if let Some(before) = plan {
            self.retire_forgotten(&before);
        }
        if request.is_none() {
            self.track_outages();
        }
        self.finish(draft);
    }

    fn restart(&mut self, node: NodeId) {
        let host = &self.hosts[node.index()];
        if host.node.is_none() && host.used {
            self.start(node, host.disk.clone());
        }
    }

    fn change_network(&mut self, change: &NetworkChange) {
        self.network = self.network.changed(change);
        self.round_trips = round_trips::expected(&self.scenario.setup, &self.network);
    }

    /// Settings change for all nodes at once.
    fn set(&mut self, change: &ConfigChange, draft: &mut Draft<'_>) {
        self.config = change.apply(&self.config);
        let config = self.config.clone();
        for node in self.scenario.setup.nodes() {
            self.handle(node, Input::Configured(config.clone()), draft);
        }
    }

    /// Sends a node the command to join, or to replace a `dead` member. A running node that has left or was removed restarts first,
    /// since the plan has cancelled the requests of its earlier boots.
    fn join(&mut self, id: NodeId, dead: Option<NodeId>, draft: &mut Draft<'_>) {
        let is_former = is_former_member(self.plan(), id);
        let is_unaware = |node: &Node| is_former && node.membership().plan().has(id);
        let left = |node: &&Node| node.disk().members.status(id) == Status::Left || is_unaware(node);
        let disk = self.hosts[id.index()].node.as_ref().filter(left).map(|node| node.disk().clone());
        if let Some(disk) = disk {
            self.crash(id, draft);
            // This is a clean shutdown rather than a crash, so the node's unsynced writes stay on its disk.
            Arc::make_mut(&mut self.hosts[id.index()]).disk = disk;
        }
        if self.hosts[id.index()].node.is_none() {
            self.start(id, self.hosts[id.index()].disk.clone());
        }
        let host = Arc::make_mut(&mut self.hosts[id.index()]);
        host.sync(self.now, self.scenario.setup.sync);
        let Some(node) = host.node.as_mut().filter(|node| is_unaware(node)) else {
            let want = dead.map_or(Want::Join, |dead| Want::Replace { dead });
            return self.send_admin(id, Admin::Wish(want), draft);
        };
        node.rejoin(dead, &mut self.outbox);
        for out in self.outbox.drain() {
            if let Out::Note(note) = out {
                draft.note(id, note, self.position + 1);
            }
        }
    }

    /// Sends a node the command to replace a dead member.
    fn replace(&mut self, dead: NodeId, new: NodeId, draft: &mut Draft<'_>) {
        if self.is_dead_member(dead, draft) {
            self.join(new, Some(dead), draft);
        }
    }

    /// Removes a dead member, by sending the command to the first member that is up.
    fn remove(&mut self, dead: NodeId, draft: &mut Draft<'_>) {
        if !self.is_dead_member(dead, draft) {
            return;
        }
        let member = |node: &Node| node.disk().members.plan().is_some_and(|plan| plan.has(node.actor().node));
        let hears = self.up().find(|(_, node)| member(node)).map(|(id, _)| id);
        match hears {
            Some(id) => self.send_admin(id, Admin::Remove(dead), draft),
            None => draft.note(dead, Note::Refused { why: Unwilling::NobodyHears }, self.position + 1),
        }
    }

    /// Whether `dead` is a member that is down. If it is not, the action is refused with the reason.
    fn is_dead_member(&self, dead: NodeId, draft: &mut Draft<'_>) -> bool {
        let why = if self.hosts[dead.index()].node.is_some() {
            Unwilling::IsUp
        } else if !self.plan().has(dead) {
            Unwilling::DeadIsNoMember
        } else {
            return true;
        };
        draft.note(dead, Note::Refused { why }, self.position + 1);
        false
    }

    /// Hands an operator's command to a node. It is refused if the node is down or paused.
    fn send_admin(&mut self, id: NodeId, admin: Admin, draft: &mut Draft<'_>) {
        if self.node(id).is_some() {
            self.handle(id, Input::Admin(admin), draft);
        } else {
            draft.note(id, Note::Refused { why: Unwilling::IsDown }, self.position + 1);
        }
    }

    /// Aborts the pending membership change of a node. If that node is down, the command goes to the claimant instead.
    fn abort(&mut self, id: NodeId, draft: &mut Draft<'_>) {
        if self.node(id).is_some() {
            return self.send_admin(id, Admin::Abort, draft);
        }
        let decides = |(one, node): &(NodeId, &Node)| claimant(&node.disk().members) == Some(*one);
        let claimant = self.up().find(decides).map(|(claimant, _)| claimant);
        self.send_admin(claimant.unwrap_or(id), Admin::GiveUp(id), draft);
    }

    /// Stops a node. Messages that waited for it, in its queue or while it was paused, are lost.
    fn crash(&mut self, id: NodeId, draft: &mut Draft<'_>) {
        self.cancel_turn(id);
        let sync = self.scenario.setup.sync;
        let mut waiting =
            Arc::make_mut(&mut self.hosts[id.index()]).crash(self.now, sync, &mut self.wakes, id);
        waiting.extend(self.not_taken_yet(id));
        for waiting in waiting {
            if let Waiting::Message(message, _) = waiting {
                draft.arrived(message, self.position + 1, Some(Loss::Down));
            }
        }
    }

    /// Starts a node that does not run, as a new actor.
    fn start(&mut self, id: NodeId, disk: Disk) {
        let host = Arc::make_mut(&mut self.hosts[id.index()]);
        let boot = host.next_boot();
        let start = Start { id, boot, seed: Rng::of_node(self.scenario.setup.seed, id, boot), at: self.now };
        let clock = host.clock;
        *host = Host::start(start, &self.config, &self.founders, disk);
        host.clock = clock;
        host.place_joiners(&self.founders);
        host.plan(&mut self.wakes, id, self.now);
    }
}

/// The machine whose disk an action may change.
const fn machine_of(act: &Act) -> Option<NodeId> {
    if let Act::Crash(node) | Act::Restart(node) | Act::Wipe(node) | Act::RestartOld(node) = act {
        Some(*node)
    } else {
        None
    }
}
