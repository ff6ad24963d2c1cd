//! Bytes are held to the limits of scenario files, so that no link opens a run which hangs or panics.

use super::*;
use crate::format::MAX_STEPS;
use crate::model::act::{Carried, Operation, OperationKind};
use crate::model::lesson::{Lesson, Stop, Task, Way};
use crate::model::vocabulary::ConfigChange;
use crate::model::workload::{Workload, WorkloadRole};
use crate::support::clock::MAX_DRIFT;
use crate::support::delay::Delay;
use crate::support::spelling::value::{MAX_SETTING, MAX_SPAN, MAX_TIME};
use ringside_core::ring::Placement;
use ringside_core::{Config, Detector, Key, Span, Tombstones, Value};

/// Later than anything may happen.
const LATE: Span = Span::from_micros(MAX_TIME.as_micros() + 1);
/// Longer than a delay or a workload may last.
const LONG: Span = Span::from_micros(MAX_SPAN.as_micros() + 1);

/// The error for a scenario that was damaged in this way.
#[track_caller]
fn refused(spoil: impl FnOnce(&mut Scenario)) -> String {
    let mut scenario = story();
    spoil(&mut scenario);
    ScenarioFile::from_encoded(&ScenarioFile::from(scenario.clone()).to_bytes()).unwrap_err().to_string()
}

#[test]
fn clusters_too_large_and_wrong_names_are_refused() {
    assert_eq!(refused(|s| s.setup.names.clear()), "a cluster has 1 to 1,024 nodes");
    assert_eq!(refused(|s| s.setup.joiners = 5), "a cluster has 1 to 1,024 nodes at the beginning");
    assert_eq!(refused(|s| s.setup.vnodes = 1_025), "a node has 1 to 1,024 tokens");
    assert_eq!(refused(|s| s.setup.names[1] = "A".into()), "two nodes have the same name");
    for name in ["", "cart#1", "two\nlines", &"x".repeat(65)] {
        assert_eq!(refused(|s| s.setup.names[1] = name.into()), "the name of a node is not allowed");
    }
    assert_eq!(
        refused(|s| s.setup.placement = Placement::Partitions(4)),
        "the number of partitions must be from the number of nodes to 65,536"
    );
    let zones = |zones: &[(u32, &str)]| {
        let zones = zones.iter().map(|(node, zone)| (NodeId(*node), (*zone).to_owned())).collect();
        refused(|s| s.setup.zones = zones)
    };
    assert_eq!(zones(&[(1, "x"), (0, "x")]), "the nodes of the zones are out of order");
    assert_eq!(zones(&[(9, "x")]), "it names a node that does not exist");
    assert_eq!(zones(&[(0, "")]), "the name of a zone is not allowed");
}

#[test]
fn settings_out_of_bounds_are_refused() {
    const OVER_A_YEAR: Span = Span::from_micros(MAX_SETTING.as_micros() + 1);
    assert_eq!(refused(|s| s.setup.config.r = 4), "r = 4 is not from 1 to n = 3");
    assert_eq!(refused(|s| s.setup.sync = Some(Span::ZERO)), "\"sync\" must be more than 0");
    assert_eq!(refused(|s| s.setup.sync = Some(OVER_A_YEAR)), "\"sync\" is longer than 365d");
    type Spoil = fn(&mut Config);
    // A value is refused as in a file, by the name of its key.
    let wrong: [(&str, Spoil); 7] = [
        ("timeout", |config| config.timeout = OVER_A_YEAR),
        ("hint_window", |config| config.hint_window = OVER_A_YEAR),
        ("gossip", |config| config.gossip = Some(Span::ZERO)),
        ("anti_entropy", |config| config.anti_entropy = Some(OVER_A_YEAR)),
        ("tombstones", |config| config.tombstones = Tombstones::Grace(Span::ZERO)),
        ("failure_detector", |config| config.failure_detector = Detector::Phi { thousandths: 0 }),
        ("gossip_fanout", |config| config.gossip_fanout = 17),
    ];
    for (name, spoil) in wrong {
        let told = refused(|s| spoil(&mut s.setup.config));
        assert!(told.starts_with(&format!("\"{name}\"")), "{told}");
    }
}

#[test]
fn impossible_delays_and_ratios_are_refused() {
    for wrong in [
        Delay::Fixed(LONG),
        Delay::Exponential { mean: LONG },
        Delay::Uniform { low: MAX_SPAN, high: Span::ZERO },
        Delay::Pareto { min: Span::ZERO, alpha_thousandths: 99 },
    ] {
        assert_eq!(refused(|s| s.setup.network.delay.other = wrong), "a delay is out of bounds");
    }
    for wrong in [Ratio { numerator: 0, denominator: 0 }, Ratio { numerator: 2, denominator: 1 }] {
        assert_eq!(refused(|s| s.setup.network.loss = wrong), "a ratio is not from 0 to 1");
        assert_eq!(refused(|s| s.setup.network.duplicate = wrong), "a ratio is not from 0 to 1");
    }
}

#[test]
fn steps_that_are_too_many_or_never_come_are_refused() {
    let note = Step { when: When::At(Time::ZERO), act: Act::Note, say: None };
    let when = |when| refused(|s| s.steps[0].when = when);
    let after = |op: &str, plus| When::After { op: op.to_owned(), plus };
    assert_eq!(refused(|s| s.until = Some(LATE)), "\"until\" is longer than 365d");
    assert_eq!(when(When::At(Time::ZERO + LATE)), "a step is later than 365d");
    assert_eq!(when(after("w1", LATE)), "a step waits for longer than 365d");
    assert_eq!(when(after("w9", Span::ZERO)), "a step waits for an operation that does not exist");
    assert_eq!(refused(|s| s.steps = vec![note; MAX_STEPS + 1]), "more than 10,000 steps");
    assert_eq!(
        refused(|s| {
            let twin = s.steps[1].clone();
            s.steps.push(twin);
        }),
        "two operations have the same name"
    );
}

#[test]
fn operations_that_no_file_may_have_are_refused() {
    let operation = |spoil: &dyn Fn(&mut Operation)| {
        refused(|s| {
            let mut acts = s.steps.iter_mut().map(|step| &mut step.act);
            let first = acts.find_map(|act| if let Act::Operation(first) = act { Some(first) } else { None });
            spoil(first.expect("the story has one"));
        })
    };
    let key = operation(&|operation| operation.key = Key::new(&"k".repeat(257)));
    assert_eq!(key, "a key has at most 256 bytes; this one has 257");
    let put = |value: &str, context| OperationKind::Put { value: Value::new(value), context };
    let value = operation(&|operation| operation.kind = put(&"v".repeat(65_537), Carried::Session));
    assert_eq!(value, "a value has at most 65536 bytes; this one has 65537");
    let context = operation(&|operation| operation.kind = put("v", Carried::Of("w9".to_owned())));
    assert_eq!(context, "an operation carries the context of one that does not exist");
    for wrong in ["", "two\nlines", &"x".repeat(257)] {
        let client = operation(&|operation| operation.client = wrong.to_owned());
        assert_eq!(client, "the name of an operation or a client is not allowed");
    }
    let reserved = operation(&|operation| operation.id = "load1-1".to_owned());
    assert_eq!(reserved, "an operation has a name reserved for workload requests");
    assert_eq!(operation(&|operation| operation.id = "none".to_owned()), "an operation is called \"none\"");
}

#[test]
fn actions_out_of_bounds_are_refused() {
    let (node, matcher) = (NodeId(0), crate::model::act::Matcher::default());
    let load = Workload {
        clients: 1,
        rate: 1,
        keys: 1,
        zipf: None,
        reads: Ratio::ZERO,
        lasts: LONG,
        role: WorkloadRole::Plain,
    };
    for (act, why) in [
        (Act::Crash(NodeId(5)), "it names a node that does not exist"),
        (Act::Replace { dead: node, new: node }, "a node cannot replace itself"),
        (Act::Drift { node, millionths: MAX_DRIFT + 1 }, "a clock drifts by more than 100 %"),
        (Act::Skew { node, by: i64::MIN }, "a clock jumps by more than 24h"),
        (Act::Slow { node, factor: 0 }, "the factor of a slow node must be from 1 to 1,000,000"),
        (Act::Drop { matcher, count: 0 }, "an action must take 1 to 1,000,000 messages"),
        (Act::Replay { matcher, count: 1_001 }, "a replay must send 1 to 1,000 messages"),
        (Act::Workload(load), "a workload lasts longer than 24h"),
        (
            Act::Set(ConfigChange { n: Some(17), ..ConfigChange::default() }),
            "\"n\" must be a whole number from 1 to 16, not 17",
        ),
    ] {
        assert_eq!(refused(|s| s.steps[0].act = act), why);
    }
}

#[test]
fn lessons_out_of_bounds_are_refused() {
    let lesson = |spoil: &dyn Fn(&mut Lesson)| refused(|s| spoil(s.lesson.as_mut().expect("it is a lesson")));
    let last = |spoil: &dyn Fn(&mut Stop)| lesson(&|lesson| spoil(lesson.stops.last_mut().unwrap()));
    let task = |spoil: &dyn Fn(&mut Task)| {
        lesson(&|lesson| spoil(lesson.stops.iter_mut().find_map(|stop| stop.task.as_mut()).unwrap()))
    };
    assert_eq!(lesson(&|lesson| lesson.number = 65), "a lesson's number is not from 1 to 64");
    assert_eq!(lesson(&|lesson| lesson.stops.clear()), "a lesson has 1 to 64 stops");
    assert_eq!(last(&|stop| stop.when = When::At(Time::ZERO + LATE)), "a stop is later than 365d");
    assert_eq!(last(&|stop| stop.say = "x".repeat(1_001)), "a text of the lesson is too long");
    assert_eq!(task(&|task| task.way = Way::Deeds(Vec::new())), "a task has 1 to 32 actions");
    assert_eq!(task(&|task| task.way = Way::Select(Vec::new())), "a task selects no node");
    assert_eq!(task(&|task| task.way = Way::Vnodes(0)), "a node has 1 to 1,024 tokens");
    let answer = lesson(&|lesson| {
        lesson.stops.iter_mut().filter_map(|stop| stop.question.as_mut()).for_each(|asked| asked.answer = 9);
    });
    assert_eq!(answer, "the answer is none of the choices");
}
