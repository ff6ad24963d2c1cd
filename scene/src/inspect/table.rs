//! Draws the belief matrix: a row of true states, then a row for each observer.

use super::Matrix;
use crate::draw::canvas::{Canvas, Pinned};
use crate::draw::label::Label;
use crate::draw::mark::{Ink, Lettering, Mark, Point};
use crate::draw::parts::{SMALLEST_TEXT, left};
use crate::{Size, View};

/// The height of a row, in pixels.
const ROW: f64 = 24.0;
/// The width of the column of names, in pixels.
const NAMES_WIDTH: f64 = 92.0;
/// The space at the left and at the right.
const MARGIN: f64 = 8.0;
const PLAIN: Lettering = Lettering::plain(13.0);

/// Draws the belief table on a canvas, and returns its size.
pub(crate) fn draw(view: &View<'_>, matrix: &Matrix, width: f64, canvas: &mut Canvas) -> Size {
    let columns = matrix.truth.len().max(1) as f64;
    let longest_label = view.recording.labels().longest_label() as f64 * 9.0;
    let pitch = ((width - NAMES_WIDTH - MARGIN) / columns).clamp(18.0, 64.0).max(longest_label);
    let cell = |column: usize, row: usize| {
        Point::new(NAMES_WIDTH + pitch * (column as f64 + 0.5), ROW * (row as f64 + 0.6))
    };
    let head = |row: usize, words: &str| {
        let name = Label::new(words, left(PLAIN.size).bold(), Ink::Text).within(NAMES_WIDTH - MARGIN);
        name.at(Point::new(MARGIN, cell(0, row).y))
    };

    canvas.draw(head(1, &view.word("actual")));
    for (column, (node, state)) in matrix.truth.iter().enumerate() {
        let name = canvas.text(cell(column, 0), view.label(*node), PLAIN.bold(), Ink::Text);
        canvas.pin(Pinned::Node(*node), name);
        let forms = if view.has_not_joined(*node) {
            ["not yet", "new"]
        } else {
            [view.condition(*node), state.name()]
        };
        let state =
            Label::of_forms(forms.map(|label| view.word(label)), PLAIN, Ink::Muted).down_to(SMALLEST_TEXT);
        canvas.label(&state, cell(column, 1), pitch - 1.5);
    }
    let size = Size::new(NAMES_WIDTH + pitch * columns + MARGIN, ROW * (matrix.rows.len() as f64 + 2.2));
    let rule = Mark::line(Point::new(MARGIN, ROW * 2.05), Point::new(size.width - MARGIN, ROW * 2.05));
    canvas.draw(rule.line_of(Ink::Hair, 1.0));
    for (row, (observer, beliefs)) in (2..).zip(&matrix.rows) {
        canvas.draw(head(row, view.label(*observer)));
        for (column, belief) in beliefs.iter().enumerate() {
            let at = cell(column, row);
            if belief.wrong {
                canvas.draw(
                    Mark::plaque(at, (pitch / 2.0 - 1.5).min(14.0), ROW / 2.0 - 2.0).line_of(Ink::Text, 1.6),
                );
            }
            canvas.text(at, belief.belief.sign(), PLAIN, Ink::Text);
        }
    }
    size
}
