//! What is called guaranteed holds in random runs of its fault class. The runs are drawn here, not by the search, and have the
//! cluster's own delays.

use super::{cluster, search};
use ringside_sim::explore::find::Search;
use ringside_sim::guarantee::Fault;
use ringside_sim::rng::{Purpose, Rng};
use ringside_sim::{Claim, ClientRouting, Judgement, OpOutcome, Recording, Scenario, Setup, Verdict};
use std::collections::BTreeSet;

pub(super) struct Dice(Rng);

impl Dice {
    pub(super) fn of(seed: u64) -> Self {
        Self(Rng::new(seed, Purpose::Scenario))
    }

    fn pick<'a, T>(&mut self, choices: &'a [T]) -> &'a T {
        &choices[self.0.below(choices.len() as u64) as usize]
    }

    pub(super) fn cluster(&mut self) -> Setup {
        let counts = ["r = 1; w = 1", "r = 2; w = 2", "r = 1; w = 3", "r = 3; w = 1", "r = 2; w = 1"];
        let levels = [
            "r = 'local-quorum'; w = 'local-quorum'",
            "r = 'quorum'; w = 'quorum'",
            "r = 'local-quorum'; w = 'each-quorum'",
        ];
        let size = match self.0.below(4) {
            0 => format!(
                "datacenters = {{ x = ['a', 'b', 'c', 'd'], y = ['e', 'f', 'g'] }}; n = {{ x = 3, y = 3 }}; {}; client_routing = '{}'",
                self.pick(&levels),
                self.pick(&["local", "any"])
            ),
            spare => format!("nodes = {}; {}", 2 + spare, self.pick(&counts)),
        };
        let lines = [
            &size,
            *self.pick(&[
                "quorum = 'strict'",
                "quorum = 'strict'; hinted_handoff = false",
                "quorum = 'sloppy'",
            ]),
            *self.pick(&["versions = 'dotted'", "versions = 'last-write-wins'"]),
            *self.pick(&[
                "",
                "",
                "rules = 'cassandra'",
                "rules = 'cassandra'; hint_holder = 'coordinator'; read_fanout = 'needed'",
            ]),
            *self.pick(&["read_repair = 'blocking'", "read_repair = 'async'"]),
            *self.pick(&["", "", "tombstones = '10d'", "tombstones = '2s'", "tombstones = 'all-replicas'"]),
            *self.pick(&["", "", "sync = '100ms'", "hint_window = '2s'", "anti_entropy = 'off'"]),
            "[network]",
            *self.pick(&[
                "",
                "delay = 'uniform 1ms 30ms'",
                "delay = 'uniform 90ms 160ms'",
                "delay = 'exponential 60ms'",
                "loss = '5%'",
            ]),
        ];
        cluster(&lines.join("; "))
    }

    /// An action of this class, or the end of one.
    fn fault(&mut self, setup: &Setup, class: Fault) -> String {
        let (one, other) = (self.pick(&setup.names), self.pick(&setup.names));
        let link = |delay: u64| format!("link = {{ from = '{one}', to = '{other}', delay = '{delay}ms' }}");
        match (class, self.0.below(3)) {
            (Fault::Timing | Fault::Partition, way) if way == 0 || one == other => "heal = true".to_owned(),
            (Fault::Timing, _) => link(*self.pick(&[20, 60, 110, 200])),
            (Fault::Loss, _) => format!("drop = {{ to = '{one}', count = {} }}", 1 + self.0.below(4)),
            (Fault::Partition, 1) => link(*self.pick(&[300, 700, 1_500])),
            (Fault::Partition, _) => format!("partition = [['{one}', '{other}']]"),
            (Fault::Crash, 0) => format!("restart = '{one}'"),
            (Fault::Crash, _) => format!("crash = '{one}'"),
            (Fault::Clock, _) => format!("skew = {{ node = '{one}', by = '1s' }}"),
            _ => format!("wipe = '{one}'"),
        }
    }

    /// The verdicts of a run with one writer, a reader, and faults up to `worst`. `None` if the run has left that class.
    fn run(&mut self, setup: &Setup, worst: Fault) -> Option<(Scenario, Vec<Judgement>)> {
        let mut text = Scenario { setup: setup.clone(), ..Scenario::default() }.to_toml();
        for (client, name) in [("alice", "a"), ("bob", "b")] {
            let mut when = "at = '2ms'".to_owned();
            let nodes = match setup.client_routing {
                ClientRouting::Local => self.pick(&setup.centres).nodes.clone(),
                ClientRouting::Any => setup.nodes().collect(),
            };
            for number in 0..6 {
                let kinds = ["put", "put", "put", "delete", "get", "get"];
                let kind = if client == "alice" { *self.pick(&kinds) } else { "get" };
                let value = if kind == "put" { format!("value = 'v{number}', ") } else { String::new() };
                let via = &setup.names[self.pick(&nodes).index()];
                text += &format!(
                    "\n[[step]]\n{when}\n{kind} = {{ id = '{name}{number}', key = 'k', {value}via = '{via}', client = '{client}' }}\n"
                );
                when = format!(
                    "after = '{name}{number}'\nplus = '{}'",
                    self.pick(&["0.1ms", "0.1ms", "3ms", "50ms", "600ms", "3s"])
                );
            }
        }
        let faults = self.0.below(7);
        for _ in 0..faults {
            let class = *self.pick(&Fault::ALL[..=Fault::ALL.iter().position(|class| *class == worst)?]);
            let class = *self.pick(&[class, worst]);
            let at = *self.pick(&[1, 1, 4, 10, 60, 300, 900, 3_500]);
            text += &format!("\n[[step]]\nat = '{at}ms'\n{}\n", self.fault(setup, class));
        }
        let scenario = Scenario::parse(&text).unwrap_or_else(|error| panic!("{error}\n{text}"));
        let mut run = Recording::new(scenario.clone());
        // A run that never becomes quiet has shown its violations by then.
        run.run(4_000);
        let succeed = run
            .trace()
            .ops()
            .iter()
            .all(|op| op.end.as_ref().is_some_and(|end| end.outcome == OpOutcome::Ok));
        (worst > Fault::Timing || faults == 0 || succeed).then(|| (scenario, run.judge(run.len())))
    }

    /// Asserts that random runs violate none of the properties. Returns those that had something to check.
    fn holds(&mut self, setup: &Setup, worst: Fault, properties: &[Claim], runs: u32) -> Vec<Claim> {
        let mut checked = Vec::new();
        for (scenario, verdicts) in (0..runs).filter_map(|_| self.run(setup, worst)) {
            for result in verdicts.iter().filter(|result| properties.contains(&result.claim)) {
                assert_ne!(
                    result.verdict,
                    Verdict::Broken,
                    "up to {worst:?}: {}\n{}",
                    result.why,
                    scenario.to_toml()
                );
                checked.extend((result.verdict == Verdict::Holds).then_some(result.claim));
            }
        }
        checked
    }
}

#[test]
#[ignore = "slow: cargo xtask test --only native"]
fn no_random_run_violates_a_guaranteed_cell() {
    let mut checked = BTreeSet::new();
    for seed in 0..150 {
        let mut dice = Dice::of(seed);
        let setup = dice.cluster();
        let rows = Claim::ALL.map(|property| search(&setup).row(property));
        for (column, worst) in Fault::ALL.iter().enumerate() {
            let guaranteed = rows.iter().filter(|row| row.cells[column].guarantee.is_ok());
            let properties: Vec<Claim> = guaranteed.map(|row| row.property).collect();
            checked.extend(
                dice.holds(&setup, *worst, &properties, 4)
                    .into_iter()
                    .map(|property| (property.name(), *worst)),
            );
        }
    }
    for property in [
        "fresh-reads",
        "read-your-writes",
        "monotonic-reads",
        "linearizable",
        "no-lost-writes",
        "no-resurrection",
    ] {
        assert!(checked.contains(&(property, Fault::Crash)), "{property} was never tried with crashes");
    }
}

#[test]
#[ignore = "slow: cargo xtask test --only native"]
fn no_random_run_violates_a_guaranteed_remedy() {
    let (mut singles, mut pairs) = (0, 0);
    for seed in 0..36 {
        let mut dice = Dice::of(1_000 + seed);
        let search = search(&dice.cluster()).with_tries(60);
        let property = Search::PROPERTIES[seed as usize % 6];
        let Some(found) = search.find(property, &mut |_| ()).counterexample else { continue };
        let Some(remedy) = search.remedy(&found).filter(|remedy| remedy.guaranteed) else { continue };
        dice.holds(&remedy.replay.setup, found.fault, &[property], 25);
        *(if remedy.setting.contains(", ") { &mut pairs } else { &mut singles }) += 1;
    }
    assert!(singles >= 5 && pairs >= 3, "only {singles} remedies of one change, and {pairs} of two");
}
