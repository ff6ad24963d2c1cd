//! Parses the actions of steps.

use super::nodes::Nodes;
use super::ops::Ops;
use super::{cluster, fault, load, network, schema};
use crate::model::act::{Act, Carried, Deed, LinkChange, Matcher, Operation, OperationKind};
use crate::model::references::MessageId;
use crate::model::vocabulary::{level, names};
use crate::support::spelling::read::{Item, Read, Table};
use crate::support::spelling::text::{listed, meant, quoted, same_word};
use ringside_core::{Key, Kind, NodeId, Value};

/// The most messages that one `drop`, `duplicate` or `corrupt` takes.
pub(crate) const MAX_COUNT: u32 = 1_000_000;

/// The nodes and operations that a step may name.
pub(super) struct Scope<'a> {
    pub(super) nodes: &'a Nodes<'a>,
    pub(super) ops: &'a Ops,
}

/// The table of an action, with the keys that this action knows.
pub(super) fn table<'t>(item: &Item<'t>) -> Read<Table<'t>> {
    let action = schema::actions().into_iter().find(|action| action.name == item.name());
    let (keys, example) =
        action.map(|action| (names(&action.shape.keys()), action.example)).unwrap_or_default();
    item.table(&keys, format_args!("a table such as {example}"))
}

/// Reads an action. If it names a datacenter or a zone, it yields one [`Act`] for each node there.
pub(super) fn acts(item: &Item<'_>, known: &Scope<'_>, id: Option<&str>) -> Read<Vec<Act>> {
    let each = |act: fn(NodeId) -> Act| {
        known.nodes.resolve_group(item).map(|nodes| nodes.into_iter().map(act).collect())
    };
    match item.name() {
        "crash" => each(Act::Crash),
        "restart" if !item.is_table() => each(Act::Restart),
        "pause" => each(Act::Pause),
        "resume" => each(Act::Resume),
        "link" => Ok(links(item, known.nodes)?.into_iter().map(Act::Link).collect()),
        _ => act(item, known, id).map(|act| vec![act]),
    }
}

/// Reads an action that yields exactly one [`Act`]. `id` is the operation's name if the action is an operation.
fn act(item: &Item<'_>, known: &Scope<'_>, id: Option<&str>) -> Read<Act> {
    if let Some(id) = id {
        return operation(item, known, id).map(Act::Operation);
    }
    if let Some(act) = to_message(item)? {
        return Ok(act);
    }
    match item.name() {
        "restart" => restart(item, known.nodes),
        "wipe" => known.nodes.resolve(item).map(Act::Wipe),
        "partition" => partition(item, known.nodes).map(Act::Partition),
        "heal" => item.only_true().map(|()| Act::Heal),
        "hold" => matcher(&table(item)?, known.nodes).map(Act::Hold),
        "release" => matcher(&table(item)?, known.nodes).map(Act::Release),
        "drop" | "duplicate" | "replay" | "corrupt" => counted(item, known.nodes),
        "repair" => known.nodes.resolve(item).map(Act::Repair),
        "workload" if load::stops(item)? => Ok(Act::StopWorkloads),
        "workload" => load::workload(item).map(Act::Workload),
        "network" => network::change(item).map(Act::Network),
        "slow" => fault::slow(item, known.nodes),
        "skew" => fault::skew(item, known.nodes),
        "drift" => fault::drift(item, known.nodes),
        "join" => known.nodes.resolve(item).map(Act::Join),
        "leave" => known.nodes.resolve(item).map(Act::Leave),
        "abort" => known.nodes.resolve(item).map(Act::Abort),
        "replace" => replace(item, known.nodes),
        "remove" => known.nodes.resolve(item).map(Act::Remove),
        "set" => cluster::change(item).map(Act::Set),
        _ => item.only_true().map(|()| Act::Note),
    }
}

fn operation(item: &Item<'_>, known: &Scope<'_>, id: &str) -> Read<Operation> {
    let table = table(item)?;
    let (key_example, value_example) = (("key", "\"cart\""), ("value", "\"milk\""));
    let (key_item, value) = if item.name() == "put" {
        table.need_all([key_example, value_example]).map(|[key, value]| (key, Some(value)))?
    } else {
        table.need_all([key_example]).map(|[key]| (key, None))?
    };
    let key = key(&key_item)?;
    let context = || table.get("context").map_or(Ok(Carried::Session), |item| carried(&item, known.ops));
    let kind = match value {
        Some(value) => {
            let value = value.short_content("a text, such as \"milk\"", Value::MAX_BYTES)?;
            OperationKind::Put { value: Value::new(value), context: context()? }
        }
        None if item.name() == "delete" => OperationKind::Delete { context: context()? },
        None => OperationKind::Get,
    };
    let client = table.get("client").map_or(Ok("client"), |item| item.label())?;
    let via = match table.get("via") {
        Some(item) => known.nodes.resolve_for(&item, &key)?,
        None => known.nodes.first_of(&key),
    };
    let kind = match table.get(if kind.is_write() { "w" } else { "r" }) {
        Some(item) => kind.at(level(&item)?),
        None => kind,
    };
    let chooses_node = table.get("via").is_none();
    Ok(Operation { id: id.to_owned(), client: client.to_owned(), via, chooses_node, key, kind })
}

/// Reads a key of the store.
pub(super) fn key(item: &Item<'_>) -> Read<Key> {
    let text = item.short_content("a text, such as \"cart\"", Key::MAX_BYTES)?;
    if text.is_empty() {
        return Err(item.error("a key has at least one character, such as \"cart\""));
    }
    Ok(Key::new(text))
}

fn carried(item: &Item<'_>, ops: &Ops) -> Read<Carried> {
    let text = item.string("\"none\", or an operation's id")?;
    let op = ops.resolve(item);
    if text == "none" || (op.is_err() && same_word(text, "none")) {
        return Ok(Carried::Nothing);
    }
    op.map(|(op, _)| Carried::Of(op))
}

fn restart(item: &Item<'_>, nodes: &Nodes<'_>) -> Read<Act> {
    let table = table(item)?;
    let node = nodes.resolve(&table.need("node", "\"A\"")?)?;
    let disks = [("kept", Act::Restart as fn(NodeId) -> Act), ("old", Act::RestartOld), ("empty", Act::Wipe)];
    let on = table.get("disk").map_or(Ok(disks[0].1), |item| item.choice(&disks))?;
    Ok(on(node))
}

/// The keys `dead` and `new` of a `replace`.
pub(super) fn replaced<'t>(item: &Item<'t>) -> Read<[Item<'t>; 2]> {
    table(item)?.need_all([("dead", "\"B\""), ("new", "\"F\"")])
}

fn replace(item: &Item<'_>, nodes: &Nodes<'_>) -> Read<Act> {
    let [dead, new_item] = replaced(item)?;
    let (dead, new) = (nodes.resolve(&dead)?, nodes.resolve(&new_item)?);
    if dead == new {
        return Err(
            new_item.error("a node cannot take its own place; to start it on an empty disk, write wipe")
        );
    }
    Ok(Act::Replace { dead, new })
}

fn partition(item: &Item<'_>, nodes: &Nodes<'_>) -> Read<Vec<Vec<NodeId>>> {
    const WANTED: &str = "a list of groups, such as [[\"A\", \"D\"], [\"B\", \"C\"]]";
    let mut taken = vec![false; nodes.len()];
    let mut groups = Vec::new();
    for group in item.list(WANTED)? {
        let mut members = Vec::new();
        for element in group.list(WANTED)? {
            for node in nodes.resolve_group(&element)? {
                if std::mem::replace(&mut taken[node.index()], true) {
                    let name = nodes.name(node);
                    return Err(element
                        .error(format_args!("node {name} is in a group already; a node is in one group")));
                }
                members.push(node);
            }
        }
        if members.is_empty() {
            return Err(group.error("a group needs a node; leave the group out"));
        }
        members.sort_unstable();
        groups.push(members);
    }
    if groups.is_empty() {
        return Err(item.error("\"partition\" needs a group; to end a partition, write heal = true"));
    }
    Ok(groups)
}

/// The changes of all links from one node or group to another one.
fn links(item: &Item<'_>, nodes: &Nodes<'_>) -> Read<Vec<LinkChange>> {
    let table = table(item)?;
    let [from, to_item] = table.need_all([("from", "\"A\""), ("to", "\"B\"")])?;
    let from = nodes.resolve_group(&from)?;
    let to = nodes.resolve_group(&to_item)?;
    let pairs = from.iter().flat_map(|from| to.iter().map(|to| (*from, *to)));
    let pairs: Vec<(NodeId, NodeId)> = pairs.filter(|(from, to)| from != to).collect();
    if pairs.is_empty() {
        return Err(to_item.error("a node has no link to itself: \"from\" and \"to\" must differ"));
    }
    let delay = table.get("delay").map(|item| network::delay(&item)).transpose()?;
    let loss = table.get("loss").map(|item| item.ratio()).transpose()?;
    let cut = table.get("cut").map(|item| item.boolean()).transpose()?;
    if delay.is_none() && loss.is_none() && cut.is_none() {
        return Err(
            table.error("\"link\" changes nothing: give it delay = \"20ms\", loss = \"1%\" or cut = true")
        );
    }
    Ok(pairs.into_iter().map(|(from, to)| LinkChange { from, to, delay, loss, cut }).collect())
}

/// Reads an action on one message, given by its number. `None` for every other action.
fn to_message(item: &Item<'_>) -> Read<Option<Act>> {
    const WANTED: &str = "a message's number, such as { message = 17 }";
    let Some(deed) = Deed::ALL.into_iter().find(|deed| deed.name() == item.name()) else { return Ok(None) };
    let numbered =
        || item.entries("").is_ok_and(|keys| keys.iter().any(|(_, key)| same_word(key.name(), "message")));
    if deed != Deed::Deliver && !numbered() {
        return Ok(None);
    }
    let number = item.table(&["message"], WANTED)?.need("message", "17")?.count_or_none(u32::MAX)?;
    Ok(Some(Act::ToMessage { message: MessageId(number), deed }))
}

/// Reads an action on a limited number of matching messages.
fn counted(item: &Item<'_>, nodes: &Nodes<'_>) -> Read<Act> {
    let table = table(item)?;
    let replays = item.name() == "replay";
    let most = if replays { Act::MAX_REPLAYED } else { MAX_COUNT };
    let count = table.get("count").map_or(Ok(1), |item| item.count(most))?;
    let matcher = matcher(&table, nodes)?;
    Ok(match item.name() {
        "drop" => Act::Drop { matcher, count },
        "duplicate" => Act::Duplicate { matcher, count },
        "replay" => Act::Replay { matcher, count },
        _ => Act::Corrupt { matcher, count },
    })
}

fn matcher(table: &Table<'_>, nodes: &Nodes<'_>) -> Read<Matcher> {
    let node = |name: &'static str| table.get(name).map(|item| nodes.resolve(&item)).transpose();
    let kind = table.get("kind").map(|item| kind(&item)).transpose()?;
    Ok(Matcher { kind, from: node("from")?, to: node("to")? })
}

fn kind(item: &Item<'_>) -> Read<Kind> {
    let text = item.string("a message kind, such as \"write\"")?;
    if let Some(kind) = Kind::ALL.into_iter().find(|kind| same_word(text, kind.name())) {
        return Ok(kind);
    }
    let names = || Kind::ALL.into_iter().map(Kind::name);
    let hint = meant(text, names()).map(|name| format!("; did you mean \"{name}\"?")).unwrap_or_default();
    let all = listed(names().collect::<Vec<_>>().into_iter());
    Err(item.error(format_args!("there are no {} messages; the kinds are {all}{hint}", quoted(text))))
}
