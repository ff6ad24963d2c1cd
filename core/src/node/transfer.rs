//! Range transfers (streaming): how a new owner receives its ranges, and how the previous owner gives them up.
//!
//! The *receiver* pulls: it asks a *source* for the keys after a cursor, gets a batch, and repeats. The source keeps no state,
//! so either side may stop at any time.
//!
//! The source of a range is the previous owner that loses it. If there is none (it is dead, or there were fewer owners than N),
//! all other owners are sources, and N − W + 1 of them must finish, which overlaps every write quorum.
//!
//! Transfers are throttled: a batch has at most [`MAX_BATCH`](batch::MAX_BATCH) keys, each source has one in flight, and at
//! most [`MAX_SOURCES`] sources are active at a time.
//!
//! The previous owner also forwards the writes that it receives during and after the transfer: see [`Owed`].
//!
//! Invariant: a receiver reports completion only after it has received each new range in full from its source, while both had
//! the same plan.

mod handover;

pub use handover::Owed;

use super::batch::{self, Deliveries};
use super::disk::Disk;
use super::membership::Members;
use super::message::{Kind, Message};
use super::note::{Ignored, Note};
use super::plan::{Change, Move, Plan, Rank};
use super::{Turn, Wake};
use crate::config::{Config, StreamFrom};
use crate::id::{Actor, Key, NodeId};
use crate::time::Time;
use crate::version::Siblings;
use alloc::collections::{BTreeMap, BTreeSet};
use alloc::vec::Vec;

/// The maximum number of sources that a receiver streams from concurrently.
pub const MAX_SOURCES: usize = 2;

/// Selects the plan's full replication factor, even if the configured N is lower. Each of these owners keeps its keys until the
/// plan lowers N too.
pub(super) const ALL_REPLICAS: u32 = u32::MAX;

/// A message of a range transfer.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub enum Transfer {
    /// Receiver to source: requests the next batch of keys for the pending change.
    Ask {
        /// The rank of the plan with that change.
        rank: Rank,
        /// The cursor: the last key received, or `None` for the first batch.
        after: Option<Key>,
    },
    /// Source to receiver: the next keys.
    Batch {
        /// The rank of the plan, as in the request.
        rank: Rank,
        /// The cursor, as in the request.
        after: Option<Key>,
        /// The next keys, in their order.
        keys: Vec<(Key, Siblings)>,
        /// The number of keys remaining after this batch.
        left: u32,
    },
    /// Hands keys over to a current or future owner, which merges them and acknowledges; see [`Owed`].
    Owed {
        /// The number of the batch; its sender never uses it for another one.
        batch: u64,
        /// The keys.
        keys: Vec<(Key, Siblings)>,
    },
}

/// How a node relates to a key.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum KeyRole {
    /// It owns the key.
    Owner,
    /// It is going to own the key, and does not have all of its ranges yet.
    Receiving,
    /// It neither owns the key nor is going to.
    NonOwner,
}

/// A node's incoming and outgoing range transfers.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Transfers {
    receiving: Option<Receiving>,
    outgoing: Deliveries,
    /// Keys that it holds, but neither owns nor is going to own.
    unowned: BTreeSet<Key>,
    /// The keys in `unowned` that may have been fully handed over. Only these are examined, so that no input scans the backlog.
    maybe_droppable: BTreeSet<Key>,
    /// Keys with a pending handover that were removed from the store since handovers were last sent.
    purged: BTreeSet<Key>,
}

/// A new owner's progress in receiving its ranges for one change.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Receiving {
    rank: Rank,
    sources: BTreeMap<NodeId, Source>,
}

/// The progress of streaming from one source.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Source {
    after: Option<Key>,
    /// The number of keys received from it.
    pub keys: u32,
    /// Whether all its keys have been received.
    pub done: bool,
    /// When the request is retried; `None` if none is in flight.
    again: Option<Time>,
    failures: u32,
}

/// Determines each node's role in a transfer, from the plan and the member map.
#[derive(Clone, Copy)]
pub(super) struct Roles<'a> {
    pub(super) plan: &'a Plan,
    pub(super) members: &'a Members,
}

impl Roles<'_> {
    fn complete(self, node: NodeId) -> bool {
        self.members.get(node).is_some_and(|member| member.complete == Some(self.plan.rank()))
    }

    /// Whether a coordinator in `epoch` may already count a future owner's acknowledgement. That is possible if its epoch
    /// differs from this node's. It is also possible while N is being raised: the coordinator may have missed that N was
    /// lowered, which starts no epoch.
    pub(super) fn may_count_as_owner(self, epoch: u32) -> bool {
        epoch != self.plan.epoch() || matches!(self.plan.pending(), Some(Change::Replicas(_)))
    }

    /// How this node relates to the key. Without gossip plans never change, and each node that is asked counts as an
    /// owner.
    pub(super) fn standing(self, turn: &Turn<'_>, key: &Key) -> KeyRole {
        if turn.config.gossip.is_none() { KeyRole::Owner } else { self.planned(turn.me, key) }
    }

    /// How node `me` relates to the key by the plan.
    fn planned(self, me: NodeId, key: &Key) -> KeyRole {
        if self.plan.owns(me, key) {
            return KeyRole::Owner;
        }
        match self.plan.moving(key).iter().any(|moved| moved.to == me) {
            true if self.complete(me) => KeyRole::Owner,
            true => KeyRole::Receiving,
            false => KeyRole::NonOwner,
        }
    }
}

impl Receiving {
    /// Each source, with its progress.
    pub fn sources(&self) -> impl Iterator<Item = (NodeId, &Source)> {
        self.sources.iter().map(|(node, source)| (*node, source))
    }

    /// The sources of which one must answer for the transfer to advance: all unfinished ones, unless requests to [`MAX_SOURCES`] of
    /// them that are believed up keep the others from being asked.
    #[must_use]
    pub fn awaited(&self, believes_up: &dyn Fn(NodeId) -> bool) -> Vec<NodeId> {
        let is_asked = |(node, source): &(NodeId, &Source)| source.again.is_some() && believes_up(*node);
        let is_throttled = self.sources().filter(is_asked).count() >= MAX_SOURCES;
        let unfinished = self.sources().filter(|(_, source)| !source.done);
        unfinished.filter(|source| !is_throttled || is_asked(source)).map(|(node, _)| node).collect()
    }
}

impl Transfers {
    /// The progress of incoming transfers; `None` if there is nothing left to receive.
    #[must_use]
    pub const fn receiving(&self) -> Option<&Receiving> {
        self.receiving.as_ref()
    }

    /// The number of stored keys that this node neither owns nor is about to own.
    #[must_use]
    pub fn strange(&self) -> usize {
        self.unowned.len()
    }

    /// Whether it neither receives, nor sends, nor holds keys of others.
    pub(super) fn is_idle(&self) -> bool {
        self.receiving.is_none() && self.unowned.is_empty() && self.outgoing.is_empty()
    }

    pub(super) fn next_wake(&self) -> Option<(Time, Wake)> {
        if self.is_idle() {
            return None;
        }
        let sources = self.receiving.iter().flat_map(Receiving::sources);
        let asked = sources.filter_map(|(_, source)| source.again);
        asked.chain(self.outgoing.next_due()).min().map(|at| (at, Wake::Transfer))
    }

    /// Starts receiving this node's new ranges under the plan, unless it already has them.
    pub(super) fn begin(&mut self, turn: &Turn<'_>, roles: Roles<'_>) {
        self.receiving = None;
        let gets = |moved: &&Move| moved.to == turn.me;
        if roles.complete(turn.me) || !roles.plan.moves().iter().any(|moved| gets(&moved)) {
            return;
        }
        let moves = roles.plan.moves().iter().filter(gets);
        let sources = moves.flat_map(|moved| sources(moved, turn.config));
        let sources = crate::order::inserted(sources.map(|source| (source, Source::default())));
        self.receiving = Some(Receiving { rank: roles.plan.rank(), sources });
    }

    /// Responds to a receiver's request for the next batch.
    pub(super) fn on_ask(
        turn: &mut Turn<'_>,
        disk: &Disk,
        plan: &Plan,
        from: NodeId,
        (rank, after): (Rank, Option<Key>),
    ) {
        if rank != plan.rank() {
            let why = Ignored::AnotherPlan;
            return turn.out.note(Note::Ignored { kind: Kind::Transfer, from, request: None, why });
        }
        let gives = |key: &Key| {
            let gets = |moved: &Move| moved.to == from && sources(moved, turn.config).contains(&turn.me);
            plan.moving(key).iter().any(gets)
        };
        let next = |(key, _): &(&Key, _)| after.as_ref().is_none_or(|after| *key > after) && gives(key);
        let mut keys = disk.keys.iter().filter(next);
        let batch = batch::of(keys.by_ref());
        let last = batch.last().map(|(key, _)| key);
        let left =
            disk.keys.iter().filter(next).filter(|(key, _)| last.is_some_and(|last| *key > last)).count();
        let left = u32::try_from(left).unwrap_or(u32::MAX);
        let message = Transfer::Batch { rank, after, keys: batch, left };
        turn.out.send(turn.me, from, Message::Transfer(message));
    }

    /// Merges a batch. Returns whether all ranges have been received.
    pub(super) fn on_batch(
        &mut self,
        turn: &mut Turn<'_>,
        disk: &mut Disk,
        me: (Actor, u64),
        roles: Roles<'_>,
        from: NodeId,
        (rank, after, keys, left): (Rank, Option<Key>, Vec<(Key, Siblings)>, u32),
    ) -> bool {
        let awaited = self.receiving.as_mut().filter(|receiving| receiving.rank == rank);
        let source = awaited.and_then(|receiving| receiving.sources.get_mut(&from));
        let Some(source) = source.filter(|source| !source.done && source.after == after) else {
            let why = Ignored::NotAwaited;
            turn.out.note(Note::Ignored { kind: Kind::Transfer, from, request: None, why });
            return false;
        };
        let count = u32::try_from(keys.len()).unwrap_or(u32::MAX);
        source.after = keys.last().map(|(key, _)| key.clone()).or(after);
        source.keys = source.keys.saturating_add(count);
        (source.again, source.failures, source.done) = (None, 0, left == 0);
        turn.out.note(Note::BatchReceived { from, keys: count, so_far: source.keys, left });
        merge(turn, disk, me, from, &keys);
        self.is_complete(turn, roles)
    }

    /// Whether all ranges have been received. If so, the node stops receiving.
    pub(super) fn is_complete(&mut self, turn: &Turn<'_>, roles: Roles<'_>) -> bool {
        let Some(receiving) = &self.receiving else { return false };
        let done = |node: &NodeId| receiving.sources.get(node).is_some_and(|source| source.done);
        let here = |moved: &Move| {
            let sources = sources(moved, turn.config);
            if moved.from.is_some() {
                return sources.is_empty() || sources.iter().any(done);
            }
            // An acknowledged write is on W of N owners, so any N − W + 1 owners include one of them. At local and
            // per-datacenter levels, this applies to the owners within the datacenter.
            let home = roles.plan.next_ring().and_then(|ring| ring.centre(turn.me));
            let quotas = turn.config.writes().quotas(turn.ring, roles.plan.replicas(), home);
            let near = quotas.iter().find(|quota| quota.datacenter == home).or(quotas.first());
            let Some(quota) = near else { return true };
            let copies = quota.datacenter.map_or(roles.plan.replicas(), |centre| turn.ring.copies(centre));
            let needed = (copies + 1).saturating_sub(quota.count).max(1) as usize;
            let (near, far): (Vec<NodeId>, Vec<NodeId>) =
                sources.into_iter().partition(|source| quota.accepts(turn.ring, *source));
            let (asked, needed) = if near.is_empty() { (far, 1) } else { (near, needed) };
            asked.iter().filter(|source| done(source)).count() >= asked.len().min(needed)
        };
        let all = roles.plan.moves().iter().filter(|moved| moved.to == turn.me).all(here);
        if all {
            self.receiving = None;
        }
        all
    }

    /// Sends the requests that are due, including retries.
    pub(super) fn ask(&mut self, turn: &mut Turn<'_>) {
        let Some(receiving) = &mut self.receiving else { return };
        let now = turn.now.mono;
        for (source, state) in &mut receiving.sources {
            if !turn.up(*source) {
                state.again = None;
            }
        }
        let mut free = MAX_SOURCES;
        free -= receiving.sources.values().filter(|source| source.again.is_some()).count().min(free);
        for (to, source) in &mut receiving.sources {
            match source.again {
                Some(again) if again <= now => source.failures = source.failures.saturating_add(1),
                None if free > 0 && !source.done && turn.up(*to) => free -= 1,
                Some(_) | None => continue,
            }
            source.again = Some(now + batch::wait(turn.config.timeout, source.failures));
            let message = Transfer::Ask { rank: receiving.rank, after: source.after.clone() };
            turn.out.send(turn.me, *to, Message::Transfer(message));
        }
    }
}

/// The nodes that are asked for a range. If no live owner loses the range, it is streamed from all its current owners,
/// even under `StreamFrom::Any`.
fn sources(moved: &Move, config: &Config) -> Vec<NodeId> {
    let others = || moved.owners.iter().copied();
    let any =
        config.stream_from == StreamFrom::Any || config.health.is(crate::mutant::Mutant::StreamsFromAny);
    match moved.from {
        Some(previous_owner) if any => {
            others().find(|owner| *owner != previous_owner).or(Some(previous_owner)).into_iter().collect()
        }
        Some(previous_owner) => Vec::from([previous_owner]),
        None => others().collect(),
    }
}

/// Merges received keys, skipping those whose clocks cover dots that this node has not minted.
fn merge(turn: &mut Turn<'_>, disk: &mut Disk, me: (Actor, u64), from: NodeId, keys: &[(Key, Siblings)]) {
    for (key, versions) in keys {
        if versions.claims_future_writes(me) {
            let why = Ignored::ClaimsFutureWrites;
            turn.out.note(Note::Ignored { kind: Kind::Transfer, from, request: None, why });
        } else {
            disk.keys.merge(turn.rules(), key, versions);
        }
    }
}
