//! A change of the members or of N on the ring: the ranges that get a new replica, and the copies that move and that stay.

use super::{MOST_ROWS, PLAIN, SMALL};
use crate::draw::mark::{Ink, Point};
use crate::draw::parts::{bar, left};
use crate::facts::descent::spans;
use crate::facts::movement::{Movement, MovingCopy, Phase, keys_in};
use crate::facts::news::sent_by;
use crate::narration::text::grouped;
use crate::narration::{label, shortfalls};
use crate::views::common::layout::LETTERED;
use crate::views::common::node;
use crate::views::common::panel::Heading;
use crate::views::common::panel::place::Place;
use crate::views::common::row::Row;
use crate::views::ring::belt::{Belt, Dot, STRONG, Tint};
use crate::{Size, View};
use ringside_core::{Change, NodeId};
use ringside_sim::MessageId;

/// The height of a bar.
const BAR: f64 = 10.0;

/// The batches of keys since the change began. A long transfer shows only its latest.
pub(super) fn batches(view: &View<'_>, movement: &Movement) -> Vec<MessageId> {
    /// How many of the latest messages are searched, which bounds the work of a frame.
    const SEARCHED: usize = 2_000;
    const MOST: usize = 24;
    let trace = view.trace();
    let [first, next] =
        [movement.begun - 1, view.position].map(|position| sent_by(trace, position).len() as u32);
    let latest = (first..next).rev().take(SEARCHED).map(MessageId);
    let mut batches: Vec<_> =
        latest.filter(|id| keys_in(&trace.message(*id).envelope.message) > 0).take(MOST).collect();
    batches.reverse();
    batches
}

pub(super) fn belt(view: &View<'_>, movement: &Movement) -> Belt {
    let concerned = spans(movement.ranges.iter().map(|range| (range.start, range.end)));
    let (ink, word) = match movement.receivers[..] {
        [only] => (Ink::Node(only), view.say("new for {node}", &[view.label(only)])),
        _ => (Ink::Text, view.word("new replicas")),
    };
    let tints = vec![Tint { spans: concerned.clone(), ink, opacity: STRONG, word }];
    Belt { concerned, tints, ..Belt::of_filler(view).with_keys(view, &movement.moved(), |_| Dot::Strong) }
}

pub(super) fn heading(view: &View<'_>, movement: &Movement, usual: Heading) -> Heading {
    let wordings = match movement.change {
        Some(Change::Replicas(n)) if movement.phase(view) == Phase::Done => {
            vec![view.say_number("N is now {n}", n as usize)]
        }
        Some(Change::Replicas(n)) => vec![view.say_number("N is rising to {n}", n as usize)],
        _ => usual.wordings,
    };
    Heading { wordings, cause: String::new(), ..usual }
}

/// The copies of one node, or of all.
#[derive(Clone, Copy)]
struct Copies {
    staying: usize,
    arrived: usize,
    awaited: usize,
}

impl Copies {
    fn of(
        view: &View<'_>,
        movement: &Movement,
        staying: usize,
        is_counted: impl Fn(&MovingCopy) -> bool,
    ) -> Self {
        let moving = || movement.copies.iter().filter(|copy| is_counted(copy));
        let arrived = moving().filter(|copy| movement.has_arrived(view, copy)).count();
        Self { staying, arrived, awaited: moving().count() - arrived }
    }

    /// The moving copies after a verb: `to get 27`, `gets 5 of 27`, and at last `gets 27`. `None` if there are none.
    fn after(self, view: &View<'_>, [planned, done]: [&'static str; 2]) -> Option<String> {
        match (self.arrived, self.awaited) {
            (0, 0) => None,
            (all, 0) => Some(view.say_number(done, all)),
            (0, all) => Some(view.say_number(planned, all)),
            (some, rest) => {
                Some(view.say(done, &[&view.say("{n} of {all}", &[&grouped(some), &grouped(some + rest)])]))
            }
        }
    }

    /// The same copies while only one is awaited.
    fn before_the_last(self) -> Self {
        let moving = self.arrived + self.awaited;
        Self { arrived: moving.saturating_sub(1), awaited: moving.min(1), ..self }
    }

    const fn total(self) -> usize {
        self.staying + self.arrived + self.awaited
    }

    /// A bar with this many pixels for each copy: grey for those that stay, filled for those that have arrived, and then hollow.
    fn bar(self, scale: f64, ink: Ink) -> Row {
        Row::drawn(Size::new(self.total() as f64 * scale, BAR), |canvas| {
            let part = |from: usize, count: usize| {
                (count > 0)
                    .then(|| bar(Point::new(from as f64 * scale, BAR / 2.0), count as f64 * scale, BAR))
            };
            canvas.draw_all(part(0, self.staying).map(|it| it.fill(Ink::Muted).faded(0.35)));
            canvas.draw_all(part(self.staying, self.arrived).map(|it| it.fill(ink)));
            canvas.draw_all(
                part(self.staying, self.arrived + self.awaited).map(|it| it.line_of(Ink::Text, 0.8)),
            );
        })
    }
}

/// The one count of the change, such as `117 copies stayed, 27 moved`.
fn count(view: &View<'_>, movement: &Movement, Copies { staying, arrived, awaited }: Copies) -> String {
    let [planned, done] = if matches!(movement.change, Some(Change::Replicas(_))) {
        ["{n} to be added", "{n} added"]
    } else {
        ["{n} to be moved", "{n} moved"]
    };
    let moving = match (arrived, awaited) {
        (_, 0) => vec![view.say_number(done, arrived)],
        (0, _) => vec![view.say_number(planned, awaited)],
        _ => vec![view.say_number(done, arrived), view.say_number("{n} to go", awaited)],
    };
    let copies = view.count(staying, ["1 copy", "{n} copies"]);
    let staying = view.say(if awaited == 0 { "{copies} stayed" } else { "{copies} staying" }, &[&copies]);
    label::joined([staying].into_iter().chain(moving), ", ")
}

pub(super) fn describe(view: &View<'_>, movement: &Movement) -> Vec<String> {
    let all = Copies::of(view, movement, movement.keepers(view).len(), |_| true);
    let lines = [count(view, movement, all)].into_iter().chain(shortfalls::of_transfer(view, movement));
    lines.map(|line| line + ".").collect()
}

pub(super) fn diagrams(view: &View<'_>, movement: &Movement, width: f64, place: Place) -> Vec<Row> {
    let keepers = movement.keepers(view);
    let all = Copies::of(view, movement, keepers.len(), |_| true);
    let mut lines = vec![Row::paragraph(&count(view, movement, all), PLAIN.bold(), Ink::Text, width)];
    let shortfalls = shortfalls::of_transfer(view, movement);
    lines
        .extend(shortfalls.iter().map(|line| Row::paragraph(&format!("✕ {line}"), PLAIN, Ink::Alarm, width)));
    let ink = if let [only] = movement.receivers[..] { Ink::Node(only) } else { Ink::Text };
    let whole = all.bar((width - 1.0) / all.total().max(1) as f64, ink);
    let by_node = (place == Place::Beside).then(|| by_node(view, movement, &keepers, width)).flatten();
    // The count stands below the bars, which would otherwise move whenever it wraps.
    by_node.into_iter().chain([whole]).map(|bars| Row::stacked([&[bars], &lines[..]].concat(), 8.0)).collect()
}

/// A bar for each node that is a member after the change; `None` if they are too many.
fn by_node(view: &View<'_>, movement: &Movement, keepers: &[NodeId], width: f64) -> Option<Row> {
    const PITCH: f64 = 24.0;
    const GAP: f64 = 6.0;
    /// The least length of the longest bar.
    const SHORTEST: f64 = BAR * 3.0;
    let plan = &view.snapshot.plan;
    let next = plan.next_ring().filter(|_| movement.phase(view) == Phase::Pending).unwrap_or(plan.ring());
    let members = Some(next.members()).filter(|members| members.len() <= MOST_ROWS)?;
    // The bars leave room for the widest words of the whole transfer, so that they keep their length.
    let mut widest: f64 = 0.0;
    let row = |node: &NodeId| {
        let kept = keepers.iter().filter(|keeper| *keeper == node).count();
        let given = Copies::of(view, movement, 0, |copy| copy.released_by == Some(*node));
        let own = Copies::of(view, movement, kept, |copy| copy.to == *node);
        let words = |given: Copies, own: Copies| {
            let keeps = (kept > 0).then(|| view.say_number("keeps {n}", kept));
            let gives = given.after(view, ["to give {n}", "gives {n}"]);
            let gets = own.after(view, ["to get {n}", "gets {n}"]);
            label::joined([keeps, gives, gets].into_iter().flatten(), ", ")
        };
        widest = widest.max(SMALL.width(&words(given.before_the_last(), own.before_the_last())));
        (node::head(view, *node, LETTERED), own, words(given, own))
    };
    let rows: Vec<_> = members.iter().map(row).collect();
    let start = rows.iter().map(|(head, ..)| head.width).fold(0.0, f64::max) + GAP;
    let needed = rows.iter().map(|(.., words)| SMALL.width(words)).fold(0.0, f64::max);
    let end = (width - widest).max(start + GAP + SHORTEST).min(width - needed);
    let most = rows.iter().map(|(_, copies, _)| copies.total()).max()?.max(1);
    let scale = (end >= start + GAP + SHORTEST).then_some(end - GAP - start)? / most as f64;
    Some(Row::drawn(Size::new(width, PITCH * rows.len() as f64), |canvas| {
        for (index, (node, (head, copies, words))) in (0..).zip(members.iter().zip(rows)) {
            let at = |x: f64| Point::new(x, PITCH * (f64::from(index) + 0.5));
            canvas.draw_all(head.starting_at(at(0.0)));
            canvas.draw_all(copies.bar(scale, Ink::Node(*node)).starting_at(at(start)));
            canvas.text(at(end), words, left(SMALL.size), Ink::Muted);
        }
    }))
}
