//! The components of the page: a folder for each area, a file for each panel.

mod announcer;
mod app;
mod dialogs;
mod editor;
mod elements;
mod guarantees;
mod header;
mod inspector;
mod keyboard;
mod layout;
mod lessons;
mod opening;
mod playground;
mod scrolling;
mod stage;
mod transport;
mod widgets;
mod workbench;

pub(crate) use app::App;

/// The button actions that are also bound to keyboard shortcuts, re-exported for `keys.rs`.
pub(crate) mod shortcuts {
    pub(crate) use crate::components::stage::close_up::leave as leave_close_up;
    pub(crate) use crate::components::workbench::node_actions::crash_or_restart;
    pub(crate) use crate::components::workbench::partition::begin as partition;
    pub(crate) use crate::components::workbench::request::ask_by_key;
}
