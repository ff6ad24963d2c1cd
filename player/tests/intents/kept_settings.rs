//! What a visitor has set or typed stays until they change it, or a notice says why not.

use crate::moves::Move;
use crate::sequences::after;
use crate::{built_in, for_any, open};
use proptest::collection::vec;
use proptest::prelude::*;
use proptest::sample::select;
use ringside_core::{Level, Quorum, ReadRepair, Span, Time};
use ringside_player::{Action, Intent, Past, Request, Restart, Seek, Session, Setting};
use ringside_sim::ConfigChange;
use ringside_sim::import::{Import, current_about};

fn pasted_cluster() -> Session {
    let import =
        Import::read(include_bytes!("../../../docs/nodetool-status.txt"), None).expect("it is valid");
    let mut session = Session::open(import.file, Vec::new());
    session.reduce_motion(true);
    session.handle(Intent::Workbench(true)).expect("it is never refused");
    session.handle(Seek::AllSteps).expect("it is never refused");
    session
}

fn any_change() -> impl Strategy<Value = ConfigChange> {
    let none = ConfigChange::default;
    select(vec![
        ConfigChange { write_level: Some(Level::EachQuorum), ..none() },
        ConfigChange { write_level: Some(Level::All), ..none() },
        ConfigChange { read_level: Some(Level::One), ..none() },
        ConfigChange { read_repair: Some(ReadRepair::Off), ..none() },
        ConfigChange { timeout: Some(Span::from_secs(3)), ..none() },
        ConfigChange { hinted_handoff: Some(false), quorum: Some(Quorum::Strict), ..none() },
    ])
}

#[test]
fn a_new_run_of_a_pasted_cluster_has_the_visitors_settings() {
    let restart = prop_oneof![(1..3_u32).prop_map(Restart::Copies), (2..9_u64).prop_map(Restart::Seed)];
    for_any(&(vec(any_change(), 1..4), vec(restart, 1..3)), 12, |(changes, restarts)| {
        let mut session = pasted_cluster();
        for change in &changes {
            let setting = Setting::Named("Setting".to_owned(), "changed".to_owned(), change.clone());
            session.handle(Action::Set(setting)).unwrap();
        }
        restarts.into_iter().for_each(|restart| session.handle(Action::Restart(restart)).unwrap());
        let now = session.tuned_config();
        let again = changes.iter().fold(now.clone(), |config, change| change.apply(&config));
        prop_assert_eq!(again, now);
        Ok(())
    });
}

#[test]
fn a_new_run_of_a_pasted_cluster_begins_without_the_node_that_was_down() {
    for action in [Action::Restart(Restart::Copies(2)), Action::Restart(Restart::Seed(7)), Action::StartOver]
    {
        let mut session = pasted_cluster();
        session.handle(action.clone()).unwrap();
        let down = session.snapshot().nodes.iter().filter(|node| !node.runs()).count();
        assert_eq!((session.time(), down), (Time::ZERO, 1), "{action:?}");
    }
}

#[test]
fn the_summary_of_a_pasted_cluster_follows_its_replication_factor() {
    let mut session = pasted_cluster();
    let imported = session.recording().scenario().about.clone();
    for (copies, changed) in [(2, 2), (1, 2), (3, 0)] {
        session.handle(Action::Restart(Restart::Copies(copies))).unwrap();
        let about = current_about(session.recording().scenario());
        let addition = format!(", changed to {copies}");
        assert_eq!(about.matches(&format!("replication factor 3{addition}. ")).count(), changed, "{about}");
        assert_eq!(about.replace(&addition, ""), imported);
    }
}

#[test]
fn a_challenge_keeps_its_settings_through_a_counterexample_and_a_reload() {
    for settings in ["r=2 w=2", "r=3 w=1", "r=1 w=3"] {
        let mut session = open(&built_in("design-account"), Past::default());
        session.handle(Action::TuneAll(settings.to_owned())).unwrap();
        let design = session.design().map(ToString::to_string);
        let controls = |session: &Session| {
            Vec::from_iter(session.challenge().unwrap().controls.iter().map(|it| it.chosen))
        };
        for requirement in 0..session.challenge().unwrap().requirements.len() {
            if session.handle(Intent::Watch(requirement)).is_ok() {
                while session.search_on() {}
                let reloaded = open(&session.bookmark(), session.past(usize::MAX));
                assert!(controls(&reloaded) == controls(&session), "{design:?}, requirement {requirement}");
            }
        }
    }
}

#[test]
fn a_missed_write_puts_the_typed_value_or_says_why_not() {
    for (earlier, typed) in [("mango", "mango"), ("mango", "tea"), ("tea", "tea")] {
        let mut session = after(&[Move::Put(earlier), Move::Go(Seek::End)]);
        session.handle(Action::MissWrite(Request::put("cart", typed))).unwrap();
        assert_eq!(session.last_manual_value() == Some(typed), earlier != typed);
        assert_eq!(session.prelude().is_some_and(|it| it.contains("so another is put")), earlier == typed);
    }
}

#[test]
fn undo_after_a_reload_leaves_the_get_of_the_opening() {
    let moves = [&[Move::Go(Seek::Next); 9][..], &[Move::Reload]].concat();
    assert!(!after(&moves).can_undo());
}
