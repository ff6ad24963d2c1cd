//! Why a node ignores a message or rejects an admin action.

/// Why a message was ignored.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Ignored {
    /// The request is over, or was never coordinated here.
    NoSuchRequest,
    /// The sender was not asked, or has already answered.
    NotAwaited,
    /// A forwarded request is never forwarded again.
    ForwardedTwice,
    /// The same request is already in flight here.
    UnderWay,
    /// This put or delete was already coordinated here. Repeating it would resurrect a value that has since been overwritten.
    /// The same of a get that has sent a blocking repair: its ack could count for another repair.
    TakenBefore,
    /// The batch of hints is not in flight: it was acknowledged, or replaced by another one, or this node has restarted.
    NoSuchBatch,
    /// Its clock covers writes that this node has not made yet, so it is invalid.
    ClaimsFutureWrites,
    /// It concerns a key that this node and the sender do not both own.
    NotAnOwner,
    /// The responder is becoming an owner of the key, but does not have all the data yet.
    NotReady,
    /// The responder no longer owns the key.
    Moved,
    /// It refers to a different membership plan than this node's.
    AnotherPlan,
}

/// Why an admin action was rejected.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Unwilling {
    /// The node cannot join, because it is already a member.
    IsMember,
    /// The node cannot leave, because it is not a member.
    IsNoMember,
    /// The node cannot leave, because it is the last member.
    IsLast,
    /// There is no request that this node could abort.
    NothingUnderWay,
    /// The node cannot leave, because it is down and cannot hand over its data. Replace or remove it instead.
    IsDown,
    /// The node cannot be replaced or removed, because it is up. Let it leave instead.
    IsUp,
    /// The node cannot be replaced or removed, because it is not a member.
    DeadIsNoMember,
    /// The node cannot be removed, because no other member is up to accept the command.
    NobodyHears,
}
