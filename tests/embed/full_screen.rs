//! The button "Full screen" of a player.

use super::Host;
use ringside_tests::browser::keys;
use serde_json::json;

const PLAYER: &str = r#"<div style="width: 500px; overflow: hidden; transform: scale(1)">
    <ringside-player scenario="stale-read" height="400"></ringside-player></div><p id="below">Below</p>"#;
const FILLS: &str = "String(box(part(0, 'player'))) === String([0, 0, innerWidth, innerHeight])";
const IS_BACK: &str =
    "String(box(part(0, 'player')).slice(2)) === '500,400' && part(0, 'enlarge').ariaPressed === 'false'";

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn a_player_fills_the_screen_or_else_its_window_and_the_document_stays_in_place() {
    let without_api = "<script>Object.defineProperty(document, 'fullscreenEnabled', {})</script>";
    for (script, has_api) in [("", true), (without_api, false)] {
        let host = Host::with_script(&format!("{script}{PLAYER}"));
        host.wait_ready(1);
        let below = host.value("below.offsetTop");
        host.page.button("Full screen").click();
        host.page.wait_until("it is large", &format!("{FILLS} && part(0, 'enlarge').ariaPressed === 'true'"));
        assert_eq!(
            host.value("[Boolean(document.fullscreenElement), below.offsetTop]"),
            json!([has_api, below])
        );
        host.page.button("Full screen").click();
        host.page.wait_until("it is back", IS_BACK);
        if !has_api {
            host.page.button("Full screen").click();
            host.page.wait_until("it is large again", FILLS);
            host.page.press(keys::ESCAPE);
            host.page.wait_until("Escape ends it", IS_BACK);
        }
        host.page.assert_no_errors();
    }
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn a_frame_has_the_button_only_if_it_is_allowed_to_fill_the_screen() {
    for (attribute, is_offered) in [("allowfullscreen", true), ("", false)] {
        let host = Host::open(&format!(
            r#"<iframe title="A frame" width="640" height="400" src="RINGSIDE/embed.html#s=stale-read" {attribute}></iframe>"#
        ));
        host.wait_ready(1);
        host.page.enter_frame();
        let shown = "return document.querySelector('ringside-player').shadowRoot.querySelector('.enlarge').checkVisibility()";
        assert_eq!(host.page.execute(shown, &[]), is_offered);
    }
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn an_author_can_rename_the_button() {
    let host = Host::with_script(
        "<pre><code class='language-ringside'>ringside = 1\nwords = { 'Full screen' = 'Vollbild' }</code></pre>",
    );
    host.page.button("Vollbild").wait();
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn the_reader_returns_to_the_same_place_after_the_document_has_scrolled_behind_the_player() {
    let without_api = "<script>Object.defineProperty(document, 'fullscreenEnabled', {})</script>";
    let host = Host::with_script(&format!("{without_api}{PLAYER}<div style='height: 3000px'></div>"));
    host.wait_ready(1);
    host.page.button("Full screen").click();
    host.page.wait_until("it is large", "box(part(0, 'player'))[3] === innerHeight");
    host.value("scrollBy(0, 300)");
    host.page.press(keys::ESCAPE);
    host.page.wait_until("it is where it was", &format!("{IS_BACK} && scrollY === 0"));
}
