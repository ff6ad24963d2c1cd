//! The serialised form of a ring: its layout, members and tokens. Lookup tables are rebuilt on deserialisation.

use super::{Centre, Optional, Placement, Ring, RingOptions, Token};
use crate::id::{Key, NodeId};
use crate::merkle::Shape;
use crate::{Coordination, HintHolder, Layout, ReadFanout};
use alloc::string::String;
use alloc::vec::Vec;
use serde::{Deserialize, Serialize};

#[derive(Serialize, Deserialize)]
pub(super) struct Fields {
    placement: Placed,
    vnodes: u32,
    salt: u64,
    /// Each with its zone.
    members: Vec<(NodeId, u32)>,
    tokens: Vec<Token>,
    #[serde(default)]
    centres: Vec<Centre>,
}

/// A [`Placement`] with an extra variant for options, so that a ring without options keeps its serialised form in both
/// self-describing and positional formats.
#[derive(Serialize, Deserialize)]
#[serde(rename = "Placement")]
enum Placed {
    Random,
    Even,
    Partitions(u32),
    With(Placement, Vec<Choice>),
}

/// One call to the [`RingOptions`] builder, which validates it.
#[derive(Serialize, Deserialize)]
enum Choice {
    Size(u64),
    Token(String, u64),
    Vnodes(String, u32),
    Key(Key, u64),
    Merkle { width: u32, depth: u32 },
    Thousandths,
    ReadFanout(ReadFanout),
    Coordinator(Coordination),
    HintHolder(HintHolder),
}

fn choices(options: &RingOptions) -> Vec<Choice> {
    let mut all = Vec::from_iter(options.size().map(Choice::Size));
    all.extend(options.tokens().map(|(node, position)| Choice::Token(node.into(), position)));
    all.extend(options.vnodes().map(|(node, count)| Choice::Vnodes(node.into(), count)));
    all.extend(options.keys().map(|(key, position)| Choice::Key(key.clone(), position)));
    all.extend(options.merkle().map(|shape| Choice::Merkle { width: shape.width(), depth: shape.depth() }));
    all.extend((options.unit() > 1).then_some(Choice::Thousandths));
    if options.read_fanout() != ReadFanout::default() {
        all.push(Choice::ReadFanout(options.read_fanout()));
    }
    if options.coordinator() != Coordination::default() {
        all.push(Choice::Coordinator(options.coordinator()));
    }
    if options.hint_holder() != HintHolder::default() {
        all.push(Choice::HintHolder(options.hint_holder()));
    }
    all
}

fn chosen(options: RingOptions, choice: Choice) -> Result<RingOptions, &'static str> {
    let options = match choice {
        Choice::Size(size) => options.with_size(size),
        Choice::Token(node, position) => options.with_token(&node, position),
        Choice::Vnodes(node, count) => options.with_vnodes(&node, count),
        Choice::Key(key, position) => options.with_key(key, position),
        Choice::Thousandths => Ok(options.in_thousandths()),
        Choice::ReadFanout(fanout) => Ok(options.with_read_fanout(fanout)),
        Choice::Coordinator(coordinator) => Ok(options.with_coordinator(coordinator)),
        Choice::HintHolder(holder) => Ok(options.with_hint_holder(holder)),
        Choice::Merkle { width, depth } => Ok(options
            .with_merkle(Shape::new(width, depth).ok_or("a Merkle tree is 2 to 16 wide and 1 to 4 deep")?)),
    };
    options.map_err(|_| "the options of a ring keep their bounds, and give each token a position of its own")
}

impl From<Ring> for Fields {
    fn from(ring: Ring) -> Self {
        let Ring { placement, vnodes, salt, members, zones, tokens, centres, options, .. } = ring;
        let placement = match (placement, options.0) {
            (_, Some(options)) => Placed::With(placement, choices(&options)),
            (Placement::Random, None) => Placed::Random,
            (Placement::Even, None) => Placed::Even,
            (Placement::Partitions(count), None) => Placed::Partitions(count),
        };
        let members = members.into_iter().zip(zones).collect();
        Self { placement, vnodes, salt, members, tokens, centres: centres.list }
    }
}

impl TryFrom<Fields> for Ring {
    type Error = &'static str;

    fn try_from(fields: Fields) -> Result<Self, Self::Error> {
        let Fields { placement, vnodes, salt, members, tokens, centres } = fields;
        let (placement, choices) = match placement {
            Placed::Random => (Placement::Random, Vec::new()),
            Placed::Even => (Placement::Even, Vec::new()),
            Placed::Partitions(count) => (Placement::Partitions(count), Vec::new()),
            Placed::With(placement, choices) => (placement, choices),
        };
        let options = Optional::of(choices.into_iter().try_fold(RingOptions::default(), chosen)?);
        // These bounds limit how many tokens a later join allocates.
        let too_many = matches!(placement, Placement::Partitions(count) if count > Placement::MAX_PARTITIONS);
        if too_many || vnodes > Placement::MAX_VNODES {
            return Err("a ring has at most 1,024 tokens a member, or 65,536 partitions");
        }
        if !members.is_sorted_by(|(before, _), (after, _)| before < after) {
            return Err("the members of a ring stand in the order of their ids, each of them once");
        }
        let is_member = |node| members.binary_search_by_key(&node, |(member, _)| *member).is_ok();
        if !tokens.is_sorted() || !tokens.iter().all(|token| is_member(token.node)) {
            return Err("the tokens of a ring stand in order, and each belongs to a member");
        }
        Ok(Self::of(
            Layout { placement, vnodes, salt },
            options,
            members.into_iter().unzip(),
            tokens,
            centres,
        ))
    }
}
