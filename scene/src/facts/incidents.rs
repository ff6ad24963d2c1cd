//! The faults, membership changes and changed settings that a workload meets, each with its times.

use super::spells::{Outage, downtimes};
use crate::View;
use ringside_core::order::by_number;
use ringside_core::{NodeId, Time};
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
    Outage(Outage),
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
    let outages = downtimes(view.trace()).into_iter().filter(|it| it.from.0 <= view.position);
    let outages = outages.map(|it| Incident {
        kind: Kind::Node(it.node, Mishap::Outage(it.outage)),
        from: it.from.1,
        to: it.to.filter(|(position, _)| *position <= view.position).map(|(_, at)| at),
    });
    let mut log = Log { incidents: outages.collect(), now: Time::ZERO };
    let mut config = view.setup().config.clone();
    for (_, event) in view.trace().acts().take_while(|(position, _)| *position <= view.position) {
        let What::Act { act, .. } = &event.what else { continue };
        log.now = event.at;
        if let Act::Set(change) = act {
            let changed = change.apply(&config);
            log.settings(&ConfigChange::between(&config, &changed));
            config = changed;
        } else {
            log.action(act);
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
    incidents
}

struct Log {
    incidents: Vec<Incident>,
    now: Time,
}

impl Log {
    fn action(&mut self, act: &Act) {
        match act {
            Act::Partition(_) => self.begin(Kind::Partition),
            Act::Link(_) => self.begin(Kind::Link),
            Act::Heal => self.end(&|kind| matches!(kind, Kind::Partition | Kind::Link)),
            Act::Slow { node, factor: 2.. } => self.begin(Kind::Node(*node, Mishap::Slow)),
            Act::Slow { node, .. } => self.end(&|kind| *kind == Kind::Node(*node, Mishap::Slow)),
            Act::Hold(matcher) => self.begin(Kind::Hold(*matcher)),
            Act::Release(released) => {
                self.end(&|kind| matches!(kind, Kind::Hold(held) if released.covers(held)));
            }
            Act::Skew { node, .. } | Act::Drift { node, .. } => self.begin(Kind::Node(*node, Mishap::Clock)),
            Act::Network(_) => self.instant(Kind::Network),
            Act::Wipe(node) => self.instant(Kind::Node(*node, Mishap::Wipe)),
            Act::RestartOld(node) => self.instant(Kind::Node(*node, Mishap::OldSnapshot)),
            Act::Join(node) => self.instant(Kind::Node(*node, Mishap::Join)),
            Act::Leave(node) => self.instant(Kind::Node(*node, Mishap::Leave)),
            Act::Remove(node) => self.instant(Kind::Node(*node, Mishap::Removal)),
            Act::Replace { dead, .. } => self.instant(Kind::Node(*dead, Mishap::Replacement)),
            Act::Drop { .. }
            | Act::Duplicate { .. }
            | Act::Corrupt { .. }
            | Act::Replay { .. }
            | Act::ToMessage { .. } => self.instant(Kind::Messages),
            Act::Crash(_)
            | Act::Restart(_)
            | Act::Pause(_)
            | Act::Resume(_)
            | Act::Set(_)
            | Act::Operation(_)
            | Act::Workload(_)
            | Act::StopWorkloads
            | Act::Repair(_)
            | Act::Abort(_)
            | Act::Note => {}
        }
    }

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

    fn instant(&mut self, kind: Kind) {
        self.incidents.push(Incident { kind, from: self.now, to: Some(self.now) });
    }
}
