//! Paints marks on a 2D context.

use js_sys::JsString;
use ringside_scene::mark::{Anchor, Lettering, Stroke};
use ringside_scene::svg::{MONO, PLAIN};
use ringside_scene::{Ink, Inks, Mark, Point, Shape, runs};
use ringside_sim::look::RIGHT_TO_LEFT;
use std::cell::{Cell, RefCell};
use std::collections::BTreeMap;
use std::f64::consts::{FRAC_PI_2, TAU};
use wasm_bindgen::JsCast;
use wasm_bindgen::prelude::wasm_bindgen;
use web_sys::{CanvasRenderingContext2d, CanvasWindingRule};

#[wasm_bindgen]
extern "C" {
    /// The 2D canvas context, with bindings that take JavaScript strings, so that cached texts need no conversion.
    type Lettered;

    #[wasm_bindgen(method, js_name = fillText)]
    fn fill_text(this: &Lettered, text: &JsString, x: f64, y: f64);

    #[wasm_bindgen(method, js_name = strokeText)]
    fn stroke_text(this: &Lettered, text: &JsString, x: f64, y: f64);

    #[wasm_bindgen(method, setter)]
    fn set_font(this: &Lettered, font: &JsString);

    #[wasm_bindgen(method, js_name = measureText)]
    fn measure_text(this: &Lettered, text: &JsString) -> Measured;

    type Measured;

    #[wasm_bindgen(method, getter)]
    fn width(this: &Measured) -> f64;
}

thread_local! {
    /// JavaScript strings of painted texts. Names and numbers recur in every frame, and converting a text takes about
    /// as long as painting it.
    static TEXTS: RefCell<BTreeMap<String, JsString>> = RefCell::default();
}
/// The most strings that are cached.
const MOST: usize = 500;

/// A text as a JavaScript string.
fn js(text: &str) -> JsString {
    TEXTS.with_borrow_mut(|texts| {
        if let Some(known) = texts.get(text) {
            return known.clone();
        }
        if texts.len() >= MOST {
            texts.clear();
        }
        let new = JsString::from(text);
        texts.insert(text.to_owned(), new.clone());
        new
    })
}

/// Width of the rim behind a text, in pixels.
const RIM: f64 = 4.0;

/// Paints the marks in their order.
pub(super) fn paint(context: &CanvasRenderingContext2d, marks: &[Mark], inks: &Inks, forced: bool) {
    let painter = Painter {
        context,
        inks,
        forced,
        filled: Cell::new(None),
        lined: Cell::new(None),
        set: Cell::new(None),
    };
    context.set_line_cap("round");
    context.set_line_join("round");
    for mark in marks {
        // Forced-colours mode has no faint colour, and the system's grey is unpredictable, so draw hairlines translucent instead.
        let faint = forced && mark.stroke.is_some_and(|stroke| stroke.ink == Ink::Hair);
        context.set_global_alpha(if faint { mark.opacity * 0.4 } else { mark.opacity });
        painter.mark(mark);
    }
}

struct Painter<'a> {
    context: &'a CanvasRenderingContext2d,
    inks: &'a Inks,
    /// Whether the visitor's system forces its own colours.
    forced: bool,
    /// The current settings of the context: comparing them costs less than setting them again.
    filled: Cell<Option<Ink>>,
    lined: Cell<Option<Ink>>,
    set: Cell<Option<(Lettering, bool)>>,
}

impl Painter<'_> {
    fn mark(&self, mark: &Mark) {
        match &mark.shape {
            Shape::Text { at, text, lettering } => match runs::of(text, *lettering) {
                Some(runs) => self.runs(*at, &runs, mark.fill),
                None => self.text(*at, text, (*lettering, false), mark.fill),
            },
            Shape::Arc { .. } | Shape::Circle { .. } | Shape::Path { .. } | Shape::Curve { .. } => {
                self.outline(&mark.shape);
                if let Some(ink) = mark.fill {
                    self.fill_with(ink);
                    self.context.fill_with_canvas_winding_rule(CanvasWindingRule::Nonzero);
                    // Without its hue, a shape in a node's colour needs an outline to be seen.
                    if self.forced && mark.stroke.is_none() && matches!(ink, Ink::Node(_)) {
                        self.stroke(Stroke::solid(Ink::Text, 1.0));
                    }
                }
                if let Some(stroke) = mark.stroke {
                    self.stroke(stroke);
                }
            }
        }
    }

    /// Makes the shape the current path. A negative radius counts as 0, since the context refuses it.
    fn outline(&self, shape: &Shape) {
        let context = self.context;
        context.begin_path();
        match shape {
            Shape::Arc { centre, inner, outer, start, sweep } => {
                let (from, to) = (start - FRAC_PI_2, start + sweep - FRAC_PI_2);
                self.circular(*centre, *outer, from, to, false);
                if inner < outer {
                    self.circular(*centre, *inner, to, from, true);
                    context.close_path();
                }
            }
            Shape::Circle { centre, radius } => self.circular(*centre, *radius, 0.0, TAU, false),
            Shape::Path { points, closed } => {
                for (at, point) in points.iter().enumerate() {
                    if at == 0 {
                        context.move_to(point.x, point.y);
                    } else {
                        context.line_to(point.x, point.y);
                    }
                }
                if *closed {
                    context.close_path();
                }
            }
            Shape::Curve { from, control, to } => {
                context.move_to(from.x, from.y);
                context.quadratic_curve_to(control.x, control.y, to.x, to.y);
            }
            Shape::Text { .. } => {}
        }
    }

    fn circular(&self, centre: Point, radius: f64, from: f64, to: f64, back: bool) {
        // Only a negative radius would be refused.
        let _ = self.context.arc_with_anticlockwise(centre.x, centre.y, radius.max(0.0), from, to, back);
    }

    fn stroke(&self, stroke: Stroke) {
        let context = self.context;
        self.line_with(stroke.ink);
        context.set_line_width(stroke.width);
        if let Some([dash, gap]) = stroke.dashes() {
            context.set_line_cap("butt");
            self.dashes(&js_sys::Array::of2(&dash.into(), &gap.into()));
            context.stroke();
            self.dashes(&js_sys::Array::new());
            context.set_line_cap("round");
        } else {
            context.stroke();
        }
    }

    fn dashes(&self, lengths: &js_sys::Array) {
        // `setLineDash` fails only for lengths that are not numbers.
        let _ = self.context.set_line_dash(lengths);
    }

    /// Paints one line of a callout, centred at `at`. Each of the `runs` is a part of the text in one style.
    fn runs(&self, at: Point, runs: &[runs::Run<'_>], fill: Option<Ink>) {
        let width = |run: &runs::Run<'_>| {
            self.font((run.lettering, run.italic));
            self.context.unchecked_ref::<Lettered>().measure_text(&js(run.text)).width()
        };
        let mut x = at.x - runs.iter().map(width).sum::<f64>() / 2.0;
        for (run, is_reversed) in &runs::from_left(runs) {
            let text: String = if *is_reversed {
                std::iter::once(RIGHT_TO_LEFT).chain(run.text.chars()).collect()
            } else {
                run.text.trim_start_matches(RIGHT_TO_LEFT).to_owned()
            };
            self.text(Point::new(x, at.y), &text, (run.lettering.anchor(Anchor::Start), run.italic), fill);
            x += width(run);
        }
    }

    fn font(&self, font @ (lettering, italic): (Lettering, bool)) {
        if self.set.replace(Some(font)) == Some(font) {
            return;
        }
        let (style, weight) = (if italic { "italic " } else { "" }, if lettering.bold { 600 } else { 400 });
        let family = if lettering.mono { MONO } else { PLAIN };
        self.context
            .unchecked_ref::<Lettered>()
            .set_font(&js(&format!("{style}{weight} {}px {family}", lettering.size)));
        self.context.set_text_baseline("alphabetic");
        self.context.set_text_align(match lettering.anchor {
            Anchor::Start => "left",
            Anchor::Middle => "center",
            Anchor::End => "right",
        });
    }

    fn text(&self, at: Point, text: &str, font @ (lettering, _): (Lettering, bool), fill: Option<Ink>) {
        let (context, lettered) = (self.context, self.context.unchecked_ref::<Lettered>());
        let text = js(text);
        self.font(font);
        // The same offset as in SVG: a browser's own `middle` baseline is elsewhere.
        let y = at.y + lettering.size * 0.35;
        if lettering.halo {
            self.line_with(Ink::Ground);
            context.set_line_width(RIM);
            lettered.stroke_text(&text, at.x, y);
        }
        if let Some(ink) = fill {
            self.fill_with(ink);
            lettered.fill_text(&text, at.x, y);
        }
    }

    fn fill_with(&self, ink: Ink) {
        if self.filled.replace(Some(ink)) != Some(ink) {
            self.context.set_fill_style_str(&self.css(ink));
        }
    }

    fn line_with(&self, ink: Ink) {
        let ink = if self.forced && matches!(ink, Ink::Node(_)) { Ink::Text } else { ink };
        if self.lined.replace(Some(ink)) != Some(ink) {
            self.context.set_stroke_style_str(&self.css(ink));
        }
    }

    fn css(&self, ink: Ink) -> String {
        if self.forced {
            return system(ink).to_owned();
        }
        self.inks.rgb(ink).css()
    }
}

/// The system's colours, where it forces them. Letters and patterns then distinguish the nodes.
const fn system(ink: Ink) -> &'static str {
    match ink {
        Ink::Ground | Ink::Shade | Ink::Node(_) | Ink::OnAnswer(_) => "Canvas",
        Ink::Hair | Ink::Text | Ink::Muted | Ink::Rim | Ink::OnNode(_) | Ink::Answer(_) | Ink::Alarm => {
            "CanvasText"
        }
    }
}
