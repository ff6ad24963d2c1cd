//! The workloads of a run, and when they send their requests.

use super::{actions, is_manual};
use crate::View;
use ringside_core::order::by_number;
use ringside_core::{Key, Span, Time};
use ringside_sim::recording::LoadPeriod;
use ringside_sim::{Act, Placed, Ratio, Recording, Trace, What, Workload};
use std::ops::Range;

/// The workloads that have begun by a position.
pub(crate) struct Schedule(Vec<Sending>);

struct Sending {
    rate: u32,
    reads: Ratio,
    /// The times at which the workload sends. The end is the planned one, until the workload is stopped.
    times: Range<Time>,
    /// The time of its last planned request, which comes a little before the planned end.
    last: Time,
}

impl Schedule {
    /// `None` if no workload has begun.
    pub(crate) fn of(trace: &Trace, position: u64) -> Option<Self> {
        Self::between(trace, 0, position)
    }

    /// The workloads that a view's timeline has, which are the [counted](counted_since) ones. A close-up has none.
    pub(crate) fn shown(view: &View<'_>) -> Option<Self> {
        Self::between(view.trace(), shown_since(view), view.position).filter(|_| view.close_up().is_none())
    }

    /// The workloads that have begun between two positions.
    pub(crate) fn between(trace: &Trace, since: u64, position: u64) -> Option<Self> {
        let mut all: Vec<Sending> = Vec::new();
        for (here, event) in trace.acts().take_while(|(at, _)| *at <= position).filter(|(at, _)| *at > since)
        {
            if let Some(Act::Workload(load)) = event.act() {
                // The rates of two workloads add up only if the first still has requests to send.
                let sent = all.iter_mut().filter(|it| it.last < event.at || load.role.continues());
                sent.for_each(|it| it.times.end = it.times.end.min(event.at));
                all.push(Sending {
                    rate: load.rate,
                    reads: load.reads,
                    times: event.at..event.at + load.lasts,
                    last: event.at + load.last_moment(),
                });
            } else if let Some(Act::StopWorkloads) = event.act() {
                // A request may have been sent at the very time of the stop.
                let last = trace.ops().range(..trace.ops().partition_point(|op| op.start_at <= here)).last();
                let end = last.map_or(event.at, |op| event.at.max(op.start + Span::from_micros(1)));
                all.iter_mut().for_each(|it| it.times.end = it.times.end.min(end));
            }
        }
        (!all.is_empty()).then_some(Self(all))
    }

    /// The times from the first request to the last.
    pub(crate) fn times(&self) -> Range<Time> {
        let start = self.0[0].times.start;
        start..self.0.iter().map(|it| it.times.end).fold(start, Time::max)
    }

    /// The [times](Self::times) without the pauses in which no workload sends. It is never empty.
    pub(crate) fn stretches(&self) -> Vec<Range<Time>> {
        let mut stretches: Vec<Range<Time>> = Vec::new();
        for Sending { times, .. } in &self.0 {
            match stretches.last_mut().filter(|last| times.start <= last.end) {
                Some(last) => last.end = last.end.max(times.end),
                None => stretches.push(times.clone()),
            }
        }
        stretches
    }

    /// The time just after the last request. A setting from then on governs none of them.
    pub(crate) fn after_last_request(&self) -> Time {
        let ends = self.0.iter().map(|it| it.times.end.min(it.last + Span::from_micros(1)));
        ends.fold(self.0[0].times.start, Time::max)
    }

    /// The time for which the workloads send, added up.
    pub(crate) fn sending_time(&self) -> Span {
        Span::from_micros(self.0.iter().map(|it| it.times.end.since(it.times.start).as_micros()).sum())
    }

    /// The lowest and the highest number of requests a second, while any workload sends.
    pub(crate) fn rates(&self) -> [u64; 2] {
        let changes = self.0.iter().flat_map(|it| [it.times.start, it.times.end]);
        let rates = changes.map(|at| self.rate_at(at)).filter(|rate| *rate > 0);
        [rates.clone().min(), rates.max()].map(|rate| rate.unwrap_or(self.0[0].rate.max(1).into()))
    }

    /// Each number of requests a second that has applied by a time, with the time from which it did. Pauses are left out.
    pub(crate) fn rates_until(&self, until: Time) -> Vec<(Time, u64)> {
        let changes = self.0.iter().flat_map(|it| [it.times.start, it.times.end]).filter(|at| *at <= until);
        let mut rates: Vec<_> =
            changes.map(|at| (at, self.rate_at(at))).filter(|(_, rate)| *rate > 0).collect();
        by_number(&mut rates, |(at, _)| at.as_micros());
        rates
    }

    /// The time of the latest change of the rate up to `until`, if that has lowered it.
    pub(crate) fn lowered_at(&self, until: Time) -> Option<Time> {
        let mut rates = self.rates_until(until);
        rates.dedup_by_key(|(_, rate)| *rate);
        let [.., (_, before), (at, after)] = rates[..] else { return None };
        (after < before).then_some(at)
    }

    /// The number of requests a second at a time.
    pub(crate) fn rate_at(&self, at: Time) -> u64 {
        self.0.iter().filter(|it| it.times.contains(&at)).map(|it| u64::from(it.rate)).sum()
    }

    /// The fewest puts and the fewest gets that the workloads plan to send within a span, while they send any; 0 if they never do.
    pub(crate) fn fewest_within(&self, span: Span) -> [u64; 2] {
        let planned = |at: Time, share: fn(Ratio) -> u32| -> u64 {
            let of = |it: &Sending| {
                let lasts = span.min(it.times.end.since(it.times.start));
                let parts = u128::from(it.rate) * u128::from(lasts.as_micros()) * u128::from(share(it.reads));
                parts.div_ceil(u128::from(it.reads.denominator.max(1)) * 1_000_000) as u64
            };
            self.0.iter().filter(|it| it.times.contains(&at)).map(of).sum()
        };
        let shares: [fn(Ratio) -> u32; 2] =
            [|reads| reads.denominator.saturating_sub(reads.numerator), |reads| reads.numerator];
        let changes = || self.0.iter().flat_map(|it| [it.times.start, it.times.end]);
        shares
            .map(|share| changes().map(|at| planned(at, share)).filter(|count| *count > 0).min().unwrap_or(0))
    }
}

/// The position of the latest workload by `position` that a visitor has started while no other one had requests to send.
pub(crate) fn latest_press(recording: &Recording, position: u64) -> Option<u64> {
    let is_alone = |placed: &Placed| {
        let earlier = Schedule::of(recording.trace(), placed.after);
        earlier
            .iter()
            .flat_map(|it| &it.0)
            .all(|it| it.last < placed.at || it.times.end <= placed.at + Span::from_micros(1))
    };
    let mut acts = recording.own_acts().iter().rev().filter(|placed| placed.after < position);
    acts.find(|placed| matches!(placed.act, Act::Workload(load) if !load.role.continues()))
        .filter(|placed| is_alone(placed))
        .map(|placed| placed.after + 1)
}

/// The position after which pictures and comparisons count requests; 0 unless a visitor has started traffic after an earlier workload.
/// The failures of that workload would hide what the visitor has changed since.
#[must_use]
pub fn counted_since(recording: &Recording, position: u64) -> u64 {
    let before = latest_press(recording, position).map(|press| press - 1);
    before.filter(|before| recording.load_period(*before).is_some()).unwrap_or(0)
}

/// The position after which a view's picture counts requests.
pub(crate) fn shown_since(view: &View<'_>) -> u64 {
    counted_since(view.recording, view.position)
}

/// The time that the timeline at a position calls 0. A visitor's traffic counts from its start, and a file's has the times of its steps.
pub(crate) fn origin_of_timeline(recording: &Recording, position: u64) -> Time {
    latest_press(recording, position).map_or(Time::ZERO, |press| recording.trace().time_of(press))
}

/// A time as a view's timeline has it. What began before its [origin](origin_of_timeline) is at 0.
pub(crate) fn on_timeline(view: &View<'_>, at: Time) -> Span {
    let origin = origin_of_timeline(view.recording, view.position);
    at.max(origin).since(origin)
}

/// The position from which the count of a view's workloads is final, if the view has reached it: that of their last answer, or the end
/// of a run that ends before it.
pub(crate) fn final_count(view: &View<'_>) -> Option<u64> {
    let last_answer = view.load_period()?.ends.filter(|end| *end <= view.position);
    last_answer.or_else(|| view.recording.ends_at(view.position).then_some(view.position))
}

/// Whether a workload has yet to send requests at a position, so that a count there is not the whole story's.
pub(crate) fn has_more_to_send(recording: &Recording, position: u64, now: Time) -> bool {
    let trace = recording.trace();
    let Some(schedule) = Schedule::of(trace, position) else { return false };
    let is_begun = |index: usize| {
        let mut acts = trace.acts().take_while(|(at, _)| *at <= position);
        acts.any(
            |(_, event)| matches!(event.what, What::Act { step: Some(step), .. } if step as usize == index),
        )
    };
    let is_over = recording.ends_at(position);
    let mut steps = recording.scenario().steps.iter().enumerate();
    recording.is_under_load(position) && schedule.0.iter().any(|it| now < it.times.end && now <= it.last)
        || !is_over && steps.any(|(index, step)| matches!(step.act, Act::Workload(_)) && !is_begun(index))
}

/// The workloads of a story, whether or not they have begun.
pub(crate) fn workloads(recording: &Recording) -> impl Iterator<Item = &Workload> {
    actions(recording).filter_map(|act| if let Act::Workload(load) = act { Some(load) } else { None })
}

/// The number of requests that the workloads of a story plan to send.
#[must_use]
pub fn planned_requests(recording: &Recording) -> u64 {
    workloads(recording).map(Workload::operations).sum()
}

/// The workloads that have begun by a position.
pub(crate) fn begun_workloads(trace: &Trace, position: u64) -> impl Iterator<Item = &Workload> {
    trace
        .acts()
        .take_while(move |(at, _)| *at <= position)
        .filter_map(|(_, event)| if let Some(Act::Workload(load)) = event.act() { Some(load) } else { None })
}

/// The latest period of load that has begun by a position, unless it is a lesson's own, whose stops decide what is shown.
pub(crate) fn counted_period(recording: &Recording, position: u64) -> Option<LoadPeriod> {
    let period = recording.load_period(position)?;
    (!recording.leaves_workloads_to_lesson() || is_manual(recording, period.begins)).then_some(period)
}

/// Whether all workloads of a run are those of a lesson about traffic. Its timeline has only requests and latencies.
pub(crate) fn is_lesson_on_traffic(recording: &Recording) -> bool {
    recording.is_of_lesson() && !recording.leaves_workloads_to_lesson() && recording.own_acts().is_empty()
}

/// Whether the requests of such a period go to several keys, so that no single key can stand for them.
pub(crate) fn has_many_keys(recording: &Recording, position: u64) -> bool {
    counted_period(recording, position).is_some()
        && begun_workloads(recording.trace(), position).any(|load| load.keys > 1)
}

pub(crate) fn has_workload(recording: &Recording) -> bool {
    workloads(recording).next().is_some()
}

/// For how long the workloads send that are running at a position, by their plan; `None` if the run is not under load there.
#[must_use]
pub fn load_duration(recording: &Recording, position: u64) -> Option<Span> {
    let period = recording.load_period(position).filter(|period| period.covers(position))?;
    let trace = recording.trace();
    Some(Schedule::of(trace, position)?.times().end.since(trace.time_of(period.begins)))
}

/// The real time in which playback shows a scripted workload of this [duration](load_duration).
#[must_use]
pub fn scripted_playing_time(duration: Span) -> Span {
    duration.clamp(Span::from_secs(3), Span::from_secs(10))
}

/// The key that a view of a single key keeps to during a workload, which is that of its first request. The latest request's would
/// change in every frame.
pub(crate) fn watched_key(recording: &Recording, position: u64) -> Option<&Key> {
    let begins = recording.load_period(position)?.begins;
    let ops = recording.trace().ops();
    ops.range(ops.partition_point(|op| op.start_at <= begins)..)
        .iter()
        .find(|op| op.is_of_workload())
        .map(|op| &op.key)
}
