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

#[cfg(test)]
mod tests {
    use super::*;
    use ringside_core::Value;
    use ringside_sim::{OperationKind, Scenario, scenario};

    fn sandbox() -> Session {
        let file = scenario::builtin("sandbox").expect("it is built in");
        Session::new(Scenario::parse(file).expect("it is right"))
    }

    fn asked(via: Option<NodeId>, value: Option<&str>) -> Asked {
        let put = |value| OperationKind::Put { value: Value::new(value), context: Asked::CONTEXT };
        Asked { key: Key::new("cart"), via, kind: value.map_or(OperationKind::Get, put) }
    }

    /// Sends a request as the page does, and goes to the end of the run.
    fn ask(session: &mut Session, via: Option<NodeId>, value: Option<&str>) {
        session.ask_as(None, asked(via, value));
        to_end(session);
    }

    fn to_end(session: &mut Session) {
        while session.run_on(10_000) {}
        session.go_to_end();
    }

    /// The last request: its client, the name of its coordinator, its outcome, and the values that it returned.
    fn last(session: &Session) -> (String, String, &'static str, Vec<String>) {
        let recording = session.recording();
        let op = recording.trace().ops.last().expect("there is one");
        let end = op.end.as_ref().expect("it has ended");
        let values = end.returned.iter().flat_map(|returned| returned.values());
        let mut values: Vec<String> = values.map(|value| value.as_str().to_owned()).collect();
        values.sort();
        (op.client.clone(), recording.setup().name(op.via).to_owned(), end.outcome.name(), values)
    }

    #[test]
    fn the_offered_coordinator_is_up() {
        let mut session = sandbox();
        let key = Key::new("cart");
        let walk = session.snapshot().plan.ring().preference(&key, 5);
        for (down, node) in walk.iter().enumerate() {
            assert_eq!(session.offered(&key), Some(*node), "{down} nodes are down");
            session.act(Act::Crash(*node));
        }
        assert_eq!(session.offered(&key), Some(walk[0]), "nobody is up");
    }

    #[test]
    fn a_put_on_each_side_of_a_partition_leaves_both_values() {
        let mut session = sandbox();
        ask(&mut session, None, Some("milk"));
        session.act(Act::Partition(vec![vec![NodeId(0), NodeId(1)]]));
        ask(&mut session, None, Some("oat milk"));
        let (client, via, outcome, _) = last(&session);
        assert_eq!((client.as_str(), outcome), ("client", "ok"), "through {via}");
        ask(&mut session, Some(NodeId(1)), Some("eggs"));
        let (client, via, outcome, _) = last(&session);
        assert_eq!((client.as_str(), via.as_str(), outcome), ("client 2", "B", "ok"));
        ask(&mut session, Some(NodeId(1)), None);
        assert_eq!(last(&session).3, ["eggs"], "this side has replaced the milk");
        ask(&mut session, None, None);
        assert_eq!(last(&session).3, ["oat milk"], "so has the other");
        session.act(Act::Heal);
        // Until the nodes have gossiped, a get may still miss one of the values.
        to_end(&mut session);
        ask(&mut session, None, None);
        assert_eq!(last(&session).3, ["eggs", "oat milk"]);
        assert_eq!(last(&session).0, "client");
    }

    #[test]
    fn each_data_centre_has_a_client() {
        let mut setup = sandbox().recording().setup().clone();
        crate::sites::centres(&mut setup, 2);
        let mut session = Session::new(Scenario { setup, ..Scenario::default() });
        let (key, west) = (Key::new("cart"), NodeId(4));
        let east = session.coordinator(Via::Replica, &key).expect("all are up");
        assert_eq!(session.recording().setup().centre(east), Some("east"));
        let told = session.asks_from(None, &key, west).expect("there are two places");
        assert_eq!(told, "Client 2 asks, in west.");
        ask(&mut session, None, Some("milk"));
        ask(&mut session, Some(west), Some("oat milk"));
        ask(&mut session, None, None);
        assert_eq!(last(&session).3, ["oat milk"], "client 2 has seen the milk");
        for node in 0..3 {
            session.act(Act::Crash(NodeId(node)));
        }
        let left = session.coordinator(Via::Replica, &key).expect("two are up");
        assert_eq!(session.client_at(left), "client 2", "it keeps its name");
    }

    #[test]
    fn puts_on_both_sides_of_a_cut_between_data_centres_leave_both_values() {
        let mut setup = sandbox().recording().setup().clone();
        crate::sites::centres(&mut setup, 2);
        let mut session = Session::new(Scenario { setup, ..Scenario::default() });
        ask(&mut session, None, Some("milk"));
        session.act(Act::Partition(vec![vec![NodeId(0), NodeId(1), NodeId(2)]]));
        ask(&mut session, None, Some("eggs"));
        ask(&mut session, Some(NodeId(4)), Some("cheese"));
        session.act(Act::Heal);
        to_end(&mut session);
        ask(&mut session, None, None);
        assert_eq!(last(&session).3, ["cheese", "eggs"]);
    }

    #[test]
    fn a_client_that_asks_any_node_asks_each_in_turn() {
        let mut session = sandbox();
        let key = Key::new("cart");
        session.act(Act::Crash(NodeId(1)));
        let mut asked = Vec::new();
        for _ in 0..5 {
            let via = session.coordinator(Via::Any, &key).expect("four are up");
            asked.push(via.0);
            ask(&mut session, Some(via), None);
        }
        assert_eq!(asked, [0, 2, 3, 4, 0]);
    }

    #[test]
    fn in_a_partition_the_page_says_who_asks() {
        let mut session = sandbox();
        let (key, one, other) = (Key::new("cart"), NodeId(0), NodeId(2));
        assert_eq!(session.asks_from(None, &key, one), None);
        session.act(Act::Partition(vec![vec![NodeId(0), NodeId(1)]]));
        let told = |client, via| session.asks_from(client, &key, via).expect("the network is split");
        assert_eq!(told(None, one), "Client 2 asks, on the side of A and B.");
        assert_eq!(
            told(None, other),
            "The client asks, on the side of C, D and E. To ask on the other side, choose the coordinator B."
        );
        assert_eq!(told(Some("alice"), other), "Alice asks, on the side of C, D and E.");
    }
}
