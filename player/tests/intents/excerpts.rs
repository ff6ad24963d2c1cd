//! What *Embed* gives after a visitor's moves, opened as a player opens it.

use crate::moves::Move::{
    self, Compare, Crash, Cut, Get, GetVia, Go, Heal, Miss, Put, PutVia, Repair, Restart, Slide, Tab, Try,
    Type,
};
use crate::moves::{self, caption, shown_key};
use crate::rules::Visitor;
use crate::sequences::from_first_picture;
use crate::{built_in, for_any};
use proptest::collection::vec;
use proptest::prelude::*;
use proptest::sample::select;
use ringside_core::{Key, Siblings};
use ringside_player::Quorum::{R, W};
use ringside_player::{Action, Bookmark, Excerpt, Intent, Remark, Seek, Session};
use ringside_scene::figure::END;
use ringside_scene::{Experiment, Selection, StageView};
use ringside_sim::ScenarioFile;
use ringside_sim::scenario::PLAYGROUND;
use ringside_sim::share::link::{FileLink, Place};
use std::cell::Cell;

const NEXT: Move = Go(Seek::Next);
/// The moves up to "Your turn".
const OPENING: [Move; 9] = [NEXT; 9];

fn after_opening(moves: &[Move]) -> Session {
    from_first_picture(&[&OPENING, moves].concat())
}

fn compare(player: &mut Session, bookmark: &Bookmark) {
    if bookmark.versus.is_some() {
        player.handle(Action::Compare(bookmark.versus.clone())).expect("the page has compared it");
    }
}

fn player_of_block(excerpt: &Excerpt) -> Session {
    let file = ScenarioFile::parse(&excerpt.text).unwrap_or_else(|error| panic!("{error}\n{}", excerpt.text));
    let mut player = Session::open_scripted(file, Vec::new());
    while player.run_on(1_000) {}
    compare(&mut player, &excerpt.bookmark);
    if excerpt.is_default_moment {
        return without_moment(player, &excerpt.bookmark);
    }
    player.handle(Seek::FigureAt(excerpt.at.min(player.recording().ended()))).expect("it is never refused");
    player
}

fn without_moment(mut player: Session, bookmark: &Bookmark) -> Session {
    if bookmark.versus.is_none() {
        player.handle(Seek::Figure(bookmark.view)).expect("it is never refused");
    }
    player
}

fn player_of_link(Excerpt { bookmark, is_default_moment, .. }: &Excerpt) -> Session {
    let FileLink { name, file, acts, place, .. } =
        FileLink::parse(&bookmark.link.to_text()).expect("it is valid");
    let mut player = Session::open_scripted(file, acts).named(name);
    while player.run_on(1_000) {}
    compare(&mut player, bookmark);
    if *is_default_moment {
        return without_moment(player, bookmark);
    }
    let place = match place.expect("it has a moment") {
        Place::Event(position) => Seek::Position(position),
        Place::Moment(at) => Seek::Time(at),
    };
    let seeks = [place].into_iter().chain(bookmark.phase.map(Seek::Phase)).map(Intent::from);
    for intent in seeks.chain(bookmark.key.clone().filter(|_| bookmark.looks_up).map(Intent::TypeKey)) {
        player.handle(intent).expect("it is never refused");
    }
    player
}

/// What the members hold of a key and believe, and how the last `requests` have ended. This is read from the run, and not from the
/// gist that the product compares.
fn facts(session: &Session, key: &Key, requests: usize) -> Vec<String> {
    let values =
        |held: &Siblings| held.values().map(ToString::to_string).collect::<std::collections::BTreeSet<_>>();
    let now = session.snapshot();
    let mut facts = vec![format!("replicas {:?}", now.owners(key))];
    for node in now.nodes.iter().filter(|node| now.plan.has(node.id)) {
        let hints: Vec<_> =
            node.hints.of_key(key).map(|(owner, hint)| (owner, values(&hint.versions))).collect();
        let distrusted: Vec<_> = node
            .mind
            .iter()
            .flat_map(|it| it.detector.suspected(session.time()).chain(it.detector.avoided()))
            .collect();
        facts.push(format!(
            "{} {} {:?} {hints:?} {distrusted:?}",
            node.name,
            node.runs(),
            node.store.get(key).map(values)
        ));
    }
    let begun = session.recording().trace().requests().iter().filter(|op| op.start_at <= now.position);
    for op in begun.rev().take(requests) {
        let end = op.end_by(now.position).map(|end| (end.outcome, end.returned.as_ref().map(values)));
        facts.push(format!("{:?} {end:?}", op.kind));
    }
    facts
}

/// The lines of the ring's text alternative that say who has counted.
fn tally(session: &Session) -> Vec<String> {
    let lines = session.scene(&Selection::default(), |scene| StageView::RING.describe(scene));
    lines.into_iter().filter(|line| line.contains("counted")).collect()
}

/// Compares both forms of the excerpt with the page, and returns the excerpt.
#[track_caller]
fn checked(page: &Session) -> Excerpt {
    let excerpt = Excerpt::of(page);
    let key = shown_key(page);
    let lacks = |remark| excerpt.remarks.contains(&remark);
    let is_block_whole =
        ![Remark::TextLacksStep, Remark::TextLacksKey, Remark::TextDiffers].into_iter().any(lacks);
    let block = is_block_whole.then(|| player_of_block(&excerpt));
    let players =
        block.into_iter().chain([player_of_link(&excerpt)]).filter(|_| excerpt.bookmark.versus.is_none());
    for player in players {
        assert_eq!(shown_key(&player), key, "{excerpt:?}");
        let requests = player.view(&Selection::default(), |view| view.begun().len());
        let key = key.clone().unwrap_or_else(|| Key::new("cart"));
        assert_eq!(facts(&player, &key, requests), facts(page, &key, requests), "{}", excerpt.text);
        if excerpt.bookmark.view == Some(StageView::RING) && !page.looks_up() {
            assert_eq!(tally(&player), tally(page), "{}", excerpt.text);
        }
    }
    excerpt
}

fn is_exact(excerpt: &Excerpt) -> bool {
    excerpt.remarks.iter().any(|remark| matches!(remark, Remark::IncludesOpening | Remark::HasExactTimes))
}

/// The excerpt after the opening and these moves, which has to be retold whole.
#[track_caller]
fn retold(moves: &[Move]) -> Excerpt {
    let excerpt = checked(&after_opening(moves));
    assert_eq!(excerpt.remarks, [], "{moves:?}");
    excerpt
}

#[test]
fn a_handoff_reads_as_an_author_would_write_it() {
    assert!(after_opening(&[]).invitation().is_some());
    let excerpt = retold(&[Type("session:8f3a2c"), Crash(2), Put("honey"), Restart(2)]);
    let wanted = r#"ringside = 2
title = "Crash C, put session:8f3a2c = honey, restart C"
seed = 1
filler = 47
cluster = { vnodes = 1, merkle = { width = 2, depth = 3 }, anti_entropy = "off" }
ring = { tokens = { A = 10, B = 30, C = 50, D = 70, E = 90 }, keys = { "session:8f3a2c" = 11 } }
network = { delay = "uniform 1ms 4ms" }
step = [
  { crash = "C" },
  { put = { key = "session:8f3a2c", value = "honey", via = "B" } },
  { restart = "C" },
  { plus = "1s", note = true },
]
"#;
    assert_eq!((excerpt.text.as_str(), excerpt.at), (wanted, END));
}

#[test]
fn a_replica_that_the_pages_put_skipped_is_skipped_in_the_block_too() {
    // With one seed, the same acks count, but A asks C first and suspects it only after the put.
    let excerpt = checked(&after_opening(&[Crash(2), NEXT, Put("honey"), Get]));
    assert_eq!(tally(&player_of_block(&excerpt))[0], "Tally of put honey, W = 2; counted: A and B; late: D.");
}

#[test]
fn a_block_ends_on_the_pages_subject_on_the_ring() {
    for (moves, said) in [
        (&[Put("honey")][..], "A and C acked"),
        (&[Crash(2), NEXT], "suspect"),
        (&[Slide(W, 3), Move::Slow(2), Put("honey")], "A waited for C."),
        (&[Crash(2), Move::Remove(2)], "24 copies moved"),
        (&[Miss], "B missed it"),
        (&[Miss, Repair(1)], "that differed"),
        (&[Try(Experiment::AddNode), Go(Seek::End)], "F has joined"),
        (&[Cut(0), PutVia(0, "honey"), PutVia(2, "tea"), Heal, Get], "2 siblings"),
        (&[Type("session:8f3a2c"), Crash(2)], "C crashes."),
        (&[Put("a"), Get, Put("b"), Get, Put("c"), Get, Put("d"), Get], "The get returned d."),
        (&[Slide(R, 1), Miss, GetVia(1)], "Stale read"),
    ] {
        let excerpt = retold(moves);
        let caption = caption(&player_of_block(&excerpt));
        assert!(caption.contains(said), "{moves:?}: {caption}");
        assert_eq!(excerpt.bookmark.view, Some(StageView::RING));
        assert!(
            !excerpt.text.contains("value = \"eggs\"") && !excerpt.text.contains("set ="),
            "{}",
            excerpt.text
        );
        assert_eq!(excerpt.text.contains("cart"), !matches!(moves[0], Type(_)), "{}", excerpt.text);
    }
    let lookup = checked(&after_opening(&[Type("user:7")]));
    assert_eq!(lookup.remarks, [Remark::TextLacksWalk]);
    assert_eq!(caption(&player_of_block(&lookup)), "The key user:7 lives on A, B and C.");
    assert!(!lookup.text.contains("cart"), "{}", lookup.text);
    assert!(!tally(&after_opening(&[Put("honey")])).is_empty(), "the tally is compared");
    assert_eq!(retold(&[Put("honey"), Tab("sequence")]).bookmark.view, Some(StageView::SEQUENCE));
}

#[test]
fn a_picture_of_the_openings_requests_keeps_the_opening() {
    for moves in [&[Get][..], &[Slide(R, 1)], &[Put("tea"), Get, Compare]] {
        assert_eq!(checked(&after_opening(moves)).remarks, [Remark::IncludesOpening], "{moves:?}");
    }
    assert_eq!(Excerpt::of(&after_opening(&[Slide(R, 1)])).bookmark.view, Some(StageView::WHAT_IF));
}

#[test]
fn a_link_keeps_what_a_block_cannot_name() {
    let mut page = after_opening(&[Put("honey")]);
    page.handle(Seek::Waypoint(page.first_step_of_action().unwrap())).unwrap();
    page.handle(Seek::Forward(None)).unwrap();
    for (page, remark) in
        [(page, Remark::TextLacksStep), (after_opening(&[Put("tea"), Type("dog")]), Remark::TextLacksKey)]
    {
        let excerpt = checked(&page);
        assert_eq!(excerpt.remarks, [remark]);
        assert_eq!(caption(&player_of_link(&excerpt)), caption(&page));
    }
}

#[test]
fn a_lookup_stays_a_lookup_after_any_action() {
    const JOIN: [Move; 2] = [Try(Experiment::AddNode), Go(Seek::End)];
    let told = |moves: &[Move]| {
        let page = after_opening(&[moves, &[Type("cart:user-48213")]].concat());
        assert!(caption(&page).starts_with("The key cart:user-48213 lives on "), "{}", caption(&page));
        let excerpt = checked(&page);
        assert_eq!(caption(&player_of_link(&excerpt)), caption(&page), "{moves:?}");
        let is_kept = caption(&page).starts_with(&caption(&player_of_block(&excerpt)));
        assert_eq!(excerpt.remarks.contains(&Remark::TextLacksKey), !is_kept, "{moves:?}: {}", excerpt.text);
        assert_eq!(excerpt.remarks.contains(&Remark::TextLacksWalk), is_kept, "{moves:?}");
        is_kept
    };
    assert!(told(&[]) && told(&JOIN) && told(&[JOIN, JOIN].concat()));
    assert!(!told(&[Crash(2)]) && !told(&[&[Crash(3)][..], &JOIN].concat()));
}

#[test]
fn a_node_that_leaves_and_joins_again_is_a_member_at_first() {
    let excerpt = checked(&after_opening(&[Put("tea"), Move::Remove(2), Move::Rejoin(2), Get]));
    assert!(!excerpt.remarks.contains(&Remark::TextDiffers));
    assert_eq!(ScenarioFile::parse(&excerpt.text).unwrap().setup().joiners, 0, "{}", excerpt.text);
    assert!(excerpt.text.contains("remove C, join C, get"), "{}", excerpt.text);
}

#[test]
fn a_key_of_the_story_can_be_renamed() {
    let moves = [Slide(R, 1), Slide(W, 1), Type("price:7"), Put("10"), Miss, GetVia(1)];
    let mut excerpt = retold(&moves);
    let told = caption(&player_of_block(&excerpt));
    let ring = ScenarioFile::parse(&excerpt.text).unwrap().ring();
    let key = Key::new("price:7");
    let own = after_opening(&moves).recording().ring().clone();
    assert_eq!((ring.preference(&key, 5), ring.leaf(&key)), (own.preference(&key, 5), own.leaf(&key)));
    excerpt.text = excerpt.text.replace("price:7", "price:sku-77");
    assert_eq!(caption(&player_of_block(&excerpt)), told);
    let exact = Excerpt::of(&after_opening(&[Type("dog"), Put("tea"), Compare]));
    let places_key = exact.text.lines().any(|line| !line.starts_with("title") && line.contains("dog ="));
    assert!(is_exact(&exact) && !places_key, "{}", exact.text);
}

#[test]
fn the_first_play_tells_the_whole_story() {
    let stale = [Slide(R, 1), Slide(W, 1), Type("price:7"), Put("10"), Miss, GetVia(1)];
    let excerpt = retold(&stale);
    assert!(excerpt.is_default_moment, "{excerpt:?}");
    for mut player in [player_of_block(&excerpt), player_of_link(&excerpt)] {
        player.reduce_motion(false);
        player.handle(Seek::Play).unwrap();
        assert!(player.view(&Selection::default(), |view| view.begun().len()) <= 1);
    }
    assert!(!retold(&[&stale[..], &[Crash(4), Put("11")]].concat()).is_default_moment);
}

#[test]
fn a_comparison_has_the_last_settings_in_versus_alone() {
    let excerpt = Excerpt::of(&after_opening(&[Put("tea"), Slide(W, 3), Compare]));
    assert_eq!(excerpt.bookmark.versus.as_deref(), Some("w=3"));
    assert!(!excerpt.text.contains("set ="), "{}", excerpt.text);
    for player in [player_of_block(&excerpt), player_of_link(&excerpt)] {
        assert!(caption(&player).contains(" with W = 2, and "), "{}", caption(&player));
    }
}

#[test]
fn a_compared_block_has_the_pages_numbers_or_says_that_it_may_not() {
    let told = |session: &Session| {
        let words = session.pair(|pair| pair.alternative(StageView::RING)).unwrap();
        words.split(' ').filter(|word| word.starts_with(char::is_numeric)).collect::<Vec<_>>().join(" ")
    };
    let mut remarked = [0; 2];
    for moves in [
        &[Put("tea"), Slide(W, 3)][..],
        &[Move::Slow(2), Put("tea"), Slide(W, 3)],
        &[Move::Slow(2), Put("tea"), Get, Slide(R, 3)],
        &[Crash(1), Crash(2), Put("tea")],
        &[Slide(R, 1), Miss, GetVia(1)],
        &[Move::Slow(2), Miss, Slide(W, 3), Put("tea")],
        &[Crash(2), Put("tea"), Restart(2), Slide(R, 1), GetVia(2)],
        &[Slide(W, 1), Miss, Repair(1), Slide(R, 3), Get],
        &[Move::Sloppy(false), Miss, Get],
        &[Slide(W, 1), Put("tea")],
    ] {
        let page = after_opening(&[moves, &[Compare]].concat());
        let excerpt = Excerpt::of(&page);
        let has_remark = excerpt.remarks.contains(&Remark::TextHasOtherNumbers);
        remarked[usize::from(has_remark)] += 1;
        assert_eq!(told(&player_of_link(&excerpt)), told(&page), "{moves:?}");
        let [of_block, of_page] = [told(&player_of_block(&excerpt)), told(&page)];
        assert_eq!(of_block != of_page, has_remark, "{moves:?}:\n{of_block:?}\n{of_page:?}");
    }
    assert!(remarked.iter().all(|count| *count > 0), "{remarked:?}");
}

#[test]
fn two_durations_become_a_comparison() {
    for (moves, versus) in [
        (&[Move::Slow(2), Put("honey"), Slide(W, 3)][..], "w=3"),
        (&[Move::Slow(2), Put("honey"), Get, Slide(R, 3)], "r=3"),
        (&[Move::Slow(2), Put("honey"), Put("tea"), Get, Slide(W, 3)], "w=3"),
        (&[Slide(W, 3), Move::Slow(2), Put("honey"), Slide(W, 1)], "w=1"),
        (&[Crash(2), Put("honey"), Slide(W, 3)], "w=3"),
    ] {
        let page = after_opening(moves);
        assert!(caption(&page).contains(" instead of "), "{}", caption(&page));
        let excerpt = Excerpt::of(&page);
        assert_eq!(excerpt.bookmark.versus.as_deref(), Some(versus), "{moves:?}");
        assert_eq!(excerpt.bookmark.view, Some(StageView::SEQUENCE));
        assert_eq!(excerpt.remarks, [Remark::HasOtherDurations], "{moves:?}");
        assert!(!excerpt.text.contains("set ="), "{}", excerpt.text);
        let kind = if versus.starts_with('r') { "get" } else { "put" };
        for player in [player_of_block(&excerpt), player_of_link(&excerpt)] {
            assert!(
                caption(&player).contains(&format!("The {kind} takes ")),
                "{moves:?}: {}",
                caption(&player)
            );
        }
    }
}

#[test]
fn a_comparison_is_named_after_its_story_and_its_other_settings() {
    let page = after_opening(&[Slide(R, 1), Miss, Get, Compare]);
    let Excerpt { bookmark, text, .. } = Excerpt::of(&page);
    let title = "R = 1, miss a write, get cart, compared with R = 2";
    assert_eq!(bookmark.link.file.scenario().title, title);
    assert!(text.contains(title), "{text}");
}

#[test]
fn a_player_of_traffic_that_has_ended_plays_from_the_start() {
    let mut late = 0;
    for seed in 0..6 {
        let text =
            format!("ringside = 2\nseed = {seed}\nstep = [{{ workload = {{ rate = 20, for = '1s' }} }}]");
        let mut player = Session::open_scripted(ScenarioFile::parse(&text).unwrap(), Vec::new());
        while player.run_on(1_000) {}
        let end = player.recording().load_period(u64::MAX).and_then(|period| period.ends).unwrap();
        late += player.recording().len() - end;
        for (position, restarts) in [(end, true), (end / 2, false)] {
            player.handle(Seek::Position(position)).unwrap();
            player.handle(Seek::Play).unwrap();
            assert_eq!(player.position() < position, restarts, "seed {seed}, from {position}");
        }
    }
    assert!(late > 0, "no reply came after the last answer");
}

#[test]
fn a_title_keeps_what_was_typed_as_text() {
    let title = retold(&[Put("*a* `b`")]).bookmark.link.file.scenario().title.clone();
    assert_eq!(ringside_scene::markdown::plain(&title), "Put cart = *a* `b`");
}

#[test]
#[ignore = "slow: cargo xtask test --only native"]
fn the_exact_run_is_rarely_needed_after_clicks_that_play_out() {
    const CASES: u32 = 200;
    let node = || 0..5_u32;
    let click = prop_oneof![
        6 => select(vec![Put("tea"), Put("jam"), Get, Miss]),
        2 => prop_oneof![node().prop_map(GetVia), node().prop_map(|node| PutVia(node, "oats")), node().prop_map(Repair)],
        4 => prop_oneof![node().prop_map(Crash), node().prop_map(Restart), (0..2_u32).prop_map(Cut), Just(Heal)],
        2 => moves::of_menu(),
        2 => select(vec![NEXT, Type("dog"), Try(Experiment::AddNode), Slide(R, 1), Slide(W, 3), Tab("sequence")]),
    ];
    let exact = Cell::new(0);
    for_any(&(proptest::bool::ANY, vec(click, 0..7)), CASES, |(has_opening, clicks)| {
        // Without a put of the visitor's, a get or the worst case would be about that of the opening.
        let moves = [&[Put("honey")][..], &clicks].concat();
        let page = if has_opening { after_opening(&moves) } else { from_first_picture(&moves) };
        exact.set(exact.get() + u32::from(is_exact(&checked(&page))));
        Ok(())
    });
    assert!(exact.get() <= CASES / 10, "{} of {CASES} need the exact run", exact.get());
}

#[test]
#[ignore = "slow: cargo xtask test --only native"]
fn a_player_shows_the_pages_picture_after_any_moves() {
    const CASES: u32 = 300;
    let start = built_in(PLAYGROUND);
    let differing = Cell::new(0);
    for_any(&(proptest::bool::ANY, vec(moves::any(&start.link.file), 1..9)), CASES, |(jumps, moves)| {
        let mut visitor = Visitor::new(&start, jumps);
        moves.iter().chain(&[Go(Seek::Pause)]).try_for_each(|next| visitor.make(next))?;
        let differs = checked(&visitor.session).remarks.contains(&Remark::TextDiffers);
        differing.set(differing.get() + u32::from(differs));
        Ok(())
    });
    // `checked` passes over a block with this remark, so it has to stay rare.
    assert!(differing.get() <= CASES / 100, "{} of {CASES} blocks have another picture", differing.get());
}
