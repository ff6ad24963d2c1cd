//! The one diagnosis of a stale read. Reports and pictures only put it into words, so they cannot disagree.

mod diagnose;
mod part;
#[cfg(test)]
mod tests;
mod words;

pub(super) use diagnose::{discarded, lost_at, moved, of_acknowledged};
pub(super) use part::Part;
pub(super) use words::{disk_clause, only_datacenter};

use super::history::History;
use super::timestamps::Misorder;
use crate::recording::Recording;
use crate::trace::Op;
use ringside_core::{NodeId, RequestId};
use std::collections::BTreeMap;
use std::sync::{Mutex, PoisonError};

/// Why a get missed a write. Each position is the one after the event in question.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Staleness {
    /// Under last-write-wins, the write lost to another one.
    #[non_exhaustive]
    Outranked {
        /// The write that won.
        winner: RequestId,
        /// Why that one ranks higher.
        why: Misorder,
    },
    /// A reply had the write, and merging the replies dropped it.
    Merged,
    /// The write is a delete. A node that replied had collected its tombstone, and the get returned the deleted data.
    #[non_exhaustive]
    Resurrected {
        /// The node that replied.
        node: NodeId,
        /// When it collected the tombstone.
        position: u64,
    },
    /// A replica acked the write, and replied without it.
    #[non_exhaustive]
    NotKept {
        /// The replica.
        node: NodeId,
        /// What took the write from it; `None` if an unsafe versioning rule did.
        loss: Option<Removal>,
    },
    /// At the level `any`, nothing but a hint acknowledged the write.
    #[non_exhaustive]
    HintAck {
        /// The node that stored the hint.
        holder: NodeId,
        /// The replica that the hint is for.
        owner: NodeId,
    },
    /// No replica counted for both requests, and a fallback counted for one of them.
    #[non_exhaustive]
    Fallback {
        /// The write or the get.
        request: RequestId,
        /// The fallback.
        fallback: NodeId,
        /// The replica that it stood in for.
        owner: NodeId,
    },
    /// The requests waited for so few replicas that they had none in common.
    #[non_exhaustive]
    NoOverlap {
        /// The number of replicas.
        n: u32,
        /// How many replies the get waited for.
        r: u32,
        /// How many acks the write waited for.
        w: u32,
    },
    /// The write counted the ack of a node that was still receiving its range.
    #[non_exhaustive]
    PendingOwner {
        /// That node.
        node: NodeId,
    },
    /// N was changed between the write and the get.
    #[non_exhaustive]
    ChangedN {
        /// The number of replicas of the write.
        from: u32,
        /// The new N.
        to: u32,
        /// When it was set.
        position: u64,
    },
    /// The members changed, and the get asked other replicas than the write.
    #[non_exhaustive]
    ChangedMembers {
        /// The change, as the epoch that it led to.
        epoch: u32,
        /// When the first node applied it.
        position: u64,
    },
}

/// What took a write from a replica that had acked it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Removal {
    /// Its disk was wiped, at this position.
    Wiped(u64),
    /// It restarted from an old snapshot, or crashed before it had synced, at this position.
    Reverted(u64),
    /// It collected a tombstone of the key, at this position.
    Collected(u64),
    /// It dropped the key, which it no longer owned, at this position.
    Dropped(u64),
}

/// The latest diagnoses of a run. One may search all events between its two requests, which is too much for every frame.
#[derive(Debug, Default)]
pub(crate) struct Diagnoses(Box<Mutex<BTreeMap<[RequestId; 2], Option<Staleness>>>>);

impl Diagnoses {
    /// More than a picture shows at once.
    const KEPT: usize = 64;

    fn get(
        &self,
        requests: [RequestId; 2],
        diagnose: impl FnOnce() -> Option<Staleness>,
    ) -> Option<Staleness> {
        // A panic cannot leave the map inconsistent.
        let mut known = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        if known.len() >= Self::KEPT && !known.contains_key(&requests) {
            known.clear();
        }
        *known.entry(requests).or_insert_with(diagnose)
    }
}

impl Clone for Diagnoses {
    /// A copy of a run may go on differently, so it starts without diagnoses.
    fn clone(&self) -> Self {
        Self::default()
    }
}

impl Recording {
    /// Why `get` missed `write`, which had been acknowledged before the get began. `None` if the get has not ended, or the run
    /// shows no cause.
    #[must_use]
    pub fn staleness(&self, write: &Op, get: &Op) -> Option<Staleness> {
        let end = get.end.as_ref()?;
        self.diagnoses().get([write.request, get.request], || {
            let history = History::of_some(self.setup(), self.trace(), end.position, Vec::new());
            let get = Part::of(&history, self.trace().op(get.request)?)?;
            let write = self.trace().op(write.request)?;
            discarded(&history, write, &get).or_else(|| of_acknowledged(&history, write, &get))
        })
    }
}
