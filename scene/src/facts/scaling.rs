//! What the latest joins do for a cluster that was overloaded.

use super::busy::{Busy, earlier};
use super::load::begun_workloads;
use super::overload::{Overload, SETTLING};
use super::situation::latest_action_where;
use crate::View;
use ringside_core::{Key, NodeId, Span, Time, Want};
use ringside_sim::Act;
use ringside_sim::faults::Fault;
use ringside_sim::traffic::Traffic;
use std::ops::Range;

/// The time before the joins, and after them, whose requests are counted, and the least that will do.
const MEASURED: Span = Span::from_secs(2);
const LEAST_MEASURED: Span = Span::from_secs(1);
/// The share of the requests that is nearly all of them, in per cent.
const NEARLY_ALL: u64 = 98;

/// Joins that have met an overload, and that no other action has followed.
pub(crate) struct Scaling {
    /// The latest joiner, after those that came too shortly before it to be measured apart.
    pub(crate) joiners: Vec<NodeId>,
    pub(crate) stage: Stage,
}

pub(crate) enum Stage {
    Joining,
    /// The joins have ended, but not the requests that will show their effect.
    Measuring,
    Measured(Effect),
}

/// What joins have changed, at the same rate and under the same settings.
pub(crate) struct Effect {
    /// The successful requests a second before them; `None` if they came too soon after another action.
    pub(crate) before: Option<u64>,
    pub(crate) after: u64,
    /// It is judged once for each [`MEASURED`] time, so that a caption can be read.
    pub(crate) relief: Extent,
}

/// How far joins have ended an overload.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Extent {
    Whole,
    /// Some nodes are still overloaded, but nearly all requests succeed.
    Nearly {
        has_failures: bool,
        /// Present if the cluster as a whole has capacity to spare, so that a further node may well take load from the wrong ones.
        imbalance: Option<Imbalance>,
    },
    Little,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Imbalance {
    /// The likeliest key of a skewed workload, if each overloaded node is a replica of it.
    pub(crate) hot_key: Option<Key>,
}

impl Extent {
    /// `successes` are those a second, in the time of `overload`.
    fn of(view: &View<'_>, successes: u64, overload: Option<Overload>) -> Self {
        let Some(Overload { nodes, failures, strain, .. }) = overload else { return Self::Whole };
        if failures > 0 && 100 * successes < NEARLY_ALL * strain.rate {
            return Self::Little;
        }
        let skewed = begun_workloads(view.trace(), view.position).last().filter(|load| load.zipf.is_some());
        let likeliest = skewed.and_then(|load| load.keys_by_chance().next());
        let hot_key =
            likeliest.filter(|key| nodes.iter().all(|node| view.snapshot.owners(key).contains(node)));
        let has_spare = strain.leaves_spare(view.snapshot.plan.members().len());
        Self::Nearly { has_failures: failures > 0, imbalance: has_spare.then_some(Imbalance { hot_key }) }
    }

    pub(crate) const fn needs_nodes(&self) -> bool {
        matches!(self, Self::Little | Self::Nearly { imbalance: None, .. })
    }
}

struct Join {
    node: NodeId,
    start: Time,
    end: Option<Time>,
}

impl Scaling {
    /// `None` unless the latest actions are such joins. `traffic` is the view's count, and `rate` the requests a second.
    pub(crate) fn of(view: &View<'_>, traffic: &Traffic, rate: u64) -> Option<Self> {
        let other = latest_action_where(view, |act| !matches!(act, Act::Join(_)));
        let since = other.map(|(position, _)| position).or(view.load_period().map(|period| period.begins))?;
        let joins = Join::since(view, since);
        let is_apart = |index: &usize| {
            joins[..*index]
                .iter()
                .all(|it| it.end.is_some_and(|end| end + SETTLING + LEAST_MEASURED <= joins[*index].start))
        };
        let (older, latest) = joins.split_at((0..joins.len()).rfind(is_apart)?);
        let (start, end) = (latest[0].start, Join::end_of(latest));
        let recent = earlier(start, MEASURED);
        let loads = Busy::during(view.recording, recent..end.unwrap_or(view.snapshot.at), view.position);
        loads.iter().find(|it| it.is_overloaded)?;
        let unchanged = Join::end_of(older).unwrap_or(view.trace().time_of(since)) + SETTLING;
        let effect = |end: Time| {
            let settled = end + SETTLING;
            let times = |index: u64| {
                let start = settled + Span::from_micros(MEASURED.as_micros() * index);
                start..start + MEASURED
            };
            let passed = view.snapshot.at.max(settled).since(settled).as_micros() / MEASURED.as_micros();
            let (latest, lately) =
                (0..passed).rev().find_map(|index| Some((index, successes(traffic, rate, times(index))?)))?;
            Some(Effect {
                before: successes(traffic, rate, recent.max(unchanged)..start),
                after: successes(traffic, rate, times(0))?,
                relief: Extent::of(view, lately, Overload::during(view, times(latest))),
            })
        };
        let stage = end.map_or(Stage::Joining, |end| effect(end).map_or(Stage::Measuring, Stage::Measured));
        Some(Self { joiners: latest.iter().map(|join| join.node).collect(), stage })
    }
}

impl Join {
    /// The joins that have begun between a position and the view's, in that order.
    fn since(view: &View<'_>, position: u64) -> Vec<Self> {
        let periods = view.recording.faults().all().iter();
        let recent =
            periods.filter(|it| (position..=view.position).contains(&it.from.position) && !it.is_aborted);
        recent
            .filter_map(|period| {
                let Fault::Change(node, Want::Join) = period.fault else { return None };
                let end = period.to.filter(|to| to.position <= view.position).map(|to| to.at);
                Some(Self { node, start: period.from.at, end })
            })
            .collect()
    }

    /// When the last of these has ended; `None` if there is none, or one is in progress.
    fn end_of(joins: &[Self]) -> Option<Time> {
        joins.iter().map(|join| join.end).collect::<Option<Vec<Time>>>()?.into_iter().max()
    }
}

/// How many of `rate` requests succeed, by those that began within a range of time; `None` if that is too short, or some are pending.
fn successes(traffic: &Traffic, rate: u64, times: Range<Time>) -> Option<u64> {
    let counts = (times.start + LEAST_MEASURED <= times.end).then(|| traffic.begun_within(times))?;
    (rate * (counts.ok + counts.stale) as u64)
        .checked_div(counts.all() as u64)
        .filter(|_| counts.pending == 0)
}
