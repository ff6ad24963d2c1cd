//! What the executable of the npm package (`web/package/cli/`) needs beyond the class `Cluster`.

#![allow(clippy::needless_pass_by_value, reason = "JavaScript hands its values over")]

use crate::cluster::given;
use ringside_core::Time;
use ringside_scene::figure::Request;
use ringside_scene::{Hues, Palette, Size, StageView, Theme};
use ringside_sim::check::expect::expect;
use ringside_sim::scenario::span;
use ringside_sim::{Recording, Scenario};
use wasm_bindgen::JsError;
use wasm_bindgen::prelude::wasm_bindgen;

/// A parsed scenario file and its run.
#[wasm_bindgen]
#[derive(Debug)]
pub struct ScenarioFile(Recording);

#[wasm_bindgen]
impl ScenarioFile {
    /// Parses the bytes of a file.
    ///
    /// # Errors
    /// The first mistake, after `LINE:COLUMN: ` if it has a position.
    #[wasm_bindgen(constructor)]
    pub fn new(bytes: &[u8]) -> Result<Self, JsError> {
        let scenario = Scenario::from_bytes(bytes).map_err(|error| thrown(error.to_string()))?;
        Ok(Self(Recording::new(scenario)))
    }

    /// Whether `Cluster` opens this text as a link.
    #[wasm_bindgen(js_name = isLink)]
    #[must_use]
    pub fn is_link(text: &str) -> bool {
        given::fragment(text).is_some()
    }

    /// Runs the scenario, and says where it ended if it has reached the memory limit.
    pub fn incomplete(&mut self) -> Option<String> {
        self.0.run_to_end();
        incomplete(&self.0)
    }

    /// Describes the first expectation that does not hold. A scenario without expectations is not run.
    #[wasm_bindgen(js_name = failedExpectation)]
    pub fn failed_expectation(&mut self) -> Option<String> {
        if self.0.scenario().expectations.is_empty() {
            return None;
        }
        self.0.run_to_end();
        let failed = expect(&self.0).into_iter().find(|result| !result.holds)?;
        Some(format!("{}. {}", failed.what, failed.why))
    }

    /// The SVG that `ringside render` writes with these options.
    ///
    /// # Errors
    /// An option is invalid, or the view has nothing to show at that moment.
    pub fn render(
        &mut self,
        at: Option<String>,
        view: Option<String>,
        dark: Option<bool>,
        width: Option<f64>,
        height: Option<f64>,
        versus: Option<String>,
    ) -> Result<String, JsError> {
        let at = at.map(|at| span(&at).map_err(|why| thrown(format!("--at: {why}")))).transpose()?;
        let theme = dark.map(|dark| if dark { Theme::Dark } else { Theme::Light });
        let mut request = Request::default();
        request.at = at.map(|span| Time::ZERO + span);
        request.view = view.as_deref().map(view_named).transpose().map_err(thrown)?;
        request.palette = theme.map(|theme| Palette { theme, hues: Hues::default() });
        request.size = width.zip(height).map(|(width, height)| Size { width, height });
        request.versus = versus;
        request.svg(&mut self.0).map_err(thrown)
    }
}

/// Says where a run ended, if it reached its memory limit.
pub(crate) fn incomplete(recording: &Recording) -> Option<String> {
    recording.is_cut_short().then(|| {
        format!(
            "the run is incomplete: it reached a player's memory limit at {}, after {} events; use fewer requests, nodes or \
             messages",
            recording.ended(),
            recording.len()
        )
    })
}

fn view_named(name: &str) -> Result<StageView, String> {
    StageView::named(name)
        .ok_or_else(|| format!("--view {name} is not a view; the views are: {}", StageView::names()))
}

fn thrown(message: String) -> JsError {
    JsError::new(&message)
}
