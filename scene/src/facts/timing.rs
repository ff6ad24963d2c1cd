//! Comparison of two runs of the same requests that differ only in when the requests begin, or in how long they take. A *side* is
//! the index of a run.

use super::answer::{Flaw, Reply};
use super::{cause, delivery, writes};
use ringside_core::{Kind, NodeId, RequestId, Span, Time};
use ringside_sim::warnings::unsuspected;
use ringside_sim::{Op, Recording, Trace};

/// The most requests that one picture can draw to scale.
const MOST_REQUESTS: usize = 4;

/// A group of requests that overlap in time in at least one of two compared runs.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Period {
    pub(crate) requests: Vec<RequestId>,
    pub(crate) start: Time,
    /// The time from `start` until the group's last message has arrived in the slower run. Both runs use this length.
    pub(crate) length: Span,
}

/// Groups the requests of each of two runs into periods. `ops` pairs each request with its counterpart in the other run. `None`
/// if there are too many requests, if any answer differs, or if all durations are equal.
pub(crate) fn periods(runs: [&Recording; 2], mut ops: Vec<[&Op; 2]>) -> Option<[Vec<Period>; 2]> {
    let is_same = |[left, right]: &[&Op; 2]| {
        Reply::of(left).zip(Reply::of(right)).is_some_and(|(left, right)| !left.differs(&right))
            && Flaw::of(runs[0], left) == Flaw::of(runs[1], right)
    };
    let takes_longer = |[left, right]: &[&Op; 2]| duration(left) != duration(right);
    if ops.len() > MOST_REQUESTS || !ops.iter().all(is_same) || !ops.iter().any(takes_longer) {
        return None;
    }
    ringside_core::order::by_number(&mut ops, |[left, _]| left.start_at);
    let mut sides: [Vec<Period>; 2] = [Vec::new(), Vec::new()];
    let mut quiet = [None; 2];
    for both in ops {
        let overlaps = (0..2).any(|side| quiet[side].is_some_and(|quiet| both[side].start < quiet));
        let mut length = Span::ZERO;
        for (side, op) in both.into_iter().enumerate() {
            if !overlaps {
                sides[side].push(Period { requests: Vec::new(), start: op.start, length });
            }
            let trace = runs[side].trace();
            let period = sides[side].last_mut()?;
            let end = trace.time_of(last_position(trace, op));
            period.requests.push(op.request);
            length = length.max(period.length).max(end.since(period.start));
            quiet[side] = quiet[side].max(Some(end));
        }
        sides.iter_mut().filter_map(|side| side.last_mut()).for_each(|period| period.length = length);
    }
    Some(sides)
}

/// A get with a sloppy quorum that fails in one of two runs only because it began sooner in that run. Its coordinator did not yet
/// suspect the silent replicas, and asked no fallback. In the other run, the same coordinator reached its quorum with fallbacks.
#[derive(Clone, Debug)]
pub(crate) struct TooSoon {
    /// The index of the run in which the get fails.
    pub(crate) side: usize,
    pub(crate) earlier: Span,
    pub(crate) silent: Vec<NodeId>,
}

impl TooSoon {
    /// `None` unless the timing of the get explains its failure. `begins` has the time at which the compared story begins in each
    /// run.
    pub(crate) fn of(runs: [&Recording; 2], gets: [&Op; 2], begins: [Time; 2]) -> Option<Self> {
        let delay = |side: usize| gets[side].start.since(begins[side]).as_micros();
        let [early, late] =
            [[0, 1], [1, 0]].into_iter().find(|[early, late]| delay(*early) < delay(*late))?;
        let silent = unsuspected(runs[early], gets[early])?;
        let quorum = |side: usize| {
            let (coordinator, began) = gets[side].coordinator?;
            let replicas = runs[side].snapshot(began).owners(&gets[side].key);
            Some((coordinator, replicas, runs[side].trace().level(runs[side].setup(), gets[side])))
        };
        let (coordinator, replicas, _) = quorum(early).filter(|its| Some(its) == quorum(late).as_ref())?;
        let asked = |side: usize| {
            let sent = gets[side].sent.iter().map(move |id| &runs[side].trace().message(*id).envelope);
            sent.filter(|sent| sent.from == coordinator && sent.message.kind() == Kind::Read)
                .map(|sent| sent.to)
        };
        let is_moved = !Flaw::of(runs[late], gets[late]).is_some_and(Flaw::is_failure)
            && asked(early).all(|node| replicas.contains(&node))
            && asked(late).any(|node| !replicas.contains(&node))
            && gets[late].end.as_ref()?.replies.iter().all(|node| !silent.contains(node));
        is_moved.then(|| Self { side: early, earlier: Span::from_micros(delay(late) - delay(early)), silent })
    }
}

/// Whether a write reaches a node of a get's quorum while the get runs, or at most `delay` after it. The get might have seen the
/// write if it had begun that much later. A read repair does not count, since the get itself may have caused it.
pub(crate) fn arrives_just_after(trace: &Trace, write: &Op, get: &Op, delay: Span) -> bool {
    let Some(end) = &get.end else { return false };
    trace.messages().iter().any(|sent| {
        sent.travel.is_some_and(|way| (get.start..=end.at + delay).contains(&way.due))
            && !delivery::was_lost(sent)
            && sent.envelope.message.kind() != Kind::Repair
            && cause::counted(get).contains(&sent.envelope.to)
            && delivery::carried(&sent.envelope.message, &write.key)
                .is_some_and(|versions| writes::has(versions, write))
    })
}

/// How long the client waited for its answer.
pub(crate) fn duration(op: &Op) -> Option<Span> {
    op.end.as_ref().map(|end| end.at.since(op.start))
}

/// How long a picture of an answered request waits for its messages in flight. A slower message is a story of its own.
#[must_use]
pub fn settling_time(op: &Op) -> Span {
    /// The wait, as a multiple of the request's latency.
    const LATENCIES: u64 = 4;
    const LEAST_WAIT: Span = Span::from_millis(20);
    duration(op).unwrap_or(Span::ZERO).times(LATENCIES).max(LEAST_WAIT)
}

/// The position at which a request has its answer, and its last message has arrived or is lost.
pub(crate) fn last_position(trace: &Trace, op: &Op) -> u64 {
    let fates = op.sent.iter().filter_map(|id| Some(trace.message(*id).fate?.position));
    fates.chain(op.end.as_ref().map(|end| end.position)).fold(op.start_at, u64::max)
}
