//! Draws the random ring of a swarm scenario: placed tokens and keys, token counts, the shape of Merkle trees, preloaded data,
//! and the routing of requests.

use crate::model::scenario::Scenario;
use crate::model::workload::ClientRouting;
use crate::support::rng::Rng;
use ringside_core::merkle::Shape;
use ringside_core::ring::RingOptions;
use ringside_core::{Coordination, HintHolder, Key, ReadFanout, RuleSet, Value};

/// The most keys that the steps of a drawn scenario use.
const KEYS: u32 = 3;

/// Draws the ring options and the preloaded data from their own random stream. Most kinds of setting appear in one run of six.
pub(super) fn add_options(seed: u64, scenario: &mut Scenario) {
    let mut rng = Rng::named(seed, "ring options");
    let mut below = |bound: u64| u32::try_from(rng.below(bound)).expect("the bounds are small");
    let mut ring = RingOptions::default();
    let keys = || (0..KEYS).map(|number| Key::new(&format!("key{number}")));
    let within = "the bounds of these draws are those of the options";
    if below(6) == 0 {
        // On a small ring, keys often lie exactly on a token.
        let size = [4, 12, 100, 1 << 32][below(4) as usize];
        ring = ring.with_size(size).expect(within);
        for name in &scenario.setup.names {
            for _ in 0..below(4) {
                let position = below(size).into();
                if ring.tokens().all(|(_, taken)| taken != position) {
                    ring = ring.with_token(name, position).expect(within);
                }
            }
        }
        for key in keys().take(below(u64::from(KEYS) + 1) as usize) {
            ring = ring.with_key(key, below(size).into()).expect(within);
        }
    }
    if below(6) == 0 {
        for name in &scenario.setup.names {
            if below(2) == 0 && ring.nodes().all(|placed| placed != name) {
                ring = ring.with_vnodes(name, 1 << below(6)).expect(within);
            }
        }
    }
    if below(6) == 0 {
        ring = ring.with_merkle(Shape::new(2 + below(15), 1 + below(4)).expect(within));
    }
    if below(6) == 0 {
        scenario
            .data
            .extend(keys().take(1 + below(KEYS.into()) as usize).map(|key| (key, Value::new("preloaded"))));
    }
    scenario.filler = if below(6) == 0 { 1 + below(20) } else { 0 };
    if below(6) == 0 {
        ring = ring.with_salt(below(100).into());
    }
    if below(6) == 0 {
        scenario.setup.config.read_fanout = ReadFanout::Needed;
    }
    if below(2) == 0 {
        scenario.setup.config.coordinator = Coordination::Any;
    }
    if below(3) == 0 {
        scenario.setup.config.hint_holder = HintHolder::Coordinator;
    }
    scenario.setup.client_routing = if below(2) == 0 { ClientRouting::Local } else { ClientRouting::Any };
    if below(3) == 0 {
        scenario.setup.config.rules = RuleSet::Cassandra;
        // Speculative retry needs this fan-out, which is otherwise rare.
        if below(2) == 0 {
            scenario.setup.config.read_fanout = ReadFanout::Needed;
        }
    }
    scenario.setup.ring_options = ring;
}
