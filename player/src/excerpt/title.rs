//! A title that names the visitor's actions: "Crash C, put cart = honey, restart C".

use crate::run::label;
use ringside_core::NodeId;
use ringside_scene::compare::Comparison;
use ringside_scene::{Experiment, Performed, text};
use ringside_sim::vocabulary::SETTINGS;
use ringside_sim::{Act, Placed, Recording, Workload, WorkloadRole};

/// The most actions that a title names. It counts the others.
const MOST_NAMED: usize = 5;
/// The most letters of a key or a value.
const LETTERS: usize = 24;

/// The title in Markdown; `None` without an action.
pub(super) fn of(recording: &Recording, acts: &[Placed]) -> Option<String> {
    let mut names: Vec<String> = acts.iter().filter_map(|placed| name(recording, placed)).collect();
    names.first()?;
    let others = names.len().saturating_sub(MOST_NAMED);
    if others > 1 {
        names.truncate(MOST_NAMED);
        names.push(format!("and {others} more actions"));
    }
    Some(escaped(&text::capital(&names.join(", "))))
}

/// The title of a comparison of these actions. It names the settings of the right side.
pub(super) fn of_comparison(recording: &Recording, acts: &[Placed], comparison: &Comparison) -> String {
    let settings = escaped(&comparison.right_side());
    match of(recording, acts) {
        Some(story) => format!("{story}, compared with {settings}"),
        None => format!("A comparison with {settings}"),
    }
}

/// The title of a figure that only shows where a key lives.
pub(super) fn of_lookup(key: &str) -> String {
    escaped(&format!("The replicas of {}", typed(key)))
}

/// An experiment is one action, named after its button. Those of a removal and of a return name the node.
#[expect(clippy::wildcard_enum_match_arm, reason = "the other actions have a label that suits")]
fn name(recording: &Recording, placed: &Placed) -> Option<String> {
    let position = placed.after + 1;
    if let Some(experiment) = Performed::latest(recording, position).filter(|it| {
        position <= it.ends() && it.kind() != Experiment::RemoveNode && !is_return(recording, *it)
    }) {
        return (position == experiment.begins()).then(|| experiment.kind().label().to_lowercase());
    }
    let node = |node: &NodeId| recording.setup().name(*node).to_owned();
    Some(match &placed.act {
        Act::Note | Act::Workload(Workload { role: WorkloadRole::Extension, .. }) => return None,
        Act::Operation(request) => {
            let value = request.kind.value().map(|value| format!(" = {}", typed(value.as_str())));
            format!("{} {}{}", request.kind.name(), typed(request.key.as_str()), value.unwrap_or_default())
        }
        Act::Partition(sides) if let [side] = &sides[..] => {
            format!("cut off {}", text::list(side.iter().map(node).collect()))
        }
        Act::Leave(gone) | Act::Remove(gone) => format!("remove {}", node(gone)),
        Act::Join(new) => format!("join {}", node(new)),
        Act::Wipe(wiped) => format!("restart {} empty", node(wiped)),
        Act::Set(change) => text::list(SETTINGS.iter().filter_map(|setting| setting.said(change)).collect()),
        act => label(recording, act),
    })
}

/// Whether an experiment lets an initial member join again.
fn is_return(recording: &Recording, experiment: Performed) -> bool {
    let first = recording.acts().iter().find(|placed| placed.after >= experiment.begins());
    first.is_some_and(|first| recording.setup().founding().any(|node| first.act == Act::Join(node)))
}

fn typed(word: &str) -> String {
    text::typed(&text::clipped(word, LETTERS))
}

/// Keeps what the visitor has typed from being read as Markdown.
fn escaped(title: &str) -> String {
    if ringside_scene::markdown::plain(title) == title {
        return title.to_owned();
    }
    title
        .chars()
        .flat_map(|letter| "\\`*_".contains(letter).then_some('\\').into_iter().chain([letter]))
        .collect()
}
