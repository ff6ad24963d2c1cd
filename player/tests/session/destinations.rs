//! Seeking to a position that is not simulated yet.

use crate::AT_ONCE;
use crate::common::Visit;
use ringside_core::{Span, Time};
use ringside_player::units::Unit;
use ringside_player::{Action, Intent, Seek, Session};
use ringside_sim::{Act, Ratio, Scenario, ScenarioFile, Setup, Step, When, Workload, WorkloadRole};

/// The most events that a seek simulates before the page is painted again.
const BEFORE_PAINTING: u64 = 6 * AT_ONCE + 1;
/// The events that are simulated ahead of the clock.
const AHEAD: u64 = 20_000;

/// A run with far more events than one call simulates.
fn long() -> Session {
    let reads = Ratio { numerator: 1, denominator: 2 };
    let lasts = Span::from_secs(60);
    let load =
        Workload { clients: 2, rate: 100, keys: 3, zipf: None, reads, lasts, role: WorkloadRole::Plain };
    let step = Step { when: When::At(Time::ZERO), act: Act::Workload(load), say: None };
    Session::open(
        Scenario { setup: Setup::bare(), steps: vec![step], ..Scenario::default() }.into(),
        Vec::new(),
    )
}

#[test]
fn a_far_moment_is_reached_in_slices_and_the_page_says_that_it_is_busy() {
    let mut session = long();
    let far = Time::from_micros(50_000_000);
    session.send(Seek::Time(far));
    assert!(session.recording().len() <= BEFORE_PAINTING);
    assert!(session.status().starts_with("Busy: simulating up to 50 s"), "{}", session.status());
    let mut slices = 0;
    while session.is_seeking() {
        session.run_on(1_000);
        session.head_on();
        slices += 1;
    }
    assert!(slices > 5);
    assert_eq!((session.time(), session.status()), (far, ""));
    assert!(!session.head_on(), "it has arrived");
}

#[test]
fn little_more_is_run_than_is_looked_at_until_somebody_asks_for_the_end() {
    let mut session = long();
    while session.look_ahead(1_000) {}
    let known = session.recording().len();
    assert!(!session.recording().finished() && known < AHEAD + 1_000, "{known}");
    session.send(Seek::TowardsEnd);
    assert!(session.status().starts_with("Busy: simulating up to the end"), "{}", session.status());
    while session.look_ahead(1_000) {
        session.head_on();
    }
    session.head_on();
    assert!(session.recording().finished() && session.at_end());
    assert_eq!(session.status(), "The run is over.");
}

#[test]
fn a_step_by_request_goes_on_where_the_run_is_not_simulated_yet() {
    let mut session = long();
    let known = session.recording().len();
    session.send(Seek::Position(known));
    session.send(Seek::Forward(Some(Unit::Request)));
    let ends = session.recording().trace().ops().iter().filter_map(|op| Some(op.end.as_ref()?.position));
    let next = ends.filter(|end| *end > known).min();
    assert_eq!((Some(session.position()), session.status()), (next, ""));
}

#[test]
fn a_request_far_ahead_is_reached_in_slices_and_none_after_the_last() {
    // Gossip alone for half a minute, then a get.
    let file = "ringside = 1\n[cluster]\ngossip = \"10ms\"\n[[step]]\nat = \"30s\"\nget = { key = \"k\" }\n";
    let mut session = Session::open(ScenarioFile::parse(file).expect("it is a scenario"), Vec::new());
    session.send(Seek::Forward(Some(Unit::Request)));
    let busy = "Busy: simulating up to the next request";
    assert!(session.status().starts_with(busy), "{}", session.status());
    let mut slices = 0;
    while session.is_seeking() {
        session.look_ahead(1_000);
        session.head_on();
        slices += 1;
    }
    assert!(slices > 5);
    let ended = session.recording().trace().ops()[0].end.as_ref().map(|end| end.position);
    assert_eq!(Some(session.position()), ended);
    session.send(Seek::Forward(Some(Unit::Request)));
    while session.look_ahead(1_000) && session.head_on() {}
    let said = session.status();
    assert!(said.starts_with("No request follows") || said.starts_with("This is the end"), "{said}");
}

#[test]
fn whatever_else_is_done_ends_the_way_there() {
    let done: [Intent; 4] =
        [Seek::Start.into(), Seek::Play.into(), Action::CopyBranch.into(), Action::Act(Act::Note).into()];
    for other in done {
        let mut session = long();
        session.send(Seek::Position(1_000_000));
        session.send(other);
        let here = session.position();
        session.run_on(10_000);
        session.head_on();
        assert_eq!(session.position(), here);
    }
}
