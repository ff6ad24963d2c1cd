//! The course: its index, the current step of a lesson with its controls, challenges, and the recap.

pub(super) mod challenge;
pub(super) mod controls;
pub(super) mod index;
pub(super) mod marks;
pub(super) mod recap;
pub(super) mod slide;
pub(super) mod step;
mod store;
mod ways;
