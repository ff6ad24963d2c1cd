//! Replays a violating plan with a full trace, and narrates it.

use super::plan::{Move, Wait, Waits};
use crate::check::{Judgement, words};
use crate::history::trace::{Op, OpKind, What};
use crate::model::act::{Act, Matcher};
use crate::model::claim::Claim;
use crate::model::references::OpOutcome;
use crate::model::scenario::{Expectation, Expected, Scenario, ScenarioFile, Step};
use crate::model::setup::Setup;
use crate::recording::Recording;
use ringside_core::{Kind, Message, NodeId};

/// A replay is given up after this many events.
const MOST_EVENTS: u64 = 120_000;

/// A narrated scenario, and what its run showed.
pub(super) struct Narrated {
    pub(super) scenario: Scenario,
    pub(super) ops: Vec<Op>,
    pub(super) judgement: Judgement,
    /// A sentence or two for each step, with its outcome.
    pub(super) story: Vec<String>,
    pub(super) difference: Option<String>,
}

/// Replays a plan on `cluster` and describes each step. `steps` are `plan` as scenario steps. `None` if the run is too long.
pub(super) fn narrate(
    cluster: &ScenarioFile,
    plan: &[Move],
    steps: Vec<Step>,
    property: Claim,
) -> Option<Narrated> {
    let setup = cluster.setup();
    let mut scenario = Scenario { steps, ..cluster.scenario().clone() };
    let mut recording = Recording::new(scenario.clone());
    if !recording.run(MOST_EVENTS) || recording.is_cut_short() {
        return None;
    }
    let judgement = recording.judge(recording.len()).into_iter().find(|found| found.claim == property)?;
    let (trace, mut story) = (recording.trace(), Vec::new());
    let waits = Waits::of(setup);
    // The position of each step.
    let began = |number: usize| {
        let is_step =
            |what: &What| matches!(what, What::Act { step: Some(step), .. } if *step as usize == number);
        trace.acts().find(|(_, event)| is_step(&event.what)).map(|(position, _)| position)
    };
    for (number, (step, planned)) in scenario.steps.iter_mut().zip(plan).enumerate() {
        let op = crate::model::lesson::operation(&step.act).and_then(|request| trace.op_named(&request.id));
        let overlaps = op.is_some_and(|op| {
            trace
                .ops()
                .iter()
                .any(|other| other.start_at < op.start_at && other.end_by(op.start_at).is_none())
        });
        let clause = op.map_or_else(|| fault(setup, &step.act), |op| request(setup, op));
        // A period that is switched off takes no time.
        let wait = if waits.span(planned.wait).is_some() { planned.wait } else { Wait::Answer };
        let opening = opening(wait, overlaps);
        // A node's name keeps its case.
        let said = if opening.is_empty() && begins_with_node(&step.act) {
            clause
        } else {
            capital(&format!("{opening}{clause}"))
        };
        story.push(match op {
            Some(op)
                if planned.unawaited && began(number + 1).is_some_and(|next| op.end_by(next).is_none()) =>
            {
                format!("{said}, and waits.")
            }
            Some(op) => format!("{said}{}.", outcome(&recording, op)),
            None => format!("{said}."),
        });
        // A request that ends at once has no later moment at which its outcome would be narrated.
        let is_instant = op.is_some_and(|op| op.end_by(op.start_at).is_some());
        step.say = if is_instant { story.last().cloned() } else { Some(format!("{said}.")) };
    }
    // Where no read shows the damage, the checker names it.
    let is_read =
        trace.ops().last().is_some_and(|op| !op.kind.is_write()) && property != Claim::CausalSiblings;
    if let Some(last) = story.last_mut().filter(|_| !is_read) {
        *last = format!("{last} {}", judgement.why);
    }
    headline(property).clone_into(&mut scenario.title);
    scenario.about = story.join(" ");
    scenario.expectations =
        vec![Expectation { at: None, what: Expected::Claim { claim: property, verdict: judgement.verdict } }];
    let difference = super::difference::explain(&recording, property);
    Some(Narrated { scenario, ops: trace.ops().iter().cloned().collect(), judgement, story, difference })
}

const fn headline(property: Claim) -> &'static str {
    match property {
        Claim::FreshReads => "A read can miss an acknowledged write",
        Claim::ReadYourWrites => "A client can miss its own write",
        Claim::MonotonicReads => "A second read can return older data than the first",
        Claim::Linearizable => "The replicas do not behave like a single copy",
        Claim::NoLostWrites => "An acknowledged write can be lost",
        Claim::NoResurrection => "Deleted data can come back",
        Claim::CausalSiblings => "A replica can keep the wrong versions",
        Claim::UniqueDots => "Two writes can get the same version",
        Claim::HintConservation => "A hint can vanish",
        Claim::RingAgreement => "Nodes can disagree about the ring",
        Claim::Convergence => "Replicas can stay different",
    }
}

const fn opening(wait: Wait, overlaps: bool) -> &'static str {
    match wait {
        _ if overlaps => "meanwhile, ",
        Wait::Concurrent => "with those messages in flight, ",
        Wait::Answer => "",
        Wait::Delivery => "a moment later, ",
        Wait::Timeout => "after the timeout, ",
        Wait::Late => "once the delayed message is due, ",
        Wait::Detection => "once failure detectors have had time to react, ",
        Wait::Grace => "after the grace period for tombstones, ",
        Wait::HintWindow => "after the hint window, ",
    }
}

fn request(setup: &Setup, op: &Op) -> String {
    let key = op.key.as_str();
    let does = match &op.kind {
        OpKind::Get => format!("reads {key}"),
        OpKind::Put(value) => format!("writes {key} = {}", value.as_str()),
        OpKind::Delete => format!("deletes {key}"),
    };
    let datacenter = setup.centre(op.via).map(|name| format!(" in {name}")).unwrap_or_default();
    format!("{} {does} through {}{datacenter}", capital(&op.client), setup.name(op.via))
}

fn outcome(recording: &Recording, op: &Op) -> String {
    let Some(end) = &op.end else { return String::new() };
    // The search changes no members, so the replicas are those of the start.
    let (setup, replicas) = (recording.setup(), recording.snapshot(0).owners(&op.key));
    let name = |node: &_| {
        format!("{}{}", if replicas.contains(node) { "" } else { "the fallback " }, setup.name(*node))
    };
    let (nodes, values) = (
        words::list(&end.replies.iter().map(name).collect::<Vec<_>>()),
        end.returned.as_ref().map(words::values).unwrap_or_default(),
    );
    match end.outcome {
        OpOutcome::Failed => ", which fails".to_owned(),
        OpOutcome::Unknown => ", which times out".to_owned(),
        OpOutcome::Ok if op.is_acknowledged_by_nobody() => {
            ", acknowledged although no node has answered".to_owned()
        }
        OpOutcome::Ok if op.kind.is_write() => format!(", acknowledged by {nodes}"),
        OpOutcome::Ok if values.is_empty() => format!(", and gets nothing from {nodes}"),
        OpOutcome::Ok => {
            // With the answer ascribed to all of them, a stale replica would later seem to have lost it.
            let (agreeing, others): (Vec<&NodeId>, Vec<&NodeId>) =
                end.replies.iter().partition(|node| replied(recording, op, **node) == values);
            if agreeing.is_empty() || others.is_empty() {
                return format!(", and gets {} from {nodes}", words::list(&values));
            }
            let other = |node: &&NodeId| match &replied(recording, op, **node)[..] {
                [] => format!("{} has nothing", name(node)),
                own => format!("{} has {}", name(node), words::list(own)),
            };
            let agreeing: Vec<String> = agreeing.into_iter().map(name).collect();
            let others: Vec<String> = others.iter().map(other).collect();
            format!(
                ", and gets {} from {}, while {}",
                words::list(&values),
                words::list(&agreeing),
                words::list(&others)
            )
        }
    }
}

/// The values in a node's reply to a get. The coordinator's own copy needs no message.
fn replied(recording: &Recording, get: &Op, node: NodeId) -> Vec<String> {
    let sent = get.sent.iter().map(|id| &recording.trace().message(*id).envelope);
    let reply = sent.filter(|sent| sent.from == node).find_map(|sent| {
        if let Message::ReadReply { versions, .. } = &sent.message { Some(versions) } else { None }
    });
    reply.or(get.own.as_ref()).map(words::values).unwrap_or_default()
}

/// Whether the clause of [`fault`] begins with the name of a node.
const fn begins_with_node(act: &Act) -> bool {
    matches!(act, Act::Slow { factor: 1, .. } | Act::Crash(_) | Act::Restart(_) | Act::Wipe(_))
}

#[expect(clippy::wildcard_enum_match_arm, reason = "the search draws no other faults")]
fn fault(setup: &Setup, act: &Act) -> String {
    let name = |node| setup.name(node);
    match *act {
        Act::Link(ref link) if let Some(delay) = link.delay => {
            let beyond = if delay.median() > setup.config.timeout { ", beyond the timeout" } else { "" };
            format!(
                "messages from {} to {} slow down to {}{beyond}",
                name(link.from),
                name(link.to),
                delay.median()
            )
        }
        Act::Slow { node, factor: 1 } => format!("{} is fast again", name(node)),
        Act::Slow { node, factor } => {
            format!("messages from and to {} become {factor} times slower", name(node))
        }
        Act::Drop { matcher: Matcher { kind, to, .. }, count } => {
            let (kind, to) = (
                kind.map_or("", Kind::name),
                to.map(|node| format!(" to {}", name(node))).unwrap_or_default(),
            );
            if count == 1 {
                format!("the next {kind} message{to} will be lost")
            } else {
                format!("the next {count} {kind} messages{to} will be lost")
            }
        }
        Act::Partition(ref sides) => format!("a partition cuts off {}", words::nodes(setup, &sides[0])),
        Act::Heal => "the network recovers".to_owned(),
        Act::Crash(node) if setup.sync.is_some() => {
            format!("{} crashes, and loses what it has not synced", name(node))
        }
        Act::Crash(node) => format!("{} crashes", name(node)),
        Act::Restart(node) => format!("{} restarts", name(node)),
        Act::Wipe(node) => format!("{} loses its disk and restarts empty", name(node)),
        Act::Skew { node, by } => format!(
            "the clock of {} jumps {} ahead",
            name(node),
            ringside_core::Span::from_micros(by.unsigned_abs())
        ),
        _ => act.name().to_owned(),
    }
}

pub(super) fn capital(text: &str) -> String {
    let mut letters = text.chars();
    letters.next().map(|first| first.to_ascii_uppercase()).into_iter().chain(letters).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_value_comes_only_from_the_replicas_that_had_it() {
        for via in ["A", "B"] {
            let file = format!(
                "ringside = 2\ncluster = {{ nodes = 2, n = 2, r = 2, w = 1, quorum = 'strict', hinted_handoff = false }}
                step = [{{ drop.kind = 'write' }}, {{ put = {{ key = 'k', value = 'milk', via = 'A' }} }},
                    {{ get = {{ key = 'k', via = '{via}' }} }}]"
            );
            let mut run = Recording::open(ScenarioFile::parse(&file).unwrap(), Vec::new());
            run.run_to_end();
            assert_eq!(outcome(&run, &run.trace().ops()[1]), ", and gets milk from A, while B has nothing");
        }
    }
}
