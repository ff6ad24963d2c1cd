//! The member map: what a node knows of every member of the cluster, itself included (Dynamo §4.8).
//!
//! [`Members`] is stored on disk, and holds each member's own entry and the [plan](Plan). [`Membership`] is in memory, and
//! holds the heartbeats.
//!
//! Invariant: both only grow, and of two entries the greater in a fixed total order wins. Merging is therefore associative,
//! commutative and idempotent, and nodes converge despite reordered, duplicated or lost gossip. Equal plans produce equal
//! rings.

mod members;

pub use members::Members;

use super::plan::{Plan, Rank};
use crate::config::Config;
use crate::few::Few;
use crate::id::NodeId;
use crate::ring::{self, Ring};
use alloc::collections::{BTreeMap, BTreeSet};
use alloc::sync::Arc;
use alloc::vec::Vec;

/// The state that a member gossips about itself. The entry with the later stamp wins; a node never reuses a stamp.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct Member {
    /// The version of this entry.
    pub stamp: Stamp,
    /// The epoch of the member's plan.
    pub epoch: u32,
    /// The rank of the plan for whose pending change it has received all its new ranges.
    pub complete: Option<Rank>,
    /// The membership change that an operator requested for it.
    pub wish: Option<Wish>,
    /// Its number of tokens.
    pub tokens: u32,
    /// Its zone (rack).
    pub zone: u32,
    /// Its name.
    pub name: Arc<str>,
}

/// The version of a [`Member`] entry, ordered by boot number and then by count.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct Stamp {
    /// The member's boot number.
    pub boot: u32,
    /// A counter that increases with each change of the entry during this boot.
    pub count: u32,
}

/// An operator's request to change a node's membership, as it is gossiped.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct Wish {
    /// The node's boot number at the time of the request. Removing a node cancels its requests up to its boot number at
    /// removal.
    pub boot: u32,
    /// The requested change.
    pub want: Want,
}

/// A membership change that an operator can request for a node.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub enum Want {
    /// Join the ring (bootstrap).
    Join,
    /// Hand over its ranges and leave the ring (decommission).
    Leave,
    /// Replace a dead member and take over its tokens.
    Replace {
        /// The dead member.
        dead: NodeId,
    },
    /// Be removed because it is dead. Another member records this on its behalf, and it is cancelled if the node restarts.
    Remove,
}

/// A node's membership status. This is independent of failure detection, which is local and not gossiped.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Status {
    /// A regular member that owns its ranges. It is not necessarily reachable.
    Up,
    /// Not yet a member, but requested to join.
    Joining,
    /// Still a member, but requested to leave or to be removed.
    Leaving,
    /// Not a member.
    Left,
}

/// A member's heartbeat state, ordered by boot number and then by heartbeat, like Cassandra's generation and version.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct Pulse {
    /// The member's boot number.
    pub boot: u32,
    /// How many rounds it has gossiped since it started.
    pub heartbeat: u32,
}

/// The bootstrap state for a node with an empty disk: the initial members, their ring, and the names of nodes that may join
/// later. Clones share their data.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Founders {
    members: Members,
    /// The nodes that are not founders but may join.
    others: Arc<BTreeMap<NodeId, Arc<Member>>>,
    plan: Arc<Plan>,
}

/// The in-memory part of a node's membership state, mainly heartbeats. [`Members`] is the durable part.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Membership {
    plan: Arc<Plan>,
    /// Stored contiguously, because it is copied whole on the first change after each checkpoint.
    pulses: Arc<Few<NodeId, Pulse>>,
    /// This node's boot number.
    boot: u32,
    /// Whether this node has lost its disk: it restarted with an empty one.
    lost_disk: bool,
    /// The nodes that have reported, since this node started, that they have no newer plan.
    heard: BTreeSet<NodeId>,
    /// Caches whether any node has a membership request; `None` if it must be recomputed.
    wished: Option<bool>,
    /// The latest epoch whose plan this node has asked others for.
    requested_epoch: u32,
}

/// An entry of a gossip digest: the latest versions that a node has for one member. The default means that nothing is known.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct Known {
    /// The member.
    pub node: NodeId,
    /// Its latest known heartbeat.
    pub pulse: Pulse,
    /// The stamp of the latest entry known of it; `None` if no entry is known.
    pub version: Option<Stamp>,
}

/// Gossiped state about one member.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct Fact {
    /// The member.
    pub node: NodeId,
    /// Its latest known heartbeat.
    pub pulse: Pulse,
    /// Its entry, if the receiver does not have the latest one.
    pub member: Option<Arc<Member>>,
}

/// What a gossip message changed.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct GossipChanges {
    /// The members whose pulse advanced, each with whether it has a newer boot.
    pub(super) advanced: Vec<(NodeId, bool)>,
    /// The members with a newer entry, in the order of the facts.
    pub(super) members: Vec<NodeId>,
    /// The previous plan, if a newer one was adopted.
    pub(super) plan: Option<Arc<Plan>>,
}

impl Founders {
    /// Like [`Founders::new`], with all nodes in one zone and the default N.
    #[must_use]
    pub fn named(ring: Arc<Ring>, names: &[(NodeId, &str)]) -> Self {
        let founder = |&(node, name): &(NodeId, _)| ring::Member { node, name, zone: 0 };
        let founders: Vec<ring::Member<'_>> = names.iter().map(founder).collect();
        Self::new(ring, &founders, Config::default().n)
    }

    /// Creates the bootstrap state with the members of `ring` as founders and replication factor `replicas`. `nodes` lists the
    /// founders and any nodes that may join later.
    #[must_use]
    pub fn new(ring: Arc<Ring>, nodes: &[ring::Member<'_>], replicas: u32) -> Self {
        let entry = |node: &ring::Member<'_>| {
            let tokens = ring.options().count_of(node.name, ring.vnodes());
            let (zone, name) = (node.zone, Arc::from(node.name));
            let (stamp, epoch, complete, wish) = (Stamp::default(), 0, None, None);
            (node.node, Arc::new(Member { stamp, epoch, complete, wish, tokens, zone, name }))
        };
        let founder = |(node, _): &(NodeId, _)| ring.members().binary_search(node).is_ok();
        let founders = nodes.iter().map(entry).filter(founder).collect();
        let others = nodes.iter().map(entry).filter(|other| !founder(other)).collect();
        let plan = Arc::new(Plan::founded(ring, replicas));
        let members = Members { map: Arc::new(founders), plan: Some(Arc::clone(&plan)) };
        Self { members, others: Arc::new(others), plan }
    }

    /// The initial ring.
    #[must_use]
    pub fn ring(&self) -> &Arc<Ring> {
        self.plan.ring()
    }

    /// The initial member map.
    #[must_use]
    pub const fn members(&self) -> &Members {
        &self.members
    }
}

impl Membership {
    /// Starts with the members on the disk, and the founders.
    pub(super) fn new(me: NodeId, boot: u32, founders: Founders, members: &mut Members) -> Self {
        let Founders { members: founding, others, plan } = founders;
        let lost_disk = boot > 0 && members.plan.is_none();
        members.merge(&founding);
        if let Some(own) = others.get(&me) {
            members.merge_one(me, own);
        }
        let plan = members.plan.as_ref().unwrap_or(&plan);
        let pulses = Arc::new([(me, Pulse { boot, heartbeat: 0 })].into_iter().collect());
        let (plan, heard) = (Arc::clone(plan), BTreeSet::new());
        Self { plan, pulses, boot, lost_disk, heard, wished: None, requested_epoch: 0 }
    }

    /// The ring as this node sees it.
    #[must_use]
    pub fn ring(&self) -> &Arc<Ring> {
        self.plan.ring()
    }

    /// The plan that this node follows.
    #[must_use]
    pub const fn plan(&self) -> &Arc<Plan> {
        &self.plan
    }

    /// The latest heartbeat received for a member; boot 0 and heartbeat 0 if there is none.
    #[must_use]
    pub fn pulse(&self, node: NodeId) -> Pulse {
        self.pulses.get(&node).copied().unwrap_or_default()
    }

    /// The number of members with a known heartbeat, including this node.
    #[must_use]
    pub fn heard_of(&self) -> usize {
        self.pulses.len()
    }

    /// Increments this node's heartbeat.
    pub(super) fn beat(&mut self, me: NodeId) {
        let pulse = Arc::make_mut(&mut self.pulses).entry(me, Pulse::default());
        pulse.heartbeat = pulse.heartbeat.saturating_add(1);
    }

    /// The digest entry for a member.
    pub(super) fn known(&self, members: &Members, node: NodeId) -> Known {
        let version = members.get(node).map(|member| member.stamp);
        Known { node, pulse: self.pulse(node), version }
    }

    /// The state of a member that is newer here than in `theirs`, if any.
    pub(super) fn newer_fact(&self, members: &Members, theirs: &Known) -> Option<Fact> {
        Self::newer_fact_given(members, self.known(members, theirs.node), theirs)
    }

    /// Like [`Self::newer_fact`], given this node's own digest entry.
    pub(super) fn newer_fact_given(members: &Members, mine: Known, theirs: &Known) -> Option<Fact> {
        let newer = mine.version > theirs.version;
        let member = if newer { members.map.get(&mine.node).cloned() } else { None };
        (newer || mine.pulse > theirs.pulse).then_some(Fact { node: mine.node, pulse: mine.pulse, member })
    }

    /// Merges newer facts. A node is the authority on its own boot number, heartbeat and entry. But if it lost its disk, it
    /// adopts a membership request that others remember.
    pub(super) fn learn(&mut self, me: NodeId, members: &mut Members, facts: &[Fact]) -> GossipChanges {
        let mut learnt = GossipChanges::default();
        for fact in facts {
            if fact.node == me {
                self.supersede_own_entry(me, members, fact);
                continue;
            }
            if fact.member.as_ref().is_some_and(|member| members.merge_one(fact.node, member)) {
                learnt.members.push(fact.node);
                self.wished = None;
            }
            let before = self.pulse(fact.node);
            if fact.pulse <= before {
                continue;
            }
            Arc::make_mut(&mut self.pulses).insert(fact.node, fact.pulse);
            // The failure detector watches only nodes in the member map.
            if members.get(fact.node).is_some() {
                learnt.advanced.push((fact.node, fact.pulse.boot > before.boot));
            }
        }
        learnt
    }

    /// Adopts a plan if it is newer. Returns the one that it replaces.
    pub(super) fn adopt(&mut self, members: &mut Members, plan: &Arc<Plan>) -> Option<Arc<Plan>> {
        if !members.adopt(plan) {
            return None;
        }
        self.wished = None;
        Some(core::mem::replace(&mut self.plan, Arc::clone(plan)))
    }

    /// Gives the plan this replication factor, [if it can take it](Plan::with_replicas). Returns the plan that it replaces.
    pub(super) fn set_replicas(&mut self, members: &mut Members, n: u32) -> Option<Arc<Plan>> {
        let plan = Arc::new(self.plan.with_replicas(n)?);
        members.plan = Some(Arc::clone(&plan));
        Some(core::mem::replace(&mut self.plan, plan))
    }

    /// Recomputes, if necessary, whether any node has a membership request.
    pub(super) fn refresh_wished(&mut self, members: &Members) {
        self.wished.get_or_insert_with(|| members.has_wishes());
    }

    /// Whether any node may have a membership request.
    pub(super) fn wished(&self) -> bool {
        self.wished != Some(false)
    }

    /// Whether it is certain that this node knows of no pending or requested change. `n` is the configured N. Takes constant time.
    #[must_use]
    pub fn is_settled(&self, n: u32) -> bool {
        !self.wished() && self.plan.pending().is_none() && self.plan.replicas() == n
    }

    /// Marks this epoch's plan as requested. Returns whether it is later than all epochs requested before.
    pub(super) fn mark_requested(&mut self, epoch: u32) -> bool {
        let later = epoch > self.requested_epoch;
        self.requested_epoch = self.requested_epoch.max(epoch);
        later
    }

    /// Records that another node knows no newer plan than this one.
    pub(super) fn heard_from(&mut self, node: NodeId) {
        self.heard.insert(node);
    }

    /// The nodes that have reported, since this node started, that they have no newer plan.
    pub(super) const fn heard(&self) -> &BTreeSet<NodeId> {
        &self.heard
    }

    /// This node's boot number.
    pub(super) const fn boot(&self) -> u32 {
        self.boot
    }

    /// Updates this node's own entry.
    pub(super) fn update_own(&mut self, me: NodeId, members: &mut Members, change: impl FnOnce(&mut Member)) {
        let Some(known) = members.map.get(&me) else { return };
        let mut own = Member::clone(known);
        change(&mut own);
        if own != **known {
            own.stamp = own.stamp.next(self.boot);
            Arc::make_mut(&mut members.map).insert(me, Arc::new(own));
            self.wished = None;
        }
    }

    /// Sets the membership request of a node that is down. The stamp jumps ahead, to outrank any updates that the node made but
    /// never gossiped.
    pub(super) fn set_wish_of(&mut self, node: NodeId, members: &mut Members, want: Option<Want>) {
        const MORE_THAN_UNHEARD: u32 = 1 << 16;
        let Some(known) = members.map.get(&node) else { return };
        let mut member = Member::clone(known);
        let boot = member.stamp.boot.max(self.pulse(node).boot);
        member.wish = want.map(|want| Wish { boot, want });
        member.stamp = Stamp { boot, count: member.stamp.count.saturating_add(MORE_THAN_UNHEARD) };
        Arc::make_mut(&mut members.map).insert(node, Arc::new(member));
        self.wished = None;
    }

    /// Handles a newer entry for this node than its own, which means that its disk was lost or rolled back. Issues an even
    /// newer entry.
    fn supersede_own_entry(&mut self, me: NodeId, members: &mut Members, fact: &Fact) {
        let (Some(theirs), Some(known)) = (&fact.member, members.map.get(&me)) else { return };
        if theirs.stamp > known.stamp {
            let mut own = Member::clone(known);
            // A request to remove this node as dead is obsolete, since it is running.
            let theirs_wish = theirs.wish.filter(|wish| wish.want != Want::Remove);
            own.wish = if self.lost_disk { own.wish.or(theirs_wish) } else { own.wish };
            own.stamp = theirs.stamp.next(self.boot);
            Arc::make_mut(&mut members.map).insert(me, Arc::new(own));
            self.wished = None;
        }
    }
}

impl Stamp {
    fn next(self, boot: u32) -> Self {
        let count = if self.boot >= boot { self.count.saturating_add(1) } else { 1 };
        Self { boot: boot.max(self.boot), count }
    }
}
