//! The work that an action has let finish before it: membership changes, handoffs and updates of a key.

use super::Performed;
use crate::View;
use crate::facts::updates::{self, Update};
use crate::narration::text;
use crate::narration::updates::joined;
use ringside_core::{Key, NodeId, Note};
use ringside_sim::{Act, Snapshot};

/// Work that takes longer than a request, with the node that it concerns.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Finished {
    Join(NodeId),
    Leave(NodeId),
    Removal(NodeId),
    /// Every hint for this node has been delivered.
    Handoff(NodeId),
}

impl View<'_> {
    /// What an action at the view's position has let happen first, since an earlier position: the end of a membership change or of a
    /// handoff, and the [updates](View::updates_since) of a key. `None` if there is nothing of the kind.
    #[must_use]
    pub fn skipped_since(&self, position: u64, key: Option<&Key>) -> Option<String> {
        let earlier = self.recording.snapshot(position);
        let finished = finished_since(self, &earlier);
        let mut updates = key.map(|key| updates::since(self, &earlier, key)).unwrap_or_default();
        let is_told = |(update, node): &(Update, NodeId)| {
            *update == Update::Handoff && finished.contains(&Finished::Handoff(*node))
                || *update == Update::HintGone && finished.iter().any(|it| matches!(it, Finished::Handoff(_)))
        };
        updates.retain(|update| !is_told(update));
        let mut sentences: Vec<String> = finished.iter().map(|it| it.sentence(self)).collect();
        sentences.extend(self.update_sentences(updates)?);
        joined(&sentences)
    }
}

impl Finished {
    fn sentence(self, view: &View<'_>) -> String {
        let name = |node| text::nodes(view, &[node]);
        match self {
            Self::Join(node) => format!("{} finished joining first.", name(node)),
            Self::Leave(node) => format!("{} finished leaving first.", name(node)),
            Self::Removal(node) => format!("The removal of {} finished first.", name(node)),
            Self::Handoff(node) => format!("The handoff to {} finished first.", name(node)),
        }
    }
}

/// What was pending in an `earlier` snapshot, and has finished by the view's position.
fn finished_since(view: &View<'_>, earlier: &Snapshot) -> Vec<Finished> {
    let has_hints =
        |then: &Snapshot, owner| then.nodes.iter().any(|node| node.hints.of(owner).next().is_some());
    let is_served = |owner: &NodeId| {
        view.snapshot.plan.has(*owner)
            && view.snapshot.nodes[owner.index()].runs()
            && has_hints(earlier, *owner)
            && !has_hints(view.snapshot, *owner)
            && !has_dropped_hint(view, earlier.position, *owner)
    };
    let handoffs = view.setup().nodes().filter(is_served).map(Finished::Handoff);
    change(view, earlier).into_iter().chain(handoffs).collect()
}

/// Whether a hint for a node has expired or been lost after the position `since`.
fn has_dropped_hint(view: &View<'_>, since: u64, node: NodeId) -> bool {
    let drops = |note: &Note| matches!(note, Note::HintExpired { owner, .. } | Note::HintLost { owner, .. } if *owner == node);
    (since + 1..=view.position)
        .any(|at| view.trace().event(at).is_some_and(|event| event.notes.iter().any(drops)))
}

/// The last membership change up to the view's position, if it has finished since the `earlier` snapshot.
fn change(view: &View<'_>, earlier: &Snapshot) -> Option<Finished> {
    let acts = view.trace().acts().take_while(|(position, _)| *position <= view.position);
    let changes = acts.filter_map(|(position, event)| match event.act() {
        Some(&Act::Join(node)) => Some((position, node, Finished::Join(node))),
        Some(&Act::Leave(node)) => Some((position, node, Finished::Leave(node))),
        Some(&Act::Remove(node)) => Some((position, node, Finished::Removal(node))),
        _ => None,
    });
    let (position, node, change) = changes.last()?;
    // An experiment lasts until the previous owners have dropped their copies, which is after the ring has switched.
    let ends_since =
        |it: Performed| position <= it.ends() && (earlier.position + 1..=view.position).contains(&it.ends());
    let has_switched = earlier.plan.has(node) != view.snapshot.plan.has(node);
    (has_switched || Performed::latest(view.recording, position).is_some_and(ends_since)).then_some(change)
}

#[cfg(test)]
mod tests {
    use crate::{Selection, View};
    use ringside_sim::{Recording, ScenarioFile};

    #[test]
    fn a_handoff_has_not_finished_if_its_hint_has_expired() {
        for (window, said) in [("1h", Some("The handoff to B finished first.")), ("3s", None)] {
            let file = format!(
                "ringside = 2\ncluster = {{ nodes = 3, hint_window = '{window}' }}
                step = [{{ crash = 'B' }}, {{ put = {{ key = 'k', value = 'tea', via = 'A' }} }},
                    {{ at = '2s', note = true }}, {{ at = '9s', restart = 'B' }}]"
            );
            let mut run = Recording::open(ScenarioFile::parse(&file).unwrap(), Vec::new());
            run.run_story(u64::MAX);
            let position = run.len();
            let snapshot = &run.snapshot(position);
            let selection = &Selection::default();
            let view = View { recording: &run, snapshot, position, now: run.ended(), selection };
            assert_eq!(view.skipped_since(run.trace().act_positions()[2], None).as_deref(), said, "{window}");
        }
    }
}
