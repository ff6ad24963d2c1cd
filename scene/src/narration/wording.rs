//! The words for the facts about an answer: the same in every view, caption and comparison.

use crate::facts::answer::{Failure, Flaw};
use crate::facts::cause::Staleness;
use crate::facts::progress::Progress;
use crate::facts::writes::Defeat;
use crate::{View, text};
use ringside_core::node::outbox::Refusal;
use ringside_core::{Level, Value};
use ringside_sim::{Op, Trace};

impl Flaw {
    pub(crate) const fn word(self) -> &'static str {
        match self {
            Self::Failed => "failed",
            Self::TimedOut => "timeout",
            Self::Stale => "stale",
            Self::MissedTombstone => "missed the tombstone",
            Self::Older => "older",
        }
    }

    /// The flaw's word: after a ✕ if it is an alarm, otherwise in parentheses.
    pub(crate) fn marked(self) -> String {
        if self.is_alarm() { format!("✕ {}", self.word()) } else { format!("({})", self.word()) }
    }
}

impl Failure {
    /// Such as `only 1 of 2 acks`. With `verb` it is a whole clause, for a caption.
    pub(crate) fn clause(self, view: &View<'_>, op: &Op, verb: bool) -> String {
        let arrived = if verb { " arrived" } else { "" };
        let unit = if op.kind.is_write() { "acks" } else { "replies" };
        let only = |have: u32| if have == 0 { "" } else { "only " };
        // Without "required", the second number would read as N.
        let available = |have: u32, need: u32| {
            let is = match (verb, have) {
                (false, _) => "",
                (true, 1) => "is ",
                (true, _) => "are ",
            };
            format!("{}{have} of {need} required replicas {is}available", only(have))
        };
        match self {
            Self::NodeDown => format!("node {} is down", view.name(op.via)),
            Self::Unanswered => "the client got no answer".to_owned(),
            Self::TooFew { have, need } => {
                let short = Progress::outline(view, op)
                    .filter(|_| have > 0 && view.trace().level(view.setup(), op) == Level::EachQuorum)
                    .map(|progress| progress.datacenters_without_quorum(view.setup()))
                    .filter(|short| !short.is_empty())
                    .map(|short| {
                        format!(
                            ", too few from {}",
                            text::list(short.into_iter().map(str::to_owned).collect())
                        )
                    });
                format!("{}{have} of {need} {unit}{arrived}{}", only(have), short.unwrap_or_default())
            }
            Self::NotRepaired { have, need } => {
                format!("read repair reached {}{have} of {need} replicas", only(have))
            }
            Self::Refused(Refusal::TooFewNodes { have, need }) => available(have, need),
            Self::Refused(Refusal::TooFewThere { centre, have, need }) => {
                let there =
                    view.setup().centres.get(centre as usize).map_or("its datacenter", |centre| &centre.name);
                format!("{} in {there}", available(have, need))
            }
            Self::Refused(Refusal::ContextOfAnotherKey) => "its context belongs to another key".to_owned(),
            Self::Refused(Refusal::ContextFromNowhere) => {
                "its context has writes that were never made".to_owned()
            }
        }
    }
}

impl Defeat {
    pub(crate) const fn words(self) -> &'static str {
        match self {
            Self::OlderTimestamp => "older timestamp",
            Self::Tie => "lost the tie",
            Self::Covered => "a vector covers it",
        }
    }
}

impl Staleness<'_> {
    /// The cause of a stale read as a clause, such as `the quorums did not overlap`.
    pub(crate) fn clause(self, view: &View<'_>) -> String {
        match self {
            Self::Outranked(winner, Defeat::Tie) => {
                format!("{} won a tie of timestamps", text::written(view.trace(), winner))
            }
            Self::Outranked(winner, _) => {
                format!("{} has a later timestamp", text::written(view.trace(), winner))
            }
            Self::Merged => "the merge discarded the write".to_owned(),
            Self::Wiped(node) => format!("{} acked the write, then lost its disk", view.label(node)),
            Self::NotKept(node) => format!("{} acked the write, but did not keep it", view.label(node)),
            Self::FallbackWrote(_) => "a fallback took the write".to_owned(),
            Self::FallbackRead(_) => "a fallback answered the get".to_owned(),
            Self::NoOverlap => "the quorums did not overlap".to_owned(),
            Self::ReplicasChanged => "the replicas had changed".to_owned(),
        }
    }
}

/// Values in a sentence: `nothing`, `milk and tea`, or their number if they are many.
pub(crate) fn values(trace: &Trace, values: &[&Value]) -> String {
    if values.len() > 3 {
        return format!("{} siblings", values.len());
    }
    text::list(values.iter().map(|value| text::value(trace, value.as_str())).collect())
}

/// A version vector: `[A:2, B:1]`.
pub(crate) fn vector(view: &View<'_>, vector: &ringside_core::VersionVector) -> String {
    format!("[{}]", vector.iter().map(|dot| text::dot_label(view, dot)).collect::<Vec<_>>().join(", "))
}
