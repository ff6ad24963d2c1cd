//! The SVG writer.
//!
//! A file draws correctly from its attributes alone. librsvg, CairoSVG and resvg lack CSS variables, media queries or
//! `paint-order`, so CSS only adds the dark theme and the choice of a layout.

mod sheet;

pub(crate) use sheet::Sheet;

use crate::draw::inks::Inks;
use crate::draw::mark::{Anchor, Ink, Lettering, Mark, Point, Shape, Stroke};
use crate::draw::palette::Palette;
use crate::draw::runs;
use crate::{Size, View};
use std::f64::consts::TAU;

/// How a drawing names its colours.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Colours {
    /// As literal colours from this palette.
    Of(Palette),
    /// As CSS variables like `--ink`, which a style sheet sets for each theme; without a style sheet the colours are light. Nodes
    /// keep their literal hues. Only browsers draw such a file.
    Variables,
}

/// The fonts of plain texts, the same as in the page's style sheet.
pub const PLAIN: &str = "system-ui, sans-serif";
/// The fonts of keys, values and versions.
pub const MONO: &str = "ui-monospace, monospace";

/// The colours that differ between the themes, with their names in CSS.
const THEMED: [(Ink, &str); 7] = [
    (Ink::Ground, "ground"),
    (Ink::Shade, "shade"),
    (Ink::Text, "ink"),
    (Ink::Muted, "quiet"),
    (Ink::Rim, "rim"),
    (Ink::Hair, "hair"),
    (Ink::Alarm, "alarm"),
];

/// How the colours that differ between the themes are written.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
enum Theming {
    #[default]
    Fixed,
    Variables,
    /// Literal light colours, with classes such as `fill-ink` by which a style sheet overrides them.
    Classes,
}

/// The colours of a drawing, and how they are written.
#[derive(Clone, Debug, Default)]
pub(crate) struct Paint(Inks, Theming);

impl Paint {
    pub(crate) const fn fixed(inks: Inks) -> Self {
        Self(inks, Theming::Fixed)
    }

    pub(crate) const fn variables(inks: Inks) -> Self {
        Self(inks, Theming::Variables)
    }

    /// The colours for a run's SVG file. The file follows its reader's theme, unless `palette` is given or the author has set the
    /// background or the text colour.
    pub(crate) fn of(view: &View<'_>, palette: Option<Palette>) -> Self {
        let inks = Inks::of(view.recording.file(), palette.unwrap_or_default());
        let theming = if palette.is_some() || inks.is_fixed() { Theming::Fixed } else { Theming::Classes };
        Self(inks, theming)
    }
}

/// An SVG document with these marks on the page's colour. `title` is for screen readers.
#[must_use]
pub fn document(marks: &[Mark], size: Size, palette: Palette, title: &str) -> String {
    coloured(marks, size, palette.into(), title)
}

/// Like [`document`], in an author's colours.
#[must_use]
pub fn coloured(marks: &[Mark], size: Size, inks: Inks, title: &str) -> String {
    single(marks, size, &Paint::fixed(inks), title, "")
}

/// An SVG document for both themes: in a browser it follows the system's light or dark setting, elsewhere it is light.
#[must_use]
pub fn for_both_themes(marks: &[Mark], size: Size, title: &str) -> String {
    single(marks, size, &Paint(Inks::default(), Theming::Classes), title, "")
}

/// An SVG file with one drawing. `attributes` are added to the root element; each must begin with a space.
pub(crate) fn single(marks: &[Mark], size: Size, paint: &Paint, title: &str, attributes: &str) -> String {
    let mut svg = Writer { out: String::new(), paint: paint.clone() };
    marks.iter().for_each(|mark| svg.mark(mark));
    file(size, &(view_box(size) + attributes), title, paint, Sheet::default(), &svg.out)
}

/// An SVG file: its style sheet, an opaque background, since the embedding page may use another theme, and `content`.
pub(crate) fn file(
    size: Size,
    attributes: &str,
    title: &str,
    paint: &Paint,
    sheet: Sheet,
    content: &str,
) -> String {
    let sheet = if paint.1 == Theming::Classes { sheet.with_dark_theme() } else { sheet };
    let (scope, style) = sheet.scoped();
    let mut svg = Writer { out: style, paint: paint.clone() };
    if !paint.0.is_transparent() {
        svg.raw("<rect width=\"100%\" height=\"100%\"");
        svg.painted(Some(Ink::Ground), None, 1.0);
        svg.raw("/>");
    }
    svg.raw(content);
    root(size, &format!("{attributes}{scope}"), title, &svg.out)
}

/// The outermost element.
pub(crate) fn root(size: Size, attributes: &str, title: &str, content: &str) -> String {
    let mut svg = Writer::default();
    svg.raw("<svg xmlns=\"http://www.w3.org/2000/svg\" role=\"img\"");
    svg.raw(attributes);
    svg.attribute("width", size.width);
    svg.attribute("height", size.height);
    // Typst skips generic families, and would fall back to the document's serif.
    let fonts = format!("{PLAIN}, DejaVu Sans, Arial");
    // Pasted into a right-to-left page, the texts would otherwise be anchored at their other ends.
    format!(
        "{} font-family=\"{fonts}\" direction=\"ltr\"><title>{}</title>{content}</svg>\n",
        svg.out,
        escape(title)
    )
}

/// The CSS variables of [`Colours::Variables`], by name, with their values in these colours.
#[must_use]
pub fn variables(inks: &Inks) -> Vec<(&'static str, String)> {
    THEMED.iter().map(|(ink, name)| (*name, inks.rgb(*ink).css())).collect()
}

/// Like [`element`] with [`Colours::Variables`], but with the node colours of `inks`.
#[must_use]
pub fn themed_element(marks: &[Mark], size: Size, class: &str, inks: Inks) -> String {
    nested(marks, size, class, &Paint::variables(inks), true)
}

/// These marks as a nested `<svg>` element, which fills its parent as far as its aspect ratio allows.
#[must_use]
pub fn element(marks: &[Mark], size: Size, class: &str, colours: Colours) -> String {
    let paint = match colours {
        Colours::Of(palette) => Paint::fixed(palette.into()),
        Colours::Variables => Paint::variables(Inks::default()),
    };
    nested(marks, size, class, &paint, true)
}

/// A nested `<svg>` element with these marks. If `visible` is false, it is hidden until a style sheet shows it.
pub(crate) fn nested(marks: &[Mark], size: Size, class: &str, paint: &Paint, visible: bool) -> String {
    let mut svg = Writer { out: String::with_capacity(marks.len() * 120), paint: paint.clone() };
    let display = if visible { "" } else { " display=\"none\"" };
    svg.raw(&format!("<svg class=\"{class}\" width=\"100%\" height=\"100%\"{}{display}>", view_box(size)));
    marks.chunk_by(are_like_dots).for_each(|alike| svg.group(alike));
    svg.raw("</svg>");
    svg.out
}

/// Whether both marks are circles with the same fill, and no outline.
fn are_like_dots(one: &Mark, other: &Mark) -> bool {
    let is_dot = |mark: &Mark| matches!(mark.shape, Shape::Circle { .. }) && mark.stroke.is_none();
    is_dot(one) && is_dot(other) && (one.fill, one.opacity) == (other.fill, other.opacity)
}

pub(crate) fn view_box(size: Size) -> String {
    let mut svg = Writer::default();
    svg.numbers(&[size.width, size.height]);
    format!(" viewBox=\"0 0 {}\"", svg.out)
}

/// Escapes a text for use in an element or an attribute.
#[must_use]
pub fn escape(text: &str) -> String {
    let mut svg = Writer::default();
    svg.escaped(text);
    svg.out
}

fn themed_name(ink: Ink) -> Option<&'static str> {
    THEMED.iter().find(|(themed, _)| *themed == ink).map(|(_, name)| *name)
}

#[derive(Default)]
struct Writer {
    out: String,
    paint: Paint,
}

impl Writer {
    fn raw(&mut self, text: &str) {
        self.out.push_str(text);
    }

    fn escaped(&mut self, text: &str) {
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

    fn numbers(&mut self, numbers: &[f64]) {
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

    fn attribute(&mut self, name: &str, number: f64) {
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
    fn group(&mut self, marks: &[Mark]) {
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

    fn mark(&mut self, mark: &Mark) {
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

    fn painted(&mut self, fill: Option<Ink>, stroke: Option<Stroke>, opacity: f64) {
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

#[cfg(test)]
mod tests {
    use super::*;
    use crate::draw::palette::Theme;

    fn svg(mark: Mark) -> String {
        document(&[mark], Size { width: 10.0, height: 10.0 }, Palette::default(), "a < b")
    }

    #[test]
    fn text_cannot_leave_its_element() {
        let mark = Mark::text(Point::new(1.0, 2.0), "<script>&\u{1}", Lettering::plain(10.0), Ink::Text);
        let written = svg(mark);
        assert!(written.contains("&lt;script&gt;&amp;\u{FFFD}</text>"), "{written}");
        assert!(written.contains("<title>a &lt; b</title>"));
    }

    #[test]
    fn a_file_and_the_player_override_every_colour_that_differs_in_the_dark() {
        let sheet: String = include_str!("../../../static/figure.css").split_whitespace().collect();
        for (ink, name) in THEMED {
            let mark = Mark::circle(Point::default(), 1.0).fill(ink).line_of(ink, 1.0);
            let file = for_both_themes(&[mark], Size { width: 10.0, height: 10.0 }, "");
            let (style, circle) = file.split_once("<circle").expect("it is drawn");
            let [light, dark] = [Theme::Light, Theme::Dark]
                .map(|theme| Palette { theme, ..Palette::default() }.rgb(ink).css());
            for property in ["fill", "stroke"] {
                let class = format!("{property}-{name}");
                assert!(
                    circle.contains(&format!("{property}=\"{light}\"")) && circle.contains(&class),
                    "{circle}"
                );
                assert!(style.contains(&format!(".{class}{{{property}:{dark}}}")), "{style}");
                assert!(sheet.contains(&format!(".{class}{{{property}:var(--{name});}}")), "{class}");
            }
        }
    }

    #[test]
    fn numbers_have_at_most_two_decimals() {
        let mut writer = Writer::default();
        writer.numbers(&[0.0, -1.5, 2.006, 1e3, -0.004, 12.34, 7.9]);
        assert_eq!(writer.out, "0 -1.5 2.01 1000 0 12.34 7.9");
    }

    #[test]
    fn a_whole_turn_is_drawn_as_two_halves_and_its_inside_stays_empty() {
        let shape =
            Shape::Arc { centre: Point::new(5.0, 5.0), inner: 2.0, outer: 4.0, start: 0.0, sweep: TAU };
        let written = svg(Mark::new(shape).fill(Ink::Text));
        assert!(
            written.contains("M5 1A4 4 0 0 1 5 9A4 4 0 0 1 5 1M5 3A2 2 0 0 0 5 7A2 2 0 0 0 5 3Z"),
            "{written}"
        );
    }
}
