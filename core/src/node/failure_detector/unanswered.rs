//! Unanswered requests: evidence that a member is down, long before its heartbeats are missed (Dynamo §4.8.3).
//!
//! Tracks each member that was sent a request and has sent nothing since. It is pinged after half the timeout. After the full
//! timeout it gets no more requests until any message arrives from it. This affects only request routing: heartbeats alone
//! decide whether a member is believed up.

use crate::few::Few;
use crate::id::NodeId;
use crate::node::note::Note;
use crate::node::outbox::Outbox;
use crate::time::{Span, Time};
use alloc::vec::Vec;

/// The members from which a response is outstanding.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(super) struct Unanswered(Few<NodeId, Silence>);

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
struct Silence {
    /// When the oldest unanswered request was sent.
    since: Time,
    /// The timeout of requests.
    limit: Span,
    stage: Stage,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
enum Stage {
    Waits,
    Pinged,
    Avoided,
}

impl Silence {
    /// When its next stage begins.
    fn next(&self) -> Option<Time> {
        match self.stage {
            Stage::Waits => Some(self.since + Span::from_micros(self.limit.as_micros() / 2)),
            Stage::Pinged => Some(self.since + self.limit),
            Stage::Avoided => None,
        }
    }
}

impl Unanswered {
    /// Records that a request was sent to `member`.
    pub(super) fn on_sent(&mut self, now: Time, member: NodeId, limit: Span) {
        self.0.entry_with(member, || Silence { since: now, limit, stage: Stage::Waits });
    }

    /// Records that a message arrived from `member`.
    pub(super) fn on_heard(&mut self, now: Time, member: NodeId, out: &mut Outbox) {
        if let Some(silence) = self.0.remove(&member)
            && silence.stage == Stage::Avoided
        {
            out.note(Note::HeardAgain { member, elapsed: now.since(silence.since) });
        }
    }

    /// Stops tracking `member`.
    pub(super) fn forget(&mut self, member: NodeId) {
        self.0.remove(&member);
    }

    pub(super) fn avoids(&self, member: NodeId) -> bool {
        self.0.get(&member).is_some_and(|silence| silence.stage == Stage::Avoided)
    }

    /// The members that are avoided, ordered by id.
    pub(super) fn avoided(&self) -> impl Iterator<Item = NodeId> + '_ {
        self.0.iter().filter(|(_, silence)| silence.stage == Stage::Avoided).map(|(member, _)| *member)
    }

    /// The next member to be pinged or avoided, and when.
    pub(super) fn next(&self) -> Option<(Time, NodeId)> {
        self.0.iter().filter_map(|(member, silence)| silence.next().map(|at| (at, *member))).min()
    }

    /// Avoids the members whose time is up, unless this node was paused itself.
    pub(super) fn settle(&mut self, now: Time, out: &mut Outbox) {
        if self.next().is_none_or(|(at, _)| now < at) {
            return;
        }
        for (&member, silence) in self.0.iter_mut() {
            let Some(due) = silence.next().filter(|due| *due <= now) else { continue };
            if now.since(due).as_micros() > silence.limit.as_micros() / 2 {
                *silence = Silence { since: now, stage: Stage::Waits, ..*silence };
            } else if silence.stage == Stage::Pinged {
                silence.stage = Stage::Avoided;
                out.note(Note::Avoids { member, elapsed: now.since(silence.since) });
            }
        }
    }

    /// The members that are to be pinged now.
    pub(super) fn take_pings(&mut self, now: Time) -> Vec<NodeId> {
        let due = |silence: &Silence| silence.stage == Stage::Waits && silence.next() <= Some(now);
        let pinged = self.0.iter_mut().filter(|(_, silence)| due(silence));
        pinged
            .map(|(member, silence)| {
                silence.stage = Stage::Pinged;
                *member
            })
            .collect()
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::node::outbox::Out;

    const B: NodeId = NodeId(1);
    const LIMIT: Span = Span::from_millis(100);

    fn ms(millis: u64) -> Time {
        Time::ZERO + Span::from_millis(millis)
    }

    /// Advances time to `until`, waking the tracker as requested. Returns the times of its pings.
    fn pass(unanswered: &mut Unanswered, until: u64, out: &mut Outbox) -> Vec<Time> {
        let mut pings = Vec::new();
        while let Some((at, _)) = unanswered.next().filter(|(at, _)| *at <= ms(until)) {
            unanswered.settle(at, out);
            pings.extend(unanswered.take_pings(at).iter().map(|_| at));
        }
        pings
    }

    #[test]
    fn a_silent_member_is_pinged_then_avoided_until_it_is_heard() {
        let (mut unanswered, mut out) = (Unanswered::default(), Outbox::new());
        unanswered.on_sent(ms(10), B, LIMIT);
        unanswered.on_sent(ms(60), B, LIMIT);
        assert_eq!(pass(&mut unanswered, 109, &mut out), [ms(60)], "half the limit after the first request");
        assert!(!unanswered.avoids(B));
        pass(&mut unanswered, 110, &mut out);
        assert!(unanswered.avoids(B));
        assert_eq!(unanswered.next(), None);
        unanswered.on_heard(ms(500), B, &mut out);
        assert!(!unanswered.avoids(B));
        let told = [
            Note::Avoids { member: B, elapsed: LIMIT },
            Note::HeardAgain { member: B, elapsed: Span::from_millis(490) },
        ];
        assert_eq!(out.items(), told.map(Out::Note));
    }

    #[test]
    fn any_message_in_time_is_an_answer() {
        let (mut unanswered, mut out) = (Unanswered::default(), Outbox::new());
        unanswered.on_sent(ms(0), B, LIMIT);
        pass(&mut unanswered, 99, &mut out);
        unanswered.on_heard(ms(99), B, &mut out);
        assert!(pass(&mut unanswered, 1_000, &mut out).is_empty());
        assert_eq!((unanswered.avoids(B), out.items().len()), (false, 0));
    }

    #[test]
    fn a_local_pause_causes_no_peer_to_be_avoided() {
        let (mut unanswered, mut out) = (Unanswered::default(), Outbox::new());
        unanswered.on_sent(ms(0), B, LIMIT);
        unanswered.settle(ms(5_000), &mut out);
        assert!(!unanswered.avoids(B) && unanswered.take_pings(ms(5_000)).is_empty());
        pass(&mut unanswered, 5_100, &mut out);
        assert!(unanswered.avoids(B), "it has had its time again");
    }
}
