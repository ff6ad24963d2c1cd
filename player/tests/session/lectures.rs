//! The steps of a scenario that have a text.

use crate::common::Visit;
use ringside_player::{Seek, Session};
use ringside_sim::Scenario;

#[test]
fn a_lecture_goes_from_words_to_words_and_back() {
    let text = "ringside = 1\n[[step]]\nat = \"1ms\"\nput = { key = \"k\", value = \"v\" }\nsay = \"One.\"\n\
                [[step]]\nat = \"2ms\"\nget = { key = \"k\" }\n\
                [[step]]\nat = \"90ms\"\ncrash = \"A\"\nsay = \"Two.\"\n\
                [[step]]\nat = \"95ms\"\nget = { key = \"k\" }\n";
    let mut session = Session::new(Scenario::parse(text).unwrap());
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
