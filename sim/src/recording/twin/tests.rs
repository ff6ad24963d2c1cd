use super::*;
use crate::format::builtin::builtins;
use crate::history::trace::OpEnd;
use crate::model::references::OpOutcome;
use crate::model::scenario::ScenarioFile;
use ringside_core::Span;

fn twin_of(file: &str, versus: &str) -> Option<(Recording, Twin)> {
    let mut run = Recording::open(ScenarioFile::parse(file).unwrap(), Vec::new());
    run.run(20_000).then_some(())?;
    let versus = Versus::parse(versus, run.file(), &run.setup().config).unwrap();
    let twin = at_once(run.twin(0..=run.len(), &versus, 40_000)).unwrap();
    Some((run, twin))
}

#[test]
fn under_the_same_settings_every_request_ends_as_in_the_original() {
    let ends = |run: &Recording| -> Vec<(Time, Option<OpEnd>)> {
        run.trace().ops().iter().map(|op| (op.start, op.end.clone())).collect()
    };
    let mut compared = 0;
    for (name, file) in builtins() {
        let Some((run, twin)) = twin_of(file, "") else { continue };
        assert_eq!((ends(twin.run()), twin.omitted()), (ends(&run), 0), "{name}");
        compared += 1;
    }
    assert!(compared > 20, "{compared} scenarios were compared");
}

#[test]
fn a_step_that_followed_a_request_still_follows_it() {
    let file = |w| {
        format!(
            "ringside = 1\n[cluster]\nw = {w}\n[network]\ndelay = '10ms'\n\
             [[step]]\nat = '1ms'\nput = {{ id = 'w', key = 'k', value = 'v' }}\n\
             [[step]]\nat = '{}ms'\nget = {{ id = 'r', key = 'k' }}",
            if w == 1 { 3 } else { 23 }
        )
    };
    for (w, versus, put_ends) in [(1, "w=3", 21), (3, "w=1", 1)] {
        let (_, twin) = twin_of(&file(w), versus).unwrap();
        let op = |id| twin.run().trace().op_named(id).unwrap();
        let end = op("w").end.as_ref().unwrap().at;
        assert_eq!(end, Time::ZERO + Span::from_millis(put_ends), "{versus}");
        assert_eq!(op("r").start.since(end), Span::from_millis(2), "{versus}");
    }
}

#[test]
fn a_fault_with_a_time_hits_a_request_that_has_become_slower() {
    let outcome = |when: &str| {
        let file = format!(
            "ringside = 2\ncluster = {{ nodes = 3, quorum = 'strict', w = 1 }}\nnetwork.delay = '10ms'
            step = [{{ at = '0ms', put = {{ id = 'w', key = 'k', value = 'v', via = 'A' }} }},
              {{ {when}crash = 'B' }}, {{ {when}crash = 'C' }}]"
        );
        let (_, twin) = twin_of(&file, "w=2").unwrap();
        twin.run().trace().op_named("w").unwrap().end.as_ref().unwrap().outcome
    };
    assert_eq!([outcome("at = '5ms', "), outcome("")], [OpOutcome::Unknown, OpOutcome::Ok]);
}

#[test]
fn a_step_that_followed_a_repair_still_follows_it_if_the_repair_takes_longer() {
    let file = "ringside = 2
        cluster = { nodes = 3, gossip = 'off', anti_entropy = 'off', quorum = 'strict' }
        step = [{ crash = 'C' }, { put = { key = 'k', value = 'v', via = 'A' } }, { restart = 'C' }, { plus = '30s', repair = 'C' },
          { get = { id = 'r', key = 'k', via = 'C', r = 1 } }]";
    let (_, twin) = twin_of(file, "hinted_handoff=false").unwrap();
    let get = twin.run().trace().op_named("r").unwrap();
    assert_eq!(get.end.as_ref().unwrap().returned.as_ref().unwrap().values().count(), 1);
}

#[test]
fn a_step_that_followed_a_repair_waits_for_its_second_pass() {
    let file = "ringside = 2\ncluster = { preset = 'cassandra', nodes = 3, r = 1, w = 1 }
        step = [{ crash = 'A' }, { crash = 'B' }, { put = { key = 'k', value = 'v', via = 'C' } }, { restart = 'A' }, { restart = 'B' },
          { plus = '20s', repair = 'A' }, { get = { id = 'r', key = 'k', via = 'B' } }]";
    let (_, twin) = twin_of(file, "hinted_handoff=false").unwrap();
    assert!(!twin.run().is_stale(twin.run().trace().op_named("r").unwrap()));
}

#[test]
fn a_set_step_does_not_undo_the_difference() {
    let file = "ringside = 1\nstep = [{ at = '1ms', set = { r = 3, w = 3 } }]";
    let (_, twin) = twin_of(file, "r=1").unwrap();
    let config = twin.run().snapshot(u64::MAX).config;
    assert_eq!((config.r, config.w), (1, 3));
}

#[test]
fn a_twin_that_takes_too_many_events_is_given_up() {
    let (run, _) = twin_of("ringside = 1\nstep = [{ at = '9s', crash = 'A' }]", "").unwrap();
    let versus = Versus::parse("r=1", run.file(), &run.setup().config).unwrap();
    assert_eq!(at_once(run.twin(0..=run.len(), &versus, 10)).err(), Some(TwinError::TooLong));
}

/// The number of failed requests at W = 3: in the twin of a run at a lower W, and in a run of the file itself.
fn failures_under_load(steps: &str) -> [usize; 2] {
    let file = |w| {
        format!(
            "ringside = 2\ncluster = {{ nodes = 3, quorum = 'strict', r = 1, w = {w}, timeout = '2s' }}
            network.delay = '20ms'\nstep = [{steps}]"
        )
    };
    let (_, twin) = twin_of(&file(1), "w=3").unwrap();
    let (own, _) = twin_of(&file(3), "").unwrap();
    [twin.run(), &own].map(|run| run.traffic(run.len()).counts().failed)
}

#[test]
fn under_load_a_fault_that_is_scripted_after_a_request_still_follows_it() {
    let steps = "{ workload = { rate = 10, for = '2s', reads = '100%' } },
        { at = '1s', put = { id = 'p', key = 'k', value = 'v', via = 'A' } }, { after = 'p', crash = 'A' }";
    assert_eq!(failures_under_load(steps), [0, 0]);
}

#[test]
fn under_load_a_request_that_times_out_does_not_prolong_an_outage() {
    let steps = "{ workload = { rate = 50, for = '4s' } }, { at = '1s', crash = 'C' },
        { at = '1.1s', put = { key = 'k', value = 'v', via = 'A' } }, { at = '1.2s', get = { key = 'k', via = 'A' } },
        { at = '1.3s', restart = 'C' }";
    let [twin, own] = failures_under_load(steps);
    assert!(twin == own && own > 0, "{twin} against {own}");
}
