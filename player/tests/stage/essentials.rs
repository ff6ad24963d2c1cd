//! The pictures of the essential lessons, and the last stop of a lesson with a `tune`.

use crate::common::{Visit, open, resume_lesson, watch};
use ringside_core::{Key, NodeId};
use ringside_player::{Action, Bookmark, Intent, Seek, Session};
use ringside_scene::{Grips, Movable, Selection, Shape, Size, StageView};
use ringside_sim::ScenarioFile;
use ringside_sim::challenge::Tunable;
use ringside_sim::scenario::{builtin, builtins};
use ringside_sim::tuning::Pick;

fn names() -> impl Iterator<Item = &'static str> {
    builtins().map(|(name, _)| name).filter(|name| !file(name).lesson_tune().is_empty())
}

fn file(name: &str) -> ScenarioFile {
    ScenarioFile::parse(builtin(name).expect("it is built in")).expect("it is valid")
}

/// A lesson at this stop or else at its last, with the answer to the question there.
fn at_stop(name: &str, stop: usize) -> Session {
    let mut session = open(name);
    resume_lesson(&mut session, stop);
    if session.stop_here().is_some_and(|stop| stop.question.is_some()) {
        session.send(Intent::NextInLesson);
    }
    session
}

fn caption(session: &Session) -> String {
    session.caption(&Selection::default()).whole()
}

fn choose(session: &mut Session, picks: &[(Tunable, &str)]) {
    let picks = picks.iter().map(|(tunable, value)| Pick::Setting(*tunable, (*value).to_owned()));
    session.handle(Intent::Choose(picks.collect())).expect("it is offered");
}

fn said(session: &Session) -> Option<&str> {
    session.current_step(session.answers())?.say
}

/// The texts of the picture, as the page draws it at this width.
fn written(session: &Session, width: f64) -> Vec<String> {
    let view = session.staged_view(&Selection::default());
    let presentation = session.presentation(ringside_scene::Presentation::default());
    let marks = session.scene(&session.selection(&Selection::default()), |scene| {
        view.marks(&scene.presented(presentation), Size { width, height: 450.0 })
    });
    let text = |shape| if let Shape::Text { text, .. } = shape { Some(text) } else { None };
    marks.into_iter().filter_map(|mark| text(mark.shape)).collect()
}

#[test]
fn a_stop_names_only_the_keys_that_it_speaks_of_and_no_node_before_it_joins() {
    let has = |stop, word: &str| {
        written(&at_stop("hash-ring", stop), 1040.0).iter().any(|text| text.split(' ').next() == Some(word))
    };
    let named = |stop| ["team", "cart", "news", "bank", "F"].map(|word| has(stop, word));
    assert_eq!(named(0), [true, false, false, false, false]);
    assert_eq!(named(1), [false, true, false, false, false]);
    assert_eq!(named(2), [false, false, true, false, true]);
}

#[test]
fn a_blocking_read_repair_reaches_the_replica_before_the_answer() {
    for (choice, is_before) in [("async", false), ("blocking", true)] {
        let mut session = at_stop("read-path", 3);
        choose(&mut session, &[(Tunable::ReadRepair, choice)]);
        session.scene(&Selection::default(), |scene| {
            let (run, get) = (scene.view().recording, scene.view().op().unwrap());
            let then = run.snapshot(get.end.as_ref().unwrap().position);
            assert_eq!(
                then.nodes[2].store.get(&get.key) == then.nodes[1].store.get(&get.key),
                is_before,
                "{choice}"
            );
        });
    }
}

#[test]
fn a_key_in_a_merkle_tree_is_taken_by_its_word_too() {
    let size = Size { width: 1040.0, height: 450.0 };
    let cart = [Movable::Key(Key::new("cart"))];
    at_stop("merkle-repair", 4).scene(&Selection::default(), |scene| {
        let grips = Grips::among(scene, StageView::MERKLE, size, &cart).unwrap();
        let word = |shape| if let Shape::Text { text, at, .. } = shape { Some((text, at)) } else { None };
        let words: Vec<_> =
            StageView::MERKLE.marks(scene, size).into_iter().filter_map(|mark| word(mark.shape)).collect();
        let is_taken = |wanted| {
            words
                .iter()
                .filter(|(text, _)| text == wanted)
                .map(|(_, at)| grips.near(*at, 1.0).is_some())
                .collect::<Vec<_>>()
        };
        assert_eq!((is_taken("cart"), is_taken("game")), (vec![true; 3], vec![false]));
    });
}

#[test]
fn the_pictures_have_the_words_that_their_lessons_turn_on() {
    for (name, stop, wanted) in [
        ("hash-ring", 0, "hash(team) = 56"),
        ("hash-ring", 1, "hash(cart) = 99"),
        ("read-path", 2, "repair"),
        ("read-path", 3, "repaired"),
    ] {
        for width in [390.0, 1040.0] {
            let texts = written(&at_stop(name, stop), width);
            assert!(texts.iter().any(|text| text == wanted), "{name}, stop {stop}, {width}: {texts:?}");
        }
    }
}

#[test]
fn a_question_about_a_preloaded_key_does_not_show_where_its_value_is() {
    let has_value = |session: &Session| written(session, 1040.0).iter().any(|text| text == "owls");
    assert!(has_value(&at_stop("hash-ring", 0)));
    let mut lesson = open("hash-ring");
    lesson.handle(Seek::Stop(0)).unwrap();
    assert!(!has_value(&lesson));
}

#[test]
fn each_stop_has_a_short_caption_and_the_last_one_something_to_try() {
    for name in names() {
        let stops = file(name).scenario().lesson.clone().unwrap().stops;
        for (number, stop) in stops.iter().enumerate() {
            let session = at_stop(name, number);
            assert_eq!(session.lesson_caption().as_ref(), Some(&stop.say), "{name}");
            assert!(stop.say.chars().count() <= 150 && stop.name.len() <= 30, "{name}: {}", stop.say);
            assert_eq!(session.tuning().is_some(), number + 1 == stops.len(), "{name}, stop {number}");
        }
        assert!(stops.last().unwrap().say.contains("Your turn: "), "{name}");
    }
}

#[test]
fn each_invitation_leads_to_what_its_lesson_is_about() {
    type Picks<'a> = &'a [(Tunable, &'a str)];
    let cases: [(&str, Picks<'_>, &str); 9] = [
        ("latency", &[(Tunable::W, "1")], "half took at most 0 ms"),
        ("latency", &[(Tunable::W, "3")], "half took at most 25."),
        ("quorum-overlap", &[(Tunable::R, "2")], "Bob reads Alice’s put from B."),
        ("read-path", &[(Tunable::ReadRepair, "off")], "Read repair is off, which leaves C stale."),
        ("read-path", &[(Tunable::ReadRepair, "blocking")], "The answer came after the repair of C."),
        ("sloppy-quorum", &[(Tunable::Quorum, "strict")], "The put timed out."),
        ("cap", &[(Tunable::R, "1")], "Stale read: the get returned milk."),
        ("cap", &[(Tunable::R, "3")], "The get failed."),
        ("vector-clocks", &[(Tunable::Versions, "last-write-wins")], "Last-write-wins discards"),
    ];
    for (name, picks, wanted) in cases {
        let mut session = at_stop(name, 9);
        choose(&mut session, picks);
        assert!(
            caption(&session).contains(wanted) && said(&session).is_none(),
            "{name}: {}",
            caption(&session)
        );
        session.handle(Intent::ResetChoices).unwrap();
        assert!(said(&session).is_some(), "{name}");
    }
    let mut session = at_stop("write-path", 9);
    session.handle(Intent::Touch(Some(NodeId(1)))).unwrap();
    assert!(caption(&session).starts_with("The put succeeded."), "{}", caption(&session));
}

#[test]
fn a_replica_that_is_back_when_a_put_times_out_was_down() {
    let mut session = at_stop("sloppy-quorum", 9);
    choose(&mut session, &[(Tunable::Quorum, "strict")]);
    let texts = written(&session, 720.0);
    assert_eq!(texts.iter().filter(|text| text.contains("down")).collect::<Vec<_>>(), ["was down"; 2]);
}

#[test]
fn the_embedded_figure_is_the_picture_of_the_last_stop() {
    let texts =
        |session: &Session| (session.staged_view(&Selection::default()).name(), written(session, 720.0));
    for name in names() {
        let figure = at_stop(name, 9).figure_of_last_stop().expect(name);
        assert_eq!(figure.tuning().map(ringside_player::Tuning::tune), Some(file(name).lesson_tune()));
        let [(view, mut embedded), (stop_view, mut of_stop)] = [&figure, &at_stop(name, 9)].map(texts);
        // Only a figure names every placed key on its ring, and the nodes that have yet to join.
        let lesson = at_stop(name, 9);
        let setup = lesson.recording().setup();
        let joiners = &setup.names[setup.founding().count()..];
        let embedded_has_joiners = embedded.iter().any(|text| text == "not joined yet");
        let is_extra = |text: &String| {
            let is_joiner = embedded_has_joiners && (joiners.contains(text) || text == "not joined yet");
            is_joiner || setup.ring_options.keys().any(|(key, _)| key.as_str() == text)
        };
        assert!(of_stop.iter().all(|text| embedded.contains(text)), "{name}");
        embedded.retain(|text| !is_extra(text));
        of_stop.retain(|text| !is_extra(text));
        assert_eq!((view, embedded), (stop_view, of_stop), "{name}");
    }
    assert!(at_stop("cap", 0).figure_of_last_stop().is_none());
}

#[test]
fn a_lessons_choices_leave_its_run_alone() {
    let mut session = open("quorum-overlap");
    session.reduce_motion(true);
    session.handle(Seek::Stop(0)).unwrap();
    session.handle(Intent::Answer(2)).unwrap();
    assert!(session.handle(Intent::Choose(vec![Pick::Setting(Tunable::R, "2".to_owned())])).is_err());
    session.handle(Seek::Stop(4)).unwrap();
    let before = session.bookmark();
    choose(&mut session, &[(Tunable::R, "3")]);
    assert_eq!(session.scene(&Selection::default(), |scene| scene.view().snapshot.config.r), 3);
    assert_eq!((session.bookmark(), session.answers().answer(0)), (before, Some(2)));
    assert_eq!((session.chosen_view(), session.picked_view()), (None, Some(StageView::QUORUM)));

    session.handle(Intent::Workbench(true)).unwrap();
    assert!(session.tuning().is_none(), "the workbench has controls of its own");
    session.handle(Intent::Workbench(false)).unwrap();
    assert!(session.tuning().is_some_and(|tuning| !tuning.choices().is_empty()));
    session.handle(Seek::PreviousStop).unwrap();
    assert!(session.tuning().is_none());
}

#[test]
fn a_last_stop_that_looks_back_is_reached_even_at_the_end_of_the_run() {
    let text = "ringside = 2
        cluster = { gossip = 'off', anti_entropy = 'off' }
        step = [{ put = { id = 'w', key = 'k', value = 'v' } }, { get = { key = 'k' } }]
        lesson = { tune = ['w'], stop = [{ at = '1h' }, { after = 'w' }] }";
    let mut session = Session::open(ScenarioFile::parse(text).unwrap(), Vec::new());
    for step in 1..=2 {
        session.handle(Seek::NextStop).unwrap();
        watch(&mut session);
        assert_eq!(session.lesson_step(), step);
    }
    assert!(caption(&session).starts_with("The put succeeded."), "{}", caption(&session));
}

#[test]
fn a_tune_that_does_not_work_says_why() {
    let text = "ringside = 2\nlesson = { tune = ['keys'], stop = [{ at = '0ms' }] }";
    let mut session = Session::open(ScenarioFile::parse(text).unwrap(), Vec::new());
    session.handle(Seek::Stop(0)).unwrap();
    assert!(
        session.warns() && session.status().contains("\"keys\" needs a ring with positions"),
        "{}",
        session.status()
    );
}

#[test]
fn a_lesson_keeps_its_choices_at_its_other_stops_until_it_is_reset() {
    let mut session = at_stop("quorum-overlap", 9);
    session.reduce_motion(true);
    choose(&mut session, &[(Tunable::R, "2")]);
    let chosen = caption(&session);
    session.handle(Seek::PreviousStop).unwrap();
    assert_eq!(session.lesson_choices(), "r=2");
    session.handle(Intent::NextInLesson).unwrap();
    assert_eq!(caption(&session), chosen);

    let opened = |choices: &str| {
        let mut bookmark = Bookmark::default();
        bookmark.stop = Some(9);
        bookmark.tune = Some(choices.to_owned());
        let mut session = open("quorum-overlap");
        session.send(Intent::Resume(Box::new(bookmark)));
        session
    };
    assert_eq!(caption(&opened("r=2")), chosen);
    for (choices, why) in [
        ("n=2", "“n=2” is not a choice of this lesson, which has: r,w."),
        ("r=9", "cannot be used"),
        ("r", "“r”"),
    ] {
        let session = opened(choices);
        assert!(session.warns() && session.status().contains(why), "{}", session.status());
        assert_eq!(session.lesson_choices(), "");
    }
    session.handle(Action::StartOver).unwrap();
    assert_eq!(session.lesson_choices(), "");
}

#[test]
fn an_embedded_lessons_choices_end_with_its_last_stop() {
    let mut session = Session::open_scripted(file("quorum-overlap"), Vec::new());
    session.send(Intent::BeginLesson);
    session.send(Seek::Stop(4));
    choose(&mut session, &[(Tunable::R, "2")]);
    session.send(Seek::PreviousStop);
    session.send_still(Seek::NextStop);
    assert!(session.tuning().is_some_and(|tuning| tuning.choices().is_empty()));
}

#[test]
fn ten_times_the_nodes_need_only_a_few_more_rounds_of_gossip() {
    let mut session = at_stop("gossip-spreads", 9);
    let counts = session.tuning().unwrap().counts().remove(0).values;
    assert_eq!([counts.first(), counts.last()], [Some(&5), Some(&50)]);
    let mut rounds = |nodes: u32| {
        session.send(Intent::Choose(vec![Pick::Nodes(nodes)]));
        let texts = written(&session, 1040.0);
        assert!(texts.contains(&format!("{nodes} of {nodes} know")), "{texts:?}");
        let title = texts.iter().find_map(|text| text.strip_circumfix("All know after ", " rounds"));
        title.unwrap_or_else(|| panic!("{texts:?}")).parse::<u32>().unwrap()
    };
    let all: Vec<u32> = counts.into_iter().map(&mut rounds).collect();
    assert!(all[0] < all[all.len() - 1] && all.iter().all(|rounds| *rounds <= all[0] + 4), "{all:?}");
}

#[test]
fn one_or_two_nodes_are_overloaded_and_three_or_more_cope() {
    let mut session = at_stop("scaling-out", 9);
    for nodes in session.tuning().unwrap().counts().remove(0).values {
        session.send(Intent::Choose(vec![Pick::Nodes(nodes)]));
        let texts = written(&session, 1040.0);
        assert_eq!(texts.iter().any(|text| text.contains("overloaded")), nodes < 3, "{nodes}: {texts:?}");
        let said = caption(&session);
        let lead = match nodes {
            1 => "The only node is overloaded.".to_owned(),
            2 => "Both nodes are overloaded.".to_owned(),
            _ => format!("Of {nodes} nodes, the busiest is "),
        };
        assert!(said.starts_with(&lead), "{said}");
    }
}

#[test]
fn a_client_whose_node_the_reader_has_crashed_asks_another() {
    let with_down = |nodes: &[u32]| {
        let mut session = at_stop("write-path", 9);
        session
            .handle(Intent::Choose(vec![Pick::Down(nodes.iter().copied().map(NodeId).collect())]))
            .unwrap();
        caption(&session)
    };
    assert!(
        with_down(&[0]).starts_with("The put succeeded. Node A is down, so Alice asks B."),
        "{}",
        with_down(&[0])
    );
    assert!(with_down(&[0, 1, 2]).contains("A is down, so Alice asks D."), "{}", with_down(&[0, 1, 2]));
    assert!(with_down(&[0, 1, 2, 3, 4]).contains("sent only to A, which is down"));
    assert!(!with_down(&[1]).contains("asks"));
}

#[test]
fn the_titles_of_the_cap_lesson_stand_only_over_its_own_comparison() {
    let is_titled = |session: &Session| {
        let marks = session.pair(|pair| pair.marks(StageView::RING, Size { width: 900.0, height: 500.0 }));
        marks
            .unwrap()
            .iter()
            .any(|mark| matches!(&mark.shape, Shape::Text { text, .. } if text == "Answers, perhaps stale"))
    };
    assert!(is_titled(&at_stop("cap", 2)));
    let mut session = Session::open(file("cap"), Vec::new());
    session.handle(Action::Compare(Some("r=3".to_owned()))).unwrap();
    assert!(!is_titled(&session));
}
