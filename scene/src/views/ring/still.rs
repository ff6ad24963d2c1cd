//! The ring's still layer, which changes only from one event to the next.
//!
//! Each part avoids the parts before it, and is shortened or left out if it finds no room. So the order of the phases in
//! [`Painter::draw`] is their priority. A new word about a node belongs in `common/node/notes.rs`, and any other new label usually in
//! [`Painter::place_minor_labels`].

mod cast;
mod nodes;

use super::belt::Belt;
use super::lines::Lines;
use super::panel;
use super::routes::{Lane, Routes};
use super::traffic::{KeyDots, LoadLabels, Traffic};
use super::work::Work;
use crate::View;
use crate::draw::canvas::Canvas;
use crate::draw::geometry::Segment;
use crate::views::common::cards::{Client, FixedPlace};
use crate::views::common::course::Course;
use crate::views::common::dial::Dial;
use crate::views::common::labels::Allotted;
use crate::views::common::panel::Heading;
use crate::views::common::partition::Partition;
use crate::views::common::reach::FaultyLink;
use crate::views::common::staging::Staging;
use crate::views::common::values::Values;
use crate::views::common::{alarms, beliefs, cards, labels, node, places, reach, walk};
use ringside_core::{Key, NodeId};
use ringside_sim::Op;

/// What the phases of the still layer share.
pub(super) struct Painter<'p, 'a> {
    view: &'p View<'a>,
    dial: &'p Dial,
    staging: &'p Staging<'a>,
    work: Option<&'p Work>,
    traffic: Option<&'p Traffic>,
    belt: Belt,
    partition: Partition,
    walls: Vec<Segment>,
    lines: Lines<'a>,
    faulty_links: Vec<FaultyLink<'a>>,
    routes: Routes<'p>,
}

/// What the first phase has put in place.
struct Fixtures<'a> {
    /// The nodes that have a disc rather than a dot, with their radii.
    discs: Vec<(NodeId, f64)>,
    /// The keys that have a dot besides the scene's own.
    further_keys: Vec<&'a Key>,
    /// The keys of a workload.
    requested_keys: KeyDots,
    /// The places of the clients in a figure with controls.
    clients: Option<Vec<(&'a Op, FixedPlace)>>,
}

impl<'p, 'a> Painter<'p, 'a> {
    pub(super) fn new(
        view: &'p View<'a>,
        dial: &'p Dial,
        staging: &'p Staging<'a>,
        work: Option<&'p Work>,
    ) -> Self {
        let partition = Partition::of(view, dial);
        Self {
            view,
            dial,
            staging,
            work,
            traffic: None,
            belt: work.map_or_else(|| Belt::of_filler(view), |work| work.belt(view)),
            walls: partition.walls(dial.picture()),
            partition,
            lines: Lines::of(view, staging),
            faulty_links: reach::faulty_links(view),
            routes: Routes::new(view, dial),
        }
    }

    /// The same painter for a scene about traffic. The workload's keys take the place of the filler keys.
    pub(super) fn with_traffic(self, traffic: Option<&'p Traffic>) -> Self {
        let belt = if traffic.is_some() && self.work.is_none() { Belt::default() } else { self.belt };
        Self { traffic, belt, ..self }
    }

    /// Draws the layer, with any `heading` in the ring's middle.
    pub(super) fn draw(&self, heading: Option<&Heading>, canvas: &mut Canvas) {
        let fixtures = self.place_fixtures(canvas);
        let mut allotted = nodes::allot_labels(self.view, self.dial, self.staging, canvas.placer());
        let own_clients = self.place_subject(heading, &fixtures, canvas);
        let other_clients = self.place_causes_and_failures(&own_clients, &mut allotted, canvas);
        let loads = self.label_nodes(&fixtures, &allotted, canvas);
        if let Some(traffic) = self.traffic {
            traffic.draw_legend(self.view, self.dial, &fixtures.requested_keys, loads, canvas);
        }
        self.place_minor_labels(&fixtures, &other_clients, canvas);
        self.underlay(&fixtures, canvas);
    }

    /// Places what cannot give way: the band, a partition, the ways of the messages, the nodes and the keys' dots.
    fn place_fixtures(&self, canvas: &mut Canvas) -> Fixtures<'a> {
        let Self { view, dial, staging, partition, lines, routes, .. } = self;
        dial.reserve(canvas.placer());
        if self.traffic.is_some() {
            Traffic::reserve_legend(dial, canvas);
        }
        node::badges(view, dial).iter().for_each(|mark| canvas.placer().take_mark(mark));
        mark_ranges(view, dial, staging, &self.belt, canvas);
        let clients = (!staging.tune.is_empty())
            .then(|| cast::reserve_fixed_places(view, dial, staging, partition, canvas));
        partition.draw_walls(dial.picture(), canvas);
        lines.reserve(routes, canvas);
        Lines::reserve_crosses(view, staging, routes, partition, canvas);
        // Each link gets only one line, and a message's line takes precedence over the line that shows a link fault.
        for faulty in self.faulty_links.iter().filter(|faulty| !lines.is_drawn(faulty.link())) {
            faulty.draw_line(self.course(faulty), canvas);
        }
        self.traffic.iter().for_each(|traffic| traffic.draw_queues(dial, canvas));
        let discs = nodes::draw_discs(view, dial, canvas);
        places::further_tokens(view, dial, canvas);
        let further_keys = places::further_dots(view, dial, staging.keys, canvas);
        // The cluster's own work has the keys that it concerns on the belt.
        let traffic = self.traffic.filter(|_| self.work.is_none());
        let requested_keys = traffic.map(|it| it.draw_keys(view, dial, canvas)).unwrap_or_default();
        Fixtures { discs, further_keys, requested_keys, clients }
    }

    /// Places what the scene is about: its heading, a change that waits, its key with the walk, and its clients.
    /// Returns the names of those clients.
    fn place_subject(
        &self,
        heading: Option<&Heading>,
        fixtures: &Fixtures<'a>,
        canvas: &mut Canvas,
    ) -> Vec<String> {
        let Self { view, dial, staging, walls, .. } = self;
        if let Some(heading) = heading {
            panel::draw_in_middle(heading, dial, canvas);
        }
        alarms::draw_wait(view, dial, &[], canvas);
        let way_out = cast::way_to_client(dial, staging);
        way_out.into_iter().for_each(|rect| canvas.placer().allot(rect));
        walk::key_and_walk_except(view, dial, &fixtures.further_keys, canvas);
        way_out.into_iter().for_each(|rect| canvas.placer().release_one(rect));
        match &fixtures.clients {
            Some(places) => cast::draw_in_fixed_places(view, dial, staging, walls, places, canvas),
            None => cast::draw_clients(view, dial, staging, walls, canvas),
        }
    }

    /// Finds room for who coordinates, why a node was skipped, and other clients that have a failed or wrong answer, or that a
    /// lesson's text names. Returns the clients that are still to be placed.
    fn place_causes_and_failures(
        &self,
        own_clients: &[String],
        allotted: &mut Allotted,
        canvas: &mut Canvas,
    ) -> Vec<Client> {
        let Self { view, dial, staging, walls, .. } = self;
        if let Some((node, lines)) = nodes::coordinator_notes(view, dial, staging) {
            allotted.add_notes(dial, node, &lines, canvas.placer());
        }
        if !dial.bare {
            beliefs::draw(view, dial, staging, walls, canvas);
        }
        let left_out = staging.other_clients(view).into_iter().filter(|op| !own_clients.contains(&op.client));
        let is_named =
            |client: &Client| dial.at_stop.stop(view).is_some_and(|stop| stop.names_client(&client.name));
        let (needed, others): (Vec<_>, Vec<_>) = left_out
            .map(|op| cast::staged_client(view, staging, walls, op, canvas))
            .partition(|client| client.is_alarm || is_named(client));
        needed.iter().for_each(|client| cards::draw_needed(dial, client, canvas));
        others
    }

    /// Draws the nodes' values, loads and notes, in their allotted room and whatever else is free.
    fn label_nodes(&self, fixtures: &Fixtures<'a>, allotted: &Allotted, canvas: &mut Canvas) -> LoadLabels {
        let roles = nodes::roles(self.view, self.staging, self.work);
        let values = Values::of_key(self.view).filter(|_| self.staging.has_values);
        let mut all = nodes::labels(self.view, self.dial, values.as_ref(), &roles, &fixtures.discs, allotted);
        let loads = self.traffic.map(|traffic| traffic.add_loads(self.view, self.dial, &mut all, canvas));
        labels::draw(self.dial, &all, canvas);
        loads.unwrap_or(LoadLabels::Absent)
    }

    /// Places the labels that the picture can do without, the most useful first.
    fn place_minor_labels(&self, fixtures: &Fixtures<'a>, clients: &[Client], canvas: &mut Canvas) {
        let Self { view, dial, belt, .. } = self;
        belt.reserve(dial, canvas);
        belt.draw_words(dial, canvas);
        places::numbers(view, dial, canvas);
        self.partition.name(view, dial, dial.picture(), canvas);
        self.faulty_links
            .iter()
            .for_each(|faulty| faulty.draw_label(view, dial, self.course(faulty), canvas));
        places::further_names(view, dial, &fixtures.further_keys, canvas);
        clients.iter().for_each(|client| cards::draw_aside(dial, client, canvas));
    }

    /// Draws the selection and the lines below the labels. They come last, so that no label moves when a node is selected.
    fn underlay(&self, fixtures: &Fixtures<'a>, canvas: &mut Canvas) {
        let Self { view, dial, lines, routes, .. } = self;
        for (node, radius) in &fixtures.discs {
            let rim = self.traffic.map_or(0.0, |traffic| traffic.rim(*node));
            canvas.underlay(node::halo(view, dial, *node, *radius + rim));
        }
        self.belt.draw_dots(dial, canvas);
        lines.draw_pale(&self.work.map(Work::pale_links).unwrap_or_default(), routes, canvas);
        lines.draw(view, dial, routes, canvas);
        walk::spokes(view, dial, canvas);
    }

    fn course(&self, faulty: &FaultyLink<'_>) -> Course {
        self.routes.course(faulty.from, faulty.to, Lane::First)
    }
}

/// Fades the ranges outside the cluster's work, or else outside the key's walk. With N = 1 and no request, none fades: such a picture
/// is about the ranges themselves.
fn mark_ranges(view: &View<'_>, dial: &Dial, staging: &Staging<'_>, belt: &Belt, canvas: &mut Canvas) {
    if !belt.concerned.is_empty() {
        belt.draw_ranges(dial, canvas);
        belt.reserve(dial, canvas);
    } else if staging.follows_key && (staging.request.is_some() || !view.has_single_copies()) {
        walk::pale_rest(view, dial, canvas);
    }
}
