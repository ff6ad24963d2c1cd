//! What a repeated action waits for: the requests, steps and effects that had ended before it in the original run.

use super::{Twin, TwinError};
use crate::history::trace::{Event, Op, What};
use crate::model::act::Act;
use crate::recording::{Effect, Recording};
use crate::world::World;
use ringside_core::{Kind, Time};
use std::ops::Range;

/// The most events that an action waits for an effect. On a link that loses every message, a handoff never ends.
const PATIENCE: u64 = 4_000;

impl Twin {
    /// Waits for each effect that was over in the original's world `then`. An effect can take longer here: on another ring, a put
    /// may have a hint to store.
    pub(super) async fn await_effects(&mut self, then: &World) -> Result<(), TwinError> {
        for effect in [Effect::Requests, Effect::Handoffs].into_iter().filter(|effect| effect.is_over(then)) {
            let limit = self.run.len() + PATIENCE;
            self.run_while(|run| !effect.is_over(&run.head) && run.len() < limit).await?;
        }
        Ok(())
    }

    /// If the previous action was a repair whose exchanges had ended before the action at `position` of the original, waits for
    /// them to end in this run too. Exchanges take longer where they find a difference.
    pub(super) async fn await_repair(
        &mut self,
        original: &Recording,
        position: u64,
    ) -> Result<(), TwinError> {
        let Some(&(repair, own)) = self.actions.last() else { return Ok(()) };
        let is_repair =
            |(at, event): (u64, &Event)| at == repair && matches!(event.act(), Some(Act::Repair(_)));
        if !original.trace.acts().any(is_repair) {
            return Ok(());
        }
        let Some(ended) = original.exchanges_end(repair..position) else { return Ok(()) };
        let limit = self.run.len() + PATIENCE;
        let goes_on = |run: &Recording| {
            run.exchanges_end(own..run.len() + 1).is_none() || run.head.has_second_pass_due()
        };
        self.run_while(|run| goes_on(run) && run.len() < limit).await?;
        if let Some(here) =
            self.run.exchanges_end(own..self.run.len() + 1).filter(|here| *here > self.time_by_anchor(ended))
        {
            self.anchor = (ended, here);
        }
        Ok(())
    }

    /// Waits for a step of this run's scenario, which the original performed at the time `at`. Returns whether the step has run.
    pub(super) async fn await_step(&mut self, step: u32, at: Time) -> Result<bool, TwinError> {
        let is_it =
            |event: &Event| matches!(event.what, What::Act { step: Some(other), .. } if other == step);
        let performed =
            |run: &Recording| run.trace.acts().find(|(_, event)| is_it(event)).map(|(_, event)| event.at);
        if performed(&self.run).is_none() {
            self.run_while(|run| !run.trace.events().last().is_some_and(is_it)).await?;
        }
        let Some(here) = performed(&self.run) else { return Ok(false) };
        self.anchor = (at, here);
        Ok(true)
    }

    /// Waits for the pending requests that had ended at this position of the original.
    pub(super) async fn await_ended(
        &mut self,
        pending: &mut Vec<&Op>,
        position: u64,
    ) -> Result<(), TwinError> {
        let mut last: Option<(Time, Time)> = None;
        for op in pending.extract_if(.., |op| op.end_by(position).is_some()) {
            let unanswered = || TwinError::Unanswered(op.id.clone());
            let request = self.run.trace.op_named(&op.id).ok_or_else(unanswered)?.request;
            let end = |run: &Recording| Some(run.trace.op(request)?.end.as_ref()?.at);
            self.run_while(|run| end(run).is_none()).await?;
            let ends = op.end.as_ref().map(|end| end.at).zip(end(&self.run)).ok_or_else(unanswered)?;
            last = Some(last.map_or(ends, |last| (last.0.max(ends.0), last.1.max(ends.1))));
        }
        self.anchor = last.filter(|_| !self.keeps_time()).unwrap_or(self.anchor);
        Ok(())
    }
}

impl Recording {
    /// The time by which all anti-entropy messages sent within `positions` have arrived or been lost. `None` if none was sent, or
    /// one is still in flight at the end of that range.
    fn exchanges_end(&self, positions: Range<u64>) -> Option<Time> {
        let messages = self.trace.messages();
        let first = messages.partition_point(|message| message.sent_at < positions.start);
        let sent = (first..messages.len()).map(|index| &messages[index]);
        let sent = sent.take_while(|message| message.sent_at < positions.end);
        let mut end = None;
        for message in sent.filter(|message| message.envelope.message.kind() == Kind::Merkle) {
            end = end.max(Some(message.fate.filter(|fate| fate.position < positions.end)?.at));
        }
        end
    }
}
