//! Small drawing elements that several views share.

use super::breaks;
use super::canvas::Canvas;
use super::geometry::Rect;
use super::label::Label;
use super::mark::{Anchor, Ink, Lettering, Mark, Point, Shape, arrowhead};
use crate::Size;
use crate::narration::text::cells;

/// The smallest font size of any label.
pub(crate) const SMALLEST_TEXT: f64 = 10.0;

/// Plain left-aligned lettering.
pub(crate) const fn left(size: f64) -> Lettering {
    Lettering::plain(size).anchor(Anchor::Start)
}

/// Plain right-aligned lettering.
pub(crate) const fn right(size: f64) -> Lettering {
    Lettering::plain(size).anchor(Anchor::End)
}

/// Whether a drawing is as narrow as a phone's screen.
pub(crate) fn is_narrow(size: Size) -> bool {
    /// The least width, in pixels, at which views use their layouts for larger screens.
    const WIDE: f64 = 560.0;
    size.width < WIDE
}

/// Wraps a text into lines of at most `width` pixels. A longer word gets a line to itself.
pub(crate) fn wrapped(words: &str, lettering: Lettering, width: f64) -> Vec<String> {
    let mut lines = Vec::new();
    let mut line = String::new();
    for word in breaks::words(words) {
        if !line.is_empty() && lettering.width([&line, word].concat().trim_ascii_end()) > width {
            lines.push(line.trim_ascii_end().to_owned());
            line.clear();
        }
        line += word;
    }
    lines.push(line);
    lines
}

/// Breaks a name or a value into lines of at most this many cells, after a space or punctuation if that leaves a line half full.
pub(crate) fn broken(words: &str, most: usize) -> Vec<String> {
    let mut lines = Vec::new();
    let mut line = String::new();
    for letter in words.chars() {
        if !line.is_empty() && cells(&line) + cells(letter.encode_utf8(&mut [0; 4])) > most {
            let after = line.rfind([' ', ',', ':', ';', '.', '-', '/', '=']).map(|at| at + 1);
            let rest = line.split_off(after.filter(|at| at * 2 >= line.len()).unwrap_or(line.len()));
            lines.push(std::mem::replace(&mut line, rest));
        }
        line.push(letter);
    }
    lines.push(line);
    lines
}

/// The smallest lettering of the heading of a [`headline`].
pub(crate) const SMALLEST_HEADING: Lettering = Lettering::plain(12.0).bold();

/// Draws a heading and a smaller subheading centred in the rectangle `room`, with font sizes that suit it, and wrapped to its
/// width.
pub(crate) fn headline(canvas: &mut Canvas, room: Rect, [heading, below]: &[String; 2]) {
    let Size { width, height } = room.size;
    let filling = width / Lettering::plain(1.0).bold().width(heading) - 0.01;
    let size = filling.min(width / 9.0).min(height * 0.43).clamp(SMALLEST_HEADING.size, 23.0);
    let lines_of = |words: &str, lettering: Lettering, ink: Ink| {
        let lines = wrapped(words, lettering, width).into_iter().filter(|line| !line.is_empty());
        lines.map(|line| canvas.fitted(&Label::new(line, lettering.halo(), ink), width)).collect::<Vec<_>>()
    };
    // If the height is short, shrink the subheading to one line, since a second line would reach into the picture.
    let usual = (size * 0.65).max(11.5);
    let in_one_line = width / Lettering::plain(1.0).width(below).max(1.0) - 0.01;
    let is_low = height < size * 1.15 + usual * 2.3 + 6.0;
    let smaller = if is_low && in_one_line >= 11.0 { usual.min(in_one_line) } else { usual };
    let lines: Vec<_> = lines_of(heading, Lettering::plain(size).bold(), Ink::Text)
        .into_iter()
        .chain(lines_of(below, Lettering::plain(smaller), Ink::Muted))
        .collect();
    let line_height = |lettering: Lettering| lettering.size * 1.15 + 2.0;
    let whole: f64 = lines.iter().map(|line| line_height(line.lettering)).sum();
    let mut top = (room.centre.y - whole / 2.0).max(0.0);
    for line in lines {
        let height = line_height(line.lettering);
        canvas.comment(line.at(Point::new(room.centre.x, top + height / 2.0)));
        top += height;
    }
}

/// A horizontal bar. `from` is the middle of its left end.
pub(crate) fn bar(from: Point, length: f64, height: f64) -> Mark {
    /// A bar that is shorter or thinner than this, in pixels, is too small for round corners.
    const ROUNDED: f64 = 8.0;
    let rect = Rect::new(from.moved(length / 2.0, 0.0), Size::new(length, height));
    if length < ROUNDED || height < ROUNDED { rect.polygon() } else { rect.plaque() }
}

/// A straight arrow.
pub(crate) fn arrow(from: Point, to: Point, ink: Ink) -> [Mark; 2] {
    let shaft = Mark::line(from, to.towards(from, 5.0 / from.distance(to).max(5.0)));
    [shaft.line_of(ink, 1.6), arrowhead(from, to, 9.0, ink)]
}

/// Scales a drawing for a slide. Line widths grow too, since thin lines would vanish on a projector.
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
                *inner *= scale;
                *outer *= scale;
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
