//! Facts about a run that both the story and the views need. Nothing here imports from either.

pub(crate) mod exchange;
pub(crate) mod movement;
pub mod progress;
pub(crate) mod race;
pub(crate) mod versions;

use ringside_sim::{Event, Trace};

/// The event that leads to a position.
pub(crate) fn event(trace: &Trace, position: u64) -> Option<&Event> {
    trace.events.get(usize::try_from(position.checked_sub(1)?).ok()?)
}
