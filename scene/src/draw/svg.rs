//! SVG files and nested pictures, and their colours.
//!
//! A file draws correctly from its attributes alone. librsvg, CairoSVG and resvg lack CSS variables, media queries or
//! `paint-order`, so CSS only adds the dark theme and the choice of a layout.

mod sheet;
mod writer;

pub(crate) use sheet::Sheet;

use crate::draw::inks::Inks;
use crate::draw::mark::{Ink, Mark, Shape};
use crate::draw::palette::Palette;
use crate::{Size, View};
use writer::Writer;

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

/// The CSS variables of a [`themed_element`], by name, with their values in these colours.
#[must_use]
pub fn variables(inks: &Inks) -> Vec<(&'static str, String)> {
    THEMED.iter().map(|(ink, name)| (*name, inks.rgb(*ink).css())).collect()
}

/// A nested `<svg>` element whose colours are CSS variables, so that it follows a page's theme. Nodes have the colours of `inks`.
#[must_use]
pub fn themed_element(marks: &[Mark], size: Size, class: &str, inks: Inks) -> String {
    nested(marks, size, class, &Paint::variables(inks), true)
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

#[cfg(test)]
mod tests {
    use super::*;
    use crate::draw::mark::{Lettering, Point};
    use crate::draw::palette::Theme;
    use std::f64::consts::TAU;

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
