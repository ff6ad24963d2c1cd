//! Checks whether the tasks of a lesson are done, and completes a lesson automatically. A lesson pauses the run at *stops*, and
//! each stop may give the user a task.

use crate::check::expect::{self, ExpectationResult};
use crate::choices::tuning::Tuner;
use crate::model::act::Act;
use crate::model::lesson::{Deed, Lesson, Spot, Stop, Way};
use crate::model::scenario::{Expected, ScenarioFile, When};
use crate::recording::{Placed, Recording};
use ringside_core::Time;
use std::cmp::Ordering;

/// The result of one stop (pause) of a lesson, after [`walk`] has completed the lesson.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Walked {
    /// The name of the stop.
    pub name: String,
    /// The simulated time at which the run paused at this stop; `None` if the run never reached the stop.
    pub at: Option<Time>,
    /// Whether the stop's task was done; `None` if the stop has no task.
    pub done: Option<bool>,
    /// Why the stop's task counts as done or not done, in sentences.
    pub why: String,
}

/// Whether the task of each stop is done after `position` events. `None` for a stop without a task, or if its task is only to
/// select something, which is not recorded.
///
/// A manual action belongs to the last stop before it. A task is done once its actions have been performed. If the task also
/// expects a result, the result must hold either right after the stop's last manual action, or at the earlier of `position` and
/// the next stop. The actions of such a task may precede its stop, since a setting that already has the right value cannot be set
/// again.
#[must_use]
pub fn done(recording: &Recording, position: u64) -> Vec<Option<bool>> {
    let Some(lesson) = &recording.scenario().lesson else { return Vec::new() };
    let spots = lesson.spots(recording);
    let found = |(number, stop): (usize, &Stop)| {
        let task = stop.task.as_ref()?;
        if matches!((&task.way, &task.done), (Way::Select(_), None)) {
            return None;
        }
        let passed = check_task(recording, lesson, &spots, number, position);
        Some(passed.is_some_and(|found| found.holds))
    };
    lesson.stops.iter().enumerate().map(found).collect()
}

/// Checks the task of the lesson's stop with index `number`, after `position` events. `spots` says where in the run each stop is.
/// `None` if the stop has no task, or if the run has not reached the stop.
fn check_task(
    recording: &Recording,
    lesson: &Lesson,
    spots: &[Option<Spot>],
    number: usize,
    position: u64,
) -> Option<ExpectationResult> {
    let from = spots[number].filter(|spot| spot.position <= position)?.position;
    let next = spots[number + 1..].iter().flatten().map(|spot| spot.position).next();
    let until = next.map_or(position, |next| next.min(position));
    let task = lesson.stops[number].task.as_ref()?;
    let acts = recording.acts();
    let manual: Vec<&Placed> = acts.iter().filter(|placed| (from..until).contains(&placed.after)).collect();
    let Some(what) = &task.done else { return Some(check_actions(recording, lesson, number, &manual)) };
    let before: Vec<&Placed> = acts.iter().filter(|placed| placed.after < until).collect();
    let acted = check_actions(recording, lesson, number, &before);
    let mut checked = vec![until];
    checked.extend(manual.last().map(|placed| placed.after + 1));
    let mut found = None;
    for at in checked {
        for what in alternatives(lesson, what, &manual) {
            let result = expect::at(recording, &what, at);
            if result.holds {
                // A result that came about without the task's actions does not complete the task, whose text would then be wrong.
                return Some(if acted.holds { result } else { acted });
            }
            found.get_or_insert(result);
        }
    }
    found
}

/// Checks whether the actions that the task of stop `number` asks for are among the `manual` actions, whatever their result.
fn check_actions(
    recording: &Recording,
    lesson: &Lesson,
    number: usize,
    manual: &[&Placed],
) -> ExpectationResult {
    let stop = &lesson.stops[number];
    let (holds, why) = match stop.task.as_ref().map(|task| &task.way) {
        Some(Way::Vnodes(vnodes)) => {
            let has = recording.setup().vnodes;
            let ask = stop.task.as_ref().map_or("", |task| &task.ask);
            (accepts_vnodes(ask, *vnodes, has), format!("The run has {has} virtual nodes per node."))
        }
        Some(Way::Select(_)) => (true, "It was selected.".to_owned()),
        Some(Way::Deeds(_)) | None => match stop.undone(manual.iter().map(|placed| &placed.act)) {
            Some(missing) => (false, format!("No manual {} was done.", describe(recording, &missing.act))),
            None => (true, "It was done.".to_owned()),
        },
    };
    ExpectationResult { what: "it is done".to_owned(), holds, why }
}

/// Whether a run with `has` virtual nodes per node completes a task that asks for `wanted`. Whether more or fewer are accepted
/// comes from the task's text `ask`, as in "32 or more", because a restarted run does not record the number that the lesson began
/// with.
fn accepts_vnodes(ask: &str, wanted: u32, has: u32) -> bool {
    match has.cmp(&wanted) {
        Ordering::Equal => true,
        Ordering::Greater => ask.contains(&format!("{wanted} or more")),
        Ordering::Less => ask.contains(&format!("{wanted} or fewer")),
    }
}

/// An action in words: its name and its node, as in `restart of C`.
fn describe(recording: &Recording, act: &Act) -> String {
    match act.stops().or(act.starts()) {
        Some(node) => format!("{} of {}", act.name(), recording.setup().name(node)),
        None => act.name().to_owned(),
    }
}

/// The expectations of which any one completes a task: `what` itself, and a copy of `what` for each manual operation that is
/// equivalent to the operation that `what` names.
fn alternatives(lesson: &Lesson, what: &Expected, manual: &[&Placed]) -> Vec<Expected> {
    let mut alternatives = vec![what.clone()];
    if let Expected::Operation { id: named, .. } = what {
        for placed in manual {
            if let Act::Operation(operation) = &placed.act
                && operation.id != *named
                && lesson.stands_for(operation, named)
            {
                let mut alternative = what.clone();
                if let Expected::Operation { id, .. } = &mut alternative {
                    id.clone_from(&operation.id);
                }
                alternatives.push(alternative);
            }
        }
    }
    alternatives
}

/// Walks through the lesson of a scenario: plays to each stop, performs its task and goes on. Returns the stops in
/// order and the resulting run. A scenario without a lesson has no stops.
#[must_use]
pub fn walk(file: &ScenarioFile) -> (Vec<Walked>, Recording) {
    let mut recording = Recording::open(file.clone(), Vec::new());
    let Some(lesson) = &file.scenario().lesson else { return (Vec::new(), recording) };
    recording.run_to_end();
    let mut times: Vec<Option<Time>> = Vec::new();
    let mut here = Spot { position: 0, at: Time::ZERO };
    for (number, stop) in lesson.stops.iter().enumerate() {
        let spot = lesson.spots(&recording)[number];
        // A stop is skipped if the run is already past the stop, ends before the stop, or never has the event that the stop waits
        // for.
        let before = times.iter().rev().copied().flatten().next();
        let over = matches!(stop.when, When::At(at) if at > recording.ended());
        let comes = |spot: &Spot| {
            !over
                && spot.position >= here.position
                && spot.at >= here.at
                && before.is_none_or(|at| at < spot.at)
        };
        let Some(spot) = spot.filter(comes) else {
            times.push(None);
            continue;
        };
        here = spot;
        times.push(Some(spot.at));
        match stop.task.as_ref().map(|task| &task.way) {
            Some(Way::Deeds(deeds)) => {
                for deed in deeds {
                    (recording, here) = perform(&recording, here, deed);
                }
            }
            Some(Way::Vnodes(vnodes)) => {
                recording = Recording::open(recording.file().with_vnodes(*vnodes), Vec::new());
                recording.run_to_end();
                here = lesson.spots(&recording)[number].unwrap_or(here);
            }
            Some(Way::Select(_)) | None => {}
        }
    }
    let spots = lesson.spots(&recording);
    let walked = lesson.stops.iter().zip(times).enumerate().map(|(number, (stop, at))| {
        let found = check_task(&recording, lesson, &spots, number, recording.len());
        let reached = at.is_some();
        Walked {
            name: stop.name.clone(),
            at,
            done: stop.task.as_ref().map(|_| reached && found.as_ref().is_some_and(|found| found.holds)),
            why: match found {
                _ if !reached => "The run never reaches this stop.".to_owned(),
                Some(found) => found.why,
                None => String::new(),
            },
        }
    });
    let mut walked: Vec<Walked> = walked.collect();
    if let Some(last) = walked.last_mut().filter(|_| !file.lesson_tune().is_empty())
        && let Err(why) = Tuner::of_lesson(file)
    {
        last.done = Some(false);
        last.why = format!("Its \"tune\" does not work: {why}.");
    }
    (walked, recording)
}

/// Performs one action of a task, `deed.plus` after `here`, and runs to the end. Returns the new run and the point in it just
/// after the action. A refused action leaves the run unchanged.
fn perform(recording: &Recording, here: Spot, deed: &Deed) -> (Recording, Spot) {
    let mut here = here;
    if deed.plus > ringside_core::Span::ZERO {
        let at = (here.at + deed.plus).min(recording.ended());
        here = Spot { position: recording.position_at(at), at };
    }
    let act = deed.act(recording);
    match recording.branch(here.position, here.at, act) {
        Ok(mut branch) => {
            branch.run_to_end();
            let position = here.position + 1;
            let at = branch.trace().time_of(position).max(here.at);
            (branch, Spot { position, at })
        }
        Err(_) => (recording.clone(), here),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::format::builtin::builtin;
    use crate::model::scenario::Scenario;

    #[test]
    fn a_last_stop_may_look_back_only_with_a_tune_that_works() {
        let last = |tune: &str| {
            let text = format!(
                "ringside = 2\nstep = [{{ put = {{ id = 'w', key = 'k', value = 'v' }} }}, {{ at = '1s', note = true }}]\n\
                 lesson = {{ {tune} stop = [{{ at = '1s' }}, {{ after = 'w' }}] }}"
            );
            walk(&ScenarioFile::parse(&text).unwrap()).0.pop().unwrap()
        };
        assert_eq!(last("").at, None);
        let works = last("tune = ['w'],");
        assert_eq!((works.at, works.done), (Some(Time::from_micros(1_000_001)), None));
        let fails = last("tune = ['keys'],");
        assert!(fails.done == Some(false) && fails.why.contains("needs a ring with positions"), "{fails:?}");
    }

    /// The verdict on a stop's task, after these of its actions were done at the stop and the run has ended.
    fn after(name: &str, number: usize, acts: &[usize]) -> Option<bool> {
        let scenario = Scenario::parse(builtin(name).expect("it is built in")).expect("it is right");
        let lesson = scenario.lesson.clone().expect("it is a lesson");
        let mut recording = Recording::new(scenario);
        recording.run_to_end();
        let mut here = lesson.spots(&recording)[number].expect("the run comes there");
        for (at, deed) in lesson.stops[number].deeds().enumerate() {
            if acts.contains(&at) {
                (recording, here) = perform(&recording, here, deed);
            }
        }
        done(&recording, recording.len())[number]
    }

    #[test]
    fn a_vnodes_task_accepts_any_number_in_the_direction_it_asks_for() {
        for (ask, accepted) in [
            ("Set 32 or more.", [false, true, true]),
            ("Set 32 or fewer.", [true, true, false]),
            ("Set 32.", [false, true, false]),
        ] {
            assert_eq!([31, 32, 33].map(|has| accepts_vnodes(ask, 32, has)), accepted, "{ask}");
        }
    }

    #[test]
    fn a_result_without_the_actions_does_not_complete_a_task() {
        // A get repairs C by itself, so the last one finds the newer value though the write is still held.
        assert_eq!(after("stale-read", 2, &[1]), Some(false));
        assert_eq!(after("stale-read", 2, &[0, 1]), Some(true));
        // The hint reaches C even if E never crashes.
        assert_eq!(after("hinted-handoff", 2, &[]), Some(false));
        assert_eq!(after("hinted-handoff", 2, &[0, 1]), Some(true));
        // One of two settings.
        assert_eq!(after("same-sum", 2, &[0]), Some(false));
        assert_eq!(after("same-sum", 2, &[0, 1]), Some(true));
    }
}
