//! Debts: the versions that a node must still send to the owners of keys that it gives up.
//!
//! While a change is under way, the giver of a range owes its receiver every version that it merges. After the change,
//! a former owner that still gets writes owes them to all owners. Debts are on the disk and outlast the change. They
//! are sent in batches, each again and again until it is acknowledged. A node drops a key that it no longer owns only
//! once it owes nobody any of it, and every member that it believes up knows of the change.
//!
//! State: the debts ([`Owed`]), on the disk; the batches under way. Invariant: if a node holds a key that it neither
//! owns nor receives, it owes the key to somebody, or the owners have all that it has. So no copy is dropped before
//! another one exists, in whatever order plans come.

use super::{Roles, Standing, Transfer, Transfers, WHOLE, merge};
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

/// The debts of a node: which keys it must send to which nodes. Shared until changed, so a copy costs nothing.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct Owed {
    keys: RedBlackTreeSetSync<(NodeId, Key)>,
}

impl Owed {
    /// Each node that is owed a key, with that key, in this order.
    pub fn iter(&self) -> impl Iterator<Item = (NodeId, &Key)> {
        self.keys.iter().map(|(to, key)| (*to, key))
    }

    /// Whether anybody is owed this key.
    #[must_use]
    pub fn has(&self, key: &Key) -> bool {
        self.creditors_of(key).next().is_some()
    }

    /// Whether nothing is owed.
    #[must_use]
    pub fn is_empty(&self) -> bool {
        self.keys.is_empty()
    }

    fn add(&mut self, to: NodeId, key: &Key) {
        let debt = (to, key.clone());
        if !self.keys.contains(&debt) {
            self.keys.insert_mut(debt);
        }
    }

    fn remove(&mut self, to: NodeId, key: &Key) {
        self.keys.remove_mut(&(to, key.clone()));
    }

    /// The nodes that are owed a key, in order. Takes one lookup per node, however many keys are owed.
    pub fn creditors(&self) -> impl Iterator<Item = NodeId> + '_ {
        core::iter::successors(self.keys.first().map(|(to, _)| *to), |before| {
            let next = (NodeId(before.0.checked_add(1)?), Key::new(""));
            self.keys.range(next..).next().map(|(to, _)| *to)
        })
    }

    fn creditors_of(&self, key: &Key) -> impl Iterator<Item = NodeId> {
        self.creditors().filter(|to| self.keys.contains(&(*to, key.clone())))
    }

    fn to(&self, creditor: NodeId) -> impl Iterator<Item = &Key> {
        self.keys
            .range((creditor, Key::new(""))..)
            .take_while(move |(to, _)| *to == creditor)
            .map(|(_, key)| key)
    }
}

impl Transfers {
    /// Finds, after a start, the stored keys that this node neither owns nor receives.
    pub(in crate::node) fn look(&mut self, turn: &Turn<'_>, disk: &Disk, roles: Roles<'_>) {
        let stranger = |key: &&Key| roles.planned(turn.me, key) == Standing::Stranger;
        self.strange = crate::order::inserted(disk.keys.iter().map(|(key, _)| key).filter(stranger).cloned());
        self.maybe_paid.clone_from(&self.strange);
        let owed = disk.owed.iter().map(|(_, key)| key);
        self.purged = crate::order::inserted(owed.filter(|key| disk.keys.get(key).is_none()).cloned());
    }

    /// Records who is owed a key whose versions have changed here. Without gossip nothing is sent, and more nodes than
    /// the plan says may take a write as owners: their debts are sent once there is gossip again.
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
            owe_all(turn, disk, roles.plan, key);
        }
        match planned {
            Standing::Receiving => {}
            Standing::Owner => {
                let gives = |to: &&super::Move| to.from == Some(turn.me);
                let silent = turn.config.stream_from == StreamFrom::Any
                    || turn.config.health.is(Mutant::DoesNotForward);
                for moved in roles.plan.moving(key).iter().filter(gives).filter(|_| !silent) {
                    disk.owed.add(moved.to, key);
                }
            }
            Standing::Stranger => {
                self.strange.insert(key.clone());
                self.maybe_paid.insert(key.clone());
                owe_all(turn, disk, roles.plan, key);
            }
        }
    }

    /// The sender of these versions may drop them once they are acknowledged. A receiver that is yet to become an owner
    /// may never become one, so it owes them to the present owners.
    pub(in crate::node) fn on_given<'k>(
        turn: &Turn<'_>,
        disk: &mut Disk,
        plan: &Plan,
        keys: impl Iterator<Item = &'k Key>,
    ) {
        for key in keys {
            let receives =
                !plan.owns(turn.me, key) && plan.moving(key).iter().any(|moved| moved.to == turn.me);
            if receives && disk.keys.get(key).is_some() {
                owe_all(turn, disk, plan, key);
            }
        }
    }

    /// Adapts the debts for the stored keys to a new plan.
    pub(in crate::node) fn on_plan(
        &mut self,
        turn: &Turn<'_>,
        disk: &mut Disk,
        before: &Plan,
        roles: Roles<'_>,
    ) {
        self.strange.clear();
        let keys: Vec<Key> = disk.keys.iter().map(|(key, _)| key.clone()).collect();
        let moves = Follows { me: turn.me, before, plan: roles.plan };
        for key in &keys {
            // Also without gossip: these debts are sent once there is gossip again.
            match roles.planned(turn.me, key) {
                Standing::Owner => {
                    let owes = |to: NodeId| {
                        roles
                            .plan
                            .moving(key)
                            .iter()
                            .any(|moved| moved.to == to && moved.from == Some(turn.me))
                    };
                    for to in creditors_of(disk, key).into_iter().filter(|to| !owes(*to)) {
                        disk.owed.remove(to, key);
                    }
                }
                // A former owner that is to own the key again may hold versions that nobody else has, and that change
                // may yet be aborted. So a node that is to own the key owes what it holds, like one that is not.
                standing @ (Standing::Receiving | Standing::Stranger) => {
                    let handed_over = moves.handed_over(key);
                    if standing == Standing::Stranger || (handed_over && !roles.plan.has(turn.me)) {
                        self.strange.insert(key.clone());
                    }
                    if handed_over {
                        retarget(turn, disk, roles.plan, key);
                    } else {
                        owe_all(turn, disk, roles.plan, key);
                    }
                }
            }
        }
        self.maybe_paid.clone_from(&self.strange);
    }

    /// Sends what is owed. Drops the keys that are no longer needed here, and returns them.
    pub(in crate::node) fn settle_debts(
        &mut self,
        turn: &mut Turn<'_>,
        disk: &mut Disk,
        actor: Actor,
        roles: Roles<'_>,
    ) -> Vec<(Key, Siblings)> {
        self.pay(turn, disk, actor);
        if self.strange.is_empty() || turn.config.gossip.is_none() {
            return Vec::new();
        }
        self.drop_strange(turn, disk, roles)
    }

    /// Merges keys that another node owed this one, and acknowledges them.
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

    /// A node has merged a batch that it was owed. Its keys are no longer owed, unless they have changed since.
    pub(in crate::node) fn on_ack(&mut self, turn: &mut Turn<'_>, disk: &mut Disk, from: NodeId, batch: u64) {
        let Some(sent) = self.paying.acknowledged(turn, from, batch, true) else {
            let why = Ignored::NotAwaited;
            return turn.out.note(Note::Ignored { kind: Kind::TransferAck, from, request: None, why });
        };
        for (key, versions) in sent {
            if disk.keys.get(&key) == Some(&versions) {
                self.clear_debt(disk, from, &key);
            }
        }
    }

    fn clear_debt(&mut self, disk: &mut Disk, to: NodeId, key: &Key) {
        disk.owed.remove(to, key);
        self.maybe_paid.extend(self.strange.get(key).cloned());
    }

    fn pay(&mut self, turn: &mut Turn<'_>, disk: &mut Disk, actor: Actor) {
        if disk.owed.is_empty() {
            return self.paying.retain(|_| false);
        }
        // A key whose tombstone has been collected meanwhile leaves nothing to hand over.
        for key in core::mem::take(&mut self.purged) {
            if disk.keys.get(&key).is_none() {
                for to in creditors_of(disk, &key) {
                    self.clear_debt(disk, to, &key);
                }
            }
        }
        let creditors: Vec<NodeId> = disk.owed.creditors().collect();
        self.paying.retain(|to| creditors.contains(&to));
        for to in creditors {
            let owed = disk.owed.to(to).filter_map(|key| Some((key, disk.keys.get(key)?)));
            if let Some(Attempt { batch, keys, failures }) = self.paying.attempt(turn, actor, to, owed) {
                let count = u32::try_from(keys.len()).unwrap_or(u32::MAX);
                turn.out.note(Note::OwedSent { to, keys: count, failures });
                turn.out.send(turn.me, to, Message::Transfer(Transfer::Owed { batch, keys }));
            }
        }
    }

    /// Drops keys once all members that are believed up know the plan. A node that is no member keeps its disk as it is
    /// until it is to become one again.
    fn drop_strange(
        &mut self,
        turn: &mut Turn<'_>,
        disk: &mut Disk,
        roles: Roles<'_>,
    ) -> Vec<(Key, Siblings)> {
        let Roles { plan, members } = roles;
        let knows = |node: NodeId| members.get(node).is_some_and(|member| member.epoch >= plan.epoch());
        if !plan.has(turn.me) || !plan.members().iter().all(|node| !turn.up(*node) || knows(*node)) {
            return Vec::new();
        }
        self.drop_handed_over(turn, disk, plan)
    }

    /// Drops the keys that this node neither owns nor receives nor owes: their owners have all of them. Returns what
    /// was dropped. A node that joins again must not bring back keys whose tombstones were collected meanwhile.
    pub(in crate::node) fn drop_handed_over(
        &mut self,
        turn: &mut Turn<'_>,
        disk: &mut Disk,
        plan: &Plan,
    ) -> Vec<(Key, Siblings)> {
        let early = turn.config.health.is(Mutant::DropsBeforeAcknowledged);
        let mut go = core::mem::take(&mut self.maybe_paid);
        go.retain(|key| early || !disk.owed.has(key));
        let mut dropped = Vec::new();
        for key in &go {
            self.strange.remove(key);
            for to in creditors_of(disk, key) {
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

/// Two successive plans, for a key that this node does not own by the later one.
struct Follows<'a> {
    me: NodeId,
    before: &'a Plan,
    plan: &'a Plan,
}

impl Follows<'_> {
    /// Whether the owners of the key have all that this node held under the earlier plan, except what it still owes.
    fn handed_over(&self, key: &Key) -> bool {
        let Self { me, before, plan } = *self;
        let moving = before.moving(key);
        let received = moving.iter().any(|moved| moved.to == me);
        let given = moving.iter().any(|moved| moved.from == Some(me));
        let (past, log) = (before.log(), plan.log());
        // The change under way was aborted: what this node had received by it is still where it came from.
        let aborted = log.starts_with(past) && log.get(past.len()) != before.pending();
        // The change took effect: the receiver has the key, and all that was owed and acknowledged since.
        let switched =
            log.starts_with(past) && log.get(past.len()) == before.pending() && before.pending().is_some();
        match before.owns(me, key) {
            true => given && switched,
            false if received => aborted,
            false => true,
        }
    }
}

/// A debt to a node that no longer owns the key becomes a debt to its owners.
fn retarget(turn: &Turn<'_>, disk: &mut Disk, plan: &Plan, key: &Key) {
    let owners = plan.owners(key, WHOLE);
    let gone: Vec<NodeId> = creditors_of(disk, key).into_iter().filter(|to| !owners.contains(to)).collect();
    for to in &gone {
        disk.owed.remove(*to, key);
    }
    if !gone.is_empty() {
        owe_all(turn, disk, plan, key);
    }
}

fn owe_all(turn: &Turn<'_>, disk: &mut Disk, plan: &Plan, key: &Key) {
    for owner in plan.owners(key, WHOLE).into_iter().filter(|owner| *owner != turn.me) {
        disk.owed.add(owner, key);
    }
}

fn creditors_of(disk: &Disk, key: &Key) -> Vec<NodeId> {
    disk.owed.creditors_of(key).collect()
}
