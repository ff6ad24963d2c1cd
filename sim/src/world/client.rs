//! Clients: the session of each, and their pending requests.

use super::data::LOADER;
use crate::history::causality::{Causality, Writes};
use crate::history::trace::Failure;
use crate::model::act::{Carried, Operation};
use crate::model::references::OpOutcome;
use crate::support::growing::{Growing, Table};
use ringside_core::node::outbox::{Answer, Ask, Outcome};
use ringside_core::{Context, Key, RequestId, Siblings, Span, Time, VersionVector};
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

/// All clients of a world.
#[derive(Clone, Debug, Default)]
pub(crate) struct Clients {
    /// The session of each client for a key.
    sessions: Table<(String, Key), Session>,
    /// The results of operations, each with its name and key.
    returned: Growing<(Box<str>, Key, Siblings)>,
    /// The empty set of seen writes, shared by all requests that carry no context.
    nothing: Arc<Writes>,
    /// Whether keys were preloaded. If not, the lookup of a preloaded session is skipped.
    has_data: bool,
    /// Whether each request so far is a put or a delete, by its number.
    writes: Growing<bool>,
    waiting: BTreeMap<RequestId, Waiting>,
    deadlines: BTreeSet<(Time, RequestId)>,
}

/// What a client received for a key.
#[derive(Clone, Debug)]
struct Session {
    /// The context of its next put or delete.
    context: Context,
    /// The writes that the client has seen according to the simulator's own record, whatever `context` covers.
    seen: Arc<Writes>,
    /// The versions in the last response. The next response mostly repeats them, and those need not be added to `seen` again.
    last: Siblings,
}

impl Session {
    fn new(key: Key) -> Self {
        let context = Context::new(key, VersionVector::new());
        Self { context, seen: Arc::default(), last: Siblings::new() }
    }

    fn learn(&mut self, returned: &Siblings, causality: &Causality) {
        self.context.see(returned.clock());
        causality.see(Arc::make_mut(&mut self.seen), returned, self.last.versions());
        self.last = returned.clone();
    }
}

/// A request that a client waits for.
#[derive(Clone, Debug)]
pub(crate) struct Waiting {
    pub(crate) operation: Arc<Operation>,
    pub(crate) patience: Span,
    deadline: Time,
}

impl Clients {
    /// The request to send to the node, and the writes that its client had seen according to the simulator's own record.
    pub(crate) fn ask(&self, operation: &Operation, causality: &Causality) -> (Ask, Arc<Writes>) {
        let kind = &operation.kind;
        let carried = kind.context().and_then(|carried| self.context(operation, carried, causality));
        let (context, saw) = carried.unzip();
        let ask = match kind.value() {
            Some(value) => Ask::Put { value: value.clone(), context },
            None if kind.is_write() => Ask::Delete { context },
            None => Ask::Get,
        };
        let ask = if let Some(level) = kind.level() { ask.at(level) } else { ask };
        (ask, saw.unwrap_or_else(|| Arc::clone(&self.nothing)))
    }

    fn context(
        &self,
        operation: &Operation,
        carried: &Carried,
        causality: &Causality,
    ) -> Option<(Context, Arc<Writes>)> {
        match carried {
            Carried::Nothing => None,
            Carried::Session => {
                let name = (operation.client.clone(), operation.key.clone());
                let session = self.sessions.get(&name).or_else(|| self.preloaded(&operation.key))?;
                Some((session.context.clone(), Arc::clone(&session.seen)))
            }
            Carried::Of(id) => {
                let (_, key, returned) = self.returned.all().iter().rfind(|(of, ..)| **of == **id)?;
                let mut saw = Writes::new();
                // A context of another key covers none of this key's writes. The coordinator refuses it.
                if *key == operation.key {
                    causality.see(&mut saw, returned, &[]);
                }
                Some((Context::new(key.clone(), returned.clock().clone()), Arc::new(saw)))
            }
        }
    }

    /// The session with which every client begins for a preloaded key.
    fn preloaded(&self, key: &Key) -> Option<&Session> {
        self.has_data.then(|| self.sessions.get(&(LOADER.to_owned(), key.clone())))?
    }

    /// The client begins to wait, for at most `patience`.
    pub(crate) fn wait(&mut self, request: RequestId, operation: &Arc<Operation>, now: Time, patience: Span) {
        let (operation, deadline) = (Arc::clone(operation), now + patience);
        self.writes.push(operation.kind.is_write());
        self.waiting.insert(request, Waiting { operation, patience, deadline });
        self.deadlines.insert((deadline, request));
    }

    /// Ends the wait of a client; `None` if it did not wait.
    pub(crate) fn stop(&mut self, request: RequestId) -> Option<Waiting> {
        let waiting = self.waiting.remove(&request)?;
        self.deadlines.remove(&(waiting.deadline, request));
        Some(waiting)
    }

    /// Whether a request, pending or not, is a put or a delete.
    pub(crate) fn is_write(&self, request: RequestId) -> bool {
        self.writes.get(request.0) == Some(&true)
    }

    pub(crate) fn waits_for(&self, request: RequestId) -> bool {
        self.waiting.contains_key(&request)
    }

    /// The requests that are waited for.
    pub(crate) fn awaited(&self) -> impl Iterator<Item = RequestId> {
        self.waiting.keys().copied()
    }

    /// How many requests are waited for.
    pub(crate) fn waiting(&self) -> usize {
        self.waiting.len()
    }

    /// Updates the client's session with a response.
    pub(crate) fn learn(&mut self, waiting: &Waiting, returned: &Siblings, causality: &Causality) {
        let operation = &waiting.operation;
        self.has_data |= operation.client == LOADER;
        let name = (operation.client.clone(), operation.key.clone());
        let first = self.preloaded(&operation.key).cloned();
        let session =
            self.sessions.entry_with(&name, || first.unwrap_or_else(|| Session::new(operation.key.clone())));
        session.learn(returned, causality);
        let id = operation.id.as_str().into();
        self.returned.push((id, operation.key.clone(), returned.clone()));
    }

    /// The next client timeout.
    pub(crate) fn next_deadline(&self) -> Option<(Time, RequestId)> {
        self.deadlines.first().copied()
    }
}

/// What an answer means to the client: the outcome, the versions, and the cause if it is not `ok`.
pub(crate) fn outcome(answer: &Answer, is_write: bool) -> (OpOutcome, Option<Siblings>, Option<Failure>) {
    let late = if is_write { OpOutcome::Unknown } else { OpOutcome::Failed };
    let (outcome, failure) = match answer.outcome {
        Outcome::Stored(ref versions) | Outcome::Found(ref versions) => {
            return (OpOutcome::Ok, Some(versions.clone()), None);
        }
        Outcome::Refused(refusal) => (OpOutcome::Failed, Failure::Refused(refusal)),
        Outcome::TimedOut { have, need } => (late, Failure::TooFew { have, need }),
        Outcome::NotRepaired { have, need } => (late, Failure::NotRepaired { have, need }),
    };
    (outcome, None, Some(failure))
}
