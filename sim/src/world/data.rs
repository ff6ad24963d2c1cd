//! Preloads the keys of `data` and `filler`.
//!
//! A key of `data` is a real put, whose messages are handed over at once and leave no events. Filler is written straight to the
//! disks, so it is fast and uses up no node's counter. The checkers see both as writes that were acknowledged at position 0,
//! so their loss is a lost write like any other.

use super::{Draft, World};
use crate::history::trace::{Origin, Stamp, Trace, What};
use crate::model::act::{Act, Carried, Operation, OperationKind};
use crate::model::scenario::ScenarioFile;
use crate::model::setup::Setup;
use ringside_core::node::outbox::{Answer, Outcome};
use ringside_core::version::Rules;
use ringside_core::{
    Actor, Content, Disk, Dot, Input, Key, Level, NodeId, RequestId, Ring, Siblings, Time, Value,
    VersionVector, Versions, Write,
};
use std::hash::Hash;
use std::sync::Arc;

/// The name of the client that preloads keys. Every other client starts with a copy of this client's session, so that a put
/// supersedes the preloaded value.
pub(super) const LOADER: &str = "";

/// One key of `filler`.
pub(super) struct Filler {
    key: Key,
    versions: Siblings,
    replicas: Vec<NodeId>,
}

impl Filler {
    /// The filler keys of a scenario file. Key names that `data` uses are skipped.
    pub(super) fn of(file: &ScenarioFile, ring: &Ring) -> Vec<Self> {
        let (config, value) = (&file.setup().config, Value::new(Setup::FILLER_NAME));
        let keys = (1_u64..).map(|number| Key::new(&format!("{}{number}", Setup::FILLER_NAME)));
        let keys = keys.filter(|key| file.data().iter().all(|(taken, _)| taken != key));
        let filler = |(request, key): (u64, Key)| {
            let dot = Dot { actor: Actor { node: Setup::FILLER, boot: 0 }, counter: request + 1 };
            let write = Write { dot, request: RequestId(request), wall: Time::ZERO };
            let mut versions = Siblings::new();
            Rules::of(config).put(&mut versions, write, &VersionVector::new(), Content::Value(value.clone()));
            Self { replicas: ring.preference(&key, config.n), key, versions }
        };
        (0..file.filler().into()).zip(keys).map(filler).collect()
    }

    /// The disks on which `nodes` nodes start.
    pub(super) fn disks(filler: &[Self], nodes: usize) -> Vec<Disk> {
        let mut disks = vec![Disk::default(); nodes];
        for Self { key, versions, replicas } in filler {
            for replica in replicas {
                disks[replica.index()].keys.replace(key.clone(), versions.clone());
            }
        }
        disks
    }
}

/// The put that preloads a key. It waits for only one ack, since the configured level may need more nodes than there are.
fn put(id: &str, key: &Key, value: &Value, via: NodeId) -> Arc<Operation> {
    let kind =
        OperationKind::PutAt { value: value.clone(), context: Carried::Nothing, level: Level::Count(1) };
    Arc::new(Operation {
        id: id.to_owned(),
        client: LOADER.to_owned(),
        via,
        chooses_node: false,
        key: key.clone(),
        kind,
    })
}

fn draft(trace: &mut Trace) -> Draft<'_> {
    Draft::new(Time::ZERO, What::Act { step: None, act: Box::new(Act::Note), request: None }, Some(trace))
}

impl World {
    /// Records the filler, which is on the disks already, and stores `data` on all its replicas. Returns the trace that a run
    /// then begins with.
    pub(super) fn preload(&mut self, filler: Vec<Filler>, data: &[(Key, Value)]) -> Trace {
        let (mut trace, value) = (Trace::default(), Value::new(Setup::FILLER_NAME));
        if !filler.is_empty() {
            (Setup::FILLER_NAME, filler.len()).hash(&mut self.digest);
        }
        for Filler { key, versions, replicas } in filler {
            let (mut draft, dot) = (draft(&mut trace), versions.versions()[0].dot);
            let (request, _) = self.begin_request(
                &put(Setup::FILLER_NAME, &key, &value, replicas[0]),
                Origin::Preloaded,
                &mut draft,
            );
            let write = self.causality.minted(request, &key, dot);
            let stamp = Stamp { node: Setup::FILLER, ..Stamp::default() };
            draft.wrote(
                request,
                dot,
                write,
                (self.config.versions == Versions::LastWriteWins).then_some(stamp),
            );
            self.written(request, &key, write, &[]);
            self.answer(
                request,
                Answer { outcome: Outcome::Stored(versions), replies: Vec::new() },
                &mut draft,
            );
            trace.mark_preloaded(replicas);
            trace.op_mut(request).dot = Some((dot, 0));
        }
        if data.is_empty() {
            return trace;
        }
        data.hash(&mut self.digest);
        self.direct = Some(Vec::new());
        for (key, value) in data {
            let replicas = self.ring().preference(key, self.config.n);
            let mut draft = draft(&mut trace);
            self.invoke(&put("data", key, value, replicas[0]), Origin::Preloaded, &mut draft);
            while let Some(envelope) = self.direct.as_mut().and_then(Vec::pop) {
                self.handle(envelope.to, Input::Delivered(envelope), &mut draft);
            }
            trace.mark_preloaded(replicas);
        }
        self.direct = None;
        for host in &mut self.hosts {
            Arc::make_mut(host).flush();
        }
        trace
    }
}
