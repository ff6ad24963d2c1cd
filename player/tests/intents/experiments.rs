//! The obvious experiment: faults, a request and a recovery, with the picture read at each rest.

use crate::built_in;
use crate::ends::{ROOM, has_deliverable_hint, in_flight};
use crate::moves::{Move, caption};
use crate::rules::Visitor;
use proptest::prelude::*;
use proptest::sample::{select, subsequence};
use proptest::test_runner::{Config, RngSeed, TestCaseResult, TestRunner};
use ringside_core::{Key, NodeId};
use ringside_player::{Quorum, Session};
use ringside_scene::{Selection, Shape, StageView};
use ringside_sim::scenario::PLAYGROUND;

const VALUE: &str = "jam";

#[derive(Clone, Debug)]
enum Fault {
    Crash(Vec<u32>),
    /// Cuts off the nodes up to this one.
    Cut(u32),
}

impl Fault {
    fn moves(&self, of_node: fn(u32) -> Move, of_network: impl Fn(u32) -> Move) -> Vec<Move> {
        match self {
            Self::Crash(nodes) => nodes.iter().copied().map(of_node).collect(),
            Self::Cut(last) => vec![of_network(*last)],
        }
    }
}

/// Makes a move, and plays until the clock rests.
fn rest_after(visitor: &mut Visitor, next: Move) -> TestCaseResult {
    visitor.make(&next)?;
    let session = &mut visitor.session;
    for _ in 0..600 {
        session.look_ahead(400);
        session.frame(100.0);
        if !session.playing() {
            return Ok(());
        }
    }
    Err(TestCaseError::fail("it plays for more than a minute"))
}

/// The texts of the ring.
pub(crate) fn written(session: &Session) -> Vec<String> {
    let marks =
        session.scene(&session.selection(&Selection::default()), |scene| StageView::RING.marks(scene, ROOM));
    let text = |shape| if let Shape::Text { text, .. } = shape { Some(text) } else { None };
    marks.into_iter().filter_map(|mark| text(mark.shape)).collect()
}

fn holds_value(session: &Session, node: NodeId) -> bool {
    let now = session.snapshot();
    let held = now.nodes[node.index()].store.get(&Key::new("cart"));
    held.is_some_and(|held| held.values().any(|value| value.as_str() == VALUE))
}

/// The ring is on the stage with nothing in flight. It has a chip for each copy and hint of the value, and none on a line.
fn check_picture(session: &Session) -> TestCaseResult {
    let said = caption(session);
    prop_assert_eq!(session.staged_view(&Selection::default()), StageView::RING, "{}", said);
    prop_assert_eq!(in_flight(session), [], "{}", said);
    let texts = written(session);
    let now = session.snapshot();
    let mut chips = 0;
    for node in &now.nodes {
        let owners: Vec<&str> = node.hints.owners().map(|owner| &*now.nodes[owner.index()].name).collect();
        let names_hint =
            |owner: &&str| texts.iter().any(|text| text.contains("hint") && text.contains(owner));
        prop_assert!(owners.iter().all(names_hint), "{said} {texts:?}");
        chips += usize::from(holds_value(session, node.id)) + owners.len();
    }
    prop_assert!(texts.iter().filter(|text| *text == VALUE).count() <= chips, "{said} {texts:?}");
    let has_hint = now.nodes.iter().any(|node| !node.hints.is_empty());
    prop_assert_eq!(
        texts.iter().any(|text| text.contains("hint for") || text.contains("hints for")),
        has_hint,
        "{:?}",
        texts
    );
    Ok(())
}

fn experiment(jumps: bool, setting: Move, fault: &Fault, put: Move) -> TestCaseResult {
    let visitor = &mut Visitor::new(&built_in(PLAYGROUND), jumps);
    visitor.make(&setting)?;
    visitor.make(&Move::Select(0))?;
    for next in fault.moves(Move::Crash, Move::Cut) {
        rest_after(visitor, next)?;
        check_picture(&visitor.session)?;
    }
    rest_after(visitor, put)?;
    check_picture(&visitor.session)?;
    let said = caption(&visitor.session);
    let hinted = visitor.session.recording().trace().ops().last().expect("it was sent").hinted.clone();
    prop_assert_eq!(said.contains(" hint"), !hinted.is_empty(), "{}", said);

    for next in fault.moves(Move::Restart, |_| Move::Heal) {
        rest_after(visitor, next)?;
        check_picture(&visitor.session)?;
        prop_assert!(!has_deliverable_hint(&visitor.session.snapshot()));
    }
    for (hint, _) in hinted {
        prop_assert!(holds_value(&visitor.session, hint.owner), "{}", caption(&visitor.session));
    }
    Ok(())
}

#[test]
#[ignore = "slow: cargo xtask test --only native"]
fn a_put_under_faults_leaves_hints_and_the_recovery_delivers_them() {
    let config =
        Config { cases: 120, rng_seed: RngSeed::Fixed(1), failure_persistence: None, ..Config::default() };
    let settings =
        vec![Move::Sloppy(true), Move::Sloppy(false), Move::Slide(Quorum::W, 1), Move::Slide(Quorum::W, 3)];
    let faults = prop_oneof![
        3 => subsequence(vec![0, 1, 2, 3, 4], 1..4).prop_shuffle().prop_map(Fault::Crash),
        1 => (0..4_u32).prop_map(Fault::Cut),
    ];
    let puts = prop_oneof![Just(Move::Put(VALUE)), (0..5_u32).prop_map(|node| Move::PutVia(node, VALUE))];
    let cases = (proptest::bool::ANY, select(settings), faults, puts);
    let result = TestRunner::new(config)
        .run(&cases, |(jumps, setting, fault, put)| experiment(jumps, setting, &fault, put));
    if let Err(failure) = result {
        panic!("{failure}");
    }
}
