//! Follows a change of the members, or of N, from its beginning to its effect.

use super::Reader;
use crate::facts::movement::keys_in;
use crate::story::{Experiment, Performed, Subject};
use ringside_core::{Change, Note};
use ringside_sim::{Event, MessageId, Recording, Trace, What};

impl Reader {
    /// The membership change as the subject, if in this event it begins, starts or goes on to stream keys, completes a node's transfer,
    /// takes effect or is aborted. Also keeps `self.change` up to date.
    pub(super) fn membership(&mut self, trace: &Trace, event: &Event) -> Option<Subject> {
        let mut found = None;
        for note in &event.notes {
            if let Note::ChangeBegun { epoch, change, .. } = note {
                let subject = if matches!(change, Change::Replicas(_)) {
                    Subject::Cluster
                } else {
                    Subject::Rebalance(self.position)
                };
                self.change = Some((subject, *epoch));
                found = Some(subject);
            } else if let Some((subject, awaited)) = self.change
                && (matches!(note, Note::Switched { epoch, .. } if *epoch == awaited)
                    || matches!(note, Note::ChangeAborted { change, .. } if is_about(trace, subject, change)))
            {
                self.change = None;
                self.ended_change = Some(subject);
                found = Some(subject);
            }
        }
        found.or_else(|| {
            let (subject, _) = self.change?;
            let has_keys = |id: MessageId| keys_in(&trace.message(id).envelope.message) > 0;
            let streams = event.sent.iter().copied().any(has_keys);
            let goes_on = streams || matches!(event.what, What::Delivered(id) if has_keys(id));
            let is_resumed = goes_on && self.is_change_interrupted && !self.is_occupied(trace, event);
            let Subject::Rebalance(begun) = subject else { return is_resumed.then_some(subject) };
            let complete = event.notes.iter().any(|note| matches!(note, Note::Complete { .. }));
            (streams && self.last.position == begun || is_resumed || complete).then_some(subject)
        })
    }

    /// The change as the subject again, if a visitor's removal of a node ends here. Hints for that node are passed on after the change.
    pub(super) fn end_of_removal(&self, recording: &Recording) -> Option<Subject> {
        let change = self.ended_change.filter(|change| *change != self.last.subject)?;
        let latest = Performed::latest(recording, self.position)?;
        (latest.kind == Experiment::RemoveNode && latest.ends == self.position).then_some(change)
    }
}

/// Whether the subject of a pending change is this change. Nodes still learn of an abort after the next change has begun.
fn is_about(trace: &Trace, subject: Subject, change: &Change) -> bool {
    let Subject::Rebalance(begun) = subject else { return matches!(change, Change::Replicas(_)) };
    let mut notes = trace.event(begun).into_iter().flat_map(|event| &event.notes);
    notes.any(|note| matches!(note, Note::ChangeBegun { change: own, .. } if own == change))
}
