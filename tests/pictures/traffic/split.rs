//! The count of a split brain, against one that compares every two writes of a key.

use std::collections::BTreeSet;
use std::ops::Range;

use ringside_core::Key;
use ringside_sim::{Op, Recording, What};

use super::run;
use crate::pictures::dice::Dice;
use crate::pictures::reading::{Reading, replies, succeeded};

/// The keys with a split brain at a position.
#[derive(Debug, Default)]
pub(super) struct Split<'a> {
    pub(super) keys: BTreeSet<&'a Key>,
    pub(super) healed: BTreeSet<&'a Key>,
    pub(super) siblings: BTreeSet<&'a Key>,
}

impl<'a> Split<'a> {
    pub(super) fn at(run: &'a Recording, position: u64) -> Self {
        let acts = run
            .trace()
            .acts()
            .filter(|(at, it)| *at <= position && matches!(it.what, What::Act { request: None, .. }));
        let states: Vec<Reading<'_>> =
            [0].into_iter().chain(acts.map(|(at, _)| at)).map(|at| Reading::at(run, at)).collect();
        let passes = |state: &Reading<'_>, from, to| {
            let loss = state
                .now
                .changed_links()
                .find(|(ends, _)| *ends == (from, to))
                .and_then(|(_, link)| link.loss);
            state.now.passes(from, to) && loss.is_none_or(|loss| loss.numerator < loss.denominator)
        };
        let since =
            |position| &states[states.iter().rposition(|it| it.now.position <= position).unwrap_or(0)..];
        let last_ack = |one: &Op, other: &Op| {
            [one, other]
                .map(|op| op.end.as_ref().map_or(u64::MAX, |end| end.position))
                .into_iter()
                .fold(0, u64::max)
        };
        let are_split = |one: &Op, other: &Op| {
            let mut during = since(one.start_at.min(other.start_at))
                .iter()
                .take_while(|it| it.now.position <= last_ack(one, other));
            during.all(|state| {
                [(one, other), (other, one)].into_iter().all(|(own, opposite)| {
                    let coordinator = own.coordinator.expect("it has made a version").0;
                    replies(opposite).into_iter().all(|node| !passes(state, coordinator, node))
                })
            })
        };
        let is_whole = |state: &&Reading<'_>| {
            run.setup().nodes().all(|from| run.setup().nodes().all(|to| passes(state, from, to)))
        };
        let writes: Vec<&Op> = run
            .trace()
            .requests()
            .iter()
            .filter(|op| op.kind.is_write() && succeeded(op, position))
            .collect();
        let mut split = Self::default();
        for (index, one) in writes.iter().enumerate() {
            for other in writes[..index].iter().filter(|other| other.key == one.key) {
                if !are_split(one, other) {
                    continue;
                }
                split.keys.insert(&one.key);
                let Some(then) = since(last_ack(one, other)).iter().find(is_whole) else { continue };
                split.healed.insert(&one.key);
                let kept: Vec<&Op> = run.setup().nodes().flat_map(|node| then.kept(node, &one.key)).collect();
                let latest =
                    || kept.iter().filter(|write| !kept.iter().any(|later| then.beats(later, write)));
                let are_apart = |one: &Op, other: &Op| {
                    [one, other].iter().all(|op| succeeded(op, then.now.position)) && are_split(one, other)
                };
                if latest().any(|one| latest().any(|other| are_apart(one, other))) {
                    split.siblings.insert(&one.key);
                }
            }
        }
        split
    }
}

/// A workload through partitions and cut links that come, change and go.
fn story(seed: u64, settings: &str) -> String {
    let mut dice = Dice::new(seed);
    let versions = dice.pick(&["dotted", "lww"]);
    let keys = dice.pick(&[2, 10, 40]);
    let mut steps =
        format!("{{ at = '1ms', workload = {{ rate = 80, for = '3s', keys = {keys}, clients = 4 }} }},\n");
    let mut at = 0;
    for _ in 0..2 + dice.below(6) {
        at += 50 * dice.below(12) + 10;
        let fault = dice.pick(&[
            "partition = [['A', 'B']]",
            "partition = [['A'], ['C', 'D']]",
            "partition = [['B', 'D']]",
            "link = { from = 'A', to = 'B', cut = true }",
            "link = { from = 'C', to = 'A', cut = true }",
            "link = { from = 'A', to = 'B', cut = false }",
            "link = { from = 'B', to = 'A', loss = '100%' }",
            "heal = true",
            "heal = true",
        ]);
        steps += &format!("{{ at = '{at}ms', {fault} }},\n");
    }
    format!(
        "ringside = 2\nseed = {seed}\ncluster = {{ nodes = 4, versions = '{versions}', {settings} }}
         network.delay = 'exponential 4ms'\nstep = [{steps}]"
    )
}

/// Returns how many split, healed, overwritten and conflicting keys it has met.
fn check_stories(seeds: Range<u64>) -> [usize; 4] {
    let mut met = [0; 4];
    for seed in seeds {
        let file = story(seed, ["quorum = 'sloppy'", "quorum = 'strict', w = 1"][seed as usize % 2]);
        let whole = run(&file);
        let mut growing = Recording::open(whole.file().clone(), Vec::new());
        for part in 1..=4 {
            let position = whole.len() * part / 4;
            while growing.len() < position {
                growing.run((position - growing.len()).min(97));
                let _read_so_far = growing.split_brain(growing.len());
            }
            let counted = growing.split_brain(position);
            let Split { keys, healed, siblings } = Split::at(&whole, position);
            let overwritten = if file.contains("lww") { keys.len() } else { 0 };
            let wanted = [keys.len(), healed.len(), overwritten, siblings.len()];
            assert_eq!(
                [counted.keys, counted.healed, counted.overwritten, counted.siblings],
                wanted,
                "at {position}: {file}"
            );
            let _read_to_the_end = whole.split_brain(whole.len());
            assert_eq!(whole.split_brain(position), counted, "at {position}: {file}");
            met = [0, 1, 2, 3].map(|kind| met[kind] + wanted[kind]);
        }
        let majorities = run(&story(seed, "quorum = 'strict', r = 2, w = 2"));
        assert_eq!(majorities.split_brain(majorities.len()).keys, 0, "seed {seed}");
    }
    met
}

#[test]
fn a_split_brain_is_counted_as_by_comparing_all_writes() {
    let met = check_stories(0..8);
    assert!(!met.contains(&0), "{met:?}");
}

#[test]
#[ignore = "slow: cargo xtask test --only native"]
fn many_split_brains_are_counted_as_by_comparing_all_writes() {
    let met = check_stories(8..80);
    assert!(!met.contains(&0), "{met:?}");
}
