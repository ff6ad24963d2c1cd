//! Free play on the playground's ring: a missed write and its cures, and what *Next* and *Play* lead to.

use crate::controls::after_any_moves;
use crate::experiments::written;
use crate::moves::Move::{
    Crash, Cut, DragKey, Get, Go, Miss, Put, Repair, Restart, Slide, Tab, Try, Undo, Wait,
};
use crate::moves::caption;
use crate::sequences::{BACK, after, assert_says, chapters};
use crate::{open, short_playground};
use proptest::prelude::*;
use ringside_core::NodeId;
use ringside_player::Quorum::{N, R, W};
use ringside_player::{Action, Past, Request, Seek, Session, Setting};
use ringside_scene::{Experiment, Selection, absence};
use ringside_sim::Act;

const B: NodeId = NodeId(1);

fn miss() -> Action {
    Action::MissWrite(Request::put("cart", "honey"))
}

fn is_stale(session: &Session, node: NodeId) -> bool {
    absence::missing(&session.snapshot(), node).iter().any(|(key, _)| key.as_str() == "cart")
}

fn offered(session: &Session) -> Option<NodeId> {
    session.offered_repair(&Selection::default())
}

#[test]
fn on_any_seed_the_second_replica_misses_the_write_and_either_cure_mends_it() {
    for seed in 0..20 {
        for cure in [Action::Ask(Request::get("cart")), Action::Act(Act::Repair(B))] {
            let mut start = short_playground();
            start.link.file = start.link.file.edited(|scenario| scenario.setup.seed = seed);
            let mut session = open(&start, Past::default());
            session.handle(miss()).unwrap();
            assert_eq!(
                caption(&session),
                "The put succeeded, but B missed it. Hints were off for this write. A get or a repair can mend the stale copy on B."
            );
            assert!(is_stale(&session, B) && offered(&session) == Some(B));
            assert_eq!(session.tuned_config(), start.link.file.setup().config);
            session.handle(cure).unwrap();
            assert!(!is_stale(&session, B) && offered(&session).is_none(), "{seed}");
        }
    }
}

#[test]
fn a_repair_that_would_fail_is_not_offered() {
    let mut start = short_playground();
    start.link.file =
        start.link.file.edited(|scenario| scenario.setup.config.rules = ringside_core::RuleSet::Cassandra);
    let mut session = open(&start, Past::default());
    session.handle(miss()).unwrap();
    assert_eq!(offered(&session), Some(B));
    session.handle(Action::Act(Act::Crash(NodeId(3)))).unwrap();
    assert!(is_stale(&session, B) && offered(&session).is_none());
    session.handle(Action::Act(Act::Repair(B))).unwrap();
    assert!(
        caption(&session).starts_with("The repair of B fails, and changes nothing."),
        "{}",
        caption(&session)
    );
}

#[test]
#[ignore = "slow: cargo xtask test --only native"]
fn after_any_moves_a_write_is_missed_unless_the_button_is_off_and_the_offered_repair_works() {
    after_any_moves(300, |mut session| {
        let is_rewound =
            session.recording().acts().last().is_some_and(|last| last.after >= session.position());
        if is_rewound || session.comparison().is_some() || session.key() != "cart" {
            return Ok(());
        }
        let obstacle = session.obstacle_to_missed_write();
        let refusal = session.handle(miss()).err().map(|it| it.reason().to_owned());
        prop_assert_eq!(&refusal, &obstacle);
        if let Some(node) = offered(&session).filter(|_| refusal.is_none() && !session.snapshot().is_split())
        {
            prop_assert!(is_stale(&session, node));
            session.handle(Action::Act(Act::Repair(node))).expect("it is running");
            prop_assert!(!is_stale(&session, node));
        }
        Ok(())
    });
}

#[test]
fn the_button_is_off_unless_w_replicas_can_still_ack() {
    let obstacle = |moves| after(moves).obstacle_to_missed_write().unwrap_or_default();
    assert_eq!(
        obstacle(&[Slide(W, 3)]),
        "Only 2 replicas would be left to ack the put, and W is 3. Lower W, or raise N."
    );
    assert!(obstacle(&[Crash(2)]).ends_with("Lower W, or end the fault."));
    assert_eq!(obstacle(&[Crash(2), Slide(W, 1)]), "");
}

#[test]
fn a_missed_write_is_one_action_and_leaves_neither_settings_nor_a_drop_behind() {
    assert_eq!(chapters(&after(&[Miss])), ["put eggs", "put honey"]);
    assert!(after(&[Miss, Undo]).recording().acts().is_empty());
    for moves in [
        &[Miss, BACK, BACK, Put("tea")][..],
        &[Miss, BACK, BACK, Slide(R, 1), Put("tea")],
        &[Miss, DragKey(45), Get, DragKey(95), Put("tea")],
    ] {
        let session = after(moves);
        assert!(session.tuned_config().hinted_handoff && !is_stale(&session, B), "{moves:?}");
    }
}

#[test]
fn equal_roots_name_what_came_first() {
    assert_says(
        &[Crash(1), Put("tea"), Restart(1), Repair(1)],
        "A hint had already brought B the write that it missed. Try “Miss a write”",
    );
    assert_says(&[Miss, Get, Repair(1)], "Read repair had already brought B");
    for moves in [&[Repair(1)][..], &[Miss, Get, Put("tea"), Repair(1)], &[Miss, Repair(1), Repair(1)]] {
        assert!(!caption(&after(moves)).contains("already"), "{moves:?}");
    }
}

#[test]
fn next_leads_from_a_crash_to_the_first_suspicion_then_to_the_last_and_then_is_off() {
    let mut session = after(&[Crash(1)]);
    for heading in ["1 of 4 suspect B", "4 of 4 suspect B"] {
        assert!(session.has_next());
        session.handle(Seek::Next).unwrap();
        assert!(written(&session).contains(&heading.to_owned()), "{:?}", written(&session));
    }
    assert!(!session.has_next());
}

#[test]
fn next_comes_to_an_end() {
    after_any_moves(100, |mut session| {
        for _ in 0..120 {
            session.handle(Seek::Next).expect("it is never refused");
        }
        prop_assert!(!session.has_next(), "{}", caption(&session));
        Ok(())
    });
}

#[test]
fn playback_rests_once_nothing_will_mend_a_stale_copy_and_says_what_would() {
    let mut session = after(&[Crash(1), Put("tea"), Crash(3), Restart(1), Go(Seek::Play), Wait(150)]);
    assert!(!session.playing());
    assert!(
        caption(&session).ends_with("A get, a repair or D’s return can mend the stale copy on B."),
        "{}",
        caption(&session)
    );
    session.handle(Seek::Play).unwrap();
    assert_eq!(
        (session.playing(), session.notice()),
        (false, Some("Real clusters repair on a schedule. This one waits for you."))
    );
    assert_eq!(after(&[Put("tea"), Go(Seek::Play)]).notice(), Some("Nothing more will happen by itself."));
    session.handle(Action::Act(Act::Restart(NodeId(3)))).unwrap();
    assert!(!is_stale(&session, B));
    assert!(
        after(&[Put("tea"), Tab("gossip"), Go(Seek::Play), Wait(150)]).playing(),
        "gossip can be watched"
    );
}

#[test]
fn the_copies_for_a_higher_n_are_seen_to_travel() {
    let mut session = after(&[Put("tea")]);
    session.reduce_motion(false);
    session.handle(Action::Set(Setting::Quorum(N, 5))).unwrap();
    let mut frames_with_keys = 0;
    while session.frame(100.0) {
        frames_with_keys += usize::from(written(&session).iter().any(|text| text.ends_with(" keys")));
    }
    assert!(frames_with_keys >= 15, "{frames_with_keys}");
    assert!(session.shows_worst_case());
    session.handle(Seek::Back(None)).unwrap();
    assert!(written(&session).contains(&"144 copies stayed, 96 added".to_owned()));
}

#[test]
fn the_merkle_tab_shows_a_saving_and_calls_a_past_exchange_past() {
    assert_says(
        &[Tab("merkle"), Try(Experiment::Repair), Go(Seek::Play), Wait(400)],
        "cheaply. B sent C only the 1 key",
    );
    assert_says(&[Miss, Repair(1), Put("tea"), Put("jam"), Tab("merkle")], "This is a past exchange");
}

#[test]
fn a_client_that_turns_to_another_side_says_why() {
    assert_says(&[Cut(1), Put("tea")], "The client cannot reach A, so it asks C.");
    assert!(!caption(&after(&[Cut(1), Put("tea"), Put("jam")])).contains("cannot reach A"));
}

#[test]
fn of_two_exchanges_that_mend_a_key_the_one_for_the_key_on_the_ring_is_shown() {
    for keys in [["cart", "shoes"], ["shoes", "cart"]] {
        let mut session = after(&[Go(Seek::Next)]);
        for key in keys {
            session.handle(Action::MissWrite(Request::put(key, "rice"))).unwrap();
        }
        // C is a replica of both keys, and has missed neither.
        session.handle(Action::Act(Act::Repair(NodeId(2)))).unwrap();
        assert!(
            caption(&session).contains(&format!("The hashes led to {}", keys[1])),
            "{}",
            caption(&session)
        );
    }
}

#[test]
fn a_crash_while_a_repair_plays_does_not_seem_to_mend_the_copy() {
    let mut session = after(&[]);
    session.handle(miss()).unwrap();
    session.reduce_motion(false);
    for act in [Act::Repair(B), Act::Crash(NodeId(0))] {
        session.handle(Action::Act(act)).unwrap();
    }
    assert!(!is_stale(&session, B));
    assert_eq!(session.notice(), Some("Anti-entropy has updated B."));
}

#[test]
fn small_quorums_are_called_safe_only_together_with_their_n() {
    assert_says(&[Slide(N, 1)], "With N = 1, R = 1 and W = 1, a get sees the latest put");
}
