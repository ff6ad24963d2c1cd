//! Opens a visitor's scenario file, or the output of `nodetool status`, in place of the current scenario.

use crate::components::dialogs::paste;
use crate::components::opening;
use crate::hooks::Page;
use crate::judges;
use ringside_player::Intent;
use ringside_sim::Scenario;
use ringside_sim::import::Import;
use wasm_bindgen::JsCast;
use wasm_bindgen_futures::JsFuture;
use web_sys::{File, HtmlInputElement};
use yew::platform::spawn_local;
use yew::prelude::*;

const INPUT: &str = "file-to-open";

/// The Open file button. It clicks the [`file_input`].
pub(crate) fn open_file(class: Option<&'static str>) -> Html {
    let open = |_: MouseEvent| {
        let input = web_sys::window().and_then(|window| window.document()?.get_element_by_id(INPUT));
        if let Some(input) = input.and_then(|input| input.dyn_into::<HtmlInputElement>().ok()) {
            input.click();
        }
    };
    html! { <button type="button" {class} onclick={open}>{ "Open file" }</button> }
}

/// The hidden input. It stays on the page while the menu with its button closes.
pub(crate) fn file_input(page: &Page) -> Html {
    let chosen = {
        let page = page.clone();
        Callback::from(move |event: Event| {
            let input: HtmlInputElement = event.target_unchecked_into();
            let Some(file) = input.files().and_then(|files| files.get(0)) else { return };
            let page = page.clone();
            spawn_local(async move {
                read(page, file).await;
                // Clear the input, so that the same file can be chosen again after it is fixed.
                input.set_value("");
            });
        })
    };
    html! {
        <input id={INPUT} type="file" accept=".toml,.txt,.log,.out,text/plain" class="off" tabindex="-1" aria-hidden="true"
            onchange={chosen}/>
    }
}

/// Opens a file, or says what is wrong with it and leaves the run as it is.
pub(crate) async fn read(page: Page, file: File) {
    page.say(format!("Reading {} …", file.name()));
    let opened = match JsFuture::from(file.array_buffer()).await {
        Ok(buffer) => open(&page, &js_sys::Uint8Array::new(&buffer)).await,
        Err(_) => Err("it could not be read".to_owned()),
    };
    if let Err(why) = opened {
        page.send(Intent::Warn(format!("{} was not opened: {why}", file.name())));
    }
}

async fn open(page: &Page, file: &js_sys::Uint8Array) -> Result<(), String> {
    // One byte over the limit is enough to have a file refused.
    let bytes = file.subarray(0, Scenario::MAX_BYTES as u32 + 1).to_vec();
    let is_status = Import::recognises(&bytes);
    let scenario = if is_status {
        Import::read(&bytes, None).map_err(|error| error.to_string())?.file
    } else {
        judges::read(file).await?
    };
    // The run that is left is kept, and would still say "Reading" when the visitor returns to it.
    page.say("");
    if is_status {
        paste::open(page, scenario);
    } else {
        opening::open_file(page, scenario);
    }
    Ok(())
}
