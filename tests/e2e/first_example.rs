//! The first examples of `docs/guides/page.md`, read from the picture. `player/tests/intents/` has their rules.

use super::visit::{Visit, assert_in_sight};
use ringside_tests::browser::{PHONE, keys};

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn a_put_leaves_a_hint_for_a_crashed_replica_and_its_restart_delivers_it() {
    let visit = Visit::moving("");
    let page = &visit.page;
    visit.select_node("C", "up");
    page.button("Crash C").click();
    page.status().wait_text("Time stands still; Play lets it go on.");

    visit.type_request("cart", "jam");
    page.button("Put").click();
    page.status().wait_text("The put succeeded. D stores it as a hint for C.");
    let ring = visit.picture("Ring").text();
    assert!(ring.contains("D keeps jam for C") && ring.contains("C holds milk"), "{ring}");

    visit.select_node("C", "down");
    page.get("group", "Actions of C").get("button", "Restart C").click();
    page.status().wait_text("D replayed its hint to C. C now has the write it missed.");
    let ring = visit.picture("Ring").text();
    assert!(ring.contains("C holds jam") && !ring.contains("keeps jam"), "{ring}");

    page.slider("R").set_value("1");
    visit.picture("Ring").wait_text("can be stale");
    page.button("Undo").click();
    page.status().wait_text("Undone: R = 1. In force again: R = 2. D replayed its hint");
    page.assert_no_errors();
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn on_a_phone_the_end_of_a_fault_is_in_view_and_brings_miss_a_write_back() {
    let visit = Visit::to("");
    let page = &visit.page;
    page.resize_to(PHONE);
    for (fault, remedy) in [("Cut off C", "Heal"), ("Crash C", "Restart C")] {
        page.button("Node C, up").press(keys::ENTER);
        page.button(fault).click();
        page.button("Miss a write").wait_gone();
        assert_in_sight(&page.button(remedy));
        page.button(remedy).click();
        assert_eq!(page.button("Miss a write").attribute("aria-disabled"), None);
    }
    page.assert_no_errors();
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn typing_replaces_a_suggested_value_and_adds_to_a_typed_one() {
    let visit = Visit::to("");
    let page = &visit.page;
    for (typed, value) in [("pi", "pi"), ("e", "pie")] {
        page.textbox("Value").click();
        page.press(typed);
        page.textbox("Value").wait_value(value);
        page.button("Put").click();
    }
    page.assert_no_errors();
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn the_bars_of_suspicion_rise_steadily_at_twenty_frames_a_second() {
    let visit = Visit::moving("");
    let page = &visit.page;
    visit.select_node("B", "up");
    page.button("Crash B").click();
    page.button("Play").click();
    page.region("Narration").wait_text("Suspicion rises");
    let panel = |_| {
        page.next_frame();
        page.execute("return document.querySelector('.ring-panel canvas').toDataURL()", &[])
    };
    let frames: Vec<_> = (0..40).map(panel).collect();
    let longest = frames.chunk_by(|one, next| one == next).map(<[_]>::len).max();
    assert!(longest <= Some(6), "the panel stands for {longest:?} frames");
}
