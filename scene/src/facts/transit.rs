//! How far each message has travelled from its sender to its receiver.

use super::movement::keys_in;
use crate::View;
use ringside_core::order::by_number;
use ringside_core::{Kind, Time};
use ringside_sim::{MessageId, MessageRecord};

/// Where a message is on its path from sender to receiver.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Stand {
    /// In flight, with this fraction of its path covered, 0 to 1.
    Moving(f64),
    /// Held back at its sender.
    Held,
    /// Lost at this fraction of its path; the second number is its remaining visibility, fading from 1 to 0.
    Lost(f64, f64),
    /// Delivered, or not sent yet.
    Absent,
}

/// The least distance of a lost message from either end of its path, as a fraction of the path, so that no node hides it.
const LOSS_MARGIN: f64 = 0.1;
/// The least time for which a lost message fades, in µs.
const LEAST_FADING: u64 = 1_000;

impl Stand {
    /// Where `message` is for this view.
    #[must_use]
    pub(crate) fn of(view: &View<'_>, message: &MessageRecord) -> Self {
        if message.sent_at > view.position {
            return Self::Absent;
        }
        match message.fate.filter(|fate| fate.position <= view.position) {
            None => match message.way(view.position) {
                None => Self::Held,
                Some(travel) => Self::Moving(part(travel.from, travel.due, view.now)),
            },
            Some(fate) if fate.lost.is_some() => {
                let way = message.travel.map(|travel| (travel.from, travel.due));
                let (place, fading) = way.map_or((LOSS_MARGIN, LEAST_FADING), |(from, due)| {
                    (part(from, due, fate.at), due.since(from).as_micros().max(LEAST_FADING))
                });
                let gone = view.now.since(fate.at).as_micros() as f64 / fading as f64;
                let place = place.clamp(LOSS_MARGIN, 1.0 - LOSS_MARGIN);
                if gone < 1.0 { Self::Lost(place, 1.0 - gone) } else { Self::Absent }
            }
            Some(_) => Self::Absent,
        }
    }
}

/// Whether a message would only be clutter in a still picture: it is lost or has arrived, or it is in flight but belongs to no
/// request and carries no streamed keys or hints.
pub(crate) fn is_speck(message: &MessageRecord, stand: Stand) -> bool {
    let content = &message.envelope.message;
    match stand {
        Stand::Held => false,
        Stand::Lost(..) | Stand::Absent => true,
        Stand::Moving(_) => {
            content.request().is_none() && keys_in(content) == 0 && content.kind() != Kind::Hint
        }
    }
}

/// The fraction of the time from `from` to `due` that has passed at `now`, 0 to 1.
#[must_use]
pub(crate) fn part(from: Time, due: Time, now: Time) -> f64 {
    let whole = due.since(from).as_micros();
    if whole == 0 {
        return if now < due { 0.0 } else { 1.0 };
    }
    (now.since(from).as_micros() as f64 / whole as f64).min(1.0)
}

/// How many of the latest lost messages are considered for drawing. Earlier ones have long faded.
const LOSSES: usize = 256;

/// The messages that are in flight, held, or lost and still fading, in the order of sending.
#[must_use]
pub fn under_way(view: &View<'_>) -> Vec<(MessageId, Stand)> {
    let lost = view.trace().lost();
    let by_now =
        |id: &MessageId| view.trace().message(*id).fate.is_some_and(|fate| fate.position <= view.position);
    let recent = lost.range(..lost.partition_point(by_now));
    let recent = recent.iter().rev().filter(|id| view.shows_message(**id)).take(LOSSES);
    let stand = |id: &MessageId| {
        let stand = Stand::of(view, view.trace().message(*id));
        (stand != Stand::Absent).then_some((*id, stand))
    };
    let mut found: Vec<_> = view.in_flight().chain(recent).filter_map(stand).collect();
    by_number(&mut found, |(id, _)| u64::from(id.0));
    found
}
