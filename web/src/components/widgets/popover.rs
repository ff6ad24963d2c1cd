//! A title that opens a card. Escape, or a press anywhere else, closes it.

use gloo_events::EventListener;
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement, Node};
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub(crate) struct PopoverProps {
    pub(crate) class: &'static str,
    pub(crate) title: AttrValue,
    /// Whether pressing a button inside the popover closes the popover, so that the button's effect can be seen.
    /// Buttons in a nested popover do not close it.
    #[prop_or_default]
    pub(crate) closes_on_press: bool,
    pub(crate) children: Html,
}

#[function_component]
pub(crate) fn Popover(props: &PopoverProps) -> Html {
    let details = use_node_ref();
    {
        let details = details.clone();
        use_effect_with((), move |()| {
            // A finger that lands may be about to scroll. If it does, it ends without a `pointerup`.
            let close_outside = move |event: &Event| {
                let is_finger =
                    event.dyn_ref::<PointerEvent>().is_some_and(|it| it.pointer_type() == "touch");
                let is_press = event.type_() == if is_finger { "pointerup" } else { "pointerdown" };
                let target = event.target().and_then(|target| target.dyn_into::<Node>().ok());
                if is_press && details.get().is_some_and(|details| !details.contains(target.as_ref())) {
                    close(&details);
                }
            };
            let listening = web_sys::window().map(|window| {
                ["pointerdown", "pointerup"]
                    .map(|kind| EventListener::new(&window, kind, close_outside.clone()))
            });
            move || drop(listening)
        });
    }
    let onkeydown = {
        let details = details.clone();
        Callback::from(move |event: KeyboardEvent| {
            if event.key() == "Escape" && close(&details) {
                event.stop_propagation();
            }
        })
    };
    let onclick = props.closes_on_press.then(|| {
        let details = details.clone();
        Callback::from(move |event: MouseEvent| {
            let button = event.target_dyn_into::<Element>().filter(|pressed| pressed.tag_name() == "BUTTON");
            if button.is_some_and(|button| button.closest(".popover") == Ok(details.cast())) {
                close(&details);
            }
        })
    });
    html! {
        <details ref={details} class={classes!("popover", props.class)} {onkeydown} {onclick}>
            <summary>{ &props.title }</summary>
            <div class="card">{ props.children.clone() }</div>
        </details>
    }
}

/// Closes the popover and focuses its title. Returns whether it was open.
fn close(details: &NodeRef) -> bool {
    let Some(details) = details.cast::<Element>().filter(|details| details.has_attribute("open")) else {
        return false;
    };
    // Neither call fails on an element of the page.
    let _ = details.first_element_child().map(|title| title.unchecked_into::<HtmlElement>().focus());
    let _ = details.remove_attribute("open");
    true
}
