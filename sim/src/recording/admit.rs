//! Validates manual actions.

use super::Recording;
use crate::model::act::Act;
use crate::model::limits::{check_key, check_value};
use crate::model::vocabulary::ConfigChange;
use crate::model::workload::{self, WorkloadRole};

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
        if let Act::Set(change) = act {
            let capacity = change.capacity.unwrap_or(self.trace().capacity_at(self.setup(), position));
            capacity.check(change.apply(&self.trace().config_at(self.setup(), position)).timeout)?;
        }
        if let Act::Workload(load) = act {
            if let WorkloadRole::Limited(capacity) = load.role {
                capacity.check(self.trace().config_at(self.setup(), position).timeout)?;
            }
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
