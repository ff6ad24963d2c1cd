//! Facts about a run that both the narration and the views need. These modules import from neither.

pub(crate) mod answer;
pub(crate) mod balance;
pub(crate) mod belief;
pub(crate) mod busy;
pub(crate) mod cause;
pub(crate) mod client;
pub(crate) mod close_up;
pub(crate) mod delivery;
pub(crate) mod demand;
pub(crate) mod descent;
pub(crate) mod difference;
pub(crate) mod exchange;
pub(crate) mod faults;
pub(crate) mod filler;
pub(crate) mod flow;
pub(crate) mod fork;
pub(crate) mod grid;
pub(crate) mod harm;
pub(crate) mod hidden_causes;
pub(crate) mod hint;
pub(crate) mod incidents;
pub(crate) mod lack;
pub(crate) mod lag;
pub(crate) mod latency;
pub(crate) mod levels;
pub(crate) mod load;
pub(crate) mod loss;
pub(crate) mod mending;
pub(crate) mod missed;
pub(crate) mod modulo;
pub(crate) mod movement;
pub(crate) mod news;
pub(crate) mod overload;
pub(crate) mod probe;
pub mod progress;
pub(crate) mod race;
pub(crate) mod reach;
pub(crate) mod recovery;
pub(crate) mod relay;
pub(crate) mod relief;
pub(crate) mod replicas;
pub(crate) mod rows;
pub(crate) mod sample;
pub(crate) mod scaling;
pub(crate) mod series;
pub(crate) mod sharing;
pub(crate) mod siblings;
pub(crate) mod sites;
pub(crate) mod situation;
pub(crate) mod slow_requests;
pub(crate) mod small;
pub(crate) mod spread;
pub(crate) mod stale;
pub(crate) mod swap;
pub(crate) mod tally;
pub(crate) mod timing;
pub(crate) mod totals;
pub(crate) mod transit;
pub(crate) mod updates;
pub(crate) mod versions;
pub(crate) mod wait;
pub(crate) mod walk;
pub(crate) mod whereabouts;
pub(crate) mod wiped;
pub(crate) mod writes;

use ringside_core::{Key, RequestId, Wake};
use ringside_sim::{Act, Event, MessageId, Op, OpOutcome, Recording, Trace, What};

/// The maximum number of earlier requests to search, where searching the whole run would take too long for one frame.
const SEARCHED: usize = 256;
/// The maximum number of earlier requests, of all keys, among which those of one key are sought.
const SEARCHED_OF_ALL_KEYS: usize = SEARCHED * 8;

/// The latest requests of a key that began before a position, the latest first. Preloaded data counts as written.
pub(crate) fn before<'a>(
    trace: &'a Trace,
    key: &'a Key,
    position: u64,
) -> impl Iterator<Item = &'a Op> + Clone {
    let begun = trace.ops().range(..trace.ops().partition_point(|op| op.start_at < position));
    begun.iter().rev().take(SEARCHED_OF_ALL_KEYS).filter(move |op| op.key == *key).take(SEARCHED)
}

/// Whether a request had succeeded at a position.
pub(crate) fn succeeded(op: &Op, position: u64) -> bool {
    op.end_by(position).is_some_and(|end| end.outcome == OpOutcome::Ok)
}

/// The steps of a run's scenario and its manual actions, whether or not they have happened.
pub(crate) fn actions(recording: &Recording) -> impl Iterator<Item = &Act> {
    let steps = recording.scenario().steps.iter().map(|step| &step.act);
    steps.chain(recording.acts().iter().map(|placed| &placed.act))
}

/// Whether a run has no lesson, no step and no manual action, other than notes.
pub(crate) fn is_uneventful(recording: &Recording) -> bool {
    !recording.is_of_lesson()
        && !recording.has_scripted_actions()
        && recording.acts().iter().all(|placed| placed.act == Act::Note)
}

/// Whether the user made the action at a position. A scenario's step is not manual, even if it is replayed under a reader's
/// choices.
pub(crate) fn is_manual(recording: &Recording, position: u64) -> bool {
    recording.own_acts().binary_search_by_key(&position, |placed| placed.after + 1).is_ok()
}

/// The request that an event belongs to.
pub(crate) fn request_of(trace: &Trace, event: &Event) -> Option<RequestId> {
    let of_message = |id: MessageId| trace.messages().get(id.0 as usize)?.envelope.message.request();
    let request = match event.what {
        What::Delivered(id) | What::Waits(id) | What::Queued(id) | What::Lost(id, _) => of_message(id),
        What::Act { ref act, .. } if let Act::ToMessage { message, .. } = **act => of_message(message),
        What::Woke(_, Wake::TimeLimit(request) | Wake::HalfTime(request) | Wake::SlowRead(request))
        | What::GaveUp(request)
        | What::Asked(_, request)
        | What::Expired(_, request)
        | What::RequestQueued(_, request)
        | What::RequestShed(_, request)
        | What::Took(_, request) => Some(request),
        What::Act { request, .. } => request,
        What::Woke(..) => None,
    };
    event.answers.last().map(|(answered, _)| *answered).or(request)
}
