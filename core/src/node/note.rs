//! Notes: typed facts about what a node did, for viewers and judges. The protocol never reads them.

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

/// One fact. Its place in the trace tells the node and the time.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Note {
    /// This node takes charge of a request.
    Coordinates {
        /// The request.
        request: RequestId,
        /// The key.
        key: Key,
        /// The preference list of the key, in ring order: position i of the gauge is `preference[i]`.
        preference: Vec<NodeId>,
        /// Answers needed.
        need: u32,
    },
    /// This node is no replica of the key and passes the request on.
    Forwards {
        /// The request.
        request: RequestId,
        /// To the first replica of the key that is up.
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
        /// Whether that changed anything. Under last-write-wins, a write whose time is not the latest does not.
        changed: bool,
    },
    /// An answer was counted; the coordinator's own store counts as one.
    Counted {
        /// The request.
        request: RequestId,
        /// The node that answered.
        from: NodeId,
        /// Counted so far, this one included.
        have: u32,
        /// Needed.
        need: u32,
    },
    /// The client was answered.
    Answered {
        /// The request.
        request: RequestId,
        /// What it was told.
        outcome: Outcome,
    },
    /// An answer came after the client had its own; it still tells what its sender holds.
    CountedLate {
        /// The request.
        request: RequestId,
        /// The node that answered.
        from: NodeId,
    },
    /// A replica lags behind what a get found, and is sent the merge.
    Repairs {
        /// The get.
        request: RequestId,
        /// The key.
        key: Key,
        /// The replica that lags.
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
        /// Whether the owner is believed up. If so, it has been silent for half the time limit.
        believed_up: bool,
        /// Whether the fallback's answer counts.
        counts: bool,
    },
    /// An answer came that does not count: its slot has counted already, it is from a fallback under a strict quorum, or
    /// its data centre does not matter for the level. It still tells what its sender holds.
    NotCounted {
        /// The request.
        request: RequestId,
        /// The node that answered.
        from: NodeId,
        /// The owner of the slot.
        owner: NodeId,
    },
    /// A node that is going to own the key acknowledged a write. The write does not need that acknowledgement.
    ExtraAck {
        /// The request.
        request: RequestId,
        /// The node that answered.
        from: NodeId,
    },
    /// This node keeps a hint.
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
        /// How many.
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
    /// A hint was not delivered within the window, and is gone.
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
    /// A hint was lost with its disk. No node knows; the world does.
    HintLost {
        /// Its owner.
        owner: NodeId,
        /// The key.
        key: Key,
    },
    /// A hint lies on an old disk that was put back. No node knows; the world does.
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
        /// The owners of slots without an answer that counted, in ring order.
        silent: Vec<NodeId>,
    },
    /// Gossip told something new.
    Learned {
        /// The members whose heartbeat advanced, or that have restarted.
        advanced: Vec<NodeId>,
        /// The members that say something new of themselves.
        members: Vec<NodeId>,
    },
    /// Another node is no longer believed up.
    Suspects {
        /// The member.
        member: NodeId,
        /// For how long it has been silent.
        elapsed: Span,
        /// The silence after which it is suspected.
        limit: Span,
    },
    /// A node that was believed down is believed up again.
    Trusts {
        /// The member.
        member: NodeId,
        /// For how long it was silent.
        elapsed: Span,
        /// The silence after which it was suspected.
        limit: Span,
        /// Whether it has restarted.
        restarted: bool,
    },
    /// This node begins to compare with a peer what the two share.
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
        /// How many were not.
        different: u32,
    },
    /// A request went unanswered for the time limit, and nothing else came from this member: others are asked in its place.
    Avoids {
        /// The member.
        member: NodeId,
        /// For how long nothing had come.
        elapsed: Span,
    },
    /// Something came from a member that was avoided: it is asked again.
    HeardAgain {
        /// The member.
        member: NodeId,
        /// For how long nothing had come.
        elapsed: Span,
    },
    /// The keys in buckets that differ were compared, by their logical versions.
    KeysCompared {
        /// The exchange.
        exchange: ExchangeId,
        /// The peer.
        with: NodeId,
        /// How many are alike in both.
        equal: u32,
        /// How many are not, or only one of the two has them.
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
    /// This node has nothing more to say in an exchange. A large one is split, and ends once for each part.
    ExchangeEnded {
        /// The exchange.
        exchange: ExchangeId,
        /// The peer.
        with: NodeId,
        /// Whether everything that was compared last was alike already.
        alike: bool,
    },
    /// The first owner of a deleted key asks all members whether its tombstone may go.
    CollectionBegins {
        /// The key.
        key: Key,
    },
    /// A member does not confirm that a tombstone may go; it will be asked again later.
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
        /// All that was kept of it.
        versions: Siblings,
    },
    /// An operator has set or withdrawn the wish of this node.
    Wished {
        /// The wish; `None` if it was withdrawn.
        want: Option<Want>,
    },
    /// An operator's act makes no sense here.
    Refused {
        /// Why.
        why: Unwilling,
    },
    /// The claimant begins a change of the members.
    ChangeBegun {
        /// The epoch that it leads to.
        epoch: u32,
        /// The change.
        change: Change,
        /// The ranges that move, each with its new owner.
        moves: Vec<Move>,
    },
    /// Gossip tells of a change under way.
    ChangeHeard {
        /// The epoch that it leads to.
        epoch: u32,
        /// The change.
        change: Change,
    },
    /// The change that was under way is given up.
    ChangeAborted {
        /// The change.
        change: Change,
    },
    /// A change has taken effect: from now on this node uses the ring after it.
    Switched {
        /// The epoch that it leads to.
        epoch: u32,
        /// The change.
        change: Change,
    },
    /// Keys of a range that this node is to own have come.
    BatchReceived {
        /// The source.
        from: NodeId,
        /// How many.
        keys: u32,
        /// How many have come from there in all.
        so_far: u32,
        /// How many are still to come from there.
        left: u32,
    },
    /// This node has received everything that it gets by the change under way.
    Complete {
        /// The epoch that the change leads to.
        epoch: u32,
    },
    /// This node sends keys that it owes to a present or future owner.
    OwedSent {
        /// The owner.
        to: NodeId,
        /// How many keys.
        keys: u32,
        /// How many attempts in a row have failed.
        failures: u32,
    },
    /// This node merged keys that another one owed it.
    OwedReceived {
        /// The sender.
        from: NodeId,
        /// How many keys.
        keys: u32,
    },
    /// Keys that this node does not own any more are gone from its disk.
    RangeDropped {
        /// The epoch that this node follows.
        epoch: u32,
        /// The keys.
        keys: Vec<Key>,
    },
    /// Something was received and had no effect.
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
}
