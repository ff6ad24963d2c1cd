//! The runs that are measured.

use ringside_sim::scenario::{PLAYGROUND, builtin};
use ringside_sim::share::link::{FileLink, Place};
use ringside_sim::{Recording, Scenario, ScenarioFile};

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

/// The URL fragment that opens the playground after this many events, during a minute of traffic at 500 requests a second.
pub(crate) fn heavy_traffic(events: u64) -> String {
    const TRAFFIC: &str = "workload = { clients = 3, rate = 500, keys = 500, zipf = 1, for = '60s' }";
    let file = ScenarioFile::parse(builtin(PLAYGROUND).expect("it is built in")).expect("it is valid");
    let mut run = Recording::open(file.clone(), Vec::new());
    run.run_to_end();
    let (acts, _) = Scenario::parse_acts(TRAFFIC, &run, &run.setup().config).expect("it is an action");
    let acts = run.branch_all(run.len(), run.ended(), acts).expect("it is possible").acts().to_vec();
    let mut link = FileLink::to(file);
    link.name = Some(PLAYGROUND.to_owned());
    link.acts = acts;
    link.place = Some(Place::Event(events));
    with_hash(link.to_text())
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
