//! The settings with which *Compare* opens.

use crate::moves::Move::{self, Compare, Crash, Cut, Get, Go, Miss, Put, PutVia, Slide, Sloppy, Slow};
use crate::moves::caption;
use crate::reading::value;
use crate::rules::Visitor;
use crate::sequences::from_first_picture;
use crate::{bookmark, for_any};
use proptest::collection::vec;
use proptest::prelude::*;
use proptest::sample::select;
use ringside_player::Quorum::{R, W};
use ringside_player::{Action, Seek, Session};
use ringside_scene::StageView;
use ringside_sim::Recording;
use ringside_sim::import::{Import, has_assumed_tokens};

fn after_opening(moves: &[Move]) -> Session {
    from_first_picture(&[&[Go(Seek::Next); 9], moves].concat())
}

fn versus(session: &Session) -> String {
    session.comparison().expect("it compares").versus().to_string()
}

#[test]
fn a_request_after_a_change_is_compared_with_the_earlier_setting() {
    for (moves, said) in [
        (&[Slide(W, 1), Put("tea")][..], "The put takes 0 ms with W = 1, and "),
        (&[Slide(W, 1), Cut(0), PutVia(0, "tea")], "With W = 1, the put succeeds; with W = 2, it times out."),
        (&[Slow(1), Slide(W, 3), Put("tea")], " with W = 3, and "),
    ] {
        let session = after_opening(&[moves, &[Compare]].concat());
        assert_eq!(versus(&session), "w=2", "{moves:?}");
        assert!(caption(&session).contains(said), "{moves:?}: {}", caption(&session));
    }
}

#[test]
fn a_quorum_that_was_changed_for_the_last_request_differs_between_the_sides() {
    let earlier =
        select(vec![Get, Put("jam"), Slow(1), Crash(2), Slide(R, 1), Slide(R, 3), Slide(W, 1), Slide(W, 3)]);
    let last = (proptest::bool::ANY, select(vec![1, 3]));
    for_any(&(vec(earlier, 0..4), last), 40, |(earlier, (is_put, quorum))| {
        let last = if is_put { [Slide(W, quorum), Put("tea")] } else { [Slide(R, quorum), Get] };
        let session = after_opening(&[&earlier[..], &last, &[Compare]].concat());
        let right = session.comparison().expect("it compares").config();
        let is_same = if is_put { right.w == quorum } else { right.r == quorum };
        prop_assert!(!is_same, "{}: {}", versus(&session), caption(&session));
        prop_assert!(!caption(&session).starts_with("No difference for clients in"), "{}", versus(&session));
        Ok(())
    });
}

#[test]
fn a_cassandra_cluster_is_compared_at_another_level() {
    let two = "datacenters = { east = ['A', 'B', 'C'], west = ['D', 'E', 'F'] }, n = { east = 3, west = 3 }, \
        r = 'local-quorum', w = 'local-quorum'";
    for (cluster, moves, wanted) in [
        ("nodes = 9, r = 'one', w = 'one'", &[Put("tea")][..], "w=quorum"),
        ("nodes = 9, r = 'quorum', w = 'quorum'", &[Put("tea"), Get], "r=one w=one"),
        ("nodes = 3, r = 'quorum', w = 'quorum'", &[Crash(2), Put("tea")], "w=all"),
        (two, &[Put("tea")], "w=quorum"),
    ] {
        let network = if cluster == two { "network.between.delay = '40ms'" } else { "" };
        let text = format!("ringside = 2\ncluster = {{ preset = 'cassandra', {cluster} }}\n{network}");
        let mut start = bookmark("", &text);
        start.link.name = None;
        let mut visitor = Visitor::new(&start, true);
        moves.iter().chain(&[Compare]).for_each(|next| visitor.make(next).expect("the rules hold"));
        assert_eq!(versus(&visitor.session), wanted, "{cluster}");
        assert!(!caption(&visitor.session).starts_with("No difference"), "{}", caption(&visitor.session));
    }
}

#[test]
fn the_right_side_does_not_pass_off_made_up_tokens_as_real_ones() {
    let import = Import::read(include_bytes!("../../../docs/nodetool-status.txt"), None).unwrap();
    let mut session = Session::open(import.file, Vec::new());
    for versus in ["w=one", "versions=dotted"] {
        session.handle(Action::Compare(Some(versus.to_owned()))).unwrap();
        let sides =
            session.pair(|pair| pair.scenes().map(|it| has_assumed_tokens(it.view().recording.scenario())));
        assert_eq!(sides, Some([true; 2]), "{versus}");
    }
}

#[test]
fn both_sides_borrow_the_settings_of_a_missed_write_and_no_heading_names_them() {
    let other = || vec(select(vec![Get, Put("jam"), Slide(R, 1), Slide(R, 3), Slide(W, 1)]), 0..3);
    let chosen = select(vec![None, Some("r=1"), Some("w=1"), Some("quorum=strict")]);
    for_any(&(other(), other(), chosen), 40, |(before, later, chosen)| {
        let mut session = after_opening(&[&[Sloppy(true)], &before[..], &[Miss], &later].concat());
        session.handle(Action::Compare(chosen.map(str::to_owned))).unwrap();
        let headings = session.pair(|pair| pair.describe(StageView::RING)).unwrap();
        let headings: String = headings.iter().filter_map(|side| side.split(':').next()).collect();
        let names_quorum = versus(&session).contains("quorum=");
        prop_assert!(!headings.contains("hint") && !headings.contains("then"), "{headings}");
        prop_assert!(names_quorum || !headings.contains("strict"), "{headings}");
        let settings = |run: &Recording| {
            let put = run.trace().requests().iter().find(|op| value(op) == Some("honey"));
            put.map(|put| run.snapshot(put.start_at).config).map(|it| (it.hinted_handoff, it.quorum))
        };
        let sides = session.pair(|pair| pair.scenes().map(|it| settings(it.view().recording))).unwrap();
        prop_assert_eq!(sides, [Some((false, ringside_core::Quorum::Strict)); 2], "{}", headings);
        let right = session.pair(|pair| {
            pair.scenes().map(|it| it.view().recording.snapshot(it.view().recording.len()).config)
        });
        prop_assert!(right.unwrap()[1].hinted_handoff, "the right side has its own settings again");
        Ok(())
    });
}

#[test]
fn a_missed_write_that_fails_on_one_side_does_not_seem_to_fail_under_a_sloppy_quorum() {
    let said = caption(&after_opening(&[Miss, Compare]));
    assert!(said.ends_with("it times out. A missed write has a strict quorum."), "{said}");
}
