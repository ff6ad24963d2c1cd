//! Draws requests, and then faults aimed at what a run of them relied on: the nodes whose answers a request counted, and
//! the replicas that had or lacked the last write. This follows the idea of lineage-driven fault injection.

use super::Goal;
use super::lab::{Lab, PlanRun};
use super::plan::{KEY, Move, Wait};
use crate::check::guarantee::Fault;
use crate::history::trace::Op;
use crate::model::act::{Act, Carried, LinkChange, Matcher, Operation, OperationKind};
use crate::model::claim::Claim;
use crate::support::delay::Delay;
use crate::support::rng::Rng;
use ringside_core::{Key, Kind, NodeId, Span, Tombstones, Value};

/// The client names: those of the writers come first, and the reader takes the next one.
pub(super) const CLIENTS: [&str; 4] = ["alice", "bob", "carol", "dave"];

pub(super) struct Draw<'a> {
    pub(super) lab: &'a Lab,
    pub(super) goal: Goal<'a>,
    pub(super) rng: Rng,
}

/// Steps that begin a fault, and those that end it.
type Episode = (Vec<Act>, Vec<Act>);

pub(super) fn request(client: &str, via: NodeId, kind: OperationKind) -> Act {
    Act::Operation(Operation {
        id: String::new(),
        client: client.to_owned(),
        via,
        chooses_node: false,
        key: Key::new(KEY),
        kind,
    })
}

pub(super) fn put() -> OperationKind {
    OperationKind::Put { value: Value::new(""), context: Carried::Session }
}

pub(super) const fn slow_link(from: NodeId, to: NodeId, delay: Span) -> Act {
    Act::Link(LinkChange { from, to, delay: Some(Delay::Fixed(delay)), loss: None, cut: None })
}

impl Draw<'_> {
    /// Writes and then reads, without any fault, of the kinds that the property speaks of.
    pub(super) fn requests(&mut self) -> Vec<Move> {
        let Goal { property, writers, .. } = self.goal;
        let collects = self.lab.setup.config.tombstones != Tombstones::Keep;
        let deletes = property == Claim::NoResurrection || collects && self.one_in(4);
        let writes = self.pick(&[1, 1, 2, 2, 3]).max(if deletes || writers > 1 { 2 } else { 1 });
        let reads = match property {
            Claim::MonotonicReads => 2,
            Claim::Linearizable => self.pick(&[1, 2]),
            Claim::FreshReads
            | Claim::ReadYourWrites
            | Claim::NoLostWrites
            | Claim::NoResurrection
            | Claim::CausalSiblings => self.pick(&[1, 1, 1, 1, 1, 2]),
            Claim::UniqueDots | Claim::HintConservation | Claim::RingAgreement | Claim::Convergence => 0,
        };
        // The wait after which the cluster drops a tombstone or a hint that the property depends on, and the index of the request
        // that comes after that wait.
        let expiry = if deletes {
            Some((Wait::Grace, 2))
        } else {
            (property == Claim::NoLostWrites).then_some((self.lab.waits.hint_expiry, writes))
        };
        let expiry = expiry.filter(|(wait, _)| self.lab.waits.span(*wait).is_some() && !self.one_in(3));
        let reader = CLIENTS[if property == Claim::ReadYourWrites { 0 } else { writers }];
        let (mut plan, mut via) = (Vec::new(), self.node());
        for number in 0..writes + reads {
            let (client, kind) = match number {
                _ if number >= writes => (reader, OperationKind::Get),
                1 if deletes => (CLIENTS[0], OperationKind::Delete { context: Carried::Session }),
                0 => (CLIENTS[0], put()),
                _ => (self.pick(&CLIENTS[..writers]), put()),
            };
            let wait = match expiry {
                Some((wait, before)) if before == number => wait,
                _ if number == 0 => Wait::Answer,
                _ => self.wait(),
            };
            // The first of two reads mostly goes through the same node as the last write, so that it sees the write. The last
            // read should miss it.
            if number != writes || reads == 1 || self.one_in(4) {
                via = self.node();
            }
            plan.push(Move::new(wait, request(client, via, kind)));
        }
        for at in 0..writes {
            let client = |step: &Move| step.request().map(|request| request.client.clone());
            let is_last = plan[at + 1..].iter().all(|later| client(later) != client(&plan[at]));
            plan[at].unawaited = is_last && (reads > 1 || at + 1 < writes) && !self.one_in(3);
        }
        self.routed(plan)
    }

    /// The plan with the clients where the search allows them.
    fn routed(&self, plan: Vec<Move>) -> Vec<Move> {
        if self.goal.has_local_clients { self.lab.with_clients_at_home(plan) } else { plan }
    }

    /// The plan with one more fault, or with another coordinator or wait. `run` is the result of running `plan`.
    pub(super) fn vary(&mut self, plan: &[Move], run: &PlanRun) -> Vec<Move> {
        let varied = self.varied(plan, run);
        self.routed(varied)
    }

    fn varied(&mut self, plan: &[Move], run: &PlanRun) -> Vec<Move> {
        let mut plan = plan.to_vec();
        let requests: Vec<usize> = (0..plan.len()).filter(|at| plan[*at].request().is_some()).collect();
        let (ops, last) = (run.trace.ops(), requests.len() - 1);
        // Chooses the request to aim at: mostly the last write, to keep it from some replicas. Once some replicas are stale,
        // mostly the last read, to keep it from the others.
        let number = match self.below(4) {
            0 => self.below(requests.len()),
            1 | 2 if !run.stale.is_empty() => last,
            _ => ops.iter().rposition(|op| op.kind.is_write()).unwrap_or(0),
        };
        if let Act::Operation(read) = &mut plan[requests[last]].act
            && !run.stale.is_empty()
            && !run.stale.contains(&read.via)
            && self.one_in(2)
        {
            read.via = self.pick(&run.stale);
            return plan;
        }
        let at = requests[number];
        let Some(op) = ops.get(number).filter(|_| !self.one_in(6)) else {
            if self.one_in(3) {
                plan[at].wait = self.wait();
            } else if let Act::Operation(request) = &mut plan[at].act {
                request.via = self.node();
            }
            return plan;
        };
        if let Some(plan) = self.delay_a_write(&plan, ops) {
            return plan;
        }
        // Prefers the most severe fault class, since the milder ones have already been searched without it.
        let newest = self.goal.faults.last().copied().filter(|_| self.one_in(2));
        let fault = newest.unwrap_or_else(|| self.pick(self.goal.faults));
        let (begin, end) = self.fault(fault, op, &run.stale);
        if matches!(fault, Fault::Crash | Fault::Partition)
            && let Some(outage) = self.outage(op)
        {
            // Once the fault is detected, other nodes coordinate the key.
            plan[at].wait = plan[at].wait.max(outage);
            if let Act::Operation(request) = &mut plan[at].act {
                request.via = self.any_node();
            }
            insert(&mut plan, at, begin, false);
            return plan;
        }
        let later = &requests[number + 1..];
        let afterwards =
            fault == Fault::Disk || matches!(fault, Fault::Crash | Fault::Partition) && self.one_in(2);
        // After the last request, only a write leaves anything for a fault to destroy.
        if afterwards && later.is_empty() && op.kind.is_write() {
            let recovers = self.one_in(2);
            let steps = begin.into_iter().chain(end.into_iter().filter(|_| recovers));
            plan.extend(steps.map(|act| Move::new(Wait::Answer, act)));
            return plan;
        }
        let from = if afterwards && !later.is_empty() { at + 1 } else { at };
        if fault == Fault::Timing && !later.is_empty() && !self.one_in(4) {
            // The delay ends right after the request begins, so it affects only the messages that the request sends at once.
            plan.splice(at + 1..at + 1, end.into_iter().map(|act| Move::new(Wait::Concurrent, act)));
        } else if !later.is_empty() && !self.one_in(3) {
            let (before, steps) = (self.pick(later), end.len());
            insert(&mut plan, before, end, !self.one_in(4));
            // After a long outage, nodes have to notice that it is over.
            if steps > 0 && plan[before].wait >= Wait::Detection && self.one_in(2) {
                plan[before + steps].wait = Wait::Detection;
            }
        }
        insert(&mut plan, from, begin, self.one_in(2));
        plan
    }

    /// Sometimes, a wait between a fault and a request that changes how the request is handled.
    fn outage(&mut self, op: &Op) -> Option<Wait> {
        let config = &self.lab.setup.config;
        let may_get_no_hint = op.kind.is_write() && config.withholds_late_hints(config.writes());
        let wait = if may_get_no_hint && self.one_in(8) {
            Wait::HintWindow
        } else {
            self.one_in(8).then_some(Wait::Detection)?
        };
        self.lab.waits.span(wait).map(|_| wait)
    }

    fn fault(&mut self, fault: Fault, op: &Op, stale: &[NodeId]) -> Episode {
        let coordinator = op.coordinator.map_or(op.via, |(node, _)| node);
        let nodes = self.targets(op, coordinator, stale);
        let each = |act: fn(NodeId) -> Act| nodes.iter().copied().map(act).collect();
        match fault {
            Fault::Timing => self.delay(coordinator, &nodes),
            Fault::Loss => (self.lose(op, coordinator, &nodes), Vec::new()),
            Fault::Partition => self.split(nodes),
            Fault::Crash => (each(Act::Crash), each(Act::Restart)),
            Fault::Clock => {
                let by = i64::try_from(self.lab.waits.timeout.times(4).as_micros()).unwrap_or(i64::MAX);
                let node = op.stamp.as_ref().map_or(coordinator, |stamp| stamp.node);
                (vec![Act::Skew { node, by }], Vec::new())
            }
            Fault::Disk => (each(Act::Wipe), Vec::new()),
        }
    }

    /// Some of the nodes that had a part in a request; never none.
    fn targets(&mut self, op: &Op, coordinator: NodeId, stale: &[NodeId]) -> Vec<NodeId> {
        let replicas = self.lab.replicas.iter().copied();
        let counted = op.end.as_ref().map_or(&[][..], |end| &end.replies);
        let mut nodes: Vec<NodeId> = match self.below(8) {
            _ if !op.kind.is_write() && !stale.is_empty() && !self.one_in(3) => {
                replicas.filter(|node| !stale.contains(node)).collect()
            }
            0 | 1 => counted.to_vec(),
            2 | 3 => replicas.filter(|node| !counted.contains(node)).collect(),
            4 => replicas.filter(|node| *node != coordinator).collect(),
            5 => replicas.chain(op.hinted.iter().map(|(hint, _)| hint.holder)).collect(),
            _ => Vec::new(),
        };
        if nodes.is_empty() {
            nodes.push(coordinator);
        }
        nodes.sort_unstable();
        nodes.dedup();
        if self.one_in(3) { vec![self.pick(&nodes)] } else { nodes }
    }

    fn delay(&mut self, coordinator: NodeId, nodes: &[NodeId]) -> Episode {
        // The delay is 40 % or 80 % of the timeout: below or above the half at which a coordinator turns to fallbacks.
        let micros = self.lab.waits.timeout.as_micros() / 5 * self.pick(&[2, 4]);
        if nodes == [coordinator] || self.one_in(3) {
            let factor = u32::try_from(micros / self.lab.waits.hop.as_micros()).unwrap_or(u32::MAX);
            let node = self.pick(nodes);
            let slow = |factor| vec![Act::Slow { node, factor }];
            return (slow(factor.clamp(2, crate::format::MAX_FACTOR)), slow(1));
        }
        let back = self.one_in(4);
        let link = |node: &NodeId| {
            let (from, to) = if back { (*node, coordinator) } else { (coordinator, *node) };
            slow_link(from, to, Span::from_micros(micros))
        };
        (nodes.iter().filter(|node| **node != coordinator).map(link).collect(), vec![Act::Heal])
    }

    fn lose(&mut self, op: &Op, coordinator: NodeId, nodes: &[NodeId]) -> Vec<Act> {
        let kinds = if op.kind.is_write() {
            [Kind::Write, Kind::WriteAck, Kind::Hint]
        } else {
            [Kind::Read, Kind::ReadReply, Kind::Repair]
        };
        let kind = kinds[self.pick(&[0, 0, 0, 1, 2])];
        let drop = |to, count| Act::Drop { matcher: Matcher { kind: Some(kind), from: None, to }, count };
        if nodes == [coordinator] || kind == kinds[1] || self.one_in(3) {
            let count = 1 + self.rng.below(2 * u64::from(self.lab.setup.config.n));
            return vec![drop(None, u32::try_from(count).unwrap_or(1))];
        }
        nodes.iter().filter(|node| **node != coordinator).map(|node| drop(Some(*node), 1)).collect()
    }

    fn split(&mut self, mut side: Vec<NodeId>) -> Episode {
        let setup = &self.lab.setup;
        if !setup.centres.is_empty() && self.one_in(3) {
            side.clone_from(&setup.centres[self.below(setup.centres.len())].nodes);
        } else if self.one_in(3) {
            side.push(self.any_node());
        }
        let (one, other): (Vec<_>, Vec<_>) = setup.nodes().partition(|node| side.contains(node));
        if one.is_empty() || other.is_empty() {
            return Episode::default();
        }
        let sides = if one.len() <= other.len() { vec![one, other] } else { vec![other, one] };
        (vec![Act::Partition(sides)], vec![Act::Heal])
    }

    fn wait(&mut self) -> Wait {
        // A long wait costs ten times as much as the rest of a run.
        let wait = match self.below(32) {
            0..18 => Wait::Answer,
            18..24 => Wait::Delivery,
            24..28 => Wait::Timeout,
            28 => Wait::Detection,
            29 | 30 => Wait::Grace,
            _ => Wait::HintWindow,
        };
        if self.lab.waits.span(wait).is_some() { wait } else { Wait::Answer }
    }

    /// The node that a client asks: mostly a replica.
    fn node(&mut self) -> NodeId {
        if self.one_in(5) || self.lab.replicas.is_empty() {
            self.any_node()
        } else {
            self.pick(&self.lab.replicas)
        }
    }

    fn any_node(&mut self) -> NodeId {
        NodeId(u32::try_from(self.below(self.lab.setup.names.len())).unwrap_or(0))
    }

    pub(super) const fn one_in(&mut self, odds: u64) -> bool {
        self.rng.below(odds) == 0
    }

    pub(super) fn below(&mut self, bound: usize) -> usize {
        usize::try_from(self.rng.below(bound as u64)).unwrap_or(0)
    }

    pub(super) fn pick<T: Copy>(&mut self, choices: &[T]) -> T {
        choices[self.below(choices.len())]
    }
}

/// Inserts steps before the one at `at`: after its wait if `late`, else before it.
pub(super) fn insert(plan: &mut Vec<Move>, at: usize, acts: Vec<Act>, late: bool) {
    for (at, act) in (at..).zip(acts) {
        let wait = if late { std::mem::replace(&mut plan[at].wait, Wait::Answer) } else { Wait::Answer };
        plan.insert(at, Move::new(wait, act));
    }
}
