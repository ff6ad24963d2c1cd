//! The controls of the clock whose effect depends on what is shown: a comparison, the guide's tour, or the run itself.

use super::{guide, traffic};
use crate::activity::Activity;
use crate::activity::guide::{running_experiment, tokens_at};
use crate::deck::Deck;
use crate::playback::clock::LONGEST_FRAME_MS;
use crate::playback::outcome::Outcome;
use crate::playback::{Departure, Direction, Motion, Steps};
use crate::run::verdicts::Verdicts;
use crate::scenes::Scenes;
use crate::status::{Status, StatusKind};
use ringside_core::Span;
use ringside_scene::compare::Progress;
use ringside_scene::{Selection, StageView, figure};

/// Plays the comparison, lets the guide go on with its tour, or else starts the clock of the run.
pub(crate) fn play(deck: &mut Deck, activity: &mut Activity) {
    if let Some(compared) = deck.stage.compared_mut() {
        compared.start(&mut deck.run);
        deck.playback.resume();
        return deck.playback.say("Playing.");
    }
    if deck.playback.release_request() || guide::resume_tour(deck, activity) {
        return;
    }
    if deck.run.is_close_up() {
        return play_close_up(deck, activity);
    }
    deck.playback.enter_request(&mut deck.run);
    if activity.has_traffic(deck) {
        return traffic::play(deck);
    }
    // The clock runs through all stops of an experiment, and halts at its end.
    let end = running_experiment(deck).map(|running| running.ends());
    if let Some(end) = end.filter(|end| *end > deck.run.position() && !deck.run.is_scripted()) {
        deck.playback.play_to(&mut deck.run, Outcome::Reached(end), Motion::Plays);
    } else if activity.is_playground(&deck.run)
        && deck.playback.finish_interrupted(&mut deck.run, Motion::Plays)
    {
        return;
    } else if rests_when_settled(deck, activity)
        && let Some(end) = deck.run.last_consequence()
    {
        if end <= deck.run.position() && awaits_manual_repair(deck, activity) {
            return deck.playback.notify("Real clusters repair on a schedule. This one waits for you.");
        }
        return deck.playback.play_until_settled(&deck.run, end);
    }
    deck.playback.play(&mut deck.run);
}

/// Plays a close-up to its end, and from there again from its start.
fn play_close_up(deck: &mut Deck, activity: &Activity) {
    if deck.run.at_end() || activity.step_ahead(deck).is_none() {
        deck.go_to_start_of_close_up();
    }
    deck.playback.enter_request(&mut deck.run);
    let end = Outcome::Reached(deck.run.last_position());
    deck.playback.play_to(&mut deck.run, end, Motion::Plays);
}

/// Whether playback ends with the last consequence of the visitor's actions. Routine work is worth watching only at a manual speed,
/// or in another view than the ring. An untouched file ends where its author ends it, and a workload or a stalled run has no such end.
fn rests_when_settled(deck: &Deck, activity: &Activity) -> bool {
    let Deck { run, playback, stage, .. } = deck;
    activity.keeps_tab(run)
        && stage.view().is_none_or(|view| view == StageView::RING)
        && playback.speed().is_none()
        && (run.is_preloaded() || !run.recording().acts().is_empty())
        && run.is_finished()
        && !run.story().at(u64::MAX).is_workload()
}

/// Whether the playground has a stale copy that only stays because anti-entropy is off.
fn awaits_manual_repair(deck: &Deck, activity: &Activity) -> bool {
    let scenes = Scenes::of(deck, activity);
    deck.run.snapshot().config.anti_entropy.is_none()
        && scenes.offered_repair(&scenes.selection(&Selection::default())).is_some()
}

/// Stops the clock and the guide's tour.
pub(crate) fn pause(deck: &mut Deck, activity: &mut Activity) {
    activity.end_tour(deck);
    deck.playback.pause(&deck.run);
}

/// Jumps to the awaited outcome, and pauses.
pub(crate) fn pause_at_outcome(deck: &mut Deck, activity: &mut Activity) {
    deck.skip_to_outcome();
    pause(deck, activity);
}

/// Shows a warning, and pauses so that it can be read. Traffic goes on instead, and gets its caption back after a few seconds.
pub(crate) fn warn(deck: &mut Deck, activity: &mut Activity, warning: String) {
    const READING: Span = Span::from_secs(5);
    let mut status = Status::new(StatusKind::Warning, warning);
    if deck.playback.playing() && activity.has_traffic(deck) && deck.stage.shows_run() {
        status = status.until(deck.run.time() + READING);
    } else {
        pause_at_outcome(deck, activity);
    }
    deck.playback.set_status(status);
}

/// Lets a frame pass for the clock, for the pause before a loop starts again, or for the guide's tour.
/// Returns whether anything changed.
pub(crate) fn frame(
    deck: &mut Deck,
    activity: &mut Activity,
    verdicts: &Verdicts,
    frame_ms: f64,
    motion: Motion,
) -> bool {
    let frame_ms = frame_ms.clamp(0.0, LONGEST_FRAME_MS);
    deck.playback.glide_for(frame_ms);
    if !deck.playback.playing() {
        // A step's caption appears when its glide ends, and its reading time begins then.
        return deck.gliding().is_none()
            && activity.rest_for(deck, frame_ms)
            && with_glide(deck, activity, motion, guide::resume_tour);
    }
    if deck.playback.status().has_expired(deck.run.time()) {
        deck.playback.say("");
    }
    match deck.playback.rest_for(frame_ms) {
        None => deck.advance(verdicts, frame_ms),
        Some(true) => play(deck, activity),
        Some(false) => return false,
    }
    true
}

/// Takes a step, and lets the picture glide there if it leads forward in the same run.
pub(super) fn with_glide<T>(
    deck: &mut Deck,
    activity: &mut Activity,
    motion: Motion,
    step: impl FnOnce(&mut Deck, &mut Activity) -> T,
) -> T {
    let generation = deck.run.generation();
    let glides = motion == Motion::Plays && deck.stage.shows_run() && !deck.run.is_scripted();
    let from = glides.then(|| departure(deck, activity));
    let result = step(deck, activity);
    if let Some(from) = from.filter(|_| deck.run.generation() == generation) {
        deck.playback.glide_from(&deck.run, from);
    }
    result
}

fn departure(deck: &Deck, activity: &Activity) -> Departure {
    let scenes = Scenes::of(deck, activity);
    let selection = scenes.selection(&Selection::default());
    Departure {
        spot: deck.run.spot(),
        caption: scenes.caption(&selection),
        path: scenes.now(&selection, |scene| scene.path_of_subject()),
        chapters: activity.timeline(deck, deck.run.origin()).chapters,
    }
}

/// Goes to the next scenario step that has a text, or to the end.
pub(crate) fn next_words(deck: &mut Deck, activity: &mut Activity, motion: Motion) {
    if deck.playback.jumping_if_playing(motion) == Motion::Plays && !deck.run.at_end() {
        play(deck, activity);
        deck.playback.await_words();
    } else {
        deck.playback.go_to_next_words(&mut deck.run);
    }
}

/// Takes one step through the story, which begins at position `origin`. In a comparison, a step goes from outcome to outcome.
pub(crate) fn step_story(deck: &mut Deck, activity: &mut Activity, direction: Direction, origin: u64) {
    if let Some((comparison, Progress { stop, elapsed, .. })) = deck.stage.compared_progress(&deck.run) {
        let to = match direction {
            Direction::Forward => (stop + 1).min(comparison.last()),
            Direction::Back if elapsed > 0.0 => stop,
            Direction::Back => stop.saturating_sub(1),
        };
        deck.go_to_progress(Progress::at(to));
    } else if let Some(stop) = activity.tokens_stop(deck) {
        let to = if direction == Direction::Forward { stop + 1 } else { stop.saturating_sub(1) };
        guide::use_tokens(deck, activity, tokens_at(to));
    } else {
        let steps = Steps { origin, ..activity.steps(&deck.run) };
        deck.playback.step_story(&mut deck.run, direction, steps);
    }
}

/// Whether [`step_story`] would show another step.
pub(super) fn has_step(deck: &Deck, activity: &Activity, direction: Direction) -> bool {
    let is_forward = direction == Direction::Forward;
    if let Some((comparison, Progress { stop, elapsed, .. })) = deck.stage.compared_progress(&deck.run) {
        if is_forward { stop < comparison.last() } else { stop > 0 || elapsed > 0.0 }
    } else if let Some(stop) = activity.tokens_stop(deck) {
        if is_forward { tokens_at(stop + 1) != tokens_at(stop) } else { stop > 0 }
    } else {
        deck.playback.has_step(&deck.run, direction, activity.steps(&deck.run))
    }
}

/// Pauses at a place on the timeline, in chapters from position `origin` on.
pub(crate) fn scrub(deck: &mut Deck, activity: &mut Activity, origin: u64, reached: f64) {
    if deck.stage.comparison().is_some() {
        return deck.scrub_comparison(reached);
    }
    if activity.tokens_stop(deck).is_some() {
        return guide::use_tokens(deck, activity, tokens_at((reached.ceil() as usize).saturating_sub(1)));
    }
    let to = deck.run.story().scrubbed(deck.run.recording(), origin, reached);
    match to {
        Some(to) => deck.playback.go_to_waypoint(&mut deck.run, to),
        None => pause(deck, activity),
    }
    // The timeline has no place of its own for the picture on which the last action rests.
    if activity.is_playground(&deck.run)
        && reached >= activity.timeline(deck, origin).count as f64
        && let Some(rest) = activity.step_ahead(deck)
    {
        deck.playback.go_to_waypoint(&mut deck.run, rest);
    }
}

/// Goes to the moment that the scenario's figure shows, or that of one of its views.
pub(crate) fn go_to_figure(deck: &mut Deck, view: Option<StageView>) {
    let tuned_view = deck.stage.tuned_view(&deck.run);
    let recording = deck.run.recording_mut();
    let spot = match view.or(tuned_view) {
        Some(view) if tuned_view.is_some() => figure::moment_to_tune(recording, view),
        Some(view) => figure::moment_for(recording, view, deck.playback.presentation()),
        None => figure::moment(recording),
    };
    deck.run.move_to_spot(spot);
}
