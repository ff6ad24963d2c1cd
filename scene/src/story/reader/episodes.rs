//! Finds the *episodes* of a story: background work that becomes its subject. That is a hinted handoff, an anti-entropy exchange, or
//! the purge of a tombstone or an expired hint.

use super::{Reader, sent};
use crate::facts::exchange::Exchange;
use crate::story::{Subject, message_of};
use ringside_core::node::anti_entropy::Comparison;
use ringside_core::{Kind, Message, Note};
use ringside_sim::{Event, MessageId, Trace, What};

/// The most episodes of background work (handoffs, exchanges, purges) that are narrated after one action. Further ones would be
/// repetitive.
const MAX_EPISODES: u32 = 3;

impl Reader {
    /// The subject, if the event continues the current hinted handoff or anti-entropy exchange, or begins background work that is
    /// worth a caption.
    pub(super) fn episode(&mut self, trace: &Trace, event: &Event) -> Option<Subject> {
        let subject = self.last.subject;
        let arrived = message_of(event);
        let continues = |id: MessageId| {
            subject == Subject::Handoff(id)
                || matches!(subject, Subject::Exchange(_)) && subject.follows(trace, id)
        };
        if arrived.is_some_and(continues) || breaks_off_same_repair(trace, event, subject) {
            return (!only_asks_for_keys(trace, event)).then_some(subject);
        }
        if self.position <= self.busy_until
            || self.episodes >= MAX_EPISODES
            || self.follows_workload_request(event)
        {
            return None;
        }
        let delivered = |id| Some((id, trace.message(id).fate.filter(|fate| fate.lost.is_none())?.position));
        let noted = |wanted: fn(&Note) -> bool| event.notes.iter().any(wanted);
        let changes_a_replica = |note: &Note| matches!(note, Note::HintMerged { changed: true, .. });
        // A story does not end with a handoff that changes nothing.
        let matters = |(_, arrives): &(MessageId, u64)| {
            !self.is_after_last_step
                || trace.event(*arrives).is_some_and(|it| it.notes.iter().any(changes_a_replica))
        };
        let found =
            if let Some((id, arrives)) = sent(trace, event, Kind::Hint).filter_map(delivered).find(matters) {
                self.busy_until = arrives;
                Subject::Handoff(id)
            } else if noted(changes_a_replica) {
                Subject::Handoff(arrived?)
            } else if noted(|note| matches!(note, Note::Synchronised { changed: true, .. })) {
                Subject::Exchange(Exchange::root_of(trace, arrived?)?)
            } else if noted(|note| matches!(note, Note::Collected { .. } | Note::HintExpired { .. })) {
                Subject::Cluster
            } else {
                self.exchange(trace, event, 1)?
            };
        self.episodes += 1;
        Some(found)
    }

    /// Picks as the subject the anti-entropy exchange among those that an event begins: one that repairs the key of the latest
    /// request, which the ring shows, and then the most keys. `None` if it repairs fewer than `least`.
    pub(super) fn exchange(&mut self, trace: &Trace, event: &Event, least: usize) -> Option<Subject> {
        let latest =
            trace.ops().range(..trace.ops().partition_point(|op| op.start_at <= self.position)).last();
        let shown = latest.filter(|op| !op.is_of_workload() && !op.is_preloaded()).map(|op| &op.key);
        let rank = |exchange: &Exchange| {
            (
                exchange.repaired.iter().any(|(_, key)| Some(key) == shown),
                exchange.repaired.len(),
                exchange.levels.len(),
            )
        };
        let best = Exchange::begun_by(trace, event)
            .min_by_key(|exchange| std::cmp::Reverse(rank(exchange)))
            .filter(|best| best.repaired.len() >= least)?;
        self.busy_until = best.end(trace).unwrap_or(self.position);
        self.open_exchanges.push(best.root);
        Some(Subject::Exchange(best.root))
    }
}

/// Whether an event answers the key list of an anti-entropy exchange without sending any version. A beat for it would show the
/// lowest level of the Merkle trees a second time.
pub(super) fn only_asks_for_keys(trace: &Trace, event: &Event) -> bool {
    let comparison = |id: MessageId| {
        if let Message::Merkle { comparison, .. } = &trace.message(id).envelope.message {
            Some(comparison)
        } else {
            None
        }
    };
    let asks =
        |id| matches!(comparison(id), Some(Comparison::Versions { versions, .. }) if versions.is_empty());
    matches!(message_of(event).and_then(comparison), Some(Comparison::Keys { .. }))
        && event.sent.iter().copied().any(asks)
}

/// Whether an event is the loss of a message of the repair that `subject` shows another exchange of.
fn breaks_off_same_repair(trace: &Trace, event: &Event, subject: Subject) -> bool {
    let (Subject::Exchange(shown), What::Lost(id, _)) = (subject, &event.what) else { return false };
    Exchange::root_of(trace, *id)
        .is_some_and(|root| trace.message(root).sent_at == trace.message(shown).sent_at)
}
