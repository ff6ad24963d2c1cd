//! Token placement strategies.

use super::{Member, RingOptions, Token, partitions};
use crate::Layout;
use crate::hash;
use crate::id::NodeId;
use alloc::vec::Vec;

/// How tokens are laid out (Dynamo §6.2 compares the strategies).
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub enum Placement {
    /// Dynamo's first strategy: each token is at the [`hash::token`] of the node's name, the token's index and the salt. Shares
    /// are uneven, but even out with more tokens. When a node joins, ranges move only to that node.
    #[default]
    Random,
    /// Equally spaced tokens, assigned round-robin. With members sorted by [`NodeId`], token `j` of member `i` of `m` takes
    /// slot `s = j·m + i`, at position `⌊s·2⁶⁴ / (m·vnodes)⌋`. Names and salt are ignored. Shares differ by at most one
    /// position per token. However, the layout depends on the whole set of members, so a join also moves ranges between
    /// existing members.
    Even,
    /// Dynamo's third strategy: a fixed number Q of equal partitions (1 to [`Placement::MAX_PARTITIONS`]), of which each of n
    /// members has ⌊Q/n⌋ or ⌈Q/n⌉. Partition `p` ends at position `⌊p·2⁶⁴/Q⌋`, and its token has index `p`.
    ///
    /// The initial members get partitions round-robin. A joining member takes ⌊Q/(n+1)⌋ widely spaced partitions from the
    /// members with the most. Those of a leaving member go to the members with the fewest, preferring ones with no partition
    /// nearby. Nothing else moves. Members beyond Q own nothing.
    Partitions(u32),
}

/// The part of a change that takes effect.
pub(super) struct Moved<'a> {
    /// The member that leaves.
    pub(super) gone: Option<NodeId>,
    /// The node that becomes a member.
    pub(super) new: Option<Member<'a>>,
}

impl Placement {
    /// The maximum number of tokens per member.
    pub const MAX_VNODES: u32 = 1_024;
    /// The maximum number of fixed partitions.
    pub const MAX_PARTITIONS: u32 = 65_536;

    /// The maximum number of members that can each own part of the ring.
    #[must_use]
    pub const fn most_members(self) -> u32 {
        match self {
            Self::Random | Self::Even => u32::MAX,
            Self::Partitions(partitions) => partitions,
        }
    }
}

impl Layout {
    /// The tokens of `members`, which are sorted and distinct, in the order of the ring.
    pub(super) fn tokens(self, options: &RingOptions, members: &[Member<'_>]) -> Vec<Token> {
        let nodes: Vec<NodeId> = members.iter().map(|member| member.node).collect();
        match self.placement {
            Placement::Random => {
                let mut tokens = Vec::with_capacity(members.len().saturating_mul(self.vnodes as usize));
                members.iter().for_each(|member| tokens.extend(self.free_tokens(options, member, &[])));
                tokens.sort_unstable();
                tokens
            }
            Placement::Even => even(self.vnodes, &nodes),
            Placement::Partitions(partitions) => fixed(&partitions::deal(partitions, &nodes)),
        }
    }

    /// Turns the tokens of the members `before` into those of the members `after`.
    pub(super) fn change(
        self,
        options: &RingOptions,
        (before, after): (&[NodeId], &[NodeId]),
        moved: &Moved<'_>,
        tokens: &mut Vec<Token>,
    ) {
        let new = moved.new.map(|new| new.node);
        match (moved.gone, new) {
            (None, None) => return,
            (Some(dead), Some(new)) => {
                tokens.iter_mut().filter(|token| token.node == dead).for_each(|token| token.node = new);
                return tokens.sort_unstable();
            }
            (Some(_), None) | (None, Some(_)) => {}
        }
        match self.placement {
            Placement::Random => {
                tokens.retain(|token| Some(token.node) != moved.gone);
                if let Some(new) = &moved.new {
                    tokens.extend(self.free_tokens(options, new, tokens));
                    tokens.sort_unstable();
                }
            }
            Placement::Even => *tokens = even(self.vnodes, after),
            Placement::Partitions(partitions) => {
                let mut owners: Vec<NodeId> = tokens.iter().map(|token| token.node).collect();
                if before.is_empty() {
                    owners = partitions::deal(partitions, after);
                } else if let Some(new) = new {
                    partitions::join(&mut owners, before, new);
                } else if let Some(gone) = moved.gone {
                    partitions::leave(&mut owners, after, gone);
                }
                *tokens = fixed(&owners);
            }
        }
    }

    /// A node's placed or hashed tokens, skipping positions in `taken`. If a replaced node rejoins, its replacement holds its
    /// original tokens, so it gets further hashed ones.
    fn free_tokens(self, options: &RingOptions, member: &Member<'_>, taken: &[Token]) -> Vec<Token> {
        let Member { node, name, .. } = *member;
        let placed = options.tokens().filter(|(of, _)| *of == name).map(|(_, at)| options.to_ring(at));
        let hashed = (0..u32::MAX).map(|index| hash::token(name, index, self.salt));
        let is_free = |at: &u64| taken.binary_search_by_key(at, |other| other.position).is_err();
        let free = placed.chain(hashed).filter(is_free);
        let indices = 0..options.count_of(name, self.vnodes);
        indices.zip(free).map(|(index, position)| Token { position, node, index }).collect()
    }
}

fn even(vnodes: u32, members: &[NodeId]) -> Vec<Token> {
    let slots = members.len() as u128 * u128::from(vnodes);
    let slot_owners = (0..vnodes).flat_map(|index| members.iter().map(move |member| (*member, index)));
    let token = |(slot, (node, index))| Token { position: slot_at(slot, slots), node, index };
    (0_u128..).zip(slot_owners).map(token).collect()
}

fn fixed(owners: &[NodeId]) -> Vec<Token> {
    let slots = owners.len() as u128;
    let token =
        |(index, &node): (u32, &NodeId)| Token { position: slot_at(u128::from(index), slots), node, index };
    (0_u32..).zip(owners).map(token).collect()
}

/// The position of slot `slot`, of `slots` equal ones.
pub(super) fn slot_at(slot: u128, slots: u128) -> u64 {
    u64::try_from((slot << 64) / slots).expect("a slot is below the number of slots")
}

#[cfg(test)]
mod tests {
    use super::*;

    const MEMBERS: [Member<'_>; 3] = [
        Member { node: NodeId(0), name: "A", zone: 0 },
        Member { node: NodeId(1), name: "B", zone: 0 },
        Member { node: NodeId(7), name: "H", zone: 0 },
    ];

    #[test]
    fn random_tokens_are_the_hashes_in_order() {
        let tokens = Layout { placement: Placement::Random, vnodes: 5, salt: 9 }
            .tokens(&RingOptions::default(), &MEMBERS);
        assert_eq!(tokens.len(), 15);
        assert!(tokens.is_sorted());
        for token in tokens {
            let name = MEMBERS.iter().find(|member| member.node == token.node).unwrap().name;
            assert_eq!(token.position, hash::token(name, token.index, 9));
        }
    }

    #[test]
    fn even_tokens_take_turns_at_equal_distances() {
        let tokens = Layout { placement: Placement::Even, vnodes: 2, salt: 0 }
            .tokens(&RingOptions::default(), &MEMBERS);
        let turns: Vec<_> = tokens.iter().map(|token| (token.node.0, token.index)).collect();
        assert_eq!(turns, [(0, 0), (1, 0), (7, 0), (0, 1), (1, 1), (7, 1)]);
        let sixth = u64::MAX / 6;
        for pair in tokens.windows(2) {
            let gap = pair[1].position - pair[0].position;
            assert!(gap == sixth || gap == sixth + 1, "{gap}");
        }
    }
}
