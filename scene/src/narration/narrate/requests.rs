//! Sentences about requests: how they begin, which node coordinates them, and what clients receive.

use super::{Sentence, count, having};
use crate::View;
use crate::facts::delivery::{asked_in, is_counted};
use crate::narration::{overload, text};
use ringside_core::{Envelope, Kind, NodeId, Note, Outcome, Refusal, RequestId};
use ringside_sim::trace::OpKind;
use ringside_sim::{Event, NodeState, Op, Operation};

/// Why a get [asks a further replica](further_read): under Dynamo's rules, and under Cassandra's.
pub(super) const HALF_TIME: &str = "Half of the time that was left has passed without enough answers.";
pub(super) const SLOW_READ: &str =
    "The get has taken longer than 99 % of reads do, so this is a speculative retry.";

/// What an operation asks, as an infinitive: `put cart = milk`.
pub(super) fn asks(view: &View<'_>, operation: &Operation) -> String {
    let key = text::typed(operation.key.as_str());
    let value =
        operation.kind.value().map(|value| format!(" = {}", text::typed(&text::whole(view.trace(), value))));
    format!("{} {key}{}", operation.kind.name(), value.unwrap_or_default())
}

/// An operation as a noun: `the put of cart`.
pub(super) fn named(op: &Op) -> String {
    format!("the {} of {}", op.kind.name(), text::typed(op.key.as_str()))
}

pub(super) fn asked(
    view: &View<'_>,
    event: &Event,
    operation: &Operation,
    request: Option<RequestId>,
) -> Sentence {
    let via = view.name(operation.via);
    let lead = format!(
        "{} asks {via} to {}.",
        text::client_first(view.client(&operation.client)),
        asks(view, operation)
    );
    let sentence = Sentence { lead, rest: String::new() };
    let Some(op) = request.and_then(|request| view.trace().op(request)) else { return sentence };
    if event.notes.is_empty() && event.sent.is_empty() {
        let down = match view.state(operation.via) {
            NodeState::Paused => format!("{via} is paused, so the request waits."),
            _ if view.runs(operation.via) => format!("{via} is busy."),
            NodeState::Up | NodeState::Down | NodeState::Joining | NodeState::Leaving | NodeState::Left => {
                format!("{via} is down and does not answer.")
            }
        };
        let rest = match op.end_by(view.position) {
            Some(end) => op.error_by(end.position, view.setup()).map(|error| {
                format!("{} receives an error: {error}.", text::client_first(view.client(&op.client)))
            }),
            None => Some(down),
        };
        return sentence.and(&rest.unwrap_or_default());
    }
    let rest = taken(view, event, operation.via, op);
    sentence.and(&rest)
}

pub(super) fn queued(view: &View<'_>, node: NodeId, request: RequestId) -> Sentence {
    let Some(op) = view.trace().op(request) else { return Sentence::default() };
    Sentence::new(format!("{} queues {}.", view.name(node), named(op)), overload::of_queue(view, node))
}

pub(super) fn shed(view: &View<'_>, node: NodeId, request: RequestId) -> Sentence {
    let Some(op) = view.trace().op(request) else { return Sentence::default() };
    Sentence::new(format!("{} sheds {}.", view.name(node), named(op)), "It is overloaded: its queue is full.")
}

/// Narrates how a node processes a request that has waited for it.
pub(super) fn took(view: &View<'_>, event: &Event, node: NodeId, request: RequestId) -> Sentence {
    let Some(op) = view.trace().op(request) else { return Sentence::default() };
    let lead = format!("{} processes {}, which was queued.", view.name(node), named(op));
    Sentence { lead, rest: String::new() }.and(&taken(view, event, node, op))
}

/// Narrates how a resumed node discards a request that was queued for too long.
pub(super) fn expired(view: &View<'_>, node: NodeId, request: RequestId) -> Sentence {
    let Some(op) = view.trace().op(request) else { return Sentence::default() };
    Sentence::new(
        format!("{} discards {}, which was queued.", view.name(node), named(op)),
        format!("It is older than the timeout of {}.", view.snapshot.config.timeout),
    )
}

/// What a node does with a request that has just reached it, in sentences.
pub(super) fn taken(view: &View<'_>, event: &Event, node: NodeId, op: &Op) -> String {
    let mut sentences = super::probes::sent(view, event, op).unwrap_or_default();
    let name = view.name(node);
    for note in &event.notes {
        if let Note::Forwards { to, .. } = note {
            let key = &text::typed(op.key.as_str());
            sentences = format!(
                "{name} is not a replica of {key}, so it forwards the request to {}.",
                view.name(*to)
            );
        }
        if let Note::Coordinates { preference, need, .. } = note {
            sentences = begins(view, event, node, op, preference, *need);
        }
    }
    if let Some(client_result) = client_result(view, event, op) {
        sentences.push(' ');
        sentences.push_str(&client_result);
    }
    sentences
}

/// Sentences on how `node` starts to coordinate `op`: the replicas, the fallbacks, its own part in the quorum, and whom it asks.
fn begins(view: &View<'_>, event: &Event, node: NodeId, op: &Op, preference: &[NodeId], need: u32) -> String {
    let name = view.name(node);
    let others = event.sent.iter().map(|id| &view.trace().message(*id).envelope);
    let others = others.filter(|envelope| envelope.message.request() == Some(op.request));
    let mut others: Vec<NodeId> = others.map(|envelope| envelope.to).collect();
    // A duplicated message would list its receiver twice.
    others.dedup();
    let list = text::nodes(view, preference);
    let key = &text::typed(op.key.as_str());
    let mut sentences = if preference == [node] {
        format!("{name} coordinates, as the only replica of {key}.")
    } else if preference.len() == 1 {
        format!("{name} coordinates: the only replica of {key} is {list}.")
    } else {
        format!("{name} coordinates: the replicas of {key} are {list}.")
    };
    if refused_at_once(event) {
        return sentences;
    }
    sentences.push_str(&fallbacks(view, event, node));
    let dot = op.dot.filter(|(_, since)| *since <= view.position);
    match (&op.kind, dot) {
        _ if op.coordinator.is_some_and(|(_, since)| !is_counted(view.trace(), since, op.request, node)) => {
            sentences.push_str(" It does not count itself");
            sentences.push_str(&and_asks(
                view,
                &others,
                if op.kind.is_write() { ", and sends the write to " } else { ", and asks " },
            ));
        }
        (OpKind::Get, _) => {
            sentences.push_str(" Its own copy is ");
            sentences.push_str(&first_of(need, "answer"));
            sentences.push_str(&and_asks(view, &others, "; it asks "));
        }
        (_, Some((dot, _))) => {
            let older = |note: &Note| matches!(note, Note::Stored { changed: false, .. });
            if event.notes.iter().any(older) {
                sentences.push_str(" Its own version has a later timestamp, so it drops this write, ");
                sentences.push_str(&text::dot(view, dot));
                sentences.push_str(". It still counts as ");
            } else {
                sentences.push_str(" It stores the write as ");
                sentences.push_str(&text::dot(view, dot));
                sentences.push_str(", which is ");
            }
            sentences.push_str(&first_of(need, "ack"));
            sentences.push_str(&and_asks(view, &others, ", and sends it to "));
        }
        (_, None) => return sentences,
    }
    let hints = super::handoff::kept_by_coordinator(view, event, node, op.request);
    format!("{sentences}. {hints}").trim_end().to_owned()
}

fn refused_at_once(event: &Event) -> bool {
    let refused = |note: &Note| matches!(note, Note::Answered { outcome: Outcome::Refused(_), .. });
    event.notes.iter().any(refused)
}

/// Names each fallback that `node` picks in this event and the replica that it replaces: ` E stands in for D, which A suspects.`
/// Each sentence begins with a space.
fn fallbacks(view: &View<'_>, event: &Event, node: NodeId) -> String {
    let mut sentences = String::new();
    for note in &event.notes {
        let Note::StandsIn { fallback, owner, counts, believed_up, .. } = note else { continue };
        let fallback = view.name(*fallback);
        let owner = view.name(*owner);
        let how = if *counts { " stands in for " } else { " keeps the write for " };
        let why = if *believed_up { String::new() } else { format!(", which {} suspects", view.name(node)) };
        sentences.push_str(&format!(" {fallback}{how}{owner}{why}."));
    }
    sentences
}

/// The coordinator's own share of a quorum of `need`: `the first of 2 acks it needs`, `the only ack it needs`.
fn first_of(need: u32, what: &str) -> String {
    if need == 1 {
        format!("the only {what} it needs")
    } else {
        format!("the first of {} it needs", count(need, what))
    }
}

fn and_asks(view: &View<'_>, others: &[NodeId], words: &str) -> String {
    if others.is_empty() { String::new() } else { format!("{words}{}", text::nodes(view, others)) }
}

/// What the client receives in this event, if anything, as a whole sentence.
pub(super) fn client_result(view: &View<'_>, event: &Event, op: &Op) -> Option<String> {
    let outcome = event.notes.iter().find_map(|note| {
        let Note::Answered { request, outcome } = note else { return None };
        (*request == op.request).then_some(outcome)
    })?;
    let client = text::client_first(view.client(&op.client));
    let client = client.as_str();
    Some(match outcome {
        Outcome::Stored(_) => format!("{client} receives “ok”."),
        Outcome::Found(found) if found.values().next().is_none() => format!("{client} receives “not found”."),
        Outcome::Found(found) => {
            let values: Vec<String> =
                found.values().map(|value| format!("“{}”", text::whole(view.trace(), value))).collect();
            match values.len() {
                many if many > text::MOST_VERSIONS => format!("{client} gets {many} siblings."),
                _ => format!("{client} gets {}.", text::list(values)),
            }
        }
        Outcome::Refused(refusal) => format!("{client} receives “failed”: {}.", refused(view, op, *refusal)),
        Outcome::TimedOut { have, need } => timed_out(view, op, *have, *need),
        Outcome::NotRepaired { have, need } => {
            let replicas = count(*need, "replica");
            let verb = if *have == 1 { "has" } else { "have" };
            format!(
                "{client} receives “failed”: only {have} of the {replicas} that must hold the result {verb} it."
            )
        }
    })
}

fn refused(view: &View<'_>, op: &Op, refusal: Refusal) -> String {
    let stored = if op.kind.is_write() { ", and nothing was stored" } else { "" };
    match refusal {
        Refusal::TooFewNodes { have, need } => {
            format!("{} cannot give {}{stored}", count(have, "node"), count(need, "answer"))
        }
        Refusal::TooFewThere { centre, have, need } => {
            let centre = view.setup().centres.get(centre as usize);
            let there = centre.map_or("its datacenter", |centre| &centre.name);
            format!("{there} can give {have} of {}{stored}", count(need, "answer"))
        }
        Refusal::ContextOfAnotherKey => {
            "the context belongs to another key, and nothing was stored".to_owned()
        }
        Refusal::ContextFromNowhere => {
            "the context names versions that never existed, and nothing was stored".to_owned()
        }
    }
}

fn timed_out(view: &View<'_>, op: &Op, have: u32, need: u32) -> String {
    let so_far = format!("{have} of {need}");
    if op.kind.is_write() {
        format!(
            "{} receives “unknown”: {so_far} acks came in time, and the write may still land.",
            text::client_first(view.client(&op.client))
        )
    } else {
        format!(
            "{} receives “failed”: {so_far} answers came in time.",
            text::client_first(view.client(&op.client))
        )
    }
}

pub(super) fn timeout(view: &View<'_>, event: &Event, node: NodeId, request: RequestId) -> Sentence {
    let name = view.name(node);
    let Some(op) = view.trace().op(request) else {
        return Sentence::new(format!("{name} stops waiting."), "");
    };
    let silent = event.notes.iter().find_map(|note| {
        let Note::Finished { request, silent } = note else { return None };
        (*request == op.request).then_some(silent.as_slice())
    });
    let silent = silent.unwrap_or_default();
    let why = if silent.is_empty() {
        String::new()
    } else {
        format!("The timeout has expired, and {} not answered.", having(view, silent))
    };
    let lead = match client_result(view, event, op) {
        Some(client_result) => client_result,
        None => format!("{name} stops collecting answers to {}.", named(op)),
    };
    Sentence { lead, rest: why }.and(fallbacks(view, event, node).trim_start()).and(&repairs(view, event))
}

/// Narrates the timer at which a get that still lacks answers asks further replicas. `why` is [`HALF_TIME`] or [`SLOW_READ`].
pub(super) fn further_read(view: &View<'_>, event: &Event, node: NodeId, get: &Op, why: &str) -> Sentence {
    let name = view.name(node);
    let further = asked_in(view.trace(), event, get);
    if further.is_empty() {
        return Sentence::new(
            format!("{name} still waits for answers to {}.", named(get)),
            "No suitable replica is left to ask.",
        );
    }
    let lead = format!("{name} also asks {} for {}.", text::nodes(view, &further), named(get));
    Sentence::new(lead, format!("{why}{}", fallbacks(view, event, node)))
}

/// A sentence that names the replica that a get asks in this event, after another has declined to serve the key. Empty if it asks
/// none.
pub(super) fn asks_instead(view: &View<'_>, event: &Event, node: NodeId, get: &Op) -> String {
    let further = asked_in(view.trace(), event, get);
    if further.is_empty() {
        return String::new();
    }
    format!("{} asks {} instead.", view.name(node), text::nodes(view, &further))
}

/// A sentence about a request that replicas had declined, and that its coordinator sends again in this event because gossip has
/// brought the new ring. Only the first such request is named. Empty if there is none.
pub(super) fn resent(view: &View<'_>, event: &Event) -> String {
    let sent = || event.sent.iter().map(|id| &view.trace().message(*id).envelope);
    let is_asking = |envelope: &&Envelope| matches!(envelope.message.kind(), Kind::Read | Kind::Write);
    let Some(op) =
        sent().filter(is_asking).find_map(|envelope| view.trace().op(envelope.message.request()?))
    else {
        return String::new();
    };
    let of_it = sent().filter(is_asking).filter(|envelope| envelope.message.request() == Some(op.request));
    let mut receivers: Vec<NodeId> = of_it.map(|envelope| envelope.to).collect();
    receivers.dedup();
    format!("Since {} was declined, it now asks {}.", named(op), text::nodes(view, &receivers))
}

/// The replicas that a get repairs in this event, as a sentence.
pub(super) fn repairs(view: &View<'_>, event: &Event) -> String {
    let lagging = event.notes.iter().filter_map(|note| {
        let Note::Repairs { to, .. } = note else { return None };
        Some(*to)
    });
    let lagging: Vec<NodeId> = lagging.collect();
    if lagging.is_empty() {
        return String::new();
    }
    // The sentence is in the past tense, because a write may have reached the replica since its reply.
    format!("{} returned stale data: read repair begins.", text::nodes(view, &lagging))
}

pub(super) fn gave_up(view: &View<'_>, request: RequestId) -> Sentence {
    let Some(op) = view.trace().op(request) else { return Sentence::new("A client stops waiting.", "") };
    let rest = if op.kind.is_write() {
        "No response within twice the timeout: the write may have landed or may still land, so its outcome is unknown."
    } else {
        "No response within twice the timeout, so the get has failed."
    };
    Sentence::new(
        format!("{} stops waiting for {}.", text::client_first(view.client(&op.client)), named(op)),
        rest,
    )
}

#[cfg(test)]
mod tests {
    use crate::narration::narrate::{line, sentence};
    use crate::testing::{Run, get, put, setup, walk};
    use ringside_core::{Config, Key, Quorum};
    use ringside_sim::{Act, Operation, Setup};

    #[test]
    fn a_get_that_fails_is_not_said_to_have_stored_nothing() {
        let config = Config { r: 3, w: 3, quorum: Quorum::Strict, ..Config::bare() };
        let names = vec!["A".to_owned(), "B".to_owned()];
        let via = ringside_core::NodeId(0);
        let acts = vec![(1, put("w1", via, "milk")), (2, get("r1", via))];
        let run = Run::of(Setup { config, names, ..setup() }, acts);
        let sentences = |position| run.at(position, |view| sentence(view).whole());
        assert!(sentences(0).contains("Every key has 2 replicas"), "{}", sentences(0));
        assert!(
            sentences(1).ends_with("2 nodes cannot give 3 answers, and nothing was stored."),
            "{}",
            sentences(1)
        );
        assert!(sentences(2).ends_with("2 nodes cannot give 3 answers."), "{}", sentences(2));
    }

    #[test]
    fn blank_keys_and_values_are_seen() {
        let mut act = put("w1", walk()[0], "");
        if let Act::Operation(Operation { key, .. }) = &mut act {
            *key = Key::new(" ");
        }
        let run = Run::of(setup(), vec![(1, act)]);
        let sentences = run.at(1, |view| line(view, 1));
        assert!(sentences.ends_with(" to put “ ” = “”."), "{sentences}");
        let acks = (1..=run.end()).map(|position| run.at(position, |view| line(view, position)));
        assert!(acks.into_iter().any(|sentences| sentences.contains(" stores “ ” = “” (")));
    }
}
