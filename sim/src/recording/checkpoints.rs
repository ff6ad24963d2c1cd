//! The world at any position of a run, by a replay from the nearest checkpoint or from a cursor.

use super::room::Room;
use super::{Derivation, Placed, Recording};
use crate::history::snapshot::Snapshot;
use crate::history::trace::Trace;
use crate::world::{SnapshotCache, World};
use ringside_core::Time;
use std::sync::Arc;

/// The minimum number of events between two checkpoints. Beyond [`ROOM`], large checkpoints are taken less often, so that
/// together they use no more memory than the trace.
pub(super) const CHECKPOINT_EVERY: u64 = 128;
/// The maximum number of checkpoints. Beyond it, every other one is dropped and the interval doubles. So their cost in a long
/// run is negligible, and a seek replays at most a 64th of the run.
pub(super) const MOST_CHECKPOINTS: usize = 128;
/// The total size of all checkpoints, in copied values, up to which no checkpoint is skipped to save memory.
pub(super) const ROOM: u64 = 300_000;

/// A world that follows a viewer's position, so that seeking forward replays only the events in between. It belongs to one
/// recording, which may grow meanwhile.
#[derive(Clone, Debug, Default)]
pub struct Cursor {
    at: Option<World>,
    /// The last snapshot of each node.
    last: SnapshotCache,
}

impl Cursor {
    /// A cursor whose snapshots have no Merkle trees, and are quicker to take.
    pub(crate) const fn without_trees() -> Self {
        Self { at: None, last: SnapshotCache::without_trees() }
    }
}

impl Derivation for Cursor {
    fn rewind(&mut self, _: &Recording, position: u64) {
        self.at.take_if(|world| world.position() > position);
    }
}

/// A saved world from which a replay can start.
#[derive(Clone, Debug)]
pub(super) struct Checkpoint {
    pub(super) world: Arc<World>,
    /// The approximate number of values that it holds.
    pub(super) size: u64,
    /// The run's memory estimate at that point.
    pub(super) room: Room,
}

impl Recording {
    /// Takes a checkpoint here, unless it would use too much memory.
    pub(super) fn keep(&mut self) {
        let last = self.checkpoints.last().expect("the beginning is kept");
        let since = self.head.position() - last.world.position();
        let size = self.head.size_after(since);
        let kept: u64 = self.checkpoints.iter().map(|checkpoint| checkpoint.size).sum();
        if since < size && kept + size > ROOM {
            return;
        }
        let world = Arc::new(self.head.clone());
        self.checkpoints.push(Checkpoint { world, size, room: self.room });
        if self.checkpoints.len() > self.room.most_checkpoints() {
            self.every *= 2;
            self.checkpoints.retain(|checkpoint| checkpoint.world.position().is_multiple_of(self.every));
        }
    }

    /// Takes a checkpoint where a branch begins, in place of that of an earlier fork. The next snapshots and actions are near it.
    pub(super) fn keep_fork(&mut self) {
        self.checkpoints.retain(|checkpoint| checkpoint.world.position().is_multiple_of(self.every));
        if !self.len().is_multiple_of(self.every) {
            let size = self.head.size();
            self.checkpoints.push(Checkpoint { world: Arc::new(self.head.clone()), size, room: self.room });
        }
    }

    /// The world at a position; the latest one if the position lies beyond.
    pub(crate) fn world(&self, position: u64) -> World {
        let mut at = None;
        self.go(&mut at, position);
        at.expect("it has gone there")
    }

    /// Moves a world to a position, replaying from its current position or from a checkpoint, whichever is nearer.
    pub(super) fn go<'a>(&self, at: &'a mut Option<World>, position: u64) -> &'a World {
        let position = position.min(self.len());
        let nearest = &*self.checkpoints[self.checkpoints_until(position) - 1].world;
        let near = at.take().filter(|world| (nearest.position()..=position).contains(&world.position()));
        let world = at.insert(near.unwrap_or_else(|| nearest.clone()));
        world.add_machines_of(&self.head);
        while world.position() < position {
            let moved = step(world, &self.acts[..self.done], self.end_at(), None);
            assert!(moved, "a replay goes as far as the run went");
        }
        world
    }

    /// The number of checkpoints up to a position, including the one at the start of the run.
    pub(super) fn checkpoints_until(&self, position: u64) -> usize {
        self.checkpoints.partition_point(|checkpoint| checkpoint.world.position() <= position)
    }

    /// How many events a manual action at this position replays: those since the checkpoint from which the branch starts.
    #[must_use]
    pub fn run_again(&self, position: u64) -> u64 {
        position - self.checkpoints[self.checkpoints_until(position) - 1].world.position()
    }

    /// A snapshot of the world at a position. It replays from the last snapshot, if no checkpoint is nearer.
    #[must_use]
    pub fn snapshot(&self, position: u64) -> Snapshot {
        self.derived(|cursor: &mut Cursor| self.snapshot_from(cursor, position))
    }

    /// As [`Recording::snapshot`], but faster for a caller that visits many positions, mostly in ascending order.
    #[must_use]
    pub fn snapshot_from(&self, cursor: &mut Cursor, position: u64) -> Snapshot {
        let world = if position >= self.len() { &self.head } else { self.go(&mut cursor.at, position) };
        let mut snapshot = world.snapshot_after(&mut cursor.last);
        // A run without an "until" is over at its last event, even if it never became quiet. Otherwise no checker would examine
        // its final state.
        let last =
            self.has_reached_its_end() && self.scenario().until.is_none() && snapshot.position == self.len();
        snapshot.over |= last;
        snapshot
    }

    /// The digest of the events up to a position.
    #[must_use]
    pub fn digest_at(&self, position: u64) -> u64 {
        self.world(position).digest()
    }
}

/// Runs one event: the manual action at this position if there is one, otherwise the next scheduled event.
pub(super) fn step(world: &mut World, acts: &[Placed], end_at: Time, log: Option<&mut Trace>) -> bool {
    let at_hand = acts.partition_point(|placed| placed.after < world.position());
    if let Some(placed) = acts.get(at_hand).filter(|placed| placed.after == world.position()) {
        world.act(placed.at, placed.act.clone(), log);
        return true;
    }
    world.step_by(end_at, log)
}
