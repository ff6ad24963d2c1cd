//! Figures with something to try, and loops.

use proptest::collection::vec;
use proptest::prelude::*;
use ringside_core::{Key, NodeId};
use ringside_player::{Action, Intent, Press, Request, Seek, Session};
use ringside_scene::{Grips, Movable, Presentation, Selection, Size, StageView};
use ringside_sim::ScenarioFile;
use ringside_sim::challenge::Tunable;
use ringside_sim::tuning::{Pick, Tune};

const RING: &str = "ring = { tokens = { A = 10, B = 30, C = 50, D = 70, E = 90 }, keys = { cart = 99 } }";
const STALE: &str = "data = { cart = 'milk' }
    cluster = { r = 1, quorum = 'strict', hinted_handoff = false }
    callout = [{ node = 'C', text = 'missed it' }]
    step = [{ drop = { kind = 'write', to = 'C' } }, { put = { key = 'cart', value = 'eggs' } },
            { get = { key = 'cart', via = 'C' }, say = 'Bob reads milk.' }]";
const PUT: &str = "cluster = { quorum = 'strict' }\nstep = [{ put = { key = 'cart', value = 'eggs' } }]";
const ROOM: Size = Size { width: 640.0, height: 480.0 };

fn embed(story: &str) -> Session {
    let file = ScenarioFile::parse(&format!("ringside = 2\n{RING}\n{story}")).expect("it is valid");
    Session::open_scripted(file, Vec::new())
}

fn figure(story: &str, tune: &str) -> Session {
    let mut session = embed(story);
    send(
        &mut session,
        [Intent::BeginTuning(Tune::parse(tune).expect("it is valid")), Seek::Figure(None).into()],
    );
    session
}

fn send(session: &mut Session, intents: impl IntoIterator<Item = Intent>) {
    intents.into_iter().for_each(|intent| session.handle(intent).expect("it is possible"));
}

fn set(tunable: Tunable, value: impl std::fmt::Display) -> Intent {
    Intent::Choose(vec![Pick::Setting(tunable, value.to_string())])
}

/// The caption and the text alternative.
fn shown(session: &Session) -> String {
    let view = session.staged_view(&Selection::default());
    let presentation = session.presentation(Presentation::default());
    session.scene(&Selection::default(), |scene| view.alternative(&scene.presented(presentation)))
}

#[track_caller]
fn assert_shows(session: &Session, wanted: &str) {
    assert!(shown(session).contains(wanted), "{}", shown(session));
}

#[test]
fn the_authors_texts_are_hidden_while_a_choice_differs() {
    let mut session = figure(STALE, "r");
    let said = |session: &Session| session.scene(&Selection::default(), |scene| scene.said());
    let opened = shown(&session);
    assert!(
        opened.contains("Stale read") && opened.contains("missed it") && said(&session).is_some(),
        "{opened}"
    );
    send(&mut session, [set(Tunable::R, 2)]);
    assert_shows(&session, "The get returned eggs.");
    assert!(!shown(&session).contains("missed it") && said(&session).is_none());
    assert!(session.bookmark().link.file.look().callouts.is_empty(), "nor does its link have them");
    send(&mut session, [set(Tunable::R, 1)]);
    assert_eq!(shown(&session), opened);
}

#[test]
fn a_figure_opens_on_the_request_that_a_choice_can_change() {
    let mut session =
        figure(&STALE.replace("r = 1", "r = 2").replace("= false", "= false, read_repair = 'off'"), "r");
    assert_shows(&session, "get cart: eggs");
    send(&mut session, [set(Tunable::R, 1)]);
    assert_shows(&session, "Stale read");
}

#[test]
fn last_write_wins_is_shown_with_the_write_that_it_discards() {
    let story = "step = [{ put = { key = 'cart', value = 'tea', client = 'Alice' } },
        { put = { key = 'cart', value = 'jam', client = 'Bob' } }, { get = { key = 'cart' } }]";
    let mut session = figure(story, "versions");
    assert_eq!(session.staged_view(&Selection::default()), StageView::VERSIONS);
    assert_shows(&session, "2 siblings");
    send(&mut session, [set(Tunable::Versions, "last-write-wins")]);
    assert_shows(&session, "discards tea, which the writer of jam had not seen");

    let mut informed = figure(&story.replace("Bob", "Alice"), "versions");
    send(&mut informed, [set(Tunable::Versions, "last-write-wins")]);
    assert!(!shown(&informed).contains("discards"), "{}", shown(&informed));
}

#[test]
fn a_put_that_takes_longer_is_shown_at_its_answer() {
    let mut session = figure(PUT, "down");
    send(&mut session, [Intent::Choose(vec![Pick::Down(vec![NodeId(1), NodeId(2)])])]);
    assert_shows(&session, "The put timed out.");
}

#[test]
fn a_mechanism_is_shown_at_its_outcome_or_where_it_is_missing() {
    let handoff = "step = [{ crash = 'C' }, { put = { key = 'cart', value = 'tea' } }, { restart = 'C' }]";
    let mut session = embed(handoff);
    send(&mut session, [Intent::BeginTuning(Tune::parse("down").unwrap()), Seek::End.into()]);
    send(&mut session, [Intent::Choose(vec![Pick::Down(vec![NodeId(1)])])]);
    assert_shows(&session, "to B");
    let mut session =
        figure("data = { cart = 'tea' }\ncluster = { n = 1 }\nstep = [{ join = 'A' }]", "tokens");
    send(&mut session, [Intent::Choose(vec![Pick::Token(NodeId(0), 40)])]);
    assert_shows(&session, "A has joined");
}

#[test]
fn the_first_suspicion_is_shown_of_whichever_node_is_down() {
    let mut session = figure("until = '40s'\nstep = [{ at = '5s', crash = 'D' }]", "down");
    assert_shows(&session, "D is now suspected, but not by all");
    send(&mut session, [Intent::Choose(vec![Pick::Down(Vec::new())])]);
    send(&mut session, [Intent::Choose(vec![Pick::Down(vec![NodeId(1)])])]);
    assert_shows(&session, "B is now suspected, but not by all");
}

#[test]
fn a_drag_shows_its_result_at_once_and_a_cancelled_one_leaves_nothing() {
    for is_released in [true, false] {
        let mut session = figure("", "keys");
        let (size, fit) = StageView::RING.fit(ROOM);
        let cart = [Movable::Key(Key::new("cart"))];
        let grips = session
            .scene(&Selection::default(), |scene| Grips::among(scene, StageView::RING, size, &cart))
            .unwrap();
        let mut press = Press::new(fit.place(grips.all()[0].at), grips, fit);
        send(&mut session, press.follow(ringside_scene::Point::new(ROOM.width, ROOM.height / 2.0)));
        assert_shows(&session, "The key cart lives on B, C and D.");
        send(&mut session, if is_released { press.release() } else { press.cancel() });
        assert_shows(&session, if is_released { "lives on B, C and D." } else { "lives on A, B and C." });
    }
}

#[test]
fn with_several_keys_the_caption_answers_a_move_with_the_replicas_of_each() {
    let file = format!("ringside = 2\n{}", RING.replace("cart = 99", "cart = 99, hat = 40"));
    let mut session = Session::open_scripted(ScenarioFile::parse(&file).unwrap(), Vec::new());
    send(&mut session, [Intent::BeginTuning(Tune::parse("keys").unwrap()), Seek::Figure(None).into()]);
    assert_shows(&session, "The key cart lives on A, B and C; hat on C, D and E.");
    send(&mut session, [Intent::Choose(vec![Pick::Key(Key::new("hat"), 80)])]);
    assert_shows(&session, "The key cart lives on A, B and C; hat on E, A and B.");
}

#[test]
fn a_figure_without_placed_keys_still_says_that_a_step_has_raised_n() {
    let file = ScenarioFile::parse("ringside = 2\nstep = [{ set = { n = 4 } }]").unwrap();
    let mut session = Session::open_scripted(file, Vec::new());
    send(&mut session, [Intent::BeginTuning(Tune::parse("vnodes").unwrap()), Seek::End.into()]);
    send(&mut session, [Intent::View(Some(StageView::RING))]);
    assert_shows(&session, "N is now 4.");
}

#[test]
fn a_choice_applies_to_both_sides_and_cannot_be_their_difference() {
    let mut session = embed(STALE);
    send(&mut session, [Action::Compare(Some("n=2".to_owned())).into()]);
    let refused = session.handle(Intent::BeginTuning(Tune::parse("n").unwrap())).unwrap_err();
    assert!(refused.reason().contains("remove it from versus"), "{refused}");
    send(&mut session, [set(Tunable::W, 1)]);
    let sides = session.pair(|pair| pair.scenes().map(|scene| scene.view().setup().config.clone())).unwrap();
    assert_eq!(
        sides.map(|config| [config.n, config.w]),
        [[3, 1], [2, 1]],
        "each side has its N from the start"
    );
    assert!(session.handle(set(Tunable::N, 4)).is_err());
}

#[test]
fn a_choice_drops_the_readers_own_actions_and_a_refused_one_changes_nothing() {
    let mut session = figure(STALE, "r");
    send(&mut session, [Action::Ask(Request::put("cart", "jam")).into(), Seek::End.into()]);
    let before = shown(&session);
    assert!(session.handle(set(Tunable::R, 4)).is_err());
    assert_eq!(shown(&session), before);
    send(&mut session, [set(Tunable::R, 2)]);
    assert_eq!(session.recording().trace().requests().len(), 2);
    let mut plain = embed(STALE);
    assert!(plain.handle(set(Tunable::R, 4)).is_err() && plain.tuning().is_none());
}

#[test]
fn a_loop_rests_and_starts_over_until_it_is_paused() {
    let mut session = embed(PUT);
    session.run_on(1_000);
    send(&mut session, [Intent::Loop(true), Seek::Play.into()]);
    let (mut rounds, mut rested) = (0, 0);
    for _ in 0..600 {
        let before = session.position();
        session.frame(100.0);
        assert!(session.playing());
        rounds += u32::from(session.position() < before);
        rested += u32::from(session.at_end());
    }
    assert!(rounds >= 2 && rested >= rounds * 20, "{rounds} rounds, {rested} frames at the end");
    send(&mut session, [Seek::Pause.into()]);
    assert!(!session.frame(5_000.0) && !session.playing());
    send(&mut session, [Intent::Loop(false), Seek::Play.into()]);
    assert!((0..600).any(|_| !session.frame(100.0) && session.at_end()));
}

fn pick() -> impl Strategy<Value = Pick> {
    let number = |tunable| (1..=5_u32).prop_map(move |value| Pick::Setting(tunable, value.to_string()));
    prop_oneof![
        number(Tunable::N),
        number(Tunable::R),
        number(Tunable::W),
        (0..100_u64).prop_map(|at| Pick::Key(Key::new("cart"), at)),
        (0..5_u32, 0..10_u64).prop_map(|(node, at)| Pick::Token(NodeId(node), at * 10)),
        vec((0..5_u32).prop_map(NodeId), 0..3).prop_map(Pick::Down),
    ]
}

proptest! {
    #![proptest_config(ProptestConfig { cases: 150, failure_persistence: None, ..ProptestConfig::default() })]

    #[test]
    #[ignore = "slow: cargo xtask test --only native"]
    fn a_figure_depends_on_its_choices_and_not_on_the_way_to_them(picks in vec(pick(), 1..6), at in proptest::option::of(0..20_u64)) {
        let open = || {
            let mut session = figure(STALE, "n,r,w,keys,tokens,down");
            send(&mut session, at.map(|at| Seek::Position(at).into()));
            session
        };
        let mut wandering = open();
        for pick in picks {
            let before = shown(&wandering);
            if wandering.handle(Intent::Choose(vec![pick])).is_err() {
                prop_assert_eq!(shown(&wandering), before);
            }
        }
        let mut direct = open();
        send(&mut direct, [Intent::Choose(wandering.tuning().unwrap().choices().picks().collect())]);
        prop_assert_eq!((wandering.position(), shown(&wandering)), (direct.position(), shown(&direct)));
        send(&mut wandering, [Intent::ResetChoices]);
        prop_assert_eq!((wandering.position(), shown(&wandering)), (open().position(), shown(&open())));
    }
}
