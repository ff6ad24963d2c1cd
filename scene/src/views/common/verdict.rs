//! The verdict of the ring's panel: the progress of the current request, then its outcome and the cause.

use crate::View;
use crate::facts::answer::{Flaw, reflects};
use crate::facts::cause::Freshness;
use crate::facts::harm::Harm;
use crate::facts::mending::Mending;
use crate::facts::probe::is_probing;
use crate::facts::progress::Progress;
use crate::facts::succeeded;
use crate::narration::{text, wording};
use crate::story::requests::discards;
use crate::views::common::part::Part;
use ringside_sim::check::Staleness;
use ringside_sim::vocabulary::level_name;
use ringside_sim::{Op, OpEnd};

/// The verdict of the ring's panel: the progress or the outcome of the view's request, followed by shorter alternatives for narrow
/// spaces. `None` if there is no request for the selected key.
pub(crate) fn headings(view: &View<'_>) -> Option<Vec<String>> {
    Some(heading(view, view.op()?, &Part::of(view)?))
}

/// What is wrong with the answer to a request; `None` if nothing is, while the request is pending, and during a quiz question.
pub(crate) fn flaw(view: &View<'_>, op: &Op) -> Option<Flaw> {
    op.end_by(view.position).filter(|_| !view.selection.quiz).and_then(|_| Flaw::of(view.recording, op))
}

fn heading(view: &View<'_>, op: &Op, part: &Part<'_>) -> Vec<String> {
    let said = |labels: &[&'static str]| labels.iter().map(|label| view.word(label)).collect::<Vec<_>>();
    if view.selection.quiz && view.has_single_copies() {
        return said(&["Each key has one owner", "One owner"]);
    }
    if view.selection.quiz {
        let config = &view.snapshot.config;
        let n = view.snapshot.replicas();
        let r = level_name(config.reads());
        let w = level_name(config.writes());
        return vec![format!("N = {n}, R = {r}, W = {w}"), format!("R {r} · W {w}"), format!("N = {n}")];
    }
    let of_kind = |long, short| vec![view.say(long, &[&view.word(op.kind.name())]), view.word(short)];
    let progress = Progress::outline(view, op).filter(|progress| !progress.slots.is_empty());
    let count = || match &progress {
        Some(progress) if op.kind.is_write() && view.has_single_copies() => {
            said(&[if progress.have() == 0 { "Not stored yet" } else { "Stored" }])
        }
        Some(progress) => {
            let unit = if op.kind.is_write() { ["1 ack", "{n} acks"] } else { ["1 answer", "{n} answers"] };
            let needs = [view.count(progress.need as usize, unit), progress.need.to_string()];
            needs.map(|need| view.say("{n} of {all}", &[&progress.have().to_string(), &need])).into()
        }
        None if is_probing(view, op) => said(&["Which replica is up?", "Who is up?", "probing"]),
        None => of_kind("{request}: no coordinator yet", "waiting"),
    };
    match (flaw(view, op), op.end_by(view.position)) {
        (Some(Flaw::Failed), _) => of_kind("The {request} failed", "Failed"),
        (Some(Flaw::TimedOut), _) => of_kind("The {request} timed out", "Timeout"),
        (Some(Flaw::Stale), _) if matches!(staleness(view, part), Some(Staleness::Resurrected { .. })) => {
            said(&["Deleted data came back", "Resurrected data", "Stale"])
        }
        (Some(Flaw::Stale), _) => said(&["Stale read", "Stale"]),
        (Some(Flaw::MissedTombstone), _) => {
            said(&["The get missed the tombstone", "Missed the tombstone", "Missed it"])
        }
        (Some(Flaw::Older), _) => said(&["Older than the last read", "Older read", "Older"]),
        (None, None) if progress.as_ref().is_some_and(|progress| progress.crashed) => {
            said(&["The coordinator crashed", "coordinator down", "down"])
        }
        (None, Some(_)) if op.is_acknowledged_by_nobody() => said(&["No node acked"]),
        (None, Some(end)) if let Some(count) = siblings(op, end) => {
            vec![view.say_number("{n} siblings", count)]
        }
        (None, Some(end))
            if part.get.and(part.put).is_some_and(|put| !misses_unacknowledged(view, end, put)) =>
        {
            said(&["Fresh read", "Fresh"])
        }
        (None, _) => count(),
    }
}

/// Why the view's request ended as it did, in a few words; empty if there is nothing to say.
pub(crate) fn cause(view: &View<'_>) -> String {
    cause_if_any(view).unwrap_or_default()
}

fn cause_if_any(view: &View<'_>) -> Option<String> {
    let op = view.op().filter(|_| !view.selection.quiz)?;
    let part = Part::of(view)?;
    match flaw(view, op) {
        Some(Flaw::Failed | Flaw::TimedOut) => Some(wording::failure_clause(op.failure()?, view, op, false)),
        Some(Flaw::Stale) => wording::stale_cause(view, part.put?, staleness(view, &part)?),
        Some(Flaw::MissedTombstone) => Some("its answer is the expected one".to_owned()),
        Some(Flaw::Older) => Some("it missed a write that the last get saw".to_owned()),
        None if op.kind.is_write() => {
            let Some(&discard) = discards(view, op).first() else {
                let owners =
                    text::few(view, &Some(op.unhinted_by(view.position)).filter(|it| !it.is_empty())?);
                return Some(view.say("no hint for {nodes}: past the hint window", &[&owners]));
            };
            let own = text::written(view.trace(), op);
            Some(format!("{} discarded {own}: {}", view.name(discard.node), discard.defeat.words()))
        }
        None => remark_on_correct_get(view, op, &part),
    }
}

/// A remark on a get that has ended without a flaw: the harm that its read repair did, the stale version that a replica sent, or
/// why its answer is fresh.
fn remark_on_correct_get(view: &View<'_>, get: &Op, part: &Part<'_>) -> Option<String> {
    let end = get.end_by(view.position)?;
    if let Some(harm) = Harm::of_read_repair(view, get) {
        return Some(format!("after read repair, {}", harm.outcome(view)));
    }
    if let Some(Mending { replica, old, new }) =
        Mending::of(view, get).filter(|_| end.position < view.position)
    {
        let [old, new] = [old, new].map(|write| text::written(view.trace(), write));
        return Some(format!("{new} supersedes {old}, which {} sent", view.name(replica)));
    }
    let write = part.put.filter(|put| !put.is_preloaded())?;
    // Below "2 siblings", the reason for a fresh answer would read as the reason for the siblings.
    Some(Freshness::of(view, write, get).filter(|_| siblings(get, end).is_none())?.clause(view, write))
}

/// The number of values that a get has returned; `None` unless there are several.
fn siblings(op: &Op, end: &OpEnd) -> Option<usize> {
    Some(end.returned.as_ref()?.values().count()).filter(|count| *count > 1 && !op.kind.is_write())
}

/// Whether a get's answer lacks a write that had not succeeded when the get ended. Such a read is not stale, but it is not called
/// fresh either.
fn misses_unacknowledged(view: &View<'_>, end: &OpEnd, write: &Op) -> bool {
    !succeeded(write, end.position) && !reflects(view.recording, end, write)
}

fn staleness(view: &View<'_>, part: &Part<'_>) -> Option<Staleness> {
    view.recording.staleness(part.put?, part.get?)
}

#[cfg(test)]
mod tests;
