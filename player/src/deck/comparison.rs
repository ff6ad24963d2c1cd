//! Opening, changing and ending a comparison.

use super::Deck;
use crate::playback::To;
use crate::refusal::Refusal;
use crate::stage::Picture;
use crate::stage::compared::Compared;
use crate::stage::pending::{Pending, RightSide};
use ringside_scene::compare::{Comparison, Progress};
use ringside_scene::planned_requests;
use ringside_sim::ConfigChange;
use ringside_sim::lesson::Spot;
use ringside_sim::share::link::Place;
use std::rc::Rc;

/// A bookmark's phase gives a place on a comparison's timeline in this many parts of a chapter.
const PHASES_PER_CHAPTER: f64 = 1_000.0;

/// A story whose workloads have at most this many requests is compared before its intent returns, within [`SLICES_AT_ONCE`].
const FEW_REQUESTS: u64 = 1_000;
/// Enough for a story of the greatest length, and for each suggested change.
const SLICES_AT_ONCE: u64 = 600;

impl Deck {
    /// Compares the latest story from position `origin` on, and goes to the comparison's point. `versus` lists the changed settings;
    /// without it, the suggested change is used, or else the most instructive one. A long story stays [pending](Deck::compare_on).
    /// The error is a clause.
    pub(crate) fn compare(&mut self, origin: u64, versus: Option<&str>) -> Result<(), String> {
        self.end_comparison();
        self.skip_to_outcome();
        let versus = versus.or(self.run.remedy()).map(str::to_owned);
        let right_side = versus.clone().map_or(RightSide::Suggested, RightSide::Named);
        let mut left = self.run.recording().clone();
        self.begin_comparison(Pending::new(right_side, async move {
            let comparison = Comparison::in_slices(&mut left, origin, versus.as_deref()).await;
            (left, comparison)
        }))
    }

    fn begin_comparison(&mut self, pending: Pending) -> Result<(), String> {
        self.playback.stop();
        self.stage.pending = Some(pending);
        let is_short = planned_requests(self.run.recording()) <= FEW_REQUESTS;
        self.compare_on(if is_short { SLICES_AT_ONCE } else { 1 })
    }

    /// Works on the pending comparison for at most this many slices, and opens it once it is ready. The error is a clause.
    pub(crate) fn compare_on(&mut self, slices: u64) -> Result<(), String> {
        let Some((left, comparison)) = self.stage.pending.as_ref().and_then(|it| it.advance(slices)) else {
            return Ok(());
        };
        let Some(Pending { place, phase, .. }) = self.stage.pending.take() else { return Ok(()) };
        let comparison = comparison?;
        // The copy has the same events, and more of them.
        if left.len() >= self.run.recording().len() {
            *self.run.recording_mut() = left;
        }
        let return_spot =
            self.stage.compared().map_or_else(|| self.return_spot(&comparison), Compared::return_spot);
        self.open_comparison(Compared::new(comparison, return_spot));
        match place {
            Some(Place::Moment(at)) => self.playback.head_for(&mut self.run, To::Time(at)),
            Some(Place::Event(position)) => self.playback.head_for(&mut self.run, To::Event(position)),
            None => {}
        }
        if let Some(phase) = phase {
            self.go_to_phase(phase);
        }
        Ok(())
    }

    /// Does all the work that remains on a pending comparison.
    pub(crate) fn finish_comparison(&mut self) -> Result<(), String> {
        self.compare_on(u64::MAX)
    }

    /// Where the clock goes when a comparison ends: to an outcome, and not to the middle of the story.
    fn return_spot(&self, comparison: &Comparison) -> Spot {
        let left = |stop| comparison.spots(self.run.recording(), Progress::at(stop))[0];
        let has_seen_point = self.run.position() >= left(comparison.point()).position;
        // Traffic goes on from where the visitor has left it.
        let has_traffic = self.run.traffic_at(self.run.position()).is_some();
        if has_seen_point || has_traffic { self.run.spot() } else { left(comparison.last()) }
    }

    /// As [`Deck::compare`], for the whole story.
    pub(crate) fn compare_story(&mut self, versus: Option<&str>) -> Result<(), Refusal> {
        if self.run.is_preloaded() && !self.run.lacks_opening() {
            while self.run.last_step().is_none() && self.playback.run_a_slice(&mut self.run) {}
        }
        self.compare(self.run.origin(), versus).map_err(no_comparison)
    }

    pub(crate) fn open_comparison(&mut self, mut compared: Compared) {
        self.playback.stop();
        compared.go_to_point(&mut self.run);
        self.stage.show(Picture::Compared(Box::new(compared)));
        self.playback.say("");
    }

    /// Ends the comparison, if there is one. The clock goes back to where it stood.
    pub(crate) fn end_comparison(&mut self) {
        self.stage.pending = None;
        if let Some(spot) = self.stage.compared().map(Compared::return_spot) {
            self.playback.stop();
            self.run.move_to_spot(spot);
            self.stage.show(Picture::Run);
        }
    }

    /// Changes settings of the right side, and goes to the new point.
    pub(crate) fn change_right_side(&mut self, change: &ConfigChange) -> Result<(), Refusal> {
        let Some(compared) = self.stage.compared() else { return Ok(()) };
        let comparison = Rc::clone(compared.comparison());
        let versus = self.stage.changed_versus().unwrap_or(comparison.versus()).with(change);
        let left = self.run.recording().clone();
        let pending = Pending::new(RightSide::Changed(Box::new(versus.clone())), async move {
            let changed = comparison.with(&left, &versus).await;
            (left, changed)
        });
        self.begin_comparison(pending).map_err(|why| Refusal::because("There is no such comparison", why))
    }

    /// Makes a change to the run, and compares the new story as the old one was. An embed's comparison is its author's, so it stays.
    pub(crate) fn on_both_sides(
        &mut self,
        change: impl FnOnce(&mut Self) -> Result<(), Refusal>,
    ) -> Result<(), Refusal> {
        let versus = self.stage.versus();
        self.end_comparison();
        change(self)?;
        versus.map_or(Ok(()), |versus| self.compare_story(Some(&versus)))?;
        // A script reads the result as soon as its call returns.
        if self.run.is_scripted() { self.finish_comparison().map_err(no_comparison) } else { Ok(()) }
    }

    /// Pauses the comparison at a moment.
    pub(crate) fn go_to_progress(&mut self, progress: Progress) {
        self.playback.halt();
        if let Some(compared) = self.stage.compared_mut() {
            compared.go_to(&mut self.run, progress);
        }
    }

    /// Pauses the comparison at a place on its timeline, in chapters.
    pub(crate) fn scrub_comparison(&mut self, reached: f64) {
        if let Some(comparison) = self.stage.comparison() {
            let mut progress = Progress::at((reached as usize).min(comparison.last()));
            progress.elapsed = comparison.span(progress.stop) * reached.fract();
            self.go_to_progress(progress);
        }
    }

    /// The [phase](crate::Bookmark::phase) of the picture; `None` if the clock's place alone identifies the picture.
    pub(crate) fn phase(&self) -> Option<u32> {
        let Some((comparison, progress)) = self.stage.compared_progress(&self.run) else {
            let step = self.playback.narrated_step(&self.run)?;
            return self.run.story().phase_number(self.run.recording(), step);
        };
        let by_clock = comparison.progress(self.run.spot());
        let share = progress.elapsed / comparison.span(progress.stop).max(1.0);
        let within_chapter = (share * PHASES_PER_CHAPTER).ceil().min(PHASES_PER_CHAPTER - 1.0);
        let differs = by_clock.stop != progress.stop || by_clock.elapsed != progress.elapsed.floor();
        differs.then_some((progress.stop as f64 * PHASES_PER_CHAPTER + within_chapter) as u32)
    }

    pub(crate) fn go_to_phase(&mut self, phase: u32) {
        if self.stage.comparison().is_some() {
            self.scrub_comparison(f64::from(phase) / PHASES_PER_CHAPTER);
        } else {
            self.playback.go_to_phase(&mut self.run, phase);
        }
    }
}

pub(crate) fn no_comparison(why: String) -> Refusal {
    Refusal::because("There is no comparison", why)
}
