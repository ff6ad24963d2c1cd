//! The rules of a session that a program drives: an embed, with or without something to try.

use crate::moves::Move;
use crate::rules::Whole;
use crate::{built_in, for_any};
use proptest::collection::vec;
use proptest::prelude::*;
use proptest::sample::select;
use proptest::test_runner::TestCaseResult;
use ringside_core::{Key, NodeId, Span, Time};
use ringside_player::units::Unit;
use ringside_player::{Action, Drag, Intent, Quorum, RingChange, Seek, Session};
use ringside_scene::Movable;
use ringside_sim::challenge::Tunable;
use ringside_sim::tuning::{Cases, Pick, Tune};
use ringside_sim::{Act, ScenarioFile};

const STORY: &str = "ringside = 2
    data = { cart = 'milk' }
    cluster = { r = 1, quorum = 'strict', hinted_handoff = false }
    ring = { tokens = { A = 10, B = 30, C = 50, D = 70, E = 90 }, keys = { cart = 99 } }
    step = [{ drop = { kind = 'write', to = 'C' } }, { put = { key = 'cart', value = 'eggs' } },
            { get = { key = 'cart', via = 'C' }, say = 'Bob reads milk.' }]";

/// What a reader or a host's script does.
#[derive(Clone, Debug)]
enum Call {
    /// A control that the page has too.
    Make(Move),
    Send(Intent),
    Frames(u32),
}

fn story() -> ScenarioFile {
    ScenarioFile::parse(STORY).expect("it is valid")
}

fn begin_tuning(knobs: &str) -> Intent {
    Intent::BeginTuning(Tune::parse(knobs).expect("it is valid"))
}

fn begin_cases(cases: &str) -> Intent {
    Intent::BeginCases(Cases::parse(cases).expect("it is valid"))
}

fn seeks() -> impl Strategy<Value = Seek> {
    select(vec![
        Seek::Play,
        Seek::Pause,
        Seek::Forward(None),
        Seek::Back(None),
        Seek::Back(Some(Unit::Event)),
        Seek::Steps(3, Unit::Message),
        Seek::RunFor(None),
        Seek::RunFor(Some(Span::from_millis(3))),
        Seek::Position(0),
        Seek::Time(Time::from_micros(2_000)),
        Seek::Figure(None),
        Seek::FigureAt(Time::from_micros(1_000)),
        Seek::NextStop,
        Seek::PreviousStop,
    ])
}

/// Some are impossible: a quorum of 0, a position that is taken, a case that does not exist.
fn picks() -> impl Strategy<Value = Pick> {
    let node = || (0..5_u32).prop_map(NodeId);
    let position = || (0..20_u64).prop_map(|step| step * 5);
    prop_oneof![
        4 => (select(vec![Tunable::N, Tunable::R, Tunable::W]), 0..5_u32).prop_map(|(tunable, to)| Pick::Setting(tunable, to.to_string())),
        1 => (0..4_u32).prop_map(Pick::Vnodes),
        1 => position().prop_map(|to| Pick::Key(Key::new("cart"), to)),
        1 => (node(), position()).prop_map(|(node, to)| Pick::Token(node, to)),
        1 => vec(node(), 0..3).prop_map(Pick::Down),
        2 => (0..4_usize).prop_map(Pick::Case),
    ]
}

fn calls() -> impl Strategy<Value = Call> {
    let cart = || Movable::Key(Key::new("cart"));
    let moves = select(vec![
        Move::Get,
        Move::Put("tea"),
        Move::Crash(1),
        Move::Restart(1),
        Move::Cut(1),
        Move::Heal,
        Move::Slide(Quorum::R, 2),
        Move::Slide(Quorum::N, 2),
        Move::Select(2),
        Move::Type("dog"),
        Move::Compare,
        Move::StartOver,
        Move::Answer(1),
        Move::SolveTask,
        Move::Tune(2),
    ]);
    let others = select(vec![
        Intent::Apply(vec![Act::Crash(NodeId(0))], None),
        // The second action is impossible, so the first must not stay.
        Intent::Apply(vec![Act::Crash(NodeId(3)), Act::Crash(NodeId(40))], None),
        Intent::Loop(true),
        Intent::Drag(Some(Drag::Move(cart(), 40))),
        Intent::Drag(None),
        Action::Ring(RingChange::Move(cart(), 60)).into(),
        Intent::ResetChoices,
        Intent::Impossible,
        begin_tuning("r w"),
        begin_cases("One: r=1; All: r=3"),
    ]);
    prop_oneof![
        4 => moves.prop_map(Call::Make),
        4 => seeks().prop_map(|seek| Call::Send(seek.into())),
        4 => vec(picks(), 1..3).prop_map(|picks| Call::Send(Intent::Choose(picks))),
        3 => others.prop_map(Call::Send),
        1 => select(vec![3, 40]).prop_map(Call::Frames),
    ]
}

/// Sends an intent, and checks the rules.
fn send(session: &mut Session, intent: &Intent) -> TestCaseResult {
    let before = Whole::of(session);
    let choices = session.tuning().map(|tuning| tuning.choices().clone());
    if let Err(refusal) = session.handle(intent.clone()) {
        prop_assert_eq!(Whole::of(session), before, "a refusal changes nothing: {}", refusal);
        return Ok(());
    }
    let Some(tuning) = session.tuning() else { return Ok(()) };
    if matches!(intent, Intent::ResetChoices) {
        prop_assert_eq!(tuning.choices(), &tuning.tuner().opening());
    }
    let has_chosen = choices.is_some_and(|before| before != *tuning.choices());
    if has_chosen && session.lesson().is_none() {
        let told = tuning.tuner().tell(tuning.choices()).map_err(TestCaseError::fail)?;
        let position = session.position().min(told.run().len());
        prop_assert!(
            told.run().file() == session.recording().file()
                && told.run().digest_at(position) == session.recording().digest_at(position),
            "a figure is a function of its story and its choices"
        );
    }
    Ok(())
}

/// Opens a file as an embed does, with these intents, and checks the rules on random calls.
fn check(file: &ScenarioFile, opening: &[Intent], cases: u32) {
    for_any(&(proptest::bool::ANY, vec(calls(), 2..9)), cases, |(jumps, calls)| {
        let mut session = Session::open_scripted(file.clone(), Vec::new());
        session.reduce_motion(jumps);
        for intent in opening.iter().chain(&[Seek::Figure(None).into()]) {
            session.handle(intent.clone()).expect("the file allows it");
        }
        for call in calls {
            match call {
                Call::Make(next) => {
                    next.intents(&session).iter().try_for_each(|intent| send(&mut session, intent))?;
                }
                Call::Send(intent) => send(&mut session, &intent)?,
                Call::Frames(frames) => (0..frames).for_each(|_| frame(&mut session)),
            }
        }
        // Drawing the last state must not panic either.
        Whole::of(&session);
        Ok(())
    });
}

fn frame(session: &mut Session) {
    session.look_ahead(400);
    session.head_on();
    session.frame(100.0);
}

#[test]
fn the_rules_hold_in_an_embed() {
    check(&story(), &[], 300);
    check(&story(), &[Action::Compare(Some("w=3".to_owned())).into()], 100);
}

#[test]
fn the_rules_hold_in_an_embedded_lesson_and_challenge() {
    check(&built_in("quorum-overlap").link.file, &[Intent::BeginLesson], 100);
    check(&built_in("design-account").link.file, &[Intent::BeginChallenge], 100);
}

#[test]
#[ignore = "slow: cargo xtask test --only native"]
fn the_rules_hold_in_a_tuned_figure() {
    check(&story(), &[begin_tuning("n r w down keys tokens")], 300);
}

#[test]
fn the_rules_hold_in_a_figure_with_cases() {
    check(&story(), &[begin_tuning("w"), begin_cases("One: r=1; Two: r=2; All: r=3")], 200);
}
