//! The runs that are measured.

use ringside_core::Span;
use ringside_player::Session;
use ringside_sim::scenario::{PLAYGROUND, builtin};
use ringside_sim::share::link::{FileLink, Place};
use ringside_sim::{Act, Capacity, Recording, Scenario, ScenarioFile, Workload, WorkloadRole};

/// Five nodes with every mechanism that the defaults switch on, and 200 requests a second: more than 100,000 events.
pub(crate) fn small() -> Scenario {
    workload(5, 8, "100s")
}

/// A thousand nodes with 256 virtual nodes each, and the same requests.
pub(crate) fn large() -> Scenario {
    workload(1_000, 256, "5s")
}

/// A cluster of `nodes` with `vnodes` tokens each, under 200 requests a second for `duration`.
pub(crate) fn workload(nodes: u32, vnodes: u32, duration: &str) -> Scenario {
    Scenario::parse(&workload_file(nodes, vnodes, duration))
        .unwrap_or_else(|error| panic!("the scenario of the benchmark: {error}"))
}

/// Ten callouts, as the end of a scenario file with the nodes A to E.
pub(crate) fn ten_callouts() -> String {
    let callout = |node| format!("[[callout]]\nnode = \"{node}\"\ntext = \"A note about node {node}\"\n");
    "ABCDEABCDE".chars().map(callout).collect()
}

/// The URL fragment that opens [`small`] with ten callouts.
pub(crate) fn small_with_callouts() -> String {
    let file = ScenarioFile::parse(&(workload_file(5, 8, "100s") + &ten_callouts()))
        .unwrap_or_else(|error| panic!("the scenario of the benchmark: {error}"));
    with_hash(FileLink::to(file).to_text())
}

/// The playground after a minute of overload at 500 requests a second.
pub(crate) fn heavy_traffic() -> Recording {
    let role = WorkloadRole::Limited(Capacity::of(200));
    let traffic = Workload { rate: 500, lasts: Span::from_secs(60), role, ..Session::TRAFFIC };
    let file = ScenarioFile::parse(builtin(PLAYGROUND).expect("it is built in")).expect("it is valid");
    let mut run = Recording::open(file, Vec::new());
    run.run_to_end();
    let mut run = run.branch(run.len(), run.ended(), Act::Workload(traffic)).expect("it is possible");
    run.run_to_end();
    run
}

/// The URL fragment that opens a run of the playground at a position.
pub(crate) fn in_playground(run: &Recording, position: u64) -> String {
    with_hash(FileLink::to_run(Some(PLAYGROUND.to_owned()), run, Some(Place::Event(position))).to_text())
}

fn workload_file(nodes: u32, vnodes: u32, duration: &str) -> String {
    format!(
        "ringside = 1\ntitle = \"Benchmark\"\nuntil = \"{duration}\"\n\
         [cluster]\nnodes = {nodes}\nvnodes = {vnodes}\n\
         [network]\ndelay = \"exponential 5ms\"\nloss = \"1/1000\"\n\
         [[step]]\nat = \"1ms\"\n\
         workload = {{ clients = 10, rate = 200, keys = 100, zipf = 1.0, reads = \"50%\", for = \"{duration}\" }}\n"
    )
}

/// The URL fragment that opens a scenario.
pub(crate) fn fragment(scenario: &Scenario) -> String {
    with_hash(FileLink::to(scenario.clone().into()).to_text())
}

fn with_hash(text: String) -> String {
    if text.starts_with('#') { text } else { format!("#{text}") }
}
