//! Sentences about work that has fallen short of its plan: a repair, or a transfer of keys.

use crate::View;
use crate::facts::movement::Movement;
use crate::narration::narrate::Sentence;
use crate::narration::text;
use ringside_core::{Key, NodeId};
use ringside_sim::warnings::IncompleteRepair;

/// `The repair missed C`, where `peers` is the wording of all its [peers](IncompleteRepair::peers).
pub(crate) fn of_repair(view: &View<'_>, repair: &IncompleteRepair, peers: &str) -> String {
    let verb = match repair.awaited().len() {
        _ if repair.has_failed(view.setup()) => "failed for",
        0 => "missed",
        all if all == repair.peers().len() => "waits for",
        _ => "is incomplete for",
    };
    format!("The repair {verb} {peers}")
}

/// The peers, with their states, for want of which a repair of `node` fails at once at the view's moment: `C (down)`.
pub(crate) fn blocking_peers(view: &View<'_>, node: NodeId) -> Option<String> {
    let repair = IncompleteRepair::blocked(view.setup(), view.snapshot, node)?;
    Some(repair.describe(view.setup(), &|peers| text::few(view, peers)))
}

/// The caption of a repair that has [blocking peers](blocking_peers).
pub(crate) fn of_blocked_repair(view: &View<'_>, node: NodeId) -> Option<Sentence> {
    Some(Sentence::new(
        format!("The repair of {} fails, and changes nothing.", view.name(node)),
        format!("It needs every replica of its ranges, also {}.", blocking_peers(view, node)?),
    ))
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
