//! The sentences that a close-up has besides those of any request.

use super::{text, wording};
use crate::View;
use crate::facts::answer::Flaw;
use crate::facts::sample::{down_during, forwarded_in_vain, has_piled_up, missed_write, writes_between};
use ringside_core::{Key, Time};
use ringside_sim::{Op, Recording, Trace, plural};

/// Why the close-up begins with the request `first`, which is its `subject` or else the write that this missed.
pub(crate) fn of_choice(run: &Recording, first: &Op, subject: &Op) -> String {
    let kind = subject.kind.name();
    let at = text::rounded(subject.start.since(Time::ZERO));
    let took = subject.end.as_ref().map(|end| text::rounded_up(end.at.since(subject.start)));
    match Flaw::of(run, subject) {
        _ if first.request != subject.request => {
            format!("A stale get at {at} missed this {}.", first.kind.name())
        }
        Some(Flaw::Failed) => format!("This {kind} at {at} failed."),
        Some(Flaw::TimedOut) => format!("This {kind} at {at} timed out."),
        Some(Flaw::Stale | Flaw::MissedTombstone) => format!("This get at {at} was stale."),
        Some(Flaw::Older) | None => format!("This {kind} at {at} took {}.", took.unwrap_or_default()),
    }
}

/// What lies between a write and the get that missed it. Hidden writes explain why the nodes have other values now.
pub(crate) fn of_gap(trace: &Trace, write: &Op, get: &Op) -> String {
    let acknowledged = write.end.as_ref().map_or(write.start, |end| end.at);
    let later = text::rounded(get.start.since(acknowledged));
    match writes_between(trace, write, get) {
        0 => format!("The get begins {later} later."),
        hidden => format!("The get begins {later} later, after {}.", plural::count(hidden, "other write")),
    }
}

/// Why a get has missed a write; `None` if it has not, or the cause is not known.
pub(crate) fn of_staleness(view: &View<'_>, get: &Op) -> Option<String> {
    let write = missed_write(view.recording, get)?;
    let cause = wording::stale_cause(view, write, view.recording.staleness(write, get)?)?;
    let missed = format!("It missed {}, since {cause}.", text::written(view.trace(), write));
    let absent = down_during(view.recording, write, &get.end.as_ref()?.replies);
    if absent.is_empty() {
        return Some(missed);
    }
    let were = if absent.len() == 1 { "was" } else { "were" };
    let down = format!("{} {were} down during that {}.", text::few(view, &absent), write.kind.name());
    Some(format!("{missed} {}", text::of_node(down)))
}

/// Why a request has never reached a coordinator; `None` unless it was forwarded to a node that was down.
pub(crate) fn of_lost_forward(view: &View<'_>, op: &Op) -> Option<String> {
    let to = view.name(forwarded_in_vain(view.trace(), op)?);
    Some(text::of_node(format!("{} had forwarded it to {to}, which was down.", view.name(op.via))))
}

/// Why a key has so many siblings; `None` unless they have [piled up](has_piled_up).
pub(crate) fn of_piled_up_siblings(view: &View<'_>, key: &Key) -> Option<String> {
    let name = text::brief(key.as_str());
    has_piled_up(view, key)
        .then(|| format!("Most siblings of {name} are puts that timed out, but took effect."))
}
