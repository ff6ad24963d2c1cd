//! The views of the whole cluster, such as versions and gossip. Each agrees with a headless run of the same scenario.

use super::visit::{Visit, native, seen};
use ringside_core::NodeId;
use ringside_scene::Versions;
use ringside_scene::inspect::matrix;
use ringside_scene::rumour::Rumour;
use ringside_tests::browser::keys;

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn the_versions_of_a_key_are_those_of_the_headless_run() {
    let visit = Visit::to("#s=siblings");
    let recording = native("siblings");
    visit.to_end();
    let panel = visit.pick("Versions");
    let key = recording.trace().ops()[0].key.clone();

    let expected: Vec<String> =
        seen(&recording, recording.len(), |view| Versions::of(view, &key).sentences(view).collect());
    assert!(expected.len() > 2 && expected.iter().any(|said| said.contains("superseded;")), "{expected:?}");
    for said in &expected {
        panel.wait_text(said);
    }

    visit.page.button("To start").click();
    visit.page.region("Versions").wait_text("Nothing has been written");
    visit.page.assert_no_errors();
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn an_update_that_is_lost_is_said_to_be_lost() {
    let visit = Visit::to("#s=late-clock");
    visit.to_end();
    visit.pick("Versions").wait_text(": lost, discarded, older timestamp; no node has it");
    visit.page.assert_no_errors();
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn beliefs_that_are_not_true_are_outlined_beside_the_truth() {
    let visit = Visit::to("#s=who-says-it-is-down&at=6s");
    let recording = native("who-says-it-is-down");
    let panel = visit.tab("Members");
    let position = visit.moment().event;
    let differ = seen(&recording, position, |view| matrix(view).expect("nodes gossip").differ);
    assert_eq!(differ, 8, "B takes the four others for down, and each of them B");
    panel.wait_text("8 beliefs are wrong");
    let outlined = "return document.querySelectorAll('.matrix .differs').length";
    assert_eq!(visit.page.execute(outlined, &[]), 8);
    visit.to_end();
    panel.wait_text("All beliefs are correct.");

    let of = NodeId(1);
    panel.get("button", "Gossip about B").click();
    let position = visit.moment().event;
    let rumour = seen(&recording, position, |view| Rumour::newest(view, of)).expect("it gossips");
    for at in [position, position - 1] {
        visit.scrub(at);
        visit.wait_moment("at an event", |now| now.event == at);
        for sentence in seen(&recording, at, |view| rumour.told(view)) {
            panel.wait_text(&sentence);
        }
    }
    assert_eq!(panel.get("button", "Gossip about B").attribute("aria-pressed").as_deref(), Some("true"));
    assert_eq!(visit.page.accessibility_violations(), Vec::<String>::new());
    visit.page.assert_no_errors();
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn a_selected_message_is_described_in_its_tab() {
    let visit = Visit::to("#s=one-put-three-copies");
    let panel = visit.tab("Message");
    panel.wait_text("No message selected");
    // The first step is a sentence; the second one the put.
    visit.move_by("Step forward");
    visit.move_by("Step forward");
    visit.page.region("Ring").press(keys::DOWN);
    visit.tab("Message").wait_text("write from");
    visit.page.assert_no_errors();
}
