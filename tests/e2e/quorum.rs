//! The worst case, which answers the playground's sliders in the ring's panel or in the Quorum view.

use super::visit::{Visit, assert_in_sight};
use ringside_tests::browser::{LAPTOP, PHONE, keys};
use serde_json::Value;

fn open_tab(visit: &Visit) -> Value {
    visit.page.get("tablist", "View").eval("return this.querySelector('[aria-selected=true]').textContent")
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn a_slider_is_answered_while_it_is_dragged_and_the_run_changes_when_it_is_released() {
    let visit = Visit::to("");
    let page = &visit.page;
    let drag = |to: u32| {
        page.slider("R")
            .eval(&format!("this.value = {to}; this.dispatchEvent(new Event('input', {{bubbles: true}}))"));
    };
    let before = visit.moment();
    drag(1);
    visit.picture("Ring").wait_text("A read can be stale");
    assert_eq!(open_tab(&visit), "Ring");
    drag(2);
    visit.picture("Ring").wait_text("The quorums overlap");
    page.status().wait_text("fallback");
    assert_eq!(visit.moment(), before);
    // The picture has the one verdict.
    assert!(!page.slider("R").description().contains("stale"), "{}", page.slider("R").description());

    page.get("checkbox", "Sloppy quorum").click();
    let caption = page.status();
    page.poll(|| Some(()).filter(|()| !caption.text().contains("fallback")).ok_or_else(|| caption.text()));
    page.slider("W").set_value("1");
    for part in ["A read can be stale", "C holds eggs"] {
        visit.picture("Ring").wait_text(part);
    }
    for (size, theme) in [(LAPTOP, "light"), (PHONE, "dark")] {
        page.resize(size.0, size.1);
        page.emulate_media(&[("prefers-color-scheme", theme), ("prefers-reduced-motion", "reduce")]);
        page.next_frame();
        assert_in_sight(&page.slider("W"));
        assert_in_sight(&page.button("Watch it happen"));
        assert_eq!(page.accessibility_violations(), Vec::<String>::new(), "{size:?}");
    }
    visit.ask("Get");
    visit.picture("Ring").wait_text("get cart: eggs");
    page.assert_no_errors();
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn every_way_back_leads_from_the_worst_case_to_the_run() {
    let visit = Visit::to("");
    let page = &visit.page;
    let ways: [&dyn Fn(); 3] =
        [&|| page.get("tab", "Ring").click(), &|| page.region("Ring").press(keys::ESCAPE), &|| {
            page.slider("Position of cart").press(keys::RIGHT);
        }];
    for way in ways {
        let key = if page.slider("W").value() == "1" { keys::RIGHT } else { keys::LEFT };
        page.slider("W").press(key);
        let picture = visit.picture("Ring");
        picture.wait_text("Written: ");
        way();
        page.poll(|| {
            Some(()).filter(|()| !picture.text().contains("Written: ")).ok_or_else(|| picture.text())
        });
    }
    page.assert_no_errors();
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn a_link_an_embed_and_a_picture_have_the_worst_case() {
    let visit = Visit::to("");
    let page = &visit.page;
    page.slider("R").set_value("1");
    visit.pop_up("More figures");
    page.get("button", "R = 2, W = 2: gets are never stale").wait();
    page.button("Embed").click();
    let embed = page.get("dialog", "Embed");
    embed.get("combobox", "View").wait_chosen("What if");
    page.press(keys::ESCAPE);
    embed.wait_gone();
    page.button("More").click();
    page.button("Save picture").click();
    let picture = page.get("dialog", "Save picture");
    picture.get("combobox", "View").wait_chosen("What if");
    page.press(keys::ESCAPE);
    picture.wait_gone();

    let link = visit.link();
    visit.reload_at(&link[link.find('#').expect("a link has a fragment")..]);
    visit.picture("Ring").wait_text("can be stale");
    visit.pick("Quorum");
    visit.picture("Quorum").wait_text("A read can be stale");
    page.slider("R").set_value("2");
    visit.picture("Quorum").wait_text("The read is fresh");
    assert_eq!(open_tab(&visit), "Quorum");
    page.assert_no_errors();
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn the_table_for_five_replicas_is_whole() {
    let visit = Visit::to("#s=five-nodes");
    visit.page.resize_to(LAPTOP);
    visit.page.slider("N").set_value("5");
    visit.page.slider("R").set_value("1");
    visit.pop_up("More figures");
    let is_whole = "[...document.querySelectorAll('.what-if .cells[data-columns=\"5\"]')].some((it) => {
        const column = it.closest('.what-if');
        return it.scrollWidth <= it.clientWidth && it.scrollHeight <= column.clientHeight && column.scrollWidth <= column.clientWidth })";
    visit.page.wait_until("nothing of the table is cut", is_whole);
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn history_restores_no_values_into_the_sliders() {
    let visit = Visit::to(&ringside_tests::own_cluster());
    let page = &visit.page;
    page.slider("N").wait_value("3");
    // A browser restores the state of controls by their order, unless they opt out.
    let restored = "return document.querySelectorAll('input[type=range]:not([autocomplete=off])').length";
    assert_eq!(page.execute(restored, &[]), 0);
    page.get("link", "Take the lesson").click();
    page.region("Lesson").wait();
    page.back();
    for (name, value) in [("N", "3"), ("R", "2"), ("W", "2")] {
        page.slider(name).wait_value(value);
    }
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn the_placed_ring_can_be_hashed_and_brought_back() {
    let visit = Visit::to("#s=five-nodes&view=rebalancing");
    let (page, picture) = (&visit.page, visit.picture("Rebalancing"));
    picture.wait_text("1 placed token each");
    page.button("Hash again").click();
    picture.wait_text("1 hashed token each");
    page.button("Placed ring").click();
    picture.wait_text("1 placed token each");
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn the_playground_s_own_ring_has_no_controls_that_call_it_placed() {
    let visit = Visit::to("#s=five-nodes&view=rebalancing");
    let page = &visit.page;
    assert_eq!(page.slider("Virtual nodes").attribute("aria-valuetext").as_deref(), Some("off"));
    assert!(!page.button("Placed ring").exists());
}
