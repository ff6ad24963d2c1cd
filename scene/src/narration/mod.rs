//! The run in words: what happened, why, and what can happen next.

pub mod absence;
pub mod explain;
pub(crate) mod label;
pub mod markdown;
pub mod narrate;
pub mod next;
pub(crate) mod shorten;
pub mod sift;
pub mod survival;
pub mod text;
pub mod why;
pub(crate) mod wording;
