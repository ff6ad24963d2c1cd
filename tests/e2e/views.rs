//! Which view is on the stage: that of the story, until the visitor picks one.

use super::visit::Visit;
use ringside_tests::own_cluster;
use serde_json::json;

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn the_stage_follows_the_story_until_a_view_is_picked() {
    let visit = Visit::to(&own_cluster());
    let page = &visit.page;
    assert_eq!(page.get("tablist", "View").all("tab").names(), ["Ring", "Quorum", "Sequence"]);
    page.button("More views").click();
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
    let visit = Visit::moving(&own_cluster());
    let page = &visit.page;
    page.execute(WATCH, &[]);
    page.button("Crash a replica").click();
    page.status().wait_text("C crashes.");
    page.button("Play").click();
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

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn the_ring_stays_in_place_between_its_views_and_under_the_legend() {
    /// The centres of the nodes' buttons in the window.
    const PLACES: &str =
        "[...document.querySelectorAll('.nodes [data-node] .hit')].map((disc) => disc.getBoundingClientRect())
        .map((box) => [box.x + box.width / 2, box.y + box.height / 2])";
    let visit = Visit::to("");
    let page = &visit.page;
    page.resize(1366, 768);
    page.button("Legend").wait();
    page.next_frame();
    page.next_frame();
    page.execute(&format!("window.before = {PLACES}"), &[]);
    let stays = format!(
        "{PLACES}.filter(([x, y], at) => Math.hypot(x - before[at][0], y - before[at][1]) < 2).length === 5"
    );
    for view in ["Gossip", "Rebalancing", "Ring"] {
        visit.pick(view);
        page.next_frame();
        page.wait_until(&format!("{view} has the nodes in their places"), &stays);
    }
    let stage = "return JSON.stringify(document.querySelector('.stage').getBoundingClientRect())";
    let closed = page.execute(stage, &[]);
    page.button("Legend").click();
    page.get("group", "Marks of the ring").wait();
    assert_eq!(page.execute(stage, &[]), closed);
    page.assert_no_errors();
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn on_a_phone_the_word_legend_is_below_the_picture() {
    const BELOW: &str = "const word = new Range();
        word.selectNodeContents(this);
        return word.getBoundingClientRect().top >= document.querySelector('.stage').getBoundingClientRect().bottom";
    for fragment in ["", "#s=sandbox", "#s=write-path&stage=story"] {
        let visit = Visit::to(fragment);
        visit.page.resize(390, 844);
        visit.page.next_frame();
        assert_eq!(visit.page.button("Legend").eval(BELOW), true, "{fragment}");
    }
}
