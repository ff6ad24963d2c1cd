//! The figures of `docs/tour/controls.md`, and a loop, with a mouse, a finger and the keyboard. `player/tests/stage/tuned.rs` has their rules.

use super::Host;
use ringside_tests::browser::hand::{DRAGS_RIGHT, Hand, SWIPES_UP, TAPS, middle};
use ringside_tests::browser::{LAPTOP, PHONE, keys, root};
use serde_json::json;

/// The manual's fence with this in its first line.
pub(super) fn fence(option: &str) -> String {
    let read =
        |name| std::fs::read_to_string(root().join("docs/tour").join(name)).expect("it is in the tour");
    let page = ["controls.md", "export.md"].map(read).concat().replace('\r', "");
    let mut fences = page.split("```ringside\n").skip(1).filter_map(|part| Some(part.split_once("```")?.0));
    let text = fences
        .find(|text| text.lines().next().is_some_and(|line| line.contains(option)))
        .expect("it has such a fence");
    format!("<pre class='ringside'>{text}</pre>")
}

/// A long article that begins with these figures.
fn article(options: &[&str]) -> Host {
    let figures: String = options.iter().map(|option| fence(option)).collect();
    let host = Host::with_script(&format!(
        "<main style='max-width: 640px'><h1>Article</h1>{figures}<p style='height: 3000px'>More</p></main>"
    ));
    host.wait_ready(options.len());
    host
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn a_key_is_dragged_by_mouse_finger_and_keyboard_and_reset_appears() {
    for hand in Hand::BOTH {
        let host = article(&["tune=keys"]);
        let page = &host.page;
        hand.prepare(page);
        assert_eq!(page.all("button").names(), [""; 0], "it has no other control");
        let key = page.slider("Position of cart");
        let [x, y] = middle(&key);
        let centre = host
            .value("box(part(0, 'drawing'))[0] + box(part(0, 'drawing'))[2] / 2")
            .as_f64()
            .expect("a number");
        let mirrored = [2.0 * centre - x, y];
        hand.pull(page, [x, y], mirrored);
        host.wait_text(0, "words", "lives on C, D and E.");
        hand.release(page, mirrored);
        assert_eq!(host.value("heard(0, 'change').at(-1).detail.choices"), json!({ "keys": { "cart": 38 } }));
        key.press(&keys::LEFT.repeat(9));
        host.wait_text(0, "words", "lives on B, C and D.");
        page.button("Reset").press(keys::ENTER);
        page.button("Reset").wait_gone();
        assert_eq!(key.attribute("aria-valuenow").as_deref(), Some("62"));
        assert_eq!(host.value("players[0].shadowRoot.activeElement.ariaLabel"), "Position of cart");
        page.assert_no_errors();
    }
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn a_swipe_that_begins_on_a_control_other_than_a_handle_scrolls_and_changes_nothing() {
    for (option, role, name) in
        [("cases=", "radio", "ALL"), ("tune=r", "slider", "R"), ("tune=down", "button", "Node C, up")]
    {
        let host = article(&[option]);
        Hand::Finger.prepare(&host.page);
        for swipe in SWIPES_UP {
            host.page.execute("scrollTo(0, 0)", &[]);
            host.page.next_frame();
            Hand::stroke(&host.page, middle(&host.page.get(role, name)), swipe);
            host.page.wait_until("it has scrolled", "scrollY > 100");
        }
        assert_eq!(host.value("heard(0, 'change').length"), 0, "{option}");
        if option == "tune=r" {
            assert_eq!(host.value("part(0, 'knobs').querySelector('input').value"), "1");
        }
    }
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn a_finger_moves_a_slider_by_a_tap_or_sideways() {
    for (offsets, r) in TAPS.map(|tap| (tap, "2")).into_iter().chain(DRAGS_RIGHT.map(|drag| (drag, "3"))) {
        let host = article(&["tune=r"]);
        Hand::Finger.prepare(&host.page);
        Hand::stroke(&host.page, middle(&host.page.get("slider", "R")), offsets);
        host.page.wait_until("it is chosen", &format!("heard(0, 'change').at(-1)?.detail.choices.r === {r}"));
    }
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn sliders_and_nodes_change_their_figures_without_moving_them() {
    const PLACES: &str = "[...players].flatMap((player, of) => [player, part(of, 'drawing'), part(of, 'knobs')].map((it) => [it.offsetTop, it.offsetHeight]))";
    for ((width, height), theme) in [(LAPTOP, "light"), (PHONE, "dark")] {
        let host = article(&["tune=r", "tune=down", "tune=vnodes", "tune=keys", "loop"]);
        let page = &host.page;
        page.resize(width, height);
        host.value(&format!("document.documentElement.style.colorScheme = '{theme}'"));
        page.next_frame();
        let places = host.value(PLACES);
        host.wait_text(0, "words", "Bob asks C, which has missed the write.");
        page.slider("R").press(keys::RIGHT);
        host.wait_text(0, "words", "The get returned eggs.");
        for node in ["B", "C"] {
            page.button(&format!("Node {node}, up")).click();
            page.button(&format!("Node {node}, down")).wait();
        }
        host.wait_text(1, "drawing", "✕ timeout");
        page.slider("Virtual nodes").press(&keys::RIGHT.repeat(2));
        host.wait_text(2, "words", "4 hashed tokens");
        // The controls of a figure that is higher than the window follow the scroll position.
        host.value("scrollTo(0, 0)");
        assert_eq!(host.value(PLACES), places, "{width}");
        assert_eq!(page.accessibility_violations(), [""; 0], "{width}");
        page.assert_no_errors();
    }
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn a_loop_starts_over_rests_out_of_view_and_can_be_paused() {
    let host = article(&["loop"]);
    let page = &host.page;
    let rounds = "heard(0, 'step').filter((step, at, all) => step.detail.position < all[at - 1]?.detail.position).length";
    page.wait_until("it has started over", &format!("{rounds} > 0"));
    assert_eq!(host.value("heard(0, 'pause').length"), 0);
    host.value(
        "new Promise((done) => { new IntersectionObserver(([it]) => it.isIntersecting || setTimeout(done)).observe(players[0]); scrollTo(0, 2000); })",
    );
    let left = host.value("players[0].state()");
    (0..60).for_each(|_| page.next_frame());
    assert_eq!(host.value("players[0].state()"), left);
    page.button("Pause").click();
    page.button("Play").wait();

    page.emulate_media(&[("prefers-reduced-motion", "reduce")]);
    host.value("told.length = 0");
    page.button("Play").click();
    host.wait_pause(0);
    page.assert_no_errors();
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn a_frame_takes_tune_and_choices_and_a_script_needs_no_tune() {
    let host = Host::with_script(
        r#"<iframe title="A frame" width="640" height="540" src="RINGSIDE/embed.html#s=quorum-overlap&tune=r,w"></iframe>"#,
    );
    host.wait_ready(1);
    host.value("call(0, 'choose', { r: 3 })");
    assert_eq!(host.value("heard(0, 'change')[0].detail.choices"), json!({ "r": 3, "w": 2 }));
    assert_eq!(
        host.value("(await call(0, 'choose', { r: 9 })).error"),
        "for \"r\", the reader can choose only 1, 2, 3"
    );

    let host = Host::with_script(
        r#"<ringside-player scenario="quorum-overlap" tone="x" logo="y"></ringside-player>"#,
    );
    host.wait_ready(1);
    host.value("players[0].choose({ r: 2, down: ['E'] })");
    assert_eq!(host.value("heard(0, 'change')[0].detail.choices"), json!({ "r": 2, "down": ["E"] }));
    host.page.assert_no_errors();
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn the_old_picture_stays_until_a_new_text_is_drawn_or_has_a_mistake() {
    let host = article(&["tune=keys"]);
    host.value(
        "(globalThis.blank = 0, new MutationObserver(() => { blank += !part(0, 'drawing').querySelector('svg') || !part(0, 'grips').firstChild; })
            .observe(players[0].shadowRoot, { childList: true, subtree: true }))",
    );
    host.value("players[0].text = players[0].text.replace('62', '20')");
    host.wait_text(0, "words", "lives on B, C and D.");
    assert_eq!(host.value("blank"), 0);
    host.value("players[0].text = 'ringside = 2'");
    host.wait_text(0, "problem", "tune: \"keys\" needs a ring with positions; write ring = {");
    assert_eq!(host.value("part(0, 'drawing').querySelector('svg')"), json!(null));
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn hidden_controls_leave_no_gap_and_starlights_blocks_are_fences() {
    let hidden = [
        "Play",
        "Step back",
        "Step forward",
        "Timeline",
        "Full screen",
        "Open in Ringside",
        "Quorum",
        "Request",
    ];
    let words = hidden.map(|label| format!("'{label}' = ''")).join(", ");
    let lines = [
        "#:player controls=full bare".to_owned(),
        "ringside = 1".to_owned(),
        format!("words = {{ {words} }}"),
    ];
    let lines = lines.map(|line| format!("<div class='ec-line'>{line}</div>")).concat();
    let host = Host::with_script(&format!(
        "<figure><pre data-language='ringside'><code>{lines}</code></pre></figure>"
    ));
    host.wait_ready(1);
    assert_eq!(
        host.value("part(0, 'player').offsetHeight - part(0, 'stage').offsetHeight"),
        32,
        "its padding"
    );
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn a_lesson_offers_its_tune_at_its_last_stop_only() {
    let host = Host::with_script(r#"<ringside-player scenario="cap" controls="lesson"></ringside-player>"#);
    let page = &host.page;
    page.emulate_media(&[("prefers-reduced-motion", "reduce")]);
    host.wait_ready(1);
    for step in 1..=4 {
        assert!(!page.slider("R").exists());
        page.button("Next").click();
        page.get("group", "Lesson").wait_text(&format!("Step {step} of 4"));
    }
    page.slider("R").set_value("1");
    host.wait_text(0, "words", "Stale read: the get returned milk.");
    page.button("Back").click();
    page.slider("R").wait_gone();
    page.assert_no_errors();
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn a_scripts_request_plays_and_a_choice_that_drops_it_warns() {
    let host = Host::with_script("<ringside-player scenario='sandbox'></ringside-player>");
    host.wait_ready(1);
    host.page.execute("window.warned = []; console.warn = (text) => warned.push(text)", &[]);
    host.value("await players[0].choose({ r: 1 }), await players[0].put('k', 'v'), await players[0].play()");
    host.wait_pause(0);
    assert_eq!(host.value("[(await players[0].ops()).at(-1).outcome, warned]"), json!(["ok", []]));
    host.value("await players[0].choose({ r: 3 }), await players[0].choose({ r: 2 })");
    let warned = host.value("warned.map((text) => text.includes('dropped 1 action'))");
    assert_eq!(warned, json!([true]));
}
