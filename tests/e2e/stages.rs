//! Switching between a lesson and the workbench keeps the run.

use super::course::go_on_to;
use super::visit::Visit;
use ringside_tests::browser::{LAPTOP, PHONE};

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn a_story_has_less_on_the_page_and_the_same_run() {
    let visit = Visit::to("#s=not-linearizable&stage=story");
    let page = &visit.page;
    assert_eq!(page.button("Lessons").attribute("aria-current").as_deref(), Some("page"));
    for name in ["Narration", "Ring"] {
        page.region(name).wait();
    }
    for name in ["Inspector", "Sequence diagram", "Event log"] {
        assert!(!page.region(name).exists(), "{name} is left out");
    }
    go_on_to(page, 2);
    assert_eq!(page.accessibility_violations(), Vec::<String>::new());
    page.resize_to(PHONE);
    page.next_frame();
    assert_eq!(page.accessibility_violations(), Vec::<String>::new(), "on a phone");
    page.resize_to(LAPTOP);

    page.button("Workbench").click();
    for name in ["Inspector", "Sequence diagram", "Event log"] {
        page.region(name).wait();
    }
    page.region("Lesson").wait_text("step 2 of 5");
    visit.to_end();
    assert_eq!(visit.verdict("linearizable"), "violated");
    // The URL records the mode, so a reload shows the same page.
    page.reload();
    page.region("Inspector").wait();
    page.button("Fewer controls").click();
    page.region("Inspector").wait_gone();
    assert!(page.url().contains("stage=story"), "{}", page.url());
    page.button("Playground").click();
    page.get("list", "Lessons").wait();
    page.assert_no_errors();
}
