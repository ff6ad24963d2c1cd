//! The checkers against a second reading of `docs/reference/properties.md`, and their explanations against conditions under which a cause
//! mattered. Both run on generated stories of a teacher's size, and on the stories in `stories::WRITTEN`.
//!
//! The second reading covers six properties, and uses none of the checkers' code. A generated story has up to eight steps.

#![expect(clippy::wildcard_enum_match_arm, reason = "each match looks for a few kinds of note or action")]

mod causes;
mod definitions;
mod facts;
mod stores;
mod stories;

use ringside_sim::check::Staleness;
use ringside_sim::{Claim, Recording, ScenarioFile, Verdict};
use std::collections::BTreeMap;
use std::ops::Range;

use crate::pictures::chosen_seeds;
use facts::Facts;

/// The seeds of `cargo xtask test`.
const SEEDS: Range<u64> = 0..600;
/// Seeds in which a disk is wiped or an old snapshot is restored beside another possible cause. In the last, a tombstone is
/// purged as a message arrives.
const RARE: [u64; 7] = [1_641, 1_821, 3_553, 5_919, 7_067, 7_163, 70_090];
/// In at least this many stories each property must hold, and in as many it must be violated.
const FEWEST: usize = 20;

/// Calls `examine` with each story, and fails if it returns a fault for any.
fn assert_no_faults(mut examine: impl FnMut(&Facts<'_>) -> Vec<String>) {
    let seeds = chosen_seeds().unwrap_or(SEEDS).chain(RARE);
    let generated = seeds.map(|seed| (format!("seed {seed}"), stories::generated(seed)));
    let (mut all, mut faulty) = (0, 0);
    for (name, text) in stories::written().chain(generated) {
        let file = ScenarioFile::parse(&text).unwrap_or_else(|why| panic!("{why}\n{text}"));
        let mut run = Recording::open(file, Vec::new());
        run.run_to_end();
        assert!(!run.is_cut_short(), "{name} is incomplete:\n{text}");
        let faults = examine(&Facts::of(&run));
        if !faults.is_empty() {
            println!("{name}: {}\n{text}\n", faults.join("\n"));
        }
        all += 1;
        faulty += usize::from(!faults.is_empty());
    }
    assert_eq!(faulty, 0, "of {all} stories");
}

#[test]
#[ignore = "slow: cargo xtask test --only native"]
fn the_checkers_agree_with_a_second_reading_of_their_definitions() {
    let mut verdicts: BTreeMap<(&str, &str), usize> = BTreeMap::new();
    assert_no_faults(|facts| {
        let mut faults = Vec::new();
        for (claim, is_violated) in definitions::ALL {
            let judged = facts.judgement(claim);
            *verdicts.entry((claim.name(), judged.verdict.name())).or_default() += 1;
            if is_violated(facts) != (judged.verdict == Verdict::Broken) {
                faults.push(format!("{} is not {}: {}", claim.name(), judged.verdict.name(), judged.why));
            }
        }
        // This diagnosis is what makes a picture say "Deleted data came back".
        let came_back = facts.diagnoses().any(|(.., cause)| matches!(cause, Staleness::Resurrected { .. }));
        if came_back && facts.judgement(Claim::NoResurrection).verdict != Verdict::Broken {
            faults.push("a picture says that deleted data came back, and the report does not".to_owned());
        }
        faults
    });
    println!("{verdicts:?}");
    for (claim, _) in definitions::ALL {
        for verdict in [Verdict::Holds, Verdict::Broken] {
            let count = verdicts.get(&(claim.name(), verdict.name())).copied().unwrap_or(0);
            assert!(count >= FEWEST, "{} is {} in {count} stories", claim.name(), verdict.name());
        }
    }
}

#[test]
#[ignore = "slow: cargo xtask test --only native"]
fn every_cause_that_is_named_has_mattered() {
    let mut named: BTreeMap<&str, usize> = BTreeMap::new();
    assert_no_faults(|facts| {
        let mut faults = Vec::new();
        for causes::Named { kind, words, has_mattered } in causes::named(facts) {
            *named.entry(kind).or_default() += 1;
            faults.extend((!has_mattered).then(|| format!("{kind} did not matter: {words}")));
        }
        faults
    });
    println!("{named:?}");
    let missing: Vec<_> = causes::COMMON.iter().filter(|kind| !named.contains_key(*kind)).collect();
    // Other seeds may lack a rare cause.
    assert!(chosen_seeds().is_some() || missing.is_empty(), "no story has {missing:?}");
}
