//! A machine: the node that runs on it, and the disk that outlives the node.
//!
//! With a sync interval the disk lags behind the node. A sync happens at every whole multiple of the interval since the
//! run began, before anything else at that moment. It needs no event of its own: a node changes only on input, so the
//! next input, or the crash, finds out whether a sync has passed.

use super::Packet;
use super::work::WorkQueue;
use crate::history::snapshot::{Coordinating, Mind, NodeSnapshot, NodeState, is_evicted};
use crate::model::references::MessageId;
use crate::model::setup::Setup;
use crate::support::clock::Clock;
use ringside_core::node::outbox::Request;
use ringside_core::{Actor, Config, Disk, Founders, Message, Node, NodeId, Plan, Span, Start, Status, Time};
use std::collections::BTreeSet;
use std::sync::Arc;

/// A machine: its disk, and the node while it is up.
#[derive(Clone, Debug)]
pub(crate) struct Host {
    pub(crate) node: Option<Node>,
    /// The durable state while the node is down. While it is up: its state at the last sync, unused if every write is
    /// synced at once.
    pub(crate) disk: Disk,
    /// The disk as it was when the node last started.
    pub(crate) started_on: Disk,
    /// How many syncs had passed when `disk` was last brought up to date.
    synced: u64,
    /// Whether the node is paused: it is up, but handles no input.
    pub(crate) paused: bool,
    /// The messages and requests that have reached it while it was paused, in order.
    pub(super) inbox: Vec<Waiting>,
    pub(super) work: WorkQueue,
    pub(crate) clock: Clock,
    pub(crate) actor: Actor,
    pub(crate) minted: u64,
    pub(crate) wake: Option<Time>,
    /// Whether a node has ever run on this machine.
    pub(crate) used: bool,
    /// Whether the node is a former member that is down, although every disk that recorded its departure is lost.
    pub(crate) is_retired: bool,
}

/// Something that waits for a node to be resumed, or to become free.
#[derive(Clone, Debug)]
pub(super) enum Waiting {
    Message(MessageId, Packet),
    /// A client's request, and when it was sent.
    Asked(Request, Time),
}

impl Waiting {
    pub(super) const fn message(&self) -> Option<&Message> {
        match self {
            Self::Message(_, packet) => Some(&packet.envelope.message),
            Self::Asked(..) => None,
        }
    }
}

impl Host {
    /// A machine on which no node has run yet.
    pub(crate) fn new(id: NodeId) -> Self {
        let actor = Actor { node: id, boot: 0 };
        let (disk, started_on) = (Disk::default(), Disk::default());
        let (inbox, clock) = (Vec::new(), Clock::default());
        Self {
            node: None,
            disk,
            started_on,
            synced: 0,
            paused: false,
            inbox,
            work: WorkQueue::default(),
            clock,
            actor,
            minted: 0,
            wake: None,
            used: false,
            is_retired: false,
        }
    }

    /// The boot number that the node will have when it next starts on this machine.
    pub(crate) const fn next_boot(&self) -> u32 {
        if self.used { self.actor.boot + 1 } else { 0 }
    }

    pub(crate) fn start(start: Start, config: &Config, founders: &Founders, disk: Disk) -> Self {
        let node = Node::new(start, config.clone(), founders.clone(), disk.clone());
        let (actor, started_on) = (node.actor(), disk.clone());
        Self { node: Some(node), disk, started_on, actor, used: true, ..Self::new(start.id) }
    }

    /// Tells the node where the tokens of later machines lie. The ring on its disk may be older than those machines.
    pub(crate) fn place_joiners(&mut self, founders: &Founders) {
        if let Some(node) = &mut self.node {
            node.place_joiners(founders.ring().options());
        }
    }

    /// What is on the disk, whether the node is up or down.
    pub(crate) fn disk(&self) -> &Disk {
        self.node.as_ref().map_or(&self.disk, Node::disk)
    }

    /// Updates the node's entry in `wakes` to the time of its next timer.
    pub(crate) fn plan(&mut self, wakes: &mut BTreeSet<(Time, NodeId)>, id: NodeId, now: Time) {
        let running = self.node.as_ref().filter(|_| !self.paused);
        let wake = running.and_then(Node::next_wake).map(|(at, _)| at.max(now));
        if wake != self.wake {
            if let Some(at) = self.wake {
                wakes.remove(&(at, id));
            }
            wakes.extend(wake.map(|at| (at, id)));
            self.wake = wake;
        }
    }

    /// Brings the disk up to date if a sync has passed since the node last changed. Call this before the node changes.
    pub(crate) fn sync(&mut self, now: Time, every: Option<Span>) {
        let Some(node) = &self.node else { return };
        let passed = syncs(now, every);
        if passed > self.synced {
            self.disk = node.disk().clone();
            self.synced = passed;
        }
    }

    /// Syncs all of the node's writes, and makes the result the disk that the node counts as having started on.
    pub(crate) fn flush(&mut self) {
        self.disk = self.disk().clone();
        self.started_on = self.disk.clone();
    }

    /// Stops the node. Durable state stays on the disk; requests and timers are gone. Returns what had waited for the
    /// node, in its queue or while it was paused.
    pub(super) fn crash(
        &mut self,
        now: Time,
        every: Option<Span>,
        wakes: &mut BTreeSet<(Time, NodeId)>,
        id: NodeId,
    ) -> Vec<Waiting> {
        self.disk = self.durable(now, every).clone();
        self.node = None;
        if let Some(at) = self.wake.take() {
            wakes.remove(&(at, id));
        }
        self.paused = false;
        self.work.clear().chain(std::mem::take(&mut self.inbox)).collect()
    }

    /// What a crash at this moment would leave.
    pub(super) fn durable(&self, now: Time, every: Option<Span>) -> &Disk {
        match &self.node {
            Some(node) if every.is_none() || syncs(now, every) > self.synced => node.disk(),
            Some(_) | None => &self.disk,
        }
    }

    /// The state of the node. Whether it is up comes from the simulator, and its membership status from its own disk. Only the
    /// newest `plan` shows that the node was removed while it was down, or that it is a member although it has lost its disk.
    pub(crate) fn state(&self, id: NodeId, plan: &Plan) -> NodeState {
        let status = self.node.as_ref().map_or(&self.disk, Node::disk).members.status(id);
        let has_started = self.disk.members.plan().is_some() || self.node.is_some();
        // A request to join that was made before the removal no longer counts.
        let asks_again = || self.disk.members.get(id).and_then(|own| Some(own.wish?.boot)) > plan.removed(id);
        match (status, &self.node) {
            (_, None) if !self.used || self.is_retired => NodeState::Left,
            (_, Some(_)) if self.paused => NodeState::Paused,
            (Status::Left, _) if has_started && !plan.has(id) => NodeState::Left,
            (Status::Up | Status::Leaving | Status::Left, None) if is_evicted(plan, id) => NodeState::Left,
            (Status::Joining, None) if is_evicted(plan, id) && !asks_again() => NodeState::Left,
            (_, None) => NodeState::Down,
            (Status::Joining, Some(_)) => NodeState::Joining,
            (Status::Leaving, Some(_)) => NodeState::Leaving,
            (Status::Up | Status::Left, Some(_)) => NodeState::Up,
        }
    }

    pub(crate) fn snapshot(&self, id: NodeId, state: NodeState, setup: &Setup, now: Time) -> NodeSnapshot {
        let coordinating = |node: &Node| {
            let pending = node.coordinator().pending();
            pending
                .map(|(request, pending)| Coordinating {
                    request,
                    key: pending.key().clone(),
                    slots: pending.slots().as_slice().to_vec(),
                    need: pending.need(),
                    heard: pending.heard().iter().map(|n| (*n, pending.reply_of(*n).cloned())).collect(),
                    answered: pending.answered(),
                    deadline: pending.deadline(),
                })
                .collect()
        };
        NodeSnapshot {
            id,
            name: setup.name(id).to_owned(),
            state,
            is_retired: self.is_retired,
            clock: self.clock,
            slow: 1,
            drift: self.clock.rate(),
            waiting: u32::try_from(self.inbox.len()).unwrap_or(u32::MAX),
            queue: self.work.snapshot(),
            actor: self.actor,
            minted: self.minted,
            store: self.disk().keys.clone(),
            hints: self.disk().hints.clone(),
            durable: self.durable(now, setup.sync).clone(),
            members: self.node.as_ref().map_or(&self.disk, Node::disk).members.clone(),
            owed: self.node.as_ref().map_or(&self.disk, Node::disk).owed.clone(),
            ring: self.node.as_ref().map(|node| Arc::clone(node.ring())),
            mind: self.node.as_ref().map(|node| Mind {
                membership: node.membership().clone(),
                detector: node.failure_detector().clone(),
                transfers: node.transfers().clone(),
            }),
            coordinating: self.node.as_ref().map(coordinating).unwrap_or_default(),
            wake: self.wake.zip(self.node.as_ref().and_then(Node::next_wake).map(|(_, wake)| wake)),
            trees: None,
        }
    }
}

/// How many syncs there have been by `now`.
const fn syncs(now: Time, every: Option<Span>) -> u64 {
    match every {
        Some(every) if every.as_micros() > 0 => now.as_micros() / every.as_micros(),
        Some(_) | None => 0,
    }
}
