//! What a step of a lesson shows, given the reader's answers. The page and embeds only lay it out.

use super::answers::Answers;
use super::task_button::task_button;
use super::{caveat, mistake};
use crate::deck::Deck;
use crate::run::Run;
use crate::run::verdicts::{Moment, Verdicts};
use ringside_core::{Key, NodeId};
use ringside_scene::Selection;
use ringside_sim::Act;
use ringside_sim::lesson::{Deed, Question, Stop, Task, Way};
use ringside_sim::look::Words;

/// The current step of a lesson.
#[derive(Clone, Debug)]
pub struct LessonStep<'a> {
    /// The index of its stop.
    pub number: usize,
    /// The stop.
    pub stop: &'a Stop,
    /// The stop's name. It may state an outcome, so it is absent once the reader's choice has changed the run.
    pub heading: Option<&'a str>,
    /// The result of the previous step's task, which may not have been shown yet. That of a selection is shown at once, and not again.
    pub previous_result: Option<&'a str>,
    /// What the reader's setting gives up, if it has completed that task but guarantees less than the task's own. This is plain text.
    pub previous_caveat: Option<String>,
    /// In place of the result, the response to an attempt at that task that has not worked. This is plain text, not Markdown.
    pub previous_mistake: Option<String>,
    /// The stop's text. It is true only of the stop's moment, so it is absent once the clock has moved on or a choice is made.
    pub say: Option<&'a str>,
    /// Whether the clock still stands at the stop.
    pub is_here: bool,
    /// The stop's task.
    pub task: Option<TaskState<'a>>,
    /// The lesson's takeaways, at its last step and once they cannot give away an answer.
    pub takeaways: &'a [String],
}

/// A task and the reader's progress on it.
#[derive(Clone, Debug)]
pub struct TaskState<'a> {
    /// How the task is done.
    pub way: &'a Way,
    /// Whether the task is done.
    pub is_done: bool,
    /// "Your turn:" and what to do, or "Done." and the result.
    pub text: [&'a str; 2],
    /// Whether its controls are shown. Sliders stay once it is done, since other values are worth trying.
    pub has_controls: bool,
    /// Its actions, each once, with the labels of their buttons.
    pub actions: Vec<(&'a Act, String)>,
    /// The response to an attempt that has not completed it.
    pub note: Option<String>,
}

impl LessonStep<'_> {
    /// The maximum of a task's slider for virtual nodes.
    pub const MOST_VNODES: u32 = 128;

    /// The response to a choice, from 1.
    pub fn verdict(question: &Question, chosen: u32) -> String {
        verdict(&Words::default(), question, chosen)
    }
}

/// What a reader has done in a lesson so far.
#[derive(Clone, Copy)]
pub(crate) struct Reader<'a, 'b> {
    pub(crate) deck: &'a Deck,
    /// The checkers say whether a task is done.
    pub(crate) verdicts: &'a Verdicts,
    pub(crate) answers: &'b Answers,
}

impl<'a> Reader<'a, '_> {
    /// The step that the clock has reached; `None` before the first stop, or without a lesson.
    pub(crate) fn current_step(self) -> Option<LessonStep<'a>> {
        let run = &self.deck.run;
        let (number, stop) = run.stop()?;
        let stops = &run.lesson()?.stops;
        let is_here = run.stop_here().is_some() || run.tunes_quorums();
        let previous = number.checked_sub(1).filter(|before| self.is_task_done(*before) == Some(true));
        let is_selection = |task: &Task| matches!(task, Task { way: Way::Select(_), done: None, .. });
        let previous_task = previous.and_then(|before| stops[before].task.as_ref());
        let previous_result = previous_task.filter(|task| !is_selection(task)).map(|task| task.then.as_str());
        let is_shown = |text: &&str| is_here && !text.is_empty();
        let has_chosen = self.deck.stage.tuning().is_some_and(|tuning| !tuning.choices().is_empty());
        let concludes = number + 1 == stops.len() && !has_open_question(number, stop, self.answers);
        Some(LessonStep {
            number,
            stop,
            heading: (!has_chosen).then_some(stop.name.as_str()),
            previous_result: previous_result.filter(is_shown),
            previous_caveat: previous.filter(|_| is_here).and_then(|before| caveat::sentence(run, before)),
            previous_mistake: number
                .checked_sub(1)
                .filter(|before| is_here && run.has_acted_on_task(*before))
                .and_then(|before| self.mistake(before, "Press Back to try again.")),
            say: Some(stop.say.as_str()).filter(|say| is_shown(say) && !has_chosen),
            is_here,
            task: stop.task.as_ref().map(|task| self.task_state(number, task)),
            takeaways: if concludes { run.recording().file().takeaways() } else { &[] },
        })
    }

    /// Whether the task of a stop is done; `None` if the stop has no task.
    pub(crate) fn is_task_done(self, number: usize) -> Option<bool> {
        let Task { way, done, .. } = self.deck.run.lesson()?.stops.get(number)?.task.as_ref()?;
        Some(match (way, done) {
            (Way::Select(wanted), None) => self.answers.has_picked(number, wanted),
            _ => self.verdicts.task_done(&self.deck.run, number) == Some(true),
        })
    }

    /// Whether the checkers have seen the present moment, and found the task of a stop not done. They answer later than the clock arrives.
    pub(super) fn is_found_undone(self, number: usize) -> bool {
        let run = &self.deck.run;
        self.verdicts.are_about(Moment::at_rest(run)) && self.verdicts.task_done(run, number) == Some(false)
    }

    /// The response to an attempt that has played out, followed by `advice`; `None` unless the attempt is known to be wrong.
    fn mistake(self, number: usize, advice: &'static str) -> Option<String> {
        let run = &self.deck.run;
        let advice = run.recording().file().look().words.word(advice);
        self.is_found_undone(number).then(|| format!("{} {advice}", mistake::sentence(run, number)))
    }

    /// Whether playback is paused at the lesson's end, or at its last step with no attempt at the task still to play out.
    pub(crate) fn is_at_end(self) -> bool {
        let run = &self.deck.run;
        let Some((number, _)) = run.stop().filter(|_| !self.deck.playback.playing()) else { return false };
        let is_pending = run.has_tried(number) && self.is_task_done(number) == Some(false);
        run.at_end() && !run.looks_back_next()
            || !is_pending && run.lesson().is_some_and(|lesson| lesson.stops.len() == number + 1)
    }

    /// The label of the forward button: "Skip" while playing, `at_end` once the lesson is over, and otherwise "Next".
    pub(crate) fn forward_label(self, at_end: &str) -> &str {
        if self.deck.playback.playing() {
            "Skip"
        } else if self.is_at_end() {
            at_end
        } else {
            "Next"
        }
    }

    fn task_state(self, number: usize, task: &'a Task) -> TaskState<'a> {
        let run = &self.deck.run;
        let is_done = self.is_task_done(number) == Some(true);
        let words = &run.recording().file().look().words;
        let text = if is_done {
            [words.word("Done."), if task.then.is_empty() { &task.ask } else { &task.then }]
        } else {
            [words.word("Your turn:"), &task.ask]
        };
        let mut actions: Vec<(&Act, String)> = Vec::new();
        for Deed { act, .. } in if let Way::Deeds(deeds) = &task.way { &deeds[..] } else { &[] } {
            let label = task_button(run.recording(), act);
            if actions.iter().all(|(_, known)| *known != label) {
                actions.push((act, label));
            }
        }
        TaskState {
            way: &task.way,
            is_done,
            text,
            has_controls: !is_done || matches!(task.way, Way::Vnodes(_)) || run.tunes_quorums(),
            actions,
            note: (!is_done).then(|| self.note(number, task)).flatten(),
        }
    }

    /// The response to an attempt that has not completed a task.
    fn note(self, number: usize, task: &Task) -> Option<String> {
        let run = &self.deck.run;
        let words = &run.recording().file().look().words;
        let picked: Vec<&str> =
            self.answers.picked(number).iter().map(|node| run.recording().setup().name(*node)).collect();
        // Half an attempt is wrong only once the other half would come too late.
        let has_attempt =
            || run.has_tried(number) || run.missed_task().is_some() && run.has_acted_on_task(number);
        match &task.way {
            Way::Select(wanted) if !picked.is_empty() => {
                let selected = words.say("Selected: {nodes}.", &[&picked.join(", ")]);
                let again = words.word("Not quite: select again.");
                Some(if wanted.len() == picked.len() { format!("{selected} {again}") } else { selected })
            }
            Way::Deeds(_) if run.at_end() && has_attempt() => self.mistake(number, "Try again."),
            Way::Vnodes(_)
                if task.done.is_none() && run.recording().setup().vnodes != run.opened().setup.vnodes =>
            {
                self.mistake(number, "Try again.")
            }
            Way::Deeds(_) | Way::Select(_) | Way::Vnodes(_) => (!self.deck.playback.playing()
                && run.has_tried(number))
            .then(|| words.say("Press Next to see the result.", &[])),
        }
    }
}

/// The nodes that the current task asks for, until the reader has selected them.
pub(crate) fn nodes_to_select<'a>(run: &'a Run, answers: &Answers) -> Option<&'a [NodeId]> {
    let (number, stop) = run.stop()?;
    wanted_nodes(stop).filter(|nodes| !answers.has_picked(number, nodes))
}

/// Adds the current key to a selection, and flags what the picture must hide so as not to reveal an answer. `typed` is the key to show
/// before the first request.
pub(crate) fn complete_selection(
    run: &Run,
    mut selection: Selection,
    answers: &Answers,
    typed: &str,
) -> Selection {
    let requests = run.recording().trace().requests();
    let has_begun = requests.first().is_some_and(|op| op.start_at <= run.position());
    let is_left_to_stops = selection.key.is_none() && !has_begun && stops_name_keys(run);
    if selection.key.is_none() && has_begun {
        selection.key = run.key_ahead();
    } else if selection.key.is_none() && !is_left_to_stops {
        let fits = !typed.is_empty() && typed.len() <= Key::MAX_BYTES;
        selection.key = fits.then(|| Key::new(typed));
    }
    selection.quiz = run.stop_here().is_some()
        && run.stop().is_some_and(|(number, stop)| has_open_question(number, stop, answers));
    // Only in a lesson with a task of selecting nodes could the ring give away the answer.
    let lesson = run.lesson().filter(|lesson| lesson.stops.iter().any(|stop| wanted_nodes(stop).is_some()));
    if let Some((number, stop)) = lesson.and_then(|lesson| run.stop().or(Some((0, lesson.stops.first()?)))) {
        let wanted = wanted_nodes(stop);
        selection.picked = wanted.map(|_| answers.picked(number).to_vec()).unwrap_or_default();
        let asks = has_open_question(number, stop, answers)
            || wanted.is_some_and(|nodes| !answers.has_picked(number, nodes));
        // A request for the key has shown its replicas already.
        let mut begun = requests.iter().take_while(|op| op.start_at <= run.position());
        let is_unknown = selection.key.as_ref().is_some_and(|key| begun.all(|op| op.key != *key));
        selection.asked = asks && (is_unknown || is_left_to_stops);
        // The verdict on a get names its cause, which may be the node to select.
        let latest = requests.iter().rfind(|op| op.start_at <= run.position());
        selection.quiz |= asks && run.stop_here().is_some() && latest.is_some_and(|op| !op.kind.is_write());
    }
    selection
}

/// Whether the lesson's stops quote the preloaded keys that they are about. The picture then follows each stop's key.
fn stops_name_keys(run: &Run) -> bool {
    let preloaded = run.recording().file().data();
    let mut stops = run.lesson().into_iter().flat_map(|lesson| &lesson.stops);
    stops.any(|stop| preloaded.iter().any(|(key, _)| stop.quotes(key)))
}

/// Whether the stop has a question that is not answered yet.
fn has_open_question(number: usize, stop: &Stop, answers: &Answers) -> bool {
    stop.question.is_some() && answers.answer(number).is_none()
}

/// The nodes that a stop's task asks the reader to select.
pub(crate) fn wanted_nodes(stop: &Stop) -> Option<&[NodeId]> {
    if let Way::Select(nodes) = &stop.task.as_ref()?.way { Some(nodes) } else { None }
}

/// The response to a choice, from 1, in the author's words.
pub(crate) fn verdict(words: &Words, question: &Question, chosen: u32) -> String {
    if chosen == question.answer {
        return words.say("Right.", &[]);
    }
    words.say("Not quite. The answer is “{answer}”.", &[&question.choices[question.answer as usize - 1]])
}
