//! Draws the belief matrix: a row of true states, then a row for each observer.

use super::Matrix;
use crate::draw::mark::{Anchor, Ink, Lettering, Mark, Point, Stroke};
use crate::draw::parts::{first_fitting, fitted};
use crate::views::callouts::Subject;
use crate::{Size, View};

const ROW: f64 = 24.0;
const HEAD: f64 = 92.0;

/// The table and its size. It is `width` pixels wide as far as the limits of a column's width allow.
#[must_use]
pub fn marks(view: &View<'_>, matrix: &Matrix, width: f64) -> (Vec<Mark>, Size) {
    let columns = matrix.truth.len().max(1) as f64;
    let label = view.recording.labels().longest_label() as f64 * 9.0;
    let step = ((width - HEAD - 8.0) / columns).clamp(18.0, 64.0).max(label);
    let (plain, bold) = (Lettering::plain(13.0), Lettering::plain(13.0).bold());
    let place =
        |column: usize, row: usize| Point::new(HEAD + step * (column as f64 + 0.5), ROW * (row as f64 + 0.6));
    let head = |row: usize, words: &str| {
        let at = Point::new(8.0, place(0, row).y);
        Mark::text(at, fitted(words, bold, HEAD - 8.0), bold.anchor(Anchor::Start), Ink::Text)
    };
    let mut marks = vec![head(1, &view.word("actual"))];
    for (column, (node, state)) in matrix.truth.iter().enumerate() {
        marks.push(Mark::text(place(column, 0), view.label(*node), bold, Ink::Text));
        Subject::Node(*node).pin_text(view, &mut marks);
        let forms = if view.has_not_joined(*node) {
            ["not yet", "new"]
        } else {
            [view.condition(*node), state.name()]
        };
        let state = &first_fitting(forms.map(|label| view.word(label)), Lettering::plain(10.0), step - 1.0);
        let small = Lettering::plain(((step - 2.0) * 13.0 / plain.width(state)).clamp(10.0, 13.0));
        marks.push(Mark::text(place(column, 1), fitted(state, small, step - 1.0), small, Ink::Muted));
    }
    let size = Size { width: HEAD + step * columns + 8.0, height: ROW * (matrix.rows.len() as f64 + 2.2) };
    let line = Mark::line(Point::new(8.0, ROW * 2.05), Point::new(size.width - 8.0, ROW * 2.05));
    marks.push(line.line_of(Ink::Hair, 1.0));
    for (row, (believer, cells)) in (2..).zip(&matrix.rows) {
        marks.push(head(row, view.label(*believer)));
        for (column, cell) in cells.iter().enumerate() {
            let at = place(column, row);
            if cell.wrong {
                let outline = Mark::plaque(at, (step / 2.0 - 1.5).min(14.0), ROW / 2.0 - 2.0);
                marks.push(outline.stroke(Stroke::solid(Ink::Text, 1.6)));
            }
            marks.push(Mark::text(at, cell.belief.sign(), plain, Ink::Text));
        }
    }
    (marks, size)
}
