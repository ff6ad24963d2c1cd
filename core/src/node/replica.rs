//! How a replica handles writes and repairs: it merges and never overwrites (Dynamo §4.4). A fallback merges into its hints.

use super::Turn;
use super::disk::Disk;
use super::note::Note;
use crate::id::{Actor, Key, NodeId, RequestId};
use crate::mutant::Mutant;
use crate::version::Siblings;

/// Merges versions into the store, or stores them as a hint for `hint_for`. Returns false if they are invalid.
pub(super) fn on_versions(
    turn: &mut Turn<'_>,
    disk: &mut Disk,
    me: (Actor, u64),
    (request, key, versions): (RequestId, &Key, &Siblings),
    hint_for: Option<NodeId>,
) -> bool {
    if versions.claims_future_writes(me) {
        return false;
    }
    let rules = turn.rules();
    if rules.broken(Mutant::AcknowledgesWithoutStoring) {
        return true;
    }
    if let Some(owner) = hint_for.filter(|owner| *owner != turn.me) {
        disk.hints.keep(turn, Some(request), owner, key, versions);
        return true;
    }
    if rules.broken(Mutant::Overwrites) {
        disk.keys.replace(key.clone(), versions.clone());
    }
    let changed = disk.keys.merge(rules, key, versions);
    turn.out.note(Note::Stored { request, key: key.clone(), changed });
    true
}
