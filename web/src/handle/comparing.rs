//! Comparing, and the settings, which apply to the right side of a comparison while there is one.

use super::Handle;
use ringside_player::Session;
use ringside_sim::ConfigChange;

const BUSY: &str = "Busy: running the steps under other settings …";

impl Handle {
    /// Compares the latest story from position `origin` on, under the suggested or the most instructive change of settings.
    pub(crate) fn compare(&self, origin: u64) {
        self.repeat_story(move |session| Self::compare_now(session, origin, None));
    }

    /// Compares the latest story from position `origin` on under a change of settings, which the visitor may then keep.
    pub(crate) fn propose(&self, origin: u64, change: ConfigChange) {
        self.repeat_story(move |session| session.propose(origin, &change));
    }

    /// Sets the proposed settings in the run.
    pub(crate) fn keep_proposal(&self) {
        let slowly = self.read().acts_slowly();
        self.change_maybe_slowly(slowly, Self::REPLAYING, Box::new(Session::keep_proposal));
    }

    fn repeat_story(&self, compare: impl FnOnce(&mut Session) + 'static) {
        let slowly = self.read().returns_slowly() || !self.read().recording().finished();
        self.change_maybe_slowly(slowly, BUSY, Box::new(compare));
    }

    /// Compares, or says why that is not possible.
    pub(crate) fn compare_now(session: &mut Session, origin: u64, versus: Option<&str>) {
        if let Err(why) = session.compare(origin, versus) {
            session.warn(&format!("There is no comparison: {why}."));
        }
    }

    /// Changes a setting: of the right side of a comparison, or else as [`Handle::act`] does.
    pub(crate) fn tune(&self, change: impl FnOnce(&mut Session) + 'static) {
        if self.read().comparison().is_none() {
            return self.act(self.keeping_what_if(change));
        }
        let slowly = self.read().returns_slowly();
        self.change_maybe_slowly(slowly, BUSY, Box::new(change));
    }
}
