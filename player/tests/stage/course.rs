//! The lessons that end on takeaways: the essentials, and the deeper ones on the same ring.

use crate::common::{Visit, described, look, open, resume_lesson, total, watch};
use ringside_core::NodeId;
use ringside_player::{Action, Answer, Answers, Intent, Seek, Session, Setting};
use ringside_scene::{Ink, Mark, Selection, Shape as Drawn, Size, StageView};
use ringside_sim::scenario::{PLAYGROUND, builtins, format};
use ringside_sim::vocabulary::Shape;
use ringside_sim::{ConfigChange, ScenarioFile};

fn course() -> Vec<(&'static str, Session)> {
    let all = builtins().map(|(name, _)| (name, open(name)));
    let course: Vec<_> =
        all.filter(|(_, session)| !session.recording().file().takeaways().is_empty()).collect();
    assert_eq!(course.len(), 21);
    course
}

/// The view on the stage, and its text alternative.
fn picture(session: &Session) -> (StageView, String) {
    let compared = session.pair(|pair| (pair.best_view(), pair.alternative(pair.best_view())));
    compared.unwrap_or_else(|| {
        let view = session.staged_view(&Selection::default());
        (view, described(session, view))
    })
}

#[test]
fn all_share_the_ring_of_the_playground() {
    let tokens = |session: &Session| {
        let placed = session.recording().file().ring_options().tokens();
        placed.filter(|(node, _)| *node != "F").map(|(node, at)| format!("{node}{at}")).collect::<Vec<_>>()
    };
    assert_eq!(tokens(&open(PLAYGROUND)), ["A10", "B30", "C50", "D70", "E90"]);
    // The readers of the first three choose the number of tokens or of nodes. In the last, every node is a replica.
    let others = ["load-balance", "scaling-out", "gossip-spreads", "latency"];
    for (name, session) in course().into_iter().filter(|(name, _)| !others.contains(name)) {
        assert_eq!(tokens(&session), tokens(&open(PLAYGROUND)), "{name}");
    }
}

#[test]
fn each_asks_something_within_five_seconds_and_ends_on_two_or_three_points() {
    for (name, mut session) in course() {
        session.send(Seek::NextStop);
        let ms = total(&watch(&mut session));
        let stop = session.stop_here().expect(name);
        assert!(ms <= 5_000 && (stop.question.is_some() || stop.task.is_some()), "{name}: {ms} ms");
        assert!((2..=3).contains(&session.recording().file().takeaways().len()), "{name}");
    }
}

#[test]
fn each_stop_shows_what_it_asks_for_whether_or_not_tasks_are_done() {
    for does_tasks in [false, true] {
        for (name, mut session) in course() {
            let file = session.recording().file().clone();
            for number in 0..session.lesson().unwrap().stops.len() {
                if does_tasks {
                    resume_lesson(&mut session, number);
                } else {
                    session.send(Seek::Stop(number));
                }
                assert_eq!(Some(picture(&session).0.name()), file.view_at(number), "{name}, stop {number}");
                assert_eq!(
                    session.pair(|_| ()).is_some(),
                    file.versus_at(number).is_some(),
                    "{name}, stop {number}"
                );
            }
        }
    }
}

#[test]
fn the_pictures_have_the_numbers_and_outcomes_that_the_texts_give() {
    let facts: [(&str, usize, &[&str]); 28] = [
        ("scaling-out", 0, &["A 60 %"]),
        ("scaling-out", 1, &["overloaded"]),
        ("scaling-out", 3, &["overloaded", "key1"]),
        ("latency", 2, &["4.8 ms with W = 2, and 22.9 ms with W = 3"]),
        ("latency", 3, &["half took at most 5."]),
        ("latency", 4, &["25."]),
        ("gossip-spreads", 1, &["9 of 40 know", "after each round: 1, 9."]),
        ("gossip-spreads", 2, &["40 of 40 know", "after each round: 1, 9, 30, 40."]),
        ("gossip-spreads", 3, &["0 of 40 suspect E"]),
        ("hash-ring", 3, &["2 of 12 keys moved", "news moves to F", "song moves to F"]),
        ("load-balance", 0, &["B is the first replica for 5 % of the ring. C is the first replica for 42 %"]),
        (
            "load-balance",
            2,
            &["B is the first replica for 30 % of the ring, 5 % before", "for 42 % of the ring."],
        ),
        ("load-balance", 2, &["16 % before", "12 % before", "36 % of the ring, 29 % before", "15 % before"]),
        ("write-path", 2, &["put milk: ok", "C holds nothing"]),
        (
            "quorum-overlap",
            3,
            &["With R = 1, the get returns milk, which is stale; with R = 2, it returns eggs"],
        ),
        ("cap", 2, &["With R = 2, the get fails; with R = 1, it returns milk, which is stale"]),
        ("sloppy-quorum", 5, &["Stale read", "Bob, get cart: eggs"]),
        (
            "merkle-repair",
            3,
            &["The tree of B", "Leaf 8 has game, page and cart.", "7 hashes compared so far"],
        ),
        (
            "merkle-repair",
            4,
            &["A sent cart. After the repair, the root hashes match. 7 hashes compared and 1 key sent"],
        ),
        (
            "vector-clocks",
            3,
            &["tea (A:2), by w2, after A:1: current", "jam (B:1), by w3, after A:1: current"],
        ),
        ("vector-clocks", 4, &["tea+jam (A:3), by w4, after A:2 and B:1: current"]),
        ("merkle-repair", 1, &["covers 24 shared keys", "The write changed 4 of 15 hashes at A."]),
        ("vector-clocks", 2, &["Bob has seen [A:1]."]),
        ("gossip", 0, &["B and D swap tables.", "At B, the counter of C rose from 1 to 2."]),
        ("gossip", 1, &["At A, the counter of C is 2", "At E, the counter of C is 2"]),
        ("gossip", 3, &["2 of 4 suspect C", "A considers C down", "B considers C down", "Threshold 3"]),
        ("two-replicas", 2, &["With N = 2, the put times out; with N = 3, it succeeds"]),
        ("compare-and-set", 4, &["timestamp 30 ms), by w1: superseded, overwritten unseen"]),
    ];
    for (name, number, facts) in facts {
        let mut session = open(name);
        resume_lesson(&mut session, number);
        let (_, shown) = picture(&session);
        assert!(facts.iter().all(|fact| shown.contains(fact)), "{name}, stop {number}: {shown}");
    }
}

#[test]
fn the_deeper_lessons_draw_what_their_texts_turn_on() {
    let drawn = |name: &str, number: usize| {
        let mut session = open(name);
        session.send(Seek::Stop(number));
        let room = Size { width: 900.0, height: 520.0 };
        let view = session.staged_view(&Selection::default());
        let marks = session.pair(|pair| pair.marks(view, room));
        words(&marks.unwrap_or_else(|| look(&session, |scene| view.marks(scene, room))))
            .collect::<Vec<_>>()
            .join("\n")
    };
    assert_eq!([1, 4].map(|number| drawn("one-way-links", number).matches('?').count()), [0, 8]);
    let plain = drawn("sibling-explosion", 1);
    assert!(plain.lines().filter(|text| *text == "[A:2]").count() == 2 && !plain.contains('+'), "{plain}");
    let truncated = drawn("vector-truncation", 2);
    assert!(truncated.contains("[B:1, C:1]") && !truncated.contains("[A:1, B:1, C:1]"), "{truncated}");
    assert!(drawn("cart-item-returns", 1).contains("laptop"));

    let charts = drawn("latency-and-staleness", 2);
    let counts =
        charts.lines().filter_map(|text| text.strip_circumfix("✕ ", " gets stale")?.split_once(" of "));
    let stale: Vec<u32> = counts.map(|(stale, _)| stale.parse().unwrap()).collect();
    assert!(stale[0] > 0 && stale[1] > 2 * stale[0], "{charts}");
}

/// The stage of a lesson at 390 × 664.
const PHONE: Size = Size { width: 390.0, height: 322.0 };

fn on_a_phone(session: &Session) -> Vec<Mark> {
    let compared = session.pair(|pair| pair.marks(pair.best_view(), Size { height: 490.0, ..PHONE }));
    compared.unwrap_or_else(|| {
        let view = session.staged_view(&Selection::default());
        look(session, |scene| view.marks(scene, view.fit(PHONE).0))
    })
}

fn words(marks: &[Mark]) -> impl Iterator<Item = &str> {
    marks
        .iter()
        .filter_map(|mark| if let Drawn::Text { text, .. } = &mark.shape { Some(&**text) } else { None })
}

#[test]
fn no_stop_names_a_node_that_its_picture_leaves_out_or_cuts_a_text() {
    for (name, mut session) in course() {
        let (stops, names) =
            (session.lesson().unwrap().stops.clone(), session.recording().setup().names.clone());
        for (number, stop) in stops.iter().enumerate() {
            resume_lesson(&mut session, number);
            let asked = stop.question.iter().map(|question| &*question.ask);
            let mut texts: Vec<&str> = [&*stop.say].into_iter().chain(asked).collect();
            for is_done in [false, true] {
                if is_done {
                    let Some(task) = &stop.task else { break };
                    session.send_still(Action::SolveTask(number));
                    texts = vec![&task.then];
                }
                let marks = on_a_phone(&session);
                // The carts of that lesson are too long for a chip on a phone, which keeps the part that differs.
                let cut = words(&marks).find(|text| text.contains('…') && name != "cart-item-returns");
                assert_eq!(cut, None, "{name}, stop {number}");
                // The Gossip view draws every node, but is about one.
                let subject = words(&marks).find_map(|text| Some(text.split_once(" suspect ")?.1));
                let said = texts.join(" ");
                let named: Vec<&str> =
                    names.iter().map(|name| &**name).filter(|name| mentions(&said, name)).collect();
                assert!(
                    subject.is_none_or(|subject| named.contains(&subject)),
                    "{name}, stop {number}: {subject:?}"
                );
                for node in named {
                    assert!(
                        words(&marks).any(|text| mentions(text, node)),
                        "{name}, stop {number} lacks {node}"
                    );
                }
            }
        }
    }
}

/// Whether a text names a node. An `A` before a noun at the beginning of a sentence is the article.
fn mentions(text: &str, node: &str) -> bool {
    let articles = ["A **", "A version", "A write", "A node", "A key", "A strict", "A put", "A client"];
    let text = articles.iter().fold(text.to_owned(), |text, article| text.replace(article, ""));
    text.split(|letter: char| !letter.is_alphanumeric()).any(|word| word == node)
}

#[test]
fn the_way_to_each_stop_takes_less_than_eight_seconds() {
    for (name, mut session) in course() {
        for number in 0..session.lesson().unwrap().stops.len() {
            session.send(Seek::NextStop);
            let ms = total(&watch(&mut session));
            assert!(ms < 8_000, "{name}, stop {number}: {ms} ms");
        }
    }
}

#[test]
fn labels_of_keys_keep_away_from_the_edge_of_a_phone() {
    let mut session = open("hash-ring");
    for number in 0..session.lesson().unwrap().stops.len() {
        session.send(Seek::Stop(number));
        let width = look(&session, |scene| scene.best_view().fit(PHONE).0.width);
        for mark in on_a_phone(&session) {
            let Drawn::Text { at, text, lettering } = mark.shape else { continue };
            let (middle, half) = (lettering.middle(at, &text).x, lettering.width(&text) / 2.0);
            assert!(
                !text.contains(" at ") || middle.min(width - middle) - half > 7.9,
                "stop {number}: {text}"
            );
        }
    }
}

#[test]
fn a_node_that_has_left_is_drawn_as_no_member() {
    let mut session = open("load-balance");
    resume_lesson(&mut session, 2);
    let is_filled =
        |mark: &Mark| mark.fill == Some(Ink::Node(NodeId(4))) && matches!(mark.shape, Drawn::Circle { .. });
    assert!(!on_a_phone(&session).iter().any(is_filled));
}

#[test]
fn a_lesson_shows_that_the_resumed_node_is_up_again() {
    let file = "ringside = 2\ndata.k = 'v'\nstep = [{ pause = 'E' }, { at = '50s', note = true }]
        lesson.stop = [{ at = '40s', name = 'Paused', say = 'E is suspected.', act = 'Resume it.', do = [{ resume = 'E' }] }]";
    let mut session = Session::open(ScenarioFile::parse(file).unwrap(), Vec::new());
    session.send_still(Action::SolveTask(0));
    let (view, shown) = picture(&session);
    assert!(view == StageView::GOSSIP && shown.starts_with("0 of 4 suspect E"), "{shown}");
}

#[test]
fn the_lesson_on_hashing_speaks_of_no_quorum() {
    let mut session = open("hash-ring");
    for _ in 0..session.lesson().unwrap().stops.len() {
        session.send(Seek::NextStop);
        let captions: Vec<String> = watch(&mut session).into_iter().map(|seen| seen.caption).collect();
        let all = captions.join(" ") + &words(&on_a_phone(&session)).collect::<Vec<_>>().join(" ");
        assert!(!mentions(&all, "R") && !mentions(&all, "W") && !all.contains(" ack"), "{all}");
    }
}

#[test]
fn a_stop_can_ask_for_every_view() {
    let key = format::stop().into_iter().find(|key| key.name == "view").unwrap();
    let Shape::Words(names) = key.shape else { panic!("a view is one of some words") };
    assert_eq!(names(), StageView::ALL.iter().map(|view| view.name()).collect::<Vec<_>>());
}

#[test]
fn a_stop_with_nothing_to_compare_says_so() {
    let file = ScenarioFile::parse("ringside = 1\nlesson.stop = [{ at = '0ms', versus = 'r=1' }]").unwrap();
    let mut session = Session::open(file, Vec::new());
    session.send(Seek::Stop(0));
    assert!(
        session.warns() && session.status().starts_with("This step has no comparison: nothing has happened")
    );
    assert!(session.pair(|_| ()).is_none());
}

#[test]
fn a_wrong_selection_gets_a_note_and_the_right_one_completes_the_task() {
    let (mut session, mut answers) = (open("hash-ring"), Answers::default());
    session.send(Seek::Stop(1));
    let mut pick = |node| {
        answers.take(Answer::Pick(1, NodeId(node), 1));
        let task = session.current_step(&answers).unwrap().task.unwrap();
        (task.is_done, task.note)
    };
    assert_eq!(pick(4), (false, Some("Selected: E. Not quite: select again.".to_owned())));
    assert_eq!(pick(0), (true, None));
    session.send(Seek::Stop(2));
    assert_eq!(session.current_step(&answers).unwrap().previous_result, None, "the reader has seen it");
}

#[test]
fn a_choice_removes_the_heading_with_its_text() {
    let mut session = open("write-path");
    session.send(Seek::Stop(5));
    let told = |session: &Session| {
        let step = session.current_step(session.answers()).unwrap();
        [step.heading.is_some(), step.say.is_some()]
    };
    assert_eq!(told(&session), [true; 2]);
    session.send(Intent::Touch(Some(NodeId(1))));
    assert_eq!(told(&session), [false; 2]);
    session.send(Intent::ResetChoices);
    assert_eq!(told(&session), [true; 2]);
}

#[test]
fn after_going_back_a_task_shows_the_setting_with_which_the_lesson_goes_on() {
    let mut session = open("deleted-data-comes-back");
    session.send(Seek::Stop(2));
    let original = session.tuned_config();
    session.send_still(Action::SolveTask(2));
    let solved = session.tuned_config();
    assert_ne!(solved, original);
    session.send_still(Seek::NextStop);
    assert!(session.current_step(session.answers()).is_some_and(|step| step.number == 3));
    session.send(Seek::Stop(2));
    assert_eq!(session.tuned_config(), solved);

    let change = ConfigChange::between(&solved, &original);
    session.send_still(Action::Set(Setting::Named("Tombstones".into(), "for 2 s".into(), change)));
    session.send_still(Seek::NextStop);
    assert_eq!(session.snapshot().config, original);
}
