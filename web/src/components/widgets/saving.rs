//! Downloading a text as a file.

use wasm_bindgen::JsCast;
use web_sys::HtmlAnchorElement;

/// Has the browser save a text of this type under this name.
pub(crate) fn save(text: &str, kind: &str, name: &str) {
    let encoded = String::from(js_sys::encode_uri_component(text));
    save_data(&format!("data:{kind};charset=utf-8,{encoded}"), name);
}

/// Has the browser save what a `data:` URL holds.
pub(crate) fn save_data(address: &str, name: &str) {
    let Some(document) = web_sys::window().and_then(|window| window.document()) else { return };
    let link = document.create_element("a").ok().and_then(|link| link.dyn_into::<HtmlAnchorElement>().ok());
    let Some(link) = link else { return };
    link.set_href(address);
    link.set_download(name);
    link.click();
}
