//! A player while a browser translates its document.

use super::Host;
use crate::e2e::translation::translate;
use serde_json::json;

/// A fence without a `code` element, as Sphinx writes it.
const FENCE: &str = r#"<pre class="ringside">#:player controls=full at=end
ringside = 1
step = [{ put = { key = "shelf", value = "quince" }, say = "The shelf has quince." }]
</pre>"#;

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn a_translated_player_follows_its_run_and_keeps_its_names() {
    let host = Host::with_script(FENCE);
    host.wait_ready(1);
    translate(&host.page, "replace");
    host.wait_text(0, "words", "THE shelf HAS quince.");
    assert_eq!(host.value("players[0].text.includes('step = ')"), true, "the scenario is not translated");

    // A translator may also take the name of a slider.
    host.value("part(0, 'slider').firstChild.replaceWith(document.createElement('font'))");
    host.value("players[0].set({ n: 2, r: 1, w: 1 })");
    let sliders = "[...part(0, 'quorum').querySelectorAll('input')].map((it) => [it.value, it.nextSibling.textContent])";
    assert_eq!(host.value(sliders), json!([["2", "2"], ["1", "1"], ["1", "1"]]));
    host.wait_text(0, "rule", "≤");
    host.page.assert_no_errors();
}
