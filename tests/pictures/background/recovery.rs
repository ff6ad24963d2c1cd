//! After a restart or a heal, the ring's arrows and labels agree with the trace and the nodes' detectors.

use std::collections::{BTreeMap, BTreeSet};

use ringside_core::{NodeId, Note};
use ringside_player::{Seek, Session};
use ringside_scene::{Ink, Mark, Point, Scene, Selection, Shape, StageView, Story, View};
use ringside_sim::scenario::builtin;
use ringside_sim::{Act, Recording, ScenarioFile, Snapshot, What};

use super::playground::{act, look, playground, put, rest_after, said};
use super::{nodes_beside, seeds};
use crate::pictures::dice::Dice;
use crate::pictures::drawn::{ROOM, texts};
use crate::pictures::kinds::assert_has;

/// The senders and receivers of the arrows whose lines have one of these widths.
fn arrows(view: StageView, scene: &Scene<'_>, widths: &[f64]) -> BTreeSet<[NodeId; 2]> {
    let discs = view.discs(scene, ROOM);
    let nearest = |at: &Point| {
        discs.iter().min_by_key(|(_, centre, _)| centre.distance(*at) as u64).expect("it has nodes").0
    };
    let is_arrow =
        |mark: &&Mark| mark.opacity == 1.0 && mark.stroke.is_some_and(|it| widths.contains(&it.width));
    let marks = view.marks(scene, ROOM);
    let ends = marks.iter().filter(is_arrow).filter_map(|mark| match &mark.shape {
        Shape::Curve { from, to, .. } => Some([from, to].map(nearest)),
        _ => None,
    });
    // A word on a line parts it, and leaves a stub at one node.
    ends.filter(|[from, to]| from != to).collect()
}

/// The senders and receivers of the messages whose delivery after position `since` has a note of this kind.
fn deliveries(view: &View<'_>, since: u64, is_wanted: impl Fn(&Note) -> bool) -> Vec<[NodeId; 2]> {
    let events = view.trace().events().range(since as usize..view.position as usize).iter();
    let ends =
        events.filter(|event| event.notes.iter().any(&is_wanted)).filter_map(|event| match event.what {
            What::Delivered(id) => Some(&view.trace().message(id).envelope),
            _ => None,
        });
    ends.map(|envelope| [envelope.from, envelope.to]).collect()
}

/// The label that each node must have, if any.
fn distrust(now: &Snapshot) -> BTreeMap<NodeId, String> {
    let label = |node: &ringside_sim::NodeSnapshot| {
        let detector = &node.mind.as_ref()?.detector;
        let clause = |verb: &str, applies: &dyn Fn(NodeId) -> bool| {
            let peers = now
                .nodes
                .iter()
                .filter(|it| it.id != node.id && now.reachable(node.id, it.id) && applies(it.id));
            match peers.map(|it| it.name.to_string()).collect::<Vec<_>>() {
                none if none.is_empty() => None,
                many if many.len() > 3 => Some(format!("{verb} {} nodes", many.len())),
                few => Some(format!("{verb} {}", ringside_scene::text::list(few))),
            }
        };
        let clauses =
            [clause("suspects", &|it| !detector.up(it)), clause("avoids", &|it| detector.avoids(it))];
        Some((node.id, clauses.into_iter().flatten().reduce(|one, other| format!("{one}, {other}"))?))
    };
    now.nodes.iter().filter_map(label).collect()
}

fn check_labels(scene: &Scene<'_>) {
    let marks = StageView::RING.marks(scene, ROOM);
    let notes: Vec<Mark> = marks.into_iter().filter(|mark| mark.fill == Some(Ink::Muted)).collect();
    let discs = StageView::RING.discs(scene, ROOM);
    let labels =
        texts(&notes).filter(|(text, _)| text.starts_with("suspects ") || text.starts_with("avoids "));
    let mut drawn: Vec<_> =
        labels.map(|(text, at)| (nodes_beside(at, &notes, &discs)[0], text.to_owned())).collect();
    drawn.sort();
    assert_eq!(drawn, Vec::from_iter(distrust(scene.view().snapshot)));
}

/// Ends a fault that the nodes have noticed by their heartbeats, by a put, or by both. Returns the position of that end.
fn recover(session: &mut Session, dice: &mut Dice) -> u64 {
    let node = NodeId(dice.below(4) as u32);
    let (fault, end) = match dice.below(4) {
        0 => (Act::Crash(node), Act::Restart(node)),
        1 => (Act::Pause(node), Act::Resume(node)),
        2 => (Act::Partition(vec![vec![node]]), Act::Heal),
        _ => (Act::Partition(vec![vec![node, NodeId(4)]]), Act::Heal),
    };
    rest_after(session, put("jam"));
    rest_after(session, act(fault));
    for value in ["tea", "rice"] {
        rest_after(session, if dice.below(2) == 0 { put(value) } else { Seek::Play.into() });
    }
    assert!(rest_after(session, act(end)));
    *session.recording().trace().act_positions().last().expect("the end is an action")
}

#[test]
#[ignore = "slow: cargo xtask test --only native"]
fn a_recovery_plays_to_its_end_and_shows_who_told_whom() {
    let mut told = 0;
    let mut handoffs_on_hearsay = 0;
    for seed in seeds().step_by(4) {
        println!("seed {seed}");
        let mut session = playground();
        let begun = recover(&mut session, &mut Dice::new(seed));
        let end = session.position();
        assert_eq!(distrust(&session.snapshot()), BTreeMap::new());
        assert!(session.snapshot().nodes.iter().all(|node| node.hints.is_empty()));
        for position in begun..=end {
            session.handle(Seek::Position(position)).unwrap();
            look(&session, |scene| {
                let view = scene.view();
                let trusts = deliveries(view, begun, |note| matches!(note, Note::Trusts { .. }));
                let drawn = arrows(StageView::RING, scene, &[1.4]);
                assert!(drawn.iter().all(|arrow| trusts.contains(arrow)), "{drawn:?} at {position}");
                // A write that has waited at a paused node keeps its request in the picture.
                let has_request =
                    StageView::RING.describe(scene).iter().any(|line| line.starts_with("Tally"));
                if scene.beat().is_recovery() || scene.beat().position() == begun && !has_request {
                    assert_eq!(drawn, trusts.iter().copied().collect(), "at {position}");
                    check_labels(scene);
                }
                if scene.beat().is_recovery() && scene.beat().position() == position {
                    let [from, to] = trusts.last().unwrap().map(|node| view.name(node));
                    let is_over = distrust(view.snapshot).values().all(|label| !label.contains("suspects"));
                    let caption = scene.caption();
                    assert!(
                        caption.lead.starts_with(&format!("Gossip from {from} brought {to} ")),
                        "{caption:?}"
                    );
                    assert_eq!(caption.rest.starts_with("Now no node suspects"), is_over, "{caption:?}");
                    told += 1;
                }
                let rest = scene.caption().rest;
                if rest.contains(" has heard of ") && scene.beat().position() == position {
                    let [from, to] = trusts.last().unwrap().map(|node| view.name(node));
                    assert!(rest.starts_with(to) && rest.contains(&format!(" from {from}.")), "{rest}");
                    handoffs_on_hearsay += 1;
                }
            });
        }
    }
    assert!(told > 40 && handoffs_on_hearsay > 0, "{told}, {handoffs_on_hearsay}");
}

#[test]
fn a_put_after_a_restart_does_not_skip_the_node() {
    let c = NodeId(2);
    let mut session = playground();
    for intent in [act(Act::Crash(c)), Seek::Play.into(), act(Act::Restart(c))] {
        rest_after(&mut session, intent);
    }
    assert_has(&said(&session), &["Now no node suspects C.", "|gossip|", "|heard from C|", "!stands still"]);
    rest_after(&mut session, put("tea"));
    assert_has(&said(&session), &["!suspect", "!for C"]);
}

#[test]
fn at_the_lessons_second_stop_each_node_has_the_arrow_of_its_heartbeat() {
    let mut run = Recording::open(ScenarioFile::parse(builtin("gossip").unwrap()).unwrap(), Vec::new());
    run.run_to_end();
    let spot = run.scenario().lesson.as_ref().unwrap().spots(&run)[1].unwrap();
    let snapshot = &run.snapshot(spot.position);
    let view = View {
        recording: &run,
        snapshot,
        position: spot.position,
        now: spot.at,
        selection: &Selection::default(),
    };
    let rises = deliveries(
        &view,
        0,
        |note| matches!(note, Note::Learned { advanced, .. } if advanced.contains(&NodeId(2))),
    );
    let last_rises: BTreeMap<NodeId, [NodeId; 2]> = rises.into_iter().map(|ends| (ends[1], ends)).collect();
    assert_eq!(last_rises.len(), 4);
    Story::unscripted(&run).show(&view, false, |scene| {
        assert_eq!(arrows(StageView::GOSSIP, scene, &[1.5, 2.0]), last_rises.into_values().collect());
        for room in super::ROOMS {
            let marks = StageView::GOSSIP.marks(scene, room);
            assert_eq!(texts(&marks).filter(|(text, _)| *text == "C’s heartbeat").count(), 4);
        }
    });
}

#[test]
fn a_node_that_avoids_a_crashed_peer_comes_to_suspect_it_too() {
    for node in (0..3).map(NodeId) {
        let mut session = playground();
        for intent in [act(Act::Crash(node)), put("tea"), Seek::Play.into()] {
            rest_after(&mut session, intent);
        }
        assert_has(&said(&session), &["4 of 4 suspect"]);
    }
}

#[test]
fn a_node_that_avoids_a_peer_says_why() {
    let mut session = playground();
    for intent in
        [act(Act::Partition(vec![vec![NodeId(2)]])), put("tea"), put("jam"), put("rice"), act(Act::Heal)]
    {
        rest_after(&mut session, intent);
    }
    let heal = *session.recording().trace().act_positions().last().unwrap();
    rest_after(&mut session, Seek::Position(heal).into());
    assert_has(&said(&session), &["|avoids C|after a timeout|"]);
}
