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
/// Bits per second, and the round trip in milliseconds.
const NETWORK: (f64, f64) = (9_000_000.0, 85.0);
/// The factor by which the CPU is throttled.
const SLOWER: u32 = 4;
/// The longest wait for a click, in milliseconds.
const BUDGET: f64 = 1_900.0;

/// Presses *Get* as soon as the button is there, and notes when the live page narrates that get. The next frame shows it.
const HOOK: &str = "new MutationObserver((_, watch) => {
    const get = document.querySelector('#first .request button:not(.primary)');
    if (get && !window.pressed) setTimeout(() => get.click(), window.pressed = 1);
    if (!document.querySelector('#app .sentence')?.textContent.includes('gets cart')) return;
    window.answered = performance.now();
    watch.disconnect();
}).observe(document, { childList: true, subtree: true, characterData: true })";

/// Visits the page [`VISITS`] times and adds the medians to the table.
pub(crate) fn visits(table: &mut Table) {
    let folder = compressed(&dist());
    let site = Site::start(&folder, &[]);
    let (mut figure, mut answer) = (Vec::new(), Vec::new());
    for _ in 0..VISITS {
        let page = Browser::in_real_time();
        let (speed, latency) = NETWORK;
        page.cdp("Network.enable", &json!({}));
        let conditions = json!({ "offline": false, "latency": latency, "downloadThroughput": speed / 8.0, "uploadThroughput": speed / 8.0 });
        page.cdp("Network.emulateNetworkConditions", &conditions);
        page.cdp("Page.addScriptToEvaluateOnNewDocument", &json!({ "source": HOOK }));
        page.throttle_cpu(SLOWER);
        page.open_raw(&site.url(""));
        page.wait_until("answered", "window.answered");
        let script = "return performance.getEntriesByName('first-contentful-paint')[0].startTime";
        figure.extend(page.execute(script, &[]).as_f64());
        answer.extend(page.execute("return window.answered", &[]).as_f64());
    }
    fs::remove_dir_all(&folder).unwrap_or_else(|error| panic!("{}: {error}", folder.display()));
    table.add("first visit: figure, median", quantile(&figure, 0.5), None);
    table.add("first visit: answer to a click, median", quantile(&answer, 0.5), Some(BUDGET));
}

/// A copy of the page with a compressed file beside each one, which the server sends in its place.
fn compressed(page: &Path) -> PathBuf {
    let folder = std::env::temp_dir().join(format!("ringside-load-{}", std::process::id()));
    let made = fs::create_dir_all(&folder).and_then(|()| fs::read_dir(page)).and_then(|entries| {
        for entry in entries {
            let path = entry?.path();
            let Some(name) = path.file_name().filter(|_| path.is_file()) else { continue };
            fs::copy(&path, folder.join(name))?;
            fs::write(folder.join(format!("{}.gz", name.to_string_lossy())), gzip(&path))?;
        }
        Ok(())
    });
    made.unwrap_or_else(|error| panic!("{}: {error}", folder.display()));
    folder
}
