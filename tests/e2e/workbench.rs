//! The workbench's basic controls: what they are called, and what typing, dragging and pressing does.

use super::visit::{Visit, text};
use ringside_tests::browser::Browser;

const SANDBOX: &str = "#s=sandbox";

/// How many elements match a selector, hidden ones included.
fn count(page: &Browser, selector: &str) -> u64 {
    let count = page.execute("return document.querySelectorAll(arguments[0]).length", &[selector.into()]);
    count.as_u64().expect("a number")
}

fn text_of(page: &Browser, selector: &str) -> String {
    text(&page.execute("return document.querySelector(arguments[0]).textContent", &[selector.into()]))
}

#[track_caller]
fn assert_run_is_empty(visit: &Visit) {
    visit.page.next_frame();
    let now = visit.moment();
    assert_eq!((now.event, now.of, now.time.as_str()), (0, 0, "0 ms"));
}

#[track_caller]
fn wait_field_error(page: &Browser, part: &str) {
    page.wait_until(part, &format!("document.querySelector('.field-error').textContent.includes('{part}')"));
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn the_transport_and_the_sliders_have_their_names() {
    let visit = Visit::unfolded(SANDBOX);
    let page = &visit.page;
    for name in ["To start", "Step back", "Play", "Step forward", "To end", "Undo", "Start over"] {
        page.button(name).wait();
    }
    for name in ["Nodes", "Virtual nodes", "N", "R", "W", "Speed", "Timeline"] {
        assert_eq!(page.slider(name).attribute("type").as_deref(), Some("range"), "{name}");
    }
    assert_eq!(page.combobox("Step size").options(), ["event", "message", "request", "gossip round"]);
    assert_eq!(count(page, "#app output"), 0);
    assert_eq!(count(page, "#app [style]"), 0, "the policy of the page allows no style attribute");
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn play_becomes_pause_and_back() {
    let visit = Visit::moving(SANDBOX);
    let page = &visit.page;
    page.button("Put").click();
    page.button("Pause").wait();
    assert!(!page.button("Play").exists());
    page.button("Pause").click();
    page.button("Play").click();
    page.button("Pause").wait();
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn a_put_is_stepped_to_its_answer_and_back() {
    let visit = Visit::moving(SANDBOX);
    let page = &visit.page;
    page.button("Put").click();
    page.button("Pause").click();
    visit.wait_moment("the put is on the timeline", |now| now.event == 1);
    let panel = page.region("Inspector");
    assert!((2..50).contains(&visit.step_until(&panel, "ok after").len()));
    visit.move_by("Step back");
    page.poll(|| if panel.text().contains("ok after") { Err("the answer stays".into()) } else { Ok(()) });
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn a_key_that_no_store_takes_is_refused_beside_its_field() {
    let visit = Visit::to(SANDBOX);
    let (page, key) = (&visit.page, visit.page.textbox("Key"));
    key.set_value(&"k".repeat(257));
    wait_field_error(page, "256 bytes");
    assert_eq!(key.attribute("aria-describedby").as_deref(), Some("key-error"));
    page.button("Put").click();
    assert_run_is_empty(&visit);

    key.set_value("");
    page.button("Get").click();
    wait_field_error(page, "at least one");
    assert_run_is_empty(&visit);

    key.set_value("cart");
    page.wait_until("the error is gone", "!document.querySelector('.field-error')");
    assert_eq!(key.attribute("aria-invalid"), None);
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn a_value_that_is_too_long_is_refused_beside_its_field() {
    let visit = Visit::moving(SANDBOX);
    let page = &visit.page;
    page.textbox("Value").set_value(&"v".repeat(65_537));
    wait_field_error(page, "65536 bytes");
    page.button("Put").click();
    assert_run_is_empty(&visit);
    page.button("Get").click();
    visit.wait_moment("a get needs no value", |now| now.event == 1);
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn a_slider_counts_when_it_is_let_go_not_while_it_is_dragged() {
    let visit = Visit::to(SANDBOX);
    let slider = visit.page.slider("W");
    slider.eval("this.value = 3; this.dispatchEvent(new Event('input', {bubbles: true}))");
    visit.page.poll(|| {
        let shown = slider.eval("return this.parentElement.querySelector('.slider-value').textContent");
        if shown == "3" { Ok(()) } else { Err(format!("the number beside W is {shown}")) }
    });
    assert_run_is_empty(&visit);
    slider.eval("this.dispatchEvent(new Event('change', {bubbles: true}))");
    visit.wait_moment("one action", |now| (now.event, now.of, now.time.as_str()) == (1, 1, "0 ms"));
    assert_eq!(slider.value(), "3");
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn lowering_n_takes_r_and_w_along_and_says_so() {
    let visit = Visit::to(SANDBOX);
    let page = &visit.page;
    page.slider("N").set_value("1");
    page.status().wait_text("W was lowered to 1");
    assert_eq!(["N", "R", "W"].map(|name| page.slider(name).value()), ["1"; 3]);
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn other_nodes_make_another_run_and_keep_the_old_one() {
    let visit = Visit::unfolded(SANDBOX);
    let page = &visit.page;
    visit.ask("Put");
    page.slider("Nodes").set_value("7");
    page.button("Node G, up").wait();
    assert_eq!(page.get("group", "Nodes").all("button").count(), 7);
    assert_eq!(page.combobox("Branches").options(), ["first run", "7 nodes"]);
    assert_run_is_empty(&visit);
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn one_status_speaks_and_is_never_empty() {
    let visit = Visit::moving(SANDBOX);
    let page = &visit.page;
    let status = || {
        assert_eq!(count(page, "#app [role=status]"), 1);
        text_of(page, "[aria-label=Narration] .status")
    };
    assert_ne!(status(), "");
    for name in ["Step back", "Put", "Step forward", "To end", "Step forward", "Undo", "Undo", "Start over"] {
        page.button(name).click();
        page.next_frame();
        assert_ne!(status(), "", "after {name}");
    }
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn nodes_are_buttons_with_one_tab_stop() {
    let visit = Visit::to(SANDBOX);
    assert_eq!(visit.page.get("group", "Nodes").all("button").count(), 5);
    assert_eq!(count(&visit.page, "[aria-label=Nodes] [role=button][tabindex='0']"), 1);
    visit.select_node("B", "up");
    visit.crash_or_restart("Crash", "B", ["up", "down"]);
    visit.crash_or_restart("Restart", "B", ["down", "up"]);
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn fewer_controls_leave_the_playground_layout_and_the_url_remembers_it() {
    let visit = Visit::to(SANDBOX);
    let page = &visit.page;
    let place = || text_of(page, "[aria-label=Places] [aria-current=page]");
    let sections = |name: &str| count(page, &format!("section[aria-label='{name}']"));
    assert_eq!(place(), "Workbench");
    page.region("Inspector").wait();

    page.button("Fewer controls").click();
    page.wait_until("the inspector is gone", "!document.querySelector('[aria-label=Inspector]')");
    page.wait_until("the URL says so", "location.hash === '#s=sandbox&stage=story'");
    assert_eq!(place(), "Playground");
    assert_eq!(["Ring", "Narration", "Transport"].map(sections), [1; 3]);
    assert_eq!(["Sequence diagram", "Event log", "Settings"].map(sections), [0; 3]);
    assert!(text_of(page, ".about").contains("An empty cluster"));

    page.button("Workbench").click();
    page.region("Inspector").wait();
    page.wait_until("the URL says so", "location.hash === '#s=sandbox'");
}
