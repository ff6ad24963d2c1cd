//! A slow node, a node that goes, and a fault during a request.

use crate::moves::Move::{
    self, Crash, Cut, Deselect, DragKey, Get, GetVia, Go, Put, PutVia, Rejoin, Remove, Repair, Restart,
    RestartEmpty, Select, Slide, Slow, SpeedUp, Tab, Tokens, Try,
};
use crate::moves::caption;
use crate::present::{begin, duration, film, ring_texts};
use crate::sequences::after;
use crate::{built_in, open};
use ringside_core::{Key, NodeId};
use ringside_player::Quorum::{N, R, W};
use ringside_player::{Action, Drag, Intent, Past, Seek, Session};
use ringside_scene::{Experiment, Grips, Movable, Selection, StageView, text};
use ringside_sim::scenario::PLAYGROUND;

const PUT: Move = Put("rice");

/// The duration of the last request, as the page writes it.
fn took(session: &Session) -> String {
    let op = session.recording().trace().requests().last().expect("there was one");
    text::rounded(op.end.as_ref().expect("it has ended").at.since(op.start))
}

#[track_caller]
fn assert_has(session: &Session, wanted: &str) {
    assert!(caption(session).contains(wanted), "{}", caption(session));
}

fn holds_rice(session: &Session, node: usize) -> bool {
    let now = session.snapshot();
    now.nodes[node]
        .store
        .get(&Key::new("cart"))
        .is_some_and(|held| held.values().any(|it| it.as_str() == "rice"))
}

/// The playground half a second into a put.
fn during_put() -> Session {
    let mut session = after(&[Put("honey")]);
    begin(&mut session, PUT);
    (0..10).for_each(|_| assert!(session.frame(50.0)));
    session
}

#[test]
fn the_caption_and_the_card_tell_a_wait_and_its_cause() {
    for (moves, cause) in [
        (&[Slide(W, 3), Slow(2), PUT][..], "A waited for C."),
        (&[Slide(R, 3), Slow(2), Get], "A waited for C."),
        (&[Slow(2), PUT], "A did not have to wait for C."),
        (&[Slide(W, 1), Slow(2), PUT], "the copy of the coordinator A was enough."),
        (&[Slide(W, 3), Slow(0), PUT], "the coordinator A is slow."),
        (&[Slow(4), PutVia(4, "rice")], "E, which forwarded it, is slow."),
        (&[Crash(2), Slide(W, 3), PUT], "A waited for C before it asked D."),
    ] {
        let session = after(moves);
        assert_has(&session, &format!("It took {}: {cause}", took(&session)));
        assert!(ring_texts(&session).contains(&took(&session)), "{moves:?}");
    }
    for moves in
        [&[Slide(W, 3), PUT][..], &[Slow(2), SpeedUp(2), PUT], &[Slow(4), Remove(4), PUT], &[Crash(2), PUT]]
    {
        let session = after(moves);
        assert!(
            !caption(&session).contains(" ms") && !ring_texts(&session).contains(&took(&session)),
            "{moves:?}"
        );
    }
}

#[test]
fn a_slow_replica_delays_the_answer_on_screen_only_if_it_is_needed() {
    for seed in 1..=10 {
        let mut start = built_in(PLAYGROUND);
        start.link.file = start.link.file.edited(|scenario| scenario.setup.seed = seed);
        let [two, three] = [2, 3].map(|w| {
            let mut session = open(&start, Past::default());
            for next in [Slow(2), Slide(W, w)] {
                film(&mut session, next);
            }
            let film = film(&mut session, PUT);
            duration(&film[..film.iter().position(|(said, _)| said.contains("succeeded")).unwrap()])
        });
        assert!(three * 2 >= two * 3, "seed {seed}: {two} ms and {three} ms");
    }
}

#[test]
fn one_node_is_slow_at_a_time() {
    let session = after(&[Slow(0), Slow(2)]);
    assert_eq!(session.snapshot().nodes.iter().map(|node| node.slow).collect::<Vec<_>>(), [1, 1, 10, 1, 1]);
    assert_eq!(session.notice(), Some("Only one node is slow at a time."));
}

#[test]
fn a_slider_gives_both_durations() {
    for (fault, lead) in [(Slow(2), "The last put would"), (Crash(2), "counting the fallback D. It would")] {
        let actual = took(&after(&[fault, PUT]));
        let other = took(&after(&[fault, Slide(W, 3), PUT]));
        let wanted = format!("{lead} have taken {other} instead of {actual}, waiting for C.");
        assert_has(&after(&[fault, PUT, Slide(W, 3)]), &wanted);
    }
    assert_has(&after(&[Slow(2), Slide(W, 3)]), "No put has been made since C slowed down.");
}

#[test]
fn a_removal_rests_on_the_copies_that_moved() {
    for node in 0..5 {
        for before in [&[PUT][..], &[PUT, Crash(node)], &[Crash(node), PUT]] {
            let mut session = after(before);
            let film = film(&mut session, Remove(node));
            assert!(
                !session.snapshot().plan.has(NodeId(node)) && caption(&session).contains("moved"),
                "{film:?}"
            );
            assert!(
                film.iter().all(|(said, _)| !said.contains("uspic") && !said.contains("again")),
                "{film:?}"
            );
            assert!(session.first_step_of_action().is_some(), "{film:?}");
        }
    }
    let film = film(&mut after(&[Crash(2), PUT]), Remove(2));
    assert!(film.iter().any(|(said, _)| said.contains("C is no longer a member")), "{film:?}");
}

#[test]
fn a_removal_that_would_stall_or_leave_too_few_nodes_is_refused_with_the_remedy() {
    for (moves, remedy) in [
        (&[Crash(0)][..], "Restart A first."),
        (&[Cut(0)], "Heal the network first."),
        (&[Remove(0), Remove(1)], "Lower N, or add a node."),
    ] {
        let mut session = after(moves);
        let before = session.bookmark();
        let refusal = session.handle(Action::Remove(NodeId(2))).unwrap_err().to_string();
        assert!(refusal.ends_with(remedy), "{refusal}");
        assert_eq!(session.bookmark(), before);
        assert_eq!(session.obstacle_to_removal().is_some(), moves.len() == 2);
    }
}

#[test]
fn a_former_member_is_neither_stale_nor_a_fault() {
    for (gone, can_join) in [(&[Remove(2)][..], true), (&[Crash(2), Remove(2)], false)] {
        let session = after(&[gone, &[PUT]].concat());
        assert!(!ring_texts(&session).concat().contains("stale"), "{gone:?}");
        assert_eq!(session.can_join(NodeId(2)), can_join);
        assert_eq!(after(&[gone, &[Rejoin(2)]].concat()).snapshot().plan.has(NodeId(2)), can_join);
        assert_has(&after(&[gone, &[PUT, Slide(R, 1)]].concat()), "a get can miss the latest put");
    }
    let add = [Try(Experiment::AddNode), Go(Seek::End)];
    assert_has(&after(&[&add[..], &[Crash(5), Remove(5)], &add].concat()), "G has joined");
}

#[test]
fn a_put_during_a_removal_follows_its_end() {
    let mut session = after(&[Get]);
    begin(&mut session, Remove(2));
    film(&mut session, PUT);
    assert!(session.can_join(NodeId(2)) && holds_rice(&session, 3));
}

#[test]
fn an_empty_restart_counts_what_is_lost_and_regained() {
    let keys = after(&[Get]).snapshot().nodes[1].store.len();
    let wiped = [Crash(1), RestartEmpty(1)];
    assert_has(&after(&wiped), &format!("It lost {keys} keys. A get restores one, a repair all."));
    let read = after(&[&wiped[..], &[Get]].concat());
    assert_has(&read, &format!("B still lacks {} keys.", keys - 1));
    assert_eq!(read.offered_repair(&Selection::default()), Some(NodeId(1)));
    assert_has(&after(&[&wiped[..], &[Repair(1)]].concat()), &format!("too, B regained {keys} keys."));
    assert_has(&after(&[&[Remove(2)], &wiped[..], &[Repair(1)]].concat()), "too, B regained");
}

#[test]
fn an_empty_restart_promises_no_recovery_of_a_lost_write() {
    let [a, b, c] = [0, 1, 2].map(|node| [Crash(node), RestartEmpty(node)]);
    for moves in [[a, b, c].concat(), [&[Slide(N, 1)][..], &a].concat()] {
        let session = after(&moves);
        let lost = session.recording().lost_writes(&session.snapshot()).len();
        assert_has(&session, &format!("The acknowledged eggs and {} more are lost.", lost - 1));
        assert!(ring_texts(&session).contains(&format!("✕ {lost} writes lost")), "{moves:?}");
        assert!(!caption(&session).contains("restores"), "{}", caption(&session));
    }
    let alone = [&[Slide(W, 1), Cut(0), PutVia(0, "rice")][..], &a].concat();
    for session in [after(&alone), after(&[&alone[..], &[Move::Heal]].concat())] {
        assert_has(&session, "The acknowledged rice is lost.");
        assert!(!caption(&session).contains("restores"), "{}", caption(&session));
    }
}

#[test]
fn a_loss_is_still_told_after_the_last_repair_and_after_a_get() {
    let wiped = [0, 1, 2].map(|node| [Crash(node), RestartEmpty(node)]).concat();
    let repaired = [&wiped[..], &[Repair(2), Repair(0), Repair(1)]].concat();
    // Playback pauses at a stale answer, before the get has come to rest.
    for moves in [repaired.clone(), [&repaired[..], &[Get, Go(Seek::Next)]].concat()] {
        let session = after(&moves);
        assert_eq!(session.offered_repair(&Selection::default()), None);
        assert_has(&session, "The acknowledged eggs and 10 more are lost.");
    }
}

#[test]
fn a_repair_is_offered_until_every_replica_has_its_keys() {
    let wiped = [Crash(1), RestartEmpty(1)];
    for next in [&[Crash(1), RestartEmpty(1), Get][..], &[Remove(1)], &[Crash(3), RestartEmpty(3)]] {
        let mut moves = [&wiped[..], next].concat();
        while let Some(node) = after(&moves).offered_repair(&Selection::default()) {
            assert!(caption(&after(&moves)).to_lowercase().contains("a repair"), "{moves:?}");
            moves.push(Repair(node.0));
            assert!(moves.len() < 10, "{moves:?}");
        }
        let now = after(&moves).snapshot();
        for (key, _) in now.nodes.iter().flat_map(|node| node.store.iter()) {
            let holds = |node: &NodeId| now.nodes[node.index()].store.get(key).is_some();
            assert!(now.owners(key).iter().all(holds), "{key:?} after {moves:?}");
        }
    }
    assert_has(&after(&[wiped, [Get, Repair(1)]].concat()), "came from several peers.");
}

#[test]
fn a_selected_node_holds_the_request_until_a_fault_or_the_end_of_the_selection() {
    let whole = duration(&film(&mut during_put(), Move::Wait(0)));
    for (next, is_reached) in [(Crash(2), false), (Deselect, true), (Go(Seek::Play), true)] {
        let mut session = during_put();
        let moment = session.time();
        begin(&mut session, Select(2));
        assert!(!session.frame(50.0) && session.time() == moment);
        let film = film(&mut session, next);
        assert_has(&session, "The put succeeded.");
        assert_eq!(holds_rice(&session, 2), is_reached, "{next:?}");
        assert!(!is_reached || duration(&film) == whole, "{film:?}");
    }
}

#[test]
fn whatever_a_menu_offers_happens_at_the_moment_on_screen() {
    for frames in [0, 30, 90] {
        for next in [GetVia(1), PutVia(1, "salt"), Repair(1), Remove(4), Slow(3), SpeedUp(1), Restart(4)] {
            let mut session = after(&[Slow(1), Crash(4), Slide(R, 1)]);
            begin(&mut session, PUT);
            (0..frames).for_each(|_| assert!(session.frame(50.0)));
            begin(&mut session, Select(1));
            assert!(session.holds_request() && !holds_rice(&session, 1), "{frames}");
            let moment = session.time();
            let earlier = session.recording().acts().len();
            film(&mut session, next);
            assert_eq!(session.recording().acts()[earlier].at, moment, "{next:?} after {frames} frames");
            assert!(!session.holds_request(), "{next:?} after {frames} frames");
        }
    }
}

#[test]
fn a_get_through_the_menu_of_a_stale_replica_is_stale() {
    let mut session = after(&[Slow(1), Slide(R, 1)]);
    begin(&mut session, PUT);
    while !caption(&session).contains("succeeded") {
        assert!(session.frame(50.0));
    }
    begin(&mut session, Select(1));
    film(&mut session, GetVia(1));
    assert_has(&session, "Stale read");
}

#[test]
fn an_action_says_what_it_has_finished_first() {
    for (before, pending, said) in [
        (&[Get, Try(Experiment::AddNode)][..], Go(Seek::Play), "F finished joining first."),
        (&[Get], Remove(1), "B finished leaving first."),
        (&[Crash(1)], Remove(1), "The removal of B finished first."),
        (&[Crash(1), PUT], Restart(1), "The handoff to B finished first."),
    ] {
        for next in [Crash(2), Get, Slide(R, 1)] {
            let mut session = after(before);
            begin(&mut session, pending);
            assert!(session.frame(50.0));
            begin(&mut session, next);
            let notice = session.notice().unwrap_or_default();
            assert!(
                notice.starts_with(said) && !notice.contains("Hinted"),
                "{pending:?}, {next:?}: {notice}"
            );
        }
        let mut session = after(before);
        film(&mut session, pending);
        begin(&mut session, Crash(2));
        assert_eq!(session.notice(), None, "{pending:?} was seen to its end");
    }
}

#[test]
fn the_key_can_be_dragged_after_a_removal() {
    let cart = Movable::Key(Key::new("cart"));
    for gone in [&[Remove(2)][..], &[Crash(2), Remove(2)], &[Remove(2), PUT]] {
        let mut session = after(gone);
        let selection = session.selection(&Selection::default());
        let grips = session.scene(&selection, |scene| Grips::of(scene, StageView::RING.size()));
        assert!(grips.all().iter().any(|grip| grip.of == cart), "{gone:?}");
        session.handle(Intent::Drag(Some(Drag::Move(cart.clone(), 40)))).unwrap();
        let replicas = |session: &Session| {
            session.scene(&selection, |scene| {
                let view = scene.view();
                Vec::from_iter(view.snapshot.owners(&Key::new("cart")).iter().map(|node| node.0))
            })
        };
        assert_eq!(replicas(&session), [3, 4, 0], "the drag shows the ring without C, after {gone:?}");
        assert_eq!(replicas(&after(&[gone, &[DragKey(40)]].concat())), [3, 4, 0], "{gone:?}");
    }
}

#[test]
fn after_a_pause_and_a_fault_the_messages_fly_on_and_rest_with_the_request() {
    let mut session = during_put();
    for next in [Go(Seek::Pause), Select(2), Crash(2), Deselect] {
        begin(&mut session, next);
        assert!(!session.playing(), "{next:?}");
    }
    let film = film(&mut session, Go(Seek::Play));
    assert!(film[0].0.starts_with("C crashes.") && film[0].1 >= 1_000, "{film:?}");
    assert_has(&session, "D stores it as a hint for C.");
}

#[test]
fn the_path_is_at_the_acks_once_one_is_sent() {
    let mut session = during_put();
    while !holds_rice(&session, 1) && !holds_rice(&session, 2) {
        assert!(session.frame(10.0));
    }
    assert_eq!(session.scene(&Selection::default(), |scene| scene.path().unwrap().current), 3);
}

#[test]
fn only_a_coordinator_that_the_page_has_picked_gets_a_reason() {
    let reason = "The client cannot reach A";
    assert_has(&after(&[Cut(0), PUT]), reason);
    assert!(!caption(&after(&[Cut(0), PutVia(2, "rice")])).contains(reason));
}

#[test]
fn the_largest_share_falls_with_each_doubling_of_the_tokens() {
    let mut session = after(&[Tab("rebalancing")]);
    let shares = [1, 2, 4, 8, 16, 32, 64].map(|tokens| {
        begin(&mut session, Tokens(tokens));
        session.snapshot().plan.ring().balance().max_over_mean()
    });
    assert!(shares.is_sorted_by(|more, less| more > less), "{shares:?}");
}

#[test]
fn the_workbench_does_not_claim_to_play_a_request_that_a_menu_has_paused() {
    let mut session = during_put();
    begin(&mut session, Select(2));
    session.handle(Intent::Workbench(true)).unwrap();
    assert!(!session.playing() && session.status().starts_with("Paused"), "{}", session.status());
}

#[test]
fn the_worst_case_does_not_contradict_an_n_above_the_number_of_members() {
    assert_has(&after(&[Remove(2), Slide(N, 5)]), "With only 4 replicas, R = 2");
}

#[test]
fn a_request_is_named_for_a_listener_until_the_next_action() {
    let named = |session: &Session| session.spoken_request().unwrap_or_default();
    assert_eq!(named(&during_put()), "Request 2: put cart = rice.");
    assert_eq!(named(&after(&[Crash(1), Get, Get])), "Request 2: get cart.");
    assert_eq!(named(&after(&[Move::Miss])), "Request 1: put cart = honey.");
    assert_eq!(named(&after(&[PUT, Crash(1)])), "");
    assert_eq!(named(&after(&[Go(Seek::Next); 9])), "", "the opening's get is not the visitor's");
}
