//! The durations of faults: from the action that begins one to the action that ends it.

use crate::View;
use crate::narration::label;
use ringside_core::order::by_number;
use ringside_core::{NodeId, Time};
use ringside_sim::{Act, Trace, What};

/// A position of the run, and its moment.
pub type Moment = (u64, Time);
/// The former name of [`Moment`].
pub type Place = Moment;

/// A time in which a node is down or paused.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Spell {
    /// The node.
    pub node: NodeId,
    /// `down` or `paused`.
    pub what: &'static str,
    /// Since when.
    pub from: Moment,
    /// Until when; `None` while it lasts.
    pub to: Option<Moment>,
}

/// A fault, as a band on the lanes of some nodes.
#[derive(Clone)]
pub(super) struct Band {
    pub(super) nodes: Vec<NodeId>,
    /// The position at which it begins.
    pub(super) from: u64,
    pub(super) to: Option<u64>,
    /// Its label, and shorter ones for where that does not fit.
    pub(super) words: Vec<String>,
    pub(super) is_partition: bool,
}

/// The crashes, pauses and partitions of a run, in the order in which they begin. Each side of a partition but the
/// largest has a band.
pub(super) fn bands(view: &View<'_>) -> Vec<Band> {
    let mut bands: Vec<Band> = Vec::new();
    for (from, event) in view.trace().acts() {
        let What::Act { act: act @ (Act::Partition(_) | Act::Heal), .. } = &event.what else { continue };
        bands.iter_mut().rev().take_while(|band| band.to.is_none()).for_each(|band| band.to = Some(from));
        let Act::Partition(groups) = act else { continue };
        let rest = view.setup().nodes().filter(|node| !groups.iter().any(|group| group.contains(node)));
        let mut sides = groups.clone();
        sides.push(rest.collect());
        by_number(&mut sides, |side| side.len() as u64);
        let largest = sides.pop().unwrap_or_default();
        sides.retain(|side| !side.is_empty());
        for side in &sides {
            let others = sides.iter().filter(|other| *other != side).flatten().chain(&largest);
            let others: Vec<NodeId> = others.copied().collect();
            let others = if others.len() > 4 {
                view.count(others.len(), label::NODES)
            } else {
                label::names(view, &others)
            };
            let words = vec![
                view.say("partitioned from {nodes}", &[&others]),
                view.word("partitioned"),
                view.word("split"),
            ];
            bands.push(Band { nodes: side.clone(), from, to: None, words, is_partition: true });
        }
    }
    bands.extend(of_nodes(view.trace()).into_iter().map(|Spell { node, what, from, to }| {
        let (to, words) = (to.map(|to| to.0), vec![view.word(what)]);
        Band { nodes: vec![node], from: from.0, to, words, is_partition: false }
    }));
    by_number(&mut bands, |band| band.from);
    bands
}

/// The times in which nodes were down or paused, in the order in which they ended; those that still last come last.
#[must_use]
pub fn of_nodes(trace: &Trace) -> Vec<Spell> {
    let (mut lasting, mut spells): (Vec<Spell>, Vec<Spell>) = (Vec::new(), Vec::new());
    for (position, event) in trace.acts() {
        let What::Act { act, .. } = &event.what else { continue };
        let Some((node, becomes)) = condition(act) else { continue };
        let now = lasting.iter().position(|spell| spell.node == node);
        // A crashed node cannot be paused, nor a paused one restarted. An action that changes nothing starts no new spell.
        match (now.map(|at| lasting[at].what), becomes, act) {
            (None, None, _) | (Some("down"), Some(_), _) | (Some("paused"), Some("paused"), _) => continue,
            (Some("down"), None, Act::Resume(_)) | (Some("paused"), None, Act::Restart(_)) => continue,
            _ => {}
        }
        let here = (position, event.at);
        if let Some(at) = now {
            spells.push(Spell { to: Some(here), ..lasting.swap_remove(at) });
        }
        lasting.extend(becomes.map(|what| Spell { node, what, from: here, to: None }));
    }
    spells.extend(lasting);
    spells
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

/// The condition in which an action puts a node: `down`, `paused`, or neither.
const fn condition(act: &Act) -> Option<(NodeId, Option<&'static str>)> {
    if let Act::Crash(node) = act {
        Some((*node, Some("down")))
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
