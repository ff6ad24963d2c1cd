//! The sliders for the number of nodes and of tokens per node. Their steps are not evenly spaced.

use ringside_sim::tuning::{Choices, Knob, Pick, Tune, Tuner};

/// One such slider.
#[derive(Clone, Debug)]
pub struct Count {
    /// The choice that a value makes.
    pub pick: fn(u32) -> Pick,
    /// Its label, in English.
    pub label: &'static str,
    /// Its values, ascending.
    pub values: Vec<u32>,
    /// The index of the chosen value.
    pub chosen: usize,
}

impl Count {
    pub(super) fn all(tuner: &Tuner, choices: &Choices, tune: Tune) -> Vec<Self> {
        let nodes = || Self::new(Pick::Nodes, "Nodes", tuner.node_counts(), tuner.nodes(choices));
        let vnodes = || Self::new(Pick::Vnodes, "Virtual nodes", tuner.doublings(), tuner.vnodes(choices));
        tune.has(Knob::Nodes).then(nodes).into_iter().chain(tune.has(Knob::Vnodes).then(vnodes)).collect()
    }

    fn new(pick: fn(u32) -> Pick, label: &'static str, mut values: Vec<u32>, value: u32) -> Self {
        // A script or a link may choose any number.
        let chosen = values.binary_search(&value).unwrap_or_else(|index| {
            values.insert(index, value);
            index
        });
        Self { pick, label, values, chosen }
    }

    /// What it changes.
    #[must_use]
    pub fn knob(&self) -> Knob {
        (self.pick)(self.values[self.chosen]).knob()
    }
}
