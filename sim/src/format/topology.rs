//! The nodes of `[cluster]`, and the datacenters and racks that they are in.

use super::step::MemberChanges;
use crate::model::setup::{Centre, Setup};
use crate::support::names::{MAX_NAME, node_name};
use crate::support::spelling::read::{Item, Read, Table, grouped};
use crate::support::spelling::text::{listed, meant, quoted};
use ringside_core::NodeId;
use std::collections::BTreeSet;

const DATACENTERS: &str = "a table such as { east = [\"A\", \"B\"], west = [\"C\"] }";
const NODES: &str = "a list of nodes, such as [\"A\", \"B\"]";

/// Reads the nodes, including those that steps add later, with their racks and datacenters. `placed` has the entries of `tokens`.
pub(super) fn read(
    table: Option<&Table<'_>>,
    placed: &[(usize, Item<'_>)],
    setup: &mut Setup,
    changes: &MemberChanges<'_>,
) -> Read<()> {
    let get = |key| table?.get(key);
    if let Some(item) = get("nodes") {
        setup.names = node_names(&item)?;
    } else if let Some(item) = get("datacenters") {
        name_by_datacenters(&item, setup, changes)?;
    } else {
        name_by_tokens(placed, setup, &changes.joiners)?;
    }
    joiners(&changes.joiners, setup)?;
    if let Some(item) = get("racks") {
        setup.zones = racks(&item, setup)?;
    }
    if let Some(item) = get("datacenters") {
        setup.centres = datacenters(&item, setup)?;
    }
    Ok(())
}

/// Without `nodes` and datacenters, the initial members are the nodes with tokens that no step adds later.
fn name_by_tokens(placed: &[(usize, Item<'_>)], setup: &mut Setup, later: &[Item<'_>]) -> Read<()> {
    let Some((start, first)) = placed.first() else { return Ok(()) };
    setup.names.clear();
    for (start, entry) in placed {
        let name = entry.name();
        if !is_name(name) || name.contains('#') {
            let message = format_args!(
                "{} cannot name a node: a name has 1 to {MAX_NAME} bytes and no \"#\"",
                quoted(name)
            );
            return Err(entry.key_error(*start, message));
        }
        if later.iter().all(|item| item.node_name("").ok() != Some(name)) {
            setup.names.push(name.to_owned());
        }
    }
    if setup.names.is_empty() {
        let message = "every node in \"tokens\" joins later; add one that does not, or list the members as \"nodes\" in [cluster]";
        return Err(first.key_error(*start, message));
    }
    Ok(())
}

/// Without `nodes`, the initial members are the nodes of the datacenters that no step adds later.
fn name_by_datacenters(item: &Item<'_>, setup: &mut Setup, changes: &MemberChanges<'_>) -> Read<()> {
    // A rank such as `cart#1` may stand for any node.
    let may_leave = |name: &str| {
        let mut leavers = changes.leavers.iter().filter_map(|item| item.node_name("").ok());
        leavers.any(|leaver| leaver == name || leaver.contains('#'))
    };
    let later =
        changes.joiners.iter().map(|item| item.node_name("a node's name")).collect::<Read<Vec<&str>>>()?;
    let later: BTreeSet<&str> = ringside_core::order::inserted(later);
    let (mut founders, mut defaults, mut others) = (Vec::new(), 0, false);
    for (_, datacenter) in item.entries(DATACENTERS)? {
        for element in datacenter.list(NODES)? {
            let name = element.node_name("a node's name")?;
            let is_newcomer = later.contains(name) && !may_leave(name);
            defaults += usize::from(setup.node(name).is_some() && !is_newcomer);
            if !later.contains(name) {
                others |= setup.node(name).is_none();
                founders.push(element);
            }
        }
    }
    // If the initial members are exactly the default nodes, they keep their default order, since a run depends on that order.
    if others || defaults < setup.names.len() && !founders.is_empty() {
        setup.names = distinct_names(item, founders)?;
    }
    Ok(())
}

fn node_names(item: &Item<'_>) -> Read<Vec<String>> {
    let most = Setup::MAX_NODES;
    if item.is_number() {
        return Ok((0..item.count(most)?).map(node_name).collect());
    }
    let wanted = format!("a number from 1 to {}, or a list of names", grouped(u64::from(most)));
    distinct_names(item, item.list(&wanted)?)
}

fn distinct_names(item: &Item<'_>, elements: Vec<Item<'_>>) -> Read<Vec<String>> {
    let most = Setup::MAX_NODES;
    if elements.is_empty() || elements.len() > most as usize {
        let most = grouped(u64::from(most));
        return Err(item.error(format_args!("a cluster has 1 to {most} nodes, not {}", elements.len())));
    }
    let mut seen = BTreeSet::new();
    let mut names = Vec::new();
    for element in elements {
        let name = element.short_node_name(MAX_NAME)?;
        check_name(&element, name)?;
        if !seen.insert(name) {
            return Err(
                element.error(format_args!("two nodes are named {}; every name is used once", quoted(name)))
            );
        }
        names.push(name.to_owned());
    }
    Ok(names)
}

/// Adds the nodes that join later, in the order of the steps, after the initial ones.
pub(super) fn joiners(items: &[Item<'_>], setup: &mut Setup) -> Read<()> {
    for item in items {
        let name = item.short_node_name(MAX_NAME)?;
        if name.contains('#') || setup.names.iter().any(|known| known == name) {
            continue;
        }
        check_name(item, name)?;
        if setup.names.len() >= Setup::MAX_NODES as usize {
            let most = grouped(u64::from(Setup::MAX_NODES));
            return Err(item.error(format_args!(
                "node {} exceeds the limit of {most} nodes, which includes those that join later",
                quoted(name)
            )));
        }
        setup.names.push(name.to_owned());
        setup.joiners += 1;
    }
    Ok(())
}

fn check_name(item: &Item<'_>, name: &str) -> Read<()> {
    let odd = |letter: char| letter == '#' || letter.is_control();
    if name.trim().is_empty() || name.contains(odd) {
        return Err(item.error(format_args!(
            "{} cannot name a node: a name is visible and has no \"#\", which stands for a place on a key's walk",
            quoted(name)
        )));
    }
    Ok(())
}

/// The datacenters, in file order. Each node is in one of them.
fn datacenters(item: &Item<'_>, setup: &Setup) -> Read<Vec<Centre>> {
    let mut of: Vec<Option<usize>> = vec![None; setup.names.len()];
    let mut centres: Vec<Centre> = Vec::new();
    for (start, centre) in item.entries(DATACENTERS)? {
        let name = centre.name();
        if !is_name(name) {
            return Err(centre.key_error(start, "a datacenter has a name, such as east"));
        }
        if setup.node(name).is_some() {
            let name = quoted(name);
            return Err(
                centre.key_error(start, format_args!("{name} is a node; a datacenter needs another name"))
            );
        }
        let mut nodes = Vec::new();
        for element in centre.list(NODES)? {
            let node = listed_node(&element, setup)?;
            if let Some(other) = of[node.index()].replace(centres.len()) {
                let other = centres.get(other).map_or(name, |centre| &centre.name);
                let name = setup.name(node);
                return Err(element
                    .error(format_args!("node {name} is in {other} already; a node is in one datacenter")));
            }
            nodes.push(node);
        }
        nodes.sort_unstable();
        centres.push(Centre { name: name.to_owned(), nodes, copies: 0 });
    }
    if centres.is_empty() {
        return Err(
            item.error(format_args!("this names no datacenter: write {DATACENTERS}, or leave it out"))
        );
    }
    if let Some(node) = setup.nodes().find(|node| of[node.index()].is_none()) {
        let name = setup.name(node);
        return Err(item.error(format_args!("node {name} is in no datacenter; add it to one of them")));
    }
    Ok(centres)
}

fn listed_node(item: &Item<'_>, setup: &Setup) -> Read<NodeId> {
    let name = item.node_name("a node's name, such as \"A\"")?;
    setup.node(name).ok_or_else(|| {
        item.error(format_args!("there is no node {}; {}", quoted(name), known_nodes(name, setup)))
    })
}

/// The node that an entry of the table `key` is named after; an error if there is none. The name begins at byte `start`.
pub(super) fn check_known(entry: &Item<'_>, start: usize, key: &str, setup: &Setup) -> Read<NodeId> {
    setup.node(entry.name()).ok_or_else(|| {
        let (name, known) = (quoted(entry.name()), known_nodes(entry.name(), setup));
        entry.key_error(start, format_args!("\"{key}\" names {name}, which is not a node; {known}"))
    })
}

/// Lists the nodes, and suggests the one closest to an unknown name.
fn known_nodes(unknown: &str, setup: &Setup) -> String {
    let names = || setup.names.iter().map(String::as_str);
    let hint = meant(unknown, names()).map(|name| format!("; did you mean \"{name}\"?")).unwrap_or_default();
    format!("the nodes are {}{hint}", listed(names()))
}

/// The rack of each node that is listed, from `node = "rack"` or `rack = [nodes]`. All other nodes share one more rack.
fn racks(item: &Item<'_>, setup: &Setup) -> Read<Vec<(NodeId, String)>> {
    const NAME: &str = "a rack's name, such as \"r1\"";
    let mut racks: Vec<Option<&str>> = vec![None; setup.names.len()];
    for (start, entry) in item.entries("a table such as { A = \"r1\" } or { r1 = [\"A\", \"B\"] }")? {
        let rack = if entry.is_list() { entry.name() } else { entry.string(NAME)? };
        if !is_name(rack) {
            return Err(
                entry.error(format_args!("{} is not {NAME}, of at most {MAX_NAME} bytes", quoted(rack)))
            );
        }
        let mut place = |node: NodeId, at: &Item<'_>| match racks[node.index()].replace(rack) {
            Some(other) => {
                Err(at.error(format_args!("node {} is in rack {other} already", setup.name(node))))
            }
            None => Ok(()),
        };
        if entry.is_list() {
            for element in entry.list(NODES)? {
                place(listed_node(&element, setup)?, &element)?;
            }
        } else {
            place(check_known(&entry, start, item.spelt(), setup)?, &entry)?;
        }
    }
    Ok(setup.nodes().zip(racks).filter_map(|(node, rack)| Some((node, rack?.to_owned()))).collect())
}

fn is_name(name: &str) -> bool {
    !name.trim().is_empty() && name.len() <= MAX_NAME && !name.contains(char::is_control)
}
