//! Lessons can be walked by keyboard alone, and what the page then says is done is what `ringside run` says is. `player` walks every
//! lesson natively, and `tasks` does so with a mouse.

use super::visit::{Visit, native};
use ringside_scene::markdown::plain;
use ringside_sim::ScenarioFile;
use ringside_sim::lesson::{Lesson, Stop, walk};
use ringside_sim::scenario::builtins;
use ringside_tests::browser::keys;
use std::collections::BTreeSet;
use std::mem::discriminant;

/// More tab stops than a story has.
const MOST_STOPS: usize = 80;

/// Every built-in lesson: its name and what it is.
pub(crate) fn lessons() -> Vec<(&'static str, ScenarioFile, Lesson)> {
    let read = |(name, file): (&'static str, &str)| {
        let scenario = ScenarioFile::parse(file).unwrap_or_else(|error| panic!("{name}: {error}"));
        let lesson = scenario.scenario().lesson.clone()?;
        Some((name, scenario, lesson))
    };
    builtins().filter_map(read).collect()
}

/// Enough lessons to have every kind of stop: by its view, its question, its task, its comparison, and the controls of a last one.
fn lessons_of_every_kind() -> impl Iterator<Item = (&'static str, ScenarioFile, Lesson)> {
    let mut seen = BTreeSet::new();
    lessons().into_iter().filter(move |(_, file, lesson)| {
        let before = seen.len();
        for (number, stop) in lesson.stops.iter().enumerate() {
            let way = stop.task.as_ref().map(|task| discriminant(&task.way));
            seen.insert(format!("view {:?}", file.view_at(number)));
            seen.insert(format!("{:?}", (stop.question.is_some(), way, file.versus_at(number).is_some())));
        }
        seen.insert(format!("tune {:?}", file.lesson_tune()));
        seen.len() > before
    })
}

/// Moves the focus with Tab, or with Shift and Tab, until a button of that name has it.
#[track_caller]
pub(crate) fn tab_to(visit: &Visit, name: &str) {
    /// The side of the focus on which the button with that text lies: -1, 1, or 0 for neither.
    const SIDE: &str =
        "const buttons = [...document.querySelectorAll(':is(.lesson, .transport) button:not([aria-label])')], focus = document.activeElement;
        const button = buttons.find((button) => button.textContent.trim() === arguments[0]);
        if (!button || button === focus) return 0;
        return focus.compareDocumentPosition(button) & Node.DOCUMENT_POSITION_PRECEDING ? -1 : 1;";
    let back = [keys::SHIFT, keys::TAB].concat();
    for _ in 0..MOST_STOPS {
        let side = visit.page.execute(SIDE, &[name.into()]);
        if side == 0 && visit.page.focused() == ("button".to_owned(), name.to_owned()) {
            return;
        }
        visit.page.press(if side == -1 { &back } else { keys::TAB });
    }
    panic!("no Tab leads to {name}; the focus is on {:?}", visit.page.focused());
}

fn step_name(lesson: &Lesson, number: usize, stop: &Stop, done: bool) -> String {
    let done = if done { ", done" } else { "" };
    format!("Step {} of {}: {}{done}", number + 1, lesson.stops.len(), stop.name)
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn every_kind_of_stop_can_be_walked_by_keyboard_alone() {
    let visit = Visit::to("#s=sandbox");
    let page = &visit.page;
    for (name, scenario, lesson) in lessons_of_every_kind() {
        visit.reload_at(&format!("#s={name}&stage=story"));
        let panel = page.region("Lesson");
        let count = lesson.stops.len();
        panel.wait_text(&format!("{count} steps"));
        for (number, stop) in lesson.stops.iter().enumerate() {
            match number % 3 {
                0 => page.press(keys::PAGE_DOWN),
                turn => {
                    tab_to(&visit, "Next");
                    page.press(if turn == 1 { keys::ENTER } else { keys::SPACE });
                }
            }
            panel.wait_text(&format!("step {} of {count}", number + 1));
            page.status().wait_text(&plain(&stop.say));
            page.status().wait_text(&format!("Step {} of {count}: {}", number + 1, stop.name));
            if let Some(question) = &stop.question {
                let answer = &question.choices[question.answer as usize - 1];
                let wrong = &question.choices[question.answer as usize % question.choices.len()];
                assert!(!panel.text().contains(&question.because), "{name}: predict first");
                tab_to(&visit, &plain(wrong));
                page.press(keys::ENTER);
                panel.wait_text(&format!("The answer is “{answer}”."));
                tab_to(&visit, answer);
                page.press(keys::SPACE);
                panel.wait_text("Right.");
                page.status().wait_text("Right.");
            }
            if stop.task.is_some() {
                tab_to(&visit, "Next");
                page.press(keys::ENTER);
                page.next_frame();
            }
        }
        if !scenario.takeaways().is_empty() {
            page.press(keys::PAGE_DOWN);
        }
        for takeaway in scenario.takeaways() {
            panel.wait_text(&plain(takeaway));
        }
        assert_eq!(page.accessibility_violations(), Vec::<String>::new(), "{name}");
        assert_eq!(page.all("status").count(), 1, "{name}");
        // Only the workbench has a timeline.
        page.button("Workbench").click();
        page.slider("Timeline").press(keys::END);
        visit.wait_moment("the end of the run", |now| now.event == now.of);
        let (walked, run) = walk(&scenario);
        let end = visit.moment();
        assert_eq!(end.of, run.len(), "{name}: the walk on the page is the walk of the command line");
        page.wait_until("judged", "document.querySelector('.lesson[data-judged=true]')");
        for ((number, stop), walked) in lesson.stops.iter().enumerate().zip(&walked) {
            assert_ne!(walked.done, Some(false), "{name}, {}: {}", stop.name, walked.why);
            panel.get("button", &step_name(&lesson, number, stop, walked.done == Some(true))).wait();
        }
        page.assert_no_errors();
    }
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn playing_pauses_at_stops_and_page_keys_turn_anywhere() {
    let visit = Visit::moving("#s=stale-read");
    let page = &visit.page;
    let panel = page.region("Lesson");
    panel.wait_text("4 steps");
    // Three ways on: play, Next, and Next again while it plays.
    page.button("Play").click();
    page.status().wait_text("Step 1 of 4: Milk.");
    page.button("Play").wait();
    page.button("Next").click();
    page.status().wait_text("Step 2 of 4: Bob asks. There is a question.");
    page.button("Play").wait();
    // So slowly that it does not come there by itself.
    visit.slow_down();
    page.button("Next").click();
    page.button("Pause").wait();
    assert!(!page.button("Next").exists(), "the button says that it skips");
    page.button("Skip").click();
    page.status().wait_text("Step 3 of 4: A stale read. There is a task.");
    // Wherever the focus is, in a slider and in a field, too.
    page.slider("Timeline").press(keys::PAGE_UP);
    page.status().wait_text("Step 2 of 4");
    page.slider("R").press(keys::PAGE_UP);
    page.status().wait_text("Step 1 of 4");
    assert_eq!(page.slider("R").value(), "1");
    page.textbox("Key").press(keys::PAGE_UP);
    page.status().wait_text("At the beginning");
    panel.get("button", "Step 3 of 4: A stale read").click();
    page.status().wait_text("Step 3 of 4");
    assert_eq!(visit.moment().time, "25 ms");
    page.button("Back").click();
    page.status().wait_text("Step 2 of 4");

    // A lesson blocks nothing: beyond its last stop, and in runs without one, everything goes on as ever.
    visit.to_end();
    panel.wait_text("step 4 of 4");
    page.button("Next lesson").wait();
    visit.reload_at("#s=sandbox");
    assert!(!page.region("Lesson").exists());
    page.slider("N").press(keys::PAGE_DOWN);
    page.slider("N").wait_value("2");
    page.assert_no_errors();
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn what_a_visitor_does_alone_counts_too() {
    let visit = Visit::to("#s=read-repair");
    let page = &visit.page;
    let panel = page.region("Lesson");
    for step in 1..=2 {
        page.button("Next").click();
        page.status().wait_text(&format!("Step {step} of 4"));
    }
    panel.wait_text("Your turn:");
    visit.type_request("cart", "");
    visit.ask("Get");
    // The get is played to its outcome, so its result is there, and one Next goes on.
    panel.get("button", "Step 2 of 4: One replica is stale, done").wait();
    let told = visit.moment();
    page.button("Next").click();
    page.status().wait_text("Step 3 of 4");
    assert_ne!(visit.moment(), told);
    let lesson = native("read-repair").scenario().lesson.clone().expect("it is a lesson");
    panel.wait_text(&lesson.stops[1].task.as_ref().expect("it asks for something").then);
    page.button("Undo").click();
    panel.get("button", "Step 2 of 4: One replica is stale").wait();
    page.assert_no_errors();
}
