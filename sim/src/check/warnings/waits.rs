//! Describes which nodes a membership change waits for, and why. The page shows these sentences beside a node; a report shows
//! them at the end of a run.

use crate::check::words::nodes;
use crate::history::prospect::{Blocker, Prospect, Role};
use crate::history::snapshot::{NodeSnapshot, NodeState, Snapshot, is_former_member};
use crate::model::setup::Setup;
use ringside_core::node::claimant::{Awaited, claimant, grantable};
use ringside_core::{Change, Detector, Members, NodeId, Want};

/// Describes what membership changes are waiting for at one moment of a run.
#[derive(Clone, Copy, Debug)]
pub struct Waits<'a> {
    /// The setup, for the names of nodes.
    pub setup: &'a Setup,
    /// The state of the cluster.
    pub snapshot: &'a Snapshot,
}

/// A membership change that a silent node blocks.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Wait {
    change: String,
    node: NodeId,
    /// The silent node's name, why it is needed and why it is silent.
    clause: String,
}

impl Wait {
    /// The node that the change waits for.
    #[must_use]
    pub const fn node(&self) -> NodeId {
        self.node
    }

    /// The change, as the beginning of a sentence: `The join of F`.
    #[must_use]
    pub fn change(&self) -> &str {
        &self.change
    }

    /// `The join of F waits for C, which has a range for F and is down.`
    #[must_use]
    pub fn sentence(&self) -> String {
        format!("{} waits for {}.", self.change, self.clause)
    }
}

impl<'a> Waits<'a> {
    /// What a joining or leaving node waits for, as a sentence about "it". `None` for any other node.
    #[must_use]
    pub fn of(self, node: &NodeSnapshot) -> Option<String> {
        if !matches!(node.state, NodeState::Joining | NodeState::Leaving) {
            return None;
        }
        let prospects = Prospect::all(self.snapshot);
        let Some(own) = prospects.iter().find(|group| self.snapshot.hears(node.id, group.newest)) else {
            return Some("It waits for gossip, which is off.".to_owned());
        };
        let members = together(leading(&prospects)?, own);
        let blocker = self.silent_claimant(&members, node.id).or(own.blocker);
        let decider = self.decider(claimant(&members)?);
        let pending = own.members.plan()?.pending();
        let awaited = match (blocker, &own.awaited, pending) {
            (Some(blocker), ..) => self.clause(self.current(blocker)),
            (None, Awaited::Receivers(receivers), _) => {
                format!("{} to receive all keys of their new ranges", nodes(self.setup, receivers))
            }
            (None, _, Some(_)) => format!("{decider}, to commit it"),
            (None, _, None) if grantable(&own.members, node.id) => {
                format!("{decider}, to add this to the plan")
            }
            (None, _, None) if own.members.wish(node.id).is_none() => {
                "gossip to bring it the new plan".to_owned()
            }
            (None, _, None) => {
                "another membership change: it is impossible with the current members".to_owned()
            }
        };
        Some(match pending.filter(|change| !change.concerns(node.id)) {
            Some(change) => {
                format!("It waits for its turn, after {}, which waits for {awaited}.", self.change(change))
            }
            None => format!("It waits for {awaited}."),
        })
    }

    /// A sentence for each membership change that is blocked by a silent node.
    #[must_use]
    pub fn blocked(self) -> Vec<String> {
        self.all().iter().map(Wait::sentence).collect()
    }

    /// The membership changes that are blocked by a silent node.
    #[must_use]
    pub fn all(self) -> Vec<Wait> {
        let prospects = Prospect::with_unheard(self.snapshot);
        let Some(leading) = leading(&prospects) else { return Vec::new() };
        let mut waits = Vec::new();
        if let Some(blocker) = leading.blocker {
            waits.extend(self.changes(&leading.members).into_iter().map(|change| self.wait(change, blocker)));
        }
        for group in prospects.iter().filter(|group| group.newest != leading.newest) {
            let members = together(leading, group);
            let unheard = |node: NodeId| {
                let want = members.wish(node).filter(|_| leading.members.wish(node).is_none())?;
                let listener = if self.snapshot.hears(node, group.newest) { node } else { group.newest };
                let blocker = self.silent_claimant(&members, listener).or(group.blocker)?;
                Some(self.wait(self.wish(node, want), blocker))
            };
            for wait in members.ids().filter_map(unheard) {
                if waits.iter().all(|known| known.change != wait.change) {
                    waits.push(wait);
                }
            }
        }
        waits
    }

    /// A sentence for each requested change that gossip cannot carry: gossip is off, or only the change's own node knows of the
    /// request, and does not run.
    pub(super) fn unannounced(self) -> Vec<String> {
        let Snapshot { plan, nodes, config, .. } = self.snapshot;
        let sentence = |node: &NodeSnapshot| {
            let is_open = |want: &Want| plan.has(node.id) == matches!(want, Want::Leave | Want::Remove);
            let known = nodes.iter().filter(|it| it.runs()).find_map(|it| it.members.wish(node.id));
            // An aborted request stays on the disk of a node that is down.
            let stamp = |view: &NodeSnapshot| view.members.get(node.id).map(|member| member.stamp);
            let is_latest = nodes.iter().all(|other| stamp(other) <= stamp(node));
            let own = || node.members.wish(node.id).filter(|_| is_latest && plan.removed(node.id).is_none());
            let mut change = self.wish(node.id, known.or_else(own).filter(is_open)?);
            change[..1].make_ascii_uppercase();
            if config.gossip.is_none() {
                return Some(format!("{change} cannot end while gossip is off."));
            }
            let why = self.stopped(node.id).filter(|_| known.is_none())?;
            Some(format!("{change} cannot begin: no running node has heard of it, and {} {why}.", node.name))
        };
        // Asking every node about every other would be slow in a large cluster.
        let newest = self.newest();
        let has_requests = |node: &&NodeSnapshot| {
            let mut views = [*node].into_iter().chain(newest);
            views.any(|view| view.members.wish(node.id).is_some())
        };
        nodes.iter().filter(has_requests).filter_map(sentence).collect()
    }

    /// Each new owner that still awaits keys in the pending change, with a source of those keys.
    pub fn transfers(self) -> impl Iterator<Item = (NodeId, NodeId)> {
        let receivers = self.snapshot.plan.receivers().into_iter();
        let receivers = receivers.filter_map(move |node| self.snapshot.nodes.get(node.index()));
        receivers.flat_map(move |to| self.unfinished_sources(to).map(|from| (to.id, from)))
    }

    /// The pending change, or else all requested ones. A lower N is in effect before the plan has it.
    fn changes(self, members: &Members) -> Vec<String> {
        let Some(plan) = members.plan() else { return Vec::new() };
        if let Some(change) = plan.pending() {
            return vec![self.change(change)];
        }
        let n = self.snapshot.config.n;
        let wished = members.ids().filter_map(|node| Some(self.wish(node, members.wish(node)?)));
        wished.chain((n > plan.replicas()).then(|| self.change(&Change::Replicas(n)))).collect()
    }

    /// The running node that follows the newest plan.
    fn newest(self) -> Option<&'a NodeSnapshot> {
        let running = self.snapshot.nodes.iter().filter(|node| node.runs());
        running.max_by_key(|node| node.members.plan().map(|plan| plan.rank()))
    }

    fn decider(self, node: NodeId) -> String {
        format!("{}, which coordinates membership changes", self.setup.name(node))
    }

    /// The claimant, if gossip cannot get from it to `listener`. The listener itself may know only an earlier claimant.
    fn silent_claimant(self, members: &Members, listener: NodeId) -> Option<Blocker> {
        let node = claimant(members).filter(|node| !self.snapshot.hears(*node, listener))?;
        Some(Blocker { node, role: Role::Claimant, listener })
    }

    /// The blocker, unless it is a former member and the actual claimant has stopped. The running nodes may know only an outdated plan,
    /// and bringing back one of its members would not help.
    fn current(self, blocker: Blocker) -> Blocker {
        let Snapshot { plan, nodes, .. } = self.snapshot;
        if !is_former_member(plan, blocker.node) {
            return blocker;
        }
        let is_current =
            |node: &&NodeSnapshot| node.members.plan().is_some_and(|it| it.rank() == plan.rank());
        let actual = nodes.iter().find(is_current).and_then(|node| claimant(&node.members));
        let stopped = actual.filter(|node| self.stopped(*node).is_some());
        stopped.map_or(blocker, |node| Blocker { node, role: Role::Claimant, ..blocker })
    }

    fn wait(self, mut change: String, blocker: Blocker) -> Wait {
        let blocker = self.current(blocker);
        change[..1].make_ascii_uppercase();
        Wait { change, node: blocker.node, clause: self.clause(blocker) }
    }

    /// `C, which has a range for F and is down`
    fn clause(self, Blocker { node, role, listener }: Blocker) -> String {
        let is_undetected =
            self.snapshot.config.failure_detector == Detector::Off && !self.snapshot.hears(node, listener);
        let [name, listener] = [node, listener].map(|node| self.setup.name(node));
        let why = self.stopped(node).unwrap_or_else(|| format!("is cut off from {listener}"));
        match role {
            Role::Claimant => format!("{} and {why}", self.decider(node)),
            Role::Witness => {
                let detector = if is_undetected { ", and the failure detector is off" } else { "" };
                format!("{name}, which {why}: the restarted {listener} must first hear from it{detector}")
            }
            Role::Receiver => format!("{name}, which is to get a range and {why}"),
            Role::Source => format!("{name}, which has a range for {listener} and {why}"),
        }
    }

    fn wish(self, node: NodeId, want: Want) -> String {
        let name = self.setup.name(node);
        match want {
            Want::Join => format!("the join of {name}"),
            Want::Leave => format!("the departure of {name}"),
            Want::Replace { dead } => format!("the replacement of {} by {name}", self.setup.name(dead)),
            Want::Remove => format!("the removal of {name}"),
        }
    }

    fn change(self, change: &Change) -> String {
        match change {
            Change::Join(new) => self.wish(new.node, Want::Join),
            Change::Leave(node) => self.wish(*node, Want::Leave),
            Change::Replace { dead, new } => self.wish(new.node, Want::Replace { dead: *dead }),
            Change::Remove(dead) => format!("the removal of {}", nodes(self.setup, dead)),
            Change::Replicas(n) => format!("N = {n}"),
        }
    }

    fn stopped(self, node: NodeId) -> Option<String> {
        let node = self.snapshot.nodes.get(node.index())?;
        let why = if node.state == NodeState::Paused { "is paused" } else { "is down" };
        (!node.runs()).then(|| why.to_owned())
    }

    /// The nodes from which a new owner has not received all keys yet. Until it learns of the pending change, its sources are those of
    /// an aborted one.
    fn unfinished_sources(self, to: &NodeSnapshot) -> impl Iterator<Item = NodeId> {
        let knows = to.members.plan().is_some_and(|plan| plan.pending() == self.snapshot.plan.pending());
        let receiving = to.mind.as_ref().filter(|_| knows).and_then(|mind| mind.transfers.receiving());
        let sources = receiving.into_iter().flat_map(|receiving| receiving.sources());
        sources.filter(|(_, source)| !source.done).map(|(from, _)| from)
    }
}

/// The group with the newest plan. Among several, one that can carry out a change comes first, since that change does not wait.
fn leading(prospects: &[Prospect]) -> Option<&Prospect> {
    let is_working = |group: &Prospect| group.awaited != Awaited::Request && group.blocker.is_none();
    prospects.iter().max_by_key(|group| (group.rank, is_working(group), group.newest))
}

/// What two groups would know after a heal.
fn together(one: &Prospect, other: &Prospect) -> Members {
    let mut members = one.members.clone();
    members.merge(&other.members);
    members
}
