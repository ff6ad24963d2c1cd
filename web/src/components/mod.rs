//! The components of the page: one visible panel per file.

mod about;
mod acts;
mod app;
mod branches;
mod by_hand;
mod client;
mod clipboard;
mod controls;
mod dialog;
mod digest;
mod disclosure;
mod drawing;
mod drop_target;
mod editor;
mod embed;
mod from_the_beginning;
mod header;
mod help;
mod icons;
mod inspector;
mod lecture;
mod legend;
mod lesson;
mod levels;
mod links;
mod log;
mod mechanisms;
mod members;
mod menu;
mod messages;
mod narration;
mod network;
mod next;
mod nodes;
mod open_file;
mod panels;
mod partition;
mod picture;
mod pointer;
mod properties;
mod quorum_table;
mod request;
mod ring;
mod roving;
mod saving;
mod settings;
mod share;
mod sifting;
mod sites;
mod spacetime;
mod staggered;
mod story_or_explore;
mod tabs;
mod timeline;
mod transport;
mod why;
mod workload;

pub(crate) use app::App;

/// Acts that single keys trigger, too.
pub(crate) mod shortcuts {
    pub(crate) use super::acts::crash_or_restart;
    pub(crate) use super::partition::begin as partition;
    pub(crate) use super::request::ask_by_key;
}
