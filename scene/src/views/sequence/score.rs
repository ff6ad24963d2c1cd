//! A diagram that continues below, in rows, like a musical score. A figure of a small story draws one if a single diagram would
//! leave something out.
//!
//! Each row is a diagram of its own, with only the lanes that it uses. Requests that overlap share a row. A row that is too wide is
//! *folded* step by step: texts move from its arrows into a heading above it, and last its messages are left out.

mod fold;
mod heading;

use super::arrows::{Arrow, CharLimits, Tone, Wording};
use super::axis::Axis;
use super::bands::{Band, Fault, bands};
use super::changes::{Change, History};
use super::diagram::Diagram;
use super::episodes::{Episode, Party, Tick};
use super::labels::Style;
use super::lanes::{Lanes, MOST_STEP};
use super::picture;
use crate::draw::canvas::Canvas;
use crate::draw::mark::Point;
use crate::draw::parts::is_narrow;
use crate::narration::text;
use crate::story::Presentation;
use crate::views::callouts;
use crate::views::common::chips::USUAL_LETTERS;
use crate::{Size, View};
use fold::Fold;
use heading::Heading;
use ringside_core::Time;
use std::ops::Range;

/// The space between two rows, in pixels.
const APART: f64 = 8.0;

/// The distance between lanes that leaves room for an arrow beside a long label, such as the reason why a write was discarded.
const STEP_FOR_LONG_LABELS: f64 = 64.0;

pub(super) struct Score<'a> {
    rows: Vec<Staff<'a>>,
    /// The steps that follow the last row.
    coda: Heading,
}

/// One row of a score.
struct Staff<'a> {
    /// The trace position at which the row's first episode begins.
    start: u64,
    top: f64,
    heading: Heading,
    diagram: Diagram<'a>,
}

/// The inputs from which the rows are laid out.
struct Source<'v, 'a> {
    view: &'v View<'a>,
    width: f64,
    episodes: &'v [Episode<'a>],
    /// The trace positions of the whole score.
    limits: Range<u64>,
    bands: Vec<Band>,
    settings: History,
    wording: Wording,
    is_bare: bool,
    callouts: Vec<(Time, f64)>,
}

impl<'a> Score<'a> {
    /// Lays out `episodes`, which are in chronological order, in rows of this width.
    pub(super) fn new(
        view: &View<'a>,
        episodes: &[Episode<'a>],
        limits: Range<u64>,
        width: f64,
        presentation: Presentation,
    ) -> Self {
        let hidden = presentation.hidden;
        let source = Source {
            is_bare: presentation.bare,
            view,
            width,
            episodes,
            limits,
            bands: bands(view),
            settings: History::of(view),
            wording: Wording {
                max_chars: CharLimits { clients: text::LONGEST, nodes: text::LONGEST },
                hidden,
            },
            callouts: callouts::moments(view, Size::new(width, width)),
        };
        let mut rows: Vec<Staff<'a>> = Vec::new();
        for row in source.rows() {
            let top = rows.last().map_or(0.0, |above| above.diagram.size.height + APART);
            rows.push(source.folded(row, top));
        }
        let after = source.end_of(0..episodes.len()) + 1;
        Self { rows, coda: Heading::of_steps(view, after..source.limits.end, u64::MAX, width) }
    }

    /// Leaves out the rows that have not begun at a trace position.
    pub(super) fn until(mut self, position: u64) -> Self {
        let begun = self.rows.partition_point(|row| row.start <= position).max(1);
        if begun < self.rows.len() {
            // The steps before the next row may have happened already.
            self.coda = self.rows.swap_remove(begun).heading;
            self.rows.truncate(begun);
        }
        Self { coda: self.coda.until(position), ..self }
    }

    /// Moves the lanes apart to fill a greater height.
    pub(super) fn stretched(mut self, height: f64) -> Self {
        let gaps = |row: &Staff<'_>| row.diagram.lanes.parties.len().saturating_sub(1) as f64;
        let spare = (height - self.height()).max(0.0) / self.rows.iter().map(gaps).sum::<f64>().max(1.0);
        let mut shift = 0.0;
        for row in &mut self.rows {
            let more = spare.min(MOST_STEP - row.diagram.lanes.step).floor();
            row.top += shift;
            row.diagram.lanes.top += shift;
            row.diagram.lanes.step += more;
            shift += more * gaps(row);
            row.diagram.size.height += shift;
        }
        self
    }

    fn bottom_of_rows(&self) -> f64 {
        self.rows.last().map_or(0.0, |last| last.diagram.size.height)
    }

    pub(super) fn height(&self) -> f64 {
        self.bottom_of_rows() + self.coda.height()
    }

    /// Phrases for what the rows leave out.
    pub(super) fn omitted(&self) -> Vec<String> {
        self.rows.iter().filter_map(|row| row.heading.omitted.clone()).collect()
    }

    pub(super) fn draw(&self, view: &View<'a>, canvas: &mut Canvas) {
        for row in &self.rows {
            row.heading.draw(view, Point::new(0.0, row.top), canvas);
        }
        self.coda.draw(view, Point::new(0.0, self.bottom_of_rows()), canvas);
        picture::still(view, self.rows.iter().map(|row| &row.diagram), canvas);
    }
}

impl<'a> Source<'_, 'a> {
    /// The episodes of each row, as ranges of indices.
    fn rows(&self) -> Vec<Range<usize>> {
        let mut rows: Vec<Range<usize>> = Vec::new();
        for group in self.groups() {
            match rows.last_mut().filter(|row| self.may_share(row.start..group.end, group.start)) {
                Some(row) => row.end = group.end,
                None => rows.push(group),
            }
        }
        rows
    }

    /// The runs of episodes that must stay in one row, since each begins while a client of an earlier one still waits.
    fn groups(&self) -> Vec<Range<usize>> {
        let mut groups: Vec<Range<usize>> = Vec::new();
        let mut waits_until = 0;
        for (index, episode) in self.episodes.iter().enumerate() {
            match groups.last_mut().filter(|_| episode.start < waits_until) {
                Some(group) => group.end = index + 1,
                None => groups.push(index..index + 1),
            }
            let answer = episode.op(self.view).map(|op| op.end.as_ref().map_or(u64::MAX, |end| end.position));
            waits_until = waits_until.max(answer.unwrap_or(0));
        }
        groups
    }

    /// Whether the episodes of `row` fit into one row unfolded. The last group of them begins at the index `added`.
    fn may_share(&self, row: Range<usize>, added: usize) -> bool {
        // Below a heading, a request begins its row, or the heading would seem to name what comes before it.
        let is_headed = self.least_fold() > Fold::None;
        let has_request = self.episodes[added..row.end].iter().any(|episode| episode.op(self.view).is_some());
        // A step that only a heading can show begins a row too, or it would seem to come before the whole row.
        let between = self.episodes[row.start].start..self.episodes[added].start + 1;
        Heading::of_steps(self.view, between, 0, self.width).is_empty()
            && !(is_headed && has_request)
            && !(has_request
                && self.episodes[row.clone()]
                    .iter()
                    .flat_map(|it| it.folded(self.view, self.wording))
                    .any(is_discard))
            && self.staff(row, self.least_fold(), Style::TIGHT, 0.0).diagram.fits()
    }

    /// On a phone, every row has a heading, so that the rows look alike.
    fn least_fold(&self) -> Fold {
        if is_narrow(Size::new(self.width, 0.0)) { Fold::Requests } else { Fold::None }
    }

    /// A row, folded no further than it has to be.
    fn folded(&self, row: Range<usize>, top: f64) -> Staff<'a> {
        let folds = Fold::ALL.into_iter().filter(|fold| *fold >= self.least_fold());
        let ways = folds.flat_map(|fold| [(fold, Style::TIGHT), (fold, Style::PHONE)]);
        let mut staffs = ways.map(|(fold, style)| self.staff(row.clone(), fold, style, top));
        let fitting = staffs.find(|staff| staff.diagram.fits());
        let mut staff = fitting.unwrap_or_else(|| self.staff(row, Fold::Messages, Style::PHONE, top));
        staff.diagram.axis.spread(staff.diagram.lanes.room());
        staff
    }

    /// The position up to which these episodes are the subject: that of their last arrow, but before the next episode begins.
    fn end_of(&self, row: Range<usize>) -> u64 {
        let next = self.episodes.get(row.end).map_or(u64::MAX, |next| next.start);
        let arrows = self.episodes[row].iter().flat_map(|episode| episode.folded(self.view, self.wording));
        arrows.map(|arrow| arrow.end.position()).max().unwrap_or(0).min(next - 1)
    }

    fn staff(&self, row: Range<usize>, fold: Fold, style: Style, top: f64) -> Staff<'a> {
        let view = self.view;
        let shown = &self.episodes[row.clone()];
        let start = shown[0].start;
        let since = if row.start == 0 { self.limits.start } else { self.end_of(0..row.start) + 1 };
        let until =
            if row.end == self.episodes.len() { self.limits.end } else { self.end_of(row.clone()) + 1 };
        let whole: Vec<Arrow<'a>> =
            shown.iter().flat_map(|it| it.folded(view, self.wording)).cloned().collect();
        let arrows = fold.apply(view, &whole);

        let mut heading = Heading::of_steps(view, since..self.end_of(row.clone()) + 1, start, self.width);
        if let Some(before) = row.start.checked_sub(1).map(|before| &self.episodes[before]) {
            if self.is_bare {
                heading.remove_comments();
            }
            heading.add_pauses(view, since - 1, start);
            heading.add_change(self.settings.between(view, before.start, start));
        }
        heading.add_folded(view, fold, &whole, arrows.len());

        let last = whole.iter().map(|arrow| arrow.end.position()).max().unwrap_or(start);
        let mut bands = self.bands_of(since..until.max(last + 1), start);
        let begun = bands.iter().filter(|band| (since..until).contains(&band.from));
        let mut lanes =
            Lanes::of_row(view, &parties(&arrows, begun), self.width, top + heading.height(), style);
        let has_long_value = |arrow: &Arrow<'_>| {
            arrow.label.values.versions.iter().any(|(value, _)| text::cells(value) > USUAL_LETTERS)
        };
        let is_tight = is_narrow(Size::new(self.width, self.width)) && arrows.iter().any(has_long_value);
        if is_tight || arrows.iter().any(is_discard) {
            lanes.step = STEP_FOR_LONG_LABELS;
        }
        bands.retain(|band| band.nodes.iter().any(|node| lanes.y(Party::Node(*node)).is_some()));
        let ticks = |band: &Band| {
            let from = Some(band.from).filter(|from| *from >= start || band.to.is_some_and(|to| to < start));
            from.or(band.to).map(|from| (Tick::at(from), Tick::at(band.to.unwrap_or(from))))
        };
        let ends: Vec<(Tick, Tick)> = bands.iter().filter_map(ticks).collect();
        let change = |two: &[Episode<'_>]| self.settings.between(view, two[0].start, two[1].start);
        let changes: Vec<Change> = shown.windows(2).filter_map(change).collect();
        let mut axis = Axis::new(view.trace(), &arrows, &ends, &changes, &lanes, style);
        for (moment, width) in &self.callouts {
            let position = view.recording.position_at(*moment);
            if (since..until).contains(&position) {
                axis.add_callout(position, *moment, *width, style);
            }
        }
        let size = Size::new(self.width, lanes.bottom() + lanes.foot(style, axis.cuts().next().is_some()));
        let hidden = self.wording.hidden;
        let topics = shown.iter().map(|episode| episode.topic).collect();
        let diagram =
            Diagram { size, style, lanes, axis, arrows, bands, changes, topics, omitted: Vec::new(), hidden };
        Staff { start, top, heading, diagram }
    }

    /// The faults of a row that covers these trace positions, and whose first episode begins at `start`. A fault that has ended
    /// before `start` is among them only if no earlier row has it.
    fn bands_of(&self, within: Range<u64>, start: u64) -> Vec<Band> {
        let is_shown = |band: &&Band| {
            band.from < within.end && (band.from >= within.start || band.to.is_none_or(|to| to > start))
        };
        let clipped = |band: &Band| Band { to: band.to.filter(|to| *to < within.end), ..band.clone() };
        self.bands.iter().filter(is_shown).map(clipped).collect()
    }
}

/// Whether an arrow has the long label of a write that a node discards.
fn is_discard(arrow: &Arrow<'_>) -> bool {
    arrow.label.tone == Tone::Alarm && !arrow.is_loss()
}

/// The clients and nodes that need a lane in a row: those of its arrows, and those of the faults that begin in it. One node
/// stands for its side of a partition.
fn parties<'a, 'b>(arrows: &[Arrow<'a>], begun: impl Iterator<Item = &'b Band>) -> Vec<Party<'a>> {
    let mut parties: Vec<Party<'a>> = arrows.iter().flat_map(|arrow| [arrow.from, arrow.to]).collect();
    for band in begun {
        let nodes = band.nodes.iter().map(|node| Party::Node(*node));
        if band.fault != Fault::Partition || !nodes.clone().any(|node| parties.contains(&node)) {
            parties.extend(nodes.take(1));
        }
    }
    parties
}
