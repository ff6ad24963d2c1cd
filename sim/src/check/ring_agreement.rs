//! `ring-agreement`: once the run is over, members that are up and can reach each other have the same ring. Otherwise
//! they would go on storing a key in different places.

use super::{Evidence, Finding};
use crate::history::snapshot::{NodeSnapshot, NodeState};
use crate::model::claim::Claim;
use crate::support::plural::count;
use ringside_core::Ring;
use std::sync::Arc;

pub(super) fn check(evidence: Evidence<'_>) -> Finding {
    let claim = Claim::RingAgreement;
    if !evidence.snapshot.over {
        return Finding::not_applicable(
            claim,
            "The run has not settled yet: membership updates may still be in flight.",
        );
    }
    let members = evidence.snapshot.nodes.iter().filter(|node| node.state != NodeState::Left);
    let rings = |node: &'_ NodeSnapshot| node.ring.clone().map(|ring| (node.id, ring));
    let rings: Vec<_> = members.filter_map(rings).collect();
    let Some(((_, first), others)) = rings.split_first() else {
        return Finding::not_applicable(claim, "No node is up.");
    };
    if others.iter().all(|(_, ring)| same(first, ring)) {
        let number = rings.len();
        let are = if number == 1 { "is" } else { "are" };
        let why = format!("{} {are} up, and all have the same ring.", count(number, "node"));
        return Finding::holds(claim, why);
    }
    let differs = rings.iter().enumerate().find_map(|(at, (one, ring))| {
        let disagrees =
            |(other, theirs): &&(_, _)| evidence.snapshot.reachable(*one, *other) && !same(ring, theirs);
        rings[at + 1..].iter().find(disagrees).map(|(other, _)| (*one, *other))
    });
    match differs {
        None => Finding::holds(claim, "Nodes that can reach each other have the same ring.".to_owned()),
        Some((one, other)) => {
            let first = evidence.setup.name(one);
            let second = evidence.setup.name(other);
            let why = format!("{first} and {second} can reach each other and have different rings.");
            Finding::broken(claim, &[], vec![one, other], why)
        }
    }
}

fn same(one: &Arc<Ring>, other: &Arc<Ring>) -> bool {
    Arc::ptr_eq(one, other) || one == other
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::check::Judgement;
    use crate::check::story::Story;
    use crate::model::claim::Verdict;
    use crate::model::setup::Setup;
    use ringside_core::NodeId;

    /// The verdict if all nodes have the ring of five, except the `stale` ones, which have a ring of one.
    fn checked(stale: &[u32], quiet: bool, down: &[&str]) -> Judgement {
        let mut story = Story::new();
        for name in down {
            story.down(name);
        }
        let old = Arc::new(Setup { names: vec!["A".to_owned()], ..Setup::bare() }.ring());
        story
            .checked_with(0, |snapshot| {
                snapshot.over = quiet;
                for node in stale {
                    snapshot.nodes[NodeId(*node).index()].ring = Some(Arc::clone(&old));
                }
            })
            .into_iter()
            .find(|judgement| judgement.claim == Claim::RingAgreement)
            .unwrap()
    }

    #[test]
    fn equal_rings_agree_once_it_is_quiet() {
        assert_eq!(checked(&[], true, &[]).verdict, Verdict::Holds);
        assert_eq!(checked(&[2], false, &[]).verdict, Verdict::NotApplicable);
    }

    #[test]
    fn two_that_reach_each_other_must_agree() {
        let checked = checked(&[2], true, &[]);
        assert_eq!((checked.verdict, checked.owed), (Verdict::Broken, false));
        assert_eq!(checked.nodes, [NodeId(0), NodeId(2)]);
        assert!(checked.why.starts_with("A and C can reach each other and have different rings."));
    }

    #[test]
    fn who_is_down_has_no_ring() {
        assert_eq!(checked(&[0, 1], true, &["C", "D", "E"]).verdict, Verdict::Holds);
    }
}
