//! Release 0.1 stored three settings of [`Config`] in the ring, and so on disks and in gossip.

use super::Ring;
use crate::config::{Config, Coordination, HintHolder, ReadFanout};

/// The settings that a deserialised ring has. They are written again, and pass to the rings that follow from it, since the
/// [`Config`] that was stored with such a disk lacks them.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub(super) struct StoredRouting {
    pub(super) read_fanout: Option<ReadFanout>,
    pub(super) coordinator: Option<Coordination>,
    pub(super) hint_holder: Option<HintHolder>,
}

impl Ring {
    /// Gives `config` the settings that were stored in this ring, if any.
    pub(crate) fn apply_stored_routing(&self, config: &mut Config) {
        let StoredRouting { read_fanout, coordinator, hint_holder } = self.stored_routing;
        config.read_fanout = read_fanout.unwrap_or(config.read_fanout);
        config.coordinator = coordinator.unwrap_or(config.coordinator);
        config.hint_holder = hint_holder.unwrap_or(config.hint_holder);
    }
}
