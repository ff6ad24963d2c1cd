//! Writes the actions of steps.

use super::Writer;
use crate::model::act::{Act, Carried, LinkChange, Matcher, NetworkChange, Operation};
use crate::model::vocabulary::written_level;
use crate::model::workload::Workload;
use crate::support::spelling::write::{Fields, delay, list, quoted, ratio, span};
use ringside_core::{NodeId, Span};

/// The action's key and its value.
pub(super) fn act(writer: &mut Writer<'_>, act: &Act) -> (&'static str, String) {
    let value = match act {
        Act::Operation(operation) => return self::operation(writer, operation),
        Act::Crash(node)
        | Act::Restart(node)
        | Act::Wipe(node)
        | Act::Pause(node)
        | Act::Resume(node)
        | Act::Repair(node)
        | Act::Join(node)
        | Act::Leave(node)
        | Act::Abort(node)
        | Act::Remove(node) => writer.name(*node),
        Act::RestartOld(node) => of_node(writer, *node, "disk", quoted("old")),
        Act::Partition(groups) => {
            list(groups.iter().filter(|group| !group.is_empty()).map(|group| writer.names(group)))
        }
        Act::Link(change) => link(writer, change),
        Act::Heal | Act::Note => "true".to_owned(),
        Act::Hold(matcher) | Act::Release(matcher) => matching(writer, matcher).inline(),
        Act::Drop { matcher, count }
        | Act::Duplicate { matcher, count }
        | Act::Replay { matcher, count }
        | Act::Corrupt { matcher, count } => counted(writer, matcher, *count),
        Act::Workload(load) => workload(load),
        Act::StopWorkloads => quoted("stop"),
        Act::Network(change) => network(change),
        Act::Slow { node, factor } => of_node(writer, *node, "factor", factor.to_string()),
        Act::Skew { node, by } => {
            let size = span(Span::from_micros(by.unsigned_abs()));
            let by = if *by < 0 { size.replacen('"', "\"-", 1) } else { size };
            of_node(writer, *node, "by", by)
        }
        Act::Drift { node, millionths } => {
            of_node(writer, *node, "rate", quoted(&format!("{millionths}ppm")))
        }
        Act::Set(change) => change.to_toml(),
        Act::Replace { dead, new } => {
            format!("{{ dead = {}, new = {} }}", writer.name(*dead), writer.name(*new))
        }
        Act::ToMessage { message, .. } => format!("{{ message = {} }}", message.0),
    };
    (act.name(), value)
}

fn workload(Workload { clients, rate, keys, zipf, reads, lasts, role: _ }: &Workload) -> String {
    let mut fields = Fields::default();
    fields.add("rate", rate.to_string());
    fields.add("for", span(*lasts));
    fields.add_unless(*clients == 1, "clients", || clients.to_string());
    fields.add_unless(*keys == 1, "keys", || keys.to_string());
    fields.add_some("zipf", *zipf, |exponent| format!("{}.{:03}", exponent / 1_000, exponent % 1_000));
    fields.add("reads", ratio(*reads));
    fields.inline()
}

/// A table of a node and one further key.
fn of_node(writer: &Writer<'_>, node: NodeId, key: &'static str, value: String) -> String {
    let mut fields = Fields::default();
    fields.add("node", writer.name(node));
    fields.add(key, value);
    fields.inline()
}

fn operation(writer: &mut Writer<'_>, operation: &Operation) -> (&'static str, String) {
    let Operation { id, client, via, chooses_node, key, kind } = operation;
    let mut fields = Fields::default();
    let named = !writer.is_next_name(id);
    fields.add_unless(!named, "id", || quoted(id));
    fields.add("key", quoted(key.as_str()));
    fields.add_some("value", kind.value(), |value| quoted(value.as_str()));
    fields.add_unless(*chooses_node, "via", || writer.name(*via));
    fields.add_unless(client == "client", "client", || quoted(client));
    fields.add_some(if kind.is_write() { "w" } else { "r" }, kind.level(), written_level);
    match kind.context() {
        Some(Carried::Nothing) => fields.add("context", quoted("none")),
        Some(Carried::Of(op)) => fields.add("context", quoted(op)),
        Some(Carried::Session) | None => {}
    }
    (kind.name(), fields.inline())
}

fn link(writer: &Writer<'_>, LinkChange { from, to, delay: way, loss, cut }: &LinkChange) -> String {
    let mut fields = Fields::default();
    fields.add("from", writer.name(*from));
    fields.add("to", writer.name(*to));
    fields.add_some("delay", way.as_ref(), delay);
    fields.add_some("loss", *loss, ratio);
    fields.add_some("cut", *cut, |cut| cut.to_string());
    fields.inline()
}

fn network(NetworkChange { delay: way, loss, duplicate }: &NetworkChange) -> String {
    let mut fields = Fields::default();
    fields.add_some("delay", way.as_ref(), delay);
    fields.add_some("loss", *loss, ratio);
    fields.add_some("duplicate", *duplicate, ratio);
    fields.inline()
}

fn matching(writer: &Writer<'_>, Matcher { kind, from, to }: &Matcher) -> Fields {
    let mut fields = Fields::default();
    fields.add_some("kind", *kind, |kind| quoted(kind.name()));
    fields.add_some("from", *from, |node| writer.name(node));
    fields.add_some("to", *to, |node| writer.name(node));
    fields
}

fn counted(writer: &Writer<'_>, matcher: &Matcher, count: u32) -> String {
    let mut fields = matching(writer, matcher);
    fields.add_unless(count == 1, "count", || count.to_string());
    fields.inline()
}
