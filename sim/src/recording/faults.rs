//! Records the periods of faults while a run is simulated.

use super::Recording;
use crate::history::faults::{Fault, FaultPeriod, Faults, LinkFault, Roster};
use crate::history::links::Links;
use crate::history::trace::{Event, MessageRecord, Trace, What};
use crate::model::act::{Act, Matcher};
use crate::model::lesson::Spot;
use crate::model::setup::Setup;
use crate::world::World;
use ringside_core::node::membership::Stamp;
use ringside_core::node::plan::Rank;
use ringside_core::order::{inserted, sort};
use ringside_core::{NodeId, Note, Want};
use std::collections::BTreeMap;

impl Recording {
    /// The faults and membership changes of everything simulated so far, each with its period.
    #[must_use]
    pub const fn faults(&self) -> &Faults {
        &self.faults.timeline
    }
}

/// The faults of a run so far, with what is needed to notice the next change.
#[derive(Clone, Debug, Default)]
pub(super) struct FaultLog {
    timeline: Faults,
    /// The indices of the periods that have not ended.
    open: BTreeMap<Slot, usize>,
    /// The rank of the newest plan at the last refresh.
    rank: Rank,
    /// The nodes with a membership change in progress, each with its [own stamp](World::own_stamp) at the last refresh.
    changing: Vec<(NodeId, Option<Stamp>)>,
}

/// A part of the cluster that has at most one fault at a time. The slots of links sort last.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Slot {
    Process(NodeId),
    Speed(NodeId),
    Clock(NodeId),
    Membership(NodeId),
    Partition,
    Loss,
    Duplicates,
    Delay,
    Hold(Matcher),
    Replicas,
    LinkCut(NodeId, NodeId),
    LinkLoss(NodeId, NodeId),
    LinkDelay(NodeId, NodeId),
}

impl FaultLog {
    /// The log of a run in which nothing has happened yet. Its network may already lose messages.
    pub(super) fn new(world: &World) -> Self {
        Self::default().until(world)
    }

    /// The log as it was when the run had reached this world.
    pub(super) fn until(&self, world: &World) -> Self {
        let position = world.position();
        let mut log = Self::default();
        let rosters = self.timeline.rosters.iter().take_while(|roster| roster.since.position <= position);
        log.timeline.rosters.extend(rosters.cloned());
        for period in self.timeline.periods.iter().take_while(|period| period.from.position <= position) {
            if period.covers(position) {
                log.begin(period.fault.clone(), period.from);
            } else {
                log.timeline.periods.push(period.clone());
            }
        }
        log.refresh(world, None);
        log
    }

    /// Puts the further machines of `setup` on the side of each partition that has the nodes which it does not name. `None` if an action
    /// for a partition has begun no period, since it might have with them.
    pub(super) fn add_machines(&mut self, setup: &Setup, trace: &Trace) -> Option<()> {
        for (position, event) in trace.acts() {
            let Some(Act::Partition(groups)) = event.act() else { continue };
            let is_its = |period: &&mut FaultPeriod| {
                period.from.position == position && matches!(period.fault, Fault::Partition(_))
            };
            let mut links = Links::default();
            links.partition(groups);
            self.timeline.periods.iter_mut().find(is_its)?.fault =
                Fault::Partition(links.sides(setup.nodes()));
        }
        Some(())
    }

    /// Records what the last event of `trace` has changed. `world` is the state after that event.
    pub(super) fn observe(&mut self, world: &World, trace: &Trace) {
        let Some(event) = trace.events().last() else { return };
        let What::Act { act, request: None, .. } = &event.what else {
            if self.may_change_members(world, event) {
                self.refresh(world, None);
            }
            return;
        };
        // A step between two datacenters is an action for each of thousands of links.
        if let Act::Link(change) = &**act {
            return self.refresh_link(world, change.from, change.to);
        }
        if matches!(**act, Act::Heal | Act::Network(_)) {
            let open: Vec<Slot> = self.open.range(Slot::FIRST_LINK..).map(|(slot, _)| *slot).collect();
            self.replace(&open, &world.faults_of_links(), world);
        }
        let request = request(act);
        let completed = request
            .filter(|(node, _)| !self.open.contains_key(&Slot::Membership(*node)) && completes(event, *node));
        self.refresh(world, request.map(|(node, _)| node));
        let change = completed.map(|(node, want)| Fault::Change(node, want));
        if let Some(fault) = change.or_else(|| instant_fault(act, world, trace)) {
            let at = now(world);
            self.timeline.periods.push(FaultPeriod { fault, from: at, to: Some(at), is_aborted: false });
        }
    }

    /// Whether the event has led to a new plan, or a node may have withdrawn its request in it.
    fn may_change_members(&self, world: &World, event: &Event) -> bool {
        let is_of_plan = |note: &Note| {
            matches!(note, Note::ChangeBegun { .. } | Note::ChangeAborted { .. } | Note::Switched { .. })
        };
        event.notes.iter().any(is_of_plan) && world.plan().rank() != self.rank
            || self.changing.iter().any(|(node, stamp)| world.own_stamp(*node) != *stamp)
    }

    /// Compares the open periods with the world, except those of links, which only a few actions can change. `requester` is the node for
    /// which the last event has requested a membership change.
    fn refresh(&mut self, world: &World, requester: Option<NodeId>) {
        let open: Vec<Slot> = self.open.range(..Slot::FIRST_LINK).map(|(slot, _)| *slot).collect();
        let known =
            open.iter().filter_map(|slot| if let Slot::Membership(node) = slot { Some(*node) } else { None });
        let changes = world.changes(known.chain(requester).collect());
        let mut faults = world.faults();
        faults.extend(changes.iter().map(|(node, want)| Fault::Change(*node, *want)));
        self.replace(&open, &faults, world);
        self.rank = world.plan().rank();
        self.changing = changes.iter().map(|(node, _)| (*node, world.own_stamp(*node))).collect();

        let mut nodes = world.plan().ring().members().to_vec();
        nodes.extend(changes.iter().filter(|(_, want)| adds_member(*want)).map(|(node, _)| node));
        sort(&mut nodes);
        if self.timeline.rosters.last().is_none_or(|roster| roster.nodes != nodes) {
            self.timeline.rosters.push(Roster { since: now(world), nodes });
        }
    }

    fn refresh_link(&mut self, world: &World, from: NodeId, to: NodeId) {
        let slots = [Slot::LinkCut(from, to), Slot::LinkLoss(from, to), Slot::LinkDelay(from, to)];
        let faults: Vec<Fault> = world.faults_of_link(from, to).collect();
        self.replace(&slots, &faults, world);
    }

    /// Makes `faults` the only ones in these `slots`. A fault that is already there keeps its period.
    fn replace(&mut self, slots: &[Slot], faults: &[Fault], world: &World) {
        let in_force: BTreeMap<Slot, usize> =
            inserted(faults.iter().enumerate().filter_map(|(index, fault)| Some((Slot::of(fault)?, index))));
        for slot in slots {
            let Some(period) = self.open.get(slot).map(|index| &mut self.timeline.periods[*index]) else {
                continue;
            };
            if in_force.get(slot).is_none_or(|index| faults[*index] != period.fault) {
                period.to = Some(now(world));
                period.is_aborted = matches!(period.fault, Fault::Change(node, want) if world.plan().has(node) != adds_member(want));
                self.open.remove(slot);
            }
        }
        for (slot, index) in in_force {
            if !self.open.contains_key(&slot) {
                self.begin(faults[index].clone(), now(world));
            }
        }
    }

    fn begin(&mut self, fault: Fault, from: Spot) {
        self.open.extend(Slot::of(&fault).map(|slot| (slot, self.timeline.periods.len())));
        self.timeline.periods.push(FaultPeriod { fault, from, to: None, is_aborted: false });
    }
}

impl Slot {
    const FIRST_LINK: Self = Self::LinkCut(NodeId(0), NodeId(0));

    /// `None` for a fault that takes no time.
    const fn of(fault: &Fault) -> Option<Self> {
        Some(match *fault {
            Fault::Down(node) | Fault::Paused(node) => Self::Process(node),
            Fault::Slow(node, _) => Self::Speed(node),
            Fault::WrongClock(node) => Self::Clock(node),
            Fault::Change(node, _) => Self::Membership(node),
            Fault::RaisingN(_) => Self::Replicas,
            Fault::Partition(_) => Self::Partition,
            Fault::Link(from, to, LinkFault::Cut) => Self::LinkCut(from, to),
            Fault::Link(from, to, LinkFault::Loss(_)) => Self::LinkLoss(from, to),
            Fault::Link(from, to, LinkFault::Delay(_)) => Self::LinkDelay(from, to),
            Fault::Loss(_) => Self::Loss,
            Fault::Duplicates(_) => Self::Duplicates,
            Fault::Delay(_) => Self::Delay,
            Fault::Hold(matcher) => Self::Hold(matcher),
            Fault::Wipe(_) | Fault::OldSnapshot(_) | Fault::Messages => return None,
        })
    }
}

const fn now(world: &World) -> Spot {
    Spot { position: world.position(), at: world.now() }
}

const fn adds_member(want: Want) -> bool {
    matches!(want, Want::Join | Want::Replace { .. })
}

/// The membership change that an action requests, with its node.
#[expect(clippy::wildcard_enum_match_arm, reason = "the other actions request no change")]
const fn request(act: &Act) -> Option<(NodeId, Want)> {
    match *act {
        Act::Join(node) => Some((node, Want::Join)),
        Act::Leave(node) => Some((node, Want::Leave)),
        Act::Remove(node) => Some((node, Want::Remove)),
        Act::Replace { dead, new } => Some((new, Want::Replace { dead })),
        _ => None,
    }
}

/// Whether a membership change of the node takes effect in this event.
fn completes(event: &Event, node: NodeId) -> bool {
    event.notes.iter().any(|note| matches!(note, Note::Switched { change, .. } if change.concerns(node)))
}

/// The fault without a duration that the last action has caused, or has armed for later messages.
#[expect(clippy::wildcard_enum_match_arm, reason = "the faults of the other actions are states of the world")]
fn instant_fault(act: &Act, world: &World, trace: &Trace) -> Option<Fault> {
    let was_in_flight =
        |record: &MessageRecord| record.fate.is_none_or(|fate| fate.position == world.position());
    match act {
        Act::Wipe(node) => world.node(*node).map(|_| Fault::Wipe(*node)),
        Act::RestartOld(node) => world.node(*node).map(|_| Fault::OldSnapshot(*node)),
        Act::Drop { .. } | Act::Duplicate { .. } | Act::Corrupt { .. } => Some(Fault::Messages),
        Act::Replay { .. } => trace.events().last()?.sent.first().map(|_| Fault::Messages),
        Act::ToMessage { message, .. } => {
            trace.messages().get(message.0 as usize).is_some_and(was_in_flight).then_some(Fault::Messages)
        }
        _ => None,
    }
}
