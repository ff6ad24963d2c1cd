//! The visitor's own cluster as a key-value store: its keys, what its nodes hold, and its clients.

use crate::common::{DESKTOP, Visit, look, open, play_last_step, texts};
use ringside_core::{Key, Kind, NodeId};
use ringside_player::{Action, Intent, Request, Seek, Session, Until};
use ringside_scene::{Experiment, StageView, Thing};
use ringside_sim::Act;
use ringside_sim::scenario::PLAYGROUND;

fn with_keys(keys: &[&str]) -> Session {
    let mut session = open(PLAYGROUND);
    play_last_step(&mut session);
    session.reduce_motion(true);
    for key in keys {
        session.handle(Action::Ask(Request::put(key, "ripe"))).expect("it is valid");
    }
    session
}

fn selectable(session: &Session) -> Vec<Thing> {
    let size = StageView::RING.fit(DESKTOP).0;
    let areas = look(session, |scene| {
        [StageView::RING.still(scene, size).areas, StageView::RING.moving(scene, size).areas]
    });
    areas.concat().into_iter().map(|area| area.thing).collect()
}

#[test]
fn every_key_that_was_put_stays_on_the_ring_until_undo() {
    let keys = ["apple", "pear", "plum", "fig", "kiwi", "lime"];
    let mut session = with_keys(&keys);
    session.handle(Action::Act(Act::Crash(NodeId(3)))).unwrap();
    for key in keys.into_iter().chain(["cart"]) {
        assert!(selectable(&session).contains(&Thing::Key(Key::new(key))), "{key}");
        assert!(texts(&session, StageView::RING).iter().any(|text| text.starts_with(key)), "{key}");
    }
    (0..2).for_each(|_| session.handle(Intent::Undo).unwrap());
    assert!(!selectable(&session).contains(&Thing::Key(Key::new("lime"))));
}

#[test]
fn a_typed_key_shows_its_hash_and_its_replicas() {
    let mut session = with_keys(&[]);
    session.handle(Intent::TypeKey("apple".to_owned())).unwrap();
    let key = Key::new("apple");
    let position = look(&session, |scene| scene.view().position_name(&key));
    let owners = session.snapshot().owners(&key);
    let names: Vec<&str> = owners.iter().map(|node| session.recording().setup().name(*node)).collect();
    let shown = texts(&session, StageView::RING).join(" ");
    assert!(
        shown.contains(&format!("hash(apple) = {position} then clockwise: {}", names.join(", "))),
        "{shown}"
    );
}

#[test]
fn a_node_lists_its_copies_and_hints_and_says_which_are_stale() {
    let mut session = with_keys(&[]);
    session.handle(Action::Act(Act::Crash(NodeId(2)))).unwrap();
    session.handle(Action::Ask(Request::put("cart", "tea"))).unwrap();
    session.handle(Seek::End).unwrap();
    let list = |node| {
        let holdings = look(&session, |scene| scene.holdings(NodeId(node))).unwrap();
        let listed =
            holdings.listed.iter().map(|held| format!("; {} {} {}", held.key, held.value, held.note));
        holdings.title.clone() + listed.collect::<String>().trim_end()
    };
    assert_eq!(list(0), "A holds 35 of 48 keys; cart tea");
    assert_eq!(list(2), "C holds 24 of 48 keys; cart eggs stale");
    assert_eq!(list(3), "D holds 25 of 48 keys; cart tea hint for C");
    assert_eq!(look(&session, |scene| scene.holdings(NodeId(9))), None);
}

#[test]
fn the_other_side_of_a_partition_has_bob_as_its_client() {
    let mut session = with_keys(&["apple"]).named(Some(PLAYGROUND.to_owned()));
    for experiment in [Experiment::Race, Experiment::Split, Experiment::Heal] {
        session.handle(Action::Experiment(experiment, "cart".to_owned(), Until::Outcome)).unwrap();
    }
    session.handle(Action::Act(Act::Partition(vec![vec![NodeId(0)]]))).unwrap();
    assert_eq!([1, 0].map(|node| session.client_at(NodeId(node))), ["client", "Bob"]);
    let requests = session.recording().trace().requests().iter().filter(|op| !op.is_preloaded());
    let clients: std::collections::BTreeSet<&str> = requests.map(|op| op.client.as_str()).collect();
    assert_eq!(Vec::from_iter(clients), ["Alice", "Bob", "client"]);
}

#[test]
fn a_path_goes_when_the_picture_turns_to_something_else() {
    let mut session = with_keys(&["apple"]);
    assert!(look(&session, |scene| scene.path_of_subject()).is_some());
    session.handle(Action::Act(Act::Crash(NodeId(2)))).unwrap();
    assert_eq!(look(&session, |scene| scene.path_of_subject()), None);
}

#[test]
fn only_the_workbench_draws_the_ack_of_a_repair() {
    let mut session = with_keys(&[]);
    session.handle(Action::Experiment(Experiment::ReadRepair, "cart".to_owned(), Until::Outcome)).unwrap();
    session.simulate_all();
    let trace = session.recording().trace();
    let ack =
        trace.messages().iter().position(|sent| sent.envelope.message.kind() == Kind::RepairAck).unwrap();
    let ack = ringside_sim::MessageId(ack as u32);
    let travel = trace.message(ack).travel.unwrap();
    let halfway =
        travel.from + ringside_core::Span::from_micros(travel.due.since(travel.from).as_micros() / 2);
    session.handle(Seek::Time(halfway)).unwrap();
    assert!(!selectable(&session).contains(&Thing::Message(ack)));
    session.handle(Intent::Workbench(true)).unwrap();
    assert!(selectable(&session).contains(&Thing::Message(ack)));
}
