//! Deduplicates forwarded puts and deletes. The network may deliver a `forward` twice, and repeating a put would resurrect a
//! value that has since been overwritten. A forwarded get is recorded too, once it has sent a blocking repair: an ack names
//! only its request, so a second run of the get would take the ack of the first one's repair for that of its own.
//!
//! The highest [`Forwarded::MOST`] request ids are stored on disk. Invariant: no request is accepted twice, as long as the disk
//! survives. Ids increase over time, so the oldest are evicted. A forward that arrives after [`Forwarded::MOST`] later ones is
//! dropped even if it is new, and its client gets no response.

use super::outbox::Request;
use crate::config::{Config, ReadRepair};
use crate::id::RequestId;
use alloc::sync::Arc;
use alloc::vec::Vec;

/// The ids of the forwarded requests that a node must not run again. Cheap to clone.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct Forwarded {
    /// In ascending order.
    taken: Arc<Vec<RequestId>>,
}

impl Forwarded {
    /// How many ids are remembered. They take 8 KiB.
    pub const MOST: u32 = 1_024;

    /// Whether a forwarded request may run. A put or delete is recorded.
    pub(super) fn accept(&mut self, request: &Request, config: &Config) -> bool {
        if request.ask.is_write() {
            return self.admit(request.id);
        }
        config.read_repair != ReadRepair::Blocking || !self.may_have_admitted(request.id)
    }

    /// Whether a request was recorded before, or is too old to tell.
    fn may_have_admitted(&self, request: RequestId) -> bool {
        self.taken.binary_search(&request).err().is_none_or(|at| at == 0 && self.is_full())
    }

    fn is_full(&self) -> bool {
        self.taken.len() >= Self::MOST as usize
    }

    /// Records a request. Returns false if it was recorded before, or is too old to tell.
    pub(super) fn admit(&mut self, request: RequestId) -> bool {
        if self.may_have_admitted(request) {
            return false;
        }
        let at = self.taken.partition_point(|taken| *taken < request);
        let full = self.is_full();
        let taken = Arc::make_mut(&mut self.taken);
        if full {
            // The lowest number makes room for the new one.
            taken[..at].rotate_left(1);
            taken[at - 1] = request;
        } else {
            taken.insert(at, request);
        }
        true
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn nothing_is_admitted_twice_also_when_it_is_forgotten() {
        let mut forwarded = Forwarded::default();
        let most = u64::from(Forwarded::MOST);
        for number in (0..2 * most).rev().step_by(2).chain(0..2 * most) {
            let new = forwarded.admit(RequestId(number));
            assert!(!new || !forwarded.admit(RequestId(number)), "{number}");
        }
        assert_eq!(forwarded.taken.len(), Forwarded::MOST as usize);
        assert!((0..2 * most).all(|number| !forwarded.admit(RequestId(number))));
        assert!(forwarded.admit(RequestId(2 * most)));
    }

    #[test]
    fn a_late_one_is_admitted_while_there_is_room() {
        let mut forwarded = Forwarded::default();
        assert!(forwarded.admit(RequestId(9)) && forwarded.admit(RequestId(3)));
        assert!(!forwarded.admit(RequestId(3)) && !forwarded.admit(RequestId(9)));
    }
}
