//! The checkers detect injected bugs. For every mutant there is a run that violates the expected property, or a scenario whose
//! expectations fail. Correct nodes pass the same run.

mod bugs;

use ringside_core::{Health, Mutant, Span, Time};
use ringside_sim::check::expect::expect;
use ringside_sim::explore::{Break, audit, draw, examine};
use ringside_sim::{Claim, Judgement, Recording, Scenario, Verdict};
use std::fs;
use std::path::Path;
use std::sync::Mutex;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::thread;

/// How many seeds are searched for a run that shows a mutant.
const SEEDS: u64 = 12_000;

/// How a mutant is detected.
enum Notices {
    /// One of these properties is violated in a random run: that of this seed, or else the first one found.
    Claims(u64, &'static [Claim]),
    /// One of these properties is violated in the run of a file in `tests/scenarios`.
    ClaimsIn(&'static str, &'static [Claim]),
    /// The expectations of a file in `tests/scenarios` fail, where no property covers the behaviour.
    Scenario(&'static str),
    /// The run of a file in `tests/scenarios` never ends, since equal replicas seem to differ.
    NeverQuiet(&'static str),
}

fn notices(mutant: Mutant) -> Notices {
    match mutant {
        Mutant::AcknowledgesWithoutStoring => Notices::Claims(61, &[Claim::FreshReads, Claim::NoLostWrites]),
        Mutant::Overwrites => Notices::Claims(2, &[Claim::NoLostWrites]),
        Mutant::DropsUnseenSiblings => Notices::Claims(0, &[Claim::NoLostWrites]),
        Mutant::KeepsSeenSiblings => Notices::Claims(1_122, &[Claim::Linearizable]),
        Mutant::IgnoresClocks => Notices::Claims(2, &[Claim::CausalSiblings, Claim::Linearizable]),
        Mutant::SkipsReadRepair => Notices::Scenario("read_repair/async.toml"),
        Mutant::DeletesHintsUnacknowledged => Notices::Claims(13, &[Claim::HintConservation]),
        Mutant::CountsAnswersTwice => Notices::Claims(295, &[Claim::FreshReads]),
        Mutant::CountsFallbacks => {
            Notices::ClaimsIn("../../static/scenarios/both-sides-say-ok-strict.toml", &[Claim::FreshReads])
        }
        Mutant::AnswersEarly => {
            Notices::Claims(5, &[Claim::FreshReads, Claim::Linearizable, Claim::ReadYourWrites])
        }
        Mutant::StartsAsTheSameActor => Notices::Claims(62, &[Claim::UniqueDots]),
        Mutant::ForgetsHints => Notices::Claims(537, &[Claim::NoLostWrites, Claim::HintConservation]),
        Mutant::TakesForwardsAgain => Notices::Scenario("bugs/riak_kv-838-a-forwarded-put-comes-twice.toml"),
        Mutant::IgnoresBoots => Notices::Scenario("bugs/scylla-5800-a-restarted-node-stays-down.toml"),
        Mutant::ExchangesOverwrite => {
            Notices::Claims(2, &[Claim::NoLostWrites, Claim::Convergence, Claim::CausalSiblings])
        }
        Mutant::TreesFallBehind => Notices::Claims(2, &[Claim::Convergence]),
        Mutant::CollectsUnconfirmed => Notices::Claims(387, &[Claim::NoResurrection]),
        Mutant::CollectsDespiteHints => Notices::Claims(5_728, &[Claim::NoResurrection]),
        Mutant::HashesInOrderOfArrival => Notices::NeverQuiet("anti_entropy/in-another-order.toml"),
        Mutant::CountsPendingOwners => {
            Notices::ClaimsIn("membership/extra-before-it-owns.toml", &[Claim::FreshReads])
        }
        Mutant::StreamsFromAny => Notices::ClaimsIn("membership/from-the-giver.toml", &[Claim::NoLostWrites]),
        Mutant::DoesNotForward | Mutant::DropsBeforeAcknowledged => {
            Notices::ClaimsIn("membership/what-the-giver-owes.toml", &[Claim::NoLostWrites])
        }
        Mutant::CountsRemoteAcks => {
            Notices::ClaimsIn("centres/a-local-quorum-is-of-its-own-site.toml", &[Claim::FreshReads])
        }
        Mutant::IgnoresRacks => Notices::Scenario("centres/racks-share-copies-evenly.toml"),
        Mutant::DoesNotWaitForRepair => Notices::Claims(4_580, &[Claim::MonotonicReads, Claim::Linearizable]),
    }
}

#[test]
#[ignore = "slow: cargo xtask test --only native"]
fn every_mutant_is_detected() {
    // Some take minutes: as many at a time as there are cores.
    let (next, missed) = (AtomicUsize::new(0), Mutex::new(Vec::new()));
    let search = || {
        while let Some(mutant) = Mutant::ALL.get(next.fetch_add(1, Ordering::Relaxed)) {
            if !noticed(*mutant) {
                missed.lock().expect("no search panics while it holds this").push(*mutant);
            }
        }
    };
    thread::scope(|scope| {
        for _ in 0..thread::available_parallelism().map_or(1, usize::from) {
            scope.spawn(search);
        }
    });
    let missed = missed.into_inner().expect("a search that panics ends the test before");
    assert!(missed.is_empty(), "nothing notices {missed:?}");
}

#[test]
fn a_strict_run_fails_as_the_swarm_does() {
    for (file, mutant, failure) in [
        ("membership/from-the-giver.toml", Mutant::StreamsFromAny, "no-lost-writes"),
        ("anti_entropy/in-another-order.toml", Mutant::HashesInOrderOfArrival, "does not come to rest"),
    ] {
        let scenario = with(&read(file), mutant);
        let found = examine(&scenario.clone().into(), true).0.broken;
        assert_eq!(found.as_ref().map(Break::name), Some(failure));
        let mut recording = Recording::new(scenario);
        recording.run_to_end();
        assert_eq!(audit(&recording), found, "{file}");
    }
}

#[test]
fn a_livelock_is_found_beyond_the_memory_limit() {
    let scenario = with(&read("anti_entropy/in-another-order.toml"), Mutant::HashesInOrderOfArrival);
    let mut recording = Recording::new(scenario).with_room(1 << 20);
    recording.run_to_end();
    assert!(recording.is_cut_short());
    assert!(matches!(audit(&recording), Some(Break::Unrest(_))));
}

fn noticed(mutant: Mutant) -> bool {
    match notices(mutant) {
        Notices::Claims(known, properties) => {
            let mut seeds = std::iter::once(known).chain(0..SEEDS);
            let Some((seed, claim)) = seeds.find_map(|seed| breaks(mutant, properties, seed)) else {
                return false;
            };
            println!("{mutant:?} breaks {} in seed {seed}", claim.name());
            let sound = examine(&draw::scenario(seed).into(), true).0.broken;
            assert_eq!(sound, None, "{mutant:?}: seed {seed} with sound nodes");
            true
        }
        Notices::ClaimsIn(file, properties) => {
            let scenario = read(file);
            assert_eq!(violated(&scenario, properties), None, "{file} with sound nodes");
            let found = violated(&with(&scenario, mutant), properties);
            found.inspect(|claim| println!("{mutant:?} breaks {} in {file}", claim.name())).is_some()
        }
        Notices::Scenario(file) => {
            let scenario = read(file);
            assert!(keeps(&scenario), "{file} with sound nodes");
            !keeps(&with(&scenario, mutant))
        }
        Notices::NeverQuiet(file) => {
            let scenario = read(file);
            assert!(keeps(&scenario) && is_quiet_soon(&scenario), "{file} with sound nodes");
            !is_quiet_soon(&with(&scenario, mutant))
        }
    }
}

/// The first property that the run of a seed violates, with the seed; `None` if it is not one of these.
fn breaks(mutant: Mutant, properties: &[Claim], seed: u64) -> Option<(u64, Claim)> {
    match examine(&with(&draw::scenario(seed), mutant).into(), false).0.broken {
        Some(Break::Claim(claim, _)) if properties.contains(&claim) => Some((seed, claim)),
        Some(_) | None => None,
    }
}

/// One of these properties that the run violates although its configuration guarantees it, if any.
fn violated(scenario: &Scenario, properties: &[Claim]) -> Option<Claim> {
    let violated = |checked: &&Judgement| checked.owed && checked.verdict == Verdict::Broken;
    let judgements = examine(&scenario.clone().into(), false).0.judgements;
    let found = judgements.iter().filter(violated).find(|checked| properties.contains(&checked.claim));
    found.map(|checked| checked.claim)
}

fn with(scenario: &Scenario, mutant: Mutant) -> Scenario {
    let mut scenario = scenario.clone();
    scenario.setup.config.health = Health::broken(mutant);
    scenario
}

fn read(file: &str) -> Scenario {
    let path = Path::new(env!("CARGO_MANIFEST_DIR")).join("scenarios").join(file);
    let text = fs::read_to_string(&path).unwrap_or_else(|error| panic!("{file}: {error}"));
    Scenario::parse(&text).unwrap_or_else(|error| panic!("{file}:{error}"))
}

/// Whether the run is over within a simulated minute.
fn is_quiet_soon(scenario: &Scenario) -> bool {
    let mut recording = Recording::new(scenario.clone());
    recording.run_to_end();
    recording.ended() < Time::ZERO + Span::from_secs(60)
}

/// Whether the run does what its scenario expects.
fn keeps(scenario: &Scenario) -> bool {
    let mut recording = Recording::new(scenario.clone());
    recording.run_to_end();
    expect(&recording).iter().all(|result| result.holds)
}
