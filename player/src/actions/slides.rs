//! Moves between the slides of a lesson. The presenter's two keys also answer its questions and do its tasks.

use super::lesson;
use crate::activity::Activity;
use crate::activity::answers::Answer;
use crate::activity::slides::{Cue, Interlude};
use crate::deck::Deck;
use crate::playback::Motion;

pub(super) fn next(deck: &mut Deck, activity: &mut Activity, motion: Motion) {
    if deck.playback.playing() {
        return lesson::next_stop(deck, activity, motion);
    }
    let Some(cue) = activity.cue(&deck.run) else { return };
    deck.playback.say("");
    activity.set_interlude(None);
    match cue {
        Cue::NextStop => lesson::next_stop(deck, activity, motion),
        Cue::Answer(number, choice) => activity.record(Answer::Shown(number, choice)),
        Cue::Task(number) => {
            lesson::solve_task(deck, activity, number, motion);
            // A jump may end short of the result, which is certain to hold only at the next stop.
            if motion == Motion::Jumps && deck.run.has_tried(number) && !deck.run.tunes_quorums() {
                lesson::next_stop(deck, activity, motion);
            }
            activity.set_interlude(Some(Interlude::Result(number)));
        }
        Cue::Text(interlude) => activity.set_interlude(interlude),
    }
}

/// Goes back to the slide that an interlude or an answer has replaced, or else to the previous task's result or stop.
pub(super) fn previous(deck: &mut Deck, activity: &mut Activity) {
    let Deck { run, playback, .. } = deck;
    let interlude = activity.interlude(run);
    activity.set_interlude(None);
    let Some(answers) = activity.answers_mut() else { return playback.go_to_previous_stop(run) };
    playback.say("");
    match (interlude, run.stop_here()) {
        (Some(Interlude::Result(number)), _) => playback.go_to_stop(run, number),
        (Some(Interlude::Takeaways), Some(_)) => {}
        (None, Some(number)) if answers.answer(number).is_some() => answers.withdraw(number),
        (None, Some(number @ 1..)) if run.has_tried(number - 1) => {
            return activity.set_interlude(Some(Interlude::Result(number - 1)));
        }
        _ => playback.go_to_previous_stop(run),
    }
    if let Some(number) = run.stop_here().filter(|number| !answers.picked(*number).is_empty()) {
        answers.select(number, &[]);
    }
}
