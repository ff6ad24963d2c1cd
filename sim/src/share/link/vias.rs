//! Names the node of each request in a link, unless its client would choose another. Such a link keeps the bytes of version 1,
//! in which every request names its node.

use crate::model::act::{Act, Operation};
use crate::model::lesson::{Lesson, Way, operation};
use crate::model::scenario::ScenarioFile;
use crate::recording::{Placed, Recording};

/// The most events that are simulated to see which nodes the clients choose. Beyond that, the link leaves the choice to them.
const MOST_EVENTS: u64 = 20_000;

/// The file as a link with these manual actions holds it.
pub(super) fn as_linked(file: &ScenarioFile, acts: &[Placed]) -> ScenarioFile {
    let scenario = file.scenario();
    let steps = || scenario.steps.iter().map(|step| &step.act);
    let tasks = || scenario.lesson.iter().flat_map(Lesson::deeds).map(|deed| &deed.act);
    let choosing: Vec<&Operation> = steps().chain(tasks()).filter_map(chooses).collect();
    if choosing.is_empty() {
        return file.clone();
    }
    let ring = file.ring();
    let may_choose_another =
        steps().chain(tasks()).chain(acts.iter().map(|placed| &placed.act)).any(changes_the_choice)
            || choosing.iter().any(|request| ring.preference(&request.key, 1) != [request.via]);
    // A task has no time, so no run shows what its client will choose.
    if may_choose_another
        && (tasks().any(|act| chooses(act).is_some()) || !all_ask_their_via(file, acts, &choosing))
    {
        return file.clone();
    }
    file.with_named_vias()
}

impl ScenarioFile {
    /// The file in which each request without `via` names the key's first replica on the initial ring.
    #[must_use]
    pub fn with_named_vias(&self) -> Self {
        let name = |act: &mut Act| {
            if let Act::Operation(request) = act {
                request.chooses_node = false;
            }
        };
        self.edited(|scenario| {
            scenario.steps.iter_mut().for_each(|step| name(&mut step.act));
            let stops = scenario.lesson.iter_mut().flat_map(|lesson| &mut lesson.stops);
            for task in stops.filter_map(|stop| stop.task.as_mut()) {
                if let Way::Deeds(deeds) = &mut task.way {
                    deeds.iter_mut().for_each(|deed| name(&mut deed.act));
                }
            }
        })
    }
}

fn chooses(act: &Act) -> Option<&Operation> {
    operation(act).filter(|request| request.chooses_node)
}

/// Whether an action can take a node down, or change the first replica of a key.
const fn changes_the_choice(act: &Act) -> bool {
    matches!(act, Act::Crash(_) | Act::Join(_) | Act::Leave(_) | Act::Replace { .. } | Act::Remove(_))
}

fn all_ask_their_via(file: &ScenarioFile, acts: &[Placed], requests: &[&Operation]) -> bool {
    let mut run = Recording::open(file.clone(), acts.to_vec());
    let mut unsent = requests.to_vec();
    while !unsent.is_empty() && run.len() < MOST_EVENTS {
        let before = run.len();
        run.run(1);
        if run.len() == before {
            return !run.is_cut_short();
        }
        let Some(sent) = run.trace().act_at(run.len()).and_then(operation) else { continue };
        if unsent.extract_if(.., |request| request.id == sent.id).any(|request| request.via != sent.via) {
            return false;
        }
    }
    unsent.is_empty()
}
