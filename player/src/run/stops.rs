//! The stops of a run's lesson. They follow from the run and its place alone, so stepping, scrubbing and branching need no
//! special case for lessons.

use super::{AT_ONCE, Run};
use ringside_core::{Config, Key, Span, Time};
use ringside_scene::StageView;
use ringside_sim::lesson::{Deed, Lesson, Spot, Stop, Way};
use ringside_sim::{Act, Expected};
use std::cell::RefCell;
use std::rc::Rc;

type Spots = Rc<[Option<Spot>]>;
/// A run's generation, its number of events, its last moment, and whether it has finished.
type CacheKey = (u64, u64, Time, bool);

/// The places of the stops. Every frame asks for them, but they change only with the run's extent.
#[derive(Debug, Default)]
pub(super) struct SpotCache(RefCell<Option<(CacheKey, Spots)>>);

impl Run {
    pub(crate) fn lesson(&self) -> Option<&Lesson> {
        self.recording().scenario().lesson.as_ref().filter(|_| !self.is_scripted() && !self.is_close_up())
    }

    /// The places of the stops, as far as the run is simulated.
    pub(crate) fn spots(&self) -> Spots {
        let recording = self.recording();
        let extent = (self.generation, recording.len(), recording.ended(), recording.finished());
        let mut cached = self.spots.0.borrow_mut();
        cached.take_if(|(known, _)| *known != extent);
        let locate = || self.lesson().map(|lesson| lesson.spots(recording)).unwrap_or_default().into();
        Rc::clone(&cached.get_or_insert_with(|| (extent, locate())).1)
    }

    /// The number of stops that are reached.
    pub(crate) fn lesson_step(&self) -> usize {
        let last = self.spots().iter().rposition(|spot| spot.is_some_and(|spot| self.has_reached(spot)));
        last.map_or(0, |last| last + 1)
    }

    /// The last stop that is reached, with its index.
    pub(crate) fn stop(&self) -> Option<(usize, &Stop)> {
        let number = self.lesson_step().checked_sub(1)?;
        Some((number, self.lesson()?.stops.get(number)?))
    }

    /// The index of the stop at exactly this moment.
    pub(crate) fn stop_here(&self) -> Option<usize> {
        let number = self.lesson_step().checked_sub(1)?;
        (self.spots()[number] == Some(self.spot())).then_some(number)
    }

    /// The first stop on the way to `now`, in simulated µs.
    pub(crate) fn stop_on_the_way(&self, now: f64) -> Option<(usize, Spot)> {
        let ahead = |spot: &Spot| !self.has_reached(*spot) && spot.at.as_micros() as f64 <= now;
        let spots = self.spots();
        let mut known = spots.iter().enumerate().filter_map(|(number, spot)| Some((number, (*spot)?)));
        known.find(|(_, spot)| ahead(spot))
    }

    /// The place of the next stop; `None` if no further stop is simulated.
    pub(crate) fn next_spot(&self) -> Option<Spot> {
        self.first_spot_from(self.lesson_step())
    }

    /// The place of the first simulated stop from this index on.
    pub(crate) fn first_spot_from(&self, number: usize) -> Option<Spot> {
        self.spots().iter().skip(number).find_map(|spot| *spot)
    }

    /// Simulates until the place of a stop is known.
    pub(crate) fn run_to_stop(&mut self, number: usize) {
        self.run_until(|run| run.spots().get(number).is_none_or(Option::is_some));
    }

    /// Whether the next stop lies just past the end of the run, where playback cannot reach it. Such a last stop looks back on the run.
    pub(crate) fn looks_back_next(&self) -> bool {
        let next = self.spots().get(self.lesson_step()).copied().flatten();
        next.is_some_and(|spot| spot.at > self.recording().ended())
    }

    /// Whether this stop, or the next one if none is given, is not simulated yet, so that going there may take long.
    pub(crate) fn is_far(&self, number: Option<usize>) -> bool {
        let is_unknown = match number {
            Some(number) => self.spots().get(number).is_some_and(Option::is_none),
            None => self.next_spot().is_none(),
        };
        is_unknown && !self.is_complete() && self.recording().len() > AT_ONCE
    }

    /// Whether the task of the current stop asks for a request.
    pub(crate) fn asks_for_request(&self) -> bool {
        self.stop().is_some_and(|(_, stop)| stop.deeds().any(|deed| matches!(deed.act, Act::Operation(_))))
    }

    /// Whether the result of the current task is that of one of the scenario's requests, and not of its own.
    pub(crate) fn checks_later_request(&self) -> bool {
        let done = self.stop().and_then(|(_, stop)| stop.task.as_ref()?.done.as_ref());
        let Some(Expected::Operation { id, .. }) = done else { return false };
        self.opened()
            .steps
            .iter()
            .any(|step| matches!(&step.act, Act::Operation(request) if request.id == *id))
    }

    /// Whether the clock stands at the time of a stop whose task only changes settings, beside the Quorum view. That view
    /// shows the result at once, so the reader stays at the stop.
    pub(crate) fn tunes_quorums(&self) -> bool {
        self.stop().is_some_and(|(number, stop)| {
            self.recording().file().view_at(number) == Some(StageView::QUORUM.name())
                && stop.deeds().next().is_some()
                && stop.deeds().all(is_setting)
                && self.spots()[number].is_some_and(|spot| spot.at == self.time())
        })
    }

    /// Whether every action that a stop asks for was performed manually, whatever its effect.
    pub(crate) fn has_tried(&self, number: usize) -> bool {
        let Some(stop) = self.lesson().and_then(|lesson| lesson.stops.get(number)) else { return false };
        let Some(spot) = self.spots().get(number).copied().flatten() else { return false };
        let since = self.recording().acts().iter().filter(|done| done.after >= spot.position);
        stop.deeds().next().is_some() && stop.undone(since.map(|done| &done.act)).is_none()
    }

    /// Whether a stop asks for actions, and the reader has performed any before the next stop.
    pub(crate) fn has_acted_on_task(&self, number: usize) -> bool {
        let Some((lesson, spot)) = self.lesson().zip(self.spots()[number]) else { return false };
        let step = spot.position..self.first_spot_from(number + 1).map_or(u64::MAX, |next| next.position);
        lesson.stops[number].deeds().next().is_some()
            && self.recording().acts().iter().any(|done| step.contains(&done.after))
    }

    /// The index of the current stop, if an action now would come too late for its task: a setting once the clock has left the
    /// stop, and any action once the scenario's further steps are over.
    pub(crate) fn missed_task(&self) -> Option<usize> {
        let (number, stop) = self.stop().filter(|(_, stop)| stop.deeds().next().is_some())?;
        let spot = self.spots()[number]?;
        let is_over = self.at_end() && self.last_step().is_some_and(|last| last > spot.position);
        (spot.at < self.time() && (is_over || stop.deeds().all(is_setting))).then_some(number)
    }

    /// The position after the reader's earlier actions at the stop where the clock stands, if its task has several simultaneous ones.
    pub(crate) fn end_of_attempt(&self) -> Option<u64> {
        let (_, stop) = self.stop_here().and(self.stop())?;
        let has_parts = stop.deeds().count() > 1 && stop.deeds().all(|deed| deed.plus == Span::ZERO);
        let last = self.recording().acts().iter().rfind(|done| done.at == self.time())?;
        // In the Quorum view, the sliders show the settings from before that attempt.
        (has_parts && !self.tunes_quorums()).then_some(last.after + 1)
    }

    /// The settings that the reader has chosen for the current task, if the clock has since gone back to its stop. The lesson will go
    /// on with these, so the task's controls show them.
    pub(crate) fn attempted_config(&self) -> Option<Config> {
        let (_, stop) = self.stop_here().and(self.stop())?;
        let asks_for_setting = stop.deeds().any(|deed| matches!(deed.act, Act::Set(_)));
        // In the Quorum view, the sliders have to agree with the picture.
        if !asks_for_setting || self.tunes_quorums() {
            return None;
        }
        let next_stop = self.first_spot_from(self.lesson_step()).map_or(u64::MAX, |spot| spot.position);
        let now = &self.snapshot().config;
        let ahead =
            self.recording().acts().iter().filter(|done| (self.position()..next_stop).contains(&done.after));
        let changes =
            ahead.filter_map(|done| if let Act::Set(change) = &done.act { Some(change) } else { None });
        Some(changes.fold(now.clone(), |config, change| change.apply(&config)))
            .filter(|attempted| attempted != now)
    }

    /// The key of the scenario's next request, if the current task is to select nodes; otherwise `None`.
    pub(crate) fn key_ahead(&self) -> Option<Key> {
        let (_, stop) = self.stop()?;
        stop.task.as_ref().filter(|task| matches!(task.way, Way::Select(_)))?;
        let trace = self.recording().trace();
        self.opened().steps.iter().find_map(|step| {
            let Act::Operation(operation) = &step.act else { return None };
            let is_ahead = trace.op_named(&operation.id).is_none_or(|op| op.start_at > self.position());
            is_ahead.then(|| operation.key.clone())
        })
    }

    fn has_reached(&self, spot: Spot) -> bool {
        spot.position <= self.position() && spot.at <= self.time()
    }
}

/// Whether an action of a task changes a setting, without a delay.
fn is_setting(deed: &Deed) -> bool {
    matches!(deed.act, Act::Set(_)) && deed.plus == Span::ZERO
}
