//! The horizontal lanes of the sequence diagram: the nodes in cluster order, with clients alternately above and below them.

use super::arrows::{Arrow, Role, WORKLOAD};
use super::episodes::Party;
use super::labels::Style;
use crate::draw::canvas::{Canvas, Pinned};
use crate::draw::geometry::{Circle, Segment};
use crate::draw::label::Label;
use crate::draw::mark::{Anchor, Ink, Lettering, Point, Thing};
use crate::draw::parts::left;
use crate::facts::small::LONGEST_NAME;
use crate::narration::{label, text};
use crate::views::common::node;
use crate::{Size, View};
use ringside_core::NodeId;
use ringside_sim::Act;
use std::ops::Range;

/// The minimum distance between lanes, in pixels. Lanes with arrows are left out rather than packed closer.
const LEAST_STEP: f64 = 16.0;
/// The distance between lanes at which value chips fit between them. Lanes without arrows are drawn only if they keep this distance.
const ROOMY_STEP: f64 = 30.0;
/// The distance between the lanes in a row of a score.
const STEP_IN_A_ROW: f64 = 44.0;
/// The maximum distance between lanes, in pixels.
pub(super) const MOST_STEP: f64 = 76.0;
/// The largest share of the picture's width that the names of the lanes may take.
const NAME_SHARE: f64 = 0.24;
/// How many steps of the scenario, and how many manual actions, are searched for clients.
const SEARCHED: usize = 256;

pub(super) struct Lanes<'a> {
    /// The client or node of each lane, from top to bottom.
    pub(super) parties: Vec<Party<'a>>,
    /// The y coordinate of the first lane.
    pub(super) top: f64,
    /// The distance between neighbouring lanes, in pixels.
    pub(super) step: f64,
    /// The x coordinate at which the lanes' lines begin. The names are to the left of it.
    pub(super) left: f64,
    pub(super) right: f64,
    pub(super) hidden_nodes: usize,
    pub(super) hidden_clients: usize,
    /// Whether the sender and the receiver of every arrow have a lane.
    pub(super) complete: bool,
    lettering: Lettering,
    /// Whether nodes are shown by their short labels, because their full names do not fit.
    shortened: bool,
}

impl<'a> Lanes<'a> {
    /// Lays out the lanes, leaving `head` pixels free at the top. If not all lanes fit, those without arrows are left out first.
    /// A client gets no lane if its requests all come before the trace position `from`.
    pub(super) fn new(
        view: &View<'a>,
        arrows: &[Arrow<'a>],
        from: u64,
        size: Size,
        head: f64,
        style: Style,
    ) -> Self {
        let mut used: Vec<Party<'a>> = Vec::new();
        for party in arrows.iter().flat_map(|arrow| [arrow.from, arrow.to]) {
            if !used.contains(&party) {
                used.push(party);
            }
        }
        let mut clients = clients(view, &used);
        clients.retain(|client| used.contains(client) || !has_finished_before(view, *client, from));
        let mut parties = in_order(&clients, view.setup().nodes().map(Party::Node));
        // Reserve rows of text above and below the lanes, for the labels of the outermost clients and for the time labels.
        let row = style.size * 1.9;
        let top = head + row + 1.0;
        let foot = if clients.len() > 1 && style != Style::FLAT { row * 1.8 } else { row * 1.1 };
        let room = (size.height - top - foot).max(0.0);
        let most = (room / LEAST_STEP) as usize + 1;
        let roomy = (room / ROOMY_STEP) as usize + 1;
        let complete = used.len() <= most;
        used.truncate(most.max(2));
        let mut spare = roomy.saturating_sub(used.len());
        parties.retain(|party| {
            let idle = !used.contains(party);
            let kept = !idle || spare > 0;
            spare -= usize::from(idle && kept);
            kept
        });
        let gaps = parties.len().saturating_sub(1) as f64;
        let step = (room / gaps.max(1.0)).min(MOST_STEP);
        let shown_nodes = parties.iter().filter(|party| matches!(party, Party::Node(_))).count();
        let mut lanes = Self {
            top: top + (room - step * gaps) / 2.0,
            step,
            left: 0.0,
            right: size.width - style.padding * 0.4 - 3.0,
            hidden_nodes: view.setup().names.len() - shown_nodes,
            hidden_clients: clients.len() + shown_nodes - parties.len(),
            complete,
            lettering: Lettering { bold: style == Style::ROOMY, ..Lettering::plain(style.size + 0.5) },
            shortened: false,
            parties,
        };
        let limit = size.width * NAME_SHARE;
        lanes.shortened = view.setup().nodes().any(|node| lanes.width(view, Party::Node(node)) > limit);
        let widest = lanes.parties.iter().map(|party| lanes.width(view, *party)).fold(0.0, f64::max);
        lanes.left = widest.min(limit) + style.padding * 0.3 + 10.0;
        lanes
    }

    /// The lanes of one row of a score, from `head` downwards: one for each of the `used` clients and nodes, with its whole name.
    pub(super) fn of_row(view: &View<'a>, used: &[Party<'a>], width: f64, head: f64, style: Style) -> Self {
        let everyone = clients(view, used);
        let clients: Vec<Party<'a>> =
            everyone.iter().copied().filter(|client| used.contains(client)).collect();
        let nodes = || view.setup().nodes().map(Party::Node);
        let mut lanes = Self {
            parties: in_order(&clients, nodes().filter(|node| used.contains(node))),
            top: head + style.size * 1.9 + 1.0,
            step: STEP_IN_A_ROW,
            left: 0.0,
            right: width - style.padding * 0.4 - 3.0,
            hidden_nodes: 0,
            hidden_clients: 0,
            complete: true,
            lettering: Lettering::plain(style.size),
            shortened: false,
        };
        // The lanes of all rows begin at the same place.
        let widest =
            everyone.into_iter().chain(nodes()).map(|party| lanes.width(view, party)).fold(0.0, f64::max);
        lanes.left = widest + 11.0;
        lanes
    }

    /// The height that a row of a score needs below its last lane, with or without labels of idle time.
    pub(super) fn foot(&self, style: Style, has_times: bool) -> f64 {
        let rows = 1
            + u8::from(has_times)
            + u8::from(has_times && matches!(self.parties.last(), Some(Party::Client(_))));
        style.size * (0.9 + 1.25 * f64::from(rows))
    }

    /// Whether every lane has its whole name, and room for labels between it and the next.
    pub(super) fn are_legible(&self, view: &View<'a>) -> bool {
        const LEGIBLE_STEP: f64 = 24.0;
        let fits = |party: &Party<'a>| self.width(view, *party) <= self.left - 7.0;
        !self.shortened && self.step >= LEGIBLE_STEP && self.parties.iter().all(fits)
    }

    pub(super) fn y(&self, party: Party<'_>) -> Option<f64> {
        self.parties.iter().position(|lane| *lane == party).map(|index| self.top + self.step * index as f64)
    }

    /// The nodes that have lanes, from the top.
    pub(super) fn nodes(&self) -> impl Iterator<Item = NodeId> {
        self.parties.iter().filter_map(|party| if let Party::Node(node) = party { Some(*node) } else { None })
    }

    /// Writes the name of each datacenter above its first lane, if the lanes are far enough apart.
    pub(super) fn draw_datacenters(&self, view: &View<'a>, canvas: &mut Canvas) {
        let mut previous = None;
        for node in self.nodes().filter(|_| self.step >= ROOMY_STEP + 12.0 && view.setup().centres.len() > 1)
        {
            let datacenter = view.setup().centre(node);
            if let Some((datacenter, y)) =
                datacenter.zip(self.y(Party::Node(node))).filter(|_| datacenter != previous)
            {
                let label = Label::new(datacenter, left(10.5).bold(), Ink::Muted);
                canvas.label(&label, Point::new(3.0, y - self.step / 2.0), self.left + 20.0);
            }
            previous = datacenter;
        }
    }

    /// The range of x coordinates that the lanes' lines cover.
    pub(super) fn room(&self) -> Range<f64> {
        self.left..self.right.max(self.left + 1.0)
    }

    pub(super) fn bottom(&self) -> f64 {
        self.top + self.step * self.parties.len().saturating_sub(1) as f64
    }

    /// The side on which the client of a request or an answer has its lane: -1 above the nodes, 1 below them.
    /// `None` for other arrows.
    pub(super) fn side(&self, arrow: &Arrow<'_>) -> Option<f64> {
        let client = match arrow.role {
            Role::Request => arrow.from,
            Role::Answer(_) => arrow.to,
            Role::Message(_) | Role::Local | Role::Counted => return None,
        };
        let first = self.parties.iter().find(|party| **party == client || matches!(party, Party::Node(_)))?;
        Some(if *first == client { -1.0 } else { 1.0 })
    }

    /// Whether the names of the nodes fit inside their discs.
    fn has_initials(&self, view: &View<'_>) -> bool {
        self.step >= 24.0 && view.setup().names.iter().all(|name| text::cells(name) <= 2)
    }

    fn name(&self, view: &View<'a>, party: Party<'a>) -> String {
        match party {
            Party::Client(WORKLOAD) => view.word(WORKLOAD),
            Party::Client(name) => label::client(view, name),
            Party::Node(node) if self.shortened => view.label(node).to_owned(),
            Party::Node(node) => view.name_within(node, LONGEST_NAME).to_owned(),
        }
    }

    fn width(&self, view: &View<'a>, party: Party<'a>) -> f64 {
        let disc = if matches!(party, Party::Node(_)) { self.lettering.size + 5.0 } else { 0.0 };
        (self.lettering.width(&self.name(view, party)) + disc).max(26.0)
    }

    pub(super) fn draw_names(&self, view: &View<'a>, canvas: &mut Canvas) {
        let lettering = self.lettering.anchor(Anchor::End);
        let right = self.left - 7.0;
        let initials = self.has_initials(view);
        for (index, party) in self.parties.iter().enumerate() {
            let end = Point::new(right, self.top + self.step * index as f64);
            let name = &self.name(view, *party);
            let node = match *party {
                Party::Node(node) => node,
                Party::Client(client) => {
                    let rect = canvas.label(&Label::new(name, lettering, Ink::Text), end, right);
                    canvas.pin(Pinned::Client(client.to_owned()), rect);
                    continue;
                }
            };
            let radius =
                if initials { (self.step * 0.42).min(lettering.size + 1.0) } else { lettering.size * 0.45 };
            let centre = end.moved(-radius, 0.0);
            let disc = Circle::new(centre, radius);
            canvas.draw(disc.mark().fill(Ink::Node(node)).line_of(Ink::Rim, 1.2));
            canvas.pin(Pinned::Node(node), disc.bounds());
            if initials {
                canvas.text(centre, name, Lettering::plain(radius.min(12.5)).bold(), Ink::OnNode(node));
            } else {
                let end = centre.moved(-radius - 5.0, 0.0);
                canvas.label(&Label::new(name, lettering, Ink::Text), end, end.x);
            }
            if let Some(clock) = node::clock(view, node).filter(|_| self.step >= ROOMY_STEP + 8.0) {
                // On the last lane the clock skew goes above the node's name, since the time labels are below that lane.
                let side = if index + 1 == self.parties.len() { -1.0 } else { 1.0 };
                let at = Point::new(3.0, end.y + side * (radius + 8.0));
                canvas.label(&Label::new(clock, left(10.5), Ink::Muted), at, self.right / 2.0);
            }
            canvas.area(
                Thing::Node(node),
                Segment::new(Point::new(8.0, end.y), centre),
                self.step.min(28.0) / 2.0,
            );
        }
    }

    /// The line of the lane at the y coordinate `y`.
    pub(super) const fn line(&self, y: f64) -> Segment {
        Segment::new(Point::new(self.left, y), Point::new(self.right, y))
    }
}

/// The lanes from the top down: the nodes, with the clients alternately above and below them.
fn in_order<'a>(clients: &[Party<'a>], nodes: impl Iterator<Item = Party<'a>>) -> Vec<Party<'a>> {
    let above = clients.iter().step_by(2).rev().copied();
    above.chain(nodes).chain(clients.iter().skip(1).step_by(2).copied()).collect()
}

/// The clients in the order of their first request. They are read from the scenario's steps, so no lane appears during playback.
/// A close-up has only those of its own requests.
fn clients<'a>(view: &View<'a>, used: &[Party<'a>]) -> Vec<Party<'a>> {
    let steps = view.recording.scenario().steps.iter().take(SEARCHED).map(|step| &step.act);
    let manual = view.recording.acts().iter().take(SEARCHED).map(|placed| &placed.act);
    let named = steps.chain(manual).filter(|_| view.close_up().is_none()).filter_map(|act| {
        if let Act::Operation(operation) = act { Some(Party::Client(&operation.client)) } else { None }
    });
    let mut clients = Vec::new();
    for party in named.chain(used.iter().copied()) {
        if matches!(party, Party::Client(_)) && !clients.contains(&party) {
            clients.push(party);
        }
    }
    clients
}

/// Whether a client has sent requests, and none at or after a trace position.
fn has_finished_before(view: &View<'_>, client: Party<'_>, position: u64) -> bool {
    let mut latest = view.trace().requests().iter().rev().take(SEARCHED);
    latest.find(|op| Party::Client(&op.client) == client).is_some_and(|op| op.start_at < position)
}
