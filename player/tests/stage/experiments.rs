//! The experiments, on many clusters and in many orders. `--nocapture` prints their captions.

use crate::common::{
    FRAME, Seen, Visit, begin, cart, cluster, described, jump, open, play_last_step, playground, repeat,
    total, try_experiment, tuned, watch, workbench,
};
use ringside_core::Time;
use ringside_player::{Action, Intent, RingChange, Seek, Session, sites};
use ringside_scene::Experiment::{self, AddNode, Crash, Heal, Put, Repair, Restart, Split};
use ringside_scene::StageView;
use ringside_sim::share::link::FileLink;
use ringside_sim::{OpOutcome, Snapshot};

const ALL: [Experiment; 6] = [Crash, Restart, Split, Heal, Repair, AddNode];

fn state(session: &Session) -> (u64, Time, u64, usize, usize) {
    let (recording, position) = (session.recording(), session.position());
    (
        position,
        session.time(),
        recording.digest_at(position),
        recording.acts().len(),
        recording.setup().names.len(),
    )
}

/// Watches experiments one after the other. Returns those that were refused.
fn run(mut session: Session, order: &[Experiment]) -> Vec<Experiment> {
    let mut refused = Vec::new();
    for &experiment in order {
        let (before, cluster, branch) = (state(&session), session.snapshot(), session.branch().id);
        println!(
            "{experiment:?} with N, R, W = {:?}",
            [cluster.config.n, cluster.config.r, cluster.config.w]
        );
        if let Err(why) = try_experiment(&mut session, experiment) {
            let why = why.reason();
            println!("  refused: {why}");
            assert!(why.starts_with(char::is_uppercase) && why.ends_with('.'));
            assert_eq!((state(&session), session.branch().id, session.playing()), (before, branch, false));
            refused.push(experiment);
            continue;
        }
        let seen = watch(&mut session);
        for seen in &seen {
            println!("  {} {} {}", seen.ms, seen.view.name(), seen.caption);
        }
        assert_readable(&seen);
        assert!(
            session.time().since(before.1).as_micros() < 1_000_000 || seen.iter().any(|seen| seen.skipped),
            "time is skipped unseen"
        );
        assert_shown(experiment, &cluster, &session, &seen);
    }
    assert_replays(&session);
    refused
}

/// No caption asks for more than seven new words a second.
fn assert_readable(seen: &[Seen]) {
    assert!(total(seen) <= 20_000, "it takes {} ms", total(seen));
    let mut before = "";
    for seen in &seen[..seen.len() - 1] {
        let new = seen.caption.split(' ').filter(|word| !before.split(' ').any(|known| known == *word));
        assert!(seen.ms + FRAME >= (new.count() as u32 * 1_000 / 7).max(1_000), "too brief: {seen:?}");
        before = &seen.caption;
    }
}

fn assert_shown(experiment: Experiment, before: &Snapshot, session: &Session, seen: &[Seen]) {
    let (now, last) = (session.snapshot(), seen.last().expect("something is seen"));
    let said = |words: &str| seen.iter().any(|seen| seen.caption.contains(words));
    let hints = |of: &Snapshot| {
        of.nodes.iter().any(|node| node.hints.owners().any(|owner| now.reachable(node.id, owner)))
    };
    let ops = session.recording().trace().ops();
    let new: Vec<_> = ops.iter().filter(|op| op.start_at > before.position).collect();
    assert!(new.iter().all(|op| op.end_by(now.position).is_some()), "a request is pending");
    if experiment == Crash {
        assert_eq!(seen.iter().any(|seen| seen.view == StageView::GOSSIP), now.config.gossip.is_some());
        let stored = now.config.hinted_handoff && new.iter().all(|op| op.dot.is_some());
        assert!(
            !stored
                || now.is_split()
                || ["a hint for", "hints for"].iter().any(|words| last.caption.contains(words)),
            "no hint"
        );
        assert_eq!(session.experiments()[0], Restart);
    } else if experiment == Restart {
        assert!(!hints(&now) && said("replayed") == hints(before), "hints are replayed");
        assert_eq!(session.experiments()[0], Crash);
    } else if experiment == Split {
        assert!(new.len() == 3 && !now.reachable(new[0].via, new[1].via), "both sides write");
        assert_eq!(session.experiments()[1], Heal);
    } else if experiment == Heal {
        assert!(last.view == StageView::VERSIONS && last.caption.contains("siblings"), "no siblings");
        assert_eq!(session.experiments()[1], Split);
    } else if experiment == Repair {
        assert!(said("missed it") || said("a hint for"), "a replica is stale");
        assert!(said("Level 1") && said("Level 2"), "levels are compared");
        assert!(last.view == StageView::MERKLE && last.caption.contains("that differed"), "keys are sent");
    } else {
        assert_eq!(now.plan.members().len(), before.plan.members().len() + 1);
        assert!(last.view == StageView::REBALANCING && last.caption.contains("has joined"), "it joins");
    }
}

fn assert_replays(session: &Session) {
    let recording = session.recording();
    let link = FileLink::parse(&FileLink::to_run(None, recording, None).to_text()).expect("it can be read");
    let mut opened = Session::open(link.file, link.acts);
    opened.send(Seek::Position(session.position()));
    while opened.is_seeking() {
        opened.look_ahead(1_000);
        opened.head_on();
    }
    assert_eq!(
        (opened.position(), state(&opened).2),
        (session.position(), state(session).2),
        "the link opens another run"
    );
}

fn datacenters() -> Session {
    let mut session = cluster("nodes = 6");
    session.send(Action::Restart(ringside_player::Restart::Setup("Datacenters", "two".into(), |setup| {
        sites::centres(setup, 2);
    })));
    session
}

/// A test for each cluster and order, with the experiments that must be refused.
macro_rules! cases {
    ($($name:ident: $session:expr, $order:expr => $refused:expr;)*) => {
        $(#[test]
        fn $name() {
            assert_eq!(run($session, &$order), $refused);
        })*
    };
}

cases! {
    in_order: playground(), ALL => [];
    in_reverse: playground(), [AddNode, Repair, Split, Heal, Crash, Restart] => [];
    with_a_node_down: playground(), [Crash, Repair, AddNode, Split, Heal, Restart, AddNode] => [AddNode];
    while_split: playground(), [Split, AddNode, Repair, Crash, Restart, Heal] => [AddNode];
    twice: playground(), [Repair, Repair, AddNode, AddNode, Split, Heal, Split, Heal] => [];
    with_one_replica: tuned([1, 1, 1]), ALL => [Split, Heal, Repair];
    with_two_replicas: tuned([2, 1, 2]), ALL => [];
    with_the_lowest_quorums: tuned([3, 1, 1]), ALL => [];
    with_the_highest_quorums: tuned([3, 3, 3]), ALL => [];
    with_every_node_a_replica: tuned([5, 3, 3]), ALL => [];
    with_every_node_needed: tuned([5, 1, 5]), ALL => [];
    with_a_strict_quorum: cluster("quorum = 'strict'"), ALL => [];
    on_the_sandbox: open("sandbox"), ALL => [];
    with_datacenters: datacenters(), ALL => [];
    on_one_node: cluster("nodes = 1\nn = 1\nr = 1\nw = 1"), ALL => [Crash, Restart, Split, Heal, Repair];
    on_two_nodes: cluster("nodes = 2\nn = 2\nr = 1\nw = 1"), ALL => [];
    without_gossip: cluster("gossip = 'off'"), ALL => [AddNode];
    with_long_names: cluster("nodes = ['frankfurt-db-01', 'frankfurt-db-02', 'singapore-db-01', 'singapore-db-02']"), ALL => [];
}

#[test]
fn one_undo_takes_an_experiment_back() {
    for mut session in [playground(), open("sandbox")] {
        for experiment in ALL {
            let before = state(&session);
            jump(&mut session, experiment);
            let after = state(&session);
            session.send(Intent::Undo);
            assert_eq!(state(&session), before, "{experiment:?}");
            jump(&mut session, experiment);
            assert_eq!(state(&session), after, "{experiment:?}");
        }
    }
}

#[test]
fn a_press_in_the_middle_finishes_the_experiment_before() {
    let (mut hasty, mut patient) = (playground(), playground());
    for experiment in ALL {
        begin(&mut hasty, experiment);
        assert!((0..10).all(|_| hasty.frame(FRAME.into())));
        jump(&mut patient, experiment);
    }
    watch(&mut hasty);
    assert_eq!(state(&hasty), state(&patient));
}

#[test]
fn after_scrubbing_back() {
    for (first, then) in [(Crash, [Restart, Repair]), (Repair, [Split, Heal]), (AddNode, [AddNode, Crash])] {
        // The playground would first go to the end of the earlier experiment.
        let mut session = workbench(playground());
        let begun = session.position();
        jump(&mut session, first);
        session.send(Seek::Position(if first == AddNode {
            begun
        } else {
            begun.midpoint(session.position())
        }));
        assert_eq!(run(session, &then), []);
    }
}

#[test]
fn other_virtual_nodes_keep_the_writes_and_the_join() {
    let mut session = playground();
    for experiment in [Crash, Restart, Repair, Put, AddNode] {
        jump(&mut session, experiment);
    }
    let written = |session: &Session| {
        let writes = session.recording().trace().requests().iter().filter(|op| op.kind.is_write());
        let done =
            writes.filter(|op| op.end_by(session.position()).is_some_and(|end| end.outcome == OpOutcome::Ok));
        let now = session.snapshot();
        let held = now.nodes[now.owners(&cart())[0].index()].store.get(&cart()).expect("it is stored");
        (done.map(|op| op.kind.clone()).collect::<Vec<_>>(), held.values().cloned().collect::<Vec<_>>())
    };
    let (before, writes) = (state(&session), written(&session));
    for vnodes in [2, 64] {
        repeat(&mut session, RingChange::Tokens(vnodes));
        while session.is_seeking() {
            session.look_ahead(1_000);
            session.head_on();
        }
        assert_eq!(session.snapshot().plan.ring().tokens().len(), 6 * vnodes as usize);
        assert_eq!(written(&session), writes);
        assert!(described(&session, StageView::REBALANCING).starts_with("F has joined"));
        assert_replays(&session);
        session.send(Intent::Undo);
        assert_eq!(state(&session), before);
    }
}

#[test]
#[ignore = "slow: cargo xtask test --only native"]
fn only_branches_that_the_current_one_continues_are_pruned() {
    // Its thousand puts make every branch large.
    let mut session = open("playground");
    play_last_step(&mut session);
    let begun = session.position();
    jump(&mut session, Split);
    let diverged = session.branch().id;
    session.send(Seek::Position(begun));
    jump(&mut session, Repair);
    let named = session.branch().id;
    session.send(Action::RenameBranch(named, "mine".into()));
    jump(&mut session, Repair);
    let continued = session.branch().id;
    jump(&mut session, AddNode);
    (0..18).for_each(|_| jump(&mut session, Repair));
    let before = state(&session);
    jump(&mut session, Repair);
    let kept =
        [0, diverged, named, continued].map(|id| session.branches().iter().any(|branch| branch.id == id));
    assert_eq!(kept, [true, true, true, false]);
    session.send(Intent::Undo);
    assert_eq!(state(&session), before);
}

#[test]
fn a_put_that_is_answered_or_refused_at_once_says_so() {
    for (quorum, experiment, caption) in [
        ([1, 1, 1], Put, "The client puts cart = tea, and it succeeds at once. Node A stored it."),
        (
            [5, 1, 5],
            Crash,
            "Too few nodes are left to meet W. The put failed. Only 4 of 5 required replicas are available. Node A suspects E.",
        ),
    ] {
        let mut session = tuned(quorum);
        jump(&mut session, experiment);
        assert_eq!(watch(&mut session)[0].caption, caption);
    }
}

#[test]
fn a_fallback_is_called_necessary_only_if_the_replicas_could_not_meet_w() {
    for (w, is_necessary) in [(2, false), (3, true)] {
        let mut session = tuned([3, 2, w]);
        begin(&mut session, Crash);
        let seen = watch(&mut session);
        assert_eq!(
            seen.iter().any(|seen| seen.caption.contains("only with the fallback")),
            is_necessary,
            "{seen:#?}"
        );
    }
}

#[test]
fn a_strict_split_does_not_blame_a_timeout_for_the_lack_of_linearizability() {
    let mut session = cluster("quorum = 'strict'");
    jump(&mut session, Split);
    let caption = watch(&mut session).pop().expect("something is seen").caption;
    assert!(caption.contains("refuses the get") && caption.contains("gives up availability"), "{caption}");
    assert!(!caption.contains("linearizable"), "{caption}");
}

#[test]
fn the_cassandra_preset_reads_only_what_it_needs_and_another_preset_undoes_that() {
    use ringside_sim::preset::Store;
    let mut session = cluster("nodes = 5");
    for (store, expected) in [(Store::Cassandra, true), (Store::Dynamo, false)] {
        session.send(Action::Restart(ringside_player::Restart::Preset(store, "a store")));
        session.send(Action::Restart(ringside_player::Restart::Setup("Racks", "two".into(), |setup| {
            sites::racks(setup, 2);
        })));
        assert_eq!(session.recording().setup().config.reads_only_needed(), expected);
        assert_eq!(session.recording().setup().clients_ask_replicas(), expected);
    }
}

#[test]
fn the_read_repair_experiment_makes_a_replica_stale_that_the_get_reads() {
    let start = |r: u32| {
        let text = format!("ringside = 1\ncluster = {{ r = {r}, read_fanout = 'needed' }}");
        let file = ringside_sim::ScenarioFile::parse(&text).unwrap();
        try_experiment(&mut Session::open(file, Vec::new()), Experiment::ReadRepair)
    };
    assert_eq!(start(2).err(), None);
    assert!(start(1).unwrap_err().reason().contains("Raise R"));
}

#[test]
fn the_read_repair_experiment_follows_a_coordinator_that_has_learned_to_avoid_a_slow_replica() {
    for slow in ["A", "B", "C"] {
        let text = format!(
            "ringside = 2\ncluster = {{ preset = 'cassandra', nodes = 3 }}
            step = [{{ slow = {{ node = '{slow}', factor = 20 }} }}, {{ workload = {{ rate = 50, for = '1s', reads = '100%' }} }}]"
        );
        let mut session = Session::open(ringside_sim::ScenarioFile::parse(&text).unwrap(), Vec::new());
        session.send(Intent::Seek(Seek::End));
        assert_eq!(try_experiment(&mut session, Experiment::ReadRepair).err(), None, "{slow} is slow");
    }
}
