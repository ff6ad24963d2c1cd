//! Manual actions on one message: deliver, drop, hold, release or duplicate it.
//!
//! Such an action takes its random numbers from the generator for duplicates, so that the delays of all other messages stay the
//! same.

use super::{Draft, Due, Held, Packet, Rank, World};
use crate::history::trace::{Loss, Travel};
use crate::model::act::Deed;
use crate::model::references::MessageId;
use std::hash::Hash;

impl World {
    /// Checks that the action `deed` can be applied to the message `id` at this moment.
    ///
    /// # Errors
    /// A sentence that says why the action is impossible.
    pub(crate) fn admits(&self, id: MessageId, deed: Deed) -> Result<(), String> {
        let held = self.held.iter().any(|held| held.id == id);
        match deed {
            _ if self.packet(id).is_none() => Err(format!(
                "Message {} is not in flight here: it has arrived, or was lost, or is not sent yet.",
                id.0
            )),
            Deed::Hold if held => Err(format!("Message {} is held already.", id.0)),
            Deed::Release if !held => Err(format!("Message {} is not held: it is on its way.", id.0)),
            Deed::Deliver | Deed::Drop | Deed::Hold | Deed::Release | Deed::Duplicate => Ok(()),
        }
    }

    pub(super) fn do_to_message(&mut self, id: MessageId, deed: Deed, draft: &mut Draft<'_>) {
        if self.admits(id, deed).is_err() {
            return;
        }
        if deed == Deed::Duplicate {
            if let Some(packet) = self.packet(id).cloned() {
                self.post(packet, Some(id), draft);
            }
            return;
        }
        let position = self.position + 1;
        let Some(message) = self.take_out(id) else { return };
        match deed {
            Deed::Deliver => self.deliver_now(message, draft),
            Deed::Drop => draft.arrived(id, position, Some(Loss::Dropped)),
            Deed::Hold => {
                if let Some(log) = &mut draft.log {
                    log.halted(id, position);
                }
                self.held.push(Held { alone: true, is_copy: true, ..message });
            }
            Deed::Release => self.depart(Held { is_copy: true, ..message }, draft),
            Deed::Duplicate => {}
        }
    }

    /// A message that is in flight or held.
    fn packet(&self, id: MessageId) -> Option<&Packet> {
        let held = self.held.iter().find(|held| held.id == id).map(|held| &held.packet);
        held.or_else(|| {
            self.queue.iter().find_map(|due| match due {
                Due::Arrival(one, packet, _) if *one == id => Some(packet),
                Due::Arrival(..)
                | Due::Step(_)
                | Due::Load(_)
                | Due::SecondPass(_)
                | Due::Waited(..)
                | Due::Turn(_) => None,
            })
        })
    }

    /// Takes out a message that is in flight or held.
    fn take_out(&mut self, id: MessageId) -> Option<Held> {
        if let Some(at) = self.held.iter().position(|held| held.id == id) {
            return Some(self.held.remove(at));
        }
        let due = self.queue.take_out(|due| matches!(due, Due::Arrival(one, ..) if *one == id)).pop()?;
        let Due::Arrival(id, packet, lost) = due else { return None };
        Some(Held { id, packet, lost, is_copy: true, alone: false })
    }

    /// Makes a message the next thing that arrives. It is no longer lost by chance, but still by a cut, and a corrupted
    /// message stays corrupted.
    fn deliver_now(&mut self, message: Held, draft: &mut Draft<'_>) {
        let Held { id, packet, lost, .. } = message;
        let lost = lost.filter(|loss| !matches!(loss, Loss::Chance | Loss::Dropped));
        let travel = Travel { from: self.now, from_at: self.position + 1, due: self.now };
        (id, travel, lost).hash(&mut self.digest);
        if let Some(log) = &mut draft.log {
            log.delivered_manually(id, travel);
        }
        self.sequence += 1;
        self.queue.insert(self.now, Rank::Manual, self.sequence, Due::Arrival(id, packet, lost));
    }
}
