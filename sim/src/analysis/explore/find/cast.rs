//! The key, values and clients with which a counterexample is told.

use super::draw::CLIENTS;
use super::plan::KEY;
use crate::history::trace::{OpKind, Trace};
use crate::model::act::{Act, OperationKind};
use crate::model::scenario::Step;
use ringside_core::{Key, Value};

const VALUES: [&str; 4] = ["milk", "eggs", "bread", "tea"];

/// The key, values and client names of a user's scenario, reused in a counterexample so that its reader recognises them. The
/// default has no values or clients, and a shopping cart example is used instead.
#[derive(Clone, Debug)]
pub(super) struct Cast {
    pub(super) key: Key,
    values: Vec<Value>,
    clients: Vec<String>,
}

impl Default for Cast {
    fn default() -> Self {
        Self { key: Key::new(KEY), values: Vec::new(), clients: Vec::new() }
    }
}

impl Cast {
    /// The key of a run's first request, with its values and clients.
    pub(super) fn of(trace: &Trace) -> Self {
        let Some(first) = trace.requests().first() else { return Self::default() };
        let mut cast = Self { key: first.key.clone(), ..Self::default() };
        for op in trace.ops().iter().filter(|op| op.key == first.key) {
            if let OpKind::Put(value) = &op.kind
                && !cast.values.contains(value)
            {
                cast.values.push(value.clone());
            }
            if !op.is_preloaded() && !op.is_of_workload() && !cast.clients.contains(&op.client) {
                cast.clients.push(op.client.clone());
            }
        }
        cast
    }

    /// Gives the requests their key, values and clients. The scenario's own values and clients are used only if there are enough
    /// of them.
    pub(super) fn assign(&self, steps: &mut [Step]) {
        let mut requests: Vec<_> = steps
            .iter_mut()
            .filter_map(|step| if let Act::Operation(request) = &mut step.act { Some(request) } else { None })
            .collect();
        let role = |client: &str| CLIENTS.iter().position(|known| *known == client);
        let has_clients =
            requests.iter().all(|it| role(&it.client).is_some_and(|at| at < self.clients.len()));
        let puts = requests.iter().filter(|request| request.kind.value().is_some()).count();
        let mut own_values = self.values.len().checked_sub(puts).map(|unused| self.values[unused..].iter());
        let mut writes = 0;
        for request in &mut requests {
            request.key = self.key.clone();
            if let Some(role) = role(&request.client).filter(|_| has_clients) {
                request.client.clone_from(&self.clients[role]);
            }
            if let OperationKind::Put { value, .. } = &mut request.kind {
                let own = own_values.as_mut().and_then(Iterator::next).cloned();
                *value = own.unwrap_or_else(|| Value::new(VALUES[writes % VALUES.len()]));
            }
            writes += usize::from(request.kind.is_write());
        }
    }
}
