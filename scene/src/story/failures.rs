//! The caption of a request that did not succeed. It names what made the request fail before anything else that happened.

use crate::View;
use crate::facts::belief::Beliefs;
use crate::facts::delivery::sent;
use crate::narration::narrate::Sentence;
use crate::narration::{close_up, overload, text, wording};
use ringside_core::Kind;
use ringside_sim::{Failure, Loss, MessageRecord, Op};

pub(super) fn failed(view: &View<'_>, op: &Op) -> Sentence {
    // No choice of replicas makes a client go without any answer.
    let is_answered = !matches!(op.failure(), Some(Failure::Unanswered(_)));
    let beliefs = beliefs_behind_outcome(view, op).filter(|_| is_answered);
    Sentence::new(format!("The {} failed.", op.kind.name()), cause(view, op))
        .and(&beliefs.unwrap_or_default())
        .and(&earlier_causes(view, op))
        .and(&wording::no_fallback(view, op).unwrap_or_default().join(" "))
}

/// The beginning of the caption of a write that has timed out. What has become of that write follows.
pub(super) fn timed_out(view: &View<'_>, op: &Op) -> Sentence {
    Sentence::new(format!("The {} timed out.", op.kind.name()), cause(view, op))
        .and(&earlier_causes(view, op))
}

/// Whether a write that has timed out may yet be stored.
pub(super) fn prospect(view: &View<'_>, op: &Op) -> &'static str {
    let was_shed = |forward: &MessageRecord| forward.fate.is_some_and(|fate| fate.lost == Some(Loss::Shed));
    let mut forwards = sent(view, op, Kind::Forward).peekable();
    if forwards.peek().is_some() && forwards.all(was_shed) {
        "No node has it, but the client cannot know that."
    } else {
        "It may still take effect."
    }
}

/// Why a request has failed, as a clause.
pub(super) fn cause_of_failure(view: &View<'_>, op: &Op) -> Option<String> {
    let failure = op.failure()?;
    Some(if matches!(failure, Failure::NodeDown) {
        // Enough replicas may be up, so the caption says why they were not asked.
        format!("it was sent only to {}, which is down", view.name(op.via))
    } else if failure == Failure::Overloaded {
        format!("{} was overloaded, and shed it", view.name(op.via))
    } else {
        wording::failure_clause(failure, view, op, true)
    })
}

/// A sentence on the beliefs for which a request was refused, or its coordinator left out replicas; `None` if there were none.
pub(super) fn beliefs_behind_outcome(view: &View<'_>, op: &Op) -> Option<String> {
    let beliefs = Beliefs::of(view, op, op.coordinator.map_or(op.via, |(node, _)| node))?;
    Some(if beliefs.has_refused { beliefs.sentence(view) } else { beliefs.in_retrospect(view) })
}

fn cause(view: &View<'_>, op: &Op) -> String {
    cause_of_failure(view, op).map(|why| format!("{}.", text::opening(view, &why))).unwrap_or_default()
}

/// The causes that precede a close-up, which any other story has shown, and overload, which no story shows as a step.
fn earlier_causes(view: &View<'_>, op: &Op) -> String {
    let hidden = view.close_up().and_then(|_| close_up::of_failure(view, op));
    hidden.into_iter().chain(overload::of_failure(view, op)).collect::<Vec<_>>().join(" ")
}
