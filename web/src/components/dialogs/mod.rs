//! Dialogs: sharing, embedding, pictures and help.

pub(super) mod drop_target;
pub(super) mod embed;
pub(super) mod help;
pub(super) mod paste;
pub(super) mod picture;
pub(super) mod share;

use crate::hooks::Page;
use ringside_scene::StageView;

/// The views that a dialog offers. The worst case on the ring has no tab, and is among them while the stage shows it.
fn views(page: &Page) -> impl Iterator<Item = StageView> {
    StageView::ALL.iter().copied().chain(page.shows_what_if().then_some(StageView::WHAT_IF))
}
