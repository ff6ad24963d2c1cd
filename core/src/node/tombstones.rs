//! Tombstone garbage collection.
//!
//! A deleted key uses space until its tombstone is collected, but a node that collects it no longer knows of the delete. There
//! are three modes. [`crate::Tombstones::Keep`] never collects.
//!
//! With [`crate::Tombstones::Grace`], each node collects a tombstone one grace period after its [`GraceStart`]. A replica that
//! was down for longer can resurrect the deleted value.
//!
//! [`crate::Tombstones::AllReplicas`] uses two rounds, led by the key's first owner. In the first, it asks all members and
//! joining nodes to confirm:
//!
//! - An owner confirms if it holds exactly this tombstone. Any other node confirms if it holds this tombstone or nothing.
//! - A node refuses while it has a hint, a request or a pending handover for the key.
//! - Each node also discards the values that it remembers writing for other owners, if the tombstone covers them.
//! - With truncated clocks, a node refuses while it remembers one of its own writes that the tombstone's clock does not cover.
//!
//! The second round begins only when all have confirmed. The leader tells the owners to drop the tombstone, and retries until
//! they respond. It tells the other nodes once, so that they discard tombstones that they wrote. After that no owner has an
//! older version, and only messages already in flight can resurrect one.
//!
//! All collection state is in memory, and is rebuilt at startup. Invariant: unless tombstones are kept forever, a key is
//! tracked if and only if the store holds only tombstones for it.

use super::anti_entropy::Ownership;
use super::batch;
use super::message::Message;
use super::note::Note;
use super::store::Store;
use super::{Turn, Wake};
use crate::config::{Config, RuleSet, Tombstones as Mode, Versions};
use crate::id::{Actor, Key, NodeId};
use crate::merkle;
use crate::mutant::Mutant;
use crate::ring::Ring;
use crate::time::{Span, Time};
use crate::version::{Content, Siblings, Version, VersionVector};
use alloc::boxed::Box;
use alloc::collections::{BTreeMap, BTreeSet};
use alloc::sync::Arc;
use rpds::{RedBlackTreeMapSync, RedBlackTreeSetSync};

/// A node's tombstone collection state: its deleted keys, their timers, and the rounds that it leads.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Collection {
    /// The ring and N for which the times were set.
    place: Option<(Arc<Ring>, u32)>,
    /// The deleted keys, each with the hash of its logical version.
    dead: RedBlackTreeMapSync<Key, u128>,
    /// When a key is considered next, by key and by time.
    times: RedBlackTreeMapSync<Key, Time>,
    due: RedBlackTreeSetSync<(Time, Key)>,
    /// Tombstones recently collected after a grace period, and how long each is remembered. If a slower replica sends one back,
    /// it is collected again immediately.
    recently_collected: BTreeMap<Key, (u128, Time)>,
    rounds: BTreeMap<Key, Round>,
    attempts: u32,
}

/// When the grace period of a tombstone begins.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum GraceStart {
    /// When a node receives the tombstone or starts, by its monotonic clock. It begins again when the ring, N or the setting changes.
    Arrival,
    /// At the timestamp of the delete, by each node's wall clock. Only last-write-wins has timestamps.
    Delete,
}

impl GraceStart {
    /// The policy under these settings.
    #[must_use]
    pub const fn of(config: &Config) -> Self {
        match (config.versions, config.rules) {
            (Versions::LastWriteWins, RuleSet::Cassandra) => Self::Delete,
            (Versions::LastWriteWins, RuleSet::Dynamo) | (Versions::Dotted | Versions::Plain, _) => {
                Self::Arrival
            }
        }
    }
}

/// A collection that this node leads.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
struct Round {
    attempt: u64,
    entry: u128,
    clock: VersionVector,
    /// Whether all have confirmed, so that the owners are told to drop it.
    dropping: bool,
    waiting: BTreeSet<NodeId>,
    failures: u32,
}

/// Identifies a tombstone and a round of its collection, in [`Message::Collect`] and [`Message::CollectAck`].
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct Tombstone {
    /// The id of the collection attempt, which includes the leader's boot number.
    pub attempt: u64,
    /// The key.
    pub key: Key,
    /// The hash of the key's logical version, which identifies exactly this tombstone.
    pub entry: u128,
    /// All writes that it covers.
    pub clock: VersionVector,
    /// `false` in the first round (confirm), `true` in the second (drop).
    pub drop: bool,
}

/// The node state that a collection step needs, besides the turn.
pub(super) struct CollectionState<'a> {
    pub(super) place: Ownership<'a>,
    pub(super) store: &'a mut Store,
    /// What this node has written since it started and does not hold as a replica.
    pub(super) written: &'a mut Store,
    pub(super) actor: Actor,
    /// The nodes that are to become members.
    pub(super) joining: &'a [NodeId],
    /// Whether the key must stay: this node has a hint or a request for it, or still has to hand it over.
    pub(super) busy: &'a dyn Fn(&Key) -> bool,
}

impl Collection {
    pub(super) fn new(now: Time, config: &Config, place: Ownership<'_>, store: &Store) -> Self {
        let mut new = Self::default();
        new.follow(now, config, place, store, &[]);
        new
    }

    /// The number of deleted keys being tracked; 0 if tombstones are kept forever.
    #[must_use]
    pub fn len(&self) -> usize {
        self.dead.size()
    }

    /// Whether no deleted key is being tracked.
    #[must_use]
    pub fn is_empty(&self) -> bool {
        self.dead.is_empty()
    }

    pub(super) fn next_wake(&self) -> Option<(Time, Wake)> {
        self.due.first().map(|(at, _)| (*at, Wake::Collection))
    }

    /// Whether [`Collection::settle`] has anything to do.
    pub(super) fn is_due(&self, now: Time) -> bool {
        self.due.first().is_some_and(|(at, _)| *at <= now)
    }

    /// Resets the state for new settings.
    pub(super) fn configure(&mut self, now: Time, config: &Config, place: Ownership<'_>, store: &Store) {
        *self = Self { attempts: self.attempts, ..Self::default() };
        self.follow(now, config, place, store, &[]);
    }

    /// Updates the timers after a change to these keys, or to the ranges that the node owns.
    pub(super) fn follow(
        &mut self,
        now: Time,
        config: &Config,
        place: Ownership<'_>,
        store: &Store,
        changed: &[Key],
    ) {
        if config.tombstones == Mode::Keep {
            return;
        }
        let same = |(ring, n): &(Arc<Ring>, u32)| *n == place.n && Arc::ptr_eq(ring, place.ring);
        if !self.place.as_ref().is_some_and(same) {
            self.place = Some((Arc::clone(place.ring), place.n));
            self.dead = RedBlackTreeMapSync::new_sync();
            for (key, _) in store.iter() {
                self.refresh_key(now, config, place, store, key);
            }
        }
        for key in changed {
            self.refresh_key(now, config, place, store, key);
        }
    }

    fn refresh_key(&mut self, now: Time, config: &Config, place: Ownership<'_>, store: &Store, key: &Key) {
        let entry = store.get(key).filter(|kept| is_deleted(kept)).map(|kept| merkle::entry(key, kept));
        if self.dead.get(key).copied() == entry {
            return;
        }
        let Some(entry) = entry else {
            self.dead.remove_mut(key);
            if !self.rounds.get(key).is_some_and(|round| round.dropping) {
                self.rounds.remove(key);
                self.schedule(key, None);
            }
            return;
        };
        self.dead.insert_mut(key.clone(), entry);
        self.rounds.remove(key);
        let first = || place.ring.preference(key, place.n).first() == Some(&place.me);
        let at = match config.tombstones {
            Mode::Keep => None,
            // A node that starts has not read its wall clock yet, so `settle` finds out how much of the period is left.
            Mode::Grace(_) if GraceStart::of(config) == GraceStart::Delete => Some(now),
            Mode::Grace(_)
                if self
                    .recently_collected
                    .get(key)
                    .is_some_and(|(of, until)| *of == entry && *until > now) =>
            {
                Some(now)
            }
            Mode::Grace(span) => Some(now + span),
            Mode::AllReplicas => first().then(|| now + config.timeout),
        };
        self.schedule(key, at);
    }

    /// Handles the keys that are due. To be called at the end of a turn.
    pub(super) fn settle(&mut self, turn: &mut Turn<'_>, state: &mut CollectionState<'_>) {
        let now = turn.now.mono;
        while let Some(key) = self.due.first().filter(|(at, _)| *at <= now).map(|(_, key)| key.clone()) {
            self.schedule(&key, None);
            match turn.config.tombstones {
                Mode::Keep => {}
                Mode::Grace(span) if GraceStart::of(turn.config) == GraceStart::Delete => {
                    self.collect_if_older(turn, state.store, &key, span);
                }
                Mode::Grace(span) => {
                    self.recently_collected.retain(|_, (_, until)| *until > now);
                    if let Some(entry) = self.dead.get(&key).copied() {
                        self.recently_collected.insert(key.clone(), (entry, now + span));
                        self.collect(turn, state.store, &key);
                    }
                }
                Mode::AllReplicas => self.lead(turn, state, &key),
            }
        }
    }

    /// Collects a tombstone whose timestamp is at least `grace` old, or else sets its timer for that moment.
    fn collect_if_older(&mut self, turn: &mut Turn<'_>, store: &mut Store, key: &Key, grace: Span) {
        let tombstones =
            store.get(key).filter(|kept| is_deleted(kept)).into_iter().flat_map(Siblings::versions);
        let Some(deleted) = tombstones.map(|version| version.wall.as_signed_micros()).max() else { return };
        let ends = deleted.saturating_add_unsigned(grace.as_micros());
        match u64::try_from(ends.saturating_sub(turn.now.wall.as_signed_micros())) {
            Ok(left @ 1..) => self.schedule(key, Some(turn.now.mono + Span::from_micros(left))),
            Ok(0) | Err(_) => self.collect(turn, store, key),
        }
    }

    /// Forgets a key.
    fn collect(&mut self, turn: &mut Turn<'_>, store: &mut Store, key: &Key) {
        if let Some(versions) = store.remove(key) {
            turn.out.note(Note::Collected { key: key.clone(), versions });
        }
        self.dead.remove_mut(key);
        self.schedule(key, None);
    }

    /// Begins an attempt. In the second round, repeats the request to drop it to owners that have not answered.
    fn lead(&mut self, turn: &mut Turn<'_>, state: &mut CollectionState<'_>, key: &Key) {
        let failures = self.rounds.get(key).map_or(0, |round| round.failures.saturating_add(1));
        let wait = batch::wait(turn.config.timeout, failures);
        if let Some(round) = self.rounds.get_mut(key).filter(|round| round.dropping) {
            round.failures = failures;
            round.send(turn, key);
            return self.schedule(key, Some(turn.now.mono + wait));
        }
        let Some(entry) = self.dead.get(key).copied() else {
            self.rounds.remove(key);
            return;
        };
        self.attempts += 1;
        let attempt = (u64::from(state.actor.boot) << 32) | u64::from(self.attempts);
        let mut waiting = BTreeSet::new();
        if !turn.config.health.is(Mutant::CollectsUnconfirmed) {
            waiting.extend(state.asked().filter(|member| *member != turn.me));
        }
        let can = !(state.busy)(key) && waiting.iter().all(|member| turn.up(*member));
        let clock = state.store.get(key).map(|kept| kept.clock().clone()).unwrap_or_default();
        let round = Round { attempt, entry, clock, dropping: false, waiting, failures };
        if can {
            turn.out.note(Note::CollectionBegins { key: key.clone() });
            round.send(turn, key);
        }
        self.schedule(key, Some(turn.now.mono + wait));
        self.rounds.insert(key.clone(), round);
        if can {
            self.confirmed(turn, state, key);
        }
    }

    /// Advances to the second round, or finishes it, once no responses are outstanding.
    fn confirmed(&mut self, turn: &mut Turn<'_>, state: &mut CollectionState<'_>, key: &Key) {
        let Some(round) = self.rounds.get(key).filter(|round| round.waiting.is_empty()) else { return };
        let mut round = round.clone();
        if round.dropping {
            self.rounds.remove(key);
            return self.schedule(key, None);
        }
        let remembers = turn.config.clock_limit > 0 && state.remembers_more(key, &round.clock);
        if self.dead.get(key) != Some(&round.entry) || (state.busy)(key) || remembers {
            return;
        }
        state.forget_written(key, &round.clock);
        self.collect(turn, state.store, key);
        let ring = state.place.ring;
        (round.dropping, round.failures) = (true, 0);
        round.waiting = state.asked().filter(|member| *member != turn.me).collect();
        round.send(turn, key);
        let owners = ring.preference(key, state.place.n);
        round.waiting.retain(|member| owners.contains(member));
        if round.waiting.is_empty() {
            self.rounds.remove(key);
            return;
        }
        self.rounds.insert(key.clone(), round);
        self.schedule(key, Some(turn.now.mono + turn.config.timeout));
    }

    /// Handles the leader's request to confirm a tombstone or to drop it.
    pub(super) fn on_collect(
        &mut self,
        turn: &mut Turn<'_>,
        state: &mut CollectionState<'_>,
        from: NodeId,
        asked: Box<Tombstone>,
    ) {
        if asked.drop {
            state.forget_written(&asked.key, &asked.clock);
        } else {
            state.forget_written_values(&asked.key, &asked.clock);
        }
        let kept = state.store.get(&asked.key);
        let exactly =
            kept.is_some_and(|kept| is_deleted(kept) && merkle::entry(&asked.key, kept) == asked.entry);
        let owns = || state.place.ring.owns(turn.me, &asked.key, state.place.n);
        let confirmed = if asked.drop {
            if exactly {
                self.collect(turn, state.store, &asked.key);
            }
            true
        } else {
            let remembers = turn.config.clock_limit > 0 && state.remembers_more(&asked.key, &asked.clock);
            (exactly || (kept.is_none() && !owns())) && !(state.busy)(&asked.key) && !remembers
        };
        turn.out.send(turn.me, from, Message::CollectAck { tombstone: asked, confirmed });
    }

    pub(super) fn on_ack(
        &mut self,
        turn: &mut Turn<'_>,
        state: &mut CollectionState<'_>,
        from: NodeId,
        answer: &Tombstone,
        confirmed: bool,
    ) {
        let key = &answer.key;
        let Some(round) = self.rounds.get_mut(key) else { return };
        if round.attempt != answer.attempt || round.dropping != answer.drop {
            return;
        }
        if confirmed {
            round.waiting.remove(&from);
            self.confirmed(turn, state, key);
        } else {
            // The attempt has failed. The next one asks all nodes again, with a new id.
            round.attempt = 0;
            turn.out.note(Note::CollectionRefused { key: key.clone(), by: from });
        }
    }

    fn schedule(&mut self, key: &Key, at: Option<Time>) {
        if let Some(before) = self.times.get(key).copied() {
            self.due.remove_mut(&(before, key.clone()));
            self.times.remove_mut(key);
        }
        if let Some(at) = at {
            self.times.insert_mut(key.clone(), at);
            self.due.insert_mut((at, key.clone()));
        }
    }
}

impl CollectionState<'_> {
    /// The nodes that may hold something of a key: the members, and nodes that are to join and may have received
    /// writes.
    fn asked(&self) -> impl Iterator<Item = NodeId> + '_ {
        let members = self.place.ring.members();
        let others = self.joining.iter().filter(|node| !members.contains(node));
        members.iter().chain(others).copied()
    }

    /// Discards the writes under `clock` that this node made for other owners, since their tombstone is being collected. They
    /// are no longer needed, and the node's next write of the key must not resurrect them.
    fn forget_written(&mut self, key: &Key, clock: &VersionVector) {
        self.forget(key, clock, |_| true);
    }

    /// Discards the values under `clock` that this node wrote for other owners, since they are deleted either way. Its
    /// tombstones are kept in case the collection fails: its next write of the key covers them, so it must include them.
    fn forget_written_values(&mut self, key: &Key, clock: &VersionVector) {
        self.forget(key, clock, |version| version.content != Content::Tombstone);
    }

    /// Discards this node's writes for other owners that `clock` covers. A write concurrent with the delete is kept.
    fn forget(&mut self, key: &Key, clock: &VersionVector, which: impl Fn(&Version) -> bool) {
        let Some(known) = self.written.get(key) else { return };
        let left = known.without(|version| clock.covers(version.dot) && which(version));
        if left.versions().is_empty() && clock.descends(known.clock()) {
            self.written.remove(key);
        } else if left != *known {
            self.written.replace(key.clone(), left);
        }
        self.written.take_changed();
    }

    /// Whether this node remembers one of its own writes that `clock` does not cover. A truncated clock may have lost the entry
    /// for it. Since that cannot be determined, both the write and the tombstone are kept.
    fn remembers_more(&self, key: &Key, clock: &VersionVector) -> bool {
        self.written.get(key).is_some_and(|known| !clock.descends(known.clock()))
    }
}

impl Round {
    fn send(&self, turn: &mut Turn<'_>, key: &Key) {
        for to in &self.waiting {
            let Self { attempt, entry, dropping: drop, .. } = *self;
            let tombstone = Tombstone { attempt, key: key.clone(), entry, clock: self.clock.clone(), drop };
            turn.out.send(turn.me, *to, Message::Collect { tombstone: Box::new(tombstone) });
        }
    }
}

/// Whether nothing is left of the key but tombstones.
fn is_deleted(kept: &Siblings) -> bool {
    let dead = |version: &Arc<Version>| version.content == Content::Tombstone;
    !kept.versions().is_empty() && kept.versions().iter().all(dead)
}
