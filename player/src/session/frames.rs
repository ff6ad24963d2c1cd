//! The host's own work: frames, simulating ahead of the clock, and the checkers' answers.

use super::Session;
use crate::actions::{challenge, clock};
use crate::deck::no_comparison;
use crate::playback::{Departure, Watched};
use crate::refusal::Refusal;
use crate::run::verdicts::{Moment, Question, Verdicts};
use ringside_scene::{Presentation, StageView, figure};
use ringside_sim::lesson::Spot;
use ringside_sim::{Judged, Judgement};

impl Session {
    /// Moves the clock on by a frame, if it runs. Returns whether anything changed.
    pub fn frame(&mut self, frame_ms: f64) -> bool {
        let has_changed =
            clock::frame(&mut self.deck, &mut self.activity, &self.verdicts, frame_ms, self.motion);
        self.follow_up_stop();
        has_changed
    }

    /// The moment to [show](Session::show) while the picture glides to the clock, after a step forward. Frames move it on.
    pub fn glide(&self) -> Option<Spot> {
        self.deck.gliding().map(|(_, spot)| spot)
    }

    /// The step that such a glide has left; `None` once the picture has arrived.
    pub fn departure(&self) -> Option<&Departure> {
        self.deck.gliding().map(|(from, _)| from)
    }

    /// Tells playback which view the host shows, if it keeps to one, and how. Frames then spend no time on what that leaves out.
    pub const fn pace_for(&mut self, view: Option<StageView>, presentation: Presentation) {
        self.deck.playback.watch(Watched { view, presentation });
    }

    /// The notch of the current position on a scrubber, and the number of notches. See [`ringside_scene::Story::notch`].
    pub fn notches(&self) -> [u64; 2] {
        let story = self.deck.run.story();
        [story.notch(self.recording(), self.deck.run.spot()), story.last_notch(self.recording())]
    }

    /// The moment of one of the [`Session::notches`].
    pub fn spot_of_notch(&self, notch: u64) -> Spot {
        self.deck.run.story().spot_of_notch(self.recording(), notch)
    }

    /// While [`Seek::NextStop`](crate::Seek::NextStop) plays outside a lesson, pauses at the first step with a text that the clock has passed since position `before`.
    pub fn stop_at_words(&mut self, before: u64) {
        self.deck.playback.stop_at_words(&mut self.deck.run, before);
    }

    /// Simulates at most `events` more events. Returns whether there was anything to simulate.
    pub fn run_on(&mut self, events: u64) -> bool {
        self.deck.playback.run_on(&mut self.deck.run, events)
    }

    /// Simulates at most `events` more events, unless the run is far enough ahead of the clock: a run may be longer
    /// than a tab can hold. A lesson is simulated further ahead, so that its stops are known. A comparison that
    /// [is pending](Session::is_comparing) comes first. Returns whether there was anything to simulate.
    pub fn look_ahead(&mut self, events: u64) -> bool {
        if self.is_comparing() {
            if let Err(refusal) = self.compare_on() {
                self.deck.playback.warn(refusal.to_string());
            }
            return true;
        }
        self.deck.playback.look_ahead(&mut self.deck.run, events)
    }

    /// Whether a comparison has been asked for, and its runs are still being simulated.
    pub const fn is_comparing(&self) -> bool {
        self.deck.stage.pending.is_some()
    }

    /// Does a short part of the work on a pending comparison, and opens it once it is ready.
    ///
    /// # Errors
    /// Why there is no comparison, such as a run that is too long.
    pub fn compare_on(&mut self) -> Result<(), Refusal> {
        self.deck.compare_on(1).map_err(no_comparison)
    }

    /// Does all the work that remains on a pending comparison, for a caller that cannot come back later.
    ///
    /// # Errors
    /// As [`Session::compare_on`].
    pub fn finish_comparison(&mut self) -> Result<(), Refusal> {
        self.deck.finish_comparison().map_err(no_comparison)
    }

    /// Simulates a short part of the run towards the moment of its figure. Returns whether [`Seek::Figure`](crate::Seek::Figure) would now
    /// have nothing left to simulate.
    pub fn simulate_for_figure(&mut self) -> bool {
        figure::simulate_for_moment(self.deck.run.recording_mut())
    }

    /// Moves the clock towards its destination, as far as the run is simulated. Returns whether it had one.
    pub fn head_on(&mut self) -> bool {
        let had_destination = self.deck.playback.head_on(&mut self.deck.run);
        self.resume_close_up();
        had_destination
    }

    /// Does a short part of the search for a counterexample. At its end, it plays the counterexample or says that there is none. Returns whether
    /// there is more to do.
    pub fn search_on(&mut self) -> bool {
        let goes_on = challenge::search_on(&mut self.deck, &mut self.activity);
        self.follow_up_stop();
        goes_on
    }

    /// The question for this moment; `None` if the checkers have answered it.
    pub fn question(&self) -> Option<Question> {
        self.verdicts.question(&self.deck.run, self.deck.playback.moment(&self.deck.run))
    }

    /// Takes the checkers' answer for a moment, or the error that came instead. An answer about a run that is no longer
    /// on the page is ignored.
    pub fn answer(&mut self, moment: Moment, answer: Result<Judged, String>) {
        self.verdicts.receive(&self.deck.run, moment, answer);
    }

    /// Forgets the last answer or error, so that the page asks again.
    pub fn ask_judges_again(&mut self) {
        self.verdicts = Verdicts::default();
    }

    /// Whether the checkers have answered for this moment.
    pub fn is_judged(&self) -> bool {
        self.verdicts.are_about(self.deck.playback.moment(&self.deck.run))
    }

    /// The error that the last check returned instead of verdicts, if any.
    pub fn unjudged(&self) -> Option<&str> {
        self.verdicts.error()
    }

    /// The checkers' last verdicts, and whether the run was over then.
    pub fn judgements(&self) -> (&[Judgement], bool) {
        self.verdicts.judgements()
    }

    /// Whether any property has been violated.
    pub const fn is_breached(&self) -> bool {
        self.verdicts.has_violation()
    }

    /// The positions up to the clock's at which properties were violated, sorted and without duplicates.
    pub fn breaches(&self) -> Vec<u64> {
        self.verdicts.violations(&self.deck.run)
    }

    /// Whether the task of a stop is done, according to the checkers. `None` if it has no task, or one that they do not
    /// check.
    pub fn task_done(&self, number: usize) -> Option<bool> {
        self.verdicts.task_done(&self.deck.run, number)
    }
}
