//! The acknowledged writes that are lost at a moment. The count and the write that is named are those of the report.

use super::{delivery, filler, writes};
use ringside_core::RequestId;
use ringside_sim::{Op, Recording, Snapshot};

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Loss {
    /// Not empty. The first is the one to name.
    writes: Vec<RequestId>,
}

impl Loss {
    /// `None` if no write is lost. A write that is in flight to a node does not count, although no disk has it.
    pub(crate) fn at(recording: &Recording, snapshot: &Snapshot) -> Option<Self> {
        let mut lost = recording.reported_losses(snapshot);
        lost.retain(|write| !is_in_flight(recording, snapshot, write));
        Self::of(&lost)
    }

    pub(crate) fn of(writes: &[&Op]) -> Option<Self> {
        (!writes.is_empty()).then(|| Self { writes: writes.iter().map(|write| write.request).collect() })
    }

    pub(crate) fn writes(&self) -> &[RequestId] {
        &self.writes
    }

    /// Whether at least as many writes are lost in a later snapshot. This is quick enough for every frame.
    pub(crate) fn lasts(&self, recording: &Recording, later: &Snapshot) -> bool {
        let losses = recording.losses(later);
        losses.lost + losses.discarded >= self.writes.len()
    }

    /// The write to name; `None` if only filler is lost.
    pub(crate) fn named<'a>(&self, recording: &'a Recording) -> Option<&'a Op> {
        recording.trace().op(*self.writes.iter().find(|write| !filler::is_put(recording, **write))?)
    }
}

fn is_in_flight(recording: &Recording, snapshot: &Snapshot, write: &Op) -> bool {
    snapshot.under_way.iter().map(|id| &recording.trace().message(*id).envelope).any(|envelope| {
        snapshot.passes(envelope.from, envelope.to)
            && snapshot.nodes[envelope.to.index()].mind.is_some()
            && delivery::carried(&envelope.message, &write.key).is_some_and(|sent| writes::has(sent, write))
    })
}
