//! The causes of a stale read. The checkers find them; see `check/staleness.rs`.

use ringside_core::{NodeId, RequestId};

/// Why a get missed a write. Each `position` is the number of events up to and including the event that it refers to.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Staleness {
    /// Under last-write-wins, the write lost to another one.
    Outranked {
        /// The write that won.
        winner: RequestId,
        /// Why the winner ranks higher than the missed write.
        why: Misorder,
    },
    /// A reply had the write, and merging the replies dropped it.
    Merged,
    /// The write is a delete. A node that replied had collected its tombstone, and the get returned the deleted data.
    Resurrected {
        /// The node that replied.
        node: NodeId,
        /// The position at which the node collected the tombstone.
        position: u64,
    },
    /// A replica acknowledged the write or received it with a range, but its reply to the get did not contain the write.
    NotKept {
        /// The replica that had the write.
        node: NodeId,
        /// How the replica lost the write; `None` if an unsafe versioning rule discarded the write.
        loss: Option<Removal>,
    },
    /// The write used the consistency level `any`, and was acknowledged because a hint was stored, not because a replica had it.
    HintAck {
        /// The node that stored the hint.
        holder: NodeId,
        /// The replica that the hint is for.
        owner: NodeId,
    },
    /// The write used the consistency level `any`, and was acknowledged although the outages of all its replicas were too long for
    /// a hint.
    NoHint,
    /// The quorums of the write and the get had no replica in common, because one of them was a sloppy quorum that counted a
    /// fallback node.
    Fallback {
        /// The request whose quorum counted the fallback: the write or the get.
        request: RequestId,
        /// The fallback node.
        fallback: NodeId,
        /// The replica that the fallback stood in for.
        owner: NodeId,
    },
    /// R + W ≤ N, and the quorums of the write and the get had no replica in common.
    NoOverlap {
        /// The number of replicas.
        n: u32,
        /// How many replies the get waited for.
        r: u32,
        /// How many acks the write waited for.
        w: u32,
    },
    /// The write's quorum counted the ack of a pending owner: a node that was still receiving the key's range.
    PendingOwner {
        /// The pending owner.
        node: NodeId,
    },
    /// N was changed between the write and the get.
    ChangedN {
        /// The value of N when the write was made.
        from: u32,
        /// The new N.
        to: u32,
        /// The position at which N was changed.
        position: u64,
    },
    /// The membership changed, so the get asked other replicas than the write had gone to.
    ChangedMembers {
        /// The membership epoch that the change began.
        epoch: u32,
        /// The position at which the first node applied the change.
        position: u64,
    },
}

/// How a replica lost a write that it had acknowledged.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Removal {
    /// The replica's disk was wiped at this position.
    Wiped(u64),
    /// The replica restarted from an old snapshot, or crashed before it had synced, at this position.
    Reverted(u64),
    /// The replica collected a tombstone of the key at this position.
    Collected(u64),
    /// The replica dropped the key at this position, because it no longer owned the key.
    Dropped(u64),
}

/// Why, under last-write-wins, a write won over another write that it does not supersede.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Misorder {
    /// The given write, which is either the winner or the loser, got its timestamp from a wrong clock.
    WrongClock(RequestId),
    /// The winner got its timestamp after it had timed out.
    LateWrite,
    /// The timestamps are equal, and the [`Ties`](ringside_core::version::Ties) decide.
    Tie,
    /// The writes were concurrent, and the winner got the later timestamp.
    Concurrent,
}
