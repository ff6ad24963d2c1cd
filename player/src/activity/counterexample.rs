//! A run that Guarantees has found. It is a session of its own, which holds the visitor's meanwhile.

use super::Activity;
use super::guide::Guide;
use crate::Session;
use ringside_sim::ScenarioFile;

impl Session {
    /// The visitor's own session, while a counterexample stands in for it.
    pub fn set_aside(&self) -> Option<&Self> {
        if let Activity::Counterexample { own, .. } = self.activity.base() { Some(own) } else { None }
    }

    pub(crate) fn open_counterexample(&mut self, file: ScenarioFile, remedy: Option<String>) {
        self.leave_counterexample();
        self.pause();
        let own = Box::new(self.give_way_to(Self::open(file, Vec::new())));
        *self.activity.base_mut() = Activity::Counterexample { guide: Guide::default(), own };
        self.suggest(remedy);
    }

    pub(crate) fn leave_counterexample(&mut self) {
        if self.set_aside().is_some()
            && let Activity::Counterexample { own, .. } = self.activity.base_mut().take()
        {
            self.give_way_to(*own);
        }
    }

    /// Becomes `next`, in the same layout, and returns what it was.
    fn give_way_to(&mut self, mut next: Self) -> Self {
        next.set_workbench(self.is_workbench());
        self.become_session(next)
    }
}
