//! Playback controls: buttons, the timeline and branches.

pub(super) mod bar;
pub(super) mod branches;
mod chapters;
pub(super) mod timeline;
