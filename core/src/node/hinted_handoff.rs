//! Hinted handoff: delivering hints to their owners (Dynamo §4.6).
//!
//! As soon as a holder believes an owner up, it replays that owner's hints, one batch at a time. It deletes a hint only
//! **after** the owner's acknowledgement, and only if the hint has not changed since it was sent. A batch that is not
//! acknowledged within the request timeout is resent. The wait doubles each time, up to
//! [`LONGEST_WAIT`](super::batch::LONGEST_WAIT) timeouts. [`Hints`](super::hints::Hints) are on disk and survive a crash; the
//! record of batches in flight does not.
//!
//! A hint's [lifetime](Config::hint_lifetime) begins when it was stored or last changed, by the holder's monotonic clock. That
//! clock keeps running while the holder is down, so hints can expire at startup.
//!
//! If the owner has left the ring, the holder replaces the hint with hints for the key's current owners. If it is one of them,
//! it merges the versions into its own store.
//!
//! A hint is held until it is delivered, superseded, expired or lost with its disk. It is superseded by a further write for the
//! same owner and key, or by such a replacement.
//!
//! At most one batch per owner is in flight.

use super::batch::{Attempt, Deliveries};
use super::disk::Disk;
use super::message::{Kind, Message};
use super::note::{Ignored, Note};
use super::{Turn, Wake};
use crate::config::Config;
use crate::id::{Actor, Key, NodeId};
use crate::mutant::Mutant;
use crate::time::Time;
use crate::version::Siblings;
use alloc::vec::Vec;

/// The state of hint replay: the batch in flight to each owner.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct HintedHandoff {
    in_flight: Deliveries,
}

impl HintedHandoff {
    pub(super) fn new() -> Self {
        Self::default()
    }

    /// No replay is due for the `absent` owners.
    pub(super) fn next_wake(&self, disk: &Disk, config: &Config, absent: &[NodeId]) -> Option<(Time, Wake)> {
        if disk.hints.is_empty() {
            return None;
        }
        let due = |owner: NodeId| self.in_flight.due(owner).map(|at| (at, Wake::Handoff(owner)));
        let expiry = disk.hints.next_expiry(config).map(|at| (at, Wake::HintExpiry));
        disk.hints.owners().filter(|owner| !absent.contains(owner)).filter_map(due).chain(expiry).min()
    }

    /// Drops expired hints, passes on those whose owners have left the ring, and sends those whose owners are believed up.
    /// Called at the end of a turn.
    pub(super) fn settle(&mut self, turn: &mut Turn<'_>, disk: &mut Disk, actor: Actor) {
        if disk.hints.is_empty() {
            return self.in_flight.retain(|_| false);
        }
        for (owner, key) in disk.hints.expire(turn.now.mono, turn.config) {
            // The same hint may be stored again; an earlier acknowledgement must not delete it.
            self.in_flight.forget(owner, &key);
            turn.out.note(Note::HintExpired { owner, key });
        }
        reassign_orphaned(turn, disk);
        let owners: Vec<NodeId> =
            disk.hints.owners().filter(|it| !turn.detector.long_outages.contains(it)).collect();
        self.in_flight.retain(|to| owners.contains(&to));
        for owner in owners {
            let hints = disk.hints.of(owner).map(|(key, hint)| (key, &hint.versions));
            let Some(Attempt { batch, keys, failures }) = self.in_flight.attempt(turn, actor, owner, hints)
            else {
                continue;
            };
            let hints = u32::try_from(keys.len()).unwrap_or(u32::MAX);
            turn.out.note(Note::HintsSent { owner, hints, failures });
            if turn.rules().broken(Mutant::DeletesHintsUnacknowledged) {
                for (key, _) in &keys {
                    disk.hints.remove(owner, key);
                    turn.out.note(Note::HintDelivered { owner, key: key.clone() });
                }
            }
            turn.out.send(turn.me, owner, Message::Hint { batch, hints: keys });
        }
    }

    /// The owner has merged a batch: deletes those of its hints that have not changed since.
    pub(super) fn on_hint_ack(
        &mut self,
        turn: &mut Turn<'_>,
        disk: &mut Disk,
        from: NodeId,
        batch: u64,
        refused: &[Key],
    ) {
        let Some(sent) = self.in_flight.acknowledged(turn, from, batch, refused.is_empty()) else {
            let why = Ignored::NoSuchBatch;
            return turn.out.note(Note::Ignored { kind: Kind::HintAck, from, request: None, why });
        };
        for (key, versions) in sent.into_iter().filter(|(key, _)| !refused.contains(key)) {
            if disk.hints.get(from, &key).is_some_and(|hint| hint.versions == versions) {
                disk.hints.delivered(from, &key, turn.now.mono);
                turn.out.note(Note::HintDelivered { owner: from, key });
            }
        }
    }
}

/// The owner's side: merges the hints of a batch and acknowledges it. Returns the keys that changed here.
pub(super) fn on_hint(
    turn: &mut Turn<'_>,
    disk: &mut Disk,
    me: (Actor, u64),
    from: NodeId,
    (batch, hints): (u64, Vec<(Key, Siblings)>),
) -> Vec<Key> {
    let (mut refused, mut given) = (Vec::new(), Vec::new());
    for (key, versions) in hints {
        if versions.claims_future_writes(me) {
            let why = Ignored::ClaimsFutureWrites;
            turn.out.note(Note::Ignored { kind: Kind::Hint, from, request: None, why });
            refused.push(key);
        } else {
            let changed = disk.keys.merge(turn.rules(), &key, &versions);
            if changed {
                given.push(key.clone());
            }
            turn.out.note(Note::HintMerged { from, key, changed });
        }
    }
    turn.out.send(turn.me, from, Message::HintAck { batch, refused });
    given
}

/// Turns hints for a node that has left the ring into hints for the present owners of their keys. If this node is one
/// of them, it merges them itself.
fn reassign_orphaned(turn: &mut Turn<'_>, disk: &mut Disk) {
    let gone = |owner: &NodeId| turn.ring.members().binary_search(owner).is_err();
    let gone: Vec<NodeId> = disk.hints.owners().filter(gone).collect();
    for owner in gone {
        let keys: Vec<Key> = disk.hints.of(owner).map(|(key, _)| key.clone()).collect();
        for key in keys {
            let Some(hint) = disk.hints.remove(owner, &key) else { continue };
            turn.out.note(Note::HintPassedOn { owner, key: key.clone() });
            for to in turn.ring.preference(&key, turn.config.n) {
                if to == turn.me {
                    let changed = disk.keys.merge(turn.rules(), &key, &hint.versions);
                    turn.out.note(Note::HintMerged { from: to, key: key.clone(), changed });
                } else {
                    disk.hints.keep(turn, None, to, &key, &hint.versions);
                }
            }
        }
    }
}
