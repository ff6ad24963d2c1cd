//! Request coordination (Dynamo §4.5). The coordinator sends a request to the key's replicas, responds to the client after R or
//! W responses, and keeps collecting until all replicas have responded or the timeout expires.
//!
//! Invariant: each [slot](super::sloppy_quorum::Slot) counts once, and responses to other requests do not count. Nothing is
//! rolled back: a put that did not reach W may still take effect.

mod further_reads;
mod gets;
mod new_owners;
mod puts;

use super::disk::Disk;
use super::message::Kind;
use super::need::Need;
use super::note::{Ignored, Note};
use super::outbox::{Answer, Ask, Outcome, Refusal, Request};
use super::pending::{Pending, Work};
use super::sloppy_quorum::Slots;
use super::speculation::{Latencies, RoundTrips};
use super::store::Store;
use super::{Turn, Wake};
use crate::config::{Config, Quorum};
use crate::id::{Actor, Key, NodeId, RequestId};
use crate::mutant::Mutant;
use crate::time::Time;
use crate::version::{Content, Context, Dot, Rules, Siblings, VersionVector};
use alloc::collections::{BTreeMap, BTreeSet};
use alloc::sync::Arc;
use alloc::vec::Vec;
use puts::Draft;
use smallvec::SmallVec;

/// The requests that a node is currently coordinating.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Coordinator {
    /// Shared with copies of the node until they change.
    pending: BTreeMap<RequestId, Arc<Pending>>,
    /// The timers of all requests, earliest first.
    wakes: BTreeSet<(Time, RequestId, Due)>,
    /// The versions that this actor has written but does not hold as a replica: as a fallback, or for keys that have since
    /// moved. A version vector covers all earlier dots of an actor on the same key. So a node that mints a dot must still have
    /// its own earlier writes, even after their hints were delivered; otherwise the new write would appear to supersede them.
    /// They are forgotten once a tombstone being collected covers them, so that deleted values are not resurrected.
    /// After a grace period, no message says so, and this node's next write of the key brings them back.
    written_for_others: Store,
    latencies: Latencies,
}

/// A request that its coordinator is about to send out.
struct Opening {
    request: RequestId,
    key: Key,
    slots: Slots,
    need: Need,
}

/// The kind of a request's timer.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
enum Due {
    /// Half the timeout or, for a get that has asked further replicas, half of what was left of it.
    HalfTime,
    /// The full timeout.
    Timeout,
    /// The time of a [speculative retry](super::speculation).
    SlowRead,
}

impl Coordinator {
    pub(super) fn new() -> Self {
        Self::default()
    }

    pub(super) const fn expect_round_trips(&mut self, round_trips: RoundTrips) {
        self.latencies.expected = Some(round_trips);
    }

    /// Retains the versions of a key that is dropped from the disk, if this actor has written it.
    pub(super) fn remember(&mut self, rules: Rules, actor: Actor, key: &Key, versions: &Siblings) {
        if versions.clock().get(actor) > 0 {
            self.written_for_others.merge(rules, key, versions);
            self.written_for_others.take_changed();
        }
    }

    /// This actor's writes to keys that it does not hold, and the requests in flight. Tombstone collection needs both.
    pub(super) const fn written(&mut self) -> (&mut Store, &BTreeMap<RequestId, Arc<Pending>>) {
        (&mut self.written_for_others, &self.pending)
    }

    /// The requests in flight, ordered by id.
    pub fn pending(&self) -> impl Iterator<Item = (RequestId, &Pending)> {
        self.pending.iter().map(|(request, pending)| (*request, pending.as_ref()))
    }

    /// Whether this request is in flight here.
    pub(super) fn coordinates(&self, request: RequestId) -> bool {
        self.pending.contains_key(&request)
    }

    pub(super) fn next_wake(&self) -> Option<(Time, Wake)> {
        self.wakes.first().map(|&(at, request, due)| match due {
            Due::HalfTime => (at, Wake::HalfTime(request)),
            Due::Timeout => (at, Wake::TimeLimit(request)),
            Due::SlowRead => (at, Wake::SlowRead(request)),
        })
    }

    /// Coordinates a request.
    pub(super) fn on_request(
        &mut self,
        mut turn: Turn<'_>,
        disk: &mut Disk,
        (actor, minted): (Actor, &mut u64),
        request: Request,
        (slots, need): (Slots, Need),
        via: Option<NodeId>,
    ) {
        let Request { id, key, ask } = request;
        if self.coordinates(id) {
            return turn.ignore(Kind::Forward, via.unwrap_or(turn.me), id, Ignored::UnderWay);
        }
        turn.out.note(Note::Coordinates {
            request: id,
            key: key.clone(),
            preference: slots.owners().collect(),
            need: need.total(),
        });
        if let Some(refusal) = need.refusal(turn.ring, &slots).filter(|_| !slots.succeeds_without_hint()) {
            return refuse(&mut turn, id, refusal);
        }
        let opening = Opening { request: id, key, slots, need };
        let (content, context) = match ask {
            Ask::Get | Ask::GetAt(_) => {
                return self.begin_get(turn, disk, (actor, *minted), opening, via.is_some());
            }
            Ask::Put { value, context } | Ask::PutAt { value, context, .. } => {
                (Content::Value(value), context)
            }
            Ask::Delete { context } | Ask::DeleteAt { context, .. } => (Content::Tombstone, context),
        };
        match validate_context(context, &opening.key, actor, *minted) {
            Err(refusal) => refuse(&mut turn, id, refusal),
            Ok(seen) => {
                let draft = Draft { actor, minted: *minted, seen, content };
                *minted += 1;
                self.begin_put(turn, disk, opening, draft);
            }
        }
    }

    fn open(&mut self, turn: &Turn<'_>, opening: Opening, work: Work) {
        let Opening { request, key, slots, mut need } = opening;
        if turn.rules().broken(Mutant::AnswersEarly) {
            need.lower();
        }
        let deadline = turn.now.mono + turn.config.timeout;
        let keeps_hints = matches!(work, Work::Put(_)) && keeps_hints(turn.config);
        let half_time = (keeps_hints && turn.asks_fallbacks()).then(|| turn.half_time());
        self.wakes.insert((deadline, request, Due::Timeout));
        self.wakes.extend(half_time.map(|at| (at, request, Due::HalfTime)));
        let pending = Pending {
            key,
            slots,
            need,
            half_time,
            slow_at: None,
            keeps_hints,
            deadline,
            answered: false,
            read_repair: turn.config.read_repair,
            counted: SmallVec::new(),
            heard: SmallVec::new(),
            work,
            reserve: None,
        };
        self.pending.insert(request, Arc::new(pending));
    }

    /// Handles expired timers.
    pub(super) fn on_woke(&mut self, turn: &mut Turn<'_>, disk: &mut Disk) {
        while let Some(&(at, request, due)) = self.wakes.first()
            && at <= turn.now.mono
        {
            self.wakes.pop_first();
            match due {
                Due::HalfTime => {
                    self.retry_on_fallbacks(turn, disk, request);
                    self.stand_in_elsewhere(turn, disk, request);
                    self.replace_silent(turn, request);
                }
                Due::Timeout => self.on_timeout(turn, disk, request),
                Due::SlowRead => self.speculate(turn, request),
            }
        }
    }

    fn on_timeout(&mut self, turn: &mut Turn<'_>, disk: &mut Disk, request: RequestId) {
        self.count_own_hint(turn, disk, request);
        let Some(pending) = self.pending.get_mut(&request).map(Arc::make_mut) else { return };
        if !pending.answered {
            let outcome = pending.timeout_outcome(turn);
            pending.answer(turn, request, outcome);
        }
        if let Work::Put(versions) = &pending.work
            && pending.keeps_hints
        {
            for owner in pending.slots.unacknowledged() {
                puts::hint(turn, disk, &pending.slots, owner, (request, &pending.key, versions));
            }
        }
        self.time_unanswered_reads(turn, request);
        self.repair_lagging(turn, disk, request, true);
        self.close(turn, request);
    }

    fn close(&mut self, turn: &mut Turn<'_>, request: RequestId) {
        let Some(pending) = self.pending.remove(&request) else { return };
        self.wakes.remove(&(pending.deadline, request, Due::Timeout));
        if let Some(half_time) = pending.half_time {
            self.wakes.remove(&(half_time, request, Due::HalfTime));
        }
        if let Some(slow_at) = pending.slow_at {
            self.wakes.remove(&(slow_at, request, Due::SlowRead));
        }
        turn.out.note(Note::Finished { request, silent: pending.silent() });
    }
}

/// Refuses a request. Nothing is stored.
pub(super) fn refuse(turn: &mut Turn<'_>, request: RequestId, refusal: Refusal) {
    let outcome = Outcome::Refused(refusal);
    turn.out.note(Note::Answered { request, outcome: outcome.clone() });
    turn.out.reply(request, Answer { outcome, replies: Vec::new() });
}

fn keeps_hints(config: &Config) -> bool {
    config.hinted_handoff || config.quorum == Quorum::Sloppy
}

/// Validates the client's context and returns its vector. It must belong to the key, and cover no write that this actor has yet
/// to make.
fn validate_context(
    context: Option<Context>,
    key: &Key,
    actor: Actor,
    minted: u64,
) -> Result<VersionVector, Refusal> {
    let Some(context) = context else { return Ok(VersionVector::new()) };
    if context.key() != key {
        return Err(Refusal::ContextOfAnotherKey);
    }
    let vector = context.vector();
    // A forged context can also name a future boot of this node.
    let later_boot = |dot: Dot| dot.actor.node == actor.node && dot.actor.boot > actor.boot;
    if vector.claims_future_writes((actor, minted)) || vector.iter().any(later_boot) {
        return Err(Refusal::ContextFromNowhere);
    }
    Ok(vector.clone())
}
