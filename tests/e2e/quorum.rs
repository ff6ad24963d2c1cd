//! The Quorum view, which answers the playground's sliders.

use super::visit::{Visit, assert_in_sight};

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
    visit.picture("Quorum").wait_text("A read can be stale: 1 + 2 is not more than 3");
    drag(2);
    visit.picture("Quorum").wait_text("a fallback can still break this");
    assert_eq!(visit.moment(), before);

    page.get("checkbox", "Sloppy quorum").click();
    let picture = visit.picture("Quorum");
    page.poll(|| Some(()).filter(|()| !picture.text().contains("fallback")).ok_or_else(|| picture.text()));
    page.slider("W").set_value("1");
    picture.wait_text("Bob gets milk");
    for (size, theme) in [((1366, 768), "light"), ((390, 844), "dark")] {
        page.resize(size.0, size.1);
        page.emulate_media(&[("prefers-color-scheme", theme), ("prefers-reduced-motion", "reduce")]);
        page.next_frame();
        page.get("button", "R = 2, W = 2: gets are never stale").wait();
        assert_in_sight(&page.slider("W"));
        assert_eq!(page.accessibility_violations(), Vec::<String>::new(), "{size:?}");
    }
    visit.ask("Get");
    visit.picture("Ring").wait_text("get cart: eggs");
    page.assert_no_errors();
}
