//! Relabels the trace of a close-up.

use super::{Origin, Trace, What};
use crate::model::act::Act;
use crate::model::workload::Workload;
use crate::support::growing::Growing;
use ringside_core::RequestId;
use std::collections::{BTreeMap, BTreeSet};

impl Trace {
    /// Turns the shown requests into actions, and all others into those of a workload.
    pub(crate) fn relabel(&mut self, is_shown: &dyn Fn(RequestId) -> bool) {
        let own = self.ops().iter().filter(|op| !op.is_of_workload());
        let taken: BTreeSet<String> = own.map(|op| op.client.clone()).collect();
        let mut unused =
            (1_u64..).map(|number| format!("client {number}")).filter(|name| !taken.contains(name));
        let mut names: BTreeMap<String, String> = BTreeMap::new();
        self.acts.clear();
        for position in 1..=self.events.len() as u64 {
            let Some(event) = self.events.get_mut(position - 1) else { break };
            if let What::Asked(_, request) | What::Act { request: Some(request), .. } = event.what
                && let Some(op) = self.ops.get_mut(request.0)
            {
                let mut operation = match &event.what {
                    What::Asked(operation, _) => (**operation).clone(),
                    What::Act { act, .. } if let Act::Operation(operation) = &**act => operation.clone(),
                    _ => continue,
                };
                if Workload::is_client(&op.client) {
                    let name = names.entry(std::mem::take(&mut op.client));
                    op.client.clone_from(name.or_insert_with(|| unused.next().unwrap_or_default()));
                    operation.client.clone_from(&op.client);
                }
                if is_shown(request) && op.is_of_workload() {
                    op.origin = Origin::Scripted;
                    self.acted.insert(position, vec![op.via; event.notes.len()]);
                    let act = Box::new(Act::Operation(operation));
                    event.what = What::Act { step: None, act, request: Some(request) };
                } else if !is_shown(request) {
                    op.origin = Origin::Workload;
                    event.what = What::Asked(operation.into(), request);
                }
            }
            if matches!(event.act(), Some(act) if !matches!(act, Act::Workload(_) | Act::StopWorkloads)) {
                self.acts.push(position);
            }
        }
        let mut lost = Growing::default();
        let is_kept = |id: &&_| self.message(**id).envelope.message.request().is_none_or(is_shown);
        self.lost().iter().filter(is_kept).for_each(|id| lost.push(*id));
        self.lost = lost;
    }
}
