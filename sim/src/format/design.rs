//! A reader's choice of settings in a challenge, as text.

use super::Versus;
use crate::model::challenge::{Design, Tunable};
use crate::model::scenario::ScenarioFile;
use crate::support::spelling::text::listed;
use ringside_core::Quorum;

impl Design {
    /// Reads changes to a file's own settings, written as for a [`Versus`].
    ///
    /// # Errors
    /// What is wrong, also if a reader could not choose these settings.
    pub fn parse(text: &str, tune: &[Tunable], file: &ScenarioFile) -> Result<Self, String> {
        let setup = file.setup();
        let given = Versus::parse(text, file, &setup.config)?;
        let config = given.config();
        let design = Self::of(tune, &config, setup);
        // Side effects of an allowed change are allowed: a lower N lowers R and W, and a sloppy quorum switches hinted handoff
        // on.
        let is_implied = |key: &str| match key {
            "r" => config.r == config.n && config.n < setup.config.r,
            "w" => config.w == config.n && config.n < setup.config.w,
            "hinted_handoff" => config.quorum == Quorum::Sloppy,
            _ => false,
        };
        let names = || tune.iter().map(|tunable| tunable.name());
        if let Some(key) = given.keys().find(|key| names().all(|name| name != *key) && !is_implied(key)) {
            return Err(format!("the reader cannot change \"{key}\", only {}", listed(names())));
        }
        if let Some(tunable) = design.unavailable(setup) {
            return Err(design.refusal(tunable, setup));
        }
        Ok(design)
    }

    pub(crate) fn versus(&self, file: &ScenarioFile) -> Result<Versus, String> {
        Versus::parse(&self.to_string(), file, &file.setup().config)
    }
}
