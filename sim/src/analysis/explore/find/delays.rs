//! Variations that delay one write on every link that it uses. Each needs several steps, none of which has a visible effect
//! alone.

use super::draw::{Draw, insert, slow_link};
use super::plan::{Move, Wait};
use crate::check::guarantee::Fault;
use crate::history::trace::Op;
use crate::model::act::Act;
use crate::support::growing::Slice;
use crate::world::Detail;
use ringside_core::{NodeId, Span};

impl Draw<'_> {
    /// At random, returns a copy of the plan in which one write is delayed; mostly `None`. `ops` are the requests of a run of the
    /// plan.
    pub(super) fn delay_a_write(&mut self, plan: &[Move], ops: Slice<'_, Op>) -> Option<Vec<Move>> {
        let requests: Vec<usize> = (0..plan.len()).filter(|at| plan[*at].request().is_some()).collect();
        let writes = ops.iter().take_while(|op| op.kind.is_write()).count().min(requests.len() - 1);
        // Delaying a write takes so many steps that no other fault fits, so only plans without faults are varied.
        if writes == 0 || requests.len() < plan.len() {
            return None;
        }
        let newest = self.goal.faults.last().copied();
        if newest == Some(Fault::Timing) && self.one_in(8) {
            return self.starve(plan.to_vec(), writes - 1, &ops[writes - 1]);
        }
        if self.goal.faults.contains(&Fault::Partition)
            && self.one_in(if newest == Some(Fault::Partition) { 4 } else { 16 })
        {
            let at = self.below(writes);
            return self.outlast(plan.to_vec(), at, &ops[at]);
        }
        None
    }

    /// Keeps a write from some replicas on every path, directly and by hints, and sends the last request to one of them.
    fn starve(&mut self, mut plan: Vec<Move>, at: usize, write: &Op) -> Option<Vec<Move>> {
        let (coordinator, _) = write.coordinator?;
        let mut starved = self.lab.replicas.clone();
        starved.retain(|node| *node != coordinator && !self.one_in(5));
        reroute(plan.last_mut()?, *starved.get(self.below(starved.len().max(1)))?);
        let delay = Span::from_micros(self.lab.waits.timeout.as_micros() / 5 * 4);
        insert(&mut plan, at, starved.iter().map(|to| slow_link(coordinator, *to, delay)).collect(), true);
        let run = self.lab.run(&self.goal, &plan, Detail::Requests, 0);
        let hints = run.trace.ops().get(at)?.hinted.iter().map(|(hint, _)| hint);
        let hints = hints.filter(|hint| starved.contains(&hint.owner) && hint.holder != coordinator);
        insert(&mut plan, at, hints.map(|hint| slow_link(hint.holder, hint.owner, delay)).collect(), true);
        Some(plan)
    }

    /// Delays a write, on its way to the coordinator or to a replica, so that it arrives after all following requests except the
    /// last.
    fn outlast(&mut self, mut plan: Vec<Move>, at: usize, write: &Op) -> Option<Vec<Move>> {
        let (setup, replicas) = (&self.lab.setup, &self.lab.replicas);
        let spare: Vec<NodeId> = setup.nodes().filter(|node| !replicas.contains(node)).collect();
        let (from, to) = if self.goal.delays_forwards && !spare.is_empty() && self.one_in(2) {
            let via = self.pick(&spare);
            reroute(&mut plan[at], via);
            let near = replicas.iter().find(|node| setup.centre(**node) == setup.centre(via));
            (via, *near.or(replicas.first())?)
        } else {
            let (from, to) = (write.coordinator?.0, self.pick(replicas));
            reroute(plan.last_mut()?, to);
            (from, Some(to).filter(|to| *to != from)?)
        };
        plan.last_mut()?.wait = Wait::Late;
        plan.insert(at + 1, Move::new(Wait::Concurrent, Act::Heal));
        insert(&mut plan, at, vec![slow_link(from, to, self.lab.waits.late())], true);
        Some(plan)
    }
}

const fn reroute(step: &mut Move, via: NodeId) {
    if let Act::Operation(request) = &mut step.act {
        request.via = via;
    }
}
