//! The siblings in a request's answer, each with the clock that the Versions view gives it. A replica's own clock covers all its
//! siblings, and so does not show why they are kept.

use crate::draw::mark::{Ink, Lettering, Point};
use crate::draw::needs::Part;
use crate::facts::versions::{Version, Versions};
use crate::narration::{label, text};
use crate::story::detail::{Detail, Hidden};
use crate::views::below::{Entry, entries};
use crate::views::common::chips::{Chips, in_sentence};
use crate::views::common::row::Row;
use crate::views::common::vector::Vector;
use crate::{Size, View};
use ringside_core::{RequestId, Siblings};
use ringside_sim::Op;

/// The most siblings that get a clock.
const MOST: usize = 3;

/// The siblings whose clocks the panel lists once a request has its answer.
pub(in crate::views) struct Listed<'a> {
    op: &'a Op,
    returned: &'a Siblings,
}

impl<'a> Listed<'a> {
    /// `None` if the answer has no siblings, or if the author or an open question hides their clocks.
    pub(in crate::views) fn of(view: &View<'_>, op: &'a Op, hidden: Hidden) -> Option<Self> {
        let returned = op.end.as_ref()?.returned.as_ref().filter(|all| all.versions().len() > 1)?;
        (!view.selection.quiz && !hidden.has(Detail::Vectors)).then_some(Self { op, returned })
    }

    fn writes(&self) -> impl Iterator<Item = RequestId> {
        self.returned.versions().iter().take(MOST).map(|version| version.request)
    }

    /// Whether the list has the clock of each of these versions by now.
    pub(super) fn covers(&self, view: &View<'_>, versions: &Siblings) -> bool {
        self.op.end_by(view.position).is_some()
            && versions.versions().iter().all(|version| self.writes().any(|write| write == version.request))
    }

    /// The chip and the clock of each listed sibling.
    fn clocks(&self, view: &View<'_>) -> Vec<(Chips, Vector)> {
        let position = self.op.end.as_ref().map_or(view.position, |end| end.position);
        let then = &View { position, ..*view };
        let history = Versions::of(then, &self.op.key).shown;
        let chips = Chips::of(view, self.returned, self.returned);
        let clock = |(write, chip)| {
            let version: &Version =
                history.iter().rfind(|it| view.trace().op(write).is_some_and(|op| it.is_of(op)))?;
            let own = || Vector::all(then, std::slice::from_ref(version), text::dot_label).pop();
            let vector = Vector::shared(then, self.returned, text::dot_label).or_else(own)?;
            Some((Chips { versions: vec![chip], ..chips }, vector.without_forgotten()))
        };
        self.writes().zip(chips.versions.clone()).filter_map(clock).collect()
    }

    /// The panel's notes, of at most this width. Until the answer they are blank, and only keep their room.
    pub(in crate::views) fn entries(&self, view: &View<'_>, width: f64) -> Vec<Entry> {
        let clocks = self.clocks(view);
        let pair = |(chips, vector): &(Chips, Vector)| {
            let chip = chips.row(view, entries::FONT - 0.5, width);
            let size = Size::new(vector.width().min(width), chip.height);
            let start = Point::new(0.0, size.height / 2.0);
            vec![chip, Row::drawn(size, |canvas| vector.draw(start, Ink::Text, size.width, canvas))]
        };
        let unlisted = Some(self.returned.versions().len() - clocks.len()).filter(|more| *more > 0);
        let restarted = clocks.iter().find_map(|(_, vector)| vector.restarted());
        let remarks = unlisted.map(|more| view.say_number("and {n} more", more)).into_iter();
        let remarks = remarks.chain(restarted.map(|actor| label::restarted(view, actor)));
        let remark = |words: String| {
            vec![Row::paragraph(&words, Lettering::plain(entries::FONT - 1.0), Ink::Muted, width)]
        };
        let mut lines: Vec<Vec<Row>> = clocks.iter().map(pair).chain(remarks.map(remark)).collect();
        if self.op.end_by(view.position).is_none() {
            lines.iter_mut().flatten().for_each(|piece| piece.marks.clear());
        }
        lines.into_iter().map(|pieces| Entry::new(Part::Values, pieces)).collect()
    }

    /// The list as a sentence, once the request has its answer.
    pub(in crate::views) fn describe(&self, view: &View<'_>) -> Option<String> {
        self.op.end_by(view.position)?;
        let clocks = self.clocks(view).into_iter();
        let pairs = clocks.map(|(chips, vector)| {
            format!("{} {}", in_sentence(view, &chips.versions[0].words), vector.text())
        });
        Some(format!("Clocks: {}.", label::joined(pairs, "; ")))
    }
}
