//! Shrinks a failing scenario by removing everything that it does not need to fail in the same way.

use super::examine::{Break, examine};
use crate::model::act::{Act, Carried};
use crate::model::scenario::{Scenario, ScenarioFile, Step, When};
use crate::model::setup::Network;
use crate::model::setup::Setup;
use crate::model::vocabulary::{ConfigChange, SETTINGS};
use crate::model::workload::ClientRouting;
use crate::model::workload::{self, Workload};
use crate::recording::Recording;
use crate::support::delay::{Delay, Delays};
use crate::support::ratio::Ratio;
use ringside_core::ring::{Placement, RingOptions};
use ringside_core::{Config, NodeId, Span, Time};
use std::cell::Cell;
use std::collections::BTreeSet;
use std::panic::{AssertUnwindSafe, catch_unwind};

/// The most events that all candidates for one file are run for together.
const EVENTS: u64 = 3_000_000;
/// A candidate may have this many events more than twice those of the original run. One that lacks a restart or a heal may
/// otherwise run for a simulated hour.
const SPARE_EVENTS: u64 = 2_000;

/// The smallest file found that fails in the same way as `file`, after at most `tries` runs. The search also ends after
/// three million events, and gives up a candidate that runs much longer than `file`.
#[must_use]
pub fn shrink(file: &ScenarioFile, broken: &Break, tries: u32) -> ScenarioFile {
    let thorough = matches!(broken, Break::Repeat | Break::Seek(_));
    let left = Cell::new(EVENTS);
    let longest = events_of(file, EVENTS) * 2 + SPARE_EVENTS;
    let same = |candidate: &ScenarioFile| {
        let most = longest.min(left.get());
        let events = events_of(candidate, most);
        left.set(left.get().saturating_sub(events));
        events < most && examine(candidate, thorough).0.broken.is_some_and(|found| found.is_like(broken))
    };
    smallest(file, tries, &same)
}

/// The number of events until a file's run ends or panics, but at most `most`.
fn events_of(file: &ScenarioFile, most: u64) -> u64 {
    /// After a panic, the count lacks at most this many events.
    const SLICE: u64 = 256;
    let mut events = 0;
    let count = AssertUnwindSafe(|| {
        let mut recording = Recording::open(file.clone(), Vec::new());
        while events < most && !recording.finished() {
            recording.run((most - events).min(SLICE));
            events = recording.len();
        }
    });
    // A panic is one of the failures that are shrunk, and `examine` reports it.
    drop(catch_unwind(count));
    events
}

fn smallest(file: &ScenarioFile, tries: u32, fails: &dyn Fn(&ScenarioFile) -> bool) -> ScenarioFile {
    let mut search = Search { best: file.scenario().clone(), fails, left: tries };
    loop {
        let before = search.file();
        search.drop_options();
        search.drop_steps();
        search.simplify();
        search.round_moments();
        if search.file() == before || search.left == 0 {
            return search.file();
        }
    }
}

struct Search<'a> {
    best: Scenario,
    fails: &'a dyn Fn(&ScenarioFile) -> bool,
    left: u32,
}

impl Search<'_> {
    fn file(&self) -> ScenarioFile {
        self.best.clone().into()
    }

    /// Tries to do without the preloaded data, the routing and the ring's options.
    fn drop_options(&mut self) {
        self.offer_each(&[
            |scenario| scenario.data.clear(),
            |scenario| scenario.setup.client_routing = ClientRouting::Any,
            |Scenario { setup, .. }| setup.config = setup.config.clone().with_routing_of(&Config::default()),
            |scenario| scenario.setup.ring_options = RingOptions::default(),
            |Scenario { setup, .. }| setup.ring_options = setup.ring_options.clone().for_nodes(&|_| false),
        ]);
    }

    /// Tries each simplification on its own, so that one which hides the failure does not block the others.
    fn offer_each(&mut self, simplifications: &[fn(&mut Scenario)]) {
        for simplify in simplifications {
            let mut candidate = self.best.clone();
            simplify(&mut candidate);
            self.offer(&candidate);
        }
    }

    /// Keeps the candidate as the best so far if it still fails. It is written as TOML and read back first, since removing a step
    /// that names a joining node may renumber the other joiners.
    fn offer(&mut self, candidate: &Scenario) -> bool {
        let Ok(candidate) = ScenarioFile::parse(&candidate.to_toml()) else { return false };
        if self.left == 0 || candidate == self.file() {
            return false;
        }
        self.left -= 1;
        let fails = (self.fails)(&candidate);
        if fails {
            self.best = candidate.scenario().clone();
        }
        fails
    }

    fn drop_steps(&mut self) {
        let mut chunk = self.best.steps.len().div_ceil(2);
        while chunk > 0 {
            let mut from = 0;
            while from < self.best.steps.len() {
                let to = (from + chunk).min(self.best.steps.len());
                let mut fewer = self.best.clone();
                fewer.steps.drain(from..to);
                drop_dangling_references(&mut fewer.steps);
                let members = fewer.setup.names.len();
                let Scenario { setup, steps, .. } = &mut fewer;
                setup.zones.retain(|(node, _)| node.index() < members || joins(steps, *node));
                let founders = members.saturating_sub(setup.joiners as usize);
                let stays = |node: &NodeId| node.index() < founders || joins(steps, *node);
                setup.centres.iter_mut().for_each(|centre| centre.nodes.retain(stays));
                if !self.offer(&fewer) {
                    from = to;
                }
            }
            chunk /= 2;
        }
    }

    fn simplify(&mut self) {
        self.offer_each(&[
            |scenario| scenario.setup.network = Network::default(),
            |scenario| scenario.setup.network.loss = Ratio::ZERO,
            |scenario| scenario.setup.network.duplicate = Ratio::ZERO,
            |scenario| scenario.setup.network.delay = Delays::all(Delay::Fixed(Span::from_millis(1))),
            |scenario| scenario.setup.sync = None,
            |scenario| scenario.setup.zones.clear(),
            |scenario| scenario.setup.between = None,
            |scenario| (scenario.setup.centres, scenario.setup.between) = (Vec::new(), None),
            |scenario| scenario.setup.placement = Placement::Random,
            |scenario| scenario.setup.vnodes = 1,
            |scenario| scenario.setup.vnodes = scenario.setup.vnodes.min(8),
            |scenario| {
                let used = nodes_used(&scenario.steps).max(1);
                keep_nodes(scenario, used);
            },
        ]);
        self.simplify_settings();
        while self.best.setup.names.len() > nodes_used(&self.best.steps).max(1) {
            let mut candidate = self.best.clone();
            let fewer = candidate.setup.names.len() - 1;
            keep_nodes(&mut candidate, fewer);
            if !self.offer(&candidate) {
                break;
            }
        }
    }

    /// Tries to reset each setting to its value in a cluster without background work. Settings that depend on each other are
    /// tried first, in pairs.
    fn simplify_settings(&mut self) {
        let bare = Setup::bare().live_settings();
        let (quorum, hinted_handoff) = (bare.quorum, bare.hinted_handoff);
        let (gossip, failure_detector) = (bare.gossip, bare.failure_detector);
        let pairs = [
            ConfigChange { quorum, hinted_handoff, ..ConfigChange::default() },
            ConfigChange { gossip, failure_detector, ..ConfigChange::default() },
        ];
        for change in pairs.into_iter().chain(SETTINGS.iter().map(|setting| setting.only(&bare))) {
            let mut candidate = self.best.clone();
            candidate.setup.set(&change);
            self.offer(&candidate);
        }
    }

    /// Moments at whole milliseconds read better, and so do short waits.
    fn round_moments(&mut self) {
        for unit in [10_000, 1_000, 100] {
            let mut candidate = self.best.clone();
            for step in &mut candidate.steps {
                match &mut step.when {
                    When::At(at) => *at = Time::from_micros(at.as_micros() / unit * unit),
                    When::After { plus, .. } | When::AfterPrevious(plus) => {
                        *plus = Span::from_micros(plus.as_micros() / unit * unit);
                    }
                }
            }
            self.offer(&candidate);
        }
    }
}

/// The first `count` nodes; the others are gone, also from the zones.
fn keep_nodes(scenario: &mut Scenario, count: usize) {
    scenario.setup.names.truncate(count);
    scenario.setup.zones.retain(|(node, _)| node.index() < count);
    for centre in &mut scenario.setup.centres {
        centre.nodes.retain(|node| node.index() < count);
    }
}

/// Whether a step lets this node join. A file names no other nodes besides the members.
fn joins(steps: &[Step], node: NodeId) -> bool {
    let joins = |act: &Act| matches!(act, Act::Join(new) | Act::Replace { new, .. } if *new == node);
    steps.iter().any(|step| joins(&step.act))
}

/// One more than the highest node that a step names.
fn nodes_used(steps: &[Step]) -> usize {
    let named = steps.iter().flat_map(|step| step.act.nodes());
    named.map(|node| node.index() + 1).max().unwrap_or(0)
}

/// Removes references to operations that are gone: steps that wait for them, and contexts taken from them.
fn drop_dangling_references(steps: &mut Vec<Step>) {
    loop {
        let ops: BTreeSet<String> = steps.iter().filter_map(name_of).map(str::to_owned).collect();
        let loads: Vec<Workload> = workload::among(steps.iter().map(|step| &step.act)).copied().collect();
        let known = |op: &str| ops.contains(op) || workload::names_one_of(loads.iter(), op);
        let before = steps.len();
        steps.retain(|step| step.when.awaited().is_none_or(known));
        for step in &mut *steps {
            let Act::Operation(operation) = &mut step.act else { continue };
            if let Some(context) = operation.kind.context_mut()
                && matches!(context, Carried::Of(op) if !known(op))
            {
                *context = Carried::Nothing;
            }
        }
        if steps.len() == before {
            return;
        }
    }
}

fn name_of(step: &Step) -> Option<&str> {
    if let Act::Operation(operation) = &step.act { Some(&operation.id) } else { None }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::analysis::explore::{draw, examine};
    use crate::model::claim::{Claim, Verdict};

    fn shrink_while(scenario: &Scenario, tries: u32, fails: impl Fn(&Scenario) -> bool) -> Scenario {
        smallest(&scenario.clone().into(), tries, &|file| fails(file.scenario())).scenario().clone()
    }

    /// Whether a get is stale in this run.
    fn stale(scenario: &Scenario) -> bool {
        let judgements = examine(&scenario.clone().into(), false).0.judgements;
        judgements
            .iter()
            .any(|checked| checked.claim == Claim::FreshReads && checked.verdict == Verdict::Broken)
    }

    #[test]
    #[ignore = "slow: cargo xtask test --only native"]
    fn what_a_failure_does_not_need_is_left_out() {
        let mut drawn = (0..).map(draw::scenario);
        let large =
            drawn.find(|scenario| scenario.steps.len() > 40 && stale(scenario)).expect("there are many");
        let small = shrink_while(&large, 500, stale);
        assert!(stale(&small));
        assert!(small.steps.len() <= 8, "a write and a read of it need few steps: {:#?}", small.steps);
        assert_eq!(shrink_while(&small, 500, stale), small, "nothing is left to take away");
    }

    #[test]
    #[ignore = "slow: cargo xtask test --only native"]
    fn what_is_left_is_what_its_file_says() {
        for large in (0..100).map(draw::scenario) {
            // The condition to keep is that some step has the same action as the last one.
            let Some(last) = large.steps.last().map(|step| &step.act) else { continue };
            let keeps = |candidate: &Scenario| candidate.steps.iter().any(|step| step.act == *last);
            let small = shrink_while(&large, 100, keeps);
            assert!(small.steps.len() <= large.steps.len() && keeps(&small));
            assert_eq!(Scenario::parse(&small.to_toml()), Ok(small));
        }
    }

    #[test]
    fn a_candidate_is_run_for_no_more_than_its_share_of_events() {
        let file = |until: &str| ScenarioFile::parse(&format!("ringside = 2\nuntil = '{until}'")).unwrap();
        assert_eq!(events_of(&file("1h"), 500), 500);
        assert_eq!(events_of(&file("3s"), 500), examine(&file("3s"), false).0.events);
    }

    #[test]
    fn what_fails_no_more_is_not_taken() {
        let large = draw::scenario(3);
        assert_eq!(shrink_while(&large, 500, |candidate| candidate == &large), large);
        assert_eq!(shrink_while(&large, 0, |_| true), large, "without a try there is no change");
    }
}
