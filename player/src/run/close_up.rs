//! A close-up stands in for the current branch, which stays as it was. Whatever reads the run's recording or its clock gets the
//! close-up's meanwhile.

use super::{Branch, Run};
use ringside_core::RequestId;

/// The most events that are simulated to see a request's last messages, as a multiple of [`Run::at_once`].
const MOST_SLICES: u64 = 10;

impl Run {
    pub(crate) const fn is_close_up(&self) -> bool {
        self.close_up.is_some()
    }

    /// The close-up of a request; `None` unless that has ended where the clock stands.
    pub(crate) fn close_up_of(&mut self, request: RequestId) -> Option<Branch> {
        let op = self.recording().trace().op(request).filter(|op| op.end_by(self.position()).is_some())?;
        let horizon = self.recording().horizon_of(op);
        for _ in 0..MOST_SLICES {
            if self.recording().ended() > horizon || !self.run_on(self.at_once()) {
                break;
            }
        }
        let recording = ringside_scene::close_up(self.recording(), request)?;
        Some(Branch::new(self.branch().id, String::new(), recording))
    }

    /// Shows a close-up, or else the current branch again. Returns the close-up that was shown.
    pub(crate) const fn swap_close_up(&mut self, close_up: Option<Branch>) -> Option<Branch> {
        self.generation += 1;
        std::mem::replace(&mut self.close_up, close_up)
    }

    /// The position of a close-up's first request; `None` without a close-up.
    pub(crate) fn start_of_close_up(&self) -> Option<u64> {
        let recording = self.recording();
        Some(recording.trace().op(recording.close_up()?.first())?.start_at)
    }
}
