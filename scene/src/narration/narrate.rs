//! Narration of single events: what just happened, and why. Every sentence is generated from the events of the run.

mod actions;
mod beliefs;
mod exchanges;
mod handoff;
mod lists;
mod members;
mod messages;
mod probes;
mod requests;
mod settings;
mod tombstones;

pub(crate) use actions::links_of_sites;
pub use lists::under_way;
pub(crate) use members::waits;
pub(crate) use ringside_sim::plural::count;

use crate::View;
use crate::facts::harm::Harm;
use crate::facts::is_uneventful;
use crate::narration::text;
use ringside_core::{Kind, NodeId, Wake};
use ringside_sim::{Act, Event, Op, What};

/// An event in words: a short statement of what happened, and a longer explanation.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Sentence {
    /// What happened, as one short sentence. It is shown in bold.
    pub lead: String,
    /// Further sentences; may be empty.
    pub rest: String,
}

impl Sentence {
    pub(crate) fn new(lead: impl Into<String>, rest: impl Into<String>) -> Self {
        Self { lead: lead.into(), rest: rest.into() }
    }

    /// Both parts as one text.
    #[must_use]
    pub fn whole(&self) -> String {
        let space = if self.lead.is_empty() || self.rest.is_empty() { "" } else { " " };
        format!("{}{space}{}", self.lead, self.rest)
    }

    /// Adds a further sentence; an empty one adds nothing.
    #[must_use]
    pub fn and(mut self, more: &str) -> Self {
        if !more.is_empty() {
            if !self.rest.is_empty() {
                self.rest.push(' ');
            }
            self.rest.push_str(more);
        }
        self
    }
}

/// The `say` text of the latest scenario step that has one, up to the view's position.
#[must_use]
pub fn said<'a>(view: &View<'a>) -> Option<&'a str> {
    let done = view.trace().acts().filter(|(position, _)| *position <= view.position);
    let steps = &view.recording.scenario().steps;
    done.rev().find_map(|(_, event)| {
        let What::Act { step: Some(step), .. } = event.what else { return None };
        steps.get(step as usize)?.say.as_deref()
    })
}

/// The event that led to the view's position.
fn latest<'a>(view: &View<'a>) -> Option<&'a Event> {
    view.trace().event(view.position)
}

/// What just happened and why. Never empty.
#[must_use]
pub(crate) fn sentence(view: &View<'_>) -> Sentence {
    match latest(view) {
        Some(event) => of(view, event).and(&other_request(view, event)),
        None => beginning(view),
    }
}

/// A sentence that names the event's request, if the drawing shows another request. Otherwise empty.
fn other_request(view: &View<'_>, event: &Event) -> String {
    let request = match &event.what {
        What::Delivered(id) | What::Waits(id) | What::Queued(id) | What::Lost(id, _) => {
            view.trace().message(*id).envelope.message.request()
        }
        What::Woke(_, Wake::TimeLimit(request) | Wake::HalfTime(request) | Wake::SlowRead(request))
        | What::GaveUp(request)
        | What::RequestQueued(_, request)
        | What::RequestShed(_, request)
        | What::Expired(_, request) => Some(*request),
        What::Act { .. } | What::Asked(..) | What::Took(..) | What::Woke(..) => None,
    };
    match (request.and_then(|request| view.trace().op(request)), view.op()) {
        (Some(op), Some(shown)) if op.request != shown.request && view.key() == Some(&shown.key) => {
            let whose = |op: &Op| format!("{}’s {}", text::client(view.client(&op.client)), op.kind.name());
            let same_client = whose(op) == whose(shown);
            let name = |op: &Op| if same_client { op.id.clone() } else { whose(op) };
            format!("That was {}; the picture shows {}.", name(op), name(shown))
        }
        _ => String::new(),
    }
}

/// One line of the event log for the event that leads to `position`; empty for position 0.
#[must_use]
pub fn line(view: &View<'_>, position: u64) -> String {
    let then = View { position, ..*view };
    latest(&then).map(|event| of(&then, event).lead).unwrap_or_default()
}

fn beginning(view: &View<'_>) -> Sentence {
    let count = view.setup().founding().count();
    let nodes = if count == 1 { "1 node is up." } else { &format!("{count} nodes are up.") };
    let replicas = view.snapshot.replicas().min(count as u32);
    let has = self::count(replicas, "replica");
    let so_far = if is_uneventful(view.recording) { "" } else { ", and nothing has happened yet" };
    Sentence::new(nodes, format!("Every key has {has}{so_far}."))
}

/// The sentences for an event. `view` must be at the position right after the event.
fn of(view: &View<'_>, event: &Event) -> Sentence {
    match &event.what {
        What::Act { act, request, .. } if let Act::Operation(operation) = &**act => {
            requests::asked(view, event, operation, *request)
        }
        What::Act { act, .. }
            if let Act::Join(_) | Act::Leave(_) | Act::Abort(_) | Act::Replace { .. } | Act::Remove(_) =
                &**act =>
        {
            members::action(view, event, act)
        }
        What::Act { act, .. } => actions::action(view, act),
        What::Asked(_, request) => {
            requests::asked(view, event, &view.trace().operation_of_workload(*request), Some(*request))
        }
        What::Delivered(id) => {
            let record = view.trace().message(*id);
            let usual = probes::delivered(view, event, record)
                .unwrap_or_else(|| messages::delivered(view, event, record));
            let words = match Harm::of_message(view, record).map(|harm| harm.sentence(view)) {
                // The harm's sentence replaces the usual one, unless the same event also answers a client, which must be said.
                Some(harm) if !event.answers.is_empty() => usual.and(&harm.whole()),
                Some(harm) => harm,
                None => usual,
            };
            let is_gossip = record.envelope.message.kind() == Kind::Gossip;
            let words = if is_gossip { words.and(&requests::resent(view, event)) } else { words };
            let to = record.envelope.to;
            words.and(&handoff::changes(view, event, to)).and(&beliefs::changed(view, event, to))
        }
        What::Waits(id) => messages::waits(view, view.trace().message(*id)),
        What::Queued(id) => messages::queued(view, view.trace().message(*id)),
        What::RequestQueued(node, request) => requests::queued(view, *node, *request),
        What::RequestShed(node, request) => requests::shed(view, *node, *request),
        What::Took(node, request) => requests::took(view, event, *node, *request),
        What::Expired(node, request) => requests::expired(view, *node, *request),
        What::Lost(id, loss) => messages::lost(view, view.trace().message(*id), *loss),
        What::Woke(node, wake) => woke(view, event, *node, *wake),
        What::GaveUp(request) => requests::gave_up(view, *request),
    }
}

/// The sentences for a timer that has fired.
fn woke(view: &View<'_>, event: &Event, node: NodeId, wake: Wake) -> Sentence {
    let with_beliefs = |words: Sentence| words.and(&beliefs::changed(view, event, node));
    let get = |request| view.trace().op(request).filter(|op| !op.kind.is_write());
    match wake {
        Wake::TimeLimit(request) | Wake::HalfTime(request)
            if let Some(words) = probes::unanswered(view, event, node, request) =>
        {
            with_beliefs(words)
        }
        Wake::TimeLimit(request) => with_beliefs(
            requests::timeout(view, event, node, request)
                .and(&handoff::kept_by_coordinator(view, event, node, request)),
        ),
        Wake::Gossip => with_beliefs(beliefs::round(view, event, node)),
        Wake::HalfTime(request) => with_beliefs(match get(request) {
            Some(get) => requests::further_read(view, event, node, get, requests::HALF_TIME),
            None => handoff::half_timeout(view, event, node, request),
        }),
        Wake::SlowRead(request) => {
            let retry = |get| requests::further_read(view, event, node, get, requests::SLOW_READ);
            with_beliefs(get(request).map(retry).unwrap_or_default())
        }
        Wake::Handoff(owner) => handoff::sends(view, event, node, owner),
        Wake::HintExpiry => handoff::expires(view, event, node),
        Wake::Transfer => {
            let lead = format!("{} retries streaming keys to their new owners.", view.name(node));
            Sentence { lead, rest: "A reply has timed out.".to_owned() }
        }
        Wake::Silence => beliefs::silence(view, event, node),
        Wake::Unanswered(by) => beliefs::unanswered(view, event, node, by),
        Wake::Collection => with_beliefs(tombstones::due(view, event, node)),
        Wake::SecondPass => with_beliefs(exchanges::second_pass(view, node)),
        Wake::AntiEntropy => with_beliefs(exchanges::due(view, event, node)),
    }
}

/// The nodes' names with the matching verb: `B, C and D have`, `B has`.
fn having(view: &View<'_>, nodes: &[NodeId]) -> String {
    let verb = if nodes.len() == 1 { " has" } else { " have" };
    format!("{}{verb}", text::nodes(view, nodes))
}

#[cfg(test)]
mod tests;
