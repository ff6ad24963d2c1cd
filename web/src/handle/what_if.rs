//! Whether the ring shows the worst case for the settings instead of the run. A moved slider asks for it, and any other change that
//! moves the run ends it, so no control has to remember to.

use super::Handle;
use ringside_core::Time;
use ringside_player::Session;

/// Where a session stands, as far as a visitor can change that.
#[derive(PartialEq)]
struct Standing {
    generation: u64,
    position: u64,
    time: Time,
    compares: bool,
}

impl Standing {
    fn of(session: &Session) -> Self {
        Self {
            generation: session.generation(),
            position: session.position(),
            time: session.time(),
            compares: session.comparison().is_some(),
        }
    }
}

impl Handle {
    /// Whether the worst case is asked for.
    pub(crate) fn is_what_if(&self) -> bool {
        self.0.what_if.get()
    }

    /// Asks for the worst case.
    pub(crate) fn begin_what_if(&self) {
        if self.read().is_touring() {
            self.0.session.borrow_mut().pause();
        }
        if !self.0.what_if.replace(true) {
            self.publish();
        }
    }

    /// Goes back to the run, without moving it.
    pub(crate) fn end_what_if(&self) {
        if self.0.what_if.replace(false) {
            self.publish();
        }
    }

    /// Applies a change, and ends the worst case if that moves the run or starts its clock.
    pub(super) fn apply(&self, change: impl FnOnce(&mut Session)) {
        let session = &mut *self.0.session.borrow_mut();
        if !self.0.what_if.take() {
            return change(session);
        }
        let before = Standing::of(session);
        let was_playing = session.playing();
        change(session);
        if Standing::of(session) == before && (was_playing || !session.playing()) {
            self.0.what_if.set(true);
        }
    }

    /// The same change, after which the worst case stays: a new setting moves the run, too.
    pub(super) fn keeping_what_if<F: FnOnce(&mut Session)>(
        &self,
        change: F,
    ) -> impl FnOnce(&mut Session) + use<F> {
        let (handle, stays) = (self.clone(), self.is_what_if());
        move |session| {
            change(session);
            handle.0.what_if.set(stays);
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::scenarios;
    use ringside_player::Quorum;
    use ringside_sim::scenario::PLAYGROUND;

    /// The playground, after a slider has been dragged and released.
    fn tuned() -> Handle {
        let handle = Handle::with_acts(None, scenarios::open(PLAYGROUND).unwrap(), Vec::new());
        handle.play_out(true);
        handle.change(|session| session.play_last_step(true));
        handle.begin_what_if();
        handle.change(|session| session.preview_quorum(Some((Quorum::N, 4))));
        handle.tune(|session| session.set_quorum(Quorum::N, 4));
        assert_eq!(handle.read().tuned_config().n, 4);
        handle
    }

    #[test]
    fn the_worst_case_outlasts_settings_and_changes_that_move_nothing() {
        let handle = tuned();
        handle.tune(|session| session.set_r_and_w(1, 1));
        handle.change(Session::pause);
        handle.change(|session| session.say("Copied."));
        assert!(handle.is_what_if());
    }

    #[test]
    fn whatever_moves_the_run_ends_the_worst_case_for_good() {
        let moves: [fn(&mut Session); 4] =
            [Session::undo, Session::play, Session::start_over, |session| session.step_story(false, 0)];
        for (index, change) in moves.into_iter().enumerate() {
            let handle = tuned();
            let position = handle.read().position();
            handle.change(change);
            handle.change(|session| session.go_to(position));
            assert!(!handle.is_what_if(), "move {index}");
        }
    }
}
