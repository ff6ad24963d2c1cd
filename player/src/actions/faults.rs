//! The faults that are more than one given [`Act`].

use super::turn::{Turn, add_to_story};
use crate::activity::Activity;
use crate::deck::Deck;
use crate::playback::Motion;
use crate::refusal::Refusal;
use crate::run::label;
use ringside_core::NodeId;
use ringside_sim::Act;

/// In the playground, a round trip to a node that is this much slower stays below half the timeout, so no fallback is asked.
const SLOWDOWN: u32 = 10;

pub(super) fn slow_down(
    deck: &mut Deck,
    activity: &mut Activity,
    node: NodeId,
    motion: Motion,
) -> Result<(), Refusal> {
    add_to_story(deck, activity, &Turn::Now, motion, |deck, activity| {
        let now = deck.run.snapshot();
        let others = now.nodes.iter().filter(|other| other.slow > 1 && other.id != node);
        let mut acts: Vec<Act> = others.map(|other| Act::Slow { node: other.id, factor: 1 }).collect();
        let has_others = !acts.is_empty();
        let slow = Act::Slow { node, factor: SLOWDOWN };
        let label = label(deck.run.recording(), &slow);
        acts.push(slow);
        deck.act_all(acts, &label)?;
        if has_others {
            let here = deck.run.position();
            // Traffic plays on at once, so the sentence stays until the next action.
            let until = if activity.has_traffic(deck) { u64::MAX } else { here };
            activity.set_prelude(deck, here..=until, "Only one node is slow at a time.");
        }
        Ok(())
    })
}

/// Separates the nodes that were chosen in the workbench from the others.
pub(super) fn cut_chosen_side(deck: &mut Deck, activity: &mut Activity) -> Result<(), Refusal> {
    let mut side = activity.chosen_side().unwrap_or_default().to_vec();
    if side.is_empty() || side.len() >= deck.run.recording().setup().names.len() {
        return Err(Refusal::new("A partition has nodes on both sides: choose some, but not all."));
    }
    side.sort_unstable();
    deck.act(Act::Partition(vec![side]))?;
    activity.choose_side(None)
}
