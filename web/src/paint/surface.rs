//! A canvas that has the size of its element and the pixels of its screen.

use ringside_scene::{Fit, Inks, Mark, Size};
use std::cell::Cell;
use std::fmt;
use std::rc::Rc;
use wasm_bindgen::JsCast;
use wasm_bindgen::prelude::Closure;
use web_sys::{CanvasRenderingContext2d, HtmlCanvasElement, ResizeObserver};

/// The event after which a canvas is empty.
const RESTORED: &str = "contextrestored";

/// A canvas to paint on. It follows the size of its element until it is dropped.
pub(crate) struct Surface {
    canvas: HtmlCanvasElement,
    context: CanvasRenderingContext2d,
    /// The size of the element, and the factor by which CSS enlarges it.
    size: Rc<Cell<(Size, f64)>>,
    /// The size and the device pixel ratio that the canvas has now.
    fitted: Rc<Cell<(Size, f64)>>,
    observer: ResizeObserver,
    _resized: Closure<dyn FnMut()>,
    restored: Closure<dyn FnMut()>,
}

impl fmt::Debug for Surface {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("Surface").field("size", &self.size()).finish_non_exhaustive()
    }
}

impl Surface {
    /// Takes over a canvas; `None` where the browser gives no 2D context.
    pub(crate) fn new(canvas: HtmlCanvasElement) -> Option<Self> {
        let context = canvas.get_context("2d").ok()??.dyn_into().ok()?;
        let size = Rc::new(Cell::new(measure(&canvas)));
        let resized = {
            let (size, canvas) = (Rc::clone(&size), canvas.clone());
            Closure::new(move || size.set(measure(&canvas)))
        };
        let observer = ResizeObserver::new(resized.as_ref().unchecked_ref()).ok()?;
        observer.observe(&canvas);
        let never = (Size { width: 0.0, height: 0.0 }, 0.0);
        let fitted = Rc::new(Cell::new(never));
        // A browser that restarts its graphics process gives its canvases back empty.
        let restored = {
            let fitted = Rc::clone(&fitted);
            Closure::new(move || fitted.set(never))
        };
        canvas.add_event_listener_with_callback(RESTORED, restored.as_ref().unchecked_ref()).ok()?;
        Some(Self { canvas, context, size, fitted, observer, _resized: resized, restored })
    }

    /// Its size in CSS pixels.
    pub(crate) fn size(&self) -> Size {
        self.size.get().0
    }

    /// Gives the canvas as many pixels as it covers on the screen. Returns whether that emptied it.
    pub(crate) fn fit(&self) -> bool {
        let (size, zoom) = self.size.get();
        let ratio = web_sys::window().map_or(1.0, |window| window.device_pixel_ratio()) * zoom;
        let wanted = (size, ratio);
        if self.fitted.get() == wanted {
            return false;
        }
        self.fitted.set(wanted);
        self.canvas.set_width((wanted.0.width * ratio).round() as u32);
        self.canvas.set_height((wanted.0.height * ratio).round() as u32);
        true
    }

    /// Clears the canvas and paints these marks.
    /// With `fit`, they are in the view's layout coordinates and are scaled to the canvas.
    pub(crate) fn paint(&self, marks: &[Mark], fit: Option<Fit>, inks: &Inks, forced: bool) {
        let (size, ratio) = self.fitted.get();
        // A context takes any scale; an error here would mean that it is gone, and then nothing is drawn anyway.
        let _ = self.context.set_transform(ratio, 0.0, 0.0, ratio, 0.0, 0.0);
        self.context.clear_rect(0.0, 0.0, size.width, size.height);
        if let Some(Fit { scale, corner, .. }) = fit {
            let scale = ratio * scale;
            let _ = self.context.set_transform(scale, 0.0, 0.0, scale, corner.x * ratio, corner.y * ratio);
        }
        super::canvas::paint(&self.context, marks, inks, forced);
    }
}

/// The size of an element, and the factor by which CSS enlarges it. Measured only when the size changes, since it forces a layout.
fn measure(canvas: &HtmlCanvasElement) -> (Size, f64) {
    let size = Size { width: f64::from(canvas.client_width()), height: f64::from(canvas.client_height()) };
    // `clientWidth` is in whole pixels, so round the ratio to a tenth.
    // A scale below 1 may be the start of an animation, and is ignored.
    let scale = (canvas.get_bounding_client_rect().width() / size.width.max(1.0) * 10.0).round() / 10.0;
    (size, if scale > 1.0 { scale.max(zoom(canvas)) } else { zoom(canvas) })
}

/// The CSS zoom of an element; 1 if the browser does not report it.
fn zoom(canvas: &HtmlCanvasElement) -> f64 {
    let told = js_sys::Reflect::get(canvas, &"currentCSSZoom".into());
    told.ok().and_then(|zoom| zoom.as_f64()).filter(|zoom| *zoom > 0.0).unwrap_or(1.0)
}

impl Drop for Surface {
    fn drop(&mut self) {
        self.observer.disconnect();
        // Removing a listener that was added cannot fail.
        let restored = self.restored.as_ref().unchecked_ref();
        let _ = self.canvas.remove_event_listener_with_callback(RESTORED, restored);
    }
}
