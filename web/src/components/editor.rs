//! The container of the Editor. `static/editor/` fills it.

use crate::editor::Mounted;
use crate::hooks::use_page;
use crate::judges;
use crate::state::Depth;
use js_sys::Error;
use wasm_bindgen_futures::future_to_promise;
use web_sys::Element;
use yew::prelude::*;

#[function_component]
pub(crate) fn Editor() -> Html {
    let (page, host) = (use_page(), use_node_ref());
    {
        let host = host.clone();
        use_effect_with((), move |()| {
            // For an untouched playground, the Editor opens an example rather than the steps that preload the store.
            let has_run = !page.session().is_preloaded()
                || !page.session().recording().acts().is_empty()
                || page.session().looks_up();
            let current_run = move || {
                let session = page.session();
                let as_challenge = page.depth() == Depth::Story && session.challenge().is_some();
                let offer = judges::offer(&session, as_challenge);
                future_to_promise(async move {
                    Ok(offer.await.map_err(|why| Error::new(&why))?.file(as_challenge).into())
                })
            };
            let mounted = host.cast::<Element>().map(|host| Mounted::new(&host, current_run, has_run));
            let mounted = mounted.transpose().expect("boot.js has started the page");
            move || drop(mounted)
        });
    }
    html! { <main class="desk" aria-label="Editor" ref={host}></main> }
}
