//! The legend below a ring with traffic. Its *sections* are the flow, the keys with the loads, and the background work. Each begins a
//! line if there are enough. Otherwise they run on, then take their short forms, and then the last entries are left out.

use super::{KeyDots, LoadLabels, Traffic, flow, keys};
use crate::draw::canvas::Canvas;
use crate::draw::geometry::Rect;
use crate::draw::mark::{Ink, Lettering, Mark, Point};
use crate::facts::demand::{Load, extremes, is_uneven};
use crate::facts::flow::{Cargo, Flow};
use crate::narration::{label, text, traffic::share};
use crate::views::common::dial::Dial;
use crate::views::common::row::Row;
use crate::views::traffic::{INSET, LINE};
use crate::{Size, View};
use ringside_core::NodeId;
use ringside_sim::MessageRecord;
use std::f64::consts::FRAC_PI_2;

const LETTERING: Lettering = Lettering::plain(11.0);
/// The least factor by which a line shrinks before it takes a shorter form.
const LEAST_SCALE: f64 = 0.92;
/// The radius of a dot, the side of the square that any sign takes, and the space between two entries.
const DOT: f64 = 3.2;
const SIGN: f64 = 10.0;
const APART: f64 = 12.0;

pub(super) struct Legend<'l, 'a> {
    pub(super) view: &'l View<'a>,
    pub(super) dial: &'l Dial,
    pub(super) traffic: &'l Traffic,
    pub(super) keys: &'l KeyDots,
    pub(super) loads: LoadLabels,
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Wording {
    Full,
    Short,
}

/// A sign with its meaning, or a remark.
#[derive(Clone)]
struct Entry {
    row: Row,
    has_sign: bool,
    /// Whether the picture would mislead without it. Such an entry is dropped last.
    is_needed: bool,
}

impl Legend<'_, '_> {
    pub(super) fn draw(&self, canvas: &mut Canvas) {
        let room = room(self.dial, canvas.size());
        let lines = ((room.size.height + 0.5) / LINE) as usize;
        for (line, row) in (0..).zip(self.lines(lines, room.size.width / LEAST_SCALE)) {
            let start = room.corner().moved(0.0, LINE * (f64::from(line) + 0.5) - 1.0);
            canvas.draw_all(row.shrunk_to(room.size.width).starting_at(start));
        }
    }

    fn lines(&self, most: usize, width: f64) -> Vec<Row> {
        let full = self.sections(Wording::Full);
        let apart = full.iter().flat_map(|section| pack(section, width)).collect();
        if let Some(lines) =
            [apart, pack(&full.concat(), width)].into_iter().find(|lines| lines.len() <= most)
        {
            return lines;
        }
        let mut entries = self.sections(Wording::Short).concat();
        while pack(&entries, width).len() > most {
            entries.remove(entries.iter().rposition(|entry| !entry.is_needed).unwrap_or(entries.len() - 1));
        }
        pack(&entries, width)
    }

    fn sections(&self, wording: Wording) -> [Vec<Entry>; 3] {
        let flow = self.traffic.flow.as_ref().map(|flow| self.of_flow(flow)).unwrap_or_default();
        let mut all = [flow, [self.of_keys(wording), self.of_loads(wording)].concat(), self.of_background()];
        all.iter_mut().for_each(|section| section.retain(|entry| entry.row.width > 0.0));
        all
    }

    fn of_flow(&self, flow: &Flow) -> Vec<Entry> {
        let sample = match flow.one_in {
            1 => self.view.word("slower than life"),
            many => self.view.say_number("1 in {n} requests, slower than life", many as usize),
        };
        vec![self.cargo(Cargo::Write), self.cargo(Cargo::Read), Entry::remark(sample).needed()]
    }

    /// The signs that come and go. They stand last, so that no other entry moves.
    fn of_background(&self) -> Vec<Entry> {
        let Some(flow) = &self.traffic.flow else { return Vec::new() };
        let lost = flow
            .has_losses(self.view)
            .then(|| Entry::sign(flow::lost(Point::default(), DOT, 1.0), self.view.word("message lost")));
        let is_shown = |message: &MessageRecord| !self.dial.hidden.hides(self.view.trace(), message);
        let kinds = flow.background(self.view, is_shown).into_iter().map(|cargo| self.cargo(cargo));
        lost.into_iter().chain(kinds).collect()
    }

    fn cargo(&self, cargo: Cargo) -> Entry {
        let word = match cargo {
            Cargo::Write => "write",
            Cargo::Read => "read",
            Cargo::Hint => "hint",
            Cargo::Repair => "repair",
            Cargo::Transfer => "transfer",
            Cargo::Gossip => "gossip",
        };
        let ink = if matches!(cargo, Cargo::Write | Cargo::Read) { Ink::Node(NodeId(0)) } else { Ink::Text };
        Entry::sign(flow::sign(cargo, Point::default(), FRAC_PI_2, DOT, ink), self.view.word(word))
    }

    fn of_keys(&self, wording: Wording) -> Vec<Entry> {
        let view = self.view;
        let all = self.traffic.keys.all;
        let drawn = self.keys.len();
        let dot = vec![Mark::circle(Point::default(), keys::LEAST + 0.5).fill(Ink::Muted)];
        let words = if drawn < all && wording == Wording::Full {
            view.say("some of {n} keys", &[&text::grouped(all)])
        } else {
            view.word("key")
        };
        let failing = match wording {
            Wording::Full => view.word("most of its requests failed in a bar"),
            Wording::Short => view.word("failing key"),
        };
        let failing = Entry::sign(keys::failing(Point::default(), keys::CROSS), failing).needed();
        let dots = (drawn > 0 && all > 1).then(|| Entry::sign(dot, words));
        let hot = keys::hot_name(view, self.traffic)
            .filter(|_| !self.keys.has_name)
            .map(|it| Entry::remark(it).needed());
        dots.into_iter().chain(self.keys.has_cross.then_some(failing)).chain(hot).collect()
    }

    fn of_loads(&self, wording: Wording) -> Vec<Entry> {
        let Self { view, traffic: Traffic { demand, loads, .. }, .. } = self;
        let named = |label, load: Load| {
            let words = view.say(label, &[view.label(load.node), &share(load.served, demand.requests)]);
            Entry::remark(words).needed()
        };
        let mut entries = match (self.loads, extremes(view, loads)) {
            (LoadLabels::Numbers, Some(_)) => vec![Entry::remark(view.word("% of requests served")).needed()],
            (LoadLabels::Absent, Some([busiest, idlest])) => {
                vec![
                    named("busiest: {node} serves {share}", busiest),
                    named("idlest: {node}, {share}", idlest),
                ]
            }
            (LoadLabels::Worded, _) | (_, None) => Vec::new(),
        };
        let covered = if wording == Wording::Full { "shares of the last {time}" } else { "last {time}" };
        entries.extend(demand.window.map(|it| Entry::remark(view.say(covered, &[&it.to_string()]))));
        let remark = label::LOAD_SLOWS_NONE[wording as usize];
        entries.extend(is_uneven(view, loads).then(|| Entry::remark(view.word(remark)).needed()));
        entries
    }
}

impl Entry {
    fn remark(words: String) -> Self {
        Self { row: Row::text(words, LETTERING, Ink::Muted), has_sign: false, is_needed: false }
    }

    /// An entry that is empty if the author has hidden its words.
    fn sign(marks: Vec<Mark>, words: String) -> Self {
        let Self { row: words, .. } = Self::remark(words);
        let sign = (words.width > 0.0).then(|| Row::of_marks(marks, Size::new(SIGN, SIGN)));
        Self { row: Row::joined(sign.into_iter().chain([words]), 3.0), has_sign: true, is_needed: false }
    }

    fn needed(self) -> Self {
        Self { is_needed: true, ..self }
    }
}

/// The room of the legend, below the dial.
pub(super) fn room(dial: &Dial, picture: Size) -> Rect {
    Rect::between(Point::new(INSET, dial.size.height), Point::new(picture.width - INSET, picture.height))
}

/// The entries in their order, on lines of this width.
fn pack(entries: &[Entry], width: f64) -> Vec<Row> {
    let mut lines: Vec<Row> = Vec::new();
    for Entry { row, has_sign, .. } in entries {
        let begun = lines.pop_if(|line| line.width + APART + row.width <= width);
        let dot = (!has_sign).then(|| Mark::circle(Point::default(), 1.0).fill(Ink::Muted));
        let between = begun.is_some().then(|| Row::of_marks(Vec::from_iter(dot), Size::new(APART, SIGN)));
        lines.push(Row::joined([begun, between, Some(row.clone())].into_iter().flatten(), 0.0));
    }
    lines
}
