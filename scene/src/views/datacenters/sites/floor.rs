//! The layout of the Datacenters view: the places of datacenters, racks, nodes and clients.

mod groups;

pub use groups::Frame;
pub(crate) use groups::{Rack, Site};

use super::roster;
use super::slots::{self, Slot};
use super::stack::{self, Stack};
use crate::draw::geometry::{Circle, Rect};
use crate::draw::mark::{Lettering, Point};
use crate::draw::parts::SMALLEST_TEXT;
use crate::views::common::node;
use crate::{Size, View};
use groups::{Grid, datacenters, involved_nodes, place_racks};
use ringside_core::NodeId;
use ringside_core::order::inserted;
use std::collections::BTreeMap;

/// The layout of the Datacenters view: the positions and sizes of its datacenters, racks, nodes and clients.
#[derive(Clone, Debug, PartialEq)]
pub struct Floor<'a> {
    /// The size of the picture.
    pub(crate) size: Size,
    /// The width for clients to the left of the datacenters; 0 on a narrow picture, where clients are above the datacenters.
    pub(crate) edge: f64,
    /// The height for clients above each datacenter on a narrow picture; 0 on a wide one.
    pub(crate) above: f64,
    /// The height of a button.
    pub(crate) button: f64,
    /// The radius of a node's disc.
    pub(crate) disc: f64,
    /// The font size of small text.
    pub(crate) small: f64,
    /// The datacenters, from the top down.
    pub(crate) sites: Vec<Site<'a>>,
    /// The centre of each node that is drawn.
    places: BTreeMap<NodeId, Point>,
    /// The clients that fit, with their rectangles.
    pub(super) slots: Vec<Slot<'a>>,
    /// How many clients that have made a request do not fit.
    pub(super) omitted_clients: usize,
    /// Whether node names are written below the discs, because they would not fit inside or would be shortened there.
    pub(super) has_names_below: bool,
    /// How many lines of notes, such as `down` or `hint for B`, fit below a node's value.
    pub(super) lines: usize,
    pub(super) obstacles: Obstacles,
    /// The least width of a node's cell if a rack is to keep its nodes in one row.
    least_cell: f64,
}

/// The shapes that message lines are routed around. They do not depend on the time, so no line moves during playback.
#[derive(Clone, Debug, Default, PartialEq)]
pub(super) struct Obstacles {
    pub(super) discs: Vec<Circle>,
    /// The areas with text: the value and notes below each node, and the names of datacenters and clients.
    pub(super) texts: Vec<Rect>,
}

/// With more nodes than this, racks show a summary instead of every node.
pub(crate) const MOST_NODES: usize = 50;
/// The smallest disc radius at which a node's value is written below the disc. A smaller disc gets only a dot.
pub(super) const LEAST_RADIUS_WITH_CHIP: f64 = 9.0;
/// The picture's margin.
pub(super) const MARGIN: f64 = 8.0;
/// The space between a datacenter's edge and its racks.
pub(super) const PADDING: f64 = 5.0;
/// The smallest picture width at which clients are drawn beside the datacenters rather than above them.
const WIDE: f64 = 480.0;
/// The minimum height at which a datacenter's box has a heading row with its name. A lower box has the name to the
/// left of its nodes.
const LEAST_HEIGHT_WITH_HEADING: f64 = 72.0;
/// The minimum width per node at which a rack keeps all its nodes in one row, where message lines are easiest to follow.
pub(super) const NARROWEST_IN_A_ROW: f64 = 40.0;
/// The minimum height above a row of nodes for the arcs of messages, and the height beyond which the arcs need no more.
const HEADROOM: std::ops::Range<f64> = 5.0..44.0;
/// The most lines of notes below a node.
const MOST_LINES: usize = 2;

impl<'a> Floor<'a> {
    /// Lays out a view in a picture of this size, which should be at least 280 × 180 pixels.
    #[must_use]
    pub fn new(view: &View<'a>, size: Size) -> Self {
        let is_wide = size.width >= WIDE;
        let small = (size.width * 0.006 + 9.0).clamp(11.0, 14.0);
        let sites = datacenters(view.setup());
        let clients = roster::clients(view, &sites);
        // A narrow picture has taller buttons, for touch.
        let button = if is_wide { small * 1.65 } else { 24.0 };
        let per_site = (size.height - MARGIN) / sites.len() as f64 - MARGIN;
        let mut floor = Self {
            size,
            edge: if is_wide { (size.width * 0.3).clamp(150.0, 240.0) } else { 0.0 },
            above: if is_wide { 0.0 } else { slots::band(&clients, per_site, button, small) },
            button,
            disc: 0.0,
            small,
            sites,
            places: BTreeMap::new(),
            slots: Vec::new(),
            omitted_clients: 0,
            has_names_below: false,
            lines: 0,
            obstacles: Obstacles::default(),
            least_cell: NARROWEST_IN_A_ROW,
        };
        match Stack::of(view, &floor).filter(|stack| stack.has_more_rows() && stack.height <= size.height) {
            Some(stack) => {
                floor.least_cell = stack.cell;
                stack.place(&mut floor);
            }
            None => floor.place_sites(view),
        }
        floor.size_discs(view);
        floor.places = inserted(floor.racks().flat_map(|rack| floor.centres(rack)));
        (floor.slots, floor.omitted_clients) = slots::place(view, &floor, clients);
        floor.obstacles = floor.find_obstacles();
        floor
    }

    /// Stacks the datacenters, and places their racks.
    fn place_sites(&mut self, view: &View<'_>) {
        /// The maximum height of a datacenter's box in a small cluster. A higher box would only add empty space.
        const TALLEST: f64 = 300.0;
        /// The most nodes of a small cluster. A larger one may need the whole height for several rows of nodes.
        const SMALL_CLUSTER: usize = 8;
        let setup = view.setup();
        let count = self.sites.len() as f64;
        // A wide picture writes the delay between two datacenters into their gap.
        let gap = if self.is_wide() {
            (self.size.height * 0.09 / (count - 1.0).max(1.0)).clamp(14.0, 60.0)
        } else {
            10.0
        };
        let spare = self.size.height - MARGIN * 2.0 - gap * (count - 1.0);
        let is_small = setup.names.len() <= SMALL_CLUSTER;
        let tall = (spare / count - self.above).min(if is_small { TALLEST } else { f64::INFINITY });
        let first = MARGIN + (spare - (tall + self.above) * count) / 2.0;
        let to_draw =
            if setup.names.len() > MOST_NODES { involved_nodes(view) } else { setup.nodes().collect() };
        let heading = Lettering::plain(self.small + 1.0).bold();
        let names = setup.centres.iter().map(|centre| heading.width(&centre.name));
        // In a low box, the datacenter's button stands below its name, and needs less of a margin.
        let name_width = names.fold(Lettering::plain(self.small).width("Restart") - 5.0, f64::max);
        for (at, site) in (0_u32..).zip(&mut self.sites) {
            let top = first + f64::from(at) * (tall + gap + self.above) + self.above;
            site.frame =
                Frame { left: MARGIN + self.edge, top, right: self.size.width - MARGIN, bottom: top + tall };
            place_racks(site, self.small, name_width, &to_draw);
        }
    }

    /// Chooses the radius of the nodes' discs, whether names go inside or below them, and the number of note
    /// lines, so that every node fits its grid cell.
    fn size_discs(&mut self, view: &View<'_>) {
        let cells = self
            .racks()
            .filter(|rack| !rack.drawn.is_empty())
            .map(|rack| rack.grid(self.small, self.least_cell).cell);
        let cell = cells.fold(self.size, |least, cell| {
            Size::new(least.width.min(cell.width), least.height.min(cell.height))
        });
        let labels = view.recording.labels();
        // A disc must be larger to hold a longer name.
        let for_name = (labels.longest_label() as f64 * 5.0).min(22.0);
        let largest = (self.size.width * 0.027).max(for_name).clamp(14.0, 26.0).min(cell.width / 2.0 - 3.0);
        let radius = |below: f64| {
            let beside =
                |notes: f64| (cell.height - HEADROOM.start - self.chip_height() - 5.0 - below - notes) / 2.0;
            // Shrink the disc to make space for a line of notes, as long as the disc stays large enough to show a value.
            let with_note = beside(self.line_height()).min(largest);
            let with_chip = beside(0.0).min(largest).min(12.0);
            let with_dot =
                ((cell.height - below - 12.0) / 2.0).min(largest).min(LEAST_RADIUS_WITH_CHIP - 0.5);
            [with_note, with_chip]
                .into_iter()
                .find(|radius| *radius >= LEAST_RADIUS_WITH_CHIP)
                .unwrap_or(with_dot)
                .max(4.0)
        };
        let nodes = || self.racks().flat_map(|rack| rack.drawn.iter().copied());
        let are_inside = nodes().all(|node| node::is_named(view, node, radius(0.0)));
        let are_shortened = labels.longest_label() < labels.longest_name()
            // A label such as `.12` does not count as shortened, since operators name a node by the last part of its IP address.
            && !nodes().all(|node| view.label(node).starts_with(['.', ':']));
        let is_high_enough = radius(self.line_height()) >= LEAST_RADIUS_WITH_CHIP;
        let whole_names_fit = nodes()
            .all(|node| Lettering::plain(SMALLEST_TEXT).bold().width(view.name(node)) <= cell.width - 8.0);
        let has_names_below = if are_inside {
            are_shortened && whole_names_fit && is_high_enough
        } else {
            cell.height >= self.line_height() + 22.0 && cell.width >= 24.0
        };
        let names = if has_names_below { self.line_height() } else { 0.0 };
        let disc = radius(names);
        let chip = self.value_height(disc);
        let spare = cell.height - HEADROOM.start - disc * 2.0 - names - chip;
        self.lines = (((spare + 0.5) / self.line_height()).max(0.0) as usize).min(MOST_LINES);
        self.has_names_below = has_names_below;
        self.disc = disc;
    }

    /// The total height of the name, the value and the notes below a node's disc.
    fn below(&self) -> f64 {
        let lines = self.lines + usize::from(self.has_names_below);
        self.value_height(self.disc) + lines as f64 * self.line_height()
    }

    /// The height of a node's value below a disc of this radius: a chip with its margin or, below a small disc, a dot.
    fn value_height(&self, radius: f64) -> f64 {
        if radius >= LEAST_RADIUS_WITH_CHIP { self.chip_height() + 5.0 } else { 8.0 }
    }

    /// The free height above a node's disc within its grid cell.
    fn above_disc(&self, rack: &Rack<'_>) -> f64 {
        let spare = rack.grid(self.small, self.least_cell).cell.height - self.disc * 2.0 - self.below();
        if spare > HEADROOM.end { spare.midpoint(HEADROOM.end) } else { spare.max(1.0) }
    }

    /// How far the arc of a message may rise above a node's disc. Above a rack's first row, the arc may also use
    /// the datacenter's heading row.
    pub(super) fn headroom(&self, node: NodeId) -> f64 {
        let Some(((site, rack), at)) = self.site(node).zip(self.rack(node)).zip(self.node(node)) else {
            return 0.0;
        };
        let own = self.above_disc(rack);
        let is_in_first_row = at.y - self.disc - own < rack.frame.top + 1.0;
        (if is_in_first_row { at.y - self.disc - site.frame.top - 4.0 } else { own }).max(HEADROOM.start)
            - 3.0
    }

    /// The centres of a rack's discs, row by row.
    fn centres(&self, rack: &Rack<'_>) -> Vec<(NodeId, Point)> {
        let Grid { corner, columns, cell } = rack.grid(self.small, self.least_cell);
        let first = corner.moved(cell.width / 2.0, self.above_disc(rack) + self.disc);
        let centre =
            |at: usize| first.moved(cell.width * (at % columns) as f64, cell.height * (at / columns) as f64);
        rack.drawn.iter().enumerate().map(|(at, node)| (*node, centre(at))).collect()
    }

    /// Whether a node stands so close below its datacenter's name that the lines of its messages would run into that name.
    pub(super) fn has_no_room_for_lines(&self) -> bool {
        const FOR_LINES: f64 = 14.0;
        let width = |name: &str| Lettering::plain(self.small + 1.0).bold().width(name);
        self.sites.iter().filter(|site| site.has_heading()).any(|site| {
            let corner =
                Point::new(site.frame.left + site.name.map_or(0.0, width), site.frame.top + self.small * 1.7);
            let mut centres = site.racks.iter().flat_map(|rack| self.centres(rack));
            site.name.is_some()
                && centres
                    .any(|(_, at)| at.x - self.disc < corner.x && at.y - self.disc < corner.y + FOR_LINES)
        })
    }

    /// Whether the names of neighbouring nodes would almost touch.
    pub(super) fn crowds_names(&self, view: &View<'_>) -> bool {
        self.places().any(|(node, _)| self.room(node) + 6.0 < stack::cell_for_name(view, node))
    }

    fn find_obstacles(&self) -> Obstacles {
        /// The usual width of the value or note below a node.
        const NOTE: f64 = 56.0;
        let discs = self.places().map(|(_, at)| Circle::new(at, self.disc + 2.0)).collect();
        let below = self.places().map(|(node, at)| {
            let size = Size::new(self.room(node).min(NOTE), self.below());
            Rect::new(at.moved(0.0, self.disc + size.height / 2.0), size)
        });
        let names = self.sites.iter().filter_map(|site| {
            let size = Size::new(
                Lettering::plain(self.small + 1.0).bold().width(site.name?) + 8.0,
                self.small * 1.7,
            );
            Some(Rect::from_corner(Point::new(site.frame.left + 4.0, site.frame.top), size))
        });
        let clients = self.slots.iter().filter(|slot| slot.client.is_named()).map(|slot| slot.name);
        Obstacles { discs, texts: below.chain(names).chain(clients).collect() }
    }

    fn racks(&self) -> impl Iterator<Item = &Rack<'a>> {
        self.sites.iter().flat_map(|site| &site.racks)
    }

    fn rack(&self, node: NodeId) -> Option<&Rack<'a>> {
        self.racks().find(|rack| rack.drawn.contains(&node))
    }

    /// The nodes that are drawn, with their centres.
    pub(super) fn places(&self) -> impl Iterator<Item = (NodeId, Point)> {
        self.places.iter().map(|(node, at)| (*node, *at))
    }

    /// The name to show for a node: the full name if names are below the discs and all full names fit, and
    /// otherwise the short label.
    pub(super) fn name(&self, view: &View<'a>, node: NodeId) -> &'a str {
        let lettering = Lettering::plain(SMALLEST_TEXT).bold();
        let fits = |(node, _): (NodeId, Point)| lettering.width(view.name(node)) <= self.room(node) - 2.0;
        if self.has_names_below && self.places().all(fits) { view.name(node) } else { view.label(node) }
    }

    pub(super) const fn note_lettering(&self) -> Lettering {
        Lettering::plain(self.small - 1.0)
    }

    pub(super) const fn line_height(&self) -> f64 {
        self.small * 1.12
    }

    /// The y coordinate of the dashed line that shows a partition between two neighbouring datacenters.
    pub(super) fn wall_between(&self, upper: &Site<'_>, lower: &Site<'_>) -> f64 {
        upper.frame.bottom.midpoint(lower.frame.top - self.above)
    }

    /// Whether clients are beside the datacenters, and not above them.
    pub(super) fn is_wide(&self) -> bool {
        self.edge > 0.0
    }

    pub(super) fn chip_height(&self) -> f64 {
        self.small * 1.4
    }

    /// The distance from a node's centre within which a pointer selects it.
    pub(super) const fn reach(&self) -> f64 {
        self.disc.max(12.0)
    }

    /// The width of a client's two buttons with the space around them; 0 on a picture that is too low for them.
    #[must_use]
    pub(crate) fn buttons(&self) -> f64 {
        let offered = self.is_wide() || self.above > self.button;
        let wide = if self.is_wide() { self.small * 5.0 } else { 74.0 };
        if offered { wide + 9.0 } else { 0.0 }
    }

    /// The centre of a node; `None` if the node is not drawn because its rack is summarised.
    #[must_use]
    pub(crate) fn node(&self, node: NodeId) -> Option<Point> {
        self.places.get(&node).copied()
    }

    /// The datacenter of a node.
    #[must_use]
    pub(crate) fn site(&self, node: NodeId) -> Option<&Site<'a>> {
        self.sites.iter().find(|site| site.nodes.contains(&node))
    }

    /// The width available for a node and the value below it.
    #[must_use]
    pub(crate) fn room(&self, node: NodeId) -> f64 {
        self.rack(node).map_or(0.0, |rack| rack.grid(self.small, self.least_cell).cell.width - 6.0)
    }

    /// The width available for a node's value chip. The chip may extend to the edge of the rack, and half way to a neighbour that
    /// also has a chip, or further if that one is narrow. `whole` gives the width of a node's uncut chip.
    pub(super) fn chip_room(&self, node: NodeId, whole: impl Fn(NodeId) -> Option<f64>) -> f64 {
        let Some((rack, at)) = self.rack(node).zip(self.node(node)) else { return 0.0 };
        let within_rack = |at: Point| (at.x - rack.frame.left).min(rack.frame.right - at.x) * 2.0;
        let beside = |other: &NodeId| {
            let place = self.node(*other).filter(|place| *other != node && (place.y - at.y).abs() < 1.0)?;
            let apart = (place.x - at.x).abs();
            Some(apart * 2.0 - (whole(*other)? + 3.0).min(within_rack(place)).min(apart))
        };
        rack.drawn.iter().filter_map(beside).fold(within_rack(at), f64::min) - 3.0
    }
}
