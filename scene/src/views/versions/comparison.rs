//! Two version vectors, compared entry by entry.

use super::history::Versions;
use super::history::graph::Card;
use crate::View;
use crate::draw::chip::{Chip, Finish};
use crate::draw::mark::{Ink, Lettering, Mark, Point};
use crate::draw::parts::first_fitting;
use crate::narration::text;
use ringside_core::{Actor, Dot};
use std::cmp::Ordering;

/// The size of its drawing.
pub(super) const WIDTH: f64 = 340.0;
pub(super) const HEIGHT: f64 = 130.0;
/// The most entries that have room for their words.
const MOST: usize = 4;
/// The longest value that can name its row.
const LETTERS: usize = 11;

pub(super) struct Comparison {
    /// The names of the earlier and the later version: their values, if those are short and differ.
    values: [String; 2],
    /// Each actor's name, with its counter in both vectors.
    entries: Vec<(String, [u64; 2])>,
    pub(super) are_concurrent: bool,
}

impl Comparison {
    /// The latest two current versions, or else the current one and the latest that it superseded. `None` unless comparing
    /// entries gives the true relation, which it may not with a dot after a gap, a truncated vector or timestamps.
    pub(super) fn of(view: &View<'_>, versions: &Versions, cards: &[Card]) -> Option<Self> {
        let mut current = (0..cards.len()).rev().filter(|at| cards[*at].fate.is_current());
        let (later, sibling) = (current.next()?, current.next());
        let earlier = sibling.or(versions.shown[later].parents.last().copied())?;
        let vectors = [cards[earlier].vector.textbook()?, cards[later].vector.textbook()?];
        let mut both = vectors[0].clone();
        both.join(vectors[1]);
        let counters = |actor: Actor| {
            vectors.map(|vector| vector.iter().find(|dot| dot.actor == actor).map_or(0, |dot| dot.counter))
        };
        let name = |dot: Dot| {
            text::dot_label(view, dot).trim_end_matches(char::is_numeric).trim_end_matches(':').to_owned()
        };
        let entries: Vec<_> = both.iter().map(|dot| (name(dot), counters(dot.actor))).collect();
        let is_ahead = |side: usize| entries.iter().any(|(_, counters)| counters[side] > counters[1 - side]);
        let value = |at: usize| {
            versions.shown[at].value.as_deref().map_or_else(|| "deleted".to_owned(), text::visible)
        };
        let values = [earlier, later].map(value);
        let are_names = values[0] != values[1] && values.iter().all(|value| text::cells(value) <= LETTERS);
        let values = if are_names { values } else { ["first", "second"].map(str::to_owned) };
        let is_true = is_ahead(1) && is_ahead(0) == sibling.is_some();
        (is_true && entries.len() <= MOST).then_some(Self {
            values,
            entries,
            are_concurrent: sibling.is_some(),
        })
    }

    pub(super) fn conclusion(&self) -> String {
        if self.are_concurrent {
            return "Each is ahead somewhere: keep both.".to_owned();
        }
        format!("{} is behind nowhere: it supersedes {}.", self.values[1], self.values[0])
    }

    /// The drawing, with its top left corner at the origin.
    pub(super) fn marks(&self) -> Vec<Mark> {
        let (rows, mut marks) = ([46.0, 88.0], Vec::new());
        let half = self.values.iter().map(|value| Chip::new(value, 12.0).half.0).fold(0.0, f64::max);
        let pitch = ((WIDTH - half * 2.0 - 8.0) / self.entries.len() as f64).min(104.0);
        let left = (WIDTH - half * 2.0 - 8.0 - pitch * self.entries.len() as f64) / 2.0;
        for (side, value) in self.values.iter().enumerate() {
            let finish = Finish::current(self.are_concurrent || side == 1);
            Chip::new(value, 12.0).draw(Point::new(left + half, rows[side]), finish, &mut marks);
        }
        let (small, bold) = (Lettering::plain(11.0), Lettering::plain(13.0).bold());
        marks.push(Mark::text(
            Point::new(WIDTH / 2.0, 7.0),
            "A write raises its coordinator’s counter",
            small,
            Ink::Muted,
        ));
        for (column, (name, counters)) in (0..).zip(&self.entries) {
            let at = |y| Point::new(left + half * 2.0 + 8.0 + pitch * (f64::from(column) + 0.5), y);
            marks.push(Mark::text(
                at(25.0),
                first_fitting([name.clone()], bold, pitch - 4.0),
                bold,
                Ink::Text,
            ));
            for side in [0, 1] {
                let number =
                    Lettering { bold: counters[side] > counters[1 - side], ..Lettering::plain(17.0).mono() };
                marks.push(Mark::text(at(rows[side]), counters[side].to_string(), number, Ink::Text));
            }
            let ahead = |side: usize, arrow: &str| {
                [format!("{} is ahead", self.values[side]), format!("{arrow} ahead")]
            };
            let forms = match counters[0].cmp(&counters[1]) {
                Ordering::Greater => ahead(0, "↑").to_vec(),
                Ordering::Less => ahead(1, "↓").to_vec(),
                Ordering::Equal => vec!["equal".to_owned()],
            };
            marks.push(Mark::text(at(67.0), first_fitting(forms, small, pitch - 4.0), small, Ink::Muted));
        }
        let size = (WIDTH / bold.width(&self.conclusion())).min(1.0) * bold.size;
        marks.push(Mark::text(
            Point::new(WIDTH / 2.0, 116.0),
            self.conclusion(),
            Lettering { size, ..bold },
            Ink::Text,
        ));
        marks
    }
}
