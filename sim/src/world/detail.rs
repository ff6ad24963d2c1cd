//! The fast path: a world that computes no digest and records only some events.
//!
//! Omitted events and messages get no number. So the trace looks like that of a run without them, and checkers read it like any
//! other. The nodes behave exactly as on the full path.

use super::World;
use crate::model::references::MessageId;
use crate::model::scenario::{Scenario, ScenarioFile};
use crate::support::rng::{Purpose, Rng};
use ringside_core::{Disk, Kind, NodeId, Note, Span};
use std::sync::Arc;

/// The number of every message that is not recorded.
pub(super) const UNRECORDED: MessageId = MessageId(u32::MAX);

/// How much a world records.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Detail {
    Full,
    /// Everything but gossip.
    Data,
    /// Steps, requests, and the collection of tombstones.
    Requests,
    /// Nothing, although events and messages are still numbered.
    Nothing,
}

impl Detail {
    pub(super) fn numbers_message(self, kind: Kind) -> bool {
        match self {
            Self::Full | Self::Nothing => true,
            Self::Data => kind != Kind::Gossip,
            Self::Requests => false,
        }
    }

    pub(super) const fn keeps_note(self, note: &Note) -> bool {
        match self {
            Self::Full => true,
            Self::Data => !matches!(note, Note::Learned { .. }),
            Self::Requests => matches!(
                note,
                Note::Coordinates { .. }
                    | Note::Minted { .. }
                    | Note::HintStored { .. }
                    | Note::HintWithheld { .. }
                    | Note::Collected { .. }
            ),
            Self::Nothing => false,
        }
    }

    pub(super) const fn numbers_idle_timers(self) -> bool {
        matches!(self, Self::Full | Self::Nothing)
    }
}

impl World {
    /// As [`World::new`], but faster for a run without a trace: it computes no `World::digest`, and its events are not
    /// suitable for a log.
    #[must_use]
    pub fn untraced(file: &ScenarioFile) -> Self {
        Self { detail: Detail::Nothing, ..Self::new(file) }
    }

    /// A copy of a world without steps, in which nothing has happened yet, for a scenario with the same setup. Its steps
    /// must not pause nodes or refer to earlier messages. `luck` above 0 gives the network other random numbers.
    pub(crate) fn fork(&self, scenario: Scenario, detail: Detail, luck: u64) -> Self {
        let stream = |purpose| Rng::new(self.scenario.setup.seed.wrapping_add(luck), purpose);
        let (delays, losses, copies) = (stream(Purpose::Delay), stream(Purpose::Loss), stream(Purpose::Copy));
        Self { scenario: Arc::new(scenario), detail, delays, losses, copies, ..self.clone() }.with_steps()
    }

    /// What a node stores, whether it is up or down.
    pub(crate) fn disk(&self, node: NodeId) -> &Disk {
        self.hosts[node.index()].disk()
    }

    /// The longest delay of any message so far.
    pub(crate) const fn longest_delay(&self) -> Span {
        self.longest_delay
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_untraced_run_leaves_the_same_disks() {
        for seed in 0..40 {
            let file = ScenarioFile::from(crate::analysis::explore::draw::scenario(seed));
            let [full, fast] = [World::new, World::untraced].map(|start| {
                let mut world = start(&file);
                while world.position() < 1_000 && world.step(None) {}
                (world.now(), file.setup().nodes().map(|node| world.disk(node).clone()).collect::<Vec<_>>())
            });
            assert!(full == fast, "seed {seed}");
        }
    }
}
