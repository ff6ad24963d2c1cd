//! The faults, membership changes and changed settings that a workload meets, each with its times.

use crate::View;
use ringside_core::order::by_number;
use ringside_core::{NodeId, Time, Want};
use ringside_sim::faults::Fault;
use ringside_sim::vocabulary::SETTINGS;
use ringside_sim::{Act, ConfigChange, Matcher, What};
use std::ops::Range;

/// Something that holds for a while, or happens at one instant.
#[derive(Clone, Debug)]
pub(crate) struct Incident {
    pub(crate) kind: Kind,
    pub(crate) from: Time,
    /// `None` while it lasts.
    pub(crate) to: Option<Time>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Kind {
    Node(NodeId, Mishap),
    Partition,
    Link,
    Network,
    Hold(Matcher),
    /// Single messages are dropped, duplicated, corrupted or replayed.
    Messages,
    /// The setting with this index in [`SETTINGS`] has the value that the change gives it.
    Setting(usize, Box<ConfigChange>),
}

/// What happens to one node.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Mishap {
    Down,
    Paused,
    Slow,
    Clock,
    Wipe,
    OldSnapshot,
    Join,
    Leave,
    Removal,
    Replacement,
}

/// The incidents up to the view's position that touch the `times` at which workloads send, or the wait for their last answer, in the
/// order in which they began. Settings and delays from before that range are no change to it, and are left out.
pub(crate) fn within(view: &View<'_>, times: &Range<Time>) -> Vec<Incident> {
    let mut log = Log { incidents: Vec::new(), now: Time::ZERO };
    for period in
        view.recording.faults().all().iter().filter(|it| (1..=view.position).contains(&it.from.position))
    {
        let Some(kind) = kind(&period.fault) else { continue };
        let from = period.from.at;
        let to = period.to.filter(|to| to.position <= view.position).map(|to| to.at);
        let is_instant = kind == Kind::Network || matches!(period.fault, Fault::Change(..));
        if kind == Kind::Network {
            log.incidents.extend(to.map(|to| Incident { kind: Kind::Network, from: to, to: Some(to) }));
        }
        log.incidents.push(Incident { kind, from, to: if is_instant { Some(from) } else { to } });
    }
    let mut config = view.setup().config.clone();
    for (_, event) in view.trace().acts().take_while(|(position, _)| *position <= view.position) {
        let What::Act { act, .. } = &event.what else { continue };
        log.now = event.at;
        if let Act::Set(change) = act {
            let changed = change.apply(&config);
            log.settings(&ConfigChange::between(&config, &changed));
            config = changed;
        }
    }
    let mut incidents = log.incidents;
    // A fault after the last request was sent can still make it fail.
    let last_answer = view.recording.load_period(view.position).and_then(|period| period.ends);
    let end = last_answer.map(|position| view.trace().time_of(position).max(times.end));
    incidents.retain(|it| {
        let is_setup = matches!(it.kind, Kind::Setting(..) | Kind::Network) && it.from <= times.start;
        !is_setup
            && end.is_none_or(|end| it.from < end)
            && (it.from >= times.start || it.to.is_none_or(|to| to > times.start))
    });
    by_number(&mut incidents, |it| it.from.as_micros());
    incidents.dedup_by(|one, other| (&one.kind, one.from, one.to) == (&other.kind, other.from, other.to));
    incidents
}

struct Log {
    incidents: Vec<Incident>,
    now: Time,
}

impl Log {
    fn settings(&mut self, change: &ConfigChange) {
        for (index, setting) in SETTINGS.iter().enumerate().filter(|(_, it)| it.value(change).is_some()) {
            self.end(&|kind| matches!(kind, Kind::Setting(other, _) if *other == index));
            self.begin(Kind::Setting(index, Box::new(setting.only(change))));
        }
    }

    fn begin(&mut self, kind: Kind) {
        if !self.incidents.iter().any(|it| it.to.is_none() && it.kind == kind) {
            self.incidents.push(Incident { kind, from: self.now, to: None });
        }
    }

    fn end(&mut self, ends: &dyn Fn(&Kind) -> bool) {
        for incident in self.incidents.iter_mut().filter(|it| ends(&it.kind)) {
            incident.to.get_or_insert(self.now);
        }
    }
}

const fn kind(fault: &Fault) -> Option<Kind> {
    Some(match *fault {
        Fault::Down(node) => Kind::Node(node, Mishap::Down),
        Fault::Paused(node) => Kind::Node(node, Mishap::Paused),
        Fault::Slow(node, _) => Kind::Node(node, Mishap::Slow),
        Fault::WrongClock(node) => Kind::Node(node, Mishap::Clock),
        Fault::Wipe(node) => Kind::Node(node, Mishap::Wipe),
        Fault::OldSnapshot(node) => Kind::Node(node, Mishap::OldSnapshot),
        Fault::Change(node, Want::Join) => Kind::Node(node, Mishap::Join),
        Fault::Change(node, Want::Leave) => Kind::Node(node, Mishap::Leave),
        Fault::Change(node, Want::Remove) => Kind::Node(node, Mishap::Removal),
        Fault::Change(_, Want::Replace { dead }) => Kind::Node(dead, Mishap::Replacement),
        Fault::Partition(_) => Kind::Partition,
        Fault::Link(..) => Kind::Link,
        Fault::Loss(_) | Fault::Duplicates(_) | Fault::Delay(_) => Kind::Network,
        Fault::Hold(matcher) => Kind::Hold(matcher),
        Fault::Messages => Kind::Messages,
        _ => return None,
    })
}
