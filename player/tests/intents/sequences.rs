//! Sequences that visitors are likely to try, with what they then read. The rules are checked on the way.

use crate::built_in;
use crate::moves::Move::{
    self, Compare, Crash, Cut, DragKey, Get, GetVia, Go, Override, Put, PutVia, Reload, Repair, Restart,
    Select, Slide, Sloppy, StartOver, Try, Type, Undo, Workbench,
};
use crate::moves::caption;
use crate::rules::Visitor;
use ringside_core::NodeId;
use ringside_player::Quorum::{N, R, W};
use ringside_player::units::Unit;
use ringside_player::{Action, Intent, Request, RingChange, Seek, Session, StatusKind, Until};
use ringside_scene::{Experiment, Movable, Selection, Size, StageView, Thing, explain};
use ringside_sim::guarantee::Settings;
use ringside_sim::scenario::PLAYGROUND;
use ringside_sim::{Act, OpOutcome};

const FINISH: Move = Go(Seek::End);

/// The playground after these moves. Unless they move the clock first, the opening's put has begun before them.
pub(crate) fn after(moves: &[Move]) -> Session {
    let begins_put = moves.first().is_some_and(|first| !matches!(first, Go(_))).then_some(Go(Seek::Next));
    from_first_picture(&[begins_put.as_slice(), moves].concat())
}

pub(crate) fn from_first_picture(moves: &[Move]) -> Session {
    let mut visitor = Visitor::new(&built_in(PLAYGROUND), true);
    for next in moves {
        visitor.make(next).unwrap_or_else(|failure| panic!("{next:?}: {failure}"));
    }
    visitor.session
}

#[track_caller]
pub(crate) fn assert_says(moves: &[Move], wanted: &str) {
    let said = caption(&after(moves));
    assert!(said.contains(wanted), "{said}");
}

fn coordinators(session: &Session) -> String {
    let run = session.recording();
    run.trace().requests().iter().map(|op| run.setup().name(op.via)).collect()
}

pub(crate) fn chapters(session: &Session) -> Vec<String> {
    session.timeline(session.origin()).chapters.into_iter().map(|chapter| chapter.label).collect()
}

#[test]
fn a_picked_coordinator_is_picked_again_and_that_of_the_file_stays() {
    assert_eq!(coordinators(&after(&[Put("tea"), Get])), "AAA");
    assert_eq!(coordinators(&after(&[Put("tea"), Reload, Get, DragKey(40)])), "ACC");
    assert_eq!(coordinators(&after(&[Crash(2), Put("tea"), DragKey(40)])), "AD", "C is down");
    assert_eq!(coordinators(&after(&[Cut(1), Put("tea"), DragKey(80)])), "AE");
    assert_eq!(coordinators(&after(&[Put("tea"), DragKey(20)])), "AB");
    assert_eq!(coordinators(&after(&[Cut(1), Put("tea"), DragKey(20)])), "AC", "B is on the other side");
}

#[test]
fn a_named_coordinator_stays_and_so_does_that_of_an_older_link() {
    let mut named = after(&[Go(Seek::Next)]);
    named.handle(Action::Ask(Request::get("cart").near("client".into(), vec![NodeId(0)]))).unwrap();
    let mut older = after(&[Get]).bookmark();
    older.picked.clear();
    for mut session in [named, crate::open(&older, Default::default())] {
        session
            .handle(Action::Ring(RingChange::Move(Movable::Key(ringside_core::Key::new("cart")), 40)))
            .unwrap();
        assert_eq!(coordinators(&session), "AA");
    }
}

#[test]
fn a_typed_key_is_the_subject_until_something_else_happens() {
    assert_says(&[Get, Type("dog")], "The key dog lives on C, D and E.");
    assert_says(&[Get, Type("dog"), DragKey(20)], "The key dog lives on B, C and D.");
    assert_says(&[Get, Type("dog"), Type("cart")], "The get returned eggs.");
    assert_says(&[Type("dog"), Put("tea"), Get], "The get returned tea.");
}

#[test]
fn after_a_fault_a_setting_applies_and_the_caption_says_what_it_would_have_changed() {
    let tuned = [Try(Experiment::Crash), FINISH, Slide(W, 3), Sloppy(false)];
    assert_says(&tuned, "The last put would instead have failed.");
    for between in [&[][..], &[Compare], &[Reload], &[Reload, Compare]] {
        let session = after(&[&tuned[..], between, &[Put("jam")]].concat());
        let put = session.recording().trace().ops().last().unwrap();
        assert_ne!(put.end.as_ref().unwrap().outcome, OpOutcome::Ok, "{between:?}");
    }
}

#[test]
fn moving_a_slider_back_leaves_neither_a_comparison_nor_a_chapter() {
    let session = after(&[Try(Experiment::Split), FINISH, Slide(W, 3), Slide(W, 1), Slide(W, 2)]);
    assert!(session.comparison().is_none());
    assert_eq!(chapters(&session), chapters(&after(&[Try(Experiment::Split), FINISH])));
}

#[test]
fn a_lower_w_is_not_blamed_for_a_failed_get() {
    assert_says(
        &[Try(Experiment::Split), FINISH, Slide(W, 1), Compare],
        "earlier, before A gives up on B and C",
    );
}

#[test]
fn undo_returns_to_the_caption_before_the_last_action() {
    let crashed = [Try(Experiment::Crash), FINISH];
    let point = caption(&after(&crashed));
    for action in
        [&[Slide(R, 1), Slide(R, 3)][..], &[Compare], &[StartOver], &[DragKey(20), DragKey(60), Reload]]
    {
        assert_says(&[&crashed[..], action, &[Undo]].concat(), &point);
    }
}

#[test]
fn undo_brings_back_a_branch_and_its_name() {
    let mut session = after(&[Put("tea"), StartOver]);
    let names =
        |session: &Session| session.branches().iter().map(|branch| branch.name.clone()).collect::<Vec<_>>();
    let before = names(&session);
    for id in session.branches().iter().map(|branch| branch.id).collect::<Vec<_>>() {
        for action in [Action::RemoveBranch(id), Action::RenameBranch(id, "mine".into())] {
            session.handle(action).unwrap();
            assert_ne!(names(&session), before);
            session.handle(Intent::Undo).unwrap();
            assert_eq!(names(&session), before);
        }
    }
}

#[test]
fn the_worst_case_outlasts_settings_and_gives_way_to_a_touch() {
    assert_eq!(after(&[Slide(R, 1), Slide(W, 1), Go(Seek::Pause)]).picked_view(), Some(StageView::WHAT_IF));
    for next in [Select(1), DragKey(40), Cut(1), Get, Undo, StartOver, Go(Seek::Play), Workbench(true)] {
        assert_eq!(after(&[Slide(R, 1), next]).picked_view(), None, "{next:?}");
    }
}

#[test]
fn a_step_undo_and_a_put_each_lead_back_from_the_worst_case() {
    let tuned = [Get, Slide(R, 1)];
    assert!(after(&tuned).shows_worst_case());
    let forward = [Go(Seek::Forward(None)), Go(Seek::Forward(Some(Unit::Event)))];
    let back = [BACK, Go(Seek::Back(Some(Unit::Event)))];
    for way in forward.into_iter().chain(back).chain([Undo, Put("tea")]) {
        let mut session = after(&tuned);
        way.intents(&session).into_iter().for_each(|intent| session.handle(intent).unwrap());
        let view = session.staged_view(&session.selection(&Selection::default()));
        assert!(!session.shows_worst_case() && view != StageView::WHAT_IF, "{way:?}");
    }
    assert_says(&[Get, Slide(R, 1), Undo], &caption(&after(&[Get])));
    assert_says(&[Get, Slide(R, 1), Put("tea")], "The put succeeded");
}

#[test]
fn the_choices_of_the_workbench_end_with_it() {
    assert_says(
        &[Workbench(true), Override, Workbench(false), Slide(R, 3), Put("tea"), Get],
        "The get returned tea. A, C and B replied, which meets R = 3.",
    );
    let mut session = after(&[Workbench(true)]);
    session.handle(Intent::ChooseSide(Some(vec![NodeId(0)]))).unwrap();
    [1, 0].into_iter().for_each(|node| session.handle(Intent::Touch(Some(NodeId(node)))).unwrap());
    assert_eq!(session.chosen_side(), Some(&[NodeId(1)][..]));
    [false, true].into_iter().for_each(|is_open| session.handle(Intent::Workbench(is_open)).unwrap());
    assert_eq!(session.chosen_side(), None);
}

#[test]
fn the_timeline_names_each_fault() {
    assert!(chapters(&after(&[Crash(1), Crash(0), Cut(2)])).contains(&"crash B, crash A, split".to_owned()));
}

#[test]
fn a_read_repair_needs_only_two_replicas_that_reach_each_other() {
    assert_says(&[Cut(1), Try(Experiment::ReadRepair), Go(Seek::Play), Move::Wait(400)], "Read repair");
}

#[test]
fn a_session_keeps_its_stage_while_another_one_is_open() {
    for moves in [&[][..], &[Get, Compare], &[Slide(R, 1)], &[Type("dog")]] {
        let mut session = after(moves);
        let left = (session.bookmark(), caption(&session));
        session.succeed(&after(&[]));
        assert_eq!((session.bookmark(), caption(&session)), left, "{moves:?}");
    }
}

#[test]
fn beyond_its_history_undo_goes_on_one_manual_action_at_a_time() {
    let mut session = crate::open(&built_in("sandbox"), Default::default());
    for index in 0..205 {
        let act = if index % 2 == 0 { Act::Crash(NodeId(0)) } else { Act::Restart(NodeId(0)) };
        session.handle(Action::Act(act)).unwrap();
    }
    for left in (0..205).rev() {
        session.handle(Intent::Undo).unwrap();
        assert_eq!(session.recording().acts().len(), left);
    }
    assert!(session.handle(Intent::Undo).is_err());
}

#[test]
fn an_answer_belongs_to_its_lesson() {
    let mut answered = crate::open(&built_in("hash-ring"), Default::default());
    for intent in [Seek::Stop(0).into(), Intent::Answer(1)] {
        answered.handle(intent).unwrap();
    }
    let mut other = crate::open(&built_in("load-balance"), Default::default());
    other.succeed(&answered);
    other.handle(Seek::Stop(0)).unwrap();
    assert_eq!([&answered, &other].map(|session| session.answers().answer(0)), [Some(1), None]);
}

#[test]
fn a_lower_n_lowers_r_and_w_in_the_same_action_and_says_so() {
    let quorums = |session: &Session| {
        let config = session.tuned_config();
        [config.n, config.r, config.w]
    };
    let all = [Workbench(true), Slide(R, 3), Slide(W, 3)];
    let lowered = after(&[&all[..], &[Slide(N, 2)]].concat());
    assert_eq!(quorums(&lowered), [2, 2, 2]);
    assert!(lowered.status().contains("R was lowered to 2, too; W was lowered to 2"), "{}", lowered.status());
    assert_eq!(quorums(&after(&[&all[..], &[Slide(N, 2), Undo]].concat())), [3, 3, 3]);
    assert_eq!(quorums(&after(&[&all[..], &[Slide(N, 4)]].concat())), [4, 3, 3]);
}

#[test]
fn a_drag_leaves_the_requests_of_a_race_without_its_slow_links() {
    let chapters = chapters(&after(&[Slide(R, 1), Try(Experiment::Race), FINISH, DragKey(40)]));
    assert_eq!(chapters[2..], ["put tea", "get"]);
}

pub(crate) const BACK: Move = Go(Seek::Back(None));

#[test]
fn a_slider_after_a_fault_tells_of_the_last_request_under_it() {
    assert_says(&[Crash(1), Put("jam"), Slide(R, 1)], "R = 1. No get has been made since B crashed.");
    assert_says(
        &[Crash(1), Put("jam"), Slide(W, 3)],
        "The last put would still have succeeded, counting the fallback D.",
    );
    assert_says(
        &[Crash(1), Crash(2), Put("jam"), Sloppy(false)],
        "The last put would instead have timed out.",
    );
    assert_says(
        &[Cut(1), PutVia(0, "jam"), GetVia(2), Sloppy(false)],
        "The last get would still have failed.",
    );
    assert_says(
        &[Crash(1), Put("jam"), Slide(N, 2)],
        "The last put would still have succeeded, counting the fallback C.",
    );
    assert_says(&[Cut(1), Slide(W, 1), Reload], "No put has been made since the network split.");
    let untried = [Put("tea"), Crash(1), Crash(0), Sloppy(false)];
    for moves in [&untried[..], &[&untried[..], &[Compare]].concat()] {
        assert_says(moves, "No request has been made since A crashed.");
    }
    assert_eq!(chapters(&after(&[Put("tea"), Crash(1), Cut(2), Compare])), ["put tea", "crash B", "split"]);
}

#[test]
fn a_slider_after_a_fault_has_ended_tells_only_of_a_request_that_failed_or_was_stale() {
    assert!(after(&[Crash(1), Put("jam"), Restart(1), Slide(R, 1)]).shows_worst_case());
    let failed = [Sloppy(false), Crash(1), Crash(2), Put("jam"), Restart(1), Restart(2)];
    assert_says(&[&failed[..], &[Slide(W, 1)]].concat(), "The last put would instead have succeeded.");
    assert_says(&[&failed[..], &[Slide(R, 1)]].concat(), "That applies from the next get on.");
    let stale = [Slide(R, 1), Try(Experiment::Race), FINISH, Slide(R, 3)];
    assert_says(&stale, "The last get would instead have returned tea.");
}

#[test]
fn a_put_after_a_rewind_follows_the_put_on_show() {
    for steps in 1..5 {
        let moves = [&[Put("tea")][..], &vec![BACK; steps], &[Put("jam"), Get]].concat();
        assert_says(&moves, "The get returned jam.");
        assert_eq!(chapters(&after(&moves)), ["put eggs", "put tea", "put jam", "get"], "{steps}");
    }
    let scrubbed = [StartOver, Go(Seek::Timeline(0.3))];
    assert_eq!(chapters(&after(&[&scrubbed[..], &[Put("jam")]].concat())), ["put eggs", "put jam"]);
    assert_eq!(chapters(&after(&[&scrubbed[..], &[Slide(R, 1)]].concat())), ["put eggs", "R = 1"]);
}

#[test]
fn a_visitor_who_has_paused_can_inject_a_fault_or_get_from_a_stale_replica() {
    let is_midway = |moves: &[Move]| {
        let session = after(moves);
        let run = session.recording();
        let put = run.trace().op_named("op2").unwrap();
        assert!(put.kind.is_write());
        !crate::ends::has_finished(run, put, run.acts().last().unwrap().after)
    };
    assert!(is_midway(&[Put("tea"), BACK, BACK, Crash(1)]));
    assert!(is_midway(&[Put("tea"), Go(Seek::Timeline(1.01)), Crash(1)]), "the put on show is not lost");
    assert!(is_midway(&[Slide(W, 1), Put("tea"), BACK, BACK, GetVia(2)]));
    assert!(!is_midway(&[Put("tea"), BACK, BACK, Repair(2)]));
}

#[test]
fn a_repair_after_a_rewind_has_its_own_caption() {
    let said = caption(&after(&[Put("tea"), Go(Seek::Timeline(0.5)), Crash(1), Repair(2)]));
    assert!(said.contains("hash") && !said.contains("The put"), "{said}");
}

#[test]
fn a_drag_repeats_what_lies_after_the_clock_and_keeps_each_action_after_the_last() {
    let session = after(&[Put("tea"), Get, Put("jam"), Go(Seek::Timeline(1.01)), DragKey(40)]);
    assert_eq!(chapters(&session), ["put eggs", "put tea", "get", "put jam"]);
    let session = after(&[Crash(3), Put("tea"), Restart(3), Get, DragKey(40)]);
    assert_eq!(chapters(&session), ["put eggs", "crash D", "put tea", "restart D", "handoff", "get"]);
}

#[test]
fn captions_explain_a_forward_a_new_client_and_the_problem() {
    assert_says(&[PutVia(3, "jam")], "A replica gives a write its version, so D forwarded it to ");
    assert_says(&[Cut(1), PutVia(0, "jam")], "Bob is a client on A’s side of the partition.");
    assert!(!caption(&after(&[Cut(1), PutVia(0, "jam"), GetVia(0)])).contains("is a client"));
    assert_eq!(after(&[PutVia(2, "jam")]).recording().trace().ops().last().unwrap().client, Session::CLIENT);
    for moves in [&[][..], &[Put("jam"), StartOver], &[Put("jam"), StartOver, Reload]] {
        assert_says(moves, "One server can fail, so each key is stored on three.");
        assert!(after(moves).has_next());
    }
}

#[test]
fn an_added_node_has_a_whole_position_and_takes_a_copy_of_the_key() {
    let add = [Try(Experiment::AddNode), Go(Seek::Play), Move::Wait(400)];
    for before in [&[][..], &[Put("tea"), Crash(4)]] {
        let session = after(&[before, &add].concat());
        let mut tokens = session.recording().file().ring_options().tokens();
        assert_eq!(tokens.find(|(name, _)| *name == "F"), Some(("F", 20)));
        assert!(caption(&session).contains("F took over cart from C."), "{}", caption(&session));
        let timeline = session.timeline(session.origin());
        let passed = &chapters(&session)[..=timeline.current()];
        assert!(!passed.contains(&"gossip".to_owned()), "{passed:?}");
    }
}

#[test]
fn start_over_on_a_link_to_the_playground_gives_the_original_five_nodes() {
    let link = after(&[DragKey(40), Try(Experiment::AddNode)]).bookmark();
    let mut session = crate::open(&link, Default::default());
    session.handle(Action::StartOver).unwrap();
    assert_eq!(*session.recording().file(), built_in(PLAYGROUND).link.file);
}

#[test]
fn a_request_after_evening_out_the_load_returns_to_the_visitors_run() {
    let mut session = after(&[Put("mine")]);
    for intent in [
        Action::Experiment(Experiment::Balance, "cart".into(), Until::FirstStop).into(),
        Intent::from(Seek::Next),
    ] {
        session.handle(intent).unwrap();
    }
    session.handle(Action::Ask(Request::get("cart"))).unwrap();
    assert!(caption(&session).starts_with("The get returned mine."), "{}", caption(&session));
    assert_eq!(session.prelude(), Some("First, the nodes got their earlier tokens back."));
}

#[test]
fn undo_says_what_is_gone_and_the_field_follows_the_picture() {
    let session = after(&[Put("tea"), Type("dog"), Undo]);
    assert_eq!(
        (session.status(), session.status_kind(), session.key()),
        ("Undone: put tea.", StatusKind::Undone, "cart")
    );
    assert_eq!(after(&[Put(""), Undo]).status(), "Undone: put “”.");
    assert_eq!(after(&[Try(Experiment::AddNode), Undo]).status(), "Undone: Add a node.");
}

#[test]
fn the_ways_out_of_the_worst_case_and_a_comparison_keep_the_visitors_settings() {
    let session = after(&[Slide(R, 1), BACK]);
    assert_eq!((session.shows_worst_case(), session.tuned_config().r), (false, 1));
    assert!(after(&[Slide(R, 1), Workbench(true), Workbench(false)]).shows_worst_case());
    assert!(!after(&[Slide(R, 1), Workbench(true), Get, Workbench(false)]).shows_worst_case());
    assert!(after(&[Put("tea"), Compare, Select(1)]).comparison().is_none());
    assert!(chapters(&after(&[Put("tea"), Compare, Put("jam")])).contains(&"R = 1, W = 1".to_owned()));
}

#[test]
fn a_drag_says_that_the_run_was_replayed_until_the_next_action() {
    assert_eq!(after(&[Put("tea"), DragKey(57)]).prelude(), Some("Replayed on the changed ring."));
    assert_eq!(after(&[Put("tea"), DragKey(57), Get]).prelude(), None);
}

#[test]
fn a_restart_goes_on_to_its_handoff_without_a_chapter_about_gossip() {
    let failures = [Crash(1), Crash(2), Put("jam"), Get, Sloppy(false), Put("tea"), Get];
    let session = after(&[&failures[..], &[Restart(1), FINISH]].concat());
    let chapters = chapters(&session);
    let restart = chapters.iter().position(|chapter| chapter == "restart B").unwrap();
    assert_eq!(chapters[restart + 1], "handoff", "{chapters:?}");
}

#[test]
fn a_guarantee_that_is_switched_on_does_not_cover_earlier_puts() {
    let session = after(&[Crash(1), Crash(2), Put("jam"), Sloppy(false)]);
    let (run, now) = (session.recording(), session.snapshot());
    let said = explain::freshness_in(run, &now, &Settings::at(run.setup(), &now, &now.config));
    assert!(said.ends_with("or the ring changes. Puts under earlier settings are not covered."), "{said}");
}

#[test]
fn another_clients_answer_goes_once_the_network_has_changed() {
    let has_first_card = |moves: &[Move]| {
        let session = after(moves);
        let first = session.recording().trace().requests()[1].request;
        session.scene(&Selection::default(), |scene| {
            let areas = StageView::RING.still(scene, Size { width: 900.0, height: 520.0 }).areas;
            areas.iter().any(|area| area.thing == Thing::Request(first))
        })
    };
    let failed = [Sloppy(false), Cut(0), GetVia(0), FINISH];
    assert!(has_first_card(&[&failed[..], &[GetVia(2), FINISH]].concat()));
    assert!(!has_first_card(&[&failed[..], &[Move::Heal, GetVia(2), FINISH]].concat()));
    let answered = [Cut(0), GetVia(0), FINISH];
    assert!(has_first_card(&[&answered[..], &[GetVia(1), FINISH]].concat()));
    assert!(!has_first_card(&[&answered[..], &[Move::Heal, Cut(3), GetVia(1), FINISH]].concat()));
}

#[test]
fn a_put_that_resolves_siblings_says_where_its_client_saw_them() {
    let siblings = [Sloppy(false), Slide(W, 1), Cut(1), PutVia(1, "rice"), Move::Heal, PutVia(1, "tea")];
    let seen = "It supersedes the 2 siblings, which the client saw in the ack of the last put.";
    assert_says(&[&siblings[..], &[PutVia(1, "jam")]].concat(), seen);
    let gone =
        "2 siblings. Their values are gone unless this put has them: merging is the application’s job.";
    assert_says(&[&siblings[..], &[GetVia(1), PutVia(1, "jam")]].concat(), gone);
}
