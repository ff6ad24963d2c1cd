//! Compares the search for missed writes with its literal definition, on random histories.

use super::*;
use crate::check::Judgement;
use crate::check::story::Story;
use crate::model::claim::{Claim, Verdict};
use crate::support::growing::Slice;
use crate::support::rng::{Purpose, Rng};

const NODES: [&str; 2] = ["A", "B"];
const CLIENTS: [&str; 2] = ["alice", "bob"];

/// Up to five puts, each of which has seen some of those before it, and three gets that return up to two of them.
fn random(dice: &mut Rng) -> Story {
    let mut story = Story::new();
    let pick = |dice: &mut Rng, from: [&'static str; 2]| from[usize::from(dice.below(2) == 1)];
    let puts = 1 + dice.below(5);
    let id = |number| format!("w{number}");
    for number in 0..puts {
        let seen: Vec<String> = (0..number).filter(|_| dice.below(3) == 0).map(id).collect();
        let seen: Vec<&str> = seen.iter().map(String::as_str).collect();
        let start = 1 + number * 4;
        let (client, via) = (pick(dice, CLIENTS), pick(dice, NODES));
        let name = id(number);
        let told = story.put(&name, client, via, &name).sees(&seen).at(start, start + 1 + dice.below(8));
        if dice.below(4) == 0 { told.unknown() } else { told.ok() }
    }
    for number in 0..3 {
        let start = 2 + dice.below(30);
        let first = dice.below(puts);
        let mut returned = vec![id(first)];
        let second = dice.below(puts);
        if !story.related(&id(first), &id(second)) {
            returned.push(id(second));
        }
        returned.truncate(usize::try_from(dice.below(3)).unwrap());
        let returned: Vec<&str> = returned.iter().map(String::as_str).collect();
        let (client, via) = (pick(dice, CLIENTS), pick(dice, NODES));
        story.get(&format!("r{number}"), client, via).at(start, start + 1).returns(&returned);
    }
    story
}

/// Whether `get` misses `write`: it returned neither the write nor one that had seen it.
fn misses(ops: Slice<'_, Op>, get: &Op, write: &Op) -> bool {
    let versions = get.end.as_ref().and_then(|end| end.returned.as_ref()).map_or(&[][..], Siblings::versions);
    let dot = write.dot.unwrap().0;
    !versions.iter().any(|version| {
        let of = ops.iter().find(|op| op.dot.is_some_and(|minted| minted.0 == version.dot)).unwrap();
        version.dot == dot || of.saw.contains(write.write.unwrap())
    })
}

fn ended_before(op: &Op, later: &Op) -> bool {
    op.end.as_ref().is_some_and(|end| end.outcome == OpOutcome::Ok && end.position < later.start_at)
}

/// Whether each of the three properties about gets is violated, by its literal definition.
fn broken(ops: Slice<'_, Op>) -> [bool; 3] {
    let (puts, gets): (Vec<&Op>, Vec<&Op>) = ops.iter().partition(|op| op.kind.is_write());
    let misses_one = |own: bool| {
        gets.iter().any(|get| {
            let due = |put: &&&Op| ended_before(put, get) && (!own || put.client == get.client);
            puts.iter().filter(due).any(|put| misses(ops, get, put))
        })
    };
    let goes_back = gets.iter().any(|get| {
        let earlier = gets.iter().filter(|one| one.client == get.client && ended_before(one, get));
        let returned = earlier.flat_map(|one| one.end.iter().filter_map(|end| end.returned.as_ref()));
        let dots = returned.flat_map(|returned| returned.versions().iter().map(|version| version.dot));
        let mut writes =
            dots.filter_map(|dot| puts.iter().find(|put| put.dot.is_some_and(|own| own.0 == dot)));
        writes.any(|write| misses(ops, get, write))
    });
    [misses_one(false), misses_one(true), goes_back]
}

#[test]
fn it_agrees_with_the_definition() {
    let mut dice = Rng::new(1, Purpose::Scenario);
    let mut seen = [[0, 0]; 3];
    for number in 0..5_000 {
        let story = random(&mut dice);
        let checked: Vec<Judgement> = story.all();
        let expected = broken(story.ops());
        let claims = [Claim::FreshReads, Claim::ReadYourWrites, Claim::MonotonicReads];
        for (at, claim) in claims.into_iter().enumerate() {
            let judgement = checked.iter().find(|judgement| judgement.claim == claim).unwrap();
            let is_broken = judgement.verdict == Verdict::Broken;
            assert_eq!(is_broken, expected[at], "story {number}: {} {}", claim.name(), judgement.why);
            seen[at][usize::from(is_broken)] += 1;
        }
    }
    assert!(seen.as_flattened().iter().all(|times| *times >= 300), "both verdicts are well tried: {seen:?}");
}

const ABOUT_GETS: [Claim; 4] =
    [Claim::FreshReads, Claim::ReadYourWrites, Claim::MonotonicReads, Claim::Linearizable];

/// The verdicts on the four properties of gets, for a run in which `w1` is put and read; `then` may delete it.
fn after_a_collection(tombstones: &str, then: &str) -> Vec<Judgement> {
    let text = format!(
        "ringside = 1\n[cluster]\nnodes = 3\nr = 1\nw = 1\nread_repair = \"off\"\nquorum = \"strict\"\n\
         hinted_handoff = false\nanti_entropy = \"off\"\ngossip = \"off\"\ntombstones = \"{tombstones}\"\n\
         [[step]]\nat = \"1ms\"\nput = {{ id = \"w1\", key = \"cart\", value = \"milk\", via = \"A\" }}\n\
         [[step]]\nat = \"1s\"\nget = {{ id = \"r1\", key = \"cart\", via = \"A\" }}\n{then}"
    );
    let mut recording =
        crate::recording::Recording::new(crate::model::scenario::Scenario::parse(&text).unwrap());
    recording.run_to_end();
    let checked = recording.judge(recording.len());
    checked.into_iter().filter(|checked| ABOUT_GETS.contains(&checked.claim)).collect()
}

const DELETE: &str = "[[step]]\nat = \"2s\"\ndelete = { id = \"d1\", key = \"cart\", via = \"A\" }\n";
const GET: &str = "[[step]]\nat = \"60s\"\nget = { id = \"r2\", key = \"cart\", via = \"C\" }\n";

fn verdicts(checked: &[Judgement]) -> Vec<Verdict> {
    checked.iter().map(|checked| checked.verdict).collect()
}

#[test]
fn nothing_is_the_right_answer_once_a_tombstone_has_been_collected() {
    let checked = after_a_collection("all-replicas", &[DELETE, GET].concat());
    assert_eq!(verdicts(&checked), [Verdict::Holds; 4], "{checked:?}");
}

#[test]
fn a_value_that_no_delete_has_seen_is_missed_also_after_a_collection() {
    let lost = "[[step]]\nat = \"50s\"\nput = { id = \"w2\", key = \"cart\", value = \"eggs\", via = \"A\" }\n\
                [[step]]\nat = \"55s\"\nwipe = \"C\"\n";
    let checked = after_a_collection("all-replicas", &[DELETE, lost, GET].concat());
    assert_eq!(
        verdicts(&checked),
        [Verdict::Broken, Verdict::Broken, Verdict::Holds, Verdict::Broken],
        "{checked:?}"
    );
    assert_eq!(checked[0].ops, ["w2", "r2"]);
}

#[test]
fn deleted_data_that_is_back_is_no_answer_after_the_delete() {
    // C was away for longer than the grace period, and still holds what was deleted.
    let away = "[[step]]\nat = \"1500ms\"\ncrash = \"C\"\n";
    let back = "[[step]]\nat = \"50s\"\nget = { id = \"r3\", key = \"cart\", via = \"A\" }\n\
                [[step]]\nat = \"55s\"\nrestart = \"C\"\n";
    let checked = after_a_collection("5s", &[away, DELETE, back, GET].concat());
    assert_eq!(verdicts(&checked), [Verdict::Broken; 4], "{checked:?}");
    assert_eq!((checked[0].ops.join(" "), checked[2].ops.join(" ")), ("d1 r2".into(), "d1 r3 r2".into()));
    assert!(checked[2].why.contains("returned d1's \"not found\" at 50 s."), "{}", checked[2].why);
}
