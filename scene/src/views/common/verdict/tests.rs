//! Tests that verdicts and their causes match the run, and that only flaws are red.

use super::*;
use crate::draw::mark::Ink;
use crate::story::Story;
use crate::testing::{Run, builtin, extent, get, ms, put, setup, stale_read, walk};
use crate::views::StageView;
use ringside_core::{Config, Quorum};
use ringside_sim::{Act, Claim, Recording, Setup, explore};

fn headings(run: &Run, at: u64) -> (String, bool) {
    run.at(run.recording.position_at(ms(at)), |view| {
        let wordings = super::headings(view).expect("something was asked");
        let flaw = view.op().and_then(|op| flaw(view, op));
        (wordings[0].clone(), flaw.is_some_and(Flaw::is_failure))
    })
}

#[test]
fn acks_are_counted_and_a_get_says_whether_it_saw_the_put() {
    let walk = walk();
    let run = Run::of(setup(), vec![(1, put("w1", walk[0], "milk")), (500, get("r1", walk[2]))]);
    assert_eq!(headings(&run, 2), ("1 of 2 acks".to_owned(), false));
    assert_eq!(headings(&run, 9), ("2 of 2 acks".to_owned(), false));
    assert_eq!(headings(&run, 501), ("1 of 2 answers".to_owned(), false));
    assert_eq!(headings(&run, 600), ("Fresh read".to_owned(), false));
    let missed = stale_read(Vec::new());
    assert_eq!(headings(&missed, 600), ("Stale read".to_owned(), false));
}

#[test]
fn a_value_that_an_older_tombstone_killed_was_not_seen() {
    let (_, run) = builtin().find(|(name, _)| *name == "stale-tombstone").expect("it is built in");
    let wording = run.at(run.end(), |view| super::headings(view).expect("something was asked"));
    assert_eq!(wording[0], "Stale read");
}

#[test]
fn an_open_question_gets_the_settings_and_no_verdict() {
    let mut run = stale_read(Vec::new());
    run.selection.quiz = true;
    assert_eq!(headings(&run, 600).0, "N = 3, R = 1, W = 1");
}

#[test]
fn a_failure_and_a_timeout_look_like_failures() {
    let walk = walk();
    let down = |acts: Vec<(u64, Act)>| {
        let mut all = vec![(0, Act::Crash(walk[1])), (0, Act::Crash(walk[2]))];
        all.extend(acts);
        let config = Config { hinted_handoff: false, ..setup().config };
        let config = Config { quorum: Quorum::Strict, ..config };
        Run::of(Setup { config, ..setup() }, all)
    };
    let (wording, failed) = headings(&down(vec![(1, get("r1", walk[0]))]), 900);
    assert_eq!((wording.as_str(), failed), ("The get failed", true));
    let (wording, failed) = headings(&down(vec![(1, put("w1", walk[0], "milk"))]), 900);
    assert_eq!((wording.as_str(), failed), ("The put timed out", true), "one copy is stored");
}

/// The text alternative of a view when a request ends, its texts, and whether anything in it is red.
fn at_the_end_of(run: &Run, id: &str, shown: StageView) -> (String, Vec<String>, bool) {
    let op = run.recording.trace().op_named(id).expect("it is in the run");
    run.at(op.end.as_ref().expect("it has ended").position, |view| {
        let selection = crate::Selection { request: Some(op.request), ..view.selection.clone() };
        Story::of(&run.recording).show(&View { selection: &selection, ..*view }, false, |scene| {
            let marks = shown.marks(scene, crate::draw::board::Board::ALL[0].size);
            let texts = marks.iter().filter_map(extent).map(|(text, _)| text.to_owned()).collect();
            (shown.describe(scene).join(" "), texts, marks.iter().any(|mark| mark.fill == Some(Ink::Alarm)))
        })
    })
}

#[test]
fn a_stale_answer_is_red_in_both_views_unless_a_question_is_open() {
    let mut run = stale_read(Vec::new());
    for shown in [StageView::RING, StageView::DATACENTERS] {
        run.selection.quiz = false;
        let (words, texts, red) = at_the_end_of(&run, "r1", shown);
        assert!(red && texts.iter().any(|text| text.ends_with("misses milk")), "{texts:?}");
        assert!(
            words.starts_with(
                "Stale read: the quorums did not overlap. Bob, get cart: not found ✕ stale, misses milk."
            ),
            "{words}"
        );
        assert!(
            words.contains("Tally of put milk, W = 1; counted: D;")
                && words.contains("Tally of get, R = 1; counted: B;"),
            "{words}"
        );
        run.selection.quiz = true;
        let (words, texts, red) = at_the_end_of(&run, "r1", shown);
        assert!(!red && texts.contains(&"not found".to_owned()), "{texts:?}");
        assert!(!format!("{words} {texts:?}").to_lowercase().contains("stale"), "{words} {texts:?}");
    }
}

#[test]
fn each_flaw_names_its_cause() {
    for (name, id, expected) in [
        (
            "not-linearizable",
            "r2",
            ["✕ Older than the last read", "it missed a write that the last get saw", "carol"],
        ),
        ("unknown", "w1", ["✕ The put timed out", "only 1 of 2 acks", "✕ timeout"]),
        ("both-sides-say-ok", "r1", ["✕ Stale read", "a fallback took the write", "hint for C"]),
    ] {
        let (_, run) = builtin().find(|(known, _)| *known == name).expect("it is built in");
        let (_, texts, _) = at_the_end_of(&run, id, StageView::RING);
        assert!(expected.iter().all(|words| texts.iter().any(|text| text == words)), "{name}: {texts:?}");
    }
    let walk = walk();
    let wiped = vec![(1, put("w1", walk[0], "milk")), (100, Act::Wipe(walk[1])), (500, get("r1", walk[1]))];
    let run = Run::of(Setup { config: Config { r: 1, w: 3, ..setup().config }, ..setup() }, wiped);
    let (words, ..) = at_the_end_of(&run, "r1", StageView::RING);
    assert!(words.starts_with("Stale read: B acked the write, then lost its disk."), "{words}");
}

#[test]
fn a_get_is_stale_if_it_misses_the_earlier_of_two_concurrent_puts() {
    let walk = walk();
    let Act::Operation(mut other) = put("w2", walk[1], "tea") else { unreachable!("a put is an operation") };
    other.client = "carol".into();
    let run = stale_read(vec![(200, Act::Operation(other))]);
    let (words, ..) = at_the_end_of(&run, "r1", StageView::RING);
    assert!(words.starts_with("Stale read") && words.contains("Alice, put milk: ok."), "{words}");
}

#[test]
fn a_get_during_a_put_is_called_concurrent_and_shows_the_whole_write_quorum() {
    let walk = walk();
    let race = |via, at| {
        let acts =
            vec![(1, put("w1", walk[0], "milk")), (100, put("w2", walk[0], "tea")), (at, get("r1", via))];
        at_the_end_of(&Run::of(setup(), acts), "r1", StageView::RING)
    };
    let (words, _, red) = race(walk[1], 101);
    assert!(!red && words.starts_with("Fresh read: concurrent with the put."), "{words}");
    assert!(words.contains("Tally of put tea, W = 2; counted: D and B; late: C."), "{words}");
    let (words, _, red) = race(walk[0], 96);
    assert!(!red && words.starts_with("Fresh read: a newer put was still in flight."), "{words}");
    let (words, ..) = race(walk[2], 200);
    assert!(words.starts_with("Fresh read: the quorums overlap at D."), "{words}");
}

#[test]
fn no_read_is_called_stale_unless_the_checker_agrees() {
    let mut stale_runs = 0;
    for seed in (0..20).chain(100..120) {
        let mut recording = Recording::new(explore::draw::scenario(seed));
        recording.run(3_000);
        let run = Run { recording, selection: crate::Selection::default() };
        let stale =
            run.at(run.end(), |view| view.begun().iter().any(|op| flaw(view, op) == Some(Flaw::Stale)));
        let checked =
            run.recording.judge(run.end()).into_iter().find(|checked| checked.claim == Claim::FreshReads);
        assert!(!stale || checked.unwrap().verdict == ringside_sim::Verdict::Broken, "seed {seed}");
        stale_runs += usize::from(stale);
    }
    assert!(stale_runs > 2, "{stale_runs}");
}

#[test]
fn a_tally_names_its_put_while_a_later_one_is_pending() {
    let run = builtin().find(|(name, _)| *name == "not-linearizable").unwrap().1;
    let end = run.recording.trace().op_named("r4").unwrap().end.as_ref().unwrap().position;
    let story = Story::of(&run.recording);
    let mut tallies = 0;
    for size in (300..=400).step_by(10).flat_map(|height| [360, 390].map(|width| (width, height))) {
        let size = crate::Size::new(size.0.into(), size.1.into());
        let marks = run.at(end, |view| story.show(view, false, |scene| StageView::RING.marks(scene, size)));
        let texts: Vec<&str> = marks.iter().filter_map(extent).map(|(text, _)| text).collect();
        if texts.iter().any(|text| text.ends_with("W = 2")) {
            tallies += 1;
            assert!(texts.iter().any(|text| text.starts_with("put “oat milk”")), "{size:?}: {texts:?}");
        }
    }
    assert!(tallies > 10, "{tallies}");
}
