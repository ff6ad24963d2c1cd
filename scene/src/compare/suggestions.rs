//! The settings that a comparison tries changing by default, the most instructive first.

use super::extent::Extent;
use super::governed::affects;
use crate::story::Performed;
use ringside_core::{Config, Level, Quorum, Versions};
use ringside_sim::faults::Fault;
use ringside_sim::guarantee::quorums_overlap;
use ringside_sim::preset::Store;
use ringside_sim::{ConfigChange, Op, Recording, Versus};

/// The most changes that are tried. Each one repeats the whole story.
const MOST_SUGGESTIONS: usize = 3;

/// The visitor's other settings: those chosen after the story, or else those from before the last change. `None` if there are none.
pub(super) fn of_visitor(run: &Recording, extent: &Extent) -> Option<Versus> {
    let config = &extent.config;
    let under = |other: &Config| Versus::of(&ConfigChange::between(config, other), run.setup(), config);
    if let Some(later) = &extent.later_config {
        return Some(under(later));
    }
    let last = requests(run, extent).next_back().filter(|_| extent.is_manual)?;
    let own = Performed::own_settings(run, last.start_at);
    let mut others = extent.configs.iter().rev().chain([&run.setup().config]);
    // A change that does not affect the last request is tried on the earlier requests instead.
    let other =
        others.find(|other| if last.is_of_workload() { **other != own } else { affects(last, &own, other) });
    other.or((extent.configs.len() > 1).then_some(config)).map(under)
}

/// The changes that suit the story's requests and faults.
pub(super) fn all(run: &Recording, extent: &Extent) -> Vec<Versus> {
    let is_cassandra = Store::of(run.setup()) == Some(Store::Cassandra);
    let mut candidates = if is_cassandra { levels(run, extent) } else { any_settings(run, extent) };
    candidates.retain(|versus| {
        let other = versus.config();
        let is_met = |op| affects(op, &extent.config, &other);
        versus.keys().next().is_some()
            && (requests(run, extent).next().is_none() || requests(run, extent).any(is_met))
    });
    candidates.truncate(MOST_SUGGESTIONS);
    candidates
}

fn requests<'r>(run: &'r Recording, extent: &Extent) -> impl DoubleEndedIterator<Item = &'r Op> {
    let story = extent.begins..=extent.ends;
    run.trace().requests().iter().filter(move |op| story.contains(&op.start_at))
}

/// The changes for Cassandra, whose users can choose a level, but neither other versions nor a sloppy quorum.
fn levels(run: &Recording, extent: &Extent) -> Vec<Versus> {
    let config = &extent.config;
    // In one datacenter, a local quorum is a quorum.
    let is_quorum =
        |level| level == Level::Quorum || level == Level::LocalQuorum && run.setup().centres.len() < 2;
    let has_quorums = is_quorum(config.reads()) && is_quorum(config.writes());
    let has_only =
        |writes: bool| requests(run, extent).map(|op| op.kind.is_write() == writes).min() == Some(true);
    let at = |level| {
        let read_level = (!has_only(true)).then_some(level);
        let write_level = (!has_only(false)).then_some(level);
        let change = ConfigChange { read_level, write_level, ..ConfigChange::default() };
        Versus::of(&change, run.setup(), config)
    };
    [Level::Quorum, Level::One, Level::All].into_iter().skip(has_quorums.into()).map(at).collect()
}

fn any_settings(run: &Recording, extent: &Extent) -> Vec<Versus> {
    let config = &extent.config;
    let live = |change: ConfigChange| Versus::of(&change, run.setup(), config);
    let story = extent.begins..=extent.ends;
    let counts = run.traffic_between(extent.begins.saturating_sub(1), extent.ends).counts();
    let is_stale = counts.stale > 0;
    let fails = counts.failed > 0;
    let ends = requests(run, extent).filter(|op| !op.is_of_workload()).filter_map(|op| op.end.as_ref());
    let has_siblings = ends.filter_map(|end| end.returned.as_ref()).any(|found| found.values().count() > 1);
    let has_fault = run.faults().all().iter().any(|period| {
        story.contains(&period.from.position)
            && matches!(period.fault, Fault::Partition(_) | Fault::Down(_) | Fault::Paused(_))
    });
    let other = if config.quorum == Quorum::Sloppy { Quorum::Strict } else { Quorum::Sloppy };
    let counting = live(ConfigChange { quorum: Some(other), ..ConfigChange::default() });
    let quorums = |r, w| live(ConfigChange { r: Some(r), w: Some(w), ..ConfigChange::default() });
    let versions = if config.versions == Versions::Dotted { "last-write-wins" } else { "dotted" };
    let versions = Versus::parse(&format!("versions={versions}"), run.file(), config).ok();
    let candidates = [
        is_stale.then(|| live(overlapping(config))),
        (has_fault && (!is_stale || other == Quorum::Strict)).then_some(counting),
        versions.filter(|_| has_siblings || config.versions != Versions::Dotted),
        (has_fault && !fails).then(|| {
            live(ConfigChange { w: Some(config.n), quorum: Some(Quorum::Strict), ..ConfigChange::default() })
        }),
        (!is_stale).then(|| quorums(1, 1)),
        Some(quorums(config.n, config.n)),
    ];
    candidates.into_iter().flatten().collect()
}

/// A change that makes R + W > N: both become majorities if neither is a majority, and otherwise the smaller one is raised.
fn overlapping(config: &Config) -> ConfigChange {
    let Config { n, r, w, .. } = *config;
    if config.read_level.is_some() || config.write_level.is_some() {
        return ConfigChange {
            read_level: Some(Level::Quorum),
            write_level: Some(Level::Quorum),
            ..ConfigChange::default()
        };
    }
    let majority = n / 2 + 1;
    let (r, w) = match r.max(w) {
        _ if quorums_overlap(n, r, w) => (r, w),
        larger if larger < majority => (majority, majority),
        _ if r < w => (n + 1 - w, w),
        _ => (r, n + 1 - r),
    };
    ConfigChange { r: Some(r), w: Some(w), ..ConfigChange::default() }
}
