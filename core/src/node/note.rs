//! Notes: structured events that report what a node did, for logs, visualisation and checkers. The protocol never reads them.

mod refusal;

pub use refusal::{Ignored, Unwilling};

use super::anti_entropy::ExchangeId;
use super::membership::Want;
use super::message::Kind;
use super::outbox::Outcome;
use super::plan::{Change, Move};
use crate::id::{Key, NodeId, RequestId};
use crate::time::Span;
use crate::version::{Dot, Siblings};
use alloc::vec::Vec;

/// An event that a node reports to observers. Hosts can ignore notes. A note does not include the node or the time, since the
/// host knows both.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Note {
    /// This node starts coordinating a request. The note is repeated if a new owner takes the place of one that has declined.
    Coordinates {
        /// The request.
        request: RequestId,
        /// The key.
        key: Key,
        /// The preference list of the key, in order.
        preference: Vec<NodeId>,
        /// The number of responses required.
        need: u32,
    },
    /// This node cannot coordinate the request, and forwards it.
    Forwards {
        /// The request.
        request: RequestId,
        /// The node that will coordinate it: the first live replica, or else a fallback.
        to: NodeId,
    },
    /// A dot was minted for a put or delete.
    Minted {
        /// The put or delete.
        request: RequestId,
        /// The key.
        key: Key,
        /// The new dot.
        dot: Dot,
    },
    /// A write was made, or versions were merged, in the local store.
    Stored {
        /// The request it happened for.
        request: RequestId,
        /// The key.
        key: Key,
        /// Whether the store changed. Under last-write-wins, a write with an older timestamp changes nothing.
        changed: bool,
    },
    /// A response counted towards R or W. The coordinator's own store counts as one.
    Counted {
        /// The request.
        request: RequestId,
        /// The node that answered.
        from: NodeId,
        /// Counted so far, this one included.
        have: u32,
        /// The number of responses required.
        need: u32,
    },
    /// The coordinator responded to the client.
    Answered {
        /// The request.
        request: RequestId,
        /// The result.
        outcome: Outcome,
    },
    /// A response arrived after the consistency level was met. It still shows what its sender holds.
    CountedLate {
        /// The request.
        request: RequestId,
        /// The node that answered.
        from: NodeId,
    },
    /// Read repair: a stale replica is sent the merged versions.
    Repairs {
        /// The get.
        request: RequestId,
        /// The key.
        key: Key,
        /// The stale replica.
        to: NodeId,
        /// Whether the client waits for it.
        blocking: bool,
    },
    /// A repair was acknowledged.
    Repaired {
        /// The get.
        request: RequestId,
        /// The replica that now holds the merge.
        from: NodeId,
    },
    /// A fallback is asked in the place of an owner of the key.
    StandsIn {
        /// The request.
        request: RequestId,
        /// The fallback.
        fallback: NodeId,
        /// The owner that it stands in for.
        owner: NodeId,
        /// Whether the owner is believed up and not avoided. If so, it has been silent for half the timeout.
        believed_up: bool,
        /// Whether the fallback's answer counts.
        counts: bool,
    },
    /// A response did not count: its slot has already counted, it came from a fallback under a strict quorum, or the level
    /// needs no more from its datacenter. It still shows what its sender holds.
    NotCounted {
        /// The request.
        request: RequestId,
        /// The node that answered.
        from: NodeId,
        /// The owner of the slot.
        owner: NodeId,
    },
    /// A pending owner acknowledged a write. This does not count towards W.
    ExtraAck {
        /// The request.
        request: RequestId,
        /// The node that answered.
        from: NodeId,
    },
    /// This node stored a hint.
    HintStored {
        /// The put or delete it belongs to; `None` if it replaces a hint for an owner that no longer owns the key.
        request: Option<RequestId>,
        /// The owner that it is kept for.
        owner: NodeId,
        /// The key.
        key: Key,
        /// Whether it merged with an earlier hint for the same owner and key, and supersedes that one.
        superseded: bool,
    },
    /// This node sends hints to their owner.
    HintsSent {
        /// The owner.
        owner: NodeId,
        /// The number of hints.
        hints: u32,
        /// How many attempts in a row have failed.
        failures: u32,
    },
    /// The owner has acknowledged a hint, and it is deleted here.
    HintDelivered {
        /// Its owner.
        owner: NodeId,
        /// The key.
        key: Key,
    },
    /// A hint was not delivered within its [lifetime](crate::Config::hint_lifetime), and was deleted.
    HintExpired {
        /// Its owner.
        owner: NodeId,
        /// The key.
        key: Key,
    },
    /// The owner of a hint has left the ring: hints for the present owners supersede it.
    HintPassedOn {
        /// The former owner.
        owner: NodeId,
        /// The key.
        key: Key,
    },
    /// A hint was lost with its disk. Emitted by the simulator, since no node can know this.
    HintLost {
        /// Its owner.
        owner: NodeId,
        /// The key.
        key: Key,
    },
    /// A hint reappeared when an old snapshot of a disk was restored. Emitted by the simulator, since no node can know this.
    HintReturned {
        /// Its owner.
        owner: NodeId,
        /// The key.
        key: Key,
    },
    /// This node merged a hint that its holder delivered.
    HintMerged {
        /// The holder.
        from: NodeId,
        /// The key.
        key: Key,
        /// Whether the merge changed anything.
        changed: bool,
    },
    /// The coordinator stops collecting answers.
    Finished {
        /// The request.
        request: RequestId,
        /// The owners of slots without an answer that counted, in ring order. A get under
        /// [`ReadFanout::Needed`](crate::ReadFanout::Needed) leaves out those that it did not ask.
        silent: Vec<NodeId>,
    },
    /// Gossip brought new information.
    Learned {
        /// The members whose heartbeat advanced, or that have restarted.
        advanced: Vec<NodeId>,
        /// The members with a newer entry.
        members: Vec<NodeId>,
    },
    /// The failure detector marked a member down.
    Suspects {
        /// The member.
        member: NodeId,
        /// How long it has been silent.
        elapsed: Span,
        /// The silence after which it is suspected.
        limit: Span,
    },
    /// The failure detector marked a member up again.
    Trusts {
        /// The member.
        member: NodeId,
        /// How long it was silent.
        elapsed: Span,
        /// The silence after which it was suspected.
        limit: Span,
        /// Whether it has restarted.
        restarted: bool,
    },
    /// This node starts an anti-entropy exchange with a peer.
    ExchangeBegins {
        /// The exchange.
        exchange: ExchangeId,
        /// The peer.
        with: NodeId,
    },
    /// Hashes of a peer's tree were compared with this node's own.
    HashesCompared {
        /// The exchange.
        exchange: ExchangeId,
        /// The peer.
        with: NodeId,
        /// Their level: 0 for the root, the [depth](crate::merkle::Shape::depth) of the tree for its leaves.
        level: u32,
        /// How many were equal.
        equal: u32,
        /// How many differed.
        different: u32,
    },
    /// A request to this member timed out with no message from it. Requests now go to other nodes instead.
    Avoids {
        /// The member.
        member: NodeId,
        /// How long it has been silent.
        elapsed: Span,
    },
    /// A message arrived from an avoided member, so it receives requests again.
    HeardAgain {
        /// The member.
        member: NodeId,
        /// How long it was silent.
        elapsed: Span,
    },
    /// The keys in buckets that differ were compared, by their logical versions.
    KeysCompared {
        /// The exchange.
        exchange: ExchangeId,
        /// The peer.
        with: NodeId,
        /// How many are equal on both nodes.
        equal: u32,
        /// How many differ or exist on only one node.
        different: u32,
    },
    /// Versions of keys that differ are sent to the peer.
    KeysSent {
        /// The exchange.
        exchange: ExchangeId,
        /// The peer.
        to: NodeId,
        /// The keys.
        keys: Vec<Key>,
    },
    /// Versions that a peer sent in an exchange were merged into the local store.
    Synchronised {
        /// The exchange.
        exchange: ExchangeId,
        /// The peer.
        from: NodeId,
        /// The key.
        key: Key,
        /// Whether the merge changed anything.
        changed: bool,
    },
    /// An anti-entropy exchange ended at this node. A large exchange is split, and ends once for each part.
    ExchangeEnded {
        /// The exchange.
        exchange: ExchangeId,
        /// The peer.
        with: NodeId,
        /// Whether the last comparison found no differences.
        alike: bool,
    },
    /// The first owner of a deleted key asks all members to confirm that its tombstone can be collected.
    CollectionBegins {
        /// The key.
        key: Key,
    },
    /// A member refused the collection of a tombstone. It will be retried later.
    CollectionRefused {
        /// The key.
        key: Key,
        /// The member that refused.
        by: NodeId,
    },
    /// A tombstone was collected: this node has forgotten the key and that it was deleted.
    Collected {
        /// The key.
        key: Key,
        /// The versions that were removed.
        versions: Siblings,
    },
    /// An operator made or withdrew a membership request for this node.
    Wished {
        /// The request; `None` if it was withdrawn.
        want: Option<Want>,
    },
    /// An admin action was rejected.
    Refused {
        /// Why.
        why: Unwilling,
    },
    /// The claimant starts a membership change.
    ChangeBegun {
        /// The epoch that it leads to.
        epoch: u32,
        /// The change.
        change: Change,
        /// The ranges that move, each with its new owner.
        moves: Vec<Move>,
    },
    /// This node learned of a pending membership change through gossip.
    ChangeHeard {
        /// The epoch that it leads to.
        epoch: u32,
        /// The change.
        change: Change,
    },
    /// The pending membership change was aborted.
    ChangeAborted {
        /// The change.
        change: Change,
    },
    /// A membership change took effect: this node now uses the new ring.
    Switched {
        /// The epoch that it leads to.
        epoch: u32,
        /// The change.
        change: Change,
    },
    /// A batch of a range that this node will own has arrived.
    BatchReceived {
        /// The source.
        from: NodeId,
        /// The number of keys in the batch.
        keys: u32,
        /// The total number of keys received from this source.
        so_far: u32,
        /// The number of keys remaining at this source.
        left: u32,
    },
    /// This node has received all its new ranges for the pending change.
    Complete {
        /// The epoch that the change leads to.
        epoch: u32,
    },
    /// This node hands keys over to a current or future owner; see [`Owed`](super::transfer::Owed).
    OwedSent {
        /// The owner.
        to: NodeId,
        /// How many keys.
        keys: u32,
        /// How many attempts in a row have failed.
        failures: u32,
    },
    /// This node merged keys that another node handed over.
    OwedReceived {
        /// The sender.
        from: NodeId,
        /// How many keys.
        keys: u32,
    },
    /// This node deleted keys that it no longer owns.
    RangeDropped {
        /// The epoch that this node follows.
        epoch: u32,
        /// The keys.
        keys: Vec<Key>,
    },
    /// A message was ignored.
    Ignored {
        /// What kind of message.
        kind: Kind,
        /// The sender.
        from: NodeId,
        /// The request it belongs to, if it belongs to one.
        request: Option<RequestId>,
        /// Why.
        why: Ignored,
    },
    /// The coordinator writes no hint for a replica that misses a write, since its outage is longer than the hint window.
    HintWithheld {
        /// The put or delete.
        request: RequestId,
        /// The replica.
        owner: NodeId,
        /// The key.
        key: Key,
    },
}
