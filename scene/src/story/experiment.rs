//! Experiments, and where they lie in a run. The player records a manual `Act::Note` before and after each experiment's actions,
//! so that the experiment can be recognised in a run that is loaded from a URL.

use ringside_core::{Config, Quorum};
use ringside_sim::{Act, ConfigChange, Op, Placed, Recording};
use std::ops::RangeInclusive;

/// A prepared sequence of actions that demonstrates a mechanism at the press of a button. The player carries it out.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Experiment {
    /// Puts a value for the selected key.
    Put,
    /// Crashes a replica, waits until it is suspected, and writes.
    Crash,
    /// Restarts the nodes that are down, and waits for their hints.
    Restart,
    /// Partitions the replicas of the key, writes on both sides, and reads on the smaller one.
    Split,
    /// Heals the network, and reads.
    Heal,
    /// Makes a replica miss writes, and runs anti-entropy.
    Repair,
    /// Adds a new node to the cluster.
    AddNode,
    /// Reads right after a write, with the worst timing.
    Race,
    /// Partitions the network so that a write and a read both count fallbacks, and miss each other.
    Fallback,
    /// Makes a replica miss a write, and reads through another replica, which repairs it.
    ReadRepair,
    /// Repeats the scenario on hashed rings with more and more tokens per node.
    Balance,
    /// Puts a value with hints off, and drops its write to the second replica.
    MissWrite,
    /// Lets a running node leave the cluster, or removes one that is down.
    RemoveNode,
}

impl Experiment {
    /// The settings that [`Experiment::MissWrite`] borrows for its put. A hint would mend the replica, and a sloppy quorum needs hints.
    #[must_use]
    pub fn settings_of_missed_write() -> ConfigChange {
        ConfigChange { hinted_handoff: Some(false), quorum: Some(Quorum::Strict), ..ConfigChange::default() }
    }

    /// The label of the experiment's button.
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
            Self::MissWrite => "Miss a write",
            Self::RemoveNode => "Remove a node",
        }
    }

    /// The name of the mechanism that the experiment demonstrates.
    #[must_use]
    pub const fn mechanisms(self) -> &'static str {
        match self {
            Self::Put => "replication",
            Self::Crash => "hinted handoff",
            Self::Restart => "hinted handoff",
            Self::Split => "CAP",
            Self::Heal => "siblings",
            Self::Repair => "Merkle trees",
            Self::AddNode | Self::RemoveNode => "consistent hashing",
            Self::Race => "quorums",
            Self::ReadRepair => "read repair",
            Self::Fallback => "sloppy quorum",
            Self::Balance => "virtual nodes",
            Self::MissWrite => "stale replicas",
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
        let (pairs, _) = notes.as_chunks();
        pairs.iter().rev().filter(|&&[first, _]| acts[first].after < position).find_map(|&[first, last]| {
            let kind = kind(&acts[first + 1..last])?;
            Some(Self { kind, begins: acts[first].after + 1, ends: acts[last].after + 1 })
        })
    }

    /// The position of the `Act::Note` that marks the experiment's start.
    #[must_use]
    pub const fn begins(&self) -> u64 {
        self.begins
    }

    /// The position of the `Act::Note` that marks the experiment's end.
    #[must_use]
    pub const fn ends(&self) -> u64 {
        self.ends
    }

    /// Which experiment it is.
    #[must_use]
    pub const fn kind(&self) -> Experiment {
        self.kind
    }

    /// Whether an experiment that adds or removes a node is in progress at a position.
    pub(crate) fn changes_members_at(recording: &Recording, position: u64) -> bool {
        Self::latest(recording, position).is_some_and(|it| {
            matches!(it.kind, Experiment::AddNode | Experiment::RemoveNode) && position <= it.ends
        })
    }

    /// Whether these manual actions end within an experiment, which was then interrupted: its opening `Act::Note` has no closing
    /// one.
    #[must_use]
    pub fn is_cut_short(acts: &[Placed]) -> bool {
        acts.iter().filter(|placed| placed.act == Act::Note).count() % 2 == 1
    }

    /// The end of the [`Experiment::Race`] that is in progress at a position, if one is. That experiment slows links down to get
    /// its timing and then restores them, and callers leave those actions out of the story.
    #[must_use]
    pub fn race_until(recording: &Recording, position: u64) -> Option<u64> {
        let races = |latest: &Self| latest.kind == Experiment::Race && position < latest.ends;
        Self::latest(recording, position).filter(races).map(|race| race.ends)
    }

    /// The end of the experiment in progress at a position, if it has changed links or settings that it will restore. Only the
    /// requests of such an experiment belong to the story.
    #[must_use]
    pub fn restores_at(recording: &Recording, position: u64) -> Option<u64> {
        let restores = |latest: &Self| matches!(latest.kind, Experiment::Race | Experiment::MissWrite);
        Self::latest(recording, position).filter(restores).map(|it| it.ends).filter(|end| position < *end)
    }

    /// The positions of each [`Experiment::MissWrite`] of a run, from its opening note to its closing one.
    pub(crate) fn missed_writes(recording: &Recording) -> Vec<RangeInclusive<u64>> {
        let earlier = |later: &Self| Self::latest(recording, later.begins - 1);
        let all = std::iter::successors(Self::latest(recording, u64::MAX), earlier);
        all.filter(|it| it.kind == Experiment::MissWrite).map(|it| it.begins..=it.ends).collect()
    }

    /// The settings at a position, without those that an experiment has borrowed there.
    pub(crate) fn own_settings(recording: &Recording, position: u64) -> Config {
        let borrower = Self::missed_writes(recording).into_iter().find(|it| it.contains(&position));
        recording.snapshot(borrower.map_or(position, |it| *it.start())).config
    }

    /// The requests that were sent during the experiment, without those of workloads.
    pub(crate) fn ops(self, recording: &Recording) -> Vec<&Op> {
        let ops = recording.trace().ops();
        let within = ops.range(ops.partition_point(|op| op.start_at < self.begins)..).iter();
        within.take_while(|op| op.start_at < self.ends).filter(|op| !op.is_of_workload()).collect()
    }
}

/// Recognises an experiment by the actions between its two notes; `None` if they match none.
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
        // The pattern does not require the final get, which URLs from earlier releases lack.
        [Act::Partition(_), Act::Operation(_), Act::Operation(_), ..] => Experiment::Split,
        [Act::Heal, ..] => Experiment::Heal,
        [Act::Operation(_), .., Act::Repair(_)] => Experiment::Repair,
        [Act::Set(_), Act::Drop { .. }, Act::Operation(_), Act::Set(_)]
        | [Act::Drop { .. }, Act::Operation(_)] => Experiment::MissWrite,
        [Act::Join(_)] => Experiment::AddNode,
        [Act::Leave(_) | Act::Remove(_)] => Experiment::RemoveNode,
        _ => return None,
    })
}
