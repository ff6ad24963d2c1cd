//! Ringside's part: five nodes with every mechanism that the defaults switch on, trace and checkpoints included.

use cpu_time::ThreadTime;
use ringside_sim::{Recording, Scenario, World};

/// Throughput per second of CPU time.
pub(crate) struct Rates {
    /// Messages that were delivered.
    pub(crate) messages: f64,
    /// Simulated seconds.
    pub(crate) seconds: f64,
    /// Messages that were delivered in the same run without a trace.
    pub(crate) untraced: f64,
}

/// A workload of `rate` requests a second for `seconds` of simulated time.
pub(crate) fn scenario(rate: u32, seconds: u32) -> Scenario {
    let text = format!(
        "ringside = 1\ntitle = \"Benchmark\"\nuntil = \"{seconds}s\"\n\
         [cluster]\nnodes = 5\nvnodes = 8\n\
         [network]\ndelay = \"exponential 5ms\"\nloss = \"1/1000\"\n\
         [[step]]\nat = \"1ms\"\n\
         workload = {{ clients = 10, rate = {rate}, keys = 100, zipf = 1.0, reads = \"50%\", for = \"{seconds}s\" }}\n"
    );
    Scenario::parse(&text).unwrap_or_else(|error| panic!("the scenario: {error}"))
}

/// Runs that scenario without a trace, then with one.
pub(crate) fn run(rate: u32, seconds: u32) -> Rates {
    let scenario = scenario(rate, seconds);
    let began = ThreadTime::now();
    let mut world = World::untraced(&scenario.clone().into());
    while world.now().as_micros() < u64::from(seconds) * 1_000_000 && world.step(None) {}
    let untraced = began.elapsed().as_secs_f64();
    let began = ThreadTime::now();
    let mut recording = Recording::new(scenario).with_room(u64::MAX);
    recording.run_to_end();
    let took = began.elapsed().as_secs_f64();
    let trace = recording.trace();
    let delivered = trace.messages().len() - trace.lost().len();
    Rates {
        messages: delivered as f64 / took,
        seconds: f64::from(seconds) / took,
        untraced: delivered as f64 / untraced,
    }
}
