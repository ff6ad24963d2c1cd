//! Writes that were made twice. A node that has lost its record of a forwarded write makes a new version when the forwarded
//! request arrives again. No context covers the new version's dot, but to clients both versions are one write: a write that had
//! seen either version should supersede both.

use super::Evidence;
use super::noted::noted;
use super::settings::loses_disk;
use crate::history::causality::{WriteId, Writes};
use crate::history::trace::{Op, Trace};
use ringside_core::{Key, NodeId, Note};

/// A second or later version that a coordinator made for a single put or delete.
#[derive(Clone, Copy)]
pub(super) struct Repeated<'a> {
    pub(super) op: &'a Op,
    pub(super) write: WriteId,
    pub(super) node: NodeId,
    /// The position after the event in which this version was made.
    pub(super) position: u64,
}

impl<'a> Repeated<'a> {
    /// All repeated writes up to `evidence.position`, in the order in which they were made.
    pub(super) fn all(evidence: Evidence<'a>) -> impl Iterator<Item = Self> {
        let trace = evidence.trace;
        let searched = if trace.repeated_writes().is_empty() { 0 } else { evidence.position };
        noted(trace, 0, searched).filter_map(|(position, node, note)| {
            let Note::Minted { request, dot, .. } = note else { return None };
            Some(Self {
                op: trace.op(*request)?,
                write: *trace.repeated_writes().get(&(*request, *dot))?,
                node,
                position,
            })
        })
    }

    /// Whether `seen` has another version of the same request, but not this one.
    pub(super) fn escapes(&self, trace: &Trace, seen: &Writes) -> bool {
        let again = trace.repeated_writes().iter().filter(|((request, _), _)| *request == self.op.request);
        let mut versions = again.map(|(_, write)| *write).chain(self.op.write);
        !seen.contains(self.write) && versions.any(|write| seen.contains(write))
    }

    /// The loss of data that explains why the node repeated the write, as a clause for the report. `None` if the node had lost no
    /// data, in which case the repetition is a bug.
    pub(super) fn excuse(&self, evidence: Evidence<'_>) -> Option<String> {
        let Evidence { setup, trace, .. } = evidence;
        let mut earlier = trace.acts().take_while(|(position, _)| *position < self.position);
        earlier.find(
            |(_, event)| matches!(event.act(), Some(act) if loses_disk(setup, act) == Some(self.node)),
        )?;
        let node = setup.name(self.node);
        let at = trace.time_of(self.position);
        Some(format!("{node} had lost its record of {}, and wrote it again at {at}", self.op.id))
    }
}

/// If a node has lost data and then made a second version for one request, a clause for the report that says so. If `key` is
/// given, only requests on that key count.
pub(super) fn repeated_write(evidence: Evidence<'_>, key: Option<&Key>) -> Option<String> {
    let mut of_key = Repeated::all(evidence).filter(|repeated| key.is_none_or(|key| repeated.op.key == *key));
    of_key.find_map(|repeated| repeated.excuse(evidence))
}
