//! The warning about messages that are held and never released.

use crate::history::snapshot::Snapshot;
use crate::history::trace::MessageRecord;
use crate::recording::Recording;
use crate::support::lists::list;

/// The maximum number of held messages that the warning names; the rest are only counted.
const NAMED: usize = 3;

/// Warns of messages that are still held at the end of the run. A scenario with `until` gets no warning: it chooses its own end,
/// and may mean to stop before a release.
pub(super) fn warnings(recording: &Recording, snapshot: &Snapshot) -> Vec<String> {
    if snapshot.position < recording.len()
        || recording.scenario().until.is_some()
        || !recording.story_is_over()
    {
        return Vec::new();
    }
    let messages = snapshot.under_way.iter().map(|id| recording.trace().message(*id));
    let mut held = messages.filter(|message| message.travel.is_none());
    let name = |MessageRecord { envelope, sent, .. }: &MessageRecord| {
        let [from, to] = [envelope.from, envelope.to].map(|node| recording.setup().name(node));
        format!("the {} message from {from} to {to} (sent at {sent})", envelope.message.kind().name())
    };
    let mut named: Vec<String> = held.by_ref().take(NAMED).map(name).collect();
    named.extend(Some(held.count()).filter(|more| *more > 0).map(|more| format!("{more} more")));
    if named.is_empty() {
        return Vec::new();
    }
    vec![format!("Held and never released: {}.", list(&named))]
}
