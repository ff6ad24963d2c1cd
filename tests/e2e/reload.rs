//! Reloading a tab restores its run.

use super::visit::{Visit, sandbox_nodes};
use ringside_tests::browser::{Browser, Site, dist, keys};
use serde_json::json;

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn loading_the_page_again_brings_the_run_back_with_what_was_chosen() {
    let visit = Visit::to("#s=sandbox");
    let page = &visit.page;
    let node = &sandbox_nodes("basket")[1];
    visit.type_request("basket", "bread");
    visit.ask("Put");
    visit.to_end();
    visit.select_node(node, "up");
    visit.crash_or_restart("Crash", node, ["up", "down"]);
    page.button("More").click();
    page.combobox("Theme").choose("dark");
    page.combobox("Palette").choose("muted");
    page.button("More").click();
    page.textbox("Value").fill("butter");
    let seen = visit.moment();

    let is_back = || {
        visit.wait_moment("where it was", |now| *now == seen);
        page.get("group", "Nodes").get("button", &format!("Node {node}, down")).wait();
        visit.wait_selected(node, "down");
        page.textbox("Key").wait_value("basket");
        page.textbox("Value").wait_value("butter");
        assert_eq!(page.execute("return document.documentElement.dataset.theme", &[]), json!("dark"));
        page.button("More").click();
        page.combobox("Palette").wait_value("tol");
        page.button("More").click();
    };
    page.reload();
    is_back();
    assert!(page.url().ends_with("#s=sandbox"), "the address is as it was: {}", page.url());
    // A URL without a fragment also restores it; a link opens what it names.
    visit.reload_at("");
    is_back();
    visit.reload_at("#s=sandbox");
    visit.wait_moment("the empty sandbox", |now| now.of == 0);
    visit.reload_at("#s=stale-read&at=23ms");
    assert_eq!(visit.moment().time, "23 ms");
    page.assert_no_errors();
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn a_lesson_goes_on_with_its_answers_and_steps() {
    for (fragment, has_introduction) in [("#s=stale-read&stage=story", true), ("#topic=stale-read", false)] {
        let visit = Visit::to(fragment);
        let page = &visit.page;
        let lesson = page.region("Lesson");
        if has_introduction {
            page.press(keys::PAGE_DOWN);
        }
        page.status().wait_text("Step 1 of 4");
        page.press(keys::PAGE_DOWN);
        page.status().wait_text("There is a question");
        page.execute("document.querySelector('.lesson .choice').click()", &[]);
        page.wait_until("it is answered", "document.querySelector('.lesson .choice[aria-pressed=true]')");
        let text = lesson.text();
        page.reload();
        lesson.wait_text("step 2 of");
        assert_eq!(lesson.text(), text);
        page.assert_no_errors();
    }
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn the_playground_outlasts_a_reload_in_the_course_or_an_example() {
    for (away, title) in [("#lessons", "Lessons"), ("#s=stale-read", "Stale reads")] {
        let visit = Visit::to("#s=sandbox");
        let page = &visit.page;
        let before = visit.ask("Put");
        page.execute("location.hash = '#topic=cap'", &[]);
        page.region("Lesson").wait();
        page.execute("location.hash = arguments[0]", &[json!(away)]);
        page.wait_until("it is open", &format!("document.title.includes('{title}')"));
        page.reload();
        page.back();
        page.back();
        visit.wait_moment("the visitor's run", |now| now.event == before.event);
        page.assert_no_errors();
    }
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn the_bare_url_leads_from_a_lesson_to_the_run_before_it() {
    let visit = Visit::to("#s=sandbox");
    let before = visit.ask("Put");
    visit.page.execute("location.hash = '#topic=cap'", &[]);
    visit.page.region("Lesson").wait();
    visit.reload_at("");
    visit.wait_moment("the visitor's run", |now| now.event == before.event);
    visit.page.region("Lesson").wait_gone();
    visit.page.assert_no_errors();
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn a_lesson_for_which_release_0_1_saved_the_run_before_it_opens_with_both() {
    let visit = Visit::to("#s=sandbox");
    let page = &visit.page;
    let before = visit.ask("Put");
    page.execute("location.hash = '#topic=cap'", &[]);
    page.region("Lesson").wait();
    // That release had one key, with the lesson's address and the run that was left.
    page.execute(
        "const { setItem } = Storage.prototype;
         Storage.prototype.setItem = function (key, text) {
           setItem.call(this, key.replace('ringside-left-visit', 'ringside-visit'), text);
         };
         sessionStorage.removeItem('ringside-left-visit');",
        &[],
    );
    page.reload();
    page.region("Lesson").wait();
    page.back();
    visit.wait_moment("the visitor's run", |now| now.event == before.event);
    page.assert_no_errors();
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn a_store_that_refuses_is_no_error_and_a_page_in_a_frame_uses_none() {
    let outer =
        "<!doctype html><title>Outer</title><iframe width='1200' height='800' src='index.html'></iframe>";
    let site = Site::start(&dist(), &[("outer.html", outer)]);
    let page = Browser::start();
    page.open(&site.url("#s=sandbox"));
    page.execute(
        "Storage.prototype.setItem = () => { throw new DOMException('full', 'QuotaExceededError'); }",
        &[],
    );
    let visit = Visit { page, site };
    visit.ask("Put");
    let page = &visit.page;
    page.reload();
    visit.wait_moment("the sandbox of the address", |now| now.of == 0);
    page.assert_no_errors();

    visit.ask("Put");
    page.open_raw(&visit.site.url("outer.html"));
    page.enter_frame();
    page.wait_until("the page runs", "document.documentElement.dataset.state === 'running'");
    page.wait_until("the first visit", "document.querySelector('.playground') !== null");
}
