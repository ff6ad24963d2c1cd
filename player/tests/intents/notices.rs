//! What the playground's caption says besides the story: what an action has replaced, and that time stands still.

use crate::controls::after_any_moves;
use crate::ends::in_flight;
use crate::moves::Move::{
    self, Compare, Crash, Cut, DragKey, DragNode, Get, Go, Heal, Put, PutVia, Repair, Restart, Slide, Sloppy,
    Try, Type, Undo,
};
use crate::moves::caption;
use crate::sequences::{BACK, after, assert_says, chapters};
use proptest::prelude::*;
use ringside_core::{Kind, NodeId};
use ringside_player::Quorum::{N, R};
use ringside_player::{Action, Intent, Request, Seek};
use ringside_scene::{Experiment, Selection, Shape, Size, StageView};
use ringside_sim::Act;

const REPLACES: &str = "This replaces what came later; Undo brings it back.";
const STANDS_STILL: &str = "Time stands still; Play lets it go on.";

fn notice(moves: &[Move]) -> Option<String> {
    after(moves).notice().map(str::to_owned)
}

#[test]
#[ignore = "slow: cargo xtask test --only native"]
fn an_action_says_so_exactly_if_it_drops_later_actions_or_takes_other_settings() {
    for action in [Action::Ask(Request::get("cart")), Action::Act(Act::Crash(NodeId(3)))] {
        after_any_moves(250, |mut session| {
            let earlier = session.recording().acts().to_vec();
            let is_other =
                session.comparison().is_some() && session.tuned_config() != session.own_snapshot().config;
            if session.handle(action.clone()).is_err() {
                return Ok(());
            }
            let said = session.notice().unwrap_or_default().to_owned();
            let acts = session.recording().acts();
            prop_assert_eq!(said.contains(REPLACES), !acts.starts_with(&earlier), "{}", said);
            prop_assert_eq!(said.contains("The right side’s settings now apply: "), is_other, "{}", said);
            session.handle(Intent::Undo).expect("there is an action");
            prop_assert_eq!(session.recording().acts(), earlier);
            Ok(())
        });
    }
}

#[test]
fn a_replacement_leads_the_caption_until_the_visitor_moves_on() {
    let rewound = [Put("tea"), Put("jam"), Go(Seek::Timeline(0.5))];
    for action in [&[Get][..], &[Try(Experiment::AddNode)], &[Slide(R, 1), Slide(R, 3)]] {
        let replaced = [&rewound[..], action].concat();
        let told = format!("The earlier put of eggs has reached B and C. {REPLACES}");
        assert_eq!(notice(&replaced), Some(told), "{action:?}");
        for next in [BACK, Compare] {
            assert_eq!(notice(&[&replaced[..], &[next]].concat()), None, "{action:?}, {next:?}");
        }
    }
    assert_eq!(notice(&[&rewound[..], &[Slide(R, 1), Slide(R, 2)]].concat()), None, "the run is as it was");
    let adopted = notice(&[Put("tea"), Compare, Get]);
    assert_eq!(adopted.as_deref(), Some("The right side’s settings now apply: R = 1 and W = 1."));
}

#[test]
fn a_drag_says_that_the_story_is_the_same_on_another_ring() {
    let dragged = notice(&[DragNode(3, 20)]);
    assert_eq!(dragged.as_deref(), Some("Replayed on the changed ring, as if D had always been at 20."));
    assert_eq!(notice(&[Put("tea"), Move::Tokens(4)]).as_deref(), Some("Replayed on the changed ring."));
    let session = after(&[Try(Experiment::AddNode), Go(Seek::End), DragKey(15)]);
    assert!(!session.warns() && session.notice().is_some_and(|said| said.starts_with("Replayed")));
    assert!(caption(&session).contains("F took over cart from D."), "{}", caption(&session));
}

#[test]
fn undo_names_the_settings_that_it_brings_back() {
    let undone = notice(&[Slide(N, 4), Slide(N, 2), Undo]);
    assert_eq!(undone.as_deref(), Some("Undone: N = 2, and the moves before it. In force again: N = 3."));
}

#[test]
fn a_status_that_the_picture_does_not_show_leads_the_caption() {
    assert_eq!(notice(&[BACK]).as_deref(), Some("This is the beginning of the story."));
    let mut session = after(&[Get, Put("tea")]);
    assert_eq!(session.notice(), None, "the picture shows the answer: {}", session.status());
    for intent in [Intent::Say("No message is in flight.".to_owned()), Action::CopyBranch.into()] {
        session.handle(intent).unwrap();
        assert_eq!(session.notice(), Some(session.status()));
    }
}

#[test]
fn time_stands_still_until_play_has_let_the_cluster_notice() {
    for moves in [&[Crash(1)][..], &[Cut(1)], &[Crash(2), Put("jam")], &[Crash(1), Put("jam")]] {
        let mut session = after(moves);
        assert!(caption(&session).ends_with(STANDS_STILL), "{moves:?}: {}", caption(&session));
        session.handle(Seek::Play).unwrap();
        assert!(!caption(&session).contains(STANDS_STILL), "{moves:?}");
        for _ in 0..2_000 {
            session.look_ahead(400);
            session.frame(100.0);
        }
        let is_told = session.status() == "The nodes have now noticed the change."
            || caption(&session).starts_with("All running nodes now consider");
        assert!(is_told && !session.playing(), "{moves:?}: {}", caption(&session));
        assert!(!caption(&session).contains(STANDS_STILL), "{moves:?}: {}", caption(&session));
    }
    for moves in [
        &[Put("jam")][..],
        &[Crash(1), Restart(1)],
        &[Crash(1), Go(Seek::Play), Move::Wait(150), Go(Seek::Pause), Restart(1)],
        &[Crash(1), Put("jam"), BACK, BACK],
    ] {
        assert!(!caption(&after(moves)).contains(STANDS_STILL), "{moves:?}");
    }
}

#[test]
fn a_fresh_get_whose_quorum_missed_the_put_names_the_handoff() {
    let moves = [Crash(0), Crash(1), Crash(2), Put("tea"), Restart(0), Restart(1), Get];
    assert_says(&moves, "The quorums did not overlap, but hinted handoff had brought tea to ");
}

#[test]
fn a_higher_n_after_a_crash_shows_the_copies_and_not_a_suspicion() {
    let moves = [Put("tea"), Crash(4), Slide(N, 4)];
    assert_says(&moves, "copies");
    assert_eq!(after(&moves).staged_view(&Selection::default()), StageView::RING);
}

#[test]
#[ignore = "slow: cargo xtask test --only native"]
fn a_put_leaves_no_hint_in_flight() {
    let healed = [Cut(1), Put("tea"), PutVia(0, "jam"), Heal, Get, Put("oats")];
    let restarted = [Crash(2), Put("tea"), Restart(2), Put("jam")];
    for moves in [&healed[..], &restarted] {
        assert_eq!(in_flight(&after(moves)), [], "{moves:?}");
    }
    after_any_moves(300, |mut session| {
        session.handle(Action::Ask(Request::put("cart", "rice"))).expect("there is a node to ask");
        let kinds = in_flight(&session);
        prop_assert!(!kinds.contains(&Kind::Hint) && !kinds.contains(&Kind::HintAck), "{kinds:?}");
        Ok(())
    });
}

#[test]
fn playback_rests_only_once_a_delivered_hint_is_deleted() {
    let split = Action::Act(Act::Partition(vec![vec![NodeId(0), NodeId(4)]]));
    let mut session = after(&[Slide(R, 1), Crash(1), Put("honey"), Restart(1)]);
    session.handle(split).expect("the network can be split");
    session.reduce_motion(false);
    for next in [PutVia(0, "rice"), PutVia(2, "salt"), Get, Heal, Get, Put("oats")] {
        next.intents(&session).into_iter().for_each(|intent| session.handle(intent).expect("it is possible"));
        while session.playing() {
            session.look_ahead(400);
            session.frame(100.0);
        }
        let hints: usize = session.snapshot().nodes.iter().map(|node| node.hints.len()).sum();
        assert!(
            hints == 0 || session.snapshot().is_split(),
            "{hints} after {next:?}: {:?}",
            in_flight(&session)
        );
    }
}

#[test]
fn a_repair_between_nodes_without_a_shared_key_says_so() {
    let mut empty = crate::short_playground();
    empty.link.file = empty.link.file.with_filler(0);
    let mut session = crate::open(&empty, Default::default());
    session.handle(Action::Act(Act::Repair(NodeId(3)))).unwrap();
    assert!(caption(&session).contains(" share no key. There is nothing to repair between them."));
    assert_says(&[Repair(0)], "The root hashes of A and ");
}

#[test]
fn a_comparison_without_room_for_its_trees_gives_their_result() {
    let session = after(&[Repair(0), Compare]);
    let marks =
        session.pair(|pair| pair.marks(pair.best_view(), Size { width: 390.0, height: 386.0 })).unwrap();
    let text = |shape| if let Shape::Text { text, .. } = shape { Some(text) } else { None };
    let texts: Vec<String> = marks.into_iter().filter_map(|mark| text(mark.shape)).collect();
    assert_eq!(texts.iter().filter(|text| text.starts_with("The root hashes of A")).count(), 2, "{texts:?}");
    assert!(!texts.iter().any(|text| text.starts_with("Leaf")), "{texts:?}");
}

#[test]
fn the_worst_case_of_a_key_without_a_put_calls_its_values_an_example() {
    const EXAMPLE: &str = "The values are an example.";

    assert_says(&[Get, Type("user:42"), Move::Tab("quorum")], EXAMPLE);
    assert!(!caption(&after(&[Move::Tab("quorum")])).contains(EXAMPLE));
}

#[test]
fn a_chapter_does_not_list_settings_that_would_be_cut() {
    let label = |moves: &[Move]| chapters(&after(moves))[1].clone();
    assert_eq!(label(&[Slide(N, 1)]), "settings");
    assert_eq!(label(&[Slide(R, 1), Sloppy(false), Cut(1)]), "settings, split");
    assert_eq!(label(&[Slide(R, 1), Cut(1)]), "R = 1, split");
}
