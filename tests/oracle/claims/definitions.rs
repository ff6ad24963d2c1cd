//! Six properties as `docs/reference/properties.md` defines them. Each function says whether its property is violated.

use ringside_core::Note;
use ringside_sim::{Claim, Cursor, NodeState, Op, Snapshot, What};

use super::facts::{Facts, is_delete, succeeded, succeeded_before};
use super::stores;

type Definition = fn(&Facts<'_>) -> bool;

pub(super) const ALL: [(Claim, Definition); 6] = [
    (Claim::FreshReads, |facts| misses_a_write(facts, |_, _| true)),
    (Claim::ReadYourWrites, |facts| misses_a_write(facts, |write, get| write.client == get.client)),
    (Claim::MonotonicReads, goes_back),
    (Claim::NoResurrection, brings_deleted_data_back),
    (Claim::CausalSiblings, stores::keeps_other_siblings),
    (Claim::Convergence, stores::diverges),
];

fn misses_a_write(facts: &Facts<'_>, counts: fn(&Op, &Op) -> bool) -> bool {
    facts.gets().any(|(get, _)| {
        let mut due =
            facts.writes().filter(|write| succeeded_before(write, get.start_at) && counts(write, get));
        due.any(|write| facts.misses(get, write))
    })
}

fn goes_back(facts: &Facts<'_>) -> bool {
    facts.gets().any(|(get, _)| {
        let earlier =
            facts.gets().filter(|(other, ended)| other.client == get.client && *ended < get.start_at);
        earlier.flat_map(|(other, _)| facts.answer(other)).any(|write| facts.misses(get, write))
    })
}

/// A value that a get returned, or that spread to the store of a node.
struct Appearance<'a> {
    put: &'a Op,
    began: u64,
    ended: u64,
}

fn brings_deleted_data_back(facts: &Facts<'_>) -> bool {
    let deletes: Vec<&Op> =
        facts.writes().filter(|write| is_delete(write) && succeeded(write).is_some()).collect();
    !deletes.is_empty()
        && appearances(facts).into_iter().any(|Appearance { put, began, ended }| {
            deletes
                .iter()
                .filter(|delete| succeeded_before(delete, began) && facts.supersedes(delete, put))
                .any(|delete| {
                    let is_its_tombstone = |other: &Op| other == *delete || replaces(facts, other, delete);
                    facts.collected_before(ended).into_iter().any(is_its_tombstone)
                        || outlives(facts, put, delete)
                })
        })
}

fn replaces(facts: &Facts<'_>, later: &Op, earlier: &Op) -> bool {
    facts.supersedes(later, earlier) || facts.outranks(later, earlier) && is_delete(later)
}

fn appearances<'a>(facts: &Facts<'a>) -> Vec<Appearance<'a>> {
    let mut all = Vec::new();
    for (get, ended) in facts.gets() {
        all.extend(facts.returned(get).into_iter().map(|put| Appearance { put, began: get.start_at, ended }));
    }
    let is_routine = |note: &Note| matches!(note, Note::Suspects { .. } | Note::Trusts { .. });
    let mut cursor = Cursor::default();
    for (at, event) in (1..).zip(facts.run.trace().events()) {
        // A node that restarts from its own disk gains nothing.
        if matches!(event.what, What::Act { request: None, .. }) || event.notes.iter().all(is_routine) {
            continue;
        }
        let [before, after] = [at - 1, at].map(|position| facts.run.snapshot_from(&mut cursor, position));
        for node in facts.run.setup().nodes() {
            let gained = facts
                .stored(&after, node)
                .into_iter()
                .filter(|put| !facts.stored(&before, node).contains(put));
            all.extend(gained.map(|put| Appearance { put, began: at, ended: at }));
        }
    }
    all.retain(|appearance| !is_delete(appearance.put));
    all
}

/// Whether, before a later write or at the end, some disk has the value and none has the delete, which was not collected either.
fn outlives(facts: &Facts<'_>, put: &Op, delete: &Op) -> bool {
    let before_writes = facts.writes().filter_map(|write| write.dot?.1.checked_sub(1));
    before_writes.chain([facts.run.len()]).filter(|at| succeeded_before(delete, at + 1)).any(|at| {
        let then = facts.run.snapshot(at);
        let kept = on_any_disk(facts, &then);
        let acknowledged = facts.writes().filter(|write| succeeded_before(write, at + 1));
        let mut standing = kept.iter().copied().chain(facts.collected_before(at + 1));
        kept.contains(&put)
            && !standing.any(|other| other == delete || facts.supersedes(other, delete))
            && !acknowledged.into_iter().any(|other| facts.supersedes(other, delete))
    })
}

fn on_any_disk<'a>(facts: &Facts<'a>, then: &Snapshot) -> Vec<&'a Op> {
    let counting = then
        .nodes
        .iter()
        .filter(|node| then.plan.has(node.id) || node.runs() && node.state != NodeState::Left);
    counting.flat_map(|node| facts.on_disk(then, node.id)).collect()
}
