//! Dialogs: sharing, embedding, pictures and help.

pub(super) mod drop_target;
pub(super) mod embed;
pub(super) mod help;
pub(super) mod paste;
pub(super) mod picture;
pub(super) mod share;
