//! The encoder as a separate wasm module, which `static/export/` loads only to export a GIF.

#[cfg(target_arch = "wasm32")]
pub mod exports {
    //! See [`ringside_gif::Encoder`].
    #![allow(missing_docs, clippy::missing_errors_doc, reason = "each item forwards to the one of its name")]

    use wasm_bindgen::prelude::{JsError, wasm_bindgen};

    #[wasm_bindgen]
    #[derive(Debug)]
    pub struct Encoder(ringside_gif::Encoder);

    #[wasm_bindgen]
    impl Encoder {
        #[wasm_bindgen(constructor)]
        pub fn new(width: u16, height: u16) -> Result<Self, JsError> {
            Ok(Self(ringside_gif::Encoder::new(width, height)?))
        }

        pub fn add(&mut self, rgba: &[u8], duration_ms: u32) -> Result<(), JsError> {
            Ok(self.0.add(rgba, duration_ms)?)
        }

        pub fn finish(self) -> Result<Vec<u8>, JsError> {
            Ok(self.0.finish()?)
        }
    }
}

fn main() {}
