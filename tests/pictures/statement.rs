//! A sentence of a figure, and the reading of the run that it is checked against.

use ringside_core::{Key, NodeId};
use ringside_sim::Op;

use super::reading::{Reading, shows, value};

/// What a sentence is about.
pub(crate) struct Subject<'a> {
    pub(crate) reading: &'a Reading<'a>,
    pub(crate) op: Option<&'a Op>,
    pub(crate) key: Option<&'a Key>,
    /// The right side of a comparison, at its moment.
    pub(crate) other: Option<&'a Reading<'a>>,
}

/// A kind of sentence, with `{}` for its variable parts, and whether such a sentence is true. `None` means that it names
/// something that does not exist.
pub(crate) type Rule = (&'static str, fn(&Subject<'_>, &[&str]) -> Option<bool>);

/// The variable parts of a sentence, each as short as possible; `None` if it is of another kind.
pub(crate) fn parts<'s>(pattern: &str, sentence: &'s str) -> Option<Vec<&'s str>> {
    // Nearly every pattern fails here, before the costly split.
    let mismatches = |(own, other): &(u8, u8)| own != other || matches!(own, b'{' | b'}');
    let fits = |mismatch| matches!(mismatch, None | Some((b'{' | b'}', _)));
    if !fits(pattern.bytes().zip(sentence.bytes()).find(mismatches))
        || !fits(pattern.bytes().rev().zip(sentence.bytes().rev()).find(mismatches))
    {
        return None;
    }
    let pieces: Vec<&str> = pattern.split("{}").collect();
    let [first, between @ .., last] = &pieces[..] else { return (pattern == sentence).then(Vec::new) };
    let (mut rest, mut parts) = (sentence.strip_circumfix(first, last)?, Vec::new());
    for piece in between {
        let is_unquoted = |at: &usize| rest[..*at].matches(['“', '”']).count().is_multiple_of(2);
        let at = rest.match_indices(piece).map(|(at, _)| at).find(is_unquoted)?;
        parts.push(&rest[..at]);
        rest = &rest[at + piece.len()..];
    }
    parts.push(rest);
    Some(parts)
}

/// The items of `a, “b, c” and d`.
pub(crate) fn items(list: &str) -> Vec<String> {
    let quoted = list.split(['“', '”']).enumerate();
    let marked: String = quoted
        .map(
            |(at, part)| {
                if at % 2 == 0 { part.replace(", ", "\n").replace(" and ", "\n") } else { part.to_owned() }
            },
        )
        .collect();
    marked.lines().map(str::to_owned).collect()
}

impl<'a> Subject<'a> {
    pub(crate) fn node(&self, name: &str) -> Option<NodeId> {
        let setup = self.reading.run.setup();
        setup.nodes().find(|node| setup.name(*node) == name)
    }

    /// Whether a test holds for all nodes of a list. A mere number of nodes names none.
    pub(crate) fn all(&self, list: &str, test: impl Fn(NodeId) -> bool) -> Option<bool> {
        let nodes: Option<Vec<NodeId>> = items(list).iter().map(|name| self.node(name)).collect();
        if list.ends_with(" nodes") { Some(true) } else { Some(nodes?.into_iter().all(test)) }
    }

    /// Whether a list names exactly these nodes, or gives their number.
    pub(crate) fn are(&self, list: &str, nodes: &[NodeId]) -> Option<bool> {
        let count =
            list.strip_suffix(" nodes").map_or(Some(items(list).len()), |count| count.parse().ok())?;
        Some(count == nodes.len() && self.all(list, |node| nodes.contains(&node))?)
    }

    /// The writes of any key that fit a value as it is shown, or `the delete`.
    pub(crate) fn writes(&self, shown: &str) -> Vec<&'a Op> {
        let fits = |write: &&Op| value(write).map_or(shown == "the delete", |value| shows(shown, value));
        self.reading.run.trace().ops().iter().filter(|op| op.dot.is_some()).filter(fits).collect()
    }

    /// The one write of the key that has this value. A cut value that could be two of them is none.
    pub(crate) fn write(&self, shown: &str) -> Option<&'a Op> {
        let mut writes = self.reading.writes(self.key?);
        if shown == "the delete" {
            return writes.into_iter().rfind(|write| value(write).is_none());
        }
        writes.retain(|write| value(write).is_some_and(|value| shows(shown, value)));
        writes.pop().filter(|_| writes.is_empty())
    }
}

/// Whether a list has exactly the values of these writes, or gives their number. It may list tombstones as `deleted`.
pub(crate) fn lists(list: &str, writes: &[&Op]) -> bool {
    let values: Vec<&str> = writes.iter().filter_map(|write| value(write)).collect();
    if let Some((count, rest)) = list.split_once(" siblings") {
        return count.parse() == Ok(values.len())
            && rest.strip_prefix(": ").is_none_or(|rest| lists(rest, writes));
    }
    let mut items = items(list);
    items.retain(|item| !["nothing", "not found", "deleted"].contains(&item.as_str()));
    items.len() == values.len() && values.iter().all(|value| items.iter().any(|item| shows(item, value)))
}
