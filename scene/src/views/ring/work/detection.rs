//! Failure detection in the ring's panel: for each observer, its last heartbeat of the watched node, and its suspicion.

use super::{MOST_ROWS, PLAIN, SMALL};
use crate::draw::label::Label;
use crate::draw::mark::{Ink, Point};
use crate::draw::parts::{SMALLEST_TEXT, left};
use crate::narration::label;
use crate::views::common::layout::LETTERED;
use crate::views::common::node;
use crate::views::common::row::Row;
use crate::views::common::suspicion::{Observer, Suspicion, draw_bar};
use crate::{Size, View};
use ringside_core::Span;

/// The height of the columns' headings.
const HEAD: f64 = 15.0;
const GAP: f64 = 7.0;
/// The widths of the columns for the heartbeat and the suspicion, at least and at most.
const HEARTBEAT: [f64; 2] = [80.0, 136.0];
const SUSPICION: [f64; 2] = [56.0, 110.0];

pub(super) fn diagrams(view: &View<'_>, beliefs: &Suspicion, width: f64) -> Vec<Row> {
    let all = beliefs.observers.len().min(MOST_ROWS);
    let tight = (1..=all).rev().map(|rows| (rows, LETTERED * 2.0 + 0.5));
    [(all, 25.0)]
        .into_iter()
        .chain(tight)
        .map(|(rows, pitch)| table(view, beliefs, rows, Size::new(width, pitch)))
        .collect()
}

/// The table of the first `rows` observers, each in a row of this size.
fn table(view: &View<'_>, beliefs: &Suspicion, rows: usize, row: Size) -> Row {
    let (shown, others) = beliefs.observers.split_at(rows);
    let heads: Vec<Row> = shown.iter().map(|it| node::head(view, it.node, LETTERED)).collect();
    let first = heads.iter().map(Row::width).fold(0.0, f64::max) + GAP;
    let heartbeat = (row.width - first - GAP - SUSPICION[0]).clamp(HEARTBEAT[0], HEARTBEAT[1]);
    let second = first + heartbeat + GAP;
    let suspicion = (row.width - second).clamp(SUSPICION[0], SUSPICION[1]);
    let table = Row::drawn(Size::new(second + suspicion, HEAD + row.height * rows as f64), |canvas| {
        let title = view.say("last heartbeat of {node}", &[view.name(beliefs.member)]);
        let title = Label::new(title, left(SMALL.size), Ink::Muted).or(view.word("last heartbeat"));
        canvas.label(&title, Point::new(first, HEAD / 2.0), heartbeat);
        if shown.iter().any(|observer| observer.silence.is_some()) {
            let title = Label::new(view.word("suspicion"), left(SMALL.size), Ink::Muted);
            canvas.label(&title.down_to(SMALLEST_TEXT), Point::new(second, HEAD / 2.0), suspicion);
        }
        for (index, (observer, head)) in (0..).zip(shown.iter().zip(heads)) {
            let at = |x: f64| Point::new(x, HEAD + row.height * (f64::from(index) + 0.5));
            canvas.draw_all(head.starting_at(at(0.0)));
            let heard = Label::of_forms(last_heartbeat(view, beliefs, observer), left(PLAIN.size), Ink::Text);
            canvas.label(&heard.down_to(SMALLEST_TEXT), at(first), heartbeat);
            if !observer.up {
                let verdict = Label::new(view.word("suspects"), left(PLAIN.size).bold(), Ink::Text);
                canvas.label(&verdict.down_to(SMALLEST_TEXT), at(second), suspicion);
            } else if let Some(share) = observer.share() {
                draw_bar(at(second), Size::new(suspicion, 7.0), share, canvas);
            }
        }
    });
    let more = (!others.is_empty())
        .then(|| Row::text(view.say_number("and {n} more", others.len()), SMALL, Ink::Muted));
    Row::stacked([table].into_iter().chain(more).collect(), 1.0)
}

/// The wordings for the latest heartbeat that has reached an observer, the longest first.
fn last_heartbeat(view: &View<'_>, beliefs: &Suspicion, observer: &Observer) -> [String; 2] {
    if !observer.has_heartbeat() {
        return ["none yet", "none"].map(|label| view.word(label));
    }
    let number = view.say("no. {n}", &[&observer.counter.heartbeat.to_string()]);
    let Some((silent, (_, limit))) = observer.heartbeat_age(view, beliefs.member).zip(observer.silence)
    else {
        return [number.clone(), number];
    };
    // Digits that changed with every event could not be read.
    let unit = match silent.max(limit).as_micros() {
        ..3_000_000 => 10_000,
        3_000_000..120_000_000 => 1_000_000,
        _ => 60_000_000,
    };
    let ago = match silent.as_micros() / unit * unit {
        0 => view.word("just now"),
        whole => view.say("{time} ago", &[&Span::from_micros(whole).to_string()]),
    };
    [label::joined([number, ago.clone()], ", "), ago]
}

pub(super) fn describe(view: &View<'_>, beliefs: &Suspicion) -> Vec<String> {
    let sentence = |observer: &Observer| {
        let verb = if observer.up { "does not suspect" } else { "suspects" };
        let [heard, _] = last_heartbeat(view, beliefs, observer);
        format!("{} {verb} {}; last heartbeat: {heard}.", view.name(observer.node), view.name(beliefs.member))
    };
    beliefs.observers.iter().take(MOST_ROWS).map(sentence).collect()
}
