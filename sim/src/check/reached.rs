//! Reconstructs which writes have reached each replica, from the messages that the replica merged. All checkers that inspect
//! stores compare them with this reconstruction. What a write saw comes from the simulator's own record of causality. A node that
//! collects a tombstone forgets the key, and with it all writes of the key that had reached the node.

use super::Evidence;
use crate::history::causality::{WriteId, Writes};
use crate::history::trace::{Event, MessageRecord, Op, What};
use crate::model::act::Act;
use ringside_core::node::anti_entropy::Comparison;
use ringside_core::{
    Change, Dot, Key, Message, NodeId, Note, RequestId, Siblings, Transfer, Version, VersionVector,
};
use std::collections::{BTreeMap, BTreeSet};

/// What has reached one replica of one key.
#[derive(Clone, Debug, Default)]
pub(super) struct Reached {
    pub(super) writes: Writes,
    /// The writes that any of `writes` had seen, and so supersedes.
    pub(super) seen: Writes,
    /// The writes that arrived, but left the replica's copy unchanged. They are no gain, and the disk need not hold them.
    pub(super) discarded: Writes,
    /// The writes that any of `discarded` had seen.
    pub(super) seen_by_discarded: Writes,
    /// The joined causal contexts of the versions that reached the replica, which drops any version that they cover. A context
    /// also covers each actor's earlier dots, even those of deleted and collected writes that its writer never saw.
    covered: VersionVector,
    /// The position at which the last of `writes` began.
    began: u64,
    /// Whether `writes` may be incomplete, because the node may have merged a hint that it held itself into its data.
    pub(super) unsure: bool,
}

/// What has reached the disk of one node.
#[derive(Clone, Debug, Default)]
pub(super) struct Disk<'a> {
    pub(super) keys: BTreeMap<&'a Key, Reached>,
    /// Whether the node started on a disk of unknown content.
    pub(super) unsure: bool,
}

/// A write that a replica gained: the replica had received neither this write nor one that had seen it.
#[derive(Clone, Copy, Debug)]
pub(super) struct Gain<'a> {
    /// The position after the event in which the replica gained the write.
    pub(super) position: u64,
    pub(super) node: NodeId,
    pub(super) key: &'a Key,
    pub(super) write: WriteId,
    /// The put or delete that made the write.
    pub(super) op: &'a Op,
    /// Whether the replica had already received a write that began after this one was acknowledged. Under last-write-wins, such a
    /// write supersedes this one.
    pub(super) is_outdated: bool,
}

/// What the nodes have collected of one key.
#[derive(Clone, Debug, Default)]
pub(super) struct Collected {
    /// The deletes whose tombstones were collected.
    pub(super) deletes: Writes,
    /// The writes that those had seen.
    pub(super) deleted: Writes,
}

/// Tracks, event by event, which writes have reached the disk of each node.
pub(super) struct DiskTracker<'a> {
    evidence: Evidence<'a>,
    /// The position after the event that is being processed.
    position: u64,
    /// Each time that a replica gained a write: either it merged a write that it had not received and that none of its writes had
    /// seen, or it already held the write when it joined the ring.
    pub(super) gains: Vec<Gain<'a>>,
    pub(super) disks: BTreeMap<NodeId, Disk<'a>>,
    pub(super) collected: BTreeMap<&'a Key, Collected>,
    /// The content of each node's disk when the node last started. `Act::RestartOld` restores this content.
    started_on: BTreeMap<NodeId, Disk<'a>>,
    down: Vec<NodeId>,
    /// The replies to pending gets, by coordinator and request, whether or not they counted towards the quorum.
    replies: BTreeMap<(NodeId, RequestId), Vec<&'a Siblings>>,
    /// Each node and key for which the node has ever held a hint that may contain writes missing from its own store.
    hinted: BTreeSet<(NodeId, &'a Key)>,
    /// Each coordinator and key for which the coordinator holds a hint of a write that it also stores as a replica. Such a hint
    /// adds nothing to the node's data, unless the node drops the key.
    mirrored: BTreeSet<(NodeId, &'a Key)>,
}

impl<'a> DiskTracker<'a> {
    /// A tracker that has processed all events up to `evidence.position`.
    pub(super) fn of(evidence: Evidence<'a>) -> Self {
        let mut tracker = Self::new(evidence);
        tracker.follow_until(evidence.position);
        tracker
    }

    /// A tracker at the start of the run, when the disks hold only preloaded data.
    pub(super) fn new(evidence: Evidence<'a>) -> Self {
        let mut tracker = Self {
            evidence,
            position: 0,
            gains: Vec::new(),
            disks: BTreeMap::new(),
            collected: BTreeMap::new(),
            started_on: BTreeMap::new(),
            down: Vec::new(),
            replies: BTreeMap::new(),
            hinted: BTreeSet::new(),
            mirrored: BTreeSet::new(),
        };
        for (op, node) in evidence.trace.preloaded_copies() {
            op.write.into_iter().for_each(|write| tracker.reached(node, &op.key).take(write, op));
        }
        tracker.started_on = tracker.disks.clone();
        tracker
    }

    /// Whether a write has reached a node's disk, or the disk's content is unknown.
    pub(super) fn may_hold(&self, node: NodeId, op: &Op) -> bool {
        let has_it = |reached: &Reached| {
            reached.unsure || op.write.is_some_and(|write| reached.writes.contains(write))
        };
        self.disks.get(&node).is_some_and(|disk| disk.unsure || disk.keys.get(&op.key).is_some_and(has_it))
    }

    /// Processes the events from the current position up to `position`.
    pub(super) fn follow_until(&mut self, position: u64) {
        let from = usize::try_from(self.position).unwrap_or(usize::MAX);
        let to = usize::try_from(position).unwrap_or(usize::MAX);
        for event in self.evidence.trace.events().iter().take(to).skip(from) {
            self.position += 1;
            self.follow(event);
        }
    }

    fn follow(&mut self, event: &'a Event) {
        match &event.what {
            What::Act { act, request, .. } => {
                self.act(act);
                let via = request.and_then(|request| self.evidence.trace.op(request)).map(|op| op.via);
                // An action makes a node store something only if it is a client's operation, which has a `via` node.
                self.apply_notes(via.unwrap_or_default(), event, None);
            }
            What::Delivered(id) => {
                let message = self.evidence.trace.message(*id);
                self.apply_notes(message.envelope.to, event, Some(message));
            }
            What::Asked(via, _) => self.apply_notes(*via, event, None),
            What::Woke(node, _) | What::Took(node, _) => self.apply_notes(*node, event, None),
            What::Waits(_) | What::Lost(..) | What::GaveUp(_) | What::Expired(..) => {}
            What::Queued(_) | What::RequestQueued(..) | What::RequestShed(..) => {}
        }
    }

    /// Applies the effect of an action (crash, restart, wipe, join) on the tracked disks.
    fn act(&mut self, act: &Act) {
        if let Act::Crash(node) = act {
            if !self.down.contains(node) {
                self.down.push(*node);
                if self.evidence.setup.sync.is_some() {
                    self.disks.insert(*node, Disk { keys: BTreeMap::new(), unsure: true });
                }
            }
        } else if let Act::Restart(node) | Act::Join(node) | Act::Replace { new: node, .. } = act {
            if self.down.contains(node) {
                self.starts(*node, self.disks.get(node).cloned().unwrap_or_default());
            } else if self.disks.contains_key(node) && !matches!(act, Act::Restart(_)) {
                // A join restarts a node that had left the ring, but no other running node. This tracker cannot tell the cases
                // apart, so the disk that the node last started on is unknown.
                self.started_on.insert(*node, Disk { keys: BTreeMap::new(), unsure: true });
            }
        } else if let Act::Wipe(node) = act {
            self.starts(*node, Disk::default());
        } else if let Act::RestartOld(node) = act {
            self.starts(*node, self.started_on.get(node).cloned().unwrap_or_default());
        }
    }

    fn starts(&mut self, node: NodeId, disk: Disk<'a>) {
        self.down.retain(|down| *down != node);
        self.started_on.insert(node, disk.clone());
        self.disks.insert(node, disk);
    }

    /// Applies the notes of an event to the tracked disks. `node` is where the event happened, and `message` is the message that
    /// the event delivered, if any. The notes of an action may come from other nodes too.
    fn apply_notes(&mut self, node: NodeId, event: &'a Event, message: Option<&'a MessageRecord>) {
        let message = message.map(|message| &message.envelope.message);
        let acted = self.evidence.trace.reporters(self.position);
        for (index, note) in event.notes.iter().enumerate() {
            let node = acted.and_then(|nodes| nodes.get(index)).copied().unwrap_or(node);
            if let Note::Minted { request, key, dot } = note {
                // The coordinator has stored the new write as a replica only if the next note is `Stored`.
                if matches!(event.notes.get(index + 1), Some(Note::Stored { .. })) {
                    self.mints(key, *request, *dot);
                }
            } else if let Note::HintStored { key, request, .. } = note {
                self.stores_hint(node, key, *request);
            } else if let Note::HintMerged { from, key, .. } = note
                && *from == node
            {
                // The node held the hint itself and has become an owner of the key. No message shows what the hint contained.
                self.reached(node, key).unsure = true;
            } else if let Note::Counted { request, .. }
            | Note::CountedLate { request, .. }
            | Note::NotCounted { request, .. } = note
            {
                if let Some(Message::ReadReply { versions, .. }) = message {
                    self.replies.entry((node, *request)).or_default().push(versions);
                }
            } else if let Note::RangeDropped { keys, .. } = note {
                keys.iter().for_each(|key| self.drops(node, key));
            } else if let Note::Switched { change, .. } = note {
                self.joins(node, change);
            } else if let Note::BatchReceived { .. } | Note::OwedReceived { .. } = note {
                self.takes_over(node, message);
            } else if let Note::Finished { request, .. } = note {
                self.replies.remove(&(node, *request));
            } else if let Note::Collected { key, versions } = note {
                self.collects(node, key, versions);
            } else if let Note::Stored { key, changed, .. }
            | Note::HintMerged { key, changed, .. }
            | Note::Synchronised { key, changed, .. } = note
            {
                for versions in self.offered(node, key, note, message) {
                    if *changed {
                        self.merges(node, key, versions);
                    } else {
                        self.discards(node, key, versions);
                    }
                }
            }
        }
    }

    /// The versions that a node merged into its copy of `key` when it made `note`.
    fn offered(
        &self,
        node: NodeId,
        key: &Key,
        note: &Note,
        message: Option<&'a Message>,
    ) -> Vec<&'a Siblings> {
        if let (Note::HintMerged { .. }, Some(Message::Hint { hints, .. })) = (note, message) {
            return hints.iter().filter(|(of, _)| of == key).map(|(_, versions)| versions).collect();
        }
        let carried = message.and_then(|message| of_key(message, key));
        let Note::Stored { request, .. } = *note else { return Vec::from_iter(carried) };
        match carried.or_else(|| self.sent_earlier(request)) {
            Some(versions) => vec![versions],
            // Read repair of the coordinator's own copy: it merges the replies that it has received.
            None => self.replies.get(&(node, request)).cloned().unwrap_or_default(),
        }
    }

    /// The versions that the coordinator of a put or delete last sent to a replica, before the current event. The coordinator
    /// stores these versions itself if it has become an owner since. `None` if the current event makes a new write.
    fn sent_earlier(&self, request: RequestId) -> Option<&'a Siblings> {
        let trace = self.evidence.trace;
        let op = trace.op(request).filter(|op| op.kind.is_write())?;
        let minted_now = |note: &Note| matches!(note, Note::Minted { .. });
        if trace.event(self.position)?.notes.iter().any(minted_now) {
            return None;
        }
        let earlier = op.sent.iter().map(|id| trace.message(*id)).filter(|sent| sent.sent_at < self.position);
        earlier.filter_map(|sent| of_key(&sent.envelope.message, &op.key)).next_back()
    }

    /// Records that a node holds a hint for `key`, and whether the hint only duplicates a write in the node's own store.
    fn stores_hint(&mut self, node: NodeId, key: &'a Key, request: Option<RequestId>) {
        let op = request.and_then(|request| self.evidence.trace.op(request));
        let own =
            op.filter(|op| op.dot.is_some_and(|(dot, _)| dot.actor.node == node)).and_then(|op| op.write);
        let reached = self.disks.get(&node).and_then(|disk| disk.keys.get(key));
        let stored = reached.zip(own).is_some_and(|(reached, write)| reached.writes.contains(write));
        if stored {
            self.mirrored.insert((node, key));
        } else {
            self.hinted.insert((node, key));
        }
    }

    fn drops(&mut self, node: NodeId, key: &'a Key) {
        self.disks.entry(node).or_default().keys.remove(key);
        self.hinted.extend(self.mirrored.take(&(node, key)));
    }

    /// If `change` makes `node` a member, records the writes already on its disk as gains. Only keys with a collected tombstone
    /// matter, since their old values could come back.
    fn joins(&mut self, node: NodeId, change: &Change) {
        let (Change::Join(new) | Change::Replace { new, .. }) = change else { return };
        let Some(disk) = self.disks.get(&node).filter(|disk| new.node == node && !disk.unsure) else {
            return;
        };
        let position = self.position;
        let held = self.evidence.trace.ops().iter().filter_map(|op| {
            let write = op.write?;
            let key = &op.key;
            let reached = disk.keys.get(key).filter(|reached| !reached.unsure)?;
            let holds = reached.writes.contains(write) && !reached.seen.contains(write);
            let gain = Gain {
                position,
                node,
                key,
                write,
                op,
                is_outdated: op.was_acknowledged_before(reached.began),
            };
            (holds && self.collected.contains_key(key)).then_some(gain)
        });
        self.gains.extend(held.collect::<Vec<_>>());
    }

    /// Merges the keys that a handover message brought to `node`.
    fn takes_over(&mut self, node: NodeId, message: Option<&'a Message>) {
        for (key, versions) in message.into_iter().flat_map(carried) {
            self.merges(node, key, versions);
        }
    }

    fn collects(&mut self, node: NodeId, key: &'a Key, tombstones: &Siblings) {
        self.drops(node, key);
        let collected = self.collected.entry(key).or_default();
        for (write, op) in writes_of(self.evidence, tombstones) {
            collected.deletes.insert(write);
            collected.deleted.join(&op.saw);
        }
    }

    /// Records that `versions` reached a node, and left its copy of `key` unchanged.
    fn discards(&mut self, node: NodeId, key: &'a Key, versions: &Siblings) {
        for (write, op) in writes_of(self.evidence, versions) {
            let reached = self.reached(node, key);
            reached.discarded.insert(write);
            reached.seen_by_discarded.join(&op.saw);
        }
    }

    /// Records that a coordinator stored a write to which it has just given `dot`.
    fn mints(&mut self, key: &'a Key, request: RequestId, dot: Dot) {
        let Some(op) = self.evidence.trace.op(request) else { return };
        let first = op.dot.is_some_and(|(of, _)| of == dot);
        let again = || self.evidence.trace.repeated_writes().get(&(request, dot)).copied();
        let hinted = self.hinted.contains(&(dot.actor.node, key));
        let trace = self.evidence.trace;
        let sent = op.sent.iter().filter_map(|id| of_key(&trace.message(*id).envelope.message, key));
        let version = sent
            .flat_map(Siblings::versions)
            .find(|version| (version.request, version.dot) == (request, dot));
        let reached = self.reached(dot.actor.node, key);
        reached.unsure |= hinted;
        if let Some(version) = version {
            reached.covered.join(&version.seen);
        }
        if let Some(write) = if first { op.write } else { again() } {
            reached.take(write, op);
        }
    }

    /// Records that a node merged `versions` into its copy of `key`, and which of them it gained.
    fn merges(&mut self, node: NodeId, key: &'a Key, versions: &Siblings) {
        let evidence = self.evidence;
        let position = self.position;
        let unsure = self.disks.get(&node).is_some_and(|disk| disk.unsure);
        let reached = self.reached(node, key);
        let news = versions.versions().iter().filter_map(|version| reached.add(evidence, version));
        let news: Vec<(WriteId, &Op)> = news.collect();
        if !unsure && !reached.unsure {
            let began = reached.began;
            for (write, op) in news {
                self.gains.push(Gain {
                    position,
                    node,
                    key,
                    write,
                    op,
                    is_outdated: op.was_acknowledged_before(began),
                });
            }
        }
    }

    fn reached(&mut self, node: NodeId, key: &'a Key) -> &mut Reached {
        self.disks.entry(node).or_default().keys.entry(key).or_default()
    }
}

impl Reached {
    /// Records that the write which made `version` has reached this replica. Returns that write if the replica gained it: the
    /// replica had received neither the write, nor one that had seen it or whose context covers it.
    pub(super) fn add<'e>(&mut self, evidence: Evidence<'e>, version: &Version) -> Option<(WriteId, &'e Op)> {
        let op = evidence.trace.op(version.request)?;
        let write = evidence.trace.write_of(version)?;
        let gained =
            !self.writes.contains(write) && !self.seen.contains(write) && !self.covered.covers(version.dot);
        self.covered.join(&version.seen);
        self.take(write, op);
        gained.then_some((write, op))
    }

    fn take(&mut self, write: WriteId, op: &Op) {
        if !self.writes.contains(write) {
            self.writes.insert(write);
            self.seen.join(&op.saw);
            self.began = self.began.max(op.start_at);
        }
    }
}

/// The write that made each of these versions, with its operation.
fn writes_of<'e>(evidence: Evidence<'e>, versions: &Siblings) -> impl Iterator<Item = (WriteId, &'e Op)> {
    let trace = evidence.trace;
    versions
        .versions()
        .iter()
        .filter_map(move |version| trace.write_of(version).zip(trace.op(version.request)))
}

/// The versions of a key that a message brings.
fn of_key<'m>(message: &'m Message, wanted: &Key) -> Option<&'m Siblings> {
    carried(message).into_iter().find(|(key, _)| *key == wanted).map(|(_, versions)| versions)
}

/// The versions that a message brings to the store of its receiver, by key.
pub(super) fn carried(message: &Message) -> Vec<(&Key, &Siblings)> {
    match message {
        Message::Write { key, versions, .. } | Message::Repair { key, versions, .. } => vec![(key, versions)],
        Message::Merkle { comparison: Comparison::Versions { versions, .. }, .. } => {
            versions.iter().map(|(key, versions)| (key, versions)).collect()
        }
        Message::Transfer(Transfer::Batch { keys, .. } | Transfer::Owed { keys, .. }) => {
            keys.iter().map(|(key, versions)| (key, versions)).collect()
        }
        Message::WriteAck { .. }
        | Message::NotServed { .. }
        | Message::Transfer(Transfer::Ask { .. })
        | Message::TransferAck { .. }
        | Message::Read { .. }
        | Message::ReadReply { .. }
        | Message::Forward { .. }
        | Message::RepairAck { .. }
        | Message::Hint { .. }
        | Message::HintAck { .. }
        | Message::Merkle { .. }
        | Message::Collect { .. }
        | Message::CollectAck { .. }
        | Message::Gossip(_) => Vec::new(),
    }
}
