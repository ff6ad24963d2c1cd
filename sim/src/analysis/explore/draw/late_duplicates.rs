//! Runs in which a request's messages arrive again after its coordinator has restarted, with or without its data. That takes
//! half a dozen faults in the right order, which independent draws do not produce.

use crate::model::act::{Act, Carried, Matcher, Operation, OperationKind};
use crate::model::scenario::{ScenarioFile, Step, When};
use crate::model::setup::Network;
use crate::support::delay::{Delay, Delays};
use crate::support::ratio::Ratio;
use crate::support::rng::Rng;
use ringside_core::{Key, Kind, NodeId, Quorum, ReadRepair, Span, Time, Value};

/// One in this many suitable clusters gets a run with late duplicates.
const ONE_IN: u64 = 8;
const EPISODES: u32 = 6;
const HOP: Delay = Delay::Uniform { low: Span::from_millis(1), high: Span::from_millis(2) };
/// The time between two steps: enough for a forward, a read and a repair.
const BEAT: Span = Span::from_millis(12);
/// The request timeout: long enough for a client to wait through one episode of faults.
const TIMEOUT: Span = Span::from_millis(250);

/// For some seeds, replaces the steps of `file` by episodes with late duplicates; `None` for the other seeds. The cluster must
/// have more than N nodes, so that some node has to forward requests.
pub(super) fn instead_of(file: &ScenarioFile) -> Option<ScenarioFile> {
    let setup = file.setup();
    let mut rng = Rng::named(setup.seed, "late duplicates");
    let is_suitable =
        setup.joiners == 0 && setup.has_replicas() && setup.names.len() > setup.config.n as usize;
    if !is_suitable || rng.below(ONE_IN) > 0 {
        return None;
    }
    // A lost disk or a wrong clock excuses a wrong read, so half of the runs have neither.
    let is_harsh = rng.below(2) == 0;
    let mut script = Script { rng, is_harsh, now: Time::ZERO, steps: Vec::new() };
    let ring = file.ring();
    for number in 0..EPISODES {
        let key = Key::new(&format!("key{number}"));
        let replicas = ring.preference(&key, setup.config.n);
        let others: Vec<NodeId> = setup.nodes().filter(|node| !replicas.contains(node)).collect();
        script.episode(&key, &replicas, &others);
    }
    Some(file.edited(|scenario| {
        scenario.steps = script.steps;
        scenario.setup.network =
            Network { delay: Delays::all(HOP), loss: Ratio::ZERO, duplicate: Ratio::ZERO };
        let config = &mut scenario.setup.config;
        config.timeout = TIMEOUT;
        if !is_harsh {
            config.quorum = Quorum::Strict;
            config.read_repair = ReadRepair::Blocking;
        }
    }))
}

struct Script {
    rng: Rng,
    /// Whether disks are lost, and clocks are wrong.
    is_harsh: bool,
    now: Time,
    steps: Vec<Step>,
}

impl Script {
    /// A request is forwarded, and the key changes. The coordinator restarts, and gets old messages. Then the key is read.
    fn episode(&mut self, key: &Key, replicas: &[NodeId], others: &[NodeId]) {
        let coordinator = replicas[0];
        let responses =
            of_kind(self.pick(&[Kind::RepairAck, Kind::RepairAck, Kind::ReadReply, Kind::WriteAck]));
        if self.is_harsh {
            // With the coordinator's clock ahead, a later write that has seen the coordinator's write can still lose to it.
            let by = self.pick(&[0, 100_000]);
            self.add(Act::Skew { node: coordinator, by });
        }
        self.add(Act::Hold(responses));
        self.sometimes_hold(Kind::Write);
        self.write(key, coordinator);
        let forwarder = self.pick(others);
        if self.rng.below(2) == 0 {
            self.write(key, forwarder);
        } else {
            self.request(key, forwarder, OperationKind::Get);
        }
        let replica = self.pick(replicas);
        let writer = self.pick(&[coordinator, replica]);
        self.write(key, writer);
        self.add(Act::Crash(coordinator));
        let start =
            if self.is_harsh { self.pick(&[Act::Wipe, Act::RestartOld, Act::Restart]) } else { Act::Restart };
        self.add(start(coordinator));
        self.sometimes_hold(Kind::Repair);
        let repeated =
            self.pick(&[of_kind(Kind::Forward), Matcher { to: Some(coordinator), ..Matcher::default() }]);
        let count = self.pick(&[1, 4, 16]);
        self.add(Act::Replay { matcher: repeated, count });
        self.add(Act::Release(responses));
        for replica in replicas.iter().rev() {
            self.request(key, *replica, OperationKind::Get);
        }
        self.add(Act::Release(Matcher::default()));
        self.now += TIMEOUT;
    }

    fn sometimes_hold(&mut self, kind: Kind) {
        if self.rng.below(3) > 0 {
            self.add(Act::Hold(of_kind(kind)));
        }
    }

    fn write(&mut self, key: &Key, via: NodeId) {
        let context = Carried::Session;
        let kind = match self.rng.below(3) {
            0 => OperationKind::Delete { context },
            _ => OperationKind::Put { value: Value::new(&format!("v{}", self.steps.len())), context },
        };
        self.request(key, via, kind);
    }

    fn request(&mut self, key: &Key, via: NodeId, kind: OperationKind) {
        let id = format!("o{}", self.steps.len());
        self.add(Act::Operation(Operation {
            id,
            client: "client0".to_owned(),
            via,
            chooses_node: false,
            key: key.clone(),
            kind,
        }));
    }

    fn add(&mut self, act: Act) {
        self.now += BEAT;
        self.steps.push(Step { when: When::At(self.now), act, say: None });
    }

    fn pick<T: Copy>(&mut self, choices: &[T]) -> T {
        choices[usize::try_from(self.rng.below(choices.len() as u64)).expect("below their number")]
    }
}

fn of_kind(kind: Kind) -> Matcher {
    Matcher { kind: Some(kind), ..Matcher::default() }
}
