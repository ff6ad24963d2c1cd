//! Buttons that choose the one panel below the ring of a small window. A wide page shows all panels, without these
//! buttons.

use crate::components::scrolling::scroll_into_view;
use crate::hooks::use_page;
use crate::paint::after_layout;
use crate::state::{Panel, UiAction};
use yew::prelude::*;

#[function_component]
pub(crate) fn Panels() -> Html {
    let page = use_page();
    let list = use_node_ref();
    let taught = page.session().lesson().is_some();
    let shown = Panel::shown(page.ui.panel, taught);
    let button = |panel: Panel| {
        let onclick = {
            let page = page.clone();
            let list = list.clone();
            Callback::from(move |_: MouseEvent| {
                page.dispatch(UiAction::Panel(panel));
                // The panel begins below these buttons, which may be at the window's lower edge.
                let list = list.clone();
                after_layout(move || scroll_into_view(&list));
            })
        };
        let pressed = (panel == shown).to_string();
        html! { <button key={panel.name()} type="button" aria-pressed={pressed} {onclick}>{ panel.name() }</button> }
    };
    let panels = Panel::ALL.into_iter().filter(|panel| taught || *panel != Panel::Lesson);
    html! {
        <nav class="panels" aria-label="Panels" ref={&list}>{ for panels.map(button) }</nav>
    }
}
