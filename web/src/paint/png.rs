//! Marks as a PNG.

use ringside_scene::{Ink, Inks, Mark, Size};
use wasm_bindgen::JsCast;
use web_sys::{CanvasRenderingContext2d, HtmlCanvasElement};

/// PNG pixels per drawing pixel: enough to be sharp on a full-screen slide.
const SCALE: f64 = 3.0;

/// A drawing as a `data:` URL; `None` where the browser gives no canvas of that size, or does not let it be read.
pub(crate) fn png(marks: &[Mark], size: Size, inks: &Inks) -> Option<String> {
    let canvas = web_sys::window()?.document()?.create_element("canvas").ok()?;
    let canvas: HtmlCanvasElement = canvas.dyn_into().ok()?;
    canvas.set_width((size.width * SCALE).round() as u32);
    canvas.set_height((size.height * SCALE).round() as u32);
    let context: CanvasRenderingContext2d = canvas.get_context("2d").ok()??.dyn_into().ok()?;
    // A browser that resists fingerprinting reads noise or white from a blank canvas. Others change only the lowest bits.
    if context.get_image_data(0.0, 0.0, 4.0, 1.0).ok()?.data().iter().any(|byte| *byte >= 8) {
        return None;
    }
    context.set_transform(SCALE, 0.0, 0.0, SCALE, 0.0, 0.0).ok()?;
    context.set_fill_style_str(&inks.rgb(Ink::Ground).css());
    context.fill_rect(0.0, 0.0, size.width, size.height);
    super::canvas::paint(&context, marks, inks, false);
    // A canvas that is too large gives a URL without any data.
    canvas.to_data_url().ok().filter(|address| address.starts_with("data:image/png"))
}
