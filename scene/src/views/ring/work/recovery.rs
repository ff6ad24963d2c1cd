//! A recovery in the ring's panel: each node that has had a suspicion, and who has ended it.

use super::PLAIN;
use crate::draw::label::Label;
use crate::draw::mark::Ink;
use crate::draw::parts::SMALLEST_TEXT;
use crate::facts::recovery::{Distrust, Tiding};
use crate::narration::label;
use crate::views::common::layout::LETTERED;
use crate::views::common::node;
use crate::views::common::row::Row;
use crate::{Size, View};
use ringside_core::NodeId;
use std::collections::BTreeSet;

/// The space after a node's disc.
const GAP: f64 = 7.0;
/// The spaces between rows that are tried.
const SPACINGS: [f64; 2] = [7.0, 0.5];

pub(super) fn diagrams(view: &View<'_>, tidings: &[Tiding], width: f64) -> Vec<Row> {
    let row = |node: NodeId| {
        let head = node::head(view, node, LETTERED);
        let words =
            state(view, node, tidings)?.down_to(SMALLEST_TEXT).whole_within(width - head.width - GAP)?;
        Some(Row::joined([head, Row::text(words.words, words.lettering, Ink::Text)], GAP))
    };
    let rows: Vec<Row> = view.setup().nodes().filter_map(row).collect();
    let mut columns = rows.clone();
    // With as many rows as the first, the second column is level with it.
    columns.resize(rows.len().next_multiple_of(2), Row::of_marks(Vec::new(), Size::new(0.0, LETTERED * 2.0)));
    let (first, second) = columns.split_at(columns.len() / 2);
    let in_columns = Row::joined([first, second].map(|rows| Row::stacked(rows.to_vec(), GAP)), GAP * 2.0);
    // The ring has the same in its labels and arrows, so a panel without room keeps only its heading.
    SPACINGS
        .map(|spacing| Row::stacked(rows.clone(), spacing))
        .into_iter()
        .chain([in_columns, Row::default()])
        .collect()
}

/// Whom a node still distrusts, or else who has told it of whom; `None` if it has had no suspicion.
fn state(view: &View<'_>, node: NodeId, tidings: &[Tiding]) -> Option<Label> {
    let distrust = Distrust::of(view, node).label(view);
    if !distrust.is_empty() {
        return Some(Label::new(distrust, PLAIN.bold(), Ink::Text));
    }
    let received = || tidings.iter().filter(|tiding| tiding.to == node && tiding.arrival <= view.position);
    received().next()?;
    let senders: BTreeSet<NodeId> = received().map(|tiding| tiding.from).collect();
    let members: BTreeSet<NodeId> = received().flat_map(|tiding| tiding.about.iter().copied()).collect();
    let is_second_hand = senders != members;
    let [members, senders] = [members, senders].map(|nodes| label::few(view, &Vec::from_iter(nodes)));
    let full = is_second_hand.then(|| view.say("heard of {nodes} from {senders}", &[&members, &senders]));
    Some(Label::of_forms(
        full.into_iter().chain([view.say("heard from {nodes}", &[&senders])]),
        PLAIN,
        Ink::Text,
    ))
}
