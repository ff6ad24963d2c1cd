//! Steps without a time.

use crate::history::trace::What;
use crate::model::scenario::ScenarioFile;
use crate::recording::Recording;
use ringside_core::Span;

/// The run, and the time of each step in ms.
fn run(cluster: &str, steps: &str) -> (Recording, Vec<u64>) {
    let text = format!("ringside = 1\ncluster = {{ {cluster} }}\nstep = [{steps}]");
    let mut run =
        Recording::open(ScenarioFile::parse(&text).unwrap_or_else(|error| panic!("{error}")), Vec::new());
    run.run(20_000);
    let steps = run.trace().acts().filter(|(_, event)| matches!(event.what, What::Act { step: Some(_), .. }));
    let times = steps.map(|(_, event)| event.at.as_micros() / 1_000).collect();
    (run, times)
}

const PUT: &str = "{ put = { key = 'k', value = 'v', via = 'A' } }";
const NOTE: &str = "{ note = true }";
const PLAIN: &str = "nodes = 3, quorum = 'strict', hinted_handoff = false";

#[test]
fn a_step_follows_a_request_once_all_its_messages_have_arrived() {
    assert_eq!(run(PLAIN, &format!("{PUT}, {NOTE}, {{ plus = '10ms', note = true }}")).1, [1, 4, 14]);
    let slow = "{ link = { from = 'A', to = 'C', delay = '40ms' } }";
    assert_eq!(run(PLAIN, &format!("{slow}, {PUT}, {NOTE}")).1, [1, 2, 44]);
}

#[test]
fn it_follows_a_step_that_has_a_time() {
    assert_eq!(
        run(PLAIN, &format!("{{ at = '50ms', heal = true }}, {NOTE}, {{ at = '7ms', heal = true }}")).1,
        [7, 50, 51]
    );
}

#[test]
fn held_messages_and_nodes_that_are_down_do_not_make_it_wait() {
    assert_eq!(run(PLAIN, &format!("{{ crash = 'C' }}, {PUT}, {NOTE}")).1, [1, 2, 5]);
    assert_eq!(run("nodes = 3", &format!("{{ hold.to = 'C' }}, {PUT}, {NOTE}")).1, [1, 2, 5]);

    let (run, times) =
        run(PLAIN, &format!("{{ hold.kind = 'write' }}, {PUT}, {{ release.kind = 'write' }}, {NOTE}"));
    assert_eq!(times, [1, 2, 3, 6]);
    assert_eq!(
        run.trace().requests()[0].end.as_ref().unwrap().outcome,
        crate::model::references::OpOutcome::Ok
    );
}

#[test]
fn a_put_has_played_out_when_it_has_timed_out_or_its_hint_is_stored() {
    assert_eq!(run(PLAIN, &format!("{{ crash = 'B' }}, {{ crash = 'C' }}, {PUT}, {NOTE}")).1, [1, 2, 3, 254]);
    for nodes in ["nodes = 3", "nodes = 5"] {
        let (run, _) =
            run(nodes, "{ crash = 'k#3' }, { put = { key = 'k', value = 'v' } }, { restart = 'k#3' }");
        assert!(run.trace().hints()[0].position < run.trace().act_positions()[2], "{nodes}");
    }
}

#[test]
fn it_follows_a_repair_a_workload_and_a_membership_change_once_they_have_finished() {
    let (repaired, _) = run(PLAIN, &format!("{{ drop.to = 'C' }}, {PUT}, {{ repair = 'C' }}, {NOTE}"));
    assert_eq!(repaired.snapshot(repaired.trace().act_positions()[3]).nodes[2].store.len(), 1);

    let (loaded, _) = run("", &format!("{{ workload = {{ rate = 100, for = '100ms' }} }}, {NOTE}"));
    assert!(loaded.trace().ops().len() > 1);
    assert!(loaded.trace().ops().iter().all(|op| op.end_by(loaded.trace().act_positions()[1]).is_some()));

    let (joined, _) = run("nodes = 3", &format!("{PUT}, {{ join = 'D' }}, {NOTE}"));
    let then = joined.snapshot(joined.trace().act_positions()[2]);
    assert!(then.nodes.iter().all(|node| node.ring.as_ref().unwrap().members().len() == 4));
}

#[test]
fn a_membership_change_that_cannot_finish_does_not_make_it_wait() {
    for fault in [
        "{ crash = 'A' }, { crash = 'B' }, { crash = 'C' }",
        "{ hold.kind = 'transfer' }",
        "{ partition = [['D'], ['A', 'B', 'C']] }",
    ] {
        let (run, times) = run("nodes = 3", &format!("{PUT}, {fault}, {{ join = 'D' }}, {NOTE}"));
        assert_eq!(times.len(), run.scenario().steps.len(), "{fault}");
        assert!(Span::from_millis(times[times.len() - 1]) < Span::from_secs(30), "{fault}: {times:?}");
    }
}
