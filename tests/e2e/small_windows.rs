//! Small windows: the focused element stays visible, and the ring keeps its space.

use super::visit::{Visit, assert_in_sight};
use ringside_tests::browser::{LAPTOP, PHONE};
use serde_json::json;

/// Focuses every control outside the fixed parts, and gives the names of those that are covered then.
const COVERED: &str = "const fixed = '.transport, .narration, header, .nodes';
    const all = [...document.querySelectorAll('button, input, select, summary')];
    return all.filter((e) => e.checkVisibility() && !e.closest(fixed)).filter((e) => {
      e.focus();
      const r = e.getBoundingClientRect();
      // Of a row that scrolls, what sticks out of the window sideways may be cut, not hidden.
      const x = (Math.max(r.left, 0) + Math.min(r.right, innerWidth)) / 2;
      const hit = document.elementFromPoint(x, r.top + r.height / 2);
      return !hit || !(hit.contains(e) || e.contains(hit) || hit.closest('.slider, .field')?.contains(e));
    }).map((e) => e.ariaLabel ?? e.textContent);";

/// The panels that scroll horizontally, except the rows that are meant to.
const SIDEWAYS: &str = "const rows = '.stage-bar, .views > .tabs, .node-list, pre, textarea';
    return [...document.querySelectorAll('main, main *')]
      .filter((e) => !e.matches(rows) && ['auto', 'scroll'].includes(getComputedStyle(e).overflowX))
      .filter((e) => e.checkVisibility() && e.scrollWidth > e.clientWidth)
      .map((e) => `${e.className} ${e.id}: ${e.scrollWidth} > ${e.clientWidth}; ` + [...e.querySelectorAll('*')]
        .filter((c) => c.getBoundingClientRect().right > e.getBoundingClientRect().left + e.clientWidth + 0.5)
        .map((c) => `${c.className || c.localName} ${c.ariaLabel ?? ''}`).slice(0, 4));";

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn what_has_the_focus_is_not_covered_and_the_ring_keeps_its_room() {
    let visit = Visit::to("#s=sandbox");
    let page = &visit.page;
    visit.select_node("C", "up");
    visit.unfold();
    for (width, height, least) in [(390, 664, 300.0), (1024, 768, 300.0), (1440, 900, 500.0)] {
        page.resize(width, height);
        page.next_frame();
        let ring =
            page.execute("return document.querySelector('.stage').getBoundingClientRect().height", &[]);
        assert!(ring.as_f64().is_some_and(|ring| ring >= least), "{width} × {height}: the ring has {ring}");
        let panels = page.get("navigation", "Panels");
        let names = if width < 900 { panels.all("button").names() } else { vec![String::new()] };
        for name in names {
            if !name.is_empty() {
                panels.get("button", &name).click();
                page.next_frame();
            }
            assert_eq!(page.execute(COVERED, &[]), json!([]), "{width} × {height} {name}");
            assert_eq!(page.execute(SIDEWAYS, &[]), json!([]), "{width} × {height} {name}");
        }
    }
    page.resize_to(PHONE);
    page.region("Ring").get("button", "Partition").click();
    page.next_frame();
    assert_eq!(page.accessibility_violations(), Vec::<String>::new());
    page.region("Ring").get("button", "Cut").click();
    page.status().wait_text("The network splits. C cannot reach the others.");
    page.assert_no_errors();
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn who_chooses_a_tab_sees_what_is_in_it() {
    let visit = Visit::to("#s=siblings");
    let page = &visit.page;
    visit.to_end();
    let hidden = "const panel = document.querySelector('#cluster-panel').getBoundingClientRect();
        const room = document.querySelector('.panes').getBoundingClientRect();
        return Math.min(panel.height, room.height * 0.7) - (Math.min(panel.bottom, room.bottom) - panel.top)";
    for (width, height) in [(1024, 768), LAPTOP] {
        page.resize(width, height);
        for name in ["Members", "Properties"] {
            page.execute("document.querySelector('.panes').scrollTop = 0", &[]);
            page.tab(name).click();
            page.poll(|| match page.execute(hidden, &[]).as_f64() {
                Some(pixels) if pixels <= 1.0 => Ok(()),
                pixels => Err(format!("{name}, {width} × {height}: {pixels:?} pixels are below the edge")),
            });
        }
    }
    page.assert_no_errors();
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn the_sentence_is_seen_whole() {
    let visit = Visit::to("#s=late-clock");
    let page = &visit.page;
    // Goes to every event, and returns the sentences that are cut off.
    let cut_off = "const [last, done] = arguments, cut = [];
        const slider = document.querySelector('[aria-label=Timeline]'), frame = () => new Promise(requestAnimationFrame);
        (async () => {
          for (let event = 1; event <= last; event += 1) {
            slider.value = event;
            for (const kind of ['input', 'change']) slider.dispatchEvent(new Event(kind, { bubbles: true }));
            do await frame(); while (!slider.ariaValueText.startsWith(`event ${event} of`));
            await frame();
            const { scrollHeight, clientHeight, innerText } = document.querySelector('.narration');
            if (scrollHeight - clientHeight > 1) cut.push(`event ${event}: ${innerText}`);
          }
          return cut;
        })().then(done, (error) => done(String(error)));";
    for (width, height) in [(1024, 768), LAPTOP] {
        page.resize(width, height);
        visit.reload_at("#s=late-clock");
        let last = visit.to_end().of;
        assert_eq!(page.execute_async(cut_off, &[json!(last)]), json!([]), "{width} × {height}");
        // A lesson has no timeline, and its longest text is the introduction.
        visit.reload_at("#topic=late-clock");
        page.region("Narration").wait_text("Last-write-wins");
        assert_eq!(page.region("Narration").eval("return this.scrollHeight - this.clientHeight <= 1"), true);
    }
    page.assert_no_errors();
}

/// The visible panels.
const SHOWN: &str = "return ['.lesson', '.side', '.spacetime', '.inspector', '.log']
    .filter((panel) => document.querySelector(panel)?.checkVisibility());";

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn a_phone_shows_one_panel_at_a_time_and_unfolds_the_rest_of_its_controls() {
    let visit = Visit::to("#s=stale-read");
    let page = &visit.page;
    let panels = page.get("navigation", "Panels");
    assert!(!panels.exists(), "a wide page has all panels");
    page.resize_to(PHONE);
    page.next_frame();
    assert_eq!(panels.all("button").names(), ["Lesson", "Settings", "Diagram", "Inspector", "Log"]);
    assert_eq!(page.execute(SHOWN, &[]), json!([".lesson"]), "a lesson begins with what it tells");
    for (name, panel) in
        [("Diagram", ".spacetime"), ("Log", ".log"), ("Inspector", ".inspector"), ("Settings", ".side")]
    {
        let button = panels.get("button", name);
        button.click();
        page.poll(|| match page.execute(SHOWN, &[]) {
            shown if shown == json!([panel]) => Ok(()),
            shown => Err(format!("{name}: {shown}")),
        });
        assert_eq!(button.attribute("aria-pressed").as_deref(), Some("true"));
        assert_eq!(page.accessibility_violations(), Vec::<String>::new(), "{name}");
        // Its top is in the upper half of the window, however far the one before was scrolled.
        let top = format!("return document.querySelector('{panel}').getBoundingClientRect().top");
        let top = page.execute(&top, &[]).as_f64();
        assert!(top.is_some_and(|top| (0.0..332.0).contains(&top)), "{name}: {top:?}");
        page.execute("scrollTo(0, document.documentElement.scrollHeight)", &[]);
    }
    // What can be changed there changes the run.
    page.slider("R").set_value("2");
    page.slider("R").wait_value("2");
    assert!(!page.button("Start over").exists());
    visit.pop_up("More controls");
    page.button("Start over").click();
    visit.wait_moment("started over", |now| now.event == 0);
    assert!(!page.button("Open file").exists(), "it is behind the three dots");
    page.button("More").click();
    page.button("Open file").wait();
    page.assert_no_errors();
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn sideways_a_lessons_comparison_takes_the_whole_width_below_its_caption() {
    let visit = Visit::to("#topic=quorum-overlap&stop=3");
    let page = &visit.page;
    for (width, height) in [(844, 340), (683, 320)] {
        page.resize(width, height);
        page.button("Next").click();
        let comparison = page.region("Comparison");
        comparison.wait();
        page.wait_until(
            "the caption is at the top",
            "Math.abs(document.querySelector('.narration').getBoundingClientRect().top) < 1",
        );
        assert!(comparison.bounds().width > f64::from(width) * 0.95, "{:?}", comparison.bounds());
        [page.region("Narration"), comparison, page.button("Next")].iter().for_each(assert_in_sight);
        page.button("Back").click();
        page.region("Ring").wait();
        page.wait_until("the picture's top is in view again", "scrollY === 0");
    }
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn on_a_laptop_the_editors_first_example_is_whole_below_one_row_of_tabs() {
    let visit = Visit::to("#editor");
    let page = &visit.page;
    page.resize_to(LAPTOP);
    super::editor::settled(page);
    let excess = "const [tabs, room] = document.querySelector('.preview').children;
        return [tabs.lastChild.offsetTop - tabs.firstChild.offsetTop, tabs.scrollWidth - tabs.clientWidth, room.scrollHeight - room.clientHeight];";
    assert_eq!(page.execute(excess, &[]), json!([0, 0, 0]));
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn what_a_put_does_is_seen_in_a_low_window() {
    let visit = Visit::to("#s=sandbox");
    let page = &visit.page;
    for (width, height) in [(844, 390), (320, 256)] {
        page.resize(width, height);
        page.next_frame();
        visit.ask("Put");
        let middle = "const { top, height } = document.querySelector('.stage').getBoundingClientRect();
            return (top + height / 2) / innerHeight";
        page.poll(|| match page.execute(middle, &[]).as_f64() {
            Some(middle) if (0.0..1.0).contains(&middle) => Ok(()),
            middle => Err(format!("{width} × {height}: the ring's middle is at {middle:?} of the window")),
        });
        let wide = page.execute("return document.documentElement.scrollWidth - innerWidth", &[]);
        assert!(wide.as_f64() <= Some(0.0), "{width} × {height}: {wide} pixels stick out");
    }
    page.assert_no_errors();
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn a_put_during_the_opening_brings_the_sliders_into_view() {
    let visit = Visit::to("");
    let page = &visit.page;
    page.resize(375, 635);
    page.button("Put").click();
    page.wait_until("the header has given way", "scrollY > 0");
    assert_in_sight(&page.slider("W"));
}
