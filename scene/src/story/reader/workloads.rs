//! Follows a workload to its last answer, and keeps it the subject while the cluster does its background work.

use super::{LULL, Reader};
use crate::facts::is_manual;
use crate::facts::load::counted_period;
use crate::story::Subject;
use crate::story::load::{Load, Prominence};
use ringside_core::{Note, Span};
use ringside_sim::recording::LoadPeriod;
use ringside_sim::{Act, Event, Recording, Trace};

/// For how long a fault or a setting stays the subject during a workload. Playback may run in real time, so this is the time to
/// read its caption.
const ACTION_STAYS: Span = Span::from_secs(2);

impl Reader {
    /// The workload as the subject, if its last request ends in this event.
    pub(super) fn end_of_load(&self, recording: &Recording) -> Option<Subject> {
        (self.last.load != Load::None && self.period(recording)?.ends == Some(self.position))
            .then_some(Subject::Workload)
    }

    /// Whether this event heals a split brain right after a workload. Only the count says what has become of those keys.
    pub(super) fn completes_count(&self, recording: &Recording) -> bool {
        let healed = |position| recording.split_brain(position).healed;
        self.last.load == Load::Ended && healed(self.position - 1) < healed(self.position)
    }

    /// The last membership change as the subject again, if a previous owner drops its copies. Without a workload, the change
    /// is still the subject then.
    pub(super) fn cleanup_under_load(&self, trace: &Trace, event: &Event) -> Option<Subject> {
        let change = self
            .ended_change
            .filter(|it| matches!(it, Subject::Rebalance(_)) && self.last.load == Load::Scripted)?;
        let drops = event.notes.iter().any(|note| matches!(note, Note::RangeDropped { .. }));
        (drops && self.change.is_none() && !self.is_occupied(trace, event)).then_some(change)
    }

    /// The load at a beat at the reader's position.
    pub(super) fn load(&self, recording: &Recording) -> Load {
        let Some(period) = self.period(recording) else { return Load::None };
        match period.ends.filter(|end| *end <= self.position) {
            None if is_manual(recording, period.begins) => Load::Live,
            None => Load::Scripted,
            Some(end) if self.last_action <= end => Load::Ended,
            Some(_) => Load::None,
        }
    }

    /// Whether a beat at the reader's position is background work that no action has asked for.
    pub(super) fn is_background(&self, trace: &Trace, subject: Subject) -> bool {
        (self.violation != Some(self.position) || self.prominence == Prominence::Counted)
            && match subject {
                Subject::Suspicion(_) | Subject::Recovery(_) | Subject::Handoff(_) => true,
                Subject::Exchange(root) => trace.act_at(trace.message(root).sent_at).is_none(),
                Subject::Cluster => trace.act_at(self.position).is_none_or(|act| *act == Act::Note),
                Subject::Request(_) | Subject::Workload | Subject::Rebalance(_) => false,
            }
    }

    /// Whether the subject stays, although a workload sends a request after a lull.
    pub(super) fn outlasts_lull(&self, trace: &Trace, event: &Event) -> bool {
        if self.last.load == Load::None {
            return false;
        }
        if let Subject::Request(request) = self.last.subject {
            return trace.op(request).is_some_and(|op| op.end_by(self.position).is_none());
        }
        self.last.position == self.last_action
            && event.at.since(trace.time_of(self.last_action)) < ACTION_STAYS
    }

    /// Whether a workload has sent a request less than a lull before this event.
    pub(super) fn follows_workload_request(&self, event: &Event) -> bool {
        self.last_workload_request.is_some_and(|at| event.at.since(at) < LULL)
    }

    fn period(&self, recording: &Recording) -> Option<LoadPeriod> {
        counted_period(recording, self.position)
    }
}
