//! The design challenges, and the recap on which the course ends.

use super::visit::{Visit, assert_in_sight};
use ringside_tests::browser::{Browser, PHONE, Site, dist, keys};
use serde_json::json;

/// Waits until the requirements are met or not, in this order.
#[track_caller]
fn wait_met(page: &Browser, wanted: &[bool]) {
    let met = "[...document.querySelectorAll('[aria-label=Requirements] li')].map((it) => !it.textContent.includes(': not met.'))";
    page.wait_until(
        "the requirements have answered",
        &format!("String({met}) === String({})", json!(wanted)),
    );
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn a_challenge_is_solved_by_keyboard_and_survives_a_reload() {
    let visit = Visit::to("#lessons");
    let page = &visit.page;
    page.get("list", "Design challenges").get("link", "A shopping cart").press(keys::ENTER);
    wait_met(page, &[false, false, false]);
    assert_eq!(page.accessibility_violations(), Vec::<String>::new());
    page.get("checkbox", "Sloppy quorum").press(" ");
    wait_met(page, &[true, false, false]);
    page.get("list", "Requirements").wait_text("Alice's put was acknowledged, and then lost");
    page.reload();
    wait_met(page, &[true, false, false]);
    page.slider("W").press(keys::RIGHT);
    wait_met(page, &[false, false, false]);
    page.press(keys::LEFT);
    page.press(keys::TAB);
    page.press(keys::TAB);
    assert_eq!(page.focused().1, "Keep siblings");
    page.press(keys::ENTER);
    page.region("Challenge").wait_text("All requirements are met. Each side must");
    assert_eq!(page.accessibility_violations(), Vec::<String>::new());
    page.button("Next challenge").press(keys::ENTER);
    page.get("heading", "Account settings").wait();
    visit.reload_at("#lessons");
    page.get("link", "A shopping cart ✓ done").wait();
    page.get("link", "Continue: Account settings").wait();
    page.assert_no_errors();
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn a_solution_that_was_shown_does_not_mark_a_challenge_as_done() {
    let visit = Visit::to("#s=design-cart");
    let page = &visit.page;
    page.button("Show a solution").click();
    wait_met(page, &[true; 3]);
    page.reload();
    wait_met(page, &[true; 3]);
    page.button("Lessons").click();
    let challenges = page.get("list", "Design challenges");
    challenges.wait_text("A shopping cart");
    assert!(!challenges.text().contains("done"), "{}", challenges.text());
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn a_challenge_is_solved_on_a_phone_and_its_sliders_stay_in_place() {
    let visit = Visit::to("#s=design-catalogue");
    let page = &visit.page;
    page.resize_to(PHONE);
    wait_met(page, &[true, false, true, true]);
    let place = || {
        page.slider("W")
            .eval("const { x, y, width } = this.getBoundingClientRect(); return [x, y + scrollY, width]")
    };
    let before = place();
    page.slider("R").set_value("1");
    wait_met(page, &[true, true, true, false]);
    page.button("To start").click();
    page.button("Watch").click();
    page.region("Narration").wait_text("Stale read");
    page.button("It cannot be done").click();
    page.region("Challenge").wait_text("Not quite: it can be done.");
    page.slider("W").hover();
    page.slider("W").set_value("3");
    page.region("Challenge").wait_text("The writers pay.");
    assert_eq!(place(), before);
    [page.slider("W"), page.button("Next challenge")].iter().for_each(assert_in_sight);
    assert_eq!(page.accessibility_violations(), Vec::<String>::new());
    page.assert_no_errors();
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn a_requirement_that_is_not_guaranteed_plays_a_counterexample() {
    let visit = Visit::to("#s=design-account&tune=r=2+w=2");
    let page = &visit.page;
    page.get("list", "Requirements").wait_text("Not guaranteed, although it held in this story");
    page.button("Watch").click();
    page.region("Narration").wait_text("Violated: fresh reads");
    page.get("list", "Requirements").wait_text("it held in the original story");
    page.get("checkbox", "Sloppy quorum").click();
    page.get("list", "Requirements").wait_text("Guaranteed unless a disk is lost or the ring changes");
    page.assert_no_errors();
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn an_embedded_challenge_plays_a_counterexample() {
    let (site, page) = (Site::start(&dist(), &[]), Browser::in_real_time());
    page.open_raw(&site.url("embed.html#s=design-account&controls=challenge"));
    let root = "document.querySelector('ringside-player')?.shadowRoot";
    page.wait_until("it has its sliders", &format!("{root}?.querySelector('.design input')"));
    let script = format!(
        "for (const name of ['R', 'W']) {{
           const slider = {root}.querySelector(`.design [aria-label=${{name}}]`);
           slider.value = 2;
           slider.dispatchEvent(new Event('input'));
         }}
         {root}.querySelector('.requirements button:not([hidden])').click();"
    );
    page.execute(&script, &[]);
    page.wait_until(
        "the get is stale",
        &format!("/Violated/.test({root}.querySelector('.words').textContent)"),
    );
    page.assert_no_errors();
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn the_last_challenge_leads_to_the_recap_which_prints_on_two_sheets() {
    let visit = Visit::to("#s=design-partition");
    let page = &visit.page;
    page.button("It cannot be done").click();
    page.region("Challenge").wait_text("Right: it cannot be done.");
    page.button("Recap").click();
    page.get("heading", "Recap").wait();
    page.wait_until(
        "every still is there",
        "[...document.querySelectorAll('.recap img')].every((it) => it.naturalWidth > 0)",
    );
    assert_eq!(page.accessibility_violations(), Vec::<String>::new());
    for (width, height) in [(8.27, 11.69), (8.5, 11.0)] {
        let pdf = page.cdp("Page.printToPDF", &json!({ "paperWidth": width, "paperHeight": height }));
        let sheets = page
            .execute(r"return atob(arguments[0]).match(/\/Type\s*\/Page\b/g).length", &[pdf["data"].clone()]);
        assert_eq!(sheets, 2, "{width} × {height} inches");
    }
    page.button("Glossary").click();
    for term in ["CAP", "consistent hashing", "linearizable", "phi"] {
        page.region("All terms").wait_text(term);
    }
    page.press(keys::ESCAPE);
    page.get("link", "Quorums").click();
    page.region("Lesson").wait_text("Lesson 5 of 12");
    page.assert_no_errors();
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn a_solved_challenge_is_embedded_shared_and_edited_unsolved() {
    let visit = Visit::to("#s=design-account");
    let page = &visit.page;
    let snippet = |name: &str, part: &str| {
        page.poll(|| {
            Some(page.textbox(name).value()).filter(|text| text.contains(part)).ok_or_else(|| part.to_owned())
        })
    };
    page.button("Show a solution").click();
    wait_met(page, &[true; 3]);
    page.button("Embed").click();
    snippet("Element", "<ringside-player scenario=\"design-account\" controls=\"challenge\">");
    let fence = snippet("Code block", "[challenge]");
    assert!(fence.contains("#:player controls=challenge\n") && fence.contains("\nr = 1\n"), "{fence}");
    page.combobox("Controls").choose("transport");
    snippet("Code block", "\nquorum = \"strict\"\n");
    assert!(!snippet("Frame", "#v1.").contains("tune="));
    page.press(keys::ESCAPE);
    page.button("Share").click();
    snippet("Link", "&tune=");
    page.get("checkbox", "Link to the unsolved challenge instead").click();
    page.wait_until(
        "it has no settings",
        "document.querySelector('[aria-label=Link]').value.endsWith('#s=design-account')",
    );
    page.press(keys::ESCAPE);
    page.button("Editor").click();
    assert!(fence.contains(super::editor::settled(page).trim()));
    page.assert_no_errors();
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn in_a_low_frame_the_requirements_stay_below_the_settings() {
    let (site, page) = (Site::start(&dist(), &[]), Browser::in_real_time());
    page.resize(390, 500);
    page.open_raw(&site.url("embed.html#s=design-cart&controls=challenge"));
    let part = |selector| {
        format!(
            "document.querySelector('ringside-player')?.shadowRoot?.querySelector('{selector}')?.getBoundingClientRect()"
        )
    };
    let (last_setting, list) = (part(".design > :last-child"), part(".requirements"));
    page.wait_until(
        "they do not overlap",
        &format!("{list}?.height > 0 && {last_setting}.bottom <= {list}.top"),
    );
}
