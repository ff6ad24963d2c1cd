//! What the page does with the checkers' answers.

use crate::common::{Visit, put};
use crate::sandbox;
use ringside_player::{Seek, Session};
use ringside_sim::{Judged, Scenario, ScenarioFile, check};

/// Answers the session's question as the checkers would.
fn judge(session: &mut Session) {
    let question = session.question().expect("there is something to judge");
    let recording = session.recording();
    let judged = Judged {
        judgements: recording.judge(question.position),
        breaches: check::breaches(recording, question.length),
        tasks: ringside_sim::lesson::done(recording, question.position),
    };
    session.answer(question.moment, Ok(judged));
}

#[test]
fn a_violation_is_said_while_it_plays() {
    let text = ringside_sim::scenario::builtin("not-linearizable").expect("the story is built in");
    // Played as a plain run, without the pauses of a lesson.
    let scenario = Scenario { lesson: None, ..Scenario::parse(text).expect("it is right") };
    let mut session = Session::open(scenario.into(), Vec::new());
    judge(&mut session);
    session.send(Seek::Play);
    let mut said = Vec::new();
    while session.playing() {
        session.frame(16.0);
        if said.last().map(String::as_str) != Some(session.status()) {
            said.push(session.status().to_owned());
        }
    }
    let broken = said.iter().filter(|status| status.contains("linearizable is violated")).count();
    assert_eq!(broken, 1, "{said:?}");
}

#[test]
fn a_stop_says_nothing_of_what_breaks_after_it() {
    let text = ringside_sim::scenario::builtin("near-or-everywhere").expect("the lesson is built in");
    let mut session = Session::open(ScenarioFile::parse(text).expect("it is right"), Vec::new());
    session.simulate_all();
    judge(&mut session);
    session.send(Seek::Play);
    // One long frame passes the stop, and the get that violates a property.
    for _ in 0..1_000 {
        session.frame(1_000.0);
    }
    assert!(session.stop().is_some() && !session.status().contains("violated"), "{}", session.status());
}

#[test]
fn the_judges_are_asked_once_a_moment_and_what_they_last_said_stays_meanwhile() {
    let mut session = sandbox();
    session.send_paused(put("cart", "milk"));
    assert!(session.judgements().0.is_empty(), "nobody has been asked yet");
    judge(&mut session);
    assert!(session.is_judged() && session.question().is_none());
    session.send(Seek::TowardsEnd);
    let (said, over) = session.judgements();
    assert!(!session.is_judged() && !said.is_empty() && !over, "said before the end");
    judge(&mut session);
    assert!(session.judgements().1, "said of a run that is over");
}

#[test]
fn what_the_judges_say_of_a_run_that_is_gone_is_left_out() {
    let mut session = sandbox();
    let question = session.question().expect("nobody has been asked yet");
    session.send_paused(put("cart", "milk"));
    session.answer(question.moment, Ok(Judged::default()));
    assert!(!session.is_judged());
    judge(&mut session);
    // Without an answer from the checkers there is no verdict, and the same question is not asked again.
    session.send(Seek::Start);
    let question = session.question().expect("another moment");
    session.answer(question.moment, Ok(Judged::default()));
    assert!(session.judgements().0.is_empty() && session.question().is_none());
}
