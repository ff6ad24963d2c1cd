//! Faults as bands on the lanes of the sequence diagram.

use crate::View;
use crate::facts::faults::stretches;
use crate::facts::sites::Grouped;
use crate::narration::{label, text};
use ringside_core::order::by_number;
use ringside_core::{NodeId, Span};
use ringside_sim::lesson::Spot;
use ringside_sim::{Act, faults};

/// A fault, as a band on the lanes of some nodes.
#[derive(Clone)]
pub(super) struct Band {
    pub(super) nodes: Vec<NodeId>,
    /// The trace position at which the fault begins.
    pub(super) from: u64,
    /// The trace position at which the fault ends; `None` if it lasts.
    pub(super) to: Option<u64>,
    /// Alternative labels for the band, longest first. The first that fits is drawn.
    pub(super) words: Vec<String>,
    pub(super) fault: Fault,
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Fault {
    Partition,
    /// The node is down or paused.
    Outage,
    /// The node runs, but is slow or has a wrong clock.
    Timing,
}

impl Band {
    fn new(nodes: Vec<NodeId>, from: Spot, to: Option<Spot>, words: Vec<String>, fault: Fault) -> Self {
        Self { nodes, from: from.position, to: to.map(|to| to.position), words, fault }
    }
}

/// The bands for the crashes, pauses, partitions, slow nodes and clock skews of a run, in the order in which they begin.
pub(super) fn bands(view: &View<'_>) -> Vec<Band> {
    let mut bands = partitions(view);
    bands.extend(stopped_nodes(view));
    bands.extend(slow_nodes(view));
    bands.extend(corrected_clocks(view));
    let end = view.end().position;
    bands.retain(|band| band.from <= end);
    for band in &mut bands {
        band.to.take_if(|to| *to > end);
    }
    by_number(&mut bands, |band| band.from);
    bands
}

/// A band for each side of each partition, except the largest side.
fn partitions(view: &View<'_>) -> Vec<Band> {
    let mut bands: Vec<Band> = Vec::new();
    for period in view.recording.faults().all() {
        let faults::Fault::Partition(sides) = &period.fault else { continue };
        let mut sides = sides.clone();
        by_number(&mut sides, |side| side.len() as u64);
        let largest = sides.pop().unwrap_or_default();
        for side in &sides {
            let others = sides.iter().filter(|other| *other != side).flatten().chain(&largest);
            let others: Vec<NodeId> = others.copied().collect();
            let words = vec![
                view.say("partitioned from {nodes}", &[&name_of_group(view, period.from.position, &others)]),
                view.word("partitioned"),
                view.word("split"),
            ];
            bands.push(Band::new(side.clone(), period.from, period.to, words, Fault::Partition));
        }
    }
    bands
}

/// Names a group of nodes at a position: by its whole sites and its other nodes, or else by their number.
fn name_of_group(view: &View<'_>, position: u64, nodes: &[NodeId]) -> String {
    /// A longer list of names would rarely fit on a band.
    const MOST_NAMED: usize = 4;
    let grouped = Grouped::of(view.recording, position, nodes);
    if grouped.names() > MOST_NAMED {
        return view.count(nodes.len(), label::NODES);
    }
    let sites = grouped.sites.iter().map(|site| site.name.as_str());
    label::list(view, sites.chain(grouped.others.iter().map(|node| view.name(*node))))
}

/// The bands for the times during which a node is down or paused. A node keeps its column when it is removed, so its band goes on.
fn stopped_nodes(view: &View<'_>) -> Vec<Band> {
    let band = |period: &faults::FaultPeriod| {
        let node = period.fault.stopped()?;
        let word = view.word(if period.fault == faults::Fault::Down(node) { "down" } else { "paused" });
        Some(Band::new(vec![node], period.from, period.to, vec![word], Fault::Outage))
    };
    view.recording.faults().all().iter().filter_map(band).collect()
}

/// The bands for the times during which a node is slowed down, by whatever factor.
fn slow_nodes(view: &View<'_>) -> Vec<Band> {
    let slowed =
        |fault: &faults::Fault| if let faults::Fault::Slow(node, _) = fault { Some(*node) } else { None };
    stretches(view.recording.faults().all(), slowed)
        .into_iter()
        .map(|slow| Band::new(vec![slow.class], slow.from, slow.to, vec![view.word("slow")], Fault::Timing))
        .collect()
}

/// The bands for clock skews that a later step changes or corrects. A skew that lasts has no band: it is written
/// next to the node's name.
fn corrected_clocks(view: &View<'_>) -> Vec<Band> {
    let mut bands = Vec::new();
    // Each node whose clock is skewed, with the trace position at which the skew began and the offset in microseconds.
    let mut wrong: Vec<(NodeId, u64, i64)> = Vec::new();
    for (position, event) in view.trace().acts() {
        let Some(&Act::Skew { node, by }) = event.act() else { continue };
        let earlier = wrong.iter().position(|(of, ..)| *of == node).map(|index| wrong.swap_remove(index));
        if let Some((_, from, offset)) = earlier {
            let sign = if offset > 0 { '+' } else { '−' };
            let offset = format!("{sign}{}", text::rounded(Span::from_micros(offset.unsigned_abs())));
            let words = vec![view.say("clock {offset}", &[&offset]), offset];
            bands.push(Band { nodes: vec![node], from, to: Some(position), words, fault: Fault::Timing });
        }
        let offset = earlier.map_or(by, |(.., offset)| offset.saturating_add(by));
        wrong.extend((offset != 0).then_some((node, position, offset)));
    }
    bands
}
