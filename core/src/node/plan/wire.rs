//! The serialised form of a plan. The pending change's ring and moves are recomputed on deserialisation.

use super::{Change, Derived, Plan, Rank};
use crate::config::Config;
use crate::id::NodeId;
use crate::ring::Ring;
use alloc::collections::BTreeMap;
use alloc::sync::Arc;
use alloc::vec::Vec;
use serde::{Deserialize, Serialize};

#[derive(Serialize, Deserialize)]
pub(super) struct Fields {
    rank: Rank,
    n: u32,
    ring: Arc<Ring>,
    log: Arc<Vec<Change>>,
    pending: Option<Change>,
    members: Vec<NodeId>,
    removed: BTreeMap<NodeId, u32>,
}

impl From<Plan> for Fields {
    fn from(plan: Plan) -> Self {
        let Plan { rank, n, log, pending, members, removed, derived, .. } = plan;
        // The next ring is computed from this one, so this one needs its options.
        let options =
            derived.next.as_deref().map(Ring::options).filter(|next| *next != derived.ring.options());
        let ring = options.map(|options| Arc::new(derived.ring.with_options(options)));
        Self { rank, n, ring: ring.unwrap_or(derived.ring), log, pending, members, removed }
    }
}

impl TryFrom<Fields> for Plan {
    type Error = &'static str;

    fn try_from(fields: Fields) -> Result<Self, Self::Error> {
        let Fields { rank, n, ring, log, pending, members, removed } = fields;
        // The claimant increments this `u32` for each plan. If it overflowed, the new plan would never outrank the old one and
        // the claimant would loop forever, so leave half the range free.
        if rank.version > u32::MAX / 2 {
            return Err("no cluster has as many plans as the version of a plan says");
        }
        if !(1..=Config::MAX_N).contains(&n) {
            return Err("a key has 1 to 16 replicas");
        }
        let epoch = u32::try_from(log.len()).unwrap_or(u32::MAX);
        let derived = Derived { ring, next: None, moves: Arc::default() };
        let mut plan = Self { rank, epoch, n, log, pending: None, members, removed, derived };
        if let Some(change) = pending {
            plan.prepare(change);
        }
        Ok(plan)
    }
}
