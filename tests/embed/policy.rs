//! A document with a strict policy of its own, on the host of the page, and browsers that withhold a feature.

use super::{Host, scripted};
use crate::e2e::export::NOISY_CANVAS;
use ringside_tests::browser::{Browser, Site, dist};

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn a_strict_policy_of_the_document_suffices() {
    let document = "<!doctype html><html lang=\"en\"><head><meta charset=\"utf-8\"><title>A document</title>
        <meta http-equiv=\"Content-Security-Policy\" content=\"default-src 'self'; script-src 'self' 'wasm-unsafe-eval'; require-trusted-types-for 'script'; trusted-types ringside\">
        <link rel=\"icon\" href=\"preview.png\"><script type=\"module\" src=\"ringside.js\"></script></head><body>
        <ringside-player scenario=\"stale-read\"></ringside-player><iframe src=\"embed.html#s=overlap\" width=\"640\" height=\"400\"></iframe>";
    let site = Site::start(&dist(), &[("strict.html", document), ("preview.png", "")]);
    let page = Browser::start();
    page.open_raw(&site.url("strict.html"));
    let button = |name: &str| {
        format!(
            "document.querySelector('ringside-player').shadowRoot?.querySelector('[aria-label=\"{name}\"]')"
        )
    };
    page.wait_until(
        "the figure stands",
        "document.querySelector('ringside-player').shadowRoot?.querySelector('.figure')",
    );
    page.execute(&format!("{}.click()", button("Play")), &[]);
    page.wait_until("it plays", &button("Pause"));
    page.enter_frame();
    let player = "document.querySelector('ringside-player')";
    page.wait_until("the frame's figure stands", &format!("{player}?.shadowRoot?.querySelector('.figure')"));
    page.execute(&format!("{player}.play()"), &[]);
    page.wait_until(
        "the frame plays",
        &format!("{player}.shadowRoot.querySelector('[aria-label=\"Pause\"]')"),
    );
    page.assert_no_errors();
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn a_policy_that_is_too_strict_is_named_above_the_fallback_text() {
    let page = Browser::start();
    for (policy, lacks) in [
        ("script-src 'self'", "'wasm-unsafe-eval' under script-src"),
        ("require-trusted-types-for 'script'; trusted-types other", "under trusted-types"),
    ] {
        let document = format!(
            r#"<!doctype html><meta http-equiv="Content-Security-Policy" content="{policy}">
               <script type="module" src="ringside.js"></script><ringside-player at="5ms"><p>A stale read.</p></ringside-player>"#
        );
        let site = Site::start(&dist(), &[("strict.html", &document)]);
        page.open_raw(&site.url("strict.html"));
        page.all("alert").wait_text(lacks);
        page.wait_until("the text is shown", "document.querySelector('p').offsetHeight > 0");
    }
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn without_webassembly_a_player_says_what_it_needs() {
    let host = Host::open(&scripted(
        r#"<script>delete window.WebAssembly</script><ringside-player at="5ms"></ringside-player>"#,
    ));
    host.page.wait_until("it has failed", "heard(0, 'error').length > 0");
    host.wait_text(0, "problem", "It needs a current browser with WebAssembly");
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn the_theme_follows_a_background_in_any_colour_space_without_a_canvas() {
    let host = Host::open(&format!(
        r#"<script type="module">{NOISY_CANVAS} window.isDark = (await import("RINGSIDE/embed/surroundings.js")).isDark</script>"#
    ));
    host.page.wait_until("the module has loaded", "window.isDark");
    let light = [
        "#fff",
        "#0001",
        "oklch(95% 0 none)",
        "lab(90 -5 5)",
        "color(display-p3 1 1 0.9)",
        "oklab(0.1 0 0 / 0.2)",
    ];
    let dark = ["#123", "oklch(20% 0.1 250)", "lch(10 5 200)", "color-mix(in srgb, black 90%, white)"];
    for colour in light.iter().chain(&dark) {
        let is_dark =
            host.value(&format!("(document.body.style.background = '{colour}', isDark(document.body))"));
        assert_eq!(is_dark, dark.contains(colour), "{colour}");
    }
}
