//! Runs plans on the fast path: no checkpoints, no digest, and only the records that one checker needs.

use super::Goal;
use super::cast::Cast;
use super::plan::{Move, Waits};
use crate::check::guarantee::Fault;
use crate::check::guarantee::{Guarantee, Settings};
use crate::check::{self, Evidence};
use crate::history::trace::{Op, OpKind, Trace};
use crate::model::act::Act;
use crate::model::claim::Claim;
use crate::model::references::OpOutcome;
use crate::model::scenario::{Scenario, ScenarioFile};
use crate::model::setup::Setup;
use crate::world::{Detail, World};
use ringside_core::{NodeId, Siblings};

/// A run is given up after this many events.
const MOST_EVENTS: u64 = 20_000;

/// A cluster at its start, from which any number of runs begin.
#[derive(Debug)]
pub(super) struct Lab {
    pub(super) setup: Setup,
    /// The setup as a file.
    pub(super) cluster: ScenarioFile,
    /// The lengths of the waits on this cluster.
    pub(super) waits: Waits,
    pub(super) replicas: Vec<NodeId>,
    cast: Cast,
    start: World,
}

/// The result of running a plan: the final state of the cluster, and the trace.
pub(super) struct PlanRun {
    pub(super) world: World,
    pub(super) trace: Trace,
    pub(super) events: u64,
    /// Whether the run is valid for the search: it ended, and its faults stayed within the allowed classes.
    pub(super) counts: bool,
    /// The replicas that lacked the last write when the last request began.
    pub(super) stale: Vec<NodeId>,
}

impl PlanRun {
    /// How near the run came to a violation: 1 plus the number of replicas that lacked the last write when the last request
    /// began. 0 if no client had been told of that write by then, or if the last request failed.
    pub(super) fn nearness(&self) -> usize {
        let Some((last, earlier)) = self.trace.ops().split_last() else { return 0 };
        let write = earlier.iter().rfind(|op| op.kind.is_write()).map(|op| op.request);
        let answers = earlier.iter().filter_map(|op| op.end_by(last.start_at)?.returned.as_ref());
        let is_known = answers.flat_map(Siblings::versions).any(|version| Some(version.request) == write);
        if is_known && succeeded(last) { 1 + self.stale.len() } else { 0 }
    }
}

/// The values that the last request returned, if it succeeded.
pub(super) fn last_answer(last: Option<&Op>) -> Option<Vec<String>> {
    last?.end.as_ref()?.returned.as_ref().map(check::words::values)
}

pub(super) fn succeeded(op: &Op) -> bool {
    op.end.as_ref().is_some_and(|end| end.outcome == OpOutcome::Ok)
}

impl Lab {
    pub(super) fn new(cluster: ScenarioFile, cast: Cast) -> Self {
        let (start, setup) = (World::open(&cluster).0, cluster.setup().clone());
        let replicas = start.snapshot().owners(&cast.key);
        Self { waits: Waits::of(&setup), setup, cluster, replicas, cast, start }
    }

    pub(super) fn guarantee(&self, property: Claim) -> Guarantee {
        Settings::new(&self.setup, self.start.plan().ring(), &self.setup.config).guarantee(property)
    }

    pub(super) fn scenario(&self, plan: &[Move]) -> Scenario {
        Scenario {
            setup: self.setup.clone(),
            steps: self.waits.steps(plan, &self.cast),
            ..Scenario::default()
        }
    }

    /// Runs a plan until the verdict on the goal's property can no longer change. Each `luck` above 0 gives the network other
    /// random delays.
    pub(super) fn run(&self, goal: &Goal<'_>, plan: &[Move], detail: Detail, luck: u64) -> PlanRun {
        let mut world = self.start.fork(self.scenario(plan), detail, luck);
        let is_over = match goal.property {
            Claim::FreshReads | Claim::ReadYourWrites | Claim::MonotonicReads | Claim::Linearizable => {
                World::nothing_waits
            }
            Claim::Convergence | Claim::RingAgreement => World::quiet,
            Claim::NoLostWrites
            | Claim::NoResurrection
            | Claim::CausalSiblings
            | Claim::UniqueDots
            | Claim::HintConservation => World::requests_settled,
        };
        let (mut trace, mut events, mut stale) = (Trace::default(), 0, None);
        let requests = plan.iter().filter_map(Move::request).count();
        while events < MOST_EVENTS && !is_over(&world) && world.step(Some(&mut trace)) {
            events += 1;
            if stale.is_none() && trace.ops().len() == requests {
                stale = Some(self.stale(&world, &trace));
            }
        }

        // A delay beyond the timeout amounts to a partition. Slowdowns multiply, so the longest delay is known only after the
        // run.
        let cut_off = world.longest_delay() > self.waits.timeout
            && plan.iter().any(|step| matches!(step.act, Act::Slow { .. }));
        // Unless messages may be lost, a run with a failed request is valid only if the search has slowed nothing down.
        let is_slowed = plan.iter().any(|step| matches!(step.act, Act::Slow { .. } | Act::Link(_)));
        let wipes = plan.iter().filter(|step| matches!(step.act, Act::Wipe(_))).count();
        let counts = events < MOST_EVENTS
            && wipes <= goal.most_wipes
            && (!goal.has_local_clients || self.with_clients_at_home(plan.to_vec()) == plan)
            && (goal.loses_messages(&self.setup) || !is_slowed || trace.ops().iter().all(succeeded))
            && (goal.faults.contains(&Fault::Partition) || !cut_off);
        PlanRun { world, trace, events, counts, stale: stale.unwrap_or_default() }
    }

    fn stale(&self, world: &World, trace: &Trace) -> Vec<NodeId> {
        let Some(write) = trace.ops().iter().rfind(|op| op.kind.is_write()) else { return Vec::new() };
        let lacks = |node: &NodeId| match world.disk(*node).keys.get(&write.key) {
            Some(stored) => stored.versions().iter().all(|version| version.request != write.request),
            None => write.kind != OpKind::Delete,
        };
        self.replicas.iter().copied().filter(lacks).collect()
    }

    pub(super) fn violates(&self, run: &PlanRun, property: Claim) -> bool {
        check::is_violated(property, &self.setup, &run.trace, || run.world.snapshot())
    }

    /// Calls `look` with the checkers' input for a run, which must have been made with [`Detail::Data`].
    pub(super) fn examine<T>(&self, run: &PlanRun, look: impl FnOnce(Evidence<'_>) -> T) -> T {
        let snapshot = run.world.snapshot();
        look(Evidence {
            setup: &self.setup,
            trace: &run.trace,
            position: snapshot.position,
            snapshot: &snapshot,
        })
    }
}
