//! Whether a pinch has magnified the page.

use super::listening::Listening;
use wasm_bindgen::prelude::Closure;
use web_sys::VisualViewport;
use yew::prelude::*;

/// The viewport scale above which the page counts as zoomed. It is not 1, since pinching back out can end slightly above 1.
const LEAST_ZOOM: f64 = 1.02;

#[hook]
pub(crate) fn use_zoomed() -> bool {
    let zoomed = use_state_eq(is_zoomed);
    let setter = zoomed.setter();
    use_effect_with((), move |()| {
        let resized = Closure::new(move |_: Event| setter.set(is_zoomed()));
        let listening = viewport().and_then(|viewport| Listening::to(viewport.into(), "resize", resized));
        move || drop(listening)
    });
    *zoomed
}

fn is_zoomed() -> bool {
    viewport().is_some_and(|viewport| viewport.scale() > LEAST_ZOOM)
}

fn viewport() -> Option<VisualViewport> {
    web_sys::window()?.visual_viewport()
}
