//! Tests that the progress of a request matches the run.

use super::*;
use crate::Selection;
use crate::testing::{Run, get, ms, put, setup, walk};
use ringside_sim::{Act, Recording, Scenario};

/// The answers of a request's slots at a millisecond.
fn answers(run: &Run, at: u64) -> Vec<Answered> {
    run.at(run.recording.position_at(ms(at)), |view| {
        let progress = Progress::of(view, view.op().unwrap()).unwrap();
        progress.slots.iter().map(|slot| slot.answer).collect()
    })
}

#[test]
fn answers_count_as_they_arrive_and_late_ones_are_marked() {
    let walk = walk();
    let run = Run::of(setup(), vec![(1, put("w1", walk[0], "milk"))]);
    let own = Answered::Counted(1, ms(1));
    assert_eq!(answers(&run, 1), [own, Answered::Waiting, Answered::Waiting]);
    assert_eq!(answers(&run, 6), answers(&run, 1), "an ack under way is none");
    assert_eq!(answers(&run, 7), [own, Answered::Counted(2, ms(7)), Answered::Late(ms(7))]);
    run.at(run.end(), |view| {
        let progress = Progress::of(view, view.op().unwrap()).unwrap();
        assert_eq!((progress.have(), progress.need, progress.finished), (2, 2, true));
        assert_eq!(progress.counted(), walk[..2]);
    });
}

#[test]
fn an_ack_that_the_level_does_not_need_has_come_all_the_same() {
    let file = "ringside = 1\n[cluster]\nnodes = 4\nn = 4\nr = 1\nw = \"local-quorum\"\n\
                centres = { east = [\"A\", \"B\"], west = [\"C\", \"D\"] }\n\
                [network]\ndelay = \"9ms\"\nbetween = { delay = \"1ms\" }\n\
                [[step]]\nat = \"0ms\"\nput = { id = \"w1\", key = \"cart\", value = \"milk\", via = \"A\" }";
    let mut recording = Recording::new(Scenario::parse(file).unwrap());
    recording.run_to_end();
    let run = Run { recording, selection: Selection::default() };
    let mut answers = answers(&run, 3);
    answers.sort_by_key(|answer| format!("{answer:?}"));
    let west = Answered::Late(ms(2));
    assert_eq!(answers, [Answered::Counted(1, ms(0)), west, west, Answered::Waiting]);
}

#[test]
fn a_time_out_leaves_slots_silent_and_a_crash_of_the_coordinator_ends_it() {
    let walk = walk();
    let down = vec![(0, Act::Crash(walk[1])), (0, Act::Crash(walk[2])), (1, put("w1", walk[0], "milk"))];
    let run = Run::of(setup(), down);
    assert_eq!(answers(&run, 400), [Answered::Counted(1, ms(1)), Answered::Silent, Answered::Silent]);
    let run = Run::of(setup(), vec![(1, put("w1", walk[0], "milk")), (2, Act::Crash(walk[0]))]);
    run.at(run.recording.position_at(ms(3)), |view| {
        assert!(Progress::of(view, view.op().unwrap()).unwrap().crashed);
    });
}

#[test]
fn a_get_knows_what_each_replica_answered() {
    let walk = walk();
    let run = Run::of(setup(), vec![(1, put("w1", walk[0], "milk")), (500, get("r1", walk[1]))]);
    run.at(run.end(), |view| {
        let progress = Progress::of(view, view.op().unwrap()).unwrap();
        let dots: Vec<String> = progress
            .slots
            .iter()
            .flat_map(|slot| slot.versions.as_ref().unwrap().versions())
            .map(|version| crate::narration::text::dot(view, version.dot))
            .collect();
        assert_eq!(dots, vec![format!("{}:1", view.name(walk[0])); 3]);
    });
}

const FOUR_NODES: &str =
    "ringside = 2\nring = { tokens = { A = 10, B = 20, C = 30, D = 40 }, keys = { k = 5 } }";

/// The owner of each slot of the only request, with the node that counted for it, and the columns of its tally.
fn filled(run: &Run) -> (Vec<(u32, Option<u32>)>, Vec<NodeId>) {
    run.at(run.end(), |view| {
        let op = &view.trace().requests()[0];
        let counted = |slot: &Slot| matches!(slot.answer, Answered::Counted(..)).then(|| slot.answerer().0);
        let slots =
            Progress::of(view, op).unwrap().slots.iter().map(|slot| (slot.node.0, counted(slot))).collect();
        let tally = crate::facts::tally::Tally::of(view, op).unwrap();
        (
            slots,
            tally
                .replicas
                .iter()
                .copied()
                .chain(tally.fallbacks.iter().map(|fallback| fallback.node))
                .collect(),
        )
    })
}

#[test]
fn a_coordinator_that_stands_in_for_another_owner_takes_its_answer_along() {
    let run = Run::of_file(&format!(
        "{FOUR_NODES}\nstep = [{{ crash = 'B' }}, {{ crash = 'C' }}, {{ drop = {{ kind = 'read', to = 'A' }} }},
        {{ put = {{ key = 'k', value = 'v', via = 'D' }} }}]"
    ));
    assert_eq!(
        filled(&run),
        (vec![(0, Some(0)), (1, Some(3)), (2, None)], [0, 1, 2, 3].map(NodeId).to_vec())
    );
}

#[test]
fn a_new_owner_takes_the_slot_of_one_that_has_declined() {
    let run = Run::of_file(&format!(
        "{FOUR_NODES}\ncluster = {{ n = 2, r = 2, quorum = 'strict' }}
        step = [{{ at = '1ms', hold = {{ kind = 'gossip', to = 'D' }} }}, {{ at = '2ms', leave = 'A' }},
            {{ at = '10s', get = {{ key = 'k', via = 'D' }} }}, {{ at = '10001ms', release = {{}} }}]"
    ));
    assert_eq!(filled(&run), (vec![(2, Some(2)), (1, Some(1))], vec![NodeId(2), NodeId(1)]));
}
