//! The picture of a lesson's stop keeps what the stop's text names, at every size.

use crate::common::{DESKTOP, Visit, described, open, resume_lesson};
use ringside_player::{Action, Seek, Session};
use ringside_scene::{Mark, Selection, Shape, Size, StageView};

/// The stages of a phone, of a lecture on a laptop, and of a laptop: for one run, and for two.
const STAGES: [[Size; 2]; 3] = [
    [Size { width: 390.0, height: 322.0 }, Size { width: 390.0, height: 490.0 }],
    [Size { width: 600.0, height: 380.0 }; 2],
    [DESKTOP; 2],
];

fn at(name: &str, stop: usize) -> Session {
    let mut session = open(name);
    session.send(Seek::Stop(stop));
    session
}

fn marks(session: &Session, [one, two]: [Size; 2]) -> Vec<Mark> {
    let selection = session.selection(&Selection::default());
    let view = session.staged_view(&selection);
    let compared = session.pair(|pair| pair.marks(view, two));
    compared.unwrap_or_else(|| session.scene(&selection, |scene| view.marks(scene, view.fit(one).0)))
}

/// The texts of the picture on each stage.
fn drawn(session: &Session) -> [String; 3] {
    let text = |mark: Mark| if let Shape::Text { text, .. } = mark.shape { Some(text + " ") } else { None };
    STAGES.map(|stage| marks(session, stage).into_iter().filter_map(text).collect())
}

#[track_caller]
fn assert_drawn(session: &Session, wanted: &str) {
    for (stage, texts) in drawn(session).iter().enumerate() {
        assert!(texts.contains(wanted), "stage {stage} lacks {wanted}: {texts}");
    }
}

#[test]
fn a_skewed_clock_is_labelled() {
    (0..2).for_each(|stop| assert_drawn(&at("late-clock", stop), "clock +10 s"));
}

#[test]
fn an_earlier_reader_stays() {
    (1..5).for_each(|stop| assert_drawn(&at("not-linearizable", stop), "bob"));
}

#[test]
fn siblings_have_their_vectors_and_dots() {
    for vector in ["[A:5]", "[A:2] + A:4", "[A:3] + A:5"] {
        assert_drawn(&at("sibling-explosion", 3), vector);
    }
}

#[test]
fn a_value_that_has_come_back_is_not_still_there() {
    let texts = drawn(&at("vector-truncation", 4)).concat();
    assert!(texts.contains("at A, B, C and D") && !texts.contains("still at"), "{texts}");
}

#[test]
fn the_result_of_a_task_is_about_the_request_that_it_checks() {
    let mut session = open("both-sides-say-ok");
    resume_lesson(&mut session, 4);
    assert_drawn(&session, "timed out");
    assert!(drawn(&session)[2].contains("does not count"));
}

#[test]
fn a_pending_get_stands_beside_the_put_that_it_races_with() {
    let mut session = at("not-linearizable", 3);
    let hold = session.stop().unwrap().1.deeds().next().unwrap().act.clone();
    for _ in ["before the task's button", "after it"] {
        assert_drawn(&session, "1 of 2 answers");
        let texts = &drawn(&session)[2];
        assert!(!texts.contains("put “oat milk”"), "{texts}\n{}", described(&session, StageView::RING));
        session.send_paused(Action::ForTask(hold.clone()));
    }
}

#[test]
fn an_outage_is_shown_with_its_datacenter() {
    assert_drawn(&at("one-site-is-gone", 1), "west");
}
