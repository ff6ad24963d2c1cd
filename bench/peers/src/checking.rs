//! Checks whether a register is linearizable. The history has one key with one replica, and ten clients that use three
//! nodes. Ringside checks all properties of the run, and explains each verdict.

use crate::table::{Row, Unit, number, seconds};
use porcupine_rs::{Model, Operation, check_operations};
use ringside_sim::{Claim, OpOutcome, Recording, Scenario, Verdict};

/// A register that holds a number.
#[derive(Clone, Debug)]
struct Register;

#[derive(Clone, Debug)]
enum Access {
    Write(u64),
    Read(u64),
}

impl Model for Register {
    type State = u64;
    type Op = Access;
    type Metadata = ();

    fn init() -> u64 {
        0
    }

    fn step(state: &u64, access: &Access) -> (bool, u64) {
        match access {
            Access::Write(value) => (true, *value),
            Access::Read(value) => (value == state, *state),
        }
    }
}

fn run() -> Recording {
    let text = "ringside = 1\ntitle = \"Register\"\nuntil = \"11s\"\n\
                [cluster]\nnodes = 3\nn = 1\nr = 1\nw = 1\nversions = \"last-write-wins\"\n[network]\ndelay = \"1ms\"\n\
                [[step]]\nat = \"1ms\"\n\
                workload = { clients = 10, rate = 1000, keys = 1, reads = \"50%\", for = \"10s\" }\n";
    let mut run =
        Recording::new(Scenario::parse(text).unwrap_or_else(|error| panic!("the scenario: {error}")));
    run.run_to_end();
    run
}

/// The operations of a run. A write is identified by its request id plus 1, since 0 is the initial value.
fn history(run: &Recording) -> Vec<Operation<Register>> {
    let operation = |op: &ringside_sim::Op| {
        let end = op.end.as_ref().filter(|end| end.outcome == OpOutcome::Ok)?;
        let written = end.returned.iter().flat_map(|returned| returned.versions()).next();
        let access = if op.kind.is_write() {
            Access::Write(op.request.0 + 1)
        } else {
            Access::Read(written.map_or(0, |version| version.request.0 + 1))
        };
        // No call begins at the very moment at which another one ends.
        let (call_time, return_time) = (2 * op.start_at as i64, 2 * end.position as i64 + 1);
        Some(Operation { client_id: None, call_time, return_time, op: access, metadata: None })
    };
    run.trace().ops().iter().filter_map(operation).collect()
}

pub(crate) fn measure(rows: &mut Vec<Row>) {
    let run = run();
    let history = history(&run);
    let verdicts = run.judge(run.len());
    let holds = verdicts.iter().any(|one| one.claim == Claim::Linearizable && one.verdict == Verdict::Holds);
    assert!(holds && check_operations(&history), "both find the history linearizable");
    rows.push(Row {
        what: format!("checking {} operations on one key", number(history.len() as f64)),
        unit: Unit::Seconds,
        ours: seconds(|| (), |()| run.judge(run.len())),
        peer: Some(("porcupine-rs, one property", seconds(|| (), |()| check_operations(&history)))),
        baseline: None,
    });
}
