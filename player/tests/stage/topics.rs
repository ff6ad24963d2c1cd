//! Topics, and the last stop of a lesson with a `tune`.

use crate::common::{open, playground, total, watch};
use ringside_core::{Key, NodeId};
use ringside_player::{Action, Intent, Request, Seek, Session, Topic};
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

fn topic(name: &str, stop: usize) -> Session {
    let mut session = playground();
    session.handle(Intent::Topic(Some(Topic::new(name, file(name), stop)))).expect("it is a lesson");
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
        written(&topic("hash-ring", stop), 1040.0).iter().any(|text| text.split(' ').next() == Some(word))
    };
    let named = |stop| ["team", "cart", "news", "bank", "F"].map(|word| has(stop, word));
    assert_eq!(named(0), [true, false, false, false, false]);
    assert_eq!(named(1), [false, true, false, false, false]);
    assert_eq!(named(2), [false, false, true, false, true]);
}

#[test]
fn a_blocking_read_repair_reaches_the_replica_before_the_answer() {
    for (choice, is_before) in [("async", false), ("blocking", true)] {
        let mut session = topic("read-path", 3);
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
    topic("merkle-repair", 4).scene(&Selection::default(), |scene| {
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
fn the_pictures_have_the_words_that_their_topics_turn_on() {
    for (name, stop, wanted) in [
        ("hash-ring", 0, "hash(team) = 56"),
        ("hash-ring", 1, "hash(cart) = 99"),
        ("read-path", 2, "repair"),
        ("read-path", 3, "repaired"),
    ] {
        for width in [390.0, 1040.0] {
            let texts = written(&topic(name, stop), width);
            assert!(texts.iter().any(|text| text == wanted), "{name}, stop {stop}, {width}: {texts:?}");
        }
    }
}

#[test]
fn a_question_about_a_preloaded_key_does_not_show_where_its_value_is() {
    let has_value = |session: &Session| written(session, 1040.0).iter().any(|text| text == "owls");
    assert!(has_value(&topic("hash-ring", 0)));
    let mut lesson = open("hash-ring");
    lesson.handle(Seek::Stop(0)).unwrap();
    assert!(!has_value(&lesson));
}

#[test]
fn next_alone_reaches_something_to_try_and_each_stop_has_a_short_caption() {
    for name in names() {
        let mut session = topic(name, 0);
        let stops = session.lesson().unwrap().stops.clone();
        for (number, stop) in stops.iter().enumerate() {
            assert!(stop.question.is_none() && stop.task.is_none());
            assert_eq!((session.lesson_step(), said(&session)), (number + 1, Some(&*stop.say)), "{name}");
            assert!(stop.say.chars().count() <= 150 && stop.name.len() <= 30, "{name}: {}", stop.say);
            let shown = session.staged_view(&Selection::default());
            assert_eq!(Some(shown.name()), file(name).view_at(number), "{name}, stop {number}");
            assert_eq!(session.tuning().is_some(), number + 1 == stops.len(), "{name}, stop {number}");
            session.handle(Seek::Next).unwrap();
            assert!(total(&watch(&mut session)) < 8_000, "{name}, stop {number}");
        }
        assert!(session.tuning().is_some() && stops.last().unwrap().say.contains("Your turn: "), "{name}");
        for back in (1..stops.len()).rev().chain([1]) {
            session.handle(Seek::Back(None)).unwrap();
            assert_eq!((session.lesson_step(), session.stop_here().is_some()), (back, true), "{name}");
        }
    }
}

#[test]
fn the_visitors_cluster_is_kept_with_its_undo() {
    let mut session = playground();
    session.reduce_motion(true);
    session.handle(Action::Ask(Request::put("pear", "green"))).unwrap();
    let before = session.bookmark();
    for name in ["cap", "gossip"] {
        session.handle(Intent::Topic(Some(Topic::new(name, file(name), 9)))).unwrap();
        assert!(
            session.handle(Action::Ask(Request::get("pear"))).is_err()
                && session.handle(Intent::Undo).is_err()
        );
        assert_eq!(session.behind_topic().map(Session::bookmark).as_ref(), Some(&before));
    }
    session.handle(Intent::Topic(None)).unwrap();
    assert_eq!(session.bookmark(), before);
    session.handle(Intent::Undo).unwrap();
    assert_eq!(session.recording().acts(), []);
}

#[test]
fn each_invitation_leads_to_what_its_topic_is_about() {
    type Picks<'a> = &'a [(Tunable, &'a str)];
    let cases: [(&str, Picks<'_>, &str); 7] = [
        ("quorum-overlap", &[(Tunable::R, "2")], "Bob reads Alice’s put from B."),
        ("read-path", &[(Tunable::ReadRepair, "off")], "Read repair is off, which leaves C stale."),
        ("read-path", &[(Tunable::ReadRepair, "blocking")], "The answer came after the repair of C."),
        ("sloppy-quorum", &[(Tunable::Quorum, "strict")], "The put timed out."),
        ("cap", &[(Tunable::R, "1")], "Stale read: the get returned milk."),
        ("cap", &[(Tunable::R, "3")], "The get failed."),
        ("vector-clocks", &[(Tunable::Versions, "last-write-wins")], "Last-write-wins discards"),
    ];
    for (name, picks, wanted) in cases {
        let mut session = topic(name, 9);
        choose(&mut session, picks);
        assert!(
            caption(&session).contains(wanted) && said(&session).is_none(),
            "{name}: {}",
            caption(&session)
        );
        session.handle(Intent::ResetChoices).unwrap();
        assert!(said(&session).is_some(), "{name}");
    }
    let mut session = topic("write-path", 9);
    session.handle(Intent::Touch(Some(NodeId(1)))).unwrap();
    assert!(caption(&session).starts_with("The put succeeded."), "{}", caption(&session));
}

#[test]
fn the_embedded_figure_is_the_picture_of_the_last_stop() {
    let texts =
        |session: &Session| (session.staged_view(&Selection::default()).name(), written(session, 720.0));
    for name in names() {
        let figure = topic(name, 0).figure_of_topic().expect(name);
        assert_eq!(figure.tuning().map(ringside_player::Tuning::tune), Some(file(name).lesson_tune()));
        let [(view, mut embedded), (stop_view, mut at_stop)] = [&figure, &topic(name, 9)].map(texts);
        // Only a figure names every placed key on its ring.
        let is_key = |text: &String| file(name).ring_options().keys().any(|(key, _)| key.as_str() == text);
        assert!(at_stop.iter().all(|text| embedded.contains(text)), "{name}");
        embedded.retain(|text| !is_key(text));
        at_stop.retain(|text| !is_key(text));
        assert_eq!((view, embedded), (stop_view, at_stop), "{name}");
    }
    assert!(playground().figure_of_topic().is_none());
}

#[test]
fn a_lessons_choices_end_with_its_last_stop_and_leave_its_run_alone() {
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
    assert!(session.tuning().is_some_and(|tuning| tuning.choices().is_empty()));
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
fn a_transition_has_one_caption_and_belongs_to_the_stop_that_it_leads_to() {
    for name in names() {
        let mut session = topic(name, 0);
        for stop in 2..=session.lesson().unwrap().stops.len() {
            let left_comparison = session.pair(|_| ()).is_some();
            session.handle(Seek::Next).unwrap();
            assert!(!(left_comparison && session.playing()), "{name}, stop {stop}: only one side would play");
            let mut captions = Vec::new();
            while session.frame(16.0) && session.playing() {
                assert_eq!((session.topic_step(), session.skipping()), (stop, None), "{name}");
                captions.push(session.topic_caption().unwrap());
            }
            let frames = captions.len();
            captions.dedup();
            assert!(
                captions.len() <= 1 && captions.iter().all(|said| said.len() <= 160),
                "{name}: {captions:?}"
            );
            let stays = captions.first().is_none_or(|caption| Some(&**caption) == said(&session));
            assert!(stays || frames * 16 > 1_400, "{name}: {captions:?} flashes");
            assert_eq!(
                (session.topic_step(), session.topic_caption().as_deref()),
                (stop, said(&session)),
                "{name}"
            );
        }
    }
}

#[test]
fn a_topic_keeps_its_choices_at_its_other_stops_until_it_is_reset() {
    let mut session = topic("quorum-overlap", 9);
    session.reduce_motion(true);
    choose(&mut session, &[(Tunable::R, "2")]);
    let chosen = caption(&session);
    session.handle(Seek::PreviousStop).unwrap();
    assert_eq!(session.topic_choices(), "r=2");
    session.handle(Seek::Next).unwrap();
    assert_eq!(caption(&session), chosen);

    let opened = |choices| {
        let mut session = playground();
        session
            .handle(Intent::Topic(Some(
                Topic::new("quorum-overlap", file("quorum-overlap"), 9).with_choices(choices),
            )))
            .unwrap();
        session
    };
    assert_eq!(caption(&opened("r=2")), chosen);
    for (choices, why) in [
        ("n=2", "“n=2” is not a choice of this topic, which has: r,w."),
        ("r=9", "cannot be used"),
        ("r", "“r”"),
    ] {
        let session = opened(choices);
        assert!(session.warns() && session.status().contains(why), "{}", session.status());
        assert_eq!(session.topic_choices(), "");
    }
    session.handle(Seek::Start).unwrap();
    assert_eq!(session.topic_choices(), "");
}

#[test]
fn a_client_whose_node_the_reader_has_crashed_asks_another() {
    let with_down = |nodes: &[u32]| {
        let mut session = topic("write-path", 9);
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
fn the_titles_of_the_cap_topic_stand_only_over_its_own_comparison() {
    let is_titled = |session: &Session| {
        let marks = session.pair(|pair| pair.marks(StageView::RING, Size { width: 900.0, height: 500.0 }));
        marks
            .unwrap()
            .iter()
            .any(|mark| matches!(&mark.shape, Shape::Text { text, .. } if text == "Answers, perhaps stale"))
    };
    assert!(is_titled(&topic("cap", 2)));
    let mut session = Session::open(file("cap"), Vec::new());
    session.handle(Action::Compare(Some("r=3".to_owned()))).unwrap();
    assert!(!is_titled(&session));
}
