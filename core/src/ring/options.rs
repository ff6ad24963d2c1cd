//! The optional geometry of a ring: explicit positions for tokens and keys, token counts per node, and the shape of Merkle trees.

use super::{Centre, Member, Placement, Ring};
use crate::config::RuleSet;
use crate::hash;
use crate::id::Key;
use crate::merkle::{self, Shape};
use alloc::string::String;
use alloc::sync::Arc;
use alloc::vec::Vec;
use core::fmt;

/// The geometry of a ring beyond its [`Layout`](crate::Layout). Each part is optional, and the default changes nothing.
///
/// To *place* a token or key is to give it an explicit position. Such *whole positions* are integers from 0 to `size − 1`,
/// scaled evenly to the 64-bit ring. Keys that are not placed are hashed to a whole position. Tokens that are not placed are
/// hashed as usual, so they fall between whole positions and do not collide with placed ones.
///
/// Nodes are identified by name. Token options apply to [`Placement::Random`] only.
///
/// ```
/// use ringside_core::ring::RingOptions;
/// use ringside_core::{Cluster, Config, Key};
///
/// let options = RingOptions::default()
///     .with_token("A", 10)?
///     .with_token("B", 30)?
///     .with_token("C", 55)?
///     .with_key(Key::new("cart"), 38)?;
/// let cluster = Cluster::new(Config::default(), &["A", "B", "C"])?.with_ring(&options)?;
/// assert_eq!(cluster.ring().preference(&Key::new("cart"), 1).first().copied(), cluster.id("C"));
/// # Ok::<(), Box<dyn std::error::Error>>(())
/// ```
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct RingOptions {
    size: Option<u64>,
    /// Sorted by position.
    tokens: Vec<(String, u64)>,
    /// Sorted by name.
    vnodes: Vec<(String, u32)>,
    /// Sorted by key.
    keys: Vec<(Key, u64)>,
    merkle: Option<Shape>,
    /// Moves into the layout of a ring that is made with these options.
    salt: Option<u64>,
    /// Whether the size and the positions count thousandths.
    thousandths: bool,
    rules: RuleSet,
}

/// Why a ring option was rejected.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum OptionError {
    /// The size is below 2, or above [`RingOptions::MAX_SIZE`].
    Size(u64),
    /// A position is not below the size.
    Outside {
        /// The rejected position.
        position: u64,
        /// The size of the ring.
        size: u64,
    },
    /// The named node already has a token at this position.
    Taken(u64, String),
    /// More than [`RingOptions::MAX_PLACED`] tokens, keys or token counts.
    TooMany,
    /// A token count is zero, or above [`Placement::MAX_VNODES`].
    Vnodes(u32),
    /// This node would have both placed tokens and a token count.
    PlacedAndCounted(String),
    /// The cluster has no node of this name.
    UnknownNode(String),
    /// Token options were given with even spacing or fixed partitions, which determine all tokens themselves.
    Placement,
}

impl RingOptions {
    /// The size used when a token or key is placed and no size was set.
    pub const DEFAULT_SIZE: u64 = 100;
    /// The largest size: 2³².
    pub const MAX_SIZE: u64 = 1 << 32;
    /// The maximum number of placed tokens, of placed keys, and of token counts.
    pub const MAX_PLACED: usize = 1_024;

    /// Sets the size, so that whole positions range from 0 to `size − 1`.
    ///
    /// # Errors
    /// The size is out of bounds, or too small for what is placed already.
    pub fn with_size(self, size: u64) -> Result<Self, OptionError> {
        if !(2..=Self::MAX_SIZE).contains(&size) {
            return Err(OptionError::Size(size));
        }
        let last = self.tokens().map(|(_, at)| at).chain(self.keys().map(|(_, at)| at)).max();
        Self { size: Some(size), ..self }.with_room_for(last.unwrap_or(0))
    }

    /// Places a token of `node` at `position`. A node with placed tokens gets no hashed ones.
    ///
    /// # Errors
    /// The position is outside the ring or taken, the node has a token count, or there are too many tokens.
    pub fn with_token(mut self, node: &str, position: u64) -> Result<Self, OptionError> {
        if self.vnodes().any(|(name, _)| name == node) {
            return Err(OptionError::PlacedAndCounted(node.into()));
        }
        let at = self.tokens.partition_point(|(_, other)| *other < position);
        if let Some((owner, _)) = self.tokens.get(at).filter(|(_, other)| *other == position) {
            return Err(OptionError::Taken(position, owner.clone()));
        }
        self.tokens.insert(at, (node.into(), position));
        self.with_room_for(position)
    }

    /// Gives `node` this many hashed tokens, overriding [`Layout::vnodes`](crate::Layout::vnodes).
    ///
    /// # Errors
    /// The count is out of bounds, the node has placed tokens, or there are too many counts.
    pub fn with_vnodes(mut self, node: &str, count: u32) -> Result<Self, OptionError> {
        if !(1..=Placement::MAX_VNODES).contains(&count) {
            return Err(OptionError::Vnodes(count));
        }
        if self.tokens().any(|(name, _)| name == node) {
            return Err(OptionError::PlacedAndCounted(node.into()));
        }
        self.vnodes.retain(|(name, _)| name != node);
        self.vnodes.insert(self.vnodes.partition_point(|(name, _)| **name < *node), (node.into(), count));
        self.within_limits()
    }

    /// Places `key` at `position`. Several keys may share a position.
    ///
    /// # Errors
    /// The position is outside the ring, or there are too many keys.
    pub fn with_key(mut self, key: Key, position: u64) -> Result<Self, OptionError> {
        self.keys.retain(|(other, _)| *other != key);
        self.keys.insert(self.keys.partition_point(|(other, _)| *other < key), (key, position));
        self.with_room_for(position)
    }

    /// Sets the shape of Merkle trees. Their leaves then cover equal ranges of the ring.
    #[must_use]
    pub fn with_merkle(self, shape: Shape) -> Self {
        Self { merkle: Some(shape), ..self }
    }

    /// Varies the positions of all hashed tokens, overriding [`Layout::salt`](crate::Layout::salt). 0 unsets it.
    #[must_use]
    pub fn with_salt(self, salt: u64) -> Self {
        Self { salt: (salt > 0).then_some(salt), ..self }
    }

    /// Makes the size and all positions count thousandths, for positions with decimals: 70,500 then stands for 70.5. Keys that
    /// are not placed are hashed to multiples of 1,000.
    #[must_use]
    pub fn in_thousandths(self) -> Self {
        Self { thousandths: true, ..self }
    }

    /// Sets whose rules place a datacenter's replicas once each of its racks has one. By default they are spread evenly over the
    /// racks. Under [`RuleSet::Cassandra`] they go to the next nodes, whatever their racks.
    #[must_use]
    pub fn with_rules(self, rules: RuleSet) -> Self {
        Self { rules, ..self }
    }

    /// Whose rules place replicas in racks: see [`RingOptions::with_rules`].
    #[must_use]
    pub const fn rules(&self) -> RuleSet {
        self.rules
    }

    /// Retains only the placed tokens and token counts of nodes whose name satisfies `keeps`.
    #[must_use]
    pub fn for_nodes(mut self, keeps: &dyn Fn(&str) -> bool) -> Self {
        self.tokens.retain(|(name, _)| keeps(name));
        self.vnodes.retain(|(name, _)| keeps(name));
        self
    }

    /// Retains only the placed keys that satisfy `keeps`.
    #[must_use]
    pub fn for_keys(mut self, keeps: &dyn Fn(&Key) -> bool) -> Self {
        self.keys.retain(|(key, _)| keeps(key));
        self
    }

    /// Whether these options are the `earlier` ones, with the placed tokens or token counts of at least one further node.
    pub(crate) fn extends(&self, earlier: &Self) -> bool {
        self != earlier
            && self.clone().for_nodes(&|name| earlier.nodes().any(|known| known == name)) == *earlier
    }

    fn with_room_for(mut self, position: u64) -> Result<Self, OptionError> {
        let size = *self.size.get_or_insert(Self::DEFAULT_SIZE);
        if position >= size {
            return Err(OptionError::Outside { position, size });
        }
        self.within_limits()
    }

    fn within_limits(self) -> Result<Self, OptionError> {
        let longest = self.tokens.len().max(self.keys.len()).max(self.vnodes.len());
        if longest > Self::MAX_PLACED { Err(OptionError::TooMany) } else { Ok(self) }
    }

    /// The number of whole positions; `None` if no size was set and nothing is placed.
    #[must_use]
    pub const fn size(&self) -> Option<u64> {
        self.size
    }

    /// The number of whole positions that count as 1: 1,000 after [`RingOptions::in_thousandths`], otherwise 1.
    #[must_use]
    pub const fn unit(&self) -> u64 {
        if self.thousandths { 1_000 } else { 1 }
    }

    /// A whole position or the size as a number for people: `70`, or `70.5` if it counts thousandths.
    #[must_use]
    pub fn number(&self, position: u64) -> String {
        let (whole, part) = (position / self.unit(), position % self.unit());
        alloc::format!("{whole}.{part:03}").trim_end_matches('0').trim_end_matches('.').into()
    }

    /// The placed tokens, each with its node, in the order of their positions.
    pub fn tokens(&self) -> impl Iterator<Item = (&str, u64)> {
        self.tokens.iter().map(|(name, position)| (name.as_str(), *position))
    }

    /// The token counts, in the order of the nodes' names.
    pub fn vnodes(&self) -> impl Iterator<Item = (&str, u32)> {
        self.vnodes.iter().map(|(name, count)| (name.as_str(), *count))
    }

    /// The placed keys with their positions, in the order of the keys.
    pub fn keys(&self) -> impl Iterator<Item = (&Key, u64)> {
        self.keys.iter().map(|(key, position)| (key, *position))
    }

    /// The shape of Merkle trees, if one was chosen.
    #[must_use]
    pub const fn merkle(&self) -> Option<Shape> {
        self.merkle
    }

    /// The salt, if one was chosen. It becomes part of a ring's layout, so [`Ring::options`] has none.
    #[must_use]
    pub const fn salt(&self) -> Option<u64> {
        self.salt
    }

    /// The names of the nodes that have placed tokens or a token count. May contain duplicates.
    pub fn nodes(&self) -> impl Iterator<Item = &str> {
        self.tokens().map(|(name, _)| name).chain(self.vnodes().map(|(name, _)| name))
    }

    /// Scales a whole position to the 64-bit ring. Without a size, returns it unchanged.
    #[must_use]
    pub fn to_ring(&self, position: u64) -> u64 {
        self.size.map_or(position, |size| super::placement::slot_at((position % size).into(), size.into()))
    }

    /// The last whole position at or before a 64-bit position: the inverse of [`RingOptions::to_ring`].
    #[must_use]
    pub fn to_whole(&self, position: u64) -> u64 {
        self.size.map_or(position, |size| slot_of(position, size))
    }

    /// Creates a ring like [`Ring::in_centres`], with these options. They persist through membership changes.
    #[must_use]
    pub fn ring(&self, layout: crate::Layout, members: &[Member<'_>], centres: &[Centre]) -> Ring {
        let layout = crate::Layout { salt: self.salt.unwrap_or(layout.salt), ..layout };
        Ring::laid_out(layout, Optional::of(self.clone().with_salt(0)), members, centres)
    }

    /// The number of tokens of `node`, given the layout's default `usual`.
    pub(crate) fn count_of(&self, node: &str, usual: u32) -> u32 {
        match super::number(self.tokens().filter(|(name, _)| *name == node).count()) {
            0 => self.vnodes().find(|(name, _)| *name == node).map_or(usual, |(_, count)| count),
            placed => placed,
        }
    }

    fn position(&self, key: &Key) -> u64 {
        let placed = self.keys.binary_search_by(|(other, _)| other.cmp(key));
        let hashed = |_| self.to_whole(hash::position(key)) / self.unit() * self.unit();
        self.to_ring(placed.map_or_else(hashed, |at| self.keys[at].1))
    }
}

/// Which of `slots` equal ranges of the ring holds a position.
fn slot_of(position: u64, slots: u64) -> u64 {
    let slot = ((u128::from(position) + 1) * u128::from(slots) - 1) >> 64;
    u64::try_from(slot).expect("it is below the number of slots")
}

/// The options of a ring; `None` if they are the default.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(super) struct Optional(pub(super) Option<Arc<RingOptions>>);

impl Optional {
    pub(super) fn of(options: RingOptions) -> Self {
        Self((options != RingOptions::default()).then(|| Arc::new(options)))
    }

    pub(super) fn get(&self) -> &RingOptions {
        static NONE: RingOptions = RingOptions {
            size: None,
            tokens: Vec::new(),
            vnodes: Vec::new(),
            keys: Vec::new(),
            merkle: None,
            salt: None,
            thousandths: false,
            rules: RuleSet::Dynamo,
        };
        self.0.as_deref().unwrap_or(&NONE)
    }
}

impl Ring {
    /// The options that the ring was created with.
    #[must_use]
    pub fn options(&self) -> &RingOptions {
        self.options.get()
    }

    /// The same ring with options that [extend](RingOptions::extends) its own.
    pub(crate) fn with_options(&self, options: &RingOptions) -> Self {
        Self { options: Optional::of(options.clone()), ..self.clone() }
    }

    /// The position of a key: its placed position if it has one, otherwise derived from its hash.
    #[must_use]
    #[inline]
    pub fn position(&self, key: &Key) -> u64 {
        self.options.0.as_ref().map_or_else(|| hash::position(key), |options| options.position(key))
    }

    /// The shape of the nodes' Merkle trees.
    #[must_use]
    pub fn merkle(&self) -> Shape {
        self.options().merkle.unwrap_or_default()
    }

    /// The index of the Merkle tree leaf that contains `key`. If the options set a shape, this follows from the key's ring
    /// position; otherwise it is the key's [`merkle::bucket`].
    #[must_use]
    pub fn leaf(&self, key: &Key) -> u16 {
        let Some(shape) = self.options().merkle else { return merkle::bucket(key) };
        u16::try_from(slot_of(self.position(key), shape.leaves().into())).expect("at most 65,536 leaves")
    }
}

impl fmt::Display for OptionError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Size(size) => write!(f, "size = {size} is not from 2 to {}", RingOptions::MAX_SIZE),
            Self::Outside { position, size } => write!(
                f,
                "position {position} is outside the ring, which goes from 0 to {}; lower it, or raise \"size\"",
                size - 1
            ),
            Self::Taken(position, node) => {
                write!(f, "position {position} is a token of {node} already; each token needs its own")
            }
            Self::TooMany => f.write_str("at most 1,024 tokens, 1,024 keys and 1,024 token counts can be given"),
            Self::Vnodes(count) => write!(f, "a node has 1 to 1,024 tokens, not {count}"),
            Self::PlacedAndCounted(node) => {
                write!(f, "{node} has both placed tokens and a number of vnodes; remove one of the two")
            }
            Self::UnknownNode(node) => write!(f, "the cluster has no node {node:?}; name it among its nodes"),
            Self::Placement => f.write_str(
                "even spacing and fixed partitions decide all tokens themselves; to choose tokens, leave the partitioning out",
            ),
        }
    }
}

impl core::error::Error for OptionError {}
