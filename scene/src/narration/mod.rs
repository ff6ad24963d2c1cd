//! The run in words: what happened, why, and what can happen next.

pub mod absence;
pub mod explain;
pub mod markdown;
pub mod narrate;
pub mod next;
pub mod sift;
pub mod survival;
pub mod text;
pub mod why;
