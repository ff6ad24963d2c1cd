//! The outcome of a manual action. Playback runs until the outcome is visible, and pauses there.

mod aim;

pub(super) use aim::Aim;
pub(crate) use aim::{Extent, end_of_rebalancing};

use ringside_core::{Kind, RequestId, Time};
use ringside_scene::text;
use ringside_sim::{Act, MessageId, MessageRecord, Op, Recording, What};

/// The event that shows that a manual action has had its effect.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Outcome {
    /// The client of this request has its answer.
    Answered(RequestId),
    /// The request is answered, and its late replies and repairs have arrived. In a lesson they are part of the story.
    Settled(RequestId),
    /// At position `to`, the request has finished and its hints are stored.
    Finished { request: RequestId, to: u64 },
    /// At this position, the hints for a node that is reachable again are delivered and deleted.
    HandedOff(u64),
    /// At this position, the nodes also trust each other again.
    Recovered(u64),
    /// The messages that the action sent or released have arrived or are lost. With no messages, the outcome is immediate.
    Arrived(Vec<MessageId>),
    /// The last request has ended of the workload that begins at position `from`.
    Served { from: u64 },
    /// By position `to`, the nodes that came back at position `from` have received every write that they missed.
    CaughtUp { from: u64, to: u64 },
    /// The membership change is complete at this position.
    Rebalanced(u64),
    /// At this position, a higher N is in effect, and the stage turns to its worst case.
    Raised(u64),
    /// The clock has reached this position, such as a stop of an experiment or the failure of a requirement.
    Reached(u64),
    /// At this position, nodes have noticed a change, or the cluster has nothing more to do by itself.
    Noticed(u64),
    /// It is time for the next action of a task.
    Due(Time),
}

impl Outcome {
    /// The outcome of the action that leads to `position`. The outcome of a crash is immediate, since the other nodes may take seconds to
    /// detect it.
    pub(crate) fn of(recording: &Recording, position: u64) -> Self {
        let trace = recording.trace();
        if let Some(What::Act { request: Some(request), .. }) = trace.event(position).map(|event| &event.what)
        {
            return Self::Answered(*request);
        }
        match trace.act_at(position) {
            Some(Act::Workload(_)) => Self::Served { from: position },
            // Only these actions wait for their messages. After the others, traffic continues for as long as the cluster runs.
            Some(
                Act::Release(_)
                | Act::ToMessage { .. }
                | Act::Duplicate { .. }
                | Act::Replay { .. }
                | Act::Repair(_),
            ) => {
                let set_out =
                    |record: &MessageRecord| record.travel.is_some_and(|way| way.from_at == position);
                let messages = (0..).zip(trace.messages()).filter(|(_, record)| set_out(record));
                Self::Arrived(messages.map(|(id, _)| MessageId(id)).collect())
            }
            _ => Self::Arrived(Vec::new()),
        }
    }

    /// The position at which the outcome is reached; `None` if the run is not simulated that far.
    pub(crate) fn position(&self, recording: &Recording) -> Option<u64> {
        let trace = recording.trace();
        let shows = match self {
            Self::Answered(request) => trace.op(*request).and_then(|op| Some(op.end.as_ref()?.position)),
            Self::Settled(request) => trace.op(*request).and_then(|op| settled(recording, op)),
            Self::Arrived(messages) => {
                messages.iter().try_fold(0, |last: u64, id| Some(last.max(arrived(recording, *id)?)))
            }
            Self::Served { from } => recording.load_period(*from).and_then(|period| period.ends),
            Self::Finished { to, .. }
            | Self::HandedOff(to)
            | Self::Recovered(to)
            | Self::Raised(to)
            | Self::CaughtUp { to, .. }
            | Self::Rebalanced(to)
            | Self::Noticed(to)
            | Self::Reached(to) => Some(*to),
            Self::Due(at) => (recording.ended() >= *at).then(|| recording.position_at(*at)),
        };
        shows.or_else(|| recording.story_is_over().then(|| recording.len()))
    }

    /// The time of the outcome, given that it is reached at position `to`.
    pub(crate) fn time(&self, recording: &Recording, to: u64) -> Time {
        if let Self::Due(at) = self { *at } else { recording.trace().time_of(to) }
    }

    /// A status sentence for the outcome, reached at position `to`; `None` if the narration already says enough.
    fn report(&self, recording: &Recording, to: u64) -> Option<String> {
        let trace = recording.trace();
        match self {
            Self::Answered(request) | Self::Settled(request) | Self::Finished { request, .. } => {
                how_it_ended(trace.op(*request)?)
            }
            Self::CaughtUp { from, .. } => Some(format!(
                "Catching up took {}.",
                text::rounded(trace.time_of(to).since(trace.time_of(*from)))
            )),
            Self::Arrived(_)
            | Self::Served { .. }
            | Self::HandedOff(_)
            | Self::Recovered(_)
            | Self::Raised(_)
            | Self::Due(_)
            | Self::Rebalanced(_)
            | Self::Noticed(_)
            | Self::Reached(_) => None,
        }
    }

    /// The status line during playback to this outcome.
    const fn awaited(&self) -> &'static str {
        match self {
            Self::Answered(_) | Self::Settled(_) | Self::Finished { .. } => {
                "Playing until the client has its answer."
            }
            Self::Arrived(_) => "Playing until the messages have arrived.",
            Self::Served { .. } => "Playing until the last request has ended.",
            Self::HandedOff(_) => "Playing until the hints are delivered.",
            Self::CaughtUp { .. } => "Playing until the replicas have caught up.",
            Self::Recovered(_) => "Playing until the nodes have noticed the change.",
            Self::Rebalanced(_) | Self::Raised(_) => "Playing until the keys have moved.",
            Self::Due(_) | Self::Noticed(_) | Self::Reached(_) => "Playing.",
        }
    }
}

/// The position at which a request is answered and its messages have arrived; `None` while it is pending. Messages that
/// take much longer than the answer are left out.
pub(crate) fn settled(recording: &Recording, op: &Op) -> Option<u64> {
    let end = op.end.as_ref()?;
    let long = ringside_scene::settling_time(op);
    let fates = op.sent.iter().filter_map(|id| recording.trace().message(*id).fate);
    let near = fates.filter(|fate| fate.at <= end.at + long).map(|fate| fate.position);
    near.chain([end.position]).max()
}

/// The position at which a message is no longer in flight; `None` if that is not simulated yet.
fn arrived(recording: &Recording, id: MessageId) -> Option<u64> {
    let message = recording.trace().message(id);
    match (message.fate, message.travel) {
        // An exchange of anti-entropy is followed to its end.
        (Some(fate), _) if fate.lost.is_none() && message.envelope.message.kind() == Kind::Merkle => {
            let answers = &recording.trace().events()[fate.position as usize - 1].sent;
            answers.iter().try_fold(fate.position, |last, id| Some(last.max(arrived(recording, *id)?)))
        }
        (Some(fate), _) => Some(fate.position),
        // The message is past due: it waits at a paused node.
        (None, Some(way)) if way.due < recording.ended() => Some(recording.position_at(way.due)),
        (None, Some(_)) => None,
        // The message is held, so there is no arrival to wait for.
        (None, None) => Some(0),
    }
}

/// Whether an action can make the owner of a hint reachable.
pub(crate) const fn recovers(act: &Act) -> bool {
    act.starts().is_some() || matches!(act, Act::Resume(_) | Act::Heal)
}

/// How a request ended, as a sentence; `None` while it is pending.
pub(crate) fn how_it_ended(op: &Op) -> Option<String> {
    let end = op.end.as_ref()?;
    let took = end.at.since(op.start);
    Some(format!("{} {} {}: {} after {took}.", op.id, op.kind.name(), op.key, end.outcome.name()))
}
