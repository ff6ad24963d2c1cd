//! Message delivery: sending, duplication, holds, delays, loss and arrival.

use super::detail::{Detail, UNRECORDED};
use super::host::Waiting;
use super::{Draft, Due, Held, Packet, Rank, World};
use crate::history::links::MessageFault;
use crate::history::trace::{Loss, Trace, Travel, What};
use crate::model::act::Matcher;
use crate::model::references::MessageId;
use ringside_core::{Envelope, Input, Kind, Span, Wake};
use std::hash::Hash;
use std::sync::Arc;

/// No message takes longer, however slow the nodes at its ends are.
const LONGEST: Span = Span::from_secs(3_600);

impl World {
    /// A message arrives, unless its link is cut or its receiver is down. At a paused receiver it waits. Any other
    /// receiver discards it if it has expired, and queues or sheds it if it is busy.
    pub(super) fn arrive(
        &mut self,
        id: MessageId,
        packet: Packet,
        lost: Option<Loss>,
        log: Option<&mut Trace>,
    ) {
        let Envelope { from, to, .. } = packet.envelope;
        let host = &self.hosts[to.index()];
        let cut = self.links.cut(from, to).then_some(Loss::Cut);
        let down = host.node.is_none().then_some(Loss::Down);
        // Corruption is the last cause of loss to consider: only a receiver that the message reaches can notice a wrong checksum.
        let noticed = lost.filter(|loss| *loss == Loss::Corrupted);
        let lost = lost.filter(|loss| *loss != Loss::Corrupted).or(cut).or(down).or(noticed);
        let lost = lost.or_else(|| (!host.paused && self.has_expired(&packet)).then_some(Loss::Expired));
        let waits = lost.is_none() && host.paused;
        let is_work = lost.is_none() && !waits && self.is_work(&packet.envelope.message);
        if is_work && self.is_busy(to) {
            return self.queue_or_shed(to, Waiting::Message(id, packet), log);
        }
        let what = match lost {
            // An unrecorded message has no id to refer to, so its arrival is logged as a plain wake-up of the receiver.
            _ if id == UNRECORDED => What::Woke(to, Wake::Gossip),
            Some(loss) => What::Lost(id, loss),
            None if waits => What::Waits(id),
            None => What::Delivered(id),
        };
        let mut draft = Draft::new(self.now, what, log);
        if is_work {
            self.begin_work(to, draft.log.as_deref_mut());
        }
        if waits {
            Arc::make_mut(&mut self.hosts[to.index()]).inbox.push(Waiting::Message(id, packet));
        } else {
            draft.arrived(id, self.position + 1, lost);
            if lost.is_none() {
                self.handle(to, Input::Delivered(packet.envelope), &mut draft);
            }
        }
        self.finish(draft);
    }

    /// A node sends a message; the network may duplicate it.
    pub(super) fn send(&mut self, envelope: Envelope, draft: &mut Draft<'_>) {
        if let Some(direct) = &mut self.direct {
            return direct.push(envelope);
        }
        let (kind, from, to) = (envelope.message.kind(), envelope.from, envelope.to);
        let by_chance = self.copies.chance(self.network.duplicate);
        let twice = self.links.takes(MessageFault::Duplicate, kind, from, to) || by_chance;
        let packet = Packet { envelope, sent: self.now };
        let copy = twice.then(|| packet.clone());
        let id = self.post(packet, None, draft);
        if let Some(copy) = copy {
            self.post(copy, Some(id), draft);
        }
    }

    /// Resends the last `count` messages that match, in the order in which they were first sent. Duplicates and earlier replays
    /// are not candidates.
    pub(super) fn replay(&mut self, matcher: &Matcher, count: u32, draft: &mut Draft<'_>) {
        let sent = self.sent.iter().flat_map(|sent| sent.iter().rev());
        let meant = sent
            .filter(|(_, Packet { envelope, .. })| {
                matcher.matches(envelope.message.kind(), envelope.from, envelope.to)
            })
            .take(count as usize);
        let mut again: Vec<(MessageId, Packet)> = meant.map(|(id, sent)| (*id, sent.clone())).collect();
        again.reverse();
        for (id, packet) in again {
            self.post(packet, Some(id), draft);
        }
    }

    /// Gives a message, original or copy, its number, and sends it on its way unless it is held.
    pub(super) fn post(
        &mut self,
        packet: Packet,
        copy_of: Option<MessageId>,
        draft: &mut Draft<'_>,
    ) -> MessageId {
        let envelope = &packet.envelope;
        let (kind, from, to) = (envelope.message.kind(), envelope.from, envelope.to);
        let id = if self.detail.numbers_message(kind) {
            self.record(envelope, copy_of, draft)
        } else {
            UNRECORDED
        };
        let is_copy = copy_of.is_some();
        if let Some(sent) = self.sent.as_mut().filter(|_| !is_copy) {
            sent.insert_mut(id, packet.clone());
        }
        let dropped = self.links.takes(MessageFault::Drop, kind, from, to);
        let corrupted = !dropped && self.links.takes(MessageFault::Corrupt, kind, from, to);
        let lost = if dropped { Some(Loss::Dropped) } else { corrupted.then_some(Loss::Corrupted) };
        let message = Held { id, packet, lost, is_copy, alone: false };
        if !dropped && self.links.holds(kind, from, to) {
            self.held.push(message);
        } else {
            self.depart(message, draft);
        }
        id
    }

    fn record(
        &mut self,
        envelope: &Envelope,
        copy_of: Option<MessageId>,
        draft: &mut Draft<'_>,
    ) -> MessageId {
        let id = MessageId(self.messages);
        self.messages += 1;
        if self.detail != Detail::Nothing {
            draft.sent.push(id);
        }
        if self.detail == Detail::Full {
            envelope.hash(&mut self.digest);
        }
        if let Some(log) = &mut draft.log {
            log.sent(envelope, copy_of, self.now, self.position + 1);
        }
        id
    }

    /// Sends a message on its way. A lost message is queued, too: it counts as lost when it would have arrived.
    pub(super) fn depart(&mut self, message: Held, draft: &mut Draft<'_>) {
        let Held { id, packet, lost, is_copy, alone: _ } = message;
        let envelope = &packet.envelope;
        let (kind, from, to) = (envelope.message.kind(), envelope.from, envelope.to);
        let network = &self.network;
        let write = kind == Kind::Write;
        let between = self.scenario.setup.delay_between(from, to);
        let delay = self.links.delay(network, between, (kind, from, to));
        let loss = self.links.loss(network, from, to);
        let (takes, unlucky) = if is_copy {
            (delay.sample(write, &mut self.copies), self.copies.chance(loss))
        } else {
            (delay.sample(write, &mut self.delays), self.losses.chance(loss))
        };
        let takes = takes.times(self.links.factor(from, to)).min(LONGEST);
        let cut = self.links.cut(from, to).then_some(Loss::Cut);
        let chance = unlucky.then_some(Loss::Chance);
        // A corrupted message that is also lost on its way never arrives, so it counts as lost on its way.
        let lost =
            if lost == Some(Loss::Corrupted) { cut.or(chance).or(lost) } else { lost.or(cut).or(chance) };
        let travel = Travel { from: self.now, from_at: self.position + 1, due: self.now + takes };
        self.longest_delay = self.longest_delay.max(takes);
        if self.detail == Detail::Full {
            (id, travel, lost).hash(&mut self.digest);
        }
        if id != UNRECORDED
            && let Some(log) = &mut draft.log
        {
            log.departed(id, travel);
        }
        self.sequence += 1;
        self.queue.insert(travel.due, Rank::Message, self.sequence, Due::Arrival(id, packet, lost));
    }

    /// Releases the held messages that no hold rule covers any more. A message that was held individually must also match
    /// `matcher`.
    pub(super) fn release_held(&mut self, matcher: &Matcher, draft: &mut Draft<'_>) {
        for message in std::mem::take(&mut self.held) {
            let Envelope { from, to, .. } = message.packet.envelope;
            let kind = message.packet.envelope.message.kind();
            let kept = message.alone && !matcher.matches(kind, from, to);
            if kept || self.links.holds(kind, from, to) {
                self.held.push(message);
            } else {
                self.depart(message, draft);
            }
        }
    }
}
