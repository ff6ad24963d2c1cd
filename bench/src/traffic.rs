//! How the time to count a run's requests grows with their number.

use crate::table::{Table, log};
use cpu_time::ThreadTime;
use ringside_sim::{Recording, ScenarioFile};

/// The CPU time in ms to count an outage of this many seconds at 200 requests a second, the best of nine.
fn time_to_count(versions: &str, seconds: u32) -> f64 {
    let [crash, restart] = [seconds / 3, seconds / 2];
    let text = format!(
        "ringside = 2\ncluster = {{ versions = '{versions}', r = 1, w = 1 }}\nnetwork.delay = 'exponential 5ms'
         step = [
           {{ workload = {{ rate = 200, for = '{seconds}s', keys = 5, clients = 3 }} }},
           {{ at = '{crash}s', crash = 'C' }},
           {{ at = '{restart}s', restart = 'C' }},
         ]"
    );
    let mut run = Recording::open(ScenarioFile::parse(&text).expect("it is valid"), Vec::new());
    run.run_to_end();
    let end = run.snapshot(run.len());
    let once = |_| {
        // The run itself counts nothing, so each clone begins without a count.
        let run = run.clone();
        let began = ThreadTime::now();
        std::hint::black_box((run.traffic(run.len()), run.losses(&end)));
        began.elapsed().as_secs_f64() * 1e3
    };
    (0..9).map(once).fold(f64::INFINITY, f64::min)
}

pub(crate) fn counting(table: &mut Table) {
    for versions in ["dotted", "last-write-wins"] {
        let [short, long] = [15, 150].map(|seconds| time_to_count(versions, seconds));
        log("ms", "counting 3,000 requests", short);
        table.add(format!("counting 30,000 requests, {versions}"), long, None);
        table.add_in("×", format!("that against 3,000 requests, {versions}"), long / short, Some(12.0));
    }
}
