//! Deprecated: the durations of faults, from the action that begins one to the action that ends it.
//!
//! A trace alone does not show what an action has changed, so these functions cannot forward to
//! [`Recording::faults`](ringside_sim::Recording::faults). For them, a restored link stays changed until a heal.

#![expect(deprecated, reason = "this module implements deprecated items")]

use ringside_core::{NodeId, Time};
use ringside_sim::{Act, Trace, What};

/// A position in the run, and the simulated time at that position.
pub type Moment = (u64, Time);
/// The former name of [`Moment`].
pub type Place = Moment;

/// A period in which a node is down or paused.
#[deprecated(note = "use `ringside_sim::faults::FaultPeriod`")]
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Spell {
    /// The node.
    pub node: NodeId,
    /// `down` or `paused`.
    pub what: &'static str,
    /// The start of the period.
    pub from: Moment,
    /// The end of the period; `None` while it lasts.
    pub to: Option<Moment>,
}

const DOWN: &str = "down";

/// The periods in which nodes were down or paused, in the order in which they ended. Periods that have not ended come last.
#[deprecated(note = "use `Recording::faults`")]
#[must_use]
pub fn of_nodes(trace: &Trace) -> Vec<Spell> {
    let mut lasting: Vec<Spell> = Vec::new();
    let mut ended = Vec::new();
    for (position, event) in trace.acts() {
        let What::Act { act, .. } = &event.what else { continue };
        let Some((node, becomes)) = outage_after(act) else { continue };
        let current = lasting.iter().position(|spell| spell.node == node);
        let changes_nothing = match current.map(|index| lasting[index].what) {
            None => becomes.is_none(),
            Some(DOWN) => matches!(act, Act::Crash(_) | Act::Pause(_) | Act::Resume(_)),
            Some(_) => matches!(act, Act::Pause(_) | Act::Restart(_)),
        };
        if changes_nothing {
            continue;
        }
        let here = (position, event.at);
        if let Some(index) = current {
            ended.push(Spell { to: Some(here), ..lasting.swap_remove(index) });
        }
        lasting.extend(becomes.map(|what| Spell { node, what, from: here, to: None }));
    }
    ended.extend(lasting);
    ended
}

/// Whether the run has a crash, a pause, a partition or a changed link.
#[deprecated(note = "use `fault_spans`")]
#[must_use]
pub fn any(trace: &Trace) -> bool {
    let breaks = |act: &Act| matches!(act, Act::Crash(_) | Act::Pause(_) | Act::Partition(_) | Act::Link(_));
    trace.acts().any(|(_, event)| matches!(&event.what, What::Act { act, .. } if breaks(act)))
}

/// The ranges of positions with a fault: a node down or paused, a partition, or a changed link. Adjacent ranges are merged; the
/// last may have no end.
#[deprecated(note = "use `fault_spans`")]
#[must_use]
pub fn of_all(trace: &Trace) -> Vec<(u64, Option<u64>)> {
    let spans = of_nodes(trace).into_iter().map(|spell| (spell.from.0, spell.to.map(|to| to.0)));
    let mut spans: Vec<(u64, Option<u64>)> = spans.collect();
    let mut parted = None;
    for (position, event) in trace.acts() {
        let What::Act { act, .. } = &event.what else { continue };
        if matches!(act, Act::Partition(_) | Act::Link(_)) {
            parted.get_or_insert(position);
        } else if matches!(act, Act::Heal)
            && let Some(from) = parted.take()
        {
            spans.push((from, Some(position)));
        }
    }
    spans.extend(parted.map(|from| (from, None)));
    ringside_core::order::sort(&mut spans);
    let mut joined: Vec<(u64, Option<u64>)> = Vec::new();
    for (from, to) in spans {
        match joined.last_mut() {
            Some((_, until)) if until.is_none_or(|until| from <= until) => {
                *until = until.zip(to).map(|(until, to)| until.max(to));
            }
            _ => joined.push((from, to)),
        }
    }
    joined
}

/// The node that an action stops or starts, with the outage that begins; `None` as the outage means that the node runs again.
const fn outage_after(act: &Act) -> Option<(NodeId, Option<&'static str>)> {
    if let Act::Crash(node) = act {
        Some((*node, Some(DOWN)))
    } else if let Act::Pause(node) = act {
        Some((*node, Some("paused")))
    } else if let Act::Resume(node) | Act::Restart(node) | Act::Wipe(node) | Act::RestartOld(node) = act {
        Some((*node, None))
    } else {
        None
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::testing::{Run, setup, walk};

    #[test]
    fn faults_that_overlap_are_one_stretch_and_one_that_lasts_has_no_end() {
        let nodes = walk();
        let acts = vec![
            (10, Act::Crash(nodes[0])),
            (20, Act::Partition(vec![vec![nodes[1]]])),
            (30, Act::Restart(nodes[0])),
            (40, Act::Heal),
            (50, Act::Pause(nodes[2])),
            (60, Act::Crash(nodes[2])),
        ];
        let run = Run::of(setup(), acts);
        let trace = run.recording.trace();
        let at =
            |millis: u64| trace.acts().find(|(_, event)| event.at == crate::testing::ms(millis)).unwrap().0;
        assert_eq!(of_all(trace), [(at(10), Some(at(40))), (at(50), None)]);
        let of_nodes: Vec<_> = of_nodes(trace).into_iter().map(|spell| (spell.node, spell.what)).collect();
        assert_eq!(of_nodes, [(nodes[0], "down"), (nodes[2], "paused"), (nodes[2], "down")]);
    }
}
