//! The clients that the ring shows for a scene.

use crate::View;
use crate::draw::canvas::Canvas;
use crate::draw::geometry::{Circle, Rect, Segment};
use crate::narration::text;
use crate::views::common::cards::FixedPlace;
use crate::views::common::chips::{FEWEST_LETTERS, USUAL_LETTERS};
use crate::views::common::dial::Dial;
use crate::views::common::layout::CROWD;
use crate::views::common::partition::Partition;
use crate::views::common::staging::Staging;
use crate::views::common::{cards, clients, labels, walk};
use ringside_core::NodeId;
use ringside_sim::Op;

/// Finds and reserves a fixed position for each client in a figure with controls. Only the parts of the picture that no control
/// changes count as obstacles, so the clients stay in place when the reader changes a setting.
pub(super) fn reserve_fixed_places<'a>(
    view: &View<'a>,
    dial: &Dial,
    staging: &Staging<'a>,
    partition: &Partition,
    canvas: &mut Canvas,
) -> Vec<(&'a Op, FixedPlace)> {
    let Some(request) = staging.request.filter(|op| !op.is_preloaded()) else { return Vec::new() };
    let mut plan = canvas.part(canvas.size());
    dial.reserve(plan.placer());
    partition.draw_walls(dial.picture(), &mut plan);
    let nodes: Vec<NodeId> = if staging.tune.moves_replicas() {
        // The reader can change the replicas, so the key's walk may run anywhere along the outside of the band.
        plan.placer().take_band(Circle::new(dial.centre, dial.band_outer + dial.small), dial.band_outer);
        view.setup().nodes().filter(|_| dial.nodes <= CROWD).collect()
    } else {
        walk::key_and_walk(view, dial, &mut plan);
        view.snapshot.owners(&request.key)
    };
    labels::Allotted::values(dial, &nodes, FEWEST_LETTERS + 1, plan.placer());
    let find = |op: &'a Op| {
        let is_needed = op.request == request.request;
        let place = FixedPlace::find(
            dial,
            &cards::Client {
                walls: partition.walls(dial.picture()),
                ..clients::with_any_answer(view, op, canvas)
            },
            is_needed,
            plan.placer(),
        )?;
        place.take(dial, &clients::client(view, op, canvas), canvas.placer());
        Some((op, place))
    };
    [request].into_iter().chain(staging.other_clients(view)).filter_map(find).collect()
}

/// The client of `op`. It is marked as secondary, unless `op` is the scene's request or the other client's write that is shown with
/// it.
pub(super) fn staged_client<'a>(
    view: &View<'a>,
    staging: &Staging<'a>,
    walls: &[Segment],
    op: &Op,
    canvas: &Canvas,
) -> cards::Client {
    let mut central = staging.request.into_iter().chain(staging.other_writer(view));
    let is_aside = central.all(|own| own.request != op.request);
    let duration = staging.duration.filter(|_| staging.request.is_some_and(|own| own.request == op.request));
    let client = cards::Client { is_aside, walls: walls.to_vec(), ..clients::client(view, op, canvas) };
    duration.into_iter().fold(client, clients::with_duration)
}

/// Draws the client of the scene's request and, if there is space, the client of the write that is shown with it. Returns the names
/// of the clients that were drawn.
pub(super) fn draw_clients<'a>(
    view: &View<'a>,
    dial: &Dial,
    staging: &Staging<'a>,
    walls: &[Segment],
    canvas: &mut Canvas,
) -> Vec<String> {
    let Some(request) = staging.request.filter(|op| !op.is_preloaded()) else { return Vec::new() };
    let client = |op| staged_client(view, staging, walls, op, canvas);
    let (own, earlier) = (client(request), staging.other_writer(view).map(client));
    cards::draw(dial, &own, earlier.as_ref(), canvas)
}

/// Draws the clients of a figure with controls, and returns their names.
pub(super) fn draw_in_fixed_places<'a>(
    view: &View<'a>,
    dial: &Dial,
    staging: &Staging<'a>,
    walls: &[Segment],
    places: &[(&'a Op, FixedPlace)],
    canvas: &mut Canvas,
) -> Vec<String> {
    for (op, place) in places {
        place.draw(dial, &staged_client(view, staging, walls, op, canvas), canvas);
    }
    places.iter().map(|(op, _)| op.client.clone()).collect()
}

/// The room above or below a node for its client's arrow, if the key's label is long enough to lie across it.
pub(super) fn way_to_client(dial: &Dial, staging: &Staging<'_>) -> Option<Rect> {
    const LENGTH: f64 = 60.0;
    let node = dial.node(staging.request.filter(|op| text::cells(op.key.as_str()) > USUAL_LETTERS)?.via);
    let end = node.moved(0.0, (dial.disc + LENGTH).copysign(node.y - dial.centre.y));
    Some(Rect::between(node, end).padded(4.0, 0.0))
}
