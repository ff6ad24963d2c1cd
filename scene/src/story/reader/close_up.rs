//! Finds the beats of a close-up: those of its requests, and the faults and settings that come before the last answer.

use super::Reader;
use crate::facts::close_up::CloseUp;
use crate::facts::request_of;
use crate::story::{Beat, Subject};
use ringside_sim::{Act, Op, Recording, What};

impl Reader {
    /// The beats of a close-up.
    pub(in crate::story) fn read_close_up(mut self, recording: &Recording, close_up: &CloseUp) -> Vec<Beat> {
        let trace = recording.trace();
        let mut beats = Vec::new();
        let Some((first, last)) = trace.op(close_up.first()).zip(trace.op(close_up.subject())) else {
            return beats;
        };
        for position in first.start_at..=close_up.end() {
            self.position = position;
            let Some(event) = trace.event(position) else { break };
            let subject = if let What::Asked(_, request) | What::Act { request: Some(request), .. } =
                event.what
            {
                close_up.has(request).then_some(Subject::Request(request))
            } else if let Some(act) = event.act() {
                let is_of_cluster =
                    !matches!(act, Act::Note | Act::Workload(_) | Act::StopWorkloads | Act::ToMessage { .. });
                (is_of_cluster && last.end_by(position).is_none()).then_some(Subject::Cluster)
            } else {
                // A late hint of the first request must not take the picture from the second.
                let is_shown = |op: &&Op| {
                    op.request == last.request || op.request == first.request && position < last.start_at
                };
                let op = request_of(trace, event).and_then(|request| trace.op(request)).filter(is_shown);
                op.and_then(|op| self.milestone(trace, event, op))
            };
            if let Some(subject) = subject {
                self.last = Beat::about(subject, position);
                beats.push(self.last);
            }
        }
        beats
    }
}
