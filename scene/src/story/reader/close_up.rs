//! Finds the beats of a close-up: those of its requests, and the faults and settings that come before the last answer.

use super::Reader;
use crate::story::{Beat, Subject};
use ringside_sim::recording::CloseUp;
use ringside_sim::{Act, Recording, What};

impl Reader {
    /// The beats of a run that is this close-up.
    pub(in crate::story) fn read_close_up(mut self, recording: &Recording, close_up: &CloseUp) -> Vec<Beat> {
        let trace = recording.trace();
        let mut beats = Vec::new();
        let Some((first, last)) = trace.op(close_up.first()).zip(trace.op(close_up.subject())) else {
            return beats;
        };
        for position in first.start_at..=recording.len() {
            self.position = position;
            let Some(event) = trace.event(position) else { break };
            let subject = if let What::Act { act, request, .. } = &event.what {
                let is_of_cluster = !matches!(
                    **act,
                    Act::Note | Act::Workload(_) | Act::StopWorkloads | Act::ToMessage { .. }
                );
                let interferes = is_of_cluster && last.end_by(position).is_none();
                request.map(Subject::Request).or(interferes.then_some(Subject::Cluster))
            } else {
                // A late hint of the first request must not take the picture from the second.
                self.request(trace, event)
                    .filter(|subject| position < last.start_at || *subject == Subject::Request(last.request))
            };
            if let Some(subject) = subject {
                self.last = Beat::about(subject, position);
                beats.push(self.last);
            }
        }
        beats
    }
}
