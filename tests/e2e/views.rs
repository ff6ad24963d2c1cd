//! Which view is on the stage: the one that the visitor has picked, or else the playground's ring or that of the story.

use super::visit::{Visit, assert_in_sight};
use ringside_tests::browser::{LAPTOP, PHONE};
use ringside_tests::own_cluster;
use serde_json::json;

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn the_playground_keeps_its_tab() {
    let visit = Visit::to(&own_cluster());
    let page = &visit.page;
    assert_eq!(page.get("tablist", "View").all("tab").names(), ["Ring", "Quorum", "Sequence"]);
    page.button("More views").click();
    assert_eq!(
        page.get("tablist", "View").all("tab").names(),
        ["Ring", "Quorum", "Sequence", "Versions", "Merkle trees", "Gossip", "Rebalancing", "Guarantees"]
    );
    for button in ["Repair a stale replica", "Get"] {
        visit.ask(button);
        assert_eq!(page.tab("Ring").attribute("aria-selected").as_deref(), Some("true"));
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

    assert!(!page.button("Follow").exists());
    visit.reload_at("#s=stale-read&view=versions");
    page.button("Follow").click();
    visit.picture("Ring");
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
fn playback_stays_on_the_ring_and_shows_that_it_skips() {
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
    page.wait_until(
        "suspicion is shown",
        "document.querySelector('#app .sentence').textContent.includes('suspect')",
    );
    page.status().wait_text("as a hint for");
    visit.at_rest();
    assert_eq!(page.execute("return [skipped, views]", &[]), json!([true, ["Ring"]]));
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
    // In a lower window, the Gossip view needs a smaller ring to fit its cards.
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
fn on_a_phone_the_word_legend_is_clear_of_the_picture() {
    const IS_CLEAR: &str = "const word = new Range();
        word.selectNodeContents(this);
        const [own, stage] = [word, document.querySelector('.stage')].map((it) => it.getBoundingClientRect());
        return own.top >= stage.bottom || own.bottom <= stage.top";
    for fragment in ["", "#s=sandbox", "#s=design-cart"] {
        let visit = Visit::to(fragment);
        visit.page.resize_to(PHONE);
        visit.page.next_frame();
        assert_eq!(visit.page.button("Legend").eval(IS_CLEAR), true, "{fragment}");
    }
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn two_clicks_in_the_playground_show_a_descent_that_skips_most_keys_and_mends_cart() {
    for (width, height) in [LAPTOP, PHONE] {
        let visit = Visit::moving("");
        let page = &visit.page;
        page.resize(width, height);
        page.next_frame();
        // On a phone, the button is below the sliders.
        if (width, height) == LAPTOP {
            assert_in_sight(&page.button("Miss a write"));
        }
        page.button("Miss a write").click();
        page.button("Repair B").wait();
        visit.picture("Ring").wait_text("B holds milk");
        assert_in_sight(&page.button("Repair B"));
        page.button("Repair B").click();
        page.status().wait_text("only the 1 key that differed");
        for part in ["17 of 23 keys skipped, 1 sent", "B holds honey"] {
            visit.picture("Ring").wait_text(part);
        }
        page.assert_no_errors();
    }
}
