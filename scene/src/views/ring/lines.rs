//! The lines for the request, handoff or repair that a scene is about. Each link that it uses gets one line. At rest, the line shows
//! the last message on that link that carried a value or was lost. An ack travels back along the line of its write, which is
//! pale meanwhile. Gossip that ends a suspicion has a thinner line, one for each direction.

use super::routes::{Lane, Routes};
use crate::draw::canvas::Canvas;
use crate::draw::gaps;
use crate::draw::geometry::{Circle, Rect};
use crate::draw::label::Label;
use crate::draw::mark::{Ink, Lettering, Mark, Point, arrowhead, cross};
use crate::draw::placer::Weight;
use crate::facts::delivery::{carries_value, delivered_at, is_ack, is_lost_by};
use crate::facts::probe;
use crate::facts::recovery::Tiding;
use crate::facts::transit::part;
use crate::views::common::course::{Course, Link};
use crate::views::common::dial::Dial;
use crate::views::common::flights::{is_blocked, is_returning_ack};
use crate::views::common::partition::Partition;
use crate::views::common::row::Row;
use crate::views::common::staging::Staging;
use crate::{Size, View};
use ringside_core::Kind;
use ringside_sim::{MessageId, MessageRecord};
use std::collections::BTreeMap;

/// The width of a bold line.
pub(super) const BOLD: f64 = 2.4;
/// The width of the line of a probe, a read that only looks for a live replica.
const PROBE_WIDTH: f64 = 1.0;
/// The width of the line of delivered gossip, which carries no value.
const GOSSIP_WIDTH: f64 = 1.4;
/// The opacity of a write's arrow beneath its ack.
const BENEATH_ACK: f64 = 0.4;
/// The length of a bold line's arrowhead.
pub(super) const HEAD: f64 = 11.0;
/// Half the width of the cross of a lost message.
const CROSS: f64 = 6.0;
/// The section of a line in which the cross of a lost message is drawn, so that the cross stays off the nodes.
const LOSS_SECTION: std::ops::Range<f64> = 0.3..0.85;

pub(super) struct Lines<'a> {
    /// The links that the scene's messages use at any time, including the future.
    pub(super) links: Vec<Link>,
    /// If the scene shows a get: the links on which the preceding write was still in flight when the get began.
    pub(super) earlier: Vec<Link>,
    /// The message that each link's line shows.
    latest: BTreeMap<Link, (MessageId, &'a MessageRecord)>,
    /// The acks of writes that are on their way back.
    acks: Vec<MessageId>,
    /// The gossip that ends suspicions, in the order of sending.
    gossip: Vec<(Tiding, Lane)>,
}

pub(super) fn link(message: &MessageRecord) -> Link {
    Link::new(message.envelope.from, message.envelope.to)
}

impl<'a> Lines<'a> {
    pub(super) fn of(view: &View<'a>, staging: &Staging<'a>) -> Self {
        let began = staging.request.map_or(0, |request| request.start_at);
        let sent = staging.counterpart(view).into_iter().flat_map(|write| &write.sent);
        let in_flight = sent.map(|id| view.trace().message(*id)).filter(|message| {
            let arrives_later = message.fate.is_none_or(|fate| fate.position > began && fate.lost.is_none());
            message.envelope.message.kind() == Kind::Write && message.sent_at <= began && arrives_later
        });
        let earlier = in_flight.map(link).collect();
        let mut lines = Self {
            links: Vec::new(),
            earlier,
            latest: BTreeMap::new(),
            acks: Vec::new(),
            gossip: Vec::new(),
        };
        for (id, message) in staging.messages(view).filter(|(_, sent)| sent.envelope.from != sent.envelope.to)
        {
            lines.links.extend(Some(link(message)).filter(|link| !lines.links.contains(link)));
            if message.sent_at > view.position || probe::is_over(view.trace(), message, view.position) {
                continue;
            }
            lines.acks.extend(is_returning_ack(view, id).then_some(id));
            if lines.is_turned_by(view, message) {
                lines.latest.insert(link(message), (id, message));
            }
        }
        for tiding in &staging.tidings {
            let link = Link::new(tiding.from, tiding.to);
            let lane =
                match lines.gossip.iter().find(|(earlier, _)| Link::new(earlier.from, earlier.to) == link) {
                    Some((first, _)) if first.from != tiding.from => Lane::Second,
                    Some(_) | None => lines.other_lane(link),
                };
            lines.gossip.push((tiding.clone(), lane));
        }
        lines
    }

    /// The lane of a gossip message that ends a suspicion; `None` for any other message.
    pub(super) fn lane_of_gossip(&self, id: MessageId) -> Option<Lane> {
        self.gossip.iter().find(|(tiding, _)| tiding.id == id).map(|(_, lane)| *lane)
    }

    /// Whether a message takes over its link's line from the messages that were sent before it.
    fn is_turned_by(&self, view: &View<'_>, message: &MessageRecord) -> bool {
        let content = &message.envelope.message;
        let has_arrived = delivered_at(message).is_some_and(|position| position <= view.position);
        is_lost_by(message, view.position)
            || !is_ack(message)
                && (carries_value(content)
                    || content.kind() == Kind::Merkle
                    || !has_arrived
                    || !self.is_drawn(link(message)))
    }

    /// Whether a message is an ack that travels along the line of its write.
    pub(super) fn carries(&self, id: MessageId) -> bool {
        self.acks.contains(&id)
    }

    fn has_ack_against(&self, view: &View<'_>, message: &MessageRecord) -> bool {
        let mut acks = self.acks.iter().map(|id| &view.trace().message(*id).envelope);
        acks.any(|ack| (ack.to, ack.from) == (message.envelope.from, message.envelope.to))
    }

    /// Whether a message is the one that its link's line shows.
    pub(super) fn shows(&self, id: MessageId, message: &MessageRecord) -> bool {
        self.latest.get(&link(message)).is_some_and(|(latest, _)| *latest == id)
    }

    /// The line for a message that the scene is not about: a second line if the scene's own messages use the same link.
    pub(super) fn other_lane(&self, link: Link) -> Lane {
        if self.links.contains(&link) { Lane::Second } else { Lane::First }
    }

    pub(super) fn is_drawn(&self, link: Link) -> bool {
        self.latest.contains_key(&link)
    }

    /// Reserves the lines and the space that messages need along them, so that labels avoid both.
    pub(super) fn reserve(&self, routes: &Routes<'_>, canvas: &mut Canvas) {
        for (tiding, lane) in &self.gossip {
            canvas
                .placer()
                .take_mark(&routes.course(tiding.from, tiding.to, *lane).mark().line_of(Ink::Text, HEAD));
        }
        let own = self.links.iter().map(|link| routes.of_link(*link, Lane::First));
        for course in own.chain(self.earlier.iter().map(|link| routes.of_link(*link, self.other_lane(*link))))
        {
            canvas.placer().take_mark(&course.mark().line_of(Ink::Text, HEAD));
            for part in [0.3, 0.4, 0.5, 0.6, 0.7] {
                let chip = Rect::new(course.at(part), routes.chip());
                canvas.placer().take_mark(&chip.midline().mark().line_of(Ink::Text, chip.size.height * 0.6));
            }
        }
    }

    /// Reserves the place of the ✕ of each message that is lost at any time, so that no label hides it.
    pub(super) fn reserve_crosses(
        view: &View<'a>,
        staging: &Staging<'a>,
        routes: &Routes<'_>,
        partition: &Partition,
        canvas: &mut Canvas,
    ) {
        for (_, message) in staging.messages(view).filter(|(_, it)| !probe::is_probe(view.trace(), it)) {
            let course = course(view, routes, partition, message, Lane::First);
            let place = point_of_loss(view, message).map(|part| Rect::square(course.at(part), CROSS * 2.0));
            // A text that came nearer would cut a gap into the ✕.
            place.into_iter().for_each(|place| canvas.placer().take(place.grown(gaps::MARGIN / 2.0)));
        }
    }

    /// Draws a pale line for each of these links that has no line of its own.
    pub(super) fn draw_pale(&self, links: &[Link], routes: &Routes<'_>, canvas: &mut Canvas) {
        let courses =
            links.iter().filter(|link| !self.is_drawn(**link)).map(|link| routes.of_link(*link, Lane::First));
        canvas.underlay(courses.map(|course| course.mark().line_of(Ink::Hair, 1.3)));
    }

    /// Draws the lines of delivered messages, lost messages and probes. The lines of other messages in flight belong to the moving
    /// layer.
    pub(super) fn draw(&self, view: &View<'_>, dial: &Dial, routes: &Routes<'_>, canvas: &mut Canvas) {
        let partition = Partition::of(view, dial);
        for (_, message) in self.latest.values() {
            let fate = message.fate.filter(|fate| fate.position <= view.position);
            let course = course(view, routes, &partition, message, Lane::First);
            let is_probe = probe::is_probe(view.trace(), message);
            let (ink, width) = if is_probe { (Ink::Muted, PROBE_WIDTH) } else { (Ink::Text, BOLD) };
            let Some(end) = fate.and_then(|_| point_of_loss(view, message)) else {
                if is_probe {
                    canvas.underlay([course.mark().line_of(ink, width)]);
                } else if fate.is_some() && self.has_ack_against(view, message) {
                    canvas.underlay(pale_arrow(course));
                } else if fate.is_some() {
                    canvas.underlay(arrow(course));
                    if !view.selection.quiz && !dial.bare {
                        label_line(view, dial, message.envelope.message.kind(), course, canvas);
                    }
                }
                continue;
            };
            canvas.underlay([course.until(end).mark().line_of(ink, width)]);
            canvas.underlay(cross(course.at(end), CROSS, ink, 1.0));
        }
        self.draw_gossip(view, dial, routes, canvas);
    }

    /// Draws who has told whom. Only the latest arrow is dark and named.
    fn draw_gossip(&self, view: &View<'_>, dial: &Dial, routes: &Routes<'_>, canvas: &mut Canvas) {
        let mut delivered =
            self.gossip.iter().filter(|(tiding, _)| tiding.arrival <= view.position).peekable();
        while let Some((tiding, lane)) = delivered.next() {
            let is_latest = delivered.peek().is_none();
            let ink = if is_latest { Ink::Text } else { Ink::Muted };
            let course = routes.course(tiding.from, tiding.to, *lane);
            let shaft = course.until(shaft(course));
            canvas.underlay([
                shaft.mark().line_of(ink, GOSSIP_WIDTH),
                arrowhead(shaft.to, course.to, HEAD, ink),
            ]);
            if is_latest {
                label_line(view, dial, Kind::Gossip, course, canvas);
            }
        }
    }
}

/// The fraction of its curve at which a message gets its ✕; `None` unless it is lost at some time.
pub(super) fn point_of_loss(view: &View<'_>, message: &MessageRecord) -> Option<f64> {
    let fate = message.fate.filter(|fate| fate.lost.is_some())?;
    let flown = message.travel.map_or(0.0, |travel| part(travel.from, travel.due, fate.at));
    Some(if is_blocked(view, message) { 1.0 } else { flown.clamp(LOSS_SECTION.start, LOSS_SECTION.end) })
}

/// Draws a chip near the midpoint of a line, unless it would cover a text, a disc or another chip.
fn draw_on_line(chip: Row, course: Course, canvas: &mut Canvas) {
    let is_free = |at: &Point| {
        canvas.placer().heaviest(Rect::new(*at, Size::new(chip.width, chip.height)).grown(2.0))
            < Some(Weight::Solid)
    };
    if let Some(at) = [0.5, 0.4, 0.6, 0.3].map(|part| course.at(part)).into_iter().find(is_free) {
        canvas.draw_all(chip.at(at));
    }
}

/// Names the line of a read repair, a hinted handoff or gossip, which would otherwise look like that of a write.
fn label_line(view: &View<'_>, dial: &Dial, kind: Kind, course: Course, canvas: &mut Canvas) {
    let named = [(Kind::Repair, "repair"), (Kind::Hint, "hinted handoff"), (Kind::Gossip, "gossip")];
    let Some((_, word)) = named.into_iter().find(|(of, _)| *of == kind) else { return };
    let word = view.word(word);
    let size = dial.small - 0.5;
    let label = Label::new(word.clone(), Lettering::plain(size).bold(), Ink::Text);
    let placed = canvas.place(&label, |placer, size| {
        let beside = |(gap, part)| placer.around(Circle::new(course.at(part), gap), 0.0, size);
        let places =
            [6.0, 12.0, 18.0, 28.0].into_iter().flat_map(|gap| [0.5, 0.65, 0.35].map(|part| (gap, part)));
        placer.first_free(places.flat_map(beside))
    });
    if placed.is_none() && kind == Kind::Repair && !word.is_empty() {
        draw_on_line(Row::word(&word, size), course, canvas);
    }
}

/// The curve of a message. If a partition stops the message, the curve ends at the line between the partition's sides.
pub(super) fn course(
    view: &View<'_>,
    routes: &Routes<'_>,
    partition: &Partition,
    message: &MessageRecord,
    lane: Lane,
) -> Course {
    let whole = routes.course(message.envelope.from, message.envelope.to, lane);
    if is_blocked(view, message) { partition.until_wall(whole) } else { whole }
}

/// The fraction of a curve that is drawn as the arrow's shaft, before the arrowhead begins.
pub(super) fn shaft(course: Course) -> f64 {
    1.0 - HEAD * 0.7 / course.from.distance(course.to).max(HEAD)
}

pub(super) fn arrow(course: Course) -> [Mark; 2] {
    let shaft = course.until(shaft(course));
    [shaft.mark().line_of(Ink::Text, BOLD), arrowhead(shaft.to, course.to, HEAD, Ink::Text)]
}

fn pale_arrow(course: Course) -> [Mark; 2] {
    let shaft = course.until(shaft(course));
    [shaft.mark().line_of(Ink::Muted, PROBE_WIDTH), arrowhead(shaft.to, course.to, HEAD * 0.7, Ink::Muted)]
        .map(|mark| mark.faded(BENEATH_ACK))
}
