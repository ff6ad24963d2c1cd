//! Version vectors and concurrent versions, as nodes compare and merge them all the time.

use crate::table::{Row, Unit, each};
use crdts::{CmRDT, CvRDT, MVReg, VClock};
use ringside_core::{Actor, Content, Dot, NodeId, Siblings, Value, VersionVector};

const CALLS: usize = 1_000_000;

/// The entries of two concurrent version vectors over `actors` actors: each is one write ahead for every other actor.
fn dots(actors: u32) -> [Vec<(u32, u64)>; 2] {
    let counter = |list: u32| move |actor| (actor, 10 + u64::from(actor % 2 == list));
    [0, 1].map(|list| (0..actors).map(counter(list)).collect())
}

fn ours(dots: &[(u32, u64)]) -> VersionVector {
    dots.iter().map(|(node, counter)| Dot { actor: actor(*node), counter: *counter }).collect()
}

const fn actor(node: u32) -> Actor {
    Actor { node: NodeId(node), boot: 0 }
}

fn theirs(dots: &[(u32, u64)]) -> VClock<u32> {
    let mut clock = VClock::new();
    dots.iter().for_each(|(actor, counter)| clock.apply(crdts::Dot::new(*actor, *counter)));
    clock
}

pub(crate) fn measure(rows: &mut Vec<Row>) {
    for actors in [3, 5, 10] {
        let dots = dots(actors);
        let [mine, yours] = [0, 1].map(|at| ours(&dots[at]));
        let [a, b] = [0, 1].map(|at| theirs(&dots[at]));
        let flat = [0, 1].map(|at: usize| dots[at].clone());
        // Equal vectors are the worst case: the comparison reads every entry.
        let (same, again, flat_again) = (mine.clone(), a.clone(), flat[0].clone());
        rows.push(Row {
            what: format!("comparing version vectors of {actors}"),
            unit: Unit::Seconds,
            ours: each(CALLS, |_| std::hint::black_box(&mine).descends(&same)),
            peer: Some(("crdts", each(CALLS, |_| *std::hint::black_box(&a) >= again))),
            baseline: Some(each(CALLS, |_| {
                std::hint::black_box(&flat[0])
                    .iter()
                    .zip(&flat_again)
                    .all(|(one, other)| one.0 == other.0 && one.1 >= other.1)
            })),
        });
        rows.push(Row {
            what: format!("merging version vectors of {actors}"),
            unit: Unit::Seconds,
            ours: each(CALLS, |_| {
                let mut merged = mine.clone();
                merged.join(&yours);
                merged
            }),
            peer: Some((
                "crdts",
                each(CALLS, |_| {
                    let mut merged = a.clone();
                    merged.merge(b.clone());
                    merged
                }),
            )),
            baseline: None,
        });
    }
    let [mine, yours] = [0, 1].map(|node| {
        let mut siblings = Siblings::new();
        let dot = Dot { actor: actor(node), counter: 1 };
        siblings.put(dot, &VersionVector::new(), Content::Value(Value::new("value")));
        siblings
    });
    let [a, b] = [0_u32, 1].map(|actor| {
        let mut register: MVReg<u64, u32> = MVReg::new();
        let write = register.write(u64::from(actor), register.read_ctx().derive_add_ctx(actor));
        register.apply(write);
        register
    });
    rows.push(Row {
        what: "merging two concurrent versions".to_owned(),
        unit: Unit::Seconds,
        ours: each(CALLS, |_| {
            let mut merged = mine.clone();
            merged.merge(&yours);
            merged
        }),
        peer: Some((
            "crdts",
            each(CALLS, |_| {
                let mut merged = a.clone();
                merged.merge(b.clone());
                merged
            }),
        )),
        baseline: None,
    });
}
