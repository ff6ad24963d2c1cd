//! The membership plan: the ordered log of completed membership changes, and at most one pending change.
//!
//! Only one member at a time writes plans, the [claimant](super::claimant). All others adopt the plan with the highest [`Rank`]
//! that they receive through gossip. Plans are immutable values. Invariant: ownership is a pure function of the initial members
//! and the log, so equal plans give equal owners, both before and after the pending change.
//!
//! Where [N changes at once](crate::Config::changes_n_at_once), each node sets the N of a plan without a pending change itself,
//! and the plan keeps its rank.
//!
//! A plan caches its rings and moving ranges, which every node would compute identically.

mod moves;
#[cfg(feature = "serde")]
mod wire;

use crate::id::{Actor, Key, NodeId};
use crate::ring::RingOptions;
use crate::ring::{self, Range, Ring};
use alloc::collections::{BTreeMap, BTreeSet};
use alloc::sync::Arc;
use alloc::vec::Vec;
use core::hash::{Hash, Hasher};
use moves::moves;

/// The version of a plan. The newer of two plans has the greater rank, compared field by field.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct Rank {
    /// One higher than the previous plan's.
    pub version: u32,
    /// The actor that wrote the plan; `None` for the initial plan.
    pub by: Option<Actor>,
}

/// A joining node, with the details needed to place it on the ring.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct Peer {
    /// Its id.
    pub node: NodeId,
    /// Its name, which is hashed to generate random tokens.
    pub name: Arc<str>,
    /// Its zone (rack).
    pub zone: u32,
}

/// A change of key ownership: a membership change, or an increase of N.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub enum Change {
    /// A node becomes a member.
    Join(Peer),
    /// A member hands over its data and leaves.
    Leave(NodeId),
    /// A node replaces a dead member.
    Replace {
        /// The dead member.
        dead: NodeId,
        /// The node that takes its place.
        new: Peer,
    },
    /// The replication factor N is raised to this value.
    Replicas(u32),
    /// Dead members are removed. They are removed together, since none could take over another's ranges.
    Remove(Vec<NodeId>),
}

/// A range that moves to a new owner in a pending change.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Move {
    /// The exclusive start of the range, as in [`Range`].
    pub start: u64,
    /// The inclusive end of the range.
    pub end: u64,
    /// The new owner.
    pub to: NodeId,
    /// The previous owner that loses the range; `None` if no owner loses it, or if that owner is dead.
    pub from: Option<NodeId>,
    /// Its owners before the change, in the order of the walk, without dead ones.
    pub owners: Vec<NodeId>,
}

/// The cluster's membership: its members, its ring, the log of completed changes, and at most one pending change.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
#[cfg_attr(feature = "serde", serde(try_from = "wire::Fields", into = "wire::Fields"))]
pub struct Plan {
    rank: Rank,
    /// How many changes have taken effect.
    epoch: u32,
    /// The replication factor. The configured one may be lower.
    n: u32,
    /// The changes that have taken effect, in their order.
    log: Arc<Vec<Change>>,
    /// The pending change, which leads to the next epoch.
    pending: Option<Change>,
    /// The members, in the order in which they joined.
    members: Vec<NodeId>,
    /// For each node that was removed or whose request was cancelled, the last boot number whose requests are void.
    removed: BTreeMap<NodeId, u32>,
    derived: Derived,
}

/// Cached data derived from the rest of a plan.
#[derive(Clone, Debug)]
struct Derived {
    ring: Arc<Ring>,
    next: Option<Arc<Ring>>,
    moves: Arc<Vec<Move>>,
}

impl Plan {
    /// The initial plan, with the members of `ring` and replication factor `n`.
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

    /// Its version.
    #[must_use]
    pub const fn rank(&self) -> Rank {
        self.rank
    }

    /// The number of completed changes.
    #[must_use]
    pub const fn epoch(&self) -> u32 {
        self.epoch
    }

    /// The plan's replication factor. If the configured N is lower, requests use that.
    #[must_use]
    pub const fn replicas(&self) -> u32 {
        self.n
    }

    /// The changes that have taken effect, in their order.
    #[must_use]
    pub fn log(&self) -> &[Change] {
        &self.log
    }

    /// The pending change, whose ranges are still being transferred.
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

    /// The last boot number of `node` whose membership requests are void, if it was removed or its request was cancelled.
    #[must_use]
    pub fn removed(&self, node: NodeId) -> Option<u32> {
        self.removed.get(&node).copied()
    }

    /// The current ring.
    #[must_use]
    pub const fn ring(&self) -> &Arc<Ring> {
        &self.derived.ring
    }

    /// The ring once the pending change has taken effect.
    #[must_use]
    pub const fn next_ring(&self) -> Option<&Arc<Ring>> {
        self.derived.next.as_ref()
    }

    /// The ranges that the pending change brings to new owners, in the order of the ring.
    #[must_use]
    pub fn moves(&self) -> &[Move] {
        &self.derived.moves
    }

    /// The nodes that receive ranges in the pending change, sorted.
    #[must_use]
    pub fn receivers(&self) -> Vec<NodeId> {
        let receivers: BTreeSet<NodeId> = self.moves().iter().map(|moved| moved.to).collect();
        receivers.into_iter().collect()
    }

    /// The preference list of the key, for the lower of `n` and the plan's replication factor.
    #[must_use]
    pub fn owners(&self, key: &Key, n: u32) -> Vec<NodeId> {
        self.ring().preference(key, n.min(self.n))
    }

    /// Whether `node` owns the key at the plan's replication factor.
    #[must_use]
    pub fn owns(&self, node: NodeId, key: &Key) -> bool {
        self.ring().owns(node, key, self.n)
    }

    /// The moves of the pending change that contain this key, one per new owner. Usually empty.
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

    /// The next plan, written by `by`, with this change pending.
    pub(super) fn begin(&self, by: Actor, change: Change) -> Self {
        let mut plan = self.successor(by);
        plan.prepare(change);
        plan
    }

    /// The plan with a next ring that has these options, if they [extend](RingOptions::extends) those of the current ring.
    pub(super) fn with_options(mut self, options: Option<&RingOptions>) -> Self {
        let options = options.filter(|options| options.extends(self.ring().options()));
        let (Some(options), Some(change)) = (options, self.pending.clone()) else { return self };
        // The current ring keeps its identity, by which nodes know that their keys have not moved.
        let current = Arc::clone(self.ring());
        self.derived.ring = Arc::new(current.with_options(options));
        self.prepare(change);
        self.derived.ring = current;
        self
    }

    /// The next plan, with the pending change aborted.
    pub(super) fn abort(&self, by: Actor) -> Self {
        let mut plan = self.successor(by);
        plan.settle();
        plan
    }

    /// The next plan, with the pending change completed. `boot` returns the last boot number of a member that it removes.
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

    /// The next plan, with the requests of `node` cancelled up to `boot`, its last boot number.
    pub(super) fn give_up(&self, by: Actor, node: NodeId, boot: u32) -> Self {
        let mut plan = self.successor(by);
        plan.removed.insert(node, boot);
        if plan.pending.as_ref().is_some_and(|change| change.concerns(node)) {
            plan.settle();
        }
        plan
    }

    /// The next plan, with a lower replication factor. No data moves.
    pub(super) fn lower(&self, by: Actor, n: u32) -> Self {
        let mut plan = self.successor(by);
        plan.n = n;
        plan
    }

    /// The same plan with another replication factor; `None` if it has this one, or if a pending change depends on the old one.
    pub(super) fn with_replicas(&self, n: u32) -> Option<Self> {
        (self.n != n && self.pending.is_none()).then(|| Self { n, ..self.clone() })
    }

    fn successor(&self, by: Actor) -> Self {
        let rank = Rank { version: self.rank.version + 1, by: Some(by) };
        Self { rank, ..self.clone() }
    }

    /// Makes this change pending, and computes its ring and moves.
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
    /// The node that requested the change; `None` for an increase of N or a removal of dead members.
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
    /// Always equal: this is derived from the rest of the plan, which is compared.
    fn eq(&self, _: &Self) -> bool {
        true
    }
}

impl Eq for Derived {}

impl Hash for Derived {
    /// Hashes nothing: this is derived from the rest of the plan, which is hashed.
    fn hash<H: Hasher>(&self, _: &mut H) {}
}
