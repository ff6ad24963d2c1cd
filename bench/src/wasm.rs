//! Times the same runs in the page's wasm and natively, alternating between the two.

use crate::runs;
use crate::table::{Table, log};
use ringside_sim::{Recording, Scenario};
use ringside_tests::browser::{Browser, Site, dist};
use serde_json::json;
use std::time::Instant;

/// The number of repetitions; the fastest counts.
const TIMES: usize = 5;

pub(crate) fn against_native(table: &mut Table) {
    let site = Site::start(&dist(), &[]);
    let page = Browser::in_real_time();
    page.open(&site.url("#s=sandbox"));
    let [wasm, native] = best(&page, &runs::workload(5, 8, "50s"));
    table.add("5 nodes, 10,000 requests: wasm", wasm, None);
    log("ms", "the same, native", native);
    table.add_in("×", "wasm against native", wasm / native, None);
    let [wasm, _] = best(&page, &runs::workload(1_000, 256, "1ms"));
    table.add("start of 1,000 × 256: wasm", wasm, None);
}

/// The milliseconds from the text of a scenario to its digest: in wasm, and natively.
fn best(page: &Browser, scenario: &Scenario) -> [f64; 2] {
    let script = "const [text, done] = arguments, began = performance.now();
        ringsideJudges('digestOf', text).then((digest) => done([digest, performance.now() - began]), done);";
    let text = scenario.to_toml();
    let mut best = [f64::INFINITY; 2];
    for _ in 0..TIMES {
        let answer = page.execute_async(script, &[json!(text)]);
        let began = Instant::now();
        let mut recording = Recording::new(Scenario::parse(&text).expect("it was written just now"));
        recording.run_to_end();
        assert_eq!(answer[0], format!("{:016x}", recording.digest()), "both have done the same work");
        drop(recording);
        best[1] = best[1].min(began.elapsed().as_secs_f64() * 1e3);
        best[0] = best[0].min(answer[1].as_f64().expect("the script has timed it"));
    }
    best
}
