//! The memory limit of a run. A valid workload can produce more events than fit in any machine's memory. Such a run ends when
//! it reaches the limit, and up to there equals a run with a higher limit.

use super::Recording;
use super::checkpoints::MOST_CHECKPOINTS;
use crate::history::trace::Trace;
use crate::history::wire::encoded_bytes;
use ringside_core::{Kind, Message};

/// The memory of an event without its notes and messages, of a note, and of a message without its content, in bytes.
/// These are fixed upper bounds rather than sizes of types, so that a run ends at the same event on every machine.
const EVENT: u64 = 480;
const NOTE: u64 = 80;
const MESSAGE: u64 = 350;
/// The memory of a key or hint on one disk, with its share of Merkle trees, checkpoints and the checkers' tables.
const STORED: u64 = 1_100;
/// Outside the browser, the checkpoints together may keep one outdated copy of a key per this many bytes of the memory limit.
const LIMIT_PER_OUTDATED: u64 = 8_192;

/// The memory of a run, in bytes: an estimate of what it uses, and its limit.
#[derive(Clone, Copy, Debug)]
pub(super) struct Room {
    pub(super) used: u64,
    pub(super) most: u64,
    /// The most keys and hints that the disks have held together.
    pub(super) stored: u64,
}

impl Default for Room {
    fn default() -> Self {
        let most = if cfg!(target_family = "wasm") { Recording::ROOM_IN_A_TAB } else { Recording::ROOM };
        Self { used: 0, most, stored: 0 }
    }
}

impl Room {
    /// Adds the last event of a trace and the messages that it sent, which begin at index `sent`.
    pub(super) fn count(&mut self, trace: &Trace, sent: usize) {
        let notes = trace.events().last().map_or(0, |event| event.notes.len() as u64);
        let messages = trace.messages().iter().skip(sent);
        let messages = messages.map(|record| MESSAGE + content(&record.envelope.message));
        self.used += EVENT + NOTE * notes + messages.sum::<u64>();
    }

    /// Adds the growth of the disks, which now hold this many keys and hints.
    pub(super) fn count_stored(&mut self, stored: u64) {
        self.used += STORED * stored.saturating_sub(self.stored);
        self.stored = self.stored.max(stored);
    }

    /// The maximum number of checkpoints. Each keeps its version of every store alive, so large stores allow few. A browser tab
    /// needs the full number for seeking, and can afford it, since WebAssembly pointers are half as wide.
    pub(super) fn most_checkpoints(self) -> usize {
        if cfg!(target_family = "wasm") {
            return MOST_CHECKPOINTS;
        }
        let affordable = self.most / LIMIT_PER_OUTDATED / self.stored.max(1);
        usize::try_from(affordable).unwrap_or(usize::MAX).clamp(2, MOST_CHECKPOINTS)
    }

    pub(super) const fn is_full(self) -> bool {
        self.used >= self.most
    }
}

/// The estimated memory, in bytes, of the content that only this message holds. Versions are shared with the nodes that store
/// them, and with the trace.
fn content(message: &Message) -> u64 {
    match message.kind() {
        Kind::Write | Kind::Forward => encoded_bytes(message),
        Kind::Gossip | Kind::Merkle | Kind::Hint | Kind::Transfer => 2 * encoded_bytes(message),
        Kind::WriteAck
        | Kind::Read
        | Kind::ReadReply
        | Kind::Repair
        | Kind::RepairAck
        | Kind::HintAck
        | Kind::Collect
        | Kind::CollectAck
        | Kind::TransferAck => 0,
    }
}

impl Recording {
    /// The memory limit of a run in a terminal, in bytes.
    pub const ROOM: u64 = 3 << 28;
    /// The memory limit of a run in a browser tab, which also holds other runs and their checkers.
    pub(crate) const ROOM_IN_A_TAB: u64 = 1 << 29;

    /// The same run with another memory limit, in bytes.
    #[must_use]
    pub const fn with_room(mut self, bytes: u64) -> Self {
        self.room.most = bytes;
        self
    }

    /// Whether the run ended early because it reached its memory limit.
    #[must_use]
    pub fn is_cut_short(&self) -> bool {
        self.finished && self.room.is_full() && !self.over() && !self.is_past()
    }
}
