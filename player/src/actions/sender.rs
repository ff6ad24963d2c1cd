//! The client that sends a visitor's request, and the node that it asks.
//!
//! Each datacenter has its own client. Without datacenters, each side of a partition has one: a shared client would carry the context of
//! one side's write to the other side and supersede it, so no conflict would show.

use crate::actions::client_groups::ClientGroups;
use crate::{Asked, Session};
use ringside_core::{Key, NodeId};
use ringside_scene::{Scene, text};
use ringside_sim::race::Race;
use ringside_sim::{Act, Carried, NodeState, Op, OpOutcome, Placed, Snapshot, What};

/// The most nodes of a side that are listed by name; a larger side is given as a count.
const NAMED: usize = 6;
/// The clients on the further sides of a partition in the playground, whose opening has introduced the first of them.
const PEOPLE: [&str; 4] = [Race::READER, "Carol", "Dave", "Erin"];

/// The node that a client sends its requests to.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
#[non_exhaustive]
pub enum Via {
    /// A replica of the key: the client knows the ring.
    #[default]
    Replica,
    /// Any node, in turn, as behind a load balancer.
    Any,
    /// A specific node.
    Node(NodeId),
}

impl Session {
    /// The node that a request for this key goes to; `None` if the ring has no nodes.
    pub fn coordinator(&self, via: Via, key: &Key) -> Option<NodeId> {
        match via {
            // The choice may come from another run, on a larger ring.
            Via::Node(node) if node.index() < self.recording().setup().names.len() => Some(node),
            Via::Replica | Via::Node(_) => self.node_of_task(key).or_else(|| self.offered(key)),
            Via::Any => {
                let snapshot = self.snapshot();
                let places = self.places(&snapshot);
                self.in_turn(|node| places.is_home(node)).or_else(|| self.offered(key))
            }
        }
    }

    /// The coordinator among `nodes` for a request for this key, from a client local to those nodes.
    pub fn coordinator_among(&self, nodes: &[NodeId], via: Via, key: &Key) -> Option<NodeId> {
        let near = |node: NodeId| nodes.contains(&node);
        let chosen = match via {
            Via::Node(node) => Some(node).filter(|node| near(*node)),
            Via::Any => self.in_turn(near),
            Via::Replica => None,
        };
        let replica = || self.snapshot().first_up(key, near);
        chosen.or_else(replica).or_else(|| nodes.first().copied())
    }

    /// The default coordinator for a key: its first replica that is up or, if none is, the next node that is. Only nodes in the default
    /// client's group are considered, unless all nodes are down.
    pub fn offered(&self, key: &Key) -> Option<NodeId> {
        let snapshot = self.snapshot();
        let places = self.places(&snapshot);
        let offered = snapshot.first_up(key, |node| places.is_home(node));
        offered.or_else(|| snapshot.plan.ring().preference(key, 1).first().copied())
    }

    /// The coordinator of the current task's requests for this key, if they all use the same node and it is running.
    pub(super) fn node_of_task(&self, key: &Key) -> Option<NodeId> {
        let mut nodes = self.stop()?.1.deeds().filter_map(|deed| {
            let Act::Operation(operation) = &deed.act else { return None };
            (operation.key == *key).then_some(operation.via)
        });
        let first = nodes.next()?;
        (nodes.all(|node| node == first) && self.snapshot().nodes.get(first.index())?.runs()).then_some(first)
    }

    /// The next running node that satisfies `wanted`, in round-robin order.
    fn in_turn(&self, wanted: impl Fn(NodeId) -> bool) -> Option<NodeId> {
        let snapshot = self.snapshot();
        let nodes = snapshot.nodes.iter().filter(|node| node.runs() && wanted(node.id));
        let nodes: Vec<NodeId> = nodes.map(|node| node.id).collect();
        nodes.get(self.run.asked() % nodes.len().max(1)).copied()
    }

    /// The client that asks this node, unless the visitor chose one.
    pub fn client_at(&self, via: NodeId) -> String {
        self.client_of_group(self.places(&self.snapshot()).client(via))
    }

    /// The client of the group with this index.
    pub(crate) fn client_of_group(&self, group: usize) -> String {
        let Some(further) = group.checked_sub(1) else { return Self::CLIENT.to_owned() };
        let has_people = self.is_preloaded() && self.recording().setup().centres.is_empty();
        let person = PEOPLE.get(further).filter(|_| has_people);
        person.map_or_else(|| format!("{} {}", Self::CLIENT, group + 1), |name| (*name).to_owned())
    }

    /// Text that says which client sends a request through `via`, where that client is, and how to send from another group. `None` if there
    /// are neither datacenters nor a partition.
    pub fn asks_from(&self, client: Option<&str>, key: &Key, via: NodeId) -> Option<String> {
        let snapshot = self.snapshot();
        let (places, setup) = (self.places(&snapshot), self.recording().setup());
        let here = places.of(via)?;
        let there = if let Some(centre) = setup.centre(via) {
            format!("in {centre}")
        } else {
            let members = snapshot.nodes.iter().filter(|node| node.state != NodeState::Left);
            let side: Vec<String> = members
                .filter(|node| places.of(node.id) == Some(here))
                .map(|node| setup.name(node.id).to_owned())
                .collect();
            let side = if side.len() > NAMED { format!("{} nodes", side.len()) } else { text::list(side) };
            format!("on the side of {side}")
        };
        let chosen = client.map_or_else(|| self.client_at(via), str::to_owned);
        let told = format!("{} asks, {there}.", text::client_first(&chosen));
        // A coordinator that is no replica may pass the request on to one that it cannot reach.
        let other = places
            .others(here)
            .find_map(|other| snapshot.first_up(key, |node| places.of(node) == Some(other)));
        Some(match other.filter(|_| chosen == Self::CLIENT) {
            Some(other) => {
                let there =
                    setup.centre(other).map_or("on the other side".to_owned(), |name| format!("in {name}"));
                format!("{told} To ask {there}, choose the coordinator {}.", setup.name(other))
            }
            None => told,
        })
    }

    /// Says who sends the scene's request, if that is the first of a client that a partition has brought.
    pub(crate) fn new_client(&self, scene: &Scene<'_>) -> Option<String> {
        let view = scene.view();
        let op = view.op().filter(|op| op.client != Self::CLIENT && self.running_experiment().is_none())?;
        let acts = self.recording().acts();
        let before = &acts[..acts.iter().position(|placed| placed.after + 1 == op.start_at)?];
        let split = before.iter().rposition(|placed| matches!(placed.act, Act::Partition(_)))?;
        let is_its =
            |placed: &Placed| matches!(&placed.act, Act::Operation(earlier) if earlier.client == op.client);
        let is_new = view.snapshot.is_split() && !before[split..].iter().any(is_its);
        (is_new && scene.path_of_subject().is_some()).then(|| {
            format!(
                "{} is a client on {}’s side of the partition.",
                text::client_first(&op.client),
                view.name(op.via)
            )
        })
    }

    fn places(&self, snapshot: &Snapshot) -> ClientGroups {
        ClientGroups::new(self.recording().setup(), snapshot)
    }

    /// The context of a write by a group's client. Its first write carries what the default client has seen (before the partition, if there
    /// is one), so that both clients update the same value.
    pub(crate) fn carried(&self, client: &str, key: &Key) -> Carried {
        let (here, trace) = (self.position(), self.recording().trace());
        let acts = || trace.acts().take_while(|(position, _)| *position <= here);
        let parts = |event: &What| matches!(event, What::Act { act: Act::Partition(_), .. });
        let split = acts().filter(|(_, event)| parts(&event.what)).last().map_or(0, |(position, _)| position);
        // Without datacenters, this client exists only since the partition, so its earlier requests do not count. What the default client
        // has seen since the partition is not shared.
        let since = if self.recording().setup().centres.is_empty() { split } else { 0 };
        let shared = if self.snapshot().is_split() { split } else { here };
        let answered = |name: &str, until: u64| -> Option<&Op> {
            let requests = acts().filter_map(|(_, event)| {
                let What::Act { request: Some(request), .. } = &event.what else { return None };
                trace.op(*request)
            });
            let by = requests.filter(|op| op.client == name && op.key == *key);
            by.filter(|op| op.end_by(until).is_some_and(|end| end.outcome == OpOutcome::Ok)).last()
        };
        // The visitor has watched the write of an experiment, and means to replace it.
        let watched = answered(Race::WRITER, shared).filter(|put| {
            let is_manual = |placed: &Placed| placed.after + 1 == put.start_at;
            let is_latest = answered(Self::CLIENT, here).is_none_or(|own| own.start_at < put.start_at);
            client == Self::CLIENT && is_latest && self.recording().acts().iter().any(is_manual)
        });
        if let Some(put) = watched {
            return Carried::Of(put.id.clone());
        }
        let own = answered(client, here).filter(|op| op.end_by(since).is_none());
        match answered(Self::CLIENT, shared).filter(|_| client != Self::CLIENT && own.is_none()) {
            Some(before) => Carried::Of(before.id.clone()),
            None => Asked::CONTEXT,
        }
    }
}
