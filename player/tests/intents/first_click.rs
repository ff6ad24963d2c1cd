//! An action at the playground's first picture, before the opening's put has begun.

use crate::moves::Move::{Crash, Cut, DragKey, Get, Go, Miss, Put, Reload, Slide, StartOver, Try, Undo};
use crate::moves::caption;
use crate::sequences::{chapters, from_first_picture};
use crate::{built_in, open};
use ringside_player::{Action, Intent, Past, Quorum, Request, Restart, Seek, Session};
use ringside_scene::Experiment;
use ringside_sim::scenario::PLAYGROUND;
use ringside_sim::share::link::FileLink;

fn has_opening(session: &Session) -> bool {
    session.recording().scenario().steps == built_in(PLAYGROUND).link.file.scenario().steps
}

#[test]
fn a_request_or_a_fault_drops_the_opening_and_happens_where_the_timeline_begins() {
    for before in [&[][..], &[Put("jam"), StartOver], &[Go(Seek::Next), Go(Seek::Back(None))]] {
        for action in [Put("tea"), Get, Crash(2), Cut(1), Miss, Try(Experiment::AddNode)] {
            let session = from_first_picture(&[before, &[action]].concat());
            let run = session.recording();
            assert!(run.scenario().steps.is_empty() && run.scenario().expectations.is_empty(), "{action:?}");
            assert_eq!(run.acts()[0].at.as_micros(), 20_000_000, "{action:?}");
            assert_eq!(session.origin(), run.acts()[0].after + 1, "{action:?}");
            assert_eq!(session.notice(), None, "{action:?}");
        }
    }
    assert!(caption(&from_first_picture(&[Get])).starts_with("The get returned milk."));
    assert_eq!(chapters(&from_first_picture(&[Put("tea"), Get, DragKey(40)])), ["put tea", "get"]);
    assert!(from_first_picture(&[Put("tea")]).first_step_of_action().is_some());
}

#[test]
fn a_slider_a_put_that_has_begun_and_a_scripted_player_keep_it() {
    assert!(has_opening(&from_first_picture(&[Slide(Quorum::R, 1), Get])));
    assert!(has_opening(&from_first_picture(&[Go(Seek::Next), Get])));
    let FileLink { name, file, .. } = built_in(PLAYGROUND).link;
    let mut player = Session::open_scripted(file, Vec::new()).named(name);
    player.handle(Action::Ask(Request::get("cart"))).unwrap();
    assert!(has_opening(&player));
}

#[test]
fn undo_and_start_over_bring_it_back_also_after_a_reload() {
    let first = caption(&from_first_picture(&[]));
    for back in [&[Undo][..], &[StartOver], &[Reload, Undo], &[Reload, StartOver]] {
        let session = from_first_picture(&[&[Put("tea")], back].concat());
        assert!(has_opening(&session), "{back:?}");
        assert_eq!(caption(&session), first, "{back:?}");
    }
}

#[test]
fn a_link_keeps_the_run_as_a_playground() {
    let shared = from_first_picture(&[Crash(2)]);
    let mut bookmark = shared.bookmark();
    bookmark.link = FileLink::parse(&bookmark.link.to_text()).unwrap();
    for back in [Intent::Undo, Action::StartOver.into(), Action::Restart(Restart::Seed(7)).into()] {
        let mut session = open(&bookmark, Past::default());
        assert!(session.is_playground() && session.is_preloaded() && !has_opening(&session));
        assert_eq!((caption(&session), chapters(&session)), (caption(&shared), chapters(&shared)));
        session.handle(back).unwrap();
        assert!(has_opening(&session));
    }
}
