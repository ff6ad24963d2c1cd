//! The text in the middle of the ring: the progress of the current request, then its outcome and the cause.

use crate::overlap::{last_put, missed};
use crate::part::Part;
use crate::quorum::{Answered, Progress, Slot};
use crate::{View, text};
use ringside_core::config::Versions;
use ringside_core::{NodeId, Siblings};
use ringside_sim::trace::{OpEnd, OpKind};
use ringside_sim::vocabulary::level_name;
use ringside_sim::{Op, OpOutcome};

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

/// What is wrong with an answer. These, and nothing else on the ring, are red.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Flaw {
    Failed,
    TimedOut,
    /// A get missed a write that had succeeded before it began.
    Stale,
    /// A get missed a write that the previous get had returned.
    Older,
}

impl Flaw {
    /// Its ✕ and its word.
    pub(crate) const fn marked(self) -> &'static str {
        match self {
            Self::Failed => "✕ failed",
            Self::TimedOut => "✕ timeout",
            Self::Stale => "✕ stale",
            Self::Older => "✕ older",
        }
    }

    pub(crate) fn word(self) -> &'static str {
        self.marked().trim_start_matches("✕ ")
    }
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
        let (heading, failed) =
            (heading(view, op, &part), matches!(flaw(view, op), Some(Flaw::Failed | Flaw::TimedOut)));
        let (acked, answered) =
            (words(part.put, &part.acked, "acked"), words(part.get, &part.answered, "answered"));
        Some(Self { heading, failed, acked, answered })
    }
}

/// What is wrong with the answer to a request; `None` also while it is pending, and while a question is open.
pub(crate) fn flaw<'a>(view: &View<'a>, op: &'a Op) -> Option<Flaw> {
    let end = op.end_by(view.position).filter(|_| !view.selection.quiz)?;
    match end.outcome {
        OpOutcome::Failed => Some(Flaw::Failed),
        OpOutcome::Unknown => Some(Flaw::TimedOut),
        OpOutcome::Ok if op.kind.is_write() => None,
        OpOutcome::Ok if missed(view, op).is_some() => Some(Flaw::Stale),
        OpOutcome::Ok => goes_back(view, op, end).then_some(Flaw::Older),
    }
}

fn heading(view: &View<'_>, op: &Op, part: &Part<'_>) -> Vec<String> {
    let said = |words: &[&str]| words.iter().map(|words| (*words).to_owned()).collect::<Vec<_>>();
    if view.selection.quiz {
        let config = &view.snapshot.config;
        let (n, r, w) = (view.snapshot.replicas(), level_name(config.reads()), level_name(config.writes()));
        return vec![format!("N = {n}, R = {r}, W = {w}"), format!("R {r} · W {w}"), format!("N = {n}")];
    }
    let kind = op.kind.name();
    let progress = Progress::outline(view, op).filter(|progress| !progress.slots.is_empty());
    let count = || match &progress {
        Some(progress) => {
            let unit = if op.kind.is_write() { "acks" } else { "answers" };
            let unit = if progress.need == 1 { unit.trim_end_matches('s') } else { unit };
            let count = format!("{} of {}", progress.have(), progress.need);
            vec![format!("{count} {unit}"), count]
        }
        None => vec![format!("{kind}: no coordinator yet"), "waiting".to_owned()],
    };
    match (flaw(view, op), op.end_by(view.position)) {
        (Some(Flaw::Failed), _) => vec![format!("The {kind} failed"), "Failed".to_owned()],
        (Some(Flaw::TimedOut), _) => vec![format!("The {kind} timed out"), "Timeout".to_owned()],
        (Some(Flaw::Stale), _) => said(&["Stale read", "Stale"]),
        (Some(Flaw::Older), _) => said(&["Older than the last read", "Older read", "Older"]),
        (None, None) if progress.as_ref().is_some_and(|progress| progress.crashed) => {
            said(&["The coordinator crashed", "coordinator down", "down"])
        }
        (None, Some(_)) if part.get.and(part.put).is_some() => said(&["Fresh read", "Fresh"]),
        (None, _) => count(),
    }
}

/// Why the view's request ended as it did, in a few words; empty if there is nothing to say.
pub(crate) fn cause(view: &View<'_>) -> String {
    let words = || {
        let (op, part) = (view.op().filter(|_| !view.selection.quiz)?, Part::of(view)?);
        let end = op.end_by(view.position)?;
        match flaw(view, op) {
            Some(Flaw::Failed | Flaw::TimedOut) => {
                let why = end.error.as_deref()?.rsplit(": ").next()?;
                let short = why.starts_with(|first| ('1'..='9').contains(&first));
                Some(format!("{}{why}", if short { "only " } else { "" }))
            }
            Some(Flaw::Stale) => why_stale(view, &part),
            Some(Flaw::Older) => Some("it missed a put that the last get saw".to_owned()),
            None => why_fresh(view, part.put.filter(|put| !put.is_preloaded())?, (part.get?, end)),
        }
    };
    words().unwrap_or_default()
}

fn why_stale(view: &View<'_>, part: &Part<'_>) -> Option<String> {
    let put = part.put?;
    let (write, read) = (Progress::outline(view, put)?, Progress::of(view, part.get?)?);
    let counted = |slot: &&Slot| matches!(slot.answer, Answered::Counted(..));
    let fell_back = |of: &Progress| of.slots.iter().filter(counted).any(|slot| slot.fallback.is_some());
    let mut replicas = read.slots.iter().filter(counted).filter(|slot| slot.fallback.is_none());
    if let Some(both) = replicas.find(|slot| part.acked.contains(&slot.node)) {
        let (dot, _) = put.dot?;
        let had_it = both.versions.as_ref()?.versions().iter().any(|version| version.dot == dot);
        let lost = format!("{} acked the write, but did not keep it", view.label(both.node));
        return Some(if had_it { "the merge discarded the write".to_owned() } else { lost });
    }
    let same = read.slots.iter().all(|slot| write.slots.iter().any(|other| other.node == slot.node));
    let cause = match (fell_back(&write), fell_back(&read)) {
        (true, _) => "a fallback took the write",
        (_, true) => "a fallback answered the get",
        _ if same => "the quorums did not overlap",
        _ => "the replicas had changed",
    };
    Some(cause.to_owned())
}

fn why_fresh(view: &View<'_>, put: &Op, (get, end): (&Op, &OpEnd)) -> Option<String> {
    let Some(acks) = put.end_by(get.start_at) else {
        return Some(format!("concurrent with the {}", put.kind.name()));
    };
    let concurrent = |op: &&Op| {
        op.kind.is_write()
            && op.key == get.key
            && op.start_at < end.position
            && op.end_by(get.start_at).is_none()
    };
    if let Some(newer) = view.begun().iter().rev().take(View::RECENT).find(concurrent) {
        return Some(format!("a newer {} was still in flight", newer.kind.name()));
    }
    let both: Vec<NodeId> = end.replies.iter().copied().filter(|node| acks.replies.contains(node)).collect();
    (!both.is_empty()).then(|| format!("the quorums overlap at {}", text::few(view, &both)))
}

/// Whether the previous get had already returned a put that this get misses, and that is newer than the last that succeeded.
fn goes_back(view: &View<'_>, get: &Op, end: &OpEnd) -> bool {
    let since = last_put(view, get).map_or(0, |put| put.start_at);
    let recent =
        view.begun().iter().rev().take(View::RECENT).filter(|op| op.key == get.key && op.start_at > since);
    let previous = recent.clone().filter(|op| !op.kind.is_write()).find_map(|op| op.end_by(get.start_at - 1));
    let mut newer = recent.filter(|op| op.kind.is_write());
    previous.is_some_and(|previous| newer.any(|newer| saw(view, newer, previous) && !saw(view, newer, end)))
}

/// Whether a get returned what the put before it wrote, or something that had seen it.
pub(crate) fn saw(view: &View<'_>, put: &Op, end: &OpEnd) -> bool {
    // After a put, only a later delete leaves nothing: an older tombstone may cover the put by mistake.
    let later = |op: &Op| op.key == put.key && op.kind == OpKind::Delete && op.start_at > put.start_at;
    let sees = |found: &Siblings, dot| match put.kind {
        _ if found.values().next().is_some() => found.clock().covers(dot),
        // Nothing is what a delete meant, also once its tombstone is collected.
        OpKind::Delete => true,
        OpKind::Put(_) | OpKind::Get => found.clock().covers(dot) && view.begun().iter().any(later),
    };
    // Truncated version vectors and timestamps carry less information than the true history, which the checkers use.
    let by_time = view.snapshot.config.versions == Versions::LastWriteWins;
    let supersedes = |writer: &Op| {
        writer.request == put.request
            || put.write.is_some_and(|write| writer.saw.contains(write))
            || by_time && put.end_by(writer.start_at).is_some()
    };
    put.dot.zip(end.returned.as_ref()).is_some_and(|(dot, found)| {
        let mut writers = found.versions().iter().filter_map(|version| view.trace().op(version.request));
        sees(found, dot.0) || writers.any(supersedes)
    })
}

#[cfg(test)]
mod tests;
