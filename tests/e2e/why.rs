//! The "Why?" list has the sentences of a native run, opens in place, and closes with Esc.

use super::visit::{Visit, assert_in_sight, native};
use ringside_scene::{Selection, View, why};
use ringside_tests::browser::{LAPTOP, PHONE, keys};

fn sentences(name: &str, position: u64, ask: impl FnOnce(&View<'_>) -> Vec<String>) -> Vec<String> {
    let run = native(name);
    let (snapshot, selection) = (run.snapshot(position), Selection::default());
    let now = run.trace().time_of(position);
    ask(&View { recording: &run, snapshot: &snapshot, position, now, selection: &selection })
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn an_event_and_an_answer_say_why_in_place() {
    let name = "stale-read";
    let visit = Visit::to(&format!("#s={name}"));
    let page = &visit.page;
    let run = native(name);
    let read = run.trace().op_named("r1").and_then(|op| op.end.as_ref()).expect("it ends").position;
    visit.scrub(read);
    visit.wait_moment("at the stale read", |now| now.event == read);

    let narration = page.region("Narration");
    let button = narration.get("button", "Why?");
    assert_eq!(button.attribute("aria-expanded").as_deref(), Some("false"));
    button.click();
    let list = narration.get("list", "Why this happened");
    list.wait();
    assert_eq!(button.attribute("aria-expanded").as_deref(), Some("true"));
    for said in sentences(name, read, why::event) {
        list.wait_text(&said);
    }
    assert_eq!(page.accessibility_violations(), Vec::<String>::new());
    button.press(keys::ESCAPE);
    list.wait_gone();
    assert_eq!(page.focused(), ("button".to_owned(), "Why?".to_owned()));

    let tab = visit.tab("Request");
    tab.get("button", "Why?").click();
    let list = tab.get("list", "Why this answer");
    list.wait_text("The put of “oat milk”, a newer write");
    let told =
        sentences(name, read, |view| why::answer(view, view.trace().op_named("r1").expect("it is there")));
    for said in told {
        list.wait_text(&said);
    }
    tab.get("button", "Why?").click();
    list.wait_gone();
    page.assert_no_errors();
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn the_list_opens_next_to_its_button() {
    for fragment in ["", "#s=stale-read&at=24ms"] {
        let visit = Visit::to(fragment);
        if fragment.is_empty() {
            // The opening's first two steps have no causes to list.
            visit.page.button("Next").click();
            visit.page.button("Next").click();
        }
        let narration = visit.page.region("Narration");
        narration.get("button", "Why?").click();
        for (width, height) in [LAPTOP, PHONE] {
            visit.page.resize(width, height);
            let list = narration.get("list", "Why this happened");
            assert_in_sight(&list);
            let (list, button) = (list.bounds(), narration.get("button", "Why?").bounds());
            let down = (button.y - list.y - list.height).max(list.y - button.y - button.height);
            let across = (button.x - list.x - list.width).max(list.x - button.x - button.width);
            assert!((0.0..40.0).contains(&down.max(across)), "{fragment}, {width}: {list:?}, {button:?}");
        }
    }
}
