mod standstill;
mod verdicts;

use super::units::Unit;
use super::{Asked, Quorum, Session, Setting};
use ringside_core::{Key, NodeId, Time, Value};
use ringside_sim::trace::OpKind;
use ringside_sim::{Act, ConfigChange, Judged, NodeState, OperationKind, Scenario, Setup, check};

fn put(key: &str, value: &str) -> Asked {
    let kind = OperationKind::Put { value: Value::new(value), context: Asked::CONTEXT };
    Asked { key: Key::new(key), via: None, kind }
}

fn sandbox() -> Session {
    Session::new(Scenario::default())
}

/// A cluster without background work: only requests cause events.
fn still() -> Session {
    Session::new(Scenario { setup: Setup::bare(), ..Scenario::default() })
}

fn outcome(session: &Session, at: usize) -> Option<&'static str> {
    session.recording().trace().ops[at].end_by(session.position()).map(|end| end.outcome.name())
}

fn step_until_answered(session: &mut Session, op: usize) {
    for _ in 0..100 {
        if outcome(session, op).is_some() {
            return;
        }
        session.step_forward(Unit::Event);
    }
    panic!("operation {op} got no answer in 100 steps");
}

#[test]
fn a_put_happens_where_the_clock_stands_and_leaves_it_paused() {
    let mut session = sandbox();
    session.ask(put("cart", "milk"));
    assert_eq!(session.position(), 1);
    assert!(!session.playing());
    assert_eq!(outcome(&session, 0), None, "nobody has answered yet");
    step_until_answered(&mut session, 0);
    assert_eq!(outcome(&session, 0), Some("ok"));
    session.step_back(Unit::Event);
    assert_eq!(outcome(&session, 0), None, "stepping back undoes the answer");
}

#[test]
fn an_act_in_the_past_opens_a_branch_and_keeps_the_old_future() {
    let mut session = sandbox();
    session.ask(put("cart", "milk"));
    let (first, len) = (session.branch().id, session.recording().len());
    session.go_to_end();
    session.go_to(2);
    session.ask(put("cart", "eggs"));
    assert_eq!(session.branches().len(), 2);
    assert_eq!(session.position(), 3);
    assert_eq!(session.recording().trace().ops.len(), 2);

    session.choose_branch(first);
    assert_eq!(session.recording().len(), len, "the old future is as it was");
    assert_eq!(session.recording().trace().ops.len(), 1);
    assert_eq!(session.position(), 2, "and stands where it was left");
}

#[test]
fn an_act_at_the_end_opens_no_branch() {
    let mut session = sandbox();
    session.ask(put("cart", "milk"));
    session.go_to_end();
    session.ask(put("cart", "eggs"));
    assert_eq!(session.branches().len(), 1);
}

#[test]
fn undo_takes_back_a_branch_and_then_the_act_before_it() {
    let mut session = sandbox();
    session.ask(put("cart", "milk"));
    session.step_forward(Unit::Event);
    session.ask(put("cart", "eggs"));
    assert_eq!(session.branches().len(), 2);
    session.undo();
    assert_eq!(session.branches().len(), 1);
    assert_eq!((session.position(), session.recording().trace().ops.len()), (2, 1));
    session.undo();
    assert_eq!((session.position(), session.recording().trace().ops.len()), (0, 0));
    session.undo();
    assert!(session.status().starts_with("Nothing to undo"), "{}", session.status());
}

#[test]
fn what_follows_a_branch_is_not_lost_when_its_parent_is_undone_first() {
    let mut session = sandbox();
    session.ask(put("cart", "milk"));
    session.ask(put("cart", "eggs"));
    let second = session.branch().id;
    session.choose_branch(0);
    session.undo();
    assert_eq!(session.recording().acts().len(), 0);
    session.choose_branch(second);
    assert_eq!(session.recording().acts().len(), 2);
    session.undo();
    assert!(session.position() <= session.recording().len());
}

#[test]
fn lowering_n_lowers_r_and_w_in_the_same_act_and_says_so() {
    let mut session = sandbox();
    session.set_quorum(Quorum::N, 1);
    let config = session.snapshot().config.clone();
    assert_eq!((config.n, config.r, config.w), (1, 1, 1));
    assert_eq!(session.recording().acts().len(), 1);
    assert!(session.status().contains("R was lowered to 1"), "{}", session.status());
    assert!(session.status().contains("W was lowered to 1"), "{}", session.status());
}

#[test]
fn a_larger_n_waits_for_the_copies_and_says_so() {
    let mut session = sandbox();
    session.set_quorum(Quorum::N, 5);
    assert!(session.status().contains("until then requests use 3"), "{}", session.status());
    let snapshot = session.snapshot();
    assert_eq!((snapshot.config.n, snapshot.replicas()), (5, 3));
    session.set_quorum(Quorum::N, 2);
    assert!(session.status().contains("N is 2 from the next request on"), "{}", session.status());
    assert_eq!(session.snapshot().replicas(), 2);
}

#[test]
fn a_setting_acts_from_the_next_request_on() {
    let mut session = sandbox();
    session.ask(put("cart", "milk"));
    step_until_answered(&mut session, 0);
    session.set_quorum(Quorum::W, 3);
    session.ask(put("cart", "eggs"));
    step_until_answered(&mut session, 1);
    let replies = |at: usize| session.recording().trace().ops[at].end.as_ref().map(|end| end.replies.len());
    assert_eq!((replies(0), replies(1)), (Some(2), Some(3)));
}

#[test]
fn a_setting_that_is_already_so_is_no_act() {
    let mut session = sandbox();
    session.set_quorum(Quorum::R, 2);
    session.set_nodes(5);
    session.set_vnodes(8);
    assert_eq!((session.recording().acts().len(), session.branches().len()), (0, 1));
}

#[test]
fn r_and_w_are_set_in_one_act_that_names_only_what_changes() {
    let mut session = sandbox();
    session.set(&Setting::ReadAndWrite(2, 2));
    assert_eq!(session.recording().acts().len(), 0, "both are so already");
    session.set(&Setting::ReadAndWrite(1, 9));
    let config = session.snapshot().config.clone();
    assert_eq!((config.n, config.r, config.w), (3, 1, 3));
    assert_eq!(session.status(), "R is 1 from the next get on; W is 3 from the next put on.");
    session.set(&Setting::ReadAndWrite(1, 2));
    assert_eq!(session.status(), "W is 2 from the next put on.");
    assert_eq!(session.recording().acts().len(), 2);
    session.undo();
    assert_eq!(session.snapshot().config, config);
}

#[test]
fn other_nodes_start_another_run_and_keep_the_old_one() {
    let mut session = sandbox();
    session.ask(put("cart", "milk"));
    session.set_nodes(2);
    assert_eq!(session.recording().setup().names.len(), 2);
    assert_eq!((session.position(), session.recording().trace().ops.len()), (0, 0));
    let config = session.snapshot().config.clone();
    assert_eq!((config.n, config.r, config.w), (2, 2, 2));
    assert!(session.status().contains("N was lowered to 2"), "{}", session.status());
    session.undo();
    assert_eq!(session.recording().setup().names.len(), 5);
    assert_eq!(session.recording().trace().ops.len(), 1);
}

#[test]
fn a_scenario_on_fewer_nodes_leaves_out_the_steps_that_need_the_others() {
    for (name, text) in ringside_sim::scenario::builtins() {
        let mut session = Session::open(ringside_sim::ScenarioFile::parse(text).expect(name), Vec::new());
        session.set_nodes(2);
        session.run_on(u64::MAX);
        session.go_to_end();
        assert!(session.recording().finished(), "{name}");
        session.set_nodes(9);
        session.go_to_end();
        assert_eq!(session.snapshot().nodes.len(), 9, "{name}");
    }
}

#[test]
fn start_over_goes_back_to_what_was_opened() {
    let mut session = sandbox();
    session.ask(put("cart", "milk"));
    session.start_over();
    assert_eq!((session.position(), session.recording().acts().len()), (0, 0));
    assert_eq!(session.branches().len(), 2, "the run that was changed by hand is kept");
    session.start_over();
    assert_eq!(session.branches().len(), 2, "an untouched run is not kept twice");
}

#[test]
fn a_crash_shows_at_once_and_a_restart_takes_it_back() {
    let mut session = sandbox();
    session.act(Act::Crash(NodeId(1)));
    assert_eq!(session.snapshot().nodes[1].state, NodeState::Down);
    session.act(Act::Restart(NodeId(1)));
    assert_eq!(session.snapshot().nodes[1].state, NodeState::Up);
}

#[test]
fn playing_reaches_the_same_place_as_stepping() {
    let mut session = still();
    session.ask(put("cart", "milk"));
    session.play();
    for _ in 0..10_000 {
        session.frame(16.0);
        if !session.playing() {
            break;
        }
    }
    assert!(!session.playing(), "it ends by itself");
    assert_eq!(session.position(), session.recording().len());
    assert!(session.status().starts_with("The run is over"), "{}", session.status());
    session.play();
    assert!(!session.playing(), "at the end there is nothing to play");
    assert!(session.status().starts_with("This is the end"), "{}", session.status());
}

/// A run that is over, in which nodes still gossip.
fn gossiping() -> Session {
    let config =
        ringside_core::Config { gossip: Some(ringside_core::Span::from_millis(100)), ..Setup::bare().config };
    let mut session =
        Session::new(Scenario { setup: Setup { config, ..Setup::bare() }, ..Scenario::default() });
    session.ask(put("cart", "milk"));
    session.go_to_end();
    assert!(session.at_end());
    session
}

#[test]
fn past_the_end_nodes_go_on_for_as_long_as_the_clock_runs() {
    let mut session = gossiping();
    let (end, digest) = (session.recording().len(), session.recording().digest());
    session.play();
    assert!(session.status().starts_with("Playing past the end"), "{}", session.status());
    for _ in 0..10_000 {
        session.run_on(4);
        session.frame(16.0);
    }
    assert!(session.playing() && session.position() > end + 20, "it goes on: {}", session.position());
    assert_eq!(session.recording().digest_at(end), digest, "what was before is as it was");
    // An action past the end can be shared in a link, and undone.
    session.pause();
    session.act(Act::Crash(NodeId(1)));
    let recording = session.recording();
    let mut opened = Session::with_acts(recording.scenario().clone(), recording.acts().to_vec());
    opened.go_to_event(session.position());
    while opened.head_on() {
        opened.look_ahead(1_000);
    }
    assert_eq!((opened.position(), opened.time()), (session.position(), session.time()));
    session.undo();
    assert!(session.position() > end);
}

#[test]
fn a_step_and_a_way_past_the_end_go_as_far_as_they_say() {
    let mut session = gossiping();
    let end = session.time();
    session.step_forward(Unit::Round);
    let at = session.position();
    let woke = |at: u64| &session.recording().trace().events[usize::try_from(at).unwrap() - 1].what;
    assert!(matches!(woke(at), ringside_sim::What::Woke(_, ringside_core::Wake::Gossip)));
    session.step_back(Unit::Round);
    assert!(session.time() <= end, "there was none before: {}", session.time());
    let far = end + ringside_core::Span::from_micros(2_000_100);
    session.go_to_time(far);
    assert_eq!((session.time(), session.status()), (far, ""));
    session.step_forward(Unit::Request);
    assert!(session.status().starts_with("No request follows"), "{}", session.status());
    session.go_to_event(session.recording().len() + 50);
    assert_eq!(session.position(), session.recording().len(), "{}", session.status());
}

#[test]
fn steps_by_message_and_by_request_end_where_they_say() {
    let mut session = sandbox();
    session.ask(put("cart", "milk"));
    session.step_forward(Unit::Message);
    let at = session.position();
    let trace = session.recording().trace();
    assert!(trace.messages.iter().any(|message| message.fate.is_some_and(|fate| fate.position == at)));
    session.go_to_start();
    session.step_forward(Unit::Request);
    let ended = session.recording().trace().ops[0].end.as_ref().map(|end| end.position);
    assert_eq!(Some(session.position()), ended);
    session.step_forward(Unit::Request);
    assert!(session.status().starts_with("No request follows"), "{}", session.status());
    session.step_back(Unit::Request);
    assert_eq!(Some(session.position()), ended);
}

#[test]
fn both_ends_are_said_and_never_passed() {
    let mut session = still();
    session.step_back(Unit::Event);
    assert!(session.status().starts_with("This is the beginning"), "{}", session.status());
    session.step_forward(Unit::Event);
    assert!(session.status().starts_with("This is the end"), "{}", session.status());
}

#[test]
fn a_moment_between_two_events_is_kept() {
    let mut session = sandbox();
    session.ask(put("cart", "milk"));
    session.go_to_time(Time::from_micros(500));
    assert_eq!((session.time(), session.position()), (Time::from_micros(500), 1));
    session.ask(Asked { kind: OperationKind::Get, ..put("cart", "") });
    let op = &session.recording().trace().ops[1];
    assert_eq!((op.start, &op.kind), (Time::from_micros(500), &OpKind::Get));
}

#[test]
fn what_a_link_carries_opens_as_it_was_left() {
    let mut session = sandbox();
    for value in ["milk", "tea"] {
        session.ask(put("cart", value));
    }
    session.go_to(session.recording().len() / 2);
    let (scenario, acts) = (session.recording().scenario().clone(), session.recording().acts().to_vec());
    let mut opened = Session::with_acts(scenario, acts);
    opened.go_to_event(session.position());
    assert_eq!(opened.recording().digest(), session.recording().digest());
    assert_eq!((opened.position(), opened.time()), (session.position(), session.time()));
    opened.go_to_event(u64::MAX);
    assert!(opened.at_end(), "past the end is the end");
    opened.undo();
    assert_eq!(opened.recording().acts().len(), 1, "what a link carries can be taken back");
    opened.start_over();
    assert!(opened.recording().acts().is_empty(), "and left out");
}

#[test]
fn mechanisms_are_set_as_acts_and_what_goes_with_them_is_said() {
    let mut session = sandbox();
    let off = ConfigChange { hinted_handoff: Some(false), ..ConfigChange::default() };
    session.set(&Setting::Named("Hinted handoff".into(), "off".into(), off));
    let config = session.snapshot().config.clone();
    assert_eq!((config.hinted_handoff, config.quorum), (false, ringside_core::Quorum::Strict));
    assert!(session.status().contains("the quorum is now strict"), "{}", session.status());
    let sloppy = ConfigChange { quorum: Some(ringside_core::Quorum::Sloppy), ..ConfigChange::default() };
    session.set(&Setting::Named("Quorum".into(), "sloppy".into(), sloppy.clone()));
    assert!(session.snapshot().config.hinted_handoff);
    assert!(session.status().contains("hinted handoff was switched on, too"), "{}", session.status());
    let acts = session.recording().acts().len();
    session.set(&Setting::Named("Quorum".into(), "sloppy".into(), sloppy));
    assert_eq!(session.recording().acts().len(), acts, "what is so already is no act");
}

#[test]
fn runs_in_which_nothing_happened_are_for_undo_and_no_list() {
    let mut session = sandbox();
    for nodes in [4, 3, 1] {
        session.set_nodes(nodes);
    }
    assert_eq!(
        session.status(),
        "A new run on a ring of 1 node. N was lowered to 1, since there are no more nodes."
    );
    let listed = |session: &Session| session.listed().map(|branch| branch.name.clone()).collect::<Vec<_>>();
    assert_eq!(listed(&session), ["first run", "1 node"]);
    session.ask(put("cart", "milk"));
    session.set_seed(7);
    assert!(session.status().ends_with("the old run is kept."), "{}", session.status());
    assert_eq!(listed(&session), ["first run", "1 node", "seed 7"]);
    for nodes in [1, 1, 3, 4, 5] {
        session.undo();
        assert_eq!(session.recording().setup().names.len(), nodes, "{}", session.status());
    }
}
