//! What the executable of the npm package (`web/package/cli/`) and `static/export/` need beyond the class `Cluster`.

#![allow(clippy::needless_pass_by_value, reason = "`map_err` hands its error over")]

use crate::cluster::source;
use js_sys::Array;
use ringside_player::Animation;
use ringside_scene::figure::Request;
use ringside_sim::Recording;
use ringside_sim::challenge::Trial;
use ringside_sim::check::expect::expect_of;
use ringside_sim::tuning::{Cases, Tuner};
use ringside_sim::warnings::refusal::explained;
use ringside_sim::warnings::warnings;
use wasm_bindgen::JsError;
use wasm_bindgen::prelude::wasm_bindgen;

/// A parsed scenario file and its run.
#[wasm_bindgen]
#[derive(Debug)]
pub struct ScenarioFile(Recording);

#[wasm_bindgen]
impl ScenarioFile {
    /// Parses the bytes of a file. A `seed` in its `#:player` lines replaces its own, as in its figure.
    ///
    /// # Errors
    /// The first mistake, after `LINE:COLUMN: ` if it has a position.
    #[wasm_bindgen(constructor)]
    pub fn new(bytes: &[u8]) -> Result<Self, JsError> {
        let Figure(request, run) = Figure::new(bytes)?;
        Ok(Self(Recording::open(request.seeded(run.file()), Vec::new())))
    }

    /// Whether `Cluster` opens this text as a link.
    #[wasm_bindgen(js_name = isLink)]
    #[must_use]
    pub fn is_link(text: &str) -> bool {
        source::fragment(text).is_some()
    }

    /// Runs the scenario, and says where it ended if it has reached the memory limit.
    pub fn incomplete(&mut self) -> Option<String> {
        self.0.run_to_end();
        incomplete(&self.0)
    }

    /// Runs the scenario, and returns the rejected admin actions and the warnings that `ringside run` prints.
    pub fn warnings(&mut self) -> Vec<String> {
        self.0.run_to_end();
        let rejected = explained(&self.0).into_iter().map(|(refusal, reason)| {
            format!("At {}, \"{}\" was rejected. {reason}", refusal.at, refusal.act)
        });
        rejected.chain(warnings(&self.0, &self.0.snapshot(self.0.len()))).collect()
    }

    /// The mistake in the scenario's challenge, if any, worded as by `ringside run`.
    #[wasm_bindgen(js_name = challengeMistake)]
    #[must_use]
    pub fn challenge_mistake(&self) -> Option<String> {
        let file = self.0.file();
        file.challenge().and_then(|_| Trial::new(file).and_then(|trial| trial.check()).err())
    }

    /// Describes the first expectation that does not hold. With `cases`, they are about the first, on which the figure opens. A
    /// scenario without expectations is not run.
    ///
    /// # Errors
    /// Why a player could not offer the cases.
    #[wasm_bindgen(js_name = failedExpectation)]
    pub fn failed_expectation(&mut self, cases: Option<String>) -> Result<Option<String>, JsError> {
        if self.0.scenario().expectations.is_empty() {
            return Ok(None);
        }
        self.0.run_to_end();
        let Some(cases) = cases else { return Ok(first_failure(&self.0, &self.0)) };
        let tuner =
            Cases::parse(&cases).and_then(|cases| Tuner::new(self.0.clone())?.with_cases(cases, None));
        let tuner = tuner.map_err(thrown)?;
        let opening = tuner.tell(&tuner.opening()).map_err(thrown)?;
        let failure = first_failure(&self.0, opening.run()).zip(tuner.cases().labels().next());
        Ok(failure
            .map(|(failure, label)| format!("in the case \"{label}\", on which the figure opens, {failure}")))
    }
}

/// The first expectation of `authored` that does not hold in `run`, which may repeat its steps.
fn first_failure(authored: &Recording, run: &Recording) -> Option<String> {
    let failed =
        expect_of(&authored.scenario().expectations, run).into_iter().find(|result| !result.holds)?;
    Some(format!("{}. {}", failed.what, failed.why))
}

/// The text of a document.
///
/// # Errors
/// The bytes are no text: `LINE:COLUMN: ` and how to save the file.
#[wasm_bindgen]
pub fn decode(bytes: &[u8]) -> Result<String, JsError> {
    ringside_sim::scenario::decode(bytes).map_err(|error| thrown(error.to_string()))
}

/// What `render` draws: a scenario, and the options of its `#:player` lines and of the command.
#[wasm_bindgen]
#[derive(Debug)]
pub struct Figure(Request, Recording);

#[wasm_bindgen]
impl Figure {
    /// Parses the bytes of a file.
    ///
    /// # Errors
    /// The first mistake, after `LINE:COLUMN: ` if it has a position.
    #[wasm_bindgen(constructor)]
    pub fn new(bytes: &[u8]) -> Result<Self, JsError> {
        let (request, scenario) = Request::of_file(bytes).map_err(|error| thrown(error.to_string()))?;
        let file =
            ringside_sim::ScenarioFile::from_bytes(scenario).map_err(|error| thrown(error.to_string()))?;
        Ok(Self(request, Recording::open(file, Vec::new())))
    }

    /// Sets an option of the command.
    ///
    /// # Errors
    /// What is wrong with its value.
    pub fn set(&mut self, name: &str, value: &str) -> Result<(), JsError> {
        self.0.set(name, value).map_err(|why| thrown(format!("--{why}")))
    }

    /// The SVG that `ringside render` writes.
    ///
    /// # Errors
    /// Why there is no such figure.
    pub fn svg(&mut self) -> Result<String, JsError> {
        self.0.svg(&mut self.1).map_err(thrown)
    }

    /// The warnings that `ringside render` prints.
    ///
    /// # Errors
    /// Why there is no such figure.
    pub fn warnings(&mut self) -> Result<Vec<String>, JsError> {
        self.0.warnings(&mut self.1).map_err(thrown)
    }

    /// The warning for an `at` past the end of the story, if any.
    #[wasm_bindgen(js_name = pastTheEnd)]
    #[must_use]
    pub fn past_the_end(&self) -> Option<String> {
        self.0.past_the_end(self.1.file())
    }

    /// The `[words]` table that `ringside render --words` prints.
    ///
    /// # Errors
    /// Why there is no such figure.
    pub fn words(&self) -> Result<String, JsError> {
        self.0.words(self.1.file()).map_err(thrown)
    }

    /// The language of the author's texts; empty if the file names none.
    #[must_use]
    pub fn lang(&self) -> String {
        self.1.file().look().lang.clone()
    }

    /// The scenario's title, without its Markdown.
    #[must_use]
    pub fn title(&self) -> String {
        ringside_scene::markdown::plain(&self.1.scenario().title)
    }

    /// The frames of the GIF that `ringside render` writes.
    ///
    /// # Errors
    /// Why there is no such animation.
    pub fn frames(&self) -> Result<Frames, JsError> {
        Animation::new(&self.0, self.1.file()).map(Frames).map_err(thrown)
    }
}

/// The frames of an animation that have not been taken yet.
#[wasm_bindgen]
#[derive(Debug)]
pub struct Frames(Animation);

#[wasm_bindgen]
impl Frames {
    /// The next frame as `[svg, milliseconds, share]`. `share` is the fraction of the animation that has passed when it ends.
    pub fn take(&mut self) -> Option<Array> {
        let frame = self.0.next()?;
        let share = f64::from(frame.until_ms) / f64::from(self.0.duration_ms());
        Some(Array::of3(&frame.svg.into(), &frame.duration_ms.into(), &share.into()))
    }
}

/// Says where a run ended, if it reached its memory limit.
pub(crate) fn incomplete(recording: &Recording) -> Option<String> {
    recording.is_cut_short().then(|| {
        let usual = || "; use fewer requests, nodes or messages".to_owned();
        let advice = recording.periodic_advice().map_or_else(usual, |advice| format!(". {advice}"));
        format!(
            "the run is incomplete: it reached a player's memory limit at {}, after {} events{advice}",
            recording.ended(),
            recording.len()
        )
    })
}

fn thrown(message: String) -> JsError {
    JsError::new(&message)
}
