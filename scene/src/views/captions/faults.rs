//! The captions and headings of faults.

use crate::View;
use crate::facts::sites::{self, Grouped, Site};
use crate::facts::wiped::Wipe;
use crate::narration::narrate::{Sentence, links_of_sites};
use crate::narration::text;
use ringside_core::{NodeId, Note};
use ringside_sim::{Act, NodeSnapshot, NodeState};

/// The most crashed nodes or sites whose names fit into a heading.
const MOST_NAMED_DOWN: usize = 3;
const UNNOTICED: &str = "The others do not know yet.";

/// Captions for the most common faults and for joins, shorter than their lines in the event log.
pub(super) fn caption(view: &View<'_>, act: &Act) -> Option<Sentence> {
    if let Some(caption) = of_sites(view, act) {
        return Some(caption);
    }
    if let Act::Crash(node) = act {
        return Some(Sentence::new(
            text::of_node(format!("{} crashes.", view.name(*node))),
            Beliefs::about(view, *node).sentence(),
        ));
    }
    if let Act::Wipe(node) = act {
        let before = Wipe::latest(view)?.before;
        let lost = [(before.store.len(), "key"), (before.hints.len(), "hint")]
            .into_iter()
            .filter(|(count, _)| *count > 0);
        let lost: Vec<String> = lost.map(|(count, noun)| text::counted(count, noun)).collect();
        let lead = format!("{} restarts with an empty disk.", view.name(*node));
        return (!lost.is_empty()).then(|| Sentence::new(lead, format!("It lost {}.", text::list(lost))));
    }
    if *act == Act::Heal {
        return Some(Sentence::new("The network heals.", ""));
    }
    if let Act::Join(node) = act
        && !view.trace().event(view.position)?.notes.iter().any(|note| matches!(note, Note::Refused { .. }))
    {
        return view.snapshot.config.gossip.map(|_| {
            Sentence::new(format!("{} asks to join.", view.name(*node)), "Gossip spreads the request.")
        });
    }
    let Act::Partition(groups) = act else { return None };
    let [side] = &groups[..] else { return None };
    let side = text::few_sites_and_nodes(view, &Grouped::of(view.recording, view.position, side));
    Some(Sentence::new("The network splits.", format!("{side} cannot reach the others.")))
}

/// What the other running members believe about a node that has just crashed. They may still suspect it from an earlier outage.
struct Beliefs {
    suspecting: usize,
    others: usize,
}

impl Beliefs {
    fn about(view: &View<'_>, crashed: NodeId) -> Self {
        let others = view.snapshot.nodes.iter().filter(|node| node.id != crashed && view.is_up(node.id));
        let suspects =
            |node: &&NodeSnapshot| node.mind.as_ref().is_some_and(|mind| !mind.detector.up(crashed));
        Self { suspecting: others.clone().filter(suspects).count(), others: others.count() }
    }

    const fn is_unnoticed(&self) -> bool {
        self.suspecting == 0 && self.others > 0
    }

    fn sentence(&self) -> String {
        match (self.suspecting, self.others) {
            (_, 0) => String::new(),
            (0, _) => UNNOTICED.to_owned(),
            (some, all) if some == all => "The others already suspect it.".to_owned(),
            (some, all) => format!("It is already suspected by {some} of the {all} others."),
        }
    }
}

/// The caption of a step about whole sites. All its actions have this caption, so that it does not flicker through their nodes.
#[expect(clippy::wildcard_enum_match_arm, reason = "no other action applies to a site")]
fn of_sites(view: &View<'_>, act: &Act) -> Option<Sentence> {
    if let Act::Link(change) = act {
        return links_of_sites(view, change);
    }
    let sites = Some(sites::of_action(view.recording, view.position)).filter(|it| !it.is_empty())?;
    let mut nodes = nodes_in_cluster(view, &sites);
    let (predicate, rest) = match act {
        Act::Crash(_) => (
            "crash",
            if nodes.all(|node| Beliefs::about(view, node).is_unnoticed()) { UNNOTICED } else { "" },
        ),
        Act::Restart(_) if view.setup().sync.is_some() => {
            ("restart", "Any write that they had not synced is gone.")
        }
        Act::Restart(_) => ("restart", "Their disks are intact."),
        Act::Pause(_) => ("are paused", "They do nothing until they are resumed."),
        Act::Resume(_) => ("resume", "They first process their queues, in order."),
        _ => return None,
    };
    Some(Sentence::new(format!("The nodes of {} {predicate}.", text::sites(&sites)), rest))
}

/// A step about a site also names its nodes that have left or have yet to join.
fn nodes_in_cluster(view: &View<'_>, sites: &[Site]) -> impl Iterator<Item = NodeId> {
    let cluster = view.recording.faults().nodes_at(view.position);
    sites.iter().flat_map(|site| &site.nodes).copied().filter(|node| cluster.binary_search(node).is_ok())
}

/// The heading of an action at `position` that concerns more than its own node: it names all nodes and sites that are down, or the
/// sites that have restarted, paused or resumed.
pub(super) fn heading(view: &View<'_>, position: u64, act: &Act) -> Option<String> {
    let (subject, condition) = if let Act::Crash(_) = act {
        let down: Vec<NodeId> =
            view.setup().nodes().filter(|node| view.state(*node) == NodeState::Down).collect();
        let grouped = Grouped::of(view.recording, view.position, &down);
        (Some(grouped).filter(|it| it.len() > 1 && it.names() <= MOST_NAMED_DOWN)?, "down")
    } else {
        let sites = Some(sites::of_action(view.recording, position)).filter(|it| !it.is_empty())?;
        let state = if let Act::Pause(_) = act { NodeState::Paused } else { NodeState::Up };
        if nodes_in_cluster(view, &sites).any(|node| view.state(node) != state) {
            return None;
        }
        (Grouped { sites, others: Vec::new() }, state.name())
    };
    let verb = if subject.names() == 1 { "is" } else { "are" };
    Some(format!("{} {verb} {condition}", text::sites_and_nodes(view, &subject)))
}
