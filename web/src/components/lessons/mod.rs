//! The course: its index, the current step of a lesson with its controls, challenges, and the recap.

pub(super) mod bar;
pub(super) mod challenge;
pub(super) mod controls;
pub(super) mod index;
pub(super) mod list;
pub(super) mod marks;
mod offer;
mod onward;
pub(super) mod recap;
pub(super) mod slide;
pub(super) mod step;
mod store;
