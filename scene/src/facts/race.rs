//! The worst case for N, R and W: which replicas a put and a racing get reach, and whether the get is stale.

use ringside_core::{Key, NodeId, Value};
use ringside_sim::race::Race;
use ringside_sim::{Act, Operation, OperationKind, Recording};

/// The result of a [`Race`], in which a get tries to miss a preceding put: the two quorums, and whether the get is stale.
#[derive(Debug)]
pub(crate) struct Case {
    /// The replicas, ordered so that each quorum is contiguous.
    pub(crate) replicas: Vec<NodeId>,
    /// The replicas that held the new value when the get began.
    pub(crate) reached: Vec<NodeId>,
    pub(crate) written: Vec<NodeId>,
    pub(crate) read: Vec<NodeId>,
    /// The coordinator of the put, and the coordinator of the get.
    pub(crate) coordinators: Option<[NodeId; 2]>,
    pub(crate) result: Outcome,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Outcome {
    Fresh,
    Stale,
    /// R or W exceeds the number of replicas.
    Unavailable,
}

impl Case {
    pub(crate) fn from(race: &Race) -> Self {
        let result = match (race.written(), race.read()) {
            _ if race.is_stale() => Outcome::Stale,
            (Some(_), Some(_)) => Outcome::Fresh,
            _ => Outcome::Unavailable,
        };
        let written = race.written().unwrap_or_default();
        let read = race.read().unwrap_or_default();
        Self {
            replicas: side_by_side(race.order(), &written, &read),
            reached: race.reached(),
            written,
            read,
            coordinators: race.order().first().zip(race.order().last()).map(|(put, get)| [*put, *get]),
            result,
        }
    }

    pub(crate) fn in_both(&self) -> Vec<NodeId> {
        self.written.iter().copied().filter(|node| self.read.contains(node)).collect()
    }
}

/// The nodes in an order in which each of two quorums is contiguous.
pub(crate) fn side_by_side(nodes: &[NodeId], written: &[NodeId], read: &[NodeId]) -> Vec<NodeId> {
    // The order of the groups, each as (in the write quorum, in the read quorum).
    let places = if written.iter().any(|node| read.contains(node)) {
        [(true, false), (true, true), (false, true), (false, false)]
    } else {
        [(true, false), (false, false), (false, true), (true, true)]
    };
    let at = |place| nodes.iter().filter(move |node| (written.contains(node), read.contains(node)) == place);
    places.into_iter().flat_map(at).copied().collect()
}

/// The client names and values in a scenario's last put and last get of a key. Each is `None` if the scenario has no such
/// request.
#[derive(Default)]
pub(crate) struct Participants<'a> {
    pub(crate) writer: Option<&'a str>,
    pub(crate) reader: Option<&'a str>,
    /// The value before `new`.
    pub(crate) old: Option<&'a str>,
    pub(crate) new: Option<&'a str>,
}

impl<'a> Participants<'a> {
    pub(crate) fn of(recording: &'a Recording, key: &Key) -> Self {
        let stored = recording.file().data().iter().find(|(of, _)| of == key);
        let mut cast = Self { old: stored.map(|(_, value)| value.as_str()), ..Self::default() };
        for operation in operations(recording).filter(|operation| operation.key == *key) {
            if let Some(value) = operation.kind.value().map(Value::as_str) {
                cast.old =
                    cast.new.filter(|before| *before != value).or(cast.old).filter(|old| *old != value);
                cast.writer = Some(operation.client.as_str());
                cast.new = Some(value);
            } else if matches!(operation.kind, OperationKind::Get | OperationKind::GetAt { .. }) {
                cast.reader = Some(&operation.client);
            }
        }
        cast
    }
}

/// The requests of a run's scenario steps and manual actions, whether or not they have begun.
pub(crate) fn operations(recording: &Recording) -> impl Iterator<Item = &Operation> {
    super::actions(recording)
        .filter_map(|act| if let Act::Operation(operation) = act { Some(operation) } else { None })
}
