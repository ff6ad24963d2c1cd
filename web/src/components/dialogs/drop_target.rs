//! Opens a scenario file that is dropped anywhere on the page, as the Open file button does.

use crate::components::header::open_file::read;
use crate::hooks::{Page, use_page};
use gloo_events::{EventListener, EventListenerOptions};
use gloo_timers::callback::Timeout;
use wasm_bindgen::JsCast;
use web_sys::{DataTransfer, DragEvent};
use yew::platform::spawn_local;
use yew::prelude::*;

/// The milliseconds without a `dragover` event after which a drag counts as over. Browsers disagree about when a file has left the page,
/// but all send `dragover` at least this often.
const GONE: u32 = 600;

/// Shows that a file can be dropped while one is over the page.
#[function_component]
pub(crate) fn DropTarget() -> Html {
    let page = use_page();
    let over = use_state_eq(|| false);
    let gone = use_mut_ref(|| None::<Timeout>);
    {
        let over = over.setter();
        use_effect_with((), move |()| {
            let dragged = Callback::from(move |event: DragEvent| {
                let Some(files) = event.data_transfer().filter(has_files) else { return };
                // By default, the browser would navigate away from the page to show the dropped file.
                event.prevent_default();
                if is_covered() {
                    files.set_drop_effect("none");
                } else if event.type_() == "drop" {
                    gone.replace(None);
                    over.set(false);
                    open(&page, &files);
                } else {
                    over.set(true);
                    let over = over.clone();
                    gone.replace(Some(Timeout::new(GONE, move || over.set(false))));
                }
            });
            let listening = web_sys::window().map(|window| {
                ["dragover", "drop"].map(|name| {
                    let (dragged, options) =
                        (dragged.clone(), EventListenerOptions::enable_prevent_default());
                    EventListener::new_with_options(&window, name, options, move |event| {
                        if let Some(event) = event.dyn_ref::<DragEvent>() {
                            dragged.emit(event.clone());
                        }
                    })
                })
            });
            move || drop(listening)
        });
    }
    html! {
        if *over {
            <div class="drop-target" aria-hidden="true"><p>{ "Drop a scenario file, or the output of nodetool status" }</p></div>
        }
    }
}

fn open(page: &Page, dropped: &DataTransfer) {
    if let Some(file) = dropped.files().and_then(|files| files.get(0)) {
        spawn_local(read(page.clone(), file));
    }
}

/// Whether the drag carries files rather than text from the page.
fn has_files(dragged: &DataTransfer) -> bool {
    dragged.types().includes(&"Files".into(), 0)
}

/// Whether a dialog covers the page, which would hide what a dropped file opens.
fn is_covered() -> bool {
    let document = web_sys::window().and_then(|window| window.document());
    document.and_then(|document| document.query_selector("dialog[open]").ok()?).is_some()
}
