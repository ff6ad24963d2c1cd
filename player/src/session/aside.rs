//! A counterexample and a topic are sessions of their own. The visitor's session is set aside meanwhile, whole, and returns unchanged.
//! Only the settings that the visitor has changed in a counterexample come back with it.

use super::Session;
use crate::actions::seek::Seek;
use crate::actions::settings::Setting;
use crate::actions::{Action, choices, clock, seek, views};
use crate::activity::Mode;
use crate::activity::topic::Topic;
use crate::history::replaced::listed;
use crate::refusal::Refusal;
use crate::stage::tuning::LastStop;
use ringside_sim::{ConfigChange, ScenarioFile};

impl Session {
    /// The visitor's own session, while a counterexample stands in for it.
    pub fn set_aside(&self) -> Option<&Self> {
        self.aside.as_deref().filter(|_| !self.is_topic())
    }

    /// The visitor's own session, while a topic stands in for it.
    pub fn behind_topic(&self) -> Option<&Self> {
        self.aside.as_deref().filter(|_| self.is_topic())
    }

    /// The figure on which a topic ends, as an embed opens it; `None` outside a topic, or if that has nothing to try.
    pub fn figure_of_topic(&self) -> Option<Self> {
        let file =
            Some(self.opened_file()).filter(|file| self.is_topic() && !file.lesson_tune().is_empty())?;
        let stop = LastStop::of(file).ok()?;
        let mut figure = Self::open_scripted(file.clone(), Vec::new()).named(self.name().map(str::to_owned));
        let Self { deck, activity, motion, .. } = &mut figure;
        deck.run.run_to_end();
        seek::seek(deck, activity, Seek::FigureAt(stop.spot().at), *motion);
        deck.stage.set_view(stop.view());
        choices::begin(deck, activity, file.lesson_tune()).ok()?;
        Some(figure)
    }

    /// Opens a run that Guarantees has found. Its comparison opens with `remedy`.
    pub(super) fn open_counterexample(&mut self, file: ScenarioFile, remedy: Option<String>) {
        self.leave_counterexample();
        let mut counterexample = Self::open(file, Vec::new());
        counterexample.activity.begin(Mode::free());
        counterexample.deck.run.set_remedy(remedy);
        counterexample.match_workbench_of(self);
        self.step_aside_for(counterexample);
    }

    pub(super) fn leave_counterexample(&mut self) {
        if !self.is_topic()
            && let Some(mut own) = self.aside.take()
        {
            own.match_workbench_of(self);
            let counterexample = self.replace_by(*own);
            self.keep_settings_of(&counterexample);
        }
    }

    /// Takes over the settings that the visitor has changed in a counterexample, as one action.
    fn keep_settings_of(&mut self, counterexample: &Self) {
        let own = self.tuned_config();
        let wanted = counterexample.deck.run.with_manual_settings(&own, u64::MAX);
        let change = ConfigChange::between(&own, &wanted);
        let setting = Setting::Named("Settings".to_owned(), listed(&change), change);
        let kept = if wanted == own { Ok(()) } else { self.carry_out(Action::Set(setting)) };
        if let Err(refusal) = kept {
            let why = refusal.reason().to_owned();
            self.deck
                .playback
                .warn(Refusal::because("The counterexample’s settings were not kept", why).to_string());
        } else if counterexample.has_other_cluster() {
            self.deck.playback.warn("Your changes to the cluster applied only to the counterexample.");
        }
    }

    /// Whether the visitor has started a run with other fixed settings than the file's. A node that joins is no such change.
    fn has_other_cluster(&self) -> bool {
        let [now, opened] = [self.recording().setup(), self.opened_file().setup()];
        now != opened && now.joiners <= opened.joiners
    }

    /// Opens the Guarantees view. That view is about the visitor's own run, so a counterexample is left first.
    pub(super) fn show_guarantees(&mut self) {
        self.leave_counterexample();
        views::show_guarantees(&mut self.deck);
    }

    pub(super) fn open_topic(&mut self, topic: &Topic) -> Result<(), Refusal> {
        let stop =
            topic.first_stop().ok_or_else(|| Refusal::new("a topic needs a scenario with a lesson"))?;
        self.leave_topic();
        self.leave_counterexample();
        let choices = topic.choices();
        let mut session =
            Self::open(topic.file().as_topic(), Vec::new()).named(Some(topic.name().to_owned()));
        session.deck.run.set_file(topic.file().clone());
        session.activity.begin(Mode::Topic(choices.clone().unwrap_or_default()));
        self.step_aside_for(session);
        self.deck.playback.go_to_stop(&mut self.deck.run, stop);
        if let Err(why) = choices {
            self.deck
                .playback
                .warn(Refusal::because("The choices of this link cannot be used", why).to_string());
        }
        Ok(())
    }

    pub(super) fn leave_topic(&mut self) {
        if self.is_topic()
            && let Some(own) = self.aside.take()
        {
            self.replace_by(*own);
        }
    }

    /// Pauses, and sets this session aside for `next`.
    fn step_aside_for(&mut self, next: Self) {
        clock::pause(&mut self.deck, &mut self.activity);
        let own = self.replace_by(next);
        self.aside = Some(Box::new(own));
    }

    /// Becomes `next`, and returns what it was.
    fn replace_by(&mut self, mut next: Self) -> Self {
        next.succeed(self);
        next.motion = self.motion;
        std::mem::replace(self, next)
    }

    /// Opens or closes the workbench, so that the page keeps its layout when this session replaces `other`.
    fn match_workbench_of(&mut self, other: &Self) {
        if other.is_workbench() {
            self.open_workbench();
        } else {
            self.close_workbench();
        }
    }
}
