//! The serialised form of a ring: its layout, members and tokens. Lookup tables are rebuilt on deserialisation.

use super::{Centre, Optional, Placement, Ring, RingOptions, StoredRouting, Token};
use crate::id::{Key, NodeId};
use crate::merkle::Shape;
use crate::{Coordination, HintHolder, Layout, ReadFanout, RuleSet};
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

/// One call to the [`RingOptions`] builder, which validates it, or a part of a [`StoredRouting`].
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
    Rules(RuleSet),
}

fn choices(options: &RingOptions, routing: StoredRouting) -> Vec<Choice> {
    let mut all = Vec::from_iter(options.size().map(Choice::Size));
    all.extend(options.tokens().map(|(node, position)| Choice::Token(node.into(), position)));
    all.extend(options.vnodes().map(|(node, count)| Choice::Vnodes(node.into(), count)));
    all.extend(options.keys().map(|(key, position)| Choice::Key(key.clone(), position)));
    all.extend(options.merkle().map(|shape| Choice::Merkle { width: shape.width(), depth: shape.depth() }));
    all.extend((options.unit() > 1).then_some(Choice::Thousandths));
    all.extend(routing.read_fanout.map(Choice::ReadFanout));
    all.extend(routing.coordinator.map(Choice::Coordinator));
    all.extend(routing.hint_holder.map(Choice::HintHolder));
    all.extend((options.rules() != RuleSet::default()).then_some(Choice::Rules(options.rules())));
    all
}

fn chosen(choices: Vec<Choice>) -> Result<(RingOptions, StoredRouting), &'static str> {
    let invalid = |_| "the options of a ring keep their bounds, and give each token a position of its own";
    let mut options = RingOptions::default();
    let mut routing = StoredRouting::default();
    for choice in choices {
        match choice {
            Choice::Size(size) => options = options.with_size(size).map_err(invalid)?,
            Choice::Token(node, position) => {
                options = options.with_token(&node, position).map_err(invalid)?;
            }
            Choice::Vnodes(node, count) => options = options.with_vnodes(&node, count).map_err(invalid)?,
            Choice::Key(key, position) => options = options.with_key(key, position).map_err(invalid)?,
            Choice::Merkle { width, depth } => {
                let shape =
                    Shape::new(width, depth).ok_or("a Merkle tree is 2 to 16 wide and 1 to 4 deep")?;
                options = options.with_merkle(shape);
            }
            Choice::Thousandths => options = options.in_thousandths(),
            Choice::ReadFanout(fanout) => routing.read_fanout = Some(fanout),
            Choice::Coordinator(coordinator) => routing.coordinator = Some(coordinator),
            Choice::HintHolder(holder) => routing.hint_holder = Some(holder),
            Choice::Rules(rules) => options = options.with_rules(rules),
        }
    }
    Ok((options, routing))
}

impl From<Ring> for Fields {
    fn from(ring: Ring) -> Self {
        let choices = choices(ring.options(), ring.stored_routing);
        let Ring { placement, vnodes, salt, members, zones, tokens, centres, .. } = ring;
        let placement = match placement {
            _ if !choices.is_empty() => Placed::With(placement, choices),
            Placement::Random => Placed::Random,
            Placement::Even => Placed::Even,
            Placement::Partitions(count) => Placed::Partitions(count),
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
        let (options, stored_routing) = chosen(choices)?;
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
        let layout = Layout { placement, vnodes, salt };
        let ring = Self::of(layout, Optional::of(options), members.into_iter().unzip(), tokens, centres);
        Ok(Self { stored_routing, ..ring })
    }
}
