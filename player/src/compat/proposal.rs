//! Proposed settings. They apply to the right side of a comparison, and to the run only once they are kept.

use crate::session::Session;
use crate::stage::compared::{Compared, Proposal};
use ringside_scene::compare::{Comparison, follows_fault};
use ringside_sim::{Act, ConfigChange};

impl Session {
    /// Whether a change of settings is a matter for [`Session::propose`]: the latest story from position `origin` on
    /// [follows a fault](follows_fault), or its comparison is already open for other changes.
    #[deprecated(note = "use `Session::handle` with `Action::Set`")]
    pub fn takes_proposals(&self, origin: u64) -> bool {
        match self.deck.stage.compared() {
            Some(compared) => compared.proposal().is_some(),
            None => follows_fault(self.recording(), origin, self.position()),
        }
    }

    /// Compares the latest story from position `origin` on with the same steps under `change` and the changes proposed before it,
    /// and goes to the comparison's point. The run does not change until [`Session::keep_proposal`].
    ///
    /// Going back to the settings in force ends the comparison. A change that leaves nothing to compare, because the story ran
    /// under these very settings or is too long, takes effect at once.
    #[deprecated(note = "use `Session::handle` with `Action::Set`")]
    pub fn propose(&mut self, origin: u64, change: &ConfigChange) {
        let earlier = self.open_proposal().cloned();
        self.finish();
        let mut proposal = earlier.unwrap_or_else(|| Proposal::new(self.snapshot().config.clone()));
        proposal.add(change);
        self.deck.stage.release_slider();
        self.say("");
        if proposal.change().is_none() {
            return;
        }
        let comparison = Comparison::under(self.deck.run.recording_mut(), origin, &proposal.config());
        let Some(comparison) = comparison.ok().filter(|both| both.versus().keys().next().is_some()) else {
            return self.adopt(&proposal);
        };
        self.deck.open_comparison(Compared::new(comparison, self.deck.run.spot()).with_proposal(proposal));
    }

    /// The right side's settings in words, such as `a strict quorum`, if [`Session::propose`] opened the comparison.
    #[deprecated(note = "use `Session::handle` with `Action::Set`")]
    pub fn proposal(&self) -> Option<String> {
        self.open_proposal().and(self.comparison()).map(Comparison::right_side)
    }

    /// Ends the comparison of proposed settings, and sets them for the requests that follow. One Undo takes them back.
    #[deprecated(note = "use `Session::handle` with `Action::Set`")]
    pub fn keep_proposal(&mut self) {
        let Some(proposal) = self.open_proposal().cloned() else { return };
        self.end_comparison();
        self.adopt(&proposal);
    }

    fn open_proposal(&self) -> Option<&Proposal> {
        self.deck.stage.compared()?.proposal()
    }

    fn adopt(&mut self, proposal: &Proposal) {
        if let Some(change) = proposal.change() {
            self.play_out(true, |session| session.act(Act::Set(change)));
        }
    }
}
