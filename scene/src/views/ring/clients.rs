//! The clients of the current request. Each is outside the ring, with an arrow to or from the node that it asks.

use super::dial::Dial;
use super::labels::{Form, NodeLabel, Row, Topic};
use crate::View;
use crate::draw::chip::Chip;
use crate::draw::geometry::Rect;
use crate::draw::mark::{Ink, Lettering, Mark, Point};
use crate::facts::answer::{Flaw, Reply};
use crate::narration::{label, shorten, text};
use crate::views::ring::part::Part;
use crate::views::ring::verdict;
use ringside_core::Value;
use ringside_sim::trace::OpKind;
use ringside_sim::{Op, OpOutcome};

/// The default number of characters of a value or key shown beside a client; more are shown where there is room.
pub(crate) const LETTERS: usize = 14;

/// The answer to a request, as a picture shows it.
pub(crate) struct Answered {
    /// `ok`, a value or `not found`; empty if the request failed.
    pub(crate) words: String,
    /// What is wrong with the answer, if anything; always `None` during a quiz question.
    pub(crate) flaw: Option<Flaw>,
}

impl Answered {
    /// The answer to `op`, with values cut to `most` characters; `None` while the request is pending.
    pub(crate) fn of(view: &View<'_>, op: &Op, most: usize) -> Option<Self> {
        let (reply, flaw) = (op.end_by(view.position).and(Reply::of(op))?, verdict::flaw(view, op));
        let words = match reply {
            Reply::Failed | Reply::TimedOut if flaw.is_some() => String::new(),
            Reply::Failed => view.word(Flaw::Failed.word()),
            Reply::TimedOut => view.word(Flaw::TimedOut.word()),
            Reply::Written(others) if others.is_empty() => view.word("ok"),
            Reply::Written(others) => {
                view.say("ok, returns {value}", &[&values(view, &others, most, "nothing")])
            }
            Reply::Found(found) => values(view, &found, most, "not found"),
        };
        Some(Self { words, flaw })
    }

    pub(crate) fn ink(&self) -> Ink {
        if self.flaw.is_some_and(Flaw::is_alarm) { Ink::Alarm } else { Ink::Text }
    }

    /// The answer with its verdict: `ok`, `milk`, `milk ✕ stale`, `✕ failed`.
    pub(crate) fn whole(&self, view: &View<'_>) -> String {
        label::joined(
            [self.words.clone()].into_iter().chain(self.flaw.map(|flaw| label::marked(view, flaw))),
            " ",
        )
    }
}

/// The labels of the clients that are [`shown`], unless the scene is about something else than a request.
pub(super) fn labels(view: &View<'_>, dial: &Dial) -> Vec<NodeLabel> {
    let mut ops = if dial.headline.is_none() { shown(view) } else { Vec::new() };
    ops.dedup_by_key(|op| &op.client);
    let label = |op: &Op| {
        let later = View { position: op.end.as_ref().map_or(view.position, |end| end.position), ..*view };
        let form = |detail| form(view, dial, op, detail).with_room_for(&form(&later, dial, op, detail));
        let ink = Answered::of(view, op, LETTERS).map(|answer| answer.ink());
        let topic =
            Topic::Client { request: op.request, answered: ink.is_some(), ink: ink.unwrap_or(Ink::Text) };
        NodeLabel {
            node: op.via,
            radius: dial.edge() + 3.0,
            forms: [Detail::Least, Detail::Answer, Detail::Request, Detail::Whole].map(form).into(),
            topic,
            cut_off: view
                .setup()
                .nodes()
                .filter(|node| view.snapshot.side(*node) != view.snapshot.side(op.via))
                .collect(),
        }
    };
    ops.into_iter().map(label).collect()
}

/// How much a label says besides the client's name.
#[derive(Clone, Copy, PartialEq, PartialOrd)]
enum Detail {
    /// The verdict, or else the beginning of the answer.
    Least,
    Answer,
    /// The request and its answer.
    Request,
    /// The request and its answer, with long values in full.
    Whole,
}

fn form(view: &View<'_>, dial: &Dial, op: &Op, detail: Detail) -> Form {
    let bold = Lettering::plain(dial.small).bold();
    let (most, small) =
        (if detail == Detail::Whole { text::LONGEST } else { LETTERS }, Lettering::plain(dial.small - 0.5));
    let mut rows = vec![Row::text(text::clipped(&label::client(view, &op.client), most), bold, Ink::Text)];
    if detail >= Detail::Request {
        let lines = [request(view, op, most)].into_iter().chain(label::own_level(view, op));
        rows.extend(lines.map(|line| Row::text(line, small, Ink::Muted)));
    }
    let red = |words: String| {
        let rect = Rect::new(Point::default(), Chip::new(&words, dial.small).size);
        let marks =
            vec![rect.plaque().fill(Ink::Alarm), Mark::text(rect.centre, words, bold.mono(), Ink::Ground)];
        Row { marks, width: rect.size.width, height: rect.size.height + 2.0 }
    };
    let Answered { words, flaw } = Answered::of(view, op, if detail == Detail::Least { 9 } else { most })
        .unwrap_or(Answered { words: String::new(), flaw: None });
    match flaw {
        None if detail == Detail::Least
            && op.kind.is_write()
            && op.end_by(view.position).is_some_and(|end| end.outcome == OpOutcome::Ok) =>
        {
            rows.push(Row::text(view.word("ok"), bold, Ink::Text));
        }
        None => rows.push(Row::text(words, bold, Ink::Text)),
        Some(flaw) if !flaw.is_alarm() => {
            rows.push(Row::text(words, bold, Ink::Text));
            rows.extend(
                (detail > Detail::Least).then(|| Row::text(view.word(flaw.word()), small, Ink::Muted)),
            );
        }
        Some(flaw) if detail == Detail::Least || flaw.is_failure() => {
            rows.push(red(label::marked(view, flaw)));
        }
        Some(flaw) => rows.extend([red(words), Row::text(label::marked(view, flaw), bold, Ink::Alarm)]),
    }
    Form::of(rows)
}

/// The request with at most `most` letters of its value or key: `put oat milk`, `get cart`.
pub(crate) fn request(view: &View<'_>, op: &Op, most: usize) -> String {
    let (label, object) = match &op.kind {
        OpKind::Put(value) => ("put {value}", shorten::value(view.trace(), value.as_str(), most)),
        OpKind::Get => ("get {key}", text::clipped(op.key.as_str(), most)),
        OpKind::Delete => ("delete {key}", text::clipped(op.key.as_str(), most)),
    };
    view.say(label, &[&text::typed(&object)])
}

/// The request with its per-request consistency level, if it has one: `put oat milk, W = one`.
pub(crate) fn asked(view: &View<'_>, op: &Op, most: usize) -> String {
    label::joined([request(view, op, most)].into_iter().chain(label::own_level(view, op)), ", ")
}

/// The value if there is one, `2 siblings` if there are several, or the label `none` if there are none.
pub(super) fn values(view: &View<'_>, values: &[&Value], most: usize, none: &'static str) -> String {
    match values {
        [] => view.word(none),
        [value] => text::visible(&shorten::value(view.trace(), value.as_str(), most)),
        many => view.say_number("{n} siblings", many.len()),
    }
}

/// The requests whose clients are drawn: the view's own and, if that is a get, the write that it is compared with.
pub(crate) fn shown<'a>(view: &View<'a>) -> Vec<&'a Op> {
    let Some(part) = Part::of(view) else { return Vec::new() };
    part.get.into_iter().chain(part.put).filter(|op| !op.is_of_workload() && !op.is_preloaded()).collect()
}
