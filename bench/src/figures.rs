//! The controls of figures with `tune` or `cases`: how soon the picture answers them.

use crate::table::{Table, log, quantile};
use ringside_tests::browser::{Browser, Site, dist, root};
use serde_json::json;

/// Moves a figure's control 45 times. Each time lasts from the event to the end of the frame with the new picture.
const SCRIPT: &str = "const [of, done] = arguments, root = document.querySelectorAll('ringside-player')[of].shadowRoot;
    const middle = (element) => { const box = element.getBoundingClientRect(); return [box.x + box.width / 2, box.y + box.height / 2]; };
    const frame = () => new Promise((resolve) => requestAnimationFrame(() => setTimeout(resolve)));
    const [slider, grip, drawing] = ['.knob input[type=range]', '.grip', '.drawing'].map((part) => root.querySelector(part));
    const cases = root.querySelectorAll('[role=radio]');
    const point = (kind, [clientX, clientY]) =>
        grip.dispatchEvent(new PointerEvent(kind, { bubbles: true, isPrimary: true, pointerId: 1, pointerType: 'mouse', clientX, clientY }));
    const move = (step) => {
        if (slider) {
            slider.value = Number(slider.min) + (slider.value - slider.min + 1) % (slider.max - slider.min + 1);
            slider.dispatchEvent(new Event('input'));
        } else if (grip) {
            const [x, y] = middle(drawing), angle = step / 45 * 2 * Math.PI;
            point('pointermove', [x + 150 * Math.sin(angle), y - 150 * Math.cos(angle)]);
        } else if (cases.length > 0) {
            cases[step % cases.length].click();
        } else {
            root.querySelectorAll('.nodes button')[step % 3].click();
        }
    };
    (async () => {
        const took = [];
        root.host.scrollIntoView();
        await frame();
        if (grip) point('pointerdown', middle(grip));
        for (let step = 1; step <= 45; step += 1) {
            const [before, began] = [drawing.innerHTML, performance.now()];
            move(step);
            await frame();
            took.push(performance.now() - began);
            if (drawing.innerHTML === before || !drawing.querySelector('svg')) return done(null);
        }
        done(took);
    })();";

/// Uses each figure with `tune` or `cases` on the tour's page about controls.
pub(crate) fn controls(table: &mut Table) {
    table.add("control of a figure to its picture, p95, slowest figure", slowest("controls.md"), Some(50.0));
}

/// Uses the examples of outages, which repeat a workload for each move.
pub(crate) fn outage(table: &mut Table) {
    table.add("slider of the example of an outage to its picture, p95", slowest("traffic.md"), Some(200.0));
}

/// The 95th percentile of the slowest figure with `tune` or `cases` on a page of the tour, in ms.
fn slowest(page: &str) -> f64 {
    let manual =
        std::fs::read_to_string(root().join("docs/tour").join(page)).expect("the manual has this page");
    let fences = manual.split("```ringside\n").skip(1).filter_map(|part| Some(part.split_once("```")?.0));
    let fences: Vec<&str> = fences
        .filter(|fence| ["#:player tune=", "#:player cases="].iter().any(|start| fence.starts_with(start)))
        .collect();
    let blocks: String = fences.iter().map(|fence| format!("<pre class='ringside'>{fence}</pre>")).collect();
    let article = format!(
        "<!doctype html><link rel='icon' href='data:,'><script type='module' src='ringside.js'></script><body style='width: 640px'>{blocks}"
    );
    let site = Site::start(&dist(), &[("article.html", &article)]);
    let page = Browser::in_real_time();
    page.open_raw(&site.url("article.html"));
    let drawn = "[...document.querySelectorAll('ringside-player')].filter((it) => it.shadowRoot.querySelector('.player:not(.still) .live')).length";
    page.wait_until("all figures are live", &format!("{drawn} === {}", fences.len()));
    let p95 = |(of, fence): (usize, &&str)| {
        let took: Vec<f64> = serde_json::from_value(page.execute_async(SCRIPT, &[json!(of)]))
            .unwrap_or_else(|_| panic!("a move left the picture unchanged or blank: {fence}"));
        log("ms", fence.lines().next().unwrap_or_default(), quantile(&took, 0.95));
        quantile(&took, 0.95)
    };
    let slowest = fences.iter().enumerate().map(p95).fold(0.0, f64::max);
    page.assert_no_errors();
    slowest
}
