//! `fresh-reads`: each get that ended `ok` returned every write of its key that was acknowledged before the get began,
//! or one that superseded it.

use super::history::{Due, History, Missed, grouped};
use super::words::{content, preloaded, quoted, returned_instead, who};
use super::{Finding, reason};
use crate::model::claim::Claim;
use crate::support::plural::count;

/// Returns how many gets were checked, and the earliest-ending get that violates `fresh-reads`, with the write that it missed.
pub(super) fn violation<'a>(history: &History<'a>) -> (usize, Option<Missed<'a>>) {
    let gets = grouped(history.gets(), |get| &get.op.key);
    let checked = gets.values().map(Vec::len).sum();

    let dues = history.acknowledged().map(|(op, end)| Due { write: op, by: op, since: end.position });
    let mut dues = grouped(dues, |due| &due.write.key);
    let missed = gets.into_iter().filter_map(|(key, gets)| {
        let dues = dues.remove(key).unwrap_or_default();
        history.first_missed(dues, gets)
    });
    (checked, missed.min_by_key(|missed| missed.get.end.position))
}

pub(super) fn check(history: &History<'_>) -> Finding {
    let (checked, first) = violation(history);
    match first {
        Some(missed) => broken(history, &missed),
        None if checked == 0 => {
            Finding::not_applicable(Claim::FreshReads, "No get has succeeded, so there is nothing to check.")
        }
        None => {
            let why = format!(
                "Checked {}: each returned every write acknowledged before it began, or one that supersedes \
                 it.",
                count(checked, "get")
            );
            Finding::holds(Claim::FreshReads, why)
        }
    }
}

fn broken(history: &History<'_>, missed: &Missed<'_>) -> Finding {
    let Missed { get, due } = *missed;
    let acknowledged = history.end(due.write).map_or(due.write.start, |end| end.at);
    let wrote = preloaded(due.write).unwrap_or_else(|| {
        format!(
            "{} wrote {} to {}, acknowledged at {acknowledged}",
            who(history.setup, due.write),
            content(due.write),
            quoted(due.write.key.as_str()),
        )
    });
    let why = format!(
        "{wrote}. {} began at {}, after that, and {}.",
        who(history.setup, get.op),
        get.op.start,
        returned_instead(history, get, due.write),
    );
    Finding::broken(Claim::FreshReads, &[due.write, get.op], get.end.replies.to_vec(), why)
        .occurred_at(get.end.position, reason::missed(history, missed))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::check::story::Story;
    use crate::model::claim::Verdict;
    use ringside_core::{Key, Note};

    #[test]
    fn a_get_that_returns_or_supersedes_every_earlier_write_is_fresh() {
        let mut story = Story::new();
        story.put("w1", "alice", "A", "milk").at(1, 3).ok();
        story.put("w2", "bob", "B", "eggs").sees(&["w1"]).at(4, 6).ok();
        story.get("r1", "carol", "C").at(7, 8).returns(&["w2"]);
        let checked = story.checked(Claim::FreshReads);
        assert_eq!(checked.verdict, Verdict::Holds, "{}", checked.why);
        assert!(checked.why.starts_with("Checked 1 get"), "{}", checked.why);
    }

    #[test]
    fn a_get_that_misses_an_acknowledged_write_breaks_it() {
        let mut story = Story::new();
        story.put("w1", "alice", "A", "milk").at(1, 3).ok();
        story.put("w2", "bob", "B", "eggs").sees(&["w1"]).at(4, 6).ok();
        story.get("r1", "carol", "C").at(7, 8).returns(&["w1"]);
        let checked = story.checked(Claim::FreshReads);
        assert_eq!((checked.verdict, checked.owed), (Verdict::Broken, true));
        assert_eq!(checked.ops, ["w2", "r1"]);
        assert_eq!(
            checked.why,
            "w2 (bob, through B) wrote \"eggs\" to \"cart\", acknowledged at 6 ms. r1 (carol, through C) \
             began at 7 ms, after that, and returned w1's \"milk\", but neither w2's \"eggs\" nor a write \
             that supersedes it. Neither the settings nor a fault explain that: R + W > N, so every get sees \
             the writes acknowledged before it."
        );
    }

    #[test]
    fn a_concurrent_write_supersedes_nothing() {
        let mut story = Story::new();
        story.put("w1", "alice", "A", "milk").at(1, 3).ok();
        story.put("w2", "bob", "B", "eggs").at(4, 6).ok();
        story.get("r1", "carol", "C").at(7, 8).returns(&["w2"]);
        assert_eq!(story.checked(Claim::FreshReads).ops, ["w1", "r1"]);
    }

    #[test]
    fn a_returned_tombstone_is_a_returned_write() {
        let mut story = Story::new();
        story.delete("d1", "alice", "A").at(1, 3).ok();
        story.get("r1", "carol", "C").at(7, 8).returns(&["d1"]);
        assert_eq!(story.checked(Claim::FreshReads).verdict, Verdict::Holds);
        story.get("r2", "carol", "C").at(9, 10).returns(&[]);
        let checked = story.checked(Claim::FreshReads);
        assert_eq!((checked.verdict, checked.ops), (Verdict::Broken, vec!["d1".to_owned(), "r2".to_owned()]));
    }

    #[test]
    fn a_tombstone_that_was_collected_is_returned_by_all_that_lacks_what_it_deleted() {
        let mut story = Story::new();
        story.put("w1", "alice", "A", "milk").at(1, 2).ok();
        story.delete("d1", "alice", "A").sees(&["w1"]).at(3, 4).ok();
        story.notes(10, Note::Collected { key: Key::new("cart"), versions: story.siblings(&["d1"]) });
        story.get("r1", "carol", "C").at(11, 12).returns(&[]);
        story.put("w2", "bob", "B", "eggs").at(13, 14).ok();
        story.get("r2", "carol", "C").at(15, 16).returns(&["w2"]);
        let checked = story.checked(Claim::FreshReads);
        assert_eq!(checked.verdict, Verdict::Holds, "{}", checked.why);
        story.get("r3", "carol", "C").at(17, 18).returns(&["w1", "w2"]);
        assert_eq!(story.checked(Claim::FreshReads).ops, ["d1", "r3"]);
        let mut early = Story::new();
        early.delete("d1", "alice", "A").at(1, 2).ok();
        early.get("r1", "carol", "C").at(3, 4).returns(&[]);
        early.notes(10, Note::Collected { key: Key::new("cart"), versions: early.siblings(&["d1"]) });
        assert_eq!(early.checked(Claim::FreshReads).ops, ["d1", "r1"], "it was still there to be returned");
    }

    #[test]
    fn a_write_that_was_not_acknowledged_before_the_get_began_is_not_due() {
        let mut story = Story::new();
        story.put("w1", "alice", "A", "milk").at(1, 6).ok();
        story.put("w2", "bob", "B", "eggs").at(1, 3).unknown();
        story.get("r1", "carol", "C").at(5, 8).returns(&[]);
        assert_eq!(story.checked(Claim::FreshReads).verdict, Verdict::Holds);
    }

    #[test]
    fn what_comes_after_the_position_has_not_happened() {
        let mut story = Story::new();
        story.put("w1", "alice", "A", "milk").at(1, 3).ok();
        story.get("r1", "carol", "C").at(7, 8).returns(&[]);
        assert_eq!(story.checked_at(Claim::FreshReads, 7).verdict, Verdict::NotApplicable);
        assert_eq!(story.checked_at(Claim::FreshReads, 8).verdict, Verdict::Broken);
    }
}
