//! The pace of messages: slow enough to follow each, and skipping the time in which none is in flight.

use super::pace::{LONGEST_SUSPICION, Leg, micros};
use crate::run::Run;
use ringside_core::{NodeId, Span};
use ringside_sim::lesson::Spot;
use ringside_sim::{MessageId, MessageRecord};

/// How long a message is seen in flight. All durations here are real milliseconds.
pub(super) const HOP: f64 = 1_000.0;
/// The same for a message of a request to or from a slow node.
const SLOW_HOP: f64 = 2_500.0;
/// The longest that the messages of one beat take together, unless one of them is slow.
const MESSAGES: f64 = 4_000.0;
/// In a story of nothing but gossip: how long a message with news is seen in flight, and how many are followed from beat to beat.
const GOSSIP_HOP: f64 = 800.0;
const GOSSIP_FOLLOWED: usize = 12;
/// How long a skip takes: long enough to notice it.
pub(super) const SKIP: f64 = 700.0;
/// Idle time below this many simulated µs passes without notice.
const IDLE: f64 = 20_000.0;
/// The most messages of a beat that the pace follows. No picture draws more of them individually.
const MOST_FOLLOWED: usize = 64;

/// The way of a message.
#[derive(Clone, Copy)]
pub(super) struct Flight {
    /// When it leaves and when it arrives, in simulated µs.
    from: f64,
    to: f64,
    /// For how long it is seen, unless a quicker message slows the clock further.
    hop: f64,
}

impl Flight {
    pub(super) const fn between(from: f64, to: f64) -> Self {
        Self { from, to, hop: HOP }
    }

    fn of(message: &MessageRecord) -> Option<Self> {
        let way = message.travel?;
        Some(Self::between(
            micros(way.from),
            micros(message.fate.map_or(way.due, |fate| fate.at.min(way.due))),
        ))
    }
}

/// The ways of the followed messages. A lesson has its own time limit, so its slow messages get no more time than others.
pub(super) fn flights(
    run: &Run,
    from: Spot,
    to: Spot,
    is_followed: impl Fn(MessageId) -> bool,
) -> Vec<Flight> {
    let trace = run.recording().trace();
    let snapshot = run.snapshot_at(from.position);
    let sent = |position: u64| trace.messages().partition_point(|message| message.sent_at <= position) as u32;
    let ids =
        snapshot.under_way.iter().copied().chain((sent(from.position)..sent(to.position)).map(MessageId));
    let is_slow = |node: NodeId| snapshot.nodes[node.index()].slow > 1 && !run.recording().is_of_lesson();
    let flight = |message: &MessageRecord| {
        let envelope = &message.envelope;
        let lags = envelope.message.request().is_some() && (is_slow(envelope.from) || is_slow(envelope.to));
        Some(Flight { hop: if lags { SLOW_HOP } else { HOP }, ..Flight::of(message)? })
    };
    ids.filter(|id| is_followed(*id)).filter_map(|id| flight(trace.message(id))).take(MOST_FOLLOWED).collect()
}

/// The legs of a story of nothing but gossip: slow while one of the last messages with news is in flight, and otherwise in
/// real time, or faster if that would take long.
pub(super) fn follow_gossip(messages: &[&MessageRecord], start: f64, end: f64) -> Vec<Leg> {
    let followed = &messages[messages.len().saturating_sub(GOSSIP_FOLLOWED)..];
    let flights: Vec<_> = followed.iter().filter_map(|message| Flight::of(message)).collect();
    let haste = ((end - start) / 1_000.0 / LONGEST_SUSPICION).max(1.0);
    let mut legs = hops(&flights, start, end);
    let mut now = start;
    for leg in &mut legs {
        leg.lasts = match leg.skips {
            Some(_) => (leg.until - now) / 1_000.0 / haste,
            None => leg.lasts * GOSSIP_HOP / HOP,
        };
        leg.skips = leg.skips.filter(|_| haste > 1.0);
        now = leg.until;
    }
    legs
}

/// The [`hops`] from `now` to `end`, sped up if they would take longer than [`MESSAGES`] together.
pub(super) fn follow(flights: &[Flight], now: f64, end: f64) -> Vec<Leg> {
    let mut legs = hops(flights, now, end);
    let longest = MESSAGES * flights.iter().map(|flight| flight.hop / HOP).fold(1.0, f64::max);
    let excess = (legs.iter().map(|leg| leg.lasts).sum::<f64>() / longest).max(1.0);
    legs.iter_mut().for_each(|leg| leg.lasts /= excess);
    legs
}

/// The legs from `now` to `end`: slow enough to follow the fastest message in flight, and skipping while none is in flight.
pub(super) fn hops(flights: &[Flight], mut now: f64, end: f64) -> Vec<Leg> {
    let mut legs = Vec::new();
    while now < end {
        let until = flights.iter().flat_map(|it| [it.from, it.to]).filter(|at| *at > now).fold(end, f64::min);
        let flying = flights.iter().filter(|it| it.from <= now && now < it.to);
        let (lasts, skips) =
            match flying.map(|it| it.hop * (until - now) / (it.to - it.from)).reduce(f64::max) {
                Some(lasts) => (lasts, None),
                None if until - now < IDLE => (0.0, None),
                None => (SKIP, Some(Span::from_micros((until - now) as u64))),
            };
        legs.push(Leg { until, lasts, skips });
        now = until;
    }
    legs
}
