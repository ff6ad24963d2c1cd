//! The faults, membership changes and changed settings that a workload meets, each with its times.

use super::faults::stretches;
use super::load::Schedule;
use crate::View;
use ringside_core::order::by_number;
use ringside_core::{NodeId, Time, Want};
use ringside_sim::Setup;
use ringside_sim::faults::{Fault, FaultPeriod, LinkFault};
use ringside_sim::lesson::Spot;
use ringside_sim::vocabulary::SETTINGS;
use ringside_sim::{Act, ConfigChange};

/// Something that holds for a while, or happens at one instant.
#[derive(Clone, Debug)]
pub(crate) struct Incident {
    pub(crate) kind: Kind,
    pub(crate) from: Spot,
    /// `None` while it lasts.
    pub(crate) to: Option<Spot>,
}

/// What an incident is about. Nodes or links that have the same fault at the same times share one incident.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Kind {
    Nodes(Vec<NodeId>, NodeFault),
    Links(Vec<(NodeId, NodeId)>, LinkFault),
    /// A fault that concerns no single node or link, or a raise of N.
    Cluster(Fault),
    /// The setting with this index in [`SETTINGS`] has the value that the change gives it.
    Setting(usize, Box<ConfigChange>),
}

/// What happens to one node.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum NodeFault {
    Down,
    Paused,
    Slow,
    WrongClock,
    Wipe,
    OldSnapshot,
    Change(MemberChange),
    Aborted(MemberChange),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum MemberChange {
    Join,
    Leave,
    Removal,
    Replacement,
}

/// The incidents up to the view's position that touch the times at which workloads send, or the wait for their last answer, in the
/// order in which they began. Settings from before the first request or after the last are left out.
pub(crate) fn within(view: &View<'_>, schedule: &Schedule) -> Vec<Incident> {
    let times = schedule.times();
    let is_change = |it: &Incident| times.start < it.from.at && it.from.at < schedule.after_last_request();
    let mut incidents = faults(view);
    incidents.extend(settings(view).into_iter().filter(is_change));
    // A fault after the last request was sent can still make it fail.
    let last_answer = view.load_period().and_then(|period| period.ends);
    let end = last_answer.map(|position| view.trace().time_of(position).max(times.end));
    // The clock stands between a visitor's actions, so a fault may be over at the very time at which a workload begins.
    let begins = view.load_period().map_or(0, |period| period.begins);
    let is_undone = |it: &Incident| {
        it.to.is_some_and(|to| to.at <= times.start && (it.from.position + 1..begins).contains(&to.position))
    };
    incidents.retain(|it| {
        end.is_none_or(|end| it.from.at < end)
            && !is_undone(it)
            && (it.from.at >= times.start || it.to.is_none_or(|to| to.at > times.start))
    });
    by_number(&mut incidents, |it| it.from.at.as_micros());
    incidents
}

fn faults(view: &View<'_>) -> Vec<Incident> {
    let mut incidents: Vec<Incident> = Vec::new();
    let periods = view.recording.faults().of_cluster();
    for period in periods.into_iter().take_while(|period| period.from.position <= view.position) {
        // Once a higher N is in force, the incident of that setting takes the place of the raise.
        if matches!(period.fault, Fault::RaisingN(_)) && !period.covers(view.position) {
            continue;
        }
        let incident = Incident::of(period, view.position);
        let mut simultaneous =
            incidents.iter_mut().rev().take_while(|known| known.from.at == incident.from.at);
        if !simultaneous.any(|known| known.absorb(&incident)) {
            incidents.push(incident);
        }
    }
    incidents
}

/// A value that an action has given to the setting with this index in [`SETTINGS`].
struct NewValue {
    index: usize,
    change: ConfigChange,
    /// `None` while it waits for new replicas.
    takes_effect: Option<Spot>,
}

fn settings(view: &View<'_>) -> Vec<Incident> {
    let mut incidents: Vec<Incident> = Vec::new();
    for NewValue { index, change, takes_effect } in new_values(view) {
        let Some(from) = takes_effect.filter(|from| from.position <= view.position) else { continue };
        let is_same_setting =
            |it: &&mut Incident| matches!(it.kind, Kind::Setting(other, _) if other == index);
        if let Some(earlier) = incidents.iter_mut().rfind(is_same_setting) {
            earlier.to = Some(from);
        }
        incidents.push(Incident { kind: Kind::Setting(index, Box::new(change)), from, to: None });
    }
    incidents
}

/// The values that were set up to the view's position, without those that were replaced before they took effect. A higher N waits for
/// its new replicas, and so does an R or a W that is set with it.
fn new_values(view: &View<'_>) -> Vec<NewValue> {
    let raises =
        stretches(view.recording.faults().all(), |fault| matches!(fault, Fault::RaisingN(_)).then_some(()));
    let mut values: Vec<NewValue> = Vec::new();
    let mut config = view.setup().config.clone();
    for (position, event) in view.trace().acts().take_while(|(position, _)| *position <= view.position) {
        let Some(Act::Set(change)) = event.act() else { continue };
        let changed = change.apply(&config);
        let all = ConfigChange { capacity: change.capacity, ..ConfigChange::between(&config, &changed) };
        config = changed;
        let is_ahead = |end: Option<Spot>| end.is_none_or(|end| position < end.position);
        let raise = raises
            .iter()
            .find(|raise| all.n.is_some() && raise.from.position <= position && is_ahead(raise.to));
        for (index, setting) in SETTINGS.iter().enumerate().filter(|(_, it)| it.value(&all).is_some()) {
            values.retain(|it| {
                it.index != index || it.takes_effect.is_some_and(|from| from.position < position)
            });
            let change = setting.only(&all);
            // Taking back a value that has not taken effect changes nothing.
            let is_in_force = match values.iter().rfind(|it| it.index == index) {
                Some(last) => last.change == change,
                None => {
                    let Setup { config, capacity, .. } = view.setup();
                    change.apply(config) == *config && change.capacity.is_none_or(|it| it == *capacity)
                }
            };
            if is_in_force {
                continue;
            }
            let waits_for = raise.filter(|_| change.n.or(change.r).or(change.w).is_some());
            let takes_effect = waits_for.map_or(Some(Spot { position, at: event.at }), |raise| raise.to);
            values.push(NewValue { index, change, takes_effect });
        }
    }
    values
}

impl Incident {
    /// The time at which it ended; `None` while it lasts.
    pub(crate) fn end(&self) -> Option<Time> {
        self.to.map(|to| to.at)
    }

    /// The nodes that the cluster has had during the incident, sorted. A site is not down as a whole if a node joins it meanwhile.
    pub(crate) fn cluster(&self, view: &View<'_>) -> Vec<NodeId> {
        let last = self.to.map_or(view.position, |to| to.position.saturating_sub(1));
        view.recording.faults().nodes_during(self.from.position..=last.max(self.from.position))
    }

    /// A period as it is known at a position.
    #[expect(clippy::wildcard_enum_match_arm, reason = "the other faults concern no single node or link")]
    fn of(period: FaultPeriod, position: u64) -> Self {
        let to = period.to.filter(|to| to.position <= position);
        let of_node = |node, fault| Kind::Nodes(vec![node], fault);
        let stage = if period.is_aborted && to.is_some() { NodeFault::Aborted } else { NodeFault::Change };
        let kind = match period.fault {
            Fault::Down(node) => of_node(node, NodeFault::Down),
            Fault::Paused(node) => of_node(node, NodeFault::Paused),
            Fault::Slow(node, _) => of_node(node, NodeFault::Slow),
            Fault::WrongClock(node) => of_node(node, NodeFault::WrongClock),
            Fault::Wipe(node) => of_node(node, NodeFault::Wipe),
            Fault::OldSnapshot(node) => of_node(node, NodeFault::OldSnapshot),
            Fault::Change(node, Want::Join) => of_node(node, stage(MemberChange::Join)),
            Fault::Change(node, Want::Leave) => of_node(node, stage(MemberChange::Leave)),
            Fault::Change(node, Want::Remove) => of_node(node, stage(MemberChange::Removal)),
            Fault::Change(_, Want::Replace { dead }) => of_node(dead, stage(MemberChange::Replacement)),
            Fault::Link(from, to, fault) => Kind::Links(vec![(from, to)], fault),
            other => Kind::Cluster(other),
        };
        Self { kind, from: period.from, to }
    }

    /// Takes over the nodes or links of an incident that begins at the same time, if it has the same fault and end. Returns whether
    /// it does.
    fn absorb(&mut self, other: &Self) -> bool {
        if self.end() != other.end() {
            return false;
        }
        match (&mut self.kind, &other.kind) {
            (Kind::Nodes(nodes, own), Kind::Nodes(more, fault)) if own == fault => nodes.extend(more),
            (Kind::Links(links, own), Kind::Links(more, fault)) if own == fault => links.extend(more),
            _ => return false,
        }
        true
    }
}
