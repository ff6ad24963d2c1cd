//! The plan: which changes of the members have taken effect, in which order, and which one is under way.
//!
//! Only one member at a time writes plans, the *claimant* (as in Riak): see `claimant`. All others adopt the plan of
//! the highest [`Rank`] that gossip brings. State: none; a plan is a value. Invariant: ownership is a pure function of
//! the founders and the log, so equal plans give equal owners, both before and after the change under way.
//!
//! The claimant computes the rings of a plan and the ranges that move, once, and they travel with it: every node would
//! compute the same.

mod moves;
#[cfg(feature = "serde")]
mod wire;

use crate::id::{Actor, Key, NodeId};
use crate::ring::{self, Range, Ring};
use alloc::collections::{BTreeMap, BTreeSet};
use alloc::sync::Arc;
use alloc::vec::Vec;
use core::hash::{Hash, Hasher};
use moves::moves;

/// The order of plans: of two plans, the newer one has the greater rank, compared field by field.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct Rank {
    /// One higher than that of the plan before it.
    pub version: u32,
    /// The actor that wrote the plan; `None` for the plan of the founders.
    pub by: Option<Actor>,
}

/// A node that joins, with all that the ring needs to know of it.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct Peer {
    /// Its id.
    pub node: NodeId,
    /// Its name, from which random tokens are made.
    pub name: Arc<str>,
    /// Its zone.
    pub zone: u32,
}

/// A change of the owners of keys.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub enum Change {
    /// A node becomes a member.
    Join(Peer),
    /// A member leaves, and hands over what it has.
    Leave(NodeId),
    /// A node takes the place of a member that is dead.
    Replace {
        /// The dead member.
        dead: NodeId,
        /// The node that takes its place.
        new: Peer,
    },
    /// N is raised to this many replicas of a key.
    Replicas(u32),
    /// Dead members are removed, all of them at once, since none can take over what another one had.
    Remove(Vec<NodeId>),
}

/// A range that a change brings to a new owner.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Move {
    /// The positions, as [`Range`] has them: after `start` up to and including `end`.
    pub start: u64,
    /// The last position.
    pub end: u64,
    /// The new owner.
    pub to: NodeId,
    /// The owner that gives it up; `None` if there is no such owner, or if it is dead.
    pub from: Option<NodeId>,
    /// Its owners before the change, in the order of the walk, without dead ones.
    pub owners: Vec<NodeId>,
}

/// What has been decided about the members.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
#[cfg_attr(feature = "serde", serde(try_from = "wire::Fields", into = "wire::Fields"))]
pub struct Plan {
    rank: Rank,
    /// How many changes have taken effect.
    epoch: u32,
    /// Replicas of a key; the settings may say fewer.
    n: u32,
    /// The changes that have taken effect, in their order.
    log: Arc<Vec<Change>>,
    /// The change under way, which leads to the next epoch.
    pending: Option<Change>,
    /// The members, in the order in which they joined.
    members: Vec<NodeId>,
    /// The last boot of a node whose wishes are void, for each node that was removed or whose wish was given up.
    removed: BTreeMap<NodeId, u32>,
    derived: Derived,
}

/// What follows from the rest of a plan.
#[derive(Clone, Debug)]
struct Derived {
    ring: Arc<Ring>,
    next: Option<Arc<Ring>>,
    moves: Arc<Vec<Move>>,
}

impl Plan {
    /// The plan of the founders, who are the members of `ring`.
    #[must_use]
    pub fn founded(ring: Arc<Ring>, n: u32) -> Self {
        let members = ring.members().to_vec();
        Self {
            rank: Rank::default(),
            epoch: 0,
            n,
            log: Arc::default(),
            pending: None,
            members,
            removed: BTreeMap::new(),
            derived: Derived { ring, next: None, moves: Arc::default() },
        }
    }

    /// Its place in the order of plans.
    #[must_use]
    pub const fn rank(&self) -> Rank {
        self.rank
    }

    /// How many changes have taken effect.
    #[must_use]
    pub const fn epoch(&self) -> u32 {
        self.epoch
    }

    /// Replicas of a key, unless the settings say fewer.
    #[must_use]
    pub const fn replicas(&self) -> u32 {
        self.n
    }

    /// The changes that have taken effect, in their order.
    #[must_use]
    pub fn log(&self) -> &[Change] {
        &self.log
    }

    /// The change under way.
    #[must_use]
    pub const fn pending(&self) -> Option<&Change> {
        self.pending.as_ref()
    }

    /// The members, in the order in which they joined.
    #[must_use]
    pub fn members(&self) -> &[NodeId] {
        &self.members
    }

    /// Whether this node is a member.
    #[must_use]
    pub fn has(&self, node: NodeId) -> bool {
        self.ring().members().binary_search(&node).is_ok()
    }

    /// The last boot of this node whose wishes are void, if there is one.
    #[must_use]
    pub fn removed(&self, node: NodeId) -> Option<u32> {
        self.removed.get(&node).copied()
    }

    /// The ring in use.
    #[must_use]
    pub const fn ring(&self) -> &Arc<Ring> {
        &self.derived.ring
    }

    /// The ring once the change under way has taken effect.
    #[must_use]
    pub const fn next_ring(&self) -> Option<&Arc<Ring>> {
        self.derived.next.as_ref()
    }

    /// The ranges that the change under way brings to new owners, in the order of the ring.
    #[must_use]
    pub fn moves(&self) -> &[Move] {
        &self.derived.moves
    }

    /// The nodes that get ranges, sorted.
    #[must_use]
    pub fn receivers(&self) -> Vec<NodeId> {
        let receivers: BTreeSet<NodeId> = self.moves().iter().map(|moved| moved.to).collect();
        receivers.into_iter().collect()
    }

    /// The owners of the key, if the settings say `n` replicas.
    #[must_use]
    pub fn owners(&self, key: &Key, n: u32) -> Vec<NodeId> {
        self.ring().preference(key, n.min(self.n))
    }

    /// Whether this node owns the key, as [`Plan::owners`] has it for all replicas of the plan.
    #[must_use]
    pub fn owns(&self, node: NodeId, key: &Key) -> bool {
        self.ring().owns(node, key, self.n)
    }

    /// The moves of this key in the change under way: each has a new owner and a former one. Mostly there are none.
    #[must_use]
    pub fn moving(&self, key: &Key) -> &[Move] {
        let moves = self.moves();
        if moves.is_empty() {
            return &[];
        }
        let position = self.ring().position(key);
        // Moves are sorted by their ends: the one that contains the position is the first that does not end before it.
        let at = moves.partition_point(|moved| moved.end < position);
        let at = if at == moves.len() { 0 } else { at };
        let Some(found) = moves.get(at).filter(|moved| moved.contains(position)) else { return &[] };
        let same = moves[at..].iter().take_while(|moved| moved.end == found.end).count();
        &moves[at..at + same]
    }

    /// The plan after this one, written by `by`, with this change under way.
    pub(super) fn begin(&self, by: Actor, change: Change) -> Self {
        let mut plan = self.successor(by);
        plan.prepare(change);
        plan
    }

    /// The plan after this one, in which the change under way is given up.
    pub(super) fn abort(&self, by: Actor) -> Self {
        let mut plan = self.successor(by);
        plan.settle();
        plan
    }

    /// The plan after this one, in which the change under way has taken effect. `boot` tells the last boot of a member
    /// that it removes.
    pub(super) fn switch(&self, by: Actor, boot: impl Fn(NodeId) -> u32) -> Self {
        let mut plan = self.successor(by);
        let Some(change) = plan.pending.clone() else { return plan };
        plan.derived.ring = plan.derived.next.clone().unwrap_or_else(|| plan.after(&change));
        match &change {
            Change::Join(new) => plan.members.push(new.node),
            Change::Leave(gone) => plan.remove(*gone, boot(*gone)),
            Change::Replace { dead, new } => {
                plan.remove(*dead, boot(*dead));
                plan.members.push(new.node);
            }
            Change::Replicas(n) => plan.n = *n,
            Change::Remove(dead) => dead.iter().for_each(|dead| plan.remove(*dead, boot(*dead))),
        }
        Arc::make_mut(&mut plan.log).push(change);
        plan.epoch += 1;
        plan.settle();
        plan
    }

    /// The plan after this one, in which the wishes of `node` up to `boot`, its last one, are void.
    pub(super) fn give_up(&self, by: Actor, node: NodeId, boot: u32) -> Self {
        let mut plan = self.successor(by);
        plan.removed.insert(node, boot);
        if plan.pending.as_ref().is_some_and(|change| change.concerns(node)) {
            plan.settle();
        }
        plan
    }

    /// The plan after this one, with fewer replicas of a key. That moves nothing.
    pub(super) fn lower(&self, by: Actor, n: u32) -> Self {
        let mut plan = self.successor(by);
        plan.n = n;
        plan
    }

    fn successor(&self, by: Actor) -> Self {
        let rank = Rank { version: self.rank.version + 1, by: Some(by) };
        Self { rank, ..self.clone() }
    }

    /// Puts this change under way, and works out what follows from it.
    fn prepare(&mut self, change: Change) {
        let next = self.after(&change);
        let n = if let Change::Replicas(n) = change { n } else { self.n };
        self.derived.moves = Arc::new(moves(self.ring(), self.n, &next, n, change.dead()));
        self.derived.next = Some(next);
        self.pending = Some(change);
    }

    fn settle(&mut self) {
        self.pending = None;
        self.derived.next = None;
        self.derived.moves = Arc::default();
    }

    fn remove(&mut self, node: NodeId, boot: u32) {
        self.members.retain(|member| *member != node);
        self.removed.insert(node, boot);
    }

    fn after(&self, change: &Change) -> Arc<Ring> {
        let change = match change {
            Change::Join(new) => ring::Change::Join(new.member()),
            Change::Leave(node) => ring::Change::Leave(*node),
            Change::Replace { dead, new } => ring::Change::Replace { dead: *dead, new: new.member() },
            Change::Replicas(_) => return Arc::clone(self.ring()),
            Change::Remove(dead) => {
                let leave = |dead: &NodeId| ring::Change::Leave(*dead);
                return Arc::new(self.ring().after(&dead.iter().map(leave).collect::<Vec<_>>()));
            }
        };
        Arc::new(self.ring().after(&[change]))
    }
}

impl Peer {
    fn member(&self) -> ring::Member<'_> {
        ring::Member { node: self.node, name: &self.name, zone: self.zone }
    }
}

impl Change {
    /// The node whose wish this is; `None` for a new N, and for the removal of dead members.
    #[must_use]
    pub const fn node(&self) -> Option<NodeId> {
        match self {
            Self::Join(new) | Self::Replace { new, .. } => Some(new.node),
            Self::Leave(node) => Some(*node),
            Self::Replicas(_) | Self::Remove(_) => None,
        }
    }

    /// Whether this node joins, leaves or is removed by the change.
    #[must_use]
    pub fn concerns(&self, node: NodeId) -> bool {
        self.node() == Some(node) || matches!(self, Self::Remove(dead) if dead.contains(&node))
    }

    /// The dead members, which cannot hand over anything.
    #[must_use]
    pub fn dead(&self) -> &[NodeId] {
        match self {
            Self::Replace { dead, .. } => core::slice::from_ref(dead),
            Self::Remove(dead) => dead,
            Self::Join(_) | Self::Leave(_) | Self::Replicas(_) => &[],
        }
    }
}

impl Move {
    /// Whether `position` lies in it.
    #[must_use]
    pub fn contains(&self, position: u64) -> bool {
        self.range().contains(position)
    }

    /// The range, with its new owner.
    #[must_use]
    pub const fn range(&self) -> Range {
        Range { start: self.start, end: self.end, node: self.to }
    }
}

impl PartialEq for Derived {
    /// Always equal: it follows from the rest of the plan, which is compared.
    fn eq(&self, _: &Self) -> bool {
        true
    }
}

impl Eq for Derived {}

impl Hash for Derived {
    /// Adds nothing: it follows from the rest of the plan, which is hashed.
    fn hash<H: Hasher>(&self, _: &mut H) {}
}
