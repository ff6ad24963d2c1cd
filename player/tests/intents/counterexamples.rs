//! A counterexample follows the rules of any session, and leaves the visitor's own as it was, except for the settings
//! that the visitor has changed.

use crate::moves::{self, Move};
use crate::rules::{Visitor, Whole};
use crate::{bookmark, for_any, short_playground};
use proptest::collection::vec;
use proptest::prelude::*;
use proptest::sample::select;
use proptest::test_runner::TestCaseResult;
use ringside_player::{Intent, Quorum, Seek, Session};
use ringside_sim::explore::find::Search;
use ringside_sim::{Act, Claim, Scenario, ScenarioFile};

/// A stale read that the search finds, and its remedy.
fn stale_read() -> (ScenarioFile, String) {
    let cluster = Scenario::parse("ringside = 1\ncluster = { r = 1, w = 1 }").expect("it is valid");
    let search = Search::of(&cluster.setup.clone().into()).expect("it can be searched");
    let found = search.find(Claim::FreshReads, &mut |_| ()).counterexample.expect("R + W ≤ N");
    let remedy = search.remedy(&found).expect("larger quorums help");
    (found.scenario.into(), remedy.setting)
}

fn has_other_settings(session: &Session, file: &ScenarioFile) -> bool {
    let run = session.recording();
    run.setup() != file.setup() || run.acts().iter().any(|placed| matches!(placed.act, Act::Set(_)))
}

/// Leaves a counterexample whose settings were changed. At most one action then distinguishes the run from the `stayer`'s.
fn check_that_undo_takes_them_back(session: &mut Session, stayer: &Session) -> TestCaseResult {
    session.handle(Intent::Guarantees).expect("it is never refused");
    if session.tuned_config() != stayer.tuned_config() {
        session.handle(Intent::Undo).expect("the settings are an action");
    }
    prop_assert!(session.set_aside().is_none());
    prop_assert_eq!(session.bookmark().link, stayer.bookmark().link);
    Ok(())
}

#[test]
fn a_capacity_returns_from_a_counterexample_and_a_network_is_said_to_stay() {
    let back_from = |act: Act| {
        let own = ScenarioFile::parse("ringside = 2\ncluster = { r = 1, w = 1 }").expect("it is valid");
        let mut session = Session::open(own, Vec::new());
        let change = ringside_player::Action::Act(act).into();
        for intent in [Intent::Counterexample(stale_read().0, None), change, Intent::Guarantees] {
            session.handle(intent).expect("it is possible");
        }
        session
    };
    let capacity = ringside_sim::Capacity::of(300);
    let set = Act::Set(ringside_sim::ConfigChange { capacity: Some(capacity), ..Default::default() });
    assert_eq!(back_from(set).tuned_capacity(), capacity);
    let loss = Some(ringside_sim::Ratio { numerator: 1, denominator: 10 });
    let lossy = back_from(Act::Network(ringside_sim::NetworkChange { loss, ..Default::default() }));
    assert!(lossy.status().contains("applied only to the counterexample"), "{}", lossy.status());
}

#[test]
fn the_settings_that_were_changed_in_a_counterexample_return_with_the_visitor() {
    let cluster = "ringside = 2\ncluster = { r = 1, w = 1, quorum = 'sloppy' }";
    let mut start = bookmark("", cluster);
    start.link.name = None;
    let (file, remedy) = stale_read();
    let setting = prop_oneof![
        (select(vec![Quorum::R, Quorum::W]), 1..4_u32).prop_map(|(which, to)| Move::Slide(which, to)),
        proptest::bool::ANY.prop_map(Move::Sloppy),
    ];
    for_any(&(proptest::bool::ANY, vec(setting, 1..4)), 30, |(is_workbench, settings)| {
        let mut visitor = Visitor::new(&start, true);
        [Move::Workbench(is_workbench), Move::Guarantees].iter().try_for_each(|next| visitor.make(next))?;
        visitor.watch(&file, Some(remedy.clone()));
        settings.iter().try_for_each(|next| visitor.make(next))?;
        let wanted = visitor.session.tuned_config();
        visitor.session.handle(Intent::Guarantees).expect("it is never refused");
        let kept = visitor.session.tuned_config();
        prop_assert_eq!((kept.r, kept.w, kept.quorum), (wanted.r, wanted.w, wanted.quorum));
        Ok(())
    });
}

#[test]
#[ignore = "slow: cargo xtask test --only native"]
fn the_rules_hold_in_a_counterexample_and_leaving_it_restores_the_visitors_session() {
    let start = short_playground();
    let (file, remedy) = stale_read();
    // A reload and the tab of Guarantees leave it.
    let stays =
        || moves::any(&file).prop_filter("it stays", |next| !matches!(next, Move::Reload | Move::Guarantees));
    let visits = vec(vec(stays(), 0..6), 1..3);
    let sequences = (proptest::bool::ANY, vec(moves::any(&start.link.file), 0..5), visits);
    for_any(&sequences, 200, |(jumps, before, visits)| {
        let [mut visitor, mut stayer] = [Visitor::new(&start, jumps), Visitor::new(&start, jumps)];
        for next in before.iter().chain(&[Move::Guarantees, Move::Go(Seek::Pause)]) {
            visitor.make(next)?;
            stayer.make(next)?;
        }
        for moves in &visits {
            visitor.watch(&file, Some(remedy.clone()));
            for next in moves {
                visitor.make(next)?;
                prop_assert_eq!(visitor.session.set_aside().map(Whole::of), Some(Whole::of(&stayer.session)));
            }
            // The choice of the workbench comes back with the visitor, and so do changed settings.
            stayer.make(&Move::Workbench(visitor.session.is_workbench()))?;
            if has_other_settings(&visitor.session, &file) {
                return check_that_undo_takes_them_back(&mut visitor.session, &stayer.session);
            }
        }
        // The history of Undo is the visitor's own again.
        for intent in [Intent::Guarantees, Intent::View(None), Intent::Undo, Intent::Undo] {
            prop_assert_eq!(visitor.session.handle(intent.clone()), stayer.session.handle(intent));
            prop_assert!(visitor.session.set_aside().is_none());
            prop_assert_eq!(Whole::of(&visitor.session), Whole::of(&stayer.session));
        }

        Ok(())
    });
}

#[test]
fn a_reload_past_the_end_has_all_events_of_its_moment() {
    let (file, remedy) = stale_read();
    let mut visitor = Visitor::new(&short_playground(), false);
    visitor.watch(&file, Some(remedy));
    for next in [Move::Crash(2), Move::Go(Seek::Next), Move::Compare] {
        visitor.make(&next).unwrap();
    }
    let session = &visitor.session;
    assert_eq!(crate::open(&session.bookmark(), session.past(0)).position(), session.position());
}
