//! The durations of faults: from the action that begins one to the action that ends it.

use ringside_core::{NodeId, Time};
use ringside_sim::{Act, Trace, What};

/// A position in the run, and the simulated time at that position.
pub type Moment = (u64, Time);
/// The former name of [`Moment`].
pub type Place = Moment;

/// A period in which a node is down or paused.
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

/// Why a node does not run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Outage {
    Down,
    Paused,
}

/// A period in which a node is down or paused. Unlike the public [`Spell`], it has the cause as an enum.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Downtime {
    pub(crate) node: NodeId,
    pub(crate) outage: Outage,
    pub(crate) from: Moment,
    pub(crate) to: Option<Moment>,
}

impl Downtime {
    /// Whether the node is down or paused at this position.
    pub(crate) fn covers(&self, position: u64) -> bool {
        self.from.0 <= position && self.to.is_none_or(|(end, _)| end > position)
    }
}

/// The periods in which nodes were down or paused, in the order in which they ended. Periods that have not ended come last.
#[must_use]
pub fn of_nodes(trace: &Trace) -> Vec<Spell> {
    let spell = |Downtime { node, outage, from, to }| {
        let what = match outage {
            Outage::Down => "down",
            Outage::Paused => "paused",
        };
        Spell { node, what, from, to }
    };
    downtimes(trace).into_iter().map(spell).collect()
}

/// The periods in which nodes were down or paused, in the order in which they ended. Periods that have not ended come last.
pub(crate) fn downtimes(trace: &Trace) -> Vec<Downtime> {
    let mut lasting: Vec<Downtime> = Vec::new();
    let mut ended = Vec::new();
    for (position, event) in trace.acts() {
        let What::Act { act, .. } = &event.what else { continue };
        let Some((node, becomes)) = outage_after(act) else { continue };
        let current = lasting.iter().position(|downtime| downtime.node == node);
        let changes_nothing = match current.map(|index| lasting[index].outage) {
            None => becomes.is_none(),
            Some(Outage::Down) => matches!(act, Act::Crash(_) | Act::Pause(_) | Act::Resume(_)),
            Some(Outage::Paused) => matches!(act, Act::Pause(_) | Act::Restart(_)),
        };
        if changes_nothing {
            continue;
        }
        let here = (position, event.at);
        if let Some(index) = current {
            ended.push(Downtime { to: Some(here), ..lasting.swap_remove(index) });
        }
        lasting.extend(becomes.map(|outage| Downtime { node, outage, from: here, to: None }));
    }
    ended.extend(lasting);
    ended
}

/// Whether the run has a crash, a pause, a partition or a changed link.
#[must_use]
pub fn any(trace: &Trace) -> bool {
    let breaks = |act: &Act| matches!(act, Act::Crash(_) | Act::Pause(_) | Act::Partition(_) | Act::Link(_));
    trace.acts().any(|(_, event)| matches!(&event.what, What::Act { act, .. } if breaks(act)))
}

/// The ranges of positions with a fault: a node down or paused, a partition, or a changed link. Adjacent ranges are merged; the
/// last may have no end.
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
const fn outage_after(act: &Act) -> Option<(NodeId, Option<Outage>)> {
    if let Act::Crash(node) = act {
        Some((*node, Some(Outage::Down)))
    } else if let Act::Pause(node) = act {
        Some((*node, Some(Outage::Paused)))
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
