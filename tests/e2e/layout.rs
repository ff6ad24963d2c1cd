//! The picture stays in its place, and nothing covers it or a control.

use super::course::go_on_to;
use super::visit::{Visit, assert_in_sight, native};
use ringside_tests::browser::{Browser, LAPTOP, PHONE, keys};
use ringside_tests::own_cluster;
use serde_json::{Value, json};

/// Where the picture is in the document.
fn place(page: &Browser) -> Value {
    page.next_frame();
    page.execute("const { x, y, width, height } = document.querySelector('.ring .stage').getBoundingClientRect(); return [x, y + scrollY, width, height]", &[])
}

fn on_a_phone(fragment: &str) -> Visit {
    let visit = Visit::to(fragment);
    visit.page.resize_to(PHONE);
    visit
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn the_stage_of_a_phone_stays_in_place_while_controls_are_used() {
    let visit = on_a_phone(&own_cluster());
    let page = &visit.page;
    let before = place(page);
    visit.type_request("basket", "bread");
    for slider in ["R", "W", "N"] {
        page.slider(slider).press(keys::LEFT);
        assert_eq!(place(page), before, "{slider}");
    }
    for button in [
        "Put",
        "Get",
        "Crash a replica",
        "Restart",
        "Split the network",
        "Heal",
        "Repair a stale replica",
        "Add a node",
        "Step back",
    ] {
        visit.ask(button);
        assert_eq!(place(page), before, "{button}");
        assert_in_sight(&page.region("Narration"));
    }
    visit.pick("Ring");
    assert_in_sight(&page.region("Ring"));
    page.get("link", "Take the lesson").focus();
    assert_eq!(place(page), before, "with a picked view and the document scrolled");

    visit.reload_at("#s=sandbox");
    visit.unfold();
    let before = place(page);
    page.get("form", "New node").get("button", "Join").click();
    assert_eq!(place(page), before, "the last control of the workbench");
    page.assert_no_errors();
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn dragging_the_nodes_slider_reaches_every_value() {
    let visit = Visit::to("#s=sandbox");
    let page = &visit.page;
    // The narrowest column of settings.
    page.resize(1024, 768);
    let slider = page.slider("Nodes");
    slider.hover();
    slider.eval("window.met = new Set(); this.addEventListener('input', () => met.add(this.valueAsNumber))");
    let track = slider.bounds();
    page.drag_right(track.x + 2.0, track.y + track.height / 2.0, track.width as u32 + 8);
    assert_eq!(page.execute("return [...met]", &[]), json!((1..=24).collect::<Vec<_>>()));
    page.status().wait_text("24 nodes");

    for (name, typed, said) in [("Nodes", "30", "30 nodes"), ("Virtual nodes", "100", "100 tokens")] {
        page.get("spinbutton", &format!("{name}, exact number")).fill(typed);
        page.press(keys::ENTER);
        page.status().wait_text(said);
        page.slider(name).wait_value(typed);
    }
    page.assert_no_errors();
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn taps_in_lesson_one_do_not_move_the_ring() {
    let visit = on_a_phone("#s=consistent-hashing&stage=story");
    let page = &visit.page;
    go_on_to(page, 1);
    let before = place(page);
    for step in 2..=3 {
        go_on_to(page, step);
        assert_eq!(place(page), before, "step {step}");
    }
    let other = page.button("Node B, up").bounds();
    for node in ["E", "A", "C"] {
        visit.select_node(node, "up");
        assert_eq!(place(page), before, "{node}");
        assert_eq!(page.button("Node B, up").bounds(), other, "{node}");
    }
    page.region("Lesson").wait_text("Done.");
    page.assert_no_errors();
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn captions_cover_no_controls_in_lessons_four_and_five() {
    let visit = on_a_phone("");
    let page = &visit.page;
    let panel = page.region("Lesson");
    let all_in_sight = || {
        for role in ["button", "slider", "link"] {
            for name in panel.all(role).names() {
                let control = panel.get(role, &name);
                control.eval("this.scrollIntoView({ block: 'nearest' })");
                assert_in_sight(&control);
            }
        }
    };
    for name in ["stale-read", "overlap"] {
        visit.reload_at(&format!("#s={name}&stage=story"));
        for (step, stop) in (1..).zip(&native(name).scenario().lesson.as_ref().expect("it is a lesson").stops)
        {
            go_on_to(page, step);
            all_in_sight();
            if stop.task.is_some() {
                // The result of a task adds to the panel.
                page.button("Next").click();
                all_in_sight();
            }
        }
    }
    page.assert_no_errors();
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn node_buttons_and_tabs_cover_nothing_of_the_picture() {
    const OVER: &str = "const picture = document.querySelector('.ring .stage').getBoundingClientRect();
        return [...document.querySelectorAll(':is(.views, .theatre) :is(button, summary):not(.legend *, .actions *, .trail *)')].filter((e) => {
            const { top, bottom } = e.getBoundingClientRect();
            return e.checkVisibility() && bottom > picture.top + 0.5 && top < picture.bottom - 0.5;
        }).map((e) => e.textContent);";
    let visit = Visit::to("");
    let page = &visit.page;
    let is_free = |when: &str| {
        for (width, height) in [PHONE, (1024, 768), LAPTOP] {
            page.resize(width, height);
            page.next_frame();
            assert_eq!(page.execute(OVER, &[]), json!([]), "{when}, {width} × {height}");
        }
    };
    visit.select_node("C", "up");
    page.button("Crash C").wait();
    is_free("the playground");
    visit.reload_at("#s=sandbox");
    visit.select_node("C", "up");
    is_free("the workbench");
    visit.unfold();
    page.combobox("Datacenters").choose("two");
    visit.pick("Datacenters");
    visit.select_node("C", "up");
    is_free("datacenters");
    for name in ["Crash east", "Crash west"] {
        assert_in_sight(&page.button(name));
    }
    page.button("Partition").click();
    is_free("the sides of a partition");
    page.assert_no_errors();
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn a_long_value_breaks_no_answer_and_many_chapters_keep_three_labels_apart() {
    let visit = Visit::to("");
    let page = &visit.page;
    // A lower window has no room for the answers.
    page.resize(1366, 768);
    visit.type_request("cart", r#"{"items":["milk","eggs"],"total":123456}"#);
    for _ in 0..10 {
        visit.ask("Put");
    }
    let lines_of_answer = "const range = document.createRange();
        range.selectNodeContents(this.querySelector('li:last-child > :last-child'));
        return [range.toString(), range.getClientRects().length];";
    assert_eq!(page.get("list", "What clients saw").eval(lines_of_answer), json!(["ok", 1]));
    let labels_are_apart = "const room = document.querySelector('.chapters').getBoundingClientRect();
        const labels = [...document.querySelectorAll('.chapters span')].map((it) => it.getBoundingClientRect());
        return labels.map(({ left, right, width }, at) =>
            width > 60 && left > (labels[at - 1]?.right ?? room.left) - 1 && right < room.right + 1);";
    assert_eq!(page.execute(labels_are_apart, &[]), json!([true, true, true]));
    page.assert_no_errors();
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn on_a_phone_a_card_is_whole_and_frees_the_requests_after_a_crash() {
    let visit = Visit::to("");
    visit.page.resize_to(PHONE);
    visit.type_request("shoes", "red");
    visit.ask("Put");
    visit.select_node("C", "up");
    assert_in_sight(&visit.page.button("Repair C"));
    visit.page.button("Crash C").click();
    visit.page.get("group", "Actions of C").wait_gone();
    assert_in_sight(&visit.page.button("Get"));
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn play_or_another_tab_closes_the_card_of_a_node() {
    let visit = Visit::to("");
    visit.ask("Put");
    visit.select_node("C", "up");
    visit.page.button("Crash C").click();
    visit.page.get("group", "Actions of C").get("button", "Restart C").wait();
    visit.page.button("Play").click();
    visit.page.get("group", "Actions of C").wait_gone();
    visit.select_node("B", "up");
    visit.pick("Gossip");
    visit.page.get("group", "Actions of B").wait_gone();
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn the_panel_grows_for_the_rows_of_fallbacks() {
    let visit = Visit::to("");
    let is_high = |pixels: u32| format!("document.querySelector('.ring-panel').offsetHeight === {pixels}");
    visit.ask("Put");
    visit.page.wait_until("the panel has room for three rows", &is_high(200));
    visit.select_node("C", "up");
    visit.page.button("Crash C").click();
    visit.ask("Put");
    visit.page.wait_until("the panel has room for five rows", &is_high(260));
}
