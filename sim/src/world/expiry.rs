//! Discards the work for a request that has outlived its timeout, as Cassandra drops mutations and reads.

use super::host::Waiting;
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

    /// As [`World::has_expired`], for a message or a client's request that has waited.
    pub(super) fn has_unit_expired(&self, unit: &Waiting) -> bool {
        match unit {
            Waiting::Message(_, packet) => self.has_expired(packet),
            Waiting::Asked(_, sent) => self.is_too_old(*sent),
        }
    }

    /// Whether a request that was sent at this time has expired.
    fn is_too_old(&self, sent: Time) -> bool {
        self.scenario.setup.requests_expire() && self.now.since(sent) > self.config.timeout
    }
}
