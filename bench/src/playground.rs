//! The playground under *Run traffic*: its frames, and how long an action takes to show.

use crate::page::{add, frames_taken, hooked, numbers, profiled, summary};
use crate::runs;
use crate::table::{Table, log, worst};
use ringside_core::Span;
use ringside_sim::Recording;
use ringside_tests::browser::{Browser, Site, dist};
use serde_json::json;
use std::time::Instant;

/// Five seconds of frames.
const FRAMES: u64 = 300;
/// The events of about 20 seconds of traffic.
const LATE: u64 = 24_000;
/// How much of the heavy traffic has passed when it is measured.
const HEAVY: Span = Span::from_secs(50);
/// The clock's position, as an expression of JavaScript.
const POSITION: &str =
    "Number(document.querySelector('[aria-label=Timeline]')?.ariaValueText.match(/event (\\d+)/)?.[1])";

/// Presses the button with this name, or else one whose name begins so. The time runs to the end of the frame that shows the result, so it includes *Busy*.
const PRESS: &str = "const [name, done] = arguments;
    const turn = () => new Promise((go) => { const both = new MessageChannel(); both.port1.onmessage = go; both.port2.postMessage(0); });
    const buttons = [...document.querySelectorAll('#app button, #app [role=button]')], named = (it) => it.ariaLabel ?? it.textContent;
    const button = buttons.find((it) => named(it) === name) ?? buttons.find((it) => named(it).startsWith(name));
    (async () => {
        await new Promise((go) => requestAnimationFrame(go));
        await turn();
        const began = performance.now();
        button.dispatchEvent(new MouseEvent('click', { bubbles: true }));
        do await turn(); while (document.querySelector('main').ariaBusy === 'true');
        const frames = window.framesTaken.length;
        while (window.framesTaken.length === frames) await turn();
        done([window.frameEnded - began]);
    })();";

fn press(page: &Browser, name: &str) -> f64 {
    let took = numbers(&page.execute_async(PRESS, &[json!(name)]))[0];
    log("ms", name, took);
    took
}

fn in_menu(page: &Browser, verb: &str, node: &str) -> f64 {
    press(page, &format!("Node {node}"));
    press(page, &format!("{verb} {node}"))
}

fn position(page: &Browser) -> u64 {
    page.execute(&format!("return {POSITION}"), &[]).as_u64().expect("the timeline names its event")
}

fn play_to(page: &Browser, event: u64) {
    while position(page) < event {
        frames_taken(page, 30);
    }
}

pub(crate) fn measure(table: &mut Table, frame_budgets: [f64; 2], heavy_budgets: [f64; 2]) {
    let heavy = runs::heavy_traffic();
    frames(table, frame_budgets);
    heavy_frames(table, &heavy, heavy_budgets);
    actions(table, &heavy);
}

/// The page, a moment after it has begun to play late in the heavy traffic.
fn playing_heavy(site: &Site, run: &Recording) -> Browser {
    let late = run.position_at(run.acts()[0].at + HEAVY);
    let page = hooked(site, &runs::in_playground(run, late));
    page.wait_until("it is there", &format!("{POSITION} >= {late}"));
    press(&page, "Play");
    play_to(&page, late + 1_000);
    page
}

fn heavy_frames(table: &mut Table, run: &Recording, budgets: [f64; 2]) {
    let site = Site::start(&dist(), &[]);
    let page = playing_heavy(&site, run);
    let (from, began) = (run.trace().time_of(position(&page)), Instant::now());
    add(
        table,
        "overloaded, after 50 s at 500 requests/s",
        &[summary("heavy", &frames_taken(&page, FRAMES))],
        budgets,
    );
    let played = run.trace().time_of(position(&page)).since(from).as_micros() as f64;
    table.add_in(
        "×",
        "real time against simulated time then",
        began.elapsed().as_micros() as f64 / played,
        Some(1.1),
    );
    page.assert_no_errors();
}

fn frames(table: &mut Table, budgets: [f64; 2]) {
    let site = Site::start(&dist(), &[]);
    let page = hooked(&site, "");
    press(&page, "Run traffic");
    // The first frames are slower, since they do everything for the first time.
    frames_taken(&page, 30);
    add(table, "*Run traffic*, first seconds", &[summary("first", &frames_taken(&page, FRAMES))], budgets);
    play_to(&page, LATE);
    in_menu(&page, "Crash", "C");
    add(table, "its last seconds, with a crash", &[summary("last", &frames_taken(&page, FRAMES))], budgets);
    page.assert_no_errors();
}

/// The times to open a close-up, of the slowest fault or repair, and of the slower change of the members.
fn slowest_actions(page: &Browser) -> [f64; 3] {
    let times = profiled(page, || {
        let close_up = press(page, "Step through");
        press(page, "Back to traffic");
        let faults = [in_menu(page, "Repair", "E"), in_menu(page, "Crash", "C"), press(page, "Restart C")];
        let members = [press(page, "Add a node"), in_menu(page, "Remove", "B")];
        [close_up, worst(faults), worst(members)]
    });
    page.assert_no_errors();
    times
}

/// An action should cost the same at any time, so it is timed early and late.
fn actions(table: &mut Table, heavy: &Recording) {
    let site = Site::start(&dist(), &[]);
    let mut add_rows = |when: &str, page: Browser| {
        let [close_up, fault, change] = slowest_actions(&page);
        table.add(format!("crash, restart or repair after {when}"), fault, Some(100.0));
        table.add("*Add a node* or *Remove* then", change, Some(200.0));
        table.add("*Step through* then", close_up, Some(100.0));
    };
    for (when, events) in [("3 s of traffic", LATE / 7), ("20 s", LATE)] {
        let page = hooked(&site, "");
        press(&page, "Run traffic");
        play_to(&page, events);
        add_rows(when, page);
    }
    add_rows("50 s of that overload", playing_heavy(&site, heavy));
}
