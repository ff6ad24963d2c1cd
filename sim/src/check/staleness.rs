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
use crate::recording::Recording;

impl Recording {
    /// Why `get` missed `write`, which had been acknowledged before the get began. `None` if the get has not ended, or the run
    /// shows no cause.
    #[must_use]
    pub fn staleness(&self, write: &Op, get: &Op) -> Option<Staleness> {
        let end = get.end.as_ref()?;
        self.diagnoses().get([write.request, get.request], || {
            let history = History::of_some(self.setup(), self.trace(), end.position, Vec::new());
            let get = EndedRequest::of(&history, self.trace().op(get.request)?)?;
            let write = self.trace().op(write.request)?;
            discarded(&history, write, &get).or_else(|| of_acknowledged(&history, write, &get))
        })
    }
}
