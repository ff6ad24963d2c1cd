//! Each mark as an SVG element.

use super::{MONO, Paint, THEMED, Theming};
use crate::draw::mark::{Anchor, Ink, Lettering, Mark, Point, Shape, Stroke};
use crate::draw::runs;
use std::f64::consts::TAU;

#[derive(Default)]
pub(super) struct Writer {
    pub(super) out: String,
    pub(super) paint: Paint,
}

impl Writer {
    pub(super) fn raw(&mut self, text: &str) {
        self.out.push_str(text);
    }

    pub(super) fn escaped(&mut self, text: &str) {
        for letter in text.chars() {
            match letter {
                '<' => self.raw("&lt;"),
                '>' => self.raw("&gt;"),
                '&' => self.raw("&amp;"),
                '"' => self.raw("&quot;"),
                // XML has no way to write most control characters.
                letter if letter.is_control() || matches!(letter, '\u{FFFE}' | '\u{FFFF}') => {
                    self.out.push('\u{FFFD}');
                }
                letter => self.out.push(letter),
            }
        }
    }

    /// Writes a number with at most two decimals. It uses integers, to avoid the standard library's general float formatting.
    fn number(&mut self, number: f64) {
        let hundredths = libm::round(number * 100.0) as i64;
        if hundredths < 0 {
            self.out.push('-');
        }
        let hundredths = hundredths.unsigned_abs();
        self.out.push_str(&(hundredths / 100).to_string());
        let part = hundredths % 100;
        if part > 0 {
            self.out.push('.');
            self.out.push(char::from(b'0' + (part / 10) as u8));
            if !part.is_multiple_of(10) {
                self.out.push(char::from(b'0' + (part % 10) as u8));
            }
        }
    }

    pub(super) fn numbers(&mut self, numbers: &[f64]) {
        for (at, number) in numbers.iter().enumerate() {
            if at > 0 {
                self.out.push(' ');
            }
            self.number(*number);
        }
    }

    fn point(&mut self, command: &str, point: Point) {
        self.raw(command);
        self.numbers(&[point.x, point.y]);
    }

    pub(super) fn attribute(&mut self, name: &str, number: f64) {
        self.raw(" ");
        self.raw(name);
        self.raw("=\"");
        self.number(number);
        self.raw("\"");
    }

    fn ink(&mut self, ink: Ink) {
        let css = self.paint.0.rgb(ink).css();
        match (self.paint.1, themed_name(ink)) {
            (Theming::Variables, Some(name)) => {
                self.raw("var(--");
                self.raw(name);
                self.raw(",");
                self.raw(&css);
                self.raw(")");
            }
            _ => self.raw(&css),
        }
    }

    /// Writes one mark, or dots that [are alike](are_like_dots). Many dots share their paint, which is most of a dot's markup.
    pub(super) fn group(&mut self, marks: &[Mark]) {
        const MANY: usize = 8;
        if marks.len() < MANY {
            return marks.iter().for_each(|mark| self.mark(mark));
        }
        self.raw("<g");
        self.painted(marks[0].fill, None, 1.0);
        self.attribute("fill-opacity", marks[0].opacity);
        self.raw(">");
        for mark in marks {
            if let Shape::Circle { centre, radius } = mark.shape {
                self.circle(centre, radius);
                self.raw("/>");
            }
        }
        self.raw("</g>");
    }

    /// Each point is relative to the last. The corners of all boxes are then the same text, which compresses.
    fn polyline(&mut self, points: &[Point]) {
        // The steps lie between rounded points, so that no error adds up.
        let step = |from: f64, to: f64| (libm::round(to * 100.0) - libm::round(from * 100.0)) / 100.0;
        let Some(first) = points.first() else { return };
        self.point("M", *first);
        for (from, to) in points.iter().zip(&points[1..]) {
            self.point("l", Point::new(step(from.x, to.x), step(from.y, to.y)));
        }
    }

    fn circle(&mut self, centre: Point, radius: f64) {
        self.raw("<circle");
        self.attribute("cx", centre.x);
        self.attribute("cy", centre.y);
        self.attribute("r", radius);
    }

    pub(super) fn mark(&mut self, mark: &Mark) {
        match &mark.shape {
            Shape::Circle { centre, radius } => self.circle(*centre, *radius),
            Shape::Path { points, closed } => {
                self.raw("<path d=\"");
                self.polyline(points);
                self.raw(if *closed { "Z\"" } else { "\"" });
            }
            Shape::Curve { from, control, to } => {
                self.raw("<path d=\"");
                self.point("M", *from);
                self.point("Q", *control);
                self.point(" ", *to);
                self.raw("\"");
            }
            Shape::Arc { centre, inner, outer, start, sweep } => {
                self.raw("<path d=\"");
                self.arc(*centre, (*inner, *outer), *start, *sweep);
                self.raw("\"");
            }
            Shape::Text { lettering, .. } => {
                if lettering.halo {
                    self.text(mark, None, Some(Stroke::solid(Ink::Ground, 4.0)));
                }
                return self.text(mark, mark.fill, None);
            }
        }
        self.painted(mark.fill, mark.stroke, mark.opacity);
        self.raw("/>");
    }

    pub(super) fn painted(&mut self, fill: Option<Ink>, stroke: Option<Stroke>, opacity: f64) {
        self.paint("fill", fill);
        self.class(fill, stroke.map(|stroke| stroke.ink));
        if let Some(stroke) = stroke {
            self.paint("stroke", Some(stroke.ink));
            self.raw(" stroke-linejoin=\"round\"");
            self.attribute("stroke-width", stroke.width);
            if let Some(dashes) = stroke.dashes() {
                self.raw(" stroke-dasharray=\"");
                self.numbers(&dashes);
                self.raw("\"");
            } else {
                self.raw(" stroke-linecap=\"round\"");
            }
        }
        if opacity < 1.0 {
            self.attribute("opacity", opacity);
        }
    }

    fn paint(&mut self, what: &str, ink: Option<Ink>) {
        self.raw(" ");
        self.raw(what);
        self.raw("=\"");
        match ink {
            Some(ink) => self.ink(ink),
            None => self.raw("none"),
        }
        self.raw("\"");
    }

    /// Writes classes for the fill and the stroke: `f` or `s`, and a letter for the meaning of the ink. They let a style
    /// sheet substitute system colours in forced-colours mode.
    fn class(&mut self, fill: Option<Ink>, stroke: Option<Ink>) {
        let letter = |ink: Ink| match ink {
            Ink::Ground | Ink::OnAnswer(_) => 'g',
            Ink::Shade | Ink::Hair => 'h',
            Ink::Node(_) => 'n',
            Ink::Text | Ink::Muted | Ink::Rim | Ink::OnNode(_) | Ink::Answer(_) | Ink::Alarm => 't',
        };
        self.raw(" class=\"");
        if let Some(ink) = fill {
            self.out.push('f');
            self.out.push(letter(ink));
        }
        if let Some(ink) = stroke {
            self.raw(" s");
            self.out.push(letter(ink));
        }
        for (property, ink) in [(" fill-", fill), (" stroke-", stroke)] {
            if self.paint.1 == Theming::Classes
                && let Some(name) = ink.and_then(themed_name)
            {
                self.raw(property);
                self.raw(name);
            }
        }
        self.raw("\"");
    }

    /// SVG cannot draw a whole turn as one arc, so every arc is made of two.
    fn arc(&mut self, centre: Point, (inner, outer): (f64, f64), start: f64, sweep: f64) {
        let whole = sweep >= TAU - 1e-9;
        let angles = [start, start + sweep / 2.0, start + sweep];
        self.point("M", centre.polar(outer, angles[0]));
        for angle in &angles[1..] {
            self.arc_to(outer, '1', centre.polar(outer, *angle));
        }
        if inner < outer {
            self.point(if whole { "M" } else { "L" }, centre.polar(inner, angles[2]));
            for angle in [angles[1], angles[0]] {
                self.arc_to(inner, '0', centre.polar(inner, angle));
            }
            self.raw("Z");
        }
    }

    fn arc_to(&mut self, radius: f64, clockwise: char, to: Point) {
        self.raw("A");
        self.numbers(&[radius, radius]);
        self.raw(" 0 0 ");
        self.out.push(clockwise);
        self.raw(" ");
        self.numbers(&[to.x, to.y]);
    }

    fn text(&mut self, mark: &Mark, fill: Option<Ink>, stroke: Option<Stroke>) {
        let Shape::Text { at, text, lettering } = &mark.shape else { return };
        self.raw("<text");
        let runs = runs::of(text, *lettering);
        // LibreOffice would centre each `tspan` separately. So a centred text with styles begins at its estimated left end, and a
        // `style` attribute that LibreOffice ignores centres it again in browsers.
        let is_recentred =
            runs.is_some() && lettering.anchor == Anchor::Middle && self.paint.1 != Theming::Variables;
        let half = if is_recentred { lettering.width(text) / 2.0 } else { 0.0 };
        self.attribute("x", at.x - half);
        if is_recentred {
            self.raw(" style=\"text-anchor:var(--ringside-centred,middle);translate:");
            self.number(half);
            self.raw("px\"");
        }
        // The baseline lies about a third of the height below the middle. SVG viewers disagree on other ways to centre
        // text.
        self.attribute("y", at.y + lettering.size * 0.35);
        self.attribute("font-size", lettering.size);
        self.raw(match lettering.anchor {
            Anchor::Start => "",
            Anchor::Middle if is_recentred => "",
            Anchor::Middle => " text-anchor=\"middle\"",
            Anchor::End => " text-anchor=\"end\"",
        });
        if runs.is_some() {
            self.raw(" xml:space=\"preserve\"");
        }
        self.font(*lettering);
        self.painted(fill, stroke, mark.opacity);
        self.raw(">");
        match runs {
            Some(runs) => runs.iter().for_each(|run| self.run(run)),
            None => self.escaped(text),
        }
        self.raw("</text>");
    }

    fn run(&mut self, run: &runs::Run<'_>) {
        self.raw(if run.italic { "<tspan font-style=\"italic\"" } else { "<tspan" });
        self.font(run.lettering);
        self.raw(">");
        self.escaped(run.text);
        self.raw("</tspan>");
    }

    fn font(&mut self, lettering: Lettering) {
        if lettering.bold {
            self.raw(" font-weight=\"600\"");
        }
        if lettering.mono {
            self.raw(" font-family=\"");
            self.raw(MONO);
            self.raw(", DejaVu Sans Mono\"");
        }
    }
}

fn themed_name(ink: Ink) -> Option<&'static str> {
    THEMED.iter().find(|(themed, _)| *themed == ink).map(|(_, name)| *name)
}
