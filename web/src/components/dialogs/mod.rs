//! Dialogs: sharing, embedding, pictures and help.

pub(super) mod drop_target;
pub(super) mod embed;
pub(super) mod help;
pub(super) mod paste;
mod picture;
pub(super) mod share;

use crate::hooks::Page;
use crate::state::OpenDialog;
use ringside_scene::StageView;
use yew::prelude::*;

/// Renders the open dialog. Dialogs about the run are hidden while a screen, such as the Editor, replaces the run.
pub(super) fn open(page: &Page) -> Html {
    let Some(dialog) = page.ui.dialog else { return Html::default() };
    match dialog {
        OpenDialog::Help => html! { <help::Help/> },
        OpenDialog::Glossary => html! { <help::Glossary/> },
        _ if page.ui.screen.is_some() => Html::default(),
        OpenDialog::Share => html! { <share::Share/> },
        OpenDialog::Embed => html! { <embed::Embed/> },
        OpenDialog::Picture => html! { <picture::SavePicture/> },
        OpenDialog::Paste => html! { <paste::Paste/> },
        // The Datacenters view draws this dialog beside its button.
        OpenDialog::Survival => Html::default(),
    }
}

/// The views that a dialog offers. The worst-case view on the ring has no tab, and is included only while the stage shows it.
fn views(page: &Page) -> impl Iterator<Item = StageView> {
    StageView::ALL.iter().copied().chain(page.shows_what_if().then_some(StageView::WHAT_IF))
}
