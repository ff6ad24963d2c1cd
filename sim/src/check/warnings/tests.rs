use super::*;
use crate::format::builtin::builtins;
use crate::model::scenario::{Scenario, ScenarioFile};
use crate::world::Standstill;
use ringside_core::Time;

fn run(file: &str) -> Recording {
    let scenario =
        Scenario::parse(&format!("ringside = 1\n{file}")).unwrap_or_else(|error| panic!("{error}"));
    let mut recording = Recording::new(scenario);
    recording.run_to_end();
    recording
}

fn at_end(recording: &Recording) -> Vec<String> {
    warnings(recording, &recording.snapshot(recording.len()))
}

const PUT: &str = "[[step]]\nat = \"10ms\"\nput = { id = \"w1\", key = \"k\", value = \"v\" }\n";

#[test]
fn steps_after_the_end_are_named() {
    let late =
        "[[step]]\nat = \"5s\"\nget = { id = \"r1\", key = \"k\" }\n[[step]]\nat = \"6s\"\ncrash = \"B\"\n";
    let recording = run(&format!("until = \"1s\"\n{PUT}{late}"));
    let told = "The run ended at 1 s, before step 2 (get r1, at 5 s) and step 3 (crash B, at 6 s).";
    assert_eq!(at_end(&recording), [told]);
    let why = "the run ended first, at 1 s, and its step is at 5 s";
    assert_eq!(not_begun(&recording, recording.len(), "r1").as_deref(), Some(why));
    assert_eq!(not_begun(&recording, recording.len() - 1, "r1"), None, "it may still begin");
    let before = recording.snapshot(recording.len() - 1);
    assert_eq!(warnings(&recording, &before), [""; 0], "nobody knows it yet");
    let many = run(&format!("until = \"1s\"\n{}", "[[step]]\nat = \"2s\"\nheal = true\n".repeat(7)));
    assert!(at_end(&many)[0].ends_with("step 5 (heal, at 2 s) and 2 more."), "{:?}", at_end(&many));
}

#[test]
fn steps_that_wait_in_vain_say_for_what() {
    let held = "until = \"100ms\"\n[cluster]\ntimeout = \"95ms\"\n[[step]]\nat = \"1ms\"\nhold = {}\n";
    let after = "[[step]]\nafter = \"w1\"\nget = { id = \"r1\", key = \"k\" }\n[[step]]\nafter = \"r1\"\nheal = true\n";
    let recording = run(&format!("{held}{PUT}{after}"));
    assert_eq!(
        at_end(&recording),
        [
            "The run never reached step 3 (get r1), which waits for w1: w1 never ended.",
            "The run never reached step 4 (heal), which waits for r1: r1 never began.",
        ]
    );
    let why = "it waits for w1, which never ended";
    assert_eq!(not_begun(&recording, recording.len(), "r1").as_deref(), Some(why));
}

#[test]
fn quorums_above_the_number_of_members_are_reported() {
    let alone = run(&format!("[cluster]\nnodes = 1\n{PUT}"));
    let told = "R = 2 and W = 2 cannot be met: the cluster has 1 member, A. Every request fails, unless it asks for fewer replicas.";
    assert_eq!(at_end(&alone), [told]);
    assert_eq!(warnings(&alone, &alone.snapshot(0)), [told], "from the beginning on");

    let leaves =
        run(&format!("[cluster]\nnodes = 3\nr = 1\nw = 3\n{PUT}[[step]]\nat = \"5s\"\nleave = \"C\"\n"));
    let told = "W = 3 cannot be met: the cluster has 2 members, A and B. Every put and every delete fails, unless it asks for fewer replicas.";
    assert_eq!(at_end(&leaves), [told]);
    let before = leaves.snapshot(leaves.position_at(Time::from_micros(4_999_999)));
    assert_eq!(warnings(&leaves, &before), [""; 0]);
    let left = leaves.snapshot(leaves.position_at(Time::from_micros(5_000_000)));
    let told = "W = 3 cannot be met without C: the cluster then has 2 members, A and B. Every put and every delete fails, unless it asks for fewer replicas.";
    assert_eq!(warnings(&leaves, &left), [told], "as soon as the leave is accepted");
}

#[test]
fn changes_that_wait_for_a_silent_node_are_reported_until_it_is_back() {
    let cluster = "[cluster]\nnodes = 5\ngossip = \"100ms\"\n[[step]]\nat = \"20ms\"\ncrash = \"A\"\n";
    let step = |at, act| format!("[[step]]\nat = \"{at}\"\n{act}\n");
    let raised = format!("until = \"9s\"\n{cluster}{}", step("2s", "set = { n = 5, r = 3, w = 3 }"));
    let waits = run(&raised);
    assert_eq!(at_end(&waits), ["N = 5 waits for A, which coordinates membership changes and is down."]);
    assert_eq!(warnings(&waits, &waits.snapshot(waits.position_at(Time::from_micros(1_000_000)))), [""; 0]);
    let back = run(&format!("{raised}{}", step("3s", "restart = \"A\"")));
    assert_eq!(at_end(&back), [""; 0]);
}

#[test]
fn a_change_that_stands_still_says_for_whom_it_waits() {
    let cut = |from: &str, to: &str| {
        format!("[[step]]\nat = \"1s\"\nlink = {{ from = \"{from}\", to = \"{to}\", cut = true }}\n")
    };
    let join = "[[step]]\nat = \"2s\"\njoin = \"D\"\n";
    let begin = "until = \"30s\"\n[cluster]\nnodes = 3\ngossip = \"100ms\"\n";
    let told = |faults: &str| {
        let recording = run(&format!("{begin}{PUT}{faults}{join}"));
        (recording.standstill(), at_end(&recording))
    };
    // Gossip goes round by way of others; keys do not.
    let source = "The join of D waits for C, which has a range for D and is cut off from D.".to_owned();
    assert_eq!(told(&cut("C", "D")), (Some(Standstill::Down), vec![source.clone()]));
    assert_eq!(told(&cut("D", "C")), (Some(Standstill::Down), vec![source]));
    let split = "[[step]]\nat = \"1s\"\npartition = [[\"A\"]]\n";
    let claimant = "The join of D waits for A, which coordinates membership changes and is cut off from D.";
    assert_eq!(told(split), (Some(Standstill::Down), vec![claimant.to_owned()]));
    let alone = [cut("A", "B"), cut("C", "A"), cut("A", "D")].concat();
    assert_eq!(told(&alone), (Some(Standstill::Down), vec![claimant.to_owned()]));
    assert_eq!(told(&cut("A", "B")), (None, Vec::new()), "nobody waits for this link");
}

#[test]
fn a_restarted_claimant_says_whom_it_must_hear_from() {
    let told = |detector: &str, steps: &str| {
        let steps = format!("{{ crash = 'A' }}, {{ restart = 'A' }}, {steps}, {{ get.key = 'k' }}");
        let text = format!("ringside = 2\ncluster.failure_detector = '{detector}'\nstep = [{steps}]");
        let mut recording = Recording::open(ScenarioFile::parse(&text).unwrap(), Vec::new());
        assert!(recording.run_story(5_000), "{text}");
        assert_eq!(recording.trace().requests().len(), 1, "{text}");
        at_end(&recording).concat()
    };
    let removal = "{ crash = 'C' }, { remove = 'C' }";
    assert_eq!(told("phi 8", removal), "");
    assert_eq!(
        told("off", removal),
        "The removal of C waits for C, which is down: the restarted A must first hear from it, and the failure detector is off."
    );
    assert_eq!(
        told("phi 8", "{ link = { from = 'C', to = 'A', cut = true } }, { join = 'F' }"),
        "The join of F waits for C, which is cut off from A: the restarted A must first hear from it."
    );
}

#[test]
fn a_new_node_that_knows_only_former_members_waits_for_the_actual_claimant() {
    let refresh = "{ crash = 'A' }, { replace = { dead = 'A', new = 'C' } }, { crash = 'B' }, { replace = { dead = 'B', new = 'D' } }";
    for former in ["", "{ restart = 'A' },"] {
        let steps = format!("{refresh}, {{ crash = 'C' }}, {{ crash = 'D' }}, {former} {{ join = 'E' }}");
        let text = format!("ringside = 2\ncluster = {{ nodes = 2, n = 2 }}\nstep = [{steps}]");
        let mut recording = Recording::open(ScenarioFile::parse(&text).unwrap(), Vec::new());
        assert!(recording.run_story(5_000), "{text}");
        let told = "The join of E waits for C, which coordinates membership changes and is down.";
        assert_eq!(at_end(&recording), [told], "{text}");
    }
}

#[test]
fn the_join_of_a_node_that_has_not_heard_of_its_removal_still_waits_later() {
    let text = "ringside = 2\ncluster.nodes = 4
        step = [{ crash = 'D' }, { remove = 'D' }, { partition = [['D']] }, { join = 'D' }, { plus = '5s', get.key = 'k' }]";
    let mut recording = Recording::open(ScenarioFile::parse(text).unwrap(), Vec::new());
    assert!(recording.run_story(5_000));
    assert!(at_end(&recording).concat().contains("The join of D waits for A"), "{:?}", at_end(&recording));
}

#[test]
fn nothing_is_missed_in_what_is_built_in() {
    for (name, file) in builtins() {
        let mut recording = Recording::open(ScenarioFile::parse(file).unwrap(), Vec::new());
        recording.run_to_end();
        let mut warnings = at_end(&recording);
        // Overload is what that lesson is about.
        warnings.retain(|warning| name != "scaling-out" || !warning.contains("failed because of overload"));
        assert_eq!(warnings, [""; 0], "{name}");
    }
}

#[test]
fn a_story_ends_although_a_message_is_held_and_a_warning_names_it() {
    let hold = "[[step]]\nat = \"1ms\"\nhold = { kind = \"write\", to = \"C\" }\n";
    let put = "[[step]]\nat = \"10ms\"\nput = { key = \"k\", value = \"v\", via = \"A\" }\n";
    let whole = run(&format!("[cluster]\nnodes = 3\nanti_entropy = \"20s\"\n{hold}{put}"));
    let mut story = Recording::new(whole.scenario().clone());
    assert!(story.run_story(1_000) && !story.finished());
    assert_eq!(story.snapshot(story.len()).nodes[2].store.len(), 1, "the repair belongs to the story");
    assert!(whole.len() > 10 * story.len(), "{} of {} events", story.len(), whole.len());
    for recording in [&story, &whole] {
        let named = "Held and never released: the write message from A to C (sent at 10 ms).";
        assert_eq!(at_end(recording), [named]);
    }
    story.run_to_end();
    assert_eq!(story.digest(), whole.digest());
}

#[test]
fn a_change_that_gossip_cannot_carry_is_named() {
    for (fault, told) in [
        ("crash = 'B'", "The departure of B cannot begin: no running node has heard of it, and B is down."),
        ("set = { gossip = 'off' }", "The departure of B cannot end while gossip is off."),
    ] {
        assert_eq!(
            at_end(&run(&format!("step = [{{ at = '1s', leave = 'B' }}, {{ at = '1s', {fault} }}]"))),
            [told]
        );
    }
}
