//! Preloads the keys of `data`.
//!
//! Each is a real put, whose messages are handed over at once and leave no events. The checkers see it as a write that was
//! acknowledged at position 0, so its loss is a lost write like any other.

use super::{Draft, World};
use crate::act::{Act, Carried, Operation, OperationKind};
use crate::trace::{Trace, What};
use ringside_core::{Input, Key, Level, Time, Value};
use std::hash::Hash;
use std::sync::Arc;

/// The client of these puts. Every other client begins with its session, so that a put supersedes the preloaded value.
pub(super) const LOADER: &str = "";

impl World {
    /// Stores the keys on all their replicas, and returns the trace that a run then begins with.
    pub(super) fn preload(&mut self, data: &[(Key, Value)]) -> Trace {
        let mut trace = Trace::default();
        if data.is_empty() {
            return trace;
        }
        data.hash(&mut self.digest);
        self.direct = Some(Vec::new());
        for (key, value) in data {
            let replicas = self.ring().preference(key, self.config.n);
            // The configured level may need more nodes than there are. The write goes to all replicas anyway.
            let kind = OperationKind::PutAt {
                value: value.clone(),
                context: Carried::Nothing,
                level: Level::Count(1),
            };
            let (id, client, via) = ("data".to_owned(), LOADER.to_owned(), replicas[0]);
            let what = What::Act { step: None, act: Act::Note, request: None };
            let mut draft = Draft::new(Time::ZERO, what, Some(&mut trace));
            self.invoke(&Arc::new(Operation { id, client, via, key: key.clone(), kind }), &mut draft);
            while let Some(envelope) = self.direct.as_mut().and_then(Vec::pop) {
                self.handle(envelope.to, Input::Delivered(envelope), &mut draft);
            }
            trace.preloaded(replicas);
        }
        self.direct = None;
        for host in &mut self.hosts {
            Arc::make_mut(host).flush();
        }
        trace
    }
}
