//! The playground shows the present: no mark of an earlier action stays, no value changes unexplained, and a recovery is brisk.

use crate::ends::ROOM;
use crate::moves::Move::{self, Crash, Get, GetVia, Heal, Miss, Put, PutVia, Repair, Slide, Tab, Try, Type};
use crate::moves::{caption, shown_key};
use crate::sequences::after;
use proptest::prelude::*;
use proptest::test_runner::TestCaseResult;
use ringside_core::{Key, Kind, NodeId};
use ringside_player::Quorum::R;
use ringside_player::{Action, Intent, Seek, Session, Until};
use ringside_scene::{Experiment, Selection, Shape, StageView};
use ringside_sim::{Act, Snapshot};
use std::rc::Rc;

const FRAME_MS: u32 = 50;

/// The cluster and the key in the playground's picture before an action.
pub(crate) struct Shown(Rc<Snapshot>, Key);

impl Shown {
    pub(crate) fn of(session: &Session) -> Option<Self> {
        let key = shown_key(session).filter(|_| session.is_playground() && session.comparison().is_none())?;
        Some(Self(session.snapshot(), key))
    }

    /// The notice names each node whose copy has changed between that picture and the action.
    pub(crate) fn check_skipped_work(&self, session: &Session) -> TestCaseResult {
        let Self(seen, key) = self;
        let run = session.recording();
        let begun = run.acts().last().map_or(0, |last| last.after);
        if begun <= seen.position || shown_key(session).as_ref() != Some(key) {
            return Ok(());
        }
        let notice = session.notice().unwrap_or_default();
        for (old, new) in seen.nodes.iter().zip(&run.snapshot(begun).nodes) {
            let name = run.setup().name(old.id);
            let [old, new] = [old, new].map(|node| node.store.get(key).map(|held| held.versions()));
            prop_assert!(
                old == new || notice.split([' ', ',', '.']).any(|word| word == name),
                "{name} has changed under {notice:?}"
            );
        }
        Ok(())
    }
}

/// The ring calls no more nodes a fallback than its request has asked outside the preference list.
pub(crate) fn check_roles(session: &Session) -> TestCaseResult {
    let labels = ring_texts(session).iter().filter(|text| text.starts_with("fallback for")).count();
    let outsiders = session.scene(&session.selection(&Selection::default()), |scene| {
        let trace = scene.view().trace();
        let op = scene.view().op()?;
        let replicas = trace.preference(op, session.position())?;
        let asked = op.sent.iter().map(|id| trace.message(*id).envelope.to);
        Some(asked.chain([op.coordinator?.0]).filter(|node| !replicas.contains(node)).count())
    });
    prop_assert!(labels <= outsiders.unwrap_or(0), "a role of an earlier request is on the ring");
    Ok(())
}

pub(crate) fn ring_texts(session: &Session) -> Vec<String> {
    let selection = session.selection(&Selection::default());
    let marks = session.scene(&selection, |scene| StageView::RING.marks(scene, ROOM)).into_iter();
    marks
        .filter_map(|mark| if let Shape::Text { text, .. } = mark.shape { Some(text) } else { None })
        .collect()
}

pub(crate) fn begin(session: &mut Session, next: Move) {
    session.reduce_motion(false);
    for intent in next.intents(session) {
        session.handle(intent).expect("it is possible");
    }
}

/// Plays a move. Returns each caption with its milliseconds.
pub(crate) fn film(session: &mut Session, next: Move) -> Vec<(String, u32)> {
    begin(session, next);
    let mut frames = vec![caption(session)];
    while session.frame(FRAME_MS.into()) {
        frames.push(caption(session));
    }
    frames.chunk_by(String::eq).map(|same| (same[0].clone(), same.len() as u32 * FRAME_MS)).collect()
}

pub(crate) fn duration(film: &[(String, u32)]) -> u32 {
    film.iter().map(|(_, ms)| ms).sum()
}

/// C and D are cut off, and each side has taken a put.
fn diverged() -> Session {
    let mut session = after(&[]);
    session.handle(Action::Act(Act::Partition(vec![vec![NodeId(2), NodeId(3)]]))).expect("it is possible");
    film(&mut session, Put("honey"));
    film(&mut session, PutVia(2, "rice"));
    session
}

#[test]
fn a_skipped_read_repair_is_told_for_as_long_as_a_slider_moves() {
    let stale = [Slide(R, 1), Miss, GetVia(1)];
    for moves in [&[Slide(R, 2)][..], &[Slide(R, 2), Slide(R, 3)], &[Crash(4)]] {
        assert_eq!(
            after(&[&stale, moves].concat()).notice(),
            Some("Read repair has updated B."),
            "{moves:?}"
        );
    }
    assert_eq!(after(&[&stale[..], &[Slide(R, 2), Get]].concat()).notice(), None);
}

#[test]
fn skipped_work_leads_only_the_first_caption_of_an_action() {
    for next in [Get, Miss, Slide(R, 1)] {
        let mut session = after(&[Get]);
        begin(&mut session, Put("tea"));
        begin(&mut session, next);
        let told = Some("The earlier put of tea has reached B and C.");
        for _ in 0..30 {
            assert_eq!(session.notice(), told, "{next:?}");
            session.frame(FRAME_MS.into());
        }
        while session.frame(FRAME_MS.into()) {}
        assert_eq!(session.notice(), told.filter(|_| next == Slide(R, 1)), "{next:?}");
    }
}

#[test]
fn skipped_work_leads_the_caption_of_traffic_only_until_it_is_read() {
    let mut session = after(&[Get]);
    begin(&mut session, Put("tea"));
    begin(&mut session, Move::Traffic);
    let mut notice_after = |frames| {
        for _ in 0..frames {
            session.look_ahead(2_000);
            assert!(session.frame(FRAME_MS.into()));
        }
        session.notice().map(str::to_owned)
    };
    assert_eq!(notice_after(30).as_deref(), Some("The earlier put of tea has reached B and C."));
    assert_eq!(notice_after(70), None);
}

#[test]
fn consecutive_handoffs_share_a_caption() {
    let film = film(&mut diverged(), Heal);
    let [_heal, during @ .., (last, _)] = &film[..] else { panic!("{film:?}") };
    let shared = "Hints are replayed from D to A, C to B and A to C.";
    assert!(during.len() <= 2 && during.iter().all(|(said, _)| said.starts_with(shared)), "{film:?}");
    assert!(last.starts_with("Hints were replayed") && last.ends_with("so both are kept."), "{last}");
    assert!((9_000..=13_000).contains(&duration(&film)), "{film:?}");
}

#[test]
fn a_node_is_not_said_to_avoid_the_one_that_its_arrow_leads_to() {
    let mut session = diverged();
    begin(&mut session, Heal);
    let mut frames = 0;
    while session.frame(200.0) {
        let trace = session.recording().trace();
        let now = session.snapshot();
        let mut flying = now.under_way.iter().map(|id| &trace.message(*id).envelope);
        if flying.any(|it| it.message.kind() == Kind::Hint && it.to == NodeId(1)) {
            let texts = ring_texts(&session);
            assert!(!texts.iter().any(|text| text.starts_with("avoids") && text.contains('B')), "{texts:?}");
            frames += 1;
        }
    }
    assert!(frames > 0);
}

#[test]
fn the_fallback_of_a_put_has_no_role_in_the_next_get() {
    let mut session = diverged();
    film(&mut session, Heal);
    film(&mut session, Get);
    check_roles(&session).unwrap();
}

#[test]
fn a_repair_lingers_only_on_levels_that_rule_out_keys() {
    // B and A share keys in each half that they rule out. C and B share none in two of them.
    for (node, long_levels, longest) in [(1, 3, 15_500), (2, 1, 13_500)] {
        let film = film(&mut after(&[Miss]), Repair(node));
        let levels: Vec<u32> =
            film.iter().filter(|(said, _)| said.starts_with("Level")).map(|it| it.1).collect();
        assert_eq!(levels.iter().filter(|ms| **ms >= 2_950).count(), long_levels, "{film:?}");
        assert!(levels.iter().all(|ms| *ms >= 1_350) && duration(&film) <= longest, "{film:?}");
    }
}

#[test]
fn a_forward_has_one_caption() {
    let film = film(&mut after(&[Get]), PutVia(4, "honey"));
    assert!(film[0].1 <= 4_400 && film[1].0.contains("sends it to"), "{film:?}");
}

#[test]
fn a_later_put_is_not_among_the_counts_of_a_join() {
    let counts = |moves: &[Move]| {
        let joined = [Try(Experiment::AddNode), Move::Go(Seek::End)];
        let session = after(&[&joined, moves].concat());
        let marks = session.scene(&Selection::default(), |scene| StageView::REBALANCING.marks(scene, ROOM));
        let is_count = |shape: &Shape| matches!(shape, Shape::Text { text, .. } if text.contains(" → "));
        marks.into_iter().map(|mark| mark.shape).filter(is_count).collect::<Vec<_>>()
    };
    assert!(!counts(&[]).is_empty());
    assert_eq!(counts(&[Type("user:42"), Put("tea")]), counts(&[]));
}

#[test]
fn stepping_through_is_offered_only_in_a_view_that_shows_the_action() {
    let actions = [
        (vec![Put("tea")], vec!["ring", "sequence", "versions"]),
        (vec![Miss, Repair(1)], vec!["ring", "sequence", "merkle"]),
        (vec![Try(Experiment::AddNode), Move::Go(Seek::End)], vec!["ring", "sequence", "rebalancing"]),
    ];
    for (moves, views) in actions {
        let mut session = after(&moves);
        for view in ["ring", "quorum", "sequence", "versions", "merkle", "gossip", "rebalancing"] {
            session.handle(Intent::View(StageView::named(view))).unwrap();
            assert_eq!(
                session.first_step_of_action().is_some(),
                views.contains(&view),
                "{moves:?} in {view}"
            );
        }
    }
}

#[test]
fn the_put_of_an_experiment_is_not_called_the_visitors() {
    let mut session = after(&[Tab("gossip")]);
    session.reduce_motion(false);
    session.handle(Action::Experiment(Experiment::Crash, "cart".to_owned(), Until::Outcome)).unwrap();
    let said = film(&mut session, Move::Wait(0));
    assert!(said.iter().any(|(it, _)| it.ends_with("The Ring tab shows this experiment’s put.")), "{said:?}");
    assert!(said.iter().all(|(it, _)| !it.contains("your request")), "{said:?}");
}

#[test]
fn a_missed_write_has_a_value_that_the_stale_replica_lacks() {
    let mut session = after(&[Put("honey")]);
    for _ in 0..10 {
        film(&mut session, Miss);
        let now = session.snapshot();
        let values =
            |node: usize| Vec::from_iter(now.nodes[node].store.get(&Key::new("cart")).unwrap().values());
        assert_ne!(values(0), values(1));
    }
}
