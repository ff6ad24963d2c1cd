//! The slides of a lesson, and the steps of a scenario that have a text.

use crate::common::{Visit, check_tasks, open, watch};
use ringside_player::{Seek, Session};
use ringside_sim::ScenarioFile;
use ringside_sim::scenario::builtins;

/// The texts of the current slide.
fn slide(session: &mut Session) -> Vec<String> {
    check_tasks(session);
    let slide = session.lecture_slide().unwrap_or_default();
    let asked = slide.question.map(|it| if slide.has_answer { &*it.because } else { &*it.ask });
    let texts = [slide.text].into_iter().chain(asked).chain(slide.task).filter(|text| !text.is_empty());
    texts.map(str::to_owned).chain(slide.takeaways.iter().cloned()).collect()
}

#[test]
#[ignore = "slow: cargo xtask test --only native"]
fn a_lecture_has_every_text_of_a_lesson_once_and_in_order() {
    for ((name, _), is_still) in builtins().flat_map(|it| [(it, false), (it, true)]) {
        let mut session = open(name);
        let Some(lesson) = session.lesson().cloned() else { continue };
        let mut wanted = vec![session.opened().about.clone()];
        for stop in lesson.stops {
            wanted.push(stop.say);
            wanted.extend(stop.question.into_iter().flat_map(|it| [it.ask, it.because]));
            wanted.extend(stop.task.into_iter().flat_map(|it| [it.ask, it.then]));
        }
        wanted.extend_from_slice(session.opened_file().takeaways());
        wanted.retain(|text| !text.is_empty());

        session.reduce_motion(is_still);
        let mut shown = slide(&mut session);
        for _ in 0..wanted.len() {
            if session.has_next_slide() {
                session.send(Seek::NextSlide);
                watch(&mut session);
                shown.extend(slide(&mut session));
            }
        }
        assert_eq!(
            (&shown, session.has_next_slide()),
            (&wanted, false),
            "{name}, reduced motion: {is_still}"
        );
        wanted.iter().for_each(|_| session.send(Seek::PreviousSlide));
        assert_eq!(slide(&mut session), wanted[..1], "{name}");
    }
}

#[test]
fn going_back_hides_an_answer_a_result_and_the_takeaways_again() {
    for (name, slides) in
        [("late-clock", 1), ("late-clock", 6), ("near-or-everywhere", 4), ("latency-and-staleness", 5)]
    {
        let mut session = open(name);
        (0..slides).for_each(|_| session.send_still(Seek::NextSlide));
        let before = (slide(&mut session), session.lesson_step());
        session.send_still(Seek::NextSlide);
        assert!(slide(&mut session) != before.0 && session.lesson_step() == before.1, "{name}");
        session.send(Seek::PreviousSlide);
        assert_eq!((slide(&mut session), session.lesson_step()), before, "{name}");
    }
}

#[test]
fn a_lecture_goes_from_words_to_words_and_back() {
    let text = "ringside = 1\n[[step]]\nat = \"1ms\"\nput = { key = \"k\", value = \"v\" }\nsay = \"One.\"\n\
                [[step]]\nat = \"2ms\"\nget = { key = \"k\" }\n\
                [[step]]\nat = \"90ms\"\ncrash = \"A\"\nsay = \"Two.\"\n\
                [[step]]\nat = \"95ms\"\nget = { key = \"k\" }\n";
    let mut session = Session::open(ScenarioFile::parse(text).unwrap(), Vec::new());
    let place = |session: &Session| (session.position(), session.time().as_micros() / 1_000);
    let mut places = Vec::new();
    for forward in [true, true, true, false, false, false] {
        if forward {
            session.send_still(Seek::NextStop);
        } else {
            session.send(Seek::PreviousStop);
        }
        places.push(place(&session));
    }
    let end = (session.recording().len(), places[2].1);
    assert_eq!(places[0], (1, 1));
    assert_eq!(places[1].1, 90);
    assert_eq!(places[2], end);
    assert_eq!(places[3..], [places[1], places[0], (0, 0)]);

    // Playing stops at the same positions as jumping.
    for expected in &places[..3] {
        session.send(Seek::NextStop);
        assert!(session.playing());
        while session.playing() {
            let before = session.position();
            session.frame(16.0);
            session.stop_at_words(before);
        }
        assert_eq!(place(&session), *expected);
    }
    session.send(Seek::Start);
    session.send(Seek::NextStop);
    session.send(Seek::NextStop);
    assert_eq!((place(&session), session.playing()), (places[0], false), "asked again, it jumps");
    session.send(Seek::Play);
    session.frame(0.0);
    session.stop_at_words(0);
    assert!(session.playing(), "only a lecture stops there");
}
