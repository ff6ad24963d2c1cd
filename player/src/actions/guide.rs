//! Takes the steps that the playground's [guide](crate::activity::guide) asks for.

use super::clock;
use crate::activity::guide::{Course, Step};
use crate::activity::{Activity, Mode};
use crate::deck::Deck;
use crate::playback::outcome::{Outcome, settled};
use crate::playback::{Direction, Motion, To};
use crate::run::Run;
use crate::scenes::Scenes;
use ringside_core::Time;
use ringside_scene::{Opening, Selection, Waypoint};
use ringside_sim::{Act, Recording, plural};

/// The sentence that is shown before an action that has ended `Experiment::Balance`, and so has restored the earlier ring.
pub(super) const TOKENS_ARE_BACK: &str = "First, the nodes got their earlier tokens back.";

/// Goes to the moment before the scenario's last put. Unless the clock jumps, a tour then leads through that put and a get.
pub(crate) fn begin_opening(deck: &mut Deck, activity: &mut Activity, motion: Motion) {
    deck.run.run_to_end();
    let Some(opening) = Opening::of(deck.run.recording()) else {
        return deck.play_last_step(activity.extent(&deck.run), motion);
    };
    // The opening takes the place of the file's lesson.
    if activity.is_lesson() {
        activity.begin(Mode::free());
    }
    deck.playback.go_to_waypoint(&mut deck.run, opening.put()[0]);
    activity.follow(deck, Course::Put(Box::new(opening)));
    if motion == Motion::Plays {
        rest(deck, activity);
    }
}

/// Ends the opening where its current request has played out, so that the next request does not overlap that one.
pub(super) fn end_opening(deck: &mut Deck, activity: &mut Activity) {
    activity.end_tour(deck);
    if activity.is_opening(deck) {
        activity.end_course(deck);
        let recording = deck.run.recording();
        let end = recording.trace().ops().last().and_then(|op| settled(recording, op));
        let to = end.unwrap_or(0).max(deck.run.position());
        deck.playback.go_to(&mut deck.run, to);
    }
}

/// Goes to the next step of the opening, to the next stop of an experiment, or else one step through the story from `origin` on.
pub(crate) fn next(deck: &mut Deck, activity: &mut Activity, origin: u64, motion: Motion) {
    activity.end_tour(deck);
    if let Some(step) = activity.next_step(deck) {
        return take_step(deck, activity, step);
    }
    match activity.stops_of_next(deck).into_iter().find(|stop| *stop > deck.run.position()) {
        Some(stop) => {
            deck.playback.enter_request(&mut deck.run);
            play_to_stop(deck, stop, deck.playback.jumping_if_playing(motion));
        }
        None if let Some(noticed) = next_detection(deck, activity) => {
            let motion = deck.playback.jumping_if_playing(motion);
            deck.playback.say("");
            deck.playback.play_to(&mut deck.run, Outcome::Noticed(noticed), motion);
        }
        None => clock::step_story(deck, activity, Direction::Forward, origin),
    }
}

/// The position at which nodes next notice a fault or its end, unless another step of the story comes first.
fn next_detection(deck: &mut Deck, activity: &Activity) -> Option<u64> {
    let Deck { run, stage, .. } = deck;
    if stage.comparison().is_some() || !run.has_unnoticed_change() {
        return None;
    }
    let last = run.last_consequence().unwrap_or_else(|| run.recording().len());
    let Some(step) = activity.step_ahead(deck) else { return Some(last) };
    let run = &deck.run;
    let story = run.story();
    let [next, after, ..] = story.around(run.position()).1 else { return None };
    (next.position() == step.spot().position && next.awaits_suspicion(run.recording().trace()))
        .then_some(after.position())
}

/// Plays to the stop of an experiment at this position.
pub(super) fn play_to_stop(deck: &mut Deck, position: u64, motion: Motion) {
    deck.playback.say("");
    deck.playback.play_to(&mut deck.run, Outcome::Reached(position), motion);
}

/// Takes the guide's next step, and lets its tour go on from there. Returns whether the guide had a further step.
pub(super) fn resume_tour(deck: &mut Deck, activity: &mut Activity) -> bool {
    let Some(step) = activity.next_step(deck) else { return false };
    take_step(deck, activity, step);
    rest(deck, activity);
    true
}

/// Carries out a step that the guide has asked for.
fn take_step(deck: &mut Deck, activity: &mut Activity, step: Step) {
    match step {
        Step::GoTo(waypoint) => deck.playback.go_to_waypoint(&mut deck.run, waypoint),
        Step::SendGet(at, get) => send_get(deck, activity, at, get),
        Step::UseTokens(vnodes) => use_tokens(deck, activity, vnodes),
    }
}

/// Sends the opening's get, and goes to its first step.
fn send_get(deck: &mut Deck, activity: &mut Activity, at: Time, get: Act) {
    deck.playback.head_for(&mut deck.run, To::Time(at));
    deck.act_or_say(get);
    deck.run.mark_last_picked();
    let recording = deck.run.recording();
    let Some(steps) = recording.trace().ops().last().map(|get| Waypoint::of_path(recording, get)) else {
        return;
    };
    let first = steps.first().copied();
    activity.follow(deck, Course::Get(steps));
    if let Some(first) = first {
        deck.playback.go_to_waypoint(&mut deck.run, first);
    }
}

/// In the experiment on balance, replaces the run by one with this many tokens per node.
pub(crate) fn use_tokens(deck: &mut Deck, activity: &mut Activity, vnodes: u32) {
    let recording = Recording::open(deck.run.recording().file().with_vnodes(vnodes), Vec::new());
    deck.change_run(|run| run.replace(plural::count(vnodes, "virtual node"), recording));
    deck.playback.head_for(&mut deck.run, To::End);
    activity.follow(deck, Course::of_tokens(vnodes));
}

/// Returns to the visitor's own run, if the experiment on balance stands in for it. Returns whether it did.
pub(super) fn leave_balance(deck: &mut Deck, activity: &Activity) -> bool {
    activity.tokens_stop(deck).is_some() && deck.change_run(Run::undo).is_some()
}

/// Lets the tour rest at the current step until its caption can have been read.
fn rest(deck: &Deck, activity: &mut Activity) {
    let caption = Scenes::of(deck, activity).caption(&Selection::default()).whole();
    activity.begin_rest(deck, &caption);
}
