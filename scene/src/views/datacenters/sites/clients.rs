//! The clients at the edge of the picture: those of the current request, and one for every other datacenter.

use super::floor::{Floor, Frame, Site};
use super::request;
use crate::View;
use crate::draw::canvas::{Canvas, Pinned};
use crate::draw::label::Label;
use crate::draw::mark::{Ink, Lettering, Point};
use crate::draw::parts::left;
use crate::narration::label;
use crate::views::ring::clients;
use ringside_core::NodeId;
use ringside_sim::{Act, Op, What};

/// A client in the picture, and its request if that request is shown.
pub(super) struct Client<'a> {
    pub(super) name: &'a str,
    /// Its name in the author's words.
    label: String,
    /// Whether the client's name is drawn. If the scenario has requests of its own, a placeholder client gets only its buttons.
    is_named: bool,
    op: Option<&'a Op>,
    /// The nodes of the client's datacenter.
    pub(super) nodes: Vec<NodeId>,
    pub(super) place: Place,
    /// The x coordinate at which the longest client name ends, so that the buttons of all clients line up.
    after_names: f64,
    /// Whether this entry has the buttons: a client that is drawn twice has them only at its first entry.
    pub(super) first: bool,
}

/// The room of a client.
#[derive(Clone, Copy)]
pub(super) struct Place {
    /// The left end of the row with its name.
    pub(super) at: Point,
    /// The width of that row.
    pub(super) width: f64,
    /// The height that is available from there down.
    pub(super) height: f64,
}

impl Place {
    /// The place of one of the `count` clients of a datacenter: beside it or, on a narrow picture, above it.
    fn new(floor: &Floor<'_>, site: &Site<'_>, index: f64, count: f64) -> Self {
        if floor.is_wide() {
            let height = site.frame.height() / count;
            let at = Point::new(8.0, site.frame.top + height * index + floor.small * 0.95);
            return Self { at, width: floor.edge - at.x, height };
        }
        let width = (site.frame.width() - floor.buttons()) / count;
        let at = Point::new(site.frame.left + width * index, site.frame.top - floor.above / 2.0);
        Self { at, width: width - 4.0, height: floor.above }
    }
}

/// Placeholder client names, by datacenter, for datacenters in which no client makes a request.
const USUAL: [&str; 4] = ["client", "client 2", "client 3", "client 4"];

/// The requests to draw, oldest first: the view's own and the write shown with it, or else the previous one, if by another
/// client for the key.
pub(super) fn shown<'a>(view: &View<'a>) -> Vec<&'a Op> {
    let mut ops = clients::shown(view);
    if let [own] = ops[..] {
        let earlier = view.begun().iter().rev().take(View::RECENT).filter(|op| op.start_at < own.start_at);
        let previous = earlier.filter(|op| !op.is_of_workload()).take(1);
        ops.extend(previous.filter(|op| op.key == own.key && op.client != own.client));
    }
    ops.reverse();
    ops
}

/// The clients of the requests that are [`shown`], and one for each other datacenter.
pub(super) fn all<'a>(view: &View<'a>, floor: &Floor<'a>) -> Vec<Client<'a>> {
    let ops = shown(view);
    let has_requests =
        view.recording.scenario().steps.iter().any(|step| matches!(step.act, Act::Operation(_)));
    let mut all: Vec<Client<'a>> = Vec::new();
    for (number, site) in floor.sites.iter().enumerate() {
        let mut theirs: Vec<Option<&Op>> =
            ops.iter().copied().filter(|op| site.nodes.contains(&op.via)).map(Some).collect();
        if theirs.is_empty() && (site.name.is_some() || ops.is_empty()) {
            theirs.push(None);
        }
        let count = theirs.len().max(1) as f64;
        for (at, op) in theirs.into_iter().enumerate() {
            let known = op.map_or_else(|| idle_client(view, site), |op| Some(&op.client));
            let name = known.unwrap_or(USUAL[number.min(USUAL.len() - 1)]);
            let label = match (known, number.min(USUAL.len() - 1)) {
                (None, number @ 1..) => view.say_number("client {n}", number + 1),
                _ => label::client(view, name),
            };
            let first = !all.iter().any(|other| other.name == name && other.nodes == site.nodes);
            all.push(Client {
                name,
                label,
                is_named: known.is_some() || !has_requests,
                op,
                nodes: site.nodes.clone(),
                place: Place::new(floor, site, at as f64, count),
                after_names: 0.0,
                first,
            });
        }
    }
    // Align the buttons of all clients in one column.
    let widest = all
        .iter()
        .filter(|client| client.is_named)
        .map(|client| name(floor).width(&client.label))
        .fold(0.0, f64::max);
    for client in &mut all {
        client.after_names = client.place.at.x + widest.min(client.place.width - floor.buttons());
    }
    all
}

/// The client of a datacenter without a current request: the last that made a request there, or else the first that will.
fn idle_client<'a>(view: &View<'a>, site: &Site<'a>) -> Option<&'a str> {
    let theirs = |act: &'a Act| {
        let Act::Operation(operation) = act else { return None };
        site.nodes.contains(&operation.via).then_some(operation.client.as_str())
    };
    let asked = view.trace().acts().take_while(|(position, _)| *position <= view.position);
    let asked = asked.filter_map(|(_, event)| {
        let What::Act { act, .. } = &event.what else { return None };
        theirs(act)
    });
    let will = view.recording.scenario().steps.iter().find_map(|step| theirs(&step.act));
    asked.last().or(will)
}

/// Draws the clients.
pub(super) fn draw(view: &View<'_>, floor: &Floor<'_>, canvas: &mut Canvas) {
    for client in all(view, floor).into_iter().filter(|client| client.is_named) {
        let place = client.place;
        let room = if floor.is_wide() { place.width - floor.buttons() } else { place.width };
        let name = canvas.label(&Label::new(&client.label, name(floor), Ink::Text), place.at, room);
        canvas.pin(Pinned::Client(client.name.to_owned()), name);
        let Some(op) = client.op else { continue };
        let last_text = if floor.is_wide() {
            request::below_name(view, floor, op, place, canvas)
        } else {
            let rest = Place {
                at: place.at.moved(name.size.width + 6.0, 0.0),
                width: room - name.size.width - 8.0,
                ..place
            };
            request::after_name(view, floor, op, rest, canvas)
        };
        canvas.pin(Pinned::Request(op.request), last_text.unwrap_or(name));
    }
}

/// The places of a client's buttons: after its name or, on a narrow picture, at the right end of its row.
pub(super) fn buttons(floor: &Floor<'_>, client: &Client<'_>) -> [Frame; 2] {
    /// The space between the buttons.
    const GAP: f64 = 3.0;
    let Place { at, width, .. } = client.place;
    let half = floor.button / 2.0;
    let each = floor.buttons() / 2.0 - GAP;
    let first = if floor.is_wide() { client.after_names + 5.0 } else { at.x + width + 6.0 };
    [first, first + each + GAP].map(|left| Frame {
        left,
        top: at.y - half,
        right: left + each,
        bottom: at.y + half,
    })
}

const fn name(floor: &Floor<'_>) -> Lettering {
    left(floor.small + 1.0).bold()
}
