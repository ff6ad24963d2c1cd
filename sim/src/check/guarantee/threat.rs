//! The ways in which a property can break, and the words for them.

/// A way in which a property can break.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Threat {
    /// A put and a get count no replica in common.
    NoOverlap,
    /// A sloppy quorum counts a fallback.
    Fallback,
    /// At the level `any`, a hint acknowledges a put.
    HintAck,
    /// N is not the same for all requests.
    ChangedN,
    /// A get returns a write before enough replicas have it for the next get.
    UnrepairedRead,
    /// Blocking read repair leaves a write on too few replicas for a later get with another level or datacenter.
    NarrowRepair,
    /// A plain version vector covers a concurrent write.
    PlainVectors,
    /// Last-write-wins keeps a single version.
    NoSiblings,
    /// Last-write-wins discards one of two concurrent writes.
    ConcurrentWrites,
    /// `clock_limit` prunes a version vector.
    PrunedVector,
    /// A per-key counter restarts after its key was purged.
    PurgedCounter,
    /// A per-key counter restarts after its entry was pruned.
    PrunedCounter,
    /// A put times out. Its client gets no context, so the next put becomes its sibling.
    TimedOutPut,
    /// A put comes from another client than the key's previous put, or has not seen that put.
    UnseenPut,
    /// A write gets its timestamp after its client has given up.
    LateWrite,
    /// A node that has lost data gets a forwarded write again, and gives it a new dot and timestamp.
    RepeatedWrite,
    /// A write gets its timestamp from a wrong clock.
    WrongClock,
    /// Two nodes give writes of a key the same timestamp.
    EqualTimestamps,
    /// This many nodes lose data, at least one of them by crashing with unsynced writes.
    UnsyncedCrashes(u32),
    /// This many nodes have their disks wiped or restored from a snapshot, are removed or replaced as dead, or have left and
    /// are down.
    LostDisks(u32),
    /// A node loses its membership with its data, and then accepts a write for a key that it no longer owns.
    ForgottenRing,
    /// A hint that counted towards W expires.
    ExpiredHint,
    /// A tombstone is collected.
    CollectedTombstone,
    /// A node joins or leaves, or N rises.
    RingChange,
    /// Anti-entropy is off.
    NoAntiEntropy,
    /// Gossip is off.
    NoGossip,
    /// Two nodes cannot expect to complete enough exchanges in an hour.
    RareExchanges,
    /// A fault leaves too little of the run's final hour for gossip or anti-entropy exchanges.
    LastingFault,
    /// A hint is retried so rarely that it outlasts the final hour.
    StuckHint,
    /// Two gets that ask only the replicas that they need have none in common, so read repair by one does not reach the other.
    DisjointReads,
    /// A leaving replica hands a write to the fallback that also acknowledged it, and that node's disk is then lost.
    MergedCopies,
    /// A client that should stay in its datacenter sends requests for a key through two.
    MovedClient,
    /// At the level `any`, a put is acknowledged without a hint, since the outage of its replicas is longer than the hint window.
    WithheldHint,
    /// A node with a capacity is overloaded, which delays or loses messages although no fault was injected.
    Overload,
}

impl Threat {
    /// The clause that follows "unless", such as `2 disks are lost`.
    #[must_use]
    pub fn condition(self) -> String {
        let fixed = match self {
            Self::LostDisks(disks @ 2..) => return format!("{disks} disks are lost"),
            Self::UnsyncedCrashes(nodes @ 2..) => {
                return format!("{nodes} nodes lose data (a crash loses unsynced writes)");
            }
            Self::LostDisks(_) => "a disk is lost",
            Self::UnsyncedCrashes(_) => "a node crashes with unsynced writes",
            Self::NoOverlap => "the quorums do not overlap",
            Self::Fallback => "a fallback stands in for a slow or failed replica",
            Self::HintAck => "a hint acknowledges a put",
            Self::ChangedN => "N changes",
            Self::UnrepairedRead => "a get answers before its read repair",
            Self::NarrowRepair => "read repair reaches too few replicas",
            Self::DisjointReads => "two gets read no replica in common",
            Self::PlainVectors => "a plain vector covers a concurrent write",
            Self::NoSiblings | Self::ConcurrentWrites => "two writes are concurrent",
            Self::PrunedVector => "a version vector is pruned",
            Self::PurgedCounter | Self::PrunedCounter => "a per-key counter restarts",
            Self::TimedOutPut => "a put times out (the next one becomes its sibling)",
            Self::UnseenPut => "a key has a second writer or a put without context",
            Self::LateWrite => "a write arrives after its timeout",
            Self::RepeatedWrite => "a node loses data and repeats a forwarded write",
            Self::WrongClock => "a clock is wrong",
            Self::EqualTimestamps => "two writes get the same timestamp",
            Self::ForgottenRing => "a node loses data around a ring change",
            Self::MergedCopies => "a leave puts two copies on one disk that is then lost",
            Self::MovedClient => "a client changes its datacenter",
            Self::ExpiredHint => "a hint expires",
            Self::WithheldHint => "an outage outlasts the hint window",
            Self::Overload => "a node is overloaded",
            Self::CollectedTombstone => "a tombstone is collected",
            Self::RingChange => "the ring changes",
            Self::NoAntiEntropy => "a replica misses a write",
            Self::NoGossip => "the members change",
            Self::RareExchanges => "two nodes do not meet",
            Self::LastingFault => "messages keep being lost or delayed",
            Self::StuckHint => "a hint is still waiting for its retry",
        };
        fixed.to_owned()
    }

    /// Why this threat leaves a property without a guarantee, as a clause.
    pub(crate) const fn reason(self) -> &'static str {
        match self {
            Self::NoOverlap => "R + W is not more than N",
            Self::Fallback => "sloppy quorums need not have a replica in common",
            Self::HintAck => "at W = any, a hint can acknowledge a write that no get sees yet",
            Self::ChangedN => "N changed during the run",
            Self::UnrepairedRead => "read repair is not blocking",
            Self::NarrowRepair => {
                "read repair updates only enough replicas for gets at the same level, in the same datacenter"
            }
            Self::DisjointReads => {
                "a get repairs only the replicas that it read, and two gets need not have one in common"
            }
            Self::PlainVectors => "a plain version vector cannot tell siblings apart",
            Self::NoSiblings => "the last write wins, even over writes it had not seen",
            Self::ConcurrentWrites => "last-write-wins discards one of two concurrent writes",
            Self::PrunedVector => "a pruned version vector forgets writes that it had seen",
            Self::PurgedCounter => "a per-key counter restarts once the key is purged",
            Self::PrunedCounter => {
                "a per-key counter restarts once its entry is pruned from the version vector"
            }
            Self::TimedOutPut => "a put can time out, and the next one then becomes its sibling",
            Self::UnseenPut => "several clients write the key",
            Self::LateWrite => {
                "a forwarded write that arrives after its timeout gets a later timestamp than newer writes"
            }
            Self::RepeatedWrite => "a node that has lost data can make an old write a new version",
            Self::WrongClock => "a wrong clock can give an older write the later timestamp",
            Self::EqualTimestamps => "two writes can get the same timestamp",
            Self::UnsyncedCrashes(_) => "a crash loses what is not synced yet",
            Self::LostDisks(_) => "every disk with a copy can be lost",
            Self::ForgottenRing => "a node that has lost its data can follow an outdated ring",
            Self::MergedCopies => {
                "a leaving replica can hand a write to the fallback that has its other copy"
            }
            Self::MovedClient => "a local level covers only the requests of one datacenter",
            Self::ExpiredHint => "hints count towards W, and they expire",
            Self::WithheldHint => "at W = any, a put after the hint window is acknowledged without a hint",
            Self::Overload => "an overloaded node delays and sheds messages",
            Self::CollectedTombstone => "deleted data can come back once its tombstone is collected",
            Self::RingChange => "ranges can move to other replicas",
            Self::NoAntiEntropy => {
                "without anti-entropy, a replica never gets what writes, repairs and hints failed to deliver"
            }
            Self::NoGossip => "without gossip, no other node learns of a membership change",
            Self::RareExchanges => {
                "exchanges are so rare, slow or lossy that two nodes may by chance not meet in an hour"
            }
            Self::LastingFault => "messages can be lost or delayed until the end",
            Self::StuckHint => "hints are retried too rarely to arrive within an hour of the last fault",
        }
    }
}
