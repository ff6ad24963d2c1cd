//! Benchmarks of the page and the simulator. Stdout gets a short table of figures and budgets, and stderr every measurement.
//!
//! `cargo xtask bench` builds the page for hosting and runs this. The figures are meaningful only on an idle machine.
//! They are not tests: a missed budget fails nothing. `RINGSIDE_PROFILE=FILE` saves a CPU profile of the last
//! measurement on the page, for the browser's developer tools.

mod figures;
mod growth;
mod lessons;
mod load;
mod manual;
mod native;
mod page;
mod playground;
mod runs;
mod search;
mod stills;
mod table;
mod traffic;
mod wasm;

use ringside_scene::StageView;
use std::process::ExitCode;
use table::Table;

/// The budgets of a frame with five nodes, in milliseconds: median and 99th percentile.
const FRAME: [f64; 2] = [6.0, 16.0];
/// The same for a large cluster, or an overloaded one.
const HEAVY_FRAME: [f64; 2] = [12.0, 33.0];

fn main() -> ExitCode {
    let only: Vec<String> = std::env::args().skip(1).collect();
    let wanted = |name: &str| only.is_empty() || only.iter().any(|one| one == name);
    let mut table = Table::default();
    if let Ok(load) = std::fs::read_to_string("/proc/loadavg") {
        // A busy machine makes the figures worse, so readers of the table need to know.
        eprintln!("load average at the start: {}", load.trim());
    }
    if wanted("load") {
        load::visits(&mut table);
    }
    if wanted("native") {
        native::seeks(&mut table);
    }
    if wanted("search") {
        search::measure(&mut table);
    }
    if wanted("guarantees") {
        page::guarantees(&mut table, FRAME);
    }
    if wanted("growth") {
        growth::measure(&mut table);
    }
    if wanted("small") {
        page::frames(
            &mut table,
            "5 nodes, 200 requests/s, slowest view",
            &runs::small(),
            StageView::ALL,
            FRAME,
        );
        page::callouts(&mut table);
        page::experiments(&mut table, FRAME);
    }
    if wanted("large") {
        page::frames(
            &mut table,
            "1,000 × 256, 200 requests/s, Ring",
            &runs::large(),
            &[StageView::RING],
            HEAVY_FRAME,
        );
    }
    if wanted("seeks") {
        page::seeks(&mut table);
        page::sliders(&mut table);
        page::grips(&mut table);
        figures::controls(&mut table);
        page::counterexamples(&mut table);
    }
    if wanted("traffic") {
        traffic::counting(&mut table);
        figures::outage(&mut table);
        playground::measure(&mut table, FRAME, HEAVY_FRAME);
    }
    if wanted("lessons") {
        lessons::measure(&mut table);
    }
    if wanted("manual") {
        manual::article(&mut table);
    }
    if wanted("stills") {
        stills::measure(&mut table);
    }
    if wanted("editor") {
        page::keystrokes(&mut table);
    }
    if wanted("wasm") {
        wasm::against_native(&mut table);
    }
    table.print();
    ExitCode::SUCCESS
}
