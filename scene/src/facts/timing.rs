//! Two runs of the same requests that differ only in how long those take.

use super::answer::{Flaw, Reply};
use ringside_core::{RequestId, Span, Time};
use ringside_sim::{Op, Recording, Trace};

/// The most requests that one picture can draw to scale.
const MOST: usize = 4;

/// Requests that overlap in time on either side.
#[derive(Clone, Debug)]
pub(crate) struct Period {
    pub(crate) requests: Vec<RequestId>,
    pub(crate) start: Time,
    /// The time until their last message has arrived on the slower side. It is the same for both sides.
    pub(crate) length: Span,
}

/// The periods of each side, given their corresponding requests. `None` if an answer differs, or no duration does.
pub(crate) fn periods(runs: [&Recording; 2], mut ops: Vec<[&Op; 2]>) -> Option<[Vec<Period>; 2]> {
    let is_same = |[left, right]: &[&Op; 2]| {
        Reply::of(left).zip(Reply::of(right)).is_some_and(|(left, right)| !left.differs(&right))
            && Flaw::of(runs[0], left) == Flaw::of(runs[1], right)
    };
    let takes_longer = |[left, right]: &[&Op; 2]| duration(left) != duration(right);
    if ops.len() > MOST || !ops.iter().all(is_same) || !ops.iter().any(takes_longer) {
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
            let (trace, period) = (runs[side].trace(), sides[side].last_mut()?);
            let end = trace.time_of(last_position(trace, op));
            period.requests.push(op.request);
            length = length.max(period.length).max(end.since(period.start));
            quiet[side] = quiet[side].max(Some(end));
        }
        sides.iter_mut().filter_map(|side| side.last_mut()).for_each(|period| period.length = length);
    }
    Some(sides)
}

/// How long the client waited for its answer.
pub(crate) fn duration(op: &Op) -> Option<Span> {
    op.end.as_ref().map(|end| end.at.since(op.start))
}

/// The position at which a request has its answer, and its last message has arrived or is lost.
pub(crate) fn last_position(trace: &Trace, op: &Op) -> u64 {
    let fates = op.sent.iter().filter_map(|id| Some(trace.message(*id).fate?.position));
    fates.chain(op.end.as_ref().map(|end| end.position)).fold(op.start_at, u64::max)
}
