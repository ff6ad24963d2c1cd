//! A lesson as the slides of a lecture: its introduction, each stop, each answer, the result of each task, and the takeaways.
//! Slides add no stops, so they move no `step=`.

use super::Activity;
use super::lesson_step::Reader;
use crate::run::Run;
use ringside_sim::lesson::Question;

/// The texts beside the picture in a lecture. All are Markdown.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Slide<'a> {
    /// The introduction, a stop's text or a task's result. Blank lines separate its paragraphs.
    pub text: &'a str,
    /// The question to the audience.
    pub question: Option<&'a Question>,
    /// Whether the question's answer takes the place of its choices.
    pub has_answer: bool,
    /// The task that [`Seek::NextSlide`](crate::Seek::NextSlide) performs.
    pub task: Option<&'a str>,
    /// The lesson's takeaways, on its last slide.
    pub takeaways: &'a [String],
}

/// A slide that does not follow from the clock and the answers.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Interlude {
    /// The result of the task of the stop with this index. Its picture may be that of the next stop.
    Result(usize),
    Takeaways,
}

/// What leads to the next slide. Each number is the index of a stop.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Cue {
    NextStop,
    /// The right choice at a stop, from 1.
    Answer(usize, u32),
    Task(usize),
    /// The picture stays, with an interlude or else with the text of its stop.
    Text(Option<Interlude>),
}

impl Activity {
    /// The interlude, unless an action has taken the clock elsewhere.
    pub(crate) fn interlude(&self, run: &Run) -> Option<Interlude> {
        let (current, _) = run.stop()?;
        self.interlude.filter(|interlude| match *interlude {
            Interlude::Result(number) => (number..=number + 1).contains(&current),
            Interlude::Takeaways => is_last(run, current),
        })
    }

    pub(crate) const fn set_interlude(&mut self, interlude: Option<Interlude>) {
        self.interlude = interlude;
    }

    /// What follows the slide at which the clock rests; `None` after the last one.
    pub(crate) fn cue(&self, run: &Run) -> Option<Cue> {
        let has_more = !run.at_end() || run.looks_back_next();
        let Some((number, stop)) = run.stop() else { return has_more.then_some(Cue::NextStop) };
        let is_open = run.stop_here().is_some() && self.answers().answer(number).is_none();
        match self.interlude(run) {
            _ if !self.is_lesson() => {}
            Some(Interlude::Takeaways) => return None,
            Some(Interlude::Result(of)) if of < number => return Some(Cue::Text(None)),
            None if let Some(question) = stop.question.as_ref().filter(|_| is_open) => {
                return Some(Cue::Answer(number, question.answer));
            }
            None if stop.task.is_some() => return Some(Cue::Task(number)),
            Some(Interlude::Result(_)) | None => {}
        }
        if !is_last(run, number) {
            return has_more.then_some(Cue::NextStop);
        }
        let has_takeaways = self.is_lesson() && !run.recording().file().takeaways().is_empty();
        has_takeaways.then_some(Cue::Text(Some(Interlude::Takeaways)))
    }
}

impl<'a> Reader<'a, '_> {
    /// The slide at which the clock rests; `None` where the lesson has no text.
    pub(crate) fn slide(self, activity: &Activity) -> Option<Slide<'a>> {
        let run = &self.deck.run;
        let lesson = run.lesson().filter(|_| !self.deck.playback.playing())?;
        let mut slide = Slide::default();
        match (activity.interlude(run), self.current_step()) {
            (Some(Interlude::Takeaways), _) => slide.takeaways = run.recording().file().takeaways(),
            (Some(Interlude::Result(number)), _) if !self.is_found_undone(number) => {
                slide.text = &lesson.stops[number].task.as_ref()?.then;
            }
            (None, None) if run.position() == 0 => slide.text = &run.recording().scenario().about,
            (None, Some(step)) if step.is_here => {
                slide.question = step.stop.question.as_ref().filter(|_| activity.is_lesson());
                slide.has_answer = self.answers.answer(step.number).is_some();
                // The answer needs the room of the stop's text.
                slide.text = step.say.filter(|_| !slide.has_answer).unwrap_or_default();
                let is_due = activity.cue(run) == Some(Cue::Task(step.number));
                slide.task = step.stop.task.as_ref().filter(|_| is_due).map(|task| task.ask.as_str());
            }
            _ => {}
        }
        let has_prompt = slide.question.is_some() || slide.task.is_some();
        (has_prompt || !slide.text.is_empty() || !slide.takeaways.is_empty()).then_some(slide)
    }
}

fn is_last(run: &Run, number: usize) -> bool {
    run.lesson().is_some_and(|lesson| lesson.stops.len() == number + 1)
}
