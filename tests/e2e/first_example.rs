//! The first example of `docs/guides/page.md`, read from the picture. `player/tests/intents/` has its rules.

use super::visit::Visit;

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
    assert!(ring.contains("D keeps jam for C") && ring.contains("C holds eggs"), "{ring}");

    visit.select_node("C", "down");
    page.button("Restart C").click();
    page.status().wait_text("D replayed its hint to C. C now has the write it missed.");
    let ring = visit.picture("Ring").text();
    assert!(ring.contains("C holds jam") && !ring.contains("keeps jam"), "{ring}");

    page.slider("R").set_value("1");
    visit.picture("Ring").wait_text("can be stale");
    page.button("Undo").click();
    page.status().wait_text("Undone: R = 1. In force again: R = 2. D replayed its hint");
    page.assert_no_errors();
}
