//! The caption of a request: its progress, and its effect on the replicas.

use crate::facts::progress::{Progress, Slot};
use crate::narrate::Sentence;
use crate::{View, text};
use ringside_core::{Kind, Level, Message, NodeId, Note};
use ringside_sim::trace::OpKind;
use ringside_sim::vocabulary::level_name;
use ringside_sim::{Fate, Op, OpEnd, OpOutcome, Trace};

pub(crate) fn caption(view: &View<'_>, op: &Op) -> Sentence {
    let (kind, progress) = (op.kind.name(), Progress::outline(view, op));
    let Some(end) = op.end_by(view.position) else { return pending(view, op, progress.as_ref()) };
    let unit = if op.kind.is_write() { "acks" } else { "replies" };
    let short = match (end.refused(), progress) {
        (Some(why), _) if why.ends_with(" is down") => format!("{}.", text::capital(why)),
        (Some(possible), _) => format!("Only {possible} are available."),
        (None, Some(progress)) if progress.have() < progress.need => {
            format!("Only {} of {} {unit} arrived.", progress.have(), progress.need)
        }
        _ => format!("{}.", text::capital(end.error.as_deref().unwrap_or_default())),
    };
    match end.outcome {
        OpOutcome::Failed => Sentence::new(format!("The {kind} failed."), short),
        OpOutcome::Unknown => Sentence::new(format!("The {kind} timed out."), short)
            .and("It may still take effect.")
            .and(&hints(view, op))
            .and(&missed(view, op)),
        OpOutcome::Ok if op.kind.is_write() => written(view, op, end),
        OpOutcome::Ok => read(view, op, end),
    }
}

pub(crate) fn asked(op: &Op) -> String {
    let (client, key) = (text::client_first(&op.client), text::brief(op.key.as_str()));
    match &op.kind {
        OpKind::Put(value) => format!("{client} puts {key} = {}.", text::brief(value.as_str())),
        OpKind::Get | OpKind::Delete => format!("{client} {}s {key}.", op.kind.name()),
    }
}

fn pending(view: &View<'_>, op: &Op, progress: Option<&Progress>) -> Sentence {
    let lead = asked(op);
    let Some(progress) = progress else {
        let does = if op.sent.is_empty() { "does not respond" } else { "forwards it to a replica" };
        return Sentence::new(lead, format!("{} {does}.", view.name(op.via)));
    };
    let others: Vec<NodeId> =
        progress.slots.iter().map(Slot::answerer).filter(|node| *node != progress.coordinator).collect();
    let fallback = progress.slots.iter().find_map(|slot| Some((slot.fallback?, slot.node)));
    let (coordinator, kept) = (view.name(progress.coordinator), hints(view, op));
    let rest = match fallback {
        _ if !kept.is_empty() => kept,
        Some((fallback, owner)) => {
            format!("{coordinator} uses {} as the fallback for {}.", view.name(fallback), view.name(owner))
        }
        None if others.is_empty() => format!("{coordinator} coordinates."),
        None if op.kind.is_write() => format!("{coordinator} sends it to {}.", text::few(view, &others)),
        None => format!("{coordinator} asks {}.", text::few(view, &others)),
    };
    Sentence::new(lead, rest)
}

fn written(view: &View<'_>, op: &Op, end: &OpEnd) -> Sentence {
    // A write that is answered at once has had no caption that says what it is.
    let lead = if end.position == op.start_at && view.position == op.start_at {
        format!("{}, and it succeeds at once.", asked(op).trim_end_matches('.'))
    } else {
        format!("The {} succeeded.", op.kind.name())
    };
    let trouble = Sentence::new(&lead, hints(view, op)).and(&missed(view, op));
    if !trouble.rest.is_empty() {
        return trouble;
    }
    let versions = |op: &Op| Some(op.end.as_ref()?.returned.as_ref()?.versions().len());
    let mut earlier = view.begun().iter().rev().take(View::RECENT);
    let before = earlier.find(|other| other.key == op.key && other.end_by(op.start_at - 1).is_some());
    let saw_all = |before: &&Op| {
        let mut siblings = before.end.iter().flat_map(|end| &end.returned).flat_map(|found| found.versions());
        siblings.all(|version| view.trace().write_of(version).is_some_and(|write| op.saw.contains(write)))
    };
    if let Some(siblings @ 2..) = before.filter(saw_all).and_then(versions)
        && versions(op) == Some(1)
    {
        return Sentence::new(
            lead,
            format!("It supersedes the {siblings} siblings, which resolves the conflict."),
        );
    }
    let flying = receivers(view, op, Kind::Write, |fate| fate.is_none());
    let mut late = receivers(view, op, Kind::Write, |fate| fate.is_some_and(|fate| fate.lost.is_none()));
    late.retain(|node| !end.replies.contains(node));
    let others = match (&flying[..], &late[..]) {
        ([], []) => String::new(),
        ([], late) => format!("It reached {} too.", text::few(view, late)),
        (flying, _) => format!("It has not reached {} yet.", text::few(view, flying)),
    };
    Sentence::new(lead, met(view, op, end)).and(&others)
}

/// The values in an answer, each short enough for a caption.
pub(super) fn returned(end: &OpEnd) -> Vec<String> {
    end.returned.iter().flat_map(|found| found.values()).map(|value| text::brief(value.as_str())).collect()
}

fn read(view: &View<'_>, op: &Op, end: &OpEnd) -> Sentence {
    let values = returned(end);
    if values.len() > 1 {
        let listed =
            if values.len() > 3 { String::new() } else { format!(": {}", text::list(values.clone())) };
        return Sentence::new(
            format!("The get returned {} siblings{listed}.", values.len()),
            "No version vector covers another. Put a merged value to resolve them.",
        );
    }
    let stale = view.recording.missed_write(op).is_some();
    let lead =
        format!("{} returned {}.", if stale { "Stale read: the get" } else { "The get" }, text::list(values));
    let repairing = receivers(view, op, Kind::Repair, |fate| fate.is_none());
    let repaired = repaired(view, op);
    let repair = match (&repairing[..], &repaired[..]) {
        ([], []) => String::new(),
        ([], nodes) => format!("Read repair updated {}.", text::few(view, nodes)),
        (nodes, _) => format!("Read repair sends the newest version to {}.", text::few(view, nodes)),
    };
    Sentence::new(lead, met(view, op, end)).and(&repair)
}

/// The replicas that a get's read repair updates, each with the position at which it does. The coordinator repairs its own
/// copy without a message.
pub(crate) fn repairs(trace: &Trace, op: &Op) -> Vec<(NodeId, u64)> {
    /// The most events that are searched: a coordinator that crashes never finishes.
    const SEARCHED: u64 = 2_000;
    let Some((coordinator, since)) = op.coordinator.filter(|_| !op.kind.is_write()) else {
        return Vec::new();
    };
    let events =
        (since..since + SEARCHED).map_while(|position| Some((position, super::event(trace, position)?)));
    let notes = events.flat_map(|(position, event)| event.notes.iter().map(move |note| (position, note)));
    let mut open = notes
        .take_while(|(_, note)| !matches!(note, Note::Finished { request, .. } if *request == op.request));
    let own = open.find(|(_, note)| matches!(note, Note::Repairs { request, to, .. } if (*request, *to) == (op.request, coordinator)));
    let sent = op
        .sent
        .iter()
        .map(|id| trace.message(*id))
        .filter(|sent| sent.envelope.message.kind() == Kind::Repair);
    let others = sent
        .filter_map(|sent| Some((sent.envelope.to, sent.fate.filter(|fate| fate.lost.is_none())?.position)));
    own.map(|(position, _)| (coordinator, position)).into_iter().chain(others).collect()
}

/// The replicas that a get's read repair has updated so far.
pub(super) fn repaired(view: &View<'_>, op: &Op) -> Vec<NodeId> {
    let mut nodes: Vec<NodeId> = repairs(view.trace(), op)
        .into_iter()
        .filter(|(_, at)| *at <= view.position)
        .map(|(node, _)| node)
        .collect();
    nodes.sort_unstable();
    nodes.dedup();
    nodes
}

/// `B and C acked, which meets W = 2.`
fn met(view: &View<'_>, op: &Op, end: &OpEnd) -> String {
    let (did, letter) = if op.kind.is_write() { ("acked", "W") } else { ("replied", "R") };
    let level = match view.trace().level(view.setup(), op) {
        // While N is being raised, a request waits for fewer answers than the settings say.
        Level::Count(count) => count.min(end.replies.len() as u32).to_string(),
        named @ (Level::Any
        | Level::One
        | Level::Quorum
        | Level::All
        | Level::LocalOne
        | Level::LocalQuorum
        | Level::EachQuorum) => level_name(named),
    };
    format!("{} {did}, which meets {letter} = {level}.", text::few(view, &end.replies))
}

/// The receivers of the request's messages of one kind whose fate so far is as wanted.
fn receivers(view: &View<'_>, op: &Op, kind: Kind, wanted: fn(Option<Fate>) -> bool) -> Vec<NodeId> {
    let sent =
        op.sent.iter().map(|id| view.trace().message(*id)).filter(|message| message.sent_at <= view.position);
    let mut nodes = Vec::new();
    for message in sent.filter(|message| message.envelope.message.kind() == kind) {
        if wanted(message.fate.filter(|fate| fate.position <= view.position))
            && !nodes.contains(&message.envelope.to)
        {
            nodes.push(message.envelope.to);
        }
    }
    nodes
}

fn hints(view: &View<'_>, op: &Op) -> String {
    let stored = op.hinted.iter().filter(|(_, since)| *since <= view.position);
    let (mut holders, mut owners) = (Vec::new(), Vec::new());
    for (hint, _) in stored {
        // A coordinator may hold hints for several replicas.
        for (nodes, node) in [(&mut holders, hint.holder), (&mut owners, hint.owner)] {
            if !nodes.contains(&node) {
                nodes.push(node);
            }
        }
    }
    let stores = match (holders.len(), owners.len()) {
        (0, _) => return String::new(),
        (1, 1) => "stores it as a hint",
        (1, _) => "stores it as hints",
        _ => "store it as hints",
    };
    format!("{} {stores} for {}.", text::few(view, &holders), text::few(view, &owners))
}

/// The replicas for which a write is neither stored nor in flight.
fn unreached(view: &View<'_>, op: &Op) -> Vec<NodeId> {
    let Some(progress) = Progress::outline(view, op).filter(|_| op.kind.is_write()) else {
        return Vec::new();
    };
    let reaches = |node: NodeId| {
        op.sent.iter().map(|id| view.trace().message(*id)).any(|message| {
            let lost = message.fate.is_some_and(|fate| fate.lost.is_some() && fate.position <= view.position);
            let meant = matches!(message.envelope.message, Message::Write { hint_for, .. } if hint_for.unwrap_or(message.envelope.to) == node);
            meant && !lost && message.sent_at <= view.position
        })
    };
    let hinted =
        |node: NodeId| op.hinted.iter().any(|(hint, since)| hint.owner == node && *since <= view.position);
    let replicas = progress.slots.iter().map(|slot| slot.node);
    replicas.filter(|node| *node != progress.coordinator && !reaches(*node) && !hinted(*node)).collect()
}

fn missed(view: &View<'_>, op: &Op) -> String {
    let nodes = unreached(view, op);
    if nodes.is_empty() {
        return String::new();
    }
    let mut together = view.begun().iter().rev().take_while(|other| other.start == op.start);
    let more = match together.find(|other| other.key != op.key && unreached(view, other) == nodes) {
        Some(other) => format!(", and also a write to “{}”", text::brief(other.key.as_str())),
        None => String::new(),
    };
    format!("{} missed it{more}.", text::few(view, &nodes))
}
