//! The client that sends a visitor's request, and the node that it asks.
//!
//! Each datacenter has its own client. Without datacenters, each side of a partition has one: a shared client would carry the context of
//! one side's write to the other side and supersede it, so no conflict would show.

use super::client_groups::ClientGroups;
use crate::activity::workbench::Via;
use crate::run::{CLIENT, Run};
use ringside_core::{Key, NodeId};
use ringside_scene::text;
use ringside_sim::race::Race;
use ringside_sim::{Act, Carried, NodeState, Op, OpOutcome, Placed, What};

/// The most nodes of a side that are listed by name; a larger side is given as a count.
const NAMED: usize = 6;
/// The playground's names for the clients on the second and later sides of a partition. Its opening introduces the first name.
const PEOPLE: [&str; 4] = [Race::READER, "Carol", "Dave", "Erin"];

/// The node that a request for this key goes to; `None` if the ring has no nodes.
pub(crate) fn coordinator(run: &Run, via: Via, key: &Key) -> Option<NodeId> {
    match via {
        // The choice may come from another run, on a larger ring.
        Via::Node(node) if run.has_node(node) => Some(node),
        Via::Replica | Via::Node(_) => node_of_task(run, key).or_else(|| default_coordinator(run, key)),
        Via::Any => {
            let groups = groups(run);
            in_turn(run, |node| groups.is_home(node)).or_else(|| default_coordinator(run, key))
        }
    }
}

/// The coordinator among `nodes` for a request for this key, from a client that is local to those nodes.
pub(crate) fn coordinator_among(run: &Run, nodes: &[NodeId], via: Via, key: &Key) -> Option<NodeId> {
    let is_near = |node: NodeId| nodes.contains(&node);
    let chosen = match via {
        Via::Node(node) => Some(node).filter(|node| is_near(*node)),
        Via::Any => in_turn(run, is_near),
        Via::Replica => None,
    };
    chosen.or_else(|| run.snapshot().first_up(key, is_near)).or_else(|| nodes.first().copied())
}

/// The first replica of a key that is up or, if none is, the next node that is. Only nodes in the default client's group are
/// considered, unless all nodes are down.
pub(crate) fn default_coordinator(run: &Run, key: &Key) -> Option<NodeId> {
    let snapshot = run.snapshot();
    let groups = groups(run);
    let first_up = snapshot.first_up(key, |node| groups.is_home(node));
    first_up.or_else(|| snapshot.plan.ring().preference(key, 1).first().copied())
}

/// The coordinator of the current task's requests for this key, if they all use the same node and it is running.
pub(super) fn node_of_task(run: &Run, key: &Key) -> Option<NodeId> {
    let mut nodes = run.stop()?.1.deeds().filter_map(|deed| {
        let Act::Operation(operation) = &deed.act else { return None };
        (operation.key == *key).then_some(operation.via)
    });
    let first = nodes.next()?;
    (nodes.all(|node| node == first) && run.snapshot().nodes.get(first.index())?.runs()).then_some(first)
}

/// The next running node that satisfies `wanted`, in round-robin order.
fn in_turn(run: &Run, wanted: impl Fn(NodeId) -> bool) -> Option<NodeId> {
    let snapshot = run.snapshot();
    let nodes = snapshot.nodes.iter().filter(|node| node.runs() && wanted(node.id));
    let nodes: Vec<NodeId> = nodes.map(|node| node.id).collect();
    nodes.get(run.requests_begun() % nodes.len().max(1)).copied()
}

/// The client that asks this node, unless the visitor chose one.
pub(crate) fn client_at(run: &Run, via: NodeId) -> String {
    client_of_group(run, groups(run).client(via))
}

/// The client of the group with this index.
pub(super) fn client_of_group(run: &Run, group: usize) -> String {
    let Some(further) = group.checked_sub(1) else { return CLIENT.to_owned() };
    let has_people = run.is_preloaded() && run.recording().setup().centres.is_empty();
    let person = PEOPLE.get(further).filter(|_| has_people);
    person.map_or_else(|| format!("{CLIENT} {}", group + 1), |name| (*name).to_owned())
}

/// Text that says which client sends a request through `via`, where that client is, and how to send from another group. `None` if there
/// are neither datacenters nor a partition.
pub(crate) fn asks_from(run: &Run, client: Option<&str>, key: &Key, via: NodeId) -> Option<String> {
    let snapshot = run.snapshot();
    let groups = groups(run);
    let setup = run.recording().setup();
    let own_group = groups.of(via)?;
    let place = if let Some(centre) = setup.centre(via) {
        format!("in {centre}")
    } else {
        let members = snapshot.nodes.iter().filter(|node| node.state != NodeState::Left);
        let side = members.filter(|node| groups.of(node.id) == Some(own_group));
        let names: Vec<String> = side.map(|node| setup.name(node.id).to_owned()).collect();
        let side = if names.len() > NAMED { format!("{} nodes", names.len()) } else { text::list(names) };
        format!("on the side of {side}")
    };
    let client = client.map_or_else(|| client_at(run, via), str::to_owned);
    let who = format!("{} asks, {place}.", text::client_first(&client));
    // The advice names a replica, since another coordinator may pass the request on to a replica that it cannot reach.
    let other = groups
        .others(own_group)
        .find_map(|other| snapshot.first_up(key, |node| groups.of(node) == Some(other)));
    let Some(other) = other.filter(|_| client == CLIENT) else { return Some(who) };
    let there = setup.centre(other).map_or("on the other side".to_owned(), |name| format!("in {name}"));
    Some(format!("{who} To ask {there}, choose the coordinator {}.", setup.name(other)))
}

fn groups(run: &Run) -> ClientGroups {
    ClientGroups::new(run.recording().setup(), &run.snapshot())
}

/// The context of a write by a group's client. Its first write carries what the default client has seen (before the partition, if there
/// is one), so that both clients update the same value.
pub(super) fn context_of(run: &Run, client: &str, key: &Key) -> Carried {
    let here = run.position();
    let acts = run.recording().trace().acts().take_while(|(position, _)| *position <= here);
    let partitions = acts.filter(|(_, event)| matches!(event.act(), Some(Act::Partition(_))));
    let split = partitions.last().map_or(0, |(position, _)| position);
    // Without datacenters, this client exists only since the partition, so its earlier requests do not count. What the default client
    // has seen since the partition is not shared.
    let exists_since = if run.recording().setup().centres.is_empty() { split } else { 0 };
    let shared_until = if run.snapshot().is_split() { split } else { here };
    let seen = if client == CLIENT {
        // The visitor has watched the write of an experiment, and means to replace it.
        last_success(run, Race::WRITER, key, shared_until).filter(|put| {
            let is_manual = |placed: &Placed| placed.after + 1 == put.start_at;
            let is_latest =
                last_success(run, CLIENT, key, here).is_none_or(|own| own.start_at < put.start_at);
            is_latest && run.recording().acts().iter().any(is_manual)
        })
    } else {
        let has_own =
            last_success(run, client, key, here).is_some_and(|op| op.end_by(exists_since).is_none());
        last_success(run, CLIENT, key, shared_until).filter(|_| !has_own)
    };
    seen.map_or(Carried::Session, |op| Carried::Of(op.id.clone()))
}

/// A client's last request for a key that has succeeded by position `until`.
fn last_success<'a>(run: &'a Run, client: &str, key: &Key, until: u64) -> Option<&'a Op> {
    let trace = run.recording().trace();
    let requests =
        trace.acts().take_while(|(position, _)| *position <= run.position()).filter_map(|(_, event)| {
            let What::Act { request, .. } = event.what else { return None };
            trace.op(request?)
        });
    let own = requests.filter(|op| op.client == client && op.key == *key);
    own.filter(|op| op.end_by(until).is_some_and(|end| end.outcome == OpOutcome::Ok)).last()
}
