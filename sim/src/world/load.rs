//! A running workload, which draws each request when its time comes.

use super::routing::Targets;
use crate::model::act::{Carried, Operation, OperationKind};
use crate::model::workload::{Workload, key, numbered};
use crate::support::rng::{Purpose, Rng};
use crate::support::zipf::Zipf;
use ringside_core::{Key, Time, Value};
use std::sync::Arc;

/// A running workload.
#[derive(Clone, Debug)]
pub(crate) struct Load {
    what: Workload,
    /// The datacenters that its clients are assigned to in turn; empty if they ask any node.
    homes: Vec<usize>,
    /// How many requests the clients of each of these have sent.
    sent: Vec<u64>,
    /// The prefix of the workload's request names, such as `load1-`. The run's workloads are numbered from 1.
    requests: String,
    /// The prefix of the workload's client names.
    clients: String,
    /// The workload's first keys, which are the most frequent ones. They are cached so that all requests for a key share one
    /// string.
    keys: Arc<[Key]>,
    begun: Time,
    /// The index of the next request, from 0.
    next: u64,
    zipf: Option<Zipf>,
    rng: Rng,
    /// Draws the datacenters, so that the keys and the kinds of the requests do not depend on the routing.
    home_rng: Rng,
}

impl Load {
    /// The maximum number of keys that are cached in `keys`.
    const SHARED: u32 = 1_024;

    pub(crate) fn new(what: Workload, homes: Vec<usize>, number: u32, begun: Time, seed: u64) -> Self {
        let zipf = what.zipf.map(|exponent| Zipf::new(what.keys, exponent));
        let (requests, clients) = (format!("load{number}-"), format!("load{number}-client"));
        let rng = Rng::new(seed, Purpose::Workload(number));
        let keys = (1..=u64::from(what.keys.min(Self::SHARED))).map(key).collect();
        let home_rng = Rng::named(seed, &format!("datacenters of workload {number}"));
        let sent = vec![0; homes.len().max(1)];
        Self { what, homes, sent, requests, clients, keys, begun, next: 0, zipf, rng, home_rng }
    }

    /// When the next request is made; `None` if there is none left.
    pub(crate) fn next_at(&self) -> Option<Time> {
        (self.next < self.what.operations()).then(|| self.begun + self.what.moment(self.next))
    }

    /// Draws the index of the client that sends the next request. Its datacenter is random, since with strict turns every request
    /// would follow one from another datacenter, and more gets would be stale. The clients within a datacenter take turns.
    fn draw_client(&mut self) -> u64 {
        let homes = self.sent.len() as u64;
        let home = self.home_rng.below(homes);
        let clients_there = (u64::from(self.what.clients_in(&self.homes)) - home).div_ceil(homes);
        let sent = &mut self.sent[index(home)];
        let turn = *sent % clients_there;
        *sent += 1;
        home + turn * homes
    }

    /// Draws the next request. It goes to a random one of its client's `targets`.
    pub(super) fn draw(&mut self, targets: &Targets) -> Operation {
        let client = self.draw_client();
        let home = index(client).checked_rem(self.homes.len()).map(|turn| self.homes[turn]);
        // The first random number of a request chooses its node, but the nodes to choose from may depend on its key.
        let mut node_rng = self.rng.clone();
        self.rng.bits();
        let reads = self.rng.chance(self.what.reads);
        let number = match &self.zipf {
            Some(zipf) => u64::from(zipf.draw(&mut self.rng)),
            None => self.rng.below(u64::from(self.what.keys)) + 1,
        };
        let id = numbered(&self.requests, self.next + 1);
        let client = numbered(&self.clients, client + 1);
        let kind = if reads {
            OperationKind::Get
        } else {
            OperationKind::Put { value: Value::new(&id), context: Carried::Session }
        };
        self.next += 1;
        let shared = usize::try_from(number - 1).ok().and_then(|at| self.keys.get(at));
        let key = shared.cloned().unwrap_or_else(|| key(number));
        let nodes = targets.of(home, &key);
        let via = nodes[index(node_rng.below(nodes.len() as u64))];
        Operation { id, client, via, chooses_node: false, key, kind }
    }
}

fn index(number: u64) -> usize {
    usize::try_from(number).expect("there are few nodes and clients")
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::model::workload::WorkloadRole;
    use crate::support::ratio::Ratio;
    use ringside_core::{NodeId, Span};

    const USUAL: Workload = Workload {
        clients: 2,
        rate: 3,
        keys: 4,
        zipf: None,
        reads: Ratio::ZERO,
        lasts: Span::from_secs(2),
        role: WorkloadRole::Plain,
    };

    #[test]
    fn clients_take_turns_and_values_are_their_own() {
        let mut load = Load::new(USUAL, Vec::new(), 1, Time::ZERO, 7);
        let targets =
            Targets { anywhere: (0..5).map(NodeId).collect(), by_datacenter: Vec::new(), placement: None };
        let mut ops = Vec::new();
        while let Some(at) = load.next_at() {
            assert_eq!(at, Time::ZERO + USUAL.moment(ops.len() as u64));
            ops.push(load.draw(&targets));
        }
        assert_eq!(ops.len(), 6);
        assert!(ops.iter().all(|op| op.via.0 < 5));
        assert_eq!(ops[2].client, "load1-client1");
        assert!(ops.iter().all(|op| Workload::is_client(&op.client)));
        let OperationKind::Put { value, .. } = &ops[5].kind else { panic!("all are puts") };
        assert_eq!(value.as_str(), "load1-6");
        let mut gets = Load::new(
            Workload { reads: Ratio { numerator: 1, denominator: 1 }, ..USUAL },
            Vec::new(),
            1,
            Time::ZERO,
            7,
        );
        assert_eq!(gets.draw(&targets).kind, OperationKind::Get);
    }
}
