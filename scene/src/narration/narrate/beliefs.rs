//! Sentences about gossip and failure detection: which nodes consider which others down, or up again.

use super::Sentence;
use crate::View;
use crate::narration::text;
use ringside_core::{Detector, Exchange, NodeId, Note};
use ringside_sim::Event;

/// Narrates the failure detector's timer: `node` suspects a peer whose heartbeats have stopped.
pub(super) fn silence(view: &View<'_>, event: &Event, node: NodeId) -> Sentence {
    let suspects: Vec<NodeId> = event.notes.iter().filter_map(suspected).collect();
    let lead = format!("{} suspects {}.", view.name(node), text::nodes(view, &suspects));
    let why = event.notes.iter().find_map(|note| {
        if let Note::Suspects { elapsed, .. } = note { Some(elapsed.to_string()) } else { None }
    });
    let limit = match view.snapshot.config.failure_detector {
        Detector::Phi { thousandths } => {
            format!(": phi has reached the threshold of {}.", text::thousandths(thousandths))
        }
        Detector::Timeout(_) => ", which is the timeout.".to_owned(),
        Detector::Off => ".".to_owned(),
    };
    let why = why.map(|elapsed| format!("No new heartbeat for {elapsed}{limit}"));
    let own = "Suspicion is local: it is not gossiped.";
    Sentence::new(&lead, format!("{} {own}", why.as_deref().unwrap_or_default()))
}

/// Narrates the timer for a request that `by` has not responded to: `node` pings it after half the timeout, and avoids it after
/// the full timeout.
pub(super) fn unanswered(view: &View<'_>, event: &Event, node: NodeId, by: NodeId) -> Sentence {
    let avoided = changed(view, event, node);
    if avoided.is_empty() {
        let lead = format!("{} pings {}.", view.name(node), view.name(by));
        return Sentence { lead, rest: "That node has been silent since it was sent a request.".to_owned() };
    }
    let rest = "An unanswered request signals a failure long before missed heartbeats do.";
    Sentence { lead: avoided, rest: rest.to_owned() }
}

/// Narrates the start of a node's gossip round.
pub(super) fn round(view: &View<'_>, event: &Event, node: NodeId) -> Sentence {
    let to: Vec<NodeId> = event.sent.iter().map(|id| view.trace().message(*id).envelope.to).collect();
    let name = view.name(node);
    if to.is_empty() {
        return Sentence::new(format!("{name} increments its heartbeat."), "It has no peer to gossip with.");
    }
    let lead = format!("{name} gossips with {}.", text::nodes(view, &to));
    let contacts_suspect = to.len() > 1;
    let rest = "It increments its heartbeat and sends a summary of what it knows of each node.";
    let asks = " One round in ten also contacts a suspected node, in case it is back.";
    Sentence::new(&lead, format!("{rest}{}", if contacts_suspect { asks } else { "" }))
}

/// Narrates the arrival of one of the three messages of a gossip exchange: the digest, the answer or the update.
pub(super) fn gossip(
    view: &View<'_>,
    event: &Event,
    (from, to): (&str, &str),
    exchange: &Exchange,
) -> Sentence {
    let learned = event.notes.iter().find_map(|note| {
        if let Note::Learned { advanced, members } = note { Some((advanced, members)) } else { None }
    });
    let mut lead = match learned {
        None => format!("{to} learns nothing new from {from}."),
        Some((advanced, members)) if members.is_empty() => {
            format!("{to} learns newer heartbeats of {} from {from}.", text::few(view, advanced))
        }
        Some((_, members)) => {
            format!("{to} learns from {from} the new status of {}.", text::few(view, members))
        }
    };
    let rest = match exchange {
        Exchange::Digest { .. } => {
            lead = format!("{to} compares gossip state with {from}.");
            "It replies with the updates the peer lacks, and requests those it lacks itself."
        }
        Exchange::Answer { .. } if !event.sent.is_empty() => "It sends back the updates the peer lacks.",
        Exchange::Answer { .. } | Exchange::Update { .. } => "Both are now in sync.",
    };
    Sentence { lead, rest: rest.to_owned() }
}

/// Sentences on the peers that `node` begins or ceases to suspect or avoid in this event; empty if there are none.
pub(super) fn changed(view: &View<'_>, event: &Event, node: NodeId) -> String {
    let me = view.name(node);
    let mut sentences = Vec::new();
    let suspects: Vec<NodeId> = event.notes.iter().filter_map(suspected).collect();
    if !suspects.is_empty() {
        sentences.push(format!("{me} now suspects {}.", text::nodes(view, &suspects)));
    }
    let named = |of: fn(&Note) -> Option<NodeId>| event.notes.iter().filter_map(of).collect::<Vec<NodeId>>();
    let avoided = named(|note| if let Note::Avoids { member, .. } = note { Some(*member) } else { None });
    if !avoided.is_empty() {
        let who = text::nodes(view, &avoided);
        sentences.push(format!("{me} gets no answer from {who} and uses other nodes until it responds."));
    }
    let heard_again =
        named(|note| if let Note::HeardAgain { member, .. } = note { Some(*member) } else { None });
    if !heard_again.is_empty() {
        sentences.push(format!("{me} gets a response from {} again.", text::nodes(view, &heard_again)));
    }
    let trusted = |wanted: bool| {
        let member = |note: &Note| {
            let Note::Trusts { member, restarted, .. } = note else { return None };
            (*restarted == wanted).then_some(*member)
        };
        event.notes.iter().filter_map(member).collect::<Vec<NodeId>>()
    };
    let back = trusted(false);
    let restarted = trusted(true);
    if !back.is_empty() {
        let who = text::nodes(view, &back);
        sentences.push(format!("{me} receives a new heartbeat and marks {who} up again."));
    }
    if !restarted.is_empty() {
        let who = text::nodes(view, &restarted);
        sentences.push(format!("{me} learns of a restart and marks {who} up again."));
    }
    sentences.join(" ")
}

const fn suspected(note: &Note) -> Option<NodeId> {
    if let Note::Suspects { member, .. } = note { Some(*member) } else { None }
}
