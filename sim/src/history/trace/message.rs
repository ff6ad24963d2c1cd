//! Messages: what was sent, how it travelled, and what became of it.

use crate::model::references::MessageId;
use ringside_core::{Envelope, Time};

/// Why a message was lost.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Loss {
    /// The network lost it at random.
    Chance,
    /// The link was cut, or a partition separated the nodes.
    Cut,
    /// A `drop` action matched it.
    Dropped,
    /// It arrived with a wrong checksum, and its receiver discarded it.
    Corrupted,
    /// The receiver was down.
    Down,
    /// It was older than the timeout when its receiver came to handle it, so the receiver discarded it.
    Expired,
    /// Its receiver's queue was full.
    Shed,
}

/// A message and what became of it.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct MessageRecord {
    /// Sender, receiver and content.
    pub envelope: Envelope,
    /// When it was sent.
    pub sent: Time,
    /// The position in the run just after the event in which the message was sent.
    pub sent_at: u64,
    /// The message that this is a copy of: the network duplicated it, or it was replayed.
    pub copy_of: Option<MessageId>,
    /// Its transit since it was sent or released from a hold. `None` while it is held.
    pub travel: Option<Travel>,
    /// Earlier transits that a manual action on this message cut short, each with the position at which it ended.
    pub earlier: Box<[(Travel, u64)]>,
    /// What became of it; `None` while it is in flight.
    pub fate: Option<Fate>,
}

/// One transit of a message through the network.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Travel {
    /// When it departed.
    pub from: Time,
    /// The position at which this transit began.
    pub from_at: u64,
    /// When it arrives, or would have.
    pub due: Time,
}

/// The delivery or loss of a message.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Fate {
    /// The simulated time.
    pub at: Time,
    /// The position in the run from which the message counts as delivered or lost.
    pub position: u64,
    /// The cause of its loss; `None` if it was delivered.
    pub lost: Option<Loss>,
}

impl Loss {
    /// The word that traces use.
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Self::Chance => "chance",
            Self::Cut => "cut",
            Self::Dropped => "dropped",
            Self::Corrupted => "corrupted",
            Self::Down => "down",
            Self::Expired => "expired",
            Self::Shed => "shed",
        }
    }
}

impl MessageRecord {
    /// Its transit at `position`; `None` while it was held, or not sent yet.
    #[must_use]
    pub fn way(&self, position: u64) -> Option<Travel> {
        let earlier = self.earlier.iter().filter(|(_, until)| position < *until).map(|(travel, _)| *travel);
        earlier.chain(self.travel).find(|travel| travel.from_at <= position)
    }
}
