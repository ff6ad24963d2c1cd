//! Describes which nodes a membership change waits for, and why. The page shows these sentences beside a node; a report shows
//! them at the end of a run.

use crate::check::words::nodes;
use crate::history::snapshot::{NodeSnapshot, NodeState, Snapshot};
use crate::model::setup::Setup;
use ringside_core::node::claimant::{claimant, grantable};
use ringside_core::{Change, NodeId, Want};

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
    blocker: Blocker,
}

/// A silent node, with the clause that says why it is needed and why it is silent.
#[derive(Clone, Debug, PartialEq, Eq)]
struct Blocker {
    node: NodeId,
    clause: String,
}

impl Wait {
    fn new(mut change: String, blocker: Blocker) -> Self {
        change[..1].make_ascii_uppercase();
        Self { change, blocker }
    }

    /// The node that the change waits for.
    #[must_use]
    pub const fn node(&self) -> NodeId {
        self.blocker.node
    }

    /// The change, as the beginning of a sentence: `The join of F`.
    #[must_use]
    pub fn change(&self) -> &str {
        &self.change
    }

    /// `The join of F waits for C, which has a range for F and is down.`
    #[must_use]
    pub fn sentence(&self) -> String {
        format!("{} waits for {}.", self.change, self.blocker.clause)
    }
}

impl<'a> Waits<'a> {
    /// What a joining or leaving node waits for, as a sentence about "it". `None` for any other node.
    #[must_use]
    pub fn of(self, node: &NodeSnapshot) -> Option<String> {
        if !matches!(node.state, NodeState::Joining | NodeState::Leaving) {
            return None;
        }
        let plan = &self.snapshot.plan;
        let decides = claimant(&node.members).or(plan.members().first().copied())?;
        if let Some(why) = self.silent(decides, node.id) {
            return Some(format!("It waits for {} and {why}.", self.decider(decides)));
        }
        let Some(change) = plan.pending() else {
            return Some(if grantable(&node.members, node.id) {
                format!("It waits for {}, to add this to the plan.", self.decider(decides))
            } else {
                "It waits for another membership change: it is impossible with the current members."
                    .to_owned()
            });
        };
        let held = self.holds_up().unwrap_or_else(|| format!("{}, to commit it", self.decider(decides)));
        Some(if change.concerns(node.id) {
            format!("It waits for {held}.")
        } else {
            format!("It waits for its turn, after {}, which waits for {held}.", self.change(change))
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
        let Snapshot { plan, nodes, config, .. } = self.snapshot;
        let Some(newest) = self.newest() else { return Vec::new() };
        let decides = claimant(&newest.members).and_then(|node| self.silent_decider(node, newest.id));
        let Some(held) = decides.or_else(|| self.silent_one()) else { return self.unheard(newest) };
        let changes: Vec<String> = if let Some(change) = plan.pending() {
            vec![self.change(change)]
        } else {
            let wished =
                nodes.iter().filter_map(|node| Some(self.wish(node.id, newest.members.wish(node.id)?)));
            let raised = (config.n > plan.replicas()).then(|| self.change(&Change::Replicas(config.n)));
            wished.chain(raised).collect()
        };
        changes.into_iter().map(|change| Wait::new(change, held.clone())).collect()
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
        self.receivers().flat_map(move |to| self.unfinished_sources(to).map(|from| (to.id, from)))
    }

    /// The requests to join or leave that cannot reach the node that decides on them.
    fn unheard(self, newest: &NodeSnapshot) -> Vec<Wait> {
        let Snapshot { plan, nodes, .. } = self.snapshot;
        let unheard = |node: &NodeSnapshot| {
            let is_granted = plan.pending().is_some_and(|change| change.concerns(node.id));
            let want = node.members.wish(node.id).filter(|_| node.runs() && !is_granted)?;
            newest.members.wish(node.id).is_none().then_some(())?;
            let decides = claimant(&newest.members)?;
            Some(Wait::new(self.wish(node.id, want), self.silent_decider(decides, node.id)?))
        };
        nodes
            .iter()
            .filter(|node| node.members.plan().map(|own| own.epoch()) == Some(plan.epoch()))
            .filter_map(unheard)
            .collect()
    }

    /// The running node that follows the newest plan.
    fn newest(self) -> Option<&'a NodeSnapshot> {
        let running = self.snapshot.nodes.iter().filter(|node| node.runs());
        running.max_by_key(|node| node.members.plan().map(|plan| plan.rank()))
    }

    fn decider(self, node: NodeId) -> String {
        format!("{}, which coordinates membership changes", self.setup.name(node))
    }

    /// The node that decides on changes, if `listener` cannot hear from it.
    fn silent_decider(self, node: NodeId, listener: NodeId) -> Option<Blocker> {
        self.silent(node, listener)
            .map(|why| Blocker { node, clause: format!("{} and {why}", self.decider(node)) })
    }

    /// What the pending change waits for: a silent node, or the receivers that do not have all their keys yet. `None` if all
    /// have them.
    fn holds_up(self) -> Option<String> {
        self.silent_one().map(|blocker| blocker.clause).or_else(|| {
            let names: Vec<NodeId> = self.receivers().map(|node| node.id).collect();
            let all = || format!("{} to receive all keys of their new ranges", nodes(self.setup, &names));
            (!names.is_empty()).then(all)
        })
    }

    /// The nodes that receive ranges in the pending change and do not have all their keys yet, or cannot report that they do.
    fn receivers(self) -> impl Iterator<Item = &'a NodeSnapshot> {
        let Snapshot { plan, nodes, .. } = self.snapshot;
        let newest = self.newest();
        let lacks = move |node: &&NodeSnapshot| {
            let silent = newest.filter(|newest| self.silent(node.id, newest.id).is_some());
            let knows = silent.unwrap_or(node);
            knows.members.get(node.id).is_none_or(|member| member.complete != Some(plan.rank()))
        };
        plan.receivers().into_iter().filter_map(|node| nodes.get(node.index())).filter(lacks)
    }

    /// The first silent node that the pending change needs, and why nothing comes from it.
    fn silent_one(self) -> Option<Blocker> {
        self.receivers().find_map(|to| {
            let name = self.setup.name(to.id);
            let heard_by = self.newest().map_or(to.id, |newest| newest.id);
            if let Some(why) = self.silent(to.id, heard_by) {
                return Some(Blocker {
                    node: to.id,
                    clause: format!("{name}, which is to get a range and {why}"),
                });
            }
            // Blame a silent source only if all unfinished sources are silent: while one still sends, the others may not be
            // needed.
            let silent: Option<Vec<_>> = self
                .unfinished_sources(to)
                .map(|from| Some((from, self.sends_nothing(from, to.id)?)))
                .collect();
            let (from, why) = silent?.into_iter().next()?;
            let clause = format!("{}, which has a range for {name} and {why}", self.setup.name(from));
            Some(Blocker { node: from, clause })
        })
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

    /// Why gossip from one node cannot reach another, as the end of a sentence; `None` if it can.
    fn silent(self, from: NodeId, to: NodeId) -> Option<String> {
        self.stopped(from).or_else(|| (!self.snapshot.hears(from, to)).then(|| self.cut_off(to)))
    }

    /// Why one node cannot send keys to another, as the end of a sentence; `None` if it can. Keys go directly, so one cut
    /// link is enough.
    fn sends_nothing(self, from: NodeId, to: NodeId) -> Option<String> {
        self.stopped(from).or_else(|| (!self.snapshot.reachable(from, to)).then(|| self.cut_off(to)))
    }

    fn stopped(self, node: NodeId) -> Option<String> {
        let node = self.snapshot.nodes.get(node.index())?;
        let why = if node.state == NodeState::Paused { "is paused" } else { "is down" };
        (!node.runs()).then(|| why.to_owned())
    }

    fn cut_off(self, from: NodeId) -> String {
        format!("is cut off from {}", self.setup.name(from))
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
