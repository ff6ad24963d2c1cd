//! Which of a property's risks have occurred in a run. [`Settings::guarantee`] lists them.
//!
//! That answers two questions. A reader asks whether an exception has occurred at all. The checkers ask whether a violation
//! in this run would be a bug ([`Judgement::owed`](super::Judgement::owed)), and excuse less: a fault counts only if it can
//! have affected these requests.

use super::history::{History, grouped};
use super::no_lost_writes::{is_abandoned, serves};
use super::repeated::repeated_write;
use super::settings::{configs, loses_disk, quiet};
use super::{Claim, Evidence, convergence, levels, no_resurrection, timestamps};
use crate::act::Act;
use crate::guarantee::{Guarantee, Risk, Settings, Threat};
use crate::recording::Recording;
use crate::snapshot::{NodeSnapshot, Snapshot};
use crate::trace::{HintFact, Op, OpOutcome, What};
use ringside_core::order::inserted;
use ringside_core::{Change, Config, Key, NodeId, Note, PendingAcks, StreamFrom};
use std::collections::BTreeSet;

impl Recording {
    /// All settings that have been in force up to a snapshot of this run, with the levels that its requests chose.
    #[must_use]
    pub fn settings<'a>(&'a self, snapshot: &'a Snapshot) -> Settings<'a> {
        settings(Evidence { setup: self.setup(), trace: self.trace(), position: snapshot.position, snapshot })
    }

    /// What [those settings](Recording::settings) guarantee of a property, and which exceptions have occurred by then.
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
    let requests = trace.ops.iter().take_while(|op| op.start_at <= position);
    Settings::of_run(setup, snapshot, configs(setup, trace, position), requests)
}

/// A run up to the position of its evidence.
pub(super) struct Run<'a> {
    history: &'a History<'a>,
    evidence: Evidence<'a>,
    pub(super) settings: Settings<'a>,
}

impl<'a> Run<'a> {
    pub(super) fn new(history: &'a History<'a>, evidence: Evidence<'a>) -> Self {
        Self { history, evidence, settings: settings(evidence) }
    }

    /// What may explain a violation in this run, as a clause. `None` if nothing does, except for the faults that the property's
    /// own checker traces to the data that they affected. For a violation at one `key`, only the writes of that key count.
    pub(super) fn excuse(&self, property: Claim, key: Option<&Key>) -> Option<String> {
        self.settings.guarantee(property).risks.iter().find_map(|risk| self.excuse_for(property, risk, key))
    }

    fn excuse_for(&self, property: Claim, risk: &Risk, key: Option<&Key>) -> Option<String> {
        let (evidence, settings) = (self.evidence, &self.settings);
        let suspects = timestamps::Suspects { key, position: evidence.position };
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
            Threat::HintAck => when(levels::read_a_write_at_any(evidence, settings), risk.reason),
            Threat::PurgedCounter => when(property != Claim::Convergence || collected(evidence), risk.reason),
            Threat::ConcurrentWrites => when(!in_sequence(self.history), risk.reason),
            Threat::TimedOutPut => when(self.has_timed_out_write(), "a write timed out"),
            Threat::UnseenPut => when(
                !self.has_one_writer_per_key(),
                "the writes of a key did not come from one client, each acknowledged before the next",
            ),
            Threat::LateWrite => timestamps::late_write(self.history, suspects),
            // With vector clocks it displaces nothing, and the checkers excuse only the version that it made.
            Threat::RepeatedWrite => repeated_write(evidence, key).filter(|_| self.history.latest_wins()),
            Threat::WrongClock => timestamps::wrong_clock(self.history, suspects),
            Threat::EqualTimestamps => timestamps::tie(self.history, suspects),
            Threat::LostDisks(_) | Threat::UnsyncedCrashes(_) => {
                lost_data(evidence).filter(|_| property.is_about_reads())
            }
            Threat::CollectedTombstone if property == Claim::NoResurrection => {
                no_resurrection::unsafe_collection(evidence, &settings.configs)
            }
            Threat::CollectedTombstone => {
                when(property.is_about_reads() && collected(evidence), "a tombstone was collected")
            }
            Threat::RingChange => self.ring_change(property),
            Threat::LastingFault if property == Claim::Convergence => {
                convergence::hindered_anti_entropy(evidence, settings.config())
            }
            Threat::LastingFault => convergence::hindered_gossip(evidence, settings.config()),
            // `LastingFault` counts the exchanges that this run has time for.
            Threat::RareExchanges => None,
            Threat::ExpiredHint | Threat::ForgottenRing | Threat::StuckHint => None,
        }
    }

    fn ring_change(&self, property: Claim) -> Option<String> {
        let (evidence, configs) = (self.evidence, &self.settings.configs);
        if property.is_about_reads() {
            moved(evidence, configs).then(|| "ranges moved to other replicas".to_owned())
        } else if property == Claim::Convergence {
            let clause = "without gossip, nodes with different membership views never agree";
            (!evidence.snapshot.members_become_known()).then(|| clause.to_owned())
        } else {
            unsafe_move(evidence, configs).filter(|_| property != Claim::NoResurrection)
        }
    }

    /// Whether an exception has occurred, whatever it affected.
    #[expect(
        clippy::wildcard_enum_match_arm,
        reason = "the other threats excuse a violation whenever they occur"
    )]
    fn has_occurred(&self, recording: &Recording, property: Claim, risk: &Risk) -> bool {
        let Evidence { trace, position, snapshot, .. } = self.evidence;
        let ring_has_changed =
            || notes(self.evidence).any(|(_, note)| matches!(note, Note::ChangeBegun { .. }));
        match risk.threat {
            Threat::LostDisks(disks) => self.lost_disks().len() >= disks as usize,
            Threat::UnsyncedCrashes(nodes) => {
                let crashed = self.unsynced_crashes(recording);
                !crashed.is_empty() && crashed.union(&self.lost_disks()).count() >= nodes as usize
            }
            Threat::ForgottenRing => lost_data(self.evidence).is_some() && ring_has_changed(),
            Threat::RingChange => ring_has_changed(),
            Threat::RepeatedWrite => repeated_write(self.evidence, None).is_some(),
            Threat::CollectedTombstone => collected(self.evidence),
            Threat::ExpiredHint => {
                trace.hints.iter().any(|hint| hint.position <= position && hint.fact == HintFact::Expired)
            }
            Threat::StuckHint => snapshot.over && snapshot.nodes.iter().any(|node| !node.hints.is_empty()),
            _ => self.excuse_for(property, risk, None).is_some(),
        }
    }

    /// The nodes whose disks were wiped, restored from a snapshot, or given up with the node. So is the disk of a node that has
    /// left, if it is down with writes that it has not passed on.
    fn lost_disks(&self) -> BTreeSet<NodeId> {
        let snapshot = self.evidence.snapshot;
        let strands_writes = |node: &&NodeSnapshot| {
            is_abandoned(snapshot, node)
                && (!node.hints.is_empty() || node.store.iter().any(|(key, _)| serves(node, key)))
        };
        let mut nodes: BTreeSet<NodeId> =
            inserted(snapshot.nodes.iter().filter(strands_writes).map(|node| node.id));
        for lost in snapshot.lost_writes.latest() {
            nodes.extend(&lost.abandoned);
        }
        for (_, act) in actions(self.evidence) {
            if let Act::Wipe(node) | Act::RestartOld(node) = act {
                nodes.insert(*node);
            }
        }
        for (_, note) in notes(self.evidence) {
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

    /// Whether each key has a single writer, which waits for each write and has seen it before the next.
    fn has_one_writer_per_key(&self) -> bool {
        let in_turn = |earlier: &Op, later: &Op| {
            let has_ended = earlier.end_by(later.start_at.saturating_sub(1)).is_some();
            let is_seen = earlier.write.is_some_and(|write| later.saw.contains(write));
            // That the write after a timeout has not seen it is a threat of its own.
            let has_timed_out = self.outcome(earlier) == Some(OpOutcome::Unknown);
            earlier.client == later.client && has_ended && (is_seen || has_timed_out)
        };
        let by_key = grouped(self.stored_writes(), |op| &op.key);
        by_key.values().all(|writes| writes.windows(2).all(|pair| in_turn(pair[0], pair[1])))
    }

    /// The puts and deletes that have begun, and have not been refused.
    fn stored_writes(&self) -> impl Iterator<Item = &'a Op> {
        let begun = self.evidence.trace.ops.iter().take_while(|op| op.start_at <= self.evidence.position);
        begun.filter(|op| op.kind.is_write() && self.outcome(op) != Some(OpOutcome::Failed))
    }

    fn outcome(&self, op: &Op) -> Option<OpOutcome> {
        op.end_by(self.evidence.position).map(|end| end.outcome)
    }
}

/// A clause, if ranges have begun to move under settings that can leave their writes behind.
pub(super) fn unsafe_move(evidence: Evidence<'_>, configs: &[Config]) -> Option<String> {
    let is_unsafe =
        |config: &Config| config.pending_acks == PendingAcks::Count || config.stream_from == StreamFrom::Any;
    let (position, _) = notes(evidence).find(|(_, note)| matches!(note, Note::ChangeBegun { .. }))?;
    let at = evidence.trace.time_of(position);
    configs
        .iter()
        .any(is_unsafe)
        .then(|| format!("at {at} ranges began to move, perhaps without all their writes"))
}

/// A clause, if any disk may have lost data.
pub(super) fn lost_data(evidence: Evidence<'_>) -> Option<String> {
    let has_lost = actions(evidence).any(|(_, act)| loses_disk(evidence.setup, act).is_some());
    has_lost.then(|| "a node lost data from its disk".to_owned())
}

/// Whether a tombstone has been collected. A node without it answers a get as if the key had never been written.
fn collected(evidence: Evidence<'_>) -> bool {
    notes(evidence).any(|(_, note)| matches!(note, Note::Collected { .. }))
}

/// Whether a range has moved. Nodes learn of a change one by one. Until then they ask the previous owners. A raise of N moves
/// nothing if all nodes had applied it before the first request.
fn moved(evidence: Evidence<'_>, configs: &[Config]) -> bool {
    let counts = configs.iter().any(|config| config.pending_acks == PendingAcks::Count);
    let quiet = quiet(evidence.setup, evidence.trace);
    notes(evidence).any(|(position, note)| {
        let (Note::Switched { change, .. } | Note::ChangeBegun { change, .. }) = note else { return false };
        let early = position <= quiet && matches!(change, Change::Replicas(_));
        // With `PendingAcks::Count`, puts count the new owners while the range is still moving.
        !early && (counts || matches!(note, Note::Switched { .. }))
    })
}

/// Whether each write began after the client of the one before it on its key had its answer, or had given up.
fn in_sequence(history: &History<'_>) -> bool {
    let in_turn = |pair: &[&Op]| pair[0].end_by(pair[1].start_at.saturating_sub(1)).is_some();
    grouped(history.writes(), |op| &op.key).values().all(|writes| writes.windows(2).all(in_turn))
}

/// All notes up to the position of the evidence, each with its position.
fn notes(evidence: Evidence<'_>) -> impl Iterator<Item = (u64, &Note)> {
    let happened = usize::try_from(evidence.position).unwrap_or(usize::MAX);
    let events = (1..).zip(evidence.trace.events.iter().take(happened));
    events.flat_map(|(position, event)| event.notes.iter().map(move |note| (position, note)))
}

/// The same of all actions.
fn actions(evidence: Evidence<'_>) -> impl Iterator<Item = (u64, &Act)> {
    let events = evidence.trace.acts().take_while(move |(position, _)| *position <= evidence.position);
    events.filter_map(
        |(position, event)| {
            if let What::Act { act, .. } = &event.what { Some((position, act)) } else { None }
        },
    )
}

#[cfg(test)]
mod tests;
