//! `[ring]`, and the ring's options in `[cluster]`.

use super::table;
use crate::model::setup::Setup;
use crate::support::spelling::write::{Fields, list};
use ringside_core::ring::RingOptions;

/// The value of `vnodes`, if it differs between nodes.
pub(super) fn vnodes(options: &RingOptions) -> Option<String> {
    table(options.vnodes().map(|(node, count)| (node, count.to_string())))
}

/// The value of `merkle`, if a shape was chosen.
pub(super) fn merkle(options: &RingOptions) -> Option<String> {
    options.merkle().map(|shape| format!("{{ width = {}, depth = {} }}", shape.width(), shape.depth()))
}

pub(super) fn fields(setup: &Setup) -> Fields {
    let options = &setup.ring_options;
    let tokens = setup.names.iter().filter_map(|node| {
        let own = options.tokens().filter(|(of, _)| of == node);
        let mut own: Vec<String> = own.map(|(_, position)| options.number(position)).collect();
        let written = if own.len() > 1 { list(own.into_iter()) } else { own.pop()? };
        Some((node.as_str(), written))
    });
    let keys = options.keys().map(|(name, position)| (name.as_str(), options.number(position)));
    let mut fields = Fields::default();
    fields.add_some("size", options.size(), |size| options.number(size));
    fields.add_some("tokens", table(tokens), |table| table);
    fields.add_some("keys", table(keys), |table| table);
    fields
}
