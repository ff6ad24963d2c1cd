//! A lesson in an embed: its current step, and the reader's answers.

use super::Cluster;
use ringside_player::{Action, Intent, LessonStep, Quorum, Restart, Seek, TaskState};
use ringside_scene::Selection;
use ringside_sim::lesson::{Question, Way};
use ringside_sim::{Act, ConfigChange, Judged};
use serde_json::{Value as Json, json};

/// The name of the slider for tokens per node, which appears only in a lesson's task.
const VNODES: &str = "Virtual nodes";

impl Cluster {
    /// From now on, playback pauses at the stops of the scenario's lesson.
    pub(crate) fn teach(&mut self) -> Result<(), String> {
        if self.session.opened().lesson.is_none() {
            return Err("controls=\"lesson\" needs a scenario with a [lesson] table; the other controls show the \"say\" texts of steps".to_owned());
        }
        self.send(Intent::BeginLesson)
    }

    pub(super) fn selection(&self) -> Selection {
        match self.session.lesson() {
            Some(_) => self.session.selection(&Selection::default()),
            None => Selection::default(),
        }
    }

    /// `Lesson` of `static/embed/types.d.ts`.
    pub(super) fn lesson(&mut self) -> Option<Json> {
        let count = self.session.lesson()?.stops.len();
        self.check_tasks();
        let words = &self.session.recording().file().look().words;
        let next = self.session.forward_label(self.session.answers(), "Start again");
        let Some(step) = self.session.current_step(self.session.answers()) else {
            let about: Vec<&str> = self.session.opened().about.split("\n\n").collect();
            let place = if count == 1 {
                words.say("1 step", &[])
            } else {
                words.say("{n} steps", &[&count.to_string()])
            };
            return Some(
                json!({ "place": place, "title": self.title(), "text": about, "told": !self.session.playing(), "next": next }),
            );
        };
        let (number, stop) = (step.number, step.stop);
        let takeaways = step.takeaways.iter().map(String::as_str);
        let result = step.previous_result.into_iter().chain(step.previous_caveat.as_deref());
        let text: Vec<&str> = result.chain(step.say).chain(takeaways).collect();
        // Whether to hide the narration, which would repeat the text or answer the question.
        let told = !self.session.playing() && (!text.is_empty() || step.is_here && stop.question.is_some());
        let place = words.say("Step {n} of {count}", &[&(number + 1).to_string(), &count.to_string()]);
        Some(json!({
            "place": place, "title": stop.name, "text": text, "told": told, "next": next,
            "mistake": step.previous_mistake,
            "question": stop.question.as_ref().map(|question| self.question(number, question)),
            "task": step.task.map(|task| self.task(task)),
        }))
    }

    /// A document of another origin cannot start the page's worker, so tasks are checked here, whenever playback pauses.
    fn check_tasks(&mut self) {
        if !self.session.playing()
            && let Some(question) = self.session.question()
        {
            let tasks = ringside_sim::lesson::done(self.session.recording(), question.position);
            self.session.answer(question.moment, Ok(Judged { tasks, ..Judged::default() }));
        }
    }

    fn question(&self, number: usize, question: &Question) -> Json {
        let chosen = self.session.answers().answer(number);
        json!({
            "ask": question.ask, "choices": question.choices, "chosen": chosen, "right": chosen.map(|_| question.answer),
            "because": chosen.map(|chosen| [self.session.verdict_on(question, chosen), question.because.clone()]),
        })
    }

    fn task(&self, task: TaskState<'_>) -> Json {
        let (mut changes, mut actions) = (Vec::new(), Vec::new());
        for (index, (act, label)) in task.actions.iter().enumerate().filter(|_| task.has_controls) {
            match quorum_change(act) {
                Some(change) => changes.push(change),
                None => actions.push(json!({ "index": index, "label": label })),
            }
        }
        let quorums =
            Quorum::ALL.into_iter().filter(|which| changes.iter().any(|change| which.is_set_by(change)));
        let vnodes = matches!(task.way, Way::Vnodes(_)).then(|| self.vnodes_slider());
        let sliders: Vec<Json> = quorums.map(|which| self.slider(which)).chain(vnodes).collect();
        let note = task.note.unwrap_or_default();
        json!({ "text": task.text, "actions": actions, "sliders": sliders, "done": task.is_done, "note": note })
    }

    /// The action of the current task with this index.
    fn task_action(&self, index: &str) -> Option<Act> {
        let task = self.session.current_step(self.session.answers())?.task?;
        Some(task.actions.get(index.parse::<usize>().ok()?)?.0.clone())
    }

    fn vnodes_slider(&self) -> Json {
        let value = self.session.recording().setup().vnodes;
        let max = LessonStep::MOST_VNODES.max(value);
        json!({ "name": VNODES, "value": value, "max": max, "text": value.to_string(), "fixed": null })
    }

    /// The intent for a gesture on a lesson's controls; `None` for any other gesture, or without a lesson.
    pub(super) fn intent_in_lesson(&self, gesture: &[&str]) -> Option<Intent> {
        self.session.lesson()?;
        Some(match *gesture {
            ["next"] if self.session.is_lesson_over(self.session.answers()) => Action::StartOver.into(),
            ["next"] => Seek::NextStop.into(),
            ["back"] => Seek::PreviousStop.into(),
            ["answer", choice] => Intent::Answer(choice.parse().ok()?),
            ["node", name] => Intent::Touch(Some(self.session.recording().setup().node(name)?)),
            ["slider", VNODES, to] => Action::Restart(Restart::TokensAtStop(to.parse().ok()?)).into(),
            ["action", index] => Action::ForTask(self.task_action(index)?).into(),
            ["solve"] => Action::SolveTask(self.session.lesson_step().saturating_sub(1)).into(),
            _ => return None,
        })
    }
}

/// The change that an action makes, if it sets only N, R or W and so can be made with sliders.
fn quorum_change(act: &Act) -> Option<&ConfigChange> {
    let Act::Set(change) = act else { return None };
    let others = ConfigChange { n: None, r: None, w: None, ..change.clone() };
    (others == ConfigChange::default()).then_some(change)
}
