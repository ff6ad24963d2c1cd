//! Experiments, and where they lie in a run. Two manual notes enclose each one, so they can be recovered from a link.

use ringside_sim::{Act, Op, Placed, Recording};

/// An action that gives a view something to show. The player carries it out.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Experiment {
    /// Writes the key.
    Put,
    /// Crashes a replica, waits until it is suspected, and writes.
    Crash,
    /// Restarts the nodes that are down, and waits for their hints.
    Restart,
    /// Partitions the replicas of the key, writes on both sides, and reads on the smaller one.
    Split,
    /// Heals the network, and reads.
    Heal,
    /// Has a replica miss writes, and runs anti-entropy.
    Repair,
    /// Has a new node join.
    AddNode,
    /// Reads right after a write, with the worst timing.
    Race,
    /// Partitions the network so that a write and a read both count fallbacks, and miss each other.
    Fallback,
    /// Has a replica miss a write, and reads through another one, which repairs it.
    ReadRepair,
    /// Repeats the scenario on hashed rings with more and more tokens per node.
    Balance,
}

impl Experiment {
    /// The label of its button.
    #[must_use]
    pub const fn label(self) -> &'static str {
        match self {
            Self::Put => "Put a value",
            Self::Crash => "Crash a replica",
            Self::Restart => "Restart",
            Self::Split => "Split the network",
            Self::Heal => "Heal",
            Self::Repair => "Repair a stale replica",
            Self::AddNode => "Add a node",
            Self::Race => "Read right after a write",
            Self::Fallback => "Show a fallback",
            Self::ReadRepair => "Read after a lost write",
            Self::Balance => "Even out the load",
        }
    }

    /// The mechanisms that it shows.
    #[must_use]
    pub const fn mechanisms(self) -> &'static str {
        match self {
            Self::Put => "replication",
            Self::Crash => "hinted handoff",
            Self::Restart => "hinted handoff",
            Self::Split => "CAP",
            Self::Heal => "siblings",
            Self::Repair => "Merkle trees",
            Self::AddNode => "consistent hashing",
            Self::Race => "quorums",
            Self::ReadRepair => "read repair",
            Self::Fallback => "sloppy quorum",
            Self::Balance => "virtual nodes",
        }
    }
}

/// An experiment that was run to its end.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Performed {
    pub(crate) kind: Experiment,
    pub(crate) begins: u64,
    pub(crate) ends: u64,
}

impl Performed {
    /// The latest experiment that has begun by `position`.
    #[must_use]
    pub fn latest(recording: &Recording, position: u64) -> Option<Self> {
        let acts = recording.acts();
        let notes: Vec<usize> = (0..acts.len()).filter(|at| acts[*at].act == Act::Note).collect();
        notes.chunks_exact(2).rev().filter(|pair| acts[pair[0]].after < position).find_map(|pair| {
            let kind = kind(&acts[pair[0] + 1..pair[1]])?;
            Some(Self { kind, begins: acts[pair[0]].after + 1, ends: acts[pair[1]].after + 1 })
        })
    }

    /// The position of its first note.
    #[must_use]
    pub const fn begins(&self) -> u64 {
        self.begins
    }

    /// The position of its last note.
    #[must_use]
    pub const fn ends(&self) -> u64 {
        self.ends
    }

    /// Which experiment it is.
    #[must_use]
    pub const fn kind(&self) -> Experiment {
        self.kind
    }

    /// Whether the last note among these manual actions opens an experiment that another action interrupted.
    #[must_use]
    pub fn is_cut_short(acts: &[Placed]) -> bool {
        acts.iter().filter(|placed| placed.act == Act::Note).count() % 2 == 1
    }

    /// The end of the race that is in progress at a position. A race slows links down to get its timing and then restores
    /// them, which is no part of its story.
    #[must_use]
    pub fn race_until(recording: &Recording, position: u64) -> Option<u64> {
        let races = |latest: &Self| latest.kind == Experiment::Race && position < latest.ends;
        Self::latest(recording, position).filter(races).map(|race| race.ends)
    }

    /// Its requests.
    pub(crate) fn ops(self, recording: &Recording) -> Vec<&Op> {
        let ops = &recording.trace().ops;
        let within = ops[ops.partition_point(|op| op.start_at < self.begins)..].iter();
        within.take_while(|op| op.start_at < self.ends).filter(|op| !op.is_of_workload()).collect()
    }
}

/// The experiment that consists of these actions.
fn kind(placed: &[Placed]) -> Option<Experiment> {
    let acts: Vec<&Act> = placed.iter().map(|placed| &placed.act).collect();
    let is_get = |act: &Act| matches!(act, Act::Operation(operation) if !operation.kind.is_write());
    Some(match acts[..] {
        [Act::Link(_), .., Act::Heal] => Experiment::Race,
        [Act::Operation(_), get] if is_get(get) => Experiment::Race,
        [Act::Operation(_), Act::ToMessage { .. }, .., get] if is_get(get) => Experiment::ReadRepair,
        [Act::Crash(_), Act::Operation(_)] => Experiment::Crash,
        [Act::Restart(_), ..] => Experiment::Restart,
        [Act::Partition(_), Act::Operation(_), get] if is_get(get) => Experiment::Fallback,
        // Links of earlier releases end without the get.
        [Act::Partition(_), Act::Operation(_), Act::Operation(_), ..] => Experiment::Split,
        [Act::Heal, ..] => Experiment::Heal,
        [Act::Operation(_), .., Act::Repair(_)] => Experiment::Repair,
        [Act::Join(_)] => Experiment::AddNode,
        _ => return None,
    })
}
