//! Dots: unique ids of writes.

use crate::id::Actor;

/// The unique id of a write: the actor that coordinated it, and that actor's write counter. Counters start at 1, run across all
/// keys and are never reset, except under [`Counters::PerKey`](crate::Counters::PerKey).
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct Dot {
    /// The actor that minted (issued) it.
    pub actor: Actor,
    /// How many dots the actor had minted by then, this one included.
    pub counter: u64,
}
