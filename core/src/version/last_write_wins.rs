//! `versions = "last-write-wins"`: keeps one version per key, the one with the latest timestamp from its coordinator's wall
//! clock. Ties are broken by actor.
//!
//! The order is total, so replicas always converge. But concurrent writes or clock skew silently lose data: a write through a
//! node with a slow clock is acknowledged and then discarded. A set's clock covers only the winning version and what its writer
//! had seen, so a client that reads it has not seen the losing versions.

use super::siblings::Write;
use super::{Content, Dot, Siblings, VersionVector, truncated};

pub(super) fn put(held: &mut Siblings, write: Write, seen: &VersionVector, content: Content) {
    let mut alone = Siblings::new();
    let known = alone.make_mut();
    known.clock.join(seen);
    known.clock.add(write.dot);
    known.add(write, seen, content);
    if rank(&alone) > rank(held) {
        *held = alone;
    }
}

pub(super) fn merge(held: &mut Siblings, other: &Siblings, limit: u32) {
    if rank(other) > rank(held) {
        held.clone_from(other);
    } else if rank(other) == rank(held) {
        held.make_mut().clock.join(other.clock());
    }
    truncated::truncate(held, limit);
}

/// The version that ranks highest wins: by time, then by actor, then by counter, for writes of one actor in one
/// microsecond. Where dots repeat, the content decides.
fn rank(set: &Siblings) -> Option<(i64, Dot, &Content)> {
    set.versions()
        .iter()
        .map(|version| (version.wall.as_signed_micros(), version.dot, &version.content))
        .max()
}
