//! A branch of the session, and the short labels of manual actions.

use ringside_core::{NodeId, Time};
use ringside_scene::text;
use ringside_sim::lesson::Spot;
use ringside_sim::share::link::Place;
use ringside_sim::vocabulary::SETTINGS;
use ringside_sim::{Act, Deed, MessageId, Recording};

/// A run, with the clock's place in it.
#[derive(Clone, Debug)]
pub struct Branch {
    /// Its number; never used twice in a session.
    pub id: u32,
    /// Its name on the page.
    pub name: String,
    /// Whether a visitor has named it.
    pub(super) named: bool,
    /// Whether it was made by starting over.
    pub(super) started_over: bool,
    pub(super) recording: Recording,
    pub(super) position: u64,
    pub(super) now: f64,
    pub(super) parent: Option<Parent>,
    /// How often its run was changed in place.
    pub(super) changes: u32,
}

/// The place where a run was forked from another one.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Fork {
    /// The number of the run it was forked from.
    pub from: u32,
    /// The position of the fork.
    pub position: u64,
    /// Where the clock stood.
    pub at: Time,
}

/// The place where a branch was forked from another one.
#[derive(Clone, Copy, Debug)]
pub(super) struct Parent {
    pub(super) id: u32,
    pub(super) position: u64,
    pub(super) now: f64,
    /// The number of manual actions in the branch when it began. Undoing the last of them removes the branch.
    pub(super) acts: usize,
    /// The parent's `changes` at the fork. Once the parent has changed again, Undo cannot return to it.
    pub(super) changes: u32,
}

impl Branch {
    /// The place where it was forked from another run; `None` if it was not.
    pub fn fork(&self) -> Option<Fork> {
        self.parent.map(|parent| Fork {
            from: parent.id,
            position: parent.position,
            at: Time::from_micros(parent.now as u64),
        })
    }

    /// The clock's place as a link encodes it.
    pub(crate) fn place(&self) -> Place {
        place(&self.recording, Spot { position: self.position, at: Time::from_micros(self.now as u64) })
    }

    pub(crate) const fn recording(&self) -> &Recording {
        &self.recording
    }

    /// Whether a visitor has named the branch. Such a branch is never replaced or pruned.
    pub(crate) const fn is_named(&self) -> bool {
        self.named
    }

    /// Whether the branch has no events, and none to come.
    pub(super) const fn is_empty(&self) -> bool {
        self.recording.is_empty() && self.recording.finished()
    }

    pub(super) const fn new(id: u32, name: String, recording: Recording) -> Self {
        Self {
            id,
            name,
            named: false,
            started_over: false,
            recording,
            position: 0,
            now: 0.0,
            parent: None,
            changes: 0,
        }
    }
}

/// A spot as a link encodes it: the time or, if only some events of that time have happened, the event count.
pub(super) fn place(recording: &Recording, Spot { position, at }: Spot) -> Place {
    if recording.position_at(at) == position { Place::Moment(at) } else { Place::Event(position) }
}

/// A short label for a manual action.
pub(crate) fn label(recording: &Recording, act: &Act) -> String {
    // An action gets its label before it is checked, so it may name a node that does not exist.
    let name = |node: NodeId| recording.setup().names.get(node.index()).map_or("?", String::as_str);
    match act {
        Act::Operation(operation) => format!("{} {}", operation.kind.name(), operation.key),
        Act::Crash(node) | Act::Restart(node) | Act::Wipe(node) | Act::Pause(node) | Act::Repair(node) => {
            format!("{} {}", act.name(), name(*node))
        }
        Act::RestartOld(node) => format!("restart {} from an old snapshot", name(*node)),
        Act::Set(change) => {
            let words =
                SETTINGS.iter().filter_map(|it| Some(format!("{} = {}", it.label, it.value(change)?)));
            words.collect::<Vec<_>>().join(", ")
        }
        Act::Workload(load) if load.role.continues() => format!("{} requests a second", load.rate),
        Act::Partition(_)
        | Act::Heal
        | Act::Hold(_)
        | Act::Release(_)
        | Act::Drop { .. }
        | Act::Duplicate { .. }
        | Act::Replay { .. }
        | Act::Workload(_)
        | Act::Note => act.name().to_owned(),
        Act::Link(_) => "a changed link".to_owned(),
        Act::StopWorkloads => "end of the workloads".to_owned(),
        Act::Network(_) => "a changed network".to_owned(),
        Act::Corrupt { .. } => "corruption".to_owned(),
        Act::Resume(node) => format!("resume {}", name(*node)),
        Act::Slow { node, factor: 1 } => format!("speed up {}", name(*node)),
        Act::Slow { node, .. } => format!("slow down {}", name(*node)),
        Act::Skew { node, .. } | Act::Drift { node, .. } => format!("clock of {}", name(*node)),
        Act::Join(node) => format!("{} joins", name(*node)),
        Act::Leave(node) => format!("{} leaves", name(*node)),
        Act::Abort(node) => format!("membership change of {} aborted", name(*node)),
        Act::Remove(node) => format!("{} is removed", name(*node)),
        Act::Replace { dead, new } => format!("{} replaces {}", name(*new), name(*dead)),
        Act::ToMessage { message, deed } => to_message(recording, *message, *deed),
    }
}

/// A short label for an action on one message.
fn to_message(recording: &Recording, id: MessageId, deed: Deed) -> String {
    let Some(message) = recording.trace().messages().get(id.0 as usize) else {
        return format!("{} message {}", deed.name(), id.0);
    };
    let envelope = &message.envelope;
    let setup = recording.setup();
    let kind = text::kind(envelope.message.kind());
    format!("{} {kind} {} → {}", deed.name(), setup.name(envelope.from), setup.name(envelope.to))
}
