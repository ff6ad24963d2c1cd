//! The search for counterexamples, natively.

use crate::table::{Table, log, worst};
use ringside_sim::explore::find::Search;
use ringside_sim::guarantee::Fault;
use ringside_sim::{Claim, Expected, Scenario};
use ringside_tests::browser::root;
use std::time::Instant;

const CASES: [&str; 6] =
    ["classic", "sloppy", "last-write-wins", "grace-period", "periodic-sync", "local-quorum"];

pub(crate) fn measure(table: &mut Table) {
    let took = CASES.map(|name| {
        let text = std::fs::read_to_string(root().join(format!("tests/find/cases/{name}.toml")))
            .expect("the case exists");
        let case = Scenario::parse(&text).expect("it is valid");
        let Expected::Claim { claim, .. } = case.expectations[0].what else {
            panic!("{name} names a property")
        };
        let began = Instant::now();
        let search = Search::of(&case.setup.clone().into()).expect("it is small").with_jobs(2);
        let found = search.find(claim, &mut |_| ()).counterexample.expect("it is found");
        assert!(search.remedy(&found).is_some(), "{name} has a remedy");
        let took = began.elapsed().as_secs_f64() * 1e3;
        log("ms", name, took);
        took
    });
    table.add("counterexample and remedy, slowest case", worst(took), Some(5_000.0));
    // A guaranteed property, so that the search does not end early.
    let setup = Scenario::parse("ringside = 1\ncluster = { quorum = 'strict' }").expect("it is valid").setup;
    let search = Search::of(&setup.clone().into())
        .expect("it is small")
        .with_faults(&Fault::ALL[..5])
        .with_tries(10_000);
    let [one, two] = [1, 2].map(|jobs| {
        let began = Instant::now();
        search.clone().with_jobs(jobs).find(Claim::FreshReads, &mut |_| ()).runs as f64
            / began.elapsed().as_secs_f64()
    });
    table.add_in("µs", "a run of the search, 5 nodes, one thread", 1e6 / one, Some(200.0));
    table.add_in("%", "its time on two threads", 100.0 * one / two, Some(55.5));
}
