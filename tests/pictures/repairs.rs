//! Rules for what is said of read repair, hinted handoff, anti-entropy and range transfers.

use ringside_core::{Envelope, Key, Kind, Message, NodeId, Note, RequestId, Transfer};
use ringside_scene::Scene;
use ringside_sim::{MessageId, Op, What};

use super::reading::{Reading, replies, succeeded, value};
use super::statement::{Rule, Subject};
use super::verdicts::wins;

/// The lines of the Merkle view about the harm of its exchange.
pub(crate) const ALARMS: &[Rule] = &[
    ("✕ The deleted {} came back", |s, said| {
        Some(s.writes(said[0]).iter().any(|put| all(s.reading).any(|it| it.resurrects(put))))
    }),
    ("✕ The acknowledged {} was discarded", |s, said| {
        let writes = s.writes(if said[0] == "delete" { "the delete" } else { said[0] });
        Some(writes.iter().any(|write| all(s.reading).any(|it| it.discards(write))))
    }),
];

pub(crate) const RULES: &[Rule] = &[
    ("Read repair discarded {} at {}: {}", |s, said| Some(discarded(s, Kind::Repair, said))),
    ("Hinted handoff discarded {} at {}: {}", |s, said| Some(discarded(s, Kind::Hint, said))),
    ("Anti-entropy discarded {} at {}: {}", |s, said| Some(discarded(s, Kind::Merkle, said))),
    ("A range transfer discarded {} at {}: {}", |s, said| Some(discarded(s, Kind::Transfer, said))),
    ("{} brought the deleted {} back to {}", |s, said| {
        let kind = match said[0] {
            "Read repair" => Kind::Repair,
            "Hinted handoff" => Kind::Hint,
            "Anti-entropy" => Kind::Merkle,
            "A range transfer" => Kind::Transfer,
            _ => return None,
        };
        let put = *s.writes(said[1]).first()?;
        s.all(said[2].trim_end_matches('.'), |node| {
            arrivals(s.reading, kind, node).any(|arrival| arrival.resurrects(put))
        })
    }),
    ("Hints {} replayed from {}.", |s, said| {
        let by = if said[0] == "were" { s.reading.now.position } else { u64::MAX };
        let is_delivered = |way: &str| {
            let (from, to) = way.split_once(" to ")?;
            let ends = [s.node(from)?, s.node(to)?];
            Some(s.reading.run.trace().messages().iter().any(|sent| {
                sent.envelope.message.kind() == Kind::Hint
                    && [sent.envelope.from, sent.envelope.to] == ends
                    && sent.fate.is_some_and(|fate| fate.lost.is_none() && fate.position <= by)
            }))
        };
        Some(said[1].replace(" and ", ", ").split(", ").all(|way| is_delivered(way) == Some(true)))
    }),
    ("That updated {}.", |s, said| s.all(said[0], |node| has_changed(s.reading, Kind::Hint, node))),
    ("Read repair had already brought {} the write that it missed.", |s, said| {
        Some(has_changed(s.reading, Kind::Repair, s.node(said[0])?))
    }),
    ("Although acknowledged, {} is lost.", |s, said| {
        Some(s.writes(said[0]).iter().any(|write| is_lost(s, write)))
    }),
    ("The discarded write was acknowledged.", |s, _| {
        let mut positions = s.reading.events().map(|(position, _)| position);
        Some(positions.any(|position| Arrival::at(s.reading, position).is_some_and(|it| it.does_harm())))
    }),
    ("Fresh read: after read repair, the deleted {} is back.", |s, said| {
        let (get, put) = (s.op?, *s.writes(said[0]).first()?);
        Some(
            s.reading.missed(get).is_empty() && of_get(s.reading, get).any(|arrival| arrival.resurrects(put)),
        )
    }),
    ("Fresh read: after read repair, {}.", |s, said| {
        let (shown, fate) = said[0].rsplit_once(" is ")?;
        let (get, writes) = (s.op?, s.writes(shown));
        let is_harmed = |write: &&Op| {
            let is_discarded = of_get(s.reading, get).any(|arrival| arrival.discards(write));
            is_discarded && (fate == "lost") == is_lost(s, write)
        };
        Some(s.reading.missed(get).is_empty() && writes.iter().any(is_harmed))
    }),
    ("Fresh read: {} supersedes {}, which {} sent.", |s, said| {
        let (get, node, reading) = (s.op?, s.node(said[2])?, s.reading);
        let replies = reading.messages(get, Kind::ReadReply);
        let reply = replies.iter().find(|reply| reply.envelope.from == node)?;
        let Message::ReadReply { versions, .. } = &reply.envelope.message else { return None };
        let [old] = reading.writers(Some(versions))[..] else { return None };
        let is_sent_back =
            reading.messages(get, Kind::Repair).iter().any(|repair| repair.envelope.to == node);
        let is_newer = s.writes(said[0]).iter().any(|new| reading.supersedes(new, old));
        Some(reading.missed(get).is_empty() && s.writes(said[1]).contains(&old) && is_newer && is_sent_back)
    }),
    ("Read repair updated {}", |s, said| {
        let get = s.op?;
        let is_harmless = of_get(s.reading, get).all(|arrival| !arrival.does_harm());
        let is_updated = |node| {
            let mut there = of_get(s.reading, get).filter(|arrival| arrival.node == node);
            there.any(|arrival| s.reading.changes(arrival.position, node, &get.key))
        };
        Some(is_harmless && s.all(said[0].trim_end_matches('.'), is_updated)?)
    }),
    ("{} sent {} {}the {} that differed.", |s, said| {
        let (from, to) = (s.node(said[0])?, s.node(said[1])?);
        let sends = |note: &Note| matches!(note, Note::KeysSent { to: receiver, .. } if *receiver == to);
        let is_from_there = |id: &MessageId| s.reading.run.trace().message(*id).envelope.from == from;
        let mut events = s.reading.events().map(|(_, event)| event);
        Some(events.any(|event| event.notes.iter().any(sends) && event.sent.iter().any(is_from_there)))
    }),
    ("The hashes led to {}, in the leaf from {} to {}.", |s, said| {
        let key = Key::new(said[0]);
        let ring = s.reading.now.plan.ring();
        let options = ring.options();
        let leaf_at =
            |position: &u64| position * u64::from(ring.merkle().leaves()) / options.size().unwrap_or(1);
        let mut own = (0..options.size()?).filter(|position| leaf_at(position) == u64::from(ring.leaf(&key)));
        let is_alone = |note: &Note| matches!(note, Note::KeysSent { keys, .. } if *keys == [key.clone()]);
        let was_sent = s.reading.events().any(|(_, event)| event.notes.iter().any(is_alone));
        Some(
            was_sent && options.number(own.next()?) == said[1] && options.number(own.next_back()?) == said[2],
        )
    }),
    ("The write changed {} of {} hashes at {}.", |s, said| {
        let write = s.op?;
        let shape = s.reading.now.plan.ring().merkle();
        let levels = (0..=shape.depth()).map(|depth| shape.width().pow(depth));
        let counts = [levels.clone().count().to_string(), levels.sum::<u32>().to_string()];
        Some(
            counts == said[..2]
                && s.all(said[2], |node| s.reading.stored(node, &write.key).contains(&write))?,
        )
    }),
    ("After the repair, the root hashes match.", |s, _| {
        let agree = |arrival: Arrival<'_>| {
            let What::Delivered(id) = s.reading.events().find(|(at, _)| *at == arrival.position)?.1.what
            else {
                return None;
            };
            let pair = [s.reading.run.trace().message(id).envelope.from, arrival.node];
            let then = Reading::at(s.reading.run, arrival.position);
            let mut shared =
                keys(s.reading).filter(|key| pair.iter().all(|node| then.replicas(key).contains(node)));
            let is_repair = keys(s.reading).any(|key| s.reading.changes(arrival.position, arrival.node, key));
            Some(is_repair && shared.all(|key| then.stored(pair[0], key) == then.stored(pair[1], key)))
        };
        Some(
            all(s.reading)
                .filter(|arrival| arrival.kind == Kind::Merkle)
                .any(|arrival| agree(arrival) == Some(true)),
        )
    }),
    ("No read repair took place", |s, _| {
        let get = s.op?;
        Some(!of_get(s.reading, get).any(|it| s.reading.changes(it.position, it.node, &get.key)))
    }),
    ("{} now has the write{} it missed.", |s, said| {
        let arrival = Arrival::at(s.reading, s.reading.now.position)?;
        let node = s.node(said[0])?;
        let is_changed = keys(s.reading).any(|key| s.reading.changes(arrival.position, node, key));
        Some(is_changed && !arrival.does_harm())
    }),
    ("That changed nothing at {}.", |s, said| {
        let arrival = Arrival::at(s.reading, s.reading.now.position)?;
        let node = s.node(said[0])?;
        let is_changed = keys(s.reading).any(|key| s.reading.changes(arrival.position, node, key));
        Some(!is_changed && !arrival.does_harm())
    }),
    ("The quorums did not overlap, but {} had brought {} to {}.", |s, said| {
        let (get, node) = (s.op?, s.node(said[2])?);
        let kinds = [
            ("read repair", Kind::Repair),
            ("hinted handoff", Kind::Hint),
            ("anti-entropy", Kind::Merkle),
            ("a range transfer", Kind::Transfer),
        ];
        let (_, kind) = kinds.into_iter().find(|(name, _)| *name == said[0])?;
        let was_brought = |put: &Op| {
            let mut arrivals = (put.start_at..get.start_at).filter_map(|at| Arrival::at(s.reading, at));
            arrivals.any(|it| {
                (it.kind, it.node) == (kind, node)
                    && !it.stored_before(&get.key).contains(&put)
                    && it.stored_after(&get.key).contains(&put)
            })
        };
        let is_disjoint = |put: &Op| replies(put).iter().all(|acked| !replies(get).contains(acked));
        let puts = s.writes(said[1]);
        Some(replies(get).contains(&node) && puts.into_iter().any(|put| is_disjoint(put) && was_brought(put)))
    }),
];

/// A fault if the beat's own event does harm, and its caption is silent about that. `reading` is at the beat.
pub(crate) fn untold(scene: &Scene<'_>, reading: &Reading<'_>) -> Option<String> {
    let arrival = Arrival::at(reading, reading.now.position)?;
    let caption = scene.caption().whole();
    let is_told = caption.contains(" discarded ") || caption.contains(" brought the deleted ");
    (arrival.does_harm() && !is_told).then(|| format!("{caption:?} leaves out the harm"))
}

/// An event that can repair a replica.
struct Arrival<'a> {
    reading: &'a Reading<'a>,
    position: u64,
    node: NodeId,
    kind: Kind,
    request: Option<RequestId>,
    /// `None` if a coordinator repairs its own copy.
    message: Option<&'a Message>,
}

impl<'a> Arrival<'a> {
    fn at(reading: &'a Reading<'a>, position: u64) -> Option<Self> {
        let (trace, (_, event)) = (reading.run.trace(), reading.events().find(|(at, _)| *at == position)?);
        for note in &event.notes {
            if let Note::Repairs { request, to: node, .. } = *note
                && trace.op(request)?.coordinator?.0 == node
            {
                let request = Some(request);
                return Some(Self { reading, position, node, kind: Kind::Repair, request, message: None });
            }
        }
        let What::Delivered(id) = event.what else { return None };
        let Envelope { to: node, ref message, .. } = trace.message(id).envelope;
        let (kind, request) = (message.kind(), message.request());
        let can_repair = matches!(kind, Kind::Repair | Kind::Hint | Kind::Merkle | Kind::Transfer);
        can_repair.then_some(Self { reading, position, node, kind, request, message: Some(message) })
    }

    fn stored_before(&self, key: &Key) -> Vec<&'a Op> {
        Reading::at(self.reading.run, self.position - 1).stored(self.node, key)
    }

    fn stored_after(&self, key: &Key) -> Vec<&'a Op> {
        Reading::at(self.reading.run, self.position).stored(self.node, key)
    }

    /// Whether the message hands this write over, so that its sender will delete it.
    fn hands_over(&self, write: &Op) -> bool {
        let Some(
            Message::Hint { hints: keys, .. }
            | Message::Transfer(Transfer::Batch { keys, .. } | Transfer::Owed { keys, .. }),
        ) = self.message
        else {
            return false;
        };
        keys.iter().any(|(_, versions)| self.reading.writers(Some(versions)).contains(&write))
    }

    /// Whether the receiver prefers another write to this one, which is acknowledged and not superseded.
    fn discards(&self, write: &Op) -> bool {
        let reading = self.reading;
        let writes = reading.writes(&write.key);
        if !succeeded(write, reading.now.position)
            || !writes.iter().any(|other| reading.outranks(other, write))
        {
            return false;
        }
        let kept = self.stored_after(&write.key);
        let counts = |later: &&&Op| succeeded(later, reading.now.position) || kept.contains(later);
        kept.iter().any(|winner| reading.outranks(winner, write))
            && !writes.iter().filter(counts).any(|later| reading.supersedes(later, write))
            && (self.hands_over(write) || self.stored_before(&write.key).contains(&write))
    }

    /// Whether the receiver gains this put, although it was deleted and the tombstone is gone.
    fn resurrects(&self, put: &Op) -> bool {
        let reading = self.reading;
        let deletes_it = |delete: &&Op| {
            value(delete).is_none() && succeeded(delete, self.position) && reading.supersedes(delete, put)
        };
        let is_gone = |delete: &Op| {
            let then = Reading::at(reading.run, self.position);
            !then.collectors(delete).is_empty() || then.is_lost(delete)
        };
        value(put).is_some()
            && reading.writes(&put.key).into_iter().filter(deletes_it).any(is_gone)
            && self.stored_after(&put.key).contains(&put)
            && !self.stored_before(&put.key).contains(&put)
    }

    fn does_harm(&self) -> bool {
        let mut writes = self.reading.run.trace().ops().iter().filter(|op| op.dot.is_some());
        writes.any(|write| self.discards(write) || self.resurrects(write))
    }
}

fn keys<'a>(reading: &Reading<'a>) -> impl Iterator<Item = &'a Key> + use<'a> {
    reading.run.trace().ops().iter().map(|op| &op.key)
}

fn all<'a>(reading: &'a Reading<'a>) -> impl Iterator<Item = Arrival<'a>> {
    reading.events().filter_map(|(position, _)| Arrival::at(reading, position))
}

fn arrivals<'a>(reading: &'a Reading<'a>, kind: Kind, node: NodeId) -> impl Iterator<Item = Arrival<'a>> {
    all(reading).filter(move |it| it.node == node && it.kind == kind)
}

/// Whether a message of this kind has changed what a node stores.
fn has_changed(reading: &Reading<'_>, kind: Kind, node: NodeId) -> bool {
    arrivals(reading, kind, node).any(|it| keys(reading).any(|key| reading.changes(it.position, node, key)))
}

/// The arrivals of a get's read repair.
fn of_get<'a>(reading: &'a Reading<'a>, get: &'a Op) -> impl Iterator<Item = Arrival<'a>> {
    all(reading).filter(|arrival| arrival.request == Some(get.request))
}

/// `said` has the write, the nodes and the reason.
fn discarded(s: &Subject<'_>, kind: Kind, said: &[&str]) -> bool {
    let is_true = |write: &&Op| {
        let discards = |node| arrivals(s.reading, kind, node).any(|arrival| arrival.discards(write));
        s.all(said[1], discards) == Some(true) && wins(s, said[2].trim_end_matches('.'), write)
    };
    s.writes(said[0]).iter().any(is_true)
}

fn is_lost(s: &Subject<'_>, write: &Op) -> bool {
    s.reading.is_lost(write) && s.reading.reported_lost().is_some()
}
