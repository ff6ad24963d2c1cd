//! The playground's controls, on random sequences: which of them are off, what a slider shows, and where an added node goes.

use crate::experiments::written;
use crate::moves::{self, Move};
use crate::{for_any, open, short_playground};
use proptest::collection::vec;
use proptest::prelude::*;
use proptest::test_runner::TestCaseResult;
use ringside_core::{Siblings, Value};
use ringside_player::{Action, Intent, Past, Quorum, Seek, Session, Until};
use ringside_scene::{Experiment, Selection, StageView};
use ringside_sim::NodeState;

/// Checks a property at the end of random sequences in the playground, which is then paused.
pub(crate) fn after_any_moves(cases: u32, property: impl Fn(Session) -> TestCaseResult) {
    let start = short_playground();
    let any_move =
        moves::any(&start.link.file).prop_filter("stays here", |next| *next != Move::Workbench(true));
    for_any(&vec(any_move, 0..7), cases, |moves| {
        let mut session = open(&start, Past::default());
        for next in moves {
            for intent in next.intents(&session) {
                // The page shows a refusal as a warning.
                if let Err(refusal) = session.handle(intent) {
                    session.handle(Intent::Warn(refusal.to_string())).expect("it is never refused");
                }
            }
        }
        session.handle(Seek::Pause).expect("it is never refused");
        property(session)
    });
}

#[test]
fn a_step_button_is_on_exactly_if_it_changes_the_picture() {
    for seek in [Seek::Back(None), Seek::Forward(None)] {
        after_any_moves(150, |mut session| {
            let shown = |session: &Session| {
                let reached = session.timeline(session.origin()).reached.to_bits();
                // A comparison's timeline alone decides what it shows.
                (reached, session.comparison().is_none().then(|| (session.bookmark(), session.waypoint())))
            };
            let before = shown(&session);
            let is_on = session.can_seek(seek);
            session.handle(seek).expect("it is never refused");
            prop_assert_eq!(is_on, shown(&session) != before, "{:?}", seek);
            Ok(())
        });
    }
}

#[test]
fn undo_is_on_exactly_if_it_is_not_refused() {
    after_any_moves(150, |mut session| {
        let is_on = session.can_undo();
        prop_assert_eq!(is_on, session.handle(Intent::Undo).is_ok());
        let mut linked = open(&session.bookmark(), Past::default());
        let is_on = linked.can_undo();
        prop_assert_eq!(is_on, linked.handle(Intent::Undo).is_ok(), "after following a link");
        Ok(())
    });
}

#[test]
fn start_over_is_off_only_at_the_first_picture() {
    let mut session = open(&crate::built_in(ringside_sim::scenario::PLAYGROUND), Past::default());
    for next in
        [Move::Go(Seek::Next), Move::Type("dog"), Move::Tab("sequence"), Move::Crash(1), Move::DragKey(40)]
    {
        assert!(!session.can_start_over() && !session.can_seek(Seek::Back(None)), "before {next:?}");
        next.intents(&session).into_iter().for_each(|intent| session.handle(intent).unwrap());
        assert!(session.can_start_over(), "{next:?}");
        session.handle(Action::StartOver).unwrap();
    }
}

#[test]
#[ignore = "slow: cargo xtask test --only native"]
fn a_slider_shows_the_worst_case_in_the_panel_and_leaves_the_rings_values_and_faults() {
    after_any_moves(400, |mut session| {
        let view = |session: &Session| session.staged_view(&Selection::default());
        if view(&session) != StageView::RING || session.comparison().is_some() || session.shows_guarantees() {
            return Ok(());
        }
        let other = if session.tuned_config().r == 1 { 2 } else { 1 };
        for intent in Move::Slide(Quorum::R, other).intents(&session) {
            session.handle(intent).expect("it is never refused");
            prop_assert!(session.shows_worst_case() && view(&session) == StageView::RING);
            let texts = written(&session);
            let now = session.snapshot();
            let key = moves::shown_key(&session).expect("the playground has a key");
            let of_former_members = now
                .nodes
                .iter()
                .filter(|node| !now.plan.has(node.id))
                .filter_map(|node| node.store.get(&key));
            let held: Vec<_> = now
                .copies(&key)
                .map(|(.., it)| it)
                .chain(of_former_members)
                .filter(|it| it.versions().len() <= 2)
                .flat_map(Siblings::values)
                .map(Value::as_str)
                .collect();
            for value in ["milk", "eggs", "tea", "jam", "oats", "honey"] {
                prop_assert_eq!(
                    texts.iter().any(|text| text == value),
                    held.contains(&value),
                    "{}: {:?}",
                    value,
                    texts
                );
            }
            let down = now.nodes.iter().filter(|node| node.state == NodeState::Down).count();
            prop_assert_eq!(texts.iter().filter(|text| *text == "down").count(), down);
            prop_assert_eq!(
                texts.join(" ").contains("no faults"),
                down > 0 || now.needs_healing(),
                "{:?}",
                texts
            );
        }
        Ok(())
    });
}

#[test]
fn an_added_node_halves_a_widest_range() {
    after_any_moves(100, |mut session| {
        let file = session.recording().file();
        let is_new = file.setup().node(&session.next_name()).is_none();
        let has_positions = file.ring_options().tokens().next().is_some();
        let add = Action::Experiment(Experiment::AddNode, session.key().to_string(), Until::Outcome);
        // A fault may keep a node from joining, and an empty key is not valid.
        if session.handle(add).is_err() || !is_new || !has_positions {
            return Ok(());
        }
        let added = session.recording().setup().nodes().last().expect("there are nodes");
        let ring = session.snapshot().plan.ring().clone();
        let size = ring.options().size().expect("the ring has positions");
        let mut tokens: Vec<_> =
            ring.tokens().iter().map(|it| (it.node, ring.options().to_whole(it.position))).collect();
        let own = tokens.iter().position(|(node, _)| *node == added).expect("it has joined");
        tokens.rotate_left(own);
        let ends = tokens.iter().cycle().skip(1);
        let widths: Vec<u64> =
            tokens.iter().zip(ends).map(|(from, to)| (to.1 + size - from.1) % size).collect();
        let [after, others @ .., before] = &widths[..] else { unreachable!("it has joined another node") };
        prop_assert!(after.abs_diff(*before) <= 2, "{tokens:?}");
        prop_assert!(others.iter().all(|width| *width <= before + after), "{tokens:?}");
        Ok(())
    });
}
