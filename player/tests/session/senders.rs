//! The client that sends a visitor's request, and the node that it asks.

use crate::common::{Visit, open, through, workbench};
use ringside_core::{Key, NodeId};
use ringside_player::{Action, Request, Seek, Session, Via, sites};
use ringside_sim::Act;

/// Sends a request as the page does, and goes to the end of the run.
fn ask(session: &mut Session, via: Option<NodeId>, value: Option<&str>) {
    let request = value.map_or_else(|| Request::get("cart"), |value| Request::put("cart", value));
    session.send(through(session, via, request));
    to_end(session);
}

fn to_end(session: &mut Session) {
    session.simulate_all();
    session.send(Seek::TowardsEnd);
}

/// The last request: its client, the name of its coordinator, its outcome, and the values that it returned.
fn last(session: &Session) -> (String, String, &'static str, Vec<String>) {
    let recording = session.recording();
    let op = recording.trace().ops().last().expect("there is one");
    let end = op.end.as_ref().expect("it has ended");
    let values = end.returned.iter().flat_map(|returned| returned.values());
    let mut values: Vec<String> = values.map(|value| value.as_str().to_owned()).collect();
    values.sort();
    (op.client.clone(), recording.setup().name(op.via).to_owned(), end.outcome.name(), values)
}

#[test]
fn the_offered_coordinator_is_up() {
    let mut session = workbench(open("sandbox"));
    let key = Key::new("cart");
    let walk = session.snapshot().plan.ring().preference(&key, 5);
    for (down, node) in walk.iter().enumerate() {
        assert_eq!(session.offered(&key), Some(*node), "{down} nodes are down");
        session.send_paused(Action::Act(Act::Crash(*node)));
    }
    assert_eq!(session.offered(&key), Some(walk[0]), "nobody is up");
}

#[test]
fn a_put_on_each_side_of_a_partition_leaves_both_values() {
    let mut session = workbench(open("sandbox"));
    ask(&mut session, None, Some("milk"));
    session.send_paused(Action::Act(Act::Partition(vec![vec![NodeId(0), NodeId(1)]])));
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
    session.send_paused(Action::Act(Act::Heal));
    // Until the nodes have gossiped, a get may still miss one of the values.
    to_end(&mut session);
    ask(&mut session, None, None);
    assert_eq!(last(&session).3, ["eggs", "oat milk"]);
    assert_eq!(last(&session).0, "client");
}

#[test]
fn each_data_centre_has_a_client() {
    let mut setup = open("sandbox").recording().setup().clone();
    sites::centres(&mut setup, 2);
    let mut session = workbench(Session::open(setup.into(), Vec::new()));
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
        session.send_paused(Action::Act(Act::Crash(NodeId(node))));
    }
    let left = session.coordinator(Via::Replica, &key).expect("two are up");
    assert_eq!(session.client_at(left), "client 2", "it keeps its name");
}

#[test]
fn puts_on_both_sides_of_a_cut_between_data_centres_leave_both_values() {
    let mut setup = open("sandbox").recording().setup().clone();
    sites::centres(&mut setup, 2);
    let mut session = workbench(Session::open(setup.into(), Vec::new()));
    ask(&mut session, None, Some("milk"));
    session.send_paused(Action::Act(Act::Partition(vec![vec![NodeId(0), NodeId(1), NodeId(2)]])));
    ask(&mut session, None, Some("eggs"));
    ask(&mut session, Some(NodeId(4)), Some("cheese"));
    session.send_paused(Action::Act(Act::Heal));
    to_end(&mut session);
    ask(&mut session, None, None);
    assert_eq!(last(&session).3, ["cheese", "eggs"]);
}

#[test]
fn a_client_that_asks_any_node_asks_each_in_turn() {
    let mut session = workbench(open("sandbox"));
    let key = Key::new("cart");
    session.send_paused(Action::Act(Act::Crash(NodeId(1))));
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
    let mut session = workbench(open("sandbox"));
    let (key, one, other) = (Key::new("cart"), NodeId(0), NodeId(2));
    assert_eq!(session.asks_from(None, &key, one), None);
    session.send_paused(Action::Act(Act::Partition(vec![vec![NodeId(0), NodeId(1)]])));
    let told = |client, via| session.asks_from(client, &key, via).expect("the network is split");
    assert_eq!(told(None, one), "Client 2 asks, on the side of A and B.");
    assert_eq!(
        told(None, other),
        "The client asks, on the side of C, D and E. To ask on the other side, choose the coordinator B."
    );
    assert_eq!(told(Some("alice"), other), "Alice asks, on the side of C, D and E.");
}
