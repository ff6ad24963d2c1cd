//! The visitor's story as an author would write it: untimed steps on a cluster that already holds its data.

use super::picture::Picture;
use super::title;
use crate::run::Run;
use crate::session::Session;
use ringside_core::{Key, Span, Time};
use ringside_scene::{Experiment, Performed, StageView};
use ringside_sim::recording::Effect;
use ringside_sim::{
    Act, Carried, ConfigChange, Operation, Placed, Recording, Scenario, ScenarioFile, Step, When,
};

/// A shorter wait is only the tail of the action before it.
const SHORTEST_WAIT: Span = Span::from_millis(20);

pub(super) struct Retelling {
    pub(super) file: ScenarioFile,
    /// The page's picture, without what the file leaves out.
    pub(super) picture: Picture,
    /// The time from the last step to the page's moment.
    pub(super) offset: Span,
    /// The time of the first step on the page, in whole seconds.
    pub(super) start: Time,
}

impl Retelling {
    /// `None` outside the playground, if the picture is about the opening, or if an action interrupts a request.
    pub(super) fn of(page: &Session, picture: &Picture) -> Option<Self> {
        let run = page.run();
        let recording = run.recording();
        let begun = page.waypoint().begun();
        let acts = &run.visitors_acts()[..run.visitors_acts().partition_point(|placed| placed.after < begun)];
        let title =
            title::of(recording, acts).or_else(|| page.looks_up().then(|| title::of_lookup(page.key())))?;
        let first = acts.first().map_or(begun, |first| first.after);
        let file = after_opening(run, first, begun)?;
        let unused = unused_keys(&file, acts, picture);
        let earlier = recording.trace().requests().partition_point(|op| op.start_at <= first);
        let gist = picture.gist.clone().without(earlier, &unused)?;

        let (settings, told) = settings_and_steps(recording, acts, picture);
        let steps = steps(recording, &told)?;
        let mut keys: Vec<&Key> = told.iter().filter_map(|placed| Some(&request(&placed.act)?.key)).collect();
        // Without a request, a player marks the picture's key only if that is placed.
        let needs_place = keys.is_empty();
        if needs_place {
            keys.push(picture.key.as_ref()?);
        }
        let Scenario { mut setup, data, filler, look, .. } = without_keys(&file, &unused).scenario().clone();
        settings.iter().for_each(|change| setup.set(change));
        let file = Scenario { title, setup, data, filler, steps, look, ..Scenario::default() }.into();
        let file = without_idle_joiners(&file, acts);
        let start = told.first().map_or(0, |first| first.at.as_micros() / 1_000_000);
        Some(Self {
            file: with_pinned(&file, &keys).or((!needs_place).then_some(file))?,
            picture: picture.with_gist(gist),
            offset: told.last().map_or(Span::ZERO, |last| run.time().max(last.at).since(last.at)),
            start: Time::ZERO + Span::from_secs(start),
        })
    }

    /// For a lookup after nothing but joins: a cluster that has those members from the start. A file can show a lookup only if it has
    /// no step, since its picture is otherwise about that step.
    pub(super) fn as_lookup(&self, page: &Session) -> Option<Self> {
        let steps = &self.file.scenario().steps;
        let has_only_joins = !steps.is_empty() && steps.iter().all(|step| matches!(step.act, Act::Join(_)));
        (self.picture.looks_up && has_only_joins).then(|| Self {
            file: self.file.edited(|scenario| {
                scenario.title = title::of_lookup(page.key());
                scenario.setup.joiners = 0;
                scenario.steps.clear();
            }),
            picture: self.picture.with_gist(self.picture.gist.clone()),
            offset: Span::ZERO,
            start: Time::ZERO,
        })
    }
}

/// The playground's file, with the value that the opening has left by position `first` as its data. `None` for any other run, and if
/// the opening's put comes between `first` and `last`.
fn after_opening(run: &Run, first: u64, last: u64) -> Option<ScenarioFile> {
    let file = run.recording().file();
    if run.lacks_opening() {
        return Some(file.clone());
    }
    let (put, _) = run.opening_put()?;
    let position = run.last_step()?;
    if position <= first {
        Some(file.with_value(&put.key, put.kind.value()))
    } else {
        (position > last).then(|| file.clone())
    }
}

/// The preloaded or placed keys that neither a request nor the picture is about.
fn unused_keys(file: &ScenarioFile, acts: &[Placed], picture: &Picture) -> Vec<Key> {
    let used: Vec<&Key> =
        acts.iter().filter_map(|placed| Some(&request(&placed.act)?.key)).chain(&picture.key).collect();
    let named = file.data().iter().map(|(key, _)| key).chain(file.ring_options().keys().map(|(key, _)| key));
    named.filter(|key| !used.contains(key)).cloned().collect()
}

fn without_keys(file: &ScenarioFile, keys: &[Key]) -> ScenarioFile {
    let unplaced = file.with_ring_options(file.ring_options().clone().for_keys(&|key| !keys.contains(key)));
    keys.iter().fold(unplaced, |file, key| file.with_value(key, None))
}

/// The file with these keys placed where they lie anyway, so that another name keeps their replicas and their Merkle leaves. `None` on
/// a ring without positions.
fn with_pinned(file: &ScenarioFile, keys: &[&Key]) -> Option<ScenarioFile> {
    let ring = file.ring();
    let mut options = file.ring_options().clone();
    options.size()?;
    for key in keys {
        let position = options.to_whole(ring.position(key));
        options = options.with_key((*key).clone(), position).ok()?;
    }
    Some(file.with_ring_options(options))
}

/// Drops the machines of nodes that only later actions would bring. A file cannot name a node that never joins.
pub(super) fn without_idle_joiners(file: &ScenarioFile, acts: &[Placed]) -> ScenarioFile {
    let named = acts.iter().flat_map(|placed| placed.act.nodes()).map(|node| node.index() + 1).max();
    file.edited(|Scenario { setup, .. }| {
        while setup.joiners > 0
            && Some(setup.names.len()) > named
            && setup.centres.is_empty()
            && setup.zones.is_empty()
        {
            setup.names.pop();
            setup.joiners -= 1;
        }
    })
}

/// Splits actions into the settings that `cluster` can hold, and the steps.
fn settings_and_steps<'a>(
    recording: &Recording,
    acts: &'a [Placed],
    picture: &Picture,
) -> (Vec<&'a ConfigChange>, Vec<&'a Placed>) {
    let mut told: Vec<&Placed> = acts.iter().filter(|placed| placed.act != Act::Note).collect();
    let mut settings = Vec::new();
    let is_switch = |placed: &Placed| is_switch_of_missed_write(recording, placed);
    if picture.view.shared() != StageView::QUORUM {
        if told.iter().all(|placed| is_switch(placed) || !depends_on_hints(recording, &placed.act)) {
            settings
                .extend(told.iter().find(|placed| is_switch(placed)).and_then(|first| change(&first.act)));
            told.retain(|placed| !is_switch(placed));
        }
        told.pop_if(|last| is_switch(last));
    }
    // A change of N moves keys, which is a story of its own. So is a last change of any setting.
    while let [first, _, ..] = told[..]
        && let Some(change) = change(&first.act).filter(|change| change.n.is_none())
    {
        settings.push(change);
        told.remove(0);
    }
    (settings, told)
}

/// Whether *Miss a write* has made this action to turn hints off, or on again.
pub(super) fn is_switch_of_missed_write(recording: &Recording, placed: &Placed) -> bool {
    let has_it = |it: Performed| it.kind() == Experiment::MissWrite && placed.after < it.ends();
    change(&placed.act).is_some() && Performed::latest(recording, placed.after).is_some_and(has_it)
}

/// Whether an action would be another one under a strict quorum without hints.
fn depends_on_hints(recording: &Recording, act: &Act) -> bool {
    let Some(op) = request(act).and_then(|request| recording.trace().op_named(&request.id)) else {
        return change(act).is_some_and(|change| change.quorum.is_some() || change.hinted_handoff.is_some());
    };
    let then = recording.snapshot(op.start_at);
    let replicas = then.owners(&op.key);
    let mut asked = op.sent.iter().map(|id| recording.trace().message(*id).envelope.to);
    !op.hinted.is_empty()
        || asked.any(|node| node != op.via && !replicas.contains(&node))
        || then.config.hinted_handoff && replicas.iter().any(|node| !then.reachable(op.via, *node))
}

/// The actions as untimed steps. `None` if one needs an exact time: it interrupts a request, or concerns a single message.
fn steps(recording: &Recording, told: &[&Placed]) -> Option<Vec<Step>> {
    let ids: Vec<&str> = told.iter().filter_map(|placed| Some(request(&placed.act)?.id.as_str())).collect();
    let mut steps = Vec::new();
    let mut previous: Option<&Placed> = None;
    for placed in told {
        let interrupts =
            previous.is_some() && recording.end_of(Effect::Requests, placed.after) != Some(placed.after);
        if interrupts || matches!(placed.act, Act::ToMessage { .. }) {
            return None;
        }
        let rested = previous.and_then(|previous| recording.end_of_action(previous.after + 1, placed.after));
        let wait = rested.map_or(Span::ZERO, |rested| placed.at.since(recording.trace().time_of(rested)));
        // *Miss a write* waits for its coordinator's timeout, and not because the visitor does.
        let is_of_experiment =
            previous.is_some_and(|previous| ends_experiment_at(recording, previous, placed.at));
        let pause = if wait < SHORTEST_WAIT || is_of_experiment {
            When::PAUSE
        } else {
            rounded_up(wait, Span::from_secs(1))
        };
        steps.push(Step { when: When::AfterPrevious(pause), act: renumbered(&placed.act, &ids), say: None });
        previous = Some(placed);
    }
    Some(steps)
}

/// Whether an action belongs to *Miss a write*, and that ends at this time.
fn ends_experiment_at(recording: &Recording, placed: &Placed, at: Time) -> bool {
    Performed::latest(recording, placed.after)
        .is_some_and(|it| it.kind() == Experiment::MissWrite && recording.trace().time_of(it.ends()) == at)
}

/// An action whose request has the name that it gets in a file with the requests `ids`.
fn renumbered(act: &Act, ids: &[&str]) -> Act {
    let Some(mut request) = request(act).cloned() else { return act.clone() };
    let name = |id: &str| Some(format!("op{}", ids.iter().position(|own| *own == id)? + 1));
    request.id = name(&request.id).unwrap_or(request.id);
    if let Some(context) = request.kind.context_mut()
        && let Carried::Of(earlier) = context
    {
        // Every client begins with the context of `data`, which stands for that of the opening.
        *context = name(earlier).map_or(Carried::Session, Carried::Of);
    }
    Act::Operation(request)
}

pub(super) const fn rounded_up(span: Span, unit: Span) -> Span {
    Span::from_micros(span.as_micros().next_multiple_of(unit.as_micros()))
}

const fn request(act: &Act) -> Option<&Operation> {
    if let Act::Operation(request) = act { Some(request) } else { None }
}

const fn change(act: &Act) -> Option<&ConfigChange> {
    if let Act::Set(change) = act { Some(change) } else { None }
}
