//! The benchmarks: what the page may cost, measured and held against its budget, in one table.
//!
//! `cargo xtask bench` builds the page for hosting and runs this. Its figures mean something only on a machine that
//! does nothing else. They are not tests: a missed budget fails nothing. `RINGSIDE_PROFILE=FILE` keeps a CPU profile of
//! what was last measured on the page, for the browser's own tools.

mod growth;
mod load;
mod native;
mod page;
mod runs;
mod search;
mod table;
mod wasm;

use ringside_scene::StageView;
use std::process::ExitCode;
use table::Table;

/// The budgets of a frame with five nodes, in milliseconds: median and 99th percentile.
const FRAME: [f64; 2] = [6.0, 16.0];

fn main() -> ExitCode {
    let only: Vec<String> = std::env::args().skip(1).collect();
    let wanted = |name: &str| only.is_empty() || only.iter().any(|one| one == name);
    let mut table = Table::default();
    if let Ok(load) = std::fs::read_to_string("/proc/loadavg") {
        // A busy machine makes the figures worse, so readers of the table need to know.
        eprintln!("load of the machine before it began: {}", load.trim());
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
        for view in StageView::ALL {
            page::frames(&mut table, "5 nodes, 200 requests/s", &runs::small(), *view, FRAME);
        }
        page::experiments(&mut table, FRAME);
    }
    if wanted("large") {
        page::frames(
            &mut table,
            "1,000 × 256, 200 requests/s",
            &runs::large(),
            StageView::RING,
            [12.0, 33.0],
        );
    }
    if wanted("seeks") {
        page::seeks(&mut table);
        page::sliders(&mut table);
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
