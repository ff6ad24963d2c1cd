//! The member map: what a node knows of every member of the cluster, itself included (Dynamo §4.8).
//!
//! State: [`Members`], on the disk, has what each member says of itself, and the [plan](Plan). [`Membership`], in
//! memory, has the heartbeats. Invariant: both only grow, and of two entries the greater one in a fixed total order
//! wins. So merging is associative, commutative and idempotent: reordered, repeated or lost gossip makes no difference
//! in the end. Equal plans make equal rings.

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

/// What a member says of itself. The entry with the later stamp wins; a node never uses a stamp twice.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct Member {
    /// When it said so.
    pub stamp: Stamp,
    /// The epoch of the plan that it follows.
    pub epoch: u32,
    /// The plan for whose change under way it has received all of its new ranges.
    pub complete: Option<Rank>,
    /// What its operator wants of it.
    pub wish: Option<Wish>,
    /// How many tokens it has. Where they lie follows from its name.
    pub tokens: u32,
    /// Its zone.
    pub zone: u32,
    /// Its name.
    pub name: Arc<str>,
}

/// When a member said something of itself: the later boot counts, then the higher number.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct Stamp {
    /// How many times it had started before.
    pub boot: u32,
    /// How many times it had changed what it says of itself since.
    pub count: u32,
}

/// What an operator told a node.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct Wish {
    /// The boot of the node when it was told. The removal of a node voids its wishes up to its boot at that time.
    pub boot: u32,
    /// The wish itself.
    pub want: Want,
}

/// What an operator wants of a node.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub enum Want {
    /// To become a member.
    Join,
    /// To be a member no more.
    Leave,
    /// To take the place of a member that is dead.
    Replace {
        /// The dead member.
        dead: NodeId,
    },
    /// To be removed, since it is dead. Another member records this for it; the wish is void if the node starts again.
    Remove,
}

/// A member's part in the cluster. Whether it is believed up is separate, and not gossiped.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Status {
    /// It has its ranges of the ring.
    Up,
    /// It is to become a member.
    Joining,
    /// It is still a member, but is to leave or to be removed.
    Leaving,
    /// It is no member.
    Left,
}

/// A sign of life: the higher boot is the later one, then the higher heartbeat.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct Pulse {
    /// How many times it had started before.
    pub boot: u32,
    /// How many rounds it has gossiped since it started.
    pub heartbeat: u32,
}

/// What every node knows when it starts on an empty disk: the founders of the cluster, the ring that they form, and its
/// own name. All nodes share one copy.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Founders {
    members: Members,
    /// The nodes that are no founders, and may join.
    others: Arc<BTreeMap<NodeId, Arc<Member>>>,
    plan: Arc<Plan>,
}

/// What a node knows of the members besides what is on its disk.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Membership {
    plan: Arc<Plan>,
    /// Copied as a whole whenever a checkpoint shares it, so it is one block.
    pulses: Arc<Few<NodeId, Pulse>>,
    /// The number of this start of the node.
    boot: u32,
    /// Whether it has lost its disk: it started on an empty one, and not for the first time.
    forgetful: bool,
    /// The nodes that have told it since it started that they know no newer plan than its own.
    heard: BTreeSet<NodeId>,
    /// Whether any node has a wish; `None` if that must be looked up again.
    wished: Option<bool>,
    /// The latest epoch whose plan this node has asked others for.
    chased: u32,
}

/// How much a node knows of one member: a line of a digest. By default nothing at all.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct Known {
    /// The member.
    pub node: NodeId,
    /// Its last sign of life.
    pub pulse: Pulse,
    /// The stamp of the latest entry known of it; `None` if no entry is known.
    pub version: Option<Stamp>,
}

/// What one node tells another one of a member.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct Fact {
    /// The member.
    pub node: NodeId,
    /// Its last sign of life.
    pub pulse: Pulse,
    /// What it says of itself, if the other node does not have the latest.
    pub member: Option<Arc<Member>>,
}

/// What was new in some facts.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Learnt {
    /// The members whose pulse advanced, each with whether it has a newer boot.
    pub(super) advanced: Vec<(NodeId, bool)>,
    /// The members with a newer entry, in the order of the facts.
    pub(super) members: Vec<NodeId>,
    /// The plan that was followed before, if there is a newer one.
    pub(super) plan: Option<Arc<Plan>>,
}

impl Founders {
    /// As [`Founders::new`], with all nodes in one zone and the default N.
    #[must_use]
    pub fn named(ring: Arc<Ring>, names: &[(NodeId, &str)]) -> Self {
        let founder = |&(node, name): &(NodeId, _)| ring::Member { node, name, zone: 0 };
        let founders: Vec<ring::Member<'_>> = names.iter().map(founder).collect();
        Self::new(ring, &founders, Config::default().n)
    }

    /// The founders of a cluster are the members of `ring`; the other `nodes` may join them. A key has `replicas`
    /// replicas.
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

    /// The ring that they form.
    #[must_use]
    pub fn ring(&self) -> &Arc<Ring> {
        self.plan.ring()
    }

    /// The founders as members.
    #[must_use]
    pub const fn members(&self) -> &Members {
        &self.members
    }
}

impl Membership {
    /// Starts with the members on the disk, and the founders.
    pub(super) fn new(me: NodeId, boot: u32, founders: Founders, members: &mut Members) -> Self {
        let Founders { members: founding, others, plan } = founders;
        let forgetful = boot > 0 && members.plan.is_none();
        members.merge(&founding);
        if let Some(own) = others.get(&me) {
            members.merge_one(me, own);
        }
        let plan = members.plan.as_ref().unwrap_or(&plan);
        let pulses = Arc::new([(me, Pulse { boot, heartbeat: 0 })].into_iter().collect());
        let (plan, heard) = (Arc::clone(plan), BTreeSet::new());
        Self { plan, pulses, boot, forgetful, heard, wished: None, chased: 0 }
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

    /// The last sign of life of a member that has reached this node; boot 0 and heartbeat 0 where none has.
    #[must_use]
    pub fn pulse(&self, node: NodeId) -> Pulse {
        self.pulses.get(&node).copied().unwrap_or_default()
    }

    /// The number of members of which a sign of life has reached it, itself included.
    #[must_use]
    pub fn heard_of(&self) -> usize {
        self.pulses.len()
    }

    /// Counts one of this node's own rounds of gossip.
    pub(super) fn beat(&mut self, me: NodeId) {
        let pulse = Arc::make_mut(&mut self.pulses).entry(me, Pulse::default());
        pulse.heartbeat = pulse.heartbeat.saturating_add(1);
    }

    /// How much is known of a member.
    pub(super) fn known(&self, members: &Members, node: NodeId) -> Known {
        let version = members.get(node).map(|member| member.stamp);
        Known { node, pulse: self.pulse(node), version }
    }

    /// What this node knows of a member and the other one does not; `None` if there is nothing.
    pub(super) fn beyond(&self, members: &Members, theirs: &Known) -> Option<Fact> {
        Self::more(members, self.known(members, theirs.node), theirs)
    }

    /// The same, where it is known how much this node knows.
    pub(super) fn more(members: &Members, mine: Known, theirs: &Known) -> Option<Fact> {
        let newer = mine.version > theirs.version;
        let member = if newer { members.map.get(&mine.node).cloned() } else { None };
        (newer || mine.pulse > theirs.pulse).then_some(Fact { node: mine.node, pulse: mine.pulse, member })
    }

    /// Takes in what is newer. A node itself knows best its boot, its heartbeat and what it says of itself. But if its
    /// disk was lost, it takes over a wish that others remember.
    pub(super) fn learn(&mut self, me: NodeId, members: &mut Members, facts: &[Fact]) -> Learnt {
        let mut learnt = Learnt::default();
        for fact in facts {
            if fact.node == me {
                self.correct(me, members, fact);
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

    /// Looks up whether any node has a wish, if that may have changed.
    pub(super) fn look_for_wishes(&mut self, members: &Members) {
        self.wished.get_or_insert_with(|| members.has_wishes());
    }

    /// Whether any node may have a wish.
    pub(super) fn wished(&self) -> bool {
        self.wished != Some(false)
    }

    /// Whether this epoch is later than all that have been asked for. It then counts as asked for.
    pub(super) fn chases(&mut self, epoch: u32) -> bool {
        let later = epoch > self.chased;
        self.chased = self.chased.max(epoch);
        later
    }

    /// Records that another node knows no newer plan than this one.
    pub(super) fn heard_from(&mut self, node: NodeId) {
        self.heard.insert(node);
    }

    /// The nodes that have told it since it started that they know no newer plan.
    pub(super) const fn heard(&self) -> &BTreeSet<NodeId> {
        &self.heard
    }

    /// The number of this start of the node.
    pub(super) const fn boot(&self) -> u32 {
        self.boot
    }

    /// Changes what this node says of itself.
    pub(super) fn say(&mut self, me: NodeId, members: &mut Members, change: impl FnOnce(&mut Member)) {
        let Some(known) = members.map.get(&me) else { return };
        let mut own = Member::clone(known);
        change(&mut own);
        if own != **known {
            own.stamp = own.stamp.next(self.boot);
            Arc::make_mut(&mut members.map).insert(me, Arc::new(own));
            self.wished = None;
        }
    }

    /// Sets the wish of a node that is down. It outranks anything that the node may have said last without being heard.
    pub(super) fn say_for(&mut self, node: NodeId, members: &mut Members, want: Option<Want>) {
        const MORE_THAN_UNHEARD: u32 = 1 << 16;
        let Some(known) = members.map.get(&node) else { return };
        let mut member = Member::clone(known);
        let boot = member.stamp.boot.max(self.pulse(node).boot);
        member.wish = want.map(|want| Wish { boot, want });
        member.stamp = Stamp { boot, count: member.stamp.count.saturating_add(MORE_THAN_UNHEARD) };
        Arc::make_mut(&mut members.map).insert(node, Arc::new(member));
        self.wished = None;
    }

    /// Others know a later entry of this node than it does itself: its disk was lost, or is an old one. Makes a still
    /// later one.
    fn correct(&mut self, me: NodeId, members: &mut Members, fact: &Fact) {
        let (Some(theirs), Some(known)) = (&fact.member, members.map.get(&me)) else { return };
        if theirs.stamp > known.stamp {
            let mut own = Member::clone(known);
            // A wish to remove it as dead is wrong, since it runs.
            let theirs_wish = theirs.wish.filter(|wish| wish.want != Want::Remove);
            own.wish = if self.forgetful { own.wish.or(theirs_wish) } else { own.wish };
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
