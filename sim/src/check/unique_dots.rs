//! `unique-dots`: no dot is minted twice. Two writes with the same dot would be indistinguishable, and one would vanish.

use super::Finding;
use super::history::History;
use super::noted::notes_until;
use super::words::{dot, were, who};
use crate::history::trace::Trace;
use crate::model::claim::Claim;
use crate::support::plural::count;
use ringside_core::{Counters, Dot, Key, Note, RequestId};
use std::collections::BTreeMap;

pub(super) fn check(history: &History<'_>, trace: &Trace) -> Finding {
    // With per-key counters, a dot has to be unique only among the writes of its key.
    let per_key = history.setup.config.counters == Counters::PerKey;
    let mut minted: BTreeMap<(Option<&Key>, Dot), RequestId> = BTreeMap::new();
    for op in trace.preloaded() {
        minted.extend(op.dot.map(|(dot, _)| ((per_key.then_some(&op.key), dot), op.request)));
    }
    for (_, note) in notes_until(trace, history.position) {
        let Note::Minted { request, key, dot } = note else { continue };
        if let Some(first) = minted.insert((per_key.then_some(key), *dot), *request) {
            return broken(history, trace, *dot, [first, *request]);
        }
    }
    if minted.is_empty() {
        return Finding::not_applicable(Claim::UniqueDots, "No write has been given a dot yet.");
    }
    let number = minted.len();
    let why = format!("{} {} issued, all distinct.", count(number, "dot"), were(number));
    Finding::holds(Claim::UniqueDots, why)
}

fn broken(history: &History<'_>, trace: &Trace, twice: Dot, requests: [RequestId; 2]) -> Finding {
    let ops: Vec<_> = requests.iter().filter_map(|request| trace.op(*request)).collect();
    let names: Vec<String> = ops.iter().map(|op| who(history.setup, op)).collect();
    let name = history.setup.name(twice.actor.node);
    let why = format!(
        "{name} gave the dot {} twice: to {}. The two writes are indistinguishable.",
        dot(history.setup, twice),
        names.join(" and to ")
    );
    Finding::broken(Claim::UniqueDots, &ops, vec![twice.actor.node], why)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::check::story::Story;
    use crate::model::claim::Verdict;

    #[test]
    fn different_dots_are_unique_even_with_one_counter() {
        let mut story = Story::new();
        story.put("w1", "alice", "A", "milk").at(1, 3).ok();
        story.put("w2", "alice", "B", "eggs").at(4, 5).ok();
        let checked = story.checked(Claim::UniqueDots);
        assert_eq!((checked.verdict, checked.owed), (Verdict::Holds, true));
        assert_eq!(checked.why, "2 dots were issued, all distinct.");
    }

    #[test]
    fn the_second_write_of_a_dot_breaks_it_from_there_on() {
        let mut story = Story::new();
        story.put("w1", "alice", "A", "milk").at(1, 3).ok();
        story.put("w2", "bob", "A", "eggs").at(4, 5).mints("A", 1).ok();
        assert_eq!(story.checked_at(Claim::UniqueDots, 3).verdict, Verdict::Holds);
        let checked = story.checked(Claim::UniqueDots);
        assert_eq!((checked.verdict, checked.ops), (Verdict::Broken, vec!["w1".to_owned(), "w2".to_owned()]));
        assert_eq!(checked.nodes.len(), 1);
        assert!(
            checked.why.starts_with(
                "A gave the dot A:1 twice: to w1 (alice, through A) and to w2 (bob, through A)."
            ),
            "{}",
            checked.why
        );
    }

    #[test]
    fn without_a_write_there_is_no_dot() {
        let mut story = Story::new();
        story.get("r1", "alice", "A").at(1, 3).returns(&[]);
        assert_eq!(story.checked(Claim::UniqueDots).verdict, Verdict::NotApplicable);
    }
}
