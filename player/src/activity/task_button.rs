//! The labels of a task's buttons. Each is an instruction that says what a press does.

use crate::run::label;
use ringside_core::{NodeId, Span};
use ringside_scene::text;
use ringside_sim::vocabulary::SETTINGS;
use ringside_sim::{Act, LinkChange, Operation, Recording};

/// The most letters of a value on a button.
const LETTERS: usize = 24;

/// The label of the button for one action of a task.
pub(crate) fn task_button(recording: &Recording, act: &Act) -> String {
    text::capital(&instruction(recording, act))
}

#[expect(
    clippy::wildcard_enum_match_arm,
    reason = "the labels of the other actions are instructions already"
)]
fn instruction(recording: &Recording, act: &Act) -> String {
    let name = |node: &NodeId| recording.setup().name(*node);
    match act {
        Act::Operation(Operation { via, key, kind, client, .. }) => {
            let value = kind.value().map(|value| format!(" = {}", text::clipped(value.as_str(), LETTERS)));
            format!("{} {key}{} as {client} via {}", kind.name(), value.unwrap_or_default(), name(via))
        }
        Act::Set(change) => {
            format!(
                "switch to {}",
                text::list(SETTINGS.iter().filter_map(|setting| setting.said(change)).collect())
            )
        }
        Act::Hold(matcher)
        | Act::Release(matcher)
        | Act::Drop { matcher, .. }
        | Act::Duplicate { matcher, .. } => {
            let end = |word, node: Option<NodeId>| {
                node.map(|node| format!(" {word} {}", name(&node))).unwrap_or_default()
            };
            let kind = matcher.kind.map(|kind| format!(" {}", text::kind(kind))).unwrap_or_default();
            format!("{}{kind} messages{}{}", act.name(), end("from", matcher.from), end("to", matcher.to))
        }
        Act::Link(LinkChange { from, to, cut, .. }) => {
            let verb = cut.map_or("change", |is_cut| if is_cut { "cut" } else { "restore" });
            format!("{verb} the link from {} to {}", name(from), name(to))
        }
        Act::Skew { node, by } => {
            let direction = if *by < 0 { "back" } else { "ahead" };
            format!("set {}’s clock {} {direction}", name(node), Span::from_micros(by.unsigned_abs()))
        }
        Act::Drift { node, .. } => format!("change the rate of {}’s clock", name(node)),
        Act::Join(node) => format!("add {}", name(node)),
        Act::Leave(node) => format!("let {} leave", name(node)),
        Act::Remove(node) => format!("remove {}", name(node)),
        Act::Replace { dead, new } => format!("replace {} with {}", name(dead), name(new)),
        Act::Abort(node) => format!("abort the change of {}", name(node)),
        Act::Network(_) => "change the network".to_owned(),
        Act::Workload(_) => "start the workload".to_owned(),
        Act::StopWorkloads => "stop the workloads".to_owned(),
        Act::Corrupt { .. } => "corrupt messages".to_owned(),
        _ => label(recording, act),
    }
}
