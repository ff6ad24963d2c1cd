//! `hint-conservation`: every hint that was stored is, at any time, exactly one of delivered, superseded, expired, lost
//! with its disk, or held. A hint counts as delivered only if its owner has merged it since it was last stored.

use super::words::{quoted, were};
use super::{Evidence, Finding};
use crate::history::hints::HintTally;
use crate::history::trace::{HintFact, HintRecord};
use crate::model::claim::Claim;
use crate::model::setup::Setup;
use crate::support::plural::count;
use ringside_core::{Key, NodeId};
use std::collections::BTreeMap;

/// Identifies a hint by the node that holds it, the owner that it is for, and its key.
type HintId<'a> = (NodeId, NodeId, &'a Key);

/// A held hint, and whether its owner has merged it since it was last stored.
#[derive(Clone, Copy)]
struct Held {
    merged: bool,
}

pub(super) fn check(evidence: Evidence<'_>) -> Finding {
    let Evidence { setup, trace, position, snapshot } = evidence;
    let mut held: BTreeMap<HintId<'_>, Held> = BTreeMap::new();
    for record in trace.hints().iter().take_while(|record| record.position <= position) {
        if let Some(wrong) = apply_record(&mut held, record) {
            return broken(
                setup,
                (record.holder, record.owner, &record.key),
                wrong,
                trace.time_of(record.position),
            );
        }
    }
    let on_disk =
        snapshot.nodes.iter().flat_map(|node| node.hints.iter().map(|(owner, key, _)| (node.id, owner, key)));
    for hint in on_disk {
        if held.remove(&hint).is_none() {
            return broken(setup, hint, "it is there, but should not be", snapshot.at);
        }
    }
    if let Some((hint, _)) = held.pop_first() {
        return broken(setup, hint, "it is gone, but should be there", snapshot.at);
    }
    let tally = HintTally::of(trace, snapshot);
    if tally.stored == 0 {
        return Finding::not_applicable(Claim::HintConservation, "No hint was stored.");
    }
    let HintTally { stored, delivered, superseded, expired, lost, held } = tally;
    let stored = usize::try_from(stored).unwrap_or(usize::MAX);
    let why = format!(
        "{} {} stored: {delivered} delivered, {superseded} superseded, {expired} expired, {lost} lost, {held} held.",
        count(stored, "hint"),
        were(stored)
    );
    Finding::holds(Claim::HintConservation, why)
}

/// Updates the set of held hints with one record from the trace. Returns a description of the error if the record contradicts that
/// set.
fn apply_record<'a>(held: &mut BTreeMap<HintId<'a>, Held>, record: &'a HintRecord) -> Option<&'static str> {
    let hint = (record.holder, record.owner, &record.key);
    match record.fact {
        HintFact::Stored { superseding } => {
            let before = held.insert(hint, Held { merged: false });
            match (before, superseding) {
                (Some(_), false) => Some("it was stored as new, but one was already held"),
                (None, true) => Some("it superseded another one, but none was held"),
                (Some(_), true) | (None, false) => None,
            }
        }
        HintFact::Returned => {
            held.insert(hint, Held { merged: false }).map(|_| "it came back, but was held already")
        }
        HintFact::Merged => {
            if let Some(hint) = held.get_mut(&hint) {
                hint.merged = true;
            }
            None
        }
        HintFact::Delivered => match held.remove(&hint) {
            Some(Held { merged: true }) => None,
            Some(Held { merged: false }) => Some("it was deleted, but its owner has not merged it"),
            None => Some("it was delivered, but was not held"),
        },
        HintFact::PassedOn | HintFact::Expired | HintFact::Lost => {
            if held.remove(&hint).is_some() {
                None
            } else {
                Some("it was removed, but was not held")
            }
        }
    }
}

fn broken(setup: &Setup, (holder, owner, key): HintId<'_>, what: &str, at: ringside_core::Time) -> Finding {
    let on = setup.name(holder);
    let of = setup.name(owner);
    let why =
        format!("At {at}, the hint for {} that {on} keeps for {of} is wrong: {what}.", quoted(key.as_str()));
    Finding::broken(Claim::HintConservation, &[], vec![holder, owner], why)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::check::story::Story;
    use crate::model::claim::Verdict;

    /// The verdict on a history in which these facts happen to a hint that D holds for B.
    fn after(facts: &[HintFact], on_disk: bool) -> (Verdict, String) {
        let mut story = Story::new();
        for (at, fact) in (1..).zip(facts) {
            story.hint(at, "D", "B", *fact);
        }
        if on_disk {
            story.keeps("D", "B");
        }
        let checked = story.checked(Claim::HintConservation);
        assert!(checked.owed);
        (checked.verdict, checked.why)
    }

    const STORED: HintFact = HintFact::Stored { superseding: false };

    #[test]
    fn every_way_that_a_hint_may_go_is_counted() {
        assert_eq!(after(&[], false).0, Verdict::NotApplicable);
        for (facts, on_disk, told) in [
            (vec![STORED], true, "0 delivered, 0 superseded, 0 expired, 0 lost, 1 held"),
            (vec![STORED, HintFact::Merged, HintFact::Delivered], false, "1 delivered, 0 superseded"),
            (
                vec![STORED, HintFact::Stored { superseding: true }],
                true,
                "1 superseded, 0 expired, 0 lost, 1 held",
            ),
            (vec![STORED, HintFact::Expired], false, "1 expired, 0 lost, 0 held"),
            (vec![STORED, HintFact::Lost], false, "0 expired, 1 lost, 0 held"),
            (vec![STORED, HintFact::Lost, HintFact::Returned], true, "1 lost, 1 held"),
            (vec![STORED, HintFact::PassedOn], false, "1 superseded, 0 expired, 0 lost, 0 held"),
        ] {
            let (verdict, why) = after(&facts, on_disk);
            assert_eq!(verdict, Verdict::Holds, "{facts:?}: {why}");
            assert!(why.contains(told), "{facts:?}: {why}");
        }
    }

    #[test]
    fn a_hint_that_vanishes_or_appears_is_caught() {
        for (facts, on_disk, told) in [
            (vec![STORED], false, "it is gone, but should be there"),
            (vec![], true, "it is there, but should not be"),
            (vec![STORED, HintFact::Merged, HintFact::Delivered], true, "it is there, but should not be"),
            (vec![STORED, STORED], true, "one was already held"),
            (vec![HintFact::Stored { superseding: true }], true, "none was held"),
            (vec![HintFact::Expired], false, "it was removed, but was not held"),
            (vec![STORED, HintFact::Returned], true, "it came back"),
        ] {
            let (verdict, why) = after(&facts, on_disk);
            assert_eq!(verdict, Verdict::Broken, "{facts:?}: {why}");
            assert!(why.contains(told), "{facts:?}: {why}");
        }
    }

    #[test]
    fn a_hint_deleted_before_its_owner_has_it_is_caught() {
        let (verdict, why) = after(&[STORED, HintFact::Delivered], false);
        assert_eq!(verdict, Verdict::Broken, "{why}");
        let changed = HintFact::Stored { superseding: true };
        let (verdict, why) = after(&[STORED, HintFact::Merged, changed, HintFact::Delivered], false);
        assert_eq!(verdict, Verdict::Broken, "it has changed since: {why}");
        assert!(why.contains("its owner has not merged it"), "{why}");
    }
}
