//! A read right after a write, with the worst timing: the write reaches the replicas in one order, and their replies to the get
//! arrive in the reverse order. The same delays serve every R and W, and the get is stale exactly if the quorums can be
//! disjoint.

use crate::history::trace::Op;
use crate::model::act::{Act, Carried, LinkChange, Operation, OperationKind};
use crate::model::references::OpOutcome;
use crate::model::scenario::{Scenario, Step, When};
use crate::model::setup::{Centre, Setup};
use crate::recording::Recording;
use crate::support::delay::Delay;
use ringside_core::{Config, Detector, Key, Level, NodeId, Span, Time, Value};

/// The race, run on a copy of a key's replicas.
#[derive(Clone, Debug)]
pub struct Race {
    /// Node `i` of the copy stands for `order[i]`.
    order: Vec<NodeId>,
    run: Recording,
}

/// The link delays that make the race happen.
#[derive(Clone, Copy, Debug)]
pub struct Timing<'a> {
    order: &'a [NodeId],
    /// The time between the write's arrival at one replica and at the next. The pause before the get and the whole get, with its
    /// read repair, together take less.
    slow: Span,
    fast: Span,
}

impl Race {
    /// The value that all replicas hold before the race.
    pub const OLD: &str = "milk";
    /// The value that the put writes.
    pub const NEW: &str = "eggs";
    /// The client that puts.
    pub const WRITER: &str = "Alice";
    /// The client that gets.
    pub const READER: &str = "Bob";

    /// Runs the worst-case race on these replicas of `setup` under `config`: it ends in a stale read if one is possible while
    /// nothing fails. The race's get asks all replicas. `None` if `replicas` is empty.
    #[must_use]
    pub(crate) fn worst(setup: &Setup, config: &Config, replicas: &[NodeId]) -> Option<Self> {
        let mut homes: Vec<Option<&str>> = Vec::new();
        for home in replicas.iter().map(|node| setup.centre(*node)) {
            if !homes.contains(&home) {
                homes.push(home);
            }
        }
        let pairs = homes.iter().flat_map(|writer| homes.iter().rev().map(move |reader| (*writer, *reader)));
        let mut races = pairs.map(|homes| Self::run(setup, config, order(setup, config, replicas, homes)));
        let first = races.next()?;
        Some(if first.is_stale() { first } else { races.find(Self::is_stale).unwrap_or(first) })
    }

    /// Runs the worst-case race on a preference list: it ends in a stale read if one is possible while nothing fails.
    /// If gets ask only as many replicas as they need, the write reaches the list in reverse order, so that the
    /// replies that count come from the replicas that a get asks first.
    ///
    /// With datacenters, the worst case may still count replies of other replicas. A get asks those once the nearer ones are
    /// silent.
    #[must_use]
    pub fn worst_on(setup: &Setup, config: &Config, replicas: &[NodeId]) -> Option<Self> {
        let mut replicas = replicas.to_vec();
        if config.reads_only_needed() {
            replicas.reverse();
        }
        Self::worst(setup, config, &replicas)
    }

    fn run(setup: &Setup, config: &Config, order: Vec<NodeId>) -> Self {
        let setup = copy(setup, config, &order);
        let nodes: Vec<NodeId> = setup.nodes().collect();
        let timing = Timing::new(&nodes, setup.config.timeout);
        let ask = |id: &str, client: &str, via, kind| {
            Act::Operation(Operation {
                id: id.to_owned(),
                client: client.to_owned(),
                via,
                chooses_node: false,
                key: Key::new("cart"),
                kind,
            })
        };
        let put = |id, value| {
            let kind = OperationKind::Put { value: Value::new(value), context: Carried::Session };
            ask(id, Self::WRITER, nodes[0], kind)
        };
        let get = ask("get", Self::READER, nodes[nodes.len() - 1], OperationKind::Get);
        let after = |op: &str, plus| When::After { op: op.to_owned(), plus };
        let phases = [
            (When::At(Time::ZERO), vec![put("old", Self::OLD)]),
            (after("old", setup.config.timeout), [timing.before_put(), vec![put("put", Self::NEW)]].concat()),
            (after("put", timing.pause()), [timing.before_get(), vec![get]].concat()),
        ];
        let steps = phases.into_iter().flat_map(|(when, acts)| {
            acts.into_iter().map(move |act| Step { when: when.clone(), act, say: None })
        });
        let mut run = Recording::new(Scenario { steps: steps.collect(), setup, ..Scenario::default() });
        run.run_to_end();
        Self { order, run }
    }

    /// The replicas, in the order in which the write reaches them. The first coordinates the put, and the last the get.
    #[must_use]
    pub fn order(&self) -> &[NodeId] {
        &self.order
    }

    /// The replicas whose acks made the put succeed; `None` if it did not.
    #[must_use]
    pub fn written(&self) -> Option<Vec<NodeId>> {
        self.counted(self.op("put")?)
    }

    /// The replicas whose replies made the get's answer; `None` if it failed.
    #[must_use]
    pub fn read(&self) -> Option<Vec<NodeId>> {
        self.counted(self.op("get")?)
    }

    /// The replicas that held the new value when the get began.
    #[must_use]
    pub fn reached(&self) -> Vec<NodeId> {
        let Some(get) = self.op("get") else { return Vec::new() };
        let then = self.run.snapshot(get.start_at - 1);
        let has = |at: usize| {
            then.nodes[at]
                .store
                .get(&get.key)
                .is_some_and(|held| held.values().any(|value| value.as_str() == Self::NEW))
        };
        self.order.iter().enumerate().filter(|(at, _)| has(*at)).map(|(_, node)| *node).collect()
    }

    /// Whether both requests succeeded, and the get was a stale read.
    #[must_use]
    pub fn is_stale(&self) -> bool {
        let returned = self.op("get").and_then(|get| get.end.as_ref()?.returned.as_ref());
        let misses = returned.is_some_and(|found| found.values().all(|value| value.as_str() != Self::NEW));
        misses && self.written().is_some() && self.read().is_some()
    }

    fn op(&self, id: &str) -> Option<&Op> {
        self.run.trace().op_named(id)
    }

    fn counted(&self, op: &Op) -> Option<Vec<NodeId>> {
        let end = op.end.as_ref().filter(|end| end.outcome == OpOutcome::Ok)?;
        Some(end.replies.iter().map(|node| self.order[node.index()]).collect())
    }
}

impl<'a> Timing<'a> {
    /// Computes the delays for replicas in the order of [`Race::order`]. All delays stay below half the timeout, so no fallback
    /// is asked.
    #[must_use]
    pub fn new(order: &'a [NodeId], timeout: Span) -> Self {
        let round = |micros: u64| {
            Span::from_micros(if micros > 1_000 { micros / 1_000 * 1_000 } else { micros.max(1) })
        };
        let replicas = order.len().max(1) as u64;
        let slow = round(timeout.as_micros() / 2 / replicas);
        Self { order, slow, fast: round(slow.as_micros() / (2 * replicas + 6)) }
    }

    /// The link changes that precede the put.
    #[must_use]
    pub fn before_put(&self) -> Vec<Act> {
        links(self.order.iter().copied(), |rank| [self.slow.times(rank), self.fast])
    }

    /// The time from the put's answer to the start of the get: almost half the time until the write reaches the next replica.
    #[must_use]
    pub fn pause(&self) -> Span {
        self.fast.times(self.order.len() as u64 + 2)
    }

    /// The link changes that precede the get. Writes in flight keep their delays.
    #[must_use]
    pub fn before_get(&self) -> Vec<Act> {
        links(self.order.iter().rev().copied(), |rank| [self.fast, self.fast.times(rank)])
    }
}

/// Sets the delays of the links between the first node and each other node. `delays` maps the other node's rank, counted from 1,
/// to the delays there and back.
fn links(mut nodes: impl Iterator<Item = NodeId>, delays: impl Fn(u64) -> [Span; 2]) -> Vec<Act> {
    let Some(hub) = nodes.next() else { return Vec::new() };
    let link = |from, to, span| {
        Act::Link(LinkChange { from, to, delay: Some(Delay::Fixed(span)), loss: None, cut: None })
    };
    let both = |(rank, node)| {
        let [there, back] = delays(rank);
        [link(hub, node, there), link(node, hub, back)]
    };
    (1..).zip(nodes).flat_map(both).collect()
}

/// Orders the replicas for the race. Those that the put's level needs from a particular datacenter come first, and those that the
/// get's level needs come last. A level that accepts any replicas leaves the order of the preference list.
fn order(
    setup: &Setup,
    config: &Config,
    replicas: &[NodeId],
    homes: (Option<&str>, Option<&str>),
) -> Vec<NodeId> {
    let rank = |node: &NodeId| {
        let centre = setup.centre(*node);
        let near: Vec<NodeId> =
            replicas.iter().copied().filter(|other| setup.centre(*other) == centre).collect();
        let needs = |level: Level, home| {
            let per_datacenter = level == Level::EachQuorum || level.is_local() && centre == home;
            if per_datacenter { level.of(u32::try_from(near.len()).unwrap_or(u32::MAX)) as usize } else { 0 }
        };
        let written = near.iter().take(needs(config.writes(), homes.0)).any(|other| other == node);
        let read = near.iter().rev().take(needs(config.reads(), homes.1)).any(|other| other == node);
        (i8::from(read) - i8::from(written), centre != homes.0, centre == homes.1)
    };
    let mut order: Vec<NodeId> = Vec::new();
    for node in replicas {
        order.insert(order.partition_point(|other| rank(other) <= rank(node)), *node);
    }
    order
}

/// A cluster of the replicas alone, in which nothing happens in the background. It has the default routing, so that every
/// replica is asked and the race alone decides whose replies count.
fn copy(setup: &Setup, config: &Config, order: &[NodeId]) -> Setup {
    let centre = |centre: &Centre| {
        let nodes =
            (0..).zip(order).filter(|(_, node)| centre.nodes.contains(node)).map(|(at, _)| NodeId(at));
        Some(Centre { nodes: nodes.collect(), ..centre.clone() }).filter(|centre| !centre.nodes.is_empty())
    };
    let timeout = Config::default().timeout;
    Setup {
        names: order.iter().map(|node| setup.name(*node).to_owned()).collect(),
        vnodes: 1,
        centres: setup.centres.iter().filter_map(centre).collect(),
        config: Config {
            gossip: None,
            anti_entropy: None,
            failure_detector: Detector::Off,
            timeout,
            ..config.clone().with_routing_of(&Config::default())
        },
        ..Setup::default()
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use ringside_core::Quorum;

    fn worst(setup: &Setup, config: &Config) -> Race {
        let replicas = setup.ring().preference(&Key::new("cart"), config.n);
        Race::worst(setup, config, &replicas).expect("there are replicas")
    }

    fn cluster(lines: &str) -> Setup {
        Scenario::parse(&format!("ringside = 1\n[cluster]\n{lines}")).expect("it is valid").setup
    }

    #[test]
    fn the_get_is_stale_exactly_if_the_quorums_need_not_overlap() {
        let setup = cluster("nodes = 18");
        let all = (1..=7).flat_map(|n| (1..=n).flat_map(move |r| (1..=n).map(move |w| (n, r, w))));
        for (n, r, w) in all.chain([(16, 8, 8), (16, 8, 9), (16, 1, 15), (16, 15, 1), (16, 16, 16)]) {
            for quorum in [Quorum::Strict, Quorum::Sloppy] {
                let race = worst(&setup, &Config { n, r, w, quorum, ..Config::default() });
                let (order, case) = (race.order(), format!("N {n}, R {r}, W {w}, {quorum:?}"));
                assert_eq!(race.is_stale(), r + w <= n, "{case}");
                assert_eq!(race.written().as_deref(), Some(&order[..w as usize]), "{case}");
                assert_eq!(race.reached(), order[..w as usize], "{case}");
                assert_eq!(
                    race.read(),
                    Some(order.iter().rev().take(r as usize).copied().collect()),
                    "{case}"
                );
            }
        }
    }

    #[test]
    fn a_get_that_asks_only_r_replicas_asks_those_that_the_race_reads() {
        for r in 1..=5 {
            let text = format!("ringside = 1\ncluster = {{ n = 5, r = {r}, w = 2, read_fanout = 'needed' }}");
            let file = crate::model::scenario::ScenarioFile::parse(&text).unwrap();
            let (ring, setup, key) = (file.ring(), file.setup(), Key::new("cart"));
            let race = Race::worst_on(setup, &setup.config, &ring.preference(&key, 5)).unwrap();
            assert_eq!(race.is_stale(), r + 2 <= 5);
            let (id, client, via) = ("get".to_owned(), Race::READER.to_owned(), race.order()[4]);
            let get = Act::Operation(Operation {
                id,
                client,
                via,
                chooses_node: false,
                key,
                kind: OperationKind::Get,
            });
            let steps = vec![Step { when: When::At(Time::ZERO), act: get, say: None }];
            let mut run = Recording::open(file.edited(|scenario| scenario.steps = steps), Vec::new());
            run.run_to_end();
            let mut counted = run.trace().requests()[0].end.as_ref().unwrap().replies.clone();
            let mut read = race.read().unwrap();
            counted.sort();
            read.sort();
            assert_eq!(counted, read, "R = {r}");
        }
    }

    /// Each set of replicas that meets a level for a coordinator in some datacenter, as bits.
    fn quorums(level: Level, [east, west]: [u32; 2]) -> Vec<u32> {
        let meets = |set: &u32| {
            let counts = [(set % (1 << east)).count_ones(), (set >> east).count_ones()];
            let each = [counts[0] >= level.of(east), counts[1] >= level.of(west)];
            if level.is_local() {
                each.contains(&true)
            } else if level == Level::EachQuorum {
                each == [true; 2]
            } else {
                set.count_ones() >= level.of(east + west)
            }
        };
        (0..1 << (east + west)).filter(meets).collect()
    }

    #[test]
    fn with_datacenters_it_is_stale_exactly_if_two_quorums_are_disjoint() {
        use Level::{All, Count, EachQuorum, LocalOne, LocalQuorum};
        let levels = [Count(1), Count(2), Count(3), Level::Quorum, All, LocalOne, LocalQuorum, EachQuorum];
        for copies @ [east, west] in [[3, 3], [3, 1], [2, 3]] {
            let setup = cluster(&format!(
                "nodes = 6\ncentres = {{ east = ['A', 'B', 'C'], west = ['D', 'E', 'F'] }}\nn = {{ east = {east}, west = {west} }}"
            ));
            for (read, write) in levels.iter().flat_map(|read| levels.map(|write| (*read, write))) {
                let config =
                    Config { read_level: Some(read), write_level: Some(write), ..setup.config.clone() };
                let disjoint = |one: &u32| quorums(write, copies).iter().any(|other| one & other == 0);
                let expected = quorums(read, copies).iter().any(disjoint);
                assert_eq!(
                    worst(&setup, &config).is_stale(),
                    expected,
                    "{copies:?}: R {read:?}, W {write:?}"
                );
            }
        }
    }

    #[test]
    fn with_too_few_replicas_the_put_fails() {
        let setup = cluster("nodes = 2\nn = 2");
        let race = worst(&setup, &Config { n: 3, r: 1, w: 3, ..Config::default() });
        assert_eq!((race.written(), race.is_stale()), (None, false));
    }
}
