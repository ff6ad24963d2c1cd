//! Load times of a first visit: until the figure appears, and until a click made before the wasm has loaded is answered.
//!
//! Files are served with gzip, as by a static host. The network and the CPU are throttled.

use crate::table::{Table, quantile};
use ringside_tests::browser::{Browser, Site, dist, gzip};
use serde_json::json;
use std::fs;
use std::path::{Path, PathBuf};

/// The number of visits, each in a new browser.
const VISITS: usize = 5;
/// The factor by which the CPU is throttled.
const SLOWER: u32 = 4;

/// A slow line: bits per second, and the round trip in milliseconds.
pub(crate) const SLOW_LINE: (f64, f64) = (1_600_000.0, 150.0);

/// A first visit with one click.
struct Click {
    /// The row of the table, and its budget in milliseconds.
    row: &'static str,
    budget: Option<f64>,
    /// Bits per second, and the round trip in milliseconds.
    network: (f64, f64),
    /// The selector of the button in the first picture.
    button: &'static str,
    /// The selector of the caption that answers, and words that it then has.
    answer: [&'static str; 2],
}

const GET: Click = Click {
    row: "first visit: answer to *Get*, median",
    budget: Some(3_800.0),
    network: (9_000_000.0, 85.0),
    button: "#first .request button + button",
    answer: ["#app .sentence", "gets cart"],
};
const SLOW_GET: Click =
    Click { row: "on a slow line: answer to *Get*, median", budget: None, network: SLOW_LINE, ..GET };
const SLOW_NEXT: Click = Click {
    row: "on a slow line: answer to *Next*, median",
    budget: Some(1_260.0),
    button: "#first .next-step",
    answer: ["#first .sentence", "The client puts"],
    ..SLOW_GET
};

/// Presses the button as soon as it is there, and notes when the caption answers. The next frame shows that.
const HOOK: &str = "(button, [caption, words]) => new MutationObserver((_, watch) => {
    const found = document.querySelector(button);
    if (found && !window.pressed) setTimeout(() => found.click(), window.pressed = 1);
    if (!document.querySelector(caption)?.textContent.includes(words)) return;
    window.answered = performance.now();
    watch.disconnect();
}).observe(document, { childList: true, subtree: true, characterData: true })";

/// Visits the page [`VISITS`] times for each click, and adds the medians to the table.
pub(crate) fn visits(table: &mut Table) {
    let folder = compressed(&dist());
    let site = Site::start(&folder, &[]);
    for (index, click) in [GET, SLOW_NEXT, SLOW_GET].iter().enumerate() {
        let (figure, answer): (Vec<f64>, Vec<f64>) = (0..VISITS).map(|_| visit(&site, click)).unzip();
        if index == 0 {
            table.add("first visit: figure, median", quantile(&figure, 0.5), None);
        }
        table.add(click.row, quantile(&answer, 0.5), click.budget);
    }
    fs::remove_dir_all(&folder).unwrap_or_else(|error| panic!("{}: {error}", folder.display()));
}

/// A new browser with a slow CPU, on this network.
pub(crate) fn throttled((speed, latency): (f64, f64)) -> Browser {
    let page = Browser::in_real_time();
    page.cdp("Network.enable", &json!({}));
    let conditions = json!({ "offline": false, "latency": latency, "downloadThroughput": speed / 8.0, "uploadThroughput": speed / 8.0 });
    page.cdp("Network.emulateNetworkConditions", &conditions);
    page.throttle_cpu(SLOWER);
    page
}

/// The milliseconds until the figure appears, and until the click is answered.
fn visit(site: &Site, click: &Click) -> (f64, f64) {
    let page = throttled(click.network);
    let source = format!("({HOOK})({}, {})", json!(click.button), json!(click.answer));
    page.cdp("Page.addScriptToEvaluateOnNewDocument", &json!({ "source": source }));
    page.open_raw(&site.url(""));
    let painted = "performance.getEntriesByName('first-contentful-paint')[0]?.startTime";
    page.wait_until("answered", &format!("window.answered && {painted}"));
    let time = |what: &str| page.execute(&format!("return {what}"), &[]).as_f64().expect("it is a time");
    (time(painted), time("window.answered"))
}

/// A copy of the page with a compressed file beside each one, which the server sends in its place.
pub(crate) fn compressed(page: &Path) -> PathBuf {
    let folder = std::env::temp_dir().join(format!("ringside-load-{}", std::process::id()));
    compress(page, &folder).unwrap_or_else(|error| panic!("{}: {error}", folder.display()));
    folder
}

fn compress(from: &Path, to: &Path) -> std::io::Result<()> {
    fs::create_dir_all(to)?;
    for entry in fs::read_dir(from)? {
        let entry = entry?;
        let copy = to.join(entry.file_name());
        if entry.path().is_dir() {
            compress(&entry.path(), &copy)?;
        } else {
            fs::copy(entry.path(), &copy)?;
            fs::write(format!("{}.gz", copy.display()), gzip(&copy))?;
        }
    }
    Ok(())
}
