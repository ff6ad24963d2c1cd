//! Proposed settings. They apply to the right side of a comparison of that story, and to the run only
//! once they are kept.

use crate::Session;
use crate::stage::compared::Compared;
use ringside_core::Config;
use ringside_scene::compare::{Comparison, follows_fault};
use ringside_sim::{Act, ConfigChange};

/// The changes of settings that a comparison was opened for.
#[derive(Clone, Debug)]
pub(crate) struct Proposal {
    /// The settings in force, to which the controls go back.
    old: Config,
    /// Only what the visitor set. A lower N also lowers R and W, and they must come back with it.
    chosen: ConfigChange,
}

impl Proposal {
    pub(crate) fn add(&mut self, change: &ConfigChange) {
        self.chosen = self.chosen.then(change);
    }

    fn config(&self) -> Config {
        self.chosen.apply(&self.old)
    }

    /// The one action that leads from the old settings to the new ones.
    fn action(&self) -> Act {
        Act::Set(ConfigChange::between(&self.old, &self.config()))
    }
}

impl Session {
    /// Whether a change of settings is a matter for [`Session::propose`]: the latest story from position `origin` on
    /// [follows a fault](follows_fault), or its comparison is already open for other changes.
    #[deprecated(note = "use `Session::handle` with `Action::Set`")]
    pub fn takes_proposals(&self, origin: u64) -> bool {
        match self.compared() {
            Some(compared) => compared.proposal.is_some(),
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
        let earlier = self.compared().and_then(|compared| compared.proposal.clone());
        self.finish();
        let mut proposal = earlier.unwrap_or_else(|| Proposal {
            old: self.snapshot().config.clone(),
            chosen: ConfigChange::default(),
        });
        proposal.add(change);
        self.inputs.slider = None;
        self.say("");
        if proposal.config() == proposal.old {
            return;
        }
        let comparison = Comparison::under(self.run.simulation(), origin, &proposal.config());
        let Some(comparison) = comparison.ok().filter(|both| both.versus().keys().next().is_some()) else {
            return self.adopt(&proposal);
        };
        let mut compared = Compared::new(comparison, self.run.spot());
        compared.proposal = Some(proposal);
        self.open_comparison(compared);
    }

    /// The right side's settings in words, such as `a strict quorum`, if [`Session::propose`] opened the comparison.
    #[deprecated(note = "use `Session::handle` with `Action::Set`")]
    pub fn proposal(&self) -> Option<String> {
        self.compared()?.proposal.as_ref().and(self.comparison()).map(Comparison::right_side)
    }

    /// Ends the comparison of proposed settings, and sets them for the requests that follow. One Undo takes them back.
    #[deprecated(note = "use `Session::handle` with `Action::Set`")]
    pub fn keep_proposal(&mut self) {
        let Some(proposal) = self.compared().and_then(|compared| compared.proposal.clone()) else { return };
        self.end_comparison();
        self.adopt(&proposal);
    }

    fn adopt(&mut self, proposal: &Proposal) {
        if proposal.config() != proposal.old {
            self.play_out(true, |session| session.act(proposal.action()));
        }
    }
}
