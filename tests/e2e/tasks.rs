//! The task of every lesson can be done with the controls that its step shows.

use super::course::go_on_to;
use super::lessons::lessons;
use super::visit::Visit;
use ringside_sim::Act;
use ringside_sim::lesson::{Deed, Way};

/// The settings that tasks ask for, in order: lesson, role, name and value.
const SETTINGS: &[[&str; 4]] = &[
    ["both-sides-say-ok", "combobox", "Quorum", "strict"],
    ["deleted-data-comes-back", "combobox", "Tombstones", "all replicas"],
    ["near-or-everywhere", "combobox", "W, puts wait for", "each-quorum"],
    ["one-site-is-gone", "combobox", "W, puts wait for", "local-quorum"],
    ["overlap", "slider", "R", "2"],
    ["puzzle-lost-bread", "combobox", "Hint window", "3 h"],
    ["same-sum", "slider", "R", "1"],
    ["same-sum", "slider", "W", "2"],
    ["stale-tombstone", "combobox", "Tombstones", "all replicas"],
    ["truncated-clock-zombie", "combobox", "Clock limit", "none"],
];

/// Uses one control for each action.
fn perform<'a>(visit: &Visit, deeds: &[Deed], settings: &mut impl Iterator<Item = &'a [&'a str; 4]>) {
    let controls = visit.page.get("group", "Controls for this task");
    controls.wait();
    let (buttons, mut pressed) = (controls.all("button").names(), Vec::new());
    for Deed { act, .. } in deeds {
        if matches!(act, Act::Set(_)) {
            match settings.next().expect("the setting is listed") {
                [_, "slider", name, value] => controls.get("slider", name).set_value(value),
                [_, role, name, value] => controls.get(role, name).choose(value),
            }
        } else {
            // Equal actions share a button.
            if !pressed.contains(&act) {
                pressed.push(act);
            }
            controls
                .get("button", &buttons[pressed.iter().take_while(|known| **known != act).count()])
                .click();
        }
        visit.page.wait_until("it is done", "!document.querySelector('main').ariaBusy");
    }
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn every_task_can_be_done_with_its_own_controls() {
    let visit = Visit::to("");
    let (page, mut undone) = (&visit.page, Vec::new());
    let panel = page.region("Lesson");
    for (name, scenario, lesson) in lessons() {
        let mut settings = SETTINGS.iter().filter(|setting| setting[0] == name);
        visit.reload_at(&format!("#s={name}&stage=story"));
        for (step, stop) in (1..).zip(&lesson.stops) {
            go_on_to(page, step);
            match stop.task.as_ref().map(|task| &task.way) {
                Some(Way::Deeds(deeds)) => perform(&visit, deeds, &mut settings),
                Some(Way::Select(nodes)) => {
                    nodes.iter().for_each(|node| visit.select_node(scenario.setup().name(*node), "up"));
                }
                Some(Way::Vnodes(least)) => {
                    panel.get("slider", "Virtual nodes").set_value(&(least + 7).to_string());
                    panel.wait_text("Done.");
                }
                None => {}
            }
        }
        page.button("Workbench").click();
        visit.to_end();
        page.wait_until(
            "checked",
            "document.querySelector('main:not([aria-busy]) .lesson[data-judged=true]')",
        );
        let steps = panel.get("list", "Steps").all("button").names();
        let tasks = steps.into_iter().zip(&lesson.stops).filter(|(_, stop)| stop.task.is_some());
        undone.extend(tasks.filter(|(step, _)| !step.ends_with(", done")).map(|(step, _)| (name, step)));
    }
    assert_eq!(undone, []);
    page.assert_no_errors();
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn a_wrong_setting_is_called_wrong_and_the_picture_has_no_buttons_that_leave_the_story() {
    let visit = Visit::to("#s=near-or-everywhere&stage=story");
    let page = &visit.page;
    let panel = page.region("Lesson");
    go_on_to(page, 2);
    for (level, response) in [("3", "Not quite: the get returned “milk”"), ("all", "Bob got the oat milk.")]
    {
        panel.get("combobox", "W, puts wait for").choose(level);
        page.button("Next").click();
        panel.wait_text(response);
        page.button("Back").click();
    }
    assert!(!page.get("group", "Datacenters, racks and clients").exists());
    page.assert_no_errors();
}
