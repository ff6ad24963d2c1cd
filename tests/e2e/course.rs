//! The index of lessons, and the way through the essentials.

use super::visit::Visit;
use ringside_tests::browser::{PHONE, keys};

pub(super) const TITLES: [&str; 10] = [
    "Consistent hashing",
    "Virtual nodes",
    "Replication",
    "Quorums",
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

fn next(visit: &Visit, step: usize) {
    visit.page.button("Next").click();
    visit.page.region("Lesson").wait_text(&format!("step {step} of"));
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn progress_outlasts_the_page_until_it_is_reset() {
    let visit = Visit::to("");
    let page = &visit.page;
    page.get("link", "Quorums").click();
    page.get("link", "Take the lesson").click();
    page.region("Lesson").get("heading", TITLES[3]).wait();
    (1..=2).for_each(|step| next(&visit, step));
    visit.reload_at("#lessons");
    assert_eq!(cards(&visit)[3], "Quorums step 2 of 5");
    page.get("link", "Continue: Quorums").click();
    page.region("Lesson").wait_text("step 2 of 5");
    (3..=4).for_each(|step| next(&visit, step));
    page.region("Comparison").wait();
    next(&visit, 5);
    page.region("Quorum").wait_text("A read can be stale");
    page.slider("R").press(keys::RIGHT);
    page.region("Quorum").wait_text("The read is fresh");
    page.button("Lessons").click();
    page.get("link", "Continue: Read repair").wait();
    page.button("Reset progress").click();
    page.get("link", "Start: Consistent hashing").wait();
    visit.reload_at("#lessons");
    assert_eq!(cards(&visit)[3], "Quorums 5 steps");
    page.assert_no_errors();
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn the_course_works_where_storage_is_refused() {
    let visit = Visit::to("#lessons");
    let page = &visit.page;
    page.execute("Object.defineProperty(window, 'localStorage', { get() { throw new DOMException('no', 'SecurityError'); } })", &[]);
    page.get("link", "Start: Consistent hashing").click();
    next(&visit, 1);
    page.button("Lessons").click();
    assert_eq!(cards(&visit)[0], "Consistent hashing step 1 of 4");
    page.get("main", "Lessons").wait_text("a reload forgets it");
    page.button("Reset progress").click();
    page.get("link", "Start: Consistent hashing").wait();
    page.assert_no_errors();
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn an_open_index_shows_progress_from_another_tab() {
    let visit = Visit::to("#lessons");
    assert!(cards(&visit)[0].ends_with("4 steps"));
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
