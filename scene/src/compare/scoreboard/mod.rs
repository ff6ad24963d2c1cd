//! The *scoreboard* of two runs with a workload, whose requests are too many to compare one by one. It has a row for each measure that
//! differs, and for each harm that both sides have. It names no winner and no cause.

mod chance;
mod properties;
mod table;
mod words;

pub(super) use chance::exceeds_chance;
pub(super) use table::Table;

use super::Extent;
use crate::facts::busy::Busy;
use crate::facts::load::{Schedule, counted_since};
use crate::facts::series::{RequestKind, take_samples};
use crate::facts::totals::{MEDIAN, TAIL, Totals, TrafficHarm};
use crate::narration::text;
use crate::{Selection, View};
use chance::Guarantees;
use properties::Standing;
use ringside_core::{Span, Versions};
use ringside_sim::lesson::Spot;
use ringside_sim::slices::end_of_slice;
use ringside_sim::{Claim, Recording};

#[derive(Debug)]
pub(crate) struct Scoreboard {
    /// The gravest first.
    rows: Vec<Row>,
    /// Whether stale gets or copies are left out, since only one side has last-write-wins.
    omits_staleness: bool,
    has_other_tokens: bool,
    /// The side that alone ends without the guarantee of fresh reads, if no row shows that. Earlier settings have then cost the other
    /// side its guarantee for the run as a whole.
    pub(super) fresh_by_luck: Option<usize>,
    /// Sentences on how the two runs depart from what their settings suggest.
    pub(super) caveats: Vec<String>,
}

/// One measure on both sides.
#[derive(Clone, Copy, Debug)]
pub(super) struct Row {
    pub(super) measure: Measure,
    pub(super) cells: [Cell; 2],
    /// Whether the cells differ, but chance can explain that.
    pub(super) is_within_chance: bool,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Measure {
    Harm(TrafficHarm),
    /// The keys of a split brain that last-write-wins leaves with one side's value.
    OverwrittenKeys,
    DiscardedWrites,
    SiblingGets,
    BusiestNode,
    /// A percentile, in thousandths, of the requests that succeeded.
    Latency(RequestKind, u32),
    Property(Claim),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Cell {
    Count(usize),
    /// `None` if no request has succeeded.
    Latency(Option<Span>),
    Load(Load),
    Property(Standing),
}

/// The load of the busiest node.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Load {
    /// The nodes have no capacity.
    Unlimited,
    /// The share of the workload's time for which it worked, in per cent. Of workloads with pauses between them, the highest counts.
    Busy(u64),
    /// Some node was overloaded at some time.
    Overloaded,
}

/// One side of a comparison, simulated to its end.
#[derive(Clone, Copy)]
pub(super) struct Outcome<'a> {
    pub(super) run: &'a Recording,
    /// The moment at which the count of its requests is final.
    pub(super) counted: Spot,
    /// The position at which its properties are checked.
    pub(super) checked: u64,
}

impl Scoreboard {
    /// `None` unless the compared story has a workload.
    pub(super) async fn of(sides: [Outcome<'_>; 2], extent: &Extent) -> Option<Self> {
        extent.load(sides[0].run)?;
        let totals = totals(sides).await;
        let guarantees = sides.map(|side| Guarantees::of(side.run, extent.begins, side.counted.position));
        let versions = sides.map(|side| side.run.setup().config.versions);
        let mut rows = Vec::new();
        let mut omits_staleness = false;
        for (measure, counts) in counts(&totals, versions[0] != versions[1]).filter(|it| it.1 != [0; 2]) {
            let is_staleness =
                matches!(measure, Measure::Harm(TrafficHarm::StaleGets | TrafficHarm::StaleCopies));
            if is_staleness && versions[0] != versions[1] && versions.contains(&Versions::LastWriteWins) {
                omits_staleness = true;
                continue;
            }
            let is_within_chance = chance::explains_counts(measure, counts, guarantees);
            rows.push(Row { measure, cells: counts.map(Cell::Count), is_within_chance });
        }
        rows.extend(properties::rows(sides, extent.begins, &rows).await);
        rows.extend(busiest_nodes(sides));
        rows.extend(RequestKind::ALL.into_iter().flat_map(|kind| latencies(&totals, kind)));
        let has_other_tokens = sides[0].run.ring().tokens() != sides[1].run.ring().tokens();
        let is_lucky = |side: &usize| {
            !guarantees[*side].ends_with_fresh_reads
                && guarantees[1 - side].ends_with_fresh_reads
                && totals[*side].traffic.gets().counts().ok > 0
                && totals[*side].count(TrafficHarm::StaleGets) == 0
                && rows.iter().all(|row| row.measure != Measure::Property(Claim::FreshReads))
        };
        let fresh_by_luck = (0..2).find(is_lucky);
        Some(Self { rows, omits_staleness, has_other_tokens, fresh_by_luck, caveats: Vec::new() })
    }

    pub(super) fn rows(&self) -> &[Row] {
        &self.rows
    }

    /// Whether the sides differ in more than latency, and by more than chance.
    pub(super) fn differs(&self) -> bool {
        let is_outcome = |row: &&Row| match row.measure {
            Measure::Harm(harm) => harm != TrafficHarm::StaleCopies,
            Measure::OverwrittenKeys | Measure::DiscardedWrites => true,
            Measure::Property(_) => row.cells.contains(&Cell::Property(Standing::Violated)),
            Measure::SiblingGets | Measure::BusiestNode | Measure::Latency(..) => false,
        };
        self.rows.iter().filter(is_outcome).any(|row| row.cells[0] != row.cells[1] && !row.is_within_chance)
    }
}

impl Row {
    /// The counts of both sides; `None` for a latency or a property.
    pub(super) const fn counts(&self) -> Option<[usize; 2]> {
        if let [Cell::Count(left), Cell::Count(right)] = self.cells { Some([left, right]) } else { None }
    }
}

async fn totals(sides: [Outcome<'_>; 2]) -> [Totals; 2] {
    let snapshots = sides.map(|side| side.run.snapshot(side.counted.position));
    let selection = &Selection::default();
    let views = [0, 1].map(|side| {
        let Outcome { run: recording, counted: Spot { position, at: now }, .. } = sides[side];
        View { recording, snapshot: &snapshots[side], position, now, selection }
    });
    let of_side = async |side: usize| {
        let View { recording, snapshot, position, .. } = views[side];
        let last_sample = take_samples(&views[side], &views[1 - side]).await;
        let totals = Totals::since(recording, counted_since(recording, position), snapshot);
        end_of_slice().await;
        Totals { stale_copies: last_sample.map_or(0, |sample| sample.stale), ..totals }
    };
    [of_side(0).await, of_side(1).await]
}

/// Each count on both sides. Siblings mostly measure how much requests overlap, and overwritten keys repeat the split brain. So they are
/// compared only if the kind of versions differs, or if only one side discards a write.
fn counts(totals: &[Totals; 2], versions_differ: bool) -> impl Iterator<Item = (Measure, [usize; 2])> {
    let both = |count: fn(&Totals) -> usize| totals.each_ref().map(count);
    let harms =
        TrafficHarm::ALL.map(|harm| (Measure::Harm(harm), totals.each_ref().map(|it| it.count(harm))));
    let discarded = both(|it| it.losses.discarded);
    let of_versions = [
        (Measure::OverwrittenKeys, both(|it| it.split.overwritten)),
        (Measure::DiscardedWrites, discarded),
        (Measure::SiblingGets, both(|it| it.traffic.sibling_gets())),
    ];
    let are_compared = versions_differ || (discarded[0] == 0) != (discarded[1] == 0);
    let is_shown = move |(measure, _): &(Measure, _)| are_compared || *measure == Measure::DiscardedWrites;
    harms.into_iter().chain(of_versions.into_iter().filter(is_shown))
}

/// The row of the busiest nodes; `None` unless a side has a capacity.
fn busiest_nodes(sides: [Outcome<'_>; 2]) -> Option<Row> {
    /// Two loads that are this near each other, in per cent, may differ by chance.
    const CHANCE: u64 = 2;
    let loads = sides.map(|Outcome { run, counted, .. }| {
        let since = counted_since(run, counted.position);
        let has_worked = run.trace().work_between(since, counted.position).iter().next().is_some();
        let schedule = Schedule::between(run.trace(), since, counted.position).filter(|_| has_worked);
        let stretches = schedule.iter().flat_map(Schedule::stretches);
        let loads: Vec<Busy> = stretches
            .flat_map(|it| Busy::during(run, it.start..it.end.min(counted.at), counted.position))
            .collect();
        match Busy::busiest(&loads) {
            None => Load::Unlimited,
            Some(busiest) if busiest.is_overloaded => Load::Overloaded,
            Some(busiest) => Load::Busy(busiest.percent),
        }
    });
    let is_within_chance = matches!(loads, [Load::Busy(left), Load::Busy(right)] if (1..=CHANCE).contains(&left.abs_diff(right)));
    (loads != [Load::Unlimited; 2]).then(|| Row {
        measure: Measure::BusiestNode,
        cells: loads.map(Cell::Load),
        is_within_chance,
    })
}

/// The rows of one kind of request. Beside the medians, the tails get a row only if they differ by more than chance.
fn latencies(totals: &[Totals; 2], kind: RequestKind) -> impl Iterator<Item = Row> {
    let requests = totals.each_ref().map(|it| kind.of(&it.traffic));
    let row = |rank| {
        let spans = requests.map(|it| it.percentile(rank));
        let [left, right] = spans.map(|span| span.map(text::rounded_up));
        let is_within_chance =
            matches!(spans, [Some(left), Some(right)] if !chance::latencies_differ(requests, [left, right]));
        (left != right).then(|| Row {
            measure: Measure::Latency(kind, rank),
            cells: spans.map(Cell::Latency),
            is_within_chance,
        })
    };
    let median = row(MEDIAN);
    let is_news =
        |tail: &Row| median.is_none() || !tail.is_within_chance && !tail.cells.contains(&Cell::Latency(None));
    median.into_iter().chain(row(TAIL).filter(is_news))
}
