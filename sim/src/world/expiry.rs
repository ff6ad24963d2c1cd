//! Discards the work for a request that has outlived its timeout, as Cassandra drops mutations and reads.

use super::{Packet, World};
use ringside_core::{Kind, Time};

impl World {
    /// Whether a node that comes to handle this message now discards it. Responses and background traffic never expire.
    pub(super) fn has_expired(&self, packet: &Packet) -> bool {
        self.is_too_old(packet.sent)
            && matches!(
                packet.envelope.message.kind(),
                Kind::Read | Kind::Write | Kind::Forward | Kind::Repair
            )
    }

    /// Whether a request that was sent at this time has expired.
    pub(super) fn is_too_old(&self, sent: Time) -> bool {
        self.scenario.setup.requests_expire() && self.now.since(sent) > self.config.timeout
    }
}
