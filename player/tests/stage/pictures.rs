//! The views show the nodes' own numbers, and can be drawn at any moment and size.

use crate::common::{
    DESKTOP, Visit, begin, described, jump, look, open, play_last_step, playground, texts, tuned, workbench,
};
use ringside_core::{Message, Note, node::anti_entropy::Comparison};
use ringside_player::{Action, Seek, Session};
use ringside_scene::Experiment::{AddNode, Crash, Heal, Put, Repair, Restart, Split};
use ringside_scene::{Mark, Point, Scene, Shape, Size, StageView, Story};
use ringside_sim::scenario::builtins;
use ringside_sim::{Recording, ScenarioFile, What, explore};
use std::collections::BTreeSet;

const PHONE: Size = Size { width: 390.0, height: 340.0 };

fn scenarios() -> impl Iterator<Item = (String, ScenarioFile)> {
    let built =
        builtins().map(|(name, text)| (name.to_owned(), ScenarioFile::parse(text).expect("it is valid")));
    built.chain((0..24).map(|seed| (format!("seed {seed}"), explore::draw::file(seed))))
}

#[test]
fn a_story_read_in_small_steps_equals_one_read_at_once() {
    for (name, scenario) in scenarios() {
        let mut recording = Recording::open(scenario, Vec::new());
        let mut story = Story::of(&recording);
        while !recording.finished() && recording.len() < 3_000 {
            recording.run(1 + recording.len() / 200);
            story.extend(&recording);
        }
        assert_eq!(story.around(0), Story::of(&recording).around(0), "{name}");
    }
}

#[test]
fn root_hashes_are_those_that_the_nodes_send() {
    for mut session in [playground(), open("sandbox")].map(workbench) {
        jump(&mut session, Repair);
        let (drawn, described) = (texts(&session, StageView::MERKLE), described(&session, StageView::MERKLE));
        let trace = session.recording().trace();
        let repairs = |note: &Note| matches!(note, Note::Synchronised { changed: true, .. });
        let event = trace.events().iter().find(|event| event.notes.iter().any(repairs)).unwrap();
        let What::Delivered(id) = event.what else { panic!("keys arrive in a message") };
        let (fresh, stale) = (trace.message(id).envelope.from, trace.message(id).envelope.to);
        let before =
            session.recording().acts().iter().rfind(|placed| placed.act.name() == "repair").unwrap().after;
        for (from, to) in [(fresh, stale), (stale, fresh)] {
            session.send(Seek::Position(before));
            session.send(Action::Act(ringside_sim::Act::Repair(from)));
            let mut messages = session.recording().trace().messages().iter();
            let sent =
                messages.find(|message| message.sent_at == before + 1 && message.envelope.to == to).unwrap();
            let Message::Merkle { comparison: Comparison::Root(root), .. } = sent.envelope.message else {
                panic!("a repair begins with the root")
            };
            let (hash, name) = (&format!("{root:032x}")[..4], session.recording().setup().name(from));
            let line = described.split(". ").find(|line| line.starts_with(&format!("The tree of {name}")));
            assert!(line.is_some_and(|line| line.ends_with(hash)), "{name}, {hash}: {described}");
            assert!(drawn.iter().any(|text| text.trim_start_matches("was ") == hash), "{hash}: {drawn:?}");
        }
    }
}

#[test]
fn phi_is_that_of_each_failure_detector() {
    let mut session = playground();
    jump(&mut session, Crash);
    let crashed =
        session.recording().acts().iter().find(|placed| placed.act.name() == "crash").unwrap().after + 1;
    let mut values = BTreeSet::new();
    for position in (crashed..session.position()).step_by(25) {
        session.send(Seek::Position(position));
        let (now, drawn, described) =
            (session.snapshot(), texts(&session, StageView::GOSSIP), described(&session, StageView::GOSSIP));
        let down = now.nodes.iter().find(|node| !node.runs()).unwrap();
        for node in now.nodes.iter().filter(|node| node.runs()) {
            let detector = &node.mind.as_ref().unwrap().detector;
            let phi =
                format!("{:.1}", (detector.phi_thousandths(now.at, down.id).unwrap() / 100) as f64 / 10.0);
            let belief = if detector.believes_up(now.at, down.id) { "up" } else { "down" };
            assert!(
                described.contains(&format!("{} considers {} {belief}, phi {phi},", node.name, down.name)),
                "{described}"
            );
            let card = if belief == "up" { format!("phi {phi}") } else { format!("suspects {}", down.name) };
            assert!(drawn.contains(&card), "{card}: {drawn:?}");
            values.insert(phi);
        }
    }
    assert!(values.len() > 10, "suspicion rises: {values:?}");
}

#[test]
fn rebalancing_counts_the_keys_in_the_stores() {
    // With `hash mod nodes`, a copy stays only if its node is among the N of 6 that hold the key afterwards.
    for (n, modulo) in [(1, 79..=87), (3, 46..=54)] {
        let mut session = tuned([n, 1, 1]);
        let keys = |session: &Session| {
            session.snapshot().nodes.iter().map(|node| node.store.len()).collect::<Vec<_>>()
        };
        let before = keys(&session);
        jump(&mut session, AddNode);
        let (after, drawn, described) = (
            keys(&session),
            texts(&session, StageView::REBALANCING),
            described(&session, StageView::REBALANCING),
        );
        for ((name, before), after) in ('A'..).zip(before.into_iter().chain([0])).zip(&after) {
            assert!(described.contains(&format!("{name} holds {after} keys")), "{described}");
            assert!(before == *after || drawn.contains(&format!("{before} → {after}")), "{drawn:?}");
        }
        let share = (100.0 * after[5] as f64 / after.iter().sum::<usize>() as f64).round();
        assert!(
            described.contains(&format!(" {} {} moved", after[5], if n == 1 { "keys" } else { "copies" }))
                && described.contains(&format!("moves {share} %")),
            "{described}"
        );
        let shares: Vec<u32> =
            drawn.iter().filter_map(|text| text.split_once(" % ")?.0.parse().ok()).collect();
        assert!(shares[0] == share as u32 && modulo.contains(&shares[1]), "{shares:?}");
    }
}

#[test]
fn a_counter_that_includes_other_keys_is_explained() {
    let mut session = open("playground");
    play_last_step(&mut session);
    jump(&mut session, Put);
    let (dot, _) = session.recording().trace().ops().last().unwrap().dot.unwrap();
    let (node, counter) = (session.recording().setup().name(dot.actor.node), dot.counter);
    let note = format!("{node}:{counter} is {node}’s write no. {counter}, counting all keys.");
    assert!(texts(&session, StageView::VERSIONS).contains(&note), "{note}");
    assert!(described(&session, StageView::VERSIONS).contains(&note));
    let mut session = open("siblings");
    session.send(Seek::TowardsEnd);
    assert!(!described(&session, StageView::VERSIONS).contains("all keys"), "one key needs no note");
}

/// Whether a canvas accepts it: it refuses a negative radius.
fn is_drawable(mark: &Mark) -> bool {
    let sum = |points: &[Point]| points.iter().map(|at| at.x + at.y).sum::<f64>();
    let (all, length) = match &mark.shape {
        Shape::Arc { centre, inner, outer, start, sweep } => {
            (sum(&[*centre]) + inner + outer + start + sweep, inner.min(*outer))
        }
        Shape::Circle { centre, radius } => (sum(&[*centre]), *radius),
        Shape::Path { points, .. } => (sum(points), 0.0),
        Shape::Curve { from, control, to } => (sum(&[*from, *control, *to]), 0.0),
        Shape::Text { at, lettering, .. } => (sum(&[*at]), lettering.size),
    };
    (all + length + mark.opacity).is_finite() && length >= 0.0
}

#[test]
#[ignore = "slow: cargo xtask test --only native"]
fn every_view_draws_at_any_moment_and_size() {
    let rooms = [DESKTOP, PHONE, Size { width: 0.0, height: 0.0 }, Size { width: 100.0, height: 100.0 }];
    let mut faults = std::collections::BTreeMap::new();
    for (number, (name, scenario)) in scenarios().enumerate() {
        let mut session = Session::open(scenario, Vec::new());
        session.run_on(4_000);
        for sample in 0..8 {
            let (position, turn) = (session.recording().len() * sample / 7, number + sample as usize);
            if turn % 8 < 4 {
                session.send(Seek::Position(position));
            } else {
                session.send(Seek::Event(position));
            }
            look(&session, |scene| {
                for view in StageView::ALL {
                    let room = rooms[turn % 4];
                    let mut marks = view.marks(scene, view.fit(room).0);
                    marks.extend(view.draw(scene, room).into_iter().flat_map(|(marks, _)| marks));
                    if let Some(mark) = marks.iter().find(|mark| !is_drawable(mark)) {
                        faults.insert(
                            (view.name(), room.width as u32),
                            format!("{name} at {position}: {mark:?}"),
                        );
                    }
                    let words = view.alternative(scene);
                    assert!(!words.is_empty() && !words.contains("NaN"), "{name} at {position}: {words}");
                }
            });
        }
    }
    assert!(faults.is_empty(), "{faults:#?}");
}

/// The texts that overlap or leave the drawing. Messages in flight pass over other things, and are left out.
pub(crate) fn collisions(scene: &Scene<'_>, view: StageView, room: Size) -> Vec<String> {
    let size = view.fit(room).0;
    let marks = if view == StageView::GOSSIP {
        view.marks(scene, size)
    } else {
        [view.base(scene, size), view.still(scene, size).marks].concat()
    };
    let (mut boxes, mut found) = (Vec::<(&str, Point, f64, f64)>::new(), Vec::new());
    for mark in &marks {
        let Shape::Text { at, text, lettering } = &mark.shape else { continue };
        // The estimated width errs on the wide side, and letters are lower than their font size.
        let (at, half, tall) = (
            at.towards(lettering.middle(*at, text), 0.9),
            lettering.width(text) * 0.45,
            lettering.size * 0.4,
        );
        if at.x < half || at.x + half > size.width || at.y < tall || at.y + tall > size.height {
            found.push(format!("“{text}” leaves the drawing"));
        }
        let covered = boxes.iter().filter(|(_, other, wide, high)| {
            half * wide > 0.0 && (at.x - other.x).abs() < half + wide && (at.y - other.y).abs() < tall + high
        });
        found.extend(covered.map(|(other, ..)| format!("“{text}” covers “{other}”")));
        boxes.push((text, at, half, tall));
    }
    found
}

#[test]
fn no_texts_collide_in_the_playground() {
    let (mut session, mut found) = (playground(), BTreeSet::new());
    for experiment in [Put, Crash, Restart, Split, Heal, Repair, AddNode, Crash] {
        begin(&mut session, experiment);
        let mut beat = 0;
        while session.frame(100.0) {
            if std::mem::replace(&mut beat, session.beat()) == beat && session.playing() {
                continue;
            }
            for view in [
                StageView::RING,
                StageView::MERKLE,
                StageView::GOSSIP,
                StageView::REBALANCING,
                StageView::VERSIONS,
                StageView::SEQUENCE,
            ] {
                for room in [DESKTOP, PHONE] {
                    let here = look(&session, |scene| collisions(scene, view, room));
                    found
                        .extend(here.iter().map(|what| {
                            format!("{} at {}, {experiment:?}: {what}", view.name(), room.width)
                        }));
                }
            }
        }
    }
    assert!(found.is_empty(), "{found:#?}");
}

#[test]
fn a_callout_keeps_its_place_during_a_workload() {
    let text = "ringside = 1\n[[step]]\nworkload = { clients = 5, rate = 200, keys = 50, for = '5s' }\n\
                [[callout]]\nnode = 'B'\ntext = 'Note'\n";
    let mut session = Session::open(ScenarioFile::parse(text).expect("it is valid"), Vec::new());
    session.simulate_all();
    let place = |mark: &Mark| {
        let Shape::Text { at, text, .. } = &mark.shape else { return None };
        (text == "Note").then_some(*at)
    };
    let places: Vec<Point> = (1..=100)
        .map(|frame| {
            session.send(Seek::Position(frame * 30));
            look(&session, |scene| StageView::RING.marks(scene, DESKTOP).iter().find_map(place))
                .expect("it is drawn")
        })
        .collect();
    assert!(places.iter().all(|place| *place == places[0]), "{places:?}");
}
