//! Adds membership churn: nodes join and leave while others fail.
//!
//! A run with membership changes usually has one or two. One in six of these runs has up to ten, interleaved with crashes,
//! pauses and disk losses, so that changes stall, are aborted and follow each other closely. In one in four gossip is off for a
//! while, and in one in four an operator removes a crashed node. Each of these uses its own random stream, so other seeds are
//! unaffected.

use super::Draw;
use crate::model::act::Act;
use crate::model::scenario::{Step, When};
use crate::model::vocabulary::ConfigChange;
use crate::support::rng::{Purpose, Rng};
use ringside_core::{Config, Span, Time, Tombstones};
use std::mem::replace;

impl Draw {
    /// Adds many membership changes to one in six of the runs that have any.
    pub(super) fn churn(&mut self, seed: u64, config: &mut Config, steps: &mut Vec<Step>) {
        let others = replace(&mut self.rng, Rng::new(seed, Purpose::Churn));
        if self.changes && self.rng.below(6) == 0 {
            if self.rng.below(3) == 0 {
                config.tombstones = Tombstones::AllReplicas;
            }
            for _ in 0..self.small(2, 10) {
                let change = self.one_change();
                steps.push(self.within_the_first_second(change));
                if self.rng.below(2) == 0 {
                    let fault = self.node_fault();
                    steps.push(self.within_the_first_second(fault));
                }
            }
        }
        self.rng = others;
    }

    /// In one of four runs with membership changes, one or two nodes crash and are removed. Some restart before the
    /// removal is done.
    pub(super) fn removals(&mut self, seed: u64, steps: &mut Vec<Step>) {
        let others = replace(&mut self.rng, Rng::new(seed, Purpose::Removal));
        if self.changes && self.rng.below(4) == 0 {
            for _ in 0..self.small(1, 2) {
                let (node, mut at) = (self.node(), self.rng.below(700_000));
                for act in [Act::Crash(node), Act::Remove(node), Act::Restart(node)] {
                    steps.push(Step { when: When::At(moment(at)), act, say: None });
                    at += self.rng.below(300_000);
                }
            }
        }
        self.rng = others;
    }

    /// In one of four runs with membership changes, turns gossip off once or twice, so that pending work continues without
    /// membership updates. A change that would fall into such a period moves to its end, since a file may not change the
    /// membership while gossip is off. For the same reason, no other step turns gossip off before the last change.
    pub(super) fn silences(&mut self, seed: u64, config: &Config, steps: &mut Vec<Step>) {
        let others = replace(&mut self.rng, Rng::new(seed, Purpose::Silence));
        let changes: Vec<Time> = steps.iter_mut().filter_map(of_the_members).map(|at| *at).collect();
        let mut silences = Vec::new();
        if self.changes && self.rng.below(4) == 0 {
            for _ in 0..self.small(1, 2) {
                let begins = self.soon_after(&changes).unwrap_or_else(|| self.rng.below(900_000));
                silences.push((begins, begins + 1 + self.rng.below(400_000)));
            }
        }
        silences.sort_by_key(|(begins, _)| *begins);
        for (begins, ends) in silences.iter().map(|(begins, ends)| (moment(*begins), moment(*ends))) {
            for at in steps.iter_mut().filter_map(of_the_members).filter(|at| (begins..=ends).contains(&**at))
            {
                *at = ends + Span::from_micros(1);
            }
        }
        quiet_last(steps);
        let interval = config.gossip;
        steps.extend(silences.into_iter().flat_map(|(begins, ends)| {
            [(begins, None), (ends, interval)].map(|(at, gossip)| {
                let act = Act::Set(ConfigChange { gossip: Some(gossip), ..ConfigChange::default() });
                Step { when: When::At(moment(at)), act, say: None }
            })
        }));
        self.rng = others;
    }

    /// A time in microseconds, usually soon after a change, while gossip may still be spreading it.
    fn soon_after(&mut self, changes: &[Time]) -> Option<u64> {
        let one = self.rng.below(changes.len() as u64 + 1);
        let change = changes.get(usize::try_from(one).expect("below their number"))?;
        Some(change.since(Time::ZERO).as_micros() + self.rng.below(500_000))
    }

    fn one_change(&mut self) -> Act {
        let node = self.node();
        match self.rng.below(8) {
            0..3 => Act::Leave(node),
            3..6 => Act::Join(node),
            6 => Act::Abort(node),
            _ => Act::Set(ConfigChange { n: Some(self.small(self.n, 6)), ..ConfigChange::default() }),
        }
    }

    fn within_the_first_second(&mut self, act: Act) -> Step {
        Step { when: When::At(Time::from_micros(self.rng.below(1_000_000))), act, say: None }
    }
}

/// Moves every step that turns gossip off to a time after the last membership change.
fn quiet_last(steps: &mut [Step]) {
    let Some(last) = steps.iter_mut().filter_map(of_the_members).map(|at| *at).max() else { return };
    for step in steps {
        if let (Act::Set(ConfigChange { gossip: Some(None), .. }), When::At(at)) = (&step.act, &mut step.when)
        {
            *at = (*at).max(last + Span::from_micros(1));
        }
    }
}

/// The time of a step that changes the members; `None` for other steps.
const fn of_the_members(step: &mut Step) -> Option<&mut Time> {
    match (&step.act, &mut step.when) {
        (
            Act::Join(_) | Act::Leave(_) | Act::Replace { .. } | Act::Remove(_) | Act::Abort(_),
            When::At(at),
        ) => Some(at),
        _ => None,
    }
}

const fn moment(micros: u64) -> Time {
    Time::from_micros(micros)
}
