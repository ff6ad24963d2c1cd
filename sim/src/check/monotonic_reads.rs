//! `monotonic-reads`: each get that ended `ok` returned every write that an earlier get of the same client had returned
//! for the key, or one that superseded it.

use super::history::{Due, Get, History, Missed, grouped};
use super::words::{found, returned_instead, who};
use super::{Finding, reason};
use crate::model::claim::Claim;
use crate::support::plural::count;

/// Returns how many gets were checked, and the earliest-ending get that violates `monotonic-reads`, with the write that it missed.
pub(super) fn violation<'a>(history: &History<'a>) -> (usize, Option<Missed<'a>>) {
    let mut checked = 0;
    let mut first: Option<Missed<'_>> = None;
    for gets in grouped(history.gets(), |get| (&get.op.key, &get.op.client)).into_values() {
        let answered = gets.iter().map(|get| get.end.position).min().unwrap_or(u64::MAX);
        checked += gets.iter().filter(|get| answered < get.op.start_at).count();
        let mut dues = Vec::new();
        for &get in &gets {
            let due = |write| Due { write, by: get.op, since: get.end.position };
            dues.extend(history.returned(get).map(due));
            if get.versions().is_empty() {
                dues.extend(history.implied_deletes(get).map(due));
            }
        }
        let missed = history.first_missed(dues, gets);
        first = first.into_iter().chain(missed).min_by_key(|missed| missed.get.end.position);
    }
    (checked, first)
}

pub(super) fn check(history: &History<'_>) -> Finding {
    let (checked, first) = violation(history);
    match first {
        Some(missed) => broken(history, &missed),
        None if checked == 0 => Finding::not_applicable(
            Claim::MonotonicReads,
            "No client read a key again after a successful read.",
        ),
        None => {
            let why =
                format!("Checked {}: no client saw older data than before.", count(checked, "repeated read"));
            Finding::holds(Claim::MonotonicReads, why)
        }
    }
}

fn broken(history: &History<'_>, missed: &Missed<'_>) -> Finding {
    let Missed { get, due } = *missed;
    let answered = history.end(due.by).map_or(due.by.start, |end| end.at);
    let what = history.end(due.by).map_or_else(String::new, |end| found(Get { op: due.by, end }, due.write));
    let why = format!(
        "{} returned {} at {answered}. The same client's {} began at {} through {}, and {}.",
        who(history.setup, due.by),
        what,
        get.op.id,
        get.op.start,
        history.setup.name(get.op.via),
        returned_instead(history, get, due.write),
    );
    Finding::broken(Claim::MonotonicReads, &[due.write, due.by, get.op], get.end.replies.to_vec(), why)
        .occurred_at(get.end.position, reason::missed(history, missed))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::check::story::Story;
    use crate::model::claim::Verdict;

    #[test]
    fn a_client_that_sees_the_same_or_newer_goes_forward() {
        let mut story = Story::new();
        story.put("w1", "alice", "A", "milk").at(1, 30).ok();
        story.get("r1", "bob", "B").at(2, 3).returns(&["w1"]);
        story.put("w2", "bob", "B", "eggs").sees(&["w1"]).at(4, 30).ok();
        story.get("r2", "bob", "B").at(5, 6).returns(&["w1"]);
        story.get("r3", "bob", "B").at(7, 8).returns(&["w2"]);
        let checked = story.checked(Claim::MonotonicReads);
        assert_eq!(checked.verdict, Verdict::Holds, "{}", checked.why);
        assert!(checked.why.starts_with("Checked 2 repeated reads"), "{}", checked.why);
    }

    #[test]
    fn a_client_that_sees_less_than_before_goes_back() {
        let mut story = Story::new();
        story.put("w1", "alice", "A", "milk").at(1, 30).ok();
        story.get("r1", "bob", "B").at(2, 3).returns(&["w1"]);
        story.get("r2", "bob", "C").at(5, 6).returns(&[]);
        let checked = story.checked(Claim::MonotonicReads);
        assert_eq!((checked.verdict, checked.owed), (Verdict::Broken, false));
        assert_eq!(checked.ops, ["w1", "r1", "r2"]);
        assert_eq!(
            checked.why,
            "r1 (bob, through B) returned w1's \"milk\" at 3 ms. The same client's r2 began at 5 ms through \
             C, and returned nothing. It is not guaranteed here: without blocking read repair a get may see \
             a write that the next one misses."
        );
    }

    #[test]
    fn one_of_two_siblings_is_less_than_both() {
        let mut story = Story::new();
        story.put("w1", "alice", "A", "milk").at(1, 2).ok();
        story.put("w2", "alice", "A", "eggs").at(3, 4).ok();
        story.get("r1", "bob", "B").at(5, 6).returns(&["w1", "w2"]);
        story.get("r2", "bob", "C").at(7, 8).returns(&["w2"]);
        assert_eq!(story.checked(Claim::MonotonicReads).ops, ["w1", "r1", "r2"]);
    }

    #[test]
    fn gets_of_two_clients_or_at_one_time_are_not_compared() {
        let mut story = Story::new();
        story.put("w1", "alice", "A", "milk").at(1, 30).ok();
        story.get("r1", "bob", "B").at(2, 4).returns(&["w1"]);
        story.get("r2", "bob", "C").at(3, 5).returns(&[]);
        story.get("r3", "carol", "C").at(7, 8).returns(&[]);
        assert_eq!(story.checked(Claim::MonotonicReads).verdict, Verdict::NotApplicable);
    }
}
