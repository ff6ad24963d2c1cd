//! End-to-end tests of the page in Chromium.
//!
//! `windows.rs` resizes the page through 44 windows, and fails if a control is covered, two parts overlap or anything scrolls
//! sideways.

mod accessibility;
mod branches;
mod challenges;
mod cluster;
mod course;
mod editor;
mod editor_input;
mod editor_moments;
mod essentials;
mod excerpts;
mod experiments;
pub(crate) mod export;
mod failures;
mod faults;
mod files;
mod first_example;
mod first_screen;
mod gestures;
mod guarantees;
mod harness;
mod help;
mod history;
mod invalid_input;
mod keyboard;
mod layout;
mod lecture;
mod lessons;
mod lessons_on_a_phone;
mod links;
mod log;
mod manual_actions;
mod node_menu;
mod operators;
mod pending_messages;
mod pictures;
mod playing;
mod quorum;
mod rack_buttons;
mod racks;
mod readers;
mod reload;
mod sandbox;
mod scale;
mod scenarios;
mod settings;
mod small_windows;
mod speech;
mod stages;
mod steps;
mod structure;
mod tasks;
mod traffic;
pub(crate) mod translation;
mod views;
mod visit;
mod what_if;
mod why;
mod windows;
mod workbench;

use ringside_tests::browser::{Browser, Site, dist};

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn the_page_loads_without_an_error_and_is_accessible() {
    let site = Site::start(&dist(), &[]);
    let page = Browser::start();
    page.open(&site.url(""));

    assert_eq!(page.all("heading").names().first().map(String::as_str), Some("Ringside"));
    assert_eq!(page.execute("return document.querySelectorAll('h1').length", &[]), 1);
    assert_eq!(page.all("main").count(), 1);
    for scheme in ["light", "dark"] {
        page.emulate_media(&[("prefers-color-scheme", scheme)]);
        page.next_frame();
        assert_eq!(page.accessibility_violations(), Vec::<String>::new(), "{scheme}");
    }
    let missing: Vec<_> = site.asked().into_iter().filter(|path| path.starts_with("missing")).collect();
    assert_eq!(missing, Vec::<String>::new());
    page.assert_no_errors();
}

/// A lesson with Markdown and HTML in its texts, and without the optional keys.
pub(crate) const QUIZ: &str = r#"ringside = 1
title = "A **quiz**"
step = [{ at = "1ms", put = { key = "cart", value = "Käse" }, say = "`Käse` <img src=x> in **cart**." }]
[[lesson.stop]]
at = "0ms"
question = "Acks of `put` <img src=x>?"
choices = ["`1`", "**2**"]
answer = 1
because = "还有**两个**副本。"
"#;
