//! Operators' routines, which go on until no founder is left: every step runs, every change ends, and no write is lost.

use crate::pictures::dice::Dice;
use ringside_core::{Span, Time};
use ringside_sim::explore::examine;
use ringside_sim::warnings::obstacles;
use ringside_sim::{NodeState, OpOutcome, Recording, ScenarioFile};

/// A story, and the members that it should end with.
struct Routine {
    dice: Dice,
    steps: Vec<String>,
    /// The longest-standing one comes first.
    members: Vec<String>,
    machines: u8,
    changes: u32,
}

impl Routine {
    fn new(seed: u64) -> (Self, String) {
        let mut routine =
            Self { dice: Dice::new(seed), steps: vec![], members: vec![], machines: 0, changes: 0 };
        let founders = 3 + routine.dice.below(3);
        routine.members = (0..founders).map(|_| routine.machine()).collect();
        let mut old = routine.members.clone();
        while !old.is_empty() {
            let founder = old.remove(routine.dice.below(old.len()));
            let how = routine.dice.below(3);
            // A quarter of the routines mix the three ways.
            routine.retire(&founder, if seed % 4 == 3 { how } else { seed as usize % 4 });
        }
        // The next changes find no founder among the members.
        let second = routine.members[routine.dice.below(3)].clone();
        let how = routine.dice.below(3);
        routine.retire(&second, how);
        let returning = routine.dice.pick(&["A", "B", &second]);
        if routine.dice.below(2) == 0 {
            let start = routine.dice.pick(&["restart", "wipe"]);
            routine.steps.push(format!("{start} = '{returning}'"));
        }
        routine.join(returning);
        let text = routine.file(seed, founders);
        (routine, text)
    }

    fn file(&mut self, seed: u64, founders: usize) -> String {
        let preset = self.dice.pick(&["dynamo", "riak", "cassandra"]);
        let detector = self.dice.pick(&["phi 8", "timeout 10s", "off"]);
        let gossip = self.dice.pick(&["200ms", "1s", "1s", "5s"]);
        format!(
            "ringside = 2\nseed = {seed}\nfiller = 20
            cluster = {{ preset = '{preset}', nodes = {founders}, n = 3, failure_detector = '{detector}', gossip = '{gossip}' }}
            step = [\n{{ {} }}]",
            self.steps.join(" },\n{ ")
        )
    }

    fn machine(&mut self) -> String {
        self.machines += 1;
        char::from(b'A' + self.machines - 1).to_string()
    }

    /// Exchanges a member for a new node: by a replacement, or by a join and then a leave or a removal.
    fn retire(&mut self, old: &str, how: usize) {
        let new = self.machine();
        if how > 0 {
            self.join(&new);
        }
        self.members.retain(|member| member != old);
        let crash = format!("plus = '{}', crash = '{old}'", self.dice.pick(&["1ms", "1ms", "60s"]));
        if how == 1 {
            self.change(format!("leave = '{old}'"));
            self.steps.extend((self.dice.below(4) > 0).then_some(crash));
            return;
        }
        self.steps.push(crash);
        if how == 0 {
            self.members.push(new.clone());
            self.change(format!("replace = {{ dead = '{old}', new = '{new}' }}"));
        } else {
            self.change(format!("remove = '{old}'"));
        }
    }

    fn join(&mut self, node: &str) {
        self.members.push(node.to_owned());
        self.change(format!("join = '{node}'"));
    }

    /// A change, and a quorum put after it.
    fn change(&mut self, step: String) {
        self.changes += 1;
        let via = &self.members[self.dice.below(self.members.len())];
        let key = self.dice.pick(&["cart", "user", "order"]);
        let put =
            format!("put = {{ key = '{key}', value = 'v{}', via = '{via}', w = 'quorum' }}", self.changes);
        self.steps.extend([step, put]);
    }
}

fn check(seed: u64) {
    let (routine, text) = Routine::new(seed);
    let file = ScenarioFile::parse(&text).expect(&text);
    let mut run = Recording::open(file.clone(), Vec::new());
    run.run_to_end();
    assert_eq!(run.trace().act_positions().len(), routine.steps.len(), "every step runs:\n{text}");
    let end = run.snapshot(run.len());
    let members: Vec<&str> = end.plan.members().iter().map(|node| run.setup().name(*node)).collect();
    assert_eq!(members, routine.members, "{text}");
    assert_eq!(end.plan.epoch(), routine.changes, "{text}");
    assert!(run.ended() < Time::ZERO + Span::from_secs(3_600), "it comes to rest:\n{text}");
    let mut outcomes = run.trace().requests().iter().map(|put| put.end.as_ref().map(|end| end.outcome));
    assert!(outcomes.all(|outcome| outcome == Some(OpOutcome::Ok)), "every put succeeds:\n{text}");
    assert!(run.lost_writes(&end).is_empty(), "no write is lost:\n{text}");
    assert_eq!(obstacles(&run, &end), [""; 0], "{text}");
    let broken = examine(&file, false).0.broken;
    assert!(broken.is_none(), "{broken:?}\n{text}");
}

#[test]
fn a_few_routines_outlive_their_founders() {
    (0..8).for_each(check);
}

#[test]
#[ignore = "slow: cargo xtask test --only native"]
fn every_routine_outlives_its_founders() {
    crate::pictures::chosen_seeds().unwrap_or(8..120).for_each(check);
}

#[test]
fn a_node_that_has_joined_is_still_a_member_after_a_wipe() {
    for (last, state) in [("note = true", NodeState::Up), ("crash = 'F'", NodeState::Down)] {
        let text = format!(
            "ringside = 2\nstep = [{{ join = 'F' }}, {{ partition = [['F']] }}, {{ wipe = 'F' }}, {{ {last} }}]"
        );
        let mut run = Recording::open(ScenarioFile::parse(&text).expect(&text), Vec::new());
        run.run_to_end();
        assert_eq!(run.snapshot(run.len()).nodes[5].state, state, "{text}");
    }
}
