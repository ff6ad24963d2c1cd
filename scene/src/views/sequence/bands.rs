//! Faults as bands on the lanes of the sequence diagram.

use crate::View;
use crate::facts::spells::{self, Spell};
use crate::narration::{label, text};
use ringside_core::order::by_number;
use ringside_core::{NodeId, Span};
use ringside_sim::{Act, What};

/// A fault, as a band on the lanes of some nodes.
#[derive(Clone)]
pub(super) struct Band {
    pub(super) nodes: Vec<NodeId>,
    /// The position at which it begins.
    pub(super) from: u64,
    pub(super) to: Option<u64>,
    /// Its label, and shorter ones for where that does not fit.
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

/// The crashes, pauses, partitions, slow nodes and wrong clocks of a run, in the order in which they begin. Each side of a partition but the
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
            let datacenter = others.first().and_then(|node| view.setup().centre(*node)).filter(|centre| {
                view.setup()
                    .nodes()
                    .all(|node| others.contains(&node) == (view.setup().centre(node) == Some(*centre)))
            });
            let others = if let Some(datacenter) = datacenter {
                datacenter.to_owned()
            } else if others.len() > 4 {
                view.count(others.len(), label::NODES)
            } else {
                label::names(view, &others)
            };
            let words = vec![
                view.say("partitioned from {nodes}", &[&others]),
                view.word("partitioned"),
                view.word("split"),
            ];
            bands.push(Band { nodes: side.clone(), from, to: None, words, fault: Fault::Partition });
        }
    }
    bands.extend(spells::of_nodes(view.trace()).into_iter().map(|Spell { node, what, from, to }| {
        let (to, words) = (to.map(|to| to.0), vec![view.word(what)]);
        Band { nodes: vec![node], from: from.0, to, words, fault: Fault::Outage }
    }));
    bands.extend(slow_nodes(view));
    bands.extend(corrected_clocks(view));
    by_number(&mut bands, |band| band.from);
    bands
}

fn slow_nodes(view: &View<'_>) -> Vec<Band> {
    let mut bands: Vec<Band> = Vec::new();
    for (from, event) in view.trace().acts() {
        let What::Act { act: Act::Slow { node, factor }, .. } = event.what else { continue };
        let lasting = bands.iter_mut().find(|band| band.nodes == [node] && band.to.is_none());
        match lasting {
            Some(band) if factor <= 1 => band.to = Some(from),
            None if factor > 1 => {
                let words = vec![view.word("slow")];
                bands.push(Band { nodes: vec![node], from, to: None, words, fault: Fault::Timing });
            }
            Some(_) | None => {}
        }
    }
    bands
}

/// The clocks that are wrong for a while. One that stays wrong is noted at the name of its lane.
fn corrected_clocks(view: &View<'_>) -> Vec<Band> {
    let mut bands = Vec::new();
    let mut wrong: Vec<(NodeId, u64, i64)> = Vec::new();
    for (position, event) in view.trace().acts() {
        let What::Act { act: Act::Skew { node, by }, .. } = event.what else { continue };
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
