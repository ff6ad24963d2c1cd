//! The search for counterexamples finds what is known to be possible, and nothing that is guaranteed.

use ringside_core::{Health, Mutant};
use ringside_sim::explore::draw;
use ringside_sim::explore::find::{Counterexample, Fault, Search};
use ringside_sim::{Claim, Expected, Recording, Scenario, Setup, Verdict};

/// The cluster with these lines of a file.
fn cluster(lines: &str) -> Setup {
    Scenario::parse(&format!("ringside = 1\n[cluster]\n{}", lines.replace("; ", "\n")))
        .expect("it is valid")
        .setup
}

fn search(setup: &Setup) -> Search {
    Search::new(setup).expect("it is small")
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
fn the_known_failures_are_found_with_their_remedies() {
    for (case, worst, setting) in [
        (include_str!("cases/classic.toml"), Fault::Timing, "read_repair = \"blocking\""),
        (include_str!("cases/sloppy.toml"), Fault::Loss, "quorum = \"strict\""),
        (include_str!("cases/last-write-wins.toml"), Fault::Clock, "versions = \"dotted\""),
        (include_str!("cases/grace-period.toml"), Fault::Partition, "tombstones = \"keep\""),
        (include_str!("cases/periodic-sync.toml"), Fault::Crash, "sync = \"every-write\""),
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
fn a_remedy_states_its_cost_or_is_missing() {
    let remedy = |lines, property| search(&cluster(lines)).remedy(&found(&cluster(lines), property));
    let slower = remedy("quorum = 'strict'; r = 1; w = 1", Claim::FreshReads).unwrap();
    assert!(slower.guaranteed && slower.cost.contains("takes 2 ms instead of 0"), "{}", slower.cost);
    assert_eq!(remedy("quorum = 'strict'", Claim::NoLostWrites), None, "all disks can be lost");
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
fn no_guaranteed_property_is_violated_in_100_000_runs() {
    let (mut runs, mut seed) = (0, 0);
    while runs < 100_000 {
        seed += 1;
        let Ok(search) = Search::new(&draw::scenario(seed).setup) else { continue };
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
fn broken_nodes_violate_what_is_guaranteed() {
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
    assert!(Search::new(&cluster("nodes = 200")).unwrap_err().contains("200 nodes is too large"));
    assert!(Search::new(&cluster("timeout = '1h'")).unwrap_err().contains("shorten the timeout"));
    let left_out = search(&cluster("tombstones = '10 days'")).blind_spot(Claim::NoResurrection);
    assert!(left_out.unwrap().contains("too long to simulate"));
}
