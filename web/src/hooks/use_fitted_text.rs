//! Sets a lecture's text smaller until it fits, since an audience cannot scroll.

use super::use_size;
use web_sys::HtmlElement;
use yew::prelude::*;

/// The sizes that are tried, as shares of the usual one. The smallest is the size of the page's text outside a lecture.
const SCALES: [&str; 8] = ["1", "0.94", "0.88", "0.82", "0.76", "0.7", "0.64", "0.58"];

/// Sets the property `--fit` of an element to the largest scale at which its content fits, for as long as that `is_wanted`.
#[hook]
pub(crate) fn use_fitted_text(element: &NodeRef, is_wanted: bool) {
    // A new size renders the component again.
    use_size(element);
    let element = element.clone();
    use_effect(move || {
        let Some(element) = element.cast::<HtmlElement>().filter(|_| is_wanted) else { return };
        for scale in SCALES {
            // A valid property never fails.
            let _ = element.style().set_property("--fit", scale);
            if element.scroll_height() <= element.client_height() {
                break;
            }
        }
    });
}
