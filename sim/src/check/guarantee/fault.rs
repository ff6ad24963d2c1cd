//! The classes of faults that a search for violations may inject, and how long the search can let a fault last.

use crate::model::act::{Act, LinkChange};
use crate::model::setup::Setup;
use ringside_core::{Config, Span};

pub(crate) const DAY: Span = Span::from_secs(86_400);

/// A class of faults. The order is from mild to severe.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Fault {
    /// Messages are slow, but no request times out.
    Timing,
    /// Single messages are lost.
    Loss,
    /// Groups of nodes cannot reach each other. A delay longer than the timeout counts as this.
    Partition,
    /// Nodes crash, and restart with what they had synced.
    Crash,
    /// Wall clocks are wrong.
    Clock,
    /// Nodes restart with an empty disk.
    Disk,
}

impl Fault {
    /// All classes, the mildest first.
    pub const ALL: &[Self] =
        &[Self::Timing, Self::Loss, Self::Partition, Self::Crash, Self::Clock, Self::Disk];

    /// The name of this fault class in options and JSON.
    #[must_use]
    pub const fn name(self) -> &'static str {
        self.names().0
    }

    /// The name of this fault class on the web page.
    #[must_use]
    pub const fn title(self) -> &'static str {
        self.names().1
    }

    const fn names(self) -> (&'static str, &'static str) {
        match self {
            Self::Timing => ("timing", "Slow messages"),
            Self::Loss => ("loss", "Lost messages"),
            Self::Partition => ("partition", "Partition"),
            Self::Crash => ("crash", "Crash"),
            Self::Clock => ("clock", "Clock skew"),
            Self::Disk => ("disk", "Disk loss"),
        }
    }

    /// The fault class of an action that the search has generated; `None` for requests and recoveries.
    #[expect(clippy::wildcard_enum_match_arm, reason = "the search draws no other faults")]
    pub(crate) fn of(act: &Act, timeout: Span) -> Option<Self> {
        match act {
            Act::Link(LinkChange { delay: Some(delay), .. }) if delay.median() > timeout => {
                Some(Self::Partition)
            }
            Act::Link(_) | Act::Slow { .. } => Some(Self::Timing),
            Act::Drop { .. } => Some(Self::Loss),
            Act::Partition(_) => Some(Self::Partition),
            Act::Crash(_) => Some(Self::Crash),
            Act::Skew { .. } => Some(Self::Clock),
            Act::Wipe(_) => Some(Self::Disk),
            _ => None,
        }
    }

    /// Whether a fault of this class can keep a message from ever arriving.
    pub(crate) const fn loses_messages(self) -> bool {
        !matches!(self, Self::Timing | Self::Clock)
    }
}

/// The longest time that a search may wait between steps. A longer wait has too much gossip and anti-entropy traffic to simulate
/// and play back.
pub(crate) fn longest_wait(setup: &Setup, config: &Config) -> Span {
    /// The maximum number of events during one wait, in a cluster of up to eight nodes.
    const EVENTS: u64 = 80_000;
    let nodes = setup.founding().count() as u64;
    let rounds = |every: Option<Span>| every.map_or(0, |every| DAY.as_micros() / every.as_micros().max(1));
    let per_node =
        rounds(config.gossip) * (1 + 3 * u64::from(config.gossip_fanout)) + rounds(config.anti_entropy) * 3;
    let events_a_day = per_node.saturating_mul(nodes);
    // Gossip messages grow with the cluster, so a larger cluster is allowed fewer events.
    let longest = DAY.as_micros() * EVENTS / events_a_day.saturating_mul(nodes.div_ceil(8)).max(1);
    // Several waits must fit into the day that a search covers.
    Span::from_micros(longest.min(DAY.as_micros() / 4))
}
