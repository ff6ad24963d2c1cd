//! Stepping through the visitor's own request, and where the focus goes on the way.

use super::visit::Visit;
use ringside_tests::browser::{LAPTOP, PHONE, keys};
use serde_json::json;

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn a_put_is_stepped_through_by_keyboard_and_its_result_waits_for_the_ack() {
    let visit = Visit::moving("");
    let page = &visit.page;
    page.press(&[keys::TAB, keys::ENTER].concat());
    assert_eq!(page.focused().1, "Put");
    page.press(keys::ENTER);
    page.button("Step through").press(keys::ENTER);
    page.status().wait_text("which coordinates the request");
    assert_eq!(page.focused().1, "Next");
    assert!(!page.button("Why?").exists(), "it would explain the request before");
    // A step is drawn in the next frame, and its glide is short, so the page itself notes what it shows first.
    page.get("list", "Write path").eval(
        "const main = document.querySelector('main');
         new MutationObserver(() => {
           const said = main.innerText.match(/acked so far|The put succeeded/);
           if (said) globalThis.shownFirst ??= [said[0], this.isConnected, this.innerText.includes('succeeded')];
         }).observe(main, { childList: true, characterData: true, subtree: true });",
    );
    page.press(&keys::ENTER.repeat(4));
    page.wait_until("the last step is drawn", "globalThis.shownFirst");
    assert_eq!(page.execute("return shownFirst", &[]), json!(["acked so far", true, false]));
    page.status().wait_text("The put succeeded");
    page.press(keys::RIGHT);
    page.button("Step through").wait();
    page.assert_no_errors();
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn step_through_moves_neither_the_caption_nor_the_picture() {
    let places = "return ['.narration', '.sentence', '.stage'].map((it) => document.querySelector(it).getBoundingClientRect().toJSON())";
    let visit = Visit::to("");
    let page = &visit.page;
    for window in [LAPTOP, (1000, 600), PHONE] {
        page.resize_to(window);
        visit.ask("Put");
        page.button("Step through").wait();
        let offered = page.execute(places, &[]);
        page.button("Step through").eval("this.hidden = true");
        assert_eq!(page.execute(places, &[]), offered, "{window:?}");
        visit.move_by("Step back");
    }
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn a_control_that_goes_leaves_the_focus_where_the_arrows_move_the_run() {
    let visit = Visit::to("");
    let page = &visit.page;
    let steps_back_from = |region: &str| {
        page.next_frame();
        assert_eq!(page.focused(), ("region".to_owned(), region.to_owned()));
        let before = visit.moment();
        page.press(keys::LEFT);
        visit.wait_moment("a step back", |now| now.event < before.event);
    };
    page.button("Miss a write").press(keys::ENTER);
    page.button("Repair B").wait();
    page.press(keys::ENTER);
    page.button("Repair B").wait_gone();
    steps_back_from("Narration");
    for button in ["Node C, up", "Crash C"] {
        page.button(button).press(keys::ENTER);
    }
    page.get("group", "Actions of C").get("button", "Restart C").press(keys::ENTER);
    steps_back_from("Ring");
    page.assert_no_errors();
}
