//! What the selected node holds, on its card.

use crate::hooks::Page;
use ringside_core::NodeId;
use ringside_scene::{Held, Holdings};
use yew::prelude::*;

pub(super) fn holdings(page: &Page, node: NodeId) -> Html {
    let Some(Holdings { title, listed, more, .. }) = page.with_scene(|scene| scene.holdings(node)) else {
        return Html::default();
    };
    let row = |Held { key, value, note, is_current, .. }| {
        html! {
            <li>
                <code translate="no">{ key }</code>{ " " }
                <small>{ note }</small>{ " " }
                <code class={classes!("value", (!is_current).then_some("superseded"))} translate="no">{ value }</code>
            </li>
        }
    };
    html! {
        <div class="holdings">
            <b>{ title.clone() }</b>
            if !listed.is_empty() {
                <ul aria-label={title} tabindex="0">
                    { for listed.into_iter().map(row) }
                    if more > 0 { <li class="quiet">{ format!("and {more} more") }</li> }
                </ul>
            }
        </div>
    }
}
