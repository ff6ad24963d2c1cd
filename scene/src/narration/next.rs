//! What can happen next at the view's moment: messages that may arrive in any order, timers that will fire, and steps of the
//! scenario.

use crate::View;
use crate::facts::busy::is_queued;
use crate::facts::transit::{Stand, under_way};
use crate::narration::text;
use ringside_core::order::by_number;
use ringside_core::{NodeId, Time, Wake};
use ringside_sim::snapshot::Work;
use ringside_sim::{MessageId, NodeState, What, When};

/// Everything that can happen next.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Next {
    /// The messages that are held, then those in flight in the order of their arrival.
    pub messages: Vec<Carried>,
    /// Timers of nodes and the next step of the scenario, ordered by time. Each is certain to happen unless an earlier event
    /// cancels it.
    pub sure: Vec<Sure>,
}

/// A message that is held or in flight.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Carried {
    /// The message's id.
    pub id: MessageId,
    /// The message's kind, sender and receiver, as in `ack B → D`.
    pub told: String,
    /// When the message arrives; `None` while it is held.
    pub due: Option<Time>,
}

/// A timer or a scenario step that is scheduled for a fixed time.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Sure {
    /// The time for which it is scheduled.
    pub at: Time,
    /// The event, as in `D: gossip round`.
    pub told: String,
}

impl Next {
    /// What can happen next in this view.
    #[must_use]
    pub fn of(view: &View<'_>) -> Self {
        let mut messages: Vec<Carried> = under_way(view).iter().filter_map(|at| carried(view, at)).collect();
        by_number(&mut messages, |message| message.due.map_or(0, |due| due.as_micros() + 1));
        let timers = view.snapshot.nodes.iter().filter_map(|node| {
            let (at, wake) = node.wake?;
            Some(Sure { at, told: format!("{}: {}", node.name, timer(view, wake)) })
        });
        let mut sure: Vec<Sure> = timers.collect();
        sure.extend(step(view));
        by_number(&mut sure, |sure| sure.at.as_micros());
        Self { messages, sure }
    }
}

fn carried(view: &View<'_>, (id, stand): &(MessageId, Stand)) -> Option<Carried> {
    let message = view.trace().message(*id);
    let envelope = &message.envelope;
    let due = match stand {
        Stand::Held => None,
        Stand::Moving(_) => Some(message.way(view.position)?.due),
        Stand::Lost(..) | Stand::Absent => return None,
    };
    // A message that waits at a paused or busy node is no longer in flight.
    let waits = view.state(envelope.to) == NodeState::Paused && due.is_some_and(|due| due <= view.now)
        || is_queued(view, envelope.to, Work::Message(*id));
    let kind = text::message(view.trace(), &envelope.message);
    let told = format!("{kind} {} → {}", view.name(envelope.from), view.name(envelope.to));
    (!waits).then_some(Carried { id: *id, told, due })
}

/// The next step of the scenario that has an absolute time.
fn step(view: &View<'_>) -> Option<Sure> {
    let acts = view.trace().acts().take_while(|(position, _)| *position <= view.position);
    let last = acts
        .filter_map(|(_, event)| if let What::Act { step, .. } = event.what { step } else { None })
        .last();
    let now = view.trace().time_of(view.position);
    let to_come = |at: Time, index: u32| at > now || (at == now && last.is_none_or(|last| index > last));
    let steps = (0..).zip(&view.recording.scenario().steps).filter_map(|(index, step)| match step.when {
        When::At(at) if to_come(at, index) => Some((at, step)),
        When::At(_) | When::After { .. } | When::AfterPrevious(_) => None,
    });
    let (at, step) = steps.min_by_key(|(at, _)| *at)?;
    Some(Sure { at, told: format!("the scenario: {}", step.act.name()) })
}

/// What a node's timer is for, in a few words: `gossip round`.
#[must_use]
pub(crate) fn timer(view: &View<'_>, wake: Wake) -> String {
    let of = |request| view.trace().op(request).map_or("a request", |op| &op.id);
    match wake {
        Wake::HalfTime(request) if view.trace().op(request).is_some_and(|op| !op.kind.is_write()) => {
            format!("a further read for {}", of(request))
        }
        Wake::SlowRead(request) => format!("a speculative retry of {}", of(request)),
        Wake::HalfTime(request) => format!("half the timeout of {}", of(request)),
        Wake::TimeLimit(request) => format!("the timeout of {}", of(request)),
        Wake::Gossip => "gossip round".to_owned(),
        Wake::Silence => "failure detector check".to_owned(),
        Wake::Unanswered(by) => format!("no answer from {}", view.name(by)),
        Wake::Handoff(owner) => format!("hint replay to {}", view.name(owner)),
        Wake::HintExpiry => "a hint expires".to_owned(),
        Wake::AntiEntropy => "compares its replicas".to_owned(),
        Wake::SecondPass => "the second pass of its repair".to_owned(),
        Wake::Collection => "a tombstone is due".to_owned(),
        Wake::Transfer => "resends a range".to_owned(),
    }
}

/// The nodes that are running, and so can be crashed next.
#[must_use]
pub fn running(view: &View<'_>) -> Vec<NodeId> {
    view.snapshot.nodes.iter().filter(|node| node.runs()).map(|node| node.id).collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::Selection;
    use ringside_sim::{Recording, Scenario};

    fn view_at<T>(run: &Recording, position: u64, look: impl FnOnce(&View<'_>) -> T) -> T {
        let (snapshot, selection) = (run.snapshot(position), Selection::default());
        let now = run.trace().time_of(position);
        look(&View { recording: run, snapshot: &snapshot, position, now, selection: &selection })
    }

    fn run(name: &str) -> Recording {
        let mut run =
            Recording::new(Scenario::parse(ringside_sim::scenario::builtin(name).unwrap()).unwrap());
        run.run_to_end();
        run
    }

    #[test]
    fn what_happens_was_among_what_could() {
        for name in ["stale-read", "unknown", "hinted-handoff", "sandbox", "read-repair"] {
            let run = run(name);
            for position in 0..run.len() {
                let next = view_at(&run, position, Next::of);
                let event = &run.trace().events()[position as usize];
                let told = |sure: &Sure| sure.at == event.at;
                let predicted = match event.what {
                    What::Delivered(id) | What::Lost(id, _) | What::Waits(id) | What::Queued(id) => {
                        let first = next.messages.iter().find(|message| message.due.is_some());
                        let there = next.messages.iter().any(|message| message.id == id);
                        there && first.is_some_and(|first| first.due == Some(event.at))
                    }
                    What::Woke(..) => next.sure.iter().any(told),
                    What::Act { .. }
                    | What::Asked(..)
                    | What::Took(..)
                    | What::RequestQueued(..)
                    | What::RequestShed(..)
                    | What::Expired(..)
                    | What::GaveUp(_) => true,
                };
                assert!(predicted, "{name}, {position}: {event:?} was not in {next:?}");
            }
        }
    }

    #[test]
    fn messages_that_are_held_stand_first_and_the_others_as_they_would_arrive() {
        let run = run("stale-read");
        let mut held = 0;
        for position in 0..run.len() {
            let next = view_at(&run, position, Next::of);
            let dues: Vec<Option<Time>> = next.messages.iter().map(|message| message.due).collect();
            assert!(dues.is_sorted(), "{dues:?}");
            held += dues.iter().filter(|due| due.is_none()).count();
        }
        assert!(held > 0, "the scenario holds a write");
    }
}
