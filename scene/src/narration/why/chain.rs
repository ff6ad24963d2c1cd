//! The causal chain of an event: a message, its sender, and the request or timer that caused it, back to an action of a client,
//! the scenario or the user.

use super::{aside, at, held_since, latest_action};
use crate::View;
use crate::facts::is_manual;
use crate::narration::overload;
use crate::narration::text;
use ringside_core::node::hints::HintWindow;
use ringside_core::{NodeId, RequestId, Wake};
use ringside_sim::vocabulary::lasting;
use ringside_sim::{Act, Loss, MessageId, MessageRecord, What};

/// The most causes that are narrated before the event itself; earlier ones are left out.
const MOST_CAUSES: usize = 6;

/// The causes of the event that leads to `position`, from the first one to that event itself.
pub(super) fn causes(view: &View<'_>, position: u64) -> Vec<String> {
    let mut sentences = Vec::new();
    let mut next = Some(position);
    for _ in 0..=MOST_CAUSES {
        let Some((here, event)) = next.and_then(|here| Some((here, view.trace().event(here)?))) else {
            break;
        };
        sentences.push(format!("{}{}", at(view, here), origin(view, here, &event.what)));
        next = cause_of(view, here, &mut sentences);
    }
    sentences.reverse();
    sentences
}

/// A remark on where an event came from: a manual action, or a workload. Empty otherwise.
///
/// A scenario's step gets no remark, since the user may never have seen the file. Nor does an action in a run without steps,
/// which may be repeating the steps of a challenge.
fn origin(view: &View<'_>, position: u64, what: &What) -> &'static str {
    if is_manual(view.recording, position) && !view.recording.scenario().steps.is_empty() {
        " It was a manual action."
    } else if matches!(what, What::Asked(_, request) if view.close_up().is_none_or(|it| !it.has(*request))) {
        " The workload made this request."
    } else {
        ""
    }
}

/// Appends to `sentences` what led to the event at `position`, and returns the position of the event that caused it, if there is
/// one.
fn cause_of(view: &View<'_>, position: u64, sentences: &mut Vec<String>) -> Option<u64> {
    let event = view.trace().event(position)?;
    match &event.what {
        What::Delivered(id) | What::Waits(id) | What::Queued(id) => {
            let kind = text::message(view.trace(), &view.trace().message(*id).envelope.message);
            let waits = Vec::from_iter(view.trace().wait_before(position));
            sentences.extend(overload::of_waits(view, kind, &waits));
            sentences.extend(delay(view, *id, position));
            Some(view.trace().message(*id).sent_at)
        }
        What::Lost(id, loss) => {
            let record = view.trace().message(*id);
            sentences.push(format!("The {}.", lost(view, record, *loss, position)));
            Some(record.sent_at)
        }
        What::Took(node, request) | What::Expired(node, request) => {
            let paused = || format!("The request had waited while {} was paused.", view.name(*node));
            let waits = Vec::from_iter(view.trace().wait_before(position));
            sentences.push(overload::of_waits(view, "request", &waits).unwrap_or_else(paused));
            started(view, *request)
        }
        What::RequestQueued(_, request) | What::RequestShed(_, request) => started(view, *request),
        What::GaveUp(request) => {
            let limit = view.snapshot.config.timeout.to_string();
            sentences.push(format!("A client waits at most twice the timeout of {limit}."));
            started(view, *request)
        }
        What::Woke(node, wake) => woke(view, *node, *wake, sentences),
        What::Act { .. } | What::Asked(..) => None,
    }
}

fn started(view: &View<'_>, request: RequestId) -> Option<u64> {
    view.trace().op(request).map(|op| op.start_at)
}

/// Appends to `sentences` why a timer fired. For a request's timer, returns the position at which its coordinator took it on.
fn woke(view: &View<'_>, node: NodeId, wake: Wake, sentences: &mut Vec<String>) -> Option<u64> {
    let config = &view.snapshot.config;
    let name = view.name(node);
    let every = |what: &str, interval: Option<ringside_core::Span>| {
        let often = interval.map_or_else(String::new, |interval| format!(" every {interval}"));
        format!("Each node {what}{often}.")
    };
    let (said, before) = match wake {
        Wake::TimeLimit(request) => {
            let limit = config.timeout.to_string();
            let said = format!("{name} collects answers until its timeout of {limit}.");
            (said, coordinated(view, request))
        }
        Wake::HalfTime(request) => {
            let limit = config.timeout;
            // A get may ask further replicas more than once.
            let is_get = view.trace().op(request).is_some_and(|op| !op.kind.is_write());
            let at_least = if is_get { "at least " } else { "" };
            let said = format!("{name} had waited for {at_least}half the timeout of {limit}.");
            (said, coordinated(view, request))
        }
        Wake::SlowRead(request) => {
            (format!("{name} had waited for longer than 99 % of reads take."), coordinated(view, request))
        }
        Wake::Gossip => (every("gossips with a peer", config.gossip), None),
        Wake::AntiEntropy => (every("compares its replicas with those of a peer", config.anti_entropy), None),
        Wake::Handoff(owner) => {
            let owner = view.name(owner);
            (format!("{name} keeps a hint for {owner}, and considers {owner} up."), None)
        }
        Wake::SecondPass => (format!("The first pass of {name}’s repair had ended."), None),
        Wake::HintExpiry => {
            let lifetime = lasting(config.hint_lifetime()?);
            match HintWindow::of(config) {
                HintWindow::Age => (format!("A hint expires after {lifetime}."), None),
                HintWindow::Outage => {
                    (format!("A hint expires with the grace period, after {lifetime}."), None)
                }
            }
        }
        Wake::Silence => (format!("The failure detector: {}.", config.failure_detector), None),
        Wake::Unanswered(by) => {
            let by = view.name(by);
            (format!("{by} has been silent since it was sent a request."), None)
        }
        Wake::Collection => ("A tombstone is checked when it may be due for collection.".to_owned(), None),
        Wake::Transfer => ("Unacknowledged messages are resent after the timeout.".to_owned(), None),
    };
    sentences.push(said);
    before
}

fn coordinated(view: &View<'_>, request: RequestId) -> Option<u64> {
    let op = view.trace().op(request)?;
    op.coordinator.map(|(_, since)| since)
}

/// A sentence on the action that held a message back or delivered it early; `None` if no action did.
fn delay(view: &View<'_>, id: MessageId, position: u64) -> Option<String> {
    let record = view.trace().message(id);
    let manual =
        latest_action(view, position, |act| matches!(act, Act::ToMessage { message, .. } if *message == id));
    if let Some(act) = manual {
        return Some(at(view, act));
    }
    let travel = record.travel?;
    let waited = (travel.from > record.sent).then(|| travel.from.to_string())?;
    let since = held_since(view, record, travel.from_at);
    let why = since.map_or_else(String::new, |since| aside(view, since));
    let kind = text::message(view.trace(), &record.envelope.message);
    let to = view.name(record.envelope.to);
    Some(format!("The {kind} to {to} was held back until {waited}{why}."))
}

/// A clause, without its article, that says that a message was lost and why: `write from A to C was lost …`.
pub(super) fn lost(view: &View<'_>, record: &MessageRecord, loss: Loss, position: u64) -> String {
    let from = record.envelope.from;
    let to = record.envelope.to;
    let act = match loss {
        Loss::Chance | Loss::Expired | Loss::Shed => None,
        Loss::Cut => latest_action(view, position, |act| {
            if let Act::Link(change) = act {
                return change.cut == Some(true) && (change.from, change.to) == (from, to);
            }
            matches!(act, Act::Partition(_))
        }),
        Loss::Down => latest_action(view, position, |act| act.stops() == Some(to)),
        Loss::Dropped => latest_action(view, position, |act| {
            matches!(act, Act::Drop { .. } | Act::ToMessage { deed: ringside_sim::Deed::Drop, .. })
        }),
        Loss::Corrupted => latest_action(view, position, |act| matches!(act, Act::Corrupt { .. })),
    };
    let kind = text::message(view.trace(), &record.envelope.message);
    let from = view.name(from);
    let to = view.name(to);
    let why = match (loss, act) {
        (_, Some(act)) => aside(view, act),
        (Loss::Chance, None) => " to random packet loss".to_owned(),
        (Loss::Cut, None) => ", since the link was cut".to_owned(),
        (Loss::Down, None) => format!(", since {to} was down"),
        (Loss::Dropped, None) => ", since it was set to be dropped".to_owned(),
        (Loss::Corrupted, None) => ", since it was corrupted".to_owned(),
        (Loss::Shed, None) => format!(", since {to} was overloaded and shed it"),
        (Loss::Expired, None) => format!(", since it was older than the timeout when {to} came to handle it"),
    };
    format!("{kind} from {from} to {to} was lost{why}")
}
