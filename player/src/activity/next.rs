//! What *Next* does in a lesson on the page. A question or a task is an offer, so *Next* alone leads through the whole lesson.

use super::Activity;
use super::lesson_step::Reader;
use super::slides::{Cue, Interlude};
use ringside_sim::lesson::{Task, Way};

impl Reader<'_, '_> {
    /// What follows the present moment; `None` once the lesson is over. Unlike a lecture, the page has room for a task's result
    /// beside the next stop, and its reader may have done the task already.
    pub(crate) fn next(self, activity: &Activity) -> Option<Cue> {
        let run = &self.deck.run;
        let Some((number, stop)) = run.stop().filter(|_| !self.deck.playback.playing()) else {
            return (self.deck.playback.playing() || !run.at_end() || run.looks_back_next())
                .then_some(Cue::NextStop);
        };
        let is_open = run.stop_here().is_some() && self.answers.answer(number).is_none();
        if let Some(question) = stop.question.as_ref().filter(|_| is_open) {
            return Some(Cue::Answer(number, question.answer));
        }
        if stop.task.as_ref().is_some_and(|task| !self.has_attempted(number, task)) {
            return Some(Cue::Task(number));
        }
        if !self.is_at_end() {
            return Some(Cue::NextStop);
        }
        let has_takeaways = self.current_step().is_some_and(|step| !step.takeaways.is_empty());
        (has_takeaways && activity.interlude(run).is_none()).then_some(Cue::Text(Some(Interlude::Takeaways)))
    }

    /// Whether a task needs no help. Actions count even if they turn out wrong, since only the way to the next stop shows that.
    fn has_attempted(self, number: usize, task: &Task) -> bool {
        let run = &self.deck.run;
        match &task.way {
            Way::Deeds(_) => run.has_tried(number),
            Way::Select(nodes) => self.answers.has_picked(number, nodes),
            Way::Vnodes(vnodes) => {
                run.recording().setup().vnodes == *vnodes || self.is_task_done(number) == Some(true)
            }
        }
    }
}
