//! The things in a run that a scenario can refer to: a message, a hint, and the outcome of a request.

use ringside_core::NodeId;

/// The number of a message, in the order of sending, from 0: its place in [`crate::trace::Trace::messages`].
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct MessageId(pub u32);

/// The two nodes of a hint.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Hinted {
    /// The fallback that keeps it.
    pub holder: NodeId,
    /// The replica that it is for.
    pub owner: NodeId,
}

/// The outcome of a client operation.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum OpOutcome {
    /// It did what was asked.
    Ok,
    /// A put or delete certainly stored nothing; a get gave no answer.
    Failed,
    /// A put or delete may have taken effect, or may still do so.
    Unknown,
}

impl OpOutcome {
    /// Every outcome.
    pub(crate) const ALL: [Self; 3] = [Self::Ok, Self::Failed, Self::Unknown];

    /// The word that JSON and the page use.
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Self::Ok => "ok",
            Self::Failed => "failed",
            Self::Unknown => "unknown",
        }
    }
}
