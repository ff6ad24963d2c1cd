//! The cause of siblings: a client writes with the version vector that it received earlier, although another write has happened
//! since.

use super::{before, writes};
use crate::View;
use ringside_core::{Dot, VersionVector};
use ringside_sim::Op;

/// An upcoming write that will become a sibling of a version that its client has not seen.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Fork<'a> {
    pub(crate) write: &'a Op,
    /// The clock that the client holds now, and that its write will carry.
    pub(crate) clock: &'a VersionVector,
    /// The write that the client has missed, with its dot; `None` until that write has been made.
    pub(crate) unseen: Option<(&'a Op, Dot)>,
}

impl<'a> Fork<'a> {
    /// `None` unless `write` will become a sibling of a version that its client has not seen, and the client has already received
    /// the clock that the write will carry.
    pub(crate) fn of(view: &View<'a>, write: &'a Op) -> Option<Self> {
        let trace = view.trace();
        let clock = write.carried.as_ref()?.vector();
        let previous = before(trace, &write.key, write.start_at).find(|op| op.client == write.client)?;
        let received = previous.end_by(view.position)?.returned.as_ref()?.clock();
        if clock.is_empty() || received != clock {
            return None;
        }
        let is_unseen = |other: &&Op| {
            other.request != write.request
                && other.dot.is_some_and(|(dot, _)| !clock.covers(dot))
                && other.write.is_some_and(|id| !write.saw.contains(id))
        };
        let result = write.end.as_ref()?.returned.as_ref().filter(|result| writes::has(result, write))?;
        let siblings = writes::made(trace, result).filter(is_unseen);
        let dotted = siblings.filter_map(|sibling| Some((sibling, sibling.dot?)));
        let (first, (dot, made_at)) = dotted.min_by_key(|(_, (_, made_at))| *made_at)?;
        Some(Self { write, clock, unseen: (made_at <= view.position).then_some((first, dot)) })
    }
}
