//! Finds the settings whose periodic messages fill a run, so that an error about its length can name them.

use super::Recording;
use crate::history::trace::{Event, Trace, What};
use ringside_core::{Kind, Wake};

/// A source of events that goes on while a run only waits.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Routine {
    Gossip,
    AntiEntropy,
    HintRetries,
    CollectionRetries,
}

impl Recording {
    /// A sentence that names the settings to change, if most events so far are periodic, such as rounds of gossip. It belongs
    /// after an error that says that the run is too long.
    #[must_use]
    pub fn periodic_advice(&self) -> Option<String> {
        Some(format!("Most events are periodic messages; for a long wait, set {}.", self.periodic_remedy()?))
    }

    /// The settings of [`Recording::periodic_advice`], such as `gossip = "off"`.
    pub(crate) fn periodic_remedy(&self) -> Option<String> {
        /// The percentage of all events above which a periodic source is named in the advice. Such a source is likely to reach
        /// the event limit itself once the larger ones are off.
        const NOTABLE_PERCENT: usize = 2;
        let events = self.trace.events();
        let mut counts = [0; Routine::ALL.len()];
        for routine in events.iter().filter_map(|event| Routine::of(&self.trace, event)) {
            counts[routine as usize] += 1;
        }
        if counts.iter().sum::<usize>() <= events.len() / 2 {
            return None;
        }
        let is_notable = |routine: &Routine| counts[*routine as usize] > events.len() / 100 * NOTABLE_PERCENT;
        let changes: Vec<&str> = Routine::ALL.into_iter().filter(is_notable).map(Routine::remedy).collect();
        Some(changes.join(" and "))
    }
}

impl Routine {
    const ALL: [Self; 4] = [Self::Gossip, Self::AntiEntropy, Self::HintRetries, Self::CollectionRetries];

    fn of(trace: &Trace, event: &Event) -> Option<Self> {
        match &event.what {
            What::Woke(_, Wake::Gossip) => Some(Self::Gossip),
            What::Woke(_, Wake::AntiEntropy) => Some(Self::AntiEntropy),
            What::Woke(_, Wake::Handoff(_)) => Some(Self::HintRetries),
            What::Woke(_, Wake::Collection) => Some(Self::CollectionRetries),
            What::Delivered(id) | What::Waits(id) | What::Queued(id) | What::Lost(id, _) => {
                Self::sending(trace.message(*id).envelope.message.kind())
            }
            What::Woke(..)
            | What::Act { .. }
            | What::Asked(..)
            | What::Took(..)
            | What::RequestQueued(..)
            | What::RequestShed(..)
            | What::GaveUp(_)
            | What::Expired(..) => None,
        }
    }

    #[expect(clippy::wildcard_enum_match_arm, reason = "the other messages belong to requests or transfers")]
    const fn sending(kind: Kind) -> Option<Self> {
        match kind {
            Kind::Gossip => Some(Self::Gossip),
            Kind::Merkle => Some(Self::AntiEntropy),
            Kind::Hint | Kind::HintAck => Some(Self::HintRetries),
            Kind::Collect | Kind::CollectAck => Some(Self::CollectionRetries),
            _ => None,
        }
    }

    const fn remedy(self) -> &'static str {
        match self {
            Self::Gossip => "gossip = \"off\"",
            Self::AntiEntropy => "anti_entropy = \"off\"",
            Self::HintRetries => "a shorter hint_window",
            Self::CollectionRetries => "tombstones to a grace period or \"keep\"",
        }
    }
}
