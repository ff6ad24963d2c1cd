//! The index of lessons, and the way through the essentials.

use super::visit::Visit;
use ringside_tests::browser::{Browser, PHONE, keys};

pub(super) const NAMES: [&str; 12] = [
    "scaling-out",
    "hash-ring",
    "load-balance",
    "write-path",
    "quorum-overlap",
    "latency",
    "read-path",
    "sloppy-quorum",
    "cap",
    "vector-clocks",
    "merkle-repair",
    "gossip-spreads",
];
pub(super) const TITLES: [&str; 12] = [
    "Scaling out",
    "Consistent hashing",
    "Virtual nodes",
    "Replication",
    "Quorums",
    "Latency",
    "Read repair",
    "Hinted handoff",
    "CAP",
    "Vector clocks",
    "Merkle trees",
    "Gossip",
];

pub(super) fn cards(visit: &Visit) -> Vec<String> {
    visit.page.get("heading", "The essentials").wait();
    visit.page.get("list", "Essentials").all("link").names()
}

/// Presses *Next* until the lesson is at this step. A question or a task on the way takes a press of its own.
#[track_caller]
pub(super) fn go_on_to(page: &Browser, step: usize) {
    let panel = page.region("Lesson");
    panel.wait();
    for _ in 0..step * 3 {
        page.wait_until("it is idle", "!document.querySelector('main').ariaBusy");
        if panel.text().contains(&format!("step {step} of")) {
            return;
        }
        page.button("Next").click();
        page.next_frame();
    }
    panel.wait_text(&format!("step {step} of"));
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn progress_outlasts_the_page_until_it_is_reset() {
    let visit = Visit::to("");
    let page = &visit.page;
    page.get("link", "Quorums").click();
    page.region("Lesson").get("heading", TITLES[4]).wait();
    go_on_to(page, 2);
    visit.reload_at("#lessons");
    assert_eq!(cards(&visit)[4], "Quorums step 2 of 5");
    page.get("link", "Continue: Quorums").click();
    page.region("Lesson").wait_text("step 2 of 5");
    go_on_to(page, 4);
    page.region("Comparison").wait();
    go_on_to(page, 5);
    page.region("Quorum").wait_text("A read can be stale");
    page.slider("R").press(keys::RIGHT);
    page.region("Quorum").wait_text("The read is fresh");
    page.button("Lessons").click();
    page.get("link", "Continue: Latency").wait();
    page.button("Reset progress").click();
    page.get("link", "Start: Scaling out").wait();
    visit.reload_at("#lessons");
    assert_eq!(cards(&visit)[4], "Quorums 5 steps");
    page.assert_no_errors();
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn the_course_works_where_storage_is_refused() {
    let visit = Visit::to("#lessons");
    let page = &visit.page;
    page.execute("Object.defineProperty(window, 'localStorage', { get() { throw new DOMException('no', 'SecurityError'); } })", &[]);
    page.get("link", "Start: Scaling out").click();
    page.region("Lesson").wait_text("step 1 of");
    page.button("Lessons").click();
    assert_eq!(cards(&visit)[0], "Scaling out step 1 of 5");
    page.get("main", "Lessons").wait_text("a reload forgets it");
    page.button("Reset progress").click();
    page.get("link", "Start: Scaling out").wait();
    page.assert_no_errors();
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn an_open_index_shows_progress_from_another_tab() {
    let visit = Visit::to("#lessons");
    assert!(cards(&visit)[1].ends_with("4 steps"));
    // A frame of the same origin shares the storage, as another tab does.
    let frame = "const frame = document.createElement('iframe'); frame.src = location.pathname + '#s=hash-ring&stage=story&stop=2';
        document.body.append(frame);";
    visit.page.execute(frame, &[]);
    visit.page.get("list", "Essentials").wait_text("step 2 of 4");
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn choices_keep_their_size_after_an_answer() {
    let visit = Visit::to("#s=merkle-repair&stage=story&stop=3");
    visit.page.resize_to(PHONE);
    let choice = visit.page.button("7");
    choice.wait();
    let widths = || {
        visit
            .page
            .execute("return [...document.querySelectorAll('.choice')].map((it) => it.offsetWidth)", &[])
    };
    let before = widths();
    choice.click();
    visit.page.region("Lesson").wait_text("1 + 2 + 2 + 2");
    assert_eq!(widths(), before);
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn progress_that_an_earlier_release_stored_counts_in_the_index_and_in_the_list() {
    let visit = Visit::to("#lessons");
    visit.page.execute("localStorage.setItem('ringside-progress', 'gossip done\\nhash-ring 3\\n')", &[]);
    visit.reload_at("#lessons");
    assert_eq!([&cards(&visit)[1], &cards(&visit)[11]], ["Consistent hashing step 3 of 4", "Gossip ✓ done"]);
    visit.page.get("link", "Continue: Consistent hashing").click();
    visit.page.region("Lesson").wait_text("step 3 of 4");
    let done = "return [...document.querySelectorAll('#app .lesson-list .done')].map((it) => it.textContent)";
    assert_eq!(visit.page.execute(done, &[]), serde_json::json!(["Gossip"]));
}
