//! The page's calls to the worker, and the decoding of its replies.

use crate::state::offer::Offer;
use crate::state::share;
use js_sys::{Array, Error, Float64Array, Promise, Uint8Array};
use ringside_player::{Question, Session};
use ringside_scene::markdown::plain;
use ringside_scene::quorum_table::Figures;
use ringside_sim::share::acts_to_bytes;
use ringside_sim::{Judged, ScenarioFile};
use std::fmt::Display;
use std::pin::Pin;
use wasm_bindgen::prelude::wasm_bindgen;
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::JsFuture;

#[wasm_bindgen]
extern "C" {
    #[wasm_bindgen(js_name = ringsideJudges, catch)]
    fn call_read(name: &str, file: &Uint8Array) -> Result<Promise, JsValue>;

    #[wasm_bindgen(js_name = ringsideJudges, catch)]
    fn call_write(name: &str, scenario: &Uint8Array, acts: &Uint8Array) -> Result<Promise, JsValue>;

    #[wasm_bindgen(js_name = ringsideJudges, catch)]
    fn call_with_text(name: &str, text: &str) -> Result<Promise, JsValue>;

    #[wasm_bindgen(js_name = ringsideJudges, catch)]
    fn call_check(
        name: &str,
        scenario: &Uint8Array,
        acts: &Uint8Array,
        length: f64,
        position: f64,
    ) -> Result<Promise, JsValue>;

    #[wasm_bindgen(js_name = ringsideJudges, catch)]
    fn call_predict(name: &str, scenario: &Uint8Array, n: u32, r: u32, w: u32) -> Result<Promise, JsValue>;

    #[wasm_bindgen(js_name = ringsideJudges, catch)]
    fn call_predict_grid(name: &str, scenario: &Uint8Array, n: u32) -> Result<Promise, JsValue>;
}

/// The WARS model's prediction for a scenario, in the form that `ringside_scene::charts::Predicted` reads.
///
/// # Errors
/// The worker cannot be reached, or a number is out of range.
pub(crate) async fn predict(scenario: &[u8], n: u32, r: u32, w: u32) -> Result<Vec<f64>, String> {
    let numbers = answer(call_predict("predict", &Uint8Array::from(scenario), n, r, w)).await?;
    Ok(Float64Array::new(&numbers).to_vec())
}

/// The model's predictions for all R and W of `n` replicas.
///
/// # Errors
/// The worker cannot be reached, or `n` is out of range.
pub(crate) async fn predict_grid(scenario: &[u8], n: u32) -> Result<Option<Figures>, String> {
    let numbers = answer(call_predict_grid("predictGrid", &Uint8Array::from(scenario), n)).await?;
    Ok(Figures::from_numbers(n, &Float64Array::new(&numbers).to_vec()))
}

/// The scenario in a file.
///
/// # Errors
/// The error in the file and its place; or that the worker cannot be reached.
pub(crate) async fn read(file: &Uint8Array) -> Result<ScenarioFile, String> {
    let read = bytes(call_read("read", file)).await?;
    ScenarioFile::from_encoded(&read).map_err(told)
}

/// The checkers' verdicts on a run.
///
/// # Errors
/// The worker cannot be reached.
pub(crate) async fn check(question: &Question) -> Result<Judged, String> {
    // Copy the bytes: posting a typed-array view into wasm memory would clone that whole memory to the worker.
    let (scenario, acts) = (Uint8Array::from(&*question.scenario), Uint8Array::from(&*question.acts));
    let (length, position) = (question.length as f64, question.position as f64);
    let judged = bytes(call_check("judge", &scenario, &acts, length, position)).await?;
    Judged::from_bytes(&judged).map_err(told)
}

/// What a session shows, for a document; or, with `as_challenge`, its unsolved challenge.
///
/// # Errors
/// The worker cannot be reached.
pub(crate) fn offer(
    session: &Session,
    as_challenge: bool,
) -> Pin<Box<dyn Future<Output = Result<Offer, String>>>> {
    if as_challenge {
        let [file, acts] =
            [session.opened_file().to_bytes(), acts_to_bytes(&[])].map(|bytes| Uint8Array::from(&*bytes));
        let called = call_write("write", &file, &acts);
        let unsolved = Offer {
            fragment: share::unsolved(session),
            title: plain(&session.opened().title),
            ..Offer::default()
        };
        return Box::pin(async move {
            Ok(Offer { text: answer(called).await?.as_string().unwrap_or_default(), ..unsolved })
        });
    }
    let called = call_with_text("excerpt", &share::fragment(&session.bookmark()));
    Box::pin(async {
        let texts = Array::from(&answer(called).await?);
        Ok(Offer::from_texts(std::array::from_fn(|at| texts.get(at as u32).as_string().unwrap_or_default())))
    })
}

/// The SVG of a scenario's text with its `#:player` line.
///
/// # Errors
/// Why there is no such figure, or that the worker cannot be reached.
pub(crate) async fn figure(text: &str) -> Result<String, String> {
    Ok(answer(call_with_text("figureOf", text)).await?.as_string().unwrap_or_default())
}

async fn bytes(called: Result<Promise, JsValue>) -> Result<Vec<u8>, String> {
    answer(called).await.map(|bytes| Uint8Array::new(&bytes).to_vec())
}

async fn answer(called: Result<Promise, JsValue>) -> Result<JsValue, String> {
    let answer = match called {
        Ok(promise) => JsFuture::from(promise).await,
        Err(thrown) => Err(thrown),
    };
    answer
        .map_err(|thrown| thrown.dyn_ref::<Error>().map_or_else(String::new, |error| error.message().into()))
}

fn told(error: impl Display) -> String {
    error.to_string()
}
