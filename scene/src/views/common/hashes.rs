//! The texts for the hashes of Merkle trees, and for the messages that carry them.

use crate::View;
use crate::narration::label;
use ringside_core::node::anti_entropy::Comparison;

/// The first four hex digits of a hash.
pub(crate) fn short(hash: u128) -> String {
    format!("{:04x}", (hash >> 112) as u16)
}

/// What a message of an exchange carries, such as `2 hashes`.
pub(crate) fn carried(view: &View<'_>, comparison: &Comparison) -> String {
    let width = view.snapshot.plan.ring().merkle().width() as usize;
    match comparison {
        Comparison::Root(hash) => short(*hash),
        Comparison::Children { nodes, .. } => view.say_number("{n} hashes", nodes.len() * width),
        Comparison::Keys { .. } => view.word("key list"),
        Comparison::Versions { versions, .. } if versions.is_empty() => view.word("request"),
        Comparison::Versions { versions, .. } => view.count(versions.len(), label::KEYS),
    }
}
