//! The functions that the page and scripts may call: `read(bytes)`, `write(scenario, acts)`, `excerpt(link)`, `figureOf(text)`,
//! `judge(scenario, acts, length, position)`, `predict(scenario, n, r, w)`, `predictGrid(scenario, n)`, `digestOf(toml)`
//! and `run(toml)`.

use super::run_cache::RunCache;
use super::text;
use crate::package::Figure;
use crate::state::offer::Offer;
use js_sys::{Array, Error};
use ringside_core::order::sort;
use ringside_scene::charts::{self, Predicted, TRIALS, micros};
use ringside_sim::predict::{Grid, Model};
use ringside_sim::trace::OpKind;
use ringside_sim::{Op, Recording, ScenarioFile};
use serde::Serialize;
use std::cell::RefCell;
use std::fmt::Display;
use wasm_bindgen::prelude::*;

/// The result of `run`.
#[derive(Debug, Serialize)]
struct RunSummary<'a> {
    digest: String,
    events: f64,
    ops: Vec<OpSummary<'a>>,
}

/// One operation, in the words of `ringside run --json`.
#[derive(Debug, Serialize)]
struct OpSummary<'a> {
    id: &'a str,
    client: &'a str,
    kind: &'static str,
    key: &'a str,
    via: &'a str,
    coordinator: Option<&'a str>,
    start_ms: f64,
    end_ms: Option<f64>,
    outcome: Option<&'static str>,
    values: Vec<&'a str>,
    replies: Vec<&'a str>,
    error: Option<String>,
}

/// Reads a scenario file, and gives it back in the form of `ScenarioFile::from_encoded`.
///
/// # Errors
/// A JavaScript `Error` with `line:column: message` where the scenario is invalid.
#[wasm_bindgen]
pub fn read(bytes: &[u8]) -> Result<Vec<u8>, JsValue> {
    let read = ScenarioFile::from_bytes(bytes).map(|scenario| scenario.to_bytes());
    read.map_err(thrown)
}

/// The text of a scenario file: the scenario, with the manual actions as its last steps. Both are given as for [`judge`].
///
/// # Errors
/// A JavaScript `Error` where the bytes are not a valid scenario with actions on it.
#[wasm_bindgen]
pub fn write(scenario: &[u8], acts: &[u8]) -> Result<String, JsValue> {
    text::write(scenario, acts).map_err(thrown)
}

/// What *Embed* offers for the page that a link opens: `[fragment, title, text, at, remarks]`, and then texts for the dialog's choices.
///
/// # Errors
/// A JavaScript `Error` where the link cannot be opened.
#[wasm_bindgen]
pub fn excerpt(link: &str) -> Result<Array, JsValue> {
    Ok(Offer::of_link(link)
        .map_err(thrown)?
        .into_texts()
        .iter()
        .map(|text| JsValue::from_str(text))
        .collect())
}

/// The SVG that `ringside render` writes for a scenario's text with its `#:player` line.
///
/// # Errors
/// A JavaScript `Error` that says why there is no such figure.
#[wasm_bindgen(js_name = figureOf)]
pub fn figure_of(text: &str) -> Result<String, JsValue> {
    Ok(Figure::new(text.as_bytes())?.svg()?)
}

thread_local! {
    /// The cache of this instance of the wasm.
    static RUN_CACHE: RefCell<RunCache> = RefCell::default();
}

/// Checks a run: every property after `position` events, and all violations within `length` events. The run is
/// given as bytes of `ScenarioFile::to_bytes` and `share::acts_to_bytes`. Returns bytes for `Judged::from_bytes`.
///
/// # Errors
/// A JavaScript `Error` where the bytes are not a valid scenario with actions on it.
#[wasm_bindgen]
pub fn judge(scenario: &[u8], acts: &[u8], length: f64, position: f64) -> Result<Vec<u8>, JsValue> {
    RUN_CACHE.with_borrow_mut(|cache| {
        let judged = cache.check(scenario, acts, length as u64, position as u64);
        judged.map(|judged| judged.to_bytes()).map_err(thrown)
    })
}

/// The WARS model's prediction for a scenario's links with `n` replicas, `r` replies and `w` acknowledgements. It has
/// three parts: how long puts take, how long gets take, and after how long gets are fresh. Each part is a list of
/// times in µs at even steps of probability; infinity stands for an unknown time.
///
/// # Errors
/// A JavaScript `Error` where the bytes are not a valid scenario, or the numbers are out of range.
#[wasm_bindgen]
pub fn predict(scenario: &[u8], n: u32, r: u32, w: u32) -> Result<Vec<f64>, JsValue> {
    let Predicted { puts, gets, waits } = Predicted::of(model(scenario, n, r, w)?);
    Ok([puts, gets, waits].concat())
}

/// The WARS model's predictions for all R and W of `n` replicas, in the form that `ringside_scene::quorum_table::Figures` reads:
/// the median put latency for each W, the median get latency for each R, both in µs, and then, for each R and W, the share of
/// gets that are stale right after a put, with R = 1 first. Infinity stands for an unknown time.
///
/// # Errors
/// A JavaScript `Error` where the bytes are not a valid scenario, or `n` is out of range.
#[wasm_bindgen(js_name = predictGrid)]
pub fn predict_grid(scenario: &[u8], n: u32) -> Result<Vec<f64>, JsValue> {
    let grid = Grid::of(model(scenario, n, 1, 1)?, TRIALS, 0);
    let medians = grid.writes().iter().chain(grid.reads()).map(|waits| micros(waits, 500));
    let missed = (1..=n).flat_map(|r| (1..=n).map(move |w| (r, w))).map(|(r, w)| grid.missed(r, w));
    Ok(medians.chain(missed).collect())
}

/// The model of a scenario's links.
fn model(scenario: &[u8], n: u32, r: u32, w: u32) -> Result<Model, JsValue> {
    let delays = ScenarioFile::from_encoded(scenario).map_err(thrown)?.setup().network.delay;
    charts::model(delays, n, r, w).map_err(thrown)
}

/// The digest of a scenario's whole run, as 16 hex digits: the same as `ringside digest` prints.
///
/// # Errors
/// A JavaScript `Error` with `line:column: message` where the scenario is invalid.
#[wasm_bindgen(js_name = digestOf)]
pub fn digest_of(toml: &str) -> Result<String, JsValue> {
    run_to_end(toml).map(|recording| format!("{:016x}", recording.digest()))
}

/// Runs a scenario to its end: `{ digest, events, ops }`.
///
/// # Errors
/// A JavaScript `Error` with `line:column: message` where the scenario is invalid.
#[wasm_bindgen]
pub fn run(toml: &str) -> Result<JsValue, JsValue> {
    let recording = run_to_end(toml)?;
    let summary = RunSummary {
        digest: format!("{:016x}", recording.digest()),
        events: recording.len() as f64,
        ops: recording.trace().requests().iter().map(|op| summarise(&recording, op)).collect(),
    };
    serde_wasm_bindgen::to_value(&summary).map_err(JsValue::from)
}

fn thrown(error: impl Display) -> JsValue {
    Error::new(&error.to_string()).into()
}

fn run_to_end(toml: &str) -> Result<Recording, JsValue> {
    let scenario = ScenarioFile::from_bytes(toml.as_bytes()).map_err(thrown)?;
    let mut recording = Recording::open(scenario, Vec::new());
    recording.run_to_end();
    Ok(recording)
}

fn summarise<'a>(recording: &'a Recording, op: &'a Op) -> OpSummary<'a> {
    let setup = recording.setup();
    let millis = |time: ringside_core::Time| time.as_micros() as f64 / 1_000.0;
    let end = op.end.as_ref();
    let returned = end.and_then(|end| end.returned.as_ref()).filter(|_| matches!(op.kind, OpKind::Get));
    let mut values: Vec<&str> =
        returned.map(|found| found.values().map(ringside_core::Value::as_str).collect()).unwrap_or_default();
    sort(&mut values);
    OpSummary {
        id: &op.id,
        client: &op.client,
        kind: op.kind.name(),
        key: op.key.as_str(),
        via: setup.name(op.via),
        coordinator: op.coordinator.map(|(node, _)| setup.name(node)),
        start_ms: millis(op.start),
        end_ms: end.map(|end| millis(end.at)),
        outcome: end.map(|end| end.outcome.name()),
        values,
        replies: end
            .map(|end| end.replies.iter().map(|node| setup.name(*node)).collect())
            .unwrap_or_default(),
        error: op.error_by(recording.len(), setup),
    }
}
