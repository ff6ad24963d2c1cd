//! The playground under *Run traffic*: its frames, and how long an action takes to show.

use crate::page::{add, frames_taken, hooked, numbers, summary};
use crate::table::{Table, log, worst};
use ringside_tests::browser::{Browser, Site, dist};
use serde_json::json;

/// Five seconds of frames.
const FRAMES: u64 = 300;
/// The events of about 20 seconds of traffic.
const LATE: u64 = 21_000;

/// Presses the button whose name begins so. The time runs to the end of the frame that shows the result, so it includes *Busy*.
const PRESS: &str = "const [name, done] = arguments;
    const turn = () => new Promise((go) => { const both = new MessageChannel(); both.port1.onmessage = go; both.port2.postMessage(0); });
    const button = [...document.querySelectorAll('#app button, #app [role=button]')]
        .find((it) => (it.ariaLabel ?? it.textContent).startsWith(name));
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

fn play_to(page: &Browser, event: u64) {
    let position = "return Number(document.querySelector('[aria-label=Timeline]').ariaValueText.match(/event (\\d+)/)[1])";
    while page.execute(position, &[]).as_u64().is_some_and(|now| now < event) {
        frames_taken(page, 30);
    }
}

pub(crate) fn measure(table: &mut Table, frame_budgets: [f64; 2]) {
    frames(table, frame_budgets);
    actions(table);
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

/// The slowest fault or repair, and the slower change of the members.
fn slowest_actions(site: &Site, traffic: Option<u64>) -> [f64; 2] {
    let page = hooked(site, "");
    if let Some(events) = traffic {
        press(&page, "Run traffic");
        play_to(&page, events);
    }
    let faults = [in_menu(&page, "Repair", "E"), in_menu(&page, "Crash", "C"), press(&page, "Restart C")];
    let members = [press(&page, "Add a node"), in_menu(&page, "Remove", "B")];
    page.assert_no_errors();
    [worst(faults), worst(members)]
}

/// An action copies the run so far, so it is timed early and late. The budgets come from the same actions without traffic.
fn actions(table: &mut Table) {
    let site = Site::start(&dist(), &[]);
    let [fault, change] = slowest_actions(&site, None);
    for (when, events) in [("3 s", LATE / 7), ("20 s", LATE)] {
        let took = slowest_actions(&site, Some(events));
        table.add(format!("crash, restart or repair after {when} of traffic"), took[0], Some(fault.round()));
        table.add(format!("*Add a node* or *Remove* after {when}"), took[1], Some(2.0 * change.round()));
    }
}
