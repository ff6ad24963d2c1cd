//! The versions that the replies to a get add up to.

use crate::View;
use crate::facts::answer::last_write;
use crate::facts::delivery::delivered_at;
use ringside_core::version::Rules;
use ringside_core::{Message, Siblings};
use ringside_sim::Op;

/// The newest versions that a get could return: all its replies, merged with the last write that succeeded before the get.
pub(super) fn newest(view: &View<'_>, get: &Op) -> Siblings {
    let trace = view.trace();
    let written = last_write(trace, get).and_then(|write| write.end.as_ref()?.returned.as_ref());
    let replies = get.sent.iter().filter_map(|id| {
        let Message::ReadReply { versions, .. } = &trace.message(*id).envelope.message else { return None };
        Some(versions)
    });
    merged(view, replies.chain(&get.own).chain(written))
}

/// What the coordinator of a get has merged by a position: its own copy, and the replies that have arrived.
pub(super) fn merged_by(view: &View<'_>, get: &Op, position: u64) -> Siblings {
    let sent = get.sent.iter().map(|id| view.trace().message(*id));
    let replies =
        sent.filter(|sent| delivered_at(sent).is_some_and(|at| at <= position)).filter_map(|sent| {
            let Message::ReadReply { versions, .. } = &sent.envelope.message else { return None };
            Some(versions)
        });
    merged(view, replies.chain(&get.own))
}

fn merged<'v>(view: &View<'_>, all: impl Iterator<Item = &'v Siblings>) -> Siblings {
    let rules = Rules::of(&view.snapshot.config);
    let mut merged = Siblings::new();
    for versions in all {
        rules.merge(&mut merged, versions);
    }
    merged
}
