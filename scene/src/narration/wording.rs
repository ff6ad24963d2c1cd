//! Phrases about a request's answer: its flaws, why it failed, and why it was stale or fresh. All views, captions and comparisons
//! share them.

use crate::View;
use crate::facts::answer::{Flaw, crashed_handler};
use crate::facts::cause::Freshness;
use crate::facts::delivery;
use crate::facts::harm::{Effect, Harm, Mechanism};
use crate::facts::progress::Progress;
use crate::facts::relay::Relay;
use crate::facts::writes::Defeat;
use crate::narration::narrate::Sentence;
use crate::narration::text;
use ringside_core::node::outbox::Refusal;
use ringside_core::{Level, NodeId, Note, RequestId, Value};
use ringside_sim::Failure;
use ringside_sim::check::{Removal, Staleness};
use ringside_sim::{Op, Trace};

/// The most sibling values that a caption has space to name. More are only counted.
pub(crate) const MOST_VALUES: usize = 3;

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

/// Why `op` failed, such as `only 1 of 2 acks`. With `verb` the text is a whole clause, for a caption:
/// `only 1 of 2 acks arrived`.
pub(crate) fn failure_clause(failure: Failure, view: &View<'_>, op: &Op, verb: bool) -> String {
    // Under a strict quorum, a node that stores a hint sends an ack that does not count, and so does a replica whose
    // datacenter the level needs no more from. The text then says "counted", since more responses than that have arrived.
    let is_uncounted = |node| op.end.as_ref().is_some_and(|end| !end.replies.contains(&node));
    let mut holders = op.hinted.iter().map(|(hint, _)| hint.holder);
    let has_other_acks =
        holders.any(|node| is_uncounted(node) && op.coordinator.is_some_and(|(it, _)| it != node));
    let arrived = match (verb, has_other_acks || delivery::has_uncounted_response(view.trace(), op)) {
        (false, _) => "",
        (true, false) => " arrived",
        (true, true) => " counted",
    };
    let unit = if op.kind.is_write() { "acks" } else { "replies" };
    let only = |have: u32| if have == 0 { "" } else { "only " };
    // Without the word "required", readers would take `need` for N.
    let available = |have: u32, need: u32| {
        let is = match (verb, have) {
            (false, _) => "",
            (true, 1) => "is ",
            (true, _) => "are ",
        };
        format!("{}{have} of {need} required replicas {is}available", only(have))
    };
    match failure {
        Failure::NodeDown => format!("node {} is down", view.name(op.via)),
        Failure::Overloaded => format!("node {} is overloaded", view.name(op.via)),
        Failure::Unanswered(_) => match crashed_handler(view.trace(), op) {
            Some(node) if verb => format!("node {} crashed before it could answer", view.name(node)),
            Some(_) if op.coordinator.is_some() => "the coordinator crashed before it answered".to_owned(),
            Some(_) | None => "the client got no answer".to_owned(),
        },
        Failure::NobodyReplied(_) => "no replica replied in time".to_owned(),
        Failure::TooFew { have, need } => {
            let datacenters =
                if have > 0 { too_few_from(view, op).unwrap_or_default() } else { String::new() };
            format!("{}{have} of {need} {unit}{arrived}{datacenters}", only(have))
        }
        Failure::NotRepaired { have, need } => {
            format!("read repair reached {}{have} of {need} replicas", only(have))
        }
        Failure::Refused(Refusal::TooFewNodes { have, need }) => available(have, need),
        Failure::Refused(Refusal::TooFewThere { centre, have, need }) => {
            let there =
                view.setup().centres.get(centre as usize).map_or("its datacenter", |centre| &centre.name);
            format!("{} in {there}", available(have, need))
        }
        Failure::Refused(Refusal::ContextOfAnotherKey) => "its context belongs to another key".to_owned(),
        Failure::Refused(Refusal::ContextFromNowhere) => {
            "its context has writes that were never made".to_owned()
        }
    }
}

/// For a request at `each-quorum`, the datacenters that did not reach their quorum: `, too few from west`. `None` if there are none.
fn too_few_from(view: &View<'_>, op: &Op) -> Option<String> {
    let progress = Progress::outline(view, op)?;
    if view.trace().level(view.setup(), op) != Level::EachQuorum {
        return None;
    }
    let names: Vec<String> =
        progress.datacenters_without_quorum(view.setup()).into_iter().map(str::to_owned).collect();
    (!names.is_empty()).then(|| format!(", too few from {}", text::list(names)))
}

impl Defeat {
    pub(crate) const fn words(self) -> &'static str {
        match self {
            Self::OlderTimestamp => "older timestamp",
            Self::Tie => "lost the tie",
            Self::Covered => "a vector covers it",
        }
    }

    /// Why replicas prefer `winner` to the defeated write, such as `tea has a later timestamp`.
    pub(crate) fn clause(self, winner: &str) -> String {
        match self {
            Self::OlderTimestamp => format!("{winner} has a later timestamp"),
            Self::Tie => format!("{winner} won a tie of timestamps"),
            Self::Covered => format!("the vector clock of {winner} covers it"),
        }
    }
}

/// Why a get missed `write`, as a clause such as `the quorums did not overlap`. `None` for a cause that has no wording.
pub(crate) fn stale_cause(view: &View<'_>, write: &Op, cause: Staleness) -> Option<String> {
    let fixed = match cause {
        Staleness::Outranked { winner, .. } => {
            let winner = view.trace().op(winner)?;
            let defeat = Defeat::of(&view.recording.write_order(), write, winner)?;
            return Some(defeat.clause(&text::written(view.trace(), winner)));
        }
        Staleness::NotKept { node, loss, .. } => {
            let ends = write.end.as_ref()?.position;
            let is_wiped = matches!(loss, Some(Removal::Wiped(position)) if position > ends);
            let sequel = if is_wiped { "then lost its disk" } else { "but did not keep it" };
            let mut sent = write.sent.iter().map(|id| view.trace().message(*id).envelope.to);
            let has_acked = write.end.as_ref()?.replies.contains(&node) || sent.any(|to| to == node);
            let verb = if has_acked { "acked" } else { "received" };
            return Some(format!("{} {verb} the write, {sequel}", view.name(node)));
        }
        Staleness::PendingOwner { node, .. } => {
            return Some(format!("{} acked before it had its range", view.name(node)));
        }
        Staleness::Merged => "the merge discarded the write",
        Staleness::Resurrected { .. } => "the tombstone was collected",
        Staleness::HintAck { .. } => "only a hint acked the write",
        Staleness::NoHint => "no node acked the write",
        Staleness::Fallback { request, .. } if request == write.request => "a fallback took the write",
        Staleness::Fallback { .. } => "a fallback answered the get",
        Staleness::NoOverlap { .. } => "the quorums did not overlap",
        Staleness::ChangedN { .. } | Staleness::ChangedMembers { .. } => "the replicas had changed",
    };
    Some(fixed.to_owned())
}

/// The sentence that a write has left no hint for some replicas; empty if it has not, so far.
pub(crate) fn withheld_hints(view: &View<'_>, write: &Op) -> String {
    let owners = write.unhinted_by(view.position);
    if owners.is_empty() {
        return String::new();
    }
    format!("No hint is stored for {}: the hint window has passed.", text::few(view, &owners))
}

impl Freshness<'_> {
    /// A clause on why a get was not stale with respect to `write`, such as `the quorums overlap at B`.
    pub(crate) fn clause(&self, view: &View<'_>, write: &Op) -> String {
        let kind = write.kind.name();
        match self {
            Self::Concurrent => format!("concurrent with the {kind}"),
            Self::TookEffect => format!("the {kind} timed out, but took effect"),
            Self::Displaced(winner, defeat) => {
                let winner = text::written(view.trace(), winner);
                let loser = text::written(view.trace(), write);
                let how = if *defeat == Defeat::Tie { "in a tie of timestamps" } else { "by its timestamp" };
                format!("{winner} displaced {loser} {how}")
            }
            Self::NewerInFlight(newer) => format!("a newer {} was still in flight", newer.kind.name()),
            Self::Overlap(both) => format!("the quorums overlap at {}", text::few(view, both)),
        }
    }
}

impl Relay {
    pub(crate) fn sentence(self, view: &View<'_>, put: &Op) -> String {
        let (mechanism, value) = (self.mechanism.name().to_lowercase(), text::written(view.trace(), put));
        format!(
            "The quorums did not overlap, but {mechanism} had brought {value} to {}.",
            view.name(self.node)
        )
    }
}

impl Mechanism {
    const fn name(self) -> &'static str {
        match self {
            Self::ReadRepair => "Read repair",
            Self::Handoff => "Hinted handoff",
            Self::AntiEntropy => "Anti-entropy",
            Self::Transfer => "A range transfer",
        }
    }
}

impl Harm {
    /// How a repair mechanism discarded or resurrected a write, without a full stop:
    /// `Read repair discarded milk at B: tea has a later timestamp`.
    pub(crate) fn line(&self, view: &View<'_>) -> String {
        let mechanism = self.mechanism.name();
        let nodes = text::few(view, &self.nodes);
        let write = written(view, self.write);
        match self.effect {
            Effect::Discarded { winner, defeat, .. } => {
                format!("{mechanism} discarded {write} at {nodes}: {}", defeat.clause(&written(view, winner)))
            }
            Effect::Resurrected => format!("{mechanism} brought the deleted {write} back to {nodes}"),
        }
    }

    /// The harm as a caption: its [`line`](Self::line), followed by whether an acknowledged write is lost.
    pub(crate) fn sentence(&self, view: &View<'_>) -> Sentence {
        let write = written(view, self.write);
        let consequence = match self.effect {
            Effect::Discarded { is_lost: true, .. } => format!("Although acknowledged, {write} is lost."),
            Effect::Discarded { is_lost: false, .. } => "The discarded write was acknowledged.".to_owned(),
            Effect::Resurrected => String::new(),
        };
        Sentence::new(format!("{}.", self.line(view)), consequence)
    }

    /// The result as a line of a picture, with and without the value.
    pub(crate) fn alarms(&self, view: &View<'_>) -> [String; 2] {
        let write = written(view, self.write);
        let write = write.trim_prefix("the ");
        let (named, general) = match self.effect {
            Effect::Discarded { is_lost: true, .. } => {
                (format!("The acknowledged {write} is lost"), "Lost write")
            }
            Effect::Discarded { is_lost: false, .. } => {
                (format!("The acknowledged {write} was discarded"), "Discarded write")
            }
            Effect::Resurrected => (format!("The deleted {write} came back"), "Deleted data came back"),
        };
        [named, general.to_owned()]
    }

    /// The result in a few words, for a headline: `milk is lost`.
    pub(crate) fn outcome(&self, view: &View<'_>) -> String {
        let write = written(view, self.write);
        match self.effect {
            Effect::Discarded { is_lost: true, .. } => format!("{write} is lost"),
            Effect::Discarded { is_lost: false, .. } => format!("{write} is discarded"),
            Effect::Resurrected => format!("the deleted {write} is back"),
        }
    }
}

fn written(view: &View<'_>, write: RequestId) -> String {
    view.trace().op(write).map(|write| text::written(view.trace(), write)).unwrap_or_default()
}

/// Values in a sentence: `nothing`, `milk and tea`, or their number if they are many.
pub(crate) fn values(trace: &Trace, values: &[&Value]) -> String {
    if values.len() > MOST_VALUES {
        return format!("{} siblings", values.len());
    }
    text::list(values.iter().map(|value| text::value(trace, value.as_str())).collect())
}

/// A version vector: `[A:2, B:1]`.
pub(crate) fn vector(view: &View<'_>, vector: &ringside_core::VersionVector) -> String {
    format!("[{}]", vector.iter().map(|dot| text::dot_label(view, dot)).collect::<Vec<_>>().join(", "))
}

/// The sentences on why a sloppy get that timed out asked no fallback, and why the next one may.
pub(crate) fn no_fallback(view: &View<'_>, get: &Op) -> Option<Vec<String>> {
    let silent = ringside_sim::warnings::unsuspected(view.recording, get)?;
    let timeout = view.trace().event(get.end.as_ref()?.position)?;
    let is_avoided = |node: &NodeId| {
        timeout.notes.iter().any(|note| matches!(note, Note::Avoids { member, .. } if member == node))
    };
    let coordinator = view.name(get.coordinator?.0);
    let names = text::few(view, &silent);
    let mut sentences =
        vec![format!("{coordinator} still believed {names} to be up, so it asked no fallback.")];
    sentences.extend(silent.iter().all(is_avoided).then(|| format!("After this timeout it avoids {names}.")));
    Some(sentences)
}
