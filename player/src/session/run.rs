//! What a host reads of the run, its branches and its clock.

use super::Session;
use crate::actions::{experiments, restarts, sender};
use crate::activity::workbench::Via;
use crate::playback::clock::Speed;
use crate::run::{Branch, Run};
use crate::status::StatusKind;
use ringside_core::{Key, NodeId, Span, Time, Value};
use ringside_scene::{Experiment, Selection, Waypoint};
use ringside_sim::share::link::Place;
use ringside_sim::{Deed, MessageId, Recording, Scenario, ScenarioFile, Setup, Snapshot};
use std::rc::Rc;

impl Session {
    pub(crate) const fn run(&self) -> &Run {
        &self.deck.run
    }

    /// The name of the built-in scenario that its file began as.
    pub fn name(&self) -> Option<&str> {
        self.deck.run.name()
    }

    /// Whether the scenario is the playground's own, whose first steps only preload the store.
    pub fn is_preloaded(&self) -> bool {
        self.deck.run.is_preloaded()
    }

    /// The position at which the story and its timeline begin.
    pub fn origin(&self) -> u64 {
        self.deck.run.origin()
    }

    /// The scenario as it was opened.
    pub const fn opened(&self) -> &Scenario {
        self.deck.run.opened()
    }

    /// The whole file as it was opened.
    pub const fn opened_file(&self) -> &ScenarioFile {
        self.deck.run.file()
    }

    /// The file of the last run with placed tokens that was left for another ring, so that a visitor can return to those tokens.
    pub const fn placed_ring(&self) -> Option<&ScenarioFile> {
        self.deck.run.placed_ring()
    }

    /// The run on the page.
    pub fn recording(&self) -> &Recording {
        self.deck.run.recording()
    }

    /// The last position that the clock can reach so far: the end of a [close-up](Session::close_up), or else of the recording.
    pub fn last_position(&self) -> u64 {
        self.deck.run.last_position()
    }

    /// A number that changes whenever the current run is changed or replaced. Caches use it as a key.
    pub const fn generation(&self) -> u64 {
        self.deck.run.generation()
    }

    /// The key that the scenario's first request is about; without one, the first key that it places or preloads.
    pub fn first_key(&self) -> &str {
        self.deck.run.first_key()
    }

    /// The value of the last manual request, if that is a put. [`Action::MissWrite`](crate::Action::MissWrite) may have chosen it.
    pub fn last_manual_value(&self) -> Option<&str> {
        self.deck.run.last_manual_value().map(Value::as_str)
    }

    /// Whether the run has a manual action or a second branch.
    pub fn is_touched(&self) -> bool {
        self.deck.run.is_touched()
    }

    /// Whether all of the run is simulated. A run that waits for an action counts as complete: only gossip would follow.
    pub fn is_complete(&self) -> bool {
        self.deck.run.is_complete()
    }

    /// The part of a selection that exists in this run: another run may have fewer nodes, requests and messages.
    pub fn existing(&self, selection: &Selection) -> Selection {
        self.deck.run.existing(selection)
    }

    /// The branch on the page.
    pub fn branch(&self) -> &Branch {
        self.deck.run.branch()
    }

    /// All branches, oldest first.
    pub fn branches(&self) -> &[Branch] {
        self.deck.run.branches()
    }

    /// The branches to list. An empty fork is left out if another branch was forked from it, unless it is the current branch.
    pub fn listed(&self) -> impl Iterator<Item = &Branch> {
        self.deck.run.listed()
    }

    /// The heading of the list of branches. Status messages refer to the list by it.
    pub fn runs_kept(&self) -> String {
        format!("{} branches", self.listed().count())
    }

    /// How many events have happened where the clock stands.
    pub fn position(&self) -> u64 {
        self.deck.run.position()
    }

    /// The clock's time in simulated µs. While playing it has a fraction, since it moves between events.
    pub fn now(&self) -> f64 {
        self.deck.run.now()
    }

    /// The clock's time in whole µs.
    pub fn time(&self) -> Time {
        self.deck.run.time()
    }

    /// The clock's position as a link encodes it: the time or, if only some events of that time have happened, the event count.
    pub(crate) fn place(&self) -> Place {
        self.deck.run.place()
    }

    /// The waypoint of the last step if the clock is still there, or else one at the clock's position.
    pub fn waypoint(&self) -> Waypoint {
        self.deck.playback.waypoint(&self.deck.run)
    }

    /// The position at which the caption last changed.
    pub fn beat(&self) -> u64 {
        self.deck.run.story().at(self.position()).position()
    }

    /// Whether the run is over and the clock stands at its end.
    pub fn at_end(&self) -> bool {
        self.deck.run.at_end()
    }

    /// The world where the clock stands.
    pub fn snapshot(&self) -> Rc<Snapshot> {
        self.deck.run.snapshot()
    }

    /// Whether the clock runs.
    pub const fn playing(&self) -> bool {
        self.deck.playback.playing()
    }

    /// Whether a request is paused because a node was [touched](crate::Intent::Touch).
    pub const fn holds_request(&self) -> bool {
        self.deck.playback.holds_request()
    }

    /// The manual speed; `None` for the automatic pace.
    pub const fn speed(&self) -> Option<Speed> {
        self.deck.playback.speed()
    }

    /// The span of simulated time that playback is currently skipping.
    pub fn skipping(&self) -> Option<Span> {
        self.deck.playback.skipping()
    }

    /// Whether the clock is on its way to a place that is not simulated yet.
    pub const fn is_seeking(&self) -> bool {
        self.deck.playback.is_seeking()
    }

    /// The status line.
    pub fn status(&self) -> &str {
        self.busy().unwrap_or_else(|| self.deck.playback.status().text())
    }

    /// The status while a comparison is pending. It is not stored, so that it ends with whatever cancels that.
    pub(super) fn busy(&self) -> Option<&str> {
        self.is_comparing().then_some("Busy: simulating both runs to their ends …")
    }

    /// The kind of the first sentence of the status line.
    pub const fn status_kind(&self) -> StatusKind {
        if self.is_comparing() { StatusKind::Notice } else { self.deck.playback.status().kind() }
    }

    /// Whether the status line still shows the warning.
    pub fn warns(&self) -> bool {
        self.status_kind() == StatusKind::Warning
    }

    /// Whether a manual action at the clock's position would take noticeably long.
    pub fn acts_slowly(&self) -> bool {
        self.deck.run.acts_slowly()
    }

    /// Whether restarting the run and replaying it up to here takes noticeably long.
    pub fn returns_slowly(&self) -> bool {
        self.deck.run.returns_slowly()
    }

    /// The suggested name of the next node to join: a joiner of the scenario that is not a member now, or else the first unused default
    /// name.
    pub fn next_name(&self) -> String {
        self.deck.run.next_name()
    }

    /// The action that applies to this message: hold if it is in flight, release if it is held, and otherwise `None`.
    pub fn hold_or_release(&self, message: MessageId) -> Option<Deed> {
        self.deck.run.hold_or_release(message)
    }

    /// The cluster with the settings and the network that are in force, founded by its current members. Where nodes have
    /// left, the others are renumbered, and N is lowered if they are too few.
    pub fn setup_in_force(&self) -> Setup {
        restarts::setup_in_force(&self.deck.run)
    }

    /// Whether [`Experiment::Balance`] can run on this cluster.
    pub fn has_balance(&self) -> bool {
        crate::actions::rings::has_balance(self.deck.run.file().setup())
    }

    /// The fault and membership experiments on offer. While a fault is active, the experiment that ends it replaces the one that causes it.
    pub fn experiments(&self) -> [Experiment; 4] {
        experiments::on_offer(&self.deck.run)
    }

    /// The node that a request for this key goes to; `None` if the ring has no nodes.
    pub fn coordinator(&self, via: Via, key: &Key) -> Option<NodeId> {
        sender::coordinator(&self.deck.run, via, key)
    }

    /// The default coordinator for a key: its first replica that is up or, if none is, the next node that is. Only nodes in the default
    /// client's group are considered, unless all nodes are down.
    pub fn offered(&self, key: &Key) -> Option<NodeId> {
        sender::default_coordinator(&self.deck.run, key)
    }

    /// The client that asks this node, unless the visitor chose one.
    pub fn client_at(&self, via: NodeId) -> String {
        sender::client_at(&self.deck.run, via)
    }

    /// Text that says which client sends a request through `via`, where that client is, and how to send from another group. `None` if there
    /// are neither datacenters nor a partition.
    pub fn asks_from(&self, client: Option<&str>, key: &Key, via: NodeId) -> Option<String> {
        sender::asks_from(&self.deck.run, client, key, via)
    }
}
