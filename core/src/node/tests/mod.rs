//! Tests that deliver each message explicitly: the test plays the network.

mod anti_entropy;
mod any_coordinator;
mod blocking;
mod gets;
mod gossip;
mod hints;
mod levels;
mod members;
mod puts;
mod read_fanout;
mod timers;
mod tombstones;

use super::note::Note;
use super::outbox::{Answer, Ask, Out, Refusal, Request};
use super::*;
use crate::config::ReadRepair;
use crate::id::{Key, RequestId, Value};
use crate::ring::{Placement, Ring};
use crate::time::Span;
use crate::version::Context;
use alloc::vec::Vec;

/// Five nodes, of which the key `cart` has three replicas.
struct Bench {
    nodes: Vec<Node>,
    /// The preference list of the key, then the others.
    list: Vec<NodeId>,
    founders: Founders,
    now: Now,
    wire: Vec<Envelope>,
    notes: Vec<(NodeId, Note)>,
    answers: Vec<(RequestId, Answer)>,
}

fn cart() -> Key {
    Key::new("cart")
}

fn put(value: &str, context: Option<Context>) -> Ask {
    Ask::Put { value: Value::new(value), context }
}

impl Bench {
    fn new(config: &Config) -> Self {
        let names = ["A", "B", "C", "D", "E"];
        let members: Vec<(NodeId, &str)> = (0..).map(NodeId).zip(names).collect();
        let ring = Arc::new(Ring::new(Placement::Random, 8, 0, &members));
        Self::of(config, &Founders::named(Arc::clone(&ring), &members))
    }

    /// The nodes of these founders.
    fn of(config: &Config, founders: &Founders) -> Self {
        let start = |id: &NodeId| {
            let start = Start { id: *id, ..Start::default() };
            Node::new(start, config.clone(), founders.clone(), Disk::default())
        };
        let ring = founders.ring();
        Self {
            nodes: ring.members().iter().map(start).collect(),
            list: ring.walk(crate::hash::position(&cart())).map(|token| token.node).collect(),
            founders: founders.clone(),
            now: Now::default(),
            wire: Vec::new(),
            notes: Vec::new(),
            answers: Vec::new(),
        }
    }

    fn with(read_repair: ReadRepair, r: u32, w: u32) -> Self {
        Self::new(&Config { r, w, read_repair, ..Config::bare() })
    }

    fn handle(&mut self, node: NodeId, input: Input) {
        let mut out = Outbox::new();
        self.nodes[node.index()].handle(self.now, input, &mut out);
        for item in out.drain() {
            match item {
                Out::Send(envelope) => self.wire.push(envelope),
                Out::Note(note) => self.notes.push((node, note)),
                Out::Reply(request, answer) => self.answers.push((request, answer)),
            }
        }
    }

    /// A node starts again with this disk.
    fn restart(&mut self, node: NodeId, disk: Disk) {
        let before = &self.nodes[node.index()];
        let (boot, seed) = (before.actor().boot + 1, u64::from(node.0) + 1);
        let start = Start { id: node, boot, seed, at: self.now.mono };
        self.nodes[node.index()] = Node::new(start, before.config().clone(), self.founders.clone(), disk);
    }

    /// A client asks the `at`-th node of the walk for something about the key.
    fn ask(&mut self, at: usize, id: u64, ask: Ask) {
        self.handle(self.list[at], Input::Asked(Request { id: RequestId(id), key: cart(), ask }));
    }

    /// Delivers the first message of this kind to the `to`-th node of the walk.
    fn deliver(&mut self, kind: Kind, to: usize) {
        let wanted = |envelope: &Envelope| envelope.message.kind() == kind && envelope.to == self.list[to];
        let at = self.wire.iter().position(wanted).expect("such a message is on its way");
        let envelope = self.wire.remove(at);
        self.handle(envelope.to, Input::Delivered(envelope));
    }

    /// Delivers the first message of this kind that comes from the `from`-th node of the walk.
    fn deliver_from(&mut self, kind: Kind, from: usize) {
        let wanted =
            |envelope: &Envelope| envelope.message.kind() == kind && envelope.from == self.list[from];
        let at = self.wire.iter().position(wanted).expect("such a message is on its way");
        let envelope = self.wire.remove(at);
        self.handle(envelope.to, Input::Delivered(envelope));
    }

    /// Delivers everything, and what follows from it, in order.
    fn deliver_all(&mut self) {
        self.deliver_where(|_| true);
    }

    /// Delivers what `passes`, and what follows from it, in order. The rest is lost.
    fn deliver_where(&mut self, passes: impl Fn(&Envelope) -> bool) {
        while !self.wire.is_empty() {
            let envelope = self.wire.remove(0);
            if passes(&envelope) {
                self.handle(envelope.to, Input::Delivered(envelope));
            }
        }
    }

    fn pass(&mut self, span: Span) {
        self.now = Now::at(self.now.mono + span);
        for node in self.list.clone() {
            self.handle(node, Input::Woke);
        }
    }

    /// Advances one second, in which the `at`-th node of the walk receives heartbeats from all nodes but these.
    fn silence(&mut self, at: usize, down: &[usize]) {
        self.now = Now::at(self.now.mono + Span::from_secs(1));
        self.hears(at, down);
    }

    /// Gives the `at`-th node of the walk heartbeats from all nodes but these.
    fn hears(&mut self, at: usize, down: &[usize]) {
        let down: Vec<NodeId> = down.iter().map(|at| self.list[*at]).collect();
        let me = self.list[at];
        let up = self.list.iter().filter(|node| **node != me && !down.contains(node));
        let news: Vec<(NodeId, bool)> = up.map(|node| (*node, false)).collect();
        let mut out = Outbox::new();
        let node = &mut self.nodes[me.index()];
        node.detector.settle(self.now.mono, &mut out);
        node.detector.on_heartbeats(self.now.mono, &node.config, &news, &mut out);
    }

    /// How many such notes there are.
    fn noted(&self, wanted: impl Fn(&Note) -> bool) -> usize {
        self.notes.iter().filter(|(_, note)| wanted(note)).count()
    }

    /// The nodes to which messages of this kind are on their way.
    fn sent(&self, kind: Kind) -> Vec<NodeId> {
        self.wire
            .iter()
            .filter(|envelope| envelope.message.kind() == kind)
            .map(|envelope| envelope.to)
            .collect()
    }

    fn outcome(&self, id: u64) -> Option<&outbox::Outcome> {
        let of = |(request, _): &&(RequestId, Answer)| *request == RequestId(id);
        assert!(self.answers.iter().filter(of).count() <= 1, "a client is answered once");
        self.answers.iter().find(of).map(|(_, answer)| &answer.outcome)
    }

    /// The values that the get with this number found.
    fn found(&self, id: u64) -> Vec<&str> {
        match self.outcome(id) {
            Some(outbox::Outcome::Found(versions)) => versions.values().map(Value::as_str).collect(),
            other => panic!("get {id} found nothing: {other:?}"),
        }
    }

    /// The context in the answer with this number.
    fn context(&self, id: u64) -> Option<Context> {
        match self.outcome(id) {
            Some(outbox::Outcome::Found(versions) | outbox::Outcome::Stored(versions)) => {
                Some(Context::new(cart(), versions.clock().clone()))
            }
            other => panic!("answer {id} carries no context: {other:?}"),
        }
    }

    /// The values that the `at`-th node of the walk stores.
    fn stored(&self, at: usize) -> Vec<&str> {
        let store = self.nodes[self.list[at].index()].store();
        store.get(&cart()).map(|versions| versions.values().map(Value::as_str).collect()).unwrap_or_default()
    }

    fn ignored(&self) -> Vec<Ignored> {
        let why = |(_, note): &(NodeId, Note)| {
            if let Note::Ignored { why, .. } = note { Some(*why) } else { None }
        };
        self.notes.iter().filter_map(why).collect()
    }
}
