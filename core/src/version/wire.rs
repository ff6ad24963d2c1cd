//! Validates versions on deserialisation, because the protocol relies on their order and their dots.

use super::siblings::VersionSet;
use super::{Content, Dot, Siblings, Version, VersionVector, Write};
use crate::id::{Actor, RequestId};
use crate::time::Time;
use alloc::sync::Arc;
use alloc::vec::Vec;
use serde::{Deserialize, Deserializer, Serialize, de};
use smallvec::SmallVec;

/// The serialised fields of a [`Version`], in the same order. The cached hash is recomputed.
#[derive(Deserialize)]
pub(super) struct Fields {
    dot: Dot,
    request: RequestId,
    wall: Time,
    seen: VersionVector,
    content: Content,
}

impl TryFrom<Fields> for Version {
    type Error = &'static str;

    fn try_from(Fields { dot, request, wall, seen, content }: Fields) -> Result<Self, Self::Error> {
        // With per-key counters, a node increments the counters that it receives. Leave room so that this cannot overflow.
        if dot.counter > u64::MAX / 2 {
            return Err("no node writes as often as the counter of a version says");
        }
        Ok(Self::new(Write { dot, request, wall }, seen, content))
    }
}

/// The serialised fields of [`Siblings`]. Sharing between clones is not preserved.
#[derive(Serialize, Deserialize)]
pub(super) struct Parts {
    clock: VersionVector,
    versions: Vec<Arc<Version>>,
}

impl From<Siblings> for Parts {
    fn from(siblings: Siblings) -> Self {
        Self { clock: siblings.clock().clone(), versions: siblings.versions().to_vec() }
    }
}

impl From<Parts> for Siblings {
    fn from(Parts { clock, versions }: Parts) -> Self {
        VersionSet { clock, versions: versions.into() }.into()
    }
}

/// Reads the entries of a version vector. They are searched by actor, so they must be sorted.
pub(super) fn entries<'de, D: Deserializer<'de>>(
    deserializer: D,
) -> Result<SmallVec<(Actor, u64), 5>, D::Error> {
    let entries = SmallVec::<(Actor, u64), 5>::deserialize(deserializer)?;
    if entries.is_sorted_by(|(before, _), (after, _)| before < after) {
        Ok(entries)
    } else {
        Err(de::Error::custom("a version vector names its actors in order, each of them once"))
    }
}
