//! After manual actions, the caption, the picture and the cluster agree.

use crate::common::{Visit, cart, described, open, texts, through, watch, workbench};
use ringside_core::NodeId;
use ringside_player::units::Unit;
use ringside_player::{Action, Quorum, Request, Restart, Seek, Session, Setting, sites};
use ringside_scene::StageView;
use ringside_sim::{Act, ConfigChange, OpOutcome};

fn put(session: &mut Session, via: Option<NodeId>, value: &str) {
    let request = Request::put("cart", value);
    session.send_still(through(session, via, request));
}

fn act(session: &mut Session, act: Act) {
    session.send_still(Action::Act(act));
}

#[test]
fn a_repair_shows_the_pair_that_differs_and_plays_until_it_is_equal() {
    let (mut session, stale) = (workbench(open("sandbox")), NodeId(2));
    let off = ConfigChange { hinted_handoff: Some(false), ..ConfigChange::default() };
    session.handle(Action::Set(Setting::Named("Hinted handoff".into(), "off".into(), off))).unwrap();
    put(&mut session, None, "milk");
    act(&mut session, Act::Crash(stale));
    put(&mut session, None, "eggs");
    session.send(Action::Act(Act::Restart(stale)));
    session.send(Seek::Pause);
    let has_eggs = |session: &Session| {
        session.snapshot().nodes[2]
            .store
            .get(&cart())
            .is_some_and(|held| held.values().any(|value| value.as_str() == "eggs"))
    };
    assert!(!has_eggs(&session));
    session.send(Action::Act(Act::Repair(stale)));
    let seen = watch(&mut session);
    assert!(has_eggs(&session) && seen.iter().all(|seen| seen.view == StageView::MERKLE), "{seen:#?}");
    let peer = &seen.iter().find_map(|seen| seen.caption.strip_prefix("The roots of C and ")).unwrap()[..1];
    let picture = described(&session, StageView::MERKLE);
    assert!(
        picture.starts_with("The tree of C") && picture.contains(&format!("{peer} sent cart")),
        "{picture}"
    );
}

#[test]
fn a_put_that_timed_out_looks_so_after_the_get_of_another_client() {
    let mut session = workbench(open("sandbox"));
    session.send(Action::Restart(Restart::Nodes(6)));
    session
        .send(Action::Restart(Restart::Setup("Datacenters", "two".into(), |setup| sites::centres(setup, 2))));
    put(&mut session, Some(NodeId(1)), "milk");
    act(&mut session, Act::Crash(NodeId(0)));
    act(&mut session, Act::Crash(NodeId(2)));
    put(&mut session, Some(NodeId(1)), "eggs");
    assert_eq!(session.recording().trace().ops()[1].end.as_ref().unwrap().outcome, OpOutcome::Unknown);
    session.send_still(Action::Ask(Request::get("cart").near("client 2".into(), vec![NodeId(4)])));
    for view in [StageView::RING, StageView::DATACENTERS] {
        let texts = texts(&session, view).join(" ");
        assert!(
            texts.contains("timeout") && !texts.split(' ').any(|word| word == "ok"),
            "{}: {texts}",
            view.name()
        );
    }
}

/// A number of nodes, of datacenters and of racks.
fn choices<const CENTRES: usize, const RACKS: usize>(nodes: u32) -> [Restart; 3] {
    [
        Restart::Nodes(nodes),
        Restart::Setup("Datacenters", "some".into(), |setup| sites::centres(setup, CENTRES)),
        Restart::Setup("Racks", "some".into(), |setup| sites::racks(setup, RACKS)),
    ]
}

#[test]
fn datacenters_racks_and_nodes_can_be_chosen_in_any_order() {
    for choices in
        [choices::<2, 3>(6), choices::<2, 2>(6), choices::<3, 2>(9), choices::<3, 3>(9), choices::<2, 2>(4)]
    {
        let Restart::Nodes(nodes) = choices[0] else { panic!("the nodes come first") };
        let setups = [[0, 1, 2], [0, 2, 1], [1, 0, 2], [1, 2, 0], [2, 0, 1], [2, 1, 0]].map(|order| {
            let mut session = workbench(open("sandbox"));
            for choice in order {
                session.send(Action::Restart(choices[choice].clone()));
            }
            (order, session.recording().setup().clone())
        });
        for (order, setup) in &setups {
            assert_eq!(setup.config.n, nodes, "{order:?}");
            assert_eq!(*setup, setups[0].1, "{order:?}");
        }
    }
}

#[test]
fn steps_after_a_setting_keep_the_sequence_diagram() {
    for puts in [false, true] {
        let mut session = workbench(open("sandbox"));
        if puts {
            put(&mut session, None, "milk");
        }
        session.send_still(Action::Set(Setting::Quorum(Quorum::W, 3)));
        for step in 0..12 {
            session.send(Seek::Forward(Some(Unit::Event)));
            let texts = texts(&session, StageView::SEQUENCE);
            assert!(
                ["A", "B", "C", "D", "E"].iter().all(|lane| texts.iter().any(|text| text == lane)),
                "{puts}, {step}: {texts:?}"
            );
            assert!(described(&session, StageView::SEQUENCE).contains(" to "), "{puts}, {step}");
        }
    }
}

#[test]
fn a_request_to_a_crashed_node_says_why_it_failed() {
    let mut session = workbench(open("sandbox"));
    act(&mut session, Act::Crash(NodeId(1)));
    put(&mut session, Some(NodeId(1)), "milk");
    assert_eq!(watch(&mut session)[0].caption, "The put failed. It was sent only to B, which is down.");
}
