//! `read-your-writes`: each get that ended `ok` returned every write of its key that was acknowledged to the same
//! client before the get began, or one that superseded it.

use super::history::{Due, History, Missed, grouped};
use super::words::{content, quoted, returned_instead, who};
use super::{Finding, reason};
use crate::model::claim::Claim;
use crate::support::plural::count;

/// Returns how many gets were checked, and the earliest-ending get that violates `read-your-writes`, with the write that it
/// missed.
pub(super) fn violation<'a>(history: &History<'a>) -> (usize, Option<Missed<'a>>) {
    let dues = history.acknowledged().map(|(op, end)| Due { write: op, by: op, since: end.position });
    let mut dues = grouped(dues, |due| (&due.write.key, &due.write.client));
    let mut checked = 0;
    let mut first: Option<Missed<'_>> = None;
    for (of, gets) in grouped(history.gets(), |get| (&get.op.key, &get.op.client)) {
        let Some(dues) = dues.remove(&of) else { continue };
        let written = dues.iter().map(|due| due.since).min().unwrap_or(u64::MAX);
        checked += gets.iter().filter(|get| written < get.op.start_at).count();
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
            Claim::ReadYourWrites,
            "No client read a key after its own write to it was acknowledged.",
        ),
        None => {
            let why = format!(
                "Checked {} after a client's own write: each returned that client's writes, or ones that \
                 supersede them.",
                count(checked, "get")
            );
            Finding::holds(Claim::ReadYourWrites, why)
        }
    }
}

fn broken(history: &History<'_>, missed: &Missed<'_>) -> Finding {
    let Missed { get, due } = *missed;
    let acknowledged = history.end(due.write).map_or(due.write.start, |end| end.at);
    let why = format!(
        "{} wrote {} to {}, acknowledged at {acknowledged}. The same client's {} began at {} through {}, and {}.",
        who(history.setup, due.write),
        content(due.write),
        quoted(due.write.key.as_str()),
        get.op.id,
        get.op.start,
        history.setup.name(get.op.via),
        returned_instead(history, get, due.write),
    );
    Finding::broken(Claim::ReadYourWrites, &[due.write, get.op], get.end.replies.to_vec(), why)
        .occurred_at(get.end.position, reason::missed(history, missed))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::check::story::Story;
    use crate::model::claim::Verdict;

    #[test]
    fn it_holds_if_a_client_reads_its_write_or_one_that_supersedes_it() {
        let mut story = Story::new();
        story.put("w1", "alice", "A", "milk").at(1, 3).ok();
        story.get("r1", "alice", "B").at(4, 5).returns(&["w1"]);
        story.put("w2", "bob", "B", "eggs").sees(&["w1"]).at(6, 7).ok();
        story.get("r2", "alice", "B").at(8, 9).returns(&["w2"]);
        let checked = story.checked(Claim::ReadYourWrites);
        assert_eq!(checked.verdict, Verdict::Holds, "{}", checked.why);
        assert!(checked.why.starts_with("Checked 2 gets"), "{}", checked.why);
    }

    #[test]
    fn a_client_that_misses_its_own_write_is_not() {
        let mut story = Story::new();
        story.put("w0", "bob", "A", "eggs").at(1, 2).ok();
        story.put("w1", "alice", "A", "milk").at(1, 3).ok();
        story.get("r1", "alice", "B").at(4, 5).returns(&["w0"]);
        let checked = story.checked(Claim::ReadYourWrites);
        assert_eq!(checked.verdict, Verdict::Broken);
        assert_eq!(checked.ops, ["w1", "r1"]);
        assert!(
            checked.why.contains("The same client's r1 began at 4 ms through B, and returned w0's \"eggs\""),
            "{}",
            checked.why
        );
    }

    #[test]
    fn the_writes_of_others_and_of_other_keys_are_not_its_own() {
        let mut story = Story::new();
        story.put("w1", "alice", "A", "milk").at(1, 3).ok();
        story.get("r1", "bob", "B").at(4, 5).returns(&[]);
        story.get("r2", "alice", "B").key("list").at(4, 5).returns(&[]);
        let checked = story.checked(Claim::ReadYourWrites);
        assert_eq!(checked.verdict, Verdict::NotApplicable, "{}", checked.why);
    }

    #[test]
    fn a_write_of_its_own_that_is_unknown_is_not_due() {
        let mut story = Story::new();
        story.put("w1", "alice", "A", "milk").at(1, 3).unknown();
        story.get("r1", "alice", "B").at(4, 5).returns(&[]);
        assert_eq!(story.checked(Claim::ReadYourWrites).verdict, Verdict::NotApplicable);
    }
}
