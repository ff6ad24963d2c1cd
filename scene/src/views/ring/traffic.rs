//! The ring under a workload: each node's load, a dot for each key, and the messages that flow between the nodes.

pub(super) mod flow;
mod keys;
mod legend;
mod loads;
pub(super) mod queues;

use crate::View;
use crate::draw::canvas::Canvas;
use crate::facts::busy::Utilization;
use crate::facts::demand::{Demand, Keys, Load};
use crate::facts::flow::Flow;
use crate::narration::traffic::{of_keys, of_loads};
use crate::story::Scene;
use crate::views::common::dial::Dial;
use crate::views::common::labels::NodeLabel;
use queues::Queues;
use ringside_core::NodeId;
use std::rc::Rc;

pub(super) use keys::KeyDots;
pub(super) use loads::LoadLabels;

/// What the still layer shows of a workload.
pub(super) struct Traffic {
    demand: Demand,
    loads: Vec<Load>,
    /// `None` unless the nodes have a capacity. It then takes the place of the `loads`.
    utilization: Option<Utilization>,
    queues: Option<Queues>,
    keys: Rc<Keys>,
    flow: Option<Flow>,
}

impl Traffic {
    /// `None` unless the scene is about traffic.
    pub(super) fn of(scene: &Scene<'_>, dial: &Dial) -> Option<Self> {
        let demand = scene.demand()?;
        let utilization = Utilization::of(&scene.view);
        Some(Self {
            queues: utilization.as_ref().and_then(|it| Queues::of(&scene.view, dial, it)),
            utilization,
            loads: demand.loads(&scene.view),
            keys: scene.requested_keys(&demand),
            flow: flow::of(scene, dial),
            demand,
        })
    }

    /// Keeps labels out of the legend's room.
    pub(super) fn reserve_legend(dial: &Dial, canvas: &mut Canvas) {
        let room = legend::room(dial, canvas.size());
        canvas.placer().take(room);
    }

    /// Draws the nodes' rims and queues, if they have a capacity.
    pub(super) fn draw_queues(&self, dial: &Dial, canvas: &mut Canvas) {
        self.queues.iter().for_each(|queues| queues.draw(dial, canvas));
    }

    /// How far a node's rim reaches beyond its disc; 0 if it has none.
    pub(super) fn rim(&self, node: NodeId) -> f64 {
        if self.queues.as_ref().is_some_and(|queues| queues.has(node)) { queues::RIM } else { 0.0 }
    }

    /// Draws as many keys as are legible.
    pub(super) fn draw_keys(&self, view: &View<'_>, dial: &Dial, canvas: &mut Canvas) -> KeyDots {
        KeyDots::draw(view, dial, self, canvas)
    }

    /// Adds the loads to the nodes' labels, if there is room for all of them.
    pub(super) fn add_loads(
        &self,
        view: &View<'_>,
        dial: &Dial,
        labels: &mut [NodeLabel],
        canvas: &mut Canvas,
    ) -> LoadLabels {
        loads::add(view, dial, self, labels, canvas.placer())
    }

    /// Draws the legend below the dial, for the keys and the loads that the picture has.
    pub(super) fn draw_legend(
        &self,
        view: &View<'_>,
        dial: &Dial,
        keys: &KeyDots,
        loads: LoadLabels,
        canvas: &mut Canvas,
    ) {
        legend::Legend { view, dial, traffic: self, keys, loads }.draw(canvas);
    }
}

/// The text alternative of the loads and the keys.
pub(super) fn describe(scene: &Scene<'_>) -> Vec<String> {
    let sentences = |demand: Demand| {
        [of_loads(&scene.view, &demand), of_keys(&demand, &scene.requested_keys(&demand))].concat()
    };
    scene.demand().map(sentences).unwrap_or_default()
}
