//! Why a get repairs a replica: the replica's outdated version, and the version that replaces it.

use super::{delivery, writes};
use crate::View;
use ringside_core::{Kind, Message, NodeId, Siblings};
use ringside_sim::Op;

/// One read repair: a replica has replied with the version `old`, and is sent the version `new`, which supersedes it.
pub(crate) struct Mending<'a> {
    pub(crate) replica: NodeId,
    pub(crate) old: &'a Op,
    pub(crate) new: &'a Op,
}

impl<'a> Mending<'a> {
    /// The first read repair that a get has sent so far. `None` unless the replica's reply and the repair each have exactly one
    /// version, and the repair's supersedes the replica's.
    pub(crate) fn of(view: &View<'a>, get: &'a Op) -> Option<Self> {
        let only = |versions: &Siblings| {
            writes::made(view.trace(), versions).next().filter(|_| versions.versions().len() == 1)
        };
        let repair = &delivery::sent(view, get, Kind::Repair).next()?.envelope;
        let reply =
            delivery::sent(view, get, Kind::ReadReply).find(|reply| reply.envelope.from == repair.to)?;
        let Message::ReadReply { versions, .. } = &reply.envelope.message else { return None };
        let old = only(versions)?;
        let new = only(delivery::carried(&repair.message, &get.key)?)?;
        view.recording.write_order().supersedes(new, old).then_some(Self { replica: repair.to, old, new })
    }
}
