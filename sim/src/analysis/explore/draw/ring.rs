//! Draws the random ring of a swarm scenario: placed tokens and keys, token counts, the shape of Merkle trees, preloaded data,
//! the routing of requests, and the capacity of nodes.

use crate::model::act::Act;
use crate::model::capacity::Capacity;
use crate::model::scenario::{Scenario, Step, When};
use crate::model::vocabulary::ConfigChange;
use crate::model::workload::ClientRouting;
use crate::support::rng::Rng;
use ringside_core::merkle::Shape;
use ringside_core::ring::RingOptions;
use ringside_core::{Coordination, HintHolder, Key, ReadFanout, RuleSet, Span, Time, Value};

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
    draw_capacity(seed, scenario);
}

/// Gives one run in four a capacity that is low enough for its requests to wait, and sometimes changes it midway.
fn draw_capacity(seed: u64, scenario: &mut Scenario) {
    let mut rng = Rng::named(seed, "capacity");
    if rng.below(4) > 0 {
        return;
    }
    let timeouts = scenario
        .steps
        .iter()
        .filter_map(|step| if let Act::Set(change) = &step.act { change.timeout } else { None });
    let shortest = timeouts.fold(scenario.setup.config.timeout, Span::min);
    let least = Capacity::least_within(shortest);
    let capacity = |rng: &mut Rng| {
        let units = (least << rng.below(4)).min(Capacity::MAX.into());
        Capacity::of(u32::try_from(units).expect("it is at most the highest limit"))
    };
    scenario.setup.capacity = capacity(&mut rng);
    if rng.below(3) == 0 {
        let later = if rng.below(3) == 0 { Capacity::Unlimited } else { capacity(&mut rng) };
        let act = Act::Set(ConfigChange { capacity: Some(later), ..ConfigChange::default() });
        scenario.steps.push(Step { when: When::At(Time::from_micros(rng.below(1_000_000))), act, say: None });
    }
}
