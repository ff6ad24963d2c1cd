//! Questions about many runs: which properties can be violated, how stale reads are, and which failures a cluster survives.

pub mod availability;
pub mod explore;
pub mod predict;
