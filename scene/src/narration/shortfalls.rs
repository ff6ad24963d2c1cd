//! Sentences about work that has fallen short of its plan: a repair, or a transfer of keys.

use crate::View;
use crate::facts::movement::Movement;
use crate::narration::text;
use ringside_core::{Key, NodeId};
use ringside_sim::warnings::IncompleteRepair;

/// `The repair missed C`, where `peers` is the wording of all its [peers](IncompleteRepair::peers).
pub(crate) fn of_repair(repair: &IncompleteRepair, peers: &str) -> String {
    let verb = match repair.awaited().len() {
        0 => "missed",
        all if all == repair.peers().len() => "waits for",
        _ => "is incomplete for",
    };
    format!("The repair {verb} {peers}")
}

/// The keys that a change has left with fewer copies than replicas, and the writes that it has lost, as sentences without their full stops.
pub(crate) fn of_transfer(view: &View<'_>, movement: &Movement) -> Vec<String> {
    let stranded = match &movement.stranded[..] {
        [] => None,
        [key] => Some(text::brief(key.as_str())),
        many => Some(text::counted(many.len(), "key")),
    };
    let (mut keys, nodes): (Vec<&Key>, Vec<NodeId>) =
        movement.missing(view).map(|(key, node)| (key, *node)).unzip();
    keys.dedup();
    let short = match (&keys[..], &nodes[..]) {
        ([], _) => None,
        ([key], [node]) => Some(format!(
            "The key {} is a copy short: {} has none",
            text::brief(key.as_str()),
            view.name(*node)
        )),
        ([key], _) => Some(format!("The key {} is {} copies short", text::brief(key.as_str()), nodes.len())),
        _ if keys.len() == nodes.len() => {
            Some(format!("{} keys are a copy short", text::grouped(keys.len())))
        }
        _ => Some(format!("{} keys are at least a copy short", text::grouped(keys.len()))),
    };
    let lost = movement.lasting_loss(view).map(|loss| loss.statement(view));
    let stranded = stranded.map(|keys| format!("No other node had a copy of {keys}"));
    [stranded, lost, short].into_iter().flatten().collect()
}
