//! Controls and helpers that several areas of the page share.

pub(super) mod about;
pub(super) mod clipboard;
pub(super) mod controls;
pub(super) mod design;
pub(super) mod dialog;
pub(super) mod disclosure;
pub(super) mod drawing;
pub(super) mod fold;
pub(super) mod icons;
pub(super) mod markdown;
pub(super) mod popover;
pub(super) mod roving;
pub(super) mod saving;
pub(super) mod staggered;
pub(super) mod tabs;
