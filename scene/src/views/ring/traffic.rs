//! The ring under a workload: each node's load, a dot for each key, and the messages that flow between the nodes.

pub(super) mod flow;
mod keys;
mod legend;
mod loads;

use crate::View;
use crate::draw::canvas::Canvas;
use crate::facts::demand::{Demand, Keys, Load};
use crate::facts::flow::Flow;
use crate::narration::traffic::{of_keys, of_loads};
use crate::story::Scene;
use crate::views::common::dial::Dial;
use crate::views::common::labels::NodeLabel;
use std::rc::Rc;

pub(super) use keys::KeyDots;
pub(super) use loads::LoadLabels;

/// What the still layer shows of a workload.
pub(super) struct Traffic {
    demand: Demand,
    loads: Vec<Load>,
    keys: Rc<Keys>,
    flow: Option<Flow>,
}

impl Traffic {
    /// `None` unless the scene is about traffic.
    pub(super) fn of(scene: &Scene<'_>, dial: &Dial) -> Option<Self> {
        let demand = scene.demand()?;
        Some(Self {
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
