//! A sample of views and controls with real clicks, also right to left and in a zoomed container. `tests/pictures/crossed.rs`
//! has all of them natively.

use super::Host;
use super::tuned::fence;
use ringside_tests::browser::hand::{Hand, middle};
use ringside_tests::browser::{PHONE, keys};
use serde_json::json;

const DATACENTERS: &str = "ringside = 2
cluster = { preset = 'cassandra', datacenters = { east = ['db-1', 'db-2', 'db-3'], west = ['db-4', 'db-5', 'db-6'] } }
step = [{ put = { key = 'session:42', value = 'in', via = 'db-1', client = 'web' } }]";
const PLACED: &str = "ringside = 2
ring = { tokens = { db-1 = 10, db-2 = 30, db-3 = 50, db-4 = 70, db-5 = 90 }, keys = { 'session:42' = 22 } }
step = [{ put = { key = 'session:42', value = 'in' } }]";
/// The attributes of what surrounds a figure.
const SURROUNDINGS: [&str; 4] = [
    "",
    "dir='rtl' lang='he'",
    "style='zoom: 0.8'",
    "style='transform: scale(0.7); transform-origin: 40px 0'",
];

fn figure(around: &str, options: &str, scenario: &str) -> Host {
    in_a_column(around, &format!("<pre class='ringside'>#:player {options}\n{scenario}</pre>"))
}

fn in_a_column(around: &str, block: &str) -> Host {
    let host = Host::with_script(&format!(
        "<main style='max-width: 700px'><h1>Replicas</h1><div {around}>{block}</div><p style='height: 3000px'>More</p></main>"
    ));
    host.wait_ready(1);
    host
}

/// The box of the first text of the picture with these words. A node's name on its disc comes before its name in a chart.
fn text(words: &str) -> String {
    format!(
        "[...part(0, 'drawing').querySelectorAll('text')].filter((it) => it.textContent === '{words}').map(box)[0]"
    )
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn a_click_on_a_nodes_name_crashes_it_wherever_the_figure_is() {
    let views = [("cluster", DATACENTERS), ("ring", PLACED), ("rebalancing", PLACED), ("cluster", PLACED)];
    for (around, (view, scenario)) in
        SURROUNDINGS.iter().zip(views).chain(SURROUNDINGS[1..].iter().zip([views[0]; 3]))
    {
        let host = figure(around, &format!("tune=down view={view} hide=tally"), scenario);
        for (width, node) in [(1366, "db-2"), (390, "db-5")] {
            host.page.resize(width, PHONE.1);
            (0..3).for_each(|_| host.page.next_frame());
            host.click(&text(node));
            host.page.button(&format!("Node {node}, down")).wait();
        }
        assert_eq!(host.value("heard(0, 'change').at(-1).detail.choices.down"), json!(["db-2", "db-5"]));
        host.page.assert_no_errors();
    }
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn a_right_to_left_page_gets_the_same_picture_and_hebrew_runs_from_the_right() {
    const TEXTS: &str = "[...part(0, 'drawing').querySelectorAll('text')].map((it) => Math.round(box(it)[0] - box(part(0, 'drawing'))[0]))";
    let [usual, mirrored] =
        ["", "dir='rtl'"].map(|around| figure(around, "tune=r caption='db-3 החמיץ את הכתיבה'", PLACED));
    assert_eq!(mirrored.value(TEXTS), usual.value(TEXTS));
    let direction = |name| mirrored.value(&format!("getComputedStyle(part(0, '{name}')).direction"));
    assert_eq!([direction("caption"), direction("words")], ["rtl", "ltr"]);
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn cases_are_radios_whose_arrow_keys_stay_in_the_figure_and_whose_answer_is_announced() {
    const PLACES: &str =
        "[players[0], part(0, 'drawing'), part(0, 'knobs')].map((it) => [it.offsetTop, it.offsetHeight])";
    for width in [1366, 390] {
        let host = in_a_column("", &fence("cases=\"ONE"));
        let page = &host.page;
        page.resize(width, PHONE.1);
        page.next_frame();
        host.value("(globalThis.leaked = 0, addEventListener('keydown', () => (leaked += 1)))");
        let places = host.value(PLACES);
        assert_eq!(page.get("radiogroup", "Cases").all("radio").names(), ["ONE", "QUORUM", "ALL"]);
        assert_eq!(page.all("button").names(), [""; 0], "it has no other control");
        assert_eq!(host.value("part(0, 'words').ariaLive"), "polite");
        host.wait_text(0, "words", "Stale read");
        page.get("radio", "ONE").press(keys::RIGHT);
        host.wait_text(0, "words", "The get returned eggs.");
        assert_eq!(page.get("radio", "QUORUM").attribute("aria-checked").as_deref(), Some("true"));
        page.get("radio", "ALL").click();
        page.wait_until("it is chosen", "heard(0, 'change').at(-1).detail.choices.case === 'ALL'");
        assert_eq!((host.value(PLACES), host.value("leaked")), (places, json!(0)));
        assert_eq!(page.accessibility_violations(), [""; 0]);
        page.button("Reset").click();
        page.button("Reset").wait_gone();
        assert_eq!(page.get("radio", "ONE").attribute("aria-checked").as_deref(), Some("true"));
        page.assert_no_errors();
    }
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn a_finger_drags_a_key_downwards_at_once_and_two_taps_move_it_too() {
    for (hand, around) in
        [(Hand::Finger, ""), (Hand::Finger, SURROUNDINGS[1]), (Hand::Mouse, SURROUNDINGS[2])]
    {
        let host = figure(around, "tune=keys", PLACED);
        let page = &host.page;
        hand.prepare(page);
        let key = page.slider("Position of session:42");
        let position =
            || key.attribute("aria-valuenow").and_then(|it| it.parse::<u32>().ok()).expect("a number");
        let start = middle(&key);
        let below = [start[0], start[1] + 70.0];
        hand.pull(page, start, below);
        hand.release(page, below);
        page.poll(|| if position() > 25 { Ok(()) } else { Err("the key has not moved".to_owned()) });
        assert_eq!(host.value("scrollY"), 0);

        hand.tap(page, &key);
        page.wait_until("it is selected", "part(0, 'selected') !== null");
        hand.tap_at(page, start);
        page.poll(|| if position() == 22 { Ok(()) } else { Err(format!("the key is at {}", position())) });
        page.assert_no_errors();
    }
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn a_name_is_not_broken_at_its_hyphen_and_a_hosts_class_is_no_misspelling() {
    let host = figure("", &format!("tune=r caption='{}'", "missed by db-3, ".repeat(30)), PLACED);
    host.value("players[0].setAttribute('class', 'wide'), players[0].setAttribute('palette', 'tol')");
    for width in [340, 365, 390] {
        host.page.resize(width, PHONE.1);
        let broken = "[...part(0, 'caption').querySelectorAll('[translate=no]')].filter((it) => box(it)[3] > 20 || it.getClientRects().length > 1)";
        assert_eq!(host.value(&format!("{broken}.length")), 0);
    }
    assert_eq!(host.value("part(0, 'caption').querySelectorAll('[translate=no]').length"), 30);
    host.page.assert_no_errors();
}
