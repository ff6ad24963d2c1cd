//! Explains why a violated property was not guaranteed, by one fact that preceded the violation and contributed to it.
//!
//! Each reason carries that fact, so that a test can check it against the trace. If no such fact is found, the explanation says
//! which condition of the guarantee is not met.

mod find;

pub(super) use find::{apart, missed, rule, side_by_side};

use super::history::History;
use super::words::{self, list, quoted, were};
use crate::act::Act;
use crate::trace::{MessageId, Op, What};
use ringside_core::{Change, Key, NodeId, RequestId, Time};

/// A fact that voids a guarantee. Each position is the one after the event in question.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Reason {
    /// R + W ≤ N: the write and the get waited for so few replicas that they may have none in common.
    NoOverlap { write: RequestId, get: RequestId, n: u32, r: u32, w: u32 },
    /// The request counted the response of a fallback.
    Fallback { request: RequestId, fallback: NodeId, owner: NodeId },
    /// The write counted the acknowledgement of a node that was still receiving its range.
    Incomplete { write: RequestId, node: NodeId },
    /// N was set to another number between the write and the get.
    Replicas { get: RequestId, from: u32, to: u32, position: u64 },
    /// The members changed, and with them the replicas of the key.
    Members { change: Change, position: u64 },
    /// The write was on a node whose disk then lost data.
    Disk { write: RequestId, node: NodeId, position: u64 },
    /// A node that had the write collected a tombstone of its key.
    Collected { key: Key, node: NodeId, position: u64 },
    /// A node had the write and dropped it by an unsafe rule: a clause that names the rule.
    Rule(String),
    /// An earlier get returned the write before enough replicas had it.
    NotRepaired { get: RequestId },
    /// The get waited for fewer replicas than an earlier one, which had left the write on just enough for its own R.
    LowerR { from: u32, to: u32 },
    /// An earlier get at a local level waited for read repair in its own datacenter only.
    LocalRepair { earlier: RequestId, get: RequestId },
    /// An earlier get repaired only the replicas that it read, and the get read none of them.
    DisjointReads { earlier: RequestId, get: RequestId },
    /// Neither of two writes had seen the other.
    Apart { earlier: RequestId, later: RequestId },
    /// A tombstone was collected when its grace period was over.
    Grace { position: u64 },
    /// A message sent before the tombstone was collected brought deleted data back.
    OldMessage { message: MessageId },
    /// A node that was no member brought deleted data back.
    Outsider { node: NodeId, position: u64 },
    /// A node that had lost data made a second version for a forwarded write.
    Repeated { node: NodeId, write: RequestId },
    /// A node had a deleted write only in memory, and sent it along with a later one.
    Remembered { node: NodeId, write: RequestId, with: RequestId },
}

impl Reason {
    /// A clause without its full stop.
    pub(super) fn clause(&self, history: &History<'_>) -> String {
        let name = |node: &NodeId| history.setup.name(*node);
        let op = |request: &RequestId| history.trace.op(*request);
        let id = |request: &RequestId| op(request).map_or("a request", |op| op.id.as_str());
        let time = |position: &u64| history.trace.time_of(*position);
        match self {
            Self::NoOverlap { write, get, .. }
                if let Some((there, here)) = apart_from(history, *write, *get) =>
            {
                format!("{} waited for {there} alone, and {} for {here}", id(write), id(get))
            }
            Self::NoOverlap { n, r, w, .. } => {
                format!("with N = {n}, a get that waits for R = {r} may miss a write that waited for W = {w}")
            }
            Self::Fallback { request, fallback, owner } => format!(
                "the sloppy quorum of {} counted {}, a fallback for {}",
                id(request),
                name(fallback),
                name(owner)
            ),
            Self::Incomplete { write, node } => {
                format!("{} counted {}, which was still receiving its range", id(write), name(node))
            }
            Self::Replicas { get, from, to, position } => changed_n(*from, *to, time(position), id(get)),
            Self::Members { change, position } => changed(history, change, time(position)),
            Self::Disk { write, node, position } => {
                format!("{} had reached {}, which {}", id(write), name(node), happened(history, *position))
            }
            Self::Collected { key, node, position } => {
                let (at, key) = (time(position), quoted(key.as_str()));
                format!("at {at} {} collected a tombstone of {key}", name(node))
            }
            Self::Rule(rule) => rule.clone(),
            Self::NotRepaired { .. } => {
                "without blocking read repair a get may see a write that the next one misses".to_owned()
            }
            Self::LowerR { from, to } => format!(
                "R went from {from} to {to}, so a get may miss what earlier ones left on too few replicas"
            ),
            Self::LocalRepair { earlier, get } => format!(
                "{} waited for read repair in {} alone, and {} counted replicas elsewhere",
                id(earlier),
                op(earlier).and_then(|op| local(history, op)).unwrap_or("its datacenter"),
                id(get)
            ),
            Self::DisjointReads { earlier, get } => disjoint_reads(id(earlier), id(get)),
            Self::Apart { earlier, later } => match op(earlier).zip(op(later)) {
                Some((one, other)) => written_apart(history, one, other),
                None => "two writes were concurrent".to_owned(),
            },
            Self::Grace { position } => format!(
                "the tombstone was collected at {}, after a grace period, although some node may still have held the deleted data",
                time(position)
            ),
            Self::OldMessage { message } => format!(
                "a message sent at {}, before the collection, arrived after it",
                history.trace.message(*message).sent
            ),
            Self::Repeated { node, write } => {
                format!("{} had lost its record of {}, and wrote it again", name(node), id(write))
            }
            Self::Remembered { node, write, with } => remembered(name(node), id(write), id(with)),
            Self::Outsider { node, position } => {
                format!("{}, which was not a member, brought back its data at {}", name(node), time(position))
            }
        }
    }
}

fn disjoint_reads(earlier: &str, get: &str) -> String {
    format!("{earlier} repaired only the replicas that it read, and {get} counted others")
}

fn remembered(node: &str, write: &str, with: &str) -> String {
    format!(
        "{node} had kept a copy of {write} in memory, since it had coordinated a write of a key that it does not store, and sent that copy along with {with}"
    )
}

fn changed_n(from: u32, to: u32, at: Time, get: &str) -> String {
    let changed = if from < to { "raised" } else { "lowered" };
    format!(
        "at {at} N was {changed} from {from} to {to}, so {get} counted no answer of a replica that had the write"
    )
}

/// The datacenters for which a write and a get waited, if that was one each and not the same one.
fn apart_from<'a>(history: &History<'a>, write: RequestId, get: RequestId) -> Option<(&'a str, &'a str)> {
    let only = |request| local(history, history.trace.op(request)?);
    only(write).zip(only(get)).filter(|(there, here)| there != here)
}

/// The datacenter for which a request waited, if its level is about that one alone.
fn local<'a>(history: &History<'a>, op: &Op) -> Option<&'a str> {
    let level = history.trace.level(history.setup, op);
    history.setup.centre(op.via).filter(|_| level.is_local())
}

fn written_apart(history: &History<'_>, one: &Op, other: &Op) -> String {
    let after = history.end(one).is_some_and(|end| end.position < other.start_at);
    if after {
        return format!("{} was written without having seen {}", other.id, words::name(one));
    }
    let by = |op: &Op| format!("{} by {}", op.id, op.client);
    format!("{} and {} were written concurrently", by(one), by(other))
}

fn changed(history: &History<'_>, change: &Change, at: Time) -> String {
    let name = |node: NodeId| history.setup.name(node);
    let what = match change {
        Change::Join(new) => format!("{} joined the ring", name(new.node)),
        Change::Leave(gone) => format!("{} left the ring", name(*gone)),
        Change::Replace { dead, new } => format!("{} replaced {}", name(new.node), name(*dead)),
        Change::Remove(dead) => {
            let dead: Vec<&str> = dead.iter().map(|node| name(*node)).collect();
            format!("{} {} removed", list(&dead), were(dead.len()))
        }
        Change::Replicas(n) => format!("N became {n}"),
    };
    format!("at {at} {what}, which changed the replicas of some keys")
}

/// The fate of a disk: `lost its disk at 50 ms`.
fn happened(history: &History<'_>, position: u64) -> String {
    let event = usize::try_from(position).ok().and_then(|at| history.trace.events.get(at.checked_sub(1)?));
    let what = match event.map(|event| &event.what) {
        Some(What::Act { act: Act::Wipe(_), .. }) => "lost its disk",
        Some(What::Act { act: Act::RestartOld(_), .. }) => "restarted from an old snapshot",
        _ => "crashed before it was synced",
    };
    format!("{what} at {}", history.trace.time_of(position))
}

#[cfg(test)]
mod tests;
