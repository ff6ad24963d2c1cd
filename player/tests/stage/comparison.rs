//! The latest story beside the same steps under other settings.

use crate::common::{FRAME, Visit, cluster, get, jump, open, playground, set_quorum, tuned};
use ringside_player::{Action, Intent, Quorum, Seek, Session, Setting};
use ringside_scene::Experiment::{AddNode, Crash, Fallback, Heal, Race, Repair, Restart, Split};
use ringside_scene::Size;
use ringside_sim::explore::find::Search;
use ringside_sim::{Claim, scenario};

fn said(session: &Session) -> String {
    session.pair(|pair| pair.caption(pair.best_view()).whole()).expect("it compares")
}

/// The change and the point of a comparison.
fn compare(session: &mut Session, versus: Option<&str>) -> (String, String) {
    session.send(Action::Compare(versus.map(str::to_owned)));
    let told = (session.comparison().expect("it compares").versus().to_string(), said(session));
    println!("{told:?}");
    told
}

#[test]
fn a_stale_read_gets_its_fresh_twin_and_the_sliders_act_on_that() {
    let mut session = tuned([3, 1, 1]);
    jump(&mut session, Race);
    let before = (session.position(), session.recording().acts().len());
    let (versus, point) = compare(&mut session, None);
    assert_eq!(versus, "r=2 w=2");
    assert_eq!(
        point,
        "This read is stale on the side without quorum overlap. With R = 1 and W = 1, the get returns eggs, which is stale; with R = 2 and \
         W = 2, it returns tea."
    );
    for (r, w) in (1..=3).flat_map(|r| (1..=3).map(move |w| (r, w))) {
        session.send(Action::Set(Setting::Quorum(Quorum::R, r)));
        session.send(Action::Set(Setting::Quorum(Quorum::W, w)));
        assert_eq!(said(&session).starts_with("No difference"), r + w <= 3, "{r} {w}: {}", said(&session));
    }
    session.send(Action::EndComparison);
    assert_eq!((session.snapshot().config.r, session.recording().acts().len()), (1, before.1));
    assert!(session.comparison().is_none() && session.position() >= before.0);
}

#[test]
fn it_opens_with_the_change_that_teaches_most() {
    for (settings, experiments, versus, point) in [
        ("", &[Race][..], "r=1 w=1", "This read is stale on the side without quorum overlap."),
        ("", &[Split], "quorum=strict", "CAP: the same partition, two choices."),
        ("", &[Race, Split, Heal], "quorum=strict", "CAP: the same partition, two choices."),
        ("quorum = 'strict'", &[Split], "quorum=sloppy", "CAP: the same partition, two choices."),
        ("", &[Fallback], "quorum=strict", "CAP: the same partition, two choices."),
        ("w = 3", &[Crash], "quorum=strict", "Too many replicas are down for a strict quorum."),
        ("", &[Crash, Restart], "w=3 quorum=strict", "This request succeeds on one side only."),
    ] {
        let mut session = cluster(settings);
        experiments.iter().for_each(|experiment| jump(&mut session, *experiment));
        let told = compare(&mut session, None);
        assert!(told.0 == versus && told.1.starts_with(point), "{settings} {experiments:?}: {told:?}");
    }
}

#[test]
fn settings_chosen_since_the_story_are_the_right_side() {
    let mut session = tuned([3, 1, 1]);
    jump(&mut session, Race);
    set_quorum(&mut session, Quorum::R, 3);
    let (versus, point) = compare(&mut session, None);
    assert!(
        versus == "r=3" && point.starts_with("This read is stale on the side without quorum overlap."),
        "{versus}: {point}"
    );
}

#[test]
fn under_the_same_settings_no_experiment_differs() {
    let mut session = playground();
    for experiment in [Race, Crash, Restart, Split, Heal, Repair, AddNode] {
        jump(&mut session, experiment);
        let (_, point) = compare(&mut session, Some(""));
        let same = if [Split, Heal].contains(&experiment) {
            "No difference for clients. On both sides, the get returns rice, which is stale."
        } else {
            "No difference for clients in these steps. Other timing or faults may still show one."
        };
        assert_eq!(point, same, "{experiment:?}");
    }
}

#[test]
fn other_replicas_and_other_version_rules_can_be_compared() {
    let mut session = playground();
    [Split, Heal].into_iter().for_each(|experiment| jump(&mut session, experiment));
    let (_, point) = compare(&mut session, Some("versions=last-write-wins"));
    assert!(
        point.contains("returns jam and tea; with versions = last-write-wins, it returns jam")
            || point.contains("returns tea and jam; with versions = last-write-wins, it returns jam"),
        "{point}"
    );
    session.send(Action::EndComparison);
    session.send_still(get("cart"));
    compare(&mut session, Some("n=5"));
    assert_eq!(
        session.pair(|pair| pair.scenes().map(|scene| scene.view().snapshot.replicas())),
        Some([3, 5])
    );
}

#[test]
fn playback_stops_both_sides_at_corresponding_outcomes() {
    let mut session = playground();
    [Split, Heal].into_iter().for_each(|experiment| jump(&mut session, experiment));
    let (_, point) = compare(&mut session, None);
    let labels = |session: &Session| -> Vec<String> {
        session.timeline(0).chapters.into_iter().map(|chapter| chapter.label).collect()
    };
    assert_eq!(labels(&session)[..5], ["split", "✕ timed out", "put jam", "get", "heal"]);
    session.send(Seek::Play);
    let (mut frames, mut captions) = (0, vec![said(&session)]);
    while session.frame(FRAME.into()) {
        frames += 1;
        captions.push(said(&session));
    }
    captions.dedup();
    assert!((40..250).contains(&frames) && captions.len() >= 4, "{frames} frames: {captions:#?}");
    assert_eq!(said(&session), point, "it pauses at the point");
    let ended = |scene: ringside_scene::Scene<'_>| {
        let view = scene.view();
        view.op().and_then(|op| Some((op.id.clone(), op.end.as_ref()?.position == view.position)))
    };
    for _ in 0..2 {
        let [left, right] = session.pair(|pair| pair.scenes().map(ended)).unwrap();
        assert!(left == right && left.is_some_and(|(_, is_now)| is_now));
        session.send(Seek::Forward(None));
    }
}

#[test]
fn the_remedy_of_a_counterexample_says_that_the_violation_is_gone() {
    let search = Search::of(&cluster("r = 1\nw = 1").recording().setup().clone().into()).unwrap();
    let found = search.find(Claim::FreshReads, &mut |_| ()).counterexample.unwrap();
    let remedy = search.remedy(&found).unwrap();
    let mut session = cluster("r = 1\nw = 1");
    session.send(Intent::Counterexample(found.scenario.into(), Some(remedy.setting)));
    session.send_still(Seek::AllSteps);
    let (_, point) = compare(&mut session, None);
    assert!(
        point.starts_with("Only one side has the violation. These steps violate “fresh reads” with"),
        "{point}"
    );
    assert!(compare(&mut session, Some("gossip_fanout=2")).1.starts_with("The violation remains."));
}

#[test]
fn every_built_in_scenario_is_compared_or_says_why_not() {
    let mut compared = 0;
    for (name, _) in scenario::builtins() {
        let mut session = open(name);
        print!("{name}: ");
        if let Err(refusal) = session.handle(Action::Compare(None)).and_then(|()| session.finish_comparison())
        {
            let why = refusal.reason();
            assert!(
                why.contains("nothing has happened yet") || why.contains("compare a shorter one"),
                "{name}: {why}"
            );
            continue;
        }
        println!("{}", said(&session));
        let room = Size { width: 1060.0, height: 530.0 };
        assert!(session.pair(|pair| pair.marks(pair.best_view(), room).len()) > Some(10), "{name}");
        compared += 1;
    }
    assert!(compared > 25, "{compared} were compared");
}

#[test]
fn a_setting_that_changed_during_the_story_is_named_and_constant_on_the_right() {
    let mut session = cluster("quorum = 'strict'\nw = 1");
    jump(&mut session, Split);
    set_quorum(&mut session, Quorum::W, 2);
    session.send_still(get("cart"));
    for versus in [None, Some("w=2")] {
        let (versus, point) = compare(&mut session, versus);
        assert_eq!(versus, "w=2");
        assert!(
            point.ends_with("With W = 2 (1 at first), the put succeeds; with W = 2, it times out."),
            "{point}"
        );
    }
}
