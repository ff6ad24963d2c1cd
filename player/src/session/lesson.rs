//! A lesson on the page: its *Next*, and the figure on which it ends.

use super::Session;
use crate::actions::seek::{self, Seek};
use crate::actions::{Action, choices, lesson};
use crate::activity::answers::Answer;
use crate::activity::slides::Cue;
use crate::refusal::Refusal;
use crate::stage::tuning::LastStop;

impl Session {
    /// The figure of a lesson's last stop, as an embed opens it; `None` unless the stage shows that stop with something to try.
    pub fn figure_of_last_stop(&self) -> Option<Self> {
        self.deck.stage.last_stop()?;
        let file = self.opened_file();
        let stop = LastStop::of(file).ok()?;
        let mut figure = Self::open_scripted(file.clone(), Vec::new()).named(self.name().map(str::to_owned));
        let Self { deck, activity, motion, .. } = &mut figure;
        deck.run.run_to_end();
        seek::seek(deck, activity, Seek::FigureAt(stop.spot().at), *motion);
        deck.stage.set_view(stop.view());
        choices::begin(deck, activity, file.lesson_tune()).ok()?;
        Some(figure)
    }

    pub(super) fn next_in_lesson(&mut self) -> Result<(), Refusal> {
        if !self.activity.is_lesson() {
            return Err(Refusal::new("This scenario has no lesson."));
        }
        match self.reader(self.answers()).next(&self.activity) {
            Some(Cue::Answer(number, choice)) => {
                self.deck.playback.say("");
                self.activity.record(Answer::Shown(number, choice));
            }
            Some(Cue::Task(number)) => self.route(Action::SolveTask(number).into())?,
            Some(Cue::NextStop) if self.playing() => self.route(Seek::NextStop.into())?,
            Some(Cue::NextStop) => {
                self.history.end_move();
                self.deck.playback.end_transition();
                lesson::make_transition(&mut self.deck, &mut self.activity, self.motion);
            }
            Some(Cue::Text(interlude)) => self.activity.set_interlude(interlude),
            None => {}
        }
        Ok(())
    }
}
