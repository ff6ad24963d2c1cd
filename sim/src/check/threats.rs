//! Which of a property's risks have occurred in a run. [`Settings::guarantee`] lists them.
//!
//! The module answers two questions. [`Recording::guarantee`] tells a user whether an exception to a guarantee has occurred at
//! all. The checkers ask whether a violation in this run would be a bug ([`Judgement::owed`](super::Judgement::owed)), and are
//! stricter: a fault counts only if it can have affected the requests in question.

use super::history::{History, grouped};
use super::no_lost_writes::{is_abandoned, serves};
use super::noted::notes_until;
use super::repeated::repeated_write;
use super::settings::{before_first_request, configs, loses_disk};
use super::staleness::EndedRequest;
use super::{Evidence, convergence, levels, no_resurrection, timestamps};
use crate::check::guarantee::{Guarantee, Risk, Settings, Threat};
use crate::history::snapshot::{NodeSnapshot, Snapshot};
use crate::history::trace::{HintFact, Op};
use crate::model::act::Act;
use crate::model::claim::Claim;
use crate::model::references::OpOutcome;
use crate::recording::Recording;
use ringside_core::order::inserted;
use ringside_core::{Change, Config, Key, NodeId, Note, PendingAcks, StreamFrom};
use std::collections::BTreeSet;

impl Recording {
    /// All settings that have been in force up to a snapshot of this run, with the consistency levels that the run's requests
    /// chose.
    #[must_use]
    pub fn settings<'a>(&'a self, snapshot: &'a Snapshot) -> Settings<'a> {
        settings(Evidence { setup: self.setup(), trace: self.trace(), position: snapshot.position, snapshot })
    }

    /// What the [settings of this run](Recording::settings) guarantee of a property, and which exceptions to the guarantee have
    /// occurred by the time of the snapshot.
    #[must_use]
    pub fn guarantee(&self, property: Claim, snapshot: &Snapshot) -> Guarantee {
        let evidence =
            Evidence { setup: self.setup(), trace: self.trace(), position: snapshot.position, snapshot };
        let history = History::new(evidence);
        let run = Run::new(&history, evidence);
        let mut guarantee = run.settings.guarantee(property);
        for exception in guarantee.risks.iter_mut().filter(|risk| !risk.needs_no_fault()) {
            exception.has_occurred = run.has_occurred(self, property, exception);
        }
        guarantee
    }
}

fn settings(evidence: Evidence<'_>) -> Settings<'_> {
    let Evidence { setup, trace, position, snapshot } = evidence;
    let requests = trace.ops().iter().take_while(|op| op.start_at <= position);
    let has_capacity = trace.capacities(setup, 0, position).iter().any(|it| it.limit().is_some());
    Settings::of_run(setup, snapshot, configs(setup, trace, position), has_capacity, requests)
}

/// A run up to `evidence.position`, with the settings that were in force until then.
pub(super) struct Run<'a> {
    history: &'a History<'a>,
    evidence: Evidence<'a>,
    pub(super) settings: Settings<'a>,
}

impl<'a> Run<'a> {
    pub(super) fn new(history: &'a History<'a>, evidence: Evidence<'a>) -> Self {
        Self { history, evidence, settings: settings(evidence) }
    }

    /// A setting or fault of this run that may explain a violation of `property`, as a clause for the report; `None` if there is
    /// none. Faults that the property's own checker traces to the affected data are not considered. If `key` is given, only the
    /// writes of that key count.
    pub(super) fn excuse(&self, property: Claim, key: Option<&Key>) -> Option<String> {
        self.settings.guarantee(property).risks.iter().find_map(|risk| self.excuse_for(property, risk, key))
    }

    /// A clause that describes how `risk` applies to this run; `None` if the risk cannot explain a violation of `property`.
    fn excuse_for(&self, property: Claim, risk: &Risk, key: Option<&Key>) -> Option<String> {
        let evidence = self.evidence;
        let settings = &self.settings;
        let filter = timestamps::WriteFilter { key, position: evidence.position };
        let when = |applies: bool, clause: &str| applies.then(|| clause.to_owned());
        match risk.threat {
            Threat::Fallback
            | Threat::ChangedN
            | Threat::UnrepairedRead
            | Threat::PlainVectors
            | Threat::NoSiblings
            | Threat::PrunedVector
            | Threat::PrunedCounter
            | Threat::NoAntiEntropy
            | Threat::NoGossip => Some(risk.reason.to_owned()),
            Threat::NoOverlap => {
                when(settings.counts_alone_decide() || !levels::overlap(evidence, settings), risk.reason)
            }
            Threat::NarrowRepair => when(
                settings.counts_alone_decide() || !levels::gets_share_one_level(evidence, settings),
                risk.reason,
            ),
            Threat::DisjointReads => {
                when(settings.counts_alone_decide() || !levels::gets_overlap(evidence, settings), risk.reason)
            }
            Threat::MovedClient => levels::moved_client(evidence, key),
            Threat::HintAck => when(levels::read_a_write_at_any(evidence, settings), risk.reason),
            Threat::PurgedCounter => {
                when(property != Claim::Convergence || any_tombstone_collected(evidence), risk.reason)
            }
            Threat::ConcurrentWrites => when(!in_sequence(self.history), risk.reason),
            Threat::TimedOutPut => when(self.has_timed_out_write(), "a write timed out"),
            Threat::UnseenPut => when(
                !self.has_one_writer_per_key(),
                "the writes of a key did not come from one client, each acknowledged before the next",
            ),
            Threat::LateWrite => timestamps::late_write(self.history, filter),
            // With version vectors, a repeated write displaces no other write. The checkers then excuse only the extra version.
            Threat::RepeatedWrite => {
                repeated_write(evidence, key).filter(|_| self.history.is_last_write_wins())
            }
            Threat::WrongClock => timestamps::wrong_clock(self.history, filter),
            Threat::EqualTimestamps => timestamps::tie(self.history, filter),
            Threat::LostDisks(_) | Threat::UnsyncedCrashes(_) => {
                lost_data(evidence).filter(|_| property.is_about_reads())
            }
            Threat::CollectedTombstone if property == Claim::NoResurrection => {
                no_resurrection::unsafe_collection(evidence, &settings.configs)
            }
            Threat::CollectedTombstone => when(
                property.is_about_reads() && any_tombstone_collected(evidence),
                "a tombstone was collected",
            ),
            Threat::RingChange => self.ring_change(property),
            Threat::LastingFault if property == Claim::Convergence => {
                convergence::hindered_anti_entropy(evidence, settings.config())
            }
            Threat::LastingFault => convergence::hindered_gossip(evidence, settings.config()),
            // The case `LastingFault` covers rare exchanges too: it counts the exchanges that this run has time for.
            Threat::RareExchanges => None,
            // Overload violates a property only by way of another threat, such as a put that times out.
            Threat::Overload => None,
            Threat::ExpiredHint
            | Threat::WithheldHint
            | Threat::ForgottenRing
            | Threat::MergedCopies
            | Threat::StuckHint => None,
        }
    }

    /// How a membership change in this run may explain a violation of `property`, as a clause for the report.
    fn ring_change(&self, property: Claim) -> Option<String> {
        let evidence = self.evidence;
        let configs = &self.settings.configs;
        if property.is_about_reads() {
            ranges_moved(evidence, configs).then(|| "ranges moved to other replicas".to_owned())
        } else if property == Claim::Convergence {
            let clause = "without gossip, nodes with different membership views never agree";
            (!evidence.snapshot.members_become_known()).then(|| clause.to_owned())
        } else {
            unsafe_move(evidence, configs).filter(|_| property != Claim::NoResurrection)
        }
    }

    /// Whether the event that `risk` describes has occurred in this run, even if it affected no request.
    #[expect(
        clippy::wildcard_enum_match_arm,
        reason = "the other threats excuse a violation whenever they occur"
    )]
    fn has_occurred(&self, recording: &Recording, property: Claim, risk: &Risk) -> bool {
        let Evidence { trace, position, snapshot, .. } = self.evidence;
        let ring_has_changed =
            || notes_until(trace, position).any(|(_, note)| matches!(note, Note::ChangeBegun { .. }));
        match risk.threat {
            Threat::LostDisks(disks) => self.lost_disks().len() >= disks as usize,
            Threat::UnsyncedCrashes(nodes) => {
                let crashed = self.unsynced_crashes(recording);
                !crashed.is_empty() && crashed.union(&self.lost_disks()).count() >= nodes as usize
            }
            Threat::ForgottenRing => lost_data(self.evidence).is_some() && ring_has_changed(),
            Threat::MergedCopies => self.has_lost_merged_copies(recording),
            Threat::RingChange => ring_has_changed(),
            Threat::RepeatedWrite => repeated_write(self.evidence, None).is_some(),
            Threat::CollectedTombstone => any_tombstone_collected(self.evidence),
            Threat::ExpiredHint => {
                trace.hints().iter().any(|hint| hint.position <= position && hint.fact == HintFact::Expired)
            }
            Threat::WithheldHint => self.history.acknowledged().any(|(op, _)| op.is_acknowledged_by_nobody()),
            Threat::Overload => trace.work_between(0, position).iter().any(|work| work.is_overloaded),
            Threat::StuckHint => snapshot.over && snapshot.nodes.iter().any(|node| !node.hints.is_empty()),
            _ => self.excuse_for(property, risk, None).is_some(),
        }
    }

    /// Whether a replica that acknowledged a write has left and handed the key to a fallback that acknowledged it too, and that
    /// node's disk was lost afterwards.
    fn has_lost_merged_copies(&self, recording: &Recording) -> bool {
        notes_until(self.evidence.trace, self.evidence.position).any(|(began, note)| {
            let Note::ChangeBegun { change: Change::Leave(leaver), epoch, .. } = note else { return false };
            let lost = self.lost_disks_since(began);
            let mut later = notes_until(self.evidence.trace, self.evidence.position).skip_while(|(at, _)| *at < began);
            let is_done = |note: &Note| matches!(note, Note::Switched { epoch: now, change } if now >= epoch && *change == Change::Leave(*leaver));
            let Some((done, _)) = later.find(|(_, note)| is_done(note)).filter(|_| !lost.is_empty()) else { return false };
            let after = recording.snapshot(done);
            let mut acknowledged = self.history.acknowledged().filter(|(op, end)| op.start_at < done && end.replies.contains(leaver));
            acknowledged.any(|(op, _)| {
                let is_merged = |node: &NodeId| lost.contains(node) && after.owners(&op.key).contains(node);
                EndedRequest::of(self.history, op).is_some_and(|it| it.counted_fallbacks().any(|(node, _)| is_merged(&node)))
            })
        })
    }

    fn lost_disks(&self) -> BTreeSet<NodeId> {
        self.lost_disks_since(0)
    }

    /// The nodes whose disks count as lost after a position: wiped, restored from an old snapshot, or on a node that was removed or replaced. The
    /// disk of a node that has left also counts, if the node is down with writes that it has not handed over.
    fn lost_disks_since(&self, since: u64) -> BTreeSet<NodeId> {
        let snapshot = self.evidence.snapshot;
        let strands_writes = |node: &&NodeSnapshot| {
            is_abandoned(snapshot, node)
                && (!node.hints.is_empty() || node.store.iter().any(|(key, _)| serves(node, key)))
        };
        let mut nodes: BTreeSet<NodeId> =
            inserted(snapshot.nodes.iter().filter(strands_writes).map(|node| node.id));
        for lost in snapshot.lost_writes.all().iter().rev() {
            nodes.extend(&lost.abandoned);
        }
        for (_, act) in actions(self.evidence).skip_while(|(at, _)| *at < since) {
            if let Act::Wipe(node) | Act::RestartOld(node) = act {
                nodes.insert(*node);
            }
        }
        for (_, note) in
            notes_until(self.evidence.trace, self.evidence.position).skip_while(|(at, _)| *at < since)
        {
            if let Note::ChangeBegun { change, .. } = note {
                nodes.extend(change.dead());
            }
        }
        nodes
    }

    /// The nodes that crashed with writes that they had not synced.
    fn unsynced_crashes(&self, recording: &Recording) -> BTreeSet<NodeId> {
        let mut nodes = BTreeSet::new();
        for (position, act) in actions(self.evidence) {
            if let Act::Crash(id) = act
                && !nodes.contains(id)
                && recording.world(position - 1).has_unsynced_writes(*id)
            {
                nodes.insert(*id);
            }
        }
        nodes
    }

    fn has_timed_out_write(&self) -> bool {
        self.stored_writes().any(|write| self.outcome(write) == Some(OpOutcome::Unknown))
    }

    /// Whether each key is written by a single client, which begins a write only after its previous write has ended, and has seen
    /// that previous write.
    fn has_one_writer_per_key(&self) -> bool {
        let in_turn = |earlier: &Op, later: &Op| {
            let has_ended = earlier.end_by(later.start_at.saturating_sub(1)).is_some();
            let is_seen = earlier.write.is_some_and(|write| later.saw.contains(write));
            // A write need not have seen an earlier one that timed out: `Threat::TimedOutPut` covers that case.
            let has_timed_out = self.outcome(earlier) == Some(OpOutcome::Unknown);
            earlier.client == later.client && has_ended && (is_seen || has_timed_out)
        };
        let by_key = grouped(self.stored_writes(), |op| &op.key);
        by_key.values().all(|writes| writes.windows(2).all(|pair| in_turn(pair[0], pair[1])))
    }

    /// The puts and deletes that have begun, and have not been refused.
    fn stored_writes(&self) -> impl Iterator<Item = &'a Op> {
        let begun = self.evidence.trace.ops().iter().take_while(|op| op.start_at <= self.evidence.position);
        begun.filter(|op| op.kind.is_write() && self.outcome(op) != Some(OpOutcome::Failed))
    }

    fn outcome(&self, op: &Op) -> Option<OpOutcome> {
        op.end_by(self.evidence.position).map(|end| end.outcome)
    }
}

/// If key ranges have begun to move under settings that can leave their writes behind, a clause for the report that says so.
pub(super) fn unsafe_move(evidence: Evidence<'_>, configs: &[Config]) -> Option<String> {
    let is_unsafe =
        |config: &Config| config.pending_acks == PendingAcks::Count || config.stream_from == StreamFrom::Any;
    let (position, _) = notes_until(evidence.trace, evidence.position)
        .find(|(_, note)| matches!(note, Note::ChangeBegun { .. }))?;
    let at = evidence.trace.time_of(position);
    configs
        .iter()
        .any(is_unsafe)
        .then(|| format!("at {at} ranges began to move, perhaps without all their writes"))
}

/// If an action may have made any disk lose data, a clause for the report that says so.
pub(super) fn lost_data(evidence: Evidence<'_>) -> Option<String> {
    let has_lost = actions(evidence).any(|(_, act)| loses_disk(evidence.setup, act).is_some());
    has_lost.then(|| "a node lost data from its disk".to_owned())
}

/// Whether any tombstone has been collected. A node that has collected one answers a get as if the key had never been written.
fn any_tombstone_collected(evidence: Evidence<'_>) -> bool {
    notes_until(evidence.trace, evidence.position).any(|(_, note)| matches!(note, Note::Collected { .. }))
}

/// Whether a key range has moved to other replicas. Nodes learn of a move one by one, and ask the previous owners until they do. A
/// change of N does not count if all nodes had applied it before the first request.
fn ranges_moved(evidence: Evidence<'_>, configs: &[Config]) -> bool {
    let counts = configs.iter().any(|config| config.pending_acks == PendingAcks::Count);
    let before_first_request = before_first_request(evidence.setup, evidence.trace);
    notes_until(evidence.trace, evidence.position).any(|(position, note)| {
        let (Note::Switched { change, .. } | Note::ChangeBegun { change, .. }) = note else { return false };
        let early = position <= before_first_request && matches!(change, Change::Replicas(_));
        // With `PendingAcks::Count`, puts count the new owners while the range is still moving.
        !early && (counts || matches!(note, Note::Switched { .. }))
    })
}

/// Whether no two writes of a key overlap in time: each began after the previous one had been answered or had timed out.
fn in_sequence(history: &History<'_>) -> bool {
    let in_turn = |pair: &[&Op]| pair[0].end_by(pair[1].start_at.saturating_sub(1)).is_some();
    grouped(history.writes(), |op| &op.key).values().all(|writes| writes.windows(2).all(in_turn))
}

/// All actions up to `evidence.position`, each with its position.
fn actions(evidence: Evidence<'_>) -> impl Iterator<Item = (u64, &Act)> {
    let events = evidence.trace.acts().take_while(move |(position, _)| *position <= evidence.position);
    events.filter_map(|(position, event)| event.act().map(|act| (position, act)))
}

#[cfg(test)]
mod tests;
