//! A visitor's traffic: a workload that plays in real time while the visitor acts.
//!
//! Under traffic an action happens at the moment on screen, and playback goes on. The few actions that need a quiet cluster stop the
//! traffic first.

use super::turn::{Turn, add_to_story};
use super::{Action, response};
use crate::activity::Activity;
use crate::deck::Deck;
use crate::playback::Motion;
use crate::playback::outcome::{Extent, Outcome};
use crate::refusal::Refusal;
use crate::run::Run;
use crate::status::{Status, StatusKind};
use ringside_core::Span;
use ringside_scene::{Experiment, StageView};
use ringside_sim::{Act, Ratio, Workload};

/// The traffic of one press. Requests of one key follow each other closely enough to race, so R = W = 1 soon gives a stale get.
pub(crate) const USUAL: Workload = Workload {
    clients: 3,
    rate: 150,
    keys: 10,
    zipf: None,
    reads: Ratio { numerator: 1, denominator: 2 },
    lasts: Span::from_secs(30),
};

const STOPPED_FIRST: &str = "First, the traffic was stopped.";

/// Starts a workload. It plays under reduced motion too, since a jump to its end would leave no moment to act in.
pub(super) fn start(deck: &mut Deck, activity: &mut Activity, workload: Workload) -> Result<(), Refusal> {
    add_to_story(deck, activity, &Turn::Next, Motion::Plays, |deck, _| {
        deck.change_run(Run::drop_opening_ahead);
        deck.act(Act::Workload(workload))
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
