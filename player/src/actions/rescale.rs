//! Adapts a scenario to another number of nodes.

use super::sites::{Layout, fit};
use ringside_core::NodeId;
use ringside_sim::names::node_name;
use ringside_sim::{Act, Matcher, Scenario};

/// The same scenario on `nodes` nodes, and how many of its steps were left out: those that name a removed node, or wait
/// for an operation that was left out. N, R and W are lowered where they exceed the number of nodes. The expectations are dropped.
pub(super) fn nodes(scenario: &Scenario, nodes: u32) -> (Scenario, usize) {
    let mut scenario = scenario.clone();
    let count = nodes as usize;
    let layout = Layout::of(&scenario.setup);
    let names = &mut scenario.setup.names;
    // Joiners are last in `names`. Remove them, which frees their names for additional founding nodes.
    let founders = names.len().saturating_sub(scenario.setup.joiners as usize);
    names.truncate(count.min(founders));
    let kept = names.len();
    let setup = &mut scenario.setup;
    setup.joiners = 0;
    setup.zones.retain(|(node, _)| node.index() < kept);
    setup.centres.iter_mut().for_each(|centre| centre.nodes.retain(|node| node.index() < kept));
    setup.centres.retain(|centre| !centre.nodes.is_empty());
    let mut next = 0;
    while setup.names.len() < count {
        let name = node_name(next);
        if !setup.names.contains(&name) {
            setup.names.push(name);
            setup.place(NodeId(setup.names.len() as u32 - 1));
        }
        next += 1;
    }
    fit(setup);
    if let Some(layout) = layout {
        layout.apply(setup);
    }
    let before = scenario.steps.len();
    scenario.steps.retain(|step| act_fits(&step.act, count));
    loop {
        let ids: Vec<String> = scenario.steps.iter().filter_map(|step| operation_id(&step.act)).collect();
        let steps = scenario.steps.len();
        scenario.steps.retain(|step| step.when.awaited().is_none_or(|op| ids.iter().any(|id| id == op)));
        if scenario.steps.len() == steps {
            break;
        }
    }
    scenario.expectations.clear();
    let lost = before - scenario.steps.len();
    (scenario, lost)
}

fn operation_id(act: &Act) -> Option<String> {
    if let Act::Operation(operation) = act { Some(operation.id.clone()) } else { None }
}

fn act_fits(act: &Act, count: usize) -> bool {
    let fits = |node: NodeId| node.index() < count;
    let matcher = |matcher: &Matcher| matcher.from.is_none_or(fits) && matcher.to.is_none_or(fits);
    match act {
        Act::Operation(operation) => fits(operation.via),
        Act::Crash(node) | Act::Restart(node) | Act::Wipe(node) | Act::RestartOld(node) => fits(*node),
        Act::Repair(node)
        | Act::Pause(node)
        | Act::Resume(node)
        | Act::Slow { node, .. }
        | Act::Join(node)
        | Act::Leave(node)
        | Act::Abort(node)
        | Act::Remove(node)
        | Act::Skew { node, .. }
        | Act::Drift { node, .. } => fits(*node),
        Act::Partition(groups) => groups.iter().flatten().all(|node| fits(*node)),
        Act::Link(change) => fits(change.from) && fits(change.to),
        Act::Hold(wanted) | Act::Release(wanted) => matcher(wanted),
        Act::Drop { matcher: wanted, .. }
        | Act::Duplicate { matcher: wanted, .. }
        | Act::Replay { matcher: wanted, .. }
        | Act::Corrupt { matcher: wanted, .. } => matcher(wanted),
        Act::Replace { dead, new } => fits(*dead) && fits(*new),
        // Message numbers are not stable across cluster sizes.
        Act::ToMessage { .. } => false,
        Act::Workload(_) | Act::StopWorkloads | Act::Network(_) | Act::Heal | Act::Set(_) | Act::Note => true,
    }
}
