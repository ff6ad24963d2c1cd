//! The container of the Editor. `static/editor/` fills it.

use crate::editor::Mounted;
use crate::hooks::use_page;
use crate::judges;
use crate::state::Depth;
use crate::state::embed::PlayerLine;
use js_sys::Error;
use ringside_scene::StageView;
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
            let has_run = !page.session().is_preloaded() || !page.session().recording().acts().is_empty();
            let current_run = move || {
                let session = page.session();
                let (line, run) = PlayerLine::with_run(
                    &session,
                    page.depth() == Depth::Story && session.challenge().is_some(),
                );
                let text = judges::write(&run);
                let line = PlayerLine {
                    view: session.picked_view().map(StageView::shared).map(StageView::name),
                    ..line
                };
                future_to_promise(async move {
                    let text = text.await.map_err(|why| Error::new(&why))?;
                    Ok(line.above(&text).into())
                })
            };
            let mounted = host.cast::<Element>().map(|host| Mounted::new(&host, current_run, has_run));
            let mounted = mounted.transpose().expect("boot.js has started the page");
            move || drop(mounted)
        });
    }
    html! { <main class="desk" aria-label="Editor" ref={host}></main> }
}
