//! Several actions at one moment, slow actions, and nodes with a new name.

use crate::common::Visit;
use crate::{AT_ONCE, sandbox};
use ringside_core::{NodeId, Span, Time};
use ringside_player::{Action, Intent, Seek, Session};
use ringside_sim::{Act, LinkChange, Ratio, ScenarioFile, Workload, WorkloadRole};

/// Simulating more events than this takes noticeably long.
const NOTICED: u64 = 2_000;
/// In a run of more events than this, the checkpoints are more than [`NOTICED`] events apart.
const LONG_RUN: u64 = 140_000;

fn join(name: &str, dead: Option<NodeId>) -> Action {
    Action::Join(name.to_owned(), dead)
}

fn cut(from: u32, to: u32) -> Act {
    Act::Link(LinkChange { from: NodeId(from), to: NodeId(to), delay: None, loss: None, cut: Some(true) })
}

#[test]
fn what_is_done_at_once_is_undone_at_once() {
    let mut session = sandbox();
    let before = session.recording().digest();
    session.send(Action::ActAll(vec![cut(0, 1), cut(1, 0)], "a cut link".into()));
    assert_eq!((session.position(), session.recording().acts().len()), (2, 2));
    assert_eq!(session.snapshot().changed_links().count(), 2);
    session.send(Intent::Undo);
    assert_eq!((session.position(), session.recording().digest()), (0, before));
    assert_eq!(session.status(), "Undone: 0 ms: a cut link.");
}

#[test]
fn it_is_known_before_an_act_whether_it_takes_long() {
    let mut session = sandbox();
    session.send_paused(Action::Act(Act::Workload(Workload {
        clients: 2,
        rate: 400,
        keys: 3,
        zipf: None,
        reads: Ratio { numerator: 1, denominator: 2 },
        lasts: Span::from_secs(80),
        role: WorkloadRole::Plain,
    })));
    assert!(!session.acts_slowly() && !session.returns_slowly());
    while session.recording().len() <= 2 * NOTICED && session.run_on(AT_ONCE) {}
    session.send(Seek::Position(NOTICED + 1));
    assert!(session.returns_slowly());
    assert!(!session.acts_slowly(), "it goes on from a checkpoint near by");
    while session.recording().len() <= LONG_RUN && session.run_on(AT_ONCE) {}
    assert!(session.acts_slowly(), "the run has outgrown that checkpoint");
}

#[test]
fn a_node_of_a_new_name_joins_a_run_that_is_as_it_was() {
    let mut session = sandbox();
    session.send(Seek::Time(Time::from_micros(1_500_000)));
    session.send_paused(Action::Act(Act::Repair(NodeId(1))));
    let position = session.position();
    let digest = session.recording().digest_at(position);
    assert_eq!(session.next_name(), "F");
    session.send(join("F", None));
    assert_eq!(session.recording().setup().names.len(), 6);
    assert_eq!(session.recording().digest_at(position), digest, "what had happened is as it was");
    session.send(Seek::TowardsEnd);
    session.simulate_all();
    session.send(Seek::TowardsEnd);
    assert!(session.snapshot().plan.ring().members().contains(&NodeId(5)), "it becomes a member");
    assert_eq!(session.next_name(), "G");

    assert_eq!(session.handle(join("A", None)).unwrap_err().reason(), "there is a node A already");
    assert!(session.handle(join("a#1", None)).is_err() && session.handle(join(" ", None)).is_err());
    session.send_paused(Action::Act(Act::Crash(NodeId(1))));
    session.send(join("G", Some(NodeId(1))));
    session.simulate_all();
    session.send(Seek::TowardsEnd);
    let members = session.snapshot();
    let members = members.plan.ring().members();
    assert!(members.contains(&NodeId(6)) && !members.contains(&NodeId(1)), "G stands in the place of B");
    session.send(Intent::Undo);
    assert_eq!(session.recording().setup().names.len(), 6, "one Undo takes it back");
}

#[test]
fn an_action_on_a_node_that_does_not_exist_is_refused() {
    let mut session = sandbox();
    let stranger = NodeId(99);
    let moved = ringside_player::RingChange::Move(ringside_scene::Movable::Node(stranger), 5);
    for action in [Action::Act(Act::Crash(stranger)), Action::Ring(moved)] {
        assert!(session.handle(action).is_err());
        assert!(session.recording().acts().is_empty());
    }
}

#[test]
fn a_playground_with_only_preloaded_data_has_no_opening() {
    let mut bookmark = ringside_player::Bookmark::default();
    bookmark.link.name = Some(ringside_sim::scenario::PLAYGROUND.to_owned());
    bookmark.link.file = ScenarioFile::parse("ringside = 2\ndata = { hat = 'red' }").unwrap();
    let mut session = Session::of_bookmark(&bookmark, ringside_player::Past::default());
    session.send(Intent::Resume(Box::new(bookmark)));
    assert!(!session.is_touring());
    assert_eq!(session.position(), 0);
}

#[test]
fn a_replacement_stands_in_the_datacenter_and_the_rack_of_the_dead_node() {
    let racks = "racks = { r1 = ['a', 'd'], r2 = ['b', 'c', 'e'] }";
    for datacenters in ["datacenters = { east = ['a', 'b', 'c'], west = ['d', 'e'] }, ", ""] {
        let text =
            format!("ringside = 2\ncluster = {{ nodes = ['a', 'b', 'c', 'd', 'e'], {datacenters}{racks} }}");
        let mut session = Session::open(ScenarioFile::parse(&text).unwrap(), Vec::new());
        let dead = session.recording().setup().node("b").unwrap();
        session.send_paused(Action::Act(Act::Crash(dead)));
        session.send_paused(join("new", Some(dead)));
        let run = session.recording();
        let saved = ScenarioFile::parse(&run.file().with_acts(run.acts()).to_toml()).unwrap();
        for setup in [run.setup(), saved.setup()] {
            let [old, new] = ["b", "new"].map(|name| setup.node(name).unwrap());
            assert_eq!((setup.centre(new), setup.zone(new)), (setup.centre(old), Some("r2")));
        }
        assert!(ScenarioFile::parse(&text).unwrap().scenario().grows_into(run.scenario()));
    }
}
