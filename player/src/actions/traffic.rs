//! A visitor's traffic: a workload that plays in real time while the visitor acts.
//!
//! Under traffic an action happens at the moment on screen, and playback goes on. The few actions that need a quiet cluster stop the
//! traffic first. In the playground, a new rate or a join keeps the traffic going, by a workload that continues the running one.

use super::turn::{Turn, add_to_story};
use super::{Action, response};
use crate::activity::Activity;
use crate::deck::Deck;
use crate::playback::Motion;
use crate::playback::outcome::{Extent, Outcome};
use crate::refusal::Refusal;
use crate::run::Run;
use crate::status::{Status, StatusKind};
use ringside_core::{Span, Time};
use ringside_scene::{Experiment, StageView};
use ringside_sim::{Act, Capacity, Ratio, Workload, WorkloadRole};
use std::ops::RangeInclusive;

/// The traffic of one press. It has enough keys for each join to take some load. The requests of its hot keys follow each other
/// closely enough to race, so R = W = 1 soon gives a stale get.
pub(crate) const USUAL: Workload = Workload {
    clients: 3,
    rate: 150,
    keys: 500,
    zipf: Some(1_000),
    reads: Ratio { numerator: 1, denominator: 2 },
    lasts: Span::from_secs(30),
    role: WorkloadRole::Plain,
};

/// The requests a second that a visitor can choose.
pub(crate) const RATES: RangeInclusive<u32> = 50..=500;
/// The capacity of the playground's nodes under traffic. Five of them keep up with the usual rate, and not with the highest.
const CAPACITY: u32 = 200;
/// How long the traffic goes on after a new rate or a join, and the length beyond which neither extends it.
const TIME_TO_WATCH: Span = Span::from_secs(15);
const LONGEST: Span = Span::from_secs(60);

const STOPPED_FIRST: &str = "First, the traffic was stopped.";

/// Starts a workload. It plays under reduced motion too, since a jump to its end would leave no moment to act in.
pub(super) fn start(deck: &mut Deck, activity: &mut Activity, workload: Workload) -> Result<(), Refusal> {
    add_to_story(deck, activity, &Turn::Next, Motion::Plays, |deck, activity| {
        deck.change_run(Run::drop_opening_ahead);
        deck.act(Act::Workload(Workload { role: first_role(&deck.run, activity), ..workload }))
    })?;
    let has_timeline = |view| [StageView::RING, StageView::DATACENTERS, StageView::CHARTS].contains(&view);
    if deck.stage.shows_guarantees() || !deck.stage.view().is_none_or(has_timeline) {
        deck.stage.pick_tab(None);
    }
    play(deck);
    if activity.sender().level.is_some() {
        deck.playback.notify("Traffic uses R and W. Level is for single requests.");
    }
    Ok(())
}

/// Only the playground's own scenario gets a capacity, unless the visitor has set one, or a timeout that is too short for it.
fn first_role(run: &Run, activity: &Activity) -> WorkloadRole {
    let (now, capacity) = (run.snapshot(), Capacity::of(CAPACITY));
    let is_limited = activity.is_playground(run)
        && run.is_preloaded()
        && now.capacity == Capacity::Unlimited
        && capacity.check(now.config.timeout).is_ok();
    if is_limited { WorkloadRole::Limited(capacity) } else { WorkloadRole::Plain }
}

/// The playground's traffic while it sends requests.
pub(crate) struct Running {
    pub(crate) workload: Workload,
    began: Time,
    ends: Time,
}

impl Running {
    /// The traffic where the next action would happen. `None` if another workload runs beside it, which a continuation would stop.
    pub(crate) fn of(deck: &Deck, activity: &Activity) -> Option<Self> {
        let now = deck.own_snapshot();
        let recording = deck.run.recording();
        let period = recording.load_period(now.position)?;
        let mut earlier = recording.own_acts().iter().rev().filter(|placed| placed.after < now.position);
        let (at, workload) = earlier.find_map(|placed| {
            if let Act::Workload(workload) = placed.act { Some((placed.at, workload)) } else { None }
        })?;
        let running =
            Self { workload, began: recording.trace().time_of(period.begins), ends: at + workload.lasts };
        let is_visitors = recording.own_acts().iter().any(|placed| placed.after + 1 == period.begins);
        (activity.is_playground(&deck.run) && is_visitors && now.loads == 1 && now.at < running.ends)
            .then_some(running)
    }

    /// When the traffic ends if the visitor changes it at the time `now`.
    fn later_end(&self, now: Time) -> Time {
        (now + TIME_TO_WATCH).min(self.began + LONGEST).max(self.ends)
    }

    /// The workload that continues it at the time `now`.
    fn continued(&self, now: Time, rate: u32, role: WorkloadRole) -> Act {
        Act::Workload(Workload { rate, lasts: self.later_end(now).since(now), role, ..self.workload })
    }
}

/// Lets the running traffic go on at another rate.
pub(super) fn set_rate(
    deck: &mut Deck,
    activity: &mut Activity,
    rate: u32,
    motion: Motion,
) -> Result<(), Refusal> {
    let running = Running::of(deck, activity).ok_or_else(|| Refusal::new("The traffic has ended."))?;
    if rate == running.workload.rate {
        return Ok(());
    }
    add_to_story(deck, activity, &Turn::Next, motion, |deck, _| {
        let (_, now) = deck.run.place_of_action();
        deck.act(running.continued(now, rate, WorkloadRole::NewRate))
    })
}

/// The action that keeps the traffic going after a join; `None` if it lasts long enough anyway.
pub(super) fn extension(deck: &Deck, activity: &Activity) -> Option<Act> {
    let (_, now) = deck.run.place_of_action();
    let running = Running::of(deck, activity).filter(|it| it.later_end(now) > it.ends)?;
    Some(running.continued(now, running.workload.rate, WorkloadRole::Extension))
}

/// Plays until the traffic's last request has ended.
pub(super) fn play(deck: &mut Deck) {
    if let Some(from) = deck.run.traffic_at(deck.run.position()) {
        deck.playback.say("");
        deck.playback.play_to(&mut deck.run, Outcome::Served { from }, Motion::Plays);
    }
}

/// Plays on after an action. The pace slows down by itself for a visitor's own request; reduced motion skips to its answer.
pub(super) fn play_after_action(deck: &mut Deck, motion: Motion) {
    let acted = deck.run.take_acted();
    let request = acted.filter(|position| motion == Motion::Jumps && deck.run.is_request_at(*position));
    if let Some(position) = request {
        deck.playback.follow_action(&mut deck.run, position, Extent::Answer, motion);
    }
    play(deck);
}

/// Whether an action cannot happen under traffic: it repeats the run on another ring, or is an experiment with requests of its own.
/// After a rewind, another ring repeats the later actions too, which a stop would replace.
pub(super) fn needs_quiet(action: &Action, run: &Run) -> bool {
    let is_rewound = run.recording().acts().last().is_some_and(|last| last.after >= run.position());
    matches!(action, Action::Ring(_) if !is_rewound)
        || matches!(action, Action::MissWrite(_))
        || matches!(action, Action::Experiment(experiment, ..) if *experiment != Experiment::AddNode)
}

/// Stops the traffic, and goes to where its last request has ended.
pub(super) fn stop(deck: &mut Deck, activity: &mut Activity) -> Result<(), Refusal> {
    response::adopt_right_side(deck, activity)?;
    let Some(from) = deck.run.traffic_at(deck.run.position()) else { return Ok(()) };
    if deck.run.snapshot().loads > 0 {
        deck.act(Act::StopWorkloads)?;
    }
    deck.playback.play_to(&mut deck.run, Outcome::Served { from }, Motion::Jumps);
    Ok(())
}

/// Lets the caption of the action that has followed a [`stop`] at the position `stopped` say so.
pub(super) fn tell_of_stop(deck: &mut Deck, activity: &mut Activity, stopped: u64) {
    if deck.playback.status().kind() == StatusKind::Repeated {
        deck.playback.prepend_status(Status::new(StatusKind::Repeated, STOPPED_FIRST));
    } else {
        activity.set_prelude(deck, stopped.min(deck.run.position())..=u64::MAX, STOPPED_FIRST);
    }
}
