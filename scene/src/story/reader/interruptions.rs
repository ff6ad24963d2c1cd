//! Returns to an exchange or a transfer that goes on after the story has turned to something else.

use super::Reader;
use super::episodes::only_asks_for_keys;
use crate::facts::exchange::Exchange;
use crate::story::Subject;
use ringside_sim::{Event, Trace, What};

impl Reader {
    /// An interrupted exchange as the subject, if one of its messages arrives or is lost in this event. While the story is occupied
    /// with a request, only the exchange's end gets a beat. Also forgets an exchange that has ended.
    pub(super) fn resumed_exchange(&mut self, trace: &Trace, event: &Event) -> Option<Subject> {
        let (What::Delivered(id) | What::Lost(id, _)) = event.what else { return None };
        let root = *self.open_exchanges.iter().find(|root| Subject::Exchange(**root).follows(trace, id))?;
        let has_ended = Exchange::of(trace, root, self.position).in_flight.is_empty();
        self.open_exchanges.retain(|open| *open != root || !has_ended);
        let has_turn =
            !self.is_occupied(trace, event) || has_ended && matches!(self.last.subject, Subject::Request(_));
        (has_turn && !only_asks_for_keys(trace, event)).then_some(Subject::Exchange(root))
    }

    /// Whether the story's subject is still in flight, so that the picture would only flip back and forth between the two.
    pub(super) fn is_occupied(&self, trace: &Trace, event: &Event) -> bool {
        let is_in_flight = match self.last.subject {
            Subject::Request(request) => {
                trace.op(request).is_some_and(|op| op.end_by(self.position).is_none())
            }
            Subject::Handoff(id) => trace.message(id).fate.is_none_or(|fate| fate.position > self.position),
            Subject::Exchange(root) => self.open_exchanges.contains(&root),
            Subject::Cluster
            | Subject::Workload
            | Subject::Suspicion(_)
            | Subject::Recovery(_)
            | Subject::Rebalance(_) => false,
        };
        is_in_flight && !self.is_lull(trace, event)
    }
}
