//! Repairs that did not run, or that missed a peer. An exchange has no timeout and no retry, so no node reports that.

use crate::check::words::nodes;
use crate::history::snapshot::{NodeState, Snapshot};
use crate::history::trace::{Event, Loss, Trace};
use crate::model::act::Act;
use crate::model::references::MessageId;
use crate::model::setup::Setup;
use crate::recording::{Cursor, Recording};
use crate::support::lists::list;
use crate::support::plural::count;
use ringside_core::node::note::Ignored;
use ringside_core::{Kind, NodeId, Note};
use std::collections::BTreeMap;

/// The most repairs that get a warning of their own; the rest are counted.
const NAMED: usize = 5;

/// A repair that has missed some of its node's peers.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct IncompleteRepair {
    node: NodeId,
    missed: BTreeMap<Cause, Vec<NodeId>>,
}

/// Why an exchange did not come to its end.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Cause {
    PeerDown,
    PeerPaused,
    /// The repairing node has crashed meanwhile.
    OwnCrash,
    OwnPause,
    Cut,
    Lost,
    Held,
    /// By the ring of one of the two nodes, they do not share the keys.
    OtherRing,
}

impl IncompleteRepair {
    /// The repair that began with the event at position `began`, if it has missed a peer by the snapshot. An exchange that is
    /// merely in flight has not missed its peer.
    #[must_use]
    pub fn of(trace: &Trace, began: u64, snapshot: &Snapshot) -> Option<Self> {
        let event = trace.event(began).filter(|_| began <= snapshot.position)?;
        let Some(&Act::Repair(node)) = event.act() else { return None };
        let exchanges = Exchanges { trace, snapshot, node };
        let mut missed: BTreeMap<Cause, Vec<NodeId>> = BTreeMap::new();
        for (peer, cause) in exchanges.failures(event) {
            missed.entry(cause).or_default().push(peer);
        }
        (!missed.is_empty()).then_some(Self { node, missed })
    }

    /// The peers that were missed.
    #[must_use]
    pub fn peers(&self) -> Vec<NodeId> {
        self.missed.values().flatten().copied().collect()
    }

    /// Those of the [peers](Self::peers) whose exchange only waits, and goes on after a resume or a release.
    #[must_use]
    pub fn awaited(&self) -> Vec<NodeId> {
        let waits = [Cause::PeerPaused, Cause::OwnPause, Cause::Held];
        waits.iter().filter_map(|cause| self.missed.get(cause)).flatten().copied().collect()
    }

    /// The peers with the causes, as in `C (down) and D (cut off)`. `names` words the peers of one cause.
    #[must_use]
    pub fn describe(&self, setup: &Setup, names: &dyn Fn(&[NodeId]) -> String) -> String {
        let group = |(cause, peers): (&Cause, &Vec<NodeId>)| {
            let cause = match cause {
                Cause::PeerDown => "down",
                Cause::PeerPaused => "paused",
                Cause::OwnCrash | Cause::OwnPause => &format!("{} stopped", setup.name(self.node)),
                Cause::Cut => "cut off",
                Cause::Lost => "a message was lost",
                Cause::Held => "a message is held",
                Cause::OtherRing => "the ring was changing",
            };
            format!("{} ({cause})", names(peers))
        };
        list(&self.missed.iter().map(group).collect::<Vec<_>>())
    }
}

/// Follows the messages of one node's repair, up to a snapshot.
struct Exchanges<'a> {
    trace: &'a Trace,
    snapshot: &'a Snapshot,
    node: NodeId,
}

impl Exchanges<'_> {
    /// The receiver of each message of an event after which the exchange has failed, with the cause. A duplicate can stand in for
    /// its original.
    fn failures(&self, event: &Event) -> impl Iterator<Item = (NodeId, Cause)> {
        event.sent.iter().filter_map(move |id| {
            let message = self.trace.message(*id);
            if message.copy_of.is_some() || message.envelope.message.kind() != Kind::Merkle {
                return None;
            }
            let cause = self.failure(*id)?;
            let mut copies = event.sent.iter().filter(|copy| self.trace.message(**copy).copy_of == Some(*id));
            copies.all(|copy| self.failure(*copy).is_some()).then_some((message.envelope.to, cause))
        })
    }

    /// Why this message, or one that follows from it, has not been processed.
    fn failure(&self, id: MessageId) -> Option<Cause> {
        let message = self.trace.message(id);
        let receiver = message.envelope.to;
        let is_own = receiver == self.node;
        let Some(fate) = message.fate.filter(|fate| fate.position <= self.snapshot.position) else {
            if self.snapshot.nodes[receiver.index()].state == NodeState::Paused {
                return Some(if is_own { Cause::OwnPause } else { Cause::PeerPaused });
            }
            return message.way(self.snapshot.position).is_none().then_some(Cause::Held);
        };
        match fate.lost {
            Some(Loss::Down) => Some(if is_own { Cause::OwnCrash } else { Cause::PeerDown }),
            Some(Loss::Cut) => Some(Cause::Cut),
            Some(Loss::Chance | Loss::Dropped | Loss::Corrupted | Loss::Expired) => Some(Cause::Lost),
            None => {
                let event = self.trace.event(fate.position)?;
                let is_unowned = |note: &Note| {
                    matches!(note, Note::Ignored { kind: Kind::Merkle, why: Ignored::NotAnOwner, .. })
                };
                if event.notes.iter().any(is_unowned) {
                    return Some(Cause::OtherRing);
                }
                self.failures(event).next().map(|(_, cause)| cause)
            }
        }
    }
}

pub(super) fn warnings(recording: &Recording, snapshot: &Snapshot) -> Vec<String> {
    let setup = recording.setup();
    let mut cursor = Cursor::default();
    let acts = recording.trace().acts().take_while(|(position, _)| *position <= snapshot.position);
    let mut all = acts.filter_map(|(began, event)| {
        let Some(&Act::Repair(node)) = event.act() else { return None };
        let name = setup.name(node);
        let outcome = if event.notes.iter().any(|note| matches!(note, Note::ExchangeBegins { .. })) {
            let repair = IncompleteRepair::of(recording.trace(), began, snapshot)?;
            let peers = repair.describe(setup, &|peers| nodes(setup, peers));
            format!("missed {peers}, so replicas may still differ")
        } else {
            let then = recording.snapshot_from(&mut cursor, began);
            let why = match then.nodes[node.index()].state {
                NodeState::Down => "was down",
                NodeState::Paused => "was paused",
                NodeState::Up | NodeState::Joining | NodeState::Leaving | NodeState::Left => {
                    "shared no range with another node"
                }
            };
            format!("did not run: {name} {why}")
        };
        Some(format!("The repair of {name} at {} {outcome}.", event.at))
    });
    let mut named: Vec<String> = all.by_ref().take(NAMED).collect();
    let more = all.count();
    named.extend(
        (more > 0).then(|| format!("{} also missed a peer, or did not run.", count(more, "later repair"))),
    );
    named
}
