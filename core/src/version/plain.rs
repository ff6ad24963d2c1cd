//! `versions = "plain"`: one version vector, keyed by server, for all siblings of a key, as in Dynamo §4.4.
//!
//! The vector records which writes a set has seen, but not which write created each sibling. So a put that has seen all
//! siblings replaces them, and any other put replaces none, not even those it has seen. Likewise, a merge keeps the set that
//! dominates, or else all versions of both. Obsolete siblings therefore accumulate. With complete vectors no unseen version is
//! lost; with `clock_limit` a set can appear to cover writes that it never saw.

use super::siblings::Write;
use super::{Content, Siblings, VersionVector, truncated};
use alloc::sync::Arc;

pub(super) fn put(held: &mut Siblings, write: Write, seen: &VersionVector, content: Content) {
    let known = held.make_mut();
    if seen.descends(&known.clock) {
        known.versions.clear();
    }
    known.clock.join(seen);
    known.clock.add(write.dot);
    known.add(write, seen, content);
}

pub(super) fn merge(held: &mut Siblings, other: &Siblings, limit: u32) {
    match (held.clock().descends(other.clock()), other.clock().descends(held.clock())) {
        (true, false) => {}
        (false, true) => held.clone_from(other),
        // Sets with equal clocks can still hold different versions. Keep all of them, as for concurrent clocks.
        (true, true) | (false, false) => {
            for theirs in other.versions() {
                if !held.has(theirs.dot) {
                    held.make_mut().insert(Arc::clone(theirs));
                }
            }
            held.make_mut().clock.join(other.clock());
        }
    }
    truncated::truncate(held, limit);
}
