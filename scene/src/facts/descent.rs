//! The descent of an anti-entropy exchange through its Merkle trees: the pairs of hashes that it has compared so far, and the parts of
//! the ring that they cover.

use super::exchange::Exchange;
use super::replicas::{Hash, Replicas};
use ringside_core::merkle::Shape;
use ringside_core::{NodeId, Ring};
use std::ops::Range;

/// The number of positions on a ring.
const TURN: u128 = 1 << 64;

pub(crate) struct Descent {
    pub(crate) shape: Shape,
    /// The compared hashes of each level from the root down, in the order of their indices.
    pub(crate) levels: Vec<Vec<Branch>>,
}

/// One place in the two trees, whose hashes have been compared.
pub(crate) struct Branch {
    pub(crate) depth: u32,
    pub(crate) index: u32,
    pub(crate) differs: bool,
    /// The number of shared keys below it.
    pub(crate) keys: usize,
}

impl Descent {
    pub(crate) fn of(exchange: &Exchange, replicas: &Replicas) -> Self {
        let shape = replicas.shape;
        let mut leaves: Vec<u32> = replicas.shared.iter().map(|(leaf, _)| *leaf).collect();
        leaves.sort_unstable();
        let branch = |depth: u32, index: u32| {
            let branch = Branch { depth, index, differs: exchange.differs(depth, index), keys: 0 };
            let Range { start, end } = branch.leaves(shape);
            let [first, next] = [start, end].map(|end| leaves.partition_point(|leaf| *leaf < end));
            Branch { keys: next - first, ..branch }
        };
        let level = |depth: u32| match depth.checked_sub(1) {
            None => vec![branch(0, 0)],
            Some(above) => {
                let children = |parent: u32| parent * shape.width()..(parent + 1) * shape.width();
                replicas.opened_at(above).flat_map(children).map(|index| branch(depth, index)).collect()
            }
        };
        Self { shape, levels: (0..exchange.levels.len() as u32).map(level).collect() }
    }

    /// The branches whose hashes were equal. None lies below another.
    fn matching(&self) -> impl Iterator<Item = &Branch> {
        self.levels.iter().flatten().filter(|branch| !branch.differs)
    }

    pub(crate) fn skipped_keys(&self) -> usize {
        self.matching().map(|branch| branch.keys).sum()
    }

    pub(crate) fn skips(&self, leaf: u32) -> bool {
        self.matching().any(|branch| branch.leaves(self.shape).contains(&leaf))
    }

    /// The ring positions that no equal hash has ruled out yet. This applies only if leaves are ranges of the ring.
    pub(crate) fn open_spans(&self) -> Vec<Range<u128>> {
        let mut skipped: Vec<Range<u32>> = self.matching().map(|branch| branch.leaves(self.shape)).collect();
        ringside_core::order::by_number(&mut skipped, |leaves| leaves.start.into());
        let position = |leaf: u32| u128::from(leaf) * TURN / u128::from(self.shape.leaves());
        complement(skipped.iter().map(|leaves| position(leaves.start)..position(leaves.end)))
    }
}

impl Branch {
    pub(crate) fn leaves(&self, shape: Shape) -> Range<u32> {
        let count = shape.width().pow(shape.depth() - self.depth);
        self.index * count..(self.index + 1) * count
    }

    pub(crate) fn hashes(&self, replicas: &Replicas) -> [u128; 2] {
        [0, 1].map(|side| replicas.hash(Hash { side, depth: self.depth, index: self.index }))
    }
}

/// The ring positions of which both nodes are replicas.
pub(crate) fn shared_spans(ring: &Ring, n: u32, between: [NodeId; 2]) -> Vec<Range<u128>> {
    let is_shared = |(_, end): &(u64, u64)| {
        let replicas = ring.preference_at(*end, n);
        between.iter().all(|node| replicas.contains(node))
    };
    spans(ring.ranges().map(|range| (range.start, range.end)).filter(is_shared))
}

/// The union of token ranges, each with an exclusive start and an inclusive end, as ascending *spans*: ranges that do not wrap round.
pub(crate) fn spans(ranges: impl Iterator<Item = (u64, u64)>) -> Vec<Range<u128>> {
    let unwrapped = ranges.flat_map(|(start, end)| {
        let [start, end] = [start, end].map(|position| u128::from(position) + 1);
        if start < end { [start..end, 0..0] } else { [start..TURN, 0..end] }
    });
    let mut spans: Vec<Range<u128>> = unwrapped.filter(|span| !span.is_empty()).collect();
    ringside_core::order::by_number(&mut spans, |span| span.start as u64);
    spans.dedup_by(|next, span| {
        let touches = next.start <= span.end;
        if touches {
            span.end = span.end.max(next.end);
        }
        touches
    });
    spans
}

/// The rest of the ring, beside these ascending spans.
pub(crate) fn complement(spans: impl Iterator<Item = Range<u128>> + Clone) -> Vec<Range<u128>> {
    let starts = [0].into_iter().chain(spans.clone().map(|span| span.end));
    let ends = spans.map(|span| span.start).chain([TURN]);
    starts.zip(ends).map(|(start, end)| start..end).filter(|gap| !gap.is_empty()).collect()
}

pub(crate) fn intersection(some: &[Range<u128>], others: &[Range<u128>]) -> Vec<Range<u128>> {
    let overlaps =
        some.iter().flat_map(|one| others.iter().map(|it| one.start.max(it.start)..one.end.min(it.end)));
    overlaps.filter(|span| !span.is_empty()).collect()
}
