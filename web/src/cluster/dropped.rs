//! Warns a script of manual actions that the run no longer has. A player has no Undo that would bring them back.

use super::Cluster;
use ringside_sim::plural;

/// The numbers of dropped actions that no warning has reported yet.
#[derive(Debug, Default)]
pub(super) struct Dropped {
    pub(super) by_choices: usize,
    /// Those that came after the moment of a newer action.
    pub(super) by_actions: usize,
}

impl Cluster {
    /// A warning on the actions that have been dropped since the last call, if any.
    pub(crate) fn take_warning(&mut self) -> Option<String> {
        let Dropped { by_choices, by_actions } = std::mem::take(&mut self.dropped);
        let clauses = [
            (by_choices, "a choice repeats only the story, and", "action"),
            (by_actions, "an action at an earlier moment", "later action"),
        ]
        .into_iter()
        .filter(|(count, ..)| *count > 0)
        .map(|(count, cause, noun)| format!("{cause} has dropped {}", plural::count(count, noun)));
        clauses.reduce(|first, second| format!("{first}; {second}"))
    }
}
