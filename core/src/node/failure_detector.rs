//! Failure detection: a node believes a member up while its heartbeat keeps advancing, whichever peer gossips it.
//!
//! Invariant: suspicion is local and never gossiped. It is updated at the start of every turn. The node asks to be woken
//! exactly when the next suspicion is due, so its note has that exact time and no polling is needed.
//!
//! The default is *phi accrual* (Hayashibara and others, 2004), assuming exponentially distributed gaps between heartbeats. A
//! silence of t has phi = t ÷ (mean gap · ln 10), so phi X is reached after X · ln 10 · mean gap: 18.42 mean gaps for phi 8.
//!
//! - The mean covers the last 64 to 127 gaps, and is reset when the member restarts.
//! - Until there are samples, the mean is the gap expected from gossip: one interval if digests list all members. The first gap
//!   is also recorded as that value, because it began before this node was listening.
//! - A gap that ends a suspicion was an outage, and is not sampled.
//! - A check that runs more than an interval late indicates a local pause. The detector then resets its timers and marks no
//!   peer down (as in CASSANDRA-9183).
//!
//! Separately, a member that leaves a request unanswered is avoided without waiting for suspicion: see
//! [`FailureDetector::avoids`].

mod liveness;
mod liveness_table;
mod unanswered;

use super::Wake;
use super::note::Note;
use super::outbox::Outbox;
use crate::config::{Config, Detector};
use crate::id::NodeId;
use crate::time::{Span, Time};
use alloc::vec::Vec;
use liveness::{BILLION, Gaps, LN_10, Liveness};
use liveness_table::LivenessTable;
use unanswered::Unanswered;

/// A node's local view of which members are up.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct FailureDetector {
    /// The gap that is assumed before one is measured. `None` without gossip or without a detector; every member then
    /// counts as up.
    interval: Option<Span>,
    table: LivenessTable,
    /// The earliest time at which a member will be suspected, unless a heartbeat arrives.
    next: Option<Time>,
    unanswered: Unanswered,
    /// See [`Node::assume_long_outages`](crate::Node::assume_long_outages).
    pub(super) long_outages: Vec<NodeId>,
}

impl FailureDetector {
    /// Starts monitoring at `now`, with every member up. `expected_gap` is the expected gap between heartbeats, used until one is
    /// measured; `None` without gossip.
    pub(super) fn new(
        now: Time,
        config: &Config,
        expected_gap: Option<Span>,
        members: impl Iterator<Item = NodeId>,
    ) -> Self {
        let interval = monitored_gap(config, expected_gap);
        let mut detector = Self { interval, ..Self::default() };
        if let Some(interval) = detector.interval {
            let first = Liveness::new(now, config.failure_detector, interval);
            detector.table = LivenessTable::uniform(members, &first);
        }
        detector.schedule();
        detector
    }

    /// Whether this member is believed up, as of the start of the last turn. An unmonitored member counts as up.
    #[must_use]
    pub fn up(&self, member: NodeId) -> bool {
        self.table.get(member).is_none_or(|liveness| liveness.up)
    }

    /// When this member came under suspicion; `None` while it is believed up.
    pub(super) fn suspected_since(&self, member: NodeId) -> Option<Time> {
        self.table.get(member).filter(|liveness| !liveness.up).map(|liveness| liveness.heard + liveness.limit)
    }

    /// The members that are not believed up, as of the beginning of the turn, ordered by id.
    pub(super) fn silent(&self) -> impl Iterator<Item = NodeId> {
        self.table.down()
    }

    /// Whether this member let a request time out and has sent nothing since. Requests are then routed to other nodes, even if
    /// it is still believed up.
    #[must_use]
    pub fn avoids(&self, member: NodeId) -> bool {
        self.unanswered.avoids(member)
    }

    /// The members that it [avoids](Self::avoids), ordered by id.
    pub fn avoided(&self) -> impl Iterator<Item = NodeId> + '_ {
        self.unanswered.avoided()
    }

    /// Records that a request was sent to this member.
    pub(super) fn on_sent(&mut self, now: Time, config: &Config, member: NodeId) {
        if self.table.get(member).is_some_and(|liveness| liveness.up) {
            self.unanswered.on_sent(now, member, config.timeout);
        }
    }

    /// Records that a message of any kind arrived from this member.
    pub(super) fn on_message(&mut self, now: Time, member: NodeId, out: &mut Outbox) {
        self.unanswered.on_heard(now, member, out);
    }

    /// The members to ping now, because a request to them has gone unanswered for half the timeout.
    pub(super) fn take_pings(&mut self, now: Time) -> Vec<NodeId> {
        self.unanswered.take_pings(now)
    }

    /// Whether this member would be believed up at `now`, assuming no heartbeat has arrived since the last turn.
    #[must_use]
    pub fn believes_up(&self, now: Time, member: NodeId) -> bool {
        self.table
            .get(member)
            .is_none_or(|liveness| liveness.up && now.since(liveness.heard) < liveness.limit)
    }

    /// The members suspected to be down at `now`, ordered by id.
    pub fn suspected(&self, now: Time) -> impl Iterator<Item = NodeId> + '_ {
        let suspected =
            move |liveness: &Liveness| !liveness.up || now.since(liveness.heard) >= liveness.limit;
        self.table.iter().filter(move |(_, liveness)| suspected(liveness)).map(|(member, _)| member)
    }

    /// When this member's heartbeat last advanced here, or when monitoring began. `None` if it is not monitored.
    #[must_use]
    pub fn heard(&self, member: NodeId) -> Option<Time> {
        self.table.get(member).map(|liveness| liveness.heard)
    }

    /// How long this member can currently be silent before it is suspected. `None` if it is not monitored.
    #[must_use]
    pub fn limit(&self, member: NodeId) -> Option<Span> {
        self.table.get(member).map(|liveness| liveness.limit)
    }

    /// The mean gap between its heartbeats, rounded down to whole microseconds.
    #[must_use]
    pub fn mean_gap(&self, member: NodeId) -> Option<Span> {
        let (sum, count) = self.table.get(member)?.gaps.total(self.interval?);
        Some(Span::from_micros(sum.as_micros() / u64::from(count)))
    }

    /// This member's phi at `now`, in thousandths, even if the detector uses a fixed timeout. `None` if it is not monitored.
    #[must_use]
    pub fn phi_thousandths(&self, now: Time, member: NodeId) -> Option<u64> {
        let liveness = self.table.get(member)?;
        let (sum, count) = liveness.gaps.total(self.interval?);
        let silence = u128::from(now.since(liveness.heard).as_micros());
        let mean_by_count = (u128::from(sum.as_micros()) * LN_10).max(1);
        let phi = silence * u128::from(count) * 1_000 * BILLION / mean_by_count;
        Some(u64::try_from(phi).unwrap_or(u64::MAX))
    }

    pub(super) fn next_wake(&self) -> Option<(Time, Wake)> {
        let unanswered = self.unanswered.next().map(|(at, member)| (at, Wake::Unanswered(member)));
        self.next.map(|at| (at, Wake::Silence)).into_iter().chain(unanswered).min()
    }

    /// Applies new settings: recomputes the limits, or starts monitoring if it was off.
    pub(super) fn configure(
        &mut self,
        now: Time,
        config: &Config,
        expected_gap: Option<Span>,
        members: impl Iterator<Item = NodeId>,
    ) {
        let interval = monitored_gap(config, expected_gap);
        if interval.is_none() || self.interval.is_none() {
            *self = Self::new(now, config, expected_gap, members);
            return;
        }
        self.interval = interval;
        let interval = interval.unwrap_or_default();
        for (_, liveness) in self.table.iter_mut() {
            liveness.limit = liveness.gaps.limit(config.failure_detector, interval);
        }
        self.schedule();
    }

    /// Handles a change of the member map, which can change the expected gap between heartbeats.
    pub(super) fn on_members(
        &mut self,
        now: Time,
        config: &Config,
        expected_gap: Option<Span>,
        members: impl Iterator<Item = NodeId>,
    ) {
        if monitored_gap(config, expected_gap) != self.interval {
            self.configure(now, config, expected_gap, members);
        }
    }

    /// Starts monitoring this member, unless it is monitored already.
    pub(super) fn watch(&mut self, now: Time, config: &Config, member: NodeId) {
        let Some(interval) = self.interval else { return };
        self.table.entry_with(member, || Liveness::new(now, config.failure_detector, interval));
        self.schedule();
    }

    /// Records that these members' heartbeats advanced. The flag says whether the member has restarted.
    pub(super) fn on_heartbeats(
        &mut self,
        now: Time,
        config: &Config,
        news: &[(NodeId, bool)],
        out: &mut Outbox,
    ) {
        let Some(interval) = self.interval.filter(|_| !news.is_empty()) else { return };
        for &(member, restarted) in news {
            let liveness = || Liveness::new(now, config.failure_detector, interval);
            let liveness = self.table.entry_with(member, liveness);
            let elapsed = now.since(liveness.heard);
            if !liveness.up {
                let limit = liveness.limit;
                out.note(Note::Trusts { member, elapsed, limit, restarted });
            }
            if restarted {
                self.unanswered.forget(member);
                liveness.gaps = Gaps::default();
            } else if liveness.up {
                let first = liveness.gaps.is_empty();
                liveness.gaps.add(if first { interval } else { elapsed });
            }
            liveness.up = true;
            liveness.heard = now;
            liveness.limit = liveness.gaps.limit(config.failure_detector, interval);
        }
        self.schedule();
    }

    /// Suspects the members that have been silent for too long, unless this node was paused itself.
    pub(super) fn settle(&mut self, now: Time, out: &mut Outbox) {
        self.unanswered.settle(now, out);
        let Some(next) = self.next.filter(|next| *next <= now) else { return };
        let was_paused = self.interval.is_some_and(|interval| now.since(next) > interval);
        for (member, liveness) in self.table.iter_mut() {
            let (elapsed, limit) = (now.since(liveness.heard), liveness.limit);
            if liveness.up && was_paused {
                liveness.heard = now;
            } else if liveness.up && elapsed >= limit {
                liveness.up = false;
                self.unanswered.forget(member);
                out.note(Note::Suspects { member, elapsed, limit });
            }
        }
        self.schedule();
    }

    /// Makes a deadline that a lower limit has moved into the past due now, so that its check is not taken for a local pause.
    /// `gossip_due` is when this node's round of gossip was due at the start of the turn. If that is long ago, it really was paused.
    pub(super) fn catch_up(&mut self, now: Time, gossip_due: Option<Time>) {
        let was_paused = gossip_due.zip(self.interval).is_some_and(|(due, interval)| now > due + interval);
        if !was_paused {
            self.next = self.next.map(|next| next.max(now));
        }
    }

    fn schedule(&mut self) {
        self.next = self.table.first_deadline();
    }
}

impl Config {
    /// Whether nodes come to suspect a silent member. That takes gossip and a failure detector.
    #[must_use]
    pub fn detects_failures(&self) -> bool {
        self.gossip.is_some() && self.failure_detector != Detector::Off
    }
}

/// The expected gap between heartbeats; `None` if there are no heartbeats, or no detector that needs them.
fn monitored_gap(config: &Config, expected_gap: Option<Span>) -> Option<Span> {
    expected_gap.filter(|_| config.failure_detector != Detector::Off)
}

#[cfg(test)]
mod tests;
