//! Draws the messages of the current requests as lines between nodes. As in the Ring view, each pair of nodes has
//! at most one line. At rest it shows their last message that carried a value or was lost, so an ack does not turn it. A line is pale
//! if its node's response cannot count towards the consistency level, and beneath its ack.

use super::floor::Floor;
use super::routes;
use crate::View;
use crate::draw::canvas::Canvas;
use crate::draw::mark::{Ink, Mark, cross};
use crate::facts::client::is_outdated;
use crate::facts::delivery::{carries_value, is_ack, is_lost_by};
use crate::facts::probe::is_probe;
use crate::facts::transit::part;
use crate::views::common::course::{Course, Link};
use crate::views::common::flights::{is_blocked, is_returning_ack};
use crate::views::common::staging::Staging;
use ringside_core::{Kind, NodeId};
use ringside_sim::{MessageId, MessageRecord, Op};
use std::collections::BTreeMap;
use std::ops::Range;

/// The width of a line between nodes whose responses can count for the request.
pub(super) const BOLD: f64 = 1.8;
/// The width of a pale line, whose node's response cannot count for the request.
const THIN: f64 = 1.0;
/// The opacity of a pale line.
const PALE: f64 = 0.5;
/// The range of fractions of a line at which the cross of a lost message may be drawn, so that the cross stays off the nodes.
const LOSS: Range<f64> = 0.3..0.9;

/// The line between two nodes, with the message that it shows.
pub(super) struct Line<'a> {
    pub(super) id: MessageId,
    pub(super) message: &'a MessageRecord,
    /// The line's curve. If a partition stops the message, the curve ends at the partition.
    pub(super) course: Course,
    pub(super) is_pale: bool,
    pub(super) is_blocked: bool,
}

/// Whether a node's answer can count for a request. At a local level, only those from the client's datacenter do.
pub(super) fn can_count(view: &View<'_>, op: &Op, node: NodeId) -> bool {
    let setup = view.setup();
    !view.trace().level(setup, op).is_local() || setup.centre(node) == setup.centre(op.via)
}

/// The subjects whose messages are drawn as lines: the scene's own, and then the latest request in each other datacenter, unless a
/// fault or another change has happened since that request began.
pub(super) fn followed<'a>(view: &View<'a>, floor: &Floor<'a>, staging: &Staging<'a>) -> Vec<Staging<'a>> {
    let mut followed = vec![staging.clone()];
    let Some(own) = staging.request else { return followed };
    for (index, site) in floor.sites.iter().enumerate().filter(|(_, site)| !site.nodes.contains(&own.via)) {
        let clients = floor.slots.iter().map(|slot| &slot.client).filter(|client| client.site == index);
        let latest = clients.filter_map(|client| client.op).max_by_key(|op| op.start_at);
        let is_current = |op: &&Op| site.nodes.contains(&op.via) && !is_outdated(view, op);
        followed.extend(latest.filter(is_current).map(|op| staging.about(op)));
    }
    followed
}

/// The lines for the messages of `followed` that have been sent so far. Requests after the first get lines only within a datacenter,
/// and for messages still in flight, because a write that has not arrived yet explains a stale read.
pub(super) fn all<'a>(view: &View<'a>, floor: &Floor<'a>, followed: &[Staging<'a>]) -> Vec<Line<'a>> {
    let mut latest = BTreeMap::new();
    for (rank, staging) in followed.iter().enumerate().rev() {
        let mut own = BTreeMap::new();
        for (id, message) in staging.messages(view).filter(|(_, message)| message.sent_at <= view.position) {
            let from = message.envelope.from;
            let to = message.envelope.to;
            let counts = |op: &Op| can_count(view, op, from) && can_count(view, op, to);
            let is_pale = !staging.request.is_none_or(counts);
            // Writes always get a line, but reads, replies and acks only if they can count towards the consistency level. The ack of
            // a repair gets none even if it is lost, since that would hide which node was repaired.
            let has_line = match message.envelope.message.kind() {
                Kind::RepairAck => false,
                Kind::WriteAck | Kind::Read | Kind::ReadReply => !is_pale,
                Kind::Write | Kind::Forward | Kind::Repair => true,
                Kind::Hint | Kind::HintAck | Kind::Merkle | Kind::Gossip => true,
                Kind::Transfer | Kind::TransferAck | Kind::Collect | Kind::CollectAck => true,
            };
            let is_local = view.setup().centre(from) == view.setup().centre(to);
            let is_in_flight = message.fate.is_none_or(|fate| fate.position > view.position);
            let matters = rank == 0 || is_local || is_in_flight;
            let link = Link::new(from, to);
            let is_shown = has_line && matters && from != to && !is_probe(view.trace(), message);
            if is_shown && (!own.contains_key(&link) || turns_line(view, message)) {
                own.insert(link, (id, message, is_pale));
            }
        }
        latest.extend(own);
    }
    let line = |(id, message, is_pale): (MessageId, &'a MessageRecord, bool)| {
        let whole = routes::between(floor, message.envelope.from, message.envelope.to)?;
        let is_blocked = is_blocked(view, message);
        let course = if is_blocked { until_wall(floor, message, whole) } else { whole };
        Some(Line { id, message, course, is_pale, is_blocked })
    };
    latest.into_values().filter_map(line).collect()
}

/// Whether a message takes over its line from the messages that were sent on it before.
fn turns_line(view: &View<'_>, message: &MessageRecord) -> bool {
    let content = &message.envelope.message;
    let is_in_flight = message.fate.is_none_or(|fate| fate.position > view.position);
    carries_value(content) || is_lost_by(message, view.position) || is_in_flight && !is_ack(message)
}

/// The part of a message's curve before the partition that stops it: up to the first gap between datacenters, or the first half of
/// the curve within one datacenter.
pub(super) fn until_wall(floor: &Floor<'_>, message: &MessageRecord, course: Course) -> Course {
    /// The number of points at which the curve is sampled to find the crossing.
    const STEPS: u32 = 40;
    let mut walls = floor.sites.windows(2).map(|pair| floor.wall_between(&pair[0], &pair[1]));
    let is_crossed = |y: &f64| (course.from.y - y) * (course.to.y - y) < 0.0;
    let wall = if course.from.y < course.to.y { walls.find(is_crossed) } else { walls.rfind(is_crossed) };
    let is_local = floor.site(message.envelope.from) == floor.site(message.envelope.to);
    let Some(y) = wall.filter(|_| !is_local) else { return course.until(0.5) };
    let mut parts = (1..=STEPS).map(|step| f64::from(step) / f64::from(STEPS));
    course.until(parts.find(|part| (course.from.y - y) * (course.at(*part).y - y) <= 0.0).unwrap_or(0.5))
}

/// Draws the lines whose messages have arrived or are lost. Those of messages in flight are drawn in the moving layer.
pub(super) fn draw<'a>(view: &View<'a>, floor: &Floor<'a>, followed: &[Staging<'a>], canvas: &mut Canvas) {
    let messages = followed.iter().flat_map(|staging| staging.messages(view));
    let acks: Vec<_> = messages.filter(|(id, _)| is_returning_ack(view, *id)).collect();
    for mut line in all(view, floor, followed) {
        line.is_pale |= acks.iter().any(|(_, ack)| line.carries(ack));
        let Some(fate) = line.message.fate.filter(|fate| fate.position <= view.position) else { continue };
        if fate.lost.is_none() {
            canvas.underlay(
                routes::arrow(line.course, line.ink(), line.width()).map(|mark| line.faded_if_pale(mark)),
            );
            continue;
        }
        let flown = line.message.travel.map_or(0.0, |travel| part(travel.from, travel.due, fate.at));
        let course =
            line.course.until(if line.is_blocked { 1.0 } else { place_of_loss(floor, line.course, flown) });
        canvas.underlay([line.faded_if_pale(course.mark().line_of(line.ink(), line.width()))]);
        canvas.underlay(cross(course.to, 4.5, line.ink(), 1.0).map(|mark| line.faded_if_pale(mark)));
    }
}

/// The fraction of a line at which the cross of a message is drawn that was lost after the fraction `flown`. It stays off the
/// names and values below the nodes, which would hide it.
fn place_of_loss(floor: &Floor<'_>, course: Course, flown: f64) -> f64 {
    const STEP: f64 = 0.03;
    let wanted = flown.clamp(LOSS.start, LOSS.end);
    let mut earlier =
        (0..).map(|back| wanted - STEP * f64::from(back)).take_while(|part| *part >= LOSS.start);
    earlier
        .find(|part| floor.obstacles.texts.iter().all(|text| text.distance(course.at(*part)) > 16.0))
        .unwrap_or(wanted)
}

impl Line<'_> {
    /// Whether a message is an ack that can count, and returns along this line.
    pub(super) fn carries(&self, message: &MessageRecord) -> bool {
        let own = &self.message.envelope;
        let back = &message.envelope;
        let answers =
            (own.from, own.to) == (back.to, back.from) && own.message.request() == back.message.request();
        answers && back.message.kind() == Kind::WriteAck && !self.is_pale && !self.is_blocked
    }

    pub(super) const fn ink(&self) -> Ink {
        if self.is_pale { Ink::Muted } else { Ink::Text }
    }

    pub(super) const fn width(&self) -> f64 {
        if self.is_pale { THIN } else { BOLD }
    }

    /// Fades a mark if the line is pale.
    pub(super) fn faded_if_pale(&self, mark: Mark) -> Mark {
        if self.is_pale { mark.faded(PALE) } else { mark }
    }
}
