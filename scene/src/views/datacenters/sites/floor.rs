//! The layout of the Datacenters view: the places of datacenters, racks, nodes and clients.

use crate::draw::geometry::Rect;
use crate::draw::mark::{Lettering, Point};
use crate::{Size, View};
use ringside_core::NodeId;
use ringside_sim::Setup;
use std::collections::{BTreeMap, BTreeSet};

/// A box, by its edges, in pixels.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Frame {
    /// Left edge.
    pub left: f64,
    /// Upper edge.
    pub top: f64,
    /// Right edge.
    pub right: f64,
    /// Lower edge.
    pub bottom: f64,
}

/// A datacenter. A cluster without datacenters is drawn as a single unnamed one.
#[derive(Clone, Debug, PartialEq)]
pub struct Site<'a> {
    /// Its name.
    pub name: Option<&'a str>,
    /// Its nodes.
    pub nodes: Vec<NodeId>,
    /// Its place.
    pub frame: Frame,
    /// Its racks, by name; nodes without one are the last.
    pub racks: Vec<Rack<'a>>,
    /// The side of its disc on which a chip lies: -1 is above, 1 is below. This keeps the gap between two datacenters free for messages.
    pub away: f64,
}

/// A rack: the nodes of a zone in a datacenter.
#[derive(Clone, Debug, PartialEq)]
pub struct Rack<'a> {
    /// Its name.
    pub name: Option<&'a str>,
    /// Its nodes.
    pub nodes: Vec<NodeId>,
    /// Its place.
    pub frame: Frame,
    /// The nodes that are drawn: all, or the few that matter where a cluster is large.
    pub drawn: Vec<NodeId>,
}

/// The whole picture's geometry.
#[derive(Clone, Debug, PartialEq)]
pub struct Floor<'a> {
    /// The size of the picture.
    pub size: Size,
    /// The width for clients to the left of the datacenters; 0 on a narrow picture, where clients are above the datacenters.
    pub edge: f64,
    /// Room for clients above each datacenter, where `edge` is 0.
    pub above: f64,
    /// The height of a button.
    pub button: f64,
    /// The radius of a disc.
    pub disc: f64,
    /// The size of small text.
    pub small: f64,
    /// The datacenters, from the top down.
    pub sites: Vec<Site<'a>>,
    places: BTreeMap<NodeId, Point>,
}

/// The cells in which a rack has its discs.
struct Grid {
    corner: Point,
    columns: usize,
    cell: Size,
}

/// With more nodes than this, racks show a summary instead of every node.
pub(crate) const MOST: usize = 50;
/// The smallest radius at which a disc has a chip with its value.
pub(super) const CHIPPED: f64 = 9.0;
/// The picture's margin.
const MARGIN: f64 = 8.0;
/// The smallest picture width at which clients are drawn beside the datacenters rather than above them.
const WIDE: f64 = 480.0;
/// The smallest height per datacenter at which clients drawn above the datacenters get buttons.
const ROOMY: f64 = 110.0;

impl Frame {
    /// Its width.
    #[must_use]
    pub fn width(&self) -> f64 {
        self.right - self.left
    }

    /// Its middle.
    #[must_use]
    pub fn middle(&self) -> Point {
        Point::new(self.left.midpoint(self.right), self.top.midpoint(self.bottom))
    }

    pub(super) fn height(&self) -> f64 {
        self.bottom - self.top
    }

    pub(super) fn rect(&self) -> Rect {
        Rect::new(self.middle(), Size::new(self.width(), self.height()))
    }
}

impl Rack<'_> {
    /// Whether the rack has a header row for its name. A low rack has room only for its nodes.
    pub(super) fn headed(&self, small: f64) -> bool {
        self.name.is_some() && self.frame.height() > small * 6.0
    }

    /// The height of the row above its nodes.
    fn head(&self, small: f64) -> f64 {
        match self.nodes.len() {
            _ if !self.headed(small) => 4.0,
            0..=1 => small * 1.6,
            // The header of a rack with several nodes also holds a button.
            _ => small * 2.0,
        }
    }

    /// The cells of its discs. Their number of columns gives the largest cells of the shape that a chip needs.
    fn grid(&self, small: f64) -> Grid {
        /// A cell is about a third wider than it is high: beside its disc there is a chip.
        const SHAPE: f64 = 1.3;
        let height = self.frame.height() - self.head(small) - 4.0;
        let cell = |columns: usize| {
            let rows = self.drawn.len().div_ceil(columns).max(1);
            Size::new(self.frame.width() / columns as f64, height / rows as f64)
        };
        let side = |columns: &usize| (cell(*columns).width / SHAPE).min(cell(*columns).height);
        let best =
            (1..=self.drawn.len()).max_by(|one, two| side(one).total_cmp(&side(two)).then(two.cmp(one)));
        let columns = best.unwrap_or(1);
        Grid {
            corner: Point::new(self.frame.left, self.frame.top + self.head(small)),
            columns,
            cell: cell(columns),
        }
    }
}

impl<'a> Floor<'a> {
    /// The geometry for a view. It needs at least 280 × 180 pixels.
    #[must_use]
    pub fn new(view: &View<'a>, size: Size) -> Self {
        let setup = view.setup();
        let wide = size.width >= WIDE;
        let edge = if wide { (size.width * 0.26).clamp(130.0, 210.0) } else { 0.0 };
        let small = (size.width * 0.006 + 9.0).clamp(11.0, 14.0);
        let mut sites = datacenters(setup);
        let count = sites.len() as f64;
        // A narrow picture has taller buttons, for touch. On a low one, clients have no buttons.
        let button = if wide { small * 1.65 } else { 24.0 };
        let above = match (wide, size.height / count >= ROOMY) {
            (true, _) => 0.0,
            (false, true) => button + 4.0,
            (false, false) => small * 1.8,
        };
        // The gaps between datacenters leave room for messages; they shrink when height is scarce.
        let between = size.height
            * match (count < 3.0, wide) {
                (true, _) if !setup.zones.is_empty() => 0.14,
                (false, false) => 0.1,
                _ => 0.2,
            };
        let gap = if count > 1.0 { (between / (count - 1.0)).clamp(14.0, 90.0) } else { 0.0 };
        let tall = (size.height - MARGIN * 2.0 - gap * (count - 1.0)) / count - above;
        let matter = if setup.names.len() > MOST { matter(view) } else { setup.nodes().collect() };
        let heading = Lettering::plain(small + 1.0).bold();
        let name_width = setup.centres.iter().map(|centre| heading.width(&centre.name)).fold(0.0, f64::max);
        let mut discs = f64::INFINITY;
        for (at, site) in (0_u32..).zip(&mut sites) {
            let top = MARGIN + f64::from(at) * (tall + gap + above) + above;
            site.frame = Frame { left: MARGIN + edge, top, right: size.width - MARGIN, bottom: top + tall };
            site.away = if at > 0 && f64::from(at + 1) >= count { 1.0 } else { -1.0 };
            discs = discs.min(place_racks(site, small, name_width, &matter));
        }
        // A shortened name needs a larger disc than a letter.
        let labels = view.recording.labels();
        let least = if labels.longest_label() < labels.longest_name() {
            labels.longest_label() as f64 * 3.8
        } else {
            0.0
        };
        let disc = discs.clamp(4.0, (size.width * 0.027).max(least).clamp(12.0, 26.0));
        let mut floor = Self { size, edge, above, button, disc, small, sites, places: BTreeMap::new() };
        let racks = floor.sites.iter().flat_map(|site| site.racks.iter().map(move |rack| (site, rack)));
        floor.places = racks.flat_map(|(site, rack)| floor.centres(site, rack)).collect();
        floor
    }

    /// The centres of a rack's discs, row by row.
    fn centres(&self, site: &Site<'_>, rack: &Rack<'_>) -> Vec<(NodeId, Point)> {
        let Grid { corner, columns, cell } = rack.grid(self.small);
        let free = cell.height / 2.0 - self.disc;
        // A disc is offset from the centre of its cell only as far as its chip needs. A disc that is too small for a chip
        // shifts the other way, to make room for its name.
        let off =
            if self.disc < CHIPPED { 3.0 - self.small * 0.65 } else { (self.chip_height() - free).max(0.0) };
        // If there is room, the disc moves down a little to be level with the arrow below a client's name.
        let lower = (free - self.chip_height()).clamp(0.0, 2.5);
        let first =
            corner.moved(cell.width / 2.0, cell.height / 2.0 - site.away * off.min(free.max(0.0)) + lower);
        let centre =
            |at: usize| first.moved(cell.width * (at % columns) as f64, cell.height * (at / columns) as f64);
        rack.drawn.iter().enumerate().map(|(at, node)| (*node, centre(at))).collect()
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
    pub fn buttons(&self) -> f64 {
        let offered = self.is_wide() || self.above > self.button;
        let wide = if self.is_wide() { self.small * 5.0 } else { 74.0 };
        if offered { wide + 9.0 } else { 0.0 }
    }

    /// The centre of a node; `None` if the node is not drawn because its rack is summarised.
    #[must_use]
    pub fn node(&self, node: NodeId) -> Option<Point> {
        self.places.get(&node).copied()
    }

    /// The datacenter of a node.
    #[must_use]
    pub fn site(&self, node: NodeId) -> Option<&Site<'a>> {
        self.sites.iter().find(|site| site.nodes.contains(&node))
    }

    /// The width of the room for a node and its chip.
    #[must_use]
    pub fn room(&self, node: NodeId) -> f64 {
        let racks = self.sites.iter().flat_map(|site| &site.racks);
        let rack = racks.into_iter().find(|rack| rack.drawn.contains(&node));
        rack.map_or(0.0, |rack| rack.grid(self.small).cell.width - 6.0)
    }

    /// The width for a node's chip: up to the edge of its rack, and half way to a neighbour that has a chip too.
    pub(super) fn chip_room(&self, node: NodeId, has_chip: impl Fn(NodeId) -> bool) -> f64 {
        let rack = self.sites.iter().flat_map(|site| &site.racks).find(|rack| rack.drawn.contains(&node));
        let Some((rack, at)) = rack.zip(self.node(node)) else { return 0.0 };
        let others = rack.drawn.iter().filter(|other| **other != node && has_chip(**other));
        let in_row =
            others.filter_map(|other| self.node(*other)).filter(|other| (other.y - at.y).abs() < 1.0);
        let to_edge = (at.x - rack.frame.left).min(rack.frame.right - at.x);
        in_row.map(|other| (other.x - at.x).abs()).fold(to_edge * 2.0, f64::min) - 6.0
    }

    /// The free height beside a disc, on the side away from its chip.
    pub(super) fn headroom(&self, rack: &Rack<'_>) -> f64 {
        let free = rack.grid(self.small).cell.height - self.disc * 2.0;
        (free / 2.0).min(free - self.chip_height())
    }
}

/// The datacenters with their racks, without places.
fn datacenters(setup: &Setup) -> Vec<Site<'_>> {
    let nowhere = Frame { left: 0.0, top: 0.0, right: 0.0, bottom: 0.0 };
    let site = |name, nodes: Vec<NodeId>| {
        let mut racks: BTreeMap<(bool, Option<&str>), Vec<NodeId>> = BTreeMap::new();
        for node in &nodes {
            let zone = setup.zone(*node);
            racks.entry((zone.is_none(), zone)).or_default().push(*node);
        }
        let racks = racks.into_iter();
        let rack = |((_, name), nodes)| Rack { name, nodes, frame: nowhere, drawn: Vec::new() };
        Site { name, nodes, frame: nowhere, racks: racks.map(rack).collect(), away: -1.0 }
    };
    if setup.centres.is_empty() {
        return vec![site(None, setup.nodes().collect())];
    }
    setup.centres.iter().map(|centre| site(Some(centre.name.as_str()), centre.nodes.clone())).collect()
}

/// The nodes that are drawn in a large cluster: the replicas of the key in question, the nodes of the request, and the
/// selected one.
fn matter(view: &View<'_>) -> BTreeSet<NodeId> {
    let owners = view.key().map(|key| view.snapshot.owners(key)).unwrap_or_default();
    let op = view.op();
    let asked = op.map(|op| op.via);
    let coordinator = op.and_then(|op| op.coordinator).map(|(node, _)| node);
    owners.into_iter().chain(asked).chain(coordinator).chain(view.selection.node).collect()
}

/// Places the racks of a datacenter side by side. Returns the largest radius for which its discs have room.
fn place_racks(site: &mut Site<'_>, small: f64, name_width: f64, matter: &BTreeSet<NodeId>) -> f64 {
    let needed = (name_width + 13.0).min(site.frame.width() * 0.27);
    let named =
        if site.name.is_some() { (site.frame.width() * 0.14).clamp(54.0, 96.0).max(needed) } else { 6.0 };
    let left = site.frame.left + named;
    let right = site.frame.right - 6.0;
    for rack in &mut site.racks {
        rack.drawn = rack.nodes.iter().copied().filter(|node| matter.contains(node)).collect();
    }
    // A rack is as wide as its nodes need.
    let weight = |rack: &Rack<'_>| (rack.drawn.len().max(1) as f64).sqrt();
    let whole: f64 = site.racks.iter().map(weight).sum();
    let mut from = left;
    let mut least = f64::INFINITY;
    for rack in &mut site.racks {
        let to = from + (right - left) * weight(rack) / whole;
        rack.frame =
            Frame { left: from, top: site.frame.top + 6.0, right: to - 4.0, bottom: site.frame.bottom - 6.0 };
        from = to;
        let cell = rack.grid(small).cell;
        least = least.min((cell.width / 2.0 - 3.0).min((cell.height - small * 1.7) / 2.0));
    }
    least
}
