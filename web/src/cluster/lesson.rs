//! A lesson in an embed: its current step, and the reader's answers.

use super::Cluster;
use super::reader::VNODES;
use crate::state::Giving;
use crate::state::lesson::{describe, is_done, is_over, selection, takeaways, verdict};
use ringside_core::NodeId;
use ringside_scene::{Selection, text};
use ringside_sim::lesson::{Deed, Question, Stop, Task, Way};
use ringside_sim::{Act, ConfigChange, Judged, check};
use serde_json::{Value as Json, json};

impl Cluster {
    /// From now on, playback pauses at the stops of the scenario's lesson.
    pub(crate) fn teach(&mut self) -> Result<(), String> {
        if self.session.opened().lesson.is_none() {
            return Err("controls=\"lesson\" needs a scenario with a [lesson] table; the other controls show the \"say\" texts of steps".to_owned());
        }
        self.session.teach();
        Ok(())
    }

    pub(super) fn selection(&self) -> Selection {
        match self.session.lesson() {
            Some(_) => {
                selection(&self.session, &self.answers, Selection::default(), self.session.first_key())
            }
            None => Selection::default(),
        }
    }

    /// `Lesson` of `static/embed/types.d.ts`.
    pub(super) fn lesson(&mut self) -> Option<Json> {
        let count = self.session.lesson()?.stops.len();
        self.check_tasks();
        let next = if self.session.playing() {
            "Skip"
        } else if is_over(&self.session, &self.answers) {
            "Start again"
        } else {
            "Next"
        };
        let Some((number, stop)) = self.session.stop() else {
            self.answers.take(Giving::Anew);
            let about: Vec<&str> = self.session.opened().about.split("\n\n").collect();
            let place = if count == 1 { "1 step".to_owned() } else { format!("{count} steps") };
            return Some(
                json!({ "place": place, "title": self.title(), "text": about, "told": true, "next": next }),
            );
        };
        // The result of the previous task may not have been shown yet.
        let result = number.checked_sub(1).and_then(|before| {
            let stop = &self.session.lesson()?.stops[before];
            is_done(&self.session, &self.answers, before, stop)?.then_some(&stop.task.as_ref()?.then)
        });
        // These texts are true only of the stop's own moment.
        let here = self.session.stop_here().is_some() || self.session.tunes_quorums();
        let mut text: Vec<_> =
            result.into_iter().chain([&stop.say]).filter(|text| here && !text.is_empty()).collect();
        text.extend(takeaways(&self.session, &self.answers));
        // The narration would repeat the text, or answer the question.
        let told = !text.is_empty() || here && stop.question.is_some();
        Some(json!({
            "place": format!("Step {} of {count}", number + 1), "title": stop.name, "text": text, "told": told, "next": next,
            "question": stop.question.as_ref().map(|question| self.question(number, question)),
            "task": stop.task.as_ref().map(|task| self.task(number, stop, task)),
        }))
    }

    /// A document of another origin cannot start the page's worker, so tasks are checked here, whenever playback pauses.
    fn check_tasks(&mut self) {
        if !self.session.playing()
            && let Some(question) = self.session.question()
        {
            let tasks = check::lesson::done(self.session.recording(), question.position);
            self.session.answer(question.moment, Ok(Judged { tasks, ..Judged::default() }));
        }
    }

    fn question(&self, number: usize, question: &Question) -> Json {
        let chosen = self.answers.answer(number);
        json!({
            "ask": question.ask, "choices": question.choices, "chosen": chosen, "right": chosen.map(|_| question.answer),
            "because": chosen.map(|chosen| [verdict(question, chosen), question.because.clone()]),
        })
    }

    fn task(&self, number: usize, stop: &Stop, task: &Task) -> Json {
        let done = is_done(&self.session, &self.answers, number, stop) == Some(true);
        let (mut names, mut actions) = (Vec::new(), Vec::new());
        names.extend(matches!(task.way, Way::Vnodes(_)).then_some(VNODES));
        for deed in stop.deeds().filter(|_| !done || self.session.tunes_quorums()) {
            match sliders_for(&deed.act) {
                Some(sliders) => names.extend(sliders),
                None if actions.contains(&self.label(deed)) => {}
                None => actions.push(self.label(deed)),
            }
        }
        names.sort_unstable();
        names.dedup();
        let setup = self.session.recording().setup();
        let picked: Vec<&str> = self.answers.picked(number).iter().map(|node| setup.name(*node)).collect();
        let note = match self.to_select() {
            Some(wanted) if !picked.is_empty() => {
                let again = if wanted.len() == picked.len() { " Not quite: select again." } else { "" };
                format!("Selected: {}.{again}", picked.join(", "))
            }
            _ if !done && !self.session.playing() && self.session.has_tried(number) => {
                "Press Next to see the result.".to_owned()
            }
            _ => String::new(),
        };
        let text = [
            if done { "Done." } else { "Your turn:" },
            if done && !task.then.is_empty() { &task.then } else { &task.ask },
        ];
        let sliders: Vec<Json> = names.into_iter().map(|name| self.slider(name)).collect();
        json!({ "text": text, "actions": actions, "sliders": sliders, "done": done, "note": note })
    }

    fn label(&self, deed: &Deed) -> String {
        text::capital(&describe(self.session.recording(), &deed.act))
    }

    /// The nodes that the current task asks for, until the reader has selected them.
    pub(super) fn to_select(&self) -> Option<Vec<NodeId>> {
        let (number, stop) = self.session.stop()?;
        let Way::Select(nodes) = &stop.task.as_ref()?.way else { return None };
        (!self.answers.has_picked(number, nodes)).then(|| nodes.clone())
    }

    /// Performs a gesture that belongs to the lesson. Returns whether it was one.
    pub(super) fn study(&mut self, gesture: &[&str], still: bool) -> bool {
        let (number, wanted) =
            (self.session.lesson_step().saturating_sub(1), self.to_select().unwrap_or_default());
        match *gesture {
            _ if self.session.lesson().is_none() => return false,
            ["next"] if !self.session.playing() && is_over(&self.session, &self.answers) => {
                self.session.start_over();
            }
            ["next"] => self.session.next_stop(still),
            ["back"] => self.session.previous_stop(),
            ["answer", choice] if let Ok(choice) = choice.parse() => {
                self.answers.take(Giving::Answer(number, choice));
            }
            ["node", name] if let Some(node) = self.session.recording().setup().node(name) => {
                self.answers.take(Giving::Pick(number, node, wanted.len()));
            }
            ["slider", VNODES, to] if let Ok(to) = to.parse() => self.session.set_vnodes_at(number, to),
            ["action", label] => {
                let deed = self
                    .session
                    .stop()
                    .and_then(|(_, stop)| stop.deeds().find(|deed| self.label(deed) == label));
                let Some(deed) = deed.cloned() else { return false };
                self.session.finish();
                self.session.by_hand(still, |session| session.act(deed.act(session.recording())));
            }
            ["solve"] => {
                self.answers.select(number, &wanted);
                self.session.do_task(number, still);
            }
            _ => return false,
        }
        true
    }
}

/// The sliders that do an action, if it changes nothing but N, R or W.
fn sliders_for(act: &Act) -> Option<impl Iterator<Item = &'static str> + use<>> {
    let Act::Set(change) = act else { return None };
    let others = ConfigChange { n: None, r: None, w: None, ..change.clone() };
    let names = [change.n.map(|_| "N"), change.r.map(|_| "R"), change.w.map(|_| "W")];
    (others == ConfigChange::default()).then(|| names.into_iter().flatten())
}
