//! The first screen: the playground, and the static copy that is shown until the wasm has loaded.

use super::visit::{Visit, assert_in_sight};
use ringside_tests::browser::{Browser, LAPTOP, PHONE, Site, dist, keys};
use serde_json::json;

/// Holds the wasm back until `release()` is called, and records whether the page ever plays.
const HOLD: &str = "const compile = WebAssembly.compileStreaming;
    const released = new Promise((resolve) => window.release = resolve);
    WebAssembly.compileStreaming = (source) => released.then(() => compile(source));
    window.played = false;
    new MutationObserver(() => played ||= !!document.querySelector('[aria-label=Pause]'))
        .observe(document, { subtree: true, childList: true, attributes: true });";

/// A first visit whose wasm has not loaded yet.
fn loading(motion: &str) -> Visit {
    let (site, page) = (Site::start(&dist(), &[]), Browser::start());
    page.resize_to(LAPTOP);
    page.emulate_media(&[("prefers-reduced-motion", motion)]);
    page.cdp("Page.addScriptToEvaluateOnNewDocument", &json!({ "source": HOLD }));
    page.open_raw(&site.url(""));
    Visit { page, site }
}

fn load(page: &Browser) {
    page.execute("release()", &[]);
    page.wait_until("the page runs", "document.documentElement.dataset.state === 'running'");
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn the_first_screen_says_what_it_is_and_goes_on_by_itself_unless_motion_is_reduced() {
    for (motion, plays) in [("no-preference", true), ("reduce", false)] {
        let visit = loading(motion);
        let page = &visit.page;
        load(page);
        page.all("banner").wait_text("Dynamo-style key-value store");
        page.status().wait_text(if plays {
            "Your turn: move R to 1."
        } else {
            "One server can fail, so each key is stored on three."
        });
        assert_eq!(page.execute("return played", &[]), plays);
        for (role, name) in [
            ("button", "Put"),
            ("button", "Get"),
            ("slider", "N"),
            ("slider", "R"),
            ("slider", "W"),
            ("list", "Lessons"),
            ("region", "Ring"),
            ("region", "Narration"),
        ] {
            assert_in_sight(&page.get(role, name));
        }
        assert!(!visit.site.asked().contains(&"worker.js".to_owned()), "the playground shows no verdicts");
        page.assert_no_errors();
    }
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn next_steps_through_stills_and_the_live_run_takes_over_at_that_step() {
    let visit = loading("no-preference");
    let page = &visit.page;
    let mut captions = vec![visit.caption()];
    for _ in 0..6 {
        page.button("Next").click();
        captions.push(visit.caption());
    }
    page.button("Step back").click();
    assert!(captions[5].starts_with("Bob gets cart.") && visit.caption() == captions[5], "{captions:#?}");
    assert_eq!(page.execute("return [...document.querySelectorAll('.stage > .figure')].filter((it) => getComputedStyle(it).display !== 'none').length", &[]), 1);
    assert_eq!(
        page.execute("return document.querySelector('.ring-panel').textContent.length > 0", &[]),
        true
    );
    assert!(!page.get("progressbar", "Loading").exists());
    page.button("Legend").click();
    page.get("progressbar", "Loading").wait();
    load(page);
    page.button("Play").wait();
    page.status().wait_text(&captions[5]);
    page.button("Next").click();
    page.status().wait_text(&captions[6]);
    page.assert_no_errors();
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn typing_dragging_and_a_click_before_the_wasm_are_not_lost() {
    let visit = loading("reduce");
    let page = &visit.page;
    visit.type_request("basket", "bread");
    page.slider("W").press(keys::RIGHT);
    page.button("Put").click();
    load(page);
    page.status().wait_text("which meets W = 3");
    for part in ["Replicas of basket", "holds bread"] {
        visit.picture("Ring").wait_text(part);
    }
    page.assert_no_errors();
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn the_keyboard_works_before_the_wasm_and_keeps_its_place() {
    let visit = loading("reduce");
    let page = &visit.page;
    page.textbox("Value").fill("bread");
    page.press(&[keys::ENTER, keys::HOME].concat());
    load(page);
    visit.picture("Ring").wait_text("holds bread");
    page.press("rye ");
    page.textbox("Value").wait_value("rye bread");
    page.assert_no_errors();
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn a_click_between_the_start_of_the_wasm_and_its_first_picture_is_not_lost() {
    let visit = loading("reduce");
    let late = "new MutationObserver((_, watch) => {
        watch.disconnect();
        // On a busy machine the first picture may be gone by then, and a visitor would hit the live button.
        const get = () => ['#first', '#app'].map((part) => document.querySelector(`${part} .request button:nth-child(2)`)).find(Boolean);
        setTimeout(() => requestAnimationFrame(() => requestAnimationFrame(() => get().click())));
    }).observe(document.querySelector('#app'), { childList: true });";
    visit.page.execute(late, &[]);
    load(&visit.page);
    visit.page.status().wait_text("The get returned milk.");
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn the_static_picture_has_the_live_controls_in_their_places() {
    const CONTROLS: &str = "const parts = ':is(header, .views, .theatre, .side, .transport > .buttons)';
        return [...document.querySelectorAll(`${parts} :is(button, input, a, h2, .tagline, .meaning, .stage)`)]
            .filter((e) => e.checkVisibility() && !e.closest('.trail')).map((e) => {
                const { x, y, width, height } = e.getBoundingClientRect();
                const name = e.matches('.stage') ? 'stage' : e.ariaLabel ?? e.textContent.trim();
                return [name, e.value, e.max, e.hash, ...[x, y, width, height].map(Math.round)].join(' ');
            }).sort();";
    let visit = loading("reduce");
    let page = &visit.page;
    let controls = || {
        [LAPTOP, PHONE]
            .map(|(width, height)| {
                page.resize(width, height);
                page.next_frame();
                page.execute(CONTROLS, &[]).as_array().expect("a list").clone()
            })
            .concat()
    };
    let before = controls();
    load(page);
    let after = controls();
    let changed: Vec<_> = before.iter().zip(&after).filter(|(before, after)| before != after).collect();
    assert!(changed.is_empty() && before.len() == after.len(), "{changed:#?}");
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn the_header_links_to_the_article_before_and_after_the_wasm_also_on_a_phone() {
    let visit = loading("reduce");
    let page = &visit.page;
    let link = page.get("link", "How it works");
    let assert_linked = || {
        for (width, height) in [LAPTOP, PHONE, (320, 640)] {
            page.resize(width, height);
            page.next_frame();
            assert_in_sight(&link);
            assert_in_sight(&page.button("More"));
            assert_eq!(link.eval("return this.href"), visit.site.url("manual/how-it-works.html"));
        }
    };
    assert_linked();
    load(page);
    assert_linked();
    let value = page.textbox("Value").value();
    assert!(!["milk", "eggs"].contains(&&*value), "a put of {value} could be taken for the opening's");
    link.click();
    page.wait_until("the article is open", "document.title.startsWith('How the store works')");
}
