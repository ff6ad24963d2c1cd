//! The line below a ring with traffic. It explains the signs that are on screen, and has the names for which the ring lacks room. If it
//! gets too long, the least important entries are left out.

use super::{KeyDots, LoadLabels, Traffic, flow, keys, queues};
use crate::draw::canvas::Canvas;
use crate::draw::geometry::{Circle, Rect};
use crate::draw::mark::{Ink, Lettering, Mark, Point};
use crate::facts::busy::{Busy, Utilization};
use crate::facts::demand::{Load, extremes};
use crate::facts::flow::Cargo;
use crate::narration::{overload, traffic::share};
use crate::views::common::dial::Dial;
use crate::views::common::node;
use crate::views::common::row::Row;
use crate::views::traffic::{INSET, LINE};
use crate::{Size, View};
use ringside_core::NodeId;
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
    /// It explains a sign.
    Sign,
    /// The picture would mislead without it.
    Truth,
}

/// A sign with its meaning, or a text.
#[derive(Clone)]
struct Entry {
    row: Row,
    has_sign: bool,
    need: Need,
}

impl Legend<'_, '_> {
    pub(super) fn draw(&self, canvas: &mut Canvas) {
        let room = room(self.dial, canvas.size());
        let requests = self.traffic.flow.iter().flat_map(|_| [Cargo::Write, Cargo::Read]);
        let requests = requests.map(|cargo| self.cargo(cargo)).collect();
        let mut entries = [requests, self.of_loads(), self.of_keys(), self.of_background()].concat();
        entries.retain(|entry| entry.row.width > 0.0);
        while line(&entries).width * LEAST_SCALE > room.size.width
            && let Some(least) = (0..entries.len()).rev().min_by_key(|index| entries[*index].need)
        {
            entries.remove(least);
        }
        if room.size.height + 0.5 >= LINE {
            let start = room.corner().moved(0.0, LINE / 2.0 - 1.0);
            canvas.draw_all(line(&entries).shrunk_to(room.size.width).starting_at(start));
        }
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
            .map(|it| Entry::text(it).needed());
        dots.into_iter().chain(self.keys.has_cross.then_some(failing)).chain(hot).collect()
    }

    fn of_loads(&self) -> Vec<Entry> {
        let Self { view, traffic: Traffic { demand, loads, .. }, .. } = self;
        if let Some(utilization) = &self.traffic.utilization {
            return self.of_utilization(utilization);
        }
        let named = |label, load: Load| {
            let words = view.say(label, &[view.label(load.node), &share(load.served, demand.requests)]);
            Entry::text(words).needed()
        };
        match (self.loads, extremes(view, loads)) {
            (LoadLabels::Numbers, Some(_)) => vec![Entry::text(view.word("% of requests served")).needed()],
            (LoadLabels::Absent, Some([busiest, idlest])) => {
                vec![
                    named("busiest: {node} serves {share}", busiest),
                    named("idlest: {node}, {share}", idlest),
                ]
            }
            (LoadLabels::Worded, _) | (_, None) => Vec::new(),
        }
    }

    /// The signs of the rims and queues that the nodes' labels do not explain, or else the busiest node.
    fn of_utilization(&self, utilization: &Utilization) -> Vec<Entry> {
        let view = self.view;
        let Some(busiest) = Busy::busiest(&utilization.nodes) else { return Vec::new() };
        let has_rims = self.traffic.queues.is_some();
        let rim = |busy: Busy, words| {
            Entry::sign(node::rim(Circle::new(Point::default(), DOT + 0.8), 2.0, busy), words).needed()
        };
        let [load, _] = overload::labels(view, busiest);
        let mut entries = Vec::new();
        if has_rims && self.loads != LoadLabels::Worded {
            entries.push(rim(Busy { percent: 70, is_overloaded: false, ..busiest }, view.word("% busy")));
            entries.extend(busiest.is_overloaded.then(|| rim(busiest, load.clone())));
        }
        if self.loads == LoadLabels::Absent && !(has_rims && busiest.is_overloaded) {
            entries.push(
                Entry::text(view.say("busiest: {node}, {share}", &[view.label(busiest.node), &load]))
                    .needed(),
            );
        }
        // While the workload runs, queues come and go with each event, and their sign would flicker with them.
        if self
            .traffic
            .queues
            .as_ref()
            .is_some_and(|it| self.traffic.demand.window.is_some() || it.has_dots())
        {
            let dots = [-2.6, 2.6].map(|x| queues::dot(Point::new(x, 0.0), 2.0));
            entries.push(Entry::sign(dots.into(), view.word("queued")).needed());
        }
        entries
            .extend(utilization.has_ended.then(|| Entry::text(view.word("at the workload’s end")).needed()));
        entries
    }
}

impl Entry {
    fn text(words: String) -> Self {
        Self { row: Row::text(words, LETTERING, Ink::Muted), has_sign: false, need: Need::Sign }
    }

    /// An entry that is empty if the author has hidden its words.
    fn sign(marks: Vec<Mark>, words: String) -> Self {
        let Self { row: words, .. } = Self::text(words);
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

/// The entries in their order. A small dot separates those without a sign.
fn line(entries: &[Entry]) -> Row {
    let parts = entries.iter().enumerate().flat_map(|(index, Entry { row, has_sign, .. })| {
        let dot = (!has_sign).then(|| Mark::circle(Point::default(), 1.0).fill(Ink::Muted));
        let between = (index > 0).then(|| Row::of_marks(Vec::from_iter(dot), Size::new(APART, SIGN)));
        between.into_iter().chain([row.clone()])
    });
    Row::joined(parts, 0.0)
}
