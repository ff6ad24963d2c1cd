//! The point on which each experiment ends, and the key moments on the way.

use crate::common::{
    Visit, begin, caption, cart, cluster, jump, look, open, playground, put, set_quorum, tuned, watch,
    workbench,
};
use ringside_core::Value;
use ringside_player::{Action, Intent, Quorum, Seek, Session};
use ringside_scene::Experiment::{AddNode, Crash, Fallback, Heal, Race, Repair, Restart, Split};
use ringside_scene::StageView;
use ringside_sim::{Act, ScenarioFile};

fn holders(session: &Session, value: &str) -> usize {
    let holds = |node: &&ringside_sim::NodeSnapshot| {
        node.store.get(&cart()).is_some_and(|held| held.values().map(Value::as_str).eq([value]))
    };
    session.snapshot().nodes.iter().filter(holds).count()
}

#[test]
fn the_race_is_stale_exactly_if_the_quorums_need_not_overlap() {
    for (n, r, w) in (1..=5).flat_map(|n| (1..=n).flat_map(move |r| (1..=n).map(move |w| (n, r, w)))) {
        let mut session = cluster(&format!("n = {n}\nr = {r}\nw = {w}"));
        jump(&mut session, Race);
        let point =
            if r + w <= n { "Eventual consistency: Bob read nothing" } else { "Quorum overlap: Bob read" };
        assert!(caption(&session).starts_with(point), "{n} {r} {w}: {}", caption(&session));
    }
}

#[test]
fn the_race_pauses_while_the_cause_is_visible_and_then_repairs() {
    let mut session = tuned([3, 1, 1]);
    begin(&mut session, Race);
    let seen = watch(&mut session);
    assert!(seen.iter().all(|seen| !seen.caption.contains("link")), "{seen:#?}");
    assert_eq!((holders(&session, "tea"), holders(&session, "eggs")), (1, 2));
    assert_eq!(session.experiments()[1], Split, "its slow links are no fault to heal");
    let answers = look(&session, |scene| scene.answers(3));
    let told: Vec<_> = answers
        .iter()
        .map(|answer| (&*answer.client, &*answer.request, &*answer.result, answer.alarm))
        .collect();
    assert_eq!(
        told,
        [
            ("Client", "put eggs", "ok", false),
            ("Alice", "put tea", "ok", false),
            ("Bob", "get", "eggs ✕ stale", true)
        ]
    );
    session.send(Seek::Play);
    watch(&mut session);
    assert!(caption(&session).starts_with("Read repair updated"), "{}", caption(&session));
    assert_eq!((holders(&session, "tea"), session.snapshot().needs_healing()), (3, false));
}

#[test]
fn an_action_at_the_stale_answer_finds_the_links_restored_and_makes_no_siblings() {
    let mut session = tuned([3, 1, 1]);
    jump(&mut session, Race);
    jump(&mut session, Race);
    session.send_still(put("cart", "mine"));
    assert_eq!((holders(&session, "mine"), session.snapshot().needs_healing()), (3, false));
}

#[test]
fn each_point_is_true_of_its_settings() {
    for (settings, experiments, point) in [
        ("", &[Crash][..], "Fault tolerance"),
        ("w = 3", &[Crash], "Sloppy quorum: the put met W only with the fallback"),
        ("w = 3\nquorum = 'strict'", &[Crash], "Strict quorum"),
        ("", &[Crash, Restart], "Hinted handoff delivered"),
        ("quorum = 'strict'\nhinted_handoff = false", &[Crash, Restart], "restarts"),
        ("", &[Split], "with an old value. It misses jam. With a sloppy quorum, it stays available"),
        (
            "quorum = 'strict'",
            &[Split],
            "refuses the get, rather than answer with an old value. It gives up availability. Its put timed out",
        ),
        ("quorum = 'strict'", &[Split, Heal], "A put that timed out took effect"),
        ("quorum = 'strict'\nr = 1", &[Split], "It misses jam. With this R"),
        (
            "quorum = 'strict'\nr = 3\nw = 1",
            &[Split],
            "refuses the get, rather than answer with an old value. It gives up",
        ),
        ("quorum = 'strict'\nw = 3", &[Split], "Neither side"),
        ("", &[Split, Heal], "Vector clocks detect the conflict"),
        ("versions = 'last-write-wins'", &[Split, Heal], "Last write wins"),
        ("", &[Repair], "B sent C the 2 keys that differed."),
        ("", &[AddNode], "Consistent hashing"),
        ("", &[Race, Fallback], "Sloppy quorum: Bob read an old value, although R + W > N."),
    ] {
        let mut session = cluster(settings);
        experiments.iter().for_each(|experiment| jump(&mut session, *experiment));
        println!("{}", caption(&session));
        assert!(caption(&session).contains(point), "{settings}, {experiments:?}: {}", caption(&session));
    }
}

#[test]
fn a_fallback_is_offered_only_where_it_makes_a_read_stale() {
    let mut offers = 0;
    for (n, r, w) in (1..=5).flat_map(|n| (1..=n).flat_map(move |r| (1..=n).map(move |w| (n, r, w)))) {
        let mut session = cluster(&format!("n = {n}\nr = {r}\nw = {w}"));
        if look(&session, |scene| StageView::QUORUM.offer(scene)) == Some(Fallback) {
            jump(&mut session, Fallback);
            assert!(caption(&session).starts_with("Sloppy quorum"), "{n} {r} {w}: {}", caption(&session));
            offers += 1;
        }
    }
    assert_eq!(offers, 12);
}

#[test]
fn an_experiment_that_was_cut_short_does_not_confuse_the_next() {
    let mut session = workbench(playground());
    let begun = session.position();
    jump(&mut session, Crash);
    session.send(Seek::Position(begun + 10));
    session.send(Action::Act(Act::Heal));
    jump(&mut session, Restart);
    jump(&mut session, Split);
    assert!(caption(&session).starts_with("CAP"), "{}", caption(&session));
}

#[test]
fn playback_of_a_scenario_rests_at_its_stale_answer_and_ends_on_its_violation() {
    let file = "ringside = 1\ncluster = { r = 1, w = 1 }\nexpect = [{ claim = 'fresh-reads', verdict = 'broken' }]\nstep = [\
                { at = '1ms', put = { key = 'cart', value = 'tea', via = 'cart#1' } },\
                { at = '1ms', get = { key = 'cart', via = 'cart#3' } }]";
    let mut session = Session::open(ScenarioFile::parse(file).unwrap(), Vec::new());
    session.send_still(Seek::AllSteps);
    assert!(caption(&session).starts_with("✕ Violated: fresh reads. Stale read"), "{}", caption(&session));
    let stale = session.position();
    session.send(Seek::Position(0));
    session.send(Seek::Play);
    let rested =
        (0..200).filter(|_| session.frame(100.0) && session.position() == stale && session.now() == 1_000.0);
    assert!(rested.count() >= 29);
}

#[test]
fn a_violation_that_no_read_shows_is_marked_too() {
    let file = "ringside = 1\ncluster = { n = 1, r = 1, w = 1 }\nexpect = [{ claim = 'no-lost-writes', verdict = 'broken' }]\n\
                step = [{ at = '1ms', put = { key = 'cart', value = 'tea' } }, { at = '9ms', wipe = 'cart#1' }]";
    let mut session = Session::open(ScenarioFile::parse(file).unwrap(), Vec::new());
    session.send_still(Seek::AllSteps);
    assert!(caption(&session).starts_with("✕ Violated: no lost writes."), "{}", caption(&session));
    assert!(crate::common::texts(&session, StageView::RING).contains(&"✕ Violated".to_owned()));
}

#[test]
fn an_n_that_cannot_rise_says_what_it_waits_for() {
    let mut session = playground();
    [AddNode, Split, Repair, Crash].into_iter().for_each(|experiment| jump(&mut session, experiment));
    set_quorum(&mut session, Quorum::N, 5);
    let why = session.awaited_replicas().unwrap();
    assert!(why.starts_with("Requests use 3: the new replicas count once the network heals and"), "{why}");
    assert!(why.ends_with(" is back.") && session.warns() && session.status().ends_with(&why));
}

#[test]
fn a_race_waits_for_a_put_in_flight_and_names_the_coordinators_own_repair() {
    // In the playground, the slider would already wait for the put.
    let mut session = workbench(open(ringside_sim::scenario::PLAYGROUND));
    session.send(Seek::LastStep);
    set_quorum(&mut session, Quorum::R, 1);
    jump(&mut session, Race);
    session.send(Seek::Play);
    watch(&mut session);
    assert!(caption(&session).starts_with("Read repair updated C after"), "{}", caption(&session));
    assert_eq!(holders(&session, "tea"), 3);
}

#[test]
fn one_undo_takes_back_an_experiment_that_came_by_a_link() {
    let mut session = playground();
    [Race, Split].into_iter().for_each(|experiment| jump(&mut session, experiment));
    let mut opened = Session::open(session.recording().file().clone(), session.recording().acts().to_vec());
    opened.simulate_all();
    opened.send(Intent::Undo);
    session.send(Intent::Undo);
    assert_eq!(
        (opened.status(), opened.recording().acts()),
        ("Undone: Split the network.", session.recording().acts())
    );
}
