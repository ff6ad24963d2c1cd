//! A visitor's puts, gets and deletes.

use super::sender;
use super::turn::{self, Turn};
use crate::activity::Activity;
use crate::activity::workbench::{Sender, Via};
use crate::deck::Deck;
use crate::refusal::Refusal;
use crate::run::Run;
use ringside_core::{Key, NodeId, Value};
use ringside_scene::text;
use ringside_sim::recording::{check_key, check_value};
use ringside_sim::{Act, Carried, Operation, OperationKind};

/// A request as it was typed. The session adds its coordinator, client, context and level: see
/// [`Session::sender`](crate::Session::sender).
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Request {
    key: String,
    kind: OperationKind,
    /// Its client, and the nodes that this client can ask.
    from: Option<(String, Vec<NodeId>)>,
}

impl Request {
    /// A put.
    pub fn put(key: &str, value: &str) -> Self {
        Self { kind: OperationKind::Put { value: Value::new(value), context: CONTEXT }, ..Self::get(key) }
    }

    /// A get.
    pub fn get(key: &str) -> Self {
        Self { key: key.to_owned(), kind: OperationKind::Get, from: None }
    }

    /// A delete.
    pub fn delete(key: &str) -> Self {
        Self { kind: OperationKind::Delete { context: CONTEXT }, ..Self::get(key) }
    }

    /// Checks its key and value.
    ///
    /// # Errors
    /// The key or the value is not valid.
    pub fn check(&self) -> Result<(), Refusal> {
        checked_key(&self.key)?;
        self.kind.value().map_or(Ok(()), |value| check_value(value.as_str())).map_err(Refusal::new)
    }

    /// The request in the visitor's words: `put jam`, `get cart`.
    pub(crate) fn label(&self) -> String {
        /// The most letters of its value or key.
        const LETTERS: usize = 24;
        let object = self.kind.value().map_or(&*self.key, Value::as_str);
        format!("{} {}", self.kind.name(), text::typed(&text::clipped(object, LETTERS)))
    }

    /// The value, if the request is a put.
    pub(super) fn value(&self) -> Option<&Value> {
        self.kind.value()
    }

    /// The key, if the request is a get and the key is valid.
    pub(super) fn read_key(&self) -> Option<Key> {
        checked_key(&self.key).ok().filter(|_| !self.kind.is_write())
    }

    /// Whether it is sent to chosen nodes, as from a node's menu.
    pub(super) const fn has_own_nodes(&self) -> bool {
        self.from.is_some()
    }

    /// The same request, from a client that is local to these nodes.
    #[must_use]
    pub fn near(self, client: String, nodes: Vec<NodeId>) -> Self {
        Self { from: Some((client, nodes)), ..self }
    }
}

/// The context of a visitor's writes: all that this client has seen of the key.
const CONTEXT: Carried = Carried::Session;

/// A request that is ready to be sent.
struct Addressed {
    operation: Operation,
    /// Whether the session has picked its coordinator.
    is_picked: bool,
}

/// A typed key. The error says why it is not valid.
pub(super) fn checked_key(text: &str) -> Result<Key, Refusal> {
    check_key(text).map(|()| Key::new(text)).map_err(Refusal::new)
}

pub(super) fn send(
    deck: &mut Deck,
    activity: &Activity,
    request: &Request,
    turn: &Turn,
) -> Result<(), Refusal> {
    request.check()?;
    let is_playground = activity.is_playground(&deck.run);
    let mut addressed = address(&deck.run, activity.sender(), request)?;
    // A second write of a client that is still waiting would be concurrent with its own first, so it waits unless a menu sent it.
    while is_playground
        && *turn != Turn::Now
        && let Some(answer) = turn::answer_awaited_by(&mut deck.run, &addressed.operation.client)
    {
        deck.playback.go_to(&mut deck.run, answer);
        addressed = address(&deck.run, activity.sender(), request)?;
    }
    deck.act(Act::Operation(addressed.operation))?;
    if addressed.is_picked {
        deck.run.mark_last_picked();
    }
    let hides_requests = is_playground
        && !activity.keeps_tab(&deck.run)
        && deck.stage.view().is_some_and(|view| !view.shows_requests());
    if hides_requests || deck.stage.shows_guarantees() {
        deck.stage.pick_tab(None);
    }
    Ok(())
}

/// The operation that a request would be where the clock stands.
pub(super) fn operation_of(run: &Run, sender: Sender, request: &Request) -> Result<Operation, Refusal> {
    request.check()?;
    address(run, sender, request).map(|addressed| addressed.operation)
}

/// Adds the coordinator, client, context and level that a request has where the clock stands.
fn address(run: &Run, sender: Sender, request: &Request) -> Result<Addressed, Refusal> {
    let Request { key, mut kind, from } = request.clone();
    let key = Key::new(&key);
    if let Some(context) = kind.context_mut().filter(|_| sender.is_blind) {
        *context = Carried::Nothing;
    }
    if let Some(level) = sender.level {
        kind = kind.at(level);
    }
    let via = match &from {
        Some((_, nodes)) => sender::coordinator_among(run, nodes, sender.via, &key),
        None => sender::coordinator(run, sender.via, &key),
    };
    let via = via.ok_or_else(|| Refusal::new("The ring has no node to ask."))?;
    let is_named = from
        .as_ref()
        .map_or_else(|| sender::node_of_task(run, &key).is_some(), |(_, nodes)| nodes.len() == 1);
    // Each datacenter or side of a partition has its own client. That client is passed as `None`, so that `operation` gives its
    // writes the context of its group.
    let client = from.map_or(sender.client, |(client, _)| {
        Some(client).filter(|client| *client != sender::client_at(run, via))
    });
    Ok(Addressed {
        operation: operation(run, client.as_deref(), via, key, kind),
        is_picked: sender.via == Via::Replica && !is_named,
    })
}

/// A request from the `chosen` client, or else from the client of the coordinator's group.
pub(crate) fn operation(
    run: &Run,
    chosen: Option<&str>,
    via: NodeId,
    key: Key,
    mut kind: OperationKind,
) -> Operation {
    let client = chosen.map_or_else(|| sender::client_at(run, via), str::to_owned);
    if let Some(context) = kind.context_mut()
        && chosen.is_none()
        && *context == CONTEXT
    {
        *context = sender::context_of(run, &client, &key);
    }
    Operation { id: run.recording().next_op_id(), client, via, chooses_node: false, key, kind }
}
