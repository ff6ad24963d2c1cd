//! The rules of the state machine, on random sequences of intents and on those that visitors are likely to try.

mod comparisons;
mod controls;
mod counterexamples;
mod embeds;
mod ends;
mod excerpts;
mod experiments;
mod first_click;
mod kept_settings;
mod moves;
mod node_menu;
mod notices;
mod one_stage;
mod present;
#[path = "../../../tests/pictures/reading.rs"]
#[expect(dead_code, clippy::wildcard_enum_match_arm, reason = "the tests of generated stories share it")]
mod reading;
mod refusals;
#[path = "../../../tests/pictures/ring/mod.rs"]
#[expect(dead_code, clippy::wildcard_enum_match_arm, reason = "the tests of generated stories share it")]
mod ring;
mod rules;
mod sequences;
mod steps;
mod traffic;

use moves::Move;
use proptest::collection::vec;
use proptest::prelude::*;
use proptest::test_runner::{Config, RngSeed, TestCaseResult, TestRunner};
use ringside_player::{Bookmark, Intent, Past, Session};
use ringside_sim::ScenarioFile;
use ringside_sim::scenario::{PLAYGROUND, builtin};

fn bookmark(name: &str, text: &str) -> Bookmark {
    let mut bookmark = Bookmark::default();
    bookmark.link.name = Some(name.to_owned());
    bookmark.link.file = ScenarioFile::parse(text).expect("it is valid");
    bookmark
}

fn built_in(name: &str) -> Bookmark {
    bookmark(name, builtin(name).expect("it is built in"))
}

fn open(bookmark: &Bookmark, past: Past) -> Session {
    let mut session = Session::of_bookmark(bookmark, past);
    session.reduce_motion(true);
    session.handle(Intent::Resume(Box::new(bookmark.clone()))).expect("it is never refused");
    session.finish_comparison().expect("its comparison was made before");
    session
}

/// Checks a property on random input, and shrinks a failure. `RINGSIDE_SEED` draws other input.
fn for_any<S: Strategy>(input: &S, cases: u32, property: impl Fn(S::Value) -> TestCaseResult) {
    let seed = std::env::var("RINGSIDE_SEED").map_or(1, |seed| seed.parse().expect("it is a number"));
    let config =
        Config { cases, rng_seed: RngSeed::Fixed(seed), failure_persistence: None, ..Config::default() };
    if let Err(failure) = TestRunner::new(config).run(input, property) {
        panic!("{failure}");
    }
}

/// Checks the rules on random sequences, and those of the Ring view on a get after each.
fn check(start: &Bookmark, cases: u32) {
    let sequences = (proptest::bool::ANY, vec(moves::any(&start.link.file), 2..9));
    for_any(&sequences, cases, |(jumps, moves)| {
        let mut visitor = rules::Visitor::new(start, jumps);
        moves.iter().try_for_each(|next| visitor.make(next))?;
        visitor.end_with_a_get()
    });
}

/// The playground without its long start, which only costs time.
fn short_playground() -> Bookmark {
    bookmark(PLAYGROUND, &builtin(PLAYGROUND).expect("it is built in").replace("\"20s\"", "\"1s\""))
}

#[test]
fn the_rules_hold_for_a_few_sequences() {
    check(&short_playground(), 40);
    check(&built_in("quorum-overlap"), 20);
    check(&built_in("design-account"), 10);
}

#[test]
#[ignore = "slow: cargo xtask test --only native"]
fn the_rules_hold_in_the_playground() {
    check(&short_playground(), 1_500);
}

#[test]
#[ignore = "slow: cargo xtask test --only native"]
fn the_rules_hold_around_a_press_of_run_traffic() {
    let start = short_playground();
    let any = || moves::any(&start.link.file);
    let later = prop_oneof![10 => any(), 2 => Just(Move::Wait(7)), 1 => Just(Move::Traffic)];
    for_any(&(proptest::bool::ANY, vec(any(), 0..3), vec(later, 1..8)), 300, |(jumps, before, after)| {
        let mut visitor = rules::Visitor::new(&start, jumps);
        before.iter().chain(&[Move::Traffic]).chain(&after).try_for_each(|next| visitor.make(next))
    });
}

#[test]
#[ignore = "slow: cargo xtask test --only native"]
fn the_rules_hold_in_a_visitors_own_file() {
    let text = "ringside = 2
        cluster = { nodes = 5, vnodes = 1, quorum = 'strict', versions = 'lww', gossip = 'off', anti_entropy = 'off' }
        ring = { tokens = { A = 10, B = 30, C = 50, D = 70, E = 90 } }
        step = [{ put = { key = 'hat', value = 'red' } }, { crash = 'B' }, { get = { key = 'hat', via = 'D' } }]";
    let mut own = bookmark("", text);
    own.link.name = None;
    check(&own, 1_000);
}

#[test]
#[ignore = "slow: cargo xtask test --only native"]
fn the_rules_hold_in_a_lesson() {
    check(&built_in("quorum-overlap"), 300);
    check(&built_in("unknown"), 100);
}

#[test]
#[ignore = "slow: cargo xtask test --only native"]
fn the_rules_hold_in_a_challenge() {
    check(&built_in("design-account"), 200);
}
