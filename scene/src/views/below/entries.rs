//! The entries that several views offer for the table below their pictures.

use super::{Entry, Quote};
use crate::View;
use crate::draw::mark::{Ink, Lettering};
use crate::draw::needs::{Part, Parts};
use crate::draw::parts::{broken, wrapped};
use crate::facts::answer::{Flaw, Reply};
use crate::facts::small;
use crate::narration::{label, prose, text};
use crate::views::common::cards::Line;
use crate::views::common::chips::Chips;
use crate::views::common::clients::{self, Answered};
use crate::views::common::row::Row;
use crate::views::common::{node, verdict};
use ringside_core::{Key, NodeId, Value};
use ringside_sim::Op;
use ringside_sim::trace::OpKind;

/// The font size of the table.
pub(in crate::views) const FONT: f64 = 11.5;
const PLAIN: Lettering = Lettering::plain(FONT);
/// The widest name that fits on one line of a phone, after its disc.
const WIDEST_NAME: f64 = 290.0;
pub(in crate::views) const RADIUS: f64 = 10.0;

/// An entry for each node: its disc and its whole name. Only the names of the nodes that are `drawn` have to be found.
pub(in crate::views) fn names(view: &View<'_>, is_drawn: impl Fn(NodeId) -> bool) -> Vec<Entry> {
    let entry = |node: NodeId| {
        let name = view.name(node);
        let lines = broken(name, if PLAIN.width(name) <= WIDEST_NAME { usize::MAX } else { text::LONGEST });
        let written =
            lines.iter().filter(|_| view.label(node) != name).map(|line| Row::text(line, PLAIN, Ink::Text));
        let pieces = [node::head_before_name(view, node, RADIUS)]
            .into_iter()
            .chain(written.reduce(Row::above))
            .collect();
        Entry { texts: if is_drawn(node) { lines } else { Vec::new() }, ..Entry::new(Part::Names, pieces) }
    };
    view.setup().nodes().map(entry).collect()
}

/// An entry for each node whose name is neither in a row of the ring's panel nor on its disc. If the picture has been found `lacking`
/// names, no disc is relied on. There are none in a large cluster.
pub(in crate::views) fn other_names(
    view: &View<'_>,
    has_row: impl Fn(NodeId) -> bool,
    lacking: Parts,
) -> Vec<Entry> {
    if view.setup().names.len() > small::MOST_NODES {
        return Vec::new();
    }
    let all = names(view, |node| {
        (view.label(node) != view.name(node) || lacking.has(Part::Names))
            && !(has_row(node) && fits_a_row(view, node))
    });
    all.into_iter().filter(|entry| !entry.texts.is_empty()).collect()
}

/// Whether a node's name is short enough for its row of the ring's panel.
pub(in crate::views) fn fits_a_row(view: &View<'_>, node: NodeId) -> bool {
    text::cells(view.name(node)) <= small::LONGEST_NAME
}

/// An entry for each distinct holding of a key: the discs of the nodes that have it, and its chips.
pub(in crate::views) fn holdings(view: &View<'_>, held: impl Iterator<Item = (NodeId, Chips)>) -> Vec<Entry> {
    let mut groups: Vec<(Vec<NodeId>, Chips)> = Vec::new();
    for (node, chips) in held {
        match groups.iter_mut().find(|(_, known)| *known == chips) {
            Some((nodes, _)) => nodes.push(node),
            None => groups.push((vec![node], chips)),
        }
    }
    let entry = |(nodes, held): (Vec<NodeId>, Chips)| {
        let heads = nodes.iter().map(|node| node::head(view, *node, RADIUS));
        let pieces = heads.chain(held.pieces(view, FONT - 0.5)).collect();
        Entry { values: held.values().map(str::to_owned).collect(), ..Entry::new(Part::Values, pieces) }
    };
    groups.into_iter().map(entry).collect()
}

/// An entry for a node that keeps a hint: its disc, its chips, and the `note` that says for whom.
pub(in crate::views) fn hint(view: &View<'_>, node: NodeId, held: &Chips, note: &str, width: f64) -> Entry {
    let mut pieces = vec![node::head(view, node, RADIUS)];
    pieces.extend(held.pieces(view, FONT - 0.5));
    let lines = wrapped(note, PLAIN, width);
    pieces.extend(lines.iter().map(|line| Row::text(line, PLAIN, Ink::Muted)));
    Entry {
        texts: lines,
        values: held.values().map(str::to_owned).collect(),
        ..Entry::new(Part::Values, pieces)
    }
}

/// An entry with a node's disc, and words about it.
pub(in crate::views) fn of_node(view: &View<'_>, part: Part, node: NodeId, words: &str, width: f64) -> Entry {
    let head = node::head(view, node, RADIUS);
    let lines = wrapped(words, PLAIN, width - head.width - super::GAP)
        .into_iter()
        .map(|line| Row::text(line, PLAIN, Ink::Text));
    Entry::new(part, [head].into_iter().chain(lines).collect())
}

/// An entry for a key, followed by `notes` such as its position.
pub(in crate::views) fn key(part: Part, key: &Key, notes: impl IntoIterator<Item = String>) -> Entry {
    let name = Row::text(text::visible(key.as_str()), PLAIN.mono().bold(), Ink::Text);
    let notes =
        notes.into_iter().filter(|note| !note.is_empty()).map(|note| Row::text(note, PLAIN, Ink::Muted));
    Entry { texts: vec![key.to_string()], ..Entry::new(part, [name].into_iter().chain(notes).collect()) }
}

/// An entry for a request that has begun: its client, what it asks, and its answer so far.
pub(in crate::views) fn request(view: &View<'_>, op: &Op, width: f64) -> Entry {
    let client = label::client(view, &op.client);
    let mut pieces = vec![Row::text(&client, PLAIN.bold(), Ink::Text)];
    pieces.extend(asked(view, op, Lettering::plain(FONT - 0.5).mono(), width));
    pieces.extend(answer(view, op));
    pieces.retain(|piece| piece.width > 0.0);
    let values = written(op).into_iter().chain(returned(view, op)).map(|value| visible(view, value));
    Entry {
        part: Part::Requests,
        pieces,
        texts: vec![client],
        values: values.collect(),
        quotes: quotes(view, op),
    }
}

fn visible(view: &View<'_>, value: &Value) -> String {
    text::visible(&text::whole(view.trace(), value))
}

const fn written(op: &Op) -> Option<&Value> {
    if let OpKind::Put(value) = &op.kind { Some(value) } else { None }
}

/// The wordings of a request and of its answer in which the views have their values whole.
fn quotes(view: &View<'_>, op: &Op) -> Vec<Quote> {
    let mut requests = Vec::new();
    let answer = Answered::of(view, op, text::LONGEST);
    let mut answers: Vec<String> =
        answer.into_iter().flat_map(|answer| [answer.whole(view), answer.words]).collect();
    for line in clients::whole_lines(view, op) {
        match line {
            Line::Request(words) => requests.push(words),
            Line::Answer(words) => answers.push(words),
            Line::Remark(_) => {}
        }
    }
    for value in written(op).into_iter().flat_map(|value| {
        [text::visible, prose::set_apart].map(|form| form(&text::whole(view.trace(), value)))
    }) {
        requests.push(view.say("put {value}", &[&value]));
        requests.push(view.say("put {key} = {value}", &[&text::visible(op.key.as_str()), &value]));
        let action = view.say("{client} puts {value}", &[&label::client(view, &op.client), &value]);
        requests.extend([format!("{action} → {}", view.word("ok")), action]);
    }
    if let Some(level) = label::own_level(view, op) {
        requests.extend(requests.clone().iter().map(|words| format!("{words} ({level})")));
    }
    let quote = |words: String, values: &[&Value]| {
        // Even with room, an answer only counts many siblings.
        let has_all = values.iter().all(|value| words.contains(&text::whole(view.trace(), value)));
        has_all.then(|| Quote { words, values: values.iter().map(|value| visible(view, value)).collect() })
    };
    let requests = requests.into_iter().filter_map(|words| quote(words, written(op).as_slice()));
    requests.chain(answers.into_iter().filter_map(|words| quote(words, &returned(view, op)))).collect()
}

/// What a request asks, such as `put cart = milk`, in pieces of at most this width.
pub(in crate::views) fn asked(view: &View<'_>, op: &Op, lettering: Lettering, width: f64) -> Vec<Row> {
    let key = text::visible(op.key.as_str());
    let words = match &op.kind {
        OpKind::Put(value) if view.has_word_like("put {key} = {value}", "put {value}") => {
            view.say("put {key} = {value}", &[&key, &visible(view, value)])
        }
        OpKind::Put(value) => {
            view.say("put {value}", &[&prose::set_apart(&text::whole(view.trace(), value))])
        }
        OpKind::Get => view.say("get {key}", &[&key]),
        OpKind::Delete => view.say("delete {key}", &[&key]),
    };
    // A break inside the key or the value would hide where they end.
    let lines: Vec<&str> =
        if lettering.width(&words) <= width { vec![&words] } else { words.split_inclusive(" = ").collect() };
    let fitting = |line| match str::split_once(line, ' ') {
        Some((verb, key)) if lettering.width(line) > width => vec![verb, key],
        _ => vec![line],
    };
    let level = label::own_level(view, op).map(|level| Row::text(format!("({level})"), PLAIN, Ink::Muted));
    lines
        .into_iter()
        .flat_map(fitting)
        .map(|line| Row::text(line.trim_end(), lettering, Ink::Text))
        .chain(level)
        .collect()
}

/// The answer to a request, with each returned value in a chip. Empty while the request is pending.
pub(in crate::views) fn answer(view: &View<'_>, op: &Op) -> Vec<Row> {
    let Some(answered) = Answered::of(view, op, text::LONGEST) else { return Vec::new() };
    let values = returned(view, op);
    let arrow = Row::text("→", PLAIN, Ink::Muted);
    if values.is_empty() {
        return vec![arrow, Row::text(answered.whole(view), PLAIN.bold(), answered.ink())];
    }
    let is_current = !verdict::flaw(view, op).is_some_and(Flaw::is_alarm);
    let chip = |value: &Value| Chips::of_value(visible(view, value), is_current).whole_row(view, FONT - 0.5);
    let lead = op.kind.is_write().then(|| Row::text(view.word("ok"), PLAIN.bold(), Ink::Text));
    let flaw = answered.flaw.map(|flaw| Row::text(label::marked(view, flaw), PLAIN.bold(), answered.ink()));
    let beside = op.kind.is_write().then(|| Row::text(beside(view, op), PLAIN, Ink::Muted));
    [arrow].into_iter().chain(lead).chain(beside).chain(values.into_iter().map(chip)).chain(flaw).collect()
}

/// The words between the `ok` of a write and the other values in its answer.
fn beside(view: &View<'_>, write: &Op) -> String {
    let has_timestamp = view.recording.write_order().timestamp(write).is_some();
    view.word(if has_timestamp { "lost to" } else { "kept beside" })
}

/// The values in the answer to a request so far. For a write, these are the values of other writes.
fn returned<'a>(view: &View<'_>, op: &'a Op) -> Vec<&'a Value> {
    match op.end_by(view.position).and(Reply::of(op)) {
        Some(Reply::Found(values)) => values,
        // An author hides this label to depict a store whose puts return nothing.
        Some(Reply::Written(others)) if !view.say("ok, returns {value}", &[""]).is_empty() => others,
        Some(Reply::Written(_) | Reply::Failed | Reply::TimedOut) | None => Vec::new(),
    }
}
