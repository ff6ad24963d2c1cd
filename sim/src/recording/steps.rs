//! Turns a run with manual actions into a scenario with steps, for files and for the command line.

use super::{Placed, Recording};
use crate::history::trace::What;
use crate::model::act::{Act, Carried};
use crate::model::capacity::{Capacity, CapacityInForce};
use crate::model::scenario::{ScenarioFile, Step, When};
use crate::model::vocabulary::ConfigChange;
use crate::model::workload::{Workload, WorkloadRole};
use ringside_core::order::inserted;
use ringside_core::{Span, Time};
use std::collections::BTreeSet;

impl ScenarioFile {
    /// The scenario with the manual actions as further steps. A step runs before the messages of the same time, so an action
    /// that followed such a message becomes a step one microsecond later. Its effects are delayed too, so later actions shift
    /// with it. The expectations are dropped, since they describe the run without these actions.
    #[must_use]
    pub fn with_acts(&self, acts: &[Placed]) -> Self {
        if acts.is_empty() {
            return self.clone();
        }
        let mut recording = Recording::open(self.clone(), acts.to_vec());
        recording.run_through_acts();
        self.edited(|scenario| {
            scenario.steps.extend(recording.acts_as_steps());
            scenario.expectations.clear();
            // Manual actions extend a run beyond the scenario's own end.
            scenario.until = None;
        })
    }
}

impl Recording {
    fn acts_as_steps(&self) -> Vec<Step> {
        let mut late = 0;
        let mut acts = self.acts.clone();
        self.rename_operations(&mut acts);
        let mut steps = Vec::new();
        let mut capacity = CapacityInForce::new(self.setup().capacity);
        for Placed { after, at, act } in acts {
            let before = (1..=after).rev().map_while(|position| self.trace.event(position));
            let moment = before.take_while(|event| event.at == at);
            let follows = moment.into_iter().any(|event| !matches!(event.what, What::Act { .. }));
            let earlier = self.trace.capacity_in_force(self.setup(), after);
            capacity = self.trace.capacity_in_force(self.setup(), after + 1);
            let lifted = earlier.returns_at().filter(|end| *end <= at);
            steps.extend(lifted.map(|end| step(end, late, set_capacity(earlier.own))));
            if follows {
                late += 1;
            }
            // The capacity returns before the stop, so that the count of the requests stays the last thing in the story.
            if act == Act::StopWorkloads && earlier.at(at) != capacity.at(at) {
                steps.push(step(at, late, set_capacity(capacity.own)));
            }
            steps.extend(spelt_out(act).into_iter().map(|act| step(at, late, act)));
        }
        steps.extend(capacity.returns_at().map(|end| step(end, late, set_capacity(capacity.own))));
        steps
    }

    /// Renames manual operations whose names the tasks of the lesson use, since a file uses a name once.
    fn rename_operations(&self, acts: &mut [Placed]) {
        let deeds = self.scenario().lesson.iter().flat_map(crate::model::lesson::Lesson::deeds);
        let name =
            |act: &Act| if let Act::Operation(operation) = act { Some(operation.id.clone()) } else { None };
        let kept: BTreeSet<String> = inserted(deeds.filter_map(|deed| name(&deed.act)));
        let numbered = (1_u64..).map(|number| format!("op{number}"));
        let mut free = numbered.filter(|name| !kept.contains(name) && !self.is_taken(name));
        for at in 0..acts.len() {
            let Some(old) = name(&acts[at].act).filter(|name| kept.contains(name)) else { continue };
            let new = free.next().unwrap_or_default();
            acts[at..].iter_mut().for_each(|placed| rename(&mut placed.act, &old, &new));
        }
    }
}

/// A step that is `late` by this many microseconds.
fn step(at: Time, late: u64, act: Act) -> Step {
    Step { when: When::At(at + Span::from_micros(late)), act, say: None }
}

fn set_capacity(capacity: Capacity) -> Act {
    Act::Set(ConfigChange { capacity: Some(capacity), ..ConfigChange::default() })
}

/// An action as those that a file can have. A workload's role becomes an action before it.
fn spelt_out(act: Act) -> Vec<Act> {
    let Act::Workload(load) = act else { return vec![act] };
    let before = match load.role {
        WorkloadRole::Plain => None,
        WorkloadRole::Limited(capacity) => Some(set_capacity(capacity)),
        WorkloadRole::NewRate | WorkloadRole::Extension => Some(Act::StopWorkloads),
    };
    before.into_iter().chain([Act::Workload(Workload { role: WorkloadRole::Plain, ..load })]).collect()
}

/// Renames the operation `old` to `new` in an action that either is that operation or carries its context.
fn rename(act: &mut Act, old: &str, new: &str) {
    let Act::Operation(operation) = act else { return };
    if operation.id == old {
        new.clone_into(&mut operation.id);
    }
    if let Some(Carried::Of(op)) = operation.kind.context_mut()
        && op == old
    {
        new.clone_into(op);
    }
}
