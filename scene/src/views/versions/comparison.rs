//! The table that compares two version vectors entry by entry, to show whether one version supersedes the other.

use super::history::card::Card;
use crate::draw::canvas::Canvas;
use crate::draw::chip::{Chip, Finish};
use crate::draw::label::Label;
use crate::draw::mark::{Ink, Lettering, Point};
use crate::facts::client::Client;
use crate::facts::versions::Versions;
use crate::facts::writes::Write;
use crate::narration::text;
use crate::views::common::chips;
use crate::{Size, View};
use ringside_core::Actor;
use ringside_sim::check::words;
use ringside_sim::trace::OpKind;
use std::cmp::Ordering;

const SMALL: Lettering = Lettering::plain(11.0);
const BOLD: Lettering = Lettering::plain(13.0).bold();
/// The lettering of a whole name that is longer than its label.
const NAME: Lettering = Lettering::plain(11.5).bold();
const VALUE_SIZE: f64 = 12.0;
// The y coordinates of the drawing's rows.
const RULE: f64 = 7.0;
const ACTORS: f64 = 25.0;
const VECTORS: [f64; 2] = [46.0, 88.0];
const CONCLUSION: f64 = 116.0;
/// The most vector entries whose labels fit side by side. Longer vectors get no table.
const MOST_ENTRIES: usize = 4;
/// The most characters of a value or a writer that is used as the name of a row, beside more than two entries and beside fewer.
const LONGEST_NAME: usize = 11;
const LONGEST_NAME_BESIDE_TWO: usize = 17;

pub(super) struct Comparison {
    /// The names of the earlier and the later version.
    values: [String; 2],
    /// These names as they stand in a sentence. `None` for writers' names, and for dots with a short label.
    in_sentence: Option<[String; 2]>,
    entries: Vec<Entry>,
    pub(super) are_concurrent: bool,
}

/// One actor's column of the table.
struct Entry {
    name: String,
    label: String,
    /// The actor's counter in the earlier and in the later vector.
    counters: [u64; 2],
}

impl Comparison {
    /// The size of the table.
    pub(super) const SIZE: Size = Size::new(340.0, 130.0);

    /// Compares the two latest current versions, or else the only current version and the latest one that it superseded.
    ///
    /// `None` if there are too many entries, or if comparing the entries would not give the true causal relation. That can
    /// happen with a dot that does not directly follow its context, with a truncated vector, or under last-write-wins.
    pub(super) fn of(
        view: &View<'_>,
        versions: &Versions,
        writes: &[Write<'_>],
        cards: &[Card],
    ) -> Option<Self> {
        let mut current = (0..cards.len()).rev().filter(|at| cards[*at].fate.is_current());
        let later = current.next()?;
        let sibling = current.next();
        let earlier = sibling.or(versions.shown[later].parents.last().copied())?;
        let vectors = [cards[earlier].vector.textbook()?, cards[later].vector.textbook()?];
        let mut both = vectors[0].clone();
        both.join(vectors[1]);
        let counters = |actor: Actor| {
            vectors.map(|vector| vector.iter().find(|dot| dot.actor == actor).map_or(0, |dot| dot.counter))
        };
        let entry = |actor: Actor| Entry {
            name: format!("{}{}", view.name(actor.node), words::primes(actor)),
            label: text::actor_label(view, actor),
            counters: counters(actor),
        };
        let entries: Vec<Entry> = both.iter().map(|dot| entry(dot.actor)).collect();
        let is_ahead = |side: usize| entries.iter().any(|it| it.counters[side] > it.counters[1 - side]);
        let value = |at: usize| {
            let OpKind::Put(value) = &writes[at].op.kind else { return "deleted".to_owned() };
            text::visible(&text::whole(view.trace(), value))
        };
        let writer = |at: usize| {
            let op = writes[at].op;
            (Client::of(view.client(&op.client)) == Client::Named && !op.is_preloaded())
                .then(|| format!("{}’s", view.client(&op.client)))
        };
        let longest = if entries.len() <= 2 { LONGEST_NAME_BESIDE_TWO } else { LONGEST_NAME };
        let are_names = |names: &[String; 2]| {
            names[0] != names[1] && names.iter().all(|name| text::cells(name) <= longest)
        };
        // Concurrent writes cannot be called "first" and "second". So the rows are named by their values if these are short and
        // distinct, else by their writers, else by their dots.
        let by_values = Some([earlier, later].map(value)).filter(are_names);
        let by_writers = || Some([writer(earlier)?, writer(later)?]).filter(are_names);
        let by_dots = || [earlier, later].map(|at| text::dot_label(view, versions.shown[at].dot));
        let (values, in_sentence) = match (by_values, by_writers()) {
            (Some(values), _) => (values.clone(), Some(values.map(|value| chips::in_sentence(view, &value)))),
            (None, Some(writers)) => (writers, None),
            (None, None) => (by_dots(), entries.iter().all(|entry| entry.label == entry.name).then(by_dots)),
        };
        let is_true = is_ahead(1) && is_ahead(0) == sibling.is_some();
        (is_true && entries.len() <= MOST_ENTRIES).then_some(Self {
            values,
            in_sentence,
            entries,
            are_concurrent: sibling.is_some(),
        })
    }

    pub(super) fn conclusion(&self) -> String {
        if self.are_concurrent {
            return "Each is ahead somewhere: keep both.".to_owned();
        }
        match &self.in_sentence {
            Some([earlier, later]) if self.values.iter().all(|name| text::cells(name) <= LONGEST_NAME) => {
                format!("No counter is lower: {later} supersedes {earlier}.")
            }
            _ => "No counter is lower: keep the newer one.".to_owned(),
        }
    }

    pub(super) fn draw(&self, canvas: &mut Canvas) {
        let width = Self::SIZE.width;
        let chips = self.values.each_ref().map(|value| Chip::new(value, VALUE_SIZE));
        let chips_width = chips[0].size.width.max(chips[1].size.width);
        let heads_width = chips_width + 8.0;
        let columns = self.entries.len() as f64;
        let pitch = ((width - heads_width) / columns).min(104.0);
        let left = (width - heads_width - pitch * columns) / 2.0;

        let finishes = [Finish::current(self.are_concurrent), Finish::Filled];
        for side in [0, 1] {
            canvas.draw_all(
                chips[side].marks(Point::new(left + chips_width / 2.0, VECTORS[side]), finishes[side]),
            );
        }
        canvas.text(
            Point::new(width / 2.0, RULE),
            "A write raises its coordinator’s counter",
            SMALL,
            Ink::Muted,
        );
        // All columns use the same form of each text.
        let room = pitch - 4.0;
        let have_names = self.entries.iter().all(|entry| NAME.width(&entry.name) <= room);
        let fits = |name: &String| SMALL.width(&format!("{name} is ahead")) <= room;
        let row_names = self.in_sentence.as_ref().filter(|names| names.iter().all(fits));
        for (column, Entry { name, label, counters }) in (0..).zip(&self.entries) {
            let at = |y| Point::new(left + heads_width + pitch * (f64::from(column) + 0.5), y);
            let head = if have_names && name != label {
                Label::new(name, NAME, Ink::Text)
            } else {
                Label::new(label, BOLD, Ink::Text)
            };
            canvas.label(&head, at(ACTORS), room);
            for side in [0, 1] {
                let number =
                    Lettering { bold: counters[side] > counters[1 - side], ..Lettering::plain(17.0).mono() };
                canvas.text(at(VECTORS[side]), counters[side].to_string(), number, Ink::Text);
            }
            let ahead = match counters[0].cmp(&counters[1]) {
                Ordering::Equal => "equal".to_owned(),
                order if let Some(names) = row_names => {
                    format!("{} is ahead", names[usize::from(order.is_lt())])
                }
                Ordering::Greater => "↑ ahead".to_owned(),
                Ordering::Less => "↓ ahead".to_owned(),
            };
            canvas.label(&Label::new(ahead, SMALL, Ink::Muted), at(VECTORS[0].midpoint(VECTORS[1])), room);
        }
        let conclusion = Label::new(self.conclusion(), BOLD, Ink::Text).down_to(0.0);
        canvas.label(&conclusion, Point::new(width / 2.0, CONCLUSION), width);
    }
}
