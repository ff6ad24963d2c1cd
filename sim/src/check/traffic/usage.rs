//! Where a run's requests went: to which nodes and to which keys, in *buckets* of time.

use super::ledger::Ledger;
use super::recent::{Count, Recent};
use crate::history::trace::{Event, Op, Trace};
use crate::model::references::{MessageId, OpOutcome};
use crate::recording::Recording;
use ringside_core::{Key, Message, NodeId, Note, Span, Time};
use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;
use std::sync::Arc;

/// The requests up to a position, by node and by key. The buckets are numbered from 0.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Usage {
    start: Time,
    width: Span,
    position: u64,
    buckets: BTreeMap<u64, Bucket>,
}

/// How many requests have ended, and how many of those have failed.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Outcomes {
    /// The requests that have ended.
    pub ended: usize,
    /// Those that failed or timed out.
    pub failed: usize,
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
struct Bucket {
    /// This and the next two fields count the requests that began in the bucket.
    begun: usize,
    served: BTreeMap<NodeId, usize>,
    keys: BTreeMap<Key, OfKey>,
    /// The latest `last_failure` of its keys.
    last_failure: u64,
    /// The requests that ended in the bucket, by the node that they were sent to.
    sent_to: BTreeMap<NodeId, Outcomes>,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
struct OfKey {
    begun: usize,
    failed: usize,
    /// The bucket in which the last of the failed requests ended.
    last_failure: u64,
}

impl Recording {
    /// The usage up to a position, in buckets of this `width` from `start` on. As with [`Recording::traffic`], a call goes on from
    /// an earlier one, and reads only the events since.
    #[must_use]
    pub fn usage(&self, start: Time, width: Span, position: u64) -> Arc<Usage> {
        let position = position.min(self.len());
        self.derived(|recent: &mut Recent<Usage>| {
            let known = recent.take(|it| it.start == start && it.width == width && it.position <= position);
            let mut usage = known.unwrap_or_else(|| Arc::new(Usage { start, width, ..Usage::default() }));
            if usage.position < position {
                Ledger::of(self, position, |ledger| {
                    Arc::make_mut(&mut usage).advance(self, ledger, position);
                });
            }
            recent.keep(Arc::clone(&usage));
            usage
        })
    }
}

impl Count for Usage {
    fn position(&self) -> u64 {
        self.position
    }
}

impl Usage {
    /// The number of requests that began in these buckets.
    #[must_use]
    pub fn requests(&self, buckets: Range<u64>) -> usize {
        self.within(buckets).map(|bucket| bucket.begun).sum()
    }

    /// How many of those requests a node has served, as a replica or a fallback: it has stored the write or read its copy. To
    /// answer a probe, to decline, or to keep a hint as a mere coordinator is not to serve.
    #[must_use]
    pub fn served(&self, node: NodeId, buckets: Range<u64>) -> usize {
        self.within(buckets).filter_map(|bucket| bucket.served.get(&node)).sum()
    }

    /// How many of those requests each key has had.
    #[must_use]
    pub fn keys(&self, buckets: Range<u64>) -> BTreeMap<&Key, usize> {
        let mut all = BTreeMap::new();
        for (key, counted) in self.within(buckets).flat_map(|bucket| &bucket.keys) {
            *all.entry(key).or_default() += counted.begun;
        }
        all
    }

    /// The keys of which most requests in some bucket have failed, other than by overload. The last of those failures must not
    /// precede `buckets`, although its request may. A bucket after them is still filling, so its first few failures decide nothing.
    #[must_use]
    pub fn failing_keys(&self, buckets: Range<u64>) -> BTreeSet<&Key> {
        const FEW: usize = 2;
        let mut failing = BTreeSet::new();
        for (number, bucket) in self.buckets.iter().filter(|(_, bucket)| bucket.last_failure >= buckets.start)
        {
            let undecided = if *number < buckets.end { 0 } else { FEW };
            let fails =
                |it: &OfKey| it.failed > (it.begun / 2).max(undecided) && it.last_failure >= buckets.start;
            failing.extend(bucket.keys.iter().filter(|(_, it)| fails(it)).map(|(key, _)| key));
        }
        failing
    }

    /// The requests that clients have sent to any of these nodes, and that have ended in these buckets.
    #[must_use]
    pub fn sent_to(&self, nodes: &[NodeId], buckets: Range<u64>) -> Outcomes {
        let mut sum = Outcomes::default();
        for bucket in self.within(buckets) {
            for outcomes in nodes.iter().filter_map(|node| bucket.sent_to.get(node)) {
                sum.ended += outcomes.ended;
                sum.failed += outcomes.failed;
            }
        }
        sum
    }

    fn within(&self, buckets: Range<u64>) -> impl Iterator<Item = &Bucket> {
        let from = self.buckets.range(buckets.start..);
        from.take_while(move |(number, _)| **number < buckets.end).map(|(_, bucket)| bucket)
    }

    fn advance(&mut self, run: &Recording, ledger: &Ledger, position: u64) {
        let trace = run.trace();
        let begun = |position| trace.ops().partition_point(|op| op.start_at <= position);
        for op in trace.ops().range(begun(self.position)..begun(position)) {
            if let Some(bucket) = self.bucket_of(op) {
                bucket.begun += 1;
                bucket.keys.entry(op.key.clone()).or_default().begun += 1;
            }
        }
        for (at, event) in (self.position + 1..=position).filter_map(|at| Some((at, trace.event(at)?))) {
            let responses = event.sent.iter().filter_map(|id| first_response(trace, *id));
            for (op, node) in responses.chain(own_services(trace, at, event)) {
                if let Some(bucket) = self.bucket_of(op) {
                    *bucket.served.entry(node).or_default() += 1;
                }
            }
        }
        for op in ledger.between(self.position, position).iter().filter_map(|it| trace.op(it.request)) {
            self.count_end(run, op);
        }
        self.position = position;
    }

    fn count_end(&mut self, run: &Recording, op: &Op) {
        let Some(end) = op.end.as_ref().filter(|_| op.start >= self.start) else { return };
        let ended_in = self.number(end.at);
        let has_failed = end.outcome != OpOutcome::Ok;
        let outcomes = self.buckets.entry(ended_in).or_default().sent_to.entry(op.via).or_default();
        outcomes.ended += 1;
        outcomes.failed += usize::from(has_failed);
        // An overloaded node sheds whatever comes, so such a failure says nothing about its key.
        if has_failed
            && run.trace().overload(run.setup(), op).is_none()
            && let Some(bucket) = self.bucket_of(op)
        {
            bucket.last_failure = ended_in;
            let of_key = bucket.keys.entry(op.key.clone()).or_default();
            of_key.failed += 1;
            of_key.last_failure = ended_in;
        }
    }

    /// The bucket in which a request began; `None` if that was before the first.
    fn bucket_of(&mut self, op: &Op) -> Option<&mut Bucket> {
        let number = (op.start >= self.start).then(|| self.number(op.start))?;
        Some(self.buckets.entry(number).or_default())
    }

    fn number(&self, time: Time) -> u64 {
        time.since(self.start).as_micros() / self.width.as_micros().max(1)
    }
}

/// The request that a message acknowledges or answers, with its sender; `None` if that node has served the request before.
fn first_response(trace: &Trace, id: MessageId) -> Option<(&Op, NodeId)> {
    let envelope = &trace.message(id).envelope;
    let (Message::WriteAck { request } | Message::ReadReply { request, .. }) = envelope.message else {
        return None;
    };
    let op = trace.op(request)?;
    let is_response = |sent: &&MessageId| {
        let sent = &trace.message(**sent).envelope;
        sent.from == envelope.from
            && match op.kind.is_write() {
                true => matches!(sent.message, Message::WriteAck { .. }),
                false => matches!(sent.message, Message::ReadReply { .. }),
            }
    };
    let has_served_itself = op.coordinator.is_some_and(|(node, at)| {
        node == envelope.from && trace.event(at).is_some_and(|event| is_own_service(event, op, node))
    });
    (op.sent.iter().find(is_response) == Some(&id) && !has_served_itself).then_some((op, envelope.from))
}

/// The requests that a node begins to coordinate in an event, and serves from its own store, without a message.
fn own_services<'a>(trace: &'a Trace, at: u64, event: &'a Event) -> impl Iterator<Item = (&'a Op, NodeId)> {
    event.notes.iter().filter_map(move |note| {
        let Note::Coordinates { request, .. } = note else { return None };
        let op = trace.op(*request)?;
        let (node, since) = op.coordinator?;
        (since == at && is_own_service(event, op, node)).then_some((op, node))
    })
}

fn is_own_service(event: &Event, op: &Op, node: NodeId) -> bool {
    event.notes.iter().any(|note| {
        if let Note::Counted { request, from, .. } | Note::NotCounted { request, from, .. } = note {
            return *request == op.request && *from == node;
        }
        matches!(note, Note::Stored { request, .. } if *request == op.request)
    })
}
