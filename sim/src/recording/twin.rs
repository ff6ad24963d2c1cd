//! Repeats a run's steps under other settings, or on another ring. A step that followed a request still follows it, after the
//! same pause, however long that request takes. A fault with a time of its own does not wait: it may hit a slower request.
//!
//! Comparisons, challenges, a figure's choices and dragged rings all repeat their stories here.

mod exceptions;
mod retell;
#[cfg(test)]
mod tests;
mod waits;

pub(crate) use retell::Recasting;
pub use retell::Telling;

use super::{Placed, Recording, picks};
use crate::format::Versus;
use crate::history::snapshot::Snapshot;
use crate::history::trace::{Event, MessageRecord, Op, What};
use crate::model::act::{Act, Operation};
use crate::model::references::MessageId;
use crate::model::scenario::{Scenario, ScenarioFile, When};
use crate::support::slices::{EVENTS_PER_SLICE, at_once, end_of_slice};
use ringside_core::{Change, Note, Time};
use std::fmt;
use std::ops::RangeInclusive;

/// How many of the latest messages are searched for the one that an action is about.
const RECENT: usize = 512;
/// The maximum number of events to wait for new replicas to fetch their data after N is raised.
const COPYING: u64 = 4_000;

/// A run that repeats the steps of another one. See [`Recording::twin`].
#[derive(Clone, Debug)]
pub struct Twin {
    run: Recording,
    /// The position of each repeated action in the original run and in this one.
    actions: Vec<(u64, u64)>,
    omitted: usize,
    /// A time in the original run, and the corresponding time in this one. Later times keep the same offset.
    anchor: (Time, Time),
    /// The last position that this run may reach; beyond it, the rerun fails as too long.
    limit: u64,
}

/// Why a run's steps could not be repeated.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum TwinError {
    /// Repeating the steps takes more than the allowed number of events.
    TooLong,
    /// The run reached its memory limit at this time.
    OutOfRoom(Time),
    /// The request of this name did not begin or end, and a later step waits for it.
    Unanswered(String),
}

impl fmt::Display for TwinError {
    /// Writes the error as a clause, without a full stop.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::TooLong => f.write_str("the run takes too many events"),
            Self::OutOfRoom(_) => f.write_str("the run reaches its memory limit"),
            Self::Unanswered(id) => write!(f, "the request {id} never ends"),
        }
    }
}

impl Recording {
    /// Repeats the actions at the positions in `story` under other settings, up to the point that corresponds to its end. For
    /// manual actions, the rerun branches off this run if the settings allow it; otherwise the whole run is repeated. The work
    /// is done in [slices](crate::slices).
    ///
    /// # Errors
    /// The rerun takes more than `max_events` events or too much memory, or a request does not end.
    pub async fn twin(
        &self,
        story: RangeInclusive<u64>,
        versus: &Versus,
        max_events: u64,
    ) -> Result<Twin, TwinError> {
        let script_ends = self.acts[..self.scripted].last().map_or(0, |last| last.after + 1);
        let is_manual = |position: u64, event: &Event| {
            position > script_ends && matches!(event.what, What::Act { step: None, .. })
        };
        let first = self.trace.acts().find(|(position, _)| story.contains(position));
        let branches =
            first.filter(|(position, event)| is_manual(*position, event) && versus.restarts_from().is_none());
        let mut twin = match branches {
            Some((position, event)) => Twin::branched(self, position - 1, event.at, versus, max_events),
            None => Twin::restarted(self, &self.file, versus, max_events),
        };
        let repeats = |(position, event): &(u64, &Event)| {
            position <= story.end()
                && branches.is_none_or(|(from, _)| from <= *position && is_manual(*position, event))
        };
        let mut pending: Vec<&Op> = Vec::new();
        let mut is_in_script = true;
        for (position, event) in self.trace.acts().filter(repeats) {
            let Some(act) = event.act() else { continue };
            match versus.exception_at(position) {
                Some(exception) => twin.repeat_within(exception, self, position, act, &mut pending).await?,
                None => twin.repeat(self, position, versus.overriding(act), &mut pending).await?,
            }
            is_in_script &= !is_manual(position, event);
            if is_in_script {
                twin.run.scripted = twin.run.acts.len();
            }
            pending.extend(self.begun_by(event));
        }
        twin.run_as_far_as(self, *story.end(), &mut pending).await?;
        let is_end_of_run = self.has_reached_its_end() && *story.end() == self.len();
        if self.load_period(*story.end()).is_some_and(|period| is_end_of_run || !period.covers(*story.end()))
        {
            twin.finish_workloads(self).await?;
        }
        Ok(twin)
    }

    /// Runs `file`, which must have the same steps as this run, and repeats those manual actions up to `position` that `keeps`
    /// accepts, given their positions. They are repeated as in [`Recording::twin`], and each also waits for the steps and
    /// [effects](super::Effect) that preceded it in this run. The new run is simulated up to the last repeated action.
    ///
    /// # Errors
    /// The rerun takes too much memory, or a request does not end.
    pub fn repeated_on(
        &self,
        file: ScenarioFile,
        position: u64,
        keeps: &dyn Fn(u64, &Act) -> bool,
    ) -> Result<Self, TwinError> {
        at_once(self.repeat_on(file, position, keeps))
    }

    async fn repeat_on(
        &self,
        file: ScenarioFile,
        position: u64,
        keeps: &dyn Fn(u64, &Act) -> bool,
    ) -> Result<Self, TwinError> {
        let last =
            self.acts.iter().rfind(|placed| placed.after < position && keeps(placed.after + 1, &placed.act));
        let end = last.map_or(0, |last| last.after + 1);
        let mut twin = Twin::opened(self, file, u64::MAX);
        let mut then = None;
        let mut pending = Vec::new();
        for (position, event) in self.trace.acts().take_while(|(position, _)| *position <= end) {
            let What::Act { act, step, .. } = &event.what else { continue };
            let has_happened = match step {
                Some(step) => twin.await_step(*step, event.at).await?,
                None if keeps(position, act) => {
                    twin.await_effects(self.go(&mut then, position - 1)).await?;
                    twin.repeat(self, position, Act::clone(act), &mut pending).await.map(|()| true)?
                }
                None => false,
            };
            pending.extend(self.begun_by(event).filter(|_| has_happened));
        }
        Ok(twin.run)
    }

    /// Whether a rerun of the action at `position` waits for the requests that had ended before it. A fault with a time of its own
    /// never does. During a workload, no step with a time does, and neither does a manual fault.
    fn awaits_requests(&self, position: u64) -> bool {
        let Some(Event { what: What::Act { step, act, .. }, .. }) = self.trace.event(position) else {
            return true;
        };
        let is_idle = || !self.is_under_load(position - 1);
        match step.and_then(|step| self.scenario().steps.get(step as usize)) {
            Some(step) if matches!(step.when, When::At(_)) => {
                matches!(**act, Act::Operation(_) | Act::Workload(_) | Act::Note) && is_idle()
            }
            Some(_) => true,
            None => matches!(**act, Act::Operation(_)) || is_idle(),
        }
    }

    /// The request that an action sends.
    fn begun_by(&self, event: &Event) -> Option<&Op> {
        let What::Act { request, .. } = event.what else { return None };
        self.trace.op(request?)
    }

    /// The number of events just before `position` that happened exactly at the time `at`, counting back no further than the last
    /// action.
    fn simultaneous(&self, position: u64, at: Time) -> usize {
        let events = self.trace.events().iter().take(usize::try_from(position).unwrap_or(usize::MAX)).rev();
        events.take_while(|event| event.at == at && !matches!(event.what, What::Act { .. })).count()
    }
}

impl Twin {
    /// The recording of the rerun.
    #[must_use]
    pub const fn run(&self) -> &Recording {
        &self.run
    }

    /// The recording of the rerun, without the original's expectations. Those name steps that the rerun does not have, so no link
    /// or file could hold them.
    fn into_run(mut self) -> Recording {
        let file = &self.run.file;
        self.run.file = file.edited(|scenario| scenario.expectations.clear()).with_look(file.look().clone());
        self.run
    }

    /// Runs on to the end, for at most this many events. Returns whether it got there.
    pub fn finish(&mut self, max_events: u64) -> bool {
        self.run.run(max_events)
    }

    /// As [`Twin::finish`], but also stops once nothing is left to show.
    pub fn finish_story(&mut self, max_events: u64) {
        self.run.run_story(max_events);
    }

    /// The position of the action that repeats the one at this position of the original.
    #[must_use]
    pub fn action(&self, original: u64) -> Option<u64> {
        self.actions.iter().find(|(position, _)| *position == original).map(|(_, here)| *here)
    }

    /// How many actions on single messages were skipped because the rerun had no corresponding message in flight.
    #[must_use]
    pub const fn omitted(&self) -> usize {
        self.omitted
    }

    fn branched(original: &Recording, position: u64, at: Time, versus: &Versus, max_events: u64) -> Self {
        let earlier = original.acts.iter().filter(|placed| placed.after < position).cloned();
        let set = Placed { after: position, at, act: Act::Set(versus.change().clone()) };
        let mut run = original.with_other_acts(earlier.chain([set]).collect(), position);
        run.run_on(1);
        if !versus.config().changes_n_at_once() && versus.config().n > run.snapshot(run.len()).replicas() {
            let switches = |note: &Note| matches!(note, Note::Switched { change: Change::Replicas(_), .. });
            let mut copied = run.clone();
            let has_switched = |run: &Recording| {
                run.trace.events().iter().next_back().is_some_and(|last| last.notes.iter().any(switches))
            };
            while !has_switched(&copied) && copied.len() < position + COPYING && copied.advance() {}
            // If a fault keeps the higher N from taking effect, do not wait: the steps run with the existing replicas.
            if has_switched(&copied) {
                run = copied;
            }
        }
        Self {
            anchor: (at, run.head.now()),
            limit: position.saturating_add(max_events),
            run,
            actions: Vec::new(),
            omitted: 0,
        }
    }

    fn restarted(original: &Recording, file: &ScenarioFile, versus: &Versus, max_events: u64) -> Self {
        let mut setup = versus.restarts_from().unwrap_or(file.setup()).clone();
        setup.set(versus.change());
        // `about` says what an import has assumed, which holds for this run too.
        let Scenario { title, about, data, filler, expectations, .. } = file.scenario().clone();
        let stepless = ScenarioFile::from(Scenario {
            title,
            about,
            setup,
            data,
            filler,
            expectations,
            ..Scenario::default()
        });
        Self::opened(original, stepless.with_look(file.look().clone()), max_events)
    }

    fn opened(original: &Recording, file: ScenarioFile, max_events: u64) -> Self {
        let mut run = Recording::open(file, Vec::new()).with_room(original.room.most);
        run.repeated = super::Repeated {
            has_requests: original.has_scripted_requests(),
            has_actions: original.has_scripted_actions(),
            lesson: original.lesson_subject(),
        };
        if original.head.remembers_messages() {
            run.head.remember_messages();
            run.checkpoints[0].world = run.head.clone().into();
        }
        Self { run, actions: Vec::new(), omitted: 0, anchor: (Time::ZERO, Time::ZERO), limit: max_events }
    }

    /// The time in this run that corresponds to a time in the original, but no earlier than this run's current time.
    fn time(&self, original: Time) -> Time {
        self.time_by_anchor(original).max(self.run.head.now())
    }

    /// As [`Twin::time`], even if that moment has passed.
    fn time_by_anchor(&self, original: Time) -> Time {
        self.anchor.1 + original.max(self.anchor.0).since(self.anchor.0)
    }

    /// Runs up to the point that corresponds to `position` in the original.
    async fn run_as_far_as(
        &mut self,
        original: &Recording,
        position: u64,
        pending: &mut Vec<&Op>,
    ) -> Result<(), TwinError> {
        self.await_ended(pending, position).await?;
        let end = self.time(original.trace.time_of(position));
        self.run_while(|run| run.head.next_at().is_some_and(|next| next <= end)).await
    }

    /// Runs until no request of a workload is pending. If the file's `until` has ended the original, it ends this run too.
    async fn finish_workloads(&mut self, original: &Recording) -> Result<(), TwinError> {
        let has_until =
            original.scenario().until.is_some() && original.acts.is_empty() && original.has_reached_its_end();
        let end = has_until.then(|| self.time(original.ended()));
        let is_due =
            |run: &Recording| end.is_none_or(|end| run.head.next_at().is_some_and(|next| next <= end));
        self.run_while(|run| run.is_under_load(run.len()) && is_due(run)).await?;
        self.run.finished |= self.run.is_under_load(self.run.len());
        Ok(())
    }

    /// Runs as long as `condition` holds and events remain.
    async fn run_while(&mut self, condition: impl Fn(&Recording) -> bool) -> Result<(), TwinError> {
        while condition(&self.run) && self.run.advance() {
            self.run.finished = false;
            if self.run.len() > self.limit {
                return Err(TwinError::TooLong);
            }
            if self.run.len().is_multiple_of(EVENTS_PER_SLICE) {
                end_of_slice().await;
            }
        }
        if self.run.room.is_full() { Err(TwinError::OutOfRoom(self.run.ended())) } else { Ok(()) }
    }

    /// Performs `act` in place of the action at this position of the original, after the requests that had ended there.
    async fn repeat(
        &mut self,
        original: &Recording,
        position: u64,
        mut act: Act,
        pending: &mut Vec<&Op>,
    ) -> Result<(), TwinError> {
        let at = original.trace.time_of(position);
        if let Act::ToMessage { message, deed } = act {
            match self.counterpart(original, message, at).await? {
                Some((message, at)) => self.act(position, at, 0, Act::ToMessage { message, deed }).await?,
                None => self.omitted += 1,
            }
            return Ok(());
        }
        if original.awaits_requests(position) {
            self.await_ended(pending, position - 1).await?;
            self.await_repair(original, position).await?;
        }
        let is_picked = original.is_picked(position);
        if let Act::Operation(request) = &mut act
            && is_picked
        {
            self.pick_again(original, position, request).await?;
        }
        let keeps_time = self.keeps_time();
        self.act(position, self.time(at), original.simultaneous(position - 1, at), act).await?;
        self.run.mark_picked(is_picked.then(|| self.run.acts.len() - 1));
        if !keeps_time {
            self.anchor = (at, self.run.head.now());
        }
        Ok(())
    }

    /// Whether later steps keep their times, however long a request takes. A workload does not wait for other requests, so its
    /// faults must not either: they would hit other requests than in the original.
    fn keeps_time(&self) -> bool {
        self.run.is_under_load(self.run.len())
    }

    /// If this run has another ring than the original, picks a new coordinator for the request at `position` of the original.
    async fn pick_again(
        &mut self,
        original: &Recording,
        position: u64,
        request: &mut Operation,
    ) -> Result<(), TwinError> {
        if self.run.file.ring_options() == original.file.ring_options()
            && self.run.ring().tokens() == original.ring().tokens()
        {
            return Ok(());
        }
        let [then, now] = self.before(original, position).await?;
        request.via = picks::again(original.setup(), request, &then, &now).unwrap_or(request.via);
        Ok(())
    }

    /// Runs up to just before the action at `position` of the original. Returns snapshots of the original and of this run at that
    /// point.
    async fn before(&mut self, original: &Recording, position: u64) -> Result<[Snapshot; 2], TwinError> {
        let at = self.time(original.trace.time_of(position));
        self.run_while(|run| run.head.next_at().is_some_and(|next| next < at)).await?;
        Ok([original.snapshot(position - 1), self.run.snapshot(self.run.len())])
    }

    /// Performs an action at a time, after up to `simultaneous` other events of that time.
    async fn act(&mut self, original: u64, at: Time, simultaneous: usize, act: Act) -> Result<(), TwinError> {
        let index = self.run.acts.len();
        self.run.acts.push(Placed { after: u64::MAX, at, act });
        self.run_while(|run| run.done == index && run.simultaneous(run.len(), at) < simultaneous).await?;
        if self.run.done == index {
            self.run.acts[index].after = self.run.len();
            self.run_while(|run| run.done == index).await?;
        }
        self.actions.push((original, self.run.len()));
        Ok(())
    }

    /// Finds the message in flight in this run that corresponds to the original's message `id`. Also returns the time at which it
    /// has been in flight as long as the original's message had at the time `at`.
    async fn counterpart(
        &mut self,
        original: &Recording,
        id: MessageId,
        at: Time,
    ) -> Result<Option<(MessageId, Time)>, TwinError> {
        let Some(wanted) = original.trace.messages().get(id.0 as usize) else { return Ok(None) };
        let purpose = |run: &Recording, MessageRecord { envelope, .. }: &MessageRecord| {
            let request = envelope.message.request().and_then(|request| run.trace.op(request));
            (envelope.from, envelope.to, envelope.message.kind(), request.map(|op| op.id.clone()))
        };
        let sought = purpose(original, wanted);
        let find = |run: &Recording| {
            let ids = (0..u32::try_from(run.trace.messages().len()).unwrap_or(u32::MAX))
                .rev()
                .take(RECENT)
                .map(MessageId);
            let mut in_flight = ids.filter(|id| run.trace.message(*id).fate.is_none());
            in_flight.find(|id| purpose(run, run.trace.message(*id)) == sought)
        };
        let latest = self.time(at);
        self.run_while(|run| find(run).is_none() && run.head.next_at().is_some_and(|next| next <= latest))
            .await?;
        Ok(find(&self.run).map(|id| {
            let message = self.run.trace.message(id);
            let at = message.sent + at.since(wanted.sent);
            (id, message.travel.map_or(at, |way| at.min(way.due)).max(self.run.head.now()))
        }))
    }
}
