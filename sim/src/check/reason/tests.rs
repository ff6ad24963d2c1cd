//! Checks reasons against the traces of runs.

mod necessary;

use super::super::noted::noted;
use super::super::settings::loses_disk;
use super::super::{
    Evidence, Finding, Judgement, fresh_reads, linearizable, monotonic_reads, no_resurrection,
    read_your_writes,
};
use super::*;
use crate::analysis::explore::draw;
use crate::format::builtin::builtin;
use crate::history::staleness::{Misorder, Removal};
use crate::history::trace::{OpEnd, What};
use crate::model::act::{Act, Operation, OperationKind};
use crate::model::claim::Claim;
use crate::model::scenario::{Scenario, ScenarioFile};
use crate::model::vocabulary::ConfigChange;
use crate::recording::Recording;
use crate::support::clock::Timestamp;
use ringside_core::{Change, Counters, Key, Note, Quorum, ReadRepair, Versions};
use std::path::Path;

/// The number of random runs that are checked.
const SEEDS: u64 = 800;

fn run(file: impl Into<ScenarioFile>) -> Recording {
    let mut recording = Recording::open(file.into(), Vec::new());
    recording.run_to_end();
    recording
}

fn checked(recording: &Recording, claim: Claim) -> Judgement {
    let checked = recording.judge(recording.len());
    checked.into_iter().find(|checked| checked.claim == claim).unwrap()
}

/// Checks each reason that the request checkers give for a run against its trace. Returns the kind of each reason: one of
/// [`necessary::KINDS`], or else `common`.
fn holds_reasons_to_facts(name: &str, recording: &Recording) -> Vec<&'static str> {
    let (position, snapshot) = (recording.len(), recording.snapshot(recording.len()));
    let evidence =
        Evidence { setup: recording.setup(), trace: recording.trace(), position, snapshot: &snapshot };
    let history = History::new(evidence);
    let checkers = [fresh_reads::check, read_your_writes::check, monotonic_reads::check, linearizable::check];
    let findings = checkers.map(|check| check(&history)).into_iter();
    let broken = findings.chain([no_resurrection::check(&history, evidence)]).filter_map(|finding| {
        let Finding { claim, occurrence, why, ops, .. } = finding;
        occurrence.map(|shown| (claim, shown, why, ops))
    });
    let broken = broken.map(|(claim, (shown, reason), why, ops)| {
        let claim = claim.name();
        let reason = reason.unwrap_or_else(|| panic!("{name}, {claim}: no reason. {why}"));
        let reason_given =
            reason.clause(&history).unwrap_or_else(|| panic!("{name}, {claim}: {reason:?}. {why}"));
        let facts = Facts { recording, shown };
        assert!(facts.hold(&reason), "{name}, {claim}: {reason_given}. {why}");
        let named = |id: &String| recording.trace().ops().iter().find(|op| op.id == *id).unwrap();
        let ops: Vec<&Op> = ops.iter().map(named).collect();
        let (kind, has_mattered) = facts.has_mattered(&reason, &ops).unwrap_or(("common", true));
        assert!(has_mattered, "{name}, {claim}, made no difference: {reason_given}. {why}");
        kind
    });
    broken.collect()
}

/// A run up to the position at which a property is violated.
struct Facts<'a> {
    recording: &'a Recording,
    shown: u64,
}

impl Facts<'_> {
    /// Whether the reason was a fact by then, and took part in the requests that it names.
    fn hold(&self, reason: &Reason) -> bool {
        match reason {
            Reason::Stale { write, get, cause } => self.explains(*write, *get, *cause),
            Reason::Disk { write, node, position } => self.has_lost_disk(*write, *node, *position),
            Reason::Rule(_) => self.has_unsafe_rule(),
            Reason::NotRepaired { get } => {
                let repairs = self.recording.snapshot(self.op(*get).start_at).config.read_repair;
                self.end(*get).position < self.shown && repairs != ReadRepair::Blocking
            }
            Reason::LowerR { from, to } => {
                let waited = |r: u32| {
                    self.noted(|_, _, note| matches!(note, Note::Coordinates { need, .. } if *need == r))
                };
                from > to && waited(*from) && waited(*to)
            }
            Reason::LocalRepair { earlier, get } => {
                let (setup, earlier) = (self.recording.setup(), self.op(*earlier));
                self.recording.trace().level(setup, earlier).is_local()
                    && self
                        .end(*get)
                        .replies
                        .iter()
                        .any(|node| setup.centre(*node) != setup.centre(earlier.via))
            }
            Reason::DisjointReads { earlier, get } => self.may_read_disjoint_replicas([*earlier, *get]),
            Reason::Concurrent { earlier, later } => {
                let (one, other) = (self.op(*earlier), self.op(*later));
                let saw = |one: &Op, other: &Op| one.saw.contains(other.write.unwrap());
                earlier < later && !saw(one, other) && !saw(other, one) && other.start_at < self.shown
            }
            Reason::Grace { position } => self.collected(|at| at == *position),
            Reason::OldMessage { message } => {
                let message = self.recording.trace().message(*message);
                message.fate.is_some_and(|fate| fate.position <= self.shown)
                    && self.collected(|at| self.recording.trace().original(message).sent_at < at)
            }
            Reason::Outsider { node, position } => self.is_outside(*node, *position),
            Reason::Repeated { node, write } => {
                let first = self.op(*write).dot.unwrap().0;
                self.noted(|_, by, note| by == *node && matches!(note, Note::Minted { request, dot, .. } if request == write && *dot != first))
            }
            Reason::Remembered { node, write, with } => self.was_on_no_disk(*node, *write, *with),
        }
    }

    /// Whether a cause is a fact, and names only requests of the key, and nodes and settings that took part.
    fn explains(&self, write: RequestId, get: RequestId, cause: Staleness) -> bool {
        let replies = &self.end(get).replies;
        let acks = self.op(write).end_by(self.op(get).start_at).map_or(&[][..], |end| &end.replies);
        let has_collected = |by: NodeId, when: u64| {
            self.noted(|position, node, note| {
                (position, node) == (when, by)
                    && matches!(note, Note::Collected { key, .. } if *key == self.op(get).key)
            })
        };
        match cause {
            Staleness::Outranked { winner, why } => self.is_outranked(self.op(write), self.op(winner), why),
            Staleness::Merged => self.has_unsafe_rule(),
            Staleness::Resurrected { node, position } => {
                replies.contains(&node) && has_collected(node, position)
            }
            Staleness::NotKept { node, loss } => {
                replies.contains(&node)
                    && match loss {
                        None => self.has_unsafe_rule(),
                        Some(Removal::Wiped(at) | Removal::Reverted(at)) => {
                            self.has_lost_disk(write, node, at)
                        }
                        Some(Removal::Collected(at)) => has_collected(node, at),
                        Some(Removal::Dropped(at)) => self.noted(|position, by, note| {
                            (position, by) == (at, node) && matches!(note, Note::RangeDropped { .. })
                        }),
                    }
            }
            Staleness::NoHint => acks.is_empty(),
            Staleness::HintAck { holder, owner } => acks == [holder] && self.stood_in(write, holder, owner),
            Staleness::Fallback { request, fallback, owner } => {
                let is_shared_owner = |node: &NodeId| {
                    acks.contains(node) && self.is_owner(write, *node) && self.is_owner(get, *node)
                };
                self.op(request).key == self.op(get).key
                    && self.recording.snapshot(self.op(request).coordinator.unwrap().1).config.quorum
                        == Quorum::Sloppy
                    && self.end(request).replies.contains(&fallback)
                    && self.stood_in(request, fallback, owner)
                    && !replies.iter().any(is_shared_owner)
            }
            Staleness::NoOverlap { n, r, w } => {
                let is_apart = !acks.is_empty() && acks.iter().all(|node| !replies.contains(node));
                r + w <= n && is_apart && self.asked(write, None, w) && self.asked(get, Some(n), r)
            }
            Staleness::PendingOwner { node } => {
                let moves = |note: &Note| matches!(note, Note::ChangeBegun { .. } | Note::ChangeHeard { .. });
                acks.contains(&node) && !self.is_owner(write, node) && self.noted(|_, _, note| moves(note))
            }
            Staleness::ChangedN { from, to, position } => {
                from != to && matches!(self.act(position), Act::Set(change) if change.n == Some(to))
            }
            Staleness::ChangedMembers { epoch: of, position: when } => self.noted(|position, _, note| {
                position == when && matches!(note, Note::Switched { epoch, .. } if *epoch == of)
            }),
        }
    }

    fn is_outranked(&self, loser: &Op, winner: &Op, why: Misorder) -> bool {
        let order = self.recording.write_order();
        let is_true = match why {
            Misorder::WrongClock(write) => {
                let write_op = self.op(write);
                let by_client = self.recording.setup().clients_stamp_writes();
                let position = if by_client { write_op.start_at } else { write_op.dot.unwrap().1 };
                let stamped = Timestamp(self.recording.trace().time_of(position).as_signed_micros());
                [loser.request, winner.request].contains(&write) && order.timestamp(write_op) != Some(stamped)
            }
            Misorder::LateWrite => winner.end.as_ref().unwrap().position < winner.dot.unwrap().1,
            Misorder::Tie => order.timestamp(loser) == order.timestamp(winner),
            Misorder::Concurrent => !order.supersedes(loser, winner) && !order.supersedes(winner, loser),
        };
        is_true && winner.key == loser.key && order.outranks(winner, loser)
    }

    fn is_owner(&self, request: RequestId, node: NodeId) -> bool {
        let op = self.op(request);
        op.is_preloaded() || self.recording.trace().preference(op, self.shown).unwrap().contains(&node)
    }

    fn has_lost_disk(&self, write: RequestId, node: NodeId, position: u64) -> bool {
        loses_disk(self.recording.setup(), self.act(position)) == Some(node)
            && self.op(write).start_at < position
    }

    /// Whether `node` made the write `with` while its disk lacked `write`.
    fn was_on_no_disk(&self, node: NodeId, write: RequestId, with: RequestId) -> bool {
        let (dot, minted) = self.op(with).dot.unwrap();
        let before = &self.recording.snapshot(minted - 1).nodes[node.index()];
        let key = &self.op(write).key;
        let copies = before.hints.of_key(key).map(|(_, hint)| &hint.versions).chain(before.store.get(key));
        dot.actor.node == node
            && copies.flat_map(|copy| copy.versions()).all(|version| version.request != write)
    }

    fn may_read_disjoint_replicas(&self, gets: [RequestId; 2]) -> bool {
        let (setup, trace) = (self.recording.setup(), self.recording.trace());
        let is_local = |get: &RequestId| trace.level(setup, self.op(*get)).is_local();
        let counted: usize = gets.iter().map(|get| self.end(*get).replies.len()).sum();
        let n = self.recording.snapshot(self.op(gets[0]).start_at).config.n as usize;
        self.recording.setup().config.reads_only_needed() && (counted <= n || gets.iter().any(is_local))
    }

    fn op(&self, request: RequestId) -> &Op {
        self.recording.trace().op(request).unwrap()
    }

    fn end(&self, request: RequestId) -> &OpEnd {
        self.op(request).end_by(self.shown).unwrap()
    }

    fn act(&self, position: u64) -> &Act {
        let event = self.recording.trace().event(position).unwrap();
        let Some(act) = event.act() else { panic!("no act leads to {position}") };
        assert!(position <= self.shown);
        act
    }

    fn noted(&self, is: impl Fn(u64, NodeId, &Note) -> bool) -> bool {
        noted(self.recording.trace(), 0, self.shown).any(|(position, node, note)| is(position, node, note))
    }

    fn asked(&self, of: RequestId, replicas: Option<u32>, needs: u32) -> bool {
        self.noted(|_, _, note| {
            matches!(note, Note::Coordinates { request, preference, need, .. }
                if *request == of && *need == needs
                    && replicas.is_none_or(|replicas| preference.len() == replicas as usize))
        })
    }

    fn stood_in(&self, of: RequestId, by: NodeId, whose: NodeId) -> bool {
        self.noted(|_, _, note| {
            matches!(note, Note::StandsIn { request, fallback, owner, .. }
                if (*request, *fallback, *owner) == (of, by, whose))
        })
    }

    fn collected(&self, is: impl Fn(u64) -> bool) -> bool {
        self.noted(|position, _, note| is(position) && matches!(note, Note::Collected { .. }))
    }

    /// Whether an unsafe versioning rule was in force.
    fn has_unsafe_rule(&self) -> bool {
        let limits = |event: &crate::history::trace::Event| matches!(event.act(), Some(Act::Set(change)) if change.clock_limit.is_some());
        let mut acts = self.recording.trace().acts().take_while(|(position, _)| *position <= self.shown);
        let config = &self.recording.snapshot(self.shown).config;
        config.versions != Versions::Dotted
            || config.counters == Counters::PerKey
            || config.clock_limit > 0
            || acts.any(|(_, event)| limits(event))
    }

    /// Whether the node had left by then, or had never joined.
    fn is_outside(&self, node: NodeId, by: u64) -> bool {
        let takes = |change: &Change| change.dead().contains(&node) || *change == Change::Leave(node);
        let left = |position, note: &Note| {
            position < by && matches!(note, Note::Switched { change, .. } if takes(change))
        };
        let setup = self.recording.setup();
        let members = setup.names.len() - setup.joiners as usize;
        self.noted(|position, _, note| left(position, note)) || node.index() >= members
    }
}

#[test]
#[ignore = "slow: cargo xtask test --only native"]
fn every_reason_is_a_fact_from_before_the_end_of_what_it_explains() {
    let check = |seed| holds_reasons_to_facts(&format!("seed {seed}"), &run(draw::scenario(seed)));
    let reasons: usize = (0..SEEDS).flat_map(check).count();
    assert!(reasons > 100, "{reasons} of {SEEDS} runs");
}

#[test]
fn the_reasons_of_every_story_are_facts() {
    let mut folders = vec![Path::new(env!("CARGO_MANIFEST_DIR")).join("../tests/scenarios")];
    let mut reasons = Vec::new();
    while let Some(folder) = folders.pop() {
        for entry in std::fs::read_dir(&folder).unwrap() {
            let path = entry.unwrap().path();
            if path.is_dir() {
                folders.push(path);
            } else if path.extension().is_some_and(|extension| extension == "toml") {
                let scenario = ScenarioFile::parse(&std::fs::read_to_string(&path).unwrap()).unwrap();
                reasons.extend(holds_reasons_to_facts(&path.to_string_lossy(), &run(scenario)));
            }
        }
    }
    reasons.extend(holds_reasons_to_facts("a lower R", &strict_run(LOWER_R.0, &LOWER_R.1)));
    reasons
        .extend(holds_reasons_to_facts("disjoint reads", &strict_run(DISJOINT_READS.0, &DISJOINT_READS.1)));
    let lacking: Vec<_> = necessary::KINDS.into_iter().filter(|kind| !reasons.contains(kind)).collect();
    assert!(reasons.len() > 10 && lacking.is_empty(), "{} reasons, and none of {lacking:?}", reasons.len());
}

/// Settings and steps with which a get misses what the get before it had found, after R was lowered.
const LOWER_R: (&str, [(&str, &str); 10]) = (
    "r = 3\nread_repair = \"blocking\"\nanti_entropy = \"off\"",
    [
        ("1ms", "link = { from = \"k#1\", to = \"k#2\", cut = true }"),
        ("1ms", "link = { from = \"k#1\", to = \"k#3\", cut = true }"),
        ("2ms", "put = { id = \"w1\", key = \"k\", value = \"v\", via = \"k#1\" }"),
        ("1s", "heal = true"),
        ("2s", "drop = { kind = \"repair\", count = 2 }"),
        ("2s", "get = { id = \"r1\", key = \"k\", via = \"k#1\" }"),
        ("3s", "set = { r = 2 }"),
        ("3s", "hold = { kind = \"read-reply\", from = \"k#1\" }"),
        ("4s", "get = { id = \"r2\", key = \"k\", via = \"k#2\" }"),
        ("5s", "release = {}"),
    ],
);

/// Settings and steps with which two gets each read one replica, and only the first of these has the write.
const DISJOINT_READS: (&str, [(&str, &str); 4]) = (
    "r = 1\nw = 3\nread_repair = \"blocking\"\nread_fanout = \"needed\"\nanti_entropy = \"off\"",
    [
        ("1ms", "drop = { kind = \"write\", to = \"C\" }"),
        ("2ms", "put = { key = \"k\", value = \"v\", via = \"A\" }"),
        ("1s", "get = { key = \"k\", via = \"A\" }"),
        ("2s", "get = { key = \"k\", via = \"C\" }"),
    ],
);

/// A run in a strict cluster of three.
fn strict_run(cluster: &str, steps: &[(&str, &str)]) -> Recording {
    let steps = steps.iter().map(|(at, step)| format!("[[step]]\nat = \"{at}\"\n{step}\n"));
    let text = format!(
        "ringside = 1\n[cluster]\nnodes = 3\nquorum = \"strict\"\nhinted_handoff = false\n{cluster}\n{}",
        steps.collect::<String>()
    );
    run(ScenarioFile::parse(&text).unwrap())
}

/// The reason that a run in a strict cluster of three gives for a violated property.
fn reason_given(claim: Claim, cluster: &str, steps: &[(&str, &str)]) -> String {
    let checked = checked(&strict_run(cluster, steps), claim);
    assert!(!checked.owed, "{}", checked.why);
    let (_, reason) = checked.why.split_once("It is not guaranteed here: ").expect(&checked.why);
    reason.to_owned()
}

#[test]
fn a_cluster_without_fallbacks_blames_none() {
    let text = "ringside = 1\n[cluster]\nnodes = 3\nr = 1\nw = 1\n\
                [[step]]\nat = \"0ms\"\nhold = { kind = \"write\" }\n\
                [[step]]\nat = \"1ms\"\nput = { id = \"w1\", key = \"k\", value = \"v\", via = \"A\" }\n\
                [[step]]\nat = \"5ms\"\nget = { id = \"r1\", key = \"k\", via = \"B\" }\n\
                [[step]]\nat = \"20ms\"\nrelease = { kind = \"write\" }\n";
    let recording = run(Scenario::parse(text).unwrap());
    for claim in [Claim::FreshReads, Claim::ReadYourWrites, Claim::Linearizable] {
        let why = checked(&recording, claim).why;
        let reason_given = "It is not guaranteed here: with N = 3, a get that waits for R = 1 may miss a write that waited for W = 1.";
        assert!(why.ends_with(reason_given), "{why}");
    }
}

#[test]
fn what_came_later_explains_nothing() {
    for later in
        ["note = true", "join = \"D\"", "set = { n = 1 }", "wipe = \"A\"", "set = { clock_limit = 1 }"]
    {
        let steps = [
            ("10ms", "put = { id = \"w1\", key = \"k\", value = \"a\", via = \"A\", client = \"alice\" }"),
            ("10ms", "put = { id = \"w2\", key = \"k\", value = \"b\", via = \"B\", client = \"bob\" }"),
            ("50ms", "get = { id = \"r1\", key = \"k\", client = \"carol\" }"),
            ("60s", later),
        ];
        let reason = reason_given(Claim::Linearizable, "", &steps);
        assert_eq!(reason, "w1 by alice and w2 by bob were written concurrently.");
    }
}

#[test]
fn another_n_is_named_with_its_moment() {
    let put = |via| format!("put = {{ id = \"w1\", key = \"k\", value = \"v\", via = \"{via}\" }}");
    let get = |via| format!("get = {{ id = \"r1\", key = \"k\", via = \"{via}\" }}");
    let lowered = [
        ("1ms", "hold = { kind = \"write\", to = \"k#1\" }"),
        ("2ms", &put("k#2")),
        ("50ms", "set = { n = 1, r = 1, w = 1 }"),
        ("60ms", &get("k#1")),
        ("90ms", "release = { kind = \"write\" }"),
    ];
    assert_eq!(
        reason_given(Claim::FreshReads, "", &lowered),
        "at 50 ms N was lowered from 3 to 1, so r1 counted no answer of a replica that had the write."
    );
}

#[test]
fn a_lower_r_is_named_where_it_let_a_get_miss_what_the_one_before_had_found() {
    let reason = reason_given(Claim::MonotonicReads, LOWER_R.0, &LOWER_R.1);
    assert_eq!(reason, "R went from 3 to 2, so a get may miss what earlier ones left on too few replicas.");
}

#[test]
fn manual_settings_before_any_request_guarantee_the_same_as_a_file() {
    let sandbox = run(Scenario::parse(builtin("sandbox").unwrap()).unwrap());
    let does = |run: &Recording, act: Act| {
        let mut branch = run.branch(run.len(), run.ended(), act).unwrap();
        branch.run_to_end();
        branch
    };
    let set = |run: &Recording| {
        does(run, Act::Set(ConfigChange { quorum: Some(Quorum::Strict), ..ConfigChange::default() }))
    };
    let get = |run: &Recording| {
        let (id, client, via) = (run.next_op_id(), "client".to_owned(), NodeId(0));
        does(
            run,
            Act::Operation(Operation {
                id,
                client,
                via,
                chooses_node: false,
                key: Key::new("cart"),
                kind: OperationKind::Get,
            }),
        )
    };
    let guaranteed = |run: &Recording| checked(run, Claim::ReadYourWrites).owed;
    assert!(!guaranteed(&sandbox) && !guaranteed(&get(&sandbox)));
    assert!(guaranteed(&set(&sandbox)) && guaranteed(&get(&set(&sandbox))));
    assert!(!guaranteed(&set(&get(&sandbox))), "what was asked before was not promised it");
}

#[test]
fn a_local_quorum_misses_a_write_of_its_datacenter_by_a_fallback() {
    let text = "ringside = 1\n[cluster]\nnodes = 9\nr = \"local-quorum\"\nw = \"local-quorum\"\ngossip = \"100ms\"\n\
        failure_detector = \"timeout 500ms\"\nn = { east = 3, west = 3 }\n\
        centres = { east = [\"A\", \"B\", \"C\", \"D\", \"E\", \"F\"], west = [\"G\", \"H\", \"I\"] }\n";
    let crashes = (1..=6).map(|at| format!("[[step]]\nat = \"1s\"\ncrash = \"cart#{at}\"\n"));
    let put = "[[step]]\nat = \"10ms\"\nput = { key = \"cart\", value = \"milk\", client = \"alice\" }\n";
    // All of the west is down, and those of the east that had the key.
    let get = "[[step]]\nat = \"3s\"\nget = { key = \"cart\", via = \"cart#7\", client = \"alice\" }\n";
    let steps: String = [put.to_owned()].into_iter().chain(crashes).chain([get.to_owned()]).collect();
    let why = checked(&run(Scenario::parse(&format!("{text}{steps}")).unwrap()), Claim::ReadYourWrites).why;
    assert!(why.contains("a fallback for"), "{why}");
}

#[test]
fn a_snapshot_from_before_the_write_is_no_cause() {
    let why = checked(&run(draw::file(8092)), Claim::NoResurrection).why;
    assert!(why.contains("deleted data came back") && !why.contains("old snapshot at 241.82 ms"), "{why}");
}

/// In this run, a delayed write reaches A with a deleted value that the context of a later version at A covers.
#[test]
fn an_old_message_whose_value_is_dropped_brings_nothing_back() {
    let recording = run(draw::file(3533));
    holds_reasons_to_facts("seed 3533", &recording);
    let why = checked(&recording, Claim::NoResurrection).why;
    assert!(!why.contains("A got o15"), "{why}");
}
