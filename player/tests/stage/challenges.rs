//! Working on a design challenge.

use crate::common::{Visit, caption, open, watch};
use ringside_core::NodeId;
use ringside_player::{Action, Intent, Seek, Session};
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
    session.send(Action::Tune(Tunable::Quorum, "strict".into()));
    assert!(caption(&session).starts_with("Stale read"), "a change shows the failure at once");
    session.send(Intent::Watch(2));
    let seen = watch(&mut session);
    assert!(seen.iter().any(|seen| seen.caption.contains("put")), "{seen:?}");
    assert!(caption(&session).starts_with("Stale read") && !session.playing());
}

#[test]
fn an_overwritten_item_is_shown_among_the_versions_and_its_loss_is_watched_without_the_gets_before_it() {
    let mut session = open("design-cart");
    session.send(Action::TuneAll("quorum=sloppy r=1 w=1".into()));
    session.send(Intent::Watch(1));
    assert_eq!(watch(&mut session).last().map(|seen| seen.view), Some(StageView::VERSIONS));
    session.send(Action::TuneAll("quorum=sloppy".into()));
    session.send(Intent::Watch(2));
    let get = session.recording().trace().op_named("bob-looks").expect("it is a step");
    assert!(session.playing() && get.end_by(session.position()).is_some());
}

#[test]
fn it_cannot_be_done_is_right_only_without_a_solution() {
    let mut session = open("design-catalogue");
    session.send(Intent::Impossible);
    assert_eq!(verdict(&session), (Some("Not quite: it can be done.".to_owned()), false));
    session.send(Action::Tune(Tunable::R, "1".into()));
    assert_eq!(verdict(&session), (None, false));
    session.send(Action::ShowSolution);
    assert_eq!(verdict(&session), (Some("All requirements are met.".to_owned()), true));

    let mut session = open("design-partition");
    session.send(Intent::Impossible);
    session.send(Action::Tune(Tunable::Quorum, "sloppy".into()));
    assert_eq!(verdict(&session), (Some("Right: it cannot be done.".to_owned()), true));
}

#[test]
fn moving_a_slider_keeps_one_branch_and_a_manual_run_is_not_lost() {
    let mut session = open("design-account");
    ["2", "3", "2"].into_iter().for_each(|r| session.send(Action::Tune(Tunable::R, r.into())));
    assert_eq!(session.branches().len(), 1);
    session.send(Action::Act(Act::Crash(NodeId(4))));
    let (branches, manual) = (session.branches().len(), session.branch().id);
    assert_eq!(session.design(), None, "this run is not the attempt");
    session.send(Action::Tune(Tunable::W, "2".into()));
    assert_eq!(session.branches().len(), branches + 1);
    session.send(Action::ChooseBranch(manual));
    assert_eq!(session.recording().acts().last().map(|placed| &placed.act), Some(&Act::Crash(NodeId(4))));
}

/// Watches a requirement that holds in its story. Returns the violated properties of the run that is then on the stage.
fn refute(session: &mut Session, requirement: usize) -> Vec<Claim> {
    let state = session.challenge().expect("it is a challenge");
    assert!(state.requirements[requirement].why.starts_with("Not guaranteed"), "{:?}", state.requirements);
    session.send(Intent::Watch(requirement));
    while session.search_on() {}
    watch(session);
    let checked = session.recording().judge(session.position()).into_iter();
    checked.filter(|it| it.verdict == Verdict::Broken).map(|it| it.claim).collect()
}

#[test]
fn a_requirement_that_only_held_plays_a_counterexample_with_the_same_key_and_settings() {
    let mut session = open("design-account");
    session.send(Action::TuneAll("r=2 w=2".into()));
    let config = session.recording().setup().config.clone();
    assert!(refute(&mut session, 2).contains(&Claim::FreshReads));
    assert!(caption(&session).contains("Stale read: the get returned public"), "{}", caption(&session));
    assert_eq!(session.recording().setup().config, config);
    assert!(session.recording().trace().requests().iter().all(|op| op.key.as_str() == "profile"));
    let reason = |session: &Session, index: usize| {
        session.challenge().expect("it is a challenge").requirements[index].why.clone()
    };
    assert!(reason(&session, 2).contains("it held in the original story"), "{}", reason(&session, 2));
    session.send(Seek::Figure(None));
    assert_eq!(reason(&session, 0), "Held in this story.");
    session.send_still(Intent::Watch(2));
    assert_eq!(reason(&session, 0), "Held in the original story.");

    session.send(Action::Tune(Tunable::Quorum, "strict".into()));
    assert!(verdict(&session).1 && session.recording().trace().op_named("visit").is_some());
    assert_eq!(session.branches().len(), 1);
}

#[test]
fn a_counterexample_loses_no_more_disks_than_the_story() {
    for settings in ["quorum=sloppy w=1", "quorum=strict w=1 r=1", "n=5 w=1"] {
        let mut session = open("design-cart");
        session.send(Action::TuneAll(format!("{settings} versions=dotted")));
        assert!(refute(&mut session, 2).contains(&Claim::NoLostWrites), "{settings}");
        let steps = &session.recording().scenario().steps;
        assert_eq!(steps.iter().filter(|step| matches!(step.act, Act::Wipe(_))).count(), 1, "{settings}");
    }
}

#[test]
fn every_step_of_a_counterexample_is_shown_even_if_no_time_passes() {
    let mut session = open("design-cart");
    session.send(Action::TuneAll("quorum=strict r=1 w=1 versions=dotted".into()));
    session.send(Intent::Watch(2));
    while session.search_on() {}
    let seen = watch(&mut session);
    let trace = session.recording().trace();
    assert_eq!(trace.time_of(trace.act_positions()[0]), session.time());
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
    session.send(Action::TuneAll("r=2 w=2".into()));
    session.send(Intent::Watch(2));
    assert!(session.is_searching());
    session.send(Action::Tune(Tunable::W, "3".into()));
    assert!(!session.search_on() && session.design().is_some());
}

#[test]
fn the_violation_of_no_lost_writes_names_the_lost_write() {
    let mut session = open("design-cart");
    session.send(Intent::Watch(2));
    while session.search_on() {}
    watch(&mut session);
    let said = caption(&session);
    assert!(said.contains("no lost writes. Alice’s put of milk was acknowledged, and is lost."), "{said}");
}
