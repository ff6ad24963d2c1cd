//! A topic: a lesson without its questions and tasks. It is a session of its own, which holds the visitor's meanwhile.

use super::Activity;
use crate::stage::tried::Tried;
use crate::{Action, Intent, Refusal, RingChange, Seek, Session};
use ringside_scene::StageView;
use ringside_sim::ScenarioFile;

/// A topic to open.
#[derive(Clone, Debug)]
pub struct Topic {
    name: String,
    file: ScenarioFile,
    stop: usize,
}

impl Topic {
    /// The lesson of a built-in scenario, at the stop with this index or else at its last.
    #[must_use]
    pub fn new(name: &str, file: ScenarioFile, stop: usize) -> Self {
        Self { name: name.to_owned(), file, stop }
    }
}

impl Session {
    /// The visitor's own session, while a topic stands in for it.
    pub fn behind_topic(&self) -> Option<&Self> {
        if let Activity::Topic { own } = &self.activity { Some(own) } else { None }
    }

    /// Whether it shows a topic.
    pub const fn is_topic(&self) -> bool {
        matches!(self.activity, Activity::Topic { .. })
    }

    /// The figure on which a topic ends, as an embed opens it; `None` outside a topic, or if that has nothing to try.
    pub fn figure_of_topic(&self) -> Option<Self> {
        let file =
            Some(self.opened_file()).filter(|file| self.is_topic() && !file.lesson_tune().is_empty())?;
        let tried = Tried::of(file).ok()?;
        let mut figure = Self::open_scripted(file.clone(), Vec::new()).named(self.name().map(str::to_owned));
        figure.run_to_end();
        figure.seek(Seek::FigureAt(tried.spot().at));
        figure.inputs.view = tried.view;
        figure.begin_tuning(file.lesson_tune()).ok()?;
        Some(figure)
    }

    pub(crate) fn open_topic(&mut self, Topic { name, file, stop }: Topic) -> Result<(), Refusal> {
        let stops = file.scenario().lesson.as_ref().map(|lesson| lesson.stops.len());
        let stops = stops.ok_or_else(|| Refusal::new("a topic needs a scenario with a lesson"))?;
        self.leave_topic();
        self.leave_counterexample();
        self.pause();
        let mut topic = Self::open(file.as_topic(), Vec::new()).named(Some(name));
        topic.run.set_file(file);
        let own = Box::new(self.become_session(topic));
        self.activity = Activity::Topic { own };
        self.go_to_stop(stop.min(stops - 1));
        Ok(())
    }

    pub(crate) fn leave_topic(&mut self) {
        if self.is_topic()
            && let Activity::Topic { own } = self.activity.take()
        {
            self.become_session(*own);
        }
    }

    /// What an intent means in a topic, whose clock only goes from stop to stop and whose run nothing changes. `None` if it has no effect.
    pub(crate) fn meant_in_topic(&mut self, intent: Intent) -> Result<Option<Intent>, Refusal> {
        let step = self.lesson_step();
        let stops = self.lesson().map_or(0, |lesson| lesson.stops.len());
        let is_at_stop = self.stop_here().is_some();
        Ok(match intent {
            Intent::Seek(Seek::Play | Seek::Next | Seek::NextStop | Seek::Forward(_)) => {
                (step < stops).then_some(Seek::NextStop.into())
            }
            Intent::Seek(Seek::Back(_) | Seek::PreviousStop) => {
                Some(Seek::Stop(step.saturating_sub(1 + usize::from(is_at_stop))).into())
            }
            Intent::Seek(Seek::Start) => Some(Seek::Stop(0).into()),
            Intent::Seek(Seek::End | Seek::TowardsEnd) => Some(Seek::Stop(stops - 1).into()),
            Intent::Seek(Seek::Pause | Seek::Stop(_))
            | Intent::Topic(_)
            | Intent::Speed(_)
            | Intent::Say(_)
            | Intent::Warn(_) => Some(intent),
            Intent::Choose(_) | Intent::ResetChoices | Intent::Drag(_) | Intent::Touch(_) => {
                self.tuning().is_some().then_some(intent)
            }
            Intent::Do(ref action)
                if matches!(**action, Action::Ring(RingChange::Move(..))) && self.tuning().is_some() =>
            {
                Some(intent)
            }
            Intent::Workbench(_) | Intent::Resume(_) | Intent::Guarantees => {
                self.leave_topic();
                Some(intent)
            }
            Intent::Seek(_)
            | Intent::Do(_)
            | Intent::Undo
            | Intent::View(_)
            | Intent::Counterexample(..)
            | Intent::Slide(_)
            | Intent::TypeKey(_)
            | Intent::Sender(_)
            | Intent::ChooseSide(_)
            | Intent::Answer(_)
            | Intent::Impossible
            | Intent::Watch(_)
            | Intent::BeginLesson
            | Intent::BeginChallenge
            | Intent::BeginTuning(_)
            | Intent::Loop(_)
            | Intent::Apply(..) => return Err(Refusal::new("a topic has no such control; your cluster has")),
        })
    }

    /// The view of a topic on the way between two stops that both have it. Otherwise the stage follows the story.
    pub(crate) fn view_between_stops(&self) -> Option<StageView> {
        let next = Some(self.lesson_step()).filter(|_| self.is_topic() && self.stop_here().is_none())?;
        let file = self.opened_file();
        let view = file.view_at(next)?;
        (file.view_at(next.checked_sub(1)?) == Some(view)).then(|| StageView::named(view))?
    }
}
