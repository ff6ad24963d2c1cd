//! What the ring leaves out at a lesson's stop, so that a learner meets few things at a time, and what it keeps for the stop's text.

use crate::View;
use crate::story::Scene;
use ringside_core::{Key, NodeId};
use ringside_sim::lesson::Stop;

/// The stop that a ring is drawn for; by default none, and then nothing is left out.
#[derive(Clone, Debug, Default)]
pub(crate) struct AtStop {
    stop: Option<usize>,
    /// The nodes that have not joined yet.
    absent: Vec<NodeId>,
}

impl AtStop {
    pub(crate) fn of(scene: &Scene<'_>) -> Self {
        let view = &scene.view;
        let joiners = view.setup().nodes().skip(view.setup().founding().count());
        let is_absent = |node: &NodeId| {
            scene.stop.is_some() && view.has_not_joined(*node) && view.selection.node != Some(*node)
        };
        Self { stop: scene.stop, absent: joiners.filter(is_absent).collect() }
    }

    pub(crate) fn hides(&self, node: NodeId) -> bool {
        self.absent.contains(&node)
    }

    /// Whether a key is only a pale dot, since it is not selected and the stop's text does not quote it.
    pub(crate) fn passes_over(&self, view: &View<'_>, key: &Key) -> bool {
        self.stop(view).is_some_and(|stop| !stop.quotes(key) && view.key() != Some(key))
    }

    pub(crate) fn stop<'a>(&self, view: &View<'a>) -> Option<&'a Stop> {
        view.recording.scenario().lesson.as_ref()?.stops.get(self.stop?)
    }
}
