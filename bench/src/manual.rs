//! The manual's article: how soon it shows on a slow line, whether it shifts, and what its live figures cost.

use crate::load::{SLOW_LINE, compressed, throttled};
use crate::table::{Table, quantile, worst};
use ringside_tests::browser::{Browser, Site, dist};
use serde_json::json;
use std::fs;

const VISITS: usize = 3;

/// Notes when the first figure is there, how far the layout shifts, each wasm memory, and the requests for frames.
const HOOK: &str = "window.shift = 0; window.memories = []; window.askedFrames = 0;
    new PerformanceObserver((list) => list.getEntries().forEach(({ value }) => { shift += value; })).observe({ type: 'layout-shift' });
    document.addEventListener('ready', ({ target }) => {
        if (target === document.querySelector('ringside-player')) window.figureAt ??= performance.now();
    }, true);
    document.addEventListener('load', ({ target }) => {
        if (target === document.querySelector('ringside-player img')) window.figureAt ??= performance.now();
    }, true);
    for (const name of ['instantiate', 'instantiateStreaming']) {
        const own = WebAssembly[name];
        WebAssembly[name] = async (...given) => {
            const made = await own(...given);
            memories.push((made.instance ?? made).exports.memory);
            return made;
        };
    }
    const ask = requestAnimationFrame;
    window.requestAnimationFrame = (draw) => { askedFrames += 1; return ask(draw); };";

/// Visits every figure, and then counts the frames that are asked for during two seconds at the end of the article.
const READ: &str = "const done = arguments[0], wait = (ms) => new Promise((go) => setTimeout(go, ms));
    (async () => {
        for (const player of document.querySelectorAll('ringside-player')) {
            player.scrollIntoView();
            await player.state();
        }
        document.querySelector('main').lastElementChild.scrollIntoView();
        await wait(1000);
        askedFrames = 0;
        await wait(2000);
        done(null);
    })();";

pub(crate) fn article(table: &mut Table) {
    let folder = compressed(&dist());
    let site = Site::start(&folder, &[]);
    let (figure, shift): (Vec<f64>, Vec<f64>) = (0..VISITS).map(|_| arrival(&site)).unzip();
    table.add(
        "on a slow line: the article's text and first figure, median",
        quantile(&figure, 0.5),
        Some(2_000.0),
    );
    table.add_in(
        "thousandths",
        "its layout shift until the wasm has arrived, worst",
        worst(shift) * 1_000.0,
        Some(10.0),
    );

    let page = Browser::in_real_time();
    open(&page, &site);
    page.execute_async(READ, &[]);
    let bytes = number(&page, "memories.reduce((sum, { buffer }) => sum + buffer.byteLength, 0)");
    assert!(bytes > 0.0, "no wasm was seen");
    table.add_in("MiB", "wasm memory with all its figures live", bytes / f64::from(1 << 20), Some(64.0));
    table.add_in(
        "frames",
        "frames in two seconds with its figures out of view",
        number(&page, "askedFrames"),
        Some(0.0),
    );
    fs::remove_dir_all(&folder).unwrap_or_else(|error| panic!("{}: {error}", folder.display()));
}

/// The milliseconds until the text and the first figure are there, and the layout shift until that figure is live.
fn arrival(site: &Site) -> (f64, f64) {
    let page = throttled(SLOW_LINE);
    open(&page, site);
    let painted = "performance.getEntriesByName('first-contentful-paint')[0].startTime";
    page.execute_async("document.querySelector('ringside-player').state().then(arguments[0])", &[]);
    page.next_frame();
    (number(&page, &format!("Math.max(figureAt, {painted})")), number(&page, "shift"))
}

fn open(page: &Browser, site: &Site) {
    page.cdp("Page.addScriptToEvaluateOnNewDocument", &json!({ "source": HOOK }));
    page.open_raw(&site.url("manual/how-it-works.html"));
    page.wait_until("the first figure is there", "window.figureAt && customElements.get('ringside-player')");
}

fn number(page: &Browser, expression: &str) -> f64 {
    page.execute(&format!("return {expression}"), &[]).as_f64().expect("it is a number")
}
