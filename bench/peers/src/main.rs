//! Compares Ringside with crates that do similar work (peers), and with minimal implementations (baselines).
//! One run measures all of them on the same machine; only the ratios carry over to other machines.
//!
//! Figures are CPU time, the best of five. No two sides do exactly the same work; where a peer does less, its row says so.

mod checking;
mod echo;
mod gossip;
mod ours;
mod queues;
mod rings;
mod table;
mod transport;
mod trees;
mod vectors;
mod whole;

use cpu_time::ThreadTime;
// The simulator's queue, which `queues` compiles, imports from these two modules.
mod history {
    pub(crate) use ringside_sim::trace;
}
mod model {
    pub(crate) use ringside_sim as references;
}
use table::{Row, Unit};

/// The number of measurements of each simulator.
const TIMES: usize = 5;

fn main() {
    let mut rows = Vec::new();
    protocol(&mut rows);
    transport::measure(&mut rows);
    gossip::measure(&mut rows);
    whole::measure(&mut rows);
    checking::measure(&mut rows);
    rings::measure(&mut rows, 100);
    rings::measure(&mut rows, 1_000);
    trees::measure(&mut rows);
    vectors::measure(&mut rows);
    queues::measure(&mut rows);
    table::print(&rows);
}

/// Measures the whole protocol and an empty echo in madsim, alternately.
fn protocol(rows: &mut Vec<Row>) {
    let mut best = [0_f64; 5];
    for _ in 0..TIMES {
        let busy = ours::run(1_000, 20);
        let calm = ours::run(100, 200);
        let echo = rate(|| echo::messages(200_000));
        for (best, now) in
            best.iter_mut().zip([busy.untraced, busy.messages, busy.seconds, calm.seconds, echo])
        {
            *best = best.max(now);
        }
    }
    let [untraced, messages, busy, calm, echo] = best;
    let row =
        |what: &str, ours, peer| Row { what: what.to_owned(), unit: Unit::Rate, ours, peer, baseline: None };
    rows.push(row("whole protocol, messages per second", messages, Some(("madsim, an empty echo", echo))));
    rows.push(row("the same without a trace", untraced, Some(("madsim, an empty echo", echo))));
    rows.push(row("simulated seconds per second, at 1,000 requests/s", busy, None));
    rows.push(row("simulated seconds per second, at 100 requests/s", calm, None));
}

/// The count that `work` returns, per second of CPU time.
fn rate(work: impl FnOnce() -> u64) -> f64 {
    let began = ThreadTime::now();
    let count = work();
    count as f64 / began.elapsed().as_secs_f64()
}
