//! New runs on another cluster, and the cluster that is in force.

use crate::common::{Visit, put, workbench};
use crate::sandbox;
use ringside_core::NodeId;
use ringside_player::{Action, Intent, Restart, Seek, Session, Setting, sites};
use ringside_sim::preset::Store;
use ringside_sim::{Act, ClientRouting, NetworkChange, Ratio, ScenarioFile, Setup};

#[test]
fn other_nodes_start_another_run_and_keep_the_old_one() {
    let mut session = sandbox();
    session.send_paused(put("cart", "milk"));
    session.send(Action::Restart(Restart::Nodes(2)));
    assert_eq!(session.recording().setup().names.len(), 2);
    assert_eq!((session.position(), session.recording().trace().ops().len()), (0, 0));
    let config = session.snapshot().config.clone();
    assert_eq!((config.n, config.r, config.w), (2, 2, 2));
    assert!(session.status().contains("N was lowered to 2"), "{}", session.status());
    session.send(Intent::Undo);
    assert_eq!(session.recording().setup().names.len(), 5);
    assert_eq!(session.recording().trace().ops().len(), 1);
}

#[test]
fn a_scenario_on_fewer_nodes_leaves_out_the_steps_that_need_the_others() {
    for (name, text) in ringside_sim::scenario::builtins() {
        let mut session = Session::open(ScenarioFile::parse(text).expect(name), Vec::new());
        session.send(Action::Restart(Restart::Nodes(2)));
        session.run_on(u64::MAX);
        session.send(Seek::TowardsEnd);
        assert!(session.recording().finished(), "{name}");
        session.send(Action::Restart(Restart::Nodes(9)));
        session.send(Seek::TowardsEnd);
        assert_eq!(session.snapshot().nodes.len(), 9, "{name}");
    }
}

#[test]
fn runs_in_which_nothing_happened_are_for_undo_and_no_list() {
    let mut session = sandbox();
    for nodes in [4, 3, 1] {
        // A move of the clock in between makes each an action of its own.
        session.send(Seek::Start);
        session.send(Action::Restart(Restart::Nodes(nodes)));
    }
    assert_eq!(
        session.status(),
        "A new run on a ring of 1 node. N was lowered to 1, since there are no more nodes."
    );
    let listed = |session: &Session| session.listed().map(|branch| branch.name.clone()).collect::<Vec<_>>();
    assert_eq!(listed(&session), ["first run", "1 node"]);
    session.send_paused(put("cart", "milk"));
    session.send(Action::Restart(Restart::Seed(7)));
    assert!(session.status().ends_with("the old run is kept."), "{}", session.status());
    assert_eq!(listed(&session), ["first run", "1 node", "seed 7"]);
    for nodes in [1, 1, 3, 4, 5] {
        session.send(Intent::Undo);
        assert_eq!(session.recording().setup().names.len(), nodes, "{}", session.status());
    }
}

#[test]
fn a_new_ring_keeps_what_was_set_by_hand() {
    let mut session = sandbox();
    let loss = Ratio { numerator: 1, denominator: 10 };
    session.send(Action::Set(Setting::ReadAndWrite(1, 3)));
    session.send_paused(Action::Act(Act::Network(NetworkChange {
        loss: Some(loss),
        ..NetworkChange::default()
    })));
    session.send(Action::Restart(Restart::Nodes(6)));
    let Setup { config, network, names, .. } = session.recording().setup();
    assert_eq!((names.len(), config.r, config.w, network.loss), (6, 1, 3, loss));
}

/// The cluster in force after these actions, which must be one that the search's workers can decode.
fn in_force_after(cluster: &str, acts: &[Act]) -> Setup {
    let mut session = workbench(Session::open(
        ScenarioFile::parse(&format!("ringside = 1\n{cluster}")).expect("it is valid"),
        Vec::new(),
    ));
    for act in acts {
        session.send_paused(Action::Act(act.clone()));
        session.send(Seek::End);
    }
    let file = ScenarioFile::from(session.setup_in_force());
    ScenarioFile::from_encoded(&file.to_bytes()).expect("it can be decoded").setup().clone()
}

#[test]
fn the_cluster_in_force_has_exactly_the_members() {
    let five = "cluster = { nodes = 5 }";
    assert_eq!(in_force_after(five, &[]).names, ["A", "B", "C", "D", "E"]);
    assert_eq!(in_force_after(five, &[Act::Leave(NodeId(1))]).names, ["A", "C", "D", "E"]);
    let removed = in_force_after("cluster = { nodes = 3 }", &[Act::Crash(NodeId(2)), Act::Remove(NodeId(2))]);
    assert_eq!((removed.names.len(), removed.config.n), (2, 2));
}

#[test]
fn the_members_keep_their_datacenters_and_racks() {
    let cluster = "[cluster]\nnodes = 4\ncentres = { east = ['A'], west = ['B', 'C', 'D'] }\n\
                   zones = { top = ['C'] }\nn = { east = 0, west = 2 }";
    let setup = in_force_after(cluster, &[Act::Leave(NodeId(0))]);
    assert_eq!(setup.names, ["B", "C", "D"]);
    assert_eq!((setup.group("west/top"), setup.group("west").len()), (vec![NodeId(1)], 3));
    assert_eq!(setup.centres.len(), 1);
}

#[test]
fn only_new_datacenters_make_clients_stay_in_them() {
    let restart = |session: &mut Session, restart| {
        session.send(Action::Restart(restart));
        session.recording().setup().client_routing
    };
    let datacenters = |change| Restart::Setup("Datacenters", "some".into(), change);
    let mut session = sandbox();
    assert_eq!(restart(&mut session, datacenters(|setup| sites::centres(setup, 2))), ClientRouting::Local);
    assert_eq!(restart(&mut session, Restart::Nodes(8)), ClientRouting::Local);
    assert_eq!(restart(&mut session, datacenters(|setup| sites::centres(setup, 1))), ClientRouting::Any);

    let file = ScenarioFile::parse(
        "ringside = 2\n[cluster]\nclient_routing = 'any'\ncentres = { east = ['A', 'B'], west = ['C', 'D'] }",
    )
    .unwrap();
    let mut opened = Session::open(file, Vec::new());
    assert_eq!(restart(&mut opened, datacenters(|setup| sites::racks(setup, 2))), ClientRouting::Any);
}

#[test]
fn a_preset_whose_timeout_is_too_short_for_the_capacity_is_refused() {
    let file = ScenarioFile::parse("ringside = 2\ncluster = { preset = 'riak', capacity = 10 }").unwrap();
    let mut session = Session::open(file.clone(), Vec::new());
    session.send(Action::Restart(Restart::Preset(Store::Dynamo, "Dynamo")));
    assert_eq!(*session.recording().file(), file);
    assert!(session.status().contains("capacity = 10 allows fewer than"), "{}", session.status());
}
