//! What a workload's timeline has for each bar: the latencies of its puts and gets, and the stale copies at its end.

use super::grid::Grid;
use super::load::{final_count, is_lesson_on_traffic, shown_since};
use super::totals::{MEDIAN, TAIL};
use crate::View;
use ringside_core::{Span, Time};
use ringside_sim::slices::end_of_slice;
use ringside_sim::traffic::{CopySample, Latencies, LatencyBuckets, Requests, Traffic};
use std::ops::Range;
use std::sync::Arc;

/// Among fewer requests, the 99th percentile is the slowest one.
const LEAST_FOR_TAIL: usize = 100;

/// The requests that one chart, or one row of a timeline, is about.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RequestKind {
    /// Puts and deletes.
    Puts,
    /// Gets.
    Gets,
}

/// How the slow end of some latencies is given.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Tail {
    Percentile99,
    Slowest,
}

/// The latency of some requests that have succeeded.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Latency {
    pub(crate) requests: usize,
    pub(crate) median: Span,
    pub(crate) tail: Span,
    pub(crate) tail_is: Tail,
}

/// The timeline of a run up to a moment.
pub(crate) struct Series {
    pub(crate) grid: Grid,
    buckets: Arc<LatencyBuckets>,
    traffic: Arc<Traffic>,
    /// See [`Grid::recent`].
    recent: Option<Range<u64>>,
    /// The samples at the beginning, and at the end of each bar that has ended. The last bar ends with the workload's last answer.
    pub(crate) copies: Vec<(Time, CopySample)>,
}

impl RequestKind {
    pub(crate) const ALL: [Self; 2] = [Self::Puts, Self::Gets];

    pub(crate) const fn of(self, traffic: &Traffic) -> &Requests {
        match self {
            Self::Puts => traffic.puts(),
            Self::Gets => traffic.gets(),
        }
    }

    pub(crate) const fn noun(self) -> &'static str {
        match self {
            Self::Puts => "puts",
            Self::Gets => "gets",
        }
    }
}

impl Series {
    /// `None` if no workload has begun. `opposite` is the other side of a comparison.
    pub(crate) fn of(view: &View<'_>, opposite: Option<&View<'_>>) -> Option<Self> {
        let run = view.recording;
        let grid = Grid::of(view, opposite)?;
        // Sampling replays the run, and so doubles the time that a reader waits for a choice.
        let edges = if is_lesson_on_traffic(run) { Vec::new() } else { sampled_edges(view, &grid) };
        let times: Vec<Time> = edges.iter().copied().map(just_before).collect();
        Some(Self {
            grid,
            buckets: run.latency_buckets(grid.start, grid.step, view.position),
            traffic: run.traffic_between(shown_since(view), view.position),
            recent: grid.recent(view),
            copies: edges.into_iter().zip(run.copy_samples(&times)).collect(),
        })
    }

    /// Whether the run has requests of this kind, or may yet send some.
    pub(crate) fn has(&self, kind: RequestKind) -> bool {
        self.recent.is_some() && self.planned(kind) > 0 || kind.of(&self.traffic).counts().all() > 0
    }

    /// What the bars show above their medians. That follows the plan, so that it is the same for all of them.
    pub(crate) fn tail(&self, kind: RequestKind) -> Tail {
        if self.planned(kind) < LEAST_FOR_TAIL as u64 { Tail::Slowest } else { Tail::Percentile99 }
    }

    /// The bars in which a request of this kind has succeeded, each with its number.
    pub(crate) fn bars(&self, kind: RequestKind) -> impl Iterator<Item = (u64, Latency)> {
        let latency = move |bar: u64| self.latency_within(kind, bar..bar + 1, self.tail(kind));
        (0..self.grid.bars).filter_map(move |bar| Some((bar, latency(bar)?)))
    }

    /// The time that the numbers beside a row cover while the workload runs; `None` at its end, when they cover all requests.
    pub(crate) fn window(&self) -> Option<Span> {
        self.recent.as_ref().map(|bars| self.grid.length_of(bars.end - bars.start))
    }

    /// The latency within the [window](Self::window).
    pub(crate) fn latency(&self, kind: RequestKind, tail: Tail) -> Option<Latency> {
        let all = kind.of(&self.traffic);
        match self.recent.clone() {
            Some(bars) => self.latency_within(kind, bars, tail),
            None => Latency::of(all.latencies().len(), tail, &|rank| all.percentile(rank)),
        }
    }

    pub(crate) fn latencies(&self, kind: RequestKind, bars: Range<u64>) -> Latencies<'_> {
        match kind {
            RequestKind::Puts => self.buckets.puts(bars),
            RequestKind::Gets => self.buckets.gets(bars),
        }
    }

    pub(crate) fn highest_bar(&self, kind: RequestKind) -> Span {
        self.bars(kind).map(|(_, it)| it.tail).fold(Span::ZERO, Span::max)
    }

    /// The time of the first sample after the last stale copy; `None` unless there have been some, and the last sample has none.
    pub(crate) fn recovery(&self) -> Option<Time> {
        let last_stale = self.copies.iter().rposition(|(_, sample)| sample.stale > 0)?;
        self.copies.get(last_stale + 1).map(|(at, _)| *at)
    }

    /// The most stale copies and the most hints of any sample.
    pub(crate) fn peaks(&self) -> [usize; 2] {
        let peak =
            |of: fn(&CopySample) -> usize| self.copies.iter().map(|(_, it)| of(it)).fold(0, usize::max);
        [peak(|it| it.stale), peak(|it| it.hints)]
    }

    const fn planned(&self, kind: RequestKind) -> u64 {
        self.grid.planned[kind as usize]
    }

    fn latency_within(&self, kind: RequestKind, bars: Range<u64>, tail: Tail) -> Option<Latency> {
        let latencies = self.latencies(kind, bars);
        Latency::of(latencies.count(), tail, &|rank| latencies.percentile(rank))
    }
}

impl Latency {
    fn of(requests: usize, wanted: Tail, percentile: &dyn Fn(u32) -> Option<Span>) -> Option<Self> {
        let tail_is = if requests < LEAST_FOR_TAIL { Tail::Slowest } else { wanted };
        let tail = percentile(if tail_is == Tail::Slowest { 1_000 } else { TAIL })?;
        Some(Self { requests, median: percentile(MEDIAN)?, tail, tail_is })
    }
}

/// Takes the samples of a [`Series`] in slices, and returns the last. The run keeps them, so that a picture need not replay it.
pub(crate) async fn take_samples(view: &View<'_>, opposite: &View<'_>) -> Option<CopySample> {
    let mut last = None;
    for edge in sampled_edges(view, &Grid::of(view, Some(opposite))?) {
        last = view.recording.copy_samples(&[just_before(edge)]).pop();
        end_of_slice().await;
    }
    last
}

/// The times of [`Series::copies`].
fn sampled_edges(view: &View<'_>, grid: &Grid) -> Vec<Time> {
    let mut edges: Vec<Time> = match final_count(view).map(|position| view.trace().time_of(position)) {
        Some(end) => (0..=grid.bars).map(|bar| grid.edge(bar).min(end)).collect(),
        None => (0..=grid.ended_by(view.snapshot.at)).map(|bar| grid.edge(bar)).collect(),
    };
    edges.dedup();
    edges
}

/// An action at the very edge of a bar belongs to the next one. Its effect would seem to precede it otherwise.
const fn just_before(edge: Time) -> Time {
    Time::from_micros(edge.as_micros().saturating_sub(1))
}
