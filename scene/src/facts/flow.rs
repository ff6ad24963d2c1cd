//! The *flow* of a workload: a sample of its real messages, each of which travels for long enough to be seen.
//!
//! A true hop is shorter than a frame. So a message departs when it was sent, and then takes a *hop* of about half a second of
//! playback. The flow depends only on the run and the moment.

use super::busy::capacity_under_load;
use super::is_manual;
use super::load::{Schedule, load_duration, scripted_playing_time};
use super::probe::is_probe;
use super::transit::part;
use crate::View;
use ringside_core::order::sort;
use ringside_core::{Kind, Span, Time};
use ringside_sim::trace::{Loss, Travel};
use ringside_sim::{MessageId, MessageRecord, Op};
use std::ops::Range;

/// The playback time of the quickest hop.
const HOP: Span = Span::from_millis(500);
/// A slow message takes up to this many further hops, and half of those if its true delay is [`SLOW`].
const SLOWNESS: f64 = 1.5;
const SLOW: Span = Span::from_millis(40);
/// A message is looked for up to this many hops after it was sent, which covers a slow one after a slow forward.
const LOOKBACK: u64 = 5;
/// Background work is sampled by *slots* of time, of which a hop has this many.
const SLOTS: u64 = 3;
/// How many messages of each kind depart in a slot. Hints and transfers come in bursts, from several nodes at once.
const BACKGROUND: [(Kind, Cargo, usize); 5] = [
    (Kind::Gossip, Cargo::Gossip, 1),
    (Kind::Merkle, Cargo::Repair, 1),
    (Kind::Repair, Cargo::Repair, 1),
    (Kind::Transfer, Cargo::Transfer, 3),
    (Kind::Hint, Cargo::Hint, 3),
];

/// The share of its messages that a flow keeps if nodes have a capacity, whose queues need the room.
const AMONG_QUEUES: f64 = 0.35;

/// What a travelling mark stands for.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Cargo {
    /// A write, or a forwarded put or delete.
    Write,
    /// A read, or a forwarded get.
    Read,
    Hint,
    /// A read repair, or a message of anti-entropy.
    Repair,
    Transfer,
    Gossip,
}

pub(crate) struct Flow {
    /// From each of these times on, one request in that many is sampled.
    samples: Vec<(Time, usize)>,
    /// The simulated time of the quickest hop.
    hop: Span,
    /// The time at which the period of load began.
    since: Time,
    /// The share of the usual number of messages that travel.
    density: f64,
}

/// A message on its slowed way.
pub(crate) struct Traveller<'a> {
    pub(crate) id: MessageId,
    pub(crate) message: &'a MessageRecord,
    pub(crate) cargo: Cargo,
    /// The share of its time that has passed, from 0 to 1.
    pub(crate) progress: f64,
    pub(crate) end: End,
}

/// How a message's way ends.
#[derive(Clone, Copy)]
pub(crate) enum End {
    Arrives,
    /// Its receiver is paused.
    Waits,
    Lost(Loss),
}

impl Flow {
    /// The flow in which up to about `most` messages of requests travel at a time; `None` unless the run is under load.
    pub(crate) fn of(view: &View<'_>, most: f64) -> Option<Self> {
        let run = view.recording;
        let duration = load_duration(run, view.position)?;
        let begins = run.load_period(view.position)?.begins;
        let playing = if is_manual(run, begins) { duration } else { scripted_playing_time(duration) };
        let hop = HOP.as_micros() as f64 * duration.as_micros() as f64 / playing.as_micros().max(1) as f64;
        let rates = Schedule::of(view.trace(), view.position)?.rates_until(view.snapshot.at);
        // A coordinator is usually a replica itself, and some requests are forwarded to it.
        let messages = f64::from(view.snapshot.replicas()) - 0.5;
        let density = if capacity_under_load(view).limit().is_some() { AMONG_QUEUES } else { 1.0 };
        let one_in = |rate: u64| round_count(rate as f64 * hop / 1e6 * messages / (most * density)) as usize;
        Some(Self {
            samples: rates.into_iter().map(|(since, rate)| (since, one_in(rate))).collect(),
            hop: Span::from_micros((hop as u64).max(SLOTS)),
            since: view.trace().time_of(begins),
            density,
        })
    }

    /// The messages that travel at the view's moment. Those of background work come last.
    pub(crate) fn travellers<'a>(&self, view: &View<'a>) -> Vec<Traveller<'a>> {
        let trace = view.trace();
        let mut all = Vec::new();
        for op in self.sampled_requests(view) {
            let cargo = if op.kind.is_write() { Cargo::Write } else { Cargo::Read };
            // A coordinator's messages wait for the forwarded request to arrive.
            let mut wait = Span::ZERO;
            for (id, message) in op.sent.iter().map(|id| (*id, trace.message(*id))) {
                let kind = message.envelope.message.kind();
                if matches!(kind, Kind::Write | Kind::Read) && !is_probe(trace, message) {
                    all.extend(self.traveller(view, id, cargo, wait));
                } else if kind == Kind::Forward && message.copy_of.is_none() {
                    all.extend(self.traveller(view, id, cargo, Span::ZERO));
                    wait = message.way(view.position).map_or(wait, |travel| self.duration(travel));
                }
            }
        }
        for (kind, cargo, most) in BACKGROUND {
            let most = ((most as f64 * self.density) as usize).max(1);
            let sampled = self.sampled_background(view, kind, most);
            all.extend(sampled.into_iter().filter_map(|id| self.traveller(view, id, cargo, Span::ZERO)));
        }
        all
    }

    /// The kinds of background work that may be travelling.
    pub(crate) fn background(
        &self,
        view: &View<'_>,
        is_shown: impl Fn(&MessageRecord) -> bool,
    ) -> Vec<Cargo> {
        let times = self.earliest(view.snapshot.at)..view.snapshot.at + Span::from_micros(1);
        let is_sent = |(kind, ..): &(Kind, Cargo, usize)| {
            let first = view.recording.background_messages(*kind, times.clone(), 1).pop();
            first
                .map(|id| view.trace().message(id))
                .is_some_and(|it| it.sent_at <= view.position && is_shown(it))
        };
        let mut all: Vec<Cargo> = BACKGROUND.into_iter().filter(is_sent).map(|(_, cargo, _)| cargo).collect();
        sort(&mut all);
        all.dedup();
        all
    }

    /// Whether a message may be seen to be lost.
    pub(crate) fn has_losses(&self, view: &View<'_>) -> bool {
        let trace = view.trace();
        let fate = |id: &MessageId| trace.message(*id).fate;
        let lost = trace.lost().range(
            ..trace.lost().partition_point(|id| fate(id).is_some_and(|it| it.position <= view.position)),
        );
        lost.last().and_then(fate).is_some_and(|fate| fate.at >= self.earliest(view.snapshot.at))
    }

    /// The time before which nothing was sent that still travels.
    fn earliest(&self, now: Time) -> Time {
        Time::from_micros(now.as_micros().saturating_sub(self.hop.as_micros() * LOOKBACK)).max(self.since)
    }

    /// The sample of the requests whose messages may still travel. Each is sampled by the rate at its own beginning.
    fn sampled_requests<'a>(&self, view: &View<'a>) -> Vec<&'a Op> {
        let begun = view.begun();
        // A coordinator turns to fallbacks within the timeout.
        let timeout = view.snapshot.config.timeout;
        let earliest =
            Time::from_micros(self.earliest(view.now).as_micros().saturating_sub(timeout.as_micros()));
        let index = |time: Time| begun.partition_point(|op| op.start < time.max(earliest));
        let ends = self.samples.iter().skip(1).map(|(since, _)| index(*since)).chain([begun.len()]);
        let stretches = self.samples.iter().zip(ends);
        let sampled = stretches.flat_map(|((since, one_in), end)| one_in_each(index(*since)..end, *one_in));
        sampled.filter_map(|index| begun.get(index)).filter(|op| op.is_of_workload()).collect()
    }

    fn sampled_background(&self, view: &View<'_>, kind: Kind, most: usize) -> Vec<MessageId> {
        let slot = self.hop.as_micros() / SLOTS;
        let slots = self.earliest(view.now).as_micros() / slot..=view.now.as_micros() / slot;
        let times = |index: u64| {
            Time::from_micros(index * slot).max(self.since)..Time::from_micros((index + 1) * slot)
        };
        slots.flat_map(|index| view.recording.background_messages(kind, times(index), most)).collect()
    }

    /// `None` unless the message travels at the view's moment. It departs after this `wait`.
    fn traveller<'a>(
        &self,
        view: &View<'a>,
        id: MessageId,
        cargo: Cargo,
        wait: Span,
    ) -> Option<Traveller<'a>> {
        let message = view.trace().message(id);
        let travel = message.way(view.position).filter(|_| message.copy_of.is_none())?;
        let departs = travel.from + wait;
        let arrives = departs + self.duration(travel);
        let [from, to] = [message.envelope.from, message.envelope.to];
        if !(departs..arrives).contains(&view.now) || !view.runs(from) {
            return None;
        }
        let fate = message.fate.filter(|fate| fate.position <= view.position);
        let is_open = view.runs(to) && view.snapshot.side(from) == view.snapshot.side(to);
        let end = match fate.map(|fate| fate.lost) {
            Some(Some(loss)) => End::Lost(loss),
            _ if is_open => End::Arrives,
            None if !view.runs(to) => End::Waits,
            // The flow lags behind the run. A message that was delivered before a fault would seem to get through that fault.
            None | Some(None) => return None,
        };
        Some(Traveller { id, message, cargo, progress: part(departs, arrives, view.now), end })
    }

    /// The simulated time for which a transit is shown. It is never shorter than the true one.
    fn duration(&self, travel: Travel) -> Span {
        let delay = travel.due.since(travel.from).as_micros() as f64;
        let hops = 1.0 + SLOWNESS * delay / (delay + SLOW.as_micros() as f64);
        Span::from_micros((self.hop.as_micros() as f64 * hops).max(delay) as u64)
    }
}

/// One number of each block of this size, as far as it lies within a range.
fn one_in_each(range: Range<usize>, size: usize) -> impl Iterator<Item = usize> {
    // Clients and datacenters take turns, so the same place in every block would always be theirs.
    let scattered = |block: usize| ((block as u32).wrapping_mul(0x9E37_79B9) >> 8) as usize;
    let blocks = range.start / size..range.end.div_ceil(size);
    blocks
        .map(move |block| block * size + scattered(block) % size)
        .filter(move |number| range.contains(number))
}

/// The least round number from `least` on: 1, 2, 3 or 5 times a power of ten.
fn round_count(least: f64) -> u32 {
    let mut round = (0..9).flat_map(|power| [1, 2, 3, 5].map(|factor| factor * 10_u32.pow(power)));
    round.find(|count| f64::from(*count) >= least).unwrap_or(u32::MAX)
}
