//! What a player shows before anybody clicks.

use super::Host;
use serde_json::json;

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn for_a_reader_who_saves_data_an_own_scenario_is_drawn_when_it_nears_the_viewport() {
    let host = Host::uncached(&super::scripted(
        r#"<script>Object.defineProperty(navigator, "connection", { value: { saveData: true } })</script>
           <ringside-player scenario="stale-read"></ringside-player><div style="height: 9000px"></div>
           <ringside-player at="3ms" view="versions"><script type="application/toml">
           ringside = 1
           step = [{ at = "1ms", put = { key = "shelf", value = "quince" } }]
           </script></ringside-player>"#,
    ));
    host.wait_ready(1);
    (0..5).for_each(|_| host.page.next_frame());
    assert_eq!(host.wasm(), 0);
    host.value("players[1].scrollIntoView()");
    host.wait_text(1, "board.versions", "quince");
    assert_eq!(host.value("players[1].state()")["at_ms"], 3);
    host.page.assert_no_errors();
}

/// A fence far below the viewport.
const UNSEEN: &str = r#"<div style="height: 9000px"></div><pre><code class="language-ringside">ringside = 1
step = [{ put = { key = "shelf", value = "quince" } }]</code></pre>"#;

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn a_fence_that_was_never_scrolled_to_is_ready_for_print() {
    let host = Host::with_script(UNSEEN);
    host.wait_ready(1);
    host.wait_text(0, "drawing", "quince");
    assert_eq!(host.value("scrollY"), 0);
    host.page.assert_no_errors();
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn a_print_that_comes_too_early_says_so_and_the_next_has_the_figure() {
    let saves =
        "<script>Object.defineProperty(navigator, 'connection', { value: { saveData: true } })</script>";
    let host = Host::with_script(&format!("{saves}{UNSEEN}"));
    host.page.wait_until("the fence is a player", "players.length");
    host.wait_text(0, "words", "Loading");
    host.page.cdp("Emulation.setEmulatedMedia", &json!({ "media": "print" }));
    let note = "getComputedStyle(part(0, 'drawing'), '::after').content";
    assert!(host.value(note).to_string().contains("Print again"));
    assert_eq!(host.value("part(0, 'words').checkVisibility()"), false);
    host.value("dispatchEvent(new Event('beforeprint'))");
    host.wait_text(0, "drawing", "quince");
    assert_eq!(host.value(note), "none");
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn mistakes_appear_in_place_and_in_the_console() {
    let mistakes = [
        ("><script type='application/toml'>\nringside = 1\n[cluster]\nnodse = 5</script", "3:1: unknown key"),
        ("src='missing.toml'", "missing.toml could not be fetched: status 404"),
        ("src='embed.html'", "is a web page"),
        ("scenario='stale-raed'", "there is no built-in scenario"),
        ("view='merkel'", "the views are: ring"),
        ("at='soon'", "at: "),
        ("step='99'", "there is no step 99"),
        ("seed='x'", "is not a whole number"),
        ("controls='all'", "is not one of: transport, full"),
        ("contorls='full'", "did you mean"),
        ("speed='fast'", "a factor from"),
        ("scenario='sandbox' controls='lesson'", "needs a scenario with a [lesson]"),
        ("src='preview.png'", "preview.png:1:1: this line has bytes that are not UTF-8"),
    ];
    let host = Host::with_script(
        &mistakes.map(|(wrong, _)| format!("<ringside-player {wrong}></ringside-player>")).concat(),
    );
    for (of, (_, said)) in mistakes.into_iter().enumerate() {
        host.value(&format!("players[{of}].scrollIntoView()"));
        host.wait_text(of, "problem", said);
        let logged = || host.page.console().iter().any(|entry| entry.message.contains(said));
        host.page.poll(|| logged().then_some(()).ok_or(format!("the console lacks: {said}")));
    }
    host.value("players[4].view = 'ring', players[4].scrollIntoView()");
    host.page.wait_until("a correction is drawn", "part(4, 'live') && !part(4, 'problem').textContent");
}
