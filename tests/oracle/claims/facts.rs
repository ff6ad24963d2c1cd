//! What happened in a finished run, from its public requests, notes and snapshots. Only the key of the last request counts.

use ringside_core::{Key, NodeId, Note, Siblings, Versions};
use ringside_sim::check::{Judgement, Staleness};
use ringside_sim::trace::OpKind;
use ringside_sim::{Act, Claim, Op, OpOutcome, Recording, Snapshot};

pub(super) struct Facts<'a> {
    pub(super) run: &'a Recording,
    pub(super) key: Key,
    judgements: Vec<Judgement>,
}

/// The position at which a request succeeded.
pub(super) fn succeeded(op: &Op) -> Option<u64> {
    op.end.as_ref().filter(|end| end.outcome == OpOutcome::Ok).map(|end| end.position)
}

pub(super) fn succeeded_before(op: &Op, position: u64) -> bool {
    succeeded(op).is_some_and(|ended| ended < position)
}

pub(super) fn is_delete(op: &Op) -> bool {
    op.kind == OpKind::Delete
}

impl<'a> Facts<'a> {
    pub(super) fn of(run: &'a Recording) -> Self {
        Self {
            run,
            key: run.trace().ops().last().expect("a story has requests").key.clone(),
            judgements: run.judge(run.len()),
        }
    }

    pub(super) fn judgement(&self, claim: Claim) -> &Judgement {
        self.judgements.iter().find(|judged| judged.claim == claim).expect("every property is judged")
    }

    /// The puts and deletes that have made a version.
    pub(super) fn writes(&self) -> impl Iterator<Item = &'a Op> {
        self.run.trace().ops().iter().filter(|op| op.key == self.key && op.write.is_some())
    }

    /// The successful gets, each with the position of its end.
    pub(super) fn gets(&self) -> impl Iterator<Item = (&'a Op, u64)> + use<'a> {
        let gets = self.run.trace().ops().iter().filter(|op| op.kind == OpKind::Get);
        gets.filter_map(|get| Some((get, succeeded(get)?)))
    }

    /// The explanation of each pair of a write and a later get, where there is one.
    pub(super) fn diagnoses(&self) -> impl Iterator<Item = (&'a Op, &'a Op, Staleness)> {
        let pairs = self.gets().flat_map(|(get, _)| self.writes().map(move |write| (write, get)));
        let missed =
            pairs.filter(|(write, get)| succeeded_before(write, get.start_at) && self.misses(get, write));
        missed.filter_map(|(write, get)| Some((write, get, self.run.staleness(write, get)?)))
    }

    pub(super) fn notes(&self) -> impl Iterator<Item = (u64, &'a Note)> + use<'a> {
        (1..)
            .zip(self.run.trace().events())
            .flat_map(|(at, event)| event.notes.iter().map(move |note| (at, note)))
    }

    pub(super) fn acts(&self) -> impl Iterator<Item = (u64, &'a Act)> + use<'a> {
        let events = self.run.trace().acts();
        events.filter_map(|(at, event)| event.act().map(|act| (at, act)))
    }

    /// The writes whose versions these are.
    pub(super) fn writers(&self, versions: Option<&Siblings>) -> Vec<&'a Op> {
        let versions = versions.into_iter().flat_map(Siblings::versions);
        versions.map(|version| self.run.trace().op(version.request).expect("a request made it")).collect()
    }

    pub(super) fn returned(&self, get: &Op) -> Vec<&'a Op> {
        self.writers(get.end.as_ref().and_then(|end| end.returned.as_ref()))
    }

    pub(super) fn stored(&self, then: &Snapshot, node: NodeId) -> Vec<&'a Op> {
        self.writers(then.nodes[node.index()].store.get(&self.key))
    }

    /// What a node has on its disk, as data or in hints.
    pub(super) fn on_disk(&self, then: &Snapshot, node: NodeId) -> Vec<&'a Op> {
        let hints = then.nodes[node.index()].hints.of_key(&self.key);
        hints
            .flat_map(|(_, hint)| self.writers(Some(&hint.versions)))
            .chain(self.stored(then, node))
            .collect()
    }

    /// The deletes whose tombstones some node has collected before a position.
    pub(super) fn collected_before(&self, position: u64) -> Vec<&'a Op> {
        let notes = self.notes().take_while(|(at, _)| *at < position);
        let collected =
            |note: &'a Note| if let Note::Collected { versions, .. } = note { Some(versions) } else { None };
        notes.flat_map(|(_, note)| self.writers(collected(note))).collect()
    }

    fn is_last_write_wins(&self) -> bool {
        self.run.setup().config.versions == Versions::LastWriteWins
    }

    pub(super) fn supersedes(&self, later: &Op, earlier: &Op) -> bool {
        earlier.write.is_some_and(|write| later.saw.contains(write))
            || self.is_last_write_wins() && succeeded_before(earlier, later.start_at)
    }

    /// Whether last-write-wins prefers one write to the other: by the clock of the node that made it, and then by its dot.
    pub(super) fn outranks(&self, one: &Op, other: &Op) -> bool {
        let rank = |write: &Op| {
            let (dot, made) = write.dot.expect("it is a write");
            let skew = |(at, act): (u64, &Act)| match act {
                Act::Skew { node, by } if *node == dot.actor.node && at < made => *by,
                _ => 0,
            };
            (
                self.run.trace().time_of(made).as_micros().cast_signed() + self.acts().map(skew).sum::<i64>(),
                dot,
            )
        };
        self.is_last_write_wins() && rank(one) > rank(other)
    }

    /// What a get counts as having returned: its versions, and each collected delete whose values it lacks.
    pub(super) fn answer(&self, get: &Op) -> Vec<&'a Op> {
        let returned = self.returned(get);
        let mut implied = self.collected_before(succeeded(get).expect("it has an answer"));
        implied.retain(|delete| !returned.iter().any(|found| self.supersedes(delete, found)));
        [returned, implied].concat()
    }

    /// Whether a get returned neither a write, nor one that supersedes it, nor a concurrent one with a later timestamp.
    pub(super) fn misses(&self, get: &Op, write: &Op) -> bool {
        !self.answer(get).into_iter().any(|found| {
            found == write
                || self.supersedes(found, write)
                || self.outranks(found, write) && !self.supersedes(write, found)
        })
    }
}
