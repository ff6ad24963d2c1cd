//! Computes the ranges that a change moves to new owners.

use super::Move;
use crate::id::NodeId;
use crate::ring::Ring;
use alloc::vec::Vec;

/// The ranges that get a new owner. New owners are paired, in walk order, with previous owners in the same datacenter that lose
/// the range. Adjacent ranges with identical moves are merged.
pub(super) fn moves(before: &Ring, n: u32, after: &Ring, next_n: u32, dead: &[NodeId]) -> Vec<Move> {
    let mut cuts: Vec<u64> =
        before.tokens().iter().chain(after.tokens()).map(|token| token.position).collect();
    cuts.sort_unstable();
    cuts.dedup();
    let mut moves: Vec<Move> = Vec::new();
    let mut start = cuts.last().copied().unwrap_or(0);
    let mut last: Vec<(NodeId, Option<NodeId>, Vec<NodeId>)> = Vec::new();
    for end in cuts {
        let piece = moved_at(before, n, after, next_n, dead, end);
        if !piece.is_empty() && piece == last && moves.last().is_some_and(|moved| moved.end == start) {
            let from = moves.len() - piece.len();
            moves[from..].iter_mut().for_each(|moved| moved.end = end);
        } else {
            let piece = piece.iter().cloned();
            moves.extend(piece.map(|(to, from, owners)| Move { start, end, to, from, owners }));
        }
        last = piece;
        start = end;
    }
    moves
}

fn moved_at(
    before: &Ring,
    n: u32,
    after: &Ring,
    next_n: u32,
    dead: &[NodeId],
    position: u64,
) -> Vec<(NodeId, Option<NodeId>, Vec<NodeId>)> {
    let (had, has) = (before.preference_at(position, n), after.preference_at(position, next_n));
    let mut previous_owners: Vec<NodeId> = had.iter().copied().filter(|node| !has.contains(node)).collect();
    let receivers = has.iter().filter(|node| !had.contains(node));
    let owners: Vec<NodeId> = had.iter().copied().filter(|node| !dead.contains(node)).collect();
    let pair = |to: &NodeId| {
        let near = previous_owners
            .iter()
            .position(|previous_owner| before.centre(*previous_owner) == after.centre(*to));
        let from = near.map(|at| previous_owners.remove(at)).filter(|node| !dead.contains(node));
        (*to, from, owners.clone())
    };
    receivers.map(pair).collect()
}
