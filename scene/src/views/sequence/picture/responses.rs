//! Marks the responses that counted towards a quorum, and shows how long each client waited.

use super::{Labels, Picture, is_response};
use crate::Size;
use crate::draw::bow::Bow;
use crate::draw::mark::{Ink, Lettering, Mark, Point};
use crate::draw::placer::ANY_LINES;
use crate::facts::{delivery, timing};
use crate::narration::text;
use crate::story::detail::Detail;
use crate::views::sequence::arrows::{Arrow, Role};
use crate::views::sequence::episodes::Tick;
use crate::views::sequence::labels::LINE;

/// The width and height of a check mark, in pixels.
const CHECK_MARK: f64 = 9.0;

impl Picture<'_, '_> {
    /// Draws a check mark at the coordinator's lane for each response that counts towards the quorum, including
    /// the coordinator's own.
    pub(super) fn mark_counted(&self, labels: &mut Labels<'_>) {
        if self.diagram.hidden.has(Detail::Tally) {
            return;
        }
        for (arrow, line) in self.diagram.arrows.iter().zip(&self.lines) {
            let across = match arrow.role {
                Role::Counted => 1.0,
                Role::Message(message) if delivery::counts(self.view.trace(), message) => -1.0,
                Role::Message(_) | Role::Request | Role::Answer(_) | Role::Local => continue,
            };
            // The check mark stays to the left of an arriving response, and to the right of the coordinator's own. On the opposite
            // side it would seem to belong to another arrow.
            let offsets =
                [(1.0, -1.0), (1.0, 1.0), (2.5, -1.0), (2.5, 1.0), (0.0, -1.3), (0.0, 1.3), (3.5, -1.0)];
            let places = offsets.map(|(x, y)| line.to.moved(x * across * (CHECK_MARK + 1.0), y * CHECK_MARK));
            let places = if matches!(arrow.role, Role::Counted) {
                places.to_vec()
            } else {
                self.at_response(*line, &places)
            };
            let Some(rect) = labels.take(&places, Size::new(CHECK_MARK, CHECK_MARK), None, ANY_LINES) else {
                continue;
            };
            if self.has_reached(arrow.end) {
                let corners = [(-0.5, 0.05), (-0.15, 0.42), (0.5, -0.42)];
                let check_mark =
                    Mark::path(&corners.map(|(x, y)| rect.centre.moved(x * CHECK_MARK, y * CHECK_MARK)));
                labels.marks.push(check_mark.line_of(Ink::Text, 1.9));
            }
        }
    }

    /// The places for the check mark of a response: those of `usual`, and then further back along its line. None is nearer to a
    /// response that did not count.
    fn at_response(&self, line: Bow, usual: &[Point]) -> Vec<Point> {
        let is_uncounted = |arrow: &Arrow<'_>| {
            is_response(arrow)
                && matches!(arrow.role, Role::Message(it) if !delivery::counts(self.view.trace(), it))
        };
        let uncounted = self.diagram.arrows.iter().zip(&self.lines).filter(|(arrow, _)| is_uncounted(arrow));
        let back = [2.0, 3.0, 4.0, 5.5].map(|marks| line.reversed().along(marks * CHECK_MARK));
        let beside = back.into_iter().flat_map(|at| [-CHECK_MARK, CHECK_MARK, 0.0].map(|x| at.moved(x, 0.0)));
        let is_plain =
            |at: &Point| uncounted.clone().all(|(_, other)| line.distance(*at) <= other.distance(*at));
        let has_rival = !usual.iter().all(is_plain);
        usual.iter().copied().chain(beside.filter(|_| has_rival)).filter(is_plain).collect()
    }

    /// Writes the latency of each request beside its answer, if there is space.
    pub(super) fn label_durations(&self, labels: &mut Labels<'_>) {
        let is_to_scale = !self.diagram.axis.rulers.is_empty();
        let plain = Lettering::plain((self.diagram.style.size - 1.0).max(10.0));
        let (lettering, ink, limit) = if is_to_scale {
            (Lettering::plain(self.diagram.style.size + 1.0).bold(), Ink::Text, ANY_LINES)
        } else {
            (plain, Ink::Muted, 1)
        };
        for (arrow, Bow { from, to, .. }) in self.diagram.arrows.iter().zip(&self.lines) {
            let Role::Answer(op) = arrow.role else { continue };
            let Some(took) = timing::duration(op) else { continue };
            let words = text::rounded(took);
            let aside = lettering.width(&words) / 2.0 + 7.0;
            let inwards = if from.y == to.y {
                -self.diagram.lanes.side(arrow).unwrap_or(-1.0)
            } else {
                (from.y - to.y).signum()
            };
            let rows = [1.0, 2.3, 3.6].map(|row| inwards * (lettering.size * LINE * row));
            let places: Vec<Point> =
                rows.iter().flat_map(|y| [-aside, aside].map(|x| to.moved(x, *y))).collect();
            let text = labels.write(&places, &words, lettering, ink, limit);
            labels.marks.extend(text.filter(|_| self.has_reached(arrow.end)));
        }
    }

    /// For each answered request, a bar on the client's lane that spans the time the client waited. Empty unless
    /// the axis is to scale.
    pub(super) fn waits(&self) -> Vec<Mark> {
        let axis = &self.diagram.axis;
        let bar = |(arrow, line): (&Arrow<'_>, &Bow)| {
            let Role::Answer(op) = arrow.role else { return None };
            let start = Point::new(axis.x(Tick::at(op.start_at)), line.to.y);
            self.has_reached(arrow.end).then(|| Mark::line(start, line.to).line_of(Ink::Text, 5.0))
        };
        self.diagram
            .arrows
            .iter()
            .zip(&self.lines)
            .filter(|_| !axis.rulers.is_empty())
            .filter_map(bar)
            .collect()
    }
}
