//! The intents that move the clock. Undo does not count them, even where the opening, an experiment or a lesson acts on the way.

use super::{challenge, clock, guide, lesson, slides};
use crate::activity::Activity;
use crate::deck::Deck;
use crate::playback::units::Unit;
use crate::playback::{Direction, Motion, To};
use crate::stage::Still;
use ringside_core::{Span, Time};
use ringside_scene::{StageView, Waypoint};

/// A move of the clock.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Seek {
    /// Starts the clock.
    Play,
    /// Stops the clock where it stands.
    Pause,
    /// The playground's *Next*: to the next step of the opening, to the next stop of an experiment, or else one step through the story.
    Next,
    /// One step forward: by a unit, or else through the story.
    Forward(Option<Unit>),
    /// One step back: by a unit, or else through the story.
    Back(Option<Unit>),
    /// This many steps forward, as a program asks for them.
    Steps(u32, Unit),
    /// Runs for this long, or else until the cluster is quiet.
    RunFor(Option<Span>),
    /// To the beginning of the timeline.
    Start,
    /// To the end of the run.
    End,
    /// As [`Seek::End`], but a long run is simulated frame by frame.
    TowardsEnd,
    /// To where this many events have happened.
    Position(u64),
    /// As [`Seek::Position`], and narrates that event instead of the story.
    Event(u64),
    /// To a moment.
    Time(Time),
    /// To a step of the story.
    Waypoint(Waypoint),
    /// To the picture with this [phase](crate::Bookmark::phase) where the clock stands, if there is one.
    Phase(u32),
    /// To a place on the timeline: see [`Timeline::reached`](ringside_scene::Timeline::reached).
    Timeline(f64),
    /// To the stop of a lesson with this index.
    Stop(usize),
    /// To the next stop of a lesson or, without one, to the next step that has a text.
    NextStop,
    /// The reverse of [`Seek::NextStop`].
    PreviousStop,
    /// To the scenario's last step.
    LastStep,
    /// Plays all steps of the scenario, and pauses at the violation that it expects, or else at the outcome of the last step.
    AllSteps,
    /// To an embed's first picture: the moment that the figure of this view shows, or where a challenge fails.
    Figure(Option<StageView>),
    /// To an embed's first picture, at the moment that its author has chosen.
    FigureAt(Time),
    /// To the next [`Slide`](crate::Slide) of a lesson. Without a lesson, as [`Seek::NextStop`].
    NextSlide,
    /// The reverse of [`Seek::NextSlide`].
    PreviousSlide,
}

impl Seek {
    /// Whether the seek returns the stage to the run. A comparison stays, and so does any picture at a pause.
    pub(crate) fn returns_to_run(self, deck: &Deck) -> bool {
        self != Self::Pause && deck.stage.comparison().is_none()
    }
}

/// Whether a seek would do anything. Only steps through the story are examined; any other seek counts as possible.
#[expect(clippy::wildcard_enum_match_arm, reason = "the other seeks say why they do nothing")]
pub(crate) fn has_effect(deck: &Deck, activity: &Activity, seek: Seek) -> bool {
    // A seek also stops the clock, and ends a picture that stands in for the run.
    if deck.playback.playing() || deck.stage.stands_in_for_run() {
        return true;
    }
    match seek {
        Seek::Back(None) => clock::has_step(deck, activity, Direction::Back),
        Seek::Forward(None) => clock::has_step(deck, activity, Direction::Forward),
        _ => true,
    }
}

pub(crate) fn seek(deck: &mut Deck, activity: &mut Activity, seek: Seek, motion: Motion) {
    if seek == Seek::Play && deck.run.is_scripted() {
        // An embed has no tabs, so Play is the only way to drop a picked view and follow the story again.
        deck.stage.set_view(None);
    }
    if seek == Seek::Play && deck.stage.still() == Some(Still::Point) {
        deck.playback.go_to(&mut deck.run, 0);
    }
    // From the worst case, Back only returns to the run. Moving the clock too would go to before the setting that was shown.
    let only_returns = seek == Seek::Back(None) && deck.stage.shows_worst_case();
    if seek.returns_to_run(deck) {
        deck.stage.return_to_run();
    }
    // Play takes a step too, if it resumes the opening.
    if matches!(seek, Seek::Next | Seek::Forward(_) | Seek::Play) {
        clock::with_glide(deck, activity, motion, |deck, activity| move_clock(deck, activity, seek, motion));
    } else if !only_returns {
        move_clock(deck, activity, seek, motion);
    }
}

pub(crate) fn move_clock(deck: &mut Deck, activity: &mut Activity, seek: Seek, motion: Motion) {
    let origin = deck.run.origin();
    if !matches!(seek, Seek::NextSlide | Seek::PreviousSlide | Seek::Pause) {
        activity.set_interlude(None);
    }
    match seek {
        Seek::Play => clock::play(deck, activity),
        Seek::Pause => clock::pause(deck, activity),
        Seek::Next => guide::next(deck, activity, origin, motion),
        Seek::Forward(None) => clock::step_story(deck, activity, Direction::Forward, origin),
        Seek::Back(None) => clock::step_story(deck, activity, Direction::Back, origin),
        Seek::Forward(Some(unit)) => {
            deck.skip_to_outcome();
            deck.playback.step_forward(&mut deck.run, unit);
        }
        Seek::Back(Some(unit)) => {
            deck.skip_to_outcome();
            deck.playback.step_back(&mut deck.run, unit);
        }
        Seek::Steps(count, unit) => {
            clock::pause(deck, activity);
            deck.playback.step_by(&mut deck.run, count, unit);
        }
        Seek::RunFor(span) => deck.playback.run_for(&mut deck.run, span),
        Seek::Start if origin == 0 => deck.playback.go_to_start(&mut deck.run),
        Seek::Start => deck.playback.go_to(&mut deck.run, origin),
        Seek::End => {
            deck.run.run_to_end();
            deck.playback.head_for(&mut deck.run, To::End);
        }
        Seek::TowardsEnd => deck.playback.head_for(&mut deck.run, To::End),
        Seek::Position(position) => deck.playback.head_for(&mut deck.run, To::Event(position)),
        Seek::Event(position) => deck.playback.step_to(&mut deck.run, position),
        Seek::Time(time) => deck.playback.head_for(&mut deck.run, To::Time(time)),
        Seek::Waypoint(step) => deck.playback.go_to_waypoint(&mut deck.run, step),
        Seek::Phase(phase) => deck.go_to_phase(phase),
        Seek::Timeline(reached) => clock::scrub(deck, activity, origin, reached),
        Seek::Stop(number) => deck.playback.go_to_stop(&mut deck.run, number),
        Seek::NextStop if deck.run.lesson().is_some() => lesson::next_stop(deck, activity, motion),
        Seek::NextSlide if deck.run.lesson().is_some() => slides::next(deck, activity, motion),
        Seek::NextStop | Seek::NextSlide => clock::next_words(deck, activity, motion),
        Seek::PreviousSlide if deck.run.lesson().is_some() => slides::previous(deck, activity),
        Seek::PreviousStop | Seek::PreviousSlide => deck.playback.go_to_previous_words(&mut deck.run),
        Seek::LastStep => {
            deck.run.run_to_end();
            let last_step = deck.run.last_step().unwrap_or(0);
            deck.playback.go_to(&mut deck.run, last_step);
        }
        Seek::AllSteps => deck.playback.play_steps(&mut deck.run, motion),
        Seek::Figure(view) => {
            match activity.challenge() {
                Some(challenge) => challenge::show_attempt(deck, challenge),
                None => clock::go_to_figure(deck, view),
            }
            deck.stage.hold_still(Still::Point);
        }
        Seek::FigureAt(time) => {
            deck.playback.head_for(&mut deck.run, To::Time(time));
            deck.stage.hold_still(Still::Chosen);
        }
    }
}
