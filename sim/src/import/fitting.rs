//! Finds token positions with which the nodes of one datacenter own what the `Owns` column says.
//!
//! The order of the tokens decides which nodes share keys, and the lengths of the ranges decide how much each node owns. So the
//! order is drawn first, and only the lengths are fitted.

use super::status::{Row, WHOLE};
use super::{Group, ownership};
use crate::model::setup::Setup;
use crate::support::rng::Rng;
use ringside_core::order::by_number;
use ringside_core::ring::{Centre, Member, Placement, RingOptions};
use ringside_core::{Layout, Ring, RuleSet};

/// The most orders that are tried. With few tokens, some orders cannot give the wanted shares, whatever the lengths.
const ORDERS: u64 = 8;
/// The most times that the ranges of one order are scaled.
const PASSES: usize = 200;
/// A share is fitted once it is this near to the wanted one, as a fraction of all keys: nodetool rounds by as much.
const FITTED: f64 = 0.000_5;

/// A datacenter whose tokens are to be placed.
pub(super) struct Datacenter<'a> {
    name: &'a str,
    copies: u32,
    rules: RuleSet,
    nodes: Vec<Node<'a>>,
}

struct Node<'a> {
    member: Member<'a>,
    tokens: u64,
    /// The fraction of all keys that it should own; `None` if its row does not say.
    wanted: Option<f64>,
}

/// The keys from one token to the next. Nodes are indices into [`Datacenter::nodes`].
struct Range {
    /// The node whose token ends the range.
    node: usize,
    replicas: Vec<usize>,
    /// A fraction of the ring.
    length: f64,
}

impl<'a> Datacenter<'a> {
    /// The nodes of `group`, each with as many tokens as it has on `ring`. `None` if they hold no replicas.
    pub(super) fn new(group: &Group<'a>, setup: &'a Setup, ring: &Ring) -> Option<Self> {
        let copies = setup.centres.iter().find(|centre| centre.name == group.name)?.copies;
        let node = |row: &Row| {
            let id = setup.node(&row.address)?;
            Some(Node {
                member: setup.member(id),
                tokens: ring.tokens_of(id).count() as u64,
                wanted: row.owns.map(|owns| f64::from(owns) / f64::from(WHOLE)),
            })
        };
        let rows = ownership::alternating(group);
        let nodes = rows.into_iter().map(node).collect::<Option<_>>()?;
        (copies > 0).then_some(Self { name: group.name, copies, rules: setup.config.rules, nodes })
    }

    pub(super) fn tokens(&self) -> u64 {
        self.nodes.iter().map(|node| node.tokens).sum()
    }

    /// The name of each token's node, with a distinct position below `size`. There must be fewer tokens than positions, and at
    /// most [`RingOptions::MAX_PLACED`].
    #[expect(
        clippy::cast_possible_truncation,
        clippy::cast_sign_loss,
        reason = "a fraction of `size`, rounded down"
    )]
    pub(super) fn positions(&self, size: u64) -> Vec<(&'a str, u64)> {
        // Each token takes one position, so that a range that has shrunk to nothing causes no collision.
        let free = (size - self.tokens()) as f64;
        let mut end = 0.0;
        let place = |(earlier, range): (u64, Range)| {
            end += range.length;
            (self.nodes[range.node].member.name, earlier + (end * free) as u64)
        };
        (0..).zip(self.best_ranges()).map(place).collect()
    }

    fn best_ranges(&self) -> Vec<Range> {
        let mut best = Vec::new();
        let mut least_error = f64::INFINITY;
        for attempt in 0..ORDERS {
            let mut ranges = self.equal_ranges(&self.order(attempt));
            let error = self.fit(&mut ranges);
            if error < least_error {
                best = ranges;
                least_error = error;
            }
            if error <= FITTED {
                break;
            }
        }
        best
    }

    /// The node of each token, clockwise. A node with `k` tokens has one at a random place in each `k`-th of the ring. So equal
    /// nodes take turns, in another order in each round, and almost any two of them share keys, as with real vnodes.
    fn order(&self, attempt: u64) -> Vec<usize> {
        const ROUND: u64 = 1 << 32;
        if self.nodes.iter().all(|node| node.tokens == 1) {
            return (0..self.nodes.len()).collect();
        }
        let mut random = Rng::named(attempt, self.name);
        let mut tokens = Vec::new();
        for (index, node) in self.nodes.iter().enumerate() {
            for round in 0..node.tokens {
                tokens.push((index, (round * ROUND + random.below(ROUND)) / node.tokens));
            }
        }
        by_number(&mut tokens, |(_, place)| *place);
        tokens.into_iter().map(|(node, _)| node).collect()
    }

    /// Ranges of equal length for tokens in this order. Other datacenters have no effect on their replicas.
    fn equal_ranges(&self, order: &[usize]) -> Vec<Range> {
        let members: Vec<Member<'_>> = self.nodes.iter().map(|node| node.member).collect();
        let mut options =
            RingOptions::default().with_rules(self.rules).with_size(RingOptions::MAX_PLACED as u64);
        for (position, node) in (0..).zip(order) {
            options = options.and_then(|options| options.with_token(members[*node].name, position));
        }
        let centre =
            Centre { copies: self.copies, zones: members.iter().map(|member| member.zone).collect() };
        let layout = Layout { placement: Placement::Random, vnodes: 1, salt: 0 };
        let ring = options.expect("the caller limits the tokens").ring(layout, &members, &[centre]);
        let index = |node| members.iter().position(|member| member.node == node);
        let ranges = ring.tokens().iter().zip(order).map(|(token, node)| Range {
            node: *node,
            replicas: ring.preference_at(token.position, self.copies).into_iter().filter_map(index).collect(),
            length: 1.0 / order.len() as f64,
        });
        ranges.collect()
    }

    /// Scales the ranges until each node owns what it should. Returns the largest difference that remains.
    fn fit(&self, ranges: &mut [Range]) -> f64 {
        let mut owned = self.owned(ranges);
        for _ in 0..PASSES {
            if self.error(&owned) <= FITTED {
                break;
            }
            // All ranges are scaled at once, and then to the whole ring. So if the shares contradict each other or the replication
            // factor, the nodes keep their proportions as far as they can.
            let growth = |node: &usize| {
                self.nodes[*node].wanted.map_or(1.0, |wanted| wanted.max(FITTED / 2.0) / owned[*node])
            };
            for range in &mut *ranges {
                range.length *= range.replicas.iter().map(growth).sum::<f64>();
            }
            let total: f64 = ranges.iter().map(|range| range.length).sum();
            ranges.iter_mut().for_each(|range| range.length /= total);
            owned = self.owned(ranges);
        }
        self.error(&owned)
    }

    /// The fraction of all keys that each node is a replica of.
    fn owned(&self, ranges: &[Range]) -> Vec<f64> {
        let mut owned = vec![0.0; self.nodes.len()];
        for range in ranges {
            range.replicas.iter().for_each(|node| owned[*node] += range.length);
        }
        owned
    }

    fn error(&self, owned: &[f64]) -> f64 {
        let errors =
            self.nodes.iter().zip(owned).filter_map(|(node, owned)| Some((node.wanted? - owned).abs()));
        errors.fold(0.0, f64::max)
    }
}
