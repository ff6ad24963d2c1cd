//! What happened in a run: its trace, and the state of the world at one moment. The world writes these, and all later layers read
//! them.

pub mod causality;
pub mod faults;
pub mod hints;
pub(crate) mod links;
pub(crate) mod peers;
pub(crate) mod prospect;
pub mod snapshot;
pub(crate) mod staleness;
pub mod trace;
pub mod wire;
