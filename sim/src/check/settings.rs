//! The configurations that a run's requests may have run under, and the actions that make a disk lose data.

use super::noted::noted;
use crate::history::trace::Trace;
use crate::model::act::Act;
use crate::model::setup::Setup;
use crate::recording::Recording;
use ringside_core::{Change, Config, NodeId, Note};
use std::collections::BTreeSet;

/// Every configuration that was in force up to a position, in order. A configuration that was replaced before the first request is
/// left out.
pub(super) fn configs(setup: &Setup, trace: &Trace, position: u64) -> Vec<Config> {
    let before_first_request = before_first_request(setup, trace).min(position);
    let mut configs = vec![setup.config.clone()];
    for (at, event) in trace.acts().take_while(|(at, _)| *at <= position) {
        if let (Some(Act::Set(change)), Some(config)) = (event.act(), configs.last()) {
            let changed = change.apply(config);
            if at <= before_first_request {
                configs.clear();
            }
            configs.push(changed);
        }
    }
    configs
}

/// The position just before the first request. A change of settings up to this position cannot have affected any request. Returns
/// 0 if N was raised by then and some node had not yet applied the new N, since that node would ask the old replicas.
pub(super) fn before_first_request(setup: &Setup, trace: &Trace) -> u64 {
    let Some(first) = trace.ops().first() else { return u64::MAX };
    let before = first.start_at.saturating_sub(1);
    let mut n = setup.config.n;
    for (_, event) in trace.acts().take_while(|(at, _)| *at <= before) {
        if let Some(Act::Set(change)) = event.act() {
            n = change.n.unwrap_or(n);
        }
    }
    let applies_n =
        |note: &Note| matches!(note, Note::Switched { change: Change::Replicas(to), .. } if *to >= n);
    let applications = noted(trace, 0, before).filter(|(_, _, note)| applies_n(note));
    let up_to_date: BTreeSet<NodeId> = applications.map(|(_, node, _)| node).collect();
    let members = setup.founding().count();
    if n <= setup.config.n || setup.config.changes_n_at_once() || up_to_date.len() >= members {
        before
    } else {
        0
    }
}

/// The actions of a run that may make a disk lose data, each as its position and the affected node.
pub fn lost_disks(run: &Recording) -> impl Iterator<Item = (u64, NodeId)> {
    run.trace().acts().filter_map(|(position, event)| {
        let act = event.act()?;
        Some((position, loses_disk(run.setup(), act)?))
    })
}

/// The node whose disk may lose data through this action. A crash counts only if disks are synced periodically, since it loses
/// only unsynced writes.
pub(crate) fn loses_disk(setup: &Setup, act: &Act) -> Option<NodeId> {
    let (Act::Wipe(node) | Act::RestartOld(node) | Act::Crash(node)) = act else { return None };
    (setup.sync.is_some() || !matches!(act, Act::Crash(_))).then_some(*node)
}
