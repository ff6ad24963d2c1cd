//! Driving the built page in headless Chromium, in plain blocking calls.
//!
//! ```no_run
//! use ringside_tests::browser::{Browser, Site};
//!
//! let site = Site::cached();
//! let page = Browser::start();
//! page.open(&site.url("#s=sandbox"));
//! page.slider("R").set_value("1");
//! page.textbox("Key").fill("cart");
//! page.region("Ring").get("button", "Node A, up").click();
//! page.button("Play").press(ringside_tests::browser::keys::ENTER);
//! page.button("Pause").wait();
//! page.wait_until("the status tells of the put", "document.querySelector('[role=status]').textContent != ''");
//! assert_eq!(page.accessibility_violations(), Vec::<String>::new());
//! page.assert_no_errors();
//! ```
//!
//! - **Declaring**: a test needs `#[ignore = "needs dist/ and Chromium: cargo xtask test"]`, or it runs with the native tests.
//!   xtask reads that reason. If a test needs `the release build`, `the manual`, `Python`, `Firefox` or `WebKit`, say so in these words.
//!   Most begin with `Visit::to` of `tests/e2e/visit.rs`, as those of `tests/e2e/workbench.rs` do. It reduces motion; a test
//!   of playback uses `Visit::moving`.
//! - **Finding**: by role and exact accessible name, both as Chromium's own accessibility tree has them: what a test
//!   finds is what a screen reader finds. A [`Locator`] is a query, evaluated again at each use, so it never
//!   goes stale when the page renders again. It has to match exactly one element.
//! - **Waiting**: every action waits until its element is there and can be acted on, from one animation frame to the
//!   next. For anything else there is [`Browser::wait_until`]. A wait lasts for as long as the page changes.
//! - **Playback** advances only while a test waits, by a fixed time per frame. So it is at the same place on a fast and on
//!   a slow machine.
//! - **Failing**: everything here panics, at the line of the test, with what was looked for and what was there
//!   instead. A browser that goes away in a panic leaves a screenshot and the console's errors in `target/e2e/`.
//!
//! The variables that `cargo xtask test` sets, each with its default: `RINGSIDE_DIST` (`dist/` in the root),
//! `RINGSIDE_AXE` (`target/axe.min.js`, where `cargo xtask tools` leaves a copy), `CHROMEDRIVER` (`chromedriver`),
//! `CHROME` (what the driver finds).

#![allow(
    clippy::missing_panics_doc,
    reason = "a step that fails is a test that fails: every function of this module panics on failure, as it says above"
)]

mod axe;
mod driver;
mod engine;
pub mod hand;
pub mod keys;
mod locator;
mod page;
mod picture;
mod pool;
mod site;
mod wait;

pub use engine::Engine;
pub use locator::{Bounds, Locator};
pub use page::{Browser, ConsoleEntry};
pub use site::{Site, gzip};

use std::path::{Path, PathBuf};
use std::time::Duration;

/// A browser's window on a laptop's screen of 1366 × 768: its width and height in CSS pixels.
pub const LAPTOP: (u32, u32) = (1366, 641);
/// A browser's window on a phone's screen of 390 × 844.
pub const PHONE: (u32, u32) = (390, 664);

/// How long a page or a driver may show no sign of progress before it counts as hung.
const HUNG: Duration = Duration::from_secs(60);

/// The root of the clone.
#[must_use]
pub fn root() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).parent().expect("tests/ lies in the root").to_owned()
}

/// The folder of the built page.
///
/// # Panics
/// When the page has not been built.
#[must_use]
pub fn dist() -> PathBuf {
    let folder = std::env::var_os("RINGSIDE_DIST").map_or_else(|| root().join("dist"), PathBuf::from);
    assert!(
        folder.join("index.html").is_file(),
        "there is no page in {}; build it with: cargo xtask build",
        folder.display()
    );
    folder
}
