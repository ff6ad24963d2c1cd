//! Which view is on the stage: that of the story, until the visitor picks one.

use super::visit::Visit;
use serde_json::json;

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn the_stage_follows_the_story_until_a_view_is_picked() {
    let visit = Visit::to("");
    let page = &visit.page;
    assert_eq!(
        page.get("tablist", "View").all("tab").names(),
        ["Ring", "Quorum", "Sequence", "Versions", "Merkle trees", "Gossip", "Rebalancing", "Guarantees"]
    );
    for (button, view) in [("Repair a stale replica", "Merkle trees"), ("Get", "Ring")] {
        visit.ask(button);
        visit.picture(view);
        assert_eq!(page.tab(view).attribute("aria-selected").as_deref(), Some("true"));
    }
    assert!(!page.button("Follow").exists() && !page.url().contains("view="));

    visit.pick("Versions");
    page.textbox("Value").fill("rye");
    visit.ask("Put");
    visit.picture("Versions").wait_text("rye");
    assert!(page.url().ends_with("&view=versions"), "{}", page.url());
    let link = visit.link();
    page.open_raw("about:blank");
    page.open(&link);
    visit.picture("Versions").wait_text("rye");

    page.button("Follow").click();
    visit.picture("Ring").wait_text("holds rye");
    assert!(!page.button("Follow").exists() && !page.url().contains("view="));
    visit.reload_at("#s=playground&view=nothing");
    page.status().wait_text("There is no view “nothing”. The views are: ring, ");
    page.assert_no_errors();
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn an_empty_view_offers_the_action_that_fills_it() {
    let visit = Visit::to("#s=playground&view=merkle");
    let page = &visit.page;
    page.region("Merkle trees").wait_text("No Merkle trees have been compared yet.");
    visit.ask("Try it: repair a stale replica");
    visit.picture("Merkle trees").wait_text("sent cart.");
    visit.reload_at("#s=sandbox&view=versions");
    visit.ask("Try it: put a value");
    visit.picture("Versions").wait_text("current");
    page.assert_no_errors();
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn playback_passes_through_the_views_and_shows_that_it_skips() {
    const WATCH: &str = "window.views = []; window.skipped = false;
        new MutationObserver(() => {
            const view = document.querySelector('.ring').ariaLabel;
            if (view !== views.at(-1)) views.push(view);
            skipped ||= /^Skipping [0-9]/.test(document.querySelector('.skipping')?.innerText);
        }).observe(document.body, { subtree: true, childList: true, attributes: true });";
    let visit = Visit::moving("");
    let page = &visit.page;
    visit.at_rest();
    page.execute(WATCH, &[]);
    page.button("Crash a replica").click();
    page.wait_until("suspicion is shown", "views.includes('Gossip')");
    page.wait_until("the put is shown", "views.at(-1) === 'Ring'");
    page.status().wait_text("as a hint for");
    visit.at_rest();
    assert_eq!(
        page.execute("return [skipped, views.slice(views.indexOf('Gossip'))]", &[]),
        json!([true, ["Gossip", "Ring"]])
    );
    assert!(!page.region("Ring").text().contains("Skipping"));
    page.assert_no_errors();
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn a_lesson_shows_the_view_of_its_mechanism() {
    // The player's tests have the view of each stop.
    let visit = Visit::to("#s=anti-entropy&stage=story");
    let steps = visit.page.get("list", "Steps").all("button").names();
    visit.page.button(&steps[1]).click();
    visit.page.region("Merkle trees").wait();
    visit.page.assert_no_errors();
}
