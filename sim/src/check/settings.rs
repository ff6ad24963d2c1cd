//! The settings that requests may have run under, in order, and the actions that lose data on a disk.

use super::noted::noted;
use crate::act::Act;
use crate::recording::Recording;
use crate::setup::Setup;
use crate::trace::{Trace, What};
use ringside_core::{Change, Config, NodeId, Note};
use std::collections::BTreeSet;

/// All settings in force up to a position, in order. Those replaced before the first request are left out.
pub(super) fn configs(setup: &Setup, trace: &Trace, position: u64) -> Vec<Config> {
    let quiet = quiet(setup, trace).min(position);
    let mut configs = vec![setup.config.clone()];
    for (at, event) in trace.acts().take_while(|(at, _)| *at <= position) {
        if let (What::Act { act: Act::Set(change), .. }, Some(config)) = (&event.what, configs.last()) {
            let changed = change.apply(config);
            if at <= quiet {
                configs.clear();
            }
            configs.push(changed);
        }
    }
    configs
}

/// The position before the first request, up to which nothing can have been stored or missed. 0 if N was raised by then
/// and some node had not applied it yet, since that node would ask the old replicas.
pub(super) fn quiet(setup: &Setup, trace: &Trace) -> u64 {
    let Some(first) = trace.ops.first() else { return u64::MAX };
    let before = first.start_at.saturating_sub(1);
    let mut n = setup.config.n;
    for (_, event) in trace.acts().take_while(|(at, _)| *at <= before) {
        if let What::Act { act: Act::Set(change), .. } = &event.what {
            n = change.n.unwrap_or(n);
        }
    }
    let enough =
        |note: &Note| matches!(note, Note::Switched { change: Change::Replicas(to), .. } if *to >= n);
    let follows = noted(trace, 0, before).filter(|(_, _, note)| enough(note));
    let follow: BTreeSet<NodeId> = follows.map(|(_, node, _)| node).collect();
    let members = setup.names.len().saturating_sub(usize::try_from(setup.joiners).unwrap_or(usize::MAX));
    if n <= setup.config.n || follow.len() >= members { before } else { 0 }
}

/// The positions of a run's actions through which a disk may lose data, each with its node.
pub fn lost_disks(run: &Recording) -> impl Iterator<Item = (u64, NodeId)> {
    run.trace().acts().filter_map(|(position, event)| {
        let What::Act { act, .. } = &event.what else { return None };
        Some((position, loses_disk(run.setup(), act)?))
    })
}

/// The node whose disk loses data through this action. A crash loses what was not synced.
pub(crate) fn loses_disk(setup: &Setup, act: &Act) -> Option<NodeId> {
    let (Act::Wipe(node) | Act::RestartOld(node) | Act::Crash(node)) = act else { return None };
    (setup.sync.is_some() || !matches!(act, Act::Crash(_))).then_some(*node)
}
