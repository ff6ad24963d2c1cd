//! The settings that a comparison tries changing by default, the most instructive first.

use super::extent::Extent;
use ringside_core::{Config, Level, Quorum, Versions};
use ringside_sim::guarantee::quorums_overlap;
use ringside_sim::{Act, ConfigChange, Op, Recording, Versus, What};

/// The most changes that are tried. Each one repeats the whole story.
const MOST_SUGGESTIONS: usize = 3;

pub(super) fn all(run: &Recording, extent: &Extent) -> Vec<Versus> {
    let setup = run.setup();
    let config = &extent.config;
    let live = |change: ConfigChange| Versus::of(&change, setup, config);
    if let Some(later) = &extent.later_config {
        return vec![live(ConfigChange::between(config, later))];
    }
    if extent.is_manual && extent.configs.len() > 1 {
        return vec![live(ConfigChange::default())];
    }
    let story = extent.begins..=extent.ends;
    let ops: Vec<&Op> = run
        .trace()
        .requests()
        .iter()
        .filter(|op| story.contains(&op.start_at) && !op.is_of_workload())
        .collect();
    let counts = run.traffic_between(extent.begins.saturating_sub(1), extent.ends).counts();
    let is_stale = counts.stale > 0;
    let ends = || ops.iter().filter_map(|op| op.end.as_ref());
    let fails = counts.failed > 0;
    let has_siblings = ends().filter_map(|end| end.returned.as_ref()).any(|found| found.values().count() > 1);
    let has_fault = run.trace().acts().filter(|(position, _)| story.contains(position)).any(|(_, event)| {
        matches!(event.what, What::Act { act: Act::Partition(_) | Act::Crash(_) | Act::Pause(_), .. })
    });
    let other = if config.quorum == Quorum::Sloppy { Quorum::Strict } else { Quorum::Sloppy };
    let counting = live(ConfigChange { quorum: Some(other), ..ConfigChange::default() });
    let quorums = |r, w| live(ConfigChange { r: Some(r), w: Some(w), ..ConfigChange::default() });
    let versions = if config.versions == Versions::Dotted { "last-write-wins" } else { "dotted" };
    let versions = Versus::parse_for(&format!("versions={versions}"), run.file(), config).ok();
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
    candidates
        .into_iter()
        .flatten()
        .filter(|versus| versus.keys().next().is_some())
        .take(MOST_SUGGESTIONS)
        .collect()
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
