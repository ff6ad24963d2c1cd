//! Requests that failed although the trace shows that they could have succeeded. These checks guard the coordinator's rules. They
//! are no properties of the store, and read nothing but the trace.

use crate::check::loses_disk;
use crate::check::noted::noted;
use crate::history::trace::{Decline, Event, Op, OpEnd, Trace, What};
use crate::model::act::Act;
use crate::model::references::OpOutcome;
use crate::model::setup::Setup;
use ringside_core::node::message::Unserved;
use ringside_core::{Change, Config, Kind, Level, NodeId, Note, PendingAcks, Quorum};
use std::collections::BTreeSet;

/// A request whose timeout expired at the node that coordinated it, or was to forward it.
struct Expired<'a> {
    setup: &'a Setup,
    trace: &'a Trace,
    op: &'a Op,
    end: &'a OpEnd,
    node: NodeId,
    /// The settings, which did not change while it was in flight.
    config: Config,
}

/// The first request that failed needlessly, as a clause. The check that a declined request is sent again to the new owner
/// applies only if any node coordinates.
pub(super) fn needless_failure(setup: &Setup, trace: &Trace) -> Option<String> {
    let mut expired = trace.requests().iter().filter_map(|op| Expired::of(setup, trace, op));
    expired.find_map(|request| {
        let why = request.shared_a_slot().or_else(|| request.gave_away_a_fallback());
        let why =
            why.or_else(|| setup.config.any_node_coordinates().then(|| request.ignored_the_new_ring())?)?;
        Some(format!("{} timed out, although {why}", request.op.id))
    })
}

impl<'a> Expired<'a> {
    fn of(setup: &'a Setup, trace: &'a Trace, op: &'a Op) -> Option<Self> {
        let end = op.end.as_ref().filter(|end| end.outcome != OpOutcome::Ok)?;
        let What::Woke(node, _) = trace.event(end.position)?.what else { return None };
        let mut config = setup.config.clone();
        for (position, event) in trace.acts().take_while(|(position, _)| *position <= end.position) {
            if let Some(Act::Set(change)) = event.act() {
                if position > op.start_at {
                    return None;
                }
                config = change.apply(&config);
            }
        }
        Some(Self { setup, trace, op, end, node, config })
    }

    /// The trace notes that `self.node` made while the request was in flight, each with its position.
    fn notes(&self) -> impl Iterator<Item = (u64, &'a Note)> {
        let notes = noted(self.trace, self.op.start_at - 1, self.end.position);
        notes.filter(|(_, node, _)| *node == self.node).map(|(position, _, note)| (position, note))
    }

    /// The request's fallbacks, in the order in which they were chosen: the position in the trace, the fallback, the owner that
    /// it stands in for, and whether its response counts towards the quorum.
    fn fallbacks(&self) -> impl Iterator<Item = (u64, NodeId, NodeId, bool)> {
        self.notes().filter_map(|(position, note)| {
            let Note::StandsIn { request, fallback, owner, counts, .. } = *note else { return None };
            (request == self.op.request).then_some((position, fallback, owner, counts))
        })
    }

    /// The owners in the datacenter of `node` for which neither their own response nor a fallback's had counted when the request
    /// ended. Empty unless the consistency level still needed a response from that datacenter.
    fn open_slots_near(&self, node: NodeId) -> Vec<NodeId> {
        let is_near = |other: &NodeId| self.setup.centre(*other) == self.setup.centre(node);
        let level = self.trace.level(self.setup, self.op);
        let lacks = if level == Level::EachQuorum {
            let centre = self.setup.centres.iter().find(|centre| centre.nodes.contains(&node));
            let counted = self.end.replies.iter().filter(|other| is_near(other)).count();
            centre.is_none_or(|centre| counted < level.of(centre.copies) as usize)
        } else {
            !level.is_local() || is_near(&self.node)
        };
        let silent = self.notes().find_map(|(_, note)| {
            let Note::Finished { request, silent } = note else { return None };
            (*request == self.op.request).then_some(silent)
        });
        silent.into_iter().flatten().copied().filter(|owner| lacks && is_near(owner)).collect()
    }

    /// Detects that a write's coordinator stood in for an owner that also acked, so two acks counted as one, while another owner
    /// had no response counted.
    fn shared_a_slot(&self) -> Option<String> {
        let (_, _, owner, _) =
            self.fallbacks().filter(|(_, fallback, _, counts)| *fallback == self.node && *counts).last()?;
        let acks = |note: &Note| matches!(note, Note::NotCounted { request, from, .. } if (*request, *from) == (self.op.request, owner));
        let has_shared = self.op.kind.is_write()
            && self.end.replies.contains(&self.node)
            && self.notes().any(|(_, note)| acks(note));
        let open = *self.open_slots_near(self.node).first().filter(|_| has_shared)?;
        let [node, owner, open] = [self.node, owner, open].map(|node| self.setup.name(node));
        Some(format!(
            "{node} and {owner} had both stored it, and {node} could have stood in for {open} instead"
        ))
    }

    /// Detects that a spare node got a hint for an owner in another datacenter as the write began, so that an owner in the spare
    /// node's own datacenter was left without a fallback.
    fn gave_away_a_fallback(&self) -> Option<String> {
        let (_, began) = self.op.coordinator.filter(|_| self.config.quorum == Quorum::Sloppy)?;
        let has_fallback =
            |open: &NodeId| self.fallbacks().any(|(_, _, owner, counts)| owner == *open && counts);
        let mut far = self.fallbacks().filter(|(position, _, _, counts)| *position == began && !counts);
        far.find_map(|(_, spare, owner, _)| {
            let open = self.open_slots_near(spare).into_iter().find(|open| !has_fallback(open))?;
            let [spare, owner, open] = [spare, owner, open].map(|node| self.setup.name(node));
            Some(format!("{spare} could have stood in for {open}; it was given a hint for {owner}, which does not count"))
        })
    }

    /// An owner declined since its range had moved, and the node that asked did nothing once it knew the new ring.
    fn ignored_the_new_ring(&self) -> Option<String> {
        let is_probing = self.op.coordinator.is_none();
        let is_of_this_phase = |decline: &Decline| decline.read == (is_probing || !self.op.kind.is_write());
        let all = || {
            self.trace.declines(self.op).filter(|decline| {
                decline.to == self.node && decline.why == Unserved::Moved && is_of_this_phase(decline)
            })
        };
        // A duplicate of a decline says nothing new: the node has to act on the first.
        let is_repeated = |decline: &Decline| {
            all().any(|first| {
                (first.from, first.epoch) == (decline.from, decline.epoch)
                    && first.position < decline.position
            })
        };
        // A write also goes to pending owners. One that declines, as after an aborted change, leaves no slot to fill.
        let is_of_owner = |decline: &Decline| {
            let owners = self.trace.preference(self.op, decline.position - 1);
            owners.is_none_or(|owners| owners.contains(&decline.from))
        };
        let mut declines = all().filter(|decline| !is_repeated(decline) && is_of_owner(decline));
        // A fallback may have filled the slot, or hold the place of the new owner. A pending owner may have counted already.
        if self.fallbacks().next().is_some() || self.config.pending_acks == PendingAcks::Count {
            return None;
        }
        declines.find_map(|decline| {
            let knowledge = Knowledge::of(self, decline)?;
            let has_acted = self.has_acted_since(decline.position.max(knowledge.since));
            let has_excuse = !knowledge.has_successor || (is_probing && knowledge.distrusts);
            (decline.position < self.end.position && !has_acted && !has_excuse).then(|| {
                let [node, declined] = [self.node, decline.from].map(|node| self.setup.name(node));
                format!("{node} knew the new ring after {declined} had declined, and could have asked the new owner")
            })
        })
    }

    /// Whether, at or after position `since`, the request's node has sent a read or write, or has assigned a new owner to the
    /// request.
    fn has_acted_since(&self, since: u64) -> bool {
        let mut sent = self.op.sent.iter().map(|id| self.trace.message(*id));
        let reassigns =
            |note: &Note| matches!(note, Note::Coordinates { request, .. } if *request == self.op.request);
        sent.any(|message| {
            message.sent_at >= since && matches!(message.envelope.message.kind(), Kind::Read | Kind::Write)
        }) || self.notes().any(|(position, note)| position >= since && reassigns(note))
    }
}

/// What the node that handled a request knew once it had learned the newer ring of a node that declined the request.
struct Knowledge {
    /// The position at which it learned that ring.
    since: u64,
    /// Whether enough members remained for another to own the key.
    has_successor: bool,
    /// Whether it suspected or avoided any node, which it would not probe.
    distrusts: bool,
}

impl Knowledge {
    /// Reconstructs that knowledge from the trace. `None` if the node did not learn the newer ring before the request timed out.
    fn of(request: &Expired<'_>, decline: Decline) -> Option<Self> {
        let Expired { setup, trace, end, node, config, .. } = request;
        // A node forgets the ring with its disk.
        let forgets = |(position, event): &(u64, &Event)| {
            *position < end.position
                && matches!(event.act(), Some(act) if loses_disk(setup, act) == Some(*node))
        };
        let forgot = trace.acts().rfind(forgets).map_or(0, |(position, _)| position);
        let mut members: BTreeSet<NodeId> = setup.founding().collect();
        let (mut suspected, mut avoided) = (BTreeSet::new(), BTreeSet::new());
        let (mut since, mut epochs, mut has_changed_n) = (None, 0, false);
        for (position, at, note) in noted(trace, 0, end.position - 1) {
            if since.is_some_and(|since: u64| position > since.max(decline.position)) {
                break;
            }
            if let Note::Switched { epoch, change } = note {
                if *epoch > epochs {
                    epochs = *epoch;
                    has_changed_n |= matches!(change, Change::Replicas(_));
                    apply(&mut members, change);
                }
                if at == *node && *epoch >= decline.epoch && position > forgot {
                    since.get_or_insert(position);
                }
            }
            if at != *node {
                continue;
            }
            if let Note::Suspects { member, .. } = note {
                suspected.insert(*member);
            } else if let Note::Trusts { member, .. } = note {
                suspected.remove(member);
            } else if let Note::Avoids { member, .. } = note {
                avoided.insert(*member);
            } else if let Note::HeardAgain { member, .. } = note {
                avoided.remove(member);
            }
        }
        let centre = setup.centres.iter().find(|centre| centre.nodes.contains(&decline.from));
        let remaining =
            members.iter().filter(|member| centre.is_none_or(|centre| centre.nodes.contains(member))).count();
        let copies = centre.map_or(config.n, |centre| centre.copies) as usize;
        Some(Self {
            since: since?,
            has_successor: remaining >= copies && !has_changed_n && config.n == setup.config.n,
            distrusts: !suspected.is_empty() || !avoided.is_empty(),
        })
    }
}

fn apply(members: &mut BTreeSet<NodeId>, change: &Change) {
    members.retain(|member| *change != Change::Leave(*member) && !change.dead().contains(member));
    if let Change::Join(new) | Change::Replace { new, .. } = change {
        members.insert(new.node);
    }
}

#[cfg(test)]
mod tests;
