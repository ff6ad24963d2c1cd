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
        // The state in which two writes' coordinators can first reach each other again, from the start of the earlier write.
        let heal = |one: &Op, other: &Op| {
            let [from, to] = [one, other].map(|op| op.coordinator.expect("it has made a version").0);
            let first = states.iter().rposition(|it| it.now.position <= one.start_at.min(other.start_at))?;
            states[first..].iter().find(|it| it.now.passes(from, to) && it.now.passes(to, from))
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
                let healed = heal(one, other);
                let is_cut_off = healed
                    .is_none_or(|it| succeeded(one, it.now.position) && succeeded(other, it.now.position));
                if !is_cut_off || replies(one).iter().any(|node| replies(other).contains(node)) {
                    continue;
                }
                split.keys.insert(&one.key);
                let Some(then) = healed else { continue };
                split.healed.insert(&one.key);
                let kept: Vec<&Op> = run.setup().nodes().flat_map(|node| then.kept(node, &one.key)).collect();
                let latest =
                    || kept.iter().filter(|write| !kept.iter().any(|later| then.beats(later, write)));
                let are_apart = |one: &Op, other: &Op| {
                    heal(one, other).is_some_and(|it| it.now.position == then.now.position)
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
            let overwritten = if file.contains("lww") { healed.len() } else { 0 };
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
