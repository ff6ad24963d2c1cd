//! Lessons: their index, and the current step with its controls.

pub(super) mod controls;
pub(super) mod index;
pub(super) mod marks;
pub(super) mod step;
mod store;
