//! Gossip: every so often a node tells its heartbeat and what it knows of the members, and hears what others know
//! (Dynamo §4.8; Demers and others, 1987: anti-entropy by push and pull).
//!
//! State: when the next round comes, and which members there is news of. Invariant: only the exchanges go on for ever,
//! nothing else does; a lost message costs its own round, and no more.
//!
//! A round increments this node's heartbeat and begins an exchange with one random member that is believed up. One
//! round in ten also asks a member that is believed down, so that the end of a partition is noticed; a node that
//! believes nobody up does so in every round. An exchange is three messages: a *digest* of what is known; an *answer*
//! with what the digest lacks, and a list of what the answerer lacks; and an *update* with that.
//!
//! A digest has at most [`MAX_LINES`] lines. If there are no more members than that, it names all of them. Otherwise it
//! names this node, up to [`MAX_NEWS`] members with news (a new boot, or an operator's act; told for some rounds after
//! it came), and the others in turn, so that each is compared about once in members ÷ 64 rounds. An answer then also
//! tells news that the digest does not name. So news spreads as fast as in a small cluster. Heartbeats come more
//! rarely, and phi, which knows their rhythm, waits longer.

use super::membership::{Fact, Known, Learnt, Member, Members, Membership};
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

/// The most lines of a digest.
pub const MAX_LINES: usize = 64;
/// The most lines of a digest that are spent on news.
pub const MAX_NEWS: usize = 32;
/// One round in so many also asks a member that is believed down.
const ASK_DEAD: u64 = 10;

/// One of the three messages of an exchange.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub enum Exchange {
    /// How much the sender knows.
    Digest {
        /// A line for each member that it names.
        lines: Vec<Known>,
        /// The plan that the sender follows.
        rank: Rank,
    },
    /// What the digest lacks, and how much the answerer knows where the digest is ahead.
    Answer {
        /// What the digest lacks.
        facts: Vec<Fact>,
        /// Where the digest is ahead.
        lacks: Vec<Known>,
        /// The plan that the answerer follows.
        rank: Rank,
        /// That plan itself, if it is newer than that of the digest.
        plan: Option<Arc<Plan>>,
    },
    /// What the answerer lacked.
    Update {
        /// What it lacked of the members.
        facts: Vec<Fact>,
        /// The plan that the sender follows, if it is newer.
        plan: Option<Arc<Plan>>,
    },
}

/// The rounds of a node.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Gossip {
    /// When the next round comes; `None` without gossip.
    next: Option<Time>,
    /// The member at which the last digest ended that could not name all of them.
    cursor: NodeId,
    /// The members with news, and for how many more rounds it is told.
    news: BTreeMap<NodeId, u32>,
}

/// The member map, on disk and off it.
pub(super) struct View<'a> {
    pub(super) membership: &'a mut Membership,
    pub(super) members: &'a mut Members,
}

impl Gossip {
    /// The first round comes at a random moment of the first interval, so that nodes are out of step.
    pub(super) fn new(now: Time, config: &Config, random: &mut Random) -> Self {
        let mut gossip = Self::default();
        gossip.configure(now, config, random);
        gossip
    }

    /// The interval has changed: the next round comes at a random moment of the new one.
    pub(super) fn configure(&mut self, now: Time, config: &Config, random: &mut Random) {
        self.next = config.gossip.map(|interval| {
            let offset = random.below(interval.as_micros()) + 1;
            now + Span::from_micros(offset)
        });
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
        // A node that has left is asked as rarely as one that is believed down: on an empty disk it may take itself for
        // a member.
        let mut down = view.members.gone();
        down.extend(turn.detector.silent().filter(|member| view.members.get(*member).is_some()));
        down.sort_unstable();
        down.dedup();
        down.retain(|member| *member != turn.me);
        let mut up: Vec<NodeId> = view.members.ids().collect();
        up.retain(|member| *member != turn.me && down.binary_search(member).is_err());
        let also_down = random.below(ASK_DEAD) == 0;
        let peers = [any(&up, random), any(&down, random).filter(|_| also_down || up.is_empty())];
        // A member that is avoided is asked in every round, so that a healed network is noticed soon.
        let mut peers: BTreeSet<NodeId> =
            peers.into_iter().flatten().chain(turn.detector.avoided()).collect();
        for _ in 1..turn.config.gossip_fanout {
            up.retain(|member| !peers.contains(member));
            peers.extend(any(&up, random));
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

    /// The next message of an exchange has come. Tells what was new in it.
    pub(super) fn on_message(
        &mut self,
        turn: &mut Turn<'_>,
        view: &mut View<'_>,
        from: NodeId,
        exchange: Exchange,
    ) -> Learnt {
        match exchange {
            Exchange::Digest { lines, rank } => {
                if rank <= view.membership.plan().rank() {
                    view.membership.heard_from(from);
                }
                let answer = self.answer(turn.me, view, &lines, rank);
                turn.out.send(turn.me, from, Message::Gossip(answer));
                Learnt::default()
            }
            Exchange::Answer { facts, lacks, rank, plan } => {
                let learnt = self.learn(turn, view, &facts, plan);
                view.membership.heard_from(from);
                let facts: Vec<Fact> =
                    lacks.iter().filter_map(|line| view.membership.beyond(view.members, line)).collect();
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
    ) -> Learnt {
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
        // News has reached all members after about log n rounds. Twice as many make that almost certain, and the
        // digests, which name all members in turn, do the rest.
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
            facts.extend(Membership::more(view.members, mine, line));
            if line.pulse > mine.pulse || line.version > mine.version {
                lacks.push(mine);
            }
        }
        let mut named: Vec<NodeId> = lines.iter().map(|line| line.node).collect();
        named.sort_unstable();
        let unnamed = |node: &NodeId| named.binary_search(node).is_err();
        let tell = |node: NodeId| membership.beyond(view.members, &Known { node, ..Known::default() });
        if lines.len() < MAX_LINES {
            // The digest names every member that its sender knows.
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

/// The expected gap between the heartbeats of a member: as many intervals as digests need to name all members. `None`
/// without gossip.
pub(super) fn rhythm(config: &Config, members: &Members) -> Option<Span> {
    config.gossip.map(|interval| interval.times(members.len().div_ceil(MAX_LINES) as u64))
}

/// One of them at random, each equally likely; `None` if there are none. Draws exactly once.
fn any(members: &[NodeId], random: &mut Random) -> Option<NodeId> {
    let at = random.below(members.len() as u64);
    usize::try_from(at).ok().and_then(|at| members.get(at)).copied()
}
