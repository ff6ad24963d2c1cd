//! Checks of keys, values, nodes and expectations that apply equally to scenario files, links and manual actions.

use super::scenario::Expected;
use super::setup::Setup;
use ringside_core::{Key, NodeId, Value};

/// Checks a key: it is not empty and has at most [`Key::MAX_BYTES`] bytes.
///
/// # Errors
/// A sentence for the person who typed it.
pub fn check_key(text: &str) -> Result<(), String> {
    match text.len() {
        0 => Err("a key has at least one character".to_owned()),
        bytes if bytes > Key::MAX_BYTES => {
            Err(format!("a key has at most {} bytes; this one has {bytes}", Key::MAX_BYTES))
        }
        _ => Ok(()),
    }
}

/// Checks a value: it has at most [`Value::MAX_BYTES`] bytes.
///
/// # Errors
/// A sentence for the person who typed it.
pub fn check_value(text: &str) -> Result<(), String> {
    if text.len() > Value::MAX_BYTES {
        return Err(format!("a value has at most {} bytes; this one has {}", Value::MAX_BYTES, text.len()));
    }
    Ok(())
}

/// Checks that a node is one of the setup's. The error is a clause.
pub(crate) fn check_node(node: NodeId, setup: &Setup) -> Result<(), String> {
    if node.index() < setup.names.len() {
        Ok(())
    } else {
        Err("it names a node that does not exist".to_owned())
    }
}

/// Checks that an expectation names only nodes of the setup, a valid key, and an operation that is `known`. The error is a clause.
pub(crate) fn check_expected(
    what: &Expected,
    setup: &Setup,
    known: &dyn Fn(&str) -> bool,
) -> Result<(), String> {
    match what {
        Expected::Operation { id, .. } if !known(id) => {
            Err("an expectation is about an operation that does not exist".to_owned())
        }
        Expected::Operation { replies, hinted, .. } => {
            let holders = hinted.iter().flatten().flat_map(|hinted| [hinted.holder, hinted.owner]);
            replies.iter().flatten().copied().chain(holders).try_for_each(|node| check_node(node, setup))
        }
        Expected::Stored { key, node, .. } => check_key(key.as_str()).and_then(|()| check_node(*node, setup)),
        Expected::Claim { .. } | Expected::Hints(_) => Ok(()),
    }
}
