//! The simulator without a peer: the overhead of the trace and the checkers, and the cost of a checkpoint.

use crate::ours;
use crate::table::{Row, Unit, each, seconds};
use ringside_sim::{Recording, World};
use std::collections::BTreeMap;

pub(crate) fn measure(rows: &mut Vec<Row>) {
    let scenario = ours::scenario(100, 100);
    let alone = seconds(
        || World::new(&scenario.clone().into()),
        |mut world| {
            while world.next_at().is_some_and(|at| at.as_micros() <= 100_000_000) {
                world.step(None);
            }
            world
        },
    );
    let checked = seconds(
        || Recording::new(scenario.clone()).with_room(u64::MAX),
        |mut run| {
            run.run_to_end();
            let verdicts = run.judge(run.len());
            (run, verdicts)
        },
    );
    rows.push(Row {
        what: "100 simulated seconds, recorded and checked".to_owned(),
        unit: Unit::Seconds,
        ours: checked,
        peer: Some(("Ringside, neither", alone)),
        baseline: None,
    });
    let text = "ringside = 1\ntitle = \"Checkpoint\"\nuntil = \"60s\"\n[cluster]\nnodes = 64\nn = 16\n\
                [[step]]\nat = \"1ms\"\nworkload = { clients = 10, rate = 400, keys = 4000, reads = \"0%\", for = \"50s\" }\n";
    let scenario =
        ringside_sim::Scenario::parse(text).unwrap_or_else(|error| panic!("the scenario: {error}"));
    let mut world = World::new(&scenario.into());
    while world.next_at().is_some_and(|at| at.as_micros() <= 60_000_000) {
        world.step(None);
    }
    let keys: BTreeMap<String, Vec<u64>> = (0..64_000).map(|key| (format!("key{key}"), vec![key])).collect();
    rows.push(Row {
        what: "a copy of 64 nodes with 1,000 keys each".to_owned(),
        unit: Unit::Seconds,
        ours: each(100, |_| world.clone()),
        peer: Some(("a B-tree", seconds(|| (), |()| keys.clone()))),
        baseline: None,
    });
}
