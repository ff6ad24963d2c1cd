//! The header and its menu.

pub(super) mod bar;
pub(super) mod digest;
pub(super) mod lecture;
pub(super) mod menu;
pub(super) mod open_file;
