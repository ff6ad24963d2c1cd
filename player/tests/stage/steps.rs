//! Steps along the write path and the read path, and the timeline's chapters.

use crate::common::{Visit, caption, get, jump, look, open, playground, tuned};
use ringside_player::{Action, Seek, Session};
use ringside_scene::Experiment::{Crash, Race};
use ringside_sim::scenario;

/// As on the page, where the story begins at the scenario's last step.
fn preloaded(session: Session) -> Session {
    session.named(Some(scenario::PLAYGROUND.to_owned()))
}

/// The captions of all steps in one direction.
fn walk(session: &mut Session, forward: bool) -> Vec<String> {
    let mut captions = Vec::new();
    loop {
        let before = session.waypoint();
        session.send(if forward { Seek::Forward(None) } else { Seek::Back(None) });
        if session.waypoint() == before {
            return captions;
        }
        captions.push(caption(session));
        assert!(captions.len() < 2_000, "the steps do not end");
    }
}

#[test]
fn steps_follow_a_put_and_a_get_and_pass_over_gossip() {
    let mut session = preloaded(playground());
    session.send_still(get("cart"));
    walk(&mut session, false);
    // The first step shows the copies, before any request.
    assert_eq!(look(&session, |scene| scene.path()), None);
    session.send(Seek::Forward(None));
    let mut paths = Vec::new();
    for _ in 0..10 {
        let path = look(&session, |scene| scene.path()).unwrap();
        paths.push((path.title, path.lines[path.current].clone()));
        assert!(!caption(&session).contains("gossip"), "{}", caption(&session));
        session.send(Seek::Forward(None));
    }
    paths.dedup();
    let lines = |title| {
        paths.iter().filter(|(of, _)| *of == title).map(|(_, line)| line.as_str()).collect::<Vec<_>>()
    };
    assert_eq!(
        lines("Write path"),
        [
            "The client asks the coordinator, A: it is a replica",
            "Preference list: A, B and C",
            "Node A writes, and sends it to B and C",
            "Node A needs W = 2 acks",
            "The put succeeded"
        ]
    );
    assert_eq!(
        lines("Read path"),
        [
            "The client asks the coordinator, A: any node can coordinate a get",
            "Node A asks the replicas A, B and C",
            "Node A answers after R = 2 replies",
            "No read repair took place"
        ]
    );
}

#[test]
fn steps_back_retrace_the_steps_forward_and_reach_every_stop_of_a_lesson() {
    for (name, _) in scenario::builtins().filter(|(_, file)| !file.contains("workload")) {
        let mut session = open(name);
        let mut forward = walk(&mut session, true);
        let mut back = walk(&mut session, false);
        forward.pop();
        back.truncate(forward.len());
        back.reverse();
        assert_eq!(forward, back, "{name}");
    }
    let mut session = open("stale-read");
    let mut stops = std::collections::BTreeSet::new();
    for _ in 0..100 {
        stops.extend(session.stop_here().map(|stop| stop.name.clone()));
        session.send(Seek::Forward(None));
    }
    assert_eq!(stops.len(), session.lesson().unwrap().stops.len());
}

#[test]
fn the_timeline_has_a_chapter_for_each_request_fault_and_mechanism() {
    let mut session = preloaded(tuned([3, 1, 1]));
    let origin = session.origin();
    jump(&mut session, Race);
    let labels = |session: &Session| -> Vec<String> {
        session.timeline(origin).chapters.into_iter().map(|chapter| chapter.label).collect()
    };
    assert_eq!(labels(&session), ["put eggs", "settings", "put tea", "✕ stale get", "read repair"]);
    assert_eq!(session.timeline(origin).current(), 3);
    jump(&mut session, Crash);
    assert_eq!(labels(&session)[5..], ["crash C", "gossip", "put jam"]);
    for chapter in 0..8 {
        for part in [0.01, 0.5, 1.0] {
            session.send(Seek::Timeline(chapter as f64 + part));
            assert_eq!(session.timeline(origin).current(), chapter, "{part}");
        }
    }
    session.send(Seek::Timeline(2.5));
    assert_eq!(labels(&session)[3], "get", "a chapter gives its outcome away only once it is reached");
}

#[test]
fn a_fault_right_before_a_request_is_a_step() {
    let mut session = preloaded(playground());
    session.send_still(Action::Act(ringside_sim::Act::Crash(ringside_core::NodeId(1))));
    session.send_still(get("cart"));
    assert!(walk(&mut session, false).iter().any(|caption| caption.starts_with("B crashes.")));
}
