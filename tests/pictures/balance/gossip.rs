//! The sentences of the Gossip view, and what makes each true.

use ringside_core::{Detector, Exchange, Message, NodeId, Note, Status};
use ringside_sim::{MessageRecord, NodeSnapshot, NodeState, What};

use super::number;
use crate::pictures::reading::Reading;
use crate::pictures::statement::{Rule, Subject, parts};

pub(super) const RULES: &[Rule] = &[
    ("Gossip: {} of {} know {}.", knows),
    ("{} of {} know {}.", knows),
    ("In each round, a node swaps news with a random peer.", |s, _| {
        Some(s.reading.now.config.gossip_fanout == 1)
    }),
    ("In each round, a node swaps news with up to {} random peers.", |s, said| {
        Some(number(said[0])? == s.reading.now.config.gossip_fanout as usize)
    }),
    ("In each round, a node swaps news with {} random peers.", |s, said| {
        let (now, fanout) = (&s.reading.now, number(said[0])?);
        let peers = |node: &NodeSnapshot| {
            let others = node.members.iter().map(|(peer, _)| peer).filter(|peer| *peer != node.id);
            others
                .filter(|peer| node.members.status(*peer) != Status::Left && !suspects(s, node.id, *peer))
                .count()
        };
        let mut gossipers = now.nodes.iter().filter(|node| node.runs() && node.state != NodeState::Left);
        Some(fanout == now.config.gossip_fanout as usize && gossipers.all(|node| peers(node) >= fanout))
    }),
    ("No node suspects {}.", |s, said| Some(suspicions(s, s.node(said[0])?) == 0)),
    ("But its heartbeats cannot get through.", |s, _| {
        let is_cut_off = |node| observers(s, node).all(|other| !s.reading.now.passes(node, other.id));
        Some(s.reading.run.setup().nodes().any(is_cut_off))
    }),
    ("Gossip spreads its heartbeats, and each new one resets the suspicion.", |s, _| {
        let is_connected = |node| observers(s, node).any(|other| s.reading.now.reachable(node, other.id));
        Some(s.reading.run.setup().nodes().any(is_connected))
    }),
    ("Its heartbeats have not arrived in time.", |s, _| {
        let mut beliefs = s.reading.now.nodes.iter().flat_map(|node| node.beliefs(s.reading.now.at));
        Some(beliefs.any(|belief| {
            runs(s, belief.member) && belief.silence.is_some_and(|(silent, limit)| silent >= limit)
        }))
    }),
    ("{}’s heartbeats have stopped.", |s, said| Some(!runs(s, s.node(said[0])?))),
    ("{} is suspected, although it is running.", |s, said| {
        let member = s.node(said[0])?;
        Some(runs(s, member) && suspicions(s, member) > 0)
    }),
    ("All running nodes now consider {} down.", |s, said| {
        let member = s.node(said[0])?;
        Some(suspicions(s, member) == observers(s, member).count())
    }),
    ("{} have crashed.", |s, said| {
        let crashed = s.reading.now.nodes.iter().filter(|node| node.state == NodeState::Down);
        s.are(said[0], &crashed.map(|node| node.id).collect::<Vec<_>>())
    }),
    ("{} is now suspected, but not by all.", |s, said| {
        let member = s.node(said[0])?;
        Some((1..observers(s, member).count()).contains(&suspicions(s, member)))
    }),
    ("{} of {} suspect {}. {}", |s, said| {
        let member = s.node(said[2])?;
        let has_crashed = s.reading.now.nodes[member.index()].state == NodeState::Down;
        Some(
            number(said[0])? == suspicions(s, member)
                && number(said[1])? == observers(s, member).count()
                && has_crashed == said[3].ends_with("has crashed."),
        )
    }),
    ("{} of {} suspect {}", |s, said| {
        let member = s.node(said[2].trim_end_matches('.'))?;
        Some(number(said[0])? == suspicions(s, member) && number(said[1])? == observers(s, member).count())
    }),
    ("{}’s heartbeat counter", |s, said| Some(runs(s, s.node(said[0])?))),
    ("each rise is a sign of life", |s, _| Some(s.reading.now.config.failure_detector != Detector::Off)),
    ("{}’s counter has stopped", |s, said| Some(!runs(s, s.node(said[0])?))),
    ("no node suspects it yet", |s, _| Some(any(s, |node| !runs(s, node) && suspicions(s, node) == 0))),
    ("although it is running", |s, _| Some(any(s, |node| runs(s, node) && suspicions(s, node) > 0))),
    ("each decides for itself", |s, _| Some(any(s, |node| suspicions(s, node) > 0))),
    ("suspects {}", |s, said| {
        Some(any(s, |observer| s.all(said[0], |member| suspects(s, observer, member)) == Some(true)))
    }),
    ("heartbeat {}", |s, said| Some(any(s, |node| counter(s, node, node) == number(said[0])))),
    ("At {}, the counter of {} is {}.", |s, said| {
        Some(counter(s, s.node(said[0])?, s.node(said[1])?)? == number(said[2])?)
    }),
    ("At {}, the counter of {} rose from {} to {}.", |s, said| {
        let node = s.node(said[0])?;
        let member = s.node(said[1])?;
        let earlier = Reading::at(s.reading.run, last_digest(s, node)?.sent_at);
        let before = counter(&Subject { reading: &earlier, ..*s }, node, member)?;
        Some(before == number(said[2])? && counter(s, node, member)? == number(said[3])?)
    }),
    ("{} and {} swap tables{}", |s, said| {
        let pair = [s.node(said[0])?, s.node(said[1])?];
        let digest = &last_digest(s, pair[0])?.envelope;
        Some([digest.from, digest.to] == pair)
    }),
    ("each keeps the higher counters", |s, _| {
        let digest = digests(s).next_back()?;
        let pair = [digest.envelope.from, digest.envelope.to];
        let events = s.reading.run.trace().events();
        let next_round = events
            .range(digest.sent_at as usize..)
            .iter()
            .take_while(|it| !matches!(it.what, What::Woke(..)));
        let positions = [digest.sent_at, digest.sent_at + next_round.count() as u64];
        let [before, after] = positions.map(|position| Reading::at(s.reading.run, position));
        let both = |reading, member| pair.map(|node| counter(&Subject { reading, ..*s }, node, member));
        Some(!any(s, |member| both(&after, member) != [both(&before, member).into_iter().max().flatten(); 2]))
    }),
    ("Every node is running.", |s, _| Some(!any(s, |node| !runs(s, node)))),
    ("no other node is running", |s, _| Some(any(s, |node| observers(s, node).count() == 0))),
    ("No node is left to watch {}’s heartbeats.", |s, said| {
        Some(observers(s, s.node(said[0])?).count() == 0)
    }),
    ("{} considers {} {}, {}", |s, said| {
        Some(suspects(s, s.node(said[0])?, s.node(said[1])?) == (said[2] == "down"))
    }),
    ("{} has not heard of {}.", |s, said| {
        Some(s.reading.now.nodes[s.node(said[0])?.index()].members.get(s.node(said[1])?).is_none())
    }),
    ("The failure detector is off.", |s, _| Some(s.reading.now.config.failure_detector == Detector::Off)),
];

/// The messages that have begun an exchange so far.
fn digests<'a>(s: &Subject<'a>) -> impl DoubleEndedIterator<Item = &'a MessageRecord> {
    let position = s.reading.now.position;
    s.reading.run.trace().messages().iter().filter(move |message| {
        message.sent_at <= position
            && matches!(message.envelope.message, Message::Gossip(Exchange::Digest { .. }))
    })
}

fn last_digest<'a>(s: &Subject<'a>, node: NodeId) -> Option<&'a MessageRecord> {
    digests(s).rfind(|digest| [digest.envelope.from, digest.envelope.to].contains(&node))
}

fn runs(s: &Subject<'_>, node: NodeId) -> bool {
    s.reading.now.nodes[node.index()].runs()
}

fn any(s: &Subject<'_>, test: impl Fn(NodeId) -> bool) -> bool {
    s.reading.run.setup().nodes().any(test)
}

/// The heartbeat counter of a member, as a node knows it.
fn counter(s: &Subject<'_>, node: NodeId, member: NodeId) -> Option<usize> {
    let now = &s.reading.now;
    let belief = now.nodes[node.index()].beliefs(now.at).find(|belief| belief.member == member)?;
    Some(belief.pulse.heartbeat as usize)
}

/// The running nodes other than a member, without those that have left.
fn observers<'a>(s: &Subject<'a>, member: NodeId) -> impl Iterator<Item = &'a NodeSnapshot> {
    s.reading
        .now
        .nodes
        .iter()
        .filter(move |node| node.id != member && node.runs() && node.state != NodeState::Left)
}

fn suspects(s: &Subject<'_>, observer: NodeId, member: NodeId) -> bool {
    let now = &s.reading.now;
    now.nodes[observer.index()].beliefs(now.at).any(|belief| belief.member == member && !belief.up)
}

fn suspicions(s: &Subject<'_>, member: NodeId) -> usize {
    observers(s, member).filter(|observer| suspects(s, observer.id, member)).count()
}

/// `2 of 5 know that F wants to join`.
fn knows(s: &Subject<'_>, said: &[&str]) -> Option<bool> {
    let now = &s.reading.now;
    let counts = |member: NodeId, has_news: &dyn Fn(&NodeSnapshot) -> bool| {
        let informed = observers(s, member).filter(|node| has_news(node)).count();
        Some(number(said[0])? == informed && number(said[1])? == observers(s, member).count())
    };
    let wish = parts("that {} wants to {}", said[2]);
    let news = wish.clone().or_else(|| parts("of {}’s {}", said[2]))?;
    let (member, joins) = (s.node(news[0])?, news[1] == "join");
    let has_taken_effect = now.plan.has(member) == joins;
    let has_asked = s
        .reading
        .events()
        .flat_map(|(_, event)| &event.notes)
        .any(|note| matches!(note, Note::Wished { .. }));
    let statuses = if joins { [Status::Joining, Status::Up] } else { [Status::Leaving, Status::Left] };
    Some(
        has_asked
            && wish.is_none() == has_taken_effect
            && counts(member, &|node| statuses.contains(&node.members.status(member)))?,
    )
}
