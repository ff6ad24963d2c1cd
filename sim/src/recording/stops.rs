//! Locates a lesson in a run: the positions of its stops, and the operations of its tasks.

use super::Recording;
use crate::history::trace::Op;
use crate::model::act::{Act, Operation};
use crate::model::lesson::{Deed, Lesson, Spot, Stop, operation, same_kind_and_key};
use crate::model::scenario::{Expected, When};
use ringside_core::{Span, Time};

impl Lesson {
    /// The place of each of the lesson's stops (pauses) in this run; `None` if the run has not got that far, or the operation
    /// that the stop waits for has not ended. If the run is over, stops after its end are placed at its end. In a lesson with a
    /// `tune`, the last stop may show an earlier moment; it is then placed just after the stop before it.
    #[must_use]
    pub fn spots(&self, recording: &Recording) -> Vec<Option<Spot>> {
        let mut spots: Vec<Option<Spot>> = self.stops.iter().map(|stop| self.spot(stop, recording)).collect();
        if !recording.file().lesson_tune().is_empty()
            && let [.., before, last] = &mut spots[..]
        {
            let follows = |(before, last): (Spot, Spot)| {
                if last.at > before.at {
                    last
                } else {
                    Spot { at: before.at + Span::from_micros(1), ..before }
                }
            };
            // The previous stop is never reached if it waits for the operation of a task that the user skipped. The last stop
            // then keeps its own place, once nothing is left to show.
            *last = before.zip(*last).map(follows).or(last.filter(|_| recording.story_is_over()));
        }
        spots
    }

    /// The moment that the lesson's last stop shows, even if that moment lies before other stops.
    #[must_use]
    pub fn last_shown(&self, recording: &Recording) -> Option<Spot> {
        self.spot(self.stops.last()?, recording)
    }

    fn spot(&self, stop: &Stop, recording: &Recording) -> Option<Spot> {
        let at = self.moment(stop, recording)?;
        if at > recording.ended() && !recording.finished() {
            return None;
        }
        // Manual actions at this moment come after the stop.
        let manual = recording.acts().iter().find(|placed| placed.at >= at);
        let position = recording.position_at(at);
        let position = manual.map_or(position, |placed| position.min(placed.after));
        Some(Spot { position, at: at.min(recording.ended()) })
    }

    /// The time of the lesson's latest stop. A stop that follows an operation counts only once that operation has ended.
    pub(super) fn last_moment(&self, recording: &Recording) -> Option<Time> {
        self.stops.iter().filter_map(|stop| self.moment(stop, recording)).max()
    }

    fn moment(&self, stop: &Stop, recording: &Recording) -> Option<Time> {
        match &stop.when {
            When::At(at) => Some(*at),
            When::After { op, plus } => Some(self.op(recording, op)?.end.as_ref()?.at + *plus),
            When::AfterPrevious(_) => None,
        }
    }

    /// The request whose result decides the task of the stop with this index; `None` if the task checks none, or that has not begun.
    #[must_use]
    pub fn checked_request<'r>(&self, number: usize, recording: &'r Recording) -> Option<&'r Op> {
        let Expected::Operation { id, .. } = self.stops.get(number)?.task.as_ref()?.done.as_ref()? else {
            return None;
        };
        self.op(recording, id)
    }

    /// The operation of that name. For an operation of a task, a manual one of the same kind on the same key will do, since a
    /// visitor cannot choose names.
    pub(crate) fn op<'r>(&self, recording: &'r Recording, id: &str) -> Option<&'r Op> {
        let ops = recording.trace().ops();
        if let Some(op) = recording.trace().op_named(id) {
            return Some(op);
        }
        let manual = recording.acts().iter().rev().filter_map(|placed| operation(&placed.act));
        let matching = manual.filter(|operation| self.stands_for(operation, id));
        matching.filter_map(|operation| ops.iter().find(|op| op.id == operation.id)).next()
    }

    /// Whether `asked` has the same kind and key as the operation named `id` in one of the lesson's tasks.
    pub(crate) fn stands_for(&self, asked: &Operation, id: &str) -> bool {
        let mut named = self.deeds().filter_map(|deed| operation(&deed.act)).filter(|deed| deed.id == id);
        named.any(|deed| same_kind_and_key(deed, asked))
    }
}

impl Deed {
    /// The task's action, ready to be performed in `recording`: an operation whose name is taken gets an unused one.
    #[must_use]
    pub fn act(&self, recording: &Recording) -> Act {
        let mut act = self.act.clone();
        if let Act::Operation(operation) = &mut act
            && recording.is_taken(&operation.id)
        {
            operation.id = recording.next_op_id();
        }
        act
    }
}
