//! Repairs that did not run, failed, or missed a peer. An exchange has no timeout and no retry, so no node reports that.

use crate::check::words::nodes;
use crate::history::peers::unreachable_peers;
use crate::history::snapshot::{NodeState, Snapshot};
use crate::history::trace::{Event, Loss, Trace, What};
use crate::model::act::Act;
use crate::model::references::MessageId;
use crate::model::setup::Setup;
use crate::recording::{Cursor, Recording};
use crate::support::lists::list;
use crate::support::plural::count;
use ringside_core::node::note::Ignored;
use ringside_core::{Kind, NodeId, Note, Wake};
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
    /// The repair, or its second pass, that began with the event at position `began`, if it has missed a peer by the snapshot. An
    /// exchange that is merely in flight has not missed its peer.
    #[must_use]
    pub fn of(recording: &Recording, began: u64, snapshot: &Snapshot) -> Option<Self> {
        let trace = recording.trace();
        let event = trace.event(began).filter(|_| began <= snapshot.position)?;
        let node = repairing_node(event)?;
        let exchanges = Exchanges { trace, snapshot, node };
        let mut failures: Vec<(NodeId, Cause)> = exchanges.failures(event).collect();
        if failures.is_empty() && recording.setup().repairs_all_replicas() && event.act().is_some() {
            let cause = exchanges.stop_before_second_pass(began, event)?;
            failures.extend(peers(event).map(|peer| (peer, cause)));
        }
        Self::missing(node, failures)
    }

    /// The repair of `node` at the moment of a snapshot, if it fails at once because it needs a peer that it cannot reach.
    #[must_use]
    pub fn blocked(setup: &Setup, snapshot: &Snapshot, node: NodeId) -> Option<Self> {
        let with_cause = |peer: NodeId| match &snapshot.nodes[peer.index()] {
            it if it.state == NodeState::Paused => (peer, Cause::PeerPaused),
            it if it.runs() => (peer, Cause::Cut),
            _ => (peer, Cause::PeerDown),
        };
        let peers = setup.repairs_all_replicas().then(|| unreachable_peers(snapshot, node))?;
        Self::missing(node, peers.into_iter().map(with_cause).collect())
    }

    fn missing(node: NodeId, failures: Vec<(NodeId, Cause)>) -> Option<Self> {
        let mut missed: BTreeMap<Cause, Vec<NodeId>> = BTreeMap::new();
        for (peer, cause) in failures {
            missed.entry(cause).or_default().push(peer);
        }
        (!missed.is_empty()).then_some(Self { node, missed })
    }

    /// Whether it cannot end any more, and so has failed where a repair [must cover all replicas](Setup::repairs_all_replicas).
    #[must_use]
    pub fn has_failed(&self, setup: &Setup) -> bool {
        setup.repairs_all_replicas() && self.awaited().len() < self.peers().len()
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

/// The node that begins a repair, or its second pass, in this event.
fn repairing_node(event: &Event) -> Option<NodeId> {
    if let What::Woke(node, Wake::SecondPass) = &event.what {
        return Some(*node);
    }
    if let Act::Repair(node) = event.act()? { Some(*node) } else { None }
}

/// The peers with which an event begins exchanges.
fn peers(event: &Event) -> impl Iterator<Item = NodeId> {
    event
        .notes
        .iter()
        .filter_map(|note| if let Note::ExchangeBegins { with, .. } = note { Some(*with) } else { None })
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

    /// How the repairing node has stopped during a first pass that lost no message, and so makes no second one.
    fn stop_before_second_pass(&self, began: u64, event: &Event) -> Option<Cause> {
        let during = began..=self.end(event).min(self.snapshot.position);
        let is_paused = self.snapshot.nodes[self.node.index()].state == NodeState::Paused;
        let acts = self.trace.acts().filter(|(position, _)| during.contains(position));
        let causes = acts.filter_map(|(_, event)| match event.act()? {
            act if act.stops() == Some(self.node) => Some(Cause::OwnCrash),
            act => (is_paused && *act == Act::Pause(self.node)).then_some(Cause::OwnPause),
        });
        causes.min()
    }

    /// The position at which the last message that follows from an event arrives; `u64::MAX` if that is not known yet.
    fn end(&self, event: &Event) -> u64 {
        let messages = event.sent.iter().map(|id| self.trace.message(*id));
        let ends =
            messages.filter(|message| message.envelope.message.kind() == Kind::Merkle).map(|message| {
                let Some(fate) = message.fate else { return u64::MAX };
                let arrival = self.trace.event(fate.position).filter(|_| fate.lost.is_none());
                arrival.map_or(0, |event| self.end(event)).max(fate.position)
            });
        ends.max().unwrap_or(0)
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
            Some(Loss::Chance | Loss::Dropped | Loss::Corrupted | Loss::Expired | Loss::Shed) => {
                Some(Cause::Lost)
            }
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

/// The positions at which repairs and their second passes begin, up to `until`.
fn beginnings(recording: &Recording, until: u64) -> impl Iterator<Item = (u64, &Event, NodeId)> {
    let trace = recording.trace();
    let first = trace.acts().find(|(_, event)| repairing_node(event).is_some());
    let positions = first.into_iter().flat_map(move |(first, _)| first..=until);
    positions.filter_map(|position| {
        let event = trace.event(position)?;
        Some((position, event, repairing_node(event)?))
    })
}

pub(super) fn warnings(recording: &Recording, snapshot: &Snapshot) -> Vec<String> {
    let setup = recording.setup();
    let mut cursor = Cursor::default();
    let describe = |repair: &IncompleteRepair| repair.describe(setup, &|peers| nodes(setup, peers));
    let mut all = beginnings(recording, snapshot.position).filter_map(|(began, event, node)| {
        let name = setup.name(node);
        let outcome = if peers(event).next().is_some() {
            let repair = IncompleteRepair::of(recording, began, snapshot)?;
            let failed = if repair.has_failed(setup) { "failed: it " } else { "" };
            format!("{failed}missed {}, so replicas may still differ", describe(&repair))
        } else {
            let then = recording.snapshot_from(&mut cursor, began);
            match (IncompleteRepair::blocked(setup, &then, node), then.nodes[node.index()].state) {
                (Some(repair), _) => format!("failed, and changed nothing: it needs {}", describe(&repair)),
                (None, NodeState::Down) => format!("did not run: {name} was down"),
                (None, NodeState::Paused) => format!("did not run: {name} was paused"),
                (None, NodeState::Up | NodeState::Joining | NodeState::Leaving | NodeState::Left) => {
                    format!("did not run: {name} shared no range with another node")
                }
            }
        };
        let pass = if event.act().is_some() { "repair" } else { "second pass of the repair" };
        Some(format!("The {pass} of {name} at {} {outcome}.", event.at))
    });
    let mut named: Vec<String> = all.by_ref().take(NAMED).collect();
    let more = all.count();
    named.extend(
        (more > 0).then(|| format!("{} also missed a peer, or did not run.", count(more, "later repair"))),
    );
    named
}
