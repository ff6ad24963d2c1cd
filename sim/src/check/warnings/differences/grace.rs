//! Warns of a difference from Cassandra: our nodes count a tombstone's grace period from when they received the tombstone or last
//! started, whereas Cassandra counts from the delete.

use crate::check::noted::noted;
use crate::history::snapshot::Snapshot;
use crate::history::trace::{Op, OpKind};
use crate::model::references::OpOutcome;
use crate::model::vocabulary::lasting;
use crate::recording::Recording;
use ringside_core::{NodeId, Note, Siblings, Span, Tombstones};

/// The maximum number of restarts to examine, since each needs a snapshot.
const EXAMINED: usize = 16;

/// The first restart that made a node keep a tombstone beyond the end of its grace period.
pub(super) fn warning(recording: &Recording, snapshot: &Snapshot) -> Option<String> {
    let (setup, trace) = (recording.setup(), recording.trace());
    let is_delete = |op: &&Op| {
        op.kind == OpKind::Delete
            && op.end_by(snapshot.position).is_some_and(|end| end.outcome == OpOutcome::Ok)
    };
    let first_delete = trace.requests().iter().find(is_delete)?;
    let acts =
        trace.acts().filter(|(position, _)| (first_delete.start_at..=snapshot.position).contains(position));
    let restarts = acts.filter_map(|(position, event)| {
        let act = event.act()?;
        Some((position, act.starts()?))
    });
    restarts.take(EXAMINED).find_map(|(position, node)| {
        let then = recording.snapshot(position);
        let Tombstones::Grace(grace) = then.config.tombstones else { return None };
        let versions = then.nodes.get(node.index())?.store.iter().flat_map(|(_, kept)| kept.versions());
        let mut deletes = versions.filter_map(|version| trace.op(version.request)).filter(is_delete);
        let delete = deletes.find(|delete| is_kept_beyond(recording, snapshot, (node, position), delete, grace))?;
        Some(format!(
            "The restart of {} at {} began the grace period of {}'s tombstone again, so it was kept for more than {}. Cassandra \
             counts from the delete, whatever restarts happen, so there the deleted data can return sooner.",
            setup.name(node),
            then.at,
            delete.id,
            lasting(grace)
        ))
    })
}

/// Whether a node that restarted at a position still had the tombstone after the grace period that began with the delete.
fn is_kept_beyond(
    recording: &Recording,
    end: &Snapshot,
    (node, restart): (NodeId, u64),
    delete: &Op,
    grace: Span,
) -> bool {
    let has_it =
        |versions: &Siblings| versions.versions().iter().any(|version| version.request == delete.request);
    let collection = noted(recording.trace(), restart, end.position).find(|(_, at, note)| {
        *at == node && matches!(note, Note::Collected { versions, .. } if has_it(versions))
    });
    let kept_until = match collection {
        Some((position, ..)) => recording.trace().time_of(position),
        None if end.nodes[node.index()].store.get(&delete.key).is_some_and(has_it) => end.at,
        None => return false,
    };
    kept_until > delete.start + grace
}
