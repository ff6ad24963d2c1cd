//! The sentences about which node coordinates a request, and what makes each true.

use ringside_core::{FailureDetector, Kind, Message, NodeId, Quorum};
use ringside_sim::Op;

use super::reading::{Reading, replies};
use super::statement::{Rule, Subject, parts};

pub(crate) const RULES: &[Rule] = &[
    ("{} asks the coordinator, {}: any node can coordinate a {}", |s, said| {
        let op = s.op?;
        let is_allowed = s.reading.run.setup().config.any_node_coordinates()
            && (!op.kind.is_write() || s.reading.last_write_wins());
        Some(
            is_allowed
                && op.coordinator?.0 == s.node(said[1])?
                && s.reading.messages(op, Kind::Forward).is_empty(),
        )
    }),
    ("{} asks the coordinator, {}: it stands in for a replica", |s, said| {
        Some(!s.reading.preference(s.op?).contains(&s.node(said[1])?))
    }),
    ("{} is not a replica, and looks for one that is up.", |s, said| {
        Some(is_asked_outsider(s, said[0])? && !s.reading.messages(s.op?, Kind::Read).is_empty())
    }),
    ("{} is not a replica, so it forwards it to one.", |s, said| {
        let write = s.op?;
        let mut sent = write.sent.iter().map(|id| &s.reading.run.trace().message(*id).envelope);
        let forward = sent.find(|envelope| envelope.message.kind() == Kind::Forward)?;
        Some(is_asked_outsider(s, said[0])? && s.reading.replicas(&write.key).contains(&forward.to))
    }),
    ("{} is not a replica, so it probed {} for a coordinator.", |s, said| {
        let probes = s.reading.messages(s.op?, Kind::Read);
        Some(
            is_asked_outsider(s, said[0])?
                && s.all(said[1], |node| probes.iter().any(|sent| sent.envelope.to == node))?,
        )
    }),
    ("{} forwards it to {}, which replied first.", |s, said| {
        Some(first_reply(s.reading, s.op?)?.1 == s.node(said[1])?)
    }),
    ("A replica gives a write its version, so {} it to {}.", |s, said| {
        let write = s.op?;
        let (from, _verb) = said[0].rsplit_once(' ')?;
        let to = s.node(said[1])?;
        let forward = *s.reading.messages(write, Kind::Forward).first()?;
        Some(
            write.kind.is_write()
                && !s.reading.last_write_wins()
                && is_asked_outsider(s, from)?
                && forward.envelope.to == to
                && s.reading.replicas(&write.key).contains(&to),
        )
    }),
    ("Node {} skips {}, and asks {}.", |s, said| {
        let op = s.op?;
        let coordinator = s.node(said[0])?;
        let sent = [Kind::Read, Kind::Write].into_iter().flat_map(|kind| s.reading.messages(op, kind));
        let own = sent.filter(|sent| {
            sent.envelope.from == coordinator && Some(sent.sent_at) >= op.coordinator.map(|it| it.1)
        });
        let asked: Vec<NodeId> = own.map(|sent| sent.envelope.to).collect();
        let is_fallback = |node| asked.contains(&node) && !s.reading.preference(op).contains(&node);
        Some(believes(s, coordinator, said[1])? && s.all(said[2], is_fallback)?)
    }),
    ("Node {} skips {}.", |s, said| believes(s, s.node(said[0])?, &said[1].replace("suspected", "suspects"))),
    ("Node {} skipped {}.", |s, said| {
        believes(s, s.node(said[0])?, &said[1].replace("suspected", "suspects"))
    }),
    ("Node {} still suspects {}.", |s, said| distrusts(s, said, |detector, node| !detector.up(node))),
    ("Node {} still avoids {}.", |s, said| distrusts(s, said, FailureDetector::avoids)),
    ("Node {} suspects {}.", |s, said| believes(s, s.node(said[0])?, &format!("suspects {}", said[1]))),
    ("No replica replied in time.", |s, _| Some(nobody_replied(s.reading, s.op?))),
    ("After this timeout it avoids {}.", |s, said| {
        let get = s.op?;
        let then = s.reading.run.snapshot(get.end.as_ref()?.position);
        let detector = &then.nodes[get.coordinator?.0.index()].mind.as_ref()?.detector;
        s.all(said[0], |node| detector.avoids(node))
    }),
    ("{} still believed {} to be up, so it asked no fallback.", |s, said| {
        let get = s.op?;
        let (coordinator, since) = get.coordinator?;
        let then = s.reading.run.snapshot(since);
        let is_trusted = |node| {
            then.nodes[coordinator.index()].beliefs(then.at).all(|belief| belief.member != node || belief.up)
        };
        let is_silent_replica =
            |node| s.reading.preference(get).contains(&node) && !replies(get).contains(&node);
        Some(
            coordinator == s.node(said[0])?
                && then.config.quorum == Quorum::Sloppy
                && s.all(said[1], |node| is_trusted(node) && is_silent_replica(node))?,
        )
    }),
];

/// Whether clauses such as `C, which it suspects` or `suspects C` held for a node when it forwarded, coordinated or refused the request.
fn believes(s: &Subject<'_>, holder: NodeId, clauses: &str) -> Option<bool> {
    let op = s.op?;
    // Until a node coordinates, what it believed when it sent its probes applies.
    let coordinating =
        op.coordinator.filter(|(node, since)| *node == holder && *since <= s.reading.now.position);
    let then = s.reading.run.snapshot(coordinating.map_or(op.start_at, |(_, since)| since));
    let detector = &then.nodes[holder.index()].mind.as_ref()?.detector;
    let is_true = |clause: &str| {
        let first = |patterns: [&str; 2]| patterns.into_iter().find_map(|pattern| parts(pattern, clause));
        match first(["{}, which it suspects", "suspects {}"]) {
            Some(nodes) => s.all(nodes[0], |node| !detector.up(node)),
            None => {
                let nodes =
                    first(["{}, which did not respond last time", "had no response from {} last time"])?;
                s.all(nodes[0], |node| detector.avoids(node))
            }
        }
    };
    Some(clauses.split(", and ").all(|clause| is_true(clause) == Some(true)))
}

/// Whether a write was probed for, and had ended before any reply arrived.
pub(crate) fn nobody_replied(reading: &Reading<'_>, write: &Op) -> bool {
    !reading.messages(write, Kind::Read).is_empty()
        && write.dot.is_none()
        && first_reply(reading, write).is_none_or(|(position, _)| write.end_by(position).is_some())
}

/// Whether this is the node that was asked, and by its own ring no replica.
fn is_asked_outsider(s: &Subject<'_>, node: &str) -> Option<bool> {
    let op = s.op?;
    let then = s.reading.run.snapshot(op.start_at);
    Some(
        op.via == s.node(node)?
            && !then.nodes[op.via.index()].ring.as_ref()?.owns(op.via, &op.key, then.config.n),
    )
}

/// The position at which the first reply to a probe arrived, and its sender.
fn first_reply(reading: &Reading<'_>, write: &Op) -> Option<(u64, NodeId)> {
    let replies = reading.messages(write, Kind::ReadReply).into_iter();
    let served = replies.filter(|sent| matches!(sent.envelope.message, Message::ReadReply { .. }));
    served
        .filter_map(|sent| Some((sent.fate.filter(|fate| fate.lost.is_none())?.position, sent.envelope.from)))
        .min()
}

/// Whether the first node of a sentence holds a belief about the others, which it can reach.
fn distrusts(s: &Subject<'_>, said: &[&str], holds: fn(&FailureDetector, NodeId) -> bool) -> Option<bool> {
    let holder = s.node(said[0])?;
    let now = &s.reading.now;
    let detector = &now.nodes[holder.index()].mind.as_ref()?.detector;
    s.all(said[1], |node| holds(detector, node) && now.reachable(holder, node))
}
