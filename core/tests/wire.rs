//! Runs a cluster as if its nodes were separate processes: every message, request, response and disk is serialised and
//! deserialised. Corrupted messages must be rejected or harmless.

use ringside_core::ring::{Member, RingOptions};
use ringside_core::*;
use serde::Serialize;
use serde::de::DeserializeOwned;
use std::collections::{BTreeMap, VecDeque};
use std::fmt::Debug;

/// Five founders, and a node that joins them.
struct Run {
    cluster: Cluster,
    /// The nodes that are up.
    nodes: BTreeMap<NodeId, Node>,
    now: Time,
    wire: VecDeque<Envelope>,
    /// The context that each client has seen last, by the node that it asks: each has a key of its own.
    seen: BTreeMap<u64, Context>,
    /// How many messages of each kind have been sent.
    sent: BTreeMap<Kind, u32>,
}

impl Run {
    fn new(config: &Config) -> Self {
        let names = ["A", "B", "C", "D", "E", "F"];
        let members = (0..).map(NodeId).zip(names).map(|(node, name)| Member { node, name, zone: 0 });
        let members: Vec<Member<'_>> = members.collect();
        let cluster = Cluster::founded(crossed(config), Layout::default(), &members[..5], &members[5..]);
        let (nodes, wire) = (BTreeMap::new(), VecDeque::new());
        let (seen, sent) = (BTreeMap::new(), BTreeMap::new());
        let cluster = cluster.expect("the settings are right");
        let mut run = Self { cluster, nodes, now: Time::ZERO, wire, seen, sent };
        names.iter().for_each(|name| run.start(name, 0, Disk::default()));
        run
    }

    fn start(&mut self, name: &str, boot: u32, disk: Disk) {
        let id = self.cluster.id(name).expect("it is one of the six");
        let start = Start { id, boot, seed: u64::from(id.0 + boot), at: self.now };
        self.nodes.insert(id, self.cluster.start(start, disk).expect("the boot number is new"));
    }

    /// Stops a node, and returns its disk.
    fn crash(&mut self, name: &str) -> Disk {
        let id = self.cluster.id(name).expect("it is one of the six");
        crossed(self.nodes.remove(&id).expect("it is up").disk())
    }

    /// The members as the first node sees them.
    fn plan(&self) -> &Plan {
        self.nodes[&NodeId(0)].membership().plan()
    }

    /// Nothing happens if the node is down.
    fn handle(&mut self, id: NodeId, input: Input) {
        let Some(node) = self.nodes.get_mut(&id) else { return };
        let mut out = Outbox::new();
        node.handle(Now::at(self.now), input, &mut out);
        for item in out.drain() {
            match item {
                Out::Send(envelope) => self.wire.push_back(envelope),
                Out::Reply(request, answer) => self.answer(request, &answer),
                Out::Note(_) => {}
            }
        }
    }

    fn answer(&mut self, request: RequestId, answer: &Answer) {
        let (Outcome::Stored(versions) | Outcome::Found(versions)) = crossed(answer).outcome else {
            panic!("{answer:?}")
        };
        let client = request.0 % 8;
        self.seen.insert(client, Context::new(key(client), versions.clock().clone()));
    }

    fn deliver(&mut self, envelope: &Envelope) {
        let kind = envelope.message.kind();
        let count = self.sent.entry(kind).or_default();
        *count += 1;
        let text = serde_json::to_string(envelope).expect("it can be written");
        // Long texts are rare: they have a plan of the members in them.
        if (*count % 40 == 1 || text.len() > 3_000)
            && let Some(node) = self.nodes.get(&envelope.to)
        {
            spoiled(&text).for_each(|envelope| take(node.clone(), self.now, envelope));
        }
        // Some writes are lost, so that reads and Merkle trees have something to repair.
        if kind != Kind::Write || !count.is_multiple_of(4) {
            self.handle(envelope.to, Input::Delivered(crossed(envelope)));
        }
    }

    /// Delivers all messages, and wakes nodes when they want it.
    fn pass(&mut self, span: Span) {
        let end = self.now + span;
        loop {
            while let Some(envelope) = self.wire.pop_front() {
                self.deliver(&envelope);
            }
            let wakes = self.nodes.values().filter_map(|node| Some((node.next_wake()?.0, node.id())));
            let Some((at, id)) = wakes.min().filter(|(at, _)| *at <= end) else { break };
            self.now = self.now.max(at);
            self.handle(id, Input::Woke);
        }
        self.now = end;
    }

    /// Sends a request to each live node, with its client's latest context.
    fn ask(&mut self, ask: impl Fn(Option<Context>) -> Ask) {
        for node in self.nodes.keys().copied().collect::<Vec<_>>() {
            let client = u64::from(node.0);
            let (id, ask) = (RequestId(self.now.as_micros() * 8 + client), ask(self.seen.remove(&client)));
            self.handle(node, Input::Asked(crossed(&Request { id, key: key(client), ask })));
        }
        self.pass(Span::from_millis(100));
        assert_eq!(self.seen.len(), self.nodes.len(), "all are answered");
    }
}

fn key(client: u64) -> Key {
    Key::new(&format!("key {client}"))
}

/// Round-trips a value through two formats, one self-describing and one compact.
fn crossed<T: Serialize + DeserializeOwned + PartialEq>(sent: &T) -> T {
    let text = serde_json::to_string(sent).expect("it can be written");
    let bytes = postcard::to_vec(sent).expect("it can be written");
    let read: T = serde_json::from_str(&text).unwrap_or_else(|error| panic!("{error}: {text}"));
    let compact: T = postcard::from_bytes(&bytes).unwrap_or_else(|error| panic!("{error}: {text}"));
    assert!(read == *sent && compact == *sent, "{text}");
    read
}

/// Variants of the message with each number in turn replaced by other values, keeping those that still deserialise.
fn spoiled(text: &str) -> impl Iterator<Item = Envelope> {
    let is_number = |at: &usize| {
        let digit = |at: usize| text.as_bytes()[at].is_ascii_digit();
        digit(*at) && !digit(at - 1)
    };
    let numbers: Vec<usize> = (1..text.len()).filter(is_number).collect();
    let spoil = move |at: usize| {
        let (before, number) = text.split_at(at);
        let after = number.trim_start_matches(|c: char| c.is_ascii_digit());
        let others = ["0", "3", "4294967295", "9223372036854775807", "18446744073709551615"];
        others.map(|other| serde_json::from_str(&format!("{before}{other}{after}")))
    };
    numbers.into_iter().flat_map(spoil).flatten()
}

/// Delivers a message, runs the node for a while, and has it write the keys that the message changed.
fn take(mut node: Node, now: Time, envelope: Envelope) {
    let before = node.store().clone();
    let mut out = Outbox::new();
    node.handle(Now::at(now), Input::Delivered(envelope), &mut out);
    let changed = node.store().iter().filter(|(key, versions)| before.get(key) != Some(versions));
    let changed: Vec<Key> = changed.map(|(key, _)| key.clone()).collect();
    for (id, key) in (u64::MAX - 99..).map(RequestId).zip(changed) {
        let ask = Ask::Put { value: Value::new("more"), context: None };
        node.handle(Now::at(now), Input::Asked(Request { id, key, ask }), &mut out);
    }
    for _ in 0..3 {
        let Some((at, _)) = node.next_wake() else { return };
        node.handle(Now::at(at.max(now)), Input::Woke, &mut out);
    }
}

#[test]
fn a_cluster_works_over_a_wire() {
    let second = Span::from_secs(1);
    for counters in [Counters::PerActor, Counters::PerKey] {
        let tombstones = Tombstones::AllReplicas;
        let mut run =
            Run::new(&Config { anti_entropy: Some(second), tombstones, counters, ..Config::default() });
        let put = |context| Ask::Put { value: Value::new("milk"), context };
        run.ask(put);
        run.ask(|_| Ask::Get);
        let disk = run.crash("B");
        run.seen.remove(&1);
        run.pass(second.times(20));
        run.ask(put);
        run.start("B", 1, disk);
        run.pass(second.times(20));

        run.handle(NodeId(5), Input::Admin(Admin::Wish(Want::Join)));
        while run.plan().moves().is_empty() {
            run.pass(second);
        }
        let plan = crossed(run.plan());
        // `==` ignores the data derived from the pending change.
        assert_eq!((plan.moves(), plan.next_ring()), (run.plan().moves(), run.plan().next_ring()));
        run.ask(put);
        run.pass(second.times(20));
        assert!(run.plan().has(NodeId(5)), "it has joined");

        run.ask(|context| Ask::Delete { context });
        run.pass(second.times(20));
        assert!(run.nodes.values().all(|node| crossed(node.disk()).keys.is_empty()), "all is deleted");
        assert_eq!(run.sent.keys().copied().collect::<Vec<_>>(), Kind::ALL);
    }
}

#[test]
fn a_joiner_gets_the_token_that_was_placed_after_the_others_had_started() {
    let placed =
        |options: RingOptions, (name, position)| options.with_token(name, position).expect("it is free");
    let founders = [("A", 10), ("B", 30), ("C", 50), ("D", 70), ("E", 90)]
        .into_iter()
        .fold(RingOptions::default(), placed);
    let tokens_of_joiner = |later: &RingOptions| {
        let mut run = Run::new(&Config::default());
        run.cluster = run.cluster.with_ring(&founders).expect("it has these nodes");
        ["A", "B", "C", "D", "E", "F"].iter().for_each(|name| run.start(name, 0, Disk::default()));
        run.nodes.values_mut().for_each(|node| node.place_joiners(later));
        run.handle(NodeId(5), Input::Admin(Admin::Wish(Want::Join)));
        run.pass(Span::from_secs(20));
        let on_ring = |node: &Node| {
            node.ring().tokens().iter().any(|it| (it.node, it.position) == (NodeId(5), later.to_ring(20)))
        };
        assert!(run.plan().has(NodeId(5)), "it has joined");
        run.nodes.values().filter(|node| on_ring(node)).count()
    };
    let extended = placed(founders.clone(), ("F", 20));
    assert_eq!(tokens_of_joiner(&extended), 6);
    assert_eq!(tokens_of_joiner(&placed(extended, ("A", 15))), 0, "these options would move a member");
}

#[test]
fn what_would_break_a_node_is_refused() {
    fn refused<T: Serialize + DeserializeOwned + Debug>(good: &T, part: &str, spoiled: &str, why: &str) {
        let text = serde_json::to_string(good).expect("it can be written");
        assert!(text.contains(part), "{text}");
        let error = serde_json::from_str::<T>(&text.replacen(part, spoiled, 1)).expect_err(why);
        assert!(error.to_string().starts_with(why), "{error}");
    }
    refused(&Key::new("cart"), "cart", &"c".repeat(257), "a text has 257 bytes, where 256 are the most");
    refused(&Config::default(), r#""r":2"#, r#""r":4"#, "r = 4 is not from 1 to n = 3");
    refused(&Config::default(), r#""gossip":1000000"#, r#""gossip":0"#, "gossip = 0 would keep a node busy");

    let actor = |node| Actor { node: NodeId(node), boot: 0 };
    let vector: VersionVector =
        [0, 1].map(|node| Dot { actor: actor(node), counter: 1 }).into_iter().collect();
    refused(
        &vector,
        r#""node":1"#,
        r#""node":0"#,
        "a version vector names its actors in order, each of them once",
    );
    let mut siblings = Siblings::new();
    siblings.put(Dot { actor: actor(0), counter: 1 }, &VersionVector::new(), Content::Tombstone);
    let most = format!(r#""counter":{}"#, u64::MAX);
    refused(&siblings, r#""counter":1"#, &most, "no node writes as often as the counter of a version says");

    let cluster = Cluster::new(Config::default(), &["A", "B"]).expect("the settings are right");
    let node = cluster.start(Start::default(), Disk::default()).expect("it is one of them");
    let plan = &**node.membership().plan();
    let most = u32::MAX;
    for (part, spoiled, why) in [
        (r#""version":0"#, format!(r#""version":{most}"#), "no cluster has as many plans"),
        (r#""n":3"#, format!(r#""n":{most}"#), "a key has 1 to 16 replicas"),
        (r#""vnodes":8"#, format!(r#""vnodes":{most}"#), "a ring has at most 1,024 tokens a member"),
        (r#""Random""#, format!(r#"{{"Partitions":{most}}}"#), "a ring has at most 1,024 tokens a member"),
        (
            "[[0,0],[1,0]]",
            "[[1,0],[0,0]]".to_owned(),
            "the members of a ring stand in the order of their ids",
        ),
        (r#""node":1,"index""#, r#""node":2,"index""#.to_owned(), "the tokens of a ring stand in order"),
    ] {
        refused(plan, part, &spoiled, why);
    }
}

#[test]
fn a_node_copes_with_a_last_number_of_its_own() {
    let cluster = Cluster::new(Config::default(), &["A", "B"]).expect("the settings are right");
    let node = cluster.start(Start::default(), Disk::default()).expect("it is one of them");
    let mut member = node.disk().members.get(NodeId(0)).expect("it knows itself").clone();
    member.stamp.count = u32::MAX;
    let fact =
        node::membership::Fact { node: NodeId(0), pulse: Pulse::default(), member: Some(member.into()) };
    let message = Message::Gossip(Exchange::Update { facts: vec![fact], plan: None });
    take(node, Time::ZERO, Envelope { from: NodeId(1), to: NodeId(0), epoch: 0, message });
}

#[test]
fn a_ring_keeps_its_options_and_has_its_released_form_without_them() {
    let cluster = || Cluster::new(Config::default(), &["A", "B"]).unwrap();
    let options = RingOptions::default().with_merkle(merkle::Shape::new(2, 2).unwrap());
    let options =
        options.with_token("A", 10).unwrap().with_vnodes("B", 2).unwrap().with_key(key(0), 5).unwrap();
    let options = options.with_rules(RuleSet::Cassandra);
    let placed = cluster().with_ring(&options).unwrap();
    assert_eq!(crossed(placed.ring()).options(), &options);
    let outside = serde_json::to_string(placed.ring()).unwrap().replace(r#"{"Size":100}"#, r#"{"Size":7}"#);
    assert!(serde_json::from_str::<Ring>(&outside).unwrap_err().to_string().contains("options"));

    let empty = Ring::new(ring::Placement::Partitions(4), 8, 0, &[]);
    let released =
        r#"{"placement":{"Partitions":4},"vnodes":8,"salt":0,"members":[],"tokens":[],"centres":[]}"#;
    assert_eq!(serde_json::to_string(&empty).unwrap(), released);
    assert_eq!(postcard::to_vec(&empty).unwrap(), [2, 4, 8, 0, 0, 0, 0]);
}

#[test]
fn a_config_keeps_each_routing_under_either_quorum() {
    for bits in 0..16 {
        let has = |bit: u8| bits >> bit & 1 == 1;
        let config = Config {
            quorum: if has(0) { Quorum::Strict } else { Quorum::Sloppy },
            read_fanout: if has(1) { ReadFanout::Needed } else { ReadFanout::All },
            coordinator: if has(2) { Coordination::Any } else { Coordination::Replica },
            hint_holder: if has(3) { HintHolder::Coordinator } else { HintHolder::Fallback },
            ..Config::default()
        };
        assert_eq!(crossed(&config), config);
        let json = serde_json::to_string(&config).unwrap();
        assert_eq!(json.contains("With"), bits > 1, "the defaults add nothing: {json}");
    }
}

#[test]
fn a_disk_keeps_the_beginning_of_an_outage_only_where_that_limits_hints() {
    for (rules, entries) in [(RuleSet::Dynamo, 1), (RuleSet::Cassandra, 2)] {
        let config =
            Config { rules, n: 2, r: 1, w: 1, quorum: Quorum::Strict, gossip: None, ..Config::default() };
        let mut node =
            Cluster::new(config, &["A", "B"]).unwrap().start(Start::default(), Disk::default()).unwrap();
        // B never answers, so each put renews A's hint for it at the timeout.
        for second in 0..2 {
            let (now, out) = (Time::ZERO + Span::from_secs(second), &mut Outbox::new());
            let ask = Ask::Put { value: Value::new("milk"), context: None };
            node.handle(Now::at(now), Input::Asked(Request { id: RequestId(second), key: key(0), ask }), out);
            node.handle(Now::at(now + Span::from_millis(500)), Input::Woke, out);
        }
        let hints = &node.disk().hints;
        assert_eq!((hints.len(), &crossed(hints)), (1, hints));
        assert_eq!(serde_json::to_value(hints).unwrap().as_array().unwrap().len(), entries);
    }
}
