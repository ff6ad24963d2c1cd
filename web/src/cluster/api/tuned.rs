//! The methods of the JavaScript class `Cluster` for interactive figures and for looping playback.

use super::{Class, Thrown, given, text, thrown, word};
use ringside_player::Intent;
use ringside_scene::{Point, Size};
use wasm_bindgen::JsValue;
use wasm_bindgen::prelude::wasm_bindgen;

#[wasm_bindgen(js_class = Cluster)]
impl Class {
    /// Lets the reader change the parameters in a comma-separated list: `tune("r,w")`.
    ///
    /// # Errors
    /// One of them cannot work with this scenario.
    pub fn tune(&mut self, list: JsValue) -> Thrown<()> {
        self.0.tune(&text(&list)?).map_err(thrown)
    }

    /// Lets the reader choose among an author's cases, and shows the first: `cases("ONE: r=one; ALL: r=all")`.
    ///
    /// # Errors
    /// One of them cannot work with this scenario.
    pub fn cases(&mut self, cases: JsValue) -> Thrown<()> {
        self.0.cases(&text(&cases)?).map_err(thrown)
    }

    /// Repeats the story with further choices: `choose({ r: 2, down: ["B"] })`. Returns whether the run has changed.
    ///
    /// # Errors
    /// A choice is invalid, or cannot work with this scenario.
    pub fn choose(&mut self, choices: JsValue) -> Thrown<bool> {
        let choices = serde_json::from_str(&text(&choices)?);
        let choices =
            choices.map_err(|_| thrown("the choices must be an object such as { r: 2, down: [\"B\"] }"))?;
        self.0.choose(&choices).map_err(thrown)
    }

    /// A warning on the actions that have been dropped since the last call, if any.
    #[wasm_bindgen(js_name = takeWarning)]
    pub fn take_warning(&mut self) -> Option<String> {
        self.0.take_warning()
    }

    /// The choices in force, in the form that `choose` takes.
    #[must_use]
    pub fn choices(&self) -> JsValue {
        given(&self.0.choices())
    }

    /// Whether an interactive figure has the choices with which it opened, and no action of its reader.
    #[wasm_bindgen(js_name = hasOwnChoices)]
    #[must_use]
    pub fn has_own_choices(&self) -> bool {
        let session = &self.0.session;
        session.tuning().is_some_and(|tuning| {
            *tuning.choices() == tuning.tuner().opening() && tuning.further_actions(session.recording()) == 0
        })
    }

    /// The controls of an interactive figure, for a picture of this size; null unless `tune` or `cases` was called.
    ///
    /// # Errors
    /// `view` cannot be converted to text.
    pub fn tuned(&self, width: f64, height: f64, view: JsValue) -> Thrown<JsValue> {
        Ok(given(&self.0.tuned(Size { width, height }, word(&view)?.as_deref())))
    }

    /// Handles a pointer press on a grip (a draggable key or node), in a picture of this size.
    ///
    /// # Errors
    /// `view` cannot be converted to text.
    pub fn grab(&mut self, x: f64, y: f64, width: f64, height: f64, view: JsValue) -> Thrown<()> {
        self.0.grab(Point::new(x, y), Size { width, height }, word(&view)?.as_deref());
        Ok(())
    }

    /// Handles a move of the pointer that `grab` began to track. Returns whether the run has changed.
    ///
    /// # Errors
    /// Why the story cannot be repeated with the grip there.
    #[wasm_bindgen(js_name = dragTo)]
    pub fn drag_to(&mut self, x: f64, y: f64) -> Thrown<bool> {
        self.0.drag_to(Point::new(x, y)).map_err(thrown)
    }

    /// Ends the drag that `grab` began: a release if `is_released`, otherwise a cancellation.
    /// Returns whether the choices have changed.
    ///
    /// # Errors
    /// As `dragTo`.
    #[wasm_bindgen(js_name = letGo)]
    pub fn let_go(&mut self, is_released: bool) -> Thrown<bool> {
        self.0.let_go(is_released).map_err(thrown)
    }

    /// A key is pressed on the grip with this index. Returns whether the run has changed, or nothing if that key moves no grip.
    ///
    /// # Errors
    /// As `dragTo`.
    pub fn nudge(
        &mut self,
        index: usize,
        key: JsValue,
        width: f64,
        height: f64,
        view: JsValue,
    ) -> Thrown<Option<bool>> {
        let moved = self.0.nudge(index, &text(&key)?, Size { width, height }, word(&view)?.as_deref());
        moved.transpose().map_err(thrown)
    }

    /// Moves the grip with this index to a point on the ring. Returns whether the run has changed, or nothing for a point elsewhere.
    ///
    /// # Errors
    /// As `dragTo`.
    #[wasm_bindgen(js_name = moveTo)]
    pub fn move_to(
        &mut self,
        index: usize,
        x: f64,
        y: f64,
        width: f64,
        height: f64,
        view: JsValue,
    ) -> Thrown<Option<bool>> {
        let moved = self.0.move_to(index, Point::new(x, y), Size { width, height }, word(&view)?.as_deref());
        moved.transpose().map_err(thrown)
    }

    /// Sets whether the reader prefers reduced motion.
    #[wasm_bindgen(js_name = reduceMotion)]
    pub fn reduce_motion(&mut self, reduces: bool) {
        self.0.presentation = self.0.presentation.with_reduced_motion(reduces);
    }

    /// Sets whether playback loops: at the end it waits briefly, then starts over.
    #[wasm_bindgen(js_name = setLoop)]
    pub fn set_loop(&mut self, loops: bool) {
        self.0.show(Intent::Loop(loops));
    }
}
