//! Released methods that an intent has superseded. No host needs them, and nothing else in this crate calls them.

#![expect(deprecated, reason = "the released methods call each other")]

mod actions;
mod activities;
mod clock;
mod proposal;
mod runs;
mod stage;

use crate::activity::Activity;
use crate::deck::Deck;
use crate::session::Session;

// `Session` was `UnwindSafe` when it was released, so it must stay so. Only its caches, shared through `Rc`, prevent the automatic impl.
impl std::panic::UnwindSafe for Session {}

impl Session {
    /// Calls a handler directly, without the history and the further rules of [`Session::handle`].
    fn with_parts<T>(&mut self, handler: impl FnOnce(&mut Deck, &mut Activity) -> T) -> T {
        let result = handler(&mut self.deck, &mut self.activity);
        self.follow_up_stop();
        result
    }
}
