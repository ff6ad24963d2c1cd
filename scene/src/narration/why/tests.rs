use super::*;
use crate::Selection;
use ringside_sim::{Claim, Recording, Scenario, ScenarioFile, Verdict};

fn run(name: &str) -> Recording {
    let mut run = Recording::open(
        ScenarioFile::parse(ringside_sim::scenario::builtin(name).unwrap()).unwrap(),
        Vec::new(),
    );
    run.run_to_end();
    run
}

fn look<T>(run: &Recording, position: u64, look: impl FnOnce(&View<'_>) -> T) -> T {
    let (snapshot, selection) = (run.snapshot(position), Selection::default());
    let now = run.trace().time_of(position);
    look(&View { recording: run, snapshot: &snapshot, position, now, selection: &selection })
}

/// Why an operation got its answer, seen from the end.
fn why(name: &str, op: &str) -> Vec<String> {
    let run = run(name);
    look(&run, run.len(), |view| answer(view, run.trace().op_named(op).unwrap()))
}

#[test]
fn a_stale_read_names_the_newer_write_who_had_it_and_the_settings() {
    let words = why("stale-read", "r1");
    assert_eq!(
        words,
        [
            "The put of “oat milk”, a newer write, was acknowledged at 18 ms, but was on B and D when the get began.",
            "C did not have it: the write from D to C was held back (at 15 ms: From now on writes to C are held back).",
            "B and D were asked, too, but 1 answer came sooner, and that was enough.",
            "R + W = 1 + 1 is not more than N = 3: a get may miss every node that has it.",
            "R = 1: C decided, as the coordinator. It needed 1 answer, and had it from C itself.",
            "C held milk (D:1): that is the answer.",
        ]
    );
    assert_eq!(why("stale-read", "r2").len(), 2, "nothing was missed");
}

#[test]
fn an_unknown_put_says_where_it_is_and_who_was_cut_off() {
    let words = why("unknown", "w1").join(" ");
    assert!(
        words.starts_with(
            "The write from D to B was lost (at 2 ms: The link from D to B is cut), so B could not answer."
        ),
        "{words}"
    );
    assert!(
        words.contains("W = 2: D needed 2 acks, and had 1 when its timeout of 250 ms expired."),
        "{words}"
    );
    assert!(words.ends_with("the write is on D, and is not rolled back."), "{words}");
}

/// Why the last get found nothing or something old, in a cluster with these settings.
fn why_not(more: &str, steps: &str) -> String {
    let text = format!(
        "ringside = 1\n[cluster]\nnodes = 3\nr = 1\nw = 3\nread_repair = \"off\"\nanti_entropy = \"off\"\n\
         gossip = \"off\"\n{more}\n[[step]]\nat = \"10ms\"\n\
         put = {{ id = \"w1\", key = \"cart\", value = \"milk\", via = \"A\" }}\n{steps}\n\
         [[step]]\nat = \"60s\"\nget = {{ id = \"last\", key = \"cart\", via = \"B\" }}\n"
    );
    let mut run = Recording::new(Scenario::parse(&text).unwrap());
    run.run_to_end();
    look(&run, run.len(), |view| answer(view, run.trace().op_named("last").unwrap())).join(" ")
}

#[test]
fn a_node_that_lost_a_write_is_named_with_the_cause() {
    let act = |at: &str, act: &str| format!("[[step]]\nat = \"{at}\"\n{act}\n");
    let wiped = ["A", "B", "C"].map(|node| act("5s", &format!("wipe = \"{node}\""))).concat();
    let words = why_not("", &wiped);
    assert!(
        words.contains("but when the get began no node held it. B did not have it any more (at 5 s: B restarts with an empty disk)."),
        "{words}"
    );
    assert!(!words.contains("had arrived") && !words.contains("every node that has it"), "{words}");

    let crashed = [act("100ms", "crash = \"B\""), act("5s", "restart = \"B\"")].concat();
    let words = why_not("sync = \"1s\"", &crashed);
    assert!(words.contains("B did not have it any more (at 100 ms: B crashes"), "{words}");

    let delete = act("1s", "delete = { id = \"d1\", key = \"cart\", via = \"A\" }");
    let words = why_not("tombstones = \"5s\"", &delete);
    assert!(!words.contains("acknowledged"), "an empty answer reflects a collected delete: {words}");

    let ahead = [
        act("1s", "skew = { node = \"C\", by = \"1h\" }"),
        act("2s", "put = { id = \"w2\", key = \"cart\", value = \"eggs\", via = \"C\" }"),
        act("3s", "put = { id = \"w3\", key = \"cart\", value = \"tea\", via = \"A\" }"),
    ];
    let words = why_not("versions = \"last-write-wins\"", &ahead.concat());
    assert!(
        words.contains(
            "the coordinator A had discarded it. The get missed it, since eggs has a later timestamp."
        ),
        "{words}"
    );
}

#[test]
fn who_stood_in_and_who_was_down_is_said() {
    let words = why("hinted-handoff", "w1").join(" ");
    assert!(words.contains("E stood in for C: C had been silent for half the timeout."), "{words}");
    let words = why("a-replica-is-down", "w2").join(" ");
    assert!(words.contains("to C was lost (at 2 ms: C crashes), so C could not answer."), "{words}");
    let words = why("both-sides-say-ok", "r1").join(" ");
    assert!(words.contains("but was on A, D and E when the get began"), "{words}");
    assert!(words.contains("D was not asked."), "{words}");
    let words = why("siblings", "r1").join(" ");
    assert!(words.contains("their puts were concurrent"), "{words}");
}

#[test]
fn a_request_that_nobody_takes_says_who_is_down() {
    let run = run("a-replica-is-down");
    let down = run.position_at(crate::testing::ms(2));
    let node = ringside_core::NodeId(2);
    let mut asked = run.branch(down, crate::testing::ms(3), crate::testing::get("g", node)).unwrap();
    asked.run_to_end();
    let words =
        look(&asked, asked.len(), |view| answer(view, asked.trace().op_named("g").unwrap())).join(" ");
    assert!(
        words.starts_with("At 2 ms: C crashes. C was down, so the request had no coordinator."),
        "{words}"
    );
    let gave_up = asked.trace().op_named("g").and_then(|op| op.end.as_ref()).unwrap().position;
    let words = look(&asked, gave_up, event);
    assert!(words[0].ends_with("It was a manual action."), "{words:?}");
    assert_eq!(words.last().unwrap(), "Bob received an error: unavailable: node C is down.");
}

#[test]
fn the_causes_of_an_event_lead_from_who_began_it_to_the_event() {
    let run = run("one-put-three-copies");
    let words = look(&run, 7, event);
    let expected = [
        "At 4 ms: Alice asks D to put cart = milk.",
        "At 7.412 ms: C stores cart = milk (D:1).",
        "At 10.994 ms: C’s ack reaches D.",
    ];
    assert_eq!(words, expected);
    assert_eq!(look(&run, 0, event), ["Nothing has happened yet."]);

    let act = Act::ToMessage { message: ringside_sim::MessageId(0), deed: ringside_sim::Deed::Deliver };
    let mut manual = run.branch(2, crate::testing::ms(4), act).unwrap();
    manual.run_to_end();
    let words = look(&manual, 4, event).join(" ");
    assert!(words.contains("is next."), "what was done by hand is the first cause: {words}");
}

#[test]
fn the_playground_explains_its_put_without_naming_its_file() {
    let run = run("playground");
    let put = run.trace().op_named("w2").unwrap();
    let words = look(&run, put.end.as_ref().unwrap().position, event);
    assert!(words[0].starts_with("At 20 s: ") && words[0].ends_with("to put cart = eggs."), "{words:?}");
    assert!(words.ends_with(&why("playground", "w2")) && !words.concat().contains("scenario"), "{words:?}");
}

#[test]
fn a_long_chain_keeps_its_first_cause_and_its_outcome() {
    assert_eq!(shortened(["a", "b", "c", "d", "e"].map(str::to_owned).into(), 3), ["a", "d", "e"]);
}

#[test]
fn a_violated_property_explains_its_witness_and_ends_with_the_checker() {
    let run = run("stale-read");
    let results = run.judge(run.len());
    let violated = results.iter().find(|one| one.claim == Claim::FreshReads).unwrap();
    assert_eq!(violated.verdict, Verdict::Broken);
    let words = look(&run, run.len(), |view| property(view, violated));
    assert!(words[0].starts_with("r1: The put of “oat milk”, a newer write"), "{words:?}");
    assert_eq!(words[words.len() - 2..], ["C held milk (D:1): that is the answer.", &violated.why]);
}

#[test]
#[ignore = "slow: cargo xtask test --only native"]
fn every_event_and_answer_of_every_scenario_has_a_few_whole_sentences() {
    for (name, _) in ringside_sim::scenario::builtins() {
        let run = run(name);
        // Sample about 300 positions, since long runs are repetitive.
        for position in (0..=run.len()).step_by((run.len() / 300 + 1) as usize) {
            let (events, answers) = look(&run, position, |view| {
                (event(view), view.op().map(|op| answer(view, op)).into_iter().flatten().collect::<Vec<_>>())
            });
            assert!(
                !events.is_empty() && events.len() <= MOST && answers.len() <= MOST,
                "{name}, {position}"
            );
            for said in events.iter().chain(&answers) {
                assert!(
                    said.ends_with(['.', '!', '?', '”']) && !said.contains("  "),
                    "{name}, {position}: {said}"
                );
            }
        }
    }
}
