//! Resolves references to nodes: by name, or by rank in a key's preference order on the initial ring.

use crate::model::setup::Setup;
use crate::support::spelling::read::{Item, Read};
use crate::support::spelling::text::{listed, meant, quoted};
use ringside_core::order::inserted;
use ringside_core::{Key, NodeId, Ring};
use std::cell::OnceCell;
use std::collections::BTreeMap;

/// Finds nodes in a cluster.
pub(super) struct Nodes<'s> {
    setup: &'s Setup,
    by_name: BTreeMap<&'s str, NodeId>,
    /// Built on first use, since a big ring takes a while.
    ring: OnceCell<Ring>,
}

impl<'s> Nodes<'s> {
    pub(super) fn new(setup: &'s Setup) -> Self {
        let by_name = inserted(setup.nodes().map(|node| (setup.name(node), node)));
        Self { setup, by_name, ring: OnceCell::new() }
    }

    /// The number of nodes.
    pub(super) fn len(&self) -> usize {
        self.setup.names.len()
    }

    /// The first node of the key's preference list.
    pub(super) fn first_of(&self, key: &Key) -> NodeId {
        self.nth_of(key, 1).expect("a cluster has a node, and every walk meets it")
    }

    /// The node that a name, or `KEY#PLACE`, stands for.
    pub(super) fn resolve(&self, item: &Item<'_>) -> Read<NodeId> {
        self.find(item, None)
    }

    /// As `resolve`, but `#PLACE` without a key is also accepted, and means that rank in the preference order of `key`.
    pub(super) fn resolve_for(&self, item: &Item<'_>, key: &Key) -> Read<NodeId> {
        self.find(item, Some(key))
    }

    fn find(&self, item: &Item<'_>, own: Option<&Key>) -> Read<NodeId> {
        let text =
            item.node_name("a node's name, such as \"A\", or a place on a key's walk, such as \"cart#1\"")?;
        if let Some(node) = self.by_name.get(text) {
            return Ok(*node);
        }
        let Some((key, place)) = text.rsplit_once('#') else { return Err(self.no_such_node(item, text)) };
        let key = if key.is_empty() { own.map_or("", Key::as_str) } else { key };
        if key.is_empty() {
            let text = quoted(text);
            return Err(item.error(format_args!(
                "{text} names a place but no key: write the key before the #, such as \"cart#{place}\""
            )));
        }
        let nth = place.parse().ok().filter(|_| place.bytes().all(|byte| byte.is_ascii_digit()));
        let node =
            nth.filter(|_| key.len() <= Key::MAX_BYTES).and_then(|nth| self.nth_of(&Key::new(key), nth));
        node.ok_or_else(|| {
            let (text, nodes) = (quoted(text), self.setup.founding().count());
            item.error(format_args!("{text} does not name a node: places go from #1 to #{nodes}"))
        })
    }

    /// The nodes that a name stands for: one, or all of a datacenter or a zone.
    pub(super) fn resolve_group(&self, item: &Item<'_>) -> Read<Vec<NodeId>> {
        let group = item.node_name("a node's name, such as \"A\"").map(|name| self.setup.group(name))?;
        if group.is_empty() { self.resolve(item).map(|node| vec![node]) } else { Ok(group) }
    }

    /// Reads a list of nodes and sorts it. Refuses a node that is listed twice.
    pub(super) fn resolve_all(&self, item: &Item<'_>, wanted: &str) -> Read<Vec<NodeId>> {
        let mut nodes = Vec::new();
        for element in item.list(wanted)? {
            let node = self.resolve(&element)?;
            if nodes.contains(&node) {
                let name = self.setup.name(node);
                return Err(element.error(format_args!("node {name} is in this list already")));
            }
            nodes.push(node);
        }
        nodes.sort_unstable();
        Ok(nodes)
    }

    /// The name of a node.
    pub(super) fn name(&self, node: NodeId) -> &'s str {
        self.setup.name(node)
    }

    fn nth_of(&self, key: &Key, nth: usize) -> Option<NodeId> {
        let ring = self.ring.get_or_init(|| self.setup.ring());
        ring.walk(ring.position(key)).nth(nth.checked_sub(1)?).map(|token| token.node)
    }

    fn no_such_node(&self, item: &Item<'_>, text: &str) -> crate::support::spelling::ScenarioError {
        let names = || self.setup.names.iter().map(String::as_str);
        let hint = meant(text, names()).map(|name| format!("; did you mean \"{name}\"?")).unwrap_or_default();
        item.error(format_args!("there is no node {}; the nodes are {}{hint}", quoted(text), listed(names())))
    }
}
