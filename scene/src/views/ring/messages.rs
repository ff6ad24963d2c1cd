//! Messages in flight. A message has covered (now − sent) / (due − sent) of its path, so that scrubbing and playing give the same
//! picture. The messages that the scene is about are labelled boxes (chips) on bold lines. The others are small dots, whose shape
//! shows their kind.

mod bundle;
mod strong;

use crate::views::common::course::Course;

use super::lines::{self, Lines};
use super::routes::{Lane, Routes};
use crate::View;
use crate::draw::canvas::Canvas;
use crate::draw::geometry::Rect;
use crate::draw::mark::{Ink, Mark, Thing, cross};
use crate::draw::placer::Weight;
use crate::facts::transit::is_speck;
use crate::facts::{delivery, probe, writes};
use crate::views::common::dial::Dial;
use crate::views::common::flights::{is_blocked, is_confusing, is_selected_or_hovered, without_retries};
use crate::views::common::partition::Partition;
use crate::views::common::staging::Staging;
use crate::views::common::symbols::{bars, form};
use bundle::bundle;
use ringside_sim::{MessageId, MessageRecord};
use strong::Flight;

pub use crate::facts::transit::{Stand, under_way};

/// With more messages in flight than this, they are bundled by link.
pub(crate) const MOST: usize = 200;

/// Draws the messages in flight.
pub(super) fn draw<'a>(view: &View<'a>, dial: &Dial, staging: &Staging<'a>, canvas: &mut Canvas) {
    let mut all = without_retries(view);
    all.retain(|(id, _)| !staging.hidden.hides(view.trace(), view.trace().message(*id)));
    if all.is_empty() {
        return;
    }
    let is_crowded = all.len() > MOST;
    // A workload's flow stands for its many messages.
    if is_crowded && !staging.is_count {
        bundle(view, dial, &all, canvas);
    }
    let lines = Lines::of(view, staging);
    let partition = Partition::of(view, dial);
    let walls = partition.walls(dial.picture());
    let routes = &Routes::new(view, dial);
    let mut flights = Vec::new();
    let mut dots = Vec::new();
    for (id, stand) in all {
        let message = view.trace().message(id);
        let has_line = lines.shows(id, message);
        let is_carried = lines.carries(id);
        if has_line && matches!(stand, Stand::Lost(..)) || !has_line && is_confusing(view, id, stand) {
            continue;
        }
        if probe::is_probe(view.trace(), message) && !is_selected_or_hovered(view, id) {
            if has_line {
                dots.push((id, stand, lines::course(view, routes, &partition, message, Lane::First)));
            }
            continue;
        }
        let own_lane = (has_line || is_carried).then_some(Lane::First).or_else(|| lines.lane_of_gossip(id));
        if own_lane.is_some()
            || is_selected_or_hovered(view, id)
            || staging.follows_key
                && !is_crowded
                && brings_key(view, message)
                && !staging.is_of_other_exchange(view, id)
        {
            let lane = own_lane.unwrap_or_else(|| lines.other_lane(lines::link(message)));
            let course = lines::course(view, routes, &partition, message, lane);
            let is_blocked = is_blocked(view, message);
            let stand = until_loss(view, message, stand);
            flights.push(Flight {
                id,
                message,
                course,
                stand,
                is_blocked,
                walls: &walls,
                is_carried,
                track: course,
            });
        } else if !is_crowded
            && (stand == Stand::Held || !staging.is_stray(view, id))
            && (staging.has_specks || !is_speck(message, stand))
        {
            let whole = routes.straight(message.envelope.from, message.envelope.to);
            let course = if is_blocked(view, message) { partition.until_wall(whole) } else { whole };
            dots.push((id, stand, course));
        }
    }
    let dots: Vec<Mark> =
        dots.into_iter().flat_map(|(id, stand, course)| dot(view, id, stand, course, canvas)).collect();
    if !flights.is_empty() {
        let courses: Vec<Course> =
            lines.links.iter().map(|link| routes.of_link(*link, Lane::First)).collect();
        let newest = view.key().map(|key| writes::newest(view.snapshot, key)).unwrap_or_default();
        strong::draw(view, dial, &mut flights, &courses, &newest, staging.is_in_motion, canvas);
    }
    // The dots are added last, so that the chips of the highlighted messages need not avoid them.
    canvas.underlay(dots);
}

/// Stops a message that will be lost at the place of its ✕. At the rim, it would seem to have arrived.
fn until_loss(view: &View<'_>, message: &MessageRecord, stand: Stand) -> Stand {
    match (stand, lines::point_of_loss(view, message)) {
        (Stand::Moving(flown), Some(loss)) => Stand::Moving(flown.min(loss)),
        _ => stand,
    }
}

/// The small symbol for a probe, or for a message that the scene is not about. This also registers the message's hit area on the
/// canvas.
fn dot(view: &View<'_>, id: MessageId, stand: Stand, course: Course, canvas: &mut Canvas) -> Vec<Mark> {
    const SIZE: f64 = 4.0;
    let message = view.trace().message(id);
    let part = match stand {
        Stand::Absent => return Vec::new(),
        // Any closer to its sender, a held message would overlap the messages arriving there.
        Stand::Held => 0.2,
        Stand::Moving(part) | Stand::Lost(part, _) => part,
    };
    let at = course.at(part);
    canvas.spot(Thing::Message(id), at, 14.0);
    let mut marks = match stand {
        Stand::Lost(_, left) => cross(at, SIZE, Ink::Muted, 0.25 + left * 0.75).to_vec(),
        Stand::Absent | Stand::Held | Stand::Moving(_) => {
            form(message.envelope.message.kind(), at, course.heading(part), SIZE, Ink::Muted)
        }
    };
    marks.extend((stand == Stand::Held).then(|| bars(at.moved(SIZE + 6.0, 0.0))).into_iter().flatten());
    // A dot is hidden while it passes a text, a chip or a disc, where it would look like a part of the label.
    let is_hidden = canvas.placer().heaviest(Rect::square(at, SIZE * 2.0)) >= Some(Weight::Solid);
    if is_hidden { Vec::new() } else { marks }
}

/// Whether the message brings versions of the current key for any reason, such as a hinted handoff or the transfer of a
/// range to a joining node. One that will be lost does not: retries to an unreachable node would only distract.
fn brings_key(view: &View<'_>, message: &MessageRecord) -> bool {
    message.fate.is_none_or(|fate| fate.lost.is_none())
        && view.key().is_some_and(|key| delivery::carried(&message.envelope.message, key).is_some())
}

#[cfg(test)]
mod tests;
