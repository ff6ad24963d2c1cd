//! Records acknowledged writes that no disk held when their key was written again.
//!
//! A later write supersedes a lost one, so the final state does not show such a loss. The world therefore looks at the disks just
//! before each write. Usually the coordinator's own disk has the earlier write, so no other disk is searched.

use super::{Detail, World};
use crate::history::causality::WriteId;
use crate::history::snapshot::{LostWrite, NodeState, is_evicted, is_former_member};
use crate::model::act::Operation;
use crate::model::references::OpOutcome;
use crate::support::growing::{Growing, Table};
use ringside_core::version::Rules;
use ringside_core::{Disk, Input, Key, Message, Node, NodeId, Plan, RequestId, Siblings, Versions};
use std::sync::Arc;

/// A write that is pending or acknowledged, and that no acknowledged write supersedes.
#[derive(Clone, Copy, Debug)]
struct Latest {
    request: RequestId,
    write: WriteId,
    /// The id of the first request to begin after the write was acknowledged; `None` while the write is pending.
    before: Option<RequestId>,
}

#[derive(Clone, Debug, Default)]
pub(super) struct LostWrites {
    latest: Table<Key, Vec<Latest>>,
    pub(super) found: Growing<LostWrite>,
}

/// The keys that this input may make a node write.
pub(super) fn keys_to_write<'a>(node: &'a Node, input: &'a Input) -> impl Iterator<Item = &'a Key> {
    let request = match input {
        Input::Asked(request) => Some(request),
        Input::Delivered(envelope) if let Message::Forward { request } = &envelope.message => Some(request),
        Input::Delivered(_) | Input::Woke | Input::Configured(_) | Input::Repair | Input::Admin(_) => None,
    };
    let unforwarded = matches!(input, Input::Woke).then(|| node.unforwarded()).into_iter().flatten();
    request
        .into_iter()
        .chain(unforwarded)
        .filter(|request| request.ask.is_write())
        .map(|request| &request.key)
}

/// The versions of a key on a disk: its hints and, if `data`, its store.
pub(super) fn copies<'d>(disk: &'d Disk, key: &'d Key, data: bool) -> impl Iterator<Item = &'d Siblings> {
    let hints = disk.hints.of_key(key).map(|(_, hint)| &hint.versions);
    disk.keys.get(key).filter(|_| data).into_iter().chain(hints)
}

impl World {
    /// A node has made a write. `held` is what its disk had of the key before.
    pub(super) fn written(&mut self, request: RequestId, key: &Key, write: WriteId, held: &[Siblings]) {
        self.update_latest(key, |world, latest| world.note_write(latest, (request, key, write), held));
    }

    /// Changes the latest writes of a key, with one lookup in the table.
    fn update_latest(&mut self, key: &Key, update: impl FnOnce(&mut Self, &mut Vec<Latest>)) {
        let row = self.lost_writes.latest.row(key, Vec::new);
        let mut latest = std::mem::take(self.lost_writes.latest.at(row));
        update(self, &mut latest);
        *self.lost_writes.latest.at(row) = latest;
    }

    fn note_write(
        &mut self,
        latest: &mut Vec<Latest>,
        (request, key, write): (RequestId, &Key, WriteId),
        held: &[Siblings],
    ) {
        let mut here: Vec<RequestId> =
            held.iter().flat_map(Siblings::versions).map(|it| it.request).collect();
        here.sort_unstable();
        let mut lost = Vec::new();
        latest.retain(|earlier| {
            if earlier.before.is_none() || here.binary_search(&earlier.request).is_ok() {
                return true;
            }
            let all = || held.iter().chain(self.copies_elsewhere(key, write.actor.node));
            let keeps = |later| later == earlier.request || self.supersedes(later, earlier);
            if all().flat_map(Siblings::versions).any(|version| keeps(version.request)) {
                return true;
            }
            let mut remains = Siblings::new();
            all().for_each(|versions| Rules::of(&self.config).merge(&mut remains, versions));
            let has_it = |id: &NodeId| {
                // A node that has left keeps data that it has handed over, and that no longer counts. One that went down before it
                // heard of its departure has yet to find out what it must hand over.
                let disk = self.hosts[id.index()].disk();
                let is_unaware = disk.members.plan().is_none_or(|plan| plan.has(*id));
                let held =
                    copies(disk, key, is_unaware || is_evicted(self.plan(), *id) || disk.owed.has(key));
                held.flat_map(Siblings::versions).any(|version| keeps(version.request))
            };
            let abandoned =
                self.scenario.setup.nodes().filter(has_it).filter(|id| self.is_abandoned(*id)).collect();
            let is_outside = |id: &NodeId| {
                self.is_abandoned(*id) || self.hosts[id.index()].state(*id, self.plan()) == NodeState::Left
            };
            let outsiders = self.scenario.setup.nodes().filter(is_outside).collect();
            lost.push(LostWrite {
                request: earlier.request,
                position: self.position,
                remains,
                abandoned,
                outsiders,
            });
            false
        });
        lost.into_iter().for_each(|lost| self.lost_writes.found.push(lost));
        if self.clients.waits_for(request) && latest.iter().all(|known| known.request != request) {
            latest.push(Latest { request, write, before: None });
        }
    }

    /// Updates the tracked writes when a request ends. An acknowledged write replaces those that it supersedes; an unacknowledged
    /// one is no longer tracked.
    pub(super) fn request_ended(&mut self, request: RequestId, operation: &Operation, outcome: OpOutcome) {
        if !operation.kind.is_write() || self.detail == Detail::Nothing {
            return;
        }
        let acknowledged = outcome == OpOutcome::Ok;
        self.update_latest(&operation.key, |world, latest| {
            latest.retain_mut(|write| {
                if write.request == request {
                    write.before = Some(RequestId(world.requests));
                    return acknowledged;
                }
                !(acknowledged && world.supersedes(request, write))
            });
        });
    }

    /// A node has collected these tombstones, so they and what they superseded are gone on purpose.
    pub(super) fn collected(&mut self, key: &Key, tombstones: &Siblings) {
        self.update_latest(key, |world, latest| {
            for delete in tombstones.versions().iter().map(|version| version.request) {
                latest.retain(|write| write.request != delete && !world.supersedes(delete, write));
            }
        });
    }

    fn supersedes(&self, later: RequestId, earlier: &Latest) -> bool {
        let by_time = self.config.versions == Versions::LastWriteWins;
        self.causality.saw(later, earlier.write)
            || by_time && earlier.before.is_some_and(|first| first <= later)
    }

    fn is_abandoned(&self, id: NodeId) -> bool {
        let host = &self.hosts[id.index()];
        host.is_retired || host.node.is_none() && is_former_member(self.plan(), id)
    }

    /// Keeps the disks of former members given up if a fault has destroyed the last copy of `before`, which was the newest plan.
    pub(super) fn retire_forgotten(&mut self, before: &Plan) {
        if self.plan().rank() >= before.rank() {
            return;
        }
        for (id, host) in self.scenario.setup.nodes().zip(&mut self.hosts) {
            if host.node.is_none() && is_former_member(before, id) {
                Arc::make_mut(host).is_retired = true;
            }
        }
    }

    /// The versions of a key on all other disks that the cluster has not given up, as `no-lost-writes` counts them.
    fn copies_elsewhere<'w>(&'w self, key: &'w Key, here: NodeId) -> impl Iterator<Item = &'w Siblings> {
        let plan = self.plan();
        let hosts = self.scenario.setup.nodes().zip(&self.hosts).filter(move |(id, host)| {
            let has_any = copies(host.disk(), key, true).next().is_some();
            *id != here && has_any && !self.is_abandoned(*id)
        });
        hosts.flat_map(move |(id, host)| {
            copies(host.disk(), key, host.state(id, plan) != NodeState::Left || host.disk().owed.has(key))
        })
    }
}
