//! The Datacenters view: a box for each datacenter with its racks and nodes, and each client with its last request and answer.
//!
//! The boxes are stacked vertically. The clients are to their left or, on a narrow picture, above each box. When space is short, the
//! view first drops the notes below the nodes. Then it drops the clients' tallies of responses, the names of racks and the nodes'
//! values, and last the clients whose requests are oldest.

mod delays;
pub mod sites;

use super::below::Entry;
use super::{Boards, Row, callouts};
use crate::Size;
use crate::draw::board::Board;
use crate::draw::needs::Part;
use crate::facts::busy::Utilization;
use crate::facts::demand::{Demand, Load};
use crate::narration::overload;
use crate::narration::traffic::{of_loads, share};
use crate::narration::{label, text};
use crate::story::{Scene, Subject};
use crate::views::common::staging::Staging;
use ringside_core::NodeId;
use ringside_sim::availability::{Availability, Share};
use sites::Floor;
use std::rc::Rc;

pub(super) const ROW: Row = Row {
    name: "cluster",
    title: "Datacenters",
    has_low_layout: true,
    size: Size { width: 640.0, height: 400.0 },
    boards: Some(Boards { class: "figure sites", for_room: Board::for_sites, further: &Board::FOR_SITES }),
    shows_levels: true,
    has_tab: |setup| !setup.centres.is_empty() || !setup.zones.is_empty(),
    still: |scene, canvas| {
        let floor = Floor::new(&scene.view, canvas.size());
        let staging = Staging::of(scene);
        let demand = scene.demand();
        sites::draw_still(&scene.view, &floor, &staging, &shares(scene, demand.as_ref()), canvas);
        if let Some(demand) = &demand {
            sites::draw_rims(&scene.view, &floor, canvas);
            sites::draw_outcomes(&scene.view, &floor, demand, canvas);
        }
        if sites::omitted_clients(&floor) > 0 {
            canvas.need_below(Part::Requests);
        }
        if !callouts::due(&scene.view).is_empty() {
            sites::reserve(&scene.view, &floor, &staging, canvas);
        }
    },
    moving: Some(|scene, canvas| {
        sites::draw_moving(&scene.view, &Floor::new(&scene.view, canvas.size()), &Staging::of(scene), canvas);
    }),
    discs: |scene, size| sites::discs(&scene.view, &Floor::new(&scene.view, size)),
    omitted: |scene, size| {
        let clients = omitted_clients(scene, size);
        Vec::from_iter((clients > 0).then(|| text::counted(clients, "client")))
    },
    omitted_requests: omitted_clients,
    caption: crate::views::common::summary::caption,
    describe,
    traffic: crate::views::traffic::Host::InPanel,
    below,
    roomy: |scene, size, _| sites::roomy_height(&scene.view, &Floor::new(&scene.view, size)),
    ..Row::BLANK
};

/// How many clients with a request are neither in the picture nor below it.
fn omitted_clients(scene: &Scene<'_>, size: Size) -> usize {
    if scene.presentation.below.has(Part::Requests) {
        0
    } else {
        sites::omitted_clients(&Floor::new(&scene.view, size))
    }
}

fn below(scene: &Scene<'_>, width: f64) -> Vec<Entry> {
    let mut entries = crate::views::common::summary::holdings_and_requests(
        scene,
        width,
        crate::views::common::summary::HintOwners::Optional,
    );
    // Only a card names the key here. The scene's own request is the last entry.
    if let Some((entry, op)) = entries.last_mut().zip(Staging::of(scene).request) {
        entry.texts.push(op.key.to_string());
    }
    entries
}

/// The wordings of each node's load under a workload, and else of its share of the key space.
fn shares(scene: &Scene<'_>, demand: Option<&Demand>) -> Vec<(NodeId, [String; 2])> {
    let view = &scene.view;
    let worded = |label, node, share: String| (node, [view.say(label, &[&share]), share]);
    match demand {
        Some(_) if let Some(utilization) = Utilization::of(view) => {
            utilization.nodes.into_iter().map(|busy| (busy.node, overload::labels(view, busy))).collect()
        }
        Some(demand) => {
            let served = |load: Load| {
                worded(label::serves(view, load.node), load.node, share(load.served, demand.requests))
            };
            demand.loads(view).into_iter().map(served).collect()
        }
        None => ownership(scene)
            .iter()
            .map(|(node, owned)| worded("owns {share}", *node, owned.marked()))
            .collect(),
    }
}

/// Each node's share of the key space, cached per ring. Empty if the cluster is too large to draw every node, and while the picture
/// shows a request. A figure with controls keeps showing its requests once the first one has begun.
fn ownership(scene: &Scene<'_>) -> Rc<Vec<(NodeId, Share)>> {
    let setup = scene.view.setup();
    let snapshot = scene.view.snapshot;
    let is_about_requests = match scene.beat.subject {
        Subject::Request(_) | Subject::Workload | Subject::Handoff(_) => true,
        Subject::Cluster
        | Subject::Exchange(_)
        | Subject::Suspicion(_)
        | Subject::Recovery(_)
        | Subject::Rebalance(_) => {
            scene.phase.is_some() || !scene.presentation.tune.is_empty() && !scene.view.begun().is_empty()
        }
    };
    if setup.names.len() > sites::MOST_NODES || is_about_requests || scene.is_about_traffic() {
        return Rc::default();
    }
    let ring = [snapshot.plan.log().len() as u64, snapshot.replicas().into()];
    scene
        .story
        .ownership
        .get(ring, || Availability::during(scene.view.recording.scenario(), snapshot).ownership)
}

fn describe(scene: &Scene<'_>) -> Vec<String> {
    let mut lines = crate::views::common::summary::describe(scene);
    if let Some(demand) = scene.demand() {
        lines.extend(of_loads(&scene.view, &demand));
        lines.extend(sites::describe_outcomes(&scene.view, &demand));
    }
    let shares: Vec<String> = ownership(scene)
        .iter()
        .map(|(node, share)| format!("{} {}", scene.view.name(*node), share.marked()))
        .collect();
    lines.extend((!shares.is_empty()).then(|| format!("Ownership: {}.", shares.join(", "))));
    lines
}
