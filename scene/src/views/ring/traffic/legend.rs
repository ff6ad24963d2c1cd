//! The legend below a ring with traffic. Its *sections* are the flow, the keys with the loads, and the background work. Each begins a
//! line if there are enough. Otherwise they run on, and then the least important entries are left out.

use super::{KeyDots, LoadLabels, Traffic, flow, keys};
use crate::draw::canvas::Canvas;
use crate::draw::geometry::Rect;
use crate::draw::mark::{Ink, Lettering, Mark, Point};
use crate::facts::demand::{Load, extremes, is_uneven};
use crate::facts::flow::{Cargo, Flow};
use crate::narration::{label, traffic::share};
use crate::views::common::dial::Dial;
use crate::views::common::row::Row;
use crate::views::traffic::{INSET, LINE};
use crate::{Size, View};
use ringside_core::{NodeId, Span};
use ringside_sim::MessageRecord;
use std::f64::consts::FRAC_PI_2;

const LETTERING: Lettering = Lettering::plain(11.0);
/// The least factor by which a line shrinks to keep an entry.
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

/// How much a picture needs an entry.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Need {
    Detail,
    /// It explains a sign.
    Sign,
    /// The picture would mislead without it.
    Truth,
}

/// A sign with its meaning, or a remark.
#[derive(Clone)]
struct Entry {
    row: Row,
    has_sign: bool,
    need: Need,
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
        let sections = self.sections();
        let apart: Vec<Row> = sections.iter().flat_map(|section| pack(section, width)).collect();
        if apart.len() <= most {
            return apart;
        }
        let mut entries = sections.concat();
        while pack(&entries, width).len() > most
            && let Some(least) = (0..entries.len()).rev().min_by_key(|index| entries[*index].need)
        {
            entries.remove(least);
        }
        pack(&entries, width)
    }

    fn sections(&self) -> [Vec<Entry>; 3] {
        let flow = self.traffic.flow.as_ref().map(|flow| self.of_flow(flow)).unwrap_or_default();
        let mut all = [flow, [self.of_keys(), self.of_loads()].concat(), self.of_background()];
        all.iter_mut().for_each(|section| section.retain(|entry| entry.row.width > 0.0));
        all
    }

    fn of_flow(&self, flow: &Flow) -> Vec<Entry> {
        let sample = match flow.one_in() {
            1 => self.view.word("slower than life"),
            many => self.view.say_number("1 in {n} requests, slower than life", many),
        };
        vec![self.cargo(Cargo::Write), self.cargo(Cargo::Read), Entry::remark(sample).needed()]
    }

    /// The signs that come and go. They stand last, so that no other entry moves.
    fn of_background(&self) -> Vec<Entry> {
        let Some(flow) = &self.traffic.flow else { return Vec::new() };
        let lost = flow
            .has_losses(self.view)
            .then(|| Entry::sign(flow::lost(Point::default(), DOT, 1.0), self.view.word("message lost")));
        let is_shown = |message: &MessageRecord| !flow::is_hidden(self.view, self.dial, message);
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

    fn of_keys(&self) -> Vec<Entry> {
        let view = self.view;
        let all = self.traffic.keys.all;
        let drawn = self.keys.len();
        let dot = vec![Mark::circle(Point::default(), keys::LEAST + 0.5).fill(Ink::Muted)];
        // While the workload runs, the flow needs the room.
        let is_running = self.traffic.demand.window.is_some();
        let words = if drawn < all && !is_running {
            view.say_number("some of {n} keys", all)
        } else {
            view.word("key")
        };
        let failing = view.word(if is_running { "failing key" } else { "key that mostly failed for a time" });
        let failing = Entry::sign(keys::failing(Point::default(), keys::CROSS), failing).needed();
        let dots = (drawn > 0 && all > 1).then(|| Entry::sign(dot, words));
        let hot = keys::hot_name(view, self.traffic)
            .filter(|_| !self.keys.has_name)
            .map(|it| Entry::remark(it).needed());
        dots.into_iter().chain(self.keys.has_cross.then_some(failing)).chain(hot).collect()
    }

    fn of_loads(&self) -> Vec<Entry> {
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
        let covered =
            |window: Span| Entry::remark(view.say("shares of the last {time}", &[&window.to_string()]));
        entries.extend(demand.window.map(covered));
        entries.extend(
            is_uneven(view, loads).then(|| Entry::remark(view.word(label::LOAD_SLOWS_NONE)).needed()),
        );
        entries
    }
}

impl Entry {
    fn remark(words: String) -> Self {
        Self { row: Row::text(words, LETTERING, Ink::Muted), has_sign: false, need: Need::Detail }
    }

    /// An entry that is empty if the author has hidden its words.
    fn sign(marks: Vec<Mark>, words: String) -> Self {
        let Self { row: words, .. } = Self::remark(words);
        let sign = (words.width > 0.0).then(|| Row::of_marks(marks, Size::new(SIGN, SIGN)));
        Self { row: Row::joined(sign.into_iter().chain([words]), 3.0), has_sign: true, need: Need::Sign }
    }

    fn needed(self) -> Self {
        Self { need: Need::Truth, ..self }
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
