//! The legend in the ring's corner. It can stay open while the run plays.

use crate::components::elements::focus;
use crate::hooks::use_page;
use ringside_scene::{Palette, legend, svg};
use yew::prelude::*;

#[function_component]
pub(crate) fn Legend() -> Html {
    let palette = use_page().palette;
    let open = use_state_eq(|| false);
    let entries = use_memo((*open, palette), |(open, palette)| open.then(|| entries(*palette)));
    let onclick = {
        let open = open.clone();
        Callback::from(move |_: MouseEvent| open.set(!*open))
    };
    let onkeydown = {
        let open = open.clone();
        Callback::from(move |event: KeyboardEvent| {
            // The arrows scroll the legend, and must not move the run.
            if *open {
                event.stop_propagation();
                if event.key() == "Escape" {
                    focus(".legend > button");
                    open.set(false);
                }
            }
        })
    };
    html! {
        <div class="legend" {onkeydown}>
            <button type="button" aria-expanded={open.to_string()} {onclick}>{ "Legend" }</button>
            { (*entries).clone().unwrap_or_default() }
        </div>
    }
}

fn entries(palette: Palette) -> Html {
    let entry = |(marks, meaning): legend::Entry| {
        let sign = svg::document(&marks, legend::SIGN, palette, meaning);
        html! { <li><span aria-hidden="true">{ Html::from_html_unchecked(sign.into()) }</span>{ meaning }</li> }
    };
    html! {
        <div class="legend-card" role="group" aria-label="Marks of the ring" tabindex="0">
            { for legend::groups().map(|(heading, all)| html! {
                <><h2>{ heading }</h2><ul>{ for all.into_iter().map(entry) }</ul></>
            }) }
        </div>
    }
}
