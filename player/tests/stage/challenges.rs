//! Working on a design challenge.

use crate::common::{caption, open, watch};
use ringside_core::NodeId;
use ringside_player::Session;
use ringside_scene::StageView;
use ringside_sim::challenge::Tunable;
use ringside_sim::{Act, Claim, ScenarioFile, Verdict};

fn verdict(session: &Session) -> (Option<String>, bool) {
    let state = session.challenge().expect("it is a challenge");
    (state.verdict.map(|[lead, _]| lead.to_owned()), state.is_done)
}

#[test]
fn watching_plays_from_the_missed_put_to_the_stale_get() {
    let mut session = open("design-account");
    session.tune(Tunable::Quorum, "strict").expect("it may be tuned");
    assert!(caption(&session).starts_with("Stale read"), "a change shows the failure at once");
    session.watch(2, false);
    let seen = watch(&mut session);
    assert!(seen.iter().any(|seen| seen.caption.contains("put")), "{seen:?}");
    assert!(caption(&session).starts_with("Stale read") && !session.playing());
}

#[test]
fn an_overwritten_item_is_shown_among_the_versions_and_its_loss_is_watched_without_the_gets_before_it() {
    let mut session = open("design-cart");
    session.tune_all("quorum=sloppy r=1 w=1").expect("they may be tuned");
    session.watch(1, false);
    assert_eq!(watch(&mut session).last().map(|seen| seen.view), Some(StageView::VERSIONS));
    session.tune_all("quorum=sloppy").expect("it may be tuned");
    session.watch(2, false);
    let get = session.recording().trace().op_named("bob-looks").expect("it is a step");
    assert!(session.playing() && get.end_by(session.position()).is_some());
}

#[test]
fn it_cannot_be_done_is_right_only_without_a_solution() {
    let mut session = open("design-catalogue");
    session.say_impossible().expect("it is a challenge");
    assert_eq!(verdict(&session), (Some("Not quite: it can be done.".to_owned()), false));
    session.tune(Tunable::R, "1").expect("it may be tuned");
    assert_eq!(verdict(&session), (None, false));
    session.show_solution().expect("it is a challenge");
    assert_eq!(verdict(&session), (Some("All requirements are met.".to_owned()), true));

    let mut session = open("design-partition");
    session.say_impossible().expect("it is a challenge");
    session.tune(Tunable::Quorum, "sloppy").expect("it may be tuned");
    assert_eq!(verdict(&session), (Some("Right: it cannot be done.".to_owned()), true));
}

#[test]
fn moving_a_slider_keeps_one_branch_and_a_manual_run_is_not_lost() {
    let mut session = open("design-account");
    ["2", "3", "2"].into_iter().for_each(|r| session.tune(Tunable::R, r).expect("it may be tuned"));
    assert_eq!(session.branches().len(), 1);
    session.act(Act::Crash(NodeId(4)));
    let (branches, manual) = (session.branches().len(), session.branch().id);
    assert_eq!(session.design(), None, "this run is not the attempt");
    session.tune(Tunable::W, "2").expect("it may be tuned");
    assert_eq!(session.branches().len(), branches + 1);
    session.choose_branch(manual);
    assert_eq!(session.recording().acts().last().map(|placed| &placed.act), Some(&Act::Crash(NodeId(4))));
}

/// Watches a requirement that holds in its story. Returns the violated properties of the run that is then on the stage.
fn refute(session: &mut Session, requirement: usize) -> Vec<Claim> {
    let state = session.challenge().expect("it is a challenge");
    assert!(state.requirements[requirement].why.starts_with("Not guaranteed"), "{:?}", state.requirements);
    session.watch(requirement, false);
    while session.search_on() {}
    watch(session);
    let checked = session.recording().judge(session.position()).into_iter();
    checked.filter(|it| it.verdict == Verdict::Broken).map(|it| it.claim).collect()
}

#[test]
fn a_requirement_that_only_held_plays_a_counterexample_with_the_same_key_and_settings() {
    let mut session = open("design-account");
    session.tune_all("r=2 w=2").expect("they may be tuned");
    let config = session.recording().setup().config.clone();
    assert!(refute(&mut session, 2).contains(&Claim::FreshReads));
    assert!(caption(&session).contains("Stale read: the get returned public"), "{}", caption(&session));
    assert_eq!(session.recording().setup().config, config);
    assert!(session.recording().trace().requests().iter().all(|op| op.key.as_str() == "profile"));
    let reason = |session: &Session, index: usize| {
        session.challenge().expect("it is a challenge").requirements[index].why.clone()
    };
    assert!(reason(&session, 2).contains("it held in the original story"), "{}", reason(&session, 2));
    session.show_attempt();
    assert_eq!(reason(&session, 0), "Held in this story.");
    session.watch(2, true);
    assert_eq!(reason(&session, 0), "Held in the original story.");

    session.tune(Tunable::Quorum, "strict").expect("it may be tuned");
    assert!(verdict(&session).1 && session.recording().trace().op_named("visit").is_some());
    assert_eq!(session.branches().len(), 1);
}

#[test]
fn a_counterexample_loses_no_more_disks_than_the_story() {
    for settings in ["quorum=sloppy w=1", "quorum=strict w=1 r=1", "n=5 w=1"] {
        let mut session = open("design-cart");
        session.tune_all(&format!("{settings} versions=dotted")).expect("they may be tuned");
        assert!(refute(&mut session, 2).contains(&Claim::NoLostWrites), "{settings}");
        let steps = &session.recording().scenario().steps;
        assert_eq!(steps.iter().filter(|step| matches!(step.act, Act::Wipe(_))).count(), 1, "{settings}");
    }
}

#[test]
fn every_step_of_a_counterexample_is_shown_even_if_no_time_passes() {
    let mut session = open("design-cart");
    session.tune_all("quorum=strict r=1 w=1 versions=dotted").expect("they may be tuned");
    session.watch(2, false);
    while session.search_on() {}
    let seen = watch(&mut session);
    let trace = session.recording().trace();
    assert_eq!(trace.time_of(trace.acts[0]), session.time());
    for step in ["Another story", "Alice writes", "loses its disk"] {
        assert!(seen.iter().any(|seen| seen.caption.contains(step)), "{step}: {seen:?}");
    }
    assert!(caption(&session).contains("Violated: no lost writes"), "{}", caption(&session));
}

#[test]
fn without_a_counterexample_the_requirement_says_so() {
    for (cluster, step, said) in [
        ("quorum = 'strict'", "{ join = 'F' },", "The search does not try that fault"),
        ("nodes = 3, tombstones = '12h'", "", "No counterexample was found in"),
    ] {
        let file = format!(
            "ringside = 1\ncluster = {{ {cluster} }}\nstep = [{step} {{ put = {{ key = 'k', value = 'v' }} }}, {{ get.key = 'k' }}]
            challenge = {{ tune = ['r'], solution = 'none', because = '-', need = [{{ text = 't', claim = 'fresh-reads' }}] }}"
        );
        let mut session = Session::open(ScenarioFile::parse(&file).expect("it is valid"), Vec::new());
        assert!(!refute(&mut session, 0).contains(&Claim::FreshReads));
        let requirement = &session.challenge().expect("it is a challenge").requirements[0];
        assert!(requirement.why.contains(said) && !requirement.can_be_watched, "{requirement:?}");
    }
}

#[test]
fn a_change_of_settings_ends_the_search() {
    let mut session = open("design-account");
    session.tune_all("r=2 w=2").expect("they may be tuned");
    session.watch(2, false);
    assert!(session.is_searching());
    session.tune(Tunable::W, "3").expect("it may be tuned");
    assert!(!session.search_on() && session.design().is_some());
}
