//! The writes that have reached each replica, taken from the messages that it merged. All checkers that inspect stores use this
//! record. What a write saw comes from the simulator's own record. A node that collects a tombstone forgets the key and
//! everything that had reached it.

use super::Evidence;
use crate::act::Act;
use crate::causality::{WriteId, Writes};
use crate::trace::{Event, MessageRecord, Op, What};
use ringside_core::node::anti_entropy::Comparison;
use ringside_core::{Change, Dot, Key, Message, NodeId, Note, RequestId, Siblings, Transfer, Version};
use std::collections::{BTreeMap, BTreeSet};

/// What has reached one replica of one key.
#[derive(Clone, Debug, Default)]
pub(super) struct Reached {
    pub(super) writes: Writes,
    /// The writes that these had seen.
    pub(super) seen: Writes,
    /// The position at which the last of `writes` began.
    began: u64,
    /// Whether the node may have merged a hint of its own into its data, so that `writes` may be incomplete.
    pub(super) unsure: bool,
}

/// What has reached the disk of one node.
#[derive(Clone, Debug, Default)]
pub(super) struct Disk<'a> {
    pub(super) keys: BTreeMap<&'a Key, Reached>,
    /// Whether the node started on a disk of unknown content.
    pub(super) unsure: bool,
}

/// A write that a replica gained.
#[derive(Clone, Copy, Debug)]
pub(super) struct Gain<'a> {
    /// The position after the event in which it did.
    pub(super) position: u64,
    pub(super) node: NodeId,
    pub(super) key: &'a Key,
    pub(super) write: WriteId,
    /// The put or delete that made it.
    pub(super) op: &'a Op,
    /// Whether a write that had reached the replica began after this one was acknowledged. Under last-write-wins, that supersedes it.
    pub(super) is_outdated: bool,
}

/// The disks of all nodes, followed from event to event.
pub(super) struct Record<'a> {
    evidence: Evidence<'a>,
    /// The position after the event that is being followed.
    position: u64,
    /// Writes that were new to a replica and that no write there had seen, and writes that a node already held when it
    /// became an owner.
    pub(super) gains: Vec<Gain<'a>>,
    pub(super) disks: BTreeMap<NodeId, Disk<'a>>,
    /// The tombstones that some node has collected, as writes.
    pub(super) collected: BTreeMap<&'a Key, Writes>,
    /// The disk that each node last started on.
    started_on: BTreeMap<NodeId, Disk<'a>>,
    down: Vec<NodeId>,
    /// The replies to unfinished gets, whether they counted or not, by the coordinator of the get.
    replies: BTreeMap<(NodeId, RequestId), Vec<&'a Siblings>>,
    /// Nodes that have ever kept a hint, each with its key.
    hinted: BTreeSet<(NodeId, &'a Key)>,
    /// Coordinators with a hint of what they store as a replica. It adds nothing to their data until they drop the key.
    mirrored: BTreeSet<(NodeId, &'a Key)>,
}

impl<'a> Record<'a> {
    /// Up to the position of the evidence.
    pub(super) fn of(evidence: Evidence<'a>) -> Self {
        let mut record = Self::new(evidence);
        record.follow_until(evidence.position);
        record
    }

    /// Before the first event.
    pub(super) fn new(evidence: Evidence<'a>) -> Self {
        let mut record = Self {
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
            op.write.into_iter().for_each(|write| record.reached(node, &op.key).take(write, op));
        }
        record.started_on = record.disks.clone();
        record
    }

    /// Goes on to a later position.
    pub(super) fn follow_until(&mut self, position: u64) {
        let [from, to] = [self.position, position].map(|at| usize::try_from(at).unwrap_or(usize::MAX));
        for event in self.evidence.trace.events.iter().take(to).skip(from) {
            self.position += 1;
            self.follow(event);
        }
    }

    fn follow(&mut self, event: &'a Event) {
        match &event.what {
            What::Act { act, request, .. } => {
                self.act(act);
                let via = request.and_then(|request| self.evidence.trace.op(request)).map(|op| op.via);
                // Only an operation can make a node store anything.
                self.node(via.unwrap_or_default(), event, None);
            }
            What::Delivered(id) => {
                let message = self.evidence.trace.message(*id);
                self.node(message.envelope.to, event, Some(message));
            }
            What::Asked(operation, _) => self.node(operation.via, event, None),
            What::Woke(node, _) | What::Took(node, _) => self.node(*node, event, None),
            What::Waits(_) | What::Lost(..) | What::GaveUp(_) => {}
        }
    }

    /// Follows what an action does to disks.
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
                // A node that had left starts again; any other node does not. So the disk it last started on is
                // unknown.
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

    /// Follows what a node did in an event. `message` is the one that the event delivered, if any. In an action, other nodes
    /// may have done something, too.
    fn node(&mut self, node: NodeId, event: &'a Event, message: Option<&'a MessageRecord>) {
        let message = message.map(|message| &message.envelope.message);
        let acted = self.evidence.trace.acted.get(&self.position);
        for (index, note) in event.notes.iter().enumerate() {
            let node = acted.and_then(|nodes| nodes.get(index)).copied().unwrap_or(node);
            if let Note::Minted { request, key, dot } = note {
                // The next note says where the coordinator put its own copy, if it has one.
                if matches!(event.notes.get(index + 1), Some(Note::Stored { .. })) {
                    self.mints(key, *request, *dot);
                }
            } else if let Note::HintStored { key, request, .. } = note {
                self.stores_hint(node, key, *request);
            } else if let Note::HintMerged { from, key, .. } = note {
                self.hint_merged(node, *from, key, message);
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
            } else if let Note::Stored { request, key, changed: true } = note {
                match message.and_then(|message| of_key(message, key)).or_else(|| self.sent_earlier(*request))
                {
                    Some(versions) => self.merges(node, key, versions),
                    // A coordinator whose own copy is stale merges the replies that have come.
                    None => {
                        let replies = self.replies.get(&(node, *request)).cloned().unwrap_or_default();
                        replies.into_iter().for_each(|versions| self.merges(node, key, versions));
                    }
                }
            } else if let Note::Collected { key, versions } = note {
                self.drops(node, key);
                let writes =
                    versions.versions().iter().filter_map(|version| self.evidence.trace.write_of(version));
                self.collected.entry(key).or_default().join(&writes.collect());
            } else if let Note::Synchronised { key, changed: true, .. } = note
                && let Some(versions) = message.and_then(|message| of_key(message, key))
            {
                self.merges(node, key, versions);
            }
        }
    }

    /// The versions that a put has sent before this event. Its coordinator stores them if it has become an owner meanwhile.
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

    fn stores_hint(&mut self, node: NodeId, key: &'a Key, request: Option<RequestId>) {
        let op = request.and_then(|request| self.evidence.trace.op(request));
        let own =
            op.filter(|op| op.dot.is_some_and(|(dot, _)| dot.actor.node == node)).and_then(|op| op.write);
        let reached = self.disks.get(&node).and_then(|disk| disk.keys.get(key));
        let stored = reached.zip(own).is_some_and(|(reached, write)| reached.writes.contains(write));
        if stored { &mut self.mirrored } else { &mut self.hinted }.insert((node, key));
    }

    fn drops(&mut self, node: NodeId, key: &'a Key) {
        self.disks.entry(node).or_default().keys.remove(key);
        self.hinted.extend(self.mirrored.take(&(node, key)));
    }

    /// A new member becomes an owner, and so gains what it already holds of keys whose tombstones were collected.
    fn joins(&mut self, node: NodeId, change: &Change) {
        let (Change::Join(new) | Change::Replace { new, .. }) = change else { return };
        let Some(disk) = self.disks.get(&node).filter(|disk| new.node == node && !disk.unsure) else {
            return;
        };
        let position = self.position;
        let held = self.evidence.trace.ops.iter().filter_map(|op| {
            let (write, key) = (op.write?, &op.key);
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

    /// A node has received keys that were handed over to it.
    fn takes_over(&mut self, node: NodeId, message: Option<&'a Message>) {
        for (key, versions) in message.into_iter().flat_map(carried) {
            self.merges(node, key, versions);
        }
    }

    /// A hint was merged into what a node stores as a replica.
    fn hint_merged(&mut self, node: NodeId, from: NodeId, key: &'a Key, message: Option<&'a Message>) {
        match message {
            // The node kept the hint itself, and owns the key now.
            _ if from == node => self.reached(node, key).unsure = true,
            Some(Message::Hint { hints, .. }) => {
                let of_key = hints.iter().filter(|(of, _)| of == key);
                of_key.for_each(|(_, versions)| self.merges(node, key, versions));
            }
            _ => {}
        }
    }

    fn mints(&mut self, key: &'a Key, request: RequestId, dot: Dot) {
        let Some(op) = self.evidence.trace.op(request) else { return };
        let first = op.dot.is_some_and(|(of, _)| of == dot);
        let again = || self.evidence.trace.again.get(&(request, dot)).copied();
        let hinted = self.hinted.contains(&(dot.actor.node, key));
        let reached = self.reached(dot.actor.node, key);
        reached.unsure |= hinted;
        if let Some(write) = if first { op.write } else { again() } {
            reached.take(write, op);
        }
    }

    fn merges(&mut self, node: NodeId, key: &'a Key, versions: &Siblings) {
        let (evidence, position) = (self.evidence, self.position);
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
    /// Adds the write that made a version. Returns it if it is new here and no write here had seen it.
    pub(super) fn add<'e>(&mut self, evidence: Evidence<'e>, version: &Version) -> Option<(WriteId, &'e Op)> {
        let op = evidence.trace.op(version.request)?;
        let write = evidence.trace.write_of(version)?;
        let gained = !self.writes.contains(write) && !self.seen.contains(write);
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
