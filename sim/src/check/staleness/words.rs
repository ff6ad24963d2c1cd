//! Puts the diagnosis of a stale read into words for a report.

use super::{EndedRequest, lost_at};
use crate::check::history::History;
use crate::check::words::{name, quoted, were, without_hint};
use crate::history::staleness::{Removal, Staleness};
use crate::history::trace::Op;
use crate::model::act::Act;
use crate::support::lists::list;
use ringside_core::{Change, NodeId, Note};

impl Staleness {
    /// This diagnosis as a clause for the report. `None` if only an unsafe versioning rule explains the stale read; the caller
    /// then finds that rule in the settings.
    pub(in crate::check) fn clause(self, history: &History<'_>, write: &Op, get: &Op) -> Option<String> {
        let node_name = |node| history.setup.name(node);
        Some(match self {
            Self::Outranked { winner, why } => why.clause(history, write, history.trace.op(winner)?),
            Self::Merged | Self::NotKept { loss: None, .. } => return None,
            Self::Resurrected { node, position } => {
                removal(history, write, node, Removal::Collected(position))
            }
            Self::NotKept { node, loss: Some(loss) } => removal(history, write, node, loss),
            Self::HintAck { holder, owner } => {
                let coordinates = write.coordinator.is_some_and(|(coordinator, _)| coordinator == holder);
                let whose = if coordinates { "the coordinator's" } else { "a fallback's" };
                let holder = node_name(holder);
                format!(
                    "at W = any, {whose} hint acknowledged {}: {holder} kept it for {}",
                    write.id,
                    node_name(owner)
                )
            }
            Self::NoHint => without_hint(write),
            Self::Fallback { request, fallback, owner } => format!(
                "the sloppy quorum of {} counted {}, a fallback for {}",
                history.trace.op(request)?.id,
                node_name(fallback),
                node_name(owner)
            ),
            Self::NoOverlap { n, r, w } => {
                let apart = match only_datacenter(history, write).zip(only_datacenter(history, get)) {
                    Some((there, here)) if there != here => {
                        format!("{} waited for {there} alone, and {} for {here}", write.id, get.id)
                    }
                    Some(_) | None => {
                        format!(
                            "with N = {n}, a get that waits for R = {r} may miss a write that waited for W = {w}"
                        )
                    }
                };
                lost_by_all(history, write, get)
                    .into_iter()
                    .fold(apart, |apart, loss| format!("{apart}; besides, {loss}"))
            }
            Self::PendingOwner { node } => {
                format!("{} counted {}, which was still receiving its range", write.id, node_name(node))
            }
            Self::ChangedN { from, to, position } => format!(
                "at {} N was {} from {from} to {to}, so {} counted no answer of a replica that had the write",
                history.trace.time_of(position),
                if from < to { "raised" } else { "lowered" },
                get.id
            ),
            Self::ChangedMembers { epoch, position } => changed_members(history, epoch, position)?,
        })
    }
}

/// If every replica that acknowledged a write has since lost it or stopped being a replica, a clause that says what happened to
/// one of them. In that case, even a larger quorum might have missed the write.
fn lost_by_all<'a>(history: &History<'a>, write: &'a Op, get: &'a Op) -> Option<String> {
    let (written, read) = (EndedRequest::of(history, write)?, EndedRequest::of(history, get)?);
    let loss = |node: NodeId| {
        if !read.preference.contains(&node) {
            return Some(format!(
                "{}, which had acknowledged it, was no longer a replica",
                history.setup.name(node)
            ));
        }
        let Staleness::NotKept { loss, .. } =
            lost_at(history, write, (node, written.reached(history, node)), &read)?
        else {
            return None;
        };
        Some(removal(history, write, node, loss?))
    };
    let losses: Option<Vec<String>> =
        written.owners_acked_before(history, get.start_at).into_iter().map(loss).collect();
    losses?.into_iter().next()
}

fn removal(history: &History<'_>, write: &Op, node: NodeId, loss: Removal) -> String {
    let node_name = history.setup.name(node);
    let key = quoted(write.key.as_str());
    let time = |position| history.trace.time_of(position);
    match loss {
        Removal::Wiped(position) | Removal::Reverted(position) => disk_clause(history, write, node, position),
        Removal::Collected(position) => {
            format!("at {} {node_name} collected a tombstone of {key}", time(position))
        }
        Removal::Dropped(position) => {
            format!("at {} {node_name} dropped {key}, which it no longer owned", time(position))
        }
    }
}

/// Describes how the action at `position` took a write from a node's disk: `w1 had reached A, which lost its disk at 50 ms`.
pub(in crate::check) fn disk_clause(
    history: &History<'_>,
    write: &Op,
    node: NodeId,
    position: u64,
) -> String {
    let what = match history.trace.act_at(position) {
        Some(Act::Wipe(_)) => "lost its disk",
        Some(Act::RestartOld(_)) => "restarted from an old snapshot",
        _ => "crashed before it was synced",
    };
    let node = history.setup.name(node);
    let at = history.trace.time_of(position);
    format!("{} had reached {node}, which {what} at {at}", name(write))
}

fn changed_members(history: &History<'_>, of_epoch: u32, position: u64) -> Option<String> {
    let event = history.trace.event(position)?;
    let change = event.notes.iter().find_map(|note| {
        let Note::Switched { epoch, change } = note else { return None };
        (*epoch == of_epoch).then_some(change)
    })?;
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
    Some(format!("at {} {what}, which changed the replicas of some keys", event.at))
}

/// The name of the datacenter whose replicas a request waited for, if its consistency level is local to one datacenter.
pub(in crate::check) fn only_datacenter<'a>(history: &History<'a>, op: &Op) -> Option<&'a str> {
    let level = history.trace.level(history.setup, op);
    history.setup.centre(op.via).filter(|_| level.is_local())
}
