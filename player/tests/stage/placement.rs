//! What a reader can try at the end of the lessons on consistent hashing, virtual nodes and Merkle trees.

use crate::common::{DESKTOP, described, look, resume_lesson};
use ringside_core::{Key, NodeId};
use ringside_player::{Intent, Press, Session};
use ringside_scene::{Grips, Movable, Point, Selection, Shape, Size, StageView};
use ringside_sim::tuning::Pick;
use ringside_sim::{ScenarioFile, scenario};
use std::collections::BTreeMap;

const PHONE: Size = Size { width: 360.0, height: 400.0 };

fn at_last_stop(name: &str) -> Session {
    let file = ScenarioFile::parse(scenario::builtin(name).expect("it is built in")).expect("it is valid");
    let mut session = Session::open(file, Vec::new());
    resume_lesson(&mut session, usize::MAX);
    session
}

fn choose(session: &mut Session, pick: Pick) {
    session.handle(Intent::Choose(vec![pick])).expect("it is possible");
}

fn caption(session: &Session) -> String {
    session.caption(&Selection::default()).whole()
}

fn grips(session: &Session, view: StageView, room: Size) -> Grips {
    let movable: Vec<Movable> =
        session.tuning().expect("it has a tune").movable().into_iter().map(|(what, _)| what).collect();
    look(session, |scene| Grips::among(scene, view, view.fit(room).0, &movable)).expect("it shows positions")
}

/// The texts of a view, each with its place.
fn texts(session: &Session, view: StageView, room: Size) -> Vec<(String, Point)> {
    let marks = look(session, |scene| view.marks(scene, view.fit(room).0)).into_iter();
    marks
        .filter_map(
            |mark| if let Shape::Text { text, at, .. } = mark.shape { Some((text, at)) } else { None },
        )
        .collect()
}

fn places_of(texts: &[(String, Point)], words: &str) -> Vec<Point> {
    texts.iter().filter(|(text, _)| text == words).map(|(_, at)| *at).collect()
}

#[test]
fn wherever_the_new_node_is_dragged_only_its_keys_move_and_no_name_does() {
    let view = StageView::REBALANCING;
    let mut session = at_last_stop("hash-ring");
    let file = session.recording().file().clone();
    let options = file.ring_options();
    let new = NodeId(5);
    // A key is named in the table, and beside the ring while it moves.
    let mut opened = [PHONE, DESKTOP].map(|room| (room, BTreeMap::new()));
    for position in (0..100).filter(|position| position % 20 != 10) {
        choose(&mut session, Pick::Token(new, position));
        let behind = |at: u64| (position + 100 - at) % 100;
        let range = [10, 30, 50, 70, 90].map(behind).into_iter().min().unwrap();
        let moved = options.keys().filter(|(_, at)| behind(*at) < range).count();
        assert!(described(&session, view).contains(&format!(" {moved} of 12 keys moved")), "{position}");
        assert!(
            caption(&session).ends_with("With hash mod nodes, 10 of 12 keys would have moved."),
            "{position}"
        );
        for (room, before) in &mut opened {
            let grips = grips(&session, view, *room);
            assert!(
                grips.all().iter().any(|grip| grip.of == Movable::Node(new) && grip.position == position)
            );
            let now = texts(&session, view, *room);
            for (key, _) in options.keys() {
                let places = places_of(&now, key.as_str());
                for (index, place) in places.into_iter().enumerate() {
                    assert_eq!(*before.entry((key, index)).or_insert(place), place, "{key}, F at {position}");
                }
            }
        }
    }
}

#[test]
fn each_doubling_of_the_tokens_shrinks_the_largest_share_on_one_scale() {
    let mut session = at_last_stop("load-balance");
    let fair = |session: &Session| places_of(&texts(session, StageView::REBALANCING, DESKTOP), "fair share");
    let opened = fair(&session);
    let doublings = session.tuning().unwrap().tuner().doublings();
    let mut largest = Vec::new();
    for vnodes in doublings {
        choose(&mut session, Pick::Vnodes(vnodes));
        largest.push(look(&session, |scene| scene.view().snapshot.plan.ring().balance().max_over_mean()));
        assert!(
            caption(&session).starts_with(&format!("Each node has {vnodes} hashed token")),
            "{}",
            caption(&session)
        );
        assert!(opened.len() == 1 && fair(&session) == opened, "{vnodes}");
    }
    assert!(largest.len() == 9 && largest.is_sorted_by(|one, next| one > next), "{largest:?}");
}

#[test]
fn the_written_key_alone_is_dragged_along_the_leaves() {
    let view = StageView::MERKLE;
    for room in [PHONE, DESKTOP] {
        let mut session = at_last_stop("merkle-repair");
        let fit = view.fit(room).1;
        let opened = texts(&session, view, room);
        for range in ["0–12", "63–74", "13–24", "25–37", "38–49", "50–62", "75–87", "88–99"] {
            let grips = grips(&session, view, room);
            let [grip] = grips.all() else { panic!("{grips:?}") };
            assert_eq!(grip.of, Movable::Key(Key::new("cart")));
            assert_eq!(grips.position_towards(grip.at).abs_diff(grip.position) / 3, 0);

            let mut press = Press::new(fit.place(grip.at), grips.clone(), fit);
            let mut intents = press.follow(fit.place(places_of(&opened, range)[0]));
            intents.extend(press.release());
            intents.into_iter().for_each(|intent| session.handle(intent).expect("it is possible"));
            let leaf = format!("led to cart, in the leaf from {}.", range.replace('–', " to "));
            assert!(caption(&session).ends_with(&leaf), "{}", caption(&session));
            let now = texts(&session, view, room);
            for words in ["Roots match now", "city", "gift", "page", range] {
                assert!(
                    places_of(&now, words).len() == 1 && places_of(&now, words) == places_of(&opened, words),
                    "{words}"
                );
            }
            assert_eq!([places_of(&now, "eggs").len(), places_of(&now, "was milk").len()], [2, 1]);
        }
    }
}

#[test]
fn a_key_stops_at_the_ends_of_a_straight_track_which_cannot_be_cut() {
    let grips = grips(&at_last_stop("merkle-repair"), StageView::MERKLE, DESKTOP);
    let line = [Point::new(-50.0, 0.0), Point::new(5_000.0, 500.0)];
    assert_eq!(line.map(|at| grips.position_towards(at)), [0, 99]);
    assert_eq!(grips.side_of(line), None);
}
