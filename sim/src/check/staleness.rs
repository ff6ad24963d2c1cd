//! Diagnoses why a read was stale. Reports and views both describe this one diagnosis, so they cannot disagree.

mod diagnose;
mod request;
#[cfg(test)]
mod tests;
mod words;

pub(super) use diagnose::{discarded, lost_after_ack, lost_at, moved, of_acknowledged};
pub(super) use request::EndedRequest;
pub(super) use words::{disk_clause, only_datacenter};

use super::history::History;
use crate::history::staleness::Staleness;
use crate::history::trace::Op;
use crate::recording::{Derivation, Recording};
use ringside_core::RequestId;
use std::collections::BTreeMap;

impl Recording {
    /// Why `get` missed `write`, which had been acknowledged before the get began. `None` if the get has not ended, or the run
    /// shows no cause.
    #[must_use]
    pub fn staleness(&self, write: &Op, get: &Op) -> Option<Staleness> {
        let end = get.end.as_ref()?;
        let requests = [write.request, get.request];
        let diagnose = || {
            let history = History::of_some(self.setup(), self.trace(), end.position, Vec::new());
            let get = EndedRequest::of(&history, self.trace().op(get.request)?)?;
            let write = self.trace().op(write.request)?;
            discarded(&history, write, &get).or_else(|| of_acknowledged(&history, write, &get))
        };
        self.derived(|Diagnoses(known): &mut Diagnoses| {
            if known.len() >= Diagnoses::CAPACITY && !known.contains_key(&requests) {
                known.clear();
            }
            *known.entry(requests).or_insert_with(diagnose)
        })
    }
}

/// A run's recent diagnoses, keyed by the write and the get. A diagnosis may search all events between its two requests, which is too
/// slow to repeat for every frame.
#[derive(Clone, Default)]
struct Diagnoses(BTreeMap<[RequestId; 2], Option<Staleness>>);

impl Diagnoses {
    /// More diagnoses than a view shows at once. A full cache is emptied.
    const CAPACITY: usize = 64;
}

impl Derivation for Diagnoses {
    /// Keeps none, since a diagnosis may name what became of a message after the get had ended.
    fn rewind(&mut self, _: &Recording, _: u64) {
        self.0.clear();
    }
}
