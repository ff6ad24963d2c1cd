//! How evenly hashed tokens divide a ring, measured as the largest node's share divided by the fair share. A node's share is the
//! part of the ring for which it is the first replica. [`Balance`] measures one ring, and [`Curve`] estimates the measure for
//! random rings as the number of tokens grows.

use ringside_core::NodeId;
use ringside_core::order::by_number;
use ringside_core::ring::{PER_MILLION, Placement, Ring};
use ringside_sim::rng::{Purpose, Rng};

/// A [`Curve`] covers up to 2 to this power tokens per node.
pub(crate) const DOUBLINGS: u32 = 8;
/// The largest cluster for which a [`Curve`] is computed. The cost grows with the number of members.
const MOST_MEMBERS: usize = 16;
/// The number of random rings from which a [`Curve`] is estimated.
const RINGS: usize = 200;

/// The balance of a ring whose members all have the same number of tokens. The tokens are either all hashed, or all placed by the
/// scenario file.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Balance {
    pub(crate) members: usize,
    /// The tokens per member.
    pub(crate) tokens: usize,
    pub(crate) is_placed: bool,
    /// The largest share divided by the fair share; 1 is a perfectly even ring.
    pub(crate) largest: f64,
    /// The node with the largest share, and that share in percent.
    pub(crate) node: NodeId,
    pub(crate) percent: usize,
}

/// The 10th, 50th and 90th percentile of [`Balance::largest`] over random rings, for 1, 2, 4, … tokens per member.
#[derive(Debug)]
pub(crate) struct Curve(pub(crate) Vec<[f64; 3]>);

impl Balance {
    /// `None` for a ring that cannot be compared with a [`Curve`]: it has too few or too many members or tokens, its placement is
    /// not random, its members have different numbers of tokens, or only some tokens are placed.
    pub(crate) fn of(ring: &Ring) -> Option<Self> {
        let members = ring.members().len();
        let tokens = ring.tokens().len().checked_div(members)?;
        let options = ring.options();
        let is_placed = |position| options.tokens().any(|(_, at)| options.to_ring(at) == position);
        let is_uniform = (2..=MOST_MEMBERS).contains(&members)
            && tokens <= 1 << DOUBLINGS
            && ring.placement() == Placement::Random
            && ring.members().iter().all(|node| ring.tokens_of(*node).count() == tokens);
        let placed =
            is_uniform.then(|| ring.tokens().iter().filter(|token| is_placed(token.position)).count())?;
        let balance = ring.balance();
        let largest = balance.max_over_mean() as f64 / PER_MILLION as f64;
        let (node, share) = *balance.shares().iter().max_by_key(|(_, share)| *share)?;
        [0, ring.tokens().len()].contains(&placed).then_some(Self {
            members,
            tokens,
            is_placed: placed > 0,
            largest,
            node,
            percent: percent(share),
        })
    }
}

/// A salt for token hashing with which these nodes make a good example of virtual nodes: from 1 to 64 tokens each, the ring gets
/// more even with every doubling, and stays near the median of random rings. Few salts do both.
///
/// `None` for fewer than 2 or more than 16 nodes, or if no such salt is found.
#[must_use]
pub fn instructive_salt(members: &[(NodeId, &str)]) -> Option<u64> {
    /// The number of salts that are tried. Each takes seven rings.
    const SALTS: u64 = 400;
    let curve = (2..=MOST_MEMBERS).contains(&members.len()).then(|| Curve::of(members.len()))?;
    let rated = (1..=SALTS).filter_map(|salt| Some((distance_from_median(members, salt, &curve)?, salt)));
    rated.min().map(|(_, salt)| salt)
}

/// How far the rings with this salt and 1, 2, 4, … 64 tokens per member lie from the curve's median, summed, in millionths of
/// the curve's spread. `None` unless each of these rings is more even than the one before.
fn distance_from_median(members: &[(NodeId, &str)], salt: u64, curve: &Curve) -> Option<u64> {
    const TOKENS: u32 = 64;
    let mut last = f64::INFINITY;
    let mut sum = 0.0;
    for doubling in 0..=TOKENS.ilog2() {
        let largest = Balance::of(&Ring::new(Placement::Random, 1 << doubling, salt, members))?.largest;
        last = Some(largest).filter(|largest| *largest < last)?;
        let [low, typical, high] = curve.0[doubling as usize];
        sum += (largest - typical).abs() / (high - low);
    }
    Some((sum * 1e6) as u64)
}

/// A share of the ring, rounded to a whole percentage.
pub(crate) const fn percent(share: u128) -> usize {
    ((share * 100 + Ring::WHOLE / 2) / Ring::WHOLE) as usize
}

impl Curve {
    /// Estimates the curve for a cluster of this size, in one pass and without hashing or sorting tokens. The gaps between random
    /// tokens are proportional to independent exponential draws, so a node's share is proportional to a sum of such draws.
    pub(crate) fn of(members: usize) -> Self {
        let mut rng = Rng::new(0, Purpose::Prediction);
        let mut sums = vec![0.0; RINGS * members];
        let mut percentiles = Vec::new();
        for doubling in 0..=DOUBLINGS {
            let added = (1_u32 << doubling).div_ceil(2);
            // A sum of exponential draws is minus the logarithm of a product of uniform draws. A product of 128 of them, the most
            // that one doubling adds, is far above the smallest float.
            for sum in &mut sums {
                *sum -= libm::log((0..added).map(|_| rng.unit()).product::<f64>().max(f64::MIN_POSITIVE));
            }
            let largest = |ring: &[f64]| {
                ring.iter().copied().fold(0.0, f64::max) * members as f64 / ring.iter().sum::<f64>()
            };
            let mut all: Vec<f64> = sums.chunks(members).map(largest).collect();
            by_number(&mut all, |largest| (largest * 1e6) as u64);
            percentiles.push([10, 50, 90].map(|percent| all[RINGS * percent / 100]));
        }
        Self(percentiles)
    }

    /// The median of [`Balance::largest`] for this number of tokens per member, interpolated between the powers of two.
    pub(crate) fn typical(&self, tokens: usize) -> f64 {
        let at = libm::log2(tokens as f64);
        let [from, to] = [libm::floor(at), libm::ceil(at)].map(|doubling| self.0[doubling as usize][1]);
        from + (to - from) * (at - libm::floor(at))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn eight_of_ten_hashed_rings_lie_in_the_band() {
        let names: Vec<(NodeId, &str)> =
            (0..).map(NodeId).zip(["A", "B", "C", "D", "E", "F", "G", "H"]).collect();
        for members in [2, 5, 8] {
            let curve = Curve::of(members);
            for doubling in [0, 3, 6] {
                let ring = |salt| Ring::new(Placement::Random, 1 << doubling, salt, &names[..members]);
                let [low, _, high] = curve.0[doubling];
                let inside = (0..400)
                    .filter(|salt| (low..=high).contains(&Balance::of(&ring(*salt)).unwrap().largest));
                assert!((280..=355).contains(&inside.count()), "{members} members, 2^{doubling} tokens");
            }
            assert!(curve.0.windows(2).all(|pair| pair[1][1] < pair[0][1]), "more tokens are more even");
        }
    }
}
