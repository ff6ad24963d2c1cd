//! Which rows of a workload's timeline have something to show.

use super::grid::Grid;
use super::incidents;
use super::load::Schedule;
use super::series::{RequestKind, Series};
use super::totals::MEDIAN;
use crate::View;
use ringside_core::Span;
use ringside_core::order::sort;
use ringside_sim::traffic::Latencies;
use std::ops::Range;

/// A row beneath that of the requests.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Row {
    Latency(RequestKind),
    StaleCopies,
}

/// The rows that a story has.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Rows {
    /// A lesson has a table of latencies in their place.
    Table,
    /// A lesson about traffic has the latencies however flat they are, since its texts speak of them. It has no stale copies.
    Latencies,
    /// All rows, since it is not known what the run will bring.
    All,
    /// Those that the whole story needs.
    Chosen(Survey),
}

/// How a row develops over time.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Trend {
    #[default]
    Zero,
    Flat,
    Varying,
}

/// The trend and the peak of each row, in one run or in both of a comparison.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct Survey {
    /// In the order of [`Row::ALL`].
    pub(crate) trends: [Trend; 3],
    /// The highest bar of the puts, and that of the gets.
    pub(crate) highest_bars: [Span; 2],
    /// The most stale copies or hints.
    pub(crate) most_copies: usize,
}

impl Row {
    pub(crate) const ALL: [Self; 3] =
        [Self::Latency(RequestKind::Puts), Self::Latency(RequestKind::Gets), Self::StaleCopies];
}

impl Rows {
    /// The rows of a story whose workloads have ended at this view, and at the `opposite` one of a comparison.
    pub(crate) fn chosen(view: &View<'_>, opposite: Option<&View<'_>>) -> Self {
        let surveys = [
            Survey::of_whole(view, opposite),
            opposite.and_then(|other| Survey::of_whole(other, Some(view))),
        ];
        surveys.into_iter().flatten().reduce(Survey::and).map_or(Self::All, Self::Chosen)
    }
}

impl Survey {
    pub(crate) fn of(view: &View<'_>, series: &Series) -> Self {
        let phases = phases(view, &series.grid);
        let [stale, hints] = series.peaks();
        let trend = |row| match row {
            Row::Latency(kind) if !series.has(kind) => Trend::Zero,
            Row::Latency(kind) if varies(series, kind, &phases) => Trend::Varying,
            Row::StaleCopies if stale + hints == 0 => Trend::Zero,
            Row::StaleCopies if series.copies.windows(2).any(|two| two[0].1 != two[1].1) => Trend::Varying,
            Row::Latency(_) | Row::StaleCopies => Trend::Flat,
        };
        Self { trends: Row::ALL.map(trend), ..Self::of_peaks(series) }
    }

    /// Only the peaks, which are much quicker to find than the trends.
    pub(crate) fn of_peaks(series: &Series) -> Self {
        let [stale, hints] = series.peaks();
        Self {
            highest_bars: RequestKind::ALL.map(|kind| series.highest_bar(kind)),
            most_copies: stale.max(hints),
            ..Self::default()
        }
    }

    /// As [`Survey::of`], with the shorter bars that a long workload had at first. They can show what the later ones miss.
    fn of_whole(view: &View<'_>, opposite: Option<&View<'_>>) -> Option<Self> {
        let series = Series::of(view, opposite)?;
        let earlier = series.grid.doublings().filter_map(|now| {
            let position = view.recording.position_at(now).min(view.position);
            let then = View { position, now, snapshot: &view.recording.snapshot(position), ..*view };
            Some(Self::of(&then, &Series::of(&then, None)?))
        });
        Some(earlier.fold(Self::of(view, &series), Self::and))
    }

    /// The survey that covers both.
    pub(crate) fn and(self, other: Self) -> Self {
        Self {
            trends: [0, 1, 2].map(|row| self.trends[row].max(other.trends[row])),
            highest_bars: [0, 1].map(|kind| self.highest_bars[kind].max(other.highest_bars[kind])),
            most_copies: self.most_copies.max(other.most_copies),
        }
    }
}

/// The *phases* of a timeline: its bars, divided wherever an incident begins or ends. A bar in which that happens is a phase of its own.
fn phases(view: &View<'_>, grid: &Grid) -> Vec<Range<u64>> {
    let schedule = Schedule::shown(view);
    let incidents = schedule.into_iter().flat_map(|it| incidents::within(view, &it));
    let moments = incidents.flat_map(|it| [Some(it.from.at), it.end()]).flatten();
    let bars = moments.map(|at| grid.ended_by(at)).flat_map(|bar| [bar, (bar + 1).min(grid.bars)]);
    let mut edges: Vec<u64> = bars.chain([0, grid.bars]).collect();
    sort(&mut edges);
    edges.dedup();
    edges.windows(2).map(|edges| edges[0]..edges[1]).collect()
}

/// Whether a latency changes over time: its median or its 90th percentile differs by half or more between two phases, or a bar
/// has a spike. Within one phase, bars differ only by chance.
fn varies(series: &Series, kind: RequestKind, phases: &[Range<u64>]) -> bool {
    const RANKS: [u32; 2] = [MEDIAN, 900];
    let shifts = |rank| {
        let estimate = |bars: &Range<u64>| Estimate::of(&series.latencies(kind, bars.clone()), rank);
        let estimates: Vec<Estimate> = phases.iter().filter_map(estimate).collect();
        estimates.iter().any(|high| estimates.iter().any(|low| high.exceeds(low)))
    };
    phases.len() > 1 && (has_spike(series, kind) || RANKS.into_iter().any(shifts))
}

/// Whether the tail of some bar differs from the usual one by a factor of three. A bar of few requests has a low tail by chance.
fn has_spike(series: &Series, kind: RequestKind) -> bool {
    const FACTOR: u64 = 3;
    const FEW: usize = 20;
    let mut tails: Vec<u64> = series.bars(kind).map(|(_, bar)| bar.tail.as_micros()).collect();
    sort(&mut tails);
    let Some(&usual) = tails.get(tails.len().saturating_sub(1) / 2) else { return false };
    series.bars(kind).any(|(_, bar)| {
        let tail = bar.tail.as_micros();
        tail > FACTOR * usual || bar.requests >= FEW && usual > FACTOR * tail
    })
}

/// A percentile in µs, between the bounds that three standard deviations of its rank give it.
struct Estimate {
    least: u64,
    value: u64,
    most: u64,
}

impl Estimate {
    /// `None` if there are too few requests for such bounds.
    fn of(latencies: &Latencies<'_>, rank: u32) -> Option<Self> {
        let count = u32::try_from(latencies.count()).ok()?;
        let margin = (9 * rank * (1_000 - rank)).checked_div(count)?.isqrt();
        let at = |rank: u32| latencies.percentile(rank).filter(|_| rank <= 1_000).map(Span::as_micros);
        Some(Self { least: at(rank.checked_sub(margin)?)?, value: at(rank)?, most: at(rank + margin)? })
    }

    /// Whether it is higher by half or more, and by more than chance.
    const fn exceeds(&self, other: &Self) -> bool {
        self.least > other.most && 2 * self.value >= 3 * other.value
    }
}
