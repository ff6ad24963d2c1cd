//! The stage: the current view, its caption, and what can be pressed on it.

mod actions;
mod availability;
pub(super) mod bar;
mod charts;
pub(super) mod close_up;
mod column;
pub(super) mod datacenters;
mod gestures;
mod handles;
mod holdings;
mod knobs;
pub(super) mod legend;
pub(super) mod narration;
mod node_menu;
pub(super) mod nodes;
mod offers;
mod placing;
pub(super) mod pointer;
pub(super) mod request_path;
pub(super) mod tabs;
pub(super) mod views;
pub(super) mod why;
