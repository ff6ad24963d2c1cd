//! The page under its reader's settings: zoom, a large default font, a dark extension, a sandbox.

use super::visit::Visit;
use ringside_tests::browser::{Browser, PHONE, Site, dist, keys};
use serde_json::json;

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn a_low_window_has_room_for_the_requirements_of_a_challenge() {
    // The requirements and the controls that cannot be scrolled into sight as a whole.
    let cut_off = "return [...document.querySelectorAll('.requirements li, .design input, .challenge-ways button')].filter((part) => {
          part.scrollIntoView({ block: 'nearest' });
          const { left, top, bottom } = part.getBoundingClientRect();
          return ![top + 3, bottom - 3].every((y) => part.contains(document.elementFromPoint(left + 6, y)));
        }).map((part) => part.ariaLabel ?? part.textContent)";
    for name in ["design-cart", "design-account"] {
        let visit = Visit::to(&format!("#s={name}"));
        for (width, height) in [(844, 390), (683, 384), (640, 360), (960, 480), (360, 560)] {
            visit.page.resize(width, height);
            visit.page.next_frame();
            assert_eq!(visit.page.execute(cut_off, &[]), json!([]), "{name}, {width} × {height}");
        }
    }
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn on_a_phone_on_its_side_the_legends_button_is_beside_the_picture() {
    let visit = Visit::to("");
    let overlap = "const [one, other] = ['.legend > button', '.stage'].map((it) => document.querySelector(it).getBoundingClientRect());
        return Math.min(other.bottom - one.top, other.right - one.left)";
    for (width, height) in [(844, 390), (683, 384)] {
        visit.page.resize(width, height);
        visit.page.next_frame();
        let pixels = visit.page.execute(overlap, &[]).as_f64();
        assert!(pixels.is_some_and(|pixels| pixels < 1.0), "{width} × {height}: {pixels:?}");
    }
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn the_header_stays_one_row_with_a_large_default_font() {
    let visit = Visit::to("");
    let page = &visit.page;
    let rows = "const header = document.querySelector('.header');
        const rem = parseFloat(getComputedStyle(document.documentElement).fontSize);
        return [rem, header.offsetHeight < 3.5 * rem, header.scrollWidth <= header.clientWidth]";
    for fragment in ["#s=quorum-overlap&stage=story&stop=2", "#s=quorum-overlap"] {
        visit.reload_at(fragment);
        for font in [20, 24] {
            page.cdp("Page.setFontSizes", &json!({ "fontSizes": { "standard": font } }));
            for (width, height) in [(1920, 1080), (1440, 900), (1280, 720), (1024, 768), PHONE] {
                page.resize(width, height);
                page.next_frame();
                assert_eq!(
                    page.execute(rows, &[]),
                    json!([font, true, true]),
                    "{fragment}, {width} × {height}"
                );
            }
        }
    }
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn dark_reader_is_asked_to_leave_the_colours_alone() {
    let visit = Visit::to("");
    assert_eq!(
        visit.page.execute("return document.querySelectorAll('meta[name=darkreader-lock]').length", &[]),
        1
    );
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn every_form_works_in_a_frame_that_may_not_submit_one() {
    let outer = "<!doctype html><title>Outer</title><link rel='icon' href='data:,'>
        <iframe sandbox='allow-scripts' width='1400' height='860' src='index.html#s=sandbox'></iframe>";
    let site = Site::start(&dist(), &[("outer.html", outer)]);
    let page = Browser::start();
    page.emulate_media(&[("prefers-reduced-motion", "reduce")]);
    page.open_raw(&site.url("outer.html"));
    page.enter_frame();
    page.wait_until("the page runs", "document.documentElement.dataset.state === 'running'");
    let wait_for = |text: &str| {
        page.wait_until(text, &format!("document.querySelector('.log').textContent.includes('{text}')"));
    };

    page.execute("const value = document.getElementById('value'); value.focus(); value.select()", &[]);
    page.press(&format!("quince{}", keys::ENTER));
    wait_for("quince");
    page.execute("for (const fold of document.querySelectorAll('.side details')) fold.open = true", &[]);
    let submit = |form: &str| {
        page.wait_until(form, &format!("document.querySelector('form.{form}')"));
        page.execute(&format!("document.querySelector('form.{form} [type=submit]').click()"), &[]);
    };
    submit("join");
    wait_for("join");
    page.assert_no_errors();
}
