//! The sentences that a close-up has besides those of any request.

use super::narrate::Sentence;
use super::{text, wording};
use crate::View;
use crate::facts::answer::{Flaw, crashed_handler};
use crate::facts::hidden_causes::{
    forwarded_in_vain, found_down, has_piled_up, is_superseded, lacked_fallbacks,
};
use crate::facts::load::origin_of_timeline;
use crate::facts::succeeded;
use ringside_core::{Key, NodeId};
use ringside_sim::trace::OpKind;
use ringside_sim::{Op, Recording};

/// Why a close-up has this request as its subject. `missed` is the write that it shows before.
pub(crate) fn of_subject(run: &Recording, op: &Op, missed: Option<&Op>) -> Sentence {
    let took = op.end.as_ref().map(|end| text::rounded(end.at.since(op.start)));
    let outcome = match Flaw::of(run, op) {
        Some(Flaw::Failed) => "failed".to_owned(),
        Some(Flaw::TimedOut) => "timed out".to_owned(),
        Some(Flaw::Stale | Flaw::MissedTombstone) => "was stale".to_owned(),
        Some(Flaw::Older) | None => format!("took {}", took.unwrap_or_default()),
    };
    let back = missed.map(|write| format!("Step back for the {} that it missed.", write.kind.name()));
    let is_local = succeeded(op, op.start_at);
    Sentence::new(
        format!("This {} at {} {outcome}.", op.kind.name(), start(run, op)),
        back.unwrap_or_default(),
    )
    .and(if is_local && missed.is_none() { "The coordinator’s own copy was enough." } else { "" })
}

/// Why a close-up has a write before its get.
pub(crate) fn of_missed_write(run: &Recording, write: &Op, get: &Op) -> Sentence {
    Sentence::new(format!("The get at {} missed this {}.", start(run, get), write.kind.name()), "")
}

/// The checkers' cause for a write that a get has missed; `None` if they know none.
pub(crate) fn of_staleness(view: &View<'_>, write: &Op, get: &Op) -> Option<String> {
    let cause = wording::stale_cause(view, write, view.recording.staleness(write, get)?)?;
    Some(format!("It missed {}, since {cause}.", text::written(view.trace(), write)))
}

/// That the nodes which have answered a get were down during the write that it missed.
pub(crate) fn of_absence(view: &View<'_>, nodes: &[NodeId], write: &Op) -> String {
    let of = if write.kind == OpKind::Delete { "" } else { "the put of " };
    format!("But {} down during {of}{}.", were(view, nodes), text::written(view.trace(), write))
}

/// The causes of a failure that precede a close-up: nodes that were down, and a strict quorum. `None` without any.
pub(crate) fn of_failure(view: &View<'_>, op: &Op) -> Option<String> {
    const STRICT: &str = "quorum was strict, so no fallback counted.";
    if crashed_handler(view.trace(), op).is_some() {
        return None;
    }
    let down = found_down(view.trace(), op);
    let sentence = match (forwarded_in_vain(view.trace(), op), lacked_fallbacks(view, op)) {
        (Some(to), _) => {
            format!("{} had forwarded it to {}, which was down.", view.name(op.via), view.name(to))
        }
        (None, true) if down.is_empty() => return Some(format!("The {STRICT}")),
        (None, true) => format!("{} down, and the {STRICT}", were(view, &down)),
        (None, false) if down.is_empty() => return None,
        (None, false) => format!("{} down, and did not answer.", were(view, &down)),
    };
    Some(text::of_node(sentence))
}

/// Why the nodes no longer have the values of some of these writes; `None` while they have all.
pub(crate) fn of_superseded(view: &View<'_>, writes: &[&Op]) -> Option<String> {
    let superseded = writes.iter().filter(|write| is_superseded(view, write));
    let values: Vec<String> = superseded.map(|write| text::written(view.trace(), write)).collect();
    (!values.is_empty()).then(|| format!("Later writes have superseded {}.", text::list(values)))
}

/// Why a key has so many siblings; `None` unless they have [piled up](has_piled_up).
pub(crate) fn of_piled_up_siblings(view: &View<'_>, key: &Key) -> Option<String> {
    let name = text::brief(key.as_str());
    has_piled_up(view, key)
        .then(|| format!("Most siblings of {name} are puts that timed out, but took effect."))
}

/// The start of a request, as the traffic's timeline has it.
fn start(run: &Recording, op: &Op) -> String {
    text::rounded(op.start.since(origin_of_timeline(run, op.start_at)))
}

/// `C was`, or `C and D were`.
fn were(view: &View<'_>, nodes: &[NodeId]) -> String {
    format!("{} {}", text::few(view, nodes), if nodes.len() == 1 { "was" } else { "were" })
}
