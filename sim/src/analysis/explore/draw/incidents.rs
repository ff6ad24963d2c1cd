//! Situations from production that independent random faults hardly ever add up to: periods of hours, an outage without a
//! spare node, a stalled transfer, and nodes that are lost for good. They have a random stream of their own.

use super::datacenters::FIRST;
use super::{Draw, times};
use crate::model::act::{Act, Carried, Matcher, Operation, OperationKind};
use crate::model::scenario::{Scenario, Step, When};
use crate::model::vocabulary::ConfigChange;
use crate::model::workload::{Workload, WorkloadRole};
use crate::support::ratio::Ratio;
use crate::support::rng::Rng;
use ringside_core::{Config, Detector, Key, Kind, NodeId, Span, Time, Tombstones};
use std::mem::replace;

/// Larger clusters gossip too much for runs this long.
const MOST_NODES: u32 = 9;

impl Draw {
    /// Adds an incident to some scenarios. The scenario's faults fall within the first `busy` of the run, and are healed at twice
    /// that time.
    pub(super) fn incident(&mut self, scenario: &mut Scenario, busy: Span) {
        let seed = scenario.setup.seed;
        let others = replace(&mut self.rng, Rng::named(seed, "incident"));
        if seed >= FIRST && (2..=MOST_NODES).contains(&self.nodes) {
            let datacenters = scenario.setup.centres.len() > 1;
            match self.rng.below(64) {
                0 => self.hours(scenario, busy),
                1..5 if self.changes => self.stalled_transfer(scenario, busy),
                1..3 => self.lost_for_good(scenario, busy),
                5..21 if datacenters && !self.changes => self.lost_for_good(scenario, busy),
                21..37 if datacenters => self.no_spare_node(scenario, busy),
                _ => {}
            }
        }
        self.rng = others;
    }

    /// Stretches the run to hours. A replica is down for most of it, while grace periods and hint windows end.
    fn hours(&mut self, scenario: &mut Scenario, busy: Span) {
        let factor = self.seconds(1_800, 7_200).as_micros() / busy.as_micros();
        let config = &mut scenario.setup.config;
        config.tombstones = Tombstones::Grace(self.seconds(600, 9_000));
        config.hint_window = self.seconds(600, 14_400);
        if self.rng.below(8) == 0 {
            config.timeout = self.seconds(1, 7_200);
        }
        let (gossip, anti_entropy, timeout) = (self.period(), self.period(), config.timeout);
        let slow_down = |detector: &mut Detector| {
            if let Detector::Timeout(limit) = detector {
                *limit = times(*limit, 2_000);
            }
        };
        config.gossip = config.gossip.and(Some(gossip));
        config.anti_entropy = Some(anti_entropy);
        slow_down(&mut config.failure_detector);
        for step in &mut scenario.steps {
            if let When::At(at) = &mut step.when {
                *at = Time::from_micros(at.as_micros() * factor);
            }
            if let Act::Set(change) = &mut step.act {
                change.gossip = change.gossip.map(|every| every.and(Some(gossip)));
                change.anti_entropy = change.anti_entropy.map(|every| every.and(Some(anti_entropy)));
                change.timeout = change.timeout.and(Some(timeout));
                change.failure_detector.iter_mut().for_each(slow_down);
            }
        }
        let delete = Operation {
            id: "early".to_owned(),
            client: "client0".to_owned(),
            via: NodeId(0),
            chooses_node: false,
            key: Key::new("deleted"),
            kind: OperationKind::Delete { context: Carried::Nothing },
        };
        add(scenario, Span::ZERO, [Act::Operation(delete)]);
        add(scenario, Span::from_secs(1), [Act::Crash(self.node())]);
    }

    /// No range moves until the healing, while writes to many keys pile up at the previous owners.
    fn stalled_transfer(&mut self, scenario: &mut Scenario, busy: Span) {
        let kind = if self.rng.below(2) == 0 { Kind::Transfer } else { Kind::TransferAck };
        let hold = Act::Hold(Matcher { kind: Some(kind), ..Matcher::default() });
        add(scenario, Span::ZERO, [hold.clone()]);
        add(scenario, busy, [hold, self.writes(400)]);
    }

    /// Every node holds every key, and one of them is down during some writes.
    fn no_spare_node(&mut self, scenario: &mut Scenario, busy: Span) {
        let setup = &mut scenario.setup;
        let size = |nodes: &[NodeId]| u32::try_from(nodes.len()).expect("a drawn cluster is small");
        let copies: Vec<u32> =
            setup.centres.iter().map(|centre| centre.copies.max(size(&centre.nodes))).collect();
        if copies.iter().sum::<u32>() > Config::MAX_N {
            return;
        }
        let more = ConfigChange {
            n: Some(copies.iter().sum()),
            hinted_handoff: Some(true),
            ..ConfigChange::default()
        };
        setup.config = more.apply(&setup.config);
        setup.centres.iter_mut().zip(copies).for_each(|(centre, copies)| centre.copies = copies);
        add(scenario, busy, [Act::Crash(self.node()), self.writes(20)]);
    }

    /// A datacenter, or else some nodes, take writes while cut off. Then they crash, are removed, and never return.
    fn lost_for_good(&mut self, scenario: &mut Scenario, busy: Span) {
        let setup = &mut scenario.setup;
        let lost: Vec<NodeId> = match &setup.centres[..] {
            [] | [_] => (0..self.small(1, self.nodes - 1)).map(NodeId).collect(),
            [first, second, ..] if !first.nodes.is_empty() && !second.nodes.is_empty() => {
                second.nodes.clone()
            }
            _ => return,
        };
        // A removal needs gossip, and a failure detector that stops the claimant from waiting for dead nodes.
        let (gossip, detector) = (Some(Span::from_secs(1)), Detector::Timeout(Span::from_secs(5)));
        (setup.config.gossip, setup.config.failure_detector) = (gossip, detector);
        for step in &mut scenario.steps {
            if let Act::Set(change) = &mut step.act {
                change.gossip = change.gossip.and(Some(gossip));
                change.failure_detector = change.failure_detector.and(Some(detector));
            }
        }
        add(scenario, busy, [Act::Partition(vec![lost.clone()]), self.writes(40)]);
        for act in [Act::Crash, Act::Remove] {
            add(scenario, busy.times(2), lost.iter().copied().map(act));
        }
    }

    /// Half a second of puts to mostly different keys, at up to `most` per second.
    fn writes(&mut self, most: u32) -> Act {
        let (rate, lasts) = (self.small(4, most), Span::from_millis(500));
        Act::Workload(Workload {
            clients: 2,
            rate,
            keys: 1_000,
            zipf: None,
            reads: Ratio::ZERO,
            lasts,
            role: WorkloadRole::Plain,
        })
    }

    /// An interval of background work: mostly under a minute, sometimes hours.
    fn period(&mut self) -> Span {
        if self.rng.below(4) == 0 { self.seconds(60, 14_400) } else { self.seconds(30, 60) }
    }

    fn seconds(&mut self, from: u32, to: u32) -> Span {
        Span::from_secs(self.small(from, to).into())
    }
}

fn add(scenario: &mut Scenario, at: Span, acts: impl IntoIterator<Item = Act>) {
    scenario.steps.extend(acts.into_iter().map(|act| Step {
        when: When::At(Time::ZERO + at),
        act,
        say: None,
    }));
}
