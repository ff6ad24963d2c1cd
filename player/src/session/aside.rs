//! A counterexample is a session of its own. The visitor's session is set aside meanwhile, whole, and returns unchanged.
//! Only the settings that the visitor has changed in a counterexample come back with it.

use super::Session;
use crate::actions::settings::Setting;
use crate::actions::{Action, clock, views};
use crate::activity::Mode;
use crate::history::replaced::listed;
use crate::refusal::Refusal;
use ringside_sim::{Act, ConfigChange, ScenarioFile};

impl Session {
    /// The visitor's own session, while a counterexample stands in for it.
    pub fn set_aside(&self) -> Option<&Self> {
        self.aside.as_deref()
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
        if let Some(mut own) = self.aside.take() {
            own.match_workbench_of(self);
            let counterexample = self.replace_by(*own);
            self.keep_settings_of(&counterexample);
        }
    }

    /// Takes over the settings that the visitor has changed in a counterexample, as one action.
    fn keep_settings_of(&mut self, counterexample: &Self) {
        let own = self.tuned_config();
        let wanted = counterexample.deck.run.with_manual_settings(&own, u64::MAX);
        let capacity = counterexample.deck.run.manual_capacity().filter(|it| *it != self.tuned_capacity());
        let change = ConfigChange { capacity, ..ConfigChange::between(&own, &wanted) };
        let setting = Setting::Named("Settings".to_owned(), listed(&change), change);
        let kept =
            if wanted == own && capacity.is_none() { Ok(()) } else { self.carry_out(Action::Set(setting)) };
        if let Err(refusal) = kept {
            let why = refusal.reason().to_owned();
            self.deck
                .playback
                .warn(Refusal::because("The counterexample’s settings were not kept", why).to_string());
        } else if counterexample.has_other_cluster() {
            self.deck.playback.warn("Your changes to the cluster applied only to the counterexample.");
        }
    }

    /// Whether the visitor has changed the network, or started a run with other fixed settings than the file's. A node that joins is
    /// no such change.
    fn has_other_cluster(&self) -> bool {
        let [now, opened] = [self.recording().setup(), self.opened_file().setup()];
        let mut acts = self.recording().own_acts().iter();
        now != opened && now.joiners <= opened.joiners
            || acts.any(|placed| matches!(placed.act, Act::Network(_)))
    }

    /// Opens the Guarantees view. That view is about the visitor's own run, so a counterexample is left first.
    pub(super) fn show_guarantees(&mut self) {
        self.leave_counterexample();
        views::show_guarantees(&mut self.deck);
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
