//! The width that an arrow needs because other messages are in flight with it.

use crate::facts::delivery::was_lost;
use crate::views::sequence::arrows::{Arrow, Role};
use crate::views::sequence::lanes::Lanes;

/// The most pixels that concurrent messages add to an arrow, so that a burst of messages does not use up the whole width.
const MOST_CROWDING: f64 = 80.0;
/// The width that each further arrow adds to a fan, in pixels.
const FAN_PITCH: f64 = 11.0;

/// The extra length in pixels that the arrow of a message needs so that its value chips stay clear of other messages in flight at
/// the same time. Messages of the same request rarely cross the arrow, so they add less.
pub(super) fn crowding(arrow: &Arrow<'_>, arrows: &[Arrow<'_>]) -> f64 {
    let request = |arrow: &Arrow<'_>| {
        let Role::Message(message) = arrow.role else { return None };
        message.fate.filter(|fate| fate.lost.is_none()).map(|_| message.envelope.message.request())
    };
    let Some(own) = request(arrow).filter(|_| arrow.label.has_chips()) else { return 0.0 };
    let room = |other: &Arrow<'_>| match (request(other)? == own, other.label.has_chips()) {
        (true, false) => None,
        (true, true) => Some(5.0),
        (false, false) => Some(8.0),
        (false, true) => Some(26.0),
    };
    let overlaps =
        |other: &&Arrow<'_>| other.thing != arrow.thing && other.start < arrow.end && arrow.start < other.end;
    arrows.iter().filter(overlaps).filter_map(room).sum::<f64>().min(MOST_CROWDING)
}

/// The least width of an arrow at which it can part from the other messages that leave its start towards the same side.
pub(super) fn fan_width(arrow: &Arrow<'_>, arrows: &[Arrow<'_>], lanes: &Lanes<'_>) -> f64 {
    let start = |arrow: &Arrow<'_>| matches!(arrow.role, Role::Message(_)).then_some(arrow.start);
    let Some(own) = start(arrow) else { return 0.0 };
    let goes_down = |arrow: &Arrow<'_>| lanes.y(arrow.to) > lanes.y(arrow.from);
    let fan = arrows.iter().filter(|other| start(other) == Some(own) && goes_down(other) == goes_down(arrow));
    (fan.skip(1).count() as f64 * FAN_PITCH).min(MOST_CROWDING)
}

/// The least width of an arrow that is in flight when another message is lost. A steeper one could not bend around that ✕.
pub(super) fn width_to_pass(arrow: &Arrow<'_>, arrows: &[Arrow<'_>]) -> f64 {
    const WIDTH: f64 = 28.0;
    let is_lost_meanwhile = |other: &Arrow<'_>| {
        arrow.start < other.end
            && other.end < arrow.end
            && matches!(other.role, Role::Message(message) if was_lost(message))
    };
    if arrows.iter().any(is_lost_meanwhile) { WIDTH } else { 0.0 }
}
