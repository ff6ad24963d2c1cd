//! Membership changes and their range transfers.

use super::*;
use crate::node::membership::{Status, Want};
use crate::node::plan::{Change, Peer, Plan};
use crate::ring::Member;
use alloc::format;
use alloc::string::String;
use note::Unwilling;

fn named(count: u32) -> Vec<(NodeId, String)> {
    (0..count).map(|at| (NodeId(at), format!("n{at}"))).collect()
}

fn founded(names: &[(NodeId, String)], vnodes: u32, n: u32) -> Plan {
    let members: Vec<(NodeId, &str)> = names.iter().map(|(id, name)| (*id, name.as_str())).collect();
    Plan::founded(Arc::new(Ring::new(Placement::Random, vnodes, 0, &members)), n)
}

fn by() -> Actor {
    Actor { node: NodeId(0), boot: 0 }
}

fn peer(node: u32) -> Peer {
    Peer { node: NodeId(node), name: Arc::from(format!("n{node}")), zone: 0 }
}

/// The moves of each key lead to exactly its new owners, and only from former owners.
fn follows_the_rings(plan: &Plan) {
    let next = plan.next_ring().expect("a change is under way");
    let next_n = if let Some(Change::Replicas(n)) = plan.pending() { *n } else { plan.replicas() };
    for number in 0..300 {
        let key = Key::new(&format!("key{number}"));
        let (had, has) = (plan.owners(&key, u32::MAX), next.preference(&key, next_n));
        let moved = plan.moving(&key);
        let gets: Vec<NodeId> = moved.iter().map(|moved| moved.to).collect();
        let expected: Vec<NodeId> = has.iter().filter(|node| !had.contains(node)).copied().collect();
        assert_eq!(gets, expected, "{key:?}");
        for moved in moved {
            let gives =
                |previous_owner: NodeId| had.contains(&previous_owner) && !has.contains(&previous_owner);
            assert!(moved.from.is_none_or(gives), "{moved:?}");
        }
    }
}

#[test]
fn what_moves_is_what_the_rings_differ_in() {
    for (count, vnodes, n) in [(1, 1, 1), (3, 4, 3), (6, 8, 2), (12, 3, 3)] {
        let plan = founded(&named(count), vnodes, n);
        let joins = plan.begin(by(), Change::Join(peer(count)));
        follows_the_rings(&joins);
        assert!(joins.moves().iter().all(|moved| moved.to == NodeId(count)), "only to itself");
        follows_the_rings(&plan.begin(by(), Change::Replicas(n + 1)));
        if count > 1 {
            let leaves = plan.begin(by(), Change::Leave(NodeId(1)));
            follows_the_rings(&leaves);
            assert!(leaves.moves().iter().all(|moved| moved.from == Some(NodeId(1))));
            let dead = NodeId(1);
            let replaces = plan.begin(by(), Change::Replace { dead, new: peer(count) });
            follows_the_rings(&replaces);
            let dead_gives = |moved: &plan::Move| moved.from == Some(dead) || moved.owners.contains(&dead);
            assert!(!replaces.moves().iter().any(dead_gives), "a dead node gives nothing");
        }
    }
}

#[test]
fn a_plan_that_is_given_up_owns_as_before_and_one_that_takes_effect_owns_as_it_said() {
    let plan = founded(&named(5), 8, 3);
    let begun = plan.begin(by(), Change::Join(peer(5)));
    let next = Arc::clone(begun.next_ring().expect("a change is under way"));
    assert_eq!(begun.ring(), plan.ring(), "until then nothing changes");
    let aborted = begun.abort(by());
    assert_eq!((aborted.ring(), aborted.epoch(), aborted.moves()), (plan.ring(), 0, &[][..]));
    assert!(aborted.rank() > begun.rank() && begun.rank() > plan.rank());
    let switched = begun.switch(by(), |_| 0);
    assert_eq!((switched.ring(), switched.epoch()), (&next, 1));
    assert!(switched.has(NodeId(5)) && switched.pending().is_none());
    let gone = switched.begin(by(), Change::Leave(NodeId(2))).switch(by(), |_| 7);
    assert_eq!((gone.has(NodeId(2)), gone.removed(NodeId(2)), gone.epoch()), (false, Some(7), 2));
}

/// A cluster that gossips, to which F may come.
fn gossiping() -> Bench {
    let names = ["A", "B", "C", "D", "E", "F"];
    let config = Config { gossip: Some(Span::from_millis(100)), ..Config::bare() };
    let member = |(node, name)| Member { node, name, zone: 0 };
    let members: Vec<Member<'_>> = (0..).map(NodeId).zip(names).map(member).collect();
    let ring = Arc::new(Ring::founded(Placement::Random, 8, 0, &members[..5]));
    let founders = Founders::new(Arc::clone(&ring), &members, 3);
    let start = |member: &Member<'_>| {
        let start = Start { id: member.node, seed: u64::from(member.node.0) + 1, ..Start::default() };
        Node::new(start, config.clone(), founders.clone(), Disk::default())
    };
    let mut list = ring.preference(&cart(), 5);
    list.push(NodeId(5));
    Bench {
        nodes: members.iter().map(start).collect(),
        list,
        founders,
        now: Now::default(),
        wire: Vec::new(),
        notes: Vec::new(),
        answers: Vec::new(),
    }
}

impl Bench {
    fn rounds(&mut self, count: u32) {
        self.rounds_where(count, |_| true);
    }

    /// Rounds of gossip in which only what `passes` is delivered.
    fn rounds_where(&mut self, count: u32, passes: impl Fn(&Envelope) -> bool) {
        for _ in 0..count {
            self.pass(Span::from_millis(100));
            self.deliver_where(&passes);
        }
    }

    fn epoch(&self, at: usize) -> u32 {
        self.nodes[self.list[at].index()].membership().plan().epoch()
    }
}

#[test]
fn a_leaving_node_hands_its_keys_over_before_it_leaves_the_ring() {
    let mut bench = gossiping();
    bench.ask(0, 1, put("milk", None));
    bench.deliver_all();
    let leaver = bench.list[0];
    bench.handle(leaver, Input::Admin(Admin::Wish(Want::Leave)));
    assert_eq!(bench.nodes[leaver.index()].disk().members.status(leaver), Status::Leaving);
    bench.rounds(60);
    for at in 1..5 {
        assert_eq!(bench.epoch(at), 1);
        assert!(!bench.nodes[bench.list[at].index()].ring().members().contains(&leaver));
    }
    assert_eq!(bench.stored(3), ["milk"], "the next of the walk owns it now");
    assert_eq!(bench.nodes[leaver.index()].disk().members.status(leaver), Status::Left);
    assert_eq!(bench.stored(0), ["milk"], "no member any more, it keeps its disk as it is");
    bench.handle(leaver, Input::Admin(Admin::Wish(Want::Leave)));
    assert!(matches!(bench.notes.last(), Some((_, Note::Refused { why: Unwilling::IsNoMember }))));
}

#[test]
fn a_write_goes_to_a_pending_owner_whose_ack_is_extra() {
    let mut bench = gossiping();
    let me = bench.list[0];
    bench.handle(bench.list[5], Input::Admin(Admin::Wish(Want::Join)));
    // The new node learns of the plan, but receives no keys.
    bench.rounds_where(40, |envelope| envelope.message.kind() != Kind::Transfer);
    let plan = Arc::clone(bench.nodes[me.index()].membership().plan());
    assert!(plan.pending().is_some(), "it cannot be complete");
    let key = (0..100).map(|at| Key::new(&format!("key{at}"))).find(|key| !plan.moving(key).is_empty());
    let key = key.expect("some key moves");
    let first = plan.owners(&key, 3)[0];
    let ask = Request { id: RequestId(9), key: key.clone(), ask: put("milk", None) };
    bench.handle(first, Input::Asked(ask));
    bench.wire.retain(|envelope| envelope.to == NodeId(5) && envelope.message.kind() == Kind::Write);
    assert_eq!(bench.wire.len(), 1);
    bench.deliver_all();
    let extra = |(_, note): &(NodeId, Note)| {
        matches!(note, Note::ExtraAck { request: RequestId(9), from: NodeId(5) })
    };
    assert!(bench.notes.iter().any(extra));
    assert_eq!(bench.outcome(9), None, "W is of those who own it now");
    assert!(bench.nodes[5].store().get(&key).is_some());
}

#[test]
fn two_wishes_take_effect_one_after_the_other() {
    let mut bench = gossiping();
    let (joiner, leaver) = (bench.list[5], bench.list[2]);
    bench.handle(joiner, Input::Admin(Admin::Wish(Want::Join)));
    bench.handle(leaver, Input::Admin(Admin::Wish(Want::Leave)));
    bench.rounds(120);
    let plan = bench.nodes[bench.list[0].index()].membership().plan();
    assert_eq!((plan.epoch(), plan.log().len()), (2, 2));
    let begins = |(_, note): &&(NodeId, Note)| matches!(note, Note::ChangeBegun { .. });
    assert!(
        bench.notes.iter().filter(begins).all(|(node, _)| *node == NodeId(0)),
        "one member decides for all"
    );
    assert!(plan.has(joiner) && !plan.has(leaver));
    for at in [0, 1, 3, 4, 5] {
        assert_eq!(bench.nodes[bench.list[at].index()].ring(), plan.ring());
    }
}

#[test]
fn a_dead_member_is_removed_at_the_word_of_another_and_its_keys_are_copied_again() {
    let mut bench = gossiping();
    let (dead, other) = (bench.list[0], bench.list[1]);
    // One of the two that are left has missed the put: whoever takes over must ask both.
    bench.ask(2, 1, put("milk", None));
    bench.deliver_where(|envelope| envelope.to != other);
    assert!(matches!(bench.outcome(1), Some(outbox::Outcome::Stored(_))));
    for (member, why) in [(NodeId(5), Unwilling::DeadIsNoMember), (other, Unwilling::IsUp)] {
        bench.handle(other, Input::Admin(Admin::Remove(member)));
        assert!(matches!(bench.notes.last(), Some((_, Note::Refused { why: told })) if *told == why));
    }
    bench.handle(other, Input::Admin(Admin::Remove(dead)));
    bench.rounds_where(60, |envelope| ![envelope.from, envelope.to].contains(&dead));
    for at in 1..5 {
        assert_eq!(bench.epoch(at), 1);
        assert!(!bench.nodes[bench.list[at].index()].ring().members().contains(&dead));
    }
    assert_eq!(bench.stored(3), ["milk"], "the next of the walk owns it now");
    assert_eq!(bench.epoch(0), 0, "nobody has told it");
}

const C: NodeId = NodeId(2);
const F: NodeId = NodeId(5);

/// Everything passes, except to C from those that know of a change that has taken effect.
fn passes_but_news_to_c(envelope: &Envelope) -> bool {
    envelope.to != C || envelope.epoch == 0
}

/// A cluster that F has joined, as all know.
fn joined() -> Bench {
    let mut bench = gossiping();
    bench.handle(F, Input::Admin(Admin::Wish(Want::Join)));
    bench.rounds(60);
    assert!((0..6).all(|at| bench.epoch(at) == 1));
    bench.notes.clear();
    bench
}

#[test]
fn a_claimant_that_lost_its_disk_does_not_evict_a_new_member() {
    let (mut bench, claimant) = (joined(), NodeId(0));
    bench.restart(claimant, Disk::default());
    // All would follow a plan that it begins now, by the ring of the founders, and then aborts.
    let (forgotten, again) = (bench.nodes[0].membership().plan(), Actor { node: claimant, boot: 1 });
    let wrong = forgotten.begin(again, Change::Leave(claimant)).abort(again);
    assert!(wrong.rank() > bench.nodes[F.index()].membership().plan().rank());
    bench.handle(claimant, Input::Admin(Admin::Wish(Want::Leave)));
    bench.handle(claimant, Input::Admin(Admin::Abort));
    for _ in 0..40 {
        bench.rounds(1);
        assert!(bench.nodes[F.index()].ring().members().contains(&F));
    }
    bench.handle(claimant, Input::Admin(Admin::Wish(Want::Leave)));
    bench.rounds(60);
    assert_eq!(bench.epoch(5), 2, "it has heard of the present plan, and decides again");
}

#[test]
fn a_node_that_missed_a_change_does_not_say_that_its_new_keys_are_empty() {
    let mut bench = joined();
    let plan = Arc::clone(bench.nodes[0].membership().plan());
    let mut keys = (0..100).map(|at| Key::new(&format!("key{at}")));
    let key = keys.find(|key| plan.owners(key, 3)[1..].contains(&F)).expect("it owns some key");
    let first = plan.owners(&key, 3)[0];
    bench.restart(F, Disk::default());
    bench.handle(first, Input::Asked(Request { id: RequestId(9), key, ask: Ask::Get }));
    bench.deliver_where(|envelope| [envelope.from, envelope.to].contains(&F));
    assert_eq!((bench.outcome(9), bench.ignored()), (None, alloc::vec![Ignored::NotReady]));
}

#[test]
fn a_former_owner_does_not_answer_with_its_old_copy() {
    let mut bench = gossiping();
    let old = Arc::clone(bench.nodes[0].ring());
    bench.handle(F, Input::Admin(Admin::Wish(Want::Join)));
    bench.rounds_where(60, passes_but_news_to_c);
    let new = Arc::clone(bench.nodes[F.index()].ring());
    let former = |key: &Key| {
        let (had, has) = (old.preference(key, 3), new.preference(key, 3));
        had.iter().copied().find(|node| !has.contains(node)).filter(|node| *node != C && had.contains(&C))
    };
    let mut keys = (0..100).map(|at| Key::new(&format!("key{at}")));
    let (key, former) = keys.find_map(|key| Some((key.clone(), former(&key)?))).expect("some key has moved");
    bench.notes.clear();
    bench.handle(C, Input::Asked(Request { id: RequestId(9), key, ask: Ask::Get }));
    bench
        .deliver_where(|envelope| [envelope.from, envelope.to].iter().all(|node| [C, former].contains(node)));
    assert_eq!((bench.outcome(9), bench.ignored()), (None, alloc::vec![Ignored::Moved]));
}

#[test]
fn former_owners_keep_their_copies_until_every_member_knows_of_the_new_owner() {
    let mut bench = gossiping();
    for id in 0..20 {
        let key = Key::new(&format!("key{id}"));
        bench.handle(NodeId(0), Input::Asked(Request { id: RequestId(id), key, ask: put("milk", None) }));
        bench.deliver_all();
    }
    let copies = |bench: &Bench| bench.nodes.iter().map(|node| node.store().len()).sum::<usize>();
    assert_eq!(copies(&bench), 3 * 20);
    bench.handle(F, Input::Admin(Admin::Wish(Want::Join)));
    bench.rounds_where(60, passes_but_news_to_c);
    let moved = bench.nodes[F.index()].store().len();
    assert!(bench.nodes[F.index()].ring().members().contains(&F) && moved > 0);
    assert_eq!(copies(&bench), 3 * 20 + moved);
    bench.rounds(20);
    assert_eq!(copies(&bench), 3 * 20);
}

#[test]
fn a_range_arrives_whole_in_many_batches_of_which_some_are_lost_and_some_come_twice() {
    let keys: Vec<Key> = (0..60).map(|at| Key::new(&format!("key{at}"))).collect();
    for seed in 0..3 {
        let (mut bench, mut random) = (gossiping(), Random::new(seed));
        for (id, key) in (0..).zip(&keys) {
            // Two of these fill a batch.
            let ask = put(&"x".repeat(40_000), None);
            bench.handle(NodeId(0), Input::Asked(Request { id: RequestId(id), key: key.clone(), ask }));
            bench.deliver_all();
        }
        bench.handle(F, Input::Admin(Admin::Wish(Want::Join)));
        for _ in 0..150 {
            bench.pass(Span::from_millis(100));
            while !bench.wire.is_empty() {
                let envelope = bench.wire.remove(0);
                match random.below(10) {
                    0 => continue,
                    1 => bench.wire.push(envelope.clone()),
                    _ => {}
                }
                bench.handle(envelope.to, Input::Delivered(envelope));
            }
        }
        let new = &bench.nodes[F.index()];
        assert_eq!(new.membership().plan().epoch(), 1, "seed {seed}");
        let lacks = |key: &&Key| new.ring().preference(key, 3).contains(&F) && new.store().get(key).is_none();
        assert_eq!(keys.iter().find(lacks), None, "seed {seed}");
    }
}

#[test]
fn a_dead_claimant_does_not_keep_others_from_removing_it() {
    let mut bench = gossiping();
    let (claimant, other) = (NodeId(0), NodeId(1));
    bench.handle(other, Input::Admin(Admin::Remove(claimant)));
    bench.rounds_where(60, |envelope| ![envelope.from, envelope.to].contains(&claimant));
    assert!(!bench.nodes[other.index()].ring().members().contains(&claimant));
}

#[test]
fn a_live_node_that_is_declared_dead_stays() {
    let mut bench = gossiping();
    let (declared, other) = (bench.list[0], bench.list[1]);
    bench.handle(other, Input::Admin(Admin::Remove(declared)));
    // The two gossip with each other before any other node learns of it.
    bench.rounds_where(40, |envelope| {
        [envelope.from, envelope.to].iter().all(|node| [declared, other].contains(node))
    });
    bench.rounds(60);
    for at in 0..5 {
        assert_eq!((bench.epoch(at), bench.nodes[at].disk().members.status(declared)), (0, Status::Up));
    }
}

#[test]
fn a_leaving_node_leaves_even_after_losing_its_disk() {
    let mut bench = gossiping();
    let leaver = bench.list[0];
    bench.handle(leaver, Input::Admin(Admin::Wish(Want::Leave)));
    // Other nodes learn of the request, but no keys are transferred yet.
    bench.rounds_where(20, |envelope| envelope.message.kind() == Kind::Gossip);
    bench.restart(leaver, Disk::default());
    bench.rounds(100);
    assert!(!bench.nodes[bench.list[1].index()].ring().members().contains(&leaver));
}
