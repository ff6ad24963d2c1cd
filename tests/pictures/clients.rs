//! Sentences about the failure of another client than the one whose request is shown.

use ringside_sim::{Op, OpOutcome};

use super::reading::succeeded;
use super::reading::{Reading, client_of};
use super::statement::{Rule, Subject, lists, parts};
use super::verdict;

pub(crate) const RULES: &[Rule] = &[
    ("{} succeeded, but {}.", |s, said| {
        let own = s.op?;
        Some(names(said[0], own) && succeeded(own, s.reading.now.position) && have_failed(s, said[1])?)
    }),
    ("{}’s get returned {}, but {}.", |s, said| {
        let get = s.op?;
        let is_fresh = lists(said[1], &s.reading.returned(get)) && s.reading.missed(get).is_empty();
        Some(is_of(said[0], get) && is_fresh && have_failed(s, said[2])?)
    }),
    ("{}’s {} timed out.", |s, said| have_failed(s, &format!("{}’s {} timed out", said[0], said[1]))),
    ("{}’s {} failed.", |s, said| have_failed(s, &format!("{}’s {} failed", said[0], said[1]))),
    ("For {}, {}.", |s, said| {
        // The clause is a sentence of its own where that request is the subject.
        let about = Subject { op: Some(latest(s, said[0])?), ..*s };
        let capitalised = said[1][..1].to_uppercase() + &said[1][1..];
        let mut verdicts =
            [said[1], &capitalised].into_iter().filter_map(|clause| verdict(&format!("{clause}."), &about));
        Some(verdicts.any(|(_, is_true)| is_true))
    }),
];

fn is_of(client: &str, op: &Op) -> bool {
    client.to_lowercase().trim_start_matches("the ") == client_of(op).to_lowercase()
}

/// Whether words such as `Alice’s put` name a request.
fn names(words: &str, op: &Op) -> bool {
    words.split_once("’s ").is_some_and(|(client, kind)| is_of(client, op) && kind == op.kind.name())
}

/// The latest request of a client, other than those that a close-up hides.
pub(super) fn latest<'a>(subject: &Subject<'a>, client: &str) -> Option<&'a Op> {
    let Reading { run, followed, .. } = subject.reading;
    let ops = run.trace().requests().iter().filter(|op| followed.is_none_or(|it| it.contains(&op.request)));
    ops.filter(|op| op.start_at <= subject.reading.now.position).rfind(|op| is_of(client, op))
}

/// Whether a list such as `Alice’s put timed out and Bob’s get failed` is true of those clients' latest requests.
fn have_failed(subject: &Subject<'_>, list: &str) -> Option<bool> {
    let is_true = |clause: &str| {
        let timed_out = parts("{} timed out", clause).map(|said| (said[0], OpOutcome::Unknown));
        let (request, outcome) =
            timed_out.or_else(|| Some((parts("{} failed", clause)?[0], OpOutcome::Failed)))?;
        let op = latest(subject, request.split_once("’s ")?.0)?;
        Some(names(request, op) && op.end_by(subject.reading.now.position)?.outcome == outcome)
    };
    let clauses: Option<Vec<bool>> =
        list.split(" and ").flat_map(|some| some.split(", ")).map(is_true).collect();
    Some(clauses?.into_iter().all(|is_true| is_true))
}
