//! The playground's opening as a part of its run. A visitor who acts before the opening's put has begun gets a run without that put.

use super::Run;
use ringside_core::Time;
use ringside_sim::race::Race;
use ringside_sim::scenario::builtin;
use ringside_sim::{Act, Operation, Placed, Recording, ScenarioFile, Step, When};

impl Run {
    /// The built-in file of the playground; `None` for any other run.
    pub(crate) fn playgrounds_file(&self) -> Option<ScenarioFile> {
        let text = self.name().filter(|_| self.is_preloaded()).and_then(builtin)?;
        Some(ScenarioFile::parse(text).expect("built-in files are valid"))
    }

    /// The opening's put and its time. `None` if the run has dropped it, or preloads its keys by further steps, as older links do.
    pub(crate) fn opening_put(&self) -> Option<(&Operation, Time)> {
        let [Step { when: When::At(at), act: Act::Operation(put), .. }] =
            &self.recording().scenario().steps[..]
        else {
            return None;
        };
        (self.is_preloaded() && put.kind.is_write()).then_some((put, *at))
    }

    /// Whether this is the playground, and its run has dropped the opening.
    pub(crate) fn lacks_opening(&self) -> bool {
        self.is_preloaded() && self.recording().scenario().steps.is_empty()
    }

    /// The manual actions without the opening's get.
    pub(crate) fn visitors_acts(&self) -> &[Placed] {
        match self.recording().acts() {
            [Placed { act: Act::Operation(get), .. }, others @ ..]
                if self.is_preloaded()
                    && !self.lacks_opening()
                    && get.client == Race::READER
                    && !get.kind.is_write() =>
            {
                others
            }
            all => all,
        }
    }

    /// Switches to a run without the opening, at the time of its put. Nothing changes if that put or a manual action has begun by
    /// position `begun`.
    pub(crate) fn drop_unseen_opening(&mut self, begun: u64) {
        let Some((_, at)) = self.opening_put() else { return };
        let Some(put) = self.last_step() else { return };
        if self.recording().trace().act_positions().first().is_some_and(|first| *first <= begun) {
            return;
        }
        let mut recording = Recording::open(self.file_without_opening(), Vec::new());
        recording.run_on(put - 1);
        let position = recording.position_at(at);
        self.restart("without the opening".to_owned(), recording);
        self.move_to(position, at.as_micros() as f64);
    }

    /// Drops the opening's put if it is still to come, and keeps the manual actions so far. In the workbench, the clock may stand
    /// long before that put, which would then fall among the requests of a workload.
    pub(crate) fn drop_opening_ahead(&mut self) {
        if self.opening_put().is_none() || self.last_step().is_some_and(|put| put <= self.position()) {
            return;
        }
        let spot = self.spot();
        self.restart("without the opening".to_owned(), self.with_file(self.file_without_opening()));
        self.move_to_spot(spot);
    }

    fn file_without_opening(&self) -> ScenarioFile {
        self.recording().file().edited(|scenario| {
            scenario.steps.clear();
            scenario.expectations.clear();
        })
    }

    /// The run's file, with the opening again if it has dropped that.
    pub(crate) fn file_with_opening(&self) -> ScenarioFile {
        let file = self.recording().file();
        let Some(original) = self.lacks_opening().then(|| self.playgrounds_file()).flatten() else {
            return file.clone();
        };
        file.edited(|scenario| {
            scenario.steps.clone_from(&original.scenario().steps);
            // The expectation names a node, which another cluster may lack.
            if scenario.setup.names.starts_with(&original.setup().names) {
                scenario.expectations.clone_from(&original.scenario().expectations);
            }
        })
    }
}
