//! Finds the part of a run that a comparison repeats, called its latest *story*: an experiment, the manual actions since the last
//! experiment, or else the scenario.

use super::governed::Governed;
use crate::facts::load::{has_workload, latest_press};
use crate::facts::timing;
use crate::narration::text;
use crate::story::loss::last_loss;
use crate::story::violation::{check_room, end_of_workloads};
use crate::story::{Performed, Story};
use ringside_core::Config;
use ringside_sim::recording::LoadPeriod;
use ringside_sim::slices::{EVENTS_PER_SLICE, end_of_slice};
use ringside_sim::{Act, Capacity, Event, NodeState, Op, Placed, Recording, What};

/// The maximum number of events in a story besides its workloads, so that a comparison is ready quickly.
const MAX_EVENTS: u64 = 60_000;
/// The limit on events × nodes, since an event costs more in a large cluster.
const MAX_WORK: u64 = 2_000_000;

/// The part of a run that a comparison repeats (its *story*), and the settings under which it ran.
#[derive(Clone, Debug)]
pub(super) struct Extent {
    /// The position of the story's first action.
    pub(super) begins: u64,
    pub(super) ends: u64,
    /// The settings at the story's last step.
    pub(super) config: Config,
    /// The settings that the story's requests ran under, in order and without consecutive duplicates.
    pub(super) configs: Vec<Config>,
    /// Whether the story consists of manual actions rather than a scenario's steps.
    pub(super) is_manual: bool,
    /// The settings that the user chose after the story's last step, if they differ from `config`.
    pub(super) later_config: Option<Config>,
    /// Whether the story ends on the violation that its scenario expects.
    pub(super) is_counterexample: bool,
    /// The last position before any later change of settings.
    pub(super) undisturbed: u64,
    /// Whether the story goes on to its [last harm](last_harm). A counterexample without a workload ends on its violation instead.
    pub(super) awaits_harm: bool,
}

pub(super) fn most_events(run: &Recording) -> u64 {
    (MAX_WORK / run.setup().names.len().max(1) as u64).min(MAX_EVENTS)
}

pub(super) fn too_long(most: u64) -> String {
    format!("this story takes more than {} events; compare a shorter one", text::grouped(most as usize))
}

/// The position at which the latest story from position `origin` on ends. Simulates the run that far.
///
/// # Errors
/// A clause that says why: nothing has happened yet, or the story is too long to simulate at once.
pub fn story_end(run: &mut Recording, origin: u64) -> Result<u64, String> {
    if !run.run_story(limit(run, 0).saturating_sub(run.len())) {
        return Err(too_long(most_events(run)));
    }
    Extent::latest(run, origin).map(|extent| extent.ends)
}

/// Simulates a run to the end of its story, in slices. A long wait after the last workload and the last step is left out.
pub(super) async fn simulate(run: &mut Recording) -> Result<(), String> {
    loop {
        let served = if has_workload(run) { end_of_workloads(run).unwrap_or(u64::MAX) } else { 0 };
        let missing = limit(run, served).saturating_sub(run.len());
        if run.run_story(missing.min(EVENTS_PER_SLICE)) {
            return check_room(run);
        }
        if missing == 0 {
            let is_step = |(_, event): &(u64, &Event)| matches!(event.what, What::Act { step: Some(_), .. });
            let has_all_steps = run.trace().acts().filter(is_step).count() == run.scenario().steps.len();
            return if served > 0 && has_all_steps { Ok(()) } else { Err(too_long(most_events(run))) };
        }
        end_of_slice().await;
    }
}

/// The last position that is simulated, if the workloads end at the position `served`.
fn limit(run: &Recording, served: u64) -> u64 {
    run.acts().last().map_or(0, |last| last.after).max(served).saturating_add(most_events(run))
}

impl Extent {
    /// The empty story of a run without steps.
    pub(super) fn of_setup(run: &Recording) -> Self {
        let config = run.setup().config.clone();
        Self {
            begins: 0,
            ends: 0,
            configs: vec![config.clone()],
            config,
            is_manual: false,
            later_config: None,
            is_counterexample: false,
            undisturbed: 0,
            awaits_harm: true,
        }
    }

    /// The story's last period of load; `None` if it has no workload.
    pub(super) fn load(&self, run: &Recording) -> Option<LoadPeriod> {
        run.load_period(self.ends).filter(|period| period.ends.is_none_or(|end| end >= self.begins))
    }

    /// The capacities that the story's requests ran under, in order.
    pub(super) fn capacities(&self, run: &Recording) -> Vec<Capacity> {
        let requests = run.trace().requests();
        let begun = |position| requests.partition_point(|op| op.start_at < position);
        let own = requests.range(begun(self.begins)..begun(self.ends + 1));
        let [first, last] = [own.iter().next(), own.last()].map(|op| op.map_or(self.ends, |op| op.start_at));
        run.trace().capacities(run.setup(), first, last)
    }

    /// The latest story of a run that has been [simulated](simulate).
    pub(super) fn latest(run: &Recording, origin: u64) -> Result<Self, String> {
        let begins = latest_beginning(run, origin);
        let story = Story::of(run);
        let (steps, sets) = run.own_acts().split_at(
            run.own_acts().iter().rposition(|placed| is_step(run, placed)).map_or(0, |last| last + 1),
        );
        let until = sets.first().filter(|_| !steps.is_empty()).map_or(run.len(), |set| set.after);
        let is_manual = |position: u64| sets.iter().any(|set| set.after + 1 == position);
        let mut acts = run.trace().acts().map(|(position, _)| position);
        let last = acts.rfind(|position| (begins..=until).contains(position) && !is_manual(*position));
        let last = last.ok_or("nothing has happened yet; put and get something, or run an experiment")?;
        let ops = run.trace().requests().iter().filter(|op| (begins..=last).contains(&op.start_at));
        let played_out = |op: &Op| {
            let end = op.end.as_ref()?.position;
            Some(timing::last_position(run.trace(), op).min(until).max(end))
        };
        let served = run.load_period(last).map(|period| period.ends.unwrap_or(run.len()));
        let answered = ops.filter_map(played_out).chain(served).fold(last, u64::max);
        let violation = story.violation().filter(|_| steps.is_empty());
        let (beats, _) = story.around(until);
        let last_caption =
            beats.iter().map(crate::story::Beat::position).rfind(|position| !is_manual(*position));
        let is_experiment = Performed::latest(run, last).is_some_and(|experiment| experiment.ends == last);
        let narrated = violation.or(last_caption.filter(|_| !is_experiment));
        let ends = narrated.map_or(answered, |narrated| narrated.max(answered));
        let has_load = served.is_some_and(|end| end >= begins);
        let awaits_harm = has_load || violation.is_none();
        let ends = if awaits_harm { last_harm(run, ends, until) } else { ends };
        let config = run.snapshot(last).config;
        let later = run.snapshot(run.len()).config;
        let later_config = Some(later).filter(|later| *later != config);
        let configs = configs(run, begins, last);
        let is_manual = !steps.is_empty();
        Ok(Self {
            begins,
            ends,
            config,
            configs,
            is_manual,
            later_config,
            is_counterexample: violation.is_some(),
            undisturbed: until,
            awaits_harm,
        })
    }
}

/// The position of the last lost write or of deleted data that comes back, between two positions; `from` if there is neither. A
/// handoff or a repair may do either after the last answer. Both sides must wait for it, or one would look safer than the other.
pub(super) fn last_harm(run: &Recording, from: u64, to: u64) -> u64 {
    last_loss(run, from, to).max(run.resurrection(to).unwrap_or(from))
}

/// The settings under which the requests between two positions began, and then those at the second position. An R under which no get
/// began is left out, and so are a W without a write and the settings that an experiment has borrowed.
fn configs(run: &Recording, from: u64, to: u64) -> Vec<Config> {
    let mut config = run.setup().config.clone();
    let mut uses = Vec::new();
    let borrowers = Performed::missed_writes(run);
    for (position, event) in run.trace().acts().take_while(|(position, _)| *position <= to) {
        let Some(act) = event.act() else { continue };
        let used = if run.is_under_load(position - 1) || matches!(act, Act::Workload(_)) {
            Some(Governed::All)
        } else if let Act::Operation(request) = act {
            Some(if request.kind.is_write() { Governed::Writes } else { Governed::Gets })
        } else {
            None
        };
        uses.extend(used.filter(|_| position >= from).map(|used| (used, config.clone())));
        if let Act::Set(change) = act
            && !borrowers.iter().any(|borrower| borrower.contains(&position))
        {
            config = change.apply(&config);
        }
    }
    let mut configs = vec![config.clone()];
    for (used, then) in uses.iter().rev() {
        config = used.part_of(then, &config);
        configs.push(config.clone());
    }
    configs.dedup();
    configs.reverse();
    configs
}

/// Whether a manual action is one of the steps that a comparison repeats. A change of settings is one only during a workload, whose
/// later requests it governs.
fn is_step(run: &Recording, placed: &Placed) -> bool {
    !matches!(placed.act, Act::Set(_)) || run.is_under_load(placed.after)
}

/// The position at which the compared part of the run begins: `origin`, unless the user has made manual steps.
fn latest_beginning(run: &Recording, origin: u64) -> u64 {
    let last = run.own_acts().iter().rfind(|placed| is_step(run, placed));
    let Some(last) = last.map(|last| last.after + 1) else { return origin };
    let begins = beginning(run, last);
    // A visitor's workload is a story of its own, since the failures of earlier ones would hide what has changed.
    if let Some(press) = latest_press(run, last).filter(|press| *press >= begins) {
        return press;
    }
    // The counts include every request of a workload, so all of them must run under the other settings.
    let period = run.load_period(begins).filter(|period| period.covers(begins - 1));
    period.map_or(begins, |period| latest_press(run, begins).unwrap_or(0).max(period.begins))
}

/// The first position of the experiment, or of the series of manual steps, that includes the manual action at position `action`.
/// If a node is down or the network is split at that position, the result extends back over the preceding steps too.
fn beginning(run: &Recording, action: u64) -> u64 {
    let experiment = Performed::latest(run, action);
    let begins = match experiment {
        Some(experiment) if action <= experiment.ends => experiment.begins,
        _ => {
            let since = experiment.map_or(0, |experiment| experiment.ends);
            let own = run.own_acts().iter().find(|placed| placed.after >= since && is_step(run, placed));
            own.map_or(action, |placed| placed.after + 1)
        }
    };
    let before = run.snapshot(begins - 1);
    let is_faulty = before.is_split() || before.nodes.iter().any(|node| node.state == NodeState::Down);
    let earlier = run.own_acts().iter().rfind(|placed| placed.after + 1 < begins && is_step(run, placed));
    earlier.filter(|_| is_faulty).map_or(begins, |placed| beginning(run, placed.after + 1))
}
