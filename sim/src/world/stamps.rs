//! The timestamps of writes under last-write-wins: from the coordinator's clock, or from the client's.
//!
//! A client has no clock of its own. That of the node which it asks stands for it, even while the node is paused.

use super::World;
use crate::history::trace::Stamp;
use crate::model::setup::Setup;
use crate::support::clock::Timestamp;
use crate::support::growing::Table;
use ringside_core::{Envelope, Input, Key, Message, NodeId, RequestId, Versions};

/// The timestamps that clients have given their writes.
#[derive(Clone, Debug, Default)]
pub(super) struct ClientStamps {
    by_request: Table<RequestId, Stamp>,
    /// The latest one from each node's clock.
    latest: Table<NodeId, Stamp>,
}

impl World {
    /// Stamps a write that its client sends to `via` now. As with Cassandra's drivers, each timestamp from one clock is later than
    /// the one before, even if the clock has stood still or was set back.
    pub(super) fn stamp_at_client(&mut self, request: RequestId, via: NodeId, key: &Key) {
        let mut stamp = self.after_preloading(self.read_clock(via), key);
        if let Some(latest) =
            self.stamps.latest.get(&via).filter(|latest| latest.timestamp >= stamp.timestamp)
        {
            stamp.timestamp = Timestamp(latest.timestamp.0.saturating_add(1));
            // A clock that was wrong leaves its error in the timestamps that must follow.
            if latest.skew != 0 || stamp.skew != 0 {
                stamp.skew = stamp.timestamp.0.saturating_sub_unsigned(self.now.as_micros());
            }
        }
        *self.stamps.latest.entry_with(&via, || stamp) = stamp;
        self.stamps.by_request.entry_with(&request, || stamp);
    }

    /// The timestamp of a write that `node` makes when it handles `input`.
    pub(super) fn stamp_for(&self, node: NodeId, input: &Input) -> Stamp {
        let (Input::Asked(request)
        | Input::Delivered(Envelope { message: Message::Forward { request }, .. })) = input
        else {
            return self.read_clock(node);
        };
        match self.stamps.by_request.get(&request.id).filter(|_| self.scenario.setup.clients_stamp_writes()) {
            Some(stamp) => *stamp,
            None => self.after_preloading(self.read_clock(node), &request.key),
        }
    }

    /// Preloaded data has the timestamp 0. A write of its key at that very time gets 1 µs, since it might lose a tie.
    fn after_preloading(&self, stamp: Stamp, key: &Key) -> Stamp {
        let is_preloaded = || {
            let is_filler = self.scenario.filler > 0 && key.as_str().starts_with(Setup::FILLER_NAME);
            is_filler || self.scenario.data.iter().any(|(preloaded, _)| preloaded == key)
        };
        let ties = stamp.timestamp == Timestamp(0)
            && self.config.versions == Versions::LastWriteWins
            && self.direct.is_none()
            && is_preloaded();
        if ties { Stamp { timestamp: Timestamp(1), ..stamp } } else { stamp }
    }

    fn read_clock(&self, node: NodeId) -> Stamp {
        let clock = self.hosts[node.index()].clock;
        Stamp {
            timestamp: clock.shows(self.now),
            node,
            position: self.position + 1,
            skew: clock.ahead(self.now),
        }
    }
}
