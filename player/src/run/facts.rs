//! What the controls need to know about a run and the clock's place in it.

use super::Run;
use super::branch::place;
use ringside_core::{Config, Detector, NodeId, RequestId, Value};
use ringside_scene::{Performed, Selection, Thing};
use ringside_sim::lesson::Stop;
use ringside_sim::names::node_name;
use ringside_sim::share::link::Place;
use ringside_sim::{Act, Capacity, Deed, MessageId, Network, NodeSnapshot, NodeState, Snapshot, What};

/// Simulating more events than this takes noticeably long.
const NOTICED: u64 = 2_000;

/// The most nodes whose beliefs are examined. Each has one about every other node, so more would cost a frame.
const MOST_OBSERVERS: usize = 32;

impl Run {
    /// The position of the scenario's last step; `None` if it has no steps, or the last is not simulated yet.
    pub(crate) fn last_step(&self) -> Option<u64> {
        let last = self.recording().scenario().steps.len().checked_sub(1)? as u32;
        let mut acts = self.recording().trace().acts();
        acts.find(|(_, event)| matches!(event.what, What::Act { step, .. } if step == Some(last)))
            .map(|(position, _)| position)
    }

    /// The position at which the story and its timeline begin.
    pub(crate) fn origin(&self) -> u64 {
        if let Some(start) = self.start_of_close_up() {
            start
        } else if self.lacks_opening() {
            self.recording().acts().first().map_or(0, |first| first.after + 1)
        } else {
            self.start_of_opening()
        }
    }

    /// The position of the opening's put; 0 without one.
    pub(crate) fn start_of_opening(&self) -> u64 {
        self.is_preloaded().then(|| self.last_step()).flatten().unwrap_or(0)
    }

    /// The position at which the visitor's traffic began, if it runs at a position or still has pending requests there.
    pub(crate) fn traffic_at(&self, position: u64) -> Option<u64> {
        let period = self.recording().load_period(position).filter(|period| period.covers(position))?;
        let is_manual = self.recording().own_acts().iter().any(|placed| placed.after + 1 == period.begins);
        (is_manual && !self.is_scripted() && !self.is_close_up()).then_some(period.begins)
    }

    /// Whether the workload that begins at a position is a visitor's own, and not that of a lesson's task.
    pub(crate) fn is_own_traffic(&self, begins: u64) -> bool {
        let stops = self.lesson().into_iter().flat_map(|lesson| &lesson.stops);
        let mut asked_for = stops.flat_map(Stop::deeds);
        self.traffic_at(begins).is_some() && !asked_for.any(|deed| Some(&deed.act) == self.action_at(begins))
    }

    /// The value of the last manual request, if that is a put.
    pub(crate) fn last_manual_value(&self) -> Option<&Value> {
        let mut latest = self.recording().acts().iter().rev();
        let request =
            latest.find_map(|it| if let Act::Operation(request) = &it.act { Some(request) } else { None });
        request?.kind.value()
    }

    /// `config` after the manual changes of settings before a position. An experiment that is midway there has restored its own.
    pub(crate) fn with_manual_settings(&self, config: &Config, position: u64) -> Config {
        let end = Performed::restores_at(self.recording(), position).unwrap_or(position);
        let done = self.recording().own_acts().iter().filter(|placed| placed.after < end);
        let changes = done.filter_map(|it| if let Act::Set(change) = &it.act { Some(change) } else { None });
        changes.fold(config.clone(), |config, change| change.apply(&config))
    }

    /// The capacity that was last set manually before the clock's position.
    pub(crate) fn manual_capacity(&self) -> Option<Capacity> {
        let mut done =
            self.recording().own_acts().iter().rev().filter(|placed| placed.after < self.position());
        done.find_map(|it| if let Act::Set(change) = &it.act { change.capacity } else { None })
    }

    /// `network` after the manual changes of the network up to the clock's position.
    pub(crate) fn with_manual_network(&self, network: Network) -> Network {
        let done = self.recording().own_acts().iter().filter(|placed| placed.after < self.position());
        let changes =
            done.filter_map(|it| if let Act::Network(change) = &it.act { Some(change) } else { None });
        changes.fold(network, |network, change| network.changed(change))
    }

    /// Whether the action that leads to a position is a request.
    pub(crate) fn is_request_at(&self, position: u64) -> bool {
        matches!(self.action_at(position), Some(Act::Operation(_)))
    }

    /// See [`Branch::place`](super::Branch::place).
    pub(crate) fn place(&self) -> Place {
        place(self.recording(), self.spot())
    }

    /// The key of the scenario's first request; without one, the first key that the file places or preloads.
    pub(crate) fn first_key(&self) -> &str {
        let requested = self.opened().steps.iter().filter_map(|step| {
            if let Act::Operation(operation) = &step.act { Some(&operation.key) } else { None }
        });
        let placed = self.file().ring_options().keys().map(|(key, _)| key);
        let preloaded = self.file().data().iter().map(|(key, _)| key);
        requested.chain(placed).chain(preloaded).next().map_or("cart", |key| key.as_str())
    }

    /// The part of a selection that exists in this run: another run may have had more nodes, requests and messages.
    pub(crate) fn existing(&self, selection: &Selection) -> Selection {
        let trace = self.recording().trace();
        let has_node = |node: &NodeId| self.has_node(*node);
        let has_message = |id: &MessageId| (id.0 as usize) < trace.messages().len();
        let has_request = |request: &RequestId| trace.op(*request).is_some();
        let mut selection = selection.clone();
        selection.node = selection.node.filter(has_node);
        selection.message = selection.message.filter(has_message);
        selection.request = selection.request.filter(has_request);
        selection.rumour = selection.rumour.filter(|rumour| has_node(&rumour.of));
        selection.hover = selection.hover.filter(|thing| match thing {
            Thing::Node(id) => has_node(id),
            Thing::Message(id) => has_message(id),
            Thing::Request(id) => has_request(id),
            Thing::Key(_) => true,
        });
        selection
    }

    /// The settings that the next action meets: those in force, unless an experiment is about to restore others.
    pub(crate) fn next_config(&self) -> Config {
        let now = &self.snapshot().config;
        let last =
            Performed::restores_at(self.recording(), self.position()).and_then(|end| self.action_at(end - 1));
        if let Some(Act::Set(restoring)) = last { restoring.apply(now) } else { now.clone() }
    }

    pub(crate) fn has_node(&self, node: NodeId) -> bool {
        node.index() < self.recording().setup().names.len()
    }

    /// Whether the run has a manual action or a second branch.
    pub(crate) fn is_touched(&self) -> bool {
        self.branches().len() > 1 || !self.recording().acts().is_empty()
    }

    /// Whether a manual action at the clock's position would take noticeably long.
    pub(crate) fn acts_slowly(&self) -> bool {
        self.recording().run_again(self.position()) > NOTICED
    }

    /// Whether replaying the run up to the clock's position takes noticeably long.
    pub(crate) fn returns_slowly(&self) -> bool {
        self.position() > NOTICED
    }

    /// The action that applies to a message: hold if it is in flight, release if it is held, and otherwise `None`.
    pub(crate) fn hold_or_release(&self, message: MessageId) -> Option<Deed> {
        let record = self.recording().trace().messages().get(message.0 as usize)?;
        let position = self.position();
        let has_ended = record.fate.is_some_and(|fate| fate.position <= position);
        let deed = if record.way(position).is_none() { Deed::Release } else { Deed::Hold };
        (record.sent_at <= position && !has_ended).then_some(deed)
    }

    /// The name for the next node to join: a joiner of the scenario that is not a member now, or else the first unused default name.
    pub(crate) fn next_name(&self) -> String {
        let setup = self.recording().setup();
        let mut joiners = setup.nodes().skip(setup.founding().count());
        match joiners.find(|node| can_join(&self.snapshot(), *node)) {
            Some(joiner) => setup.name(joiner).to_owned(),
            None => (0..).map(node_name).find(|name| !setup.names.contains(name)).unwrap_or_default(),
        }
    }

    /// Whether gossip has yet to show a node that another one is gone, or is back, where the clock stands. A close-up ends before
    /// that.
    pub(crate) fn has_unnoticed_change(&self) -> bool {
        !self.is_close_up() && has_unnoticed_change(&self.snapshot())
    }

    /// Whether every node is known to have noticed the faults and their ends. A cluster may be too large to tell.
    pub(crate) fn has_noticed_everything(&self) -> bool {
        self.recording().setup().names.len() <= MOST_OBSERVERS && !self.has_unnoticed_change()
    }

    /// Whether a node is [outside the cluster](has_left) where the clock stands.
    pub(crate) fn has_left(&self, node: NodeId) -> bool {
        has_left(&self.snapshot(), node)
    }
}

/// Whether a node is outside the cluster, and could join. One that was removed while it was down still takes itself for a member.
pub(crate) fn can_join(now: &Snapshot, node: NodeId) -> bool {
    has_left(now, node) && !now.is_removed(node)
}

/// Whether a node has left, or has not joined yet.
fn has_left(now: &Snapshot, node: NodeId) -> bool {
    now.nodes.get(node.index()).is_some_and(|node| node.state == NodeState::Left)
}

pub(super) fn has_unnoticed_change(now: &Snapshot) -> bool {
    let detects = now.config.failure_detector != Detector::Off;
    let members = || now.nodes.iter().filter(|node| now.plan.has(node.id));
    let has_yet_to_notice = |observer: &NodeSnapshot| {
        members().filter(|peer| peer.id != observer.id).any(|peer| {
            if peer.runs() && now.side(peer.id) == now.side(observer.id) {
                return !uses(now, observer, peer.id) && now.reachable(observer.id, peer.id);
            }
            // A node that only avoids the peer has yet to suspect it.
            detects && observer.mind.as_ref().is_some_and(|mind| mind.detector.believes_up(now.at, peer.id))
        })
    };
    now.config.gossip.is_some()
        && members().filter(|node| node.runs()).take(MOST_OBSERVERS).any(has_yet_to_notice)
}

/// Whether a running member suspects or avoids another one that it can reach.
pub(super) fn has_distrust(now: &Snapshot) -> bool {
    let members = || now.nodes.iter().filter(|node| node.runs() && now.plan.has(node.id));
    members().take(MOST_OBSERVERS).any(|observer| {
        members().any(|peer| !uses(now, observer, peer.id) && now.reachable(observer.id, peer.id))
    })
}

/// Whether a running node would send a request to a peer.
fn uses(now: &Snapshot, observer: &NodeSnapshot, peer: NodeId) -> bool {
    let detector = observer.mind.as_ref().map(|mind| &mind.detector);
    observer.id == peer || detector.is_some_and(|it| it.believes_up(now.at, peer) && !it.avoids(peer))
}
