//! Properties of every run: a configuration meets its guarantees, and a run can be played in both directions.

mod any_node;
mod quiet_end;
mod repairs;
mod routines;

use ringside_core::{Key, Kind, NodeId, Note, Quorum, RuleSet, Time, Versions};
use ringside_sim::explore::{draw, examine};
use ringside_sim::rng::{Purpose, Rng};
use ringside_sim::trace::Loss;
use ringside_sim::{Act, Recording, Step, Verdict};
use std::collections::BTreeMap;

const SEEDS: u64 = 5_000;

fn run(seed: u64) -> Recording {
    let mut recording = Recording::open(draw::file(seed), Vec::new());
    recording.run_to_end();
    recording
}

/// For each property, how often it was violated, held where guaranteed, or neither.
type Counts = BTreeMap<&'static str, [u32; 3]>;

/// Runs these seeds, and counts the verdicts.
fn count_verdicts(seeds: impl Iterator<Item = u64>) -> Counts {
    let mut verdicts = Counts::new();
    for seed in seeds {
        let (examined, _) = examine(&draw::file(seed), false);
        assert!(examined.broken.is_none(), "seed {seed}: {:?}", examined.broken);
        for judgement in examined.judgements {
            let counts = verdicts.entry(judgement.claim.name()).or_default();
            match judgement.verdict {
                Verdict::Broken => counts[0] += 1,
                Verdict::Holds if judgement.owed => counts[1] += 1,
                Verdict::Holds | Verdict::NotApplicable => counts[2] += 1,
            }
        }
    }
    verdicts
}

#[test]
fn a_few_configurations_meet_their_guarantees() {
    let verdicts = count_verdicts((0..SEEDS).step_by(51));
    assert_eq!(verdicts.len(), ringside_sim::Claim::ALL.len());
}

#[test]
#[ignore = "slow: cargo xtask test --only native"]
fn every_configuration_meets_its_guarantees() {
    let cores = std::thread::available_parallelism().map_or(1, |cores| cores.get() as u64);
    let of_core = |core| count_verdicts((core..SEEDS).step_by(usize::try_from(cores).expect("a few cores")));
    let parts: Vec<Counts> = std::thread::scope(|scope| {
        let of_core = &of_core;
        let all: Vec<_> = (0..cores).map(|core| scope.spawn(move || of_core(core))).collect();
        all.into_iter().map(|part| part.join().expect("every seed meets its guarantees")).collect()
    });
    let mut verdicts = Counts::new();
    for (claim, counts) in parts.into_iter().flatten() {
        let sums = verdicts.entry(claim).or_default();
        (0..3).for_each(|at| sums[at] += counts[at]);
    }
    // The test is not vacuous: each property was often guaranteed and checked, and those that a weak setting can violate were
    // violated.
    for (claim, [violated, guaranteed, _]) in &verdicts {
        assert!(*guaranteed >= 20, "{claim} was guaranteed and checked only {guaranteed} times");
        // Dots repeat only once a key is forgotten, hints are always accounted for, and nodes that gossip agree in the
        // end.
        let breakable = !["unique-dots", "hint-conservation", "ring-agreement"].contains(claim);
        assert!(!breakable || *violated >= 20, "{claim} was violated only {violated} times");
    }
    assert_eq!(verdicts.len(), ringside_sim::Claim::ALL.len());
}

#[test]
#[ignore = "slow: cargo xtask test --only native"]
fn a_run_is_the_same_twice_and_at_every_point_of_a_seek() {
    for seed in 0..300 {
        let (once, mut again) = (run(seed), Recording::open(draw::file(seed), Vec::new()));
        let position = Rng::new(seed, Purpose::Delay).below(once.len() + 1);
        again.run(position);
        assert_eq!(once.digest_at(position), again.digest(), "seed {seed} at {position}");
        again.run_to_end();
        assert_eq!(once.digest(), again.digest(), "seed {seed}");
    }
}

#[test]
fn every_operation_ends_and_every_message_has_a_fate() {
    for seed in 0..300 {
        let recording = run(seed);
        let trace = recording.trace();
        assert!(trace.ops().iter().all(|op| op.end.is_some()), "seed {seed}");
        for message in trace.messages() {
            let held = message.travel.is_none();
            // Nodes go on gossiping and comparing what they hold when everything else is over.
            let in_flight = message.fate.is_none()
                && matches!(message.envelope.message.kind(), Kind::Gossip | Kind::Merkle);
            // A held message may be dropped manually.
            let dropped = message.fate.is_some_and(|fate| fate.lost == Some(Loss::Dropped));
            assert!(in_flight || dropped || held != message.fate.is_some(), "seed {seed}: {message:?}");
        }
    }
}

#[test]
#[ignore = "slow: cargo xtask test --only native"]
fn every_datacenter_keeps_its_replicas_while_members_come_and_go() {
    let (mut moves, mut lists) = (0, 0);
    for seed in 64..SEEDS {
        let scenario = draw::scenario(seed);
        let changes = |step: &Step| {
            matches!(step.act, Act::Join(_) | Act::Leave(_) | Act::Replace { .. } | Act::Remove(_))
        };
        if scenario.setup.centres.is_empty() || !scenario.steps.iter().any(changes) {
            continue;
        }
        let mut recording = Recording::new(scenario);
        recording.run_to_end();
        let of_members = |note: &Note| matches!(note, Note::ChangeBegun { .. } | Note::Switched { .. });
        let events = (1..).zip(recording.trace().events());
        let changed =
            events.filter(|(_, event)| event.notes.iter().any(of_members)).map(|(position, _)| position);
        let setup = recording.setup();
        for snapshot in changed.map(|position| recording.snapshot(position)) {
            for moved in snapshot.plan.moves() {
                let same = moved.from.is_none_or(|from| setup.centre(from) == setup.centre(moved.to));
                assert!(same, "seed {seed}: {moved:?}");
                moves += 1;
            }
            // Nodes may follow different plans for a while, and each plan gives every datacenter its replicas.
            for ring in snapshot.nodes.iter().filter_map(|node| node.ring.as_ref()) {
                let list = ring.preference(&Key::new("key0"), setup.config.n);
                for datacenter in &setup.centres {
                    let count = |nodes: &[NodeId]| {
                        nodes.iter().filter(|node| datacenter.nodes.contains(node)).count()
                    };
                    let wanted = count(ring.members()).min(datacenter.copies as usize);
                    assert_eq!(count(&list), wanted, "seed {seed}, {} at {}", datacenter.name, snapshot.at);
                    lists += 1;
                }
            }
        }
    }
    assert!(moves > 1_000 && lists > 1_000, "{moves} moves and {lists} lists were checked");
}

#[test]
fn a_strict_write_leaves_a_hint_for_every_replica_that_did_not_acknowledge_it() {
    let mut missed = 0;
    for seed in 0..1_000 {
        let scenario = draw::scenario(seed);
        let config = &scenario.setup.config;
        let hints =
            config.hinted_handoff && config.quorum == Quorum::Strict && config.versions == Versions::Dotted;
        if !hints || scenario.steps.iter().any(|step| matches!(step.act, Act::Set(_))) {
            continue;
        }
        let recording = run(seed);
        let trace = recording.trace();
        for note in trace.events().iter().flat_map(|event| &event.notes) {
            let Note::Finished { request, silent } = note else { continue };
            let Some(op) = trace.op(*request).filter(|op| op.kind.is_write()) else { continue };
            for owner in silent {
                if op.unhinted_by(u64::MAX).contains(owner) {
                    let is_late = trace.time_of(op.unhinted[0].1) > Time::ZERO + config.hint_window;
                    assert!(
                        recording.setup().config.rules == RuleSet::Cassandra && is_late,
                        "seed {seed}: {}",
                        op.id
                    );
                    continue;
                }
                // The hint of a later write may have come first, and covers this one.
                let mut since = trace.hints().iter().filter(|hint| hint.position >= op.start_at);
                assert!(
                    since.any(|hint| hint.owner == *owner && hint.key == op.key),
                    "seed {seed}: {}",
                    op.id
                );
                missed += 1;
            }
        }
    }
    assert!(missed > 100, "only {missed} replicas missed a write");
}
