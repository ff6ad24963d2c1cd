//! Gossip: nodes periodically exchange heartbeats and membership state by push and pull (Dynamo §4.8; Demers and others, 1987).
//!
//! Invariant: only the periodic rounds repeat forever. A lost message affects only its own round.
//!
//! In each round, a node increments its heartbeat and starts an exchange with [`Config::gossip_fanout`] random members that are
//! believed up. One round in ten also contacts a member that is believed down, to detect that a partition has healed. A node
//! that believes no peer up does so in every round. Every round also contacts one [seed](super::Node::set_seeds) that is still unknown.
//!
//! An [`Exchange`] has three messages, like Cassandra's SYN, ACK and ACK2: a *digest* of the sender's state, an *answer* with
//! newer state and a list of what the responder lacks, and an *update* with that state.
//!
//! A digest lists all members if there are at most [`MAX_LINES`]. Otherwise it lists this node, up to [`MAX_NEWS`] members with
//! *news* (a restart or an admin action in the last few rounds), and the others in rotation, so that each is compared about
//! once every members ÷ 64 rounds. The answer then also includes news about unlisted members, so news spreads as fast as in a
//! small cluster. Heartbeats arrive less often, and the phi accrual detector waits correspondingly longer.

use super::membership::{Fact, GossipChanges, Known, Member, Members, Membership};
use super::message::Message;
use super::note::Note;
use super::plan::{Plan, Rank};
use super::{Turn, Wake};
use crate::config::Config;
use crate::id::NodeId;
use crate::mutant::Mutant;
use crate::random::Random;
use crate::time::{Span, Time};
use alloc::collections::{BTreeMap, BTreeSet};
use alloc::sync::Arc;
use alloc::vec::Vec;

/// The maximum number of members listed in a digest.
pub const MAX_LINES: usize = 64;
/// The maximum number of digest entries used for recently changed members.
pub const MAX_NEWS: usize = 32;
/// One in this many rounds also contacts a member that is believed down.
const ASK_DEAD: u64 = 10;

/// One of the three messages of a gossip exchange.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub enum Exchange {
    /// The first message: a summary of the initiator's state.
    Digest {
        /// One entry per listed member.
        lines: Vec<Known>,
        /// The rank of the initiator's plan.
        rank: Rank,
    },
    /// The second message: state that the initiator lacks, and a request for state that the responder lacks.
    Answer {
        /// The state that is newer at the responder.
        facts: Vec<Fact>,
        /// The responder's own digest entries for members where the initiator is ahead.
        lacks: Vec<Known>,
        /// The rank of the responder's plan.
        rank: Rank,
        /// The responder's plan, if it is newer than the initiator's.
        plan: Option<Arc<Plan>>,
    },
    /// The third message: the state that the responder lacks.
    Update {
        /// The requested member state.
        facts: Vec<Fact>,
        /// The initiator's plan, if it is newer than the responder's.
        plan: Option<Arc<Plan>>,
    },
}

/// A node's gossip state: when the next round is due, and which members its digest will list.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Gossip {
    /// When the next round comes; `None` without gossip.
    next: Option<Time>,
    /// The last member listed by the previous partial digest.
    cursor: NodeId,
    /// The recently changed members, and for how many more rounds each is prioritised.
    news: BTreeMap<NodeId, u32>,
    /// The members that the host has named, until this node knows them.
    seeds: Vec<NodeId>,
}

/// The in-memory and on-disk parts of the member map.
pub(super) struct View<'a> {
    pub(super) membership: &'a mut Membership,
    pub(super) members: &'a mut Members,
}

impl Gossip {
    /// Schedules the first round at a random time within the first interval, to stagger the nodes.
    pub(super) fn new(now: Time, config: &Config, random: &mut Random) -> Self {
        let mut gossip = Self::default();
        gossip.configure(now, config, random);
        gossip
    }

    /// Reschedules the next round at a random time within the new interval.
    pub(super) fn configure(&mut self, now: Time, config: &Config, random: &mut Random) {
        self.next = config.gossip.map(|interval| {
            let offset = random.below(interval.as_micros()) + 1;
            now + Span::from_micros(offset)
        });
    }

    pub(super) fn set_seeds(&mut self, seeds: &[NodeId]) {
        self.seeds = seeds.to_vec();
    }

    pub(super) fn next_wake(&self) -> Option<(Time, Wake)> {
        self.next.map(|at| (at, Wake::Gossip))
    }

    /// When the next round comes; `None` without gossip.
    #[must_use]
    pub const fn next_round(&self) -> Option<Time> {
        self.next
    }

    /// Begins a round, if it is time.
    pub(super) fn on_woke(&mut self, turn: &mut Turn<'_>, view: &mut View<'_>, random: &mut Random) {
        let Some(interval) = turn.config.gossip else { return };
        if self.next.is_none_or(|next| turn.now.mono < next) {
            return;
        }
        self.next = Some(turn.now.mono + interval);
        view.membership.beat(turn.me);
        // Nodes that have left are contacted as rarely as those believed down, but not never: one that lost its disk may think
        // it is still a member.
        let mut down = view.members.gone();
        down.extend(turn.detector.silent().filter(|member| view.members.get(*member).is_some()));
        down.sort_unstable();
        down.dedup();
        down.retain(|member| *member != turn.me);
        let mut up: Vec<NodeId> = view.members.ids().collect();
        up.retain(|member| *member != turn.me && down.binary_search(member).is_err());
        let also_down = random.below(ASK_DEAD) == 0;
        let peers = [any(&up, random), any(&down, random).filter(|_| also_down || up.is_empty())];
        // Avoided members are contacted in every round, so that a healed network is detected quickly.
        let mut peers: BTreeSet<NodeId> =
            peers.into_iter().flatten().chain(turn.detector.avoided()).collect();
        for _ in 1..turn.config.gossip_fanout {
            up.retain(|member| !peers.contains(member));
            peers.extend(any(&up, random));
        }
        self.seeds.retain(|seed| view.members.get(*seed).is_none());
        // Without seeds, no random number is drawn, so that such a run keeps its trace.
        if !self.seeds.is_empty() {
            peers.extend(any(&self.seeds, random));
        }
        for to in peers {
            self.ask(turn, view, to);
        }
        self.news.retain(|_, rounds| {
            *rounds -= 1;
            *rounds > 0
        });
    }

    /// Begins an exchange with this node.
    pub(super) fn ask(&mut self, turn: &mut Turn<'_>, view: &View<'_>, to: NodeId) {
        let (lines, rank) = (self.digest(turn.me, view), view.membership.plan().rank());
        turn.out.send(turn.me, to, Message::Gossip(Exchange::Digest { lines, rank }));
    }

    /// Handles a gossip message, and returns what was new in it.
    pub(super) fn on_message(
        &mut self,
        turn: &mut Turn<'_>,
        view: &mut View<'_>,
        from: NodeId,
        exchange: Exchange,
    ) -> GossipChanges {
        match exchange {
            Exchange::Digest { lines, rank } => {
                if rank <= view.membership.plan().rank() {
                    view.membership.heard_from(from);
                }
                let answer = self.answer(turn.me, view, &lines, rank);
                turn.out.send(turn.me, from, Message::Gossip(answer));
                GossipChanges::default()
            }
            Exchange::Answer { facts, lacks, rank, plan } => {
                let learnt = self.learn(turn, view, &facts, plan);
                view.membership.heard_from(from);
                let facts: Vec<Fact> =
                    lacks.iter().filter_map(|line| view.membership.newer_fact(view.members, line)).collect();
                let plan = newer(view, rank);
                if !facts.is_empty() || plan.is_some() {
                    turn.out.send(turn.me, from, Message::Gossip(Exchange::Update { facts, plan }));
                }
                learnt
            }
            Exchange::Update { facts, plan } => {
                let learnt = self.learn(turn, view, &facts, plan);
                view.membership.heard_from(from);
                learnt
            }
        }
    }

    fn learn(
        &mut self,
        turn: &mut Turn<'_>,
        view: &mut View<'_>,
        facts: &[Fact],
        plan: Option<Arc<Plan>>,
    ) -> GossipChanges {
        let mut heeded = Vec::new();
        let facts = if turn.config.health.is(Mutant::IgnoresBoots) {
            let ahead = |fact: &&Fact| fact.pulse.heartbeat > view.membership.pulse(fact.node).heartbeat;
            heeded.extend(facts.iter().filter(ahead).cloned());
            &heeded
        } else {
            facts
        };
        let mut learnt = view.membership.learn(turn.me, view.members, facts);
        learnt.plan = plan.and_then(|plan| view.membership.adopt(view.members, &plan));
        let restarted = learnt.advanced.iter().filter(|(_, restarted)| *restarted).map(|(member, _)| *member);
        let news = restarted.chain(learnt.members.iter().copied());
        // News reaches all members after about log n rounds. Twice as many make that almost certain, and the digest's rotation
        // through all members covers the rest.
        let rounds = 2 * view.members.len().ilog2() + 4;
        self.news.extend(news.map(|member| (member, rounds)));
        if !learnt.advanced.is_empty() || !learnt.members.is_empty() {
            let advanced = learnt.advanced.iter().map(|(member, _)| *member).collect();
            turn.out.note(Note::Learned { advanced, members: learnt.members.clone() });
        }
        learnt
    }

    fn digest(&mut self, me: NodeId, view: &View<'_>) -> Vec<Known> {
        if view.members.len() <= MAX_LINES {
            let line = |(node, member): (NodeId, &Member)| {
                let (pulse, version) = (view.membership.pulse(node), Some(member.stamp));
                Known { node, pulse, version }
            };
            return view.members.iter().map(line).collect();
        }
        let mut news: Vec<NodeId> = self.news.keys().copied().take(MAX_NEWS).collect();
        if !news.contains(&me) {
            news.push(me);
        }
        let in_turn = view.members.after(self.cursor).filter(|member| !news.contains(member));
        let mut named: Vec<NodeId> = in_turn.take(MAX_LINES - news.len()).collect();
        self.cursor = named.last().copied().unwrap_or(self.cursor);
        named.extend(news);
        named.sort_unstable();
        named.into_iter().map(|node| view.membership.known(view.members, node)).collect()
    }

    fn answer(&self, me: NodeId, view: &View<'_>, lines: &[Known], theirs: Rank) -> Exchange {
        let membership = &*view.membership;
        let (mut facts, mut lacks) = (Vec::new(), Vec::new());
        for line in lines {
            let mine = membership.known(view.members, line.node);
            facts.extend(Membership::newer_fact_given(view.members, mine, line));
            if line.pulse > mine.pulse || line.version > mine.version {
                lacks.push(mine);
            }
        }
        let mut named: Vec<NodeId> = lines.iter().map(|line| line.node).collect();
        named.sort_unstable();
        let unnamed = |node: &NodeId| named.binary_search(node).is_err();
        let tell = |node: NodeId| membership.newer_fact(view.members, &Known { node, ..Known::default() });
        if lines.len() < MAX_LINES {
            // The digest lists every member that its sender knows.
            facts.extend(view.members.ids().filter(unnamed).filter_map(tell));
        } else {
            let news = self.news.keys().copied().take(MAX_NEWS).filter(|node| *node != me);
            facts.extend(core::iter::once(me).chain(news).filter(unnamed).filter_map(tell));
        }
        Exchange::Answer { facts, lacks, rank: membership.plan().rank(), plan: newer(view, theirs) }
    }
}

/// The plan of this node, if it is newer than another one's.
fn newer(view: &View<'_>, theirs: Rank) -> Option<Arc<Plan>> {
    Some(view.membership.plan()).filter(|plan| plan.rank() > theirs).map(Arc::clone)
}

/// The expected gap between a member's heartbeats: the interval times the number of digests needed to list all members. `None`
/// without gossip.
pub(super) fn expected_gap(config: &Config, members: &Members) -> Option<Span> {
    config.gossip.map(|interval| interval.times(members.len().div_ceil(MAX_LINES) as u64))
}

/// A uniformly random member; `None` if there are none. Always draws exactly one number.
fn any(members: &[NodeId], random: &mut Random) -> Option<NodeId> {
    let at = random.below(members.len() as u64);
    usize::try_from(at).ok().and_then(|at| members.get(at)).copied()
}
