//! The same run with a changed file, whose differences have had no effect yet. For a further machine, nothing is simulated again.

use super::Recording;
use crate::model::scenario::{Scenario, ScenarioFile};
use std::sync::Arc;

impl Recording {
    /// This run up to `position`, with another file. The differences must have had no effect by then, as those of a machine on which no
    /// node has run.
    #[must_use]
    pub fn with_file(&self, file: ScenarioFile, position: u64) -> Self {
        let acts = self.acts.iter().filter(|placed| placed.after < position).cloned().collect();
        if let Some(grown) = self.with_more_machines(&file) {
            return grown.with_other_acts(acts, position);
        }
        let mut recording = Self::open(file, acts);
        recording.mark_picked(self.picked.iter().copied());
        recording.run_on(position);
        recording
    }

    /// `None` unless the file only adds machines, with or without placed tokens. The checkpoints get them when they are used.
    fn with_more_machines(&self, file: &ScenarioFile) -> Option<Self> {
        if !self.scenario().grows_into(file.scenario()) {
            return None;
        }
        let mut grown = Self { file: file.clone(), labels: Arc::default(), ..self.clone() };
        grown.faults.add_machines(file.setup(), &self.trace)?;
        grown.head.add_machines(file);
        Some(grown)
    }
}

impl Scenario {
    /// Whether the `other` scenario equals this one but for [further machines](crate::Setup::welcome) and their placed tokens.
    #[must_use]
    pub fn grows_into(&self, other: &Self) -> bool {
        let options = &other.setup.ring_options;
        let mut grown = self.clone();
        grown.setup.ring_options = options.clone();
        let mut added = other.setup.names.iter().skip(self.setup.names.len());
        added.all(|name| {
            grown.setup.welcome(name).map(|new| grown.setup.place_like(new, &other.setup, new)).is_ok()
        }) && options.clone().for_nodes(&|name| self.setup.node(name).is_some()) == self.setup.ring_options
            && grown == *other
    }
}
