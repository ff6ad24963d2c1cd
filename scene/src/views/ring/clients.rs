//! The clients of the current request. Each is outside the ring, with an arrow to or from the node that it asks.

use super::dial::Dial;
use super::labels::{Form, Label, Row, Topic};
use crate::draw::parts::chip_size;
use crate::mark::{Ink, Lettering, Mark, Point};
use crate::part::Part;
use crate::verdict::{self, Flaw};
use crate::{View, text};
use ringside_core::Siblings;
use ringside_sim::trace::OpKind;
use ringside_sim::{Op, OpOutcome};

/// The most letters of a value or key beside a client.
const LETTERS: usize = 14;

/// The labels of the clients that are [`shown`], unless the scene is about something else than a request.
pub(super) fn labels(view: &View<'_>, dial: &Dial) -> Vec<Label> {
    let mut ops = if dial.headline.is_none() { shown(view) } else { Vec::new() };
    ops.dedup_by_key(|op| &op.client);
    let label = |op: &Op| {
        let later = View { position: op.end.as_ref().map_or(view.position, |end| end.position), ..*view };
        let form = |detail| form(view, dial, op, detail).with_room_for(&form(&later, dial, op, detail));
        let (answered, ink) = (op.end_by(view.position).is_some(), marked_answer(view, op).1);
        let topic = Topic::Client { request: op.request, answered, ink };
        Label {
            node: op.via,
            radius: dial.edge() + 3.0,
            forms: [Detail::Least, Detail::Answer, Detail::Request].map(form).into(),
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
#[derive(Clone, Copy, PartialEq)]
enum Detail {
    /// The verdict, or else the beginning of the answer.
    Least,
    Answer,
    /// The request and its answer.
    Request,
}

fn form(view: &View<'_>, dial: &Dial, op: &Op, detail: Detail) -> Form {
    let bold = Lettering::plain(dial.small).bold();
    let mut rows = vec![Row::text(text::clipped(&op.client, 12), bold, Ink::Text)];
    rows.extend(
        (detail == Detail::Request)
            .then(|| Row::text(asked(op), Lettering::plain(dial.small - 0.5), Ink::Muted)),
    );
    let red = |words: String| {
        let (at, half) = (Point::default(), chip_size(&words, dial.small));
        let marks = vec![
            Mark::plaque(at, half.0, half.1).fill(Ink::Alarm),
            Mark::text(at, words, bold.mono(), Ink::Ground),
        ];
        Row { marks, width: half.0 * 2.0, height: half.1 * 2.0 + 2.0 }
    };
    match verdict::flaw(view, op) {
        None if detail == Detail::Least => {
            rows.push(Row::text(text::clipped(&answer(view, op), 9), bold, Ink::Text));
        }
        None => rows.push(Row::text(answer(view, op), bold, Ink::Text)),
        Some(flaw) if detail == Detail::Least || matches!(flaw, Flaw::Failed | Flaw::TimedOut) => {
            rows.push(red(flaw.marked().to_owned()));
        }
        Some(flaw) => {
            rows.extend([red(answer(view, op)), Row::text(flaw.marked().to_owned(), bold, Ink::Alarm)]);
        }
    }
    Form::of(rows)
}

/// The request in few words: `put oat milk`, `get cart`.
pub(crate) fn asked(op: &Op) -> String {
    match &op.kind {
        OpKind::Put(value) => format!("put {}", text::clipped(&text::typed(value.as_str()), LETTERS)),
        OpKind::Get | OpKind::Delete => {
            format!("{} {}", op.kind.name(), text::clipped(&text::typed(op.key.as_str()), LETTERS))
        }
    }
}

/// The answer with its verdict: `ok`, `milk`, `milk ✕ stale`, `✕ failed`. Empty while the request is pending.
pub(crate) fn marked_answer(view: &View<'_>, op: &Op) -> (String, Ink) {
    match verdict::flaw(view, op) {
        None => (answer(view, op), Ink::Text),
        Some(flaw @ (Flaw::Failed | Flaw::TimedOut)) => (flaw.marked().to_owned(), Ink::Alarm),
        Some(flaw) => (format!("{} ✕ {}", answer(view, op), flaw.word()), Ink::Alarm),
    }
}

/// What the client received: `ok`, the value, `failed`.
pub(crate) fn answer(view: &View<'_>, op: &Op) -> String {
    let Some(end) = op.end_by(view.position) else { return String::new() };
    match (end.outcome, &end.returned) {
        (OpOutcome::Failed, _) => Flaw::Failed.word().to_owned(),
        (OpOutcome::Unknown, _) => Flaw::TimedOut.word().to_owned(),
        (OpOutcome::Ok, Some(found)) if !op.kind.is_write() => values(found, "not found"),
        (OpOutcome::Ok, _) => "ok".to_owned(),
    }
}

/// The value among some versions, the number of siblings, or `none`.
pub(super) fn values(versions: &Siblings, none: &str) -> String {
    let mut values = versions.values();
    match (values.next(), values.count()) {
        (None, _) => none.to_owned(),
        (Some(value), 0) => text::clipped(&text::typed(value.as_str()), LETTERS),
        (Some(_), more) => format!("{} siblings", more + 1),
    }
}

/// The requests whose clients are drawn: the view's own and, if that is a get, the last write before it. That write may have
/// failed, so it need not be the one that the get is compared with.
pub(crate) fn shown<'a>(view: &View<'a>) -> Vec<&'a Op> {
    let Some(part) = Part::of(view) else { return Vec::new() };
    let failed = part.get.and_then(|get| {
        let mut earlier = view.begun().iter().rev().take(View::RECENT);
        let last =
            earlier.find(|op| op.kind.is_write() && op.key == get.key && op.start_at < get.start_at)?;
        last.end_by(view.position).is_some_and(|end| end.outcome != OpOutcome::Ok).then_some(last)
    });
    part.get
        .into_iter()
        .chain(failed.or(part.put))
        .filter(|op| !op.is_of_workload() && !op.is_preloaded())
        .collect()
}
