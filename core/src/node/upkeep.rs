//! Updates the state derived from a node's store: Merkle trees, tombstone timers and pending handovers.

use super::anti_entropy::{AntiEntropy, LocalReplica, Ownership};
use super::disk::Disk;
use super::membership::Want;
use super::outbox::Outbox;
use super::tombstones::{Collection, CollectionState};
use super::{Node, Turn};
use crate::id::{Key, NodeId};
use crate::mutant::Mutant;
use crate::random::Random;
use crate::time::Now;
use alloc::vec::Vec;

impl Node {
    /// Notifies each dependent mechanism of the keys that changed in the store.
    pub(super) fn propagate_store_changes(&mut self, now: Now, out: &mut Outbox) {
        let changed = self.disk.keys.take_changed();
        let Self { actor, config, membership, disk, anti_entropy, collection, .. } = self;
        let ownership = Ownership { me: actor.node, ring: membership.ring(), n: config.n };
        let fallen_behind = config.health.is(Mutant::TreesFallBehind);
        anti_entropy.follow(ownership, &disk.keys, if fallen_behind { &[] } else { &changed }, config.health);
        collection.follow(now.mono, config, ownership, &disk.keys, &changed);
        self.record_handovers(now, &changed, out);
    }

    pub(super) fn collect(
        &mut self,
        now: Now,
        out: &mut Outbox,
        step: impl FnOnce(&mut Collection, &mut Turn<'_>, &mut CollectionState<'_>),
    ) {
        let Self { actor, config, disk, membership, detector, coordinator, collection, .. } = self;
        let mut turn = Turn { me: actor.node, now, config, ring: membership.ring(), detector, out };
        let place = Ownership { me: actor.node, ring: membership.ring(), n: config.n };
        let Disk { keys, hints, owed, members: known, .. } = disk;
        let heeds_hints = !config.health.is(Mutant::CollectsDespiteHints);
        let plan = membership.plan();
        let joins = |(node, want)| matches!(want, Want::Join | Want::Replace { .. }).then_some(node);
        let joining: Vec<NodeId> =
            if membership.wished() { known.wishes().filter_map(joins).collect() } else { Vec::new() };
        let (written, pending) = coordinator.written();
        let busy = |key: &Key| {
            let hinted = heeds_hints && hints.of_key(key).next().is_some();
            // Without gossip handovers are not sent, so they must not block a collection.
            let moves = !plan.moving(key).is_empty() || (config.gossip.is_some() && owed.has(key));
            hinted || moves || pending.values().any(|pending| pending.key() == key)
        };
        let mut state =
            CollectionState { place, store: keys, written, actor: *actor, joining: &joining, busy: &busy };
        step(collection, &mut turn, &mut state);
    }

    pub(super) fn anti_entropy(
        &mut self,
        now: Now,
        out: &mut Outbox,
        step: impl FnOnce(&mut AntiEntropy, &mut Turn<'_>, &mut LocalReplica<'_>, &mut Random),
    ) {
        // An exchange reads the Merkle trees, so they must first catch up with the store.
        self.propagate_store_changes(now, out);
        let Self { actor, minted, config, random, disk, membership, detector, anti_entropy, .. } = self;
        let mut turn = Turn { me: actor.node, now, config, ring: membership.ring(), detector, out };
        let place = Ownership { me: actor.node, ring: membership.ring(), n: config.n };
        let mut local = LocalReplica { place, store: &mut disk.keys, me: (*actor, *minted) };
        step(anti_entropy, &mut turn, &mut local, random);
    }
}
