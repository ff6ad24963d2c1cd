//! Back and Forward between the areas of the page, and the keys that work in all of them.

use super::course::go_on_to;
use super::visit::{Visit, text};
use ringside_tests::browser::keys;

#[track_caller]
fn wait_title(visit: &Visit, wanted: &str) {
    visit.page.poll(|| {
        let title = text(&visit.page.execute("return document.title", &[]));
        if title == wanted { Ok(()) } else { Err(format!("the title is {title:?}, not {wanted:?}")) }
    });
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn each_area_has_a_title_and_a_history_entry_and_keeps_its_run() {
    let visit = Visit::to("");
    let page = &visit.page;
    visit.select_node("C", "up");
    let crashed = visit.ask("Crash C");
    let areas = [
        ("Workbench", "Ringside: Playground (Workbench)"),
        ("Lessons", "Ringside: Lessons"),
        ("Editor", "Ringside: Editor"),
        ("Playground", "Ringside: Playground"),
    ];
    for (area, title) in areas {
        page.button(area).click();
        wait_title(&visit, title);
    }
    for (_, title) in areas[..3].iter().rev() {
        page.back();
        wait_title(&visit, title);
    }
    assert_eq!(visit.moment().event, crashed.event);
    page.back();
    wait_title(&visit, "Ringside: Playground");
    assert_eq!(visit.moment().event, crashed.event);
    for (_, title) in areas {
        page.execute("history.forward()", &[]);
        wait_title(&visit, title);
    }
    assert_eq!(visit.moment().event, crashed.event);
    page.assert_no_errors();
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn a_lesson_and_the_playground_both_keep_their_place() {
    let visit = Visit::to("");
    let page = &visit.page;
    visit.select_node("C", "up");
    let crashed = visit.ask("Crash C");
    page.execute("location.hash = '#s=quorum-overlap&stage=story'", &[]);
    page.get("list", "Steps").wait();
    go_on_to(page, 2);
    page.back();
    page.button("Node C, down").wait();
    assert_eq!(visit.moment().event, crashed.event);
    page.execute("history.forward()", &[]);
    page.get("list", "Steps").wait();
    page.region("Lesson").wait_text("step 2 of 5");
    page.button("Playground").click();
    page.button("Node C, down").wait();
    assert_eq!(visit.moment().event, crashed.event);
    page.assert_no_errors();
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn space_and_the_arrows_need_no_click_on_the_stage() {
    let visit = Visit::to("");
    let page = &visit.page;
    page.press(keys::RIGHT);
    page.status().wait_text("The client puts");
    page.press(keys::LEFT);
    page.status().wait_text("One server can fail");
    page.press(" ");
    page.button("Pause").wait();
    page.press(" ");
    let paused = visit.at_rest();
    page.textbox("Value").press(&[" ", keys::RIGHT].concat());
    assert_eq!(visit.at_rest(), paused, "a field keeps its keys");
    page.assert_no_errors();
}
