//! Small drawing elements that several views share.

use crate::Size;
use crate::draw::mark::{Anchor, Ink, Lettering, Mark, Point, Shape, arrowhead};
use crate::narration::text;

/// Plain left-aligned lettering.
pub(crate) const fn left(size: f64) -> Lettering {
    Lettering::plain(size).anchor(Anchor::Start)
}

/// Whether a drawing has the shape of a phone's screen.
pub(crate) fn is_narrow(size: Size) -> bool {
    size.width < 560.0
}

/// A text, cut to a width in pixels.
pub(crate) fn fitted(words: &str, lettering: Lettering, width: f64) -> String {
    if lettering.width(words) <= width {
        return words.to_owned();
    }
    let mut used = lettering.width("…");
    let fits = |letter: &char| {
        used += lettering.width(letter.encode_utf8(&mut [0; 4]));
        used <= width
    };
    text::clipped(words, words.chars().take_while(fits).count().max(1) + 1)
}

/// The first of several wordings that fits a width in pixels, or else the last, cut to it.
pub(crate) fn first_fitting(
    forms: impl IntoIterator<Item = String>,
    lettering: Lettering,
    width: f64,
) -> String {
    let mut last = String::new();
    for form in forms {
        if lettering.width(&form) <= width {
            return form;
        }
        last = form;
    }
    fitted(&last, lettering, width)
}

/// A text in lines of at most this width in pixels, broken at spaces. A longer word has a line to itself.
pub(crate) fn wrapped(words: &str, lettering: Lettering, width: f64) -> Vec<String> {
    let mut lines: Vec<String> = Vec::new();
    for word in words.split(' ') {
        match lines.last_mut() {
            Some(line) if lettering.width(&format!("{line} {word}")) <= width => line.extend([" ", word]),
            _ => lines.push(word.to_owned()),
        }
    }
    lines
}

/// Draws a heading and a smaller subheading, centred on `at`, sized for the given room and wrapped to its width.
pub(crate) fn headline(
    at: Point,
    [heading, below]: &[String; 2],
    Size { width, height }: Size,
    marks: &mut Vec<Mark>,
) {
    let size = (width / Lettering::plain(1.0).bold().width(heading) - 0.01)
        .min(width / 9.0)
        .min(height * 0.43)
        .clamp(12.0, 23.0);
    let (big, small) = (Lettering::plain(size).bold(), Lettering::plain((size * 0.65).max(11.5)));
    let mut lines = Vec::new();
    for (words, lettering, ink) in [(heading, big, Ink::Text), (below, small, Ink::Muted)] {
        lines.extend(
            wrapped(words, lettering, width)
                .into_iter()
                .filter(|line| !line.is_empty())
                .map(|line| (line, lettering, ink)),
        );
    }
    let height = |lettering: Lettering| lettering.size * 1.15 + 2.0;
    let mut y = -lines.iter().map(|(_, lettering, _)| height(*lettering)).sum::<f64>() / 2.0;
    y = y.max(-at.y);
    for (line, lettering, ink) in lines {
        let at = at.moved(0.0, y + height(lettering) / 2.0);
        marks.push(Mark::text(at, fitted(&line, lettering, width), lettering.halo(), ink).commentary());
        y += height(lettering);
    }
}

/// A horizontal bar from the middle of its left end.
pub(crate) fn bar(from: Point, length: f64, height: f64) -> Mark {
    let half = height / 2.0;
    if length < 8.0 || height < 8.0 {
        return Mark::polygon(
            &[(0.0, -half), (length, -half), (length, half), (0.0, half)].map(|(x, y)| from.moved(x, y)),
        );
    }
    Mark::plaque(from.moved(length / 2.0, 0.0), length / 2.0, half)
}

/// A straight arrow.
pub(crate) fn arrow(from: Point, to: Point, ink: Ink) -> [Mark; 2] {
    let shaft = Mark::line(from, to.towards(from, 5.0 / from.distance(to).max(5.0)));
    [shaft.line_of(ink, 1.6), arrowhead(from, to, 9.0, ink)]
}

/// Scales a drawing for a slide, where thin lines would vanish.
pub(crate) fn enlarge(marks: &mut [Mark], scale: f64) {
    transform(marks, scale, Point::default());
    marks
        .iter_mut()
        .filter_map(|mark| mark.stroke.as_mut())
        .for_each(|stroke| stroke.width *= scale.max(1.0));
}

/// Scales a drawing, and moves its top left corner to `corner`.
pub(crate) fn transform(marks: &mut [Mark], scale: f64, corner: Point) {
    let place = |at: &mut Point| *at = corner.moved(at.x * scale, at.y * scale);
    for mark in marks {
        match &mut mark.shape {
            Shape::Arc { centre, inner, outer, .. } => {
                place(centre);
                (*inner, *outer) = (*inner * scale, *outer * scale);
            }
            Shape::Circle { centre, radius } => {
                place(centre);
                *radius *= scale;
            }
            Shape::Path { points, .. } => points.iter_mut().for_each(place),
            Shape::Curve { from, control, to } => [from, control, to].into_iter().for_each(place),
            Shape::Text { at, lettering, .. } => {
                place(at);
                lettering.size *= scale;
            }
        }
    }
}
