//! The layout holds in a window of any size, and a phone scrolls as one document.

use super::visit::{Visit, assert_in_sight};
use ringside_scene::{Size, StageView};
use ringside_tests::browser::hand::{DRAGS_RIGHT, Hand, SWIPES_UP, TAPS, middle};
use ringside_tests::browser::{Browser, LAPTOP, PHONE, keys};
use serde_json::json;

/// Real windows, and then both sides of each breakpoint: in width, in height, and those of a phone on its side.
#[rustfmt::skip]
const WINDOWS: [(u32, u32); 44] = [
    (320, 480), (360, 640), (375, 550), PHONE, (430, 740), (568, 320), (667, 331), (750, 342), (915, 360), (768, 954),
    (1280, 585), LAPTOP, (1536, 730), (2560, 1300),
    (351, 600), (352, 600), (559, 700), (560, 700), (699, 800), (700, 800), (899, 550), (900, 550), (1099, 600), (1100, 600),
    (1199, 550), (1200, 550), (1279, 666), (1365, 620),
    (390, 616), (390, 617), (1366, 549), (1366, 550), (1440, 760), (1440, 761), (1920, 800), (1920, 801),
    (655, 360), (656, 360), (899, 400), (900, 400), (800, 511), (800, 512), (559, 320), (560, 320),
];

/// The faults of the page as it is now, in each window.
fn faults(page: &Browser, when: &str) -> Vec<String> {
    let look = "const done = arguments[0], frame = () => new Promise(requestAnimationFrame);
        frame().then(frame).then(() => {
          const { clientWidth, clientHeight } = document.querySelector('.ring > .stage');
          done([layoutFaults(), clientWidth, clientHeight, !!document.querySelector('.ring-panel')]);
        });";
    let mut all = Vec::new();
    for window in WINDOWS {
        page.resize_to(window);
        let (mut found, width, height, has_panel_apart): (Vec<String>, f64, f64, bool) =
            serde_json::from_value(page.execute_async(look, &[])).expect("the script gives these four");
        let board = StageView::RING.fit(Size { width, height }).1.board.name;
        if !has_panel_apart && !["tall", "wide", "high", "window", "desk"].contains(&board) {
            found.push(format!("the board {board} has no room for the whole panel"));
        }
        all.extend(found.iter().map(|fault| format!("{when}, {window:?}: {fault}")));
    }
    page.resize(1440, 900);
    all
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn nothing_is_covered_overlaps_or_scrolls_sideways_in_any_window() {
    let visit = Visit::to("");
    let page = &visit.page;
    page.execute(include_str!("windows.js"), &[]);
    let mut all = faults(page, "the first screen");
    for buttons in [&["Get"][..], &["Miss a write", "Repair B"], &["Add a node"]] {
        for button in buttons {
            visit.ask(button);
        }
        all.extend(faults(page, &buttons.join(", ")));
    }
    page.slider("R").set_value("1");
    page.button("Watch it happen").wait();
    all.extend(faults(page, "a slider"));
    page.open_raw(&visit.site.url("#topic=quorum-overlap&stop=9"));
    page.get("group", "Your turn").wait();
    all.extend(faults(page, "a lesson"));
    page.open_raw(&visit.site.url("#s=design-cart"));
    page.button("It cannot be done").click();
    all.extend(faults(page, "a challenge"));
    assert!(all.is_empty(), "{} faults:\n{}", all.len(), all.join("\n"));
    page.assert_no_errors();
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn the_sliders_are_in_view_with_the_caption_that_asks_for_them() {
    let visit = Visit::to("");
    let page = &visit.page;
    for (window, scrolls) in [(PHONE, false), ((360, 640), true), ((320, 480), true), ((750, 342), false)] {
        page.resize_to(window);
        page.execute("scrollTo(0, 0)", &[]);
        while !visit.caption().starts_with("Your turn") {
            page.button("Next").click();
        }
        page.next_frame();
        [page.slider("R"), page.region("Narration"), page.button("Put")].iter().for_each(assert_in_sight);
        assert_eq!(page.execute("return scrollY > 0", &[]), scrolls, "{window:?}");
        page.button("Step back").click();
    }
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn on_a_phone_the_focus_follows_the_visible_order() {
    // The controls that lie wholly above the one before them in the document, which is the order of the focus.
    let backwards = "scrollTo(0, document.documentElement.scrollHeight);
        const all = [...document.querySelectorAll('button, input, select, summary, a, .narration, .ring')].filter((it) => it.checkVisibility());
        return all.filter((it, at) => at > 0 && it.getBoundingClientRect().bottom <= all[at - 1].getBoundingClientRect().top).map((it) => it.outerHTML);";
    let visit = Visit::to("");
    let page = &visit.page;
    page.resize_to(PHONE);
    assert_in_sight(&page.button("Lessons"));
    assert_eq!(page.execute(backwards, &[]), json!([]));
    page.get("link", "Start here").press(keys::ENTER);
    page.region("Lesson").wait_text("step 1 of");
    page.next_frame();
    assert_in_sight(&page.region("Narration"));
    assert_eq!(page.execute(backwards, &[]), json!([]));
    for (fragment, button) in
        [("#s=design-cart", "Show a solution"), ("#s=cap&stage=story", "Back"), ("#s=sandbox", "Delete")]
    {
        page.open_raw(&visit.site.url(fragment));
        page.button(button).wait();
        assert_eq!(page.execute(backwards, &[]), json!([]), "{fragment}");
    }
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn a_vertical_swipe_from_a_slider_only_scrolls_and_a_tap_or_a_drag_sets_it() {
    let visit = Visit::to("");
    let page = &visit.page;
    Hand::Finger.prepare(page);
    let [x, y] = middle(&page.slider("R"));
    for (tap, drag) in TAPS.into_iter().zip(DRAGS_RIGHT) {
        Hand::stroke(page, [x - 40.0, y], tap);
        page.status().wait_text("R = 1");
        Hand::stroke(page, [x - 40.0, y], drag);
        page.status().wait_text("R = 3");
    }

    let state = || (visit.moment(), visit.caption(), page.slider("N").value());
    let before = state();
    for name in ["N", "Timeline"] {
        for swipe in SWIPES_UP {
            page.execute("scrollTo(0, 0)", &[]);
            page.next_frame();
            let [x, y] = middle(&page.slider(name));
            Hand::stroke(page, [x - 35.0, y], swipe);
            page.wait_until("it has scrolled", "scrollY > 50");
            assert_eq!(state(), before, "{name}, {swipe:?}");
        }
    }
    page.assert_no_errors();
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn the_main_button_of_a_dialog_is_in_view_when_it_opens() {
    let visit = Visit::to("");
    let page = &visit.page;
    for window in [(1366, 550), PHONE, (750, 342)] {
        page.resize_to(window);
        page.next_frame();
        for (opener, main) in
            [("Embed", "Copy element"), ("Share", "Copy link"), ("Paste a cluster", "Run this cluster")]
        {
            if !page.button(opener).exists() {
                page.button("More").click();
            }
            page.button(opener).click();
            assert_in_sight(&page.button(main));
            page.button("Close").click();
            page.all("dialog").wait_gone();
        }
    }
}
