//! The title of a pane in the workbench's right column, which folds the pane away.

use crate::components::layout::{Width, use_width};
use yew::prelude::*;

/// Whether a pane is folded, and its title. In a small window each pane has a tab instead, and is never folded.
#[hook]
pub(crate) fn use_fold(title: &'static str, is_folded_at_first: bool) -> (bool, Html) {
    let folded = use_state_eq(|| is_folded_at_first);
    let width = use_width();
    if width == Width::Narrow {
        return (false, Html::default());
    }
    let is_folded = *folded;
    let button = html! {
        <div class="log-head">
            <button type="button" class="log-fold" aria-expanded={(!is_folded).to_string()}
                onclick={move |_| folded.set(!is_folded)}>{ title }</button>
        </div>
    };
    (is_folded, button)
}
