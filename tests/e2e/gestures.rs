//! Touching the playground's ring, with a mouse, a finger and the keyboard.

use super::visit::Visit;
use ringside_tests::browser::hand::{Hand, Place, SWIPES_UP, between, middle};
use ringside_tests::browser::{Browser, Locator, PHONE, keys};
use serde_json::json;

/// The playground in a window that suits a hand.
fn playground(hand: Hand) -> Visit {
    let visit = Visit::to("");
    hand.prepare(&visit.page);
    visit
}

fn grip<'a>(page: &'a Browser, name: &str) -> Locator<'a> {
    page.slider(&format!("Position of {name}"))
}

fn place(page: &Browser, name: &str) -> Place {
    middle(&grip(page, name))
}

#[track_caller]
fn wait_position(page: &Browser, name: &str, wanted: &str) {
    page.poll(|| match grip(page, name).attribute("aria-valuenow") {
        Some(now) if now == wanted => Ok(()),
        now => Err(format!("{name} is at {now:?}, not at {wanted}")),
    });
}

fn undo(visit: &Visit) {
    if !visit.page.button("Undo").exists() {
        visit.pop_up("More controls");
    }
    visit.page.button("Undo").click();
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn a_dragged_key_gets_other_replicas_at_once_and_the_run_is_repeated_on_release() {
    for hand in Hand::BOTH {
        let visit = playground(hand);
        let page = &visit.page;
        let to = between(place(page, "B"), place(page, "C"), 0.5);
        hand.pull(page, place(page, "cart"), to);
        visit.picture("Ring").wait_text("Replicas of cart: C, D and E.");
        hand.release(page, to);
        visit.picture("Ring").wait_text("E holds eggs");
        wait_position(page, "cart", "40");
        undo(&visit);
        wait_position(page, "cart", "99");
        page.assert_no_errors();
    }
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn selecting_the_key_and_then_a_place_on_the_ring_moves_it() {
    for hand in Hand::BOTH {
        let visit = playground(hand);
        let page = &visit.page;
        // Position 20 is the mirror image of B, which is at 30.
        let top = place(page, "cart");
        let [bottom, right] = ["C", "B"].map(|name| place(page, name));
        let centre = [bottom[0], f64::midpoint(top[1], bottom[1])];
        hand.tap(page, &grip(page, "cart"));
        page.wait_until("it is selected", "document.querySelector('.handles .selected') !== null");
        hand.tap_at(page, [right[0], centre[1] * 2.0 - right[1]]);
        wait_position(page, "cart", "20");
        page.assert_no_errors();
    }
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn a_dragged_node_takes_over_a_range_and_is_not_selected_by_that() {
    for hand in Hand::BOTH {
        let visit = playground(hand);
        let page = &visit.page;
        let to = between(place(page, "B"), place(page, "C"), 0.5);
        hand.pull(page, place(page, "B"), to);
        visit.picture("Ring").wait_text("B owns 30 %.");
        hand.release(page, to);
        page.status().wait_text("The put succeeded.");
        visit.picture("Ring").wait_text("B at 40");
        assert!(!page.button("Crash B").exists(), "{hand:?}");
        page.assert_no_errors();
    }
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn arrow_keys_move_the_key_and_a_node_and_one_undo_takes_back_each() {
    let visit = Visit::to("");
    let page = &visit.page;
    grip(page, "cart").press(&keys::RIGHT.repeat(12));
    wait_position(page, "cart", "11");
    visit.picture("Ring").wait_text("Replicas of cart: B, C and D.");
    grip(page, "A").press(&keys::RIGHT.repeat(20));
    wait_position(page, "A", "31");
    undo(&visit);
    wait_position(page, "A", "10");
    wait_position(page, "cart", "11");
    undo(&visit);
    wait_position(page, "cart", "99");
    page.assert_no_errors();
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn a_line_across_the_ring_partitions_it_and_selecting_the_line_heals_it() {
    for hand in Hand::BOTH {
        let visit = playground(hand);
        let page = &visit.page;
        let height = between(place(page, "A"), place(page, "B"), 0.5)[1];
        let (from, to) = ([place(page, "D")[0] - 20.0, height], [place(page, "B")[0] + 20.0, height]);
        hand.pull(page, from, between(from, to, 0.5));
        hand.release(page, between(from, to, 0.5));
        assert!(!page.button("Heal the partition").exists(), "half a line cuts nothing: {hand:?}");
        hand.pull(page, from, to);
        visit.picture("Ring").wait_text("A, E | B, C, D");
        hand.release(page, to);
        page.status().wait_text("A and E cannot reach the others.");
        assert_eq!(page.accessibility_violations(), Vec::<String>::new());
        hand.tap(page, &page.button("Heal the partition"));
        page.button("Heal the partition").wait_gone();
        page.assert_no_errors();
    }
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn a_swipe_that_scrolls_changes_nothing() {
    let visit = playground(Hand::Finger);
    let page = &visit.page;
    let from = [between(place(page, "C"), place(page, "D"), 0.5)[0], place(page, "C")[1] + 10.0];
    let keeps = |selector: &str| {
        page.wait_until("it is there", &format!("document.querySelector('{selector}')"));
        let count = format!("return document.querySelectorAll('{selector}').length");
        let state = || (visit.moment(), visit.caption(), page.execute(&count, &[]));
        let before = state();
        for swipe in SWIPES_UP {
            Hand::stroke(page, from, swipe);
            page.wait_until("it has scrolled", "scrollY > 50");
            page.execute("scrollTo(0, 0)", &[]);
            page.next_frame();
            assert_eq!(state(), before, "{selector}, {swipe:?}");
        }
    };
    Hand::Finger.tap(page, &grip(page, "cart"));
    keeps(".handles .selected");
    page.slider("R").set_value("1");
    keeps(".worst-case");
    visit.pop_up("More controls");
    keeps(".popover[open]");
    assert!(!page.button("Heal the partition").exists());
    Hand::Finger.tap_at(page, from);
    page.wait_until("a tap has closed both", "!document.querySelector('.worst-case, .popover[open]')");
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn a_finger_drags_a_node_downwards_where_the_handles_touch_action_is_ignored() {
    let visit = playground(Hand::Finger);
    let page = &visit.page;
    page.execute("document.querySelectorAll('.nodes').forEach((svg) => svg.style.touchAction = 'auto')", &[]);
    let to = between(place(page, "A"), place(page, "B"), 0.5);
    Hand::Finger.pull(page, place(page, "A"), to);
    Hand::Finger.release(page, to);
    page.status().wait_text("Replayed on the changed ring, as if A had always been at 20.");
    page.assert_no_errors();
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn the_keyboard_cuts_nodes_off_and_heals() {
    let visit = Visit::to("");
    let page = &visit.page;
    let off = || {
        ["Step back", "Undo", "Start over"].map(|name| page.button(name).attribute("aria-disabled").is_some())
    };
    assert_eq!(off(), [true; 3]);
    for node in ["A", "E"] {
        page.button(&format!("Node {node}, up")).press(keys::ENTER);
        page.button(&format!("Cut off {node}")).press(keys::ENTER);
    }
    page.status().wait_text("A and E cannot reach the others.");
    assert_eq!(off(), [false; 3]);
    page.button("Node A, up").press(keys::ENTER);
    page.get("group", "Actions of A").wait_text("On this side, requests are Bob’s.");
    page.button("Heal the partition").press(keys::ENTER);
    page.button("Heal the partition").wait_gone();
    page.assert_no_errors();
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn a_message_in_flight_is_dropped_from_a_card_beside_it() {
    for hand in [Some(Hand::Mouse), Some(Hand::Finger), None] {
        let visit = playground(hand.unwrap_or(Hand::Mouse));
        let page = &visit.page;
        for caption in ["The client puts", "Node A stores eggs"] {
            page.button("Next").click();
            page.status().wait_text(caption);
        }
        let handles = page.get("group", "Handles");
        let name =
            page.poll(|| handles.all("button").names().pop().ok_or("no message has a button".to_owned()));
        let message = handles.get("button", &name);
        match hand {
            Some(hand) => hand.tap(page, &message),
            None => message.press(keys::ENTER),
        }
        let (card, at) = (page.get("group", "Actions of the message").bounds(), middle(&message));
        assert!((card.x - at[0]).max(at[0] - card.x - card.width) < 50.0, "{card:?} is far from {at:?}");
        assert_eq!(page.accessibility_violations(), Vec::<String>::new());
        page.button("Drop").press(keys::ENTER);
        visit.ask("Get");
        visit.picture("Ring").wait_text("no response: C");
        page.assert_no_errors();
    }
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn right_after_a_replica_has_crashed_a_node_that_is_no_replica_serves_a_put_and_a_get() {
    let visit = playground(Hand::Mouse);
    let page = &visit.page;
    for (node, action, result) in [
        ("A", "Crash A", "Node A crashes."),
        ("D", "Put via D", "The put succeeded."),
        ("D", "Get via D", "The get returned honey."),
    ] {
        Hand::Mouse.tap(page, &grip(page, node));
        page.button(action).click();
        page.status().wait_text(result);
    }
    page.assert_no_errors();
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn a_pinch_on_a_node_zooms_and_a_swipe_then_pans_and_neither_changes_the_run() {
    let visit = playground(Hand::Finger);
    let page = &visit.page;
    page.cdp(
        "Emulation.setDeviceMetricsOverride",
        &json!({ "width": PHONE.0, "height": PHONE.1, "deviceScaleFactor": 1, "mobile": true }),
    );
    page.next_frame();
    let [x, y] = place(page, "B");
    for step in 0..=8 {
        let apart = f64::from(step) * 4.0;
        let fingers = json!([{ "x": x + apart, "y": y - apart }, { "x": x - 90.0 - apart, "y": y }]);
        let kind = if step == 0 { "touchStart" } else { "touchMove" };
        page.cdp("Input.dispatchTouchEvent", &json!({ "type": kind, "touchPoints": fingers }));
    }
    Hand::Finger.release(page, [x, y]);
    page.wait_until(
        "the page is zoomed",
        "document.querySelector('.stage.zoomed') && visualViewport.offsetLeft > 0",
    );
    Hand::Finger.pull(page, [10.0, y - 60.0], [380.0, y - 60.0]);
    Hand::Finger.release(page, [380.0, y - 60.0]);
    page.wait_until("the page has panned", "visualViewport.offsetLeft === 0");
    wait_position(page, "B", "30");
    assert!(!page.button("Heal the partition").exists());
    page.assert_no_errors();
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn the_card_of_a_node_is_whole_and_after_a_crash_leaves_the_key_free_to_drag() {
    const IS_WHOLE: &str = "const { left, right, top, bottom } = this.getBoundingClientRect();
        return [left + 2, right - 2].every((x) => this.contains(document.elementFromPoint(x, (top + bottom) / 2)));";
    for hand in Hand::BOTH {
        let visit = playground(hand);
        let page = &visit.page;
        for node in ["B", "C", "D", "E", "A"] {
            page.button(&format!("Node {node}, up")).press(keys::ENTER);
            page.button(&format!("Crash {node}")).wait();
            page.next_frame();
            assert_eq!(
                page.get("group", &format!("Actions of {node}")).eval(IS_WHOLE),
                true,
                "{node}, {hand:?}"
            );
        }
        hand.tap(page, &page.button("Crash A"));
        page.button("Node A, down").wait();
        assert_eq!(
            page.get("group", "Actions of A").exists(),
            matches!(hand, Hand::Mouse),
            "a phone closes the card"
        );
        visit.at_rest();
        let to = between(place(page, "B"), place(page, "C"), 0.5);
        hand.pull(page, place(page, "cart"), to);
        hand.release(page, to);
        wait_position(page, "cart", "40");
        page.assert_no_errors();
    }
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn a_press_on_a_comparison_returns_to_the_run() {
    for hand in Hand::BOTH {
        let visit = Visit::to("");
        let page = &visit.page;
        visit.ask("Put");
        page.button("Compare").click();
        hand.prepare(page);
        hand.tap(page, &page.region("Comparison"));
        page.region("Ring").wait();
        page.assert_no_errors();
    }
}
