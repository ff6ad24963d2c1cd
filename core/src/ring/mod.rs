//! The consistent hashing ring: which nodes hold a key (Dynamo §4.2, §6.2).
//!
//! Positions are 64-bit numbers that wrap around. Each member has *tokens* (virtual nodes) at some of them, and a key belongs
//! to the nodes whose tokens follow its [position](Ring::position) clockwise. [`Ring::walk`] defines the order of replicas,
//! [`Placement`] lays out the tokens, and [`Balance`] measures the shares. [`RingOptions`] can put tokens and keys at explicit
//! positions.
//!
//! ```
//! use ringside_core::ring::{Placement, Ring};
//! use ringside_core::{Key, NodeId};
//!
//! let members = [(NodeId(0), "A"), (NodeId(1), "B"), (NodeId(2), "C"), (NodeId(3), "D")];
//! let ring = Ring::new(Placement::Random, 8, 0, &members);
//! let list = ring.preference(&Key::new("cart"), 3);
//! assert_eq!(list.len(), 3);
//!
//! // A node that joins takes ranges; between the others nothing moves.
//! let mut more = members.to_vec();
//! more.push((NodeId(4), "E"));
//! let wider = Ring::new(Placement::Random, 8, 0, &more);
//! let (before, after) = (ring.owner(42), wider.owner(42));
//! assert!(after == before || after == Some(NodeId(4)));
//! ```

mod balance;
mod datacenters;
mod index;
mod options;
mod partitions;
mod peers;
mod placement;
mod preference;
mod stored_routing;
mod token;
#[cfg(feature = "serde")]
mod wire;

pub use balance::{Balance, PER_MILLION};
pub use datacenters::Centre;
pub use options::{OptionError, RingOptions};
pub use placement::Placement;
pub use preference::Walk;
pub use token::{Range, Token};

use crate::Layout;
use crate::id::NodeId;
use alloc::vec;
use alloc::vec::Vec;
use datacenters::Datacenters;
use index::Index;
use options::Optional;
use stored_routing::StoredRouting;

/// An immutable assignment of token ranges to nodes. A membership change produces a new ring: see [`Ring::after`].
///
/// A ring is a pure function of its *founders* (initial members) and the ordered [changes](Change) since. With random or even
/// tokens and no replacements, equal sets of members produce equal rings. With fixed partitions the order of changes matters.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
#[cfg_attr(feature = "serde", serde(try_from = "wire::Fields", into = "wire::Fields"))]
pub struct Ring {
    placement: Placement,
    vnodes: u32,
    salt: u64,
    /// Sorted and distinct. A member's *rank* is its index here.
    members: Vec<NodeId>,
    /// The zone of each member.
    zones: Vec<u32>,
    /// The zone of each member, renumbered from 0 without gaps: those of members with a token come first.
    zone_ranks: Vec<u32>,
    /// How many zones there are among members that have a token.
    zone_count: u32,
    /// How many members have a token: all, unless there are fewer partitions than members.
    holders: u32,
    /// Sorted by position, then node, then index. Where positions collide, the first token counts.
    tokens: Vec<Token>,
    /// The rank of each token's node, so that a walk can mark nodes without searching.
    ranks: Vec<u32>,
    index: Index,
    centres: Datacenters,
    options: Optional,
    stored_routing: StoredRouting,
}

/// A node that is or becomes a member.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Member<'a> {
    /// Its id.
    pub node: NodeId,
    /// Its name, which is hashed to generate random tokens.
    pub name: &'a str,
    /// Its zone (rack or availability zone). Replicas are spread over distinct zones where possible.
    pub zone: u32,
}

/// A membership change, to apply with [`Ring::after`].
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Change<'a> {
    /// A node joins. No effect if it is already a member.
    Join(Member<'a>),
    /// A member leaves. No effect if the node is not a member.
    Leave(NodeId),
    /// `new` replaces `dead` and inherits its tokens or partitions. If `dead` is not a member, `new` just joins. If `new` is
    /// already a member, `dead` just leaves.
    Replace {
        /// The member to replace.
        dead: NodeId,
        /// Its replacement.
        new: Member<'a>,
    },
}

impl Ring {
    /// The length of the whole ring, in positions: 2⁶⁴.
    pub const WHOLE: u128 = 1 << 64;

    /// Creates a ring with all members in one zone and `vnodes` tokens each (0 counts as 1). Random tokens derive from the
    /// members' names and `salt`. A node listed twice becomes one member, with the name that sorts first. With no members the
    /// ring is empty, and so is every walk.
    #[must_use]
    pub fn new(placement: Placement, vnodes: u32, salt: u64, members: &[(NodeId, &str)]) -> Self {
        let members: Vec<Member<'_>> =
            members.iter().map(|&(node, name)| Member { node, name, zone: 0 }).collect();
        Self::founded(placement, vnodes, salt, &members)
    }

    /// Like [`Ring::new`], with zones: see [`Ring::walk`]. Fixed partitions are assigned round-robin, in [`NodeId`] order. The
    /// order of `members` does not matter.
    #[must_use]
    pub fn founded(placement: Placement, vnodes: u32, salt: u64, members: &[Member<'_>]) -> Self {
        Self::in_centres(placement, vnodes, salt, members, &[])
    }

    /// Like [`Ring::founded`], with datacenters that each have their own replication factor: see [`Ring::walk`]. A node whose
    /// zone is in no datacenter owns no keys.
    ///
    /// ```
    /// use ringside_core::ring::{Centre, Member, Placement, Ring};
    /// use ringside_core::{Key, NodeId};
    /// let node = |id, name, zone| Member { node: NodeId(id), name, zone };
    /// let members = [node(0, "e1", 1), node(1, "e2", 1), node(2, "w1", 2), node(3, "w2", 2)];
    /// let centres = [Centre { copies: 1, zones: vec![1] }, Centre { copies: 2, zones: vec![2] }];
    /// let ring = Ring::in_centres(Placement::Random, 8, 0, &members, &centres);
    /// let list = ring.preference(&Key::new("cart"), 3);
    /// assert_eq!(list.iter().filter(|node| ring.centre(**node) == Some(1)).count(), 2);
    /// ```
    #[must_use]
    pub fn in_centres(
        placement: Placement,
        vnodes: u32,
        salt: u64,
        members: &[Member<'_>],
        centres: &[Centre],
    ) -> Self {
        Self::laid_out(Layout { placement, vnodes, salt }, Optional::default(), members, centres)
    }

    fn laid_out(layout: Layout, options: Optional, members: &[Member<'_>], centres: &[Centre]) -> Self {
        let layout = Layout { vnodes: layout.vnodes.max(1), ..layout };
        let mut members = members.to_vec();
        crate::order::by_number(&mut members, |member| member.node.0.into());
        // Of duplicate entries for a node, keep the one that sorts first, whatever the input order.
        members.dedup_by(|later, kept| {
            let same = later.node == kept.node;
            if same {
                *kept = (*kept).min(*later);
            }
            same
        });
        let tokens = layout.tokens(options.get(), &members);
        let zones = members.iter().map(|member| (member.node, member.zone)).unzip();
        Self::of(layout, options, zones, tokens, centres.to_vec())
    }

    /// The ring after applying these changes in order. Applying a log at once or in pieces gives the same ring.
    ///
    /// ```
    /// use ringside_core::NodeId;
    /// use ringside_core::ring::{Change, Member, Placement, Ring};
    /// let ring = Ring::new(Placement::Partitions(8), 1, 0, &[(NodeId(0), "A"), (NodeId(1), "B")]);
    /// let wider = ring.after(&[Change::Join(Member { node: NodeId(2), name: "C", zone: 0 })]);
    /// // ⌊8 / 3⌋ of the eight partitions move, and all of them to the node that joined.
    /// assert_eq!(wider.balance().shares()[2].1, Ring::WHOLE / 8 * 2);
    /// assert_eq!(ring.moved(&wider), Ring::WHOLE / 8 * 2);
    /// ```
    #[must_use]
    pub fn after(&self, log: &[Change<'_>]) -> Self {
        let (mut members, mut zones) = (self.members.clone(), self.zones.clone());
        let (layout, mut tokens) = (self.layout(), self.tokens.clone());
        for change in log {
            let found = |node| members.binary_search(&node);
            let (gone, new) = match *change {
                Change::Join(new) => (None, Some(new)),
                Change::Leave(node) => (Some(node), None),
                Change::Replace { dead, new } => (Some(dead), Some(new)),
            };
            let gone = gone.and_then(|node| found(node).ok());
            let new = new.and_then(|new| Some((found(new.node).err()?, new)));
            let before = members.clone();
            if let Some((at, new)) = new {
                members.insert(at, new.node);
                zones.insert(at, new.zone);
            }
            if let Some(gone) = gone {
                let at = gone + usize::from(new.is_some_and(|(at, _)| at <= gone));
                members.remove(at);
                zones.remove(at);
            }
            let moved = placement::Moved { gone: gone.map(|at| before[at]), new: new.map(|(_, new)| new) };
            layout.change(self.options(), (&before, &members), &moved, &mut tokens);
        }
        let ring =
            Self::of(layout, self.options.clone(), (members, zones), tokens, self.centres.list.clone());
        Self { stored_routing: self.stored_routing, ..ring }
    }

    pub(crate) const fn layout(&self) -> Layout {
        Layout { placement: self.placement, vnodes: self.vnodes, salt: self.salt }
    }

    fn of(
        Layout { placement, vnodes, salt }: Layout,
        options: Optional,
        (members, zones): (Vec<NodeId>, Vec<u32>),
        tokens: Vec<Token>,
        centres: Vec<Centre>,
    ) -> Self {
        let ranks: Vec<u32> = tokens.iter().map(|token| rank(&members, token.node)).collect();
        let mut holds = vec![false; members.len()];
        for &rank in &ranks {
            holds[rank as usize] = true;
        }
        // Members without a token come last, so that the zones of the others have the lowest numbers.
        let mut seen: Vec<u32> = Vec::new();
        let mut zone_ranks = vec![0; members.len()];
        let mut zone_count = 0;
        for holding in [true, false] {
            for at in (0..members.len()).filter(|&at| holds[at] == holding) {
                let known = seen.iter().position(|zone| *zone == zones[at]).unwrap_or_else(|| {
                    seen.push(zones[at]);
                    seen.len() - 1
                });
                zone_ranks[at] = number(known);
            }
            if holding {
                zone_count = number(seen.len());
            }
        }
        let holders = number(holds.iter().filter(|holds| **holds).count());
        let index = Index::new(&tokens, &ranks, members.len());
        let mut ring = Self {
            placement,
            vnodes,
            salt,
            members,
            zones,
            zone_ranks,
            zone_count,
            holders,
            tokens,
            ranks,
            index,
            centres: Datacenters::default(),
            options,
            stored_routing: StoredRouting::default(),
        };
        ring.set_datacenters(centres);
        ring.make_lists();
        ring
    }

    /// The tokens of a node, sorted by position; empty for a non-member.
    pub fn tokens_of(&self, node: NodeId) -> impl Iterator<Item = &Token> {
        let rank = self.members.binary_search(&node).ok();
        let places = rank.map_or(&[][..], |rank| self.index.places(rank));
        places.iter().map(|at| &self.tokens[*at as usize])
    }

    /// How the tokens were laid out.
    #[must_use]
    pub const fn placement(&self) -> Placement {
        self.placement
    }

    /// Tokens per member, at least 1. [Options](Ring::options) can override it per node. Unused with fixed partitions.
    #[must_use]
    pub const fn vnodes(&self) -> u32 {
        self.vnodes
    }

    /// All tokens, in the order of their positions.
    #[must_use]
    pub fn tokens(&self) -> &[Token] {
        &self.tokens
    }

    /// All members, sorted.
    #[must_use]
    pub fn members(&self) -> &[NodeId] {
        &self.members
    }

    /// The zone of a member; `None` for a non-member.
    #[must_use]
    pub fn zone(&self, node: NodeId) -> Option<u32> {
        self.members.binary_search(&node).ok().map(|at| self.zones[at])
    }

    /// The primary owner of `position`: the node of the first token at or after it. It heads the preference list, unless its
    /// datacenter has no replicas. `None` only on an empty ring.
    #[must_use]
    pub fn owner(&self, position: u64) -> Option<NodeId> {
        self.tokens.get(self.first_at(position)).map(|token| token.node)
    }

    /// The primary range of each token, sorted by end position. Together they cover the ring exactly once. Adjacent ranges of
    /// one node are not merged. A token that collides with an earlier one has no range.
    ///
    /// ```
    /// use ringside_core::ring::{Placement, Ring};
    /// use ringside_core::NodeId;
    /// let ring = Ring::new(Placement::Even, 2, 0, &[(NodeId(0), "A"), (NodeId(1), "B")]);
    /// let owners: Vec<u32> = ring.ranges().map(|range| range.node.0).collect();
    /// assert_eq!(owners, [0, 1, 0, 1]);
    /// assert_eq!(ring.ranges().map(|range| range.len()).sum::<u128>(), Ring::WHOLE);
    /// ```
    pub fn ranges(&self) -> impl Iterator<Item = Range> + '_ {
        let last = self.tokens.last().map(|token| token.position);
        let mut before = last;
        self.tokens.iter().enumerate().filter_map(move |(at, token)| {
            let start = before.replace(token.position)?;
            let fresh = at == 0 || start != token.position;
            fresh.then_some(Range { start, end: token.position, node: token.node })
        })
    }

    /// The index of the first token at or after `position`, wrapping around.
    fn first_at(&self, position: u64) -> usize {
        self.index.first_at(&self.tokens, position)
    }
}

fn rank(members: &[NodeId], node: NodeId) -> u32 {
    // Most clusters number their nodes from 0 without gaps.
    if members.get(node.index()) == Some(&node) {
        return node.0;
    }
    number(members.binary_search(&node).expect("every token belongs to a member"))
}

fn number(count: usize) -> u32 {
    u32::try_from(count).expect("node numbers are 32 bits, so there are no more members than that")
}

#[cfg(test)]
mod tests;
