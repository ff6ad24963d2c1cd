//! The element beside frameworks, shortcuts and printers.

use super::Host;
use serde_json::json;

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn properties_work_before_and_after_the_element_is_defined() {
    let host = Host::with_script(
        r#"<ringside-player autoplay="false"></ringside-player>
           <script>Object.assign(players[0], { scenario: "siblings", step: "2" })</script>"#,
    );
    host.wait_ready(1);
    assert_eq!(
        host.value("[players[0].scenario, players[0].getAttribute('step')]"),
        json!(["siblings", "2"])
    );
    let second = host.value("players[0].state()")["position"].as_u64();
    host.value("(players[0].step = 1, players[0].step(1))");
    assert!(host.value("players[0].state()")["position"].as_u64() < second);
    host.value("void Object.assign(players[0], { step: undefined, src: 'scenarios/stale-read.toml' })");
    assert_eq!(host.value("players[0].config()")["w"], 1);
    assert_eq!(host.value("heard(0, 'play').length"), 0);
    host.value("players[0].autoplay = true");
    host.page.wait_until("it plays", "heard(0, 'play').length");
    host.page.assert_no_errors();
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn typing_is_not_taken_for_the_hosts_shortcuts() {
    let host = Host::with_script(
        r#"<ringside-player controls="full"></ringside-player>
           <script>addEventListener("keydown", (event) => event.preventDefault())</script>"#,
    );
    host.wait_ready(1);
    host.page.textbox("Value").click();
    host.page.press("oat milk");
    host.page.textbox("Value").wait_value("oat milk");
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn under_dark_reader_a_player_has_its_own_dark_colours() {
    let host = Host::with_script(r#"<ringside-player scenario="stale-read"></ringside-player>"#);
    host.wait_ready(1);
    // What the extension does to a document, and to each shadow root.
    let extension = "const root = players[0].shadowRoot, override = new CSSStyleSheet();
        document.documentElement.style.colorScheme = 'dark';
        override.replaceSync('#__darkreader__adoptedOverride {} .player.dark { background: gray }');
        root.adoptedStyleSheets = [...root.adoptedStyleSheets, override];
        root.prepend(Object.assign(document.createElement('style'), { className: 'darkreader', textContent: 'svg * { fill: gray !important }' }));";
    host.page.execute(extension, &[]);
    host.page.wait_until(
        "ground and ink are the player's",
        "getComputedStyle(part(0, 'player')).backgroundColor === 'rgb(15, 18, 20)'
         && getComputedStyle(part(0, 'fill-ink')).fill === 'rgb(237, 240, 243)'",
    );
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn print_is_light_whole_and_without_controls() {
    let host = Host::with_script(r#"<ringside-player controls="full" theme="dark"></ringside-player>"#);
    host.wait_ready(1);
    host.page.cdp("Emulation.setEmulatedMedia", &json!({ "media": "print" }));
    host.page.wait_until(
        "it is white",
        "getComputedStyle(part(0, 'player')).backgroundColor === 'rgb(255, 255, 255)'",
    );
    let visible = "[...players[0].shadowRoot.querySelectorAll('button, input, a, .live')].filter((one) => one.checkVisibility())";
    assert_eq!(host.value(&format!("{visible}.map((one) => one.localName)")), json!(["svg"]));
    assert_eq!(host.value("getComputedStyle(players[0]).breakInside"), "avoid");
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn the_manuals_call_to_a_frame_is_answered() {
    let example =
        include_str!("../../docs/reference/player.md").rsplit("```").nth(1).expect("the page ends with it");
    let host = Host::open(&example.replace("https://example.org/ringside/", "RINGSIDE/"));
    host.page.wait_until("the answer comes", "unasked.id === 7 && unasked.value === 'op1'");
    host.page.assert_no_errors();
}

const FENCE: &str = "<pre id='größe' class='ringside'>ringside = 2\nstep = [{ put = { key = 'seat', value = 'taken' } }]</pre>";

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn a_link_to_a_fence_leads_to_its_figure() {
    let host = Host::with_script(&format!(
        "<p style='height: 2000px'><a href='#größe'>See</a></p>{FENCE}<p style='height: 2000px'>"
    ));
    host.page.wait_until("there is a player", "players.length");
    let at_the_top = "Math.abs(box(players[0])[1]) < 1";
    for _ in 0..2 {
        host.page.get("link", "See").click();
        host.page.wait_until("it is in view", at_the_top);
    }
    host.page.open_raw(&host.page.url().replace('#', "?from-elsewhere#"));
    host.page.wait_until("it is in view", at_the_top);
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn a_page_that_is_only_dark_gets_a_dark_player() {
    for scheme in
        ["<meta name='color-scheme' content='dark'>", "<style>html { color-scheme: only dark }</style>"]
    {
        let host = Host::with_script(&format!("{scheme}{FENCE}"));
        host.page.wait_until("it is dark", "part(0, 'dark')");
    }
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn in_dark_forced_colours_a_light_picture_keeps_its_ground() {
    let host = Host::with_script(&format!(
        "<script>document.documentElement.dataset.theme = 'light'</script>{FENCE}"
    ));
    host.wait_ready(1);
    let ground = host.value("getComputedStyle(part(0, 'player')).backgroundColor");
    host.page.emulate_media(&[("prefers-color-scheme", "dark"), ("forced-colors", "active")]);
    assert_eq!(host.value("getComputedStyle(part(0, 'drawing')).backgroundColor"), ground);
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn a_touch_on_a_draggable_name_is_no_swipe_for_the_host() {
    let host = Host::with_script(
        "<ringside-player scenario='merkle-repair' view='merkle' tune='keys'></ringside-player>",
    );
    host.page.wait_until("a name can be dragged", "part(0, 'grip .word')");
    host.value("addEventListener('touchmove', (event) => event.preventDefault(), { passive: false })");
    let touch = "new Event('touchmove', { bubbles: true, composed: true, cancelable: true })";
    assert_eq!(host.value(&format!("part(0, 'grip .word').dispatchEvent({touch})")), true);
}
