//! The liveness of all members, in blocks of consecutive ids.
//!
//! A cluster of 1,000 nodes has a million entries, and a gossip message changes a few adjacent ones. So clones share unchanged
//! blocks, and each block caches its earliest deadline.

use super::liveness::Liveness;
use crate::few::Few;
use crate::id::NodeId;
use crate::time::Time;
use alloc::sync::Arc;
use alloc::vec::Vec;

/// The number of ids in a block.
const BLOCK: u32 = 16;

/// The blocks, by the first id of each.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(super) struct LivenessTable(Few<u32, Block>);

#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
struct Block {
    table: Arc<[Option<Liveness>; BLOCK as usize]>,
    /// `None` from a change until the next [`LivenessTable::first_deadline`].
    summary: Option<Summary>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
struct Summary {
    first_deadline: Option<Time>,
    all_up: bool,
}

impl LivenessTable {
    /// A table with the same state for each of `members`, which must be sorted by id.
    pub(super) fn uniform(members: impl Iterator<Item = NodeId>, liveness: &Liveness) -> Self {
        let mut full = Block::default();
        full.change().fill(Some(liveness.clone()));
        full.summary();
        let members: Vec<NodeId> = members.collect();
        let mut all = Self::default();
        for neighbours in members.chunk_by(|one, other| place(*one).0 == place(*other).0) {
            if neighbours.len() == BLOCK as usize {
                all.0.entry(place(neighbours[0]).0, full.clone());
                continue;
            }
            for member in neighbours {
                all.entry_with(*member, || liveness.clone());
            }
        }
        all
    }

    pub(super) fn get(&self, member: NodeId) -> Option<&Liveness> {
        let (block, at) = place(member);
        self.0.get(&block)?.table[at].as_ref()
    }

    /// The member's entry, after inserting the result of `new` if there was none.
    pub(super) fn entry_with(&mut self, member: NodeId, new: impl FnOnce() -> Liveness) -> &mut Liveness {
        let (block, at) = place(member);
        self.0.entry_with(block, Block::default).change()[at].get_or_insert_with(new)
    }

    /// All entries, ordered by id.
    pub(super) fn iter(&self) -> impl Iterator<Item = (NodeId, &Liveness)> {
        self.0.iter().flat_map(|(first, block)| named(*first, block.table.iter().map(Option::as_ref)))
    }

    /// All entries, mutably, ordered by id.
    pub(super) fn iter_mut(&mut self) -> impl Iterator<Item = (NodeId, &mut Liveness)> {
        self.0
            .iter_mut()
            .flat_map(|(first, block)| named(*first, block.change().iter_mut().map(Option::as_mut)))
    }

    /// The members that are believed down, ordered by id.
    pub(super) fn down(&self) -> impl Iterator<Item = NodeId> {
        let blocks = self.0.iter().filter(|(_, block)| block.summary.is_none_or(|summary| !summary.all_up));
        let all = blocks.flat_map(|(first, block)| named(*first, block.table.iter().map(Option::as_ref)));
        all.filter(|(_, liveness)| !liveness.up).map(|(member, _)| member)
    }

    /// The first moment at which a member that is believed up has been silent for too long.
    pub(super) fn first_deadline(&mut self) -> Option<Time> {
        self.0.values_mut().filter_map(|block| block.summary().first_deadline).min()
    }
}

impl Block {
    fn change(&mut self) -> &mut [Option<Liveness>; BLOCK as usize] {
        self.summary = None;
        Arc::make_mut(&mut self.table)
    }

    fn summary(&mut self) -> Summary {
        let all = || self.table.iter().flatten();
        *self.summary.get_or_insert_with(|| Summary {
            first_deadline: all().filter(|one| one.up).map(|one| one.heard + one.limit).min(),
            all_up: all().all(|one| one.up),
        })
    }
}

/// The first id of a member's block, and its offset in the block.
const fn place(member: NodeId) -> (u32, usize) {
    (member.0 - member.0 % BLOCK, (member.0 % BLOCK) as usize)
}

/// The occupied entries of a block, with their ids.
fn named<T>(first: u32, places: impl Iterator<Item = Option<T>>) -> impl Iterator<Item = (NodeId, T)> {
    places.zip(0..).filter_map(move |(place, at)| Some((NodeId(first + at), place?)))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::config::Detector;
    use crate::time::Span;

    #[test]
    fn a_change_reaches_one_member_and_the_first_deadline() {
        let limit = Span::from_secs(5);
        let first = Liveness::new(Time::ZERO, Detector::Timeout(limit), limit);
        let members = || (0..70).filter(|id| *id != 3).chain([u32::MAX]).map(NodeId);
        let mut all = LivenessTable::uniform(members(), &first);
        assert!(all.iter().map(|(member, _)| member).eq(members()));
        assert_eq!(all.first_deadline(), Some(Time::ZERO + limit));
        let before = all.clone();
        all.entry_with(NodeId(20), || first.clone()).limit = Span::from_secs(1);
        assert_eq!(all.first_deadline(), Some(Time::ZERO + Span::from_secs(1)));
        all.entry_with(NodeId(20), || first.clone()).up = false;
        assert_eq!(all.first_deadline(), Some(Time::ZERO + limit));
        assert!(all.down().eq([NodeId(20)]));
        assert_eq!([all.get(NodeId(36)), before.get(NodeId(20))], [Some(&first); 2]);
        assert_eq!(all.get(NodeId(3)), None);
    }
}
