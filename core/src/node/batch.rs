//! Sends batches of keys until they are acknowledged, with exponential backoff. Used by hinted handoff and range transfers.
//! Tombstone collection uses only the backoff.
//!
//! Invariant: a batch number always identifies the same content, even across restarts, because it includes the sender's boot
//! number. So a late acknowledgement applies only to the content of its own batch.

use super::Turn;
use crate::id::{Actor, Key, NodeId};
use crate::time::{Span, Time};
use crate::version::Siblings;
use alloc::collections::BTreeMap;
use alloc::vec::Vec;

/// The maximum number of keys in a batch.
pub const MAX_BATCH: usize = 64;
/// No more keys are added to a batch once its values reach this many bytes.
const BATCH_BYTES: usize = 65_536;
/// The maximum backoff between attempts, as a multiple of [`Config::timeout`](crate::Config::timeout).
pub const LONGEST_WAIT: u64 = 32;

/// The batches in flight, at most one per receiver.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(super) struct Deliveries {
    to: BTreeMap<NodeId, Delivery>,
    batches: u32,
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
struct Delivery {
    /// The batch that is not acknowledged yet: its number and its content.
    in_flight: Option<(u64, Vec<(Key, Siblings)>)>,
    /// When the next attempt is made; `None` while the receiver is believed down.
    next: Option<Time>,
    failures: u32,
}

/// A batch to send now.
pub(super) struct Attempt {
    pub(super) batch: u64,
    pub(super) keys: Vec<(Key, Siblings)>,
    /// How many attempts have failed before this one.
    pub(super) failures: u32,
}

impl Deliveries {
    /// When the next attempt to reach a node is due. The first attempt is due immediately.
    pub(super) fn due(&self, to: NodeId) -> Option<Time> {
        self.to.get(&to).map_or(Some(Time::ZERO), |delivery| delivery.next)
    }

    pub(super) fn is_empty(&self) -> bool {
        self.to.is_empty()
    }

    /// The time of the earliest scheduled attempt.
    pub(super) fn next_due(&self) -> Option<Time> {
        self.to.values().filter_map(|delivery| delivery.next).min()
    }

    /// Forgets the nodes for which nothing is left.
    pub(super) fn retain(&mut self, wanted: impl Fn(NodeId) -> bool) {
        self.to.retain(|to, _| wanted(*to));
    }

    /// Forgets the batch in flight to a node if it contains this key, so that a later acknowledgement is ignored.
    pub(super) fn forget(&mut self, to: NodeId, key: &Key) {
        if let Some(delivery) = self.to.get_mut(&to) {
            delivery.in_flight.take_if(|(_, sent)| sent.iter().any(|(of, _)| of == key));
        }
    }

    /// The next batch of `keys` for a node, if the node is believed up and an attempt is due.
    pub(super) fn attempt<'a>(
        &mut self,
        turn: &Turn<'_>,
        sender: Actor,
        to: NodeId,
        keys: impl Iterator<Item = (&'a Key, &'a Siblings)>,
    ) -> Option<Attempt> {
        let delivery = self.to.entry(to).or_default();
        if !turn.up(to) {
            // The batch in flight may still be acknowledged.
            (delivery.next, delivery.failures) = (None, 0);
            return None;
        }
        if delivery.next.is_some_and(|at| at > turn.now.mono) {
            return None;
        }
        // The last attempt has failed if its time has passed and its batch is still not acknowledged.
        let failed = delivery.next.is_some() && delivery.in_flight.is_some();
        delivery.failures = delivery.failures.saturating_add(u32::from(failed));
        let keys = of(keys);
        // A batch that is sent again unchanged keeps its number, so that a late acknowledgement still counts.
        let batch = match &delivery.in_flight {
            Some((batch, before)) if *before == keys => *batch,
            Some(_) | None => {
                self.batches += 1;
                (u64::from(sender.boot) << 32) | u64::from(self.batches)
            }
        };
        delivery.next = Some(turn.now.mono + wait(turn.config.timeout, delivery.failures));
        delivery.in_flight = Some((batch, keys.clone()));
        Some(Attempt { batch, keys, failures: delivery.failures })
    }

    /// Handles an acknowledgement and returns the batch's content; `None` if that batch is not in flight. The next batch is due
    /// immediately if the node accepted `all` of this one, otherwise after a backoff.
    pub(super) fn acknowledged(
        &mut self,
        turn: &Turn<'_>,
        from: NodeId,
        batch: u64,
        all: bool,
    ) -> Option<Vec<(Key, Siblings)>> {
        let delivery = self.to.get_mut(&from)?;
        let (_, sent) = delivery.in_flight.take_if(|(sent, _)| *sent == batch)?;
        if all {
            (delivery.next, delivery.failures) = (None, 0);
        } else {
            delivery.failures = delivery.failures.saturating_add(1);
            delivery.next = Some(turn.now.mono + wait(turn.config.timeout, delivery.failures));
        }
        Some(sent)
    }
}

/// The longest prefix of `keys` that fits into one batch.
pub(super) fn of<'a>(keys: impl Iterator<Item = (&'a Key, &'a Siblings)>) -> Vec<(Key, Siblings)> {
    let mut bytes = 0;
    let fits = |(_, versions): &(&Key, &Siblings)| {
        let before = bytes;
        bytes += value_bytes(versions);
        before < BATCH_BYTES
    };
    keys.take(MAX_BATCH).take_while(fits).map(|(key, versions)| (key.clone(), versions.clone())).collect()
}

/// The total size of the values, in bytes.
pub(super) fn value_bytes(versions: &Siblings) -> usize {
    versions.versions().iter().map(|version| version.content.bytes()).sum()
}

/// The backoff after `failures` failures: one timeout, doubled per failure, up to `LONGEST_WAIT` timeouts.
pub(super) fn wait(timeout: Span, failures: u32) -> Span {
    timeout.times(1_u64.checked_shl(failures).unwrap_or(LONGEST_WAIT).min(LONGEST_WAIT))
}
