//! What a screen reader is told, and where the focus goes.

use super::visit::{Visit, text};
use ringside_tests::browser::{Browser, Locator, keys};

const RECORD: &str = "const region = document.querySelector('[role=status]');
    globalThis.heard = [];
    new MutationObserver(() => heard.push(region.textContent)).observe(region, { childList: true, characterData: true, subtree: true });";

/// Waits for an announcement with this part, and returns all that was announced since the last call.
#[track_caller]
fn heard(page: &Browser, part: &str) -> String {
    page.status().wait_text(part);
    let all = text(&page.execute("return heard.splice(0).join(' | ')", &[]));
    assert_eq!(all.matches(part).count(), 1, "{all}");
    all
}

#[track_caller]
fn wait_focus(page: &Browser, element: &Locator<'_>) {
    let has_focus = || element.eval("return this === document.activeElement") == true;
    page.poll(|| has_focus().then_some(()).ok_or_else(|| format!("{element} lacks the focus")));
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn the_texts_of_a_lesson_and_the_outcome_of_a_put_are_each_announced_once() {
    let visit = Visit::to("#s=hash-ring&stage=story");
    let page = &visit.page;
    page.execute(RECORD, &[]);
    let shown = |selector: &str| {
        text(&page.execute(&format!("return document.querySelector('{selector}').textContent"), &[]))
    };
    page.button("Next").click();
    let first = heard(page, "Step 1 of");
    for part in [".narration .sentence", "#lesson-question"] {
        assert_eq!(first.matches(&shown(part)).count(), 1, "{first}");
    }
    page.button(&shown(".choice")).click();
    let because = shown(".lesson-because");
    assert_eq!(heard(page, &because), because);
    page.button("Next").click();
    let second = heard(page, "Your turn:");
    assert_eq!(second.matches(&shown(".narration .sentence")).count(), 1, "{second}");
    page.button("Node B, up").press(keys::ENTER);
    assert_eq!(heard(page, "Not quite"), "Selected: B. Not quite: select again.");

    visit.reload_at("#s=five-nodes");
    page.status().wait_text(visit.caption().trim());
    page.execute(RECORD, &[]);
    page.button("Put").click();
    let put = heard(page, "The put succeeded.");
    assert_eq!(put, format!("Request 1: put cart = honey. {}", shown(".narration .sentence").trim()));
    for number in 2..5 {
        page.button("Get").click();
        assert!(heard(page, &format!("Request {number}: get cart.")).contains("returned honey"));
    }
    page.slider("R").set_value("1");
    assert!(heard(page, "a get can miss").ends_with("Watch it happen."));
    page.assert_no_errors();
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn the_focus_goes_to_a_new_heading_and_escape_returns_it_to_the_opener() {
    let visit = Visit::moving("");
    let page = &visit.page;
    page.press(keys::TAB);
    page.status().wait_text("Paused.");
    page.button("Play").wait();

    page.slider("Position of C").press(keys::ENTER);
    page.status().wait_text("Actions of C are open.");
    page.button("Crash C").press(keys::ESCAPE);
    page.button("Crash C").wait_gone();
    wait_focus(page, &page.button("Node C, up"));
    page.button("Legend").click();
    page.get("group", "Marks of the ring").press(keys::ESCAPE);
    wait_focus(page, &page.button("Legend"));

    for (control, heading) in
        [(page.get("link", "Quorums"), "Quorums"), (page.button("Lessons"), "The essentials")]
    {
        control.press(keys::ENTER);
        wait_focus(page, &page.get("heading", heading));
    }
    page.assert_no_errors();
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn a_key_that_moves_a_node_does_not_also_turn_the_page() {
    let visit = Visit::to("#topic=hash-ring&stop=9");
    let page = &visit.page;
    let state = || (page.slider("Position of F").attribute("aria-valuenow"), page.region("Transport").text());
    let before = state();
    page.slider("Position of F").press(keys::PAGE_UP);
    let after = state();
    assert!(after.0 != before.0 && after.1 == before.1, "{before:?}, then {after:?}");
}
