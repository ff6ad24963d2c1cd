//! The lines of the requests that the picture follows. As on the ring, each link has one line, which points the way of its latest
//! message. A line is pale if its node's response cannot count.

use super::floor::Floor;
use super::routes;
use crate::View;
use crate::draw::canvas::Canvas;
use crate::draw::mark::{Ink, Mark, cross};
use crate::facts::client::is_outdated;
use crate::facts::probe::is_probe;
use crate::facts::transit::part;
use crate::views::ring::lines::is_blocked;
use crate::views::ring::messages::Course;
use crate::views::ring::staging::Staging;
use ringside_core::{Kind, NodeId};
use ringside_sim::{MessageId, MessageRecord, Op};
use std::collections::BTreeMap;
use std::ops::Range;

/// The width of a line that matters to its request, and of a pale one.
const BOLD: f64 = 1.8;
const THIN: f64 = 1.0;
/// The opacity of a pale line.
const PALE: f64 = 0.5;
/// How far along its line a message is lost at least and at most, so that its cross stays off the nodes.
const LOSS: Range<f64> = 0.3..0.9;

/// The latest message on a link.
pub(super) struct Line<'a> {
    pub(super) id: MessageId,
    pub(super) message: &'a MessageRecord,
    /// It ends at the wall if a partition stops the message.
    pub(super) course: Course,
    pub(super) is_pale: bool,
    pub(super) is_blocked: bool,
}

/// Whether a node's answer can count for a request. At a local level, only those from the client's datacenter do.
pub(super) fn can_count(view: &View<'_>, op: &Op, node: NodeId) -> bool {
    let setup = view.setup();
    !view.trace().level(setup, op).is_local() || setup.centre(node) == setup.centre(op.via)
}

/// The scene's own subject, and then the latest request in each other datacenter, unless a fault has followed that.
pub(super) fn followed<'a>(view: &View<'a>, floor: &Floor<'a>, staging: &Staging<'a>) -> Vec<Staging<'a>> {
    let mut followed = vec![staging.clone()];
    let Some(own) = staging.request else { return followed };
    for (index, site) in floor.sites.iter().enumerate().filter(|(_, site)| !site.nodes.contains(&own.via)) {
        let members = floor.stands.iter().map(|stand| &stand.member).filter(|member| member.site == index);
        let latest = members.filter_map(|member| member.op).max_by_key(|op| op.start_at);
        let is_current = |op: &&Op| site.nodes.contains(&op.via) && !is_outdated(view, op);
        followed.extend(latest.filter(is_current).map(|op| staging.about(op)));
    }
    followed
}

/// The lines so far. A request that is not the scene's subject has only those within its own datacenter, and those of
/// its messages in flight. A write that has not arrived yet explains a stale read.
pub(super) fn all<'a>(view: &View<'a>, floor: &Floor<'a>, followed: &[Staging<'a>]) -> Vec<Line<'a>> {
    let mut latest = BTreeMap::new();
    for (rank, staging) in followed.iter().enumerate().rev() {
        for (id, message) in staging.messages(view).filter(|(_, message)| message.sent_at <= view.position) {
            let (from, to) = (message.envelope.from, message.envelope.to);
            let counts = |op: &Op| can_count(view, op, from) && can_count(view, op, to);
            let is_pale = !staging.request.is_none_or(counts);
            // Every copy of a write matters, but of the other messages only those that can count. The ack of a repair would
            // turn its line round, and hide which node was repaired.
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
            if has_line && matters && from != to && !is_probe(view.trace(), message) {
                latest.insert((from.min(to), from.max(to)), (id, message, is_pale));
            }
        }
    }
    let line = |(id, message, is_pale): (MessageId, &'a MessageRecord, bool)| {
        let whole = routes::between(floor, message.envelope.from, message.envelope.to)?;
        let is_blocked = is_blocked(view, message);
        let course = if is_blocked { until_wall(floor, message, whole) } else { whole };
        Some(Line { id, message, course, is_pale, is_blocked })
    };
    latest.into_values().filter_map(line).collect()
}

/// The part of a course before the wall of a partition: where it leaves its datacenter, or half way within one.
pub(super) fn until_wall(floor: &Floor<'_>, message: &MessageRecord, course: Course) -> Course {
    const STEPS: u32 = 40;
    let mut walls = floor.sites.windows(2).map(|pair| floor.wall_between(&pair[0], &pair[1]));
    let is_crossed = |y: &f64| (course.from.y - y) * (course.to.y - y) < 0.0;
    let wall = if course.from.y < course.to.y { walls.find(is_crossed) } else { walls.rfind(is_crossed) };
    let is_local = floor.site(message.envelope.from) == floor.site(message.envelope.to);
    let Some(y) = wall.filter(|_| !is_local) else { return course.until(0.5) };
    let mut parts = (1..=STEPS).map(|step| f64::from(step) / f64::from(STEPS));
    course.until(parts.find(|part| (course.from.y - y) * (course.at(*part).y - y) <= 0.0).unwrap_or(0.5))
}

/// Draws the lines whose messages have arrived or are lost. The moving layer has the others.
pub(super) fn draw<'a>(view: &View<'a>, floor: &Floor<'a>, followed: &[Staging<'a>], canvas: &mut Canvas) {
    for line in all(view, floor, followed) {
        let Some(fate) = line.message.fate.filter(|fate| fate.position <= view.position) else { continue };
        if fate.lost.is_none() {
            canvas
                .underlay(routes::arrow(line.course, line.ink(), line.width()).map(|mark| line.toned(mark)));
            continue;
        }
        let flown = line.message.travel.map_or(0.0, |travel| part(travel.from, travel.due, fate.at));
        let course = line.course.until(if line.is_blocked { 1.0 } else { flown.clamp(LOSS.start, LOSS.end) });
        canvas.underlay([line.toned(course.mark().line_of(line.ink(), line.width()))]);
        canvas.underlay(cross(course.to, 4.5, line.ink(), 1.0).map(|mark| line.toned(mark)));
    }
}

impl Line<'_> {
    pub(super) const fn ink(&self) -> Ink {
        if self.is_pale { Ink::Muted } else { Ink::Text }
    }

    pub(super) const fn width(&self) -> f64 {
        if self.is_pale { THIN } else { BOLD }
    }

    pub(super) fn toned(&self, mark: Mark) -> Mark {
        if self.is_pale { mark.faded(PALE) } else { mark }
    }
}
