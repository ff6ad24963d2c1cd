//! The JavaScript class `Cluster`. It takes strings and numbers, and returns objects in the format of `ringside run --json`. Invalid input
//! throws an `Error` with the same message as the command line.
//!
//! Every argument is a `JsValue`: otherwise a wrong type would abort the wasm instance, and all other clusters with it.

#![allow(clippy::needless_pass_by_value, reason = "JavaScript hands its values over")]

mod room;
mod tuned;

use super::Cluster;
use crate::state::embed::milliseconds;
use js_sys::{Error, JSON};
use ringside_player::Seek;
use ringside_scene::markdown::Styled;
use ringside_scene::{Hues, Palette, Size, Theme};
use ringside_sim::lesson::Spot;
use ringside_sim::scenario::file_text;
use serde::Serialize;
use serde_json::{Map, Value as Json, json};
use std::fmt::Display;
use wasm_bindgen::JsValue;
use wasm_bindgen::prelude::wasm_bindgen;

type Thrown<T> = Result<T, JsValue>;

/// An independent cluster: `new Cluster({ nodes: 5, n: 3, r: 2, w: 2, seed: 7 })`.
/// Instead of settings, the constructor also accepts a scenario's text or a link.
#[wasm_bindgen(js_name = Cluster)]
#[derive(Debug)]
pub struct Class(Cluster);

#[wasm_bindgen(js_class = Cluster)]
impl Class {
    /// Opens a cluster and goes to the moment of a link. Without an argument the cluster has the default settings.
    ///
    /// # Errors
    /// What is wrong with the argument.
    #[wasm_bindgen(constructor)]
    pub fn new(given: JsValue) -> Thrown<Self> {
        let mut class = Self::open(given, JsValue::UNDEFINED)?;
        class.0.finish_comparison().map_err(thrown)?;
        while !class.0.head_on() {}
        Ok(class)
    }

    /// As the constructor, but the clock stays at the beginning: `headOn` goes to the moment of a link, a little at a
    /// time. `seed` replaces the scenario's seed.
    ///
    /// # Errors
    /// What is wrong with the argument.
    pub fn open(given: JsValue, seed: JsValue) -> Thrown<Self> {
        let given = word(&given)?.unwrap_or_else(|| "{}".to_owned());
        Cluster::open(&given, word(&seed)?.as_deref()).map(Self).map_err(thrown)
    }

    /// The text of a scenario file, for `open`.
    ///
    /// # Errors
    /// The file is too long, or is no text.
    #[wasm_bindgen(js_name = fileText)]
    pub fn file_text(bytes: &[u8]) -> Thrown<String> {
        file_text(bytes).map_err(thrown)
    }

    /// Sends a client's write. `options` are the other keys of such a step: `via`, `client`, `context`, `id`. Returns
    /// the id of the operation.
    ///
    /// # Errors
    /// The key, the value or an option is invalid.
    pub fn put(&mut self, key: JsValue, value: JsValue, options: JsValue) -> Thrown<String> {
        let mut options = object(&options)?;
        options.insert("value".to_owned(), json!(word(&value)?));
        self.0.ask("put", &text(&key)?, options).map_err(thrown)
    }

    /// Sends a client's read of a key. Returns the id of the operation.
    ///
    /// # Errors
    /// The key or an option is invalid.
    pub fn get(&mut self, key: JsValue, options: JsValue) -> Thrown<String> {
        self.0.ask("get", &text(&key)?, object(&options)?).map_err(thrown)
    }

    /// Sends a client's delete of a key. Returns the id of the operation.
    ///
    /// # Errors
    /// The key or an option is invalid.
    pub fn delete(&mut self, key: JsValue, options: JsValue) -> Thrown<String> {
        self.0.ask("delete", &text(&key)?, object(&options)?).map_err(thrown)
    }

    /// Carries out a step of a scenario file: `{ crash: "A" }`, or its text, `crash = "A"`. Returns the id of the
    /// operation, if the step is one.
    ///
    /// # Errors
    /// The step is invalid, or impossible at this moment.
    pub fn apply(&mut self, step: JsValue) -> Thrown<Option<String>> {
        let step = match step.as_string() {
            Some(text) => text,
            None => super::source::fields(&object(&step)?),
        };
        self.0.apply(&step).map_err(thrown)
    }

    /// Runs until the cluster is quiet, or for a duration: `run("20ms")`.
    ///
    /// # Errors
    /// The argument is not a duration.
    pub fn run(&mut self, lasts: JsValue) -> Thrown<()> {
        self.0.run(word(&lasts)?.as_deref()).map_err(thrown)
    }

    /// Goes on by one event, or by `n` of `event`, `message`, `request` or `gossip round`.
    ///
    /// # Errors
    /// There is no such unit, or `n` is not a whole number.
    pub fn step(&mut self, n: JsValue, unit: JsValue) -> Thrown<()> {
        self.0.step(count(&n)?, word(&unit)?.as_deref().unwrap_or("event")).map_err(thrown)
    }

    /// As `step`, but backwards.
    ///
    /// # Errors
    /// There is no such unit, or `n` is not a whole number.
    pub fn back(&mut self, n: JsValue, unit: JsValue) -> Thrown<()> {
        self.0.back(count(&n)?, word(&unit)?.as_deref().unwrap_or("event")).map_err(thrown)
    }

    /// Goes to a moment, `"120ms"` or `"end"`, or to a number of events, `18`.
    ///
    /// # Errors
    /// The argument is neither a moment nor a number.
    pub fn seek(&mut self, when: JsValue) -> Thrown<()> {
        self.0.head_for(&text(&when)?).map_err(thrown)?;
        while !self.0.head_on() {}
        Ok(())
    }

    /// As `seek`, but only sets the destination: `headOn` goes there.
    ///
    /// # Errors
    /// The argument is neither a moment nor a number.
    #[wasm_bindgen(js_name = headFor)]
    pub fn head_for(&mut self, when: JsValue) -> Thrown<()> {
        self.0.head_for(&text(&when)?).map_err(thrown)
    }

    /// As `headFor`, but a time after the end of the scenario's story is clamped to that end.
    ///
    /// # Errors
    /// The argument is neither a moment nor a number.
    #[wasm_bindgen(js_name = beginAt)]
    pub fn begin_at(&mut self, when: JsValue) -> Thrown<()> {
        self.0.begin_at(&text(&when)?).map_err(thrown)
    }

    /// Goes a little further towards the destination. Returns whether it is reached.
    #[wasm_bindgen(js_name = headOn)]
    pub fn head_on(&mut self) -> bool {
        self.0.head_on()
    }

    /// An operation, in the form of `run --json`.
    ///
    /// # Errors
    /// No operation has that id so far.
    pub fn op(&self, id: JsValue) -> Thrown<JsValue> {
        self.0.op(&text(&id)?).map(|op| given(&op)).map_err(thrown)
    }

    /// The operations so far.
    #[must_use]
    pub fn ops(&self) -> JsValue {
        given(&self.0.ops())
    }

    /// The verdict on every property at this moment.
    #[must_use]
    pub fn claims(&self) -> JsValue {
        given(&self.0.claims())
    }

    /// `{ position, events, at_ms, playing }`.
    #[must_use]
    pub fn state(&self) -> JsValue {
        given(&self.0.state())
    }

    /// The settings in force, by the keys of `[cluster]`.
    #[must_use]
    pub fn config(&self) -> JsValue {
        given(&self.0.config())
    }

    /// Changes settings from here on: `set({ r: 1 })`.
    ///
    /// # Errors
    /// A setting is invalid, or cannot change during a run.
    pub fn set(&mut self, config: JsValue) -> Thrown<()> {
        self.0.set(object(&config)?).map_err(thrown)
    }

    /// The link that opens this run at this moment.
    #[must_use]
    pub fn link(&self) -> String {
        self.0.link()
    }

    /// The digest of the run so far: 16 hex digits.
    #[must_use]
    pub fn digest(&self) -> String {
        self.0.digest()
    }

    /// The trace as `ringside run --trace` writes it.
    #[wasm_bindgen(js_name = exportTrace)]
    #[must_use]
    pub fn export_trace(&self) -> String {
        self.0.trace()
    }

    /// A view of this moment as an SVG file; the ring where none is named. `options` are `size`, `bare` and `hide`.
    ///
    /// # Errors
    /// There is no such view or option, or nothing to be seen in it yet.
    #[wasm_bindgen(js_name = exportSvg)]
    pub fn export_svg(&self, view: JsValue, options: JsValue) -> Thrown<String> {
        self.0.svg(word(&view)?.as_deref().unwrap_or("ring"), &object(&options)?).map_err(thrown)
    }

    /// Starts the clock; at the end, from the beginning.
    pub fn play(&mut self) {
        self.0.play();
    }

    /// Stops the clock.
    pub fn pause(&mut self) {
        self.0.show(Seek::Pause);
    }

    /// Moves the clock on by this many real milliseconds.
    pub fn frame(&mut self, ms: f64) {
        self.0.frame(ms);
    }

    /// Tells playback which view the player shows, if it keeps to one.
    ///
    /// # Errors
    /// There is no such view.
    pub fn watch(&mut self, view: Option<String>) -> Thrown<()> {
        self.0.watch(view.as_deref()).map_err(thrown)
    }

    /// The scrubber's value and its maximum.
    #[must_use]
    pub fn notches(&self) -> Vec<f64> {
        self.0.session.notches().map(|notch| notch as f64).into()
    }

    /// The argument of `seek` for a value of the scrubber: a number of events, or a time between two events.
    #[wasm_bindgen(js_name = momentOfNotch)]
    #[must_use]
    pub fn moment_of_notch(&self, notch: u32) -> String {
        let Spot { position, at } = self.0.session.spot_of_notch(notch.into());
        if self.0.session.recording().trace().time_of(position) == at {
            position.to_string()
        } else {
            milliseconds(at)
        }
    }

    /// Simulates a little more of the run. Returns whether all of it is simulated.
    #[wasm_bindgen(js_name = lookAhead)]
    pub fn look_ahead(&mut self) -> bool {
        self.0.look_ahead()
    }

    /// Whether a challenge is searching for a counterexample.
    #[wasm_bindgen(js_name = isSearching)]
    #[must_use]
    pub fn is_searching(&self) -> bool {
        self.0.session.is_searching()
    }

    /// Does a short part of that search, and says whether there is more to do.
    #[wasm_bindgen(js_name = searchOn)]
    pub fn search_on(&mut self) -> bool {
        self.0.session.search_on()
    }

    /// Says where the run ended, if the part that is simulated has reached the memory limit.
    #[must_use]
    pub fn incomplete(&self) -> Option<String> {
        crate::package::incomplete(self.0.session.recording())
    }

    /// Seeks to the moment that the scenario's static figure shows. With `view`, it uses the figure of that view.
    #[wasm_bindgen(js_name = goToFigure)]
    pub fn go_to_figure(&mut self, view: JsValue) {
        self.0.go_to_figure(view.as_string().as_deref());
    }

    /// Goes to one of the `markers`, counted from 1.
    ///
    /// # Errors
    /// There is no such marker.
    #[wasm_bindgen(js_name = goToMarker)]
    pub fn go_to_marker(&mut self, number: JsValue) -> Thrown<()> {
        self.0.go_to_marker(count(&number)? as usize).map_err(thrown)
    }

    /// The moment that shows the outcome of a step of the scenario's text, counted from 0; none if it never happens.
    #[wasm_bindgen(js_name = stepMoment)]
    pub fn step_moment(&mut self, source: JsValue, step: JsValue) -> Option<String> {
        self.0.step_moment(&source.as_string()?, step.as_f64()? as usize)
    }

    /// Whether the run has many tokens, or many events so far.
    #[wasm_bindgen(js_name = isLarge)]
    #[must_use]
    pub fn is_large(&self) -> bool {
        self.0.is_large()
    }

    /// The name of the view that is displayed for the requested view, which may be omitted.
    ///
    /// # Errors
    /// There is no such view.
    #[wasm_bindgen(js_name = viewName)]
    pub fn view_name(&self, asked: JsValue) -> Thrown<String> {
        self.0.shown(word(&asked)?.as_deref()).map(|view| view.name().to_owned()).map_err(thrown)
    }

    /// Does one slice of the search behind `violations`. Returns whether the search is complete.
    #[wasm_bindgen(js_name = checkAhead)]
    pub fn check_ahead(&self) -> bool {
        self.0.check_ahead().is_some()
    }

    /// Shows the latest story beside the same steps under other settings: `compare("r=2 w=2")`.
    ///
    /// # Errors
    /// The settings are invalid, or the story cannot be compared.
    pub fn compare(&mut self, versus: JsValue) -> Thrown<()> {
        self.0.compare(&text(&versus)?).map_err(thrown)
    }

    /// As `compare`, but `compareOn` has to simulate a long story.
    ///
    /// # Errors
    /// As `compare`.
    #[wasm_bindgen(js_name = beginComparison)]
    pub fn begin_comparison(&mut self, versus: JsValue) -> Thrown<()> {
        self.0.begin_comparison(&text(&versus)?).map_err(thrown)
    }

    /// Simulates a little more of the comparison that `beginComparison` or a link has begun. Returns whether it is ready.
    ///
    /// # Errors
    /// The story cannot be compared.
    #[wasm_bindgen(js_name = compareOn)]
    pub fn compare_on(&mut self) -> Thrown<bool> {
        self.0.compare_on().map_err(thrown)
    }

    /// Simulates a little more of the run, unless `goToFigure` has all that it needs. Returns whether it has.
    #[wasm_bindgen(js_name = simulateForFigure)]
    pub fn simulate_for_figure(&mut self) -> bool {
        self.0.simulate_for_figure()
    }

    /// Sets a display attribute of the embed, which changes the drawing but not the run: `present("bare", true)`.
    ///
    /// # Errors
    /// The attribute or its value is invalid.
    pub fn present(&mut self, name: JsValue, value: JsValue) -> Thrown<()> {
        let (name, value) = (text(&name)?, text(&value)?);
        if name == "node" {
            let setup = self.0.session.recording().setup();
            self.0.presentation = self.0.presentation.about(setup, &value).map_err(thrown)?;
            return Ok(());
        }
        self.0.presentation.set(&name, &value).map_err(thrown)
    }

    /// Makes playback pause at the stops of the scenario's lesson.
    ///
    /// # Errors
    /// The scenario has no lesson.
    pub fn teach(&mut self) -> Thrown<()> {
        self.0.teach().map_err(thrown)
    }

    /// Adds the scenario's challenge to the controls.
    ///
    /// # Errors
    /// The scenario has no challenge, or its story is too long.
    #[wasm_bindgen(js_name = beginChallenge)]
    pub fn begin_challenge(&mut self) -> Thrown<()> {
        self.0.begin_challenge().map_err(thrown)
    }

    /// What is wrong with the scenario's challenge, or which settings solve it.
    #[wasm_bindgen(js_name = challengeAdvice)]
    #[must_use]
    pub fn challenge_advice(&self) -> Option<String> {
        self.0.challenge_advice()
    }

    /// What the sliders, the lesson and the challenge of an embed show.
    pub fn controls(&mut self) -> JsValue {
        given(&self.0.controls())
    }

    /// The nodes that a reader can click in a picture of this size.
    ///
    /// # Errors
    /// There is no such view.
    pub fn nodes(&self, width: f64, height: f64, view: JsValue) -> Thrown<JsValue> {
        Ok(given(&self.0.nodes(Size { width, height }, word(&view)?.as_deref()).map_err(thrown)?))
    }

    /// Performs a reader's gesture, such as `["node", "A"]`, and plays to its outcome. Returns whether the run has changed.
    ///
    /// # Errors
    /// Why it is not possible.
    pub fn perform(&mut self, gesture: JsValue, still: bool) -> Thrown<bool> {
        let gesture: Json = serde_json::from_str(&text(&gesture)?).map_err(thrown)?;
        let words: Vec<&str> = gesture.as_array().into_iter().flatten().filter_map(Json::as_str).collect();
        self.0.perform(&words, still).map_err(thrown)
    }

    /// The picture as an SVG element of this size in CSS pixels. `view` is `both`, the name of a view, or omitted to follow the narration.
    /// `hues` is `wong` or `tol`.
    ///
    /// # Errors
    /// There is no such view, or there are no such hues.
    pub fn picture(
        &self,
        width: f64,
        height: f64,
        view: JsValue,
        hues: JsValue,
        dark: bool,
    ) -> Thrown<String> {
        let (view, wanted) = (word(&view)?, word(&hues)?);
        let wanted = wanted.as_deref().unwrap_or(Hues::default().name());
        let hues = Hues::ALL.into_iter().find(|hues| hues.name() == wanted);
        let hues = hues.ok_or_else(|| thrown("the palettes are: wong, tol"))?;
        let theme = if dark { Theme::Dark } else { Theme::Light };
        let room = Size { width, height };
        self.0.picture(room, view.as_deref(), Palette { theme, hues }).map_err(thrown)
    }

    /// The buttons that overlay `picture`, as an SVG element; empty if the view has none.
    ///
    /// # Errors
    /// `view` cannot be converted to text.
    pub fn buttons(&self, width: f64, height: f64, view: JsValue, without_nodes: bool) -> Thrown<String> {
        Ok(self.0.buttons(Size { width, height }, word(&view)?.as_deref(), without_nodes))
    }

    /// Presses the button of this name. Returns the id of the operation, if it begins one.
    ///
    /// # Errors
    /// There is no such button now.
    pub fn press(&mut self, label: JsValue) -> Thrown<Option<String>> {
        self.0.press(&text(&label)?).map_err(thrown)
    }

    /// The text beside the picture of `view`: `{ lead, rest, spans, setting, title }`.
    #[must_use]
    pub fn words(&self, view: JsValue) -> JsValue {
        given(&self.0.words(view.as_string().as_deref()))
    }

    /// The scenario's language, label overrides and colours, which the embed applies to its controls.
    #[must_use]
    pub fn look(&self) -> JsValue {
        given(&self.0.look())
    }

    /// The keys, values and names of the run, one in each line.
    #[must_use]
    pub fn names(&self) -> String {
        crate::names::of(&self.0.session)
    }

    /// Parses inline Markdown into spans, each with the HTML tags that style it: `[[text, elements]]`.
    #[must_use]
    #[expect(clippy::unused_self, reason = "a player's parts have the cluster, and not the module")]
    pub fn styled(&self, markdown: JsValue) -> JsValue {
        given(&super::picture::spans(&Styled::parse(&markdown.as_string().unwrap_or_default())))
    }

    /// The notable moments of the run: `[{ position, at_ms, text }]`.
    #[must_use]
    pub fn markers(&self) -> JsValue {
        given(&self.0.markers())
    }

    /// The properties that the run violates: `[{ position, claim, owed, why }]`.
    #[must_use]
    pub fn violations(&self) -> JsValue {
        given(&self.0.violations())
    }
}

fn thrown(why: impl Display) -> JsValue {
    Error::new(&why.to_string()).into()
}

/// A Rust value as a JavaScript value.
fn given(value: &impl Serialize) -> JsValue {
    let text = serde_json::to_string(value).expect("plain structs of numbers and texts are JSON");
    JSON::parse(&text).expect("it was just written")
}

/// A string as it is, and any other value as JSON.
fn text(value: &JsValue) -> Thrown<String> {
    match value.as_string() {
        Some(text) => Ok(text),
        None => Ok(JSON::stringify(value)?.as_string().unwrap_or_default()),
    }
}

/// As `text`, for an argument that may be left out.
fn word(value: &JsValue) -> Thrown<Option<String>> {
    if value.is_undefined() || value.is_null() { Ok(None) } else { text(value).map(Some) }
}

/// The number of steps; 1 by default.
fn count(value: &JsValue) -> Thrown<u32> {
    let Some(count) = word(value)? else { return Ok(1) };
    count
        .parse()
        .map_err(|_| thrown(format!("the number of steps must be a whole number such as 3, not {count}")))
}

/// The fields of an object; none if the argument was left out.
fn object(value: &JsValue) -> Thrown<Map<String, Json>> {
    if value.is_undefined() || value.is_null() {
        return Ok(Map::new());
    }
    let text = text(value)?;
    serde_json::from_str(&text)
        .map_err(|_| thrown(format!("this must be an object such as {{ via: \"A\" }}, not {text}")))
}
