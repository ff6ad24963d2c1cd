//! Why a request got its answer: which node decided, by which setting, which nodes were missing, and what it returned.

use super::{aside, at, chain, held_since, missed};
use crate::View;
use crate::facts::busy::is_queued;
use crate::facts::client::has_expired;
use crate::facts::delivery::{discards, has_stored};
use crate::facts::probe::probed;
use crate::facts::progress::{Answered, Progress, Slot};
use crate::facts::writes::made;
use crate::narration::{text, wording};
use ringside_core::{Kind, Level, NodeId, Note, Siblings, Versions, Wake};
use ringside_sim::Failure;
use ringside_sim::snapshot::Work;
use ringside_sim::trace::OpKind;
use ringside_sim::vocabulary::level_name;
use ringside_sim::{MessageRecord, NodeState, Op, OpEnd, OpOutcome, What, plural};

/// Explains the answer to `op` in at most `most` sentences: the causes, and then the outcome.
pub(super) fn of(view: &View<'_>, op: &Op, most: usize) -> Vec<String> {
    let end = op.end_by(view.position);
    // The request is explained as of its answer, since later events had no part in it.
    let then = View { position: end.map_or(view.position, |end| end.position), ..*view };
    let Some(progress) = Progress::of(&then, op).filter(|progress| !progress.slots.is_empty()) else {
        return without_coordinator(&then, op);
    };
    let mut outcome = match end {
        None => vec![still_waiting(&then, op, &progress)],
        Some(end) if end.outcome == OpOutcome::Ok => vec![quorum_met(&then, op, &progress)],
        Some(end) => why_failed(&then, op, &progress, end),
    };
    let mut causes = Vec::new();
    if let Some(end) = end.filter(|end| end.outcome == OpOutcome::Ok && op.kind == OpKind::Get) {
        let returned = end.returned.clone().unwrap_or_default();
        outcome.push(result_of_get(&then, &progress, &returned));
        causes.extend(missed::of(&then, op, &progress));
    }
    if let Some(end) = end.filter(|end| end.is_unavailable()) {
        causes.extend(believed_down(view, &progress, end));
    } else if end.is_none_or(|end| end.outcome != OpOutcome::Ok) {
        let silent = progress.slots.iter().filter(|slot| !has_answered(slot));
        causes.extend(silent.map(|slot| why_no_answer(&then, op, &progress, slot.answerer())));
    } else if op.kind.is_write() {
        outcome.extend(not_waited_for(&then, &progress));
    }
    causes.extend(fallback_causes(&then, op));
    // This may have happened after the answer, but the picture shows it.
    outcome.extend(unreachable_fallback(view, op));
    outcome.truncate(most);
    causes.truncate(most - outcome.len());
    [causes, outcome].concat()
}

const fn is_counted(slot: &Slot) -> bool {
    matches!(slot.answer, Answered::Counted(..))
}

/// Whether the answer of this replica, or of its fallback, has arrived, even if too late to count.
const fn has_answered(slot: &Slot) -> bool {
    matches!(slot.answer, Answered::Counted(..) | Answered::Late(_))
}

/// The quorum setting of a request: `W = 2`, with the `need` that the request began with, or a named level such as
/// `W = each-quorum`.
fn setting(view: &View<'_>, op: &Op, need: u32) -> String {
    let of = if op.kind.is_write() { "W" } else { "R" };
    let level = view.trace().level(view.setup(), op);
    if matches!(level, Level::Count(_)) {
        format!("{of} = {need}")
    } else {
        format!("{of} = {}", level_name(level))
    }
}

/// A number of responses to `op`: `2 acks` for a write, `1 answer` for a get.
pub(super) fn answers(op: &Op, number: u32) -> String {
    plural::count(number, if op.kind.is_write() { "ack" } else { "answer" })
}

/// The names of the nodes whose answers counted. The coordinator's name is followed by `itself`.
fn responders(view: &View<'_>, op: &Op, progress: &Progress) -> String {
    let name = |node: NodeId| {
        let own = if node == progress.coordinator { " itself" } else { "" };
        format!("{}{own}", view.name(node))
    };
    // A pending owner's answer can count, but `progress` does not list that node. So a finished request uses its recorded
    // replies.
    let counted = op.end_by(view.position).map_or_else(|| progress.counted(), |end| end.replies.to_vec());
    text::list(counted.into_iter().map(name).collect())
}

fn quorum_met(view: &View<'_>, op: &Op, progress: &Progress) -> String {
    let name = view.name(progress.coordinator);
    let needs = answers(op, progress.need);
    let responders = responders(view, op, progress);
    let had = if progress.need == 1 { ", and had it from " } else { ", and had them from " };
    let needed = if op.is_acknowledged_by_nobody() {
        format!("{name} had no ack by its timeout, and acknowledged the write all the same.")
    } else {
        format!("{name} decided, as the coordinator. It needed {needs}{had}{responders}.")
    };
    format!("{}: {needed}", setting(view, op, progress.need))
}

fn still_waiting(view: &View<'_>, op: &Op, progress: &Progress) -> String {
    let name = view.name(progress.coordinator);
    let needs = answers(op, progress.need);
    format!("{}: {name} needs {needs}, and has {} so far.", setting(view, op, progress.need), progress.have())
}

/// A sentence that names the replicas that the coordinator suspected when it refused the request; `None` if it suspected none.
fn believed_down(view: &View<'_>, progress: &Progress, end: &OpEnd) -> Option<String> {
    let then = view.recording.snapshot(end.position);
    let coordinator = then.nodes.get(progress.coordinator.index())?;
    let down = coordinator.beliefs(end.at).filter(|belief| !belief.up).map(|belief| belief.member);
    let asked = |node: &NodeId| progress.slots.iter().any(|slot| slot.node == *node);
    let down: Vec<NodeId> = down.filter(asked).collect();
    let were = if down.len() == 1 { "was" } else { "were" };
    (!down.is_empty()).then(|| format!("{} {were} suspected.", text::nodes(view, &down)))
}

/// For a request at `each-quorum`, one sentence for each datacenter from which too few answers came.
fn datacenters_without_quorum(view: &View<'_>, op: &Op, progress: &Progress) -> Vec<String> {
    let level = view.trace().level(view.setup(), op);
    let centres =
        view.setup().centres.iter().filter(|centre| centre.copies > 0 && level == Level::EachQuorum);
    let sentences = centres.filter_map(|centre| {
        let came = progress.counted().into_iter().filter(|node| centre.nodes.contains(node)).count();
        let needs = level.of(centre.copies);
        let one = if op.kind.is_write() { "acks" } else { "answers" };
        ((came as u32) < needs).then(|| format!("Only {came} of {needs} {one} came from {}.", centre.name))
    });
    sentences.collect()
}

/// Explains a request that failed or timed out because too few answers arrived.
fn why_failed(view: &View<'_>, op: &Op, progress: &Progress, end: &OpEnd) -> Vec<String> {
    let name = view.name(progress.coordinator);
    let limit = view.snapshot.config.timeout.to_string();
    let needs = answers(op, progress.need);
    let have = progress.have().to_string();
    if let Some(failure) = end.failure.filter(|failure| failure.is_unavailable()) {
        let available = failure.detail(op, view.setup());
        let setting = setting(view, op, progress.need);
        return vec![format!("{setting}: {name} refused it at once, since it could count on {available}.")];
    }
    let mut sentences = vec![if progress.crashed {
        format!("{name} coordinated the request, and crashed before it could answer.")
    } else if let Some(failure @ (Failure::NotRepaired { .. } | Failure::Unanswered(_))) = op.failure() {
        format!("{name} coordinated the request, but {}.", wording::failure_clause(failure, view, op, true))
    } else {
        let shortfall =
            format!("{}: {name} needed {needs}, and had {have}", setting(view, op, progress.need));
        format!("{shortfall} when its timeout of {limit} expired.")
    }];
    sentences.extend(datacenters_without_quorum(view, op, progress));
    sentences.extend(wording::no_fallback(view, op).unwrap_or_default());
    if end.outcome == OpOutcome::Unknown {
        let discards = discards(view.recording, op);
        // `kept` is set if the coordinator discarded this write and sent the winning one instead. No node ever has this write
        // then.
        let has_kept =
            |node: &NodeId| !discards.iter().any(|discard| discard.node == *node || discard.kept.is_some());
        let acked = progress.slots.iter().filter(|slot| has_answered(slot)).map(Slot::answerer);
        let stored: Vec<NodeId> =
            acked.filter(|node| has_kept(node) && has_stored(view, op, *node)).collect();
        sentences.push(if stored.is_empty() {
            "The outcome is unknown, not failed: an unacknowledged write may still have landed.".to_owned()
        } else {
            let stored = text::nodes(view, &stored);
            format!("The outcome is unknown, not failed: the write is on {stored}, and is not rolled back.")
        });
    }
    sentences
}

/// A sentence on the result of a get, and how it follows from the versions in the replies that counted.
fn result_of_get(view: &View<'_>, progress: &Progress, returned: &Siblings) -> String {
    let held = |slot: &&Slot| is_counted(slot) && slot.versions.as_ref().is_some_and(|held| !held.is_empty());
    let from: Vec<NodeId> = progress.slots.iter().filter(held).map(Slot::answerer).collect();
    let values = text::values(view, returned);
    match (from.len(), returned.versions().len()) {
        (_, 0) => "None of the nodes that answered held anything for the key.".to_owned(),
        (0, _) => format!("The answers that counted were empty, but one that did not count had {values}."),
        (1, 1) => format!("{} held {values}: that is the answer.", text::nodes(view, &from)),
        (_, 1) if view.snapshot.config.versions == Versions::LastWriteWins => {
            format!("Of the versions that {} held, {values} wins by its timestamp.", text::nodes(view, &from))
        }
        (_, 1) => format!("The newest version that {} held is {values}.", text::nodes(view, &from)),
        _ if are_concurrent(view, returned) => {
            format!("It returns siblings, {values}: their puts were concurrent.")
        }
        _ => {
            format!("It returns siblings, {values}: their vector clocks do not show that one saw another.")
        }
    }
}

fn are_concurrent(view: &View<'_>, versions: &Siblings) -> bool {
    let order = view.recording.write_order();
    let writes = || made(view.trace(), versions);
    writes().all(|one| !writes().any(|other| order.supersedes(one, other)))
}

/// One sentence for each fallback of a request: the replica that it replaced, and why.
fn fallback_causes(view: &View<'_>, op: &Op) -> Vec<String> {
    let from = op.coordinator.map_or(op.start_at, |(_, since)| since).saturating_sub(1);
    let events = view.trace().events_between(from, view.position);
    let notes = events.iter().flat_map(|event| event.notes.iter().map(|note| (&event.what, note)));
    let sentences = notes.filter_map(|(what, note)| {
        let Note::StandsIn { request, fallback, owner, believed_up, counts } = note else { return None };
        if *request != op.request {
            return None;
        }
        let fallback = view.name(*fallback);
        let owner = view.name(*owner);
        if !counts && view.trace().level(view.setup(), op) != Level::Any {
            return Some(format!(
                "{fallback} was chosen to keep a hint for {owner}, which does not count towards W."
            ));
        }
        let why = if !*believed_up {
            format!("{owner} was suspected.")
        } else if matches!(what, What::Woke(_, Wake::TimeLimit(_))) {
            format!("{owner} had been silent until the timeout.")
        } else if matches!(what, What::Woke(..)) {
            format!("{owner} had been silent for half the timeout.")
        } else {
            format!("{} had forwarded the write to it.", view.name(op.via))
        };
        Some(format!("{fallback} stood in for {owner}: {why}"))
    });
    sentences.collect()
}

/// A sentence on the first fallback that a write's coordinator chose although it could not reach it.
fn unreachable_fallback(view: &View<'_>, op: &Op) -> Option<String> {
    let (coordinator, _) = op.coordinator.filter(|_| op.kind.is_write())?;
    let messages = op.sent.iter().map(|id| view.trace().message(*id));
    let mut lost = messages.filter(|sent| {
        sent.envelope.from == coordinator
            && sent.fate.is_some_and(|fate| fate.position <= view.position && fate.lost.is_some())
    });
    lost.find_map(|write| {
        let fallback = write.envelope.to;
        let owner = view.trace().event(write.sent_at)?.notes.iter().find_map(|note| {
            let Note::StandsIn { request, fallback: chosen, owner, .. } = note else { return None };
            (*request == op.request && *chosen == fallback).then_some(*owner)
        })?;
        let then = view.recording.snapshot(write.sent_at);
        let detector = &then.nodes[coordinator.index()].mind.as_ref()?.detector;
        let is_unaware = detector.up(fallback) && !detector.avoids(fallback);
        (is_unaware && !then.reachable(coordinator, fallback)).then(|| {
            let [coordinator, fallback, owner] = [coordinator, fallback, owner].map(|node| view.name(node));
            format!(
                "{coordinator} did not know yet that {fallback} was unreachable, and chose it as the fallback for {owner}."
            )
        })
    })
}

fn not_waited_for(view: &View<'_>, progress: &Progress) -> Option<String> {
    let late: Vec<NodeId> =
        progress.slots.iter().filter(|slot| !is_counted(slot)).map(|slot| slot.node).collect();
    let verb = if late.len() == 1 { " was" } else { " were" };
    (!late.is_empty()).then(|| format!("{}{verb} not waited for.", text::nodes(view, &late)))
}

/// A sentence on why no answer from `node` has counted for `op` by the view's position.
pub(super) fn why_no_answer(view: &View<'_>, op: &Op, progress: &Progress, node: NodeId) -> String {
    let name = view.name(node);
    let outbound = (progress.coordinator, node);
    let kind = if op.kind.is_write() { Kind::Write } else { Kind::Read };
    let Some(asked) = sent(view, op, kind, outbound).last() else {
        return if node == progress.coordinator {
            format!("{name} itself had no answer to give.")
        } else {
            format!("{name} was not asked.")
        };
    };
    if !has_arrived(view, asked) {
        return text::opening(
            view,
            &format!("{}, so {name} could not answer.", state(view, asked, view.position)),
        );
    }
    let kind = if op.kind.is_write() { Kind::WriteAck } else { Kind::ReadReply };
    match sent(view, op, kind, (node, progress.coordinator)).last() {
        Some(reply) if has_arrived(view, reply) => format!("{name} answered, but that did not count."),
        Some(reply) => {
            let state = state(view, reply, view.position);
            format!("{name} was asked, but {state}.")
        }
        None => match view.state(node) {
            NodeState::Paused => format!("{name} was paused, and had not answered."),
            NodeState::Up | NodeState::Down | NodeState::Joining | NodeState::Leaving | NodeState::Left => {
                format!("{name} was asked, and sent no answer.")
            }
        },
    }
}

fn has_arrived(view: &View<'_>, message: &MessageRecord) -> bool {
    message.fate.is_some_and(|fate| fate.position <= view.position && fate.lost.is_none())
}

/// Whether the read to `node`, or its reply, is still in flight.
pub(super) fn is_in_flight(view: &View<'_>, op: &Op, (coordinator, node): (NodeId, NodeId)) -> bool {
    let reads = sent(view, op, Kind::Read, (coordinator, node));
    reads.chain(sent(view, op, Kind::ReadReply, (node, coordinator))).any(|record| {
        let over = record.fate.is_some_and(|fate| fate.position <= view.position);
        !over && record.way(view.position).is_some()
    })
}

/// The request's messages of this kind from `from` to `to` that were sent up to the view's position.
pub(super) fn sent<'a>(
    view: &View<'a>,
    op: &Op,
    kind: Kind,
    (from, to): (NodeId, NodeId),
) -> impl Iterator<Item = &'a MessageRecord> {
    let request = op.request;
    let until = view.position;
    let first = view.trace().messages().partition_point(|record| record.sent_at < op.start_at);
    view.trace().messages().range(first..).iter().take_while(move |record| record.sent_at <= until).filter(
        move |record| {
            let message = &record.envelope.message;
            (record.envelope.from, record.envelope.to) == (from, to)
                && message.kind() == kind
                && message.request() == Some(request)
        },
    )
}

/// The state of a message at a position, as a clause: `the write from A to C was held back`.
pub(super) fn state(view: &View<'_>, record: &MessageRecord, position: u64) -> String {
    let kind = text::message(view.trace(), &record.envelope.message);
    let from = view.name(record.envelope.from);
    let to = view.name(record.envelope.to);
    let what = format!("the {kind} from {from} to {to}");
    match record.fate.filter(|fate| fate.position <= position) {
        Some(fate) => match fate.lost {
            Some(loss) => format!("the {}", chain::lost(view, record, loss, fate.position)),
            None => format!("{what} had arrived"),
        },
        None if record.way(position).is_none() => {
            let since = held_since(view, record, position);
            let since = since.map_or_else(String::new, |since| aside(view, since));
            format!("{what} was held back{since}")
        }
        None if record.travel.is_some_and(|way| way.due < view.trace().time_of(position))
            && view.runs(record.envelope.to) =>
        {
            format!("{what} was waiting for {to}")
        }
        None => format!("{what} was still in flight"),
    }
}

/// Explains a request that no node has begun to coordinate.
fn without_coordinator(view: &View<'_>, op: &Op) -> Vec<String> {
    let via = view.name(op.via);
    let mut sentences = Vec::new();
    let mut forwards = view.trace().messages().iter().filter(|record| record.sent_at <= view.position);
    let forward = forwards.rfind(|record| {
        record.envelope.message.kind() == Kind::Forward
            && record.envelope.message.request() == Some(op.request)
    });
    match forward {
        Some(record) if has_arrived(view, record) => {
            sentences.push(format!("{via} forwarded the request to {}.", view.name(record.envelope.to)));
        }
        Some(record) => {
            let state = state(view, record, view.position);
            sentences.push(format!("{via} forwarded the request, but {state}."));
        }
        None if let probed @ [_, ..] = &probed(view, op)[..] => {
            sentences.push(format!(
                "{via} is not a replica, so it probed {} for a coordinator.",
                text::nodes(view, probed)
            ));
        }
        None => {
            let latest = |position, starts: bool| {
                super::latest_action(view, position, |act| {
                    (if starts { act.starts() } else { act.stops() }) == Some(op.via)
                })
            };
            let crash = latest(op.start_at, false).filter(|crash| Some(*crash) >= latest(op.start_at, true));
            match crash {
                Some(crash) => {
                    sentences.push(at(view, crash));
                    sentences.push(format!("{via} was down, so the request had no coordinator."));
                }
                None if op.end_by(view.position).is_some() && op.failure() == Some(Failure::Overloaded) => {
                    sentences
                        .push(format!("{via} was overloaded: its queue was full, so it shed the request."));
                }
                None if is_queued(view, op.via, Work::Request(op.request)) => {
                    sentences.push(format!("The request waits in the queue of {via}."));
                }
                None if view.state(op.via) == NodeState::Paused => {
                    sentences.push(format!("{via} is paused, so the request waits."));
                }
                None if has_expired(view, op) => {
                    sentences.push(format!(
                        "The request waited while {via} was paused, and {via} then discarded it as too old."
                    ));
                }
                None => {
                    sentences.push(format!("The request that reached {via} has no coordinator."));
                }
            }
        }
    }
    if let Some(error) = op.error_by(view.position, view.setup()) {
        sentences
            .push(format!("{} received an error: {error}.", text::client_first(view.client(&op.client))));
    }
    sentences
}
