//! The damage that read repair, hinted handoff, anti-entropy or a transfer has done. Replicas merge whatever they receive, so
//! these mechanisms can overwrite an acknowledged write with a concurrent one, and bring back data whose tombstone is gone.

use super::delivery::{carried, delivered, repairs};
use super::exchange::Exchange;
use super::writes::{Defeat, made};
use super::{SEARCHED, before, succeeded};
use crate::View;
use ringside_core::{Config, Counters, Key, Kind, Message, NodeId, Note, RequestId, Siblings, Versions};
use ringside_sim::trace::OpKind;
use ringside_sim::{Cursor, MessageRecord, Op, Snapshot, Trace, What};

/// The most merges that are examined for one repair, handoff or transfer. Examining a merge takes two snapshots.
const EXAMINED: usize = 16;
/// How many of the latest events are searched for transfers, where searching the whole run would take too long for one frame.
const TRANSFER_EVENTS: u64 = 16 * SEARCHED as u64;

/// The damage that one repair, handoff or transfer did to one write.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Harm {
    pub(crate) mechanism: Mechanism,
    /// The write that was discarded, or that came back.
    pub(crate) write: RequestId,
    pub(crate) effect: Effect,
    /// The nodes at which the write was discarded or came back.
    pub(crate) nodes: Vec<NodeId>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Mechanism {
    ReadRepair,
    Handoff,
    AntiEntropy,
    Transfer,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Effect {
    /// An acknowledged write was replaced by one that does not supersede it.
    Discarded {
        winner: RequestId,
        defeat: Defeat,
        /// Whether the discarded write violates `no-lost-writes` at the view's position.
        is_lost: bool,
    },
    /// A deleted value came back: a node gained a put that an acknowledged delete supersedes, after the delete's tombstone was
    /// collected or lost.
    Resurrected,
}

/// An event in which a node merges versions of a key into its store.
pub(super) struct Merge<'a> {
    pub(super) mechanism: Mechanism,
    pub(super) position: u64,
    pub(super) node: NodeId,
    key: &'a Key,
    /// The writes whose versions the node receives.
    pub(super) offered: Vec<&'a Op>,
}

impl Harm {
    /// The damage that a get's read repair has done so far.
    pub(crate) fn of_read_repair(view: &View<'_>, get: &Op) -> Option<Self> {
        let mut positions: Vec<u64> = repairs(view.trace(), get).into_iter().map(|(_, at)| at).collect();
        ringside_core::order::by_number(&mut positions, |position| *position);
        Self::in_events(view, &positions)
    }

    /// The damage that one message has done; `None` before it arrives.
    pub(crate) fn of_message(view: &View<'_>, message: &MessageRecord) -> Option<Self> {
        Self::in_events(view, &[message.fate?.position])
    }

    /// The damage that an anti-entropy exchange has done so far.
    pub(crate) fn of_exchange(view: &View<'_>, exchange: &Exchange) -> Option<Self> {
        let fates = exchange.messages.iter().filter_map(|id| view.trace().message(*id).fate);
        Self::in_events(view, &fates.map(|fate| fate.position).collect::<Vec<_>>())
    }

    /// The damage that recent transfers to new owners have done since the position `begun`.
    pub(crate) fn of_transfers(view: &View<'_>, begun: u64) -> Option<Self> {
        let is_transfer = |position: &u64| {
            delivered(view.trace(), *position)
                .is_some_and(|sent| sent.envelope.message.kind() == Kind::Transfer)
        };
        let first = begun.max(view.position.saturating_sub(TRANSFER_EVENTS));
        Self::in_events(view, &(first..=view.position).filter(is_transfer).collect::<Vec<_>>())
    }

    /// The damage to the first write that the events at these positions discard or resurrect. Events after the view's position
    /// are ignored.
    pub(crate) fn in_events(view: &View<'_>, positions: &[u64]) -> Option<Self> {
        if positions.is_empty() {
            return None;
        }
        let keys = recently_written(view);
        let past = positions.iter().filter(|position| **position <= view.position);
        let merges = past.flat_map(|position| Merge::at(view.trace(), *position, &keys));
        let mut cursor = Cursor::default();
        let mut first: Option<Self> = None;
        for merge in merges.filter(|merge| merge.may_harm(view)).take(EXAMINED) {
            let earlier = view.recording.snapshot_from(&mut cursor, merge.position - 1);
            let later = view.recording.snapshot_from(&mut cursor, merge.position);
            let Some(harm) = merge.harm(view, &earlier, &later) else { continue };
            let first = first.get_or_insert_with(|| harm.clone());
            if first.write == harm.write && !first.nodes.contains(&merge.node) {
                first.nodes.push(merge.node);
            }
        }
        first
    }
}

impl<'a> Merge<'a> {
    /// The merges of these keys in the event that leads to a position.
    pub(super) fn at(trace: &'a Trace, position: u64, keys: &[&'a Key]) -> Vec<Self> {
        if let Some(own) = Self::own_repair(trace, position) {
            return vec![own];
        }
        let Some(sent) = delivered(trace, position) else { return Vec::new() };
        let node = sent.envelope.to;
        let message = &sent.envelope.message;
        let mechanism = match message.kind() {
            Kind::Repair => Mechanism::ReadRepair,
            Kind::Hint => Mechanism::Handoff,
            Kind::Merkle => Mechanism::AntiEntropy,
            Kind::Transfer => Mechanism::Transfer,
            Kind::Write
            | Kind::WriteAck
            | Kind::Read
            | Kind::ReadReply
            | Kind::Forward
            | Kind::RepairAck
            | Kind::Gossip
            | Kind::HintAck
            | Kind::TransferAck
            | Kind::Collect
            | Kind::CollectAck => return Vec::new(),
        };
        let merge = |key: &&'a Key| {
            let offered = made(trace, carried(message, key)?).collect();
            Some(Self { mechanism, position, node, key, offered })
        };
        keys.iter().filter_map(merge).collect()
    }

    /// The merge in which a get's coordinator repairs its own copy from the replies, if that happens at this position. It takes
    /// no message.
    fn own_repair(trace: &'a Trace, position: u64) -> Option<Self> {
        let (get, node) = trace.event(position)?.notes.iter().find_map(|note| {
            let Note::Repairs { request, to, .. } = note else { return None };
            let get = trace.op(*request)?;
            let (coordinator, _) = get.coordinator?;
            (*to == coordinator).then_some((get, coordinator))
        })?;
        let mut offered = Vec::new();
        for sent in get.sent.iter().map(|id| trace.message(*id)) {
            if let Message::ReadReply { versions, .. } = &sent.envelope.message {
                offered.extend(made(trace, versions));
            }
        }
        Some(Self { mechanism: Mechanism::ReadRepair, position, node, key: &get.key, offered })
    }

    /// A quick test that is true of every merge that does damage. The merges that fail it need not be examined with snapshots.
    fn may_harm(&self, view: &View<'a>) -> bool {
        let order = view.recording.write_order();
        let conflict = |one: &Op, other: &Op| {
            let is_undeserved = |loser: &Op, winner: &Op| {
                succeeded(loser, view.position) && Defeat::undeserved(&order, loser, winner).is_some()
            };
            is_undeserved(one, other) || is_undeserved(other, one)
        };
        let writes = before(view.trace(), self.key, self.position).filter(|op| op.dot.is_some());
        has_unsafe_vectors(&view.snapshot.config)
            || self.offered.iter().any(|offered| {
                writes.clone().any(|write| conflict(write, offered))
                    || self.deletes_of(view, offered).next().is_some()
            })
    }

    /// The damage that this merge does. `earlier` and `later` are the snapshots just before and just after it.
    fn harm(&self, view: &View<'a>, earlier: &Snapshot, later: &Snapshot) -> Option<Harm> {
        let stored = |snapshot: &Snapshot| -> Vec<&'a Op> {
            let versions = snapshot.nodes.get(self.node.index()).and_then(|node| node.store.get(self.key));
            versions.into_iter().flat_map(|versions: &Siblings| made(view.trace(), versions)).collect()
        };
        let held = stored(earlier);
        let kept = stored(later);
        let harm = |write: &Op, effect| Harm {
            mechanism: self.mechanism,
            write: write.request,
            effect,
            nodes: vec![self.node],
        };
        // The sender of a hint or a transfer deletes its own copy, so an offered write that the receiver drops is at risk too.
        let is_moved = matches!(self.mechanism, Mechanism::Handoff | Mechanism::Transfer);
        let at_stake = held.iter().chain(self.offered.iter().filter(|_| is_moved));
        let mut dropped = at_stake.filter(|write| !is_among(write, &kept));
        let mut gained = kept.iter().filter(|write| !is_among(write, &held));
        dropped.find_map(|write| Some(harm(write, self.discard(view, write, &kept)?))).or_else(|| {
            gained.find(|put| self.resurrects(view, put, later)).map(|put| harm(put, Effect::Resurrected))
        })
    }

    /// Why the node dropped `write` in favour of the writes that it `kept`. `None` if that did no damage, since `write` was not
    /// acknowledged or is superseded anyway.
    fn discard(&self, view: &View<'a>, write: &Op, kept: &[&Op]) -> Option<Effect> {
        let order = view.recording.write_order();
        let requests = before(view.trace(), self.key, view.position + 1);
        let acknowledged = requests.filter(|op| op.kind.is_write() && succeeded(op, view.position));
        let is_superseded =
            kept.iter().copied().chain(acknowledged).any(|later| order.supersedes(later, write));
        if is_superseded || !succeeded(write, view.position) {
            return None;
        }
        let winner = kept.first()?;
        let is_covered = has_unsafe_vectors(&view.snapshot.config);
        let defeat = Defeat::of(&order, write, winner).or(is_covered.then_some(Defeat::Covered))?;
        // Take a fresh snapshot: when a caption is built, `view.snapshot` may belong to a later position than `view.position`.
        let now = view.recording.snapshot(view.position);
        let is_lost = is_among(write, &view.recording.lineage(self.key, view.position).lost(&now));
        Some(Effect::Discarded { winner: winner.request, defeat, is_lost })
    }

    fn resurrects(&self, view: &View<'a>, put: &Op, then: &Snapshot) -> bool {
        self.deletes_of(view, put).any(|delete| {
            let lineage = view.recording.lineage(self.key, self.position);
            lineage.is_collected(delete) || is_among(delete, &lineage.lost(then))
        })
    }

    /// The deletes that supersede a put, and had been acknowledged before the merge.
    fn deletes_of<'s>(&'s self, view: &'s View<'a>, put: &'s Op) -> impl Iterator<Item = &'s Op> {
        let order = view.recording.write_order();
        let scripted = scripted_deletes(view.trace(), self.position).filter(|op| op.key == *self.key);
        before(view.trace(), self.key, self.position).chain(scripted).filter(move |op| {
            op.kind == OpKind::Delete
                && put.kind != OpKind::Delete
                && succeeded(op, self.position)
                && order.supersedes(op, put)
        })
    }
}

/// The keys of the latest puts and deletes. Data that was only preloaded has no second write to conflict with.
fn recently_written<'a>(view: &View<'a>) -> Vec<&'a Key> {
    let mut keys = Vec::new();
    let latest = view.begun().iter().rev().take(SEARCHED).filter(|op| op.kind.is_write());
    for write in latest.chain(scripted_deletes(view.trace(), view.position + 1)) {
        if !keys.contains(&&write.key) {
            keys.push(&write.key);
        }
    }
    keys
}

/// The deletes among the latest actions before a position, however many requests a workload has sent since.
fn scripted_deletes(trace: &Trace, position: u64) -> impl Iterator<Item = &Op> {
    let actions = trace.act_positions()[..trace.act_positions().partition_point(|at| *at < position)]
        .iter()
        .rev()
        .take(SEARCHED);
    let request = |at: &u64| {
        let What::Act { request, .. } = trace.event(*at)?.what else { return None };
        trace.op(request?)
    };
    actions.filter_map(request).filter(|op| op.kind == OpKind::Delete)
}

/// Whether these settings let a write's version vector cover another write that its client never saw.
fn has_unsafe_vectors(config: &Config) -> bool {
    match config.versions {
        Versions::LastWriteWins => false,
        Versions::Plain => true,
        Versions::Dotted => config.clock_limit > 0 || config.counters == Counters::PerKey,
    }
}

fn is_among(write: &Op, writes: &[&Op]) -> bool {
    writes.iter().any(|other| other.request == write.request)
}
