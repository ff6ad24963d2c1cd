//! Repeats the run on another ring, manual actions included, and keeps the old run.

use super::Session;
use ringside_sim::plural;
use ringside_sim::{Act, Recording, ScenarioFile, Setup};

impl Session {
    /// Repeats the run with another number of hashed tokens per node. Consecutive calls, as from a dragged slider, all repeat
    /// the same run and leave one branch.
    pub fn repeat_with_vnodes(&mut self, vnodes: u32) {
        if self.repeated == Some(self.generation()) && !self.branch().named {
            self.playback.halt();
            self.run.undo();
        }
        let file = self.recording().file().with_vnodes(vnodes.clamp(1, Setup::MAX_VNODES));
        self.repeat(plural::count(file.setup().vnodes, "virtual node"), file);
        self.repeated = Some(self.generation());
    }

    /// Repeats the run with as many tokens per node, at other hashed positions.
    pub fn hash_again(&mut self) {
        let file = self.recording().file().with_vnodes(self.recording().setup().vnodes);
        let salt = (file.ring_options().salt().unwrap_or(0) + 1) % u64::from(u32::MAX);
        self.repeat(
            format!("Salt {salt}"),
            file.with_ring_options(file.ring_options().clone().with_salt(salt)),
        );
    }

    /// The file of the last run with placed tokens that was repeated on a hashed ring.
    pub const fn placed_ring(&self) -> Option<&ScenarioFile> {
        self.placed.as_ref()
    }

    /// Repeats the run with the tokens of another file.
    pub fn repeat_on_ring_of(&mut self, other: &ScenarioFile) {
        let file = self.recording().file().with_vnodes(other.setup().vnodes);
        self.repeat("Placed tokens".to_owned(), file.with_ring_options(other.ring_options().clone()));
    }

    fn repeat(&mut self, name: String, file: ScenarioFile) {
        self.finish();
        if self.recording().file().ring_options().tokens().next().is_some() {
            self.placed = Some(self.recording().file().clone());
        }
        let mut acts = self.recording().acts().to_vec();
        // Message numbers are not stable across rings, so actions on single messages are dropped.
        acts.retain(|placed| placed.after < self.position() && !matches!(placed.act, Act::ToMessage { .. }));
        self.restart(name, Recording::open(file, acts));
        self.go_to_end();
    }
}
