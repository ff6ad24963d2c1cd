//! The repairs that an operator asks for.
//!
//! An exchange compares two nodes. To [cover all replicas](crate::Setup::repairs_all_replicas), a repair makes two passes: in the
//! first its node collects what any peer has, and in the second it gives that to the others. Exchanges are stateless, so it is the
//! operator's tool that waits for the first pass to end.

use super::host::Waiting;
use super::{Draft, Due, Rank, World};
use crate::history::peers::unreachable_peers;
use crate::history::trace::{Trace, What};
use ringside_core::node::store::Store;
use ringside_core::{Actor, Input, Message, NodeId, Wake};

/// A repair whose first pass has yet to end.
#[derive(Clone, Debug)]
pub(super) struct FirstPass {
    by: Actor,
    /// The node's data as the repair began. If that is unchanged at the end, every peer has it already.
    before: Store,
}

impl World {
    pub(super) fn repair(&mut self, id: NodeId, draft: &mut Draft<'_>) {
        if self.scenario.setup.repairs_all_replicas() {
            let Some(node) = self.node(id).filter(|_| unreachable_peers(self, id).is_empty()) else { return };
            // Repairs of one node that overlap share their second pass.
            if self.first_passes.iter().all(|pass| pass.by != node.actor()) {
                self.first_passes.push(FirstPass { by: node.actor(), before: node.store().clone() });
            }
        }
        self.handle(id, Input::Repair, draft);
    }

    /// Schedules the second pass of each repair whose first has ended. A repair ends with a crash of its node, and waits during a pause.
    pub(super) fn schedule_second_passes(&mut self) {
        for pass in std::mem::take(&mut self.first_passes) {
            let host = &self.hosts[pass.by.node.index()];
            let Some(node) = host.node.as_ref().filter(|node| node.actor() == pass.by) else { continue };
            if host.paused || self.has_exchanges_of(pass.by) {
                self.first_passes.push(pass);
            } else if *node.store() != pass.before {
                self.sequence += 1;
                self.queue.insert(self.now, Rank::Manual, self.sequence, Due::SecondPass(pass.by.node));
            }
        }
    }

    pub(super) fn second_pass(&mut self, id: NodeId, log: Option<&mut Trace>) {
        let mut draft = Draft::new(self.now, What::Woke(id, Wake::SecondPass), log);
        self.handle(id, Input::Repair, &mut draft);
        self.finish(draft);
    }

    /// Whether a second pass is about to begin.
    pub(crate) fn has_second_pass_due(&self) -> bool {
        self.queue.iter().any(|due| matches!(due, Due::SecondPass(_)))
    }

    /// Whether a message of a repair by this actor is in flight, held, or waiting at a paused node.
    fn has_exchanges_of(&self, actor: Actor) -> bool {
        let resumed = self
            .queue
            .iter()
            .filter_map(|due| if let Due::Waited(_, waiting) = due { Some(waiting) } else { None });
        let waiting = self
            .hosts
            .iter()
            .flat_map(|host| host.inbox.iter().chain(host.work.iter()))
            .chain(resumed)
            .filter_map(|waiting| match waiting {
                Waiting::Message(_, packet) => Some(packet),
                Waiting::Asked(..) => None,
            });
        let delayed = self.held.iter().map(|held| &held.packet).chain(waiting);
        self.in_flight().chain(delayed.map(|packet| &packet.envelope.message)).any(
            |message| matches!(message, Message::Merkle { exchange, .. } if exchange.asked && exchange.by == actor),
        )
    }
}
