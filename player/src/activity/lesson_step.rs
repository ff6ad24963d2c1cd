//! What a step of a lesson shows, given the reader's answers. The page and embeds only lay it out.

use crate::{Answer, Answers, Refusal, Session};
use ringside_core::{Key, NodeId, Span};
use ringside_scene::{Selection, markdown, text};
use ringside_sim::lesson::{Deed, Question, Stop, Task, Way};
use ringside_sim::look::Words;
use ringside_sim::vocabulary::SETTINGS;
use ringside_sim::{Act, Operation, Recording};

/// The current step of a lesson.
#[derive(Clone, Debug)]
#[non_exhaustive]
pub struct LessonStep<'a> {
    /// The index of its stop.
    pub number: usize,
    /// The stop.
    pub stop: &'a Stop,
    /// The result of the previous step's task, which may not have been shown yet.
    pub previous_result: Option<&'a str>,
    /// The stop's text. Like the result, it is true only of the stop's moment, and absent once the clock has moved on or a choice is made.
    pub say: Option<&'a str>,
    /// Whether the clock still stands at the stop.
    pub is_here: bool,
    /// Its task.
    pub task: Option<TaskState<'a>>,
    /// The lesson's takeaways, at its last step and once they cannot give away an answer.
    pub takeaways: &'a [String],
}

/// A task and the reader's progress on it.
#[derive(Clone, Debug)]
#[non_exhaustive]
pub struct TaskState<'a> {
    /// How it is done.
    pub way: &'a Way,
    /// Whether it is done.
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

impl Session {
    /// The step that the clock has reached; `None` before the first stop, or without a lesson.
    pub fn current_step(&self, answers: &Answers) -> Option<LessonStep<'_>> {
        let ((number, stop), stops) = (self.stop()?, &self.lesson()?.stops);
        let is_here = self.stop_here().is_some() || self.tunes_quorums();
        let previous =
            number.checked_sub(1).filter(|before| self.is_task_done(*before, answers) == Some(true));
        let previous_result = previous.and_then(|before| Some(stops[before].task.as_ref()?.then.as_str()));
        let is_shown = |text: &&str| is_here && !text.is_empty();
        let has_chosen = self.tuning().is_some_and(|tuning| !tuning.choices().is_empty());
        let concludes = number + 1 == stops.len() && !is_open(number, stop, answers);
        Some(LessonStep {
            number,
            stop,
            previous_result: previous_result.filter(is_shown),
            say: Some(stop.say.as_str()).filter(|say| is_shown(say) && !has_chosen),
            is_here,
            task: stop.task.as_ref().map(|task| self.task_state(number, task, answers)),
            takeaways: if concludes { self.recording().file().takeaways() } else { &[] },
        })
    }

    /// Whether the task of a stop is done; `None` if it has no task.
    pub fn is_task_done(&self, number: usize, answers: &Answers) -> Option<bool> {
        let Task { way, done, .. } = self.lesson()?.stops.get(number)?.task.as_ref()?;
        Some(match (way, done) {
            (Way::Select(wanted), None) => answers.has_picked(number, wanted),
            _ => self.task_done(number) == Some(true),
        })
    }

    /// Whether playback is paused at the lesson's end, or at its last step with no attempt at the task still to play out.
    pub fn is_lesson_over(&self, answers: &Answers) -> bool {
        let Some((number, _)) = self.stop().filter(|_| !self.playing()) else { return false };
        let pending = self.has_tried(number) && self.is_task_done(number, answers) == Some(false);
        self.at_end() && !self.looks_back_next()
            || !pending && self.lesson().is_some_and(|lesson| lesson.stops.len() == number + 1)
    }

    /// [`LessonStep::verdict`] in the author's words.
    pub fn verdict_on(&self, question: &Question, chosen: u32) -> String {
        verdict(&self.recording().file().look().words, question, chosen)
    }

    /// The label of the forward button: "Skip" while playing, `at_end` once the lesson is over, and otherwise "Next".
    pub fn forward_label<'a>(&self, answers: &Answers, at_end: &'a str) -> &'a str {
        match self.playing() {
            true => "Skip",
            false if self.is_lesson_over(answers) => at_end,
            false => "Next",
        }
    }

    /// One of [`TaskState::actions`], as it can be performed in this run.
    pub(crate) fn for_task(&self, act: Act) -> Act {
        Deed { plus: Span::ZERO, act }.act(self.recording())
    }

    /// The nodes that the current task asks for, until the reader has selected them.
    pub fn nodes_to_select(&self, answers: &Answers) -> Option<&[NodeId]> {
        let (number, stop) = self.stop()?;
        wanted_nodes(stop).filter(|nodes| !answers.has_picked(number, nodes))
    }

    /// Answers the question of the current stop with a choice, from 1.
    pub(crate) fn choose_answer(&mut self, choice: u32) -> Result<(), Refusal> {
        let asked = self.stop().and_then(|(number, stop)| Some((number, stop.question.as_ref()?)));
        let (number, question) = asked.ok_or_else(|| Refusal::new("This step has no question."))?;
        self.say(markdown::plain(&self.verdict_on(question, choice)));
        self.record(Answer::Choice(number, choice));
        Ok(())
    }

    /// Counts a node as an answer, if the current task asks for nodes.
    pub(crate) fn pick_node(&mut self, node: NodeId) {
        if let Some(((number, _), wanted)) = self.stop().zip(self.nodes_to_select(self.answers())) {
            self.record(Answer::Pick(number, node, wanted.len()));
        }
    }

    /// Does the task of a stop for the reader, also one of selecting nodes.
    pub(crate) fn solve_task(&mut self, number: usize) {
        let wanted =
            self.lesson().and_then(|lesson| wanted_nodes(lesson.stops.get(number)?)).map(<[_]>::to_vec);
        if let Some((answers, nodes)) = self.activity.answers_mut().zip(wanted) {
            answers.select(number, &nodes);
        }
        self.do_task(number, self.jumps);
    }

    pub(crate) fn record(&mut self, answer: Answer) {
        if let Some(answers) = self.activity.answers_mut() {
            answers.take(answer);
        }
    }

    /// The label of the button for one action of a task.
    pub fn task_button(&self, act: &Act) -> String {
        text::capital(&describe(self.recording(), act))
    }

    /// Adds the current key to a selection, and flags what the picture must hide so as not to reveal an answer. `typed` is the key to show
    /// before the first request.
    pub fn complete_selection(&self, mut selection: Selection, answers: &Answers, typed: &str) -> Selection {
        let begun =
            self.recording().trace().requests().first().is_some_and(|op| op.start_at <= self.position());
        let is_left_to_stops = selection.key.is_none() && !begun && self.stops_name_keys();
        if selection.key.is_none() && begun {
            selection.key = self.key_ahead();
        } else if selection.key.is_none() && !is_left_to_stops {
            let fits = !typed.is_empty() && typed.len() <= Key::MAX_BYTES;
            selection.key = fits.then(|| Key::new(typed));
        }
        selection.quiz = self.stop_here().is_some()
            && self.stop().is_some_and(|(number, stop)| is_open(number, stop, answers));
        // Only in a lesson with a task of selecting nodes could the ring give away the answer.
        let lesson =
            self.lesson().filter(|lesson| lesson.stops.iter().any(|stop| wanted_nodes(stop).is_some()));
        if let Some((number, stop)) =
            lesson.and_then(|lesson| self.stop().or(Some((0, lesson.stops.first()?))))
        {
            let wanted = wanted_nodes(stop);
            selection.picked = wanted.map(|_| answers.picked(number).to_vec()).unwrap_or_default();
            let asks = is_open(number, stop, answers)
                || wanted.is_some_and(|nodes| !answers.has_picked(number, nodes));
            // A request for the key has shown its replicas already.
            let mut begun =
                self.recording().trace().requests().iter().take_while(|op| op.start_at <= self.position());
            let is_unknown = selection.key.as_ref().is_some_and(|key| begun.all(|op| op.key != *key));
            selection.asked = asks && (is_unknown || is_left_to_stops);
        }
        selection
    }

    /// Whether the lesson's stops quote the preloaded keys that they are about. The picture then follows each stop's key.
    fn stops_name_keys(&self) -> bool {
        let preloaded = self.recording().file().data();
        let mut stops = self.lesson().into_iter().flat_map(|lesson| &lesson.stops);
        stops.any(|stop| preloaded.iter().any(|(key, _)| stop.quotes(key)))
    }

    fn task_state<'a>(&'a self, number: usize, task: &'a Task, answers: &Answers) -> TaskState<'a> {
        let is_done = self.is_task_done(number, answers) == Some(true);
        let picked: Vec<&str> =
            answers.picked(number).iter().map(|node| self.recording().setup().name(*node)).collect();
        let words = &self.recording().file().look().words;
        let note = match &task.way {
            _ if is_done => None,
            Way::Select(wanted) if !picked.is_empty() => {
                let selected = words.say("Selected: {nodes}.", &[&picked.join(", ")]);
                let again = words.word("Not quite: select again.");
                Some(if wanted.len() == picked.len() { format!("{selected} {again}") } else { selected })
            }
            Way::Deeds(_) | Way::Select(_) | Way::Vnodes(_) => (!self.playing() && self.has_tried(number))
                .then(|| words.say("Press Next to see the result.", &[])),
        };
        let text = match is_done {
            false => [words.word("Your turn:"), &task.ask],
            true => [words.word("Done."), if task.then.is_empty() { &task.ask } else { &task.then }],
        };
        let has_controls = !is_done || matches!(task.way, Way::Vnodes(_)) || self.tunes_quorums();
        let mut actions: Vec<(&Act, String)> = Vec::new();
        for Deed { act, .. } in if let Way::Deeds(deeds) = &task.way { &deeds[..] } else { &[] } {
            let label = self.task_button(act);
            if actions.iter().all(|(_, known)| *known != label) {
                actions.push((act, label));
            }
        }
        TaskState { way: &task.way, is_done, text, has_controls, actions, note }
    }
}

/// Whether the stop has a question that is not answered yet.
fn is_open(number: usize, stop: &Stop, answers: &Answers) -> bool {
    stop.question.is_some() && answers.answer(number).is_none()
}

fn wanted_nodes(stop: &Stop) -> Option<&[NodeId]> {
    if let Way::Select(nodes) = &stop.task.as_ref()?.way { Some(nodes) } else { None }
}

/// An action of a task in words, in lower case.
fn describe(recording: &Recording, act: &Act) -> String {
    let setup = recording.setup();
    if let Act::Operation(Operation { via, key, kind, client, .. }) = act {
        let value =
            kind.value().map(|value| format!(" = {}", text::clipped(value.as_str(), 24))).unwrap_or_default();
        return format!("{} {key}{value} as {client} via {}", kind.name(), setup.name(*via));
    }
    if let Act::Set(change) = act {
        return format!(
            "switch to {}",
            text::list(SETTINGS.iter().filter_map(|setting| setting.said(change)).collect())
        );
    }
    let label = crate::label(recording, act);
    let (Act::Hold(matcher) | Act::Release(matcher) | Act::Drop { matcher, .. }) = act else { return label };
    let end = |word, node: Option<NodeId>| {
        node.map(|node| format!(" {word} {}", setup.name(node))).unwrap_or_default()
    };
    let kind = matcher.kind.map(|kind| format!(" {}", text::kind(kind))).unwrap_or_default();
    format!("{label}{kind} messages{}{}", end("from", matcher.from), end("to", matcher.to))
}

fn verdict(words: &Words, question: &Question, chosen: u32) -> String {
    if chosen == question.answer {
        return words.say("Right.", &[]);
    }
    words.say("Not quite. The answer is “{answer}”.", &[&question.choices[question.answer as usize - 1]])
}
