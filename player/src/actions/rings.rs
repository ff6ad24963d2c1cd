//! Repeats the run on another ring, manual actions included, and keeps the old run.

use crate::stage::status::Status;
use crate::{Refusal, Session, StatusKind};
use ringside_core::ring::Placement;
use ringside_scene::{Experiment, Movable, Performed, instructive_salt};
use ringside_sim::plural;
use ringside_sim::{Act, Recording, ScenarioFile, Setup};

/// Enough keys for their numbers to follow the shares of the ring.
const KEYS_TO_BALANCE: u32 = 1_000;

/// Without this, a drag looks as if data had moved at once.
pub(crate) const REPEATED: &str = "Replayed on the changed ring.";

/// Another ring for the same steps.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum RingChange {
    /// A key or a node at a whole position.
    Move(Movable, u64),
    /// This many hashed tokens per node.
    Tokens(u32),
    /// As many tokens, at other hashed positions.
    HashAgain,
    /// The tokens of another file.
    TokensOf(ScenarioFile),
}

impl Session {
    /// The file of the last run with placed tokens that was repeated on a hashed ring.
    pub const fn placed_ring(&self) -> Option<&ScenarioFile> {
        self.run.notes.placed.as_ref()
    }

    /// If it `continues` a move of the same control, the run from before that move is repeated, so that nothing is lost on the way.
    pub(super) fn change_ring(&mut self, change: &RingChange, continues: bool) -> Result<(), Refusal> {
        let (name, file) =
            self.changed_ring(change).ok_or_else(|| Refusal::new("Another node has its token there."))?;
        if continues {
            self.rewind()?;
        }
        self.finish();
        // The actions after the clock are repeated too, and those of a link may not have happened yet.
        self.run.run_until(|run| {
            run.recording().acts().last().is_none_or(|last| last.after < run.recording().len())
        });
        // An experiment chose its faults for the key's replicas. Without the notes that mark it, no caption makes its point.
        let ends_experiments = matches!(change, RingChange::Move(..));
        let ended = self.running_experiment().filter(|_| ends_experiments);
        // A race has also slowed the links to those replicas, which would now read as faults of the story.
        let is_staged = |position, act: &Act| {
            *act == Act::Note
                || matches!(act, Act::Link(_) | Act::Heal)
                    && Performed::race_until(self.recording(), position).is_some()
        };
        let keeps = |position, act: &Act| !(ends_experiments && is_staged(position, act));
        let repeated = self.recording().repeated_on(file, u64::MAX, &keeps);
        let repeated = repeated
            .map_err(|why| Refusal::because("The ring stays as it is", format!("on the other one, {why}")))?;
        self.switch_ring(name, repeated);
        if let Some(experiment) = ended {
            self.warn(&format!("“{}” has ended, since the ring has changed.", experiment.kind().label()));
        } else if ends_experiments {
            self.status = Status::new(StatusKind::Repeated, REPEATED).followed_by(self.status.take());
        }
        Ok(())
    }

    /// The name and the file of the run on that ring; `None` if the ring refuses it.
    fn changed_ring(&self, change: &RingChange) -> Option<(String, ScenarioFile)> {
        let file = self.recording().file();
        Some(match change {
            RingChange::Move(what, position) => {
                let name = format!("{} at {}", self.name_of(what)?, file.ring_options().number(*position));
                (name, self.with_moved(what, *position)?)
            }
            RingChange::Tokens(vnodes) => {
                let vnodes = (*vnodes).clamp(1, Setup::MAX_VNODES);
                (plural::count(vnodes, "virtual node"), file.with_vnodes(vnodes))
            }
            RingChange::HashAgain => {
                let file = file.with_vnodes(file.setup().vnodes);
                let salt = (file.ring_options().salt().unwrap_or(0) + 1) % u64::from(u32::MAX);
                (format!("Salt {salt}"), file.with_ring_options(file.ring_options().clone().with_salt(salt)))
            }
            RingChange::TokensOf(other) => {
                let placed = other.ring_options().clone().with_routing_of(file.ring_options());
                ("Placed tokens".to_owned(), file.with_vnodes(other.setup().vnodes).with_ring_options(placed))
            }
        })
    }

    fn name_of(&self, what: &Movable) -> Option<String> {
        match what {
            Movable::Key(key) => Some(key.as_str().to_owned()),
            Movable::Node(node) => Some(self.recording().setup().name(*node).to_owned()),
            _ => None,
        }
    }

    /// The run's file with that position; `None` if the ring refuses it.
    pub(crate) fn with_moved(&self, what: &Movable, position: u64) -> Option<ScenarioFile> {
        let file = self.recording().file();
        let options = file.ring_options().clone();
        let moved = if let Movable::Key(key) = what {
            options.with_key(key.clone(), position)
        } else {
            let name = self.name_of(what)?;
            options.for_nodes(&|other| other != name).with_token(&name, position)
        };
        Some(file.with_ring_options(moved.ok()?))
    }

    /// Repeats the scenario as it was opened, with one hashed token per node. Without filler of its own, it gets some.
    ///
    /// # Errors
    /// Why its ring has no balance to show.
    pub(crate) fn repeat_unbalanced(&mut self) -> Result<(), String> {
        let file = self.opened_file().with_vnodes(1);
        let file = if file.filler() == 0 { file.with_filler(KEYS_TO_BALANCE) } else { file };
        let setup = file.setup();
        let founders = setup.names.len() - setup.joiners as usize;
        let members: Vec<_> = setup.nodes().take(founders).map(|node| (node, setup.name(node))).collect();
        let is_plain =
            setup.centres.is_empty() && setup.zones.is_empty() && setup.placement == Placement::Random;
        let salt = is_plain.then(|| instructive_salt(&members)).flatten();
        let salt = salt.ok_or("This needs 2 to 16 nodes without racks or datacenters.")?;
        let file = file.with_ring_options(file.ring_options().clone().with_salt(salt));
        self.switch_ring(Experiment::Balance.label().to_owned(), Recording::open(file, Vec::new()));
        Ok(())
    }

    fn switch_ring(&mut self, name: String, run: Recording) {
        if self.recording().file().ring_options().tokens().next().is_some() {
            self.run.notes.placed = Some(self.recording().file().clone());
        }
        self.restart(name, run);
        self.go_to_end();
    }
}
