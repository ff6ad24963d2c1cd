//! Repeats the run on another ring, manual actions included, and keeps the old run.

use super::Session;
use ringside_core::ring::Placement;
use ringside_scene::{Experiment, Movable, instructive_salt};
use ringside_sim::plural;
use ringside_sim::{Act, Recording, ScenarioFile, Setup};

/// What consecutive moves of one control vary.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Varied {
    Tokens,
    Position(Movable),
}

impl Session {
    /// Repeats the run with another number of hashed tokens per node. Consecutive calls, as from a dragged slider, all repeat
    /// the same run and leave one branch.
    pub fn repeat_with_vnodes(&mut self, vnodes: u32) {
        let vnodes = vnodes.clamp(1, Setup::MAX_VNODES);
        let file = self.recording().file().with_vnodes(vnodes);
        self.vary(Varied::Tokens, plural::count(vnodes, "virtual node"), file);
    }

    /// Repeats the run on the ring of `file`, under its name. If the last action varied the same, that is taken back first.
    pub(crate) fn vary(&mut self, varied: Varied, name: String, file: ScenarioFile) {
        // An experiment chose its faults for the key's replicas. Without the notes that mark it, no caption makes its point.
        let ends_experiments = matches!(varied, Varied::Position(_));
        let ended = self.running_experiment().filter(|_| ends_experiments);
        let keeps: fn(&Act) -> bool = if ends_experiments { |act| *act != Act::Note } else { |_| true };
        let Some(run) = self.repeated_on(file, keeps) else { return };
        if self.repeated == Some((self.generation(), varied.clone())) && !self.branch().named {
            self.playback.halt();
            self.run.undo();
        }
        self.switch_ring(name, run);
        if let Some(experiment) = ended {
            self.warn(&format!("“{}” has ended, since the ring has changed.", experiment.kind().label()));
        }
        self.repeated = Some((self.generation(), varied));
    }

    /// Repeats the scenario as it was opened, with one hashed token per node.
    ///
    /// # Errors
    /// Why its ring has no balance to show.
    pub(crate) fn repeat_unbalanced(&mut self) -> Result<(), String> {
        let file = self.opened_file().with_vnodes(1);
        let setup = file.setup();
        let founders = setup.names.len() - setup.joiners as usize;
        let members: Vec<_> = setup.nodes().take(founders).map(|node| (node, setup.name(node))).collect();
        let is_plain =
            setup.centres.is_empty() && setup.zones.is_empty() && setup.placement == Placement::Random;
        let salt = (is_plain && file.filler() > 0).then(|| instructive_salt(&members)).flatten().ok_or(
            "This needs 2 to 16 nodes without racks or datacenters, and many keys. The playground has them.",
        )?;
        let file = file.with_ring_options(file.ring_options().clone().with_salt(salt));
        self.switch_ring(Experiment::Balance.label().to_owned(), Recording::open(file, Vec::new()));
        self.repeated = Some((self.generation(), Varied::Tokens));
        Ok(())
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
        let placed = other.ring_options().clone().with_routing_of(file.ring_options());
        self.repeat("Placed tokens".to_owned(), file.with_ring_options(placed));
    }

    fn repeat(&mut self, name: String, file: ScenarioFile) {
        if let Some(run) = self.repeated_on(file, |_| true) {
            self.switch_ring(name, run);
        }
    }

    /// Lets the last action play out, and repeats the manual actions up to there that `keeps` accepts. Warns if that fails.
    fn repeated_on(&mut self, file: ScenarioFile, keeps: fn(&Act) -> bool) -> Option<Recording> {
        self.finish();
        let repeated = self.recording().repeated_on(file, self.position(), keeps);
        repeated
            .inspect_err(|why| self.warn(&format!("The ring stays as it is: on the other one, {why}.")))
            .ok()
    }

    fn switch_ring(&mut self, name: String, run: Recording) {
        if self.recording().file().ring_options().tokens().next().is_some() {
            self.placed = Some(self.recording().file().clone());
        }
        self.restart(name, run);
        self.go_to_end();
    }
}
