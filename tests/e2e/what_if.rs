//! Provoking a stale read with a slider, following its path, and comparing it with other settings.

use super::visit::{Visit, assert_in_sight};
use ringside_tests::browser::{LAPTOP, PHONE, keys};
use ringside_tests::own_cluster;

/// Whether the middle layer of a comparison has something in its left and in its right half.
const PAINTED: &str = "[0, 1].every((half) => {
    const canvas = document.querySelectorAll('.compared canvas')[1], width = canvas.width >> 1;
    const copy = new OffscreenCanvas(width, canvas.height).getContext('2d');
    copy.drawImage(canvas, -half * width, 0);
    return copy.getImageData(0, 0, width, canvas.height).data.some(Boolean);
})";

/// The playground, paused at the stale answer of the race.
fn stale_read(visit: Visit) -> Visit {
    visit.page.slider("R").set_value("1");
    visit.picture("Ring").wait_text("can be stale");
    visit.page.button("Watch it happen").click();
    visit.page.status().wait_text("Eventual consistency: Bob read an old value");
    visit
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn a_slider_leads_to_a_stale_read_in_one_click_and_to_its_fresh_twin_in_another() {
    let visit = stale_read(Visit::moving(""));
    let page = &visit.page;
    visit.picture("Ring").wait_text("Stale read");
    // A lower window has no room for the answers.
    page.resize(1366, 768);
    page.get("list", "What clients saw").wait_text("eggs ✕ stale");

    page.button("Compare").click();
    page.status().wait_text("With R = 1, the get returns eggs, which is stale; with R = 2, it returns tea.");
    visit.picture("Comparison").wait_text("R = 2: Fresh read");
    page.slider("R").wait_value("2");
    page.slider("W").set_value("1");
    page.status().wait_text("No difference for clients.");
    page.slider("R").set_value("3");
    page.status().wait_text("with R = 3 and W = 1, it returns tea.");

    let link = visit.link();
    page.button("Play").click();
    page.button("Pause").wait();
    page.wait_until("both sides are painted while they play", PAINTED);
    page.status().wait_text("with R = 3 and W = 1, it returns tea.");
    page.wait_until("both sides are painted at the point", PAINTED);
    page.button("Compare").click();
    page.slider("R").wait_value("1");
    page.button("Play").click();
    page.status().wait_text("Read repair updated");

    visit.reload_at(&link[link.find('#').expect("a link has a fragment")..]);
    page.status().wait_text("with R = 3 and W = 1, it returns tea.");
    page.assert_no_errors();
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn steps_and_chapters_follow_the_request() {
    let visit = stale_read(Visit::to(""));
    let page = &visit.page;
    let current =
        |path: &str| page.get("list", path).eval("return this.querySelector('[aria-current]').textContent");
    assert_eq!(current("Read path"), "C answers after R = 1 reply");
    page.slider("Timeline").press(keys::LEFT);
    page.status().wait_text("C asks the replicas A, B and C.");
    page.button("Step back").click();
    page.status().wait_text("Bob gets cart. It asks C, which coordinates");
    page.slider("Timeline").set_value("140");
    page.status().wait_text("Preference list: A, B and C.");
    assert_eq!(current("Write path"), "Preference list: A, B and C");
    assert!(
        page.slider("Timeline")
            .attribute("aria-valuetext")
            .is_some_and(|text| text.starts_with("put tea, chapter 3 of 5"))
    );
    page.assert_no_errors();
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn a_fallback_breaks_an_overlap_and_a_strict_quorum_refuses_instead() {
    let visit = Visit::to("#s=playground&view=quorum");
    let page = &visit.page;
    page.button("Show a fallback").click();
    page.status().wait_text("Sloppy quorum: Bob read an old value, although R + W > N.");
    page.button("Compare").click();
    page.status().wait_text("CAP: the same partition, two choices.");
    assert_eq!(page.get("checkbox", "Sloppy quorum").eval("return this.checked"), false);
    page.assert_no_errors();
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn after_a_fault_a_setting_applies_and_the_ring_stays_until_compare_is_pressed() {
    let visit = Visit::to(&own_cluster());
    let page = &visit.page;
    let sloppy = page.get("checkbox", "Sloppy quorum");
    visit.ask("Split the network");

    page.slider("W").eval("this.value = 3; this.dispatchEvent(new Event('input', {bubbles: true}))");
    visit.picture("Ring").wait_text("This worst case assumes no faults.");
    page.slider("W").eval("this.dispatchEvent(new Event('change', {bubbles: true}))");
    page.status().wait_text("The settings change: W = 3. The last put would ");
    visit.picture("Ring");
    page.slider("W").set_value("2");
    visit.picture("Ring").wait_text("A holds tea");

    sloppy.click();
    page.status().wait_text("The last get would instead have failed.");
    assert_eq!(sloppy.eval("return this.checked"), false);
    page.button("Undo").click();
    page.status().wait_text("Undone");
    visit.picture("Ring").wait_text("A holds tea");
    assert_eq!(sloppy.eval("return this.checked"), true);

    page.resize_to(PHONE);
    sloppy.click();
    visit.pop_up("More controls");
    page.button("Compare").click();
    page.status().wait_text("CAP: the same partition, two choices.");
    assert_eq!(page.accessibility_violations(), Vec::<String>::new());
    page.button("Compare").wait_gone();
    let tabs = page.get("tablist", "View").eval("return this.scrollWidth - this.clientWidth");
    assert_eq!(tabs, 0, "no tab is cut");
    page.button("Back to your run").click();
    visit.picture("Ring");
    assert_eq!(sloppy.eval("return this.checked"), false);
    page.assert_no_errors();
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn the_stale_read_and_its_comparison_fit_a_phone_and_have_no_accessibility_violations() {
    let visit = stale_read(Visit::to(""));
    let page = &visit.page;
    for (size, theme) in [(LAPTOP, "light"), (PHONE, "dark")] {
        page.resize(size.0, size.1);
        page.emulate_media(&[("prefers-color-scheme", theme), ("prefers-reduced-motion", "reduce")]);
        for stage in ["Ring", "Comparison"] {
            visit.picture(stage);
            page.region("Narration").eval("this.scrollIntoView()");
            assert_in_sight(&page.slider("W"));
            let clear = "const box = (part) => document.querySelector(part).getBoundingClientRect(), words = document.querySelector('.narration');
                return words.scrollHeight <= words.clientHeight && (innerWidth > 899 || box('.playground .quorum').bottom <= box('.transport').top)";
            assert_eq!(page.execute(clear, &[]), true, "{stage}, {size:?}: a text is cut");
            assert_eq!(page.accessibility_violations(), Vec::<String>::new(), "{stage}, {size:?}");
            if !page.button("Compare").exists() {
                visit.pop_up("More controls");
            }
            page.button("Compare").click();
        }
    }
    visit.pick("Rebalancing");
    page.button("Hash again").hover();
    [page.button("Hash again"), page.region("Rebalancing")].iter().for_each(assert_in_sight);
    page.assert_no_errors();
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn a_comparison_that_is_not_possible_says_why() {
    let visit = Visit::to("#s=stale-read&versus=r=9");
    visit.page.status().wait_text("There is no comparison: versus: r = 9 is more than n = 3");
    visit.reload_at("#s=sandbox");
    visit.page.button("Compare").click();
    visit.page.status().wait_text("nothing has happened yet");
    visit.reload_at("#s=stale-read&versus=r=2%20w=2");
    visit.picture("Comparison").wait_text("R = 2 and W = 2: Fresh read");
    visit.page.assert_no_errors();
}
