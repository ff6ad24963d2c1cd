//! The state from which the tables of a file start: that of its nodes at its first request.
//!
//! Where it can be, the order of the steps is read from the file, since a large cluster takes long to simulate up to a late request.

use crate::check::warnings::named_steps;
use crate::history::snapshot::NodeState;
use crate::history::trace::{Event, What};
use crate::model::act::Act;
use crate::model::scenario::{Scenario, ScenarioFile, Step, When};
use crate::recording::Recording;
use crate::support::lists::list;
use crate::support::slices::EVENTS_PER_SLICE;
use crate::world::Rest;
use ringside_core::order::by_number;
use ringside_core::{NodeId, Time};

pub(super) struct Start {
    /// The state of each node, indexed by [`NodeId`].
    pub(super) states: Vec<NodeState>,
    /// The indices of the steps that have led there.
    steps: Vec<usize>,
}

impl Start {
    pub(super) fn of(scenario: &Scenario) -> Self {
        let Scenario { setup, steps, .. } = scenario;
        let before = simulated_order(scenario).unwrap_or_else(|| before_first_request(steps));
        let mut states = vec![NodeState::Up; setup.names.len()];
        for index in &before {
            let is = |node: NodeId, state| states[node.index()] == state;
            #[expect(clippy::wildcard_enum_match_arm, reason = "no other action stops or starts a member")]
            let (node, state) = match steps[*index].act {
                Act::Crash(node) => (node, NodeState::Down),
                Act::Pause(node) if is(node, NodeState::Up) => (node, NodeState::Paused),
                Act::Resume(node) if is(node, NodeState::Paused) => (node, NodeState::Up),
                Act::Restart(node) if is(node, NodeState::Down) => (node, NodeState::Up),
                Act::Wipe(node) | Act::RestartOld(node) => (node, NodeState::Up),
                _ => continue,
            };
            states[node.index()] = state;
        }
        Self { states, steps: before }
    }

    /// Whether the step with this index is a fault or a change that the tables do not show.
    fn omits(&self, index: usize, act: &Act) -> bool {
        if let Act::Crash(node) | Act::Pause(node) = act {
            return self.states[node.index()] == NodeState::Up || !self.steps.contains(&index);
        }
        let is_work = is_request(act) || matches!(act, Act::StopWorkloads | Act::Repair(_) | Act::Note);
        let is_recovery = matches!(act, Act::Restart(_) | Act::Resume(_) | Act::Heal | Act::Release(_));
        !(is_work || is_recovery)
    }
}

/// Sentences that name the faults and changes of a file that [`Availability::of`](super::Availability::of) leaves out;
/// `None` if there are none.
#[must_use]
pub fn omitted_faults(file: &ScenarioFile) -> Option<String> {
    let scenario = file.scenario();
    let start = Start::of(scenario);
    let is_omitted = |(index, step): &(u32, &Step)| start.omits(*index as usize, &step.act);
    let omitted: Vec<(u32, &Step)> = (0..).zip(&scenario.steps).filter(is_omitted).collect();
    let loss = (scenario.setup.network.loss.numerator > 0).then(|| "the network's loss".to_owned());
    let all: Vec<String> = loss.into_iter().chain(named_steps(scenario, &omitted)).collect();
    let moment = if scenario.steps.iter().any(|step| is_request(&step.act)) {
        "at the first request"
    } else {
        "after the last step"
    };
    (!all.is_empty()).then(|| {
        format!("The tables leave out {}. Only nodes that are down or paused {moment} count.", list(&all))
    })
}

const fn is_request(act: &Act) -> bool {
    matches!(act, Act::Operation(_) | Act::Workload(_))
}

/// As [`before_first_request`], from a run; `None` unless a step that precedes a request in the file waits for a repair or a change of
/// the membership, and a fault with a time could fall into that wait.
fn simulated_order(scenario: &Scenario) -> Option<Vec<usize>> {
    let steps = &scenario.steps;
    let request = steps.iter().position(|step| is_request(&step.act))?;
    let waits = |[step, next]: &[Step; 2]| {
        next.when.pause().is_some() && matches!(Rest::of(&step.act, None), Rest::Repair | Rest::Change)
    };
    let waiting = steps[..=request].array_windows().position(waits)?;
    let is_timed_fault = |(index, step): (usize, &Step)| {
        matches!(step.when, When::At(_)) && index != waiting && !is_request(&step.act)
    };
    steps.iter().enumerate().any(is_timed_fault).then_some(())?;
    let run = run_until_order_is_known(scenario, request);
    let mut order = done_before_first_request(&run);
    if first_request(&run).is_none() {
        let waiting: Vec<usize> = (0..request).filter(|index| !order.contains(index)).collect();
        order.extend(waiting);
    }
    Some(order)
}

/// Simulates up to the first request, or until only steps are left that follow one another around the step `request`. Those keep the
/// file's order, however long they wait.
fn run_until_order_is_known(scenario: &Scenario, request: usize) -> Recording {
    let steps = &scenario.steps;
    let follows_previous = |step: &&Step| step.when.pause().is_some();
    let first = request + 1 - steps[..=request].iter().rev().take_while(follows_previous).count();
    let last = request + steps[request + 1..].iter().take_while(follows_previous).count();
    let is_known = |run: &Recording| {
        let others_are_done = || {
            let done = done_before_first_request(run);
            (0..first).chain(last + 1..steps.len()).all(|index| done.contains(&index))
        };
        first_request(run).map_or_else(others_are_done, |first| run.ended() > first)
    };
    let mut run = Recording::open(scenario.clone().into(), Vec::new());
    while !is_known(&run) && !run.run(EVENTS_PER_SLICE) {}
    run
}

/// The indices of the steps that have happened in a run, up to the time of its first request.
fn done_before_first_request(run: &Recording) -> Vec<usize> {
    let acts =
        run.trace().acts().take_while(|(_, event)| first_request(run).is_none_or(|first| event.at <= first));
    let step = |(_, event): (u64, &Event)| if let What::Act { step, .. } = event.what { step } else { None };
    acts.filter_map(step).map(|step| step as usize).collect()
}

fn first_request(run: &Recording) -> Option<Time> {
    run.trace().requests().iter().next().map(|op| op.start)
}

/// The indices of the steps up to the time of the first request, in the order in which they happen. A step without a time is taken
/// to follow the one before it after its pause.
fn before_first_request(steps: &[Step]) -> Vec<usize> {
    let mut timed: Vec<(usize, Time)> = Vec::new();
    // The end of the previous step; `None` if it depends on a request.
    let mut previous = Some(Time::ZERO);
    for (index, step) in steps.iter().enumerate() {
        let at = match &step.when {
            When::At(at) => Some(*at),
            When::AfterPrevious(pause) => previous.map(|previous| previous + *pause),
            When::After { .. } => None,
        };
        timed.extend(at.map(|at| (index, at)));
        previous = at.filter(|_| !is_request(&step.act));
    }
    by_number(&mut timed, |(_, at)| at.as_micros());
    let first_request = timed.iter().find(|(index, _)| is_request(&steps[*index].act)).map(|(_, at)| *at);
    timed.retain(|(_, at)| first_request.is_none_or(|first| *at <= first));
    timed.into_iter().map(|(index, _)| index).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_change_is_simulated_only_until_the_order_of_the_steps_is_known() {
        let scenario = Scenario::parse(
            "ringside = 2\ncluster = { nodes = 100 }\nstep = [\n{ at = '1s', leave = 'A' },\n{ pause = 'C' },\n\
             { get = { key = 'k' } },\n{ crash = 'D' },\n{ at = '2s', crash = 'B' },\n{ at = '2s', crash = 'E' },\n\
             { plus = '3s', restart = 'E' },\n]",
        )
        .unwrap();
        let run = run_until_order_is_known(&scenario, 2);
        assert!(first_request(&run).is_none() && run.ended().as_micros() < 10_000_000, "{}", run.ended());
        let states = Start::of(&scenario).states;
        assert_eq!(states[1..5], [NodeState::Down, NodeState::Paused, NodeState::Up, NodeState::Up]);
    }
}
