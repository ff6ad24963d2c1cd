//! Lecture mode: ring and narration alone, driven by a presenter's remote control.

use super::course::NAMES;
use super::visit::{Visit, text};
use ringside_tests::browser::hand::{Hand, between, middle};
use ringside_tests::browser::{Browser, keys};
use serde_json::json;

/// The texts beside the picture that the audience sees.
fn slide(page: &Browser) -> String {
    let parts = "[class^=lecture-], .takeaways, #app .narration:not(.yields) .sentence";
    text(&page.execute(
        &format!("return [...document.querySelectorAll('{parts}')].map((it) => it.textContent).join()"),
        &[],
    ))
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn a_lecture_shows_ring_and_narration_and_goes_by_page_down_and_up() {
    let visit = Visit::moving("#s=hinted-handoff");
    let page = &visit.page;
    visit.slow_down();
    page.button("More").click();
    page.button("Lecture mode").click();
    page.region("Sequence diagram").wait_gone();
    page.status().wait_text("Page Down goes on, Page Up goes back, Esc leaves");
    for gone in ["Inspector", "Event log", "Transport", "Settings"] {
        assert!(!page.region(gone).exists(), "{gone}");
    }
    assert_eq!(
        page.execute("return getComputedStyle(document.documentElement).fontSize", &[]),
        json!("24px")
    );
    assert_eq!(page.all("main").count(), 1);
    assert_eq!(page.accessibility_violations(), Vec::<String>::new());

    let introduction =
        text(&page.execute("return document.querySelector('.lecture-words p').innerText", &[]));

    // It plays to the next stop, and jumps there if it is asked again on the way.
    page.press(keys::PAGE_DOWN);
    page.button("Skip").wait();
    page.press(keys::PAGE_DOWN);
    page.status().wait_text("Step 1 of ");

    page.emulate_media(&[("prefers-reduced-motion", "reduce")]);
    page.next_frame();
    let narration = || slide(page);
    let ring = || {
        page.execute(
            "const stage = document.querySelector('.ring'); return [stage.offsetWidth, stage.offsetHeight]",
            &[],
        )
    };
    let (mut narrated, size) = (vec![narration()], ring());
    for _ in 0..2 {
        page.press(keys::PAGE_DOWN);
        let before = narrated.last().cloned().unwrap_or_default();
        narrated
            .push(page.poll(|| if narration() == before { Err(before.clone()) } else { Ok(narration()) }));
        assert_eq!(ring(), size, "the ring keeps its size, however much is told");
    }
    let asked = "Can her put succeed?";
    assert!(narrated.iter().any(|text| text.contains(asked)), "{narrated:?}");
    // The file's narration is shown, and the keys work wherever the focus is.
    page.button("Back").focus();
    for wanted in [1, 0] {
        page.press(keys::PAGE_UP);
        page.poll(|| if narration() == narrated[wanted] { Ok(()) } else { Err(narration()) });
    }
    page.press(keys::PAGE_UP);
    page.status().wait_text(introduction.trim());
    page.press(keys::ESCAPE);
    page.region("Sequence diagram").wait();
    assert_eq!(
        page.execute("return getComputedStyle(document.documentElement).fontSize", &[]),
        json!("16px")
    );
    assert_eq!(visit.moment().event, 0);
    page.assert_no_errors();
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn a_drag_and_a_click_hit_their_places_on_the_enlarged_stage() {
    let visit = Visit::to("#topic=hash-ring&stop=9");
    let page = &visit.page;
    let lecture = || {
        page.button("More").click();
        page.button("Lecture mode").click();
        page.button("Leave lecture mode").wait();
        page.next_frame();
        page.next_frame();
    };
    lecture();
    let grip = |node: &str| page.slider(&format!("Position of {node}"));
    let drag_f_between = |one: &str, other: &str, wanted: &str| {
        let to = between(middle(&grip(one)), middle(&grip(other)), 0.5);
        Hand::Mouse.pull(page, middle(&grip("F")), to);
        Hand::Mouse.release(page, to);
        page.poll(|| match grip("F").attribute("aria-valuenow") {
            Some(position) if position == wanted => Ok(()),
            position => Err(format!("F is at {position:?}, not halfway between {one} and {other}")),
        });
    };
    page.wait_until("the stage is zoomed", "document.querySelector('.stage').currentCSSZoom === 1.5");
    drag_f_between("A", "B", "20");

    // A browser that leaves `zoom` out of an element's bounds gets a transform.
    page.button("Leave lecture mode").click();
    let without_zoom = "const bounds = Element.prototype.getBoundingClientRect;
        Element.prototype.getBoundingClientRect = function () {
          const { x, y, width, height } = bounds.call(this), zoom = this.currentCSSZoom;
          return new DOMRect(x / zoom, y / zoom, width / zoom, height / zoom);
        };";
    page.execute(without_zoom, &[]);
    lecture();
    let has_all_pixels = "[...document.querySelectorAll('.stage canvas')].every((canvas) =>
        canvas.currentCSSZoom === 1 && Math.abs(canvas.width - canvas.clientWidth * 1.5 * devicePixelRatio) < 2)";
    page.wait_until("the canvases have a pixel for each of the screen's", has_all_pixels);
    drag_f_between("C", "D", "60");

    // Without the nodes' buttons, the canvas finds what is under the pointer.
    visit.reload_at("#s=five-nodes");
    lecture();
    let [x, y] = middle(&page.button("Node B, up"));
    page.execute(
        "document.querySelectorAll('.nodes .hit').forEach((hit) => hit.style.pointerEvents = 'none')",
        &[],
    );
    page.click_at(x, y);
    visit.wait_selected("B", "up");
    page.assert_no_errors();
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn a_lecture_says_where_it_ends_and_goes_back_one_step_from_there() {
    for fragment in ["", "#s=sloppy-quorum&stage=story", "#topic=latency"] {
        let visit = Visit::to(fragment);
        let page = &visit.page;
        page.button("More").click();
        page.button("Lecture mode").click();
        let slide = || slide(page);
        let mut slides = vec![slide()];
        while page.button("Next").attribute("aria-disabled").is_none() {
            assert!(slides.len() < 20, "{slides:#?}");
            page.press(keys::PAGE_DOWN);
            slides.push(slide());
        }
        assert!(!fragment.is_empty() || !slides.concat().contains("Your turn"), "{slides:#?}");
        page.press(keys::PAGE_DOWN);
        page.status().wait_text("This is the end.");
        assert_eq!(Some(slide()), slides.pop());
        page.press(keys::PAGE_UP);
        assert_eq!(Some(slide()), slides.pop());
        page.assert_no_errors();
    }
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn a_deeper_lesson_has_its_introduction_its_result_and_its_conclusion_in_view() {
    for (name, wanted) in [
        (
            "both-sides-say-ok",
            ["provided both use the same N replicas", "put of tea timed out", "gives Alice no ok"],
        ),
        ("compare-and-set", ["Who receives ok?", "To remember", "needs consensus"]),
    ] {
        let visit = Visit::to(&format!("#s={name}&stage=story"));
        let page = &visit.page;
        page.button("More").click();
        page.button("Lecture mode").click();
        let mut slides = vec![slide(page)];
        while page.button("Next").attribute("aria-disabled").is_none() {
            assert!(slides.len() < 20, "{slides:#?}");
            page.press(keys::PAGE_DOWN);
            slides.push(slide(page));
            let fits = "const it = document.querySelector('.narration.yields'); return it?.scrollHeight <= it?.clientHeight";
            assert_eq!(page.execute(fits, &[]), json!(true), "{slides:#?}");
        }
        assert!(wanted.iter().all(|text| slides.concat().contains(text)), "{slides:#?}");
        page.assert_no_errors();
    }
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn each_slide_of_the_course_fits_a_projector_and_its_sliders_can_be_moved() {
    const FAULTS: &str = "const text = document.querySelector('#app .narration');
        const sliders = [...document.querySelectorAll('#app .knobs [type=range]')].filter((it) => it.offsetWidth < 60);
        return [Math.max(0, text.scrollHeight - text.clientHeight), sliders.length]";
    for name in NAMES {
        let visit = Visit::to(&format!("#s={name}&stage=story"));
        let page = &visit.page;
        page.button("More").click();
        page.button("Lecture mode").click();
        for number in 0.. {
            for (width, height) in [(1024, 768), (1280, 720)] {
                page.resize(width, height);
                page.poll(|| match page.execute(FAULTS, &[]) {
                    faults if faults == json!([0, 0]) => Ok(()),
                    faults => Err(format!("{name}, slide {number}, {width} × {height}: {faults}")),
                });
            }
            if page.status().text().contains("This is the end") {
                break;
            }
            assert!(number < 40, "{name} ends");
            page.press(keys::PAGE_DOWN);
            page.next_frame();
        }
    }
}
