//! Enforces the limits of scenario files on decoded scenarios and actions.

use super::Damaged;
use crate::format::{MAX_COUNT, MAX_EXPECTATIONS, MAX_FACTOR, MAX_STEPS};
use crate::model::act::{Act, Carried, Operation};
use crate::model::lesson::{Lesson, Question, Stop, Task, Way};
use crate::model::limits::{check_key, check_value};
use crate::model::scenario::{Expected, Scenario, Step, When};
use crate::model::setup::Setup;
use crate::model::vocabulary::ConfigChange;
use crate::model::workload::WorkloadRole;
use crate::model::{limits, workload};
use crate::recording::Placed;
use crate::support::clock::MAX_DRIFT;
use crate::support::delay::{Delay, Delays};
use crate::support::names::MAX_NAME;
use crate::support::ratio::Ratio;
use crate::support::spelling::value::{MAX_SETTING, MAX_SPAN, MAX_TIME};
use ringside_core::ring::Placement;
use ringside_core::{Config, Level, NodeId, Span, Time};
use std::collections::BTreeSet;

/// The error for a challenge that no scenario file could have.
pub(super) const UNFIT_CHALLENGE: &str = "the challenge does not fit the scenario";

/// The longest name of an operation or a client, in bytes.
const MAX_LABEL: usize = 256;

pub(super) fn check(scenario: &Scenario) -> Result<(), Damaged> {
    check_setup(&scenario.setup)?;
    within(scenario.until.is_none_or(|until| until <= MAX_TIME), "\"until\" is longer than 365d")?;
    within(scenario.steps.len() <= MAX_STEPS, "more than 10,000 steps")?;
    within(scenario.expectations.len() <= MAX_EXPECTATIONS, "more than 10,000 expectations")?;
    let mut ops = BTreeSet::new();
    for step in &scenario.steps {
        check_step(&step.act, &scenario.setup)?;
        if let Act::Operation(operation) = &step.act {
            let new = ops.insert(operation.id.as_str());
            within(new, "two operations have the same name")?;
        }
    }
    if let Some(lesson) = &scenario.lesson {
        for deed in lesson.deeds() {
            check_step(&deed.act, &scenario.setup)?;
            if let Act::Operation(operation) = &deed.act {
                let new = ops.insert(operation.id.as_str());
                within(new, "two operations have the same name")?;
            }
        }
    }
    let known = |op: &str| {
        ops.contains(op)
            || workload::names_one_of(workload::among(scenario.steps.iter().map(|step| &step.act)), op)
    };
    for step in &scenario.steps {
        match &step.when {
            When::At(at) => within(*at <= Time::ZERO + MAX_TIME, "a step is later than 365d")?,
            When::After { plus, .. } | When::AfterPrevious(plus) => {
                within(*plus <= MAX_TIME, "a step waits for longer than 365d")?;
                within(
                    step.when.awaited().is_none_or(known),
                    "a step waits for an operation that does not exist",
                )?;
            }
        }
        if let Some(op) = carried(&step.act) {
            within(known(op), "an operation carries the context of one that does not exist")?;
        }
    }
    let mut expected = scenario.expectations.iter();
    expected.try_for_each(|expectation| check_expected(&expectation.what, &scenario.setup, &known))?;
    within(scenario.setup.has_replicas() || !scenario.preloads(), "no node can hold its data")?;
    within(scenario.challenge.iter().all(|challenge| challenge.fits(scenario)), UNFIT_CHALLENGE)?;
    scenario.lesson.as_ref().map_or(Ok(()), |lesson| check_lesson(lesson, &scenario.setup, &known))
}

fn check_lesson(lesson: &Lesson, setup: &Setup, known: &dyn Fn(&str) -> bool) -> Result<(), Damaged> {
    let bounded = |text: &str, most: usize| within(text.len() <= most, "a text of the lesson is too long");
    within((1..=Lesson::MAX_NUMBER).contains(&lesson.number), "a lesson's number is not from 1 to 64")?;
    within((1..=Lesson::MAX_STOPS).contains(&lesson.stops.len()), "a lesson has 1 to 64 stops")?;
    within(lesson.takeaways.len() <= Lesson::MAX_TAKEAWAYS, "a lesson has at most 5 takeaways")?;
    lesson.takeaways.iter().try_for_each(|text| bounded(text, Lesson::MAX_TEXT))?;
    for Stop { when, name, say, view: _, versus, question, task } in &lesson.stops {
        let (known_op, longest) = match when {
            When::At(at) => (true, at.since(Time::ZERO)),
            When::After { op, plus } => (known(op), *plus),
            When::AfterPrevious(plus) => (false, *plus),
        };
        within(known_op, "a stop waits for an operation that does not exist")?;
        within(longest <= MAX_TIME, "a stop is later than 365d")?;
        bounded(name, Lesson::MAX_NAME)?;
        bounded(say, Lesson::MAX_TEXT)?;
        versus.iter().try_for_each(|settings| bounded(settings, Lesson::MAX_TEXT))?;
        if let Some(Question { ask, choices, answer, because }) = question {
            let count = u32::try_from(choices.len()).unwrap_or(u32::MAX);
            within((2..=Lesson::MAX_CHOICES).contains(&choices.len()), "a question has 2 to 5 choices")?;
            within((1..=count).contains(answer), "the answer is none of the choices")?;
            choices.iter().try_for_each(|choice| bounded(choice, Lesson::MAX_CHOICE))?;
            bounded(ask, Lesson::MAX_TEXT)?;
            bounded(because, Lesson::MAX_TEXT)?;
        }
        let Some(Task { ask, way, done, then }) = task else { continue };
        bounded(ask, Lesson::MAX_TEXT)?;
        bounded(then, Lesson::MAX_TEXT)?;
        match way {
            Way::Deeds(deeds) => {
                within((1..=Lesson::MAX_DEEDS).contains(&deeds.len()), "a task has 1 to 32 actions")?;
                within(
                    deeds.iter().all(|deed| deed.plus <= MAX_TIME),
                    "an action waits for longer than 365d",
                )?;
            }
            Way::Select(nodes) => {
                within(!nodes.is_empty(), "a task selects no node")?;
                nodes.iter().try_for_each(|node| check_node(*node, setup))?;
            }
            Way::Vnodes(vnodes) => {
                within((1..=Setup::MAX_VNODES).contains(vnodes), "a node has 1 to 1,024 tokens")?;
            }
        }
        done.as_ref().map_or(Ok(()), |what| check_expected(what, setup, known))?;
    }
    Ok(())
}

pub(super) fn check_acts(acts: &[Placed], scenario: &Scenario) -> Result<(), Damaged> {
    within(acts.len() <= MAX_STEPS, "more than 10,000 actions")?;
    let rising = acts.windows(2).all(|pair| pair[0].after < pair[1].after && pair[0].at <= pair[1].at);
    within(rising, "the actions are out of order")?;
    within(acts.first().is_none_or(|first| can_follow(first, scenario)), "the actions are out of order")?;
    let latest = acts.last().map_or(Time::ZERO, |placed| placed.at);
    within(latest <= Time::ZERO + MAX_TIME + MAX_TIME, "an action is later than 730d")?;
    let steps = scenario.steps.iter().map(|step| &step.act);
    let mut ops = BTreeSet::new();
    for act in steps.chain(acts.iter().map(|placed| &placed.act)) {
        if let Act::Operation(operation) = act {
            let new = ops.insert(operation.id.as_str());
            within(new, "two operations have the same name")?;
        }
    }
    acts.iter().try_for_each(|placed| check_act(&placed.act, &scenario.setup))
}

/// Whether the run can have had any events by the time of the first manual action, if that action is placed after some. A cluster
/// without gossip and anti-entropy has no event before its first step.
fn can_follow(first: &Placed, scenario: &Scenario) -> bool {
    let config = &scenario.setup.config;
    let begun =
        |step: &Step| matches!(step.when, When::At(at) if at <= first.at) || step.when.pause().is_some();
    first.after == 0
        || config.gossip.is_some()
        || config.anti_entropy.is_some()
        || scenario.steps.iter().any(begun)
}

fn check_setup(setup: &Setup) -> Result<(), Damaged> {
    let count = u32::try_from(setup.names.len()).unwrap_or(u32::MAX);
    within((1..=Setup::MAX_NODES).contains(&count), "a cluster has 1 to 1,024 nodes")?;
    within(setup.joiners < count, "a cluster has 1 to 1,024 nodes at the beginning")?;
    within((1..=Setup::MAX_VNODES).contains(&setup.vnodes), "a node has 1 to 1,024 tokens")?;
    let mut names = BTreeSet::new();
    for name in &setup.names {
        within(is_name(name) && !name.contains('#'), "the name of a node is not allowed")?;
        within(names.insert(name), "two nodes have the same name")?;
    }
    if let Placement::Partitions(partitions) = setup.placement {
        let most = Placement::MAX_PARTITIONS;
        within(
            (count..=most).contains(&partitions),
            "the number of partitions must be from the number of nodes to 65,536",
        )?;
    }
    let rising = setup.zones.windows(2).all(|pair| pair[0].0 < pair[1].0);
    within(rising, "the nodes of the zones are out of order")?;
    for (node, zone) in &setup.zones {
        check_node(*node, setup)?;
        within(is_name(zone), "the name of a zone is not allowed")?;
    }
    check_datacenters(setup)?;
    setup.config.validate().map_err(|error| Damaged(error.to_string()))?;
    within(setup.sync != Some(Span::ZERO), "\"sync\" must be more than 0")?;
    within(setup.sync.is_none_or(|sync| sync <= MAX_SETTING), "\"sync\" is longer than 365d")?;
    check_settings(&setup.live_settings())?;
    setup.capacity.check(setup.config.timeout).map_err(Damaged)?;
    let Delays { write, ack, read, reply, other } = setup.network.delay;
    [write, ack, read, reply, other].iter().try_for_each(check_delay)?;
    check_ratio(setup.network.loss)?;
    check_ratio(setup.network.duplicate)
}

fn check_datacenters(setup: &Setup) -> Result<(), Damaged> {
    setup.between.iter().try_for_each(check_delay)?;
    if setup.centres.is_empty() {
        return Ok(());
    }
    let mut names = BTreeSet::new();
    for centre in &setup.centres {
        within(is_name(&centre.name), "the name of a datacenter is not allowed")?;
        within(names.insert(&centre.name), "two datacenters have the same name")?;
        within(
            centre.nodes.is_sorted_by(|one, next| one < next),
            "the nodes of a datacenter are out of order",
        )?;
        within(centre.copies <= Config::MAX_N, "a datacenter has too many copies")?;
    }
    let mut nodes: Vec<NodeId> =
        setup.centres.iter().flat_map(|centre| centre.nodes.iter().copied()).collect();
    nodes.sort_unstable();
    within(nodes.into_iter().eq(setup.nodes()), "each node is in one datacenter")?;
    let copies: u32 = setup.centres.iter().map(|centre| centre.copies).sum();
    within(copies == setup.config.n, "the copies of the datacenters are not N together")
}

/// Whether a node or a zone may have this name.
fn is_name(name: &str) -> bool {
    !name.trim().is_empty() && name.len() <= MAX_NAME && !name.chars().any(char::is_control)
}

/// Checks that a scenario file could express this change of settings, by writing it as TOML and reading it back.
fn check_settings(change: &ConfigChange) -> Result<(), Damaged> {
    let same = ConfigChange::from_toml(&change.to_toml()).map_err(|error| Damaged(error.message))?;
    within(same == *change, "a setting is out of bounds")
}

fn check_delay(delay: &Delay) -> Result<(), Damaged> {
    let fits = match *delay {
        Delay::Fixed(span) | Delay::Exponential { mean: span } => span <= MAX_SPAN,
        Delay::Uniform { low, high } => low <= high && high <= MAX_SPAN,
        Delay::Pareto { min, alpha_thousandths } => {
            min <= MAX_SPAN && (100..=1_000_000).contains(&alpha_thousandths)
        }
        Delay::Preset(_) => true,
    };
    within(fits, "a delay is out of bounds")
}

fn check_ratio(ratio: Ratio) -> Result<(), Damaged> {
    within(ratio.denominator > 0 && ratio.numerator <= ratio.denominator, "a ratio is not from 0 to 1")
}

/// Checks an action that a file has.
fn check_step(act: &Act, setup: &Setup) -> Result<(), Damaged> {
    let has_role = matches!(act, Act::Workload(load) if load.role != WorkloadRole::Plain);
    within(!has_role, "only a manual workload can have a role")?;
    check_act(act, setup)
}

fn check_act(act: &Act, setup: &Setup) -> Result<(), Damaged> {
    act.nodes().into_iter().try_for_each(|node| check_node(node, setup))?;
    match act {
        Act::Operation(operation) => check_operation(operation),
        Act::Link(change) => {
            change.delay.iter().try_for_each(check_delay)?;
            change.loss.map_or(Ok(()), check_ratio)
        }
        Act::Network(change) => {
            change.delay.iter().try_for_each(check_delay)?;
            change.loss.into_iter().chain(change.duplicate).try_for_each(check_ratio)
        }
        Act::Drop { count, .. } | Act::Duplicate { count, .. } | Act::Corrupt { count, .. } => {
            within((1..=MAX_COUNT).contains(count), "an action must take 1 to 1,000,000 messages")
        }
        Act::Replay { count, .. } => {
            within((1..=Act::MAX_REPLAYED).contains(count), "a replay must send 1 to 1,000 messages")
        }
        Act::Workload(load) => {
            within(load.lasts <= MAX_SPAN, "a workload lasts longer than 24h")?;
            if let WorkloadRole::Limited(capacity) = load.role {
                check_settings(&ConfigChange { capacity: Some(capacity), ..ConfigChange::default() })?;
            }
            load.check().map_err(|(name, why)| Damaged(format!("\"{name}\" of a workload: {why}")))
        }
        Act::Slow { factor, .. } => {
            within((1..=MAX_FACTOR).contains(factor), "the factor of a slow node must be from 1 to 1,000,000")
        }
        Act::Skew { by, .. } => {
            within(by.unsigned_abs() <= MAX_SPAN.as_micros(), "a clock jumps by more than 24h")
        }
        Act::Drift { millionths, .. } => {
            within((-MAX_DRIFT..=MAX_DRIFT).contains(millionths), "a clock drifts by more than 100 %")
        }
        Act::Set(change) => check_settings(change),
        Act::Crash(_)
        | Act::Restart(_)
        | Act::Wipe(_)
        | Act::RestartOld(_)
        | Act::Partition(_)
        | Act::Pause(_)
        | Act::Resume(_)
        | Act::Heal
        | Act::Hold(_)
        | Act::Release(_)
        | Act::Repair(_)
        | Act::Join(_)
        | Act::Leave(_)
        | Act::Abort(_)
        | Act::Remove(_)
        | Act::ToMessage { .. }
        | Act::StopWorkloads
        | Act::Note => Ok(()),
        Act::Replace { dead, new } => within(dead != new, "a node cannot replace itself"),
    }
}

fn check_operation(operation: &Operation) -> Result<(), Damaged> {
    for label in [&operation.id, &operation.client] {
        let fits = !label.is_empty() && label.len() <= MAX_LABEL && !label.chars().any(char::is_control);
        within(fits, "the name of an operation or a client is not allowed")?;
    }
    within(
        workload::parse_name(&operation.id).is_none(),
        "an operation has a name reserved for workload requests",
    )?;
    within(operation.id != "none", "an operation is called \"none\"")?;
    check_key(operation.key.as_str()).map_err(Damaged)?;
    let count = operation.kind.level().map(|level| if let Level::Count(count) = level { count } else { 1 });
    within(count.is_none_or(|count| (1..=Config::MAX_N).contains(&count)), "a level is out of bounds")?;
    let is_any = operation.kind.level() == Some(Level::Any);
    within(operation.kind.is_write() || !is_any, "a get cannot have the level \"any\"")?;
    operation.kind.value().map_or(Ok(()), |value| check_value(value.as_str()).map_err(Damaged))
}

fn carried(act: &Act) -> Option<&str> {
    let Act::Operation(Operation { kind, .. }) = act else { return None };
    if let Some(Carried::Of(op)) = kind.context() { Some(op) } else { None }
}

fn check_node(node: NodeId, setup: &Setup) -> Result<(), Damaged> {
    limits::check_node(node, setup).map_err(Damaged)
}

fn check_expected(what: &Expected, setup: &Setup, known: &dyn Fn(&str) -> bool) -> Result<(), Damaged> {
    limits::check_expected(what, setup, known).map_err(Damaged)
}

fn within(fits: bool, otherwise: &str) -> Result<(), Damaged> {
    if fits { Ok(()) } else { Err(Damaged(otherwise.to_owned())) }
}
