//! Runs whose verdicts must neither hide nor overstate a violation.

use ringside_sim::{Claim, Judgement, Recording, Scenario, Verdict};

/// Each step is a time and an action, as in `1s wipe = 'B'`.
fn check(cluster: &str, steps: &[&str], property: Claim) -> Judgement {
    let step = |step: &&str| {
        let (at, act) = step.split_once(' ').expect("it begins with a time");
        format!("[[step]]\nat = '{at}'\n{act}\n")
    };
    let text =
        format!("ringside = 1\ncluster = {{ {cluster} }}\n{}", steps.iter().map(step).collect::<String>());
    let mut run = Recording::new(Scenario::parse(&text).expect("it is valid"));
    run.run_to_end();
    assert_eq!(ringside_sim::explore::audit(&run), None);
    run.judge(run.len()).into_iter().find(|result| result.claim == property).expect("all are checked")
}

const STRICT: &str = "nodes = 3, quorum = 'strict'";
const MILK: &str = "0ms put = { id = 'w1', key = 'cart', value = 'milk', via = 'A' }";
const WIPES: [&str; 3] = ["1s wipe = 'A'", "1s wipe = 'B'", "1s wipe = 'C'"];

#[test]
fn a_loss_stays_a_loss() {
    let times_out = ["5ms partition = [['A']]", "6ms put = { key = 'cart', value = 'eggs', via = 'A' }"];
    let again = ["2s heal = true", "3s put = { key = 'cart', value = 'tea', via = 'B' }"];
    for cluster in [STRICT, &format!("{STRICT}, versions = 'last-write-wins'")] {
        for steps in [
            [&times_out[..], &WIPES].concat(),
            [&WIPES[..], &again].concat(),
            [&times_out[..], &WIPES, &again].concat(),
        ] {
            let lost = check(cluster, &[&[MILK], &steps[..]].concat(), Claim::NoLostWrites);
            assert_eq!(
                (lost.verdict, lost.owed, &lost.ops[0][..]),
                (Verdict::Broken, false, "w1"),
                "{steps:?}"
            );
            assert!(lost.why.contains("which lost its disk at 1 s"), "{}", lost.why);
        }
        let one_is_left = [&[MILK], &times_out[..], &WIPES[..2], &again].concat();
        assert_eq!(check(cluster, &one_is_left, Claim::NoLostWrites).verdict, Verdict::Holds);
    }
}

#[test]
fn deleted_data_comes_back_when_the_last_copy_of_its_tombstone_is_lost() {
    let delete = [MILK, "10ms partition = [['C']]", "20ms delete = { key = 'cart', via = 'A' }"];
    let read = ["2s heal = true", "3s get = { key = 'cart', via = 'C' }"];
    let back = check(STRICT, &[&delete[..], &WIPES[..2], &read].concat(), Claim::NoResurrection);
    assert_eq!((back.verdict, back.owed), (Verdict::Broken, false), "{}", back.why);
    assert!(back.why.contains("No copy of its tombstone is left"), "{}", back.why);
    for wiped in [&WIPES[..1], &WIPES] {
        let gone = check(STRICT, &[&delete[..], wiped, &read].concat(), Claim::NoResurrection);
        assert_eq!(gone.verdict, Verdict::Holds, "{}", gone.why);
    }
}

#[test]
fn under_last_write_wins_only_the_concurrent_write_that_won_is_fresh() {
    let cluster = format!("{STRICT}, versions = 'last-write-wins'");
    let eggs = "0.1ms put = { key = 'cart', value = 'eggs', via = 'B', client = 'bob' }";
    let get = "1s get = { key = 'cart', via = 'A' }";
    let won = check(&cluster, &[MILK, eggs, get], Claim::FreshReads);
    assert_eq!((won.verdict, won.owed), (Verdict::Holds, true), "{}", won.why);
    let overwritten = "2s put = { key = 'cart', value = 'tea' }";
    assert_eq!(check(&cluster, &[MILK, eggs, overwritten], Claim::NoLostWrites).verdict, Verdict::Broken);

    let alone = format!("{cluster}, r = 1, w = 2, hinted_handoff = false");
    let lost = check(
        &alone,
        &["0ms link = { from = 'B', to = 'A', delay = '5s' }", MILK, eggs, get],
        Claim::FreshReads,
    );
    assert_eq!(lost.verdict, Verdict::Broken, "{}", lost.why);
}
