//! Finds where the effects of an action end. A request's effects end at the point where a scenario's next untimed step would run.

use super::Recording;
use crate::history::trace::What;
use crate::world::World;
use ringside_core::RequestId;

/// Something that goes on after the action that began it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Effect {
    /// One request, until it has its answer, its messages have arrived and its hints are stored.
    Request(RequestId),
    /// All requests, also those that begin meanwhile. During a workload, this lasts as long as the workload.
    Requests,
    /// Hinted handoff, until every hint whose owner can be reached is delivered and deleted.
    Handoffs,
}

impl Effect {
    pub(super) fn is_over(self, world: &World) -> bool {
        let has_ended =
            |wanted: &dyn Fn(RequestId) -> bool| world.has_answered(wanted) && world.has_finished(wanted);
        match self {
            Self::Request(request) => has_ended(&|other| other == request),
            Self::Requests => has_ended(&|_| true),
            Self::Handoffs => !world.hints_wait(),
        }
    }
}

impl Recording {
    /// The first position from `from` on at which an effect is over; `None` if the run is not simulated that far.
    #[must_use]
    pub fn end_of(&self, effect: Effect, from: u64) -> Option<u64> {
        let mut world = None;
        (from..=self.len()).find(|position| effect.is_over(self.go(&mut world, *position)))
    }

    /// The position from which the pause before an untimed step would count, if that followed the action that leads to position
    /// `action`. `None` if there is no such action, or it has not played out by position `limit`.
    #[must_use]
    pub fn end_of_action(&self, action: u64, limit: u64) -> Option<u64> {
        let What::Act { act, request, .. } = &self.trace.event(action)?.what else { return None };
        let mut world = None;
        (action..=limit.min(self.len()))
            .find(|position| self.go(&mut world, *position).is_done_with(act, *request))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::model::scenario::ScenarioFile;

    fn run(cluster: &str, steps: &str) -> Recording {
        let text = format!(
            "ringside = 2\ncluster = {{ {cluster} }}\nstep = [{steps}]\n\
             ring = {{ tokens = {{ A = 10, B = 30, C = 50, D = 70 }}, keys = {{ k = 0 }} }}"
        );
        let mut run = Recording::open(ScenarioFile::parse(&text).unwrap(), Vec::new());
        run.run_to_end();
        run
    }

    #[test]
    fn a_put_ends_with_its_hint_stored_where_the_next_untimed_step_follows() {
        for cluster in ["quorum = 'sloppy'", "quorum = 'strict'", "quorum = 'strict', w = 3"] {
            let run = run(cluster, "{ crash = 'B' }, { put = { key = 'k', value = 'v' } }, { note = true }");
            let put = &run.trace().ops()[0];
            let end = run.end_of(Effect::Request(put.request), put.start_at).unwrap();
            assert!(matches!(put.hinted[..], [(_, stored)] if stored <= end), "{cluster}");
            assert_eq!(run.end_of(Effect::Requests, put.start_at), Some(end), "{cluster}");
            assert_eq!(run.end_of_action(put.start_at, end), Some(end), "{cluster}");
            assert_eq!(run.end_of_action(put.start_at, end - 1), None, "{cluster}");
            let next = run.trace().time_of(*run.trace().act_positions().iter().last().unwrap());
            let pause = run.scenario().steps[2].when.pause().unwrap();
            assert_eq!(run.trace().time_of(end) + pause, next, "{cluster}");
        }
    }

    #[test]
    fn handoffs_end_when_the_hints_for_reachable_owners_are_deleted() {
        let steps =
            "{ crash = 'B' }, { crash = 'C' }, { put = { key = 'k', value = 'v' } }, { restart = 'B' }";
        let run = run("quorum = 'sloppy'", steps);
        let restart = *run.trace().act_positions().iter().last().unwrap();
        assert_eq!(run.end_of(Effect::Handoffs, restart - 1), Some(restart - 1), "no owner is up");
        let end = run.end_of(Effect::Handoffs, restart).unwrap();
        let held = [end - 1, end].map(|position| crate::history::hints::held(&run.snapshot(position)));
        assert_eq!(held, [2, 1], "the hint for C stays");
    }
}
