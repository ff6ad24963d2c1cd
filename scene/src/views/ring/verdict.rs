//! The text in the middle of the ring: the progress of the current request, then its outcome and the cause.

use crate::View;
use crate::facts::answer::{Failure, Flaw, reflects};
use crate::facts::cause::Freshness;
use crate::facts::harm::Harm;
use crate::facts::mending::Mending;
use crate::facts::probe::is_probing;
use crate::facts::progress::Progress;
use crate::facts::succeeded;
use crate::narration::{text, wording};
use crate::story::requests::discards;
use crate::views::ring::part::Part;
use ringside_core::NodeId;
use ringside_sim::check::Staleness;
use ringside_sim::vocabulary::level_name;
use ringside_sim::{Op, OpEnd};

/// The words in the middle.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Verdict {
    /// The heading, and shorter ones for where it does not fit.
    pub heading: Vec<String>,
    /// Whether the request failed or timed out.
    pub failed: bool,
    /// The nodes that acked the put, as a sentence; empty where no put is shown.
    pub acked: String,
    /// The nodes that answered the get; empty where no get is shown.
    pub answered: String,
}

impl Verdict {
    /// The verdict on the view's request; `None` where nothing was asked.
    #[must_use]
    pub fn of(view: &View<'_>) -> Option<Self> {
        let (op, part) = (view.op()?, Part::of(view)?);
        let names = |nodes: &[NodeId]| match nodes.len() {
            0 => "nobody".to_owned(),
            1..=4 => text::labels(view, nodes),
            more => format!("{more} nodes"),
        };
        let words = |op: Option<&Op>, nodes: &[NodeId], did: &str| {
            op.map(|op| format!("{} {did} the {}", names(nodes), op.kind.name())).unwrap_or_default()
        };
        let (heading, failed) = (heading(view, op, &part), flaw(view, op).is_some_and(Flaw::is_failure));
        let (acked, answered) =
            (words(part.put, &part.acked, "acked"), words(part.get, &part.answered, "answered"));
        Some(Self { heading, failed, acked, answered })
    }
}

/// What is wrong with the answer to a request; `None` if nothing is, while the request is pending, and during a quiz question.
pub(crate) fn flaw(view: &View<'_>, op: &Op) -> Option<Flaw> {
    op.end_by(view.position).filter(|_| !view.selection.quiz).and_then(|_| Flaw::of(view.recording, op))
}

fn heading(view: &View<'_>, op: &Op, part: &Part<'_>) -> Vec<String> {
    let said = |words: &[&str]| words.iter().map(|words| (*words).to_owned()).collect::<Vec<_>>();
    if view.selection.quiz && view.has_single_copies() {
        return said(&["One copy of each key", "One copy"]);
    }
    if view.selection.quiz {
        let config = &view.snapshot.config;
        let (n, r, w) = (view.snapshot.replicas(), level_name(config.reads()), level_name(config.writes()));
        return vec![format!("N = {n}, R = {r}, W = {w}"), format!("R {r} · W {w}"), format!("N = {n}")];
    }
    let kind = op.kind.name();
    let progress = Progress::outline(view, op).filter(|progress| !progress.slots.is_empty());
    let count = || match &progress {
        Some(progress) if op.kind.is_write() && view.has_single_copies() => {
            said(&[if progress.have() == 0 { "Not stored yet" } else { "Stored" }])
        }
        Some(progress) => {
            let unit = if op.kind.is_write() { "ack" } else { "answer" };
            let count = format!("{} of {}", progress.have(), progress.need);
            vec![format!("{} of {}", progress.have(), text::counted(progress.need as usize, unit)), count]
        }
        None if is_probing(view, op) => said(&["Which replica is up?", "Who is up?", "probing"]),
        None => vec![format!("{kind}: no coordinator yet"), "waiting".to_owned()],
    };
    match (flaw(view, op), op.end_by(view.position)) {
        (Some(Flaw::Failed), _) => vec![format!("The {kind} failed"), "Failed".to_owned()],
        (Some(Flaw::TimedOut), _) => vec![format!("The {kind} timed out"), "Timeout".to_owned()],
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
    let words = || {
        let (op, part) = (view.op().filter(|_| !view.selection.quiz)?, Part::of(view)?);
        match flaw(view, op) {
            Some(Flaw::Failed | Flaw::TimedOut) => {
                Some(Failure::of(view.trace(), op)?.clause(view, op, false))
            }
            Some(Flaw::Stale) => wording::stale_cause(view, part.put?, staleness(view, &part)?),
            Some(Flaw::MissedTombstone) => Some("its answer is the expected one".to_owned()),
            Some(Flaw::Older) => Some("it missed a write that the last get saw".to_owned()),
            None if op.kind.is_write() => {
                let (discard, own) = (*discards(view, op).first()?, text::written(view.trace(), op));
                Some(format!("{} discarded {own}: {}", view.label(discard.node), discard.defeat.words()))
            }
            None => {
                let end = op.end_by(view.position)?;
                if let Some(harm) = Harm::of_read_repair(view, op) {
                    return Some(format!("after read repair, {}", harm.outcome(view)));
                }
                if let Some(Mending { replica, old, new }) =
                    Mending::of(view, op).filter(|_| end.position < view.position)
                {
                    let [old, new] = [old, new].map(|write| text::written(view.trace(), write));
                    return Some(format!("{new} supersedes {old}, which {} sent", view.label(replica)));
                }
                let write = part.put.filter(|put| !put.is_preloaded())?;
                Some(Freshness::of(view, write, op)?.clause(view, write))
            }
        }
    };
    words().unwrap_or_default()
}

/// Whether an answer lacks a write that has not succeeded. That is not stale, but neither is it fresh.
fn misses_unacknowledged(view: &View<'_>, end: &OpEnd, write: &Op) -> bool {
    !succeeded(write, end.position) && !reflects(view.recording, end, write)
}

fn staleness(view: &View<'_>, part: &Part<'_>) -> Option<Staleness> {
    view.recording.staleness(part.put?, part.get?)
}

#[cfg(test)]
mod tests;
