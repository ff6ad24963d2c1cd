//! Validates manual actions.

use super::Recording;
use crate::act::{Act, ConfigChange};
use crate::workload;
use ringside_core::{Key, Value};

impl Recording {
    /// Checks whether an action is allowed at this position. The error is a sentence that says why not.
    pub(super) fn admit(&self, position: u64, act: &Act) -> Result<(), String> {
        let count = self.setup().names.len();
        for node in act.nodes() {
            if node.index() >= count {
                return Err(format!("there is no node number {}; the cluster has {count}", node.0));
            }
        }
        if let Act::Set(ConfigChange { n: Some(n), .. }) = act
            && !self.setup().centres.is_empty()
            && *n != self.setup().config.n
        {
            return Err("the replicas per datacenter cannot change while the cluster runs".to_owned());
        }
        if let Act::Workload(load) = act {
            return load.check().map_err(|(name, why)| format!("\"{name}\": {why}"));
        }
        let Act::Operation(operation) = act else { return Ok(()) };
        if workload::parse_name(&operation.id).is_some() {
            return Err(format!("the name \"{}\" is reserved for workload requests", operation.id));
        }
        if self.operations(position).any(|other| other.id == operation.id) {
            return Err(format!("the name \"{}\" is taken by another operation", operation.id));
        }
        check_key(operation.key.as_str())?;
        operation.kind.value().map_or(Ok(()), |value| check_value(value.as_str()))
    }
}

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
