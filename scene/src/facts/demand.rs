//! Where a workload's requests go: the load of each node, the requests of each key, and where they fail.
//!
//! While the workload runs, all this covers the [recent bars](Grid::recent). At its end, it covers all requests.

use super::grid::Grid;
use super::load::{begun_workloads, shown_since};
use crate::View;
use ringside_core::{Key, NodeId, Span, Time};
use ringside_sim::look::Target;
use ringside_sim::traffic::{Outcomes, Usage};
use ringside_sim::{OpOutcome, Workload};
use std::cmp::Reverse;
use std::collections::BTreeMap;
use std::ops::Range;
use std::sync::Arc;

/// No ring has room for more keys.
const MOST_KEYS: usize = 120;
/// Of more keys than that, one that is less likely than the first by this factor is drawn only if it fails.
const COLD_FACTOR: f64 = 12.0;
/// A hot key has at least one in this many requests, and this many times as many as the average other key.
const HOT_ONE_IN: usize = 10;
const HOT_FACTOR: f64 = 2.0;
/// Loads are uneven if the highest is this many times the lowest.
const UNEVEN_FACTOR: f64 = 1.5;

pub(crate) struct Demand {
    usage: Arc<Usage>,
    start: Time,
    step: Span,
    bars: Range<u64>,
    /// The number of bars that can get no further requests.
    ended: u64,
    /// The time that is covered while the workload runs; `None` at its end.
    pub(crate) window: Option<Span>,
    pub(crate) requests: usize,
}

/// The requests that a node has served.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Load {
    pub(crate) node: NodeId,
    pub(crate) served: usize,
}

/// The keys that a picture may draw.
#[derive(Debug)]
pub(crate) struct Keys {
    /// The named keys, and then the most requested. The workload's plan decides which those are: by their counts, equally likely keys
    /// would keep changing places.
    pub(crate) ranked: Vec<KeyDemand>,
    /// Whether the first of those is a hot key.
    is_first_hot: bool,
    /// The number of keys that the workloads choose from, or that have had requests if those are more.
    pub(crate) all: usize,
    /// The number of keys that [fail](KeyDemand::is_failing), and the most requested of them.
    pub(crate) failing: usize,
    pub(crate) first_failing: Option<KeyDemand>,
}

#[derive(Clone, Debug)]
pub(crate) struct KeyDemand {
    pub(crate) key: Key,
    pub(crate) requests: usize,
    /// Whether most of its requests in some bar have failed.
    pub(crate) is_failing: bool,
    /// Whether it is the hot key, or a callout points at it.
    pub(crate) is_named: bool,
}

/// What the [`Keys`] of one run depend on: the length of a bar, the bars that have ended, and the requests that have begun and ended.
pub(crate) type Revision = (Span, u64, usize, usize);

impl Demand {
    /// `None` if no workload has begun.
    pub(crate) fn of(view: &View<'_>) -> Option<Self> {
        let grid = Grid::of(view, None)?;
        let recent = grid.recent(view);
        let usage = view.recording.usage(grid.start, grid.step, view.position);
        // A request may end, and a scripted one may begin, after the last bar.
        let bars = recent.as_ref().map_or(0, |bars| bars.start)..u64::MAX;
        let ended = if recent.is_some() { grid.ended_by(view.snapshot.at) } else { u64::MAX };
        let window = recent.map(|bars| grid.length_of(bars.end - bars.start));
        Some(Self {
            requests: usage.requests(bars.clone()),
            usage,
            start: grid.start,
            step: grid.step,
            bars,
            ended,
            window,
        })
    }

    /// The load of each node that is up, or has served a request.
    pub(crate) fn loads(&self, view: &View<'_>) -> Vec<Load> {
        let load = |node| Load { node, served: self.usage.served(node, self.bars.clone()) };
        let loads = view.setup().nodes().filter(|_| self.requests > 0).map(load);
        loads.filter(|load| load.served > 0 || view.is_up(load.node)).collect()
    }

    /// The requests that were sent to any of these nodes, and have ended. At the end, they add up to the picture's total, which
    /// includes the scripted and manual requests before the first bar.
    pub(crate) fn sent_to(&self, view: &View<'_>, nodes: &[NodeId]) -> Outcomes {
        let mut outcomes = self.usage.sent_to(nodes, self.bars.clone());
        if self.window.is_none() {
            let (requests, since) = (view.trace().requests(), shown_since(view));
            let counted = requests.range(requests.partition_point(|op| op.start_at <= since)..requests.len());
            let earlier =
                counted.iter().take_while(|op| op.start < self.start).filter(|op| nodes.contains(&op.via));
            for end in earlier.filter_map(|op| op.end_by(view.position)) {
                outcomes.ended += 1;
                outcomes.failed += usize::from(end.outcome != OpOutcome::Ok);
            }
        }
        outcomes
    }

    pub(crate) fn revision(&self, view: &View<'_>) -> Revision {
        let counts = view.recording.traffic(view.position).counts();
        (self.step, self.ended, counts.all(), counts.ended())
    }

    /// This reads all keys that are covered, so a caller keeps it for as long as the [revision](Self::revision) is the same.
    pub(crate) fn keys(&self, view: &View<'_>) -> Keys {
        let requested = self.usage.keys(self.bars.clone());
        let failing = self.usage.failing_keys(self.bars.start..self.ended);
        let requests = |key: &Key| requested.get(key).copied().unwrap_or(0);
        let demand = |key: &Key| KeyDemand {
            key: key.clone(),
            requests: requests(key),
            is_failing: failing.contains(key),
            is_named: false,
        };
        let widest = begun_workloads(view.trace(), view.position).max_by_key(|workload| workload.keys);
        let planned = widest.map_or(0, |workload| workload.keys as usize);
        let all = planned.max(requested.len());
        let hot = hot_key(&requested, self.requests, all).filter(|_| planned > 1);
        let callouts = view.recording.file().look().callouts.iter();
        let pointed_at =
            callouts.filter_map(|it| if let Target::Key(key) = &it.target { Some(key) } else { None });
        let mut named: Vec<&Key> = Vec::new();
        for key in hot.into_iter().chain(pointed_at) {
            named.extend((!named.contains(&key)).then_some(key));
        }
        let likeliest = widest.into_iter().flat_map(Workload::keys_by_chance).take(MOST_KEYS);
        let warm = widest.map_or(0, warm_keys);
        let shown = likeliest.enumerate().filter(|(index, key)| *index < warm || failing.contains(key));
        let others = shown.filter(|(_, key)| !named.contains(&key)).map(|(_, key)| demand(&key));
        let ranked =
            named.iter().map(|key| KeyDemand { is_named: true, ..demand(key) }).chain(others).collect();
        Keys {
            ranked,
            is_first_hot: hot.is_some(),
            all,
            failing: failing.len(),
            first_failing: failing.iter().min_by_key(|key| rank(key, requests(key))).map(|key| demand(key)),
        }
    }
}

impl Keys {
    pub(crate) fn hot(&self) -> Option<&KeyDemand> {
        self.ranked.first().filter(|_| self.is_first_hot)
    }
}

/// The busiest and the idlest of the nodes that are up.
pub(crate) fn extremes(view: &View<'_>, loads: &[Load]) -> Option<[Load; 2]> {
    let up = || loads.iter().copied().filter(|load| view.is_up(load.node));
    Some([up().min_by_key(|load| Reverse(load.served))?, up().min_by_key(|load| load.served)?])
}

/// Whether the loads of the nodes that are up differ widely.
pub(crate) fn is_uneven(view: &View<'_>, loads: &[Load]) -> bool {
    extremes(view, loads)
        .is_some_and(|[busiest, idlest]| exceeds(busiest.served as f64, idlest.served as f64, UNEVEN_FACTOR))
}

/// The number of a workload's likeliest keys that are not [cold](COLD_FACTOR). Those would only blink as their requests come and go.
fn warm_keys(workload: &Workload) -> usize {
    match workload.zipf.filter(|_| workload.keys as usize > MOST_KEYS) {
        Some(thousandths) => libm::round(libm::pow(COLD_FACTOR, 1_000.0 / f64::from(thousandths))) as usize,
        None => MOST_KEYS,
    }
}

/// Sorts the most requested key first, and `key2` before `key10`.
fn rank(key: &Key, requests: usize) -> (Reverse<usize>, usize, &Key) {
    (Reverse(requests), key.as_str().len(), key)
}

/// The hot key, if the requests are spread over `keys` keys.
fn hot_key<'k>(requested: &BTreeMap<&'k Key, usize>, requests: usize, keys: usize) -> Option<&'k Key> {
    let (key, count) = requested.iter().min_by_key(|(key, count)| rank(key, **count))?;
    let others = Some(keys - 1).filter(|others| *others > 0)?;
    let average = (requests - count) as f64 / others as f64;
    (count * HOT_ONE_IN >= requests && exceeds(*count as f64, average, HOT_FACTOR)).then_some(*key)
}

/// Whether one count is this factor higher than another, and by more than three standard deviations of chance.
fn exceeds(high: f64, low: f64, factor: f64) -> bool {
    high >= low * factor && high - low > 3.0 * libm::sqrt(high + low)
}
