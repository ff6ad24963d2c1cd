//! The Datacenters view: datacenters, racks and their clients.

mod delays;
pub mod sites;

use super::{Boards, Row, callouts};
use crate::Size;
use crate::draw::board::Board;
use crate::facts::transit::is_speck;
use crate::story::Scene;
use ringside_core::NodeId;
use ringside_sim::availability::{Availability, Share};
use sites::Floor;
use std::rc::Rc;

pub(super) const ROW: Row = Row {
    name: "cluster",
    title: "Datacenters",
    has_low_layout: true,
    size: Size { width: 640.0, height: 300.0 },
    boards: Some(Boards { class: "figure sites", for_room: Board::for_sites, further: Some(&Board::WIDE) }),
    shows_levels: true,
    has_tab: |setup| !setup.centres.is_empty() || !setup.zones.is_empty(),
    still: |scene, canvas| {
        let floor = Floor::new(&scene.view, canvas.size());
        sites::draw_still(&scene.view, &floor, &ownership(scene), canvas);
        if !callouts::due(&scene.view).is_empty() {
            sites::reserve(&scene.view, &floor, canvas);
        }
    },
    moving: Some(|scene, canvas| {
        let has_dot = |message: &_, stand| scene.has_specks() || !is_speck(message, stand);
        sites::draw_moving(&scene.view, &Floor::new(&scene.view, canvas.size()), &has_dot, canvas);
    }),
    discs: |scene, size| {
        let floor = Floor::new(&scene.view, size);
        scene.view.setup().nodes().filter_map(|node| Some((node, floor.node(node)?, floor.disc))).collect()
    },
    describe,
    ..Row::BLANK
};

/// Each node's ownership share, cached per ring. Empty if the cluster is too large to draw every node, and for equal
/// shares in a bare picture of a request.
fn ownership(scene: &Scene<'_>) -> Rc<Vec<(NodeId, Share)>> {
    let setup = scene.view.setup();
    let snapshot = scene.view.snapshot;
    if setup.names.len() > sites::MOST {
        return Rc::default();
    }
    let ring = [snapshot.plan.log().len() as u64, snapshot.replicas().into()];
    let shares = scene.story.ownership.get(ring, || Availability::at(setup, snapshot).ownership);
    let is_even = shares.windows(2).all(|pair| pair[0].1 == pair[1].1);
    if is_even && scene.presentation.bare && scene.view.op().is_some() { Rc::default() } else { shares }
}

fn describe(scene: &Scene<'_>) -> Vec<String> {
    let mut lines = super::ring::describe(scene);
    let shares: Vec<String> =
        ownership(scene).iter().map(|(node, share)| format!("{} {share}", scene.view.name(*node))).collect();
    lines.extend((!shares.is_empty()).then(|| format!("Ownership: {}.", shares.join(", "))));
    lines
}
