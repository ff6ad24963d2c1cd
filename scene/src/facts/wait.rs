//! What a membership change waits for. The simulator's [`Waits`] decides that, so that a picture agrees with the report.

use crate::View;
use ringside_core::{Kind, NodeId, Span};
use ringside_sim::warnings::waits::{Wait, Waits};
use ringside_sim::{Recording, Snapshot};

/// With a shorter timeout, a repeated request for keys is over before a sentence about it could be read.
const LONG_TIMEOUT: Span = Span::from_millis(2_000);

/// The first change that a silent node blocks in a snapshot.
pub(crate) fn at(recording: &Recording, snapshot: &Snapshot) -> Option<Wait> {
    Waits { setup: recording.setup(), snapshot }.all().into_iter().next()
}

/// The same at the view's moment. An open question hides it, as it hides every verdict.
pub(crate) fn of(view: &View<'_>) -> Option<Wait> {
    at(view.recording, view.snapshot).filter(|_| !view.selection.quiz)
}

/// A new owner and a source that has not sent it its keys, while no transfer is in flight. The owner is waiting for a long timeout.
pub(crate) fn unanswered(view: &View<'_>) -> Option<(NodeId, NodeId)> {
    let mut in_flight = view.in_flight().map(|id| view.trace().message(*id).envelope.message.kind());
    if view.snapshot.config.timeout < LONG_TIMEOUT || in_flight.any(|kind| kind == Kind::Transfer) {
        return None;
    }
    Waits { setup: view.setup(), snapshot: view.snapshot }.transfers().next()
}
