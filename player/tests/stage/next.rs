//! The *Next* of a lesson on the page.

use crate::common::{Visit, check_tasks, open, total, watch};
use ringside_core::NodeId;
use ringside_player::{Intent, Seek, Session};
use ringside_sim::ScenarioFile;
use ringside_sim::scenario::builtins;

fn lessons() -> impl Iterator<Item = (&'static str, Session)> {
    builtins().map(|(name, _)| (name, open(name))).filter(|(_, session)| session.lesson().is_some())
}

/// Presses *Next*, and waits as a host does. Returns the milliseconds of playback.
fn next(session: &mut Session) -> u32 {
    session.send(Intent::NextInLesson);
    let ms = total(&watch(session));
    check_tasks(session);
    ms
}

fn own(lesson: &str) -> Session {
    let text = format!(
        "ringside = 2
        cluster = {{ gossip = 'off', anti_entropy = 'off' }}
        step = [{{ at = '5ms', put = {{ id = 'w', key = 'k', value = 'v' }} }}, {{ at = '1s', note = true }}]
        {lesson}"
    );
    Session::open(ScenarioFile::parse(&text).expect("it is valid"), Vec::new())
}

#[test]
fn next_alone_shows_every_stop_and_answer_does_every_task_and_ends_on_the_takeaways() {
    for is_still in [false, true] {
        for (name, mut session) in lessons() {
            session.reduce_motion(is_still);
            let lesson = session.lesson().unwrap().clone();
            let mut read = Vec::new();
            for _ in 0..lesson.stops.len() * 4 {
                next(&mut session);
                assert!(!session.warns(), "{name}: {}", session.status());
                read.extend(session.lesson_caption());
            }
            assert!(!session.has_next_in_lesson(), "{name} does not end");
            assert_eq!(session.shows_takeaways(), !lesson.takeaways.is_empty(), "{name}");
            for (number, stop) in lesson.stops.iter().enumerate() {
                let place = format!("{name}, stop {number}, still: {is_still}");
                assert!(stop.say.is_empty() || read.contains(&stop.say), "{place}");
                assert_eq!(session.answers().is_shown(number), stop.question.is_some(), "{place}");
                assert_ne!(session.is_task_done(number, session.answers()), Some(false), "{place}");
            }
        }
    }
}

#[test]
fn next_repeats_nothing_that_the_reader_has_done() {
    let mut session = open("hash-ring");
    session.send(Seek::Stop(0));
    session.send(Intent::Answer(1));
    next(&mut session);
    assert_eq!((session.lesson_step(), session.answers().answer(0)), (2, Some(1)));
    assert!(!session.answers().is_shown(0));
    session.send(Intent::Touch(Some(NodeId(0))));
    next(&mut session);
    assert_eq!(session.lesson_step(), 3);
    session.send(Seek::Stop(0));
    next(&mut session);
    assert_eq!(session.lesson_step(), 2, "the question has its answer");
}

#[test]
fn a_wrong_selection_is_put_right_by_next() {
    let mut session = open("hash-ring");
    session.send(Seek::Stop(1));
    session.send(Intent::Touch(Some(NodeId(3))));
    next(&mut session);
    assert_eq!((session.lesson_step(), session.is_task_done(1, session.answers())), (2, Some(true)));
}

#[test]
fn a_transition_of_the_course_has_one_caption_and_belongs_to_the_stop_that_it_leads_to() {
    for (name, mut session) in lessons().filter(|(_, it)| !it.recording().file().lesson_tune().is_empty()) {
        session.send(Seek::Stop(0));
        let stops = session.lesson().unwrap().stops.clone();
        for (step, pair) in (2..).zip(stops.windows(2)) {
            if pair[0].question.is_some() || pair[0].task.is_some() {
                assert_eq!(next(&mut session), 0, "{name}, step {step}");
            }
            let left_comparison = session.pair(|_| ()).is_some();
            session.send(Intent::NextInLesson);
            assert!(!(left_comparison && session.playing()), "{name}, step {step}: only one side would play");
            let mut captions = Vec::new();
            while session.frame(16.0) && session.playing() {
                assert_eq!((session.shown_step(), session.skipping()), (step, None), "{name}");
                captions.push(session.lesson_caption().unwrap());
            }
            let ms = captions.len() * 16;
            captions.dedup();
            assert!(
                captions.len() <= 1 && captions.iter().all(|said| said.len() <= 160),
                "{name}: {captions:?}"
            );
            let stays = captions.first().is_none_or(|caption| *caption == pair[1].say);
            assert!((stays || ms > 1_400) && ms < 8_000, "{name}: {captions:?} takes {ms} ms");
            assert_eq!(
                (session.shown_step(), session.lesson_caption().as_ref()),
                (step, Some(&pair[1].say)),
                "{name}"
            );
        }
    }
}

#[test]
fn a_task_plays_under_generated_captions_after_a_transition_has_led_to_it() {
    let mut session = own(
        "lesson.stop = [{ at = '1ms', say = 'One.' }, { at = '100ms', say = 'Two.', act = 'Get.', do = [{ get = { key = 'k' } }] },
            { at = '1s', say = 'Three.' }]",
    );
    session.send(Seek::Stop(0));
    session.send_paused(Intent::NextInLesson);
    assert_eq!((session.shown_step(), session.lesson_caption().as_deref()), (1, Some("One.")));
    next(&mut session);
    session.send(Intent::NextInLesson);
    assert!(session.frame(16.0) && session.playing());
    assert_eq!((session.shown_step(), session.lesson_caption()), (2, None));
}

#[test]
fn a_question_without_a_text_gets_no_generated_caption_that_could_answer_it() {
    let mut session = own(
        "lesson.stop = [{ after = 'w', question = 'Did it succeed?', choices = ['Yes', 'No'], answer = 1, because = 'Two acks.' }]",
    );
    assert_eq!(session.lesson_caption(), None, "it has no introduction");
    next(&mut session);
    assert_eq!(session.lesson_caption().as_deref(), Some("Question 1"));
}
