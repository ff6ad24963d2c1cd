//! What a view needs in order to show a scene whole, and the table that it gets below its picture.

use super::StageView;
use super::below::{self, Entry, Table, Written, entries};
use crate::draw::canvas::{Canvas, Pinned};
use crate::draw::mark::Mark;
use crate::draw::needs::{Needs, Part, Parts};
use crate::story::Presentation;
use crate::story::Scene;
use crate::{Size, View};
use ringside_core::NodeId;

/// The height that a picture asks for in addition if a callout has found no place, in pixels.
const HEIGHT_FOR_CALLOUT: f64 = 70.0;

impl StageView {
    /// What a picture of this size lacks. The result includes the parts that the scene already has below its picture.
    pub(crate) fn needs(self, scene: &Scene<'_>, size: Size) -> Needs {
        // These two views are tables and charts of a whole run, which no height makes complete.
        if [Self::MEMBERS, Self::CHARTS].contains(&self) {
            return Needs::NONE;
        }
        let of_panel = self.panel_needs(scene, size);
        let is_first_try = scene.presentation.below.is_within(Parts::NONE.with(Part::Panel));
        let below = scene.presentation.below.and(of_panel.below);
        let scene = &scene.presented(Presentation { below, ..scene.presentation });
        let still = self.draw_and_cache(scene, size).canvas;
        let (panel, _) = self.panel_below(scene, size.width, None);
        let marks = [still.layer().marks, self.moving(scene, size).marks, panel].concat();
        let written = Written::of(&marks);
        let entries = self.entries(scene, size.width, |node| is_drawn(&scene.view, node, &written, &still));
        let asked = still.needs();
        let strip = size.height - still.size().height;
        let lacks_callout = self.callouts(scene, size).lacks_room;
        let below = below::lacking(&entries, written, asked.below.and(scene.presentation.below));

        let roomy = if is_first_try && below != Parts::NONE {
            (self.0.roomy)(scene, still.size(), below)
        } else {
            0.0
        };
        let height = match asked.height.max(roomy) {
            wanted if wanted > still.size().height => wanted + strip,
            _ if lacks_callout => size.height + HEIGHT_FOR_CALLOUT,
            _ => 0.0,
        };
        Needs { height, below, ..Needs::NONE }.and(of_panel)
    }

    /// The marks of the table below a `picture` of this size, and the table's height. A panel adapts to the height that
    /// has been `allotted` to it.
    pub(crate) fn table(
        self,
        scene: &Scene<'_>,
        picture: &[Mark],
        size: Size,
        allotted: Option<f64>,
    ) -> (Vec<Mark>, f64) {
        if self.0.panel.is_some() {
            return self.panel_below(scene, size.width, allotted);
        }
        let below = scene.presentation.below;
        if below == Parts::NONE {
            return (Vec::new(), 0.0);
        }
        let view = &scene.view;
        let written = Written::of(picture);
        let still = self.draw_and_cache(scene, size).canvas;
        // The key explains short labels, and names the nodes that are drawn without a name.
        let is_in_key = |node: NodeId| {
            !written.has(view.name(node)) && is_drawn(view, node, &written, &still)
                || view.label(node) != view.name(node) && written.has(view.label(node))
        };
        let mut entries = self.entries(scene, size.width, is_in_key);
        let are_all_named = view.setup().nodes().all(|node| written.has_alone(view.name(node)));
        entries.retain(|entry| entry.part != Part::Names || !entry.texts.is_empty() && !are_all_named);
        let Table { marks, height } = Table::of(entries, below, size.width);
        (marks, height)
    }

    fn entries(self, scene: &Scene<'_>, width: f64, is_drawn: impl Fn(NodeId) -> bool) -> Vec<Entry> {
        let mut entries = (self.0.below)(&self.own_scene(scene), width - below::MARGIN * 2.0);
        entries.extend(entries::names(&scene.view, is_drawn));
        entries
    }
}

/// The marks of a key with the whole name for each short label, and the key's height. It is empty if the cluster is too large for
/// a key.
pub(crate) fn key_of_names(view: &View<'_>, width: f64) -> (Vec<Mark>, f64) {
    let entries = entries::other_names(view, |_| false, Parts::NONE);
    let Table { marks, height } = Table::of(entries, Parts::NONE.with(Part::Names), width);
    (marks, height)
}

/// Whether a picture has a node's label or its disc.
fn is_drawn(view: &View<'_>, node: NodeId, written: &Written<'_>, picture: &Canvas) -> bool {
    written.has(view.label(node)) || picture.pins().iter().any(|pin| pin.what == Pinned::Node(node))
}
