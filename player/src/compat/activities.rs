//! Released methods of lessons and challenges.

use crate::actions::{challenge, lesson};
use crate::activity::challenge::Reply;
use crate::session::Session;
use ringside_sim::challenge::Tunable;

impl Session {
    /// Ends scripted mode so that a reader can take the lesson: the session now behaves as on the page.
    #[deprecated(note = "use `Session::handle` with `Intent::BeginLesson`")]
    pub fn teach(&mut self) {
        self.with_parts(lesson::begin);
    }

    /// Does the task of a stop as a visitor would, and plays to its outcome. With `still` (reduced motion), it
    /// jumps to the answer.
    #[deprecated(note = "use `Session::handle` with `Action::SolveTask`")]
    pub fn do_task(&mut self, number: usize, still: bool) {
        self.with_parts(|deck, _| lesson::do_task(deck, number, still.into()));
    }

    /// Begins the file's challenge, unless it has begun already. Only a scripted session needs this.
    ///
    /// # Errors
    /// A clause that says why: the file has no challenge, or its story is too long.
    #[deprecated(note = "use `Session::handle` with `Intent::BeginChallenge`")]
    pub fn begin_challenge(&mut self) -> Result<(), String> {
        self.with_parts(challenge::begin)
    }

    /// Changes one setting of the challenge, repeats its steps, and shows the result.
    ///
    /// # Errors
    /// A clause that says why the reader cannot choose that value, or why the steps cannot be repeated.
    #[deprecated(note = "use `Session::handle` with `Action::Tune`")]
    pub fn tune(&mut self, tunable: Tunable, value: &str) -> Result<(), String> {
        self.with_parts(|deck, activity| challenge::tune(deck, activity, tunable, value))
    }

    /// As [`Session::tune`], for changes to the file's own settings as a link has them: `r=2 w=2`.
    ///
    /// # Errors
    /// As [`Session::tune`]; also if there is no challenge.
    #[deprecated(note = "use `Session::handle` with `Action::TuneAll`")]
    pub fn tune_all(&mut self, settings: &str) -> Result<(), String> {
        self.with_parts(|deck, activity| challenge::tune_all(deck, activity, settings))
    }

    /// Takes the author's solution, or says that there is none.
    ///
    /// # Errors
    /// As [`Session::tune`].
    #[deprecated(note = "use `Session::handle` with `Action::ShowSolution`")]
    pub fn show_solution(&mut self) -> Result<(), String> {
        self.with_parts(challenge::show_solution)
    }

    /// Answers that no settings meet the requirements.
    ///
    /// # Errors
    /// There is no challenge.
    #[deprecated(note = "use `Session::handle` with `Intent::Impossible`")]
    pub fn say_impossible(&mut self) -> Result<(), String> {
        self.with_parts(|deck, activity| challenge::reply(deck, activity, Reply::Impossible))
    }

    /// Shows the run under the reader's settings, where the first requirement fails or else at its last answer.
    #[deprecated(note = "use `Session::handle` with `Seek::Figure`")]
    pub fn show_attempt(&mut self) {
        self.with_parts(|deck, activity| {
            if let Some(current) = activity.challenge() {
                challenge::show_attempt(deck, current);
            }
        });
    }

    /// Plays up to the failure of the requirement with this index. With `still`, it jumps there.
    ///
    /// If the requirement holds but is not guaranteed, this begins the search for a counterexample, which plays once
    /// [`Session::search_on`] has found it.
    #[deprecated(note = "use `Session::handle` with `Intent::Watch`")]
    pub fn watch(&mut self, index: usize, still: bool) {
        self.with_parts(|deck, activity| challenge::watch(deck, activity, index, still.into()));
    }
}
