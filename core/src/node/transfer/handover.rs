//! Handovers: versions that a node must still send to the owners of keys that it gives up.
//!
//! While a change is pending, the previous owner of a range must forward every version that it merges to the receiver. After
//! the change, a former owner that still gets writes must forward them to all owners. Pending handovers are stored on disk and
//! outlast the change. They are sent in batches, which are retried until acknowledged. A node drops a key that it no longer
//! owns only once no handover of it is pending. A member also waits until every member believed up knows of the change.
//!
//! Invariant: if a node holds a key that it neither owns nor receives, either a handover of that key is pending or the owners
//! already have all its versions. So no copy is dropped before another exists, in whatever order plans arrive.
//!
//! Without gossip, handovers are recorded but not sent. The unsafe `stream_from = "any"` passes no writes on during a transfer, and so
//! can lose one.

use super::{ALL_REPLICAS, KeyRole, Roles, Transfer, Transfers, merge};
use crate::config::StreamFrom;
use crate::id::{Actor, Key, NodeId};
use crate::mutant::Mutant;
use crate::node::Turn;
use crate::node::batch::Attempt;
use crate::node::disk::Disk;
use crate::node::message::{Kind, Message};
use crate::node::note::{Ignored, Note};
use crate::node::plan::Plan;
use crate::version::Siblings;
use alloc::vec::Vec;
use rpds::RedBlackTreeSetSync;

/// A node's pending handovers: which keys it must still send to which owners. They arise when it holds or receives writes for a
/// range that it is giving up, or has given up. Each stays on disk until the recipient acknowledges it. Cheap to clone.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct Owed {
    keys: RedBlackTreeSetSync<(NodeId, Key)>,
}

impl Owed {
    /// All pending handovers as pairs of recipient and key, sorted.
    pub fn iter(&self) -> impl Iterator<Item = (NodeId, &Key)> {
        self.keys.iter().map(|(to, key)| (*to, key))
    }

    /// Whether a handover of this key is pending.
    #[must_use]
    pub fn has(&self, key: &Key) -> bool {
        self.recipients_of(key).next().is_some()
    }

    /// Whether no handover is pending.
    #[must_use]
    pub fn is_empty(&self) -> bool {
        self.keys.is_empty()
    }

    fn add(&mut self, to: NodeId, key: &Key) {
        let handover = (to, key.clone());
        if !self.keys.contains(&handover) {
            self.keys.insert_mut(handover);
        }
    }

    fn remove(&mut self, to: NodeId, key: &Key) {
        self.keys.remove_mut(&(to, key.clone()));
    }

    /// The recipients of pending handovers, in order. Takes one lookup per recipient, regardless of the number of keys.
    pub fn creditors(&self) -> impl Iterator<Item = NodeId> + '_ {
        core::iter::successors(self.keys.first().map(|(to, _)| *to), |before| {
            let next = (NodeId(before.0.checked_add(1)?), Key::new(""));
            self.keys.range(next..).next().map(|(to, _)| *to)
        })
    }

    fn recipients_of(&self, key: &Key) -> impl Iterator<Item = NodeId> {
        self.creditors().filter(|to| self.keys.contains(&(*to, key.clone())))
    }

    fn to(&self, recipient: NodeId) -> impl Iterator<Item = &Key> {
        self.keys
            .range((recipient, Key::new(""))..)
            .take_while(move |(to, _)| *to == recipient)
            .map(|(_, key)| key)
    }
}

impl Transfers {
    /// Finds, after a start, the stored keys that this node neither owns nor receives.
    pub(in crate::node) fn scan_store(&mut self, turn: &Turn<'_>, disk: &Disk, roles: Roles<'_>) {
        let is_unowned = |key: &&Key| roles.planned(turn.me, key) == KeyRole::NonOwner;
        self.unowned =
            crate::order::inserted(disk.keys.iter().map(|(key, _)| key).filter(is_unowned).cloned());
        self.maybe_droppable.clone_from(&self.unowned);
        let owed = disk.owed.iter().map(|(_, key)| key);
        self.purged = crate::order::inserted(owed.filter(|key| disk.keys.get(key).is_none()).cloned());
    }

    /// Records the handovers required for a key that changed here. Without gossip nothing is sent, and more nodes than the plan
    /// lists may accept a write as owners. Their handovers are sent once gossip is back on.
    pub(in crate::node) fn on_changed(
        &mut self,
        turn: &Turn<'_>,
        disk: &mut Disk,
        roles: Roles<'_>,
        key: &Key,
    ) {
        if disk.keys.get(key).is_none() {
            if disk.owed.has(key) {
                self.purged.insert(key.clone());
            }
            return;
        }
        let planned = roles.planned(turn.me, key);
        if turn.config.gossip.is_none() && !roles.plan.owns(turn.me, key) {
            hand_over_to_owners(turn, disk, roles.plan, key);
        }
        match planned {
            KeyRole::Receiving => {}
            KeyRole::Owner => {
                let gives = |to: &&super::Move| to.from == Some(turn.me);
                let silent = turn.config.stream_from == StreamFrom::Any
                    || turn.config.health.is(Mutant::DoesNotForward);
                for moved in roles.plan.moving(key).iter().filter(gives).filter(|_| !silent) {
                    disk.owed.add(moved.to, key);
                }
            }
            KeyRole::NonOwner => {
                self.unowned.insert(key.clone());
                self.maybe_droppable.insert(key.clone());
                hand_over_to_owners(turn, disk, roles.plan, key);
            }
        }
    }

    /// Handles keys that the sender may drop once they are acknowledged. If this node is only a pending owner, its change
    /// may still be aborted, so it must hand the keys over to the current owners.
    pub(in crate::node) fn on_handed_over<'k>(
        turn: &Turn<'_>,
        disk: &mut Disk,
        plan: &Plan,
        keys: impl Iterator<Item = &'k Key>,
    ) {
        for key in keys {
            let receives =
                !plan.owns(turn.me, key) && plan.moving(key).iter().any(|moved| moved.to == turn.me);
            if receives && disk.keys.get(key).is_some() {
                hand_over_to_owners(turn, disk, plan, key);
            }
        }
    }

    /// Updates the pending handovers of all stored keys for a new plan.
    pub(in crate::node) fn on_plan(
        &mut self,
        turn: &Turn<'_>,
        disk: &mut Disk,
        before: &Plan,
        roles: Roles<'_>,
    ) {
        self.unowned.clear();
        let keys: Vec<Key> = disk.keys.iter().map(|(key, _)| key.clone()).collect();
        let moves = PlanStep { me: turn.me, before, plan: roles.plan };
        for key in &keys {
            // This applies without gossip too: the handovers are sent once gossip is back on.
            match roles.planned(turn.me, key) {
                KeyRole::Owner => {
                    let must_forward = |to: NodeId| {
                        roles
                            .plan
                            .moving(key)
                            .iter()
                            .any(|moved| moved.to == to && moved.from == Some(turn.me))
                    };
                    for to in recipients_of(disk, key).into_iter().filter(|to| !must_forward(*to)) {
                        disk.owed.remove(to, key);
                    }
                }
                // A former owner that is about to own the key again may hold versions that no other node has, and that change
                // may still be aborted. So a pending owner hands over what it holds, just like a non-owner.
                standing @ (KeyRole::Receiving | KeyRole::NonOwner) => {
                    let handed_over = moves.handed_over(key);
                    if standing == KeyRole::NonOwner || (handed_over && !roles.plan.has(turn.me)) {
                        self.unowned.insert(key.clone());
                    }
                    if handed_over {
                        retarget(turn, disk, roles.plan, key);
                    } else {
                        hand_over_to_owners(turn, disk, roles.plan, key);
                    }
                }
            }
        }
        self.maybe_droppable.clone_from(&self.unowned);
    }

    /// Sends pending handovers. Drops and returns the keys that are no longer needed here.
    pub(in crate::node) fn process_handovers(
        &mut self,
        turn: &mut Turn<'_>,
        disk: &mut Disk,
        actor: Actor,
        roles: Roles<'_>,
    ) -> Vec<(Key, Siblings)> {
        self.send_handovers(turn, disk, actor);
        if self.unowned.is_empty() || turn.config.gossip.is_none() {
            return Vec::new();
        }
        self.drop_unowned(turn, disk, roles)
    }

    /// Merges and acknowledges keys that another node hands over.
    pub(in crate::node) fn on_owed(
        turn: &mut Turn<'_>,
        disk: &mut Disk,
        me: (Actor, u64),
        from: NodeId,
        (batch, keys): (u64, &[(Key, Siblings)]),
    ) {
        merge(turn, disk, me, from, keys);
        let keys = u32::try_from(keys.len()).unwrap_or(u32::MAX);
        turn.out.note(Note::OwedReceived { from, keys });
        turn.out.send(turn.me, from, Message::TransferAck { batch });
    }

    /// Handles the acknowledgement of a batch. The handovers of its keys are complete, unless they have changed since.
    pub(in crate::node) fn on_ack(&mut self, turn: &mut Turn<'_>, disk: &mut Disk, from: NodeId, batch: u64) {
        let Some(sent) = self.outgoing.acknowledged(turn, from, batch, true) else {
            let why = Ignored::NotAwaited;
            return turn.out.note(Note::Ignored { kind: Kind::TransferAck, from, request: None, why });
        };
        for (key, versions) in sent {
            if disk.keys.get(&key) == Some(&versions) {
                self.finish_handover(disk, from, &key);
            }
        }
    }

    fn finish_handover(&mut self, disk: &mut Disk, to: NodeId, key: &Key) {
        disk.owed.remove(to, key);
        self.maybe_droppable.extend(self.unowned.get(key).cloned());
    }

    fn send_handovers(&mut self, turn: &mut Turn<'_>, disk: &mut Disk, actor: Actor) {
        if disk.owed.is_empty() {
            return self.outgoing.retain(|_| false);
        }
        // A key whose tombstone has been collected meanwhile leaves nothing to hand over.
        for key in core::mem::take(&mut self.purged) {
            if disk.keys.get(&key).is_none() {
                for to in recipients_of(disk, &key) {
                    self.finish_handover(disk, to, &key);
                }
            }
        }
        let creditors: Vec<NodeId> = disk.owed.creditors().collect();
        self.outgoing.retain(|to| creditors.contains(&to));
        for to in creditors {
            let owed = disk.owed.to(to).filter_map(|key| Some((key, disk.keys.get(key)?)));
            if let Some(Attempt { batch, keys, failures }) = self.outgoing.attempt(turn, actor, to, owed) {
                let count = u32::try_from(keys.len()).unwrap_or(u32::MAX);
                turn.out.note(Note::OwedSent { to, keys: count, failures });
                turn.out.send(turn.me, to, Message::Transfer(Transfer::Owed { batch, keys }));
            }
        }
    }

    /// Drops handed-over keys once all members believed up know the plan. A non-member leaves its disk unchanged until it is
    /// asked to rejoin.
    fn drop_unowned(
        &mut self,
        turn: &mut Turn<'_>,
        disk: &mut Disk,
        roles: Roles<'_>,
    ) -> Vec<(Key, Siblings)> {
        let Roles { plan, members } = roles;
        if !plan.has(turn.me) || members.lagging().any(|node| turn.up(node)) {
            return Vec::new();
        }
        self.drop_handed_over(turn, disk, plan)
    }

    /// Drops and returns the keys that this node neither owns, receives nor has yet to hand over: their owners have all the
    /// versions. A node that rejoins calls this directly, so that it cannot resurrect keys whose tombstones were collected.
    pub(in crate::node) fn drop_handed_over(
        &mut self,
        turn: &mut Turn<'_>,
        disk: &mut Disk,
        plan: &Plan,
    ) -> Vec<(Key, Siblings)> {
        let early = turn.config.health.is(Mutant::DropsBeforeAcknowledged);
        let mut go = core::mem::take(&mut self.maybe_droppable);
        go.retain(|key| early || !disk.owed.has(key));
        let mut dropped = Vec::new();
        for key in &go {
            self.unowned.remove(key);
            for to in recipients_of(disk, key) {
                disk.owed.remove(to, key);
            }
            dropped.extend(disk.keys.remove(key).map(|versions| (key.clone(), versions)));
        }
        if !go.is_empty() {
            turn.out.note(Note::RangeDropped { epoch: plan.epoch(), keys: go.into_iter().collect() });
        }
        dropped
    }
}

/// Two successive plans, for a key that this node does not own under the later one.
struct PlanStep<'a> {
    me: NodeId,
    before: &'a Plan,
    plan: &'a Plan,
}

impl PlanStep<'_> {
    /// Whether the key's owners have everything that this node held under the earlier plan, apart from pending handovers.
    fn handed_over(&self, key: &Key) -> bool {
        let Self { me, before, plan } = *self;
        let moving = before.moving(key);
        let received = moving.iter().any(|moved| moved.to == me);
        let given = moving.iter().any(|moved| moved.from == Some(me));
        let (past, log) = (before.log(), plan.log());
        // The pending change was aborted: whatever this node received for it is still at its source.
        let aborted = log.starts_with(past) && log.get(past.len()) != before.pending();
        // The change took effect: the receiver has the key, and every handover acknowledged since.
        let switched =
            log.starts_with(past) && log.get(past.len()) == before.pending() && before.pending().is_some();
        match before.owns(me, key) {
            true => given && switched,
            false if received => aborted,
            false => true,
        }
    }
}

/// Redirects handovers for nodes that no longer own the key to its current owners.
fn retarget(turn: &Turn<'_>, disk: &mut Disk, plan: &Plan, key: &Key) {
    let owners = plan.owners(key, ALL_REPLICAS);
    let gone: Vec<NodeId> = recipients_of(disk, key).into_iter().filter(|to| !owners.contains(to)).collect();
    for to in &gone {
        disk.owed.remove(*to, key);
    }
    if !gone.is_empty() {
        hand_over_to_owners(turn, disk, plan, key);
    }
}

fn hand_over_to_owners(turn: &Turn<'_>, disk: &mut Disk, plan: &Plan, key: &Key) {
    for owner in plan.owners(key, ALL_REPLICAS).into_iter().filter(|owner| *owner != turn.me) {
        disk.owed.add(owner, key);
    }
}

fn recipients_of(disk: &Disk, key: &Key) -> Vec<NodeId> {
    disk.owed.recipients_of(key).collect()
}
