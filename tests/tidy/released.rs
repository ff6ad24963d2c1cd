//! Published figures name a built-in scenario with `at=` or `step=`, so its run and its stops never change.

use ringside_scene::figure::markers;
use ringside_sim::scenario::builtins;
use ringside_sim::{Recording, ScenarioFile};

/// A scenario's name and digest, and then each moment that `step=` can name: the number of events, and the time in µs.
fn pin(name: &str, text: &str) -> String {
    let mut run = Recording::open(ScenarioFile::parse(text).expect("it is valid"), Vec::new());
    run.run_to_end();
    let moments =
        markers(&run).into_iter().map(|(spot, _)| format!("{}@{}", spot.position, spot.at.as_micros()));
    [format!("{name} {:016x}", run.digest())].into_iter().chain(moments).collect::<Vec<_>>().join(" ")
}

#[test]
fn every_built_in_scenario_keeps_its_digest_and_the_moments_of_its_stops() {
    let pinned: Vec<&str> = include_str!("released.txt").lines().collect();
    let found: Vec<String> = builtins().map(|(name, text)| pin(name, text)).collect();
    for line in &pinned {
        assert!(
            found.iter().any(|it| it == line),
            "this scenario has changed; restore it, and give the new edition another name:\n{line}"
        );
    }
    for line in &found {
        assert!(pinned.contains(&line.as_str()), "add this line to tests/tidy/released.txt:\n{line}");
    }
}
