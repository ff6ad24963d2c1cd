//! Hint accounting: how many hints were stored, what became of them, and the effect of replacing a disk.

use crate::history::snapshot::Snapshot;
use crate::history::trace::{HintFact, Trace};
use ringside_core::Note;
use ringside_core::node::hints::Hints;

/// The fate of all hints so far. Each stored hint is counted in exactly one of the other fields: stored = delivered +
/// superseded + expired + lost + held.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct HintTally {
    /// Stored by a holder; writes that changed nothing are not counted. Hints on an old disk that was restored count again.
    pub stored: u64,
    /// Acknowledged by their owner.
    pub delivered: u64,
    /// Merged into a later one for the same owner and key, or replaced by hints for the key's present owners.
    pub superseded: u64,
    /// Not delivered within the window.
    pub expired: u64,
    /// Lost with the holder's disk, or in a crash before they were synced.
    pub lost: u64,
    /// Still held.
    pub held: u64,
}

impl HintTally {
    /// The tally at the position of the snapshot.
    #[must_use]
    pub fn of(trace: &Trace, snapshot: &Snapshot) -> Self {
        let mut tally = Self { held: held(snapshot), ..Self::default() };
        for record in trace.hints().iter().take_while(|record| record.position <= snapshot.position) {
            match record.fact {
                HintFact::Stored { superseding } => {
                    tally.stored += 1;
                    tally.superseded += u64::from(superseding);
                }
                HintFact::Returned => tally.stored += 1,
                HintFact::Merged => {}
                HintFact::Delivered => tally.delivered += 1,
                HintFact::PassedOn => tally.superseded += 1,
                HintFact::Expired => tally.expired += 1,
                HintFact::Lost => tally.lost += 1,
            }
        }
        tally
    }
}

/// The total number of hints on all disks.
#[must_use]
pub(crate) fn held(snapshot: &Snapshot) -> u64 {
    snapshot.nodes.iter().map(|node| u64::try_from(node.hints.len()).unwrap_or(u64::MAX)).sum()
}

/// Notes the hints that a machine loses and gets back when its disk is replaced. A hint that differs between the two
/// disks counts as one lost and one returned.
pub(crate) fn replaced(before: &Hints, after: &Hints) -> Vec<Note> {
    if before == after {
        return Vec::new();
    }
    let missing = |from: &Hints, of: &Hints| {
        let gone = of.iter().filter(|(owner, key, hint)| from.get(*owner, key) != Some(*hint));
        gone.map(|(owner, key, _)| (owner, key.clone())).collect::<Vec<_>>()
    };
    let lost = missing(after, before).into_iter().map(|(owner, key)| Note::HintLost { owner, key });
    let returned = missing(before, after).into_iter().map(|(owner, key)| Note::HintReturned { owner, key });
    lost.chain(returned).collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use ringside_core::{Key, NodeId, Siblings, Time};

    #[test]
    fn another_disk_loses_hints_and_brings_old_ones_back() {
        let with = |keys: &[&str]| {
            let mut hints = Hints::default();
            for key in keys {
                hints.put(NodeId(1), &Key::new(key), Siblings::new(), Time::ZERO);
            }
            hints
        };
        let (owner, key) = (NodeId(1), |text| Key::new(text));
        assert_eq!(replaced(&with(&["a", "b"]), &with(&["a", "b"])), []);
        assert_eq!(replaced(&with(&["a", "b"]), &with(&["b"])), [Note::HintLost { owner, key: key("a") }]);
        let both = [Note::HintLost { owner, key: key("a") }, Note::HintReturned { owner, key: key("c") }];
        assert_eq!(replaced(&with(&["a", "b"]), &with(&["b", "c"])), both);
    }
}
