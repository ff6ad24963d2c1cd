//! The page's own state: the selection, the open tab, the theme, typed text. Never the simulation.

pub(crate) mod alias;
pub(crate) mod embed;
pub(crate) mod file_name;
pub(crate) mod lesson_link;
mod mode;
pub(crate) mod navigation;
pub(crate) mod offer;
mod panel;
pub(crate) mod progress;
pub(crate) mod route;
pub(crate) mod share;
mod tabs;
mod ui;
pub(crate) mod visit;
mod workload;

pub(crate) use mode::{Depth, Mode, Screen};
pub(crate) use panel::Panel;
pub(crate) use tabs::{ClusterTab, Tab};
pub(crate) use ui::{OpenDialog, SUGGESTED_VALUES, ThemeChoice, Ui, UiAction};
pub(crate) use workload::TypedWorkload;
