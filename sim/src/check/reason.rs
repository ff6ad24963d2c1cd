//! Explains why a violated property was not guaranteed, by one fact that preceded the violation and contributed to it.
//!
//! Each reason carries that fact, so that a test can check it against the trace. If no such fact is found, the explanation says
//! which condition of the guarantee is not met.

mod find;

pub(super) use find::{concurrent, missed, rule, superseded_sibling};

use super::history::History;
use super::staleness::{disk_clause, only_datacenter};
use super::words;
use crate::history::staleness::Staleness;
use crate::history::trace::Op;
use crate::model::references::MessageId;
use ringside_core::{NodeId, RequestId};

/// A fact of the run that explains why a property was not guaranteed. Each `position` is the one after the event that the variant
/// describes.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Reason {
    /// A get missed a write.
    Stale { write: RequestId, get: RequestId, cause: Staleness },
    /// Deleted data came back through a node whose disk lost data, and so possibly the tombstone.
    Disk { write: RequestId, node: NodeId, position: u64 },
    /// An unsafe versioning rule made a node drop or keep the wrong write. The string is a clause that names the rule.
    Rule(String),
    /// Without blocking read repair, the earlier `get` returned a write before enough replicas had that write.
    NotRepaired { get: RequestId },
    /// R was lowered between two gets. The earlier get's read repair had put the write on only enough replicas for the earlier,
    /// higher R.
    LowerR { from: u32, to: u32 },
    /// An earlier get at a local consistency level waited for read repair only in its own datacenter.
    LocalRepair { earlier: RequestId, get: RequestId },
    /// An earlier get repaired only the replicas that it read, and the later get read none of those replicas.
    DisjointReads { earlier: RequestId, get: RequestId },
    /// Neither of two writes had seen the other.
    Concurrent { earlier: RequestId, later: RequestId },
    /// A tombstone was collected when its grace period was over.
    Grace { position: u64 },
    /// A message sent before the tombstone was collected brought deleted data back.
    OldMessage { message: MessageId },
    /// A node that was not a member of the ring brought deleted data back.
    Outsider { node: NodeId, position: u64 },
    /// A node that had lost data made a second version for a forwarded write.
    Repeated { node: NodeId, write: RequestId },
    /// A node had the deleted `write` only in memory, and sent it along with the later write `with`.
    Remembered { node: NodeId, write: RequestId, with: RequestId },
}

impl Reason {
    /// This reason as a clause for the report. `None` if there is nothing specific to say; the caller then names the setting that
    /// allows the violation.
    pub(super) fn clause(&self, history: &History<'_>) -> Option<String> {
        let name = |node: &NodeId| history.setup.name(*node);
        let op = |request: &RequestId| history.trace.op(*request);
        let id = |request: &RequestId| op(request).map_or("a request", |op| op.id.as_str());
        let time = |position: &u64| history.trace.time_of(*position);
        Some(match self {
            Self::Stale { write, get, cause } => {
                let write = op(write)?;
                let get = op(get)?;
                let by_rule = || rule(history, &get.key, get.end.as_ref()?.position)?.clause(history);
                cause.clause(history, write, get).or_else(by_rule)?
            }
            Self::Disk { write, node, position } => disk_clause(history, op(write)?, *node, *position),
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
                op(earlier).and_then(|op| only_datacenter(history, op)).unwrap_or("its datacenter"),
                id(get)
            ),
            Self::DisjointReads { earlier, get } => disjoint_reads(id(earlier), id(get)),
            Self::Concurrent { earlier, later } => match op(earlier).zip(op(later)) {
                Some((one, other)) => concurrent_writes(history, one, other),
                None => "two writes were concurrent".to_owned(),
            },
            Self::Grace { position } => format!(
                "the tombstone was collected at {}, after a grace period, although some node may still have held the deleted data",
                time(position)
            ),
            Self::OldMessage { message } => format!(
                "a message sent at {}, before the collection, arrived after it",
                history.trace.original(history.trace.message(*message)).sent
            ),
            Self::Repeated { node, write } => {
                format!("{} had lost its record of {}, and wrote it again", name(node), id(write))
            }
            Self::Remembered { node, write, with } => remembered(name(node), id(write), id(with)),
            Self::Outsider { node, position } => {
                format!("{}, which was not a member, brought back its data at {}", name(node), time(position))
            }
        })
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

fn concurrent_writes(history: &History<'_>, one: &Op, other: &Op) -> String {
    let after = history.end(one).is_some_and(|end| end.position < other.start_at);
    if after {
        return format!("{} was written without having seen {}", other.id, words::name(one));
    }
    let by = |op: &Op| format!("{} by {}", op.id, op.client);
    format!("{} and {} were written concurrently", by(one), by(other))
}

#[cfg(test)]
mod tests;
