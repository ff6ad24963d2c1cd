//! `counters = "per-key"`: an actor derives its next counter from the state that it still has for the key. Unsafe.
//!
//! Collecting a tombstone discards that state, so the counter restarts. A replica that still has the old tombstone then
//! mistakes new writes for ones that it has already seen, and drops them.

use super::{Dot, Siblings, VersionVector};
use crate::id::Actor;

/// The next dot of `actor`: one more than its highest counter in `held` and in the writer's context.
pub(super) fn mint(actor: Actor, held: &Siblings, seen: &VersionVector) -> Dot {
    let own = held.versions().iter().map(|version| version.dot).filter(|dot| dot.actor == actor);
    let known = held.clock().get(actor).max(seen.get(actor));
    Dot { actor, counter: own.map(|dot| dot.counter).fold(known, u64::max) + 1 }
}
