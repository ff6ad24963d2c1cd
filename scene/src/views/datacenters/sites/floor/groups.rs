//! The boxes of the Datacenters view: each datacenter with its racks, and the grid of nodes in a rack.

use super::super::stack;
use super::{LEAST_HEIGHT_WITH_HEADING, NARROWEST_IN_A_ROW, PADDING};
use crate::draw::geometry::Rect;
use crate::draw::mark::Point;
use crate::facts::sites;
use crate::{Size, View};
use ringside_core::NodeId;
use ringside_sim::Setup;
use std::collections::{BTreeMap, BTreeSet};

/// A rectangle, given by its edges in pixels.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Frame {
    /// Left edge.
    pub left: f64,
    /// Upper edge.
    pub top: f64,
    /// Right edge.
    pub(crate) right: f64,
    /// Lower edge.
    pub bottom: f64,
}

/// A datacenter. A cluster without datacenters is drawn as a single unnamed one.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Site<'a> {
    /// The datacenter's name; `None` in a cluster without datacenters.
    pub(crate) name: Option<&'a str>,
    /// The datacenter's nodes.
    pub(crate) nodes: Vec<NodeId>,
    /// The datacenter's box in the picture.
    pub(crate) frame: Frame,
    /// The datacenter's racks, sorted by name. Nodes without a rack form an unnamed last one.
    pub(crate) racks: Vec<Rack<'a>>,
}

/// A rack: the nodes of a zone in a datacenter.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Rack<'a> {
    /// The rack's name; `None` for the nodes that belong to no rack.
    pub(crate) name: Option<&'a str>,
    /// The rack's nodes.
    pub(crate) nodes: Vec<NodeId>,
    /// The rack's box in the picture.
    pub(crate) frame: Frame,
    /// The nodes that are drawn: all of them or, in a large cluster, only those involved in the current key, request or selection.
    pub(crate) drawn: Vec<NodeId>,
}

/// The grid in which a rack's nodes are arranged, one node per cell.
pub(super) struct Grid {
    pub(super) corner: Point,
    pub(super) columns: usize,
    pub(super) cell: Size,
}

impl Frame {
    /// The rectangle's width.
    #[must_use]
    pub fn width(&self) -> f64 {
        self.right - self.left
    }

    /// The rectangle's centre.
    #[must_use]
    pub fn middle(&self) -> Point {
        Point::new(self.left.midpoint(self.right), self.top.midpoint(self.bottom))
    }

    pub(in super::super) fn height(&self) -> f64 {
        self.bottom - self.top
    }

    pub(in super::super) fn rect(&self) -> Rect {
        Rect::new(self.middle(), Size::new(self.width(), self.height()))
    }
}

impl Site<'_> {
    pub(in super::super) fn is_down(&self, view: &View<'_>) -> bool {
        sites::is_down(view, &self.nodes)
    }

    /// Whether the datacenter's name is in a heading row above its nodes.
    pub(in super::super) fn has_heading(&self) -> bool {
        self.name.is_some() && self.frame.height() >= LEAST_HEIGHT_WITH_HEADING
    }
}

impl Rack<'_> {
    /// The height of the row below the rack's nodes, which holds the rack's name and button; 0 if the rack has no
    /// text or is too low for that row.
    pub(in super::super) fn foot(&self, small: f64) -> f64 {
        let has_text = self.name.is_some() || self.drawn.len() < self.nodes.len();
        if has_text && self.frame.height() > small * 7.0 { small * 1.6 } else { 0.0 }
    }

    /// The grid for the rack's nodes: a single row if the cells are then wide enough, or else the number of
    /// columns that gives the largest cells.
    pub(super) fn grid(&self, small: f64, least_cell: f64) -> Grid {
        /// The ideal ratio of a cell's width to its height. A cell is higher than wide because a value and a note
        /// go below the node's disc.
        const SHAPE: f64 = 0.7;
        let height = self.frame.height() - self.foot(small);
        let cell = |columns: usize| {
            let rows = self.drawn.len().div_ceil(columns).max(1);
            Size::new(self.frame.width() / columns as f64, height / rows as f64)
        };
        let side = |columns: &usize| (cell(*columns).width / SHAPE).min(cell(*columns).height);
        let count = self.drawn.len().max(1);
        let best = || (1..=count).max_by(|one, two| side(one).total_cmp(&side(two)).then(two.cmp(one)));
        let columns = match least_cell {
            _ if cell(count).width >= least_cell => count,
            ..=NARROWEST_IN_A_ROW => best().unwrap_or(1),
            _ => count.div_ceil(stack::rows(count, self.frame.width(), least_cell)),
        };
        Grid { corner: Point::new(self.frame.left, self.frame.top), columns, cell: cell(columns) }
    }
}

/// The datacenters with their racks. Their frames are still empty.
pub(super) fn datacenters(setup: &Setup) -> Vec<Site<'_>> {
    let nowhere = Frame { left: 0.0, top: 0.0, right: 0.0, bottom: 0.0 };
    let site = |name, nodes: Vec<NodeId>| {
        let mut racks: BTreeMap<(bool, Option<&str>), Vec<NodeId>> = BTreeMap::new();
        for node in &nodes {
            let zone = setup.zone(*node);
            racks.entry((zone.is_none(), zone)).or_default().push(*node);
        }
        let racks = racks.into_iter();
        let rack = |((_, name), nodes)| Rack { name, nodes, frame: nowhere, drawn: Vec::new() };
        Site { name, nodes, frame: nowhere, racks: racks.map(rack).collect() }
    };
    if setup.centres.is_empty() {
        return vec![site(None, setup.nodes().collect())];
    }
    setup.centres.iter().map(|centre| site(Some(centre.name.as_str()), centre.nodes.clone())).collect()
}

/// The nodes that are drawn in a large cluster: the replicas of the view's key, the node that received the view's request, its
/// coordinator, and the selected node.
pub(super) fn involved_nodes(view: &View<'_>) -> BTreeSet<NodeId> {
    let owners = view.key().map(|key| view.snapshot.owners(key)).unwrap_or_default();
    let op = view.steady_op();
    let asked = op.map(|op| op.via);
    let coordinator = op.and_then(|op| view.coordinator(op)).map(|(node, _)| node);
    owners.into_iter().chain(asked).chain(coordinator).chain(view.selection.node).collect()
}

/// Places the racks of a datacenter side by side: below the datacenter's name or, in a low box, to its right. Only
/// the nodes in `to_draw` are drawn.
pub(super) fn place_racks(site: &mut Site<'_>, small: f64, name_width: f64, to_draw: &BTreeSet<NodeId>) {
    let is_name_beside = site.name.is_some() && !site.has_heading();
    let gutter = if is_name_beside { (name_width + 13.0).min(site.frame.width() * 0.27) } else { PADDING };
    let left = site.frame.left + gutter;
    let top = site.frame.top + if site.has_heading() { small * 1.7 } else { 3.0 };
    let bottom =
        site.frame.bottom - if site.frame.height() >= LEAST_HEIGHT_WITH_HEADING { PADDING } else { 2.0 };
    for rack in &mut site.racks {
        rack.drawn = rack.nodes.iter().copied().filter(|node| to_draw.contains(node)).collect();
    }
    // A rack's width is proportional to its number of drawn nodes, plus a little so that a small rack has space for its name.
    let weight = |rack: &Rack<'_>| rack.drawn.len().max(1) as f64 + 0.3;
    let whole: f64 = site.racks.iter().map(weight).sum();
    let mut from = left;
    for rack in &mut site.racks {
        let to = from + (site.frame.right - left) * weight(rack) / whole;
        rack.frame = Frame { left: from, top, right: to - PADDING, bottom };
        from = to;
    }
}
