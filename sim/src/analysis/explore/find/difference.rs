//! Detects when a counterexample depends on a rule that the store of its preset does not share. `docs/reference/comparison.md` lists
//! these rules.
//!
//! A counterexample has no needless step, so a fault that is in it is a part of its cause.

use super::changes::reads_a_quorum;
use crate::check::{self, Evidence};
use crate::history::trace::{HintFact, Op};
use crate::model::act::Act;
use crate::model::claim::Claim;
use crate::model::preset::Store;
use crate::recording::Recording;
use ringside_core::NodeId;
use ringside_core::node::hints::HintWindow;

/// The difference that the counterexample depends on, as sentences.
pub(super) fn explain(recording: &Recording, property: Claim) -> Option<String> {
    let (setup, trace, position) = (recording.setup(), recording.trace(), recording.len());
    let store = Store::of(setup)?;
    let is_skewed = |node: NodeId| {
        recording
            .scenario()
            .steps
            .iter()
            .any(|step| matches!(step.act, Act::Skew { node: it, .. } if it == node))
    };
    let is_stamped_elsewhere = |op: &Op| {
        op.stamp.as_ref().is_some_and(|stamp| {
            stamp.node != op.via && (op.end_by(stamp.position - 1).is_some() || is_skewed(stamp.node))
        })
    };
    let cause = || {
        check::cause(property, Evidence { setup, trace, position, snapshot: &recording.snapshot(position) })
    };
    let has_expired = trace.hints().iter().any(|hint| hint.fact == HintFact::Expired);
    let difference = match store {
        Store::Cassandra if trace.requests().iter().any(is_stamped_elsewhere) => {
            "Here a replica stamps a forwarded write when it arrives. In Cassandra the client or the node that was asked stamps it, \
             as with rules = \"cassandra\"."
        }
        Store::Cassandra if reads_a_quorum(&setup.config) && cause().is_missing_repair() => {
            "Here read repair follows the answer. By default, Cassandra repairs before it answers."
        }
        Store::Cassandra if has_expired && HintWindow::of(&setup.config) == HintWindow::Age => {
            "Here the hint window limits the age of a hint. In Cassandra it limits the outage during which hints are written, as \
             with rules = \"cassandra\"."
        }
        Store::Riak if has_expired => "Here a hint expires. Riak's do not.",
        Store::Cassandra | Store::Riak | Store::Dynamo => return None,
    };
    Some(format!("This comes from a difference from {}. {difference}", store.name()))
}
