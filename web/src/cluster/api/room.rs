//! The methods of the JavaScript class `Cluster` for the height of a player's picture.

use super::{Class, Thrown, given, thrown, word};
use ringside_scene::Size;
use ringside_scene::figure::Extent;
use wasm_bindgen::JsValue;
use wasm_bindgen::prelude::wasm_bindgen;

#[wasm_bindgen(js_class = Cluster)]
impl Class {
    /// Chooses one picture height for the whole story. The picture is `width` by `height` if the story fits in that; otherwise it
    /// grows taller and is `widest` wide. Returns the new height if the picture has to grow.
    ///
    /// # Errors
    /// There is no such view.
    #[wasm_bindgen(js_name = chooseHeight)]
    pub fn choose_height(
        &mut self,
        width: f64,
        height: f64,
        widest: f64,
        view: JsValue,
    ) -> Thrown<Option<f64>> {
        self.0.choose_height(Size { width, height }, widest, word(&view)?.as_deref()).map_err(thrown)
    }

    /// Whether the story has few nodes and requests, and no workload.
    #[wasm_bindgen(js_name = isSmall)]
    #[must_use]
    pub fn is_small(&self) -> bool {
        Extent::suits(self.0.session.recording())
    }

    /// The longest caption of a small story as `[lead, rest]`, so that the player can reserve space for it.
    ///
    /// # Errors
    /// There is no such view.
    #[wasm_bindgen(js_name = longestCaption)]
    pub fn longest_caption(&self, view: JsValue) -> Thrown<JsValue> {
        let caption = self.0.longest_caption(word(&view)?.as_deref()).map_err(thrown)?;
        Ok(given(&[caption.lead, caption.rest]))
    }

    /// Undoes `chooseHeight`: the picture is laid out for whatever size the host gives it.
    #[wasm_bindgen(js_name = giveHeight)]
    pub fn give_height(&mut self) {
        self.0.give_height();
    }

    /// Lays the picture out at this size and scales it to its room, unless `chooseHeight` has chosen a size.
    ///
    /// # Errors
    /// `view` cannot be converted to text.
    #[wasm_bindgen(js_name = keepSize)]
    pub fn keep_size(&mut self, width: f64, height: f64, view: JsValue) -> Thrown<()> {
        self.0.keep_size(Size { width, height }, word(&view)?.as_deref());
        Ok(())
    }

    /// What the picture of this size lacks, as phrases such as `leaves out 2 requests`.
    ///
    /// # Errors
    /// There is no such view.
    pub fn lacks(&self, width: f64, height: f64, view: JsValue) -> Thrown<JsValue> {
        Ok(given(&self.0.lacks(Size { width, height }, word(&view)?.as_deref()).map_err(thrown)?))
    }
}
