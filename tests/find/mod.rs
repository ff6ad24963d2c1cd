//! The search for counterexamples finds what is known to be possible, and nothing that is guaranteed.

mod guarantees;
mod surfaces;
mod verdicts;

use ringside_core::{Health, Mutant};
use ringside_sim::explore::draw;
use ringside_sim::explore::find::{Cell, Counterexample, Search};
use ringside_sim::guarantee::Fault;
use ringside_sim::{Claim, Expected, Recording, Scenario, Setup, Verdict, Versus};

/// The cluster with these lines of a file.
fn cluster(lines: &str) -> Setup {
    Scenario::parse(&format!("ringside = 1\n[cluster]\n{}", lines.replace("; ", "\n")))
        .expect("it is valid")
        .setup
}

fn search(setup: &Setup) -> Search {
    Search::of(&setup.clone().into()).expect("it is small")
}

fn is_violated(scenario: &Scenario, property: Claim) -> bool {
    let mut run = Recording::new(Scenario::parse(&scenario.to_toml()).expect("it is an ordinary scenario"));
    run.run_to_end();
    run.judge(run.len()).iter().any(|found| found.claim == property && found.verdict == Verdict::Broken)
}

/// Finds a counterexample with the default options, and checks what holds for every one.
fn found(setup: &Setup, property: Claim) -> Counterexample {
    let found = search(setup).find(property, &mut |_| ()).counterexample.expect("there is one");
    let (steps, story) = (&found.scenario.steps, &found.story);
    assert_eq!(found.scenario.setup, *setup, "the configuration is the user's");
    assert!(steps.len() <= 8 && steps.iter().all(|step| step.say.is_some()), "{story:?}");
    assert_eq!(steps.last().map(|step| step.act.name()), Some("get"), "{story:?}");
    assert!(is_violated(&found.scenario, property), "{story:?}");
    found
}

#[test]
#[ignore = "slow: cargo xtask test --only native"]
fn a_write_at_any_is_lost_after_cassandras_hint_window_or_grace_period() {
    for (period, step) in
        [("hint_window = '30s'", "no node has answered"), ("gc_grace_seconds = 60", "grace period")]
    {
        let file = format!(
            "ringside = 2\ncluster = {{ preset = 'cassandra', nodes = 4, n = 2, w = 'any', {period} }}"
        );
        let found = found(&Scenario::parse(&file).unwrap().setup, Claim::NoLostWrites);
        assert!(found.fault <= Fault::Partition && found.story.concat().contains(step), "{:?}", found.story);
    }
}

#[test]
#[ignore = "slow: cargo xtask test --only native"]
fn the_known_failures_are_found_with_their_remedies() {
    for (case, worst, setting) in [
        (include_str!("cases/classic.toml"), Fault::Timing, "read_repair = \"blocking\""),
        (include_str!("cases/sloppy.toml"), Fault::Loss, "quorum = \"strict\""),
        (include_str!("cases/last-write-wins.toml"), Fault::Clock, "versions = \"dotted\""),
        (include_str!("cases/grace-period.toml"), Fault::Partition, "tombstones = \"keep\""),
        (
            include_str!("cases/periodic-sync.toml"),
            Fault::Crash,
            "sync = \"every-write\", quorum = \"strict\"",
        ),
        (include_str!("cases/local-quorum.toml"), Fault::Timing, "w = \"each-quorum\""),
    ] {
        let Scenario { setup, expectations, .. } = Scenario::parse(case).unwrap();
        let Expected::Claim { claim, .. } = expectations[0].what else { panic!("{case} names a property") };
        let found = found(&setup, claim);
        assert!(found.fault <= worst, "{:?}", found.story);
        let remedy = search(&setup).remedy(&found).expect("one change helps");
        assert_eq!(remedy.setting, setting);
        assert!(!is_violated(&remedy.replay, claim), "{setting}");
        assert!(
            remedy.replay.steps.iter().map(|step| &step.act).eq(found
                .scenario
                .steps
                .iter()
                .map(|step| &step.act))
        );
    }
}

#[test]
fn other_sizes_and_topologies_work_too() {
    for (lines, property) in [
        ("nodes = 9; n = 5; r = 3; w = 3; quorum = 'strict'", Claim::MonotonicReads),
        ("nodes = 12; n = 5; r = 3; w = 3", Claim::FreshReads),
        ("nodes = 2; n = 2; r = 1; w = 2", Claim::Linearizable),
        ("nodes = 1; n = 1; r = 1; w = 1", Claim::NoLostWrites),
        (
            "datacenters = { x = ['a', 'b'], y = ['c', 'd'], z = ['e'] }; n = { x = 2, y = 2, z = 1 }; r = 'local-one'; w = 'quorum'",
            Claim::FreshReads,
        ),
    ] {
        found(&cluster(lines), property);
    }
}

#[test]
fn a_counterexample_does_not_depend_on_lucky_delays() {
    let mut scenario =
        found(&cluster("vnodes = 1; [network]; delay = 'uniform 1ms 4ms'"), Claim::FreshReads).scenario;
    for seed in 100..120 {
        scenario.setup.seed = seed;
        assert!(is_violated(&scenario, Claim::FreshReads), "{}", scenario.to_toml());
    }
}

#[test]
#[ignore = "slow: cargo xtask test --only native"]
fn a_remedy_states_its_cost_or_is_missing() {
    let remedy = |lines, property| search(&cluster(lines)).remedy(&found(&cluster(lines), property));
    let slower = remedy("quorum = 'strict'; r = 1; w = 1", Claim::FreshReads).unwrap();
    assert!(slower.guaranteed && slower.cost.contains("takes 2 ms instead of 0"), "{}", slower.cost);
    assert_eq!(slower.setting, "w = 2, r = 2", "W = 3 would tolerate no failure");
    assert!(
        slower.cost.starts_with("With 2 of the 3 replicas down, puts and gets now fail."),
        "{}",
        slower.cost
    );
    assert_eq!(remedy("quorum = 'strict'", Claim::NoLostWrites), None, "all disks can be lost");
    let sloppy = remedy("preset = 'riak'; tombstones = 'keep'", Claim::MonotonicReads).unwrap();
    assert!(sloppy.cost.starts_with("With 1 of the 3 replicas down, gets now fail"), "{}", sloppy.cost);
    let fragile = remedy("nodes = 2; n = 2; r = 1; w = 1", Claim::FreshReads).unwrap();
    assert!(fragile.cost.starts_with("With 1 of the 2 replicas down, puts now fail."), "{}", fragile.cost);
}

const TWO_DATACENTERS: &str = "datacenters = { east = ['e1', 'e2', 'e3'], west = ['w1', 'w2', 'w3'] }";

#[test]
fn a_remedy_is_guaranteed_even_if_it_takes_two_settings_and_is_one_that_the_store_offers() {
    let local = format!("preset = 'cassandra'; {TWO_DATACENTERS}; [network]; between = {{ delay = '40ms' }}");
    let roaming = format!("client_routing = 'any'; {local}");
    let blocking = "In Cassandra: leave the table's read_repair at BLOCKING, its default; read at QUORUM.";
    for (lines, setting, advice) in [
        ("", "read_repair = \"blocking\", quorum = \"strict\"", None),
        (
            &local,
            "read_repair = \"blocking\"",
            Some("In Cassandra: leave the table's read_repair at BLOCKING, its default."),
        ),
        (&roaming, "read_repair = \"blocking\", r = \"quorum\"", Some(blocking)),
        (
            "preset = 'cassandra'; r = 'ONE'; w = 'ONE'",
            "read_repair = \"blocking\", r = \"quorum\"",
            Some(blocking),
        ),
        (
            "preset = 'riak'; tombstones = 'keep'",
            "quorum = \"strict\", r = \"all\"",
            Some("In Riak: set pr and pw to the values of r and w; set r = all."),
        ),
    ] {
        let setup = cluster(lines);
        let remedy = search(&setup).remedy(&found(&setup, Claim::MonotonicReads)).unwrap();
        assert_eq!((remedy.guaranteed, &*remedy.setting, remedy.advice.as_deref()), (true, setting, advice));
        let versus = Versus::parse(&remedy.setting, &setup.clone().into(), &setup.config)
            .expect("the page can compare with it");
        assert_eq!(versus.config(), remedy.replay.setup.config);
    }
}

#[test]
#[ignore = "slow: cargo xtask test --only native"]
fn what_takes_several_faults_or_a_very_late_message_is_found() {
    let quorum = "preset = 'cassandra'; r = 'QUORUM'; w = 'QUORUM'";
    for (lines, property, fault) in [
        ("preset = 'riak'", Claim::FreshReads, Fault::Timing),
        (quorum, Claim::NoLostWrites, Fault::Partition),
        ("tombstones = 'all-replicas'", Claim::NoResurrection, Fault::Partition),
        ("quorum = 'strict'", Claim::NoResurrection, Fault::Disk),
    ] {
        assert_eq!(found(&cluster(lines), property).fault, fault, "{lines}");
    }
    let crashes = search(&cluster(quorum)).with_faults(&[Fault::Crash]);
    assert!(crashes.find(Claim::Convergence, &mut |_| ()).counterexample.is_some());
}

#[test]
#[ignore = "slow: cargo xtask test --only native"]
fn a_counterexample_says_when_it_comes_from_a_difference_to_the_store() {
    let difference = |lines, property| found(&cluster(lines), property).difference.unwrap_or_default();
    assert!(difference("preset = 'cassandra'", Claim::NoLostWrites).contains("stamps a forwarded write"));
    assert!(difference("preset = 'cassandra'", Claim::MonotonicReads).contains("repairs before it answers"));
    assert_eq!(difference("preset = 'cassandra'; r = 'ONE'; w = 'ONE'", Claim::FreshReads), "");
    assert_eq!(difference("quorum = 'strict'", Claim::MonotonicReads), "");
    assert_eq!(difference("preset = 'cassandra'; gc_grace_seconds = 60", Claim::NoResurrection), "");
}

#[test]
fn the_two_reads_of_a_counterexample_differ_visibly_and_fallbacks_are_named() {
    let setup = cluster("preset = 'cassandra'; nodes = 3");
    for seed in 0..20 {
        let found = search(&setup).with_seed(seed).find(Claim::MonotonicReads, &mut |_| ());
        let story = found.counterexample.unwrap().story;
        let answers: Vec<_> =
            story.iter().filter_map(|step| step.split_once(" gets ")?.1.split(' ').next()).collect();
        assert!(answers.len() == 2 && answers[0] != answers[1], "{story:?}");
    }
    let story = found(&cluster(""), Claim::FreshReads).story;
    assert!(story.iter().any(|step| step.contains("the fallback ")), "{story:?}");
}

#[test]
fn a_cell_shows_its_assumptions_or_that_it_was_not_searched() {
    let cells = |lines: &str, property| {
        let kind = |cell: &Cell| match (&cell.guarantee, &cell.unsearchable) {
            (Ok(why), _) => {
                assert!(cell.assumptions.iter().all(|assumed| why.contains(assumed)), "{why}");
                char::from_digit(cell.assumptions.len() as u32, 10).unwrap()
            }
            (Err(_), Some(_)) => '-',
            (Err(_), None) => '?',
        };
        search(&cluster(lines)).row(property).cells.iter().map(kind).collect::<String>()
    };
    let register = "quorum = 'strict'; read_repair = 'blocking'";
    for (lines, property, expected) in [
        ("quorum = 'strict'", Claim::FreshReads, "00011?"),
        ("quorum = 'strict'; sync = '1s'", Claim::FreshReads, "000???"),
        (register, Claim::Linearizable, "2?????"),
        (&format!("{register}; [network]; delay = 'uniform 100ms 150ms'"), Claim::Linearizable, "??????"),
        (&format!("{register}; [network]; delay = 'exponential 1ms'"), Claim::Linearizable, "??????"),
        ("", Claim::NoLostWrites, "0----?"),
        ("", Claim::NoResurrection, "01122?"),
        ("preset = 'cassandra'", Claim::FreshReads, "33????"),
        ("preset = 'cassandra'; nodes = 3", Claim::FreshReads, "2223??"),
        ("preset = 'cassandra'; gc_grace_seconds = 60", Claim::FreshReads, "??????"),
        ("preset = 'cassandra'", Claim::NoResurrection, "--????"),
    ] {
        assert_eq!(cells(lines, property), expected, "{} with {lines}", property.name());
    }
}

#[test]
fn the_result_depends_on_the_seed_and_not_on_the_threads() {
    let table = |seed, jobs| {
        search(&cluster("w = 1")).with_tries(500).with_seed(seed).with_jobs(jobs).table(&mut |_| ())
    };
    let alone = table(1, 1);
    assert_eq!(alone, table(1, 5));
    assert_ne!(alone, table(2, 1));
}

#[test]
#[ignore = "slow: cargo xtask test --only native"]
fn no_guaranteed_property_is_violated_in_100_000_runs() {
    let (mut runs, mut seed) = (0, 0);
    while runs < 100_000 {
        seed += 1;
        let Ok(search) = Search::of(&draw::scenario(seed).setup.into()) else { continue };
        let faults = &Fault::ALL[..=seed as usize % Fault::ALL.len()];
        let search = search
            .with_seed(seed)
            .with_tries(20)
            .with_faults(faults)
            .with_writers(1 + u32::from(seed % 5 == 0));
        for property in Claim::ALL.into_iter().filter(|property| search.guarantee(*property).is_ok()) {
            let found = search.find(property, &mut |_| ());
            if let Some(found) = found.counterexample {
                panic!("seed {seed}: {}\n{}", found.why, found.scenario.to_toml());
            }
            runs += found.runs;
        }
    }
}

#[test]
fn mutants_violate_what_is_guaranteed() {
    for (mutant, property) in [
        (Mutant::AcknowledgesWithoutStoring, Claim::FreshReads),
        (Mutant::AnswersEarly, Claim::FreshReads),
        (Mutant::CountsFallbacks, Claim::ReadYourWrites),
        (Mutant::DoesNotWaitForRepair, Claim::MonotonicReads),
        (Mutant::DropsUnseenSiblings, Claim::NoLostWrites),
        (Mutant::KeepsSeenSiblings, Claim::CausalSiblings),
        (Mutant::DeletesHintsUnacknowledged, Claim::HintConservation),
    ] {
        let mut setup = cluster("quorum = 'strict'; read_repair = 'blocking'");
        setup.config.health = Health::broken(mutant);
        let search = search(&setup).with_faults(&Fault::ALL[..4]).with_writers(2);
        assert!(search.guarantee(property).is_ok(), "{mutant:?}");
        assert!(search.find(property, &mut |_| ()).counterexample.is_some(), "{mutant:?}");
    }
}

#[test]
fn what_cannot_be_searched_is_said() {
    assert!(Search::of(&cluster("nodes = 200").into()).unwrap_err().contains("200 nodes is too large"));
    assert!(Search::of(&cluster("timeout = '1h'").into()).unwrap_err().contains("shorten the timeout"));
    let left_out = search(&cluster("tombstones = '10 days'")).blind_spot(Claim::NoResurrection);
    assert!(left_out.unwrap().contains("too long to simulate"));
    let shortest = search(&cluster("preset = 'cassandra'; rules = 'cassandra'; coordinator = 'any'; hint_holder = 'coordinator'; w = 'any'"))
        .blind_spot(Claim::NoLostWrites);
    assert!(shortest.as_ref().unwrap().contains("hint window of 3 h"), "{shortest:?}");
}
