//! What the playground shows of each mechanism, within two clicks.

use crate::common::{
    Visit, begin, caption, described, get, jump, open, playground, put, repeat, texts, try_experiment, tuned,
    watch,
};
use ringside_player::{Intent, RingChange, Seek, Session};
use ringside_scene::Experiment::{AddNode, Heal, Put, ReadRepair, Repair, Split};
use ringside_scene::StageView;

#[track_caller]
fn assert_drawn(session: &Session, view: StageView, wanted: &[&str]) {
    let drawn = texts(session, view);
    assert!(wanted.iter().all(|words| drawn.iter().any(|text| text == words)), "{drawn:?}");
}

#[test]
fn hashing_again_draws_another_ring_and_the_placed_one_stays_in_reach() {
    let mut session = playground();
    let tokens = |session: &Session| session.recording().file().ring().tokens().to_vec();
    let mut seen = vec![tokens(&session)];
    assert_drawn(&session, StageView::REBALANCING, &["placed by hand", "1 placed token each"]);
    for _ in 0..3 {
        repeat(&mut session, RingChange::HashAgain);
        assert_drawn(&session, StageView::REBALANCING, &["this ring", "1 hashed token each"]);
        assert!(!seen.contains(&tokens(&session)));
        seen.push(tokens(&session));
    }
    repeat(&mut session, RingChange::Tokens(16));
    assert_drawn(&session, StageView::REBALANCING, &["this ring", "16 hashed tokens each"]);
    let placed = session.placed_ring().unwrap().clone();
    repeat(&mut session, RingChange::TokensOf(placed.clone()));
    assert_eq!(session.recording().file(), playground().recording().file());
}

#[test]
fn a_drag_of_the_virtual_nodes_is_one_change() {
    let [mut dragged, set] = [&[2, 64, 9, 16][..], &[16]].map(|values| {
        let mut session = playground();
        jump(&mut session, AddNode);
        values.iter().for_each(|vnodes| repeat(&mut session, RingChange::Tokens(*vnodes)));
        session
    });
    let state =
        |session: &Session| (session.recording().digest_at(session.position()), session.branches().len());
    assert_eq!(state(&dragged), state(&set));
    dragged.send(Intent::Undo);
    assert_eq!(dragged.snapshot().plan.ring().tokens().len(), 6);
}

#[test]
fn news_of_a_join_spreads_before_the_ring_changes() {
    let mut session = playground();
    assert!(described(&session, StageView::GOSSIP).contains("At B, the counter of A is"));
    begin(&mut session, AddNode);
    assert_drawn(&session, StageView::GOSSIP, &["0 of 5 know", "that F wants to join", "not yet"]);
    assert_eq!(watch(&mut session)[0].view, StageView::GOSSIP);
    let said = described(&session, StageView::GOSSIP);
    assert!(
        said.starts_with("5 of 5 know of F’s join. F told ") && said.matches(" told ").count() == 5,
        "{said}"
    );
}

#[test]
fn a_node_that_has_not_joined_yet_has_not_left() {
    assert_drawn(&open("hash-ring"), StageView::MEMBERS, &["not yet"]);
}

#[test]
fn read_repair_goes_from_the_coordinator_to_another_replica() {
    for quorum in [[3, 2, 2], [3, 1, 1], [3, 3, 2], [5, 3, 3], [2, 1, 1]] {
        let mut session = tuned(quorum);
        begin(&mut session, ReadRepair);
        let seen = watch(&mut session);
        assert!(seen.iter().any(|seen| seen.caption.contains("A sends the newest version")), "{seen:#?}");
        let said = caption(&session);
        assert!(said.ends_with("replied with eggs, and tea is newer."), "{quorum:?}: {said}");
    }
    assert!(try_experiment(&mut tuned([1, 1, 1]), ReadRepair).unwrap_err().reason().contains("Raise N"));
}

#[test]
fn vectors_are_compared_entry_by_entry() {
    let mut session = playground();
    jump(&mut session, Put);
    assert_drawn(&session, StageView::VERSIONS, &["[A:3]", "No counter is lower: tea supersedes eggs."]);
    [Split, Heal].into_iter().for_each(|experiment| jump(&mut session, experiment));
    assert_drawn(
        &session,
        StageView::VERSIONS,
        &["jam is ahead", "rice is ahead", "Each is ahead somewhere: keep both."],
    );
}

#[test]
fn the_quorum_view_and_the_merkle_trees_show_their_rules() {
    let mut session = playground();
    assert!(texts(&session, StageView::QUORUM).join(" ").contains("the next 3 nodes clockwise"));
    jump(&mut session, Repair);
    assert!(texts(&session, StageView::MERKLE).join(" ").contains("is a hash of its 2 children"));
}

/// How the captions of the playground's exchange begin, from the roots down.
const LEVELS: [&str; 4] = ["The roots of B and C differ.", "Level 1:", "Level 2:", "Level 3:"];

#[test]
fn a_repair_rests_on_each_level_of_a_tree_that_is_drawn_whole() {
    let mut session = playground();
    begin(&mut session, Repair);
    let seen = watch(&mut session);
    // Only level 1 rules out keys. The others stay for their captions.
    for (level, least) in LEVELS.into_iter().zip([1_400, 2_400, 1_300, 1_300]) {
        let shown = seen.iter().find(|seen| seen.caption.starts_with(level));
        assert!(
            shown.is_some_and(|seen| seen.view == StageView::MERKLE && seen.ms >= least),
            "{level} {seen:#?}"
        );
    }
    let said = described(&session, StageView::MERKLE);
    assert!(said.contains("Leaf 8 has") && said.contains("7 hashes compared and 1 key sent"), "{said}");
}

#[test]
fn a_step_through_a_repair_is_one_level() {
    let mut session = playground();
    jump(&mut session, Repair);
    for beginning in LEVELS.into_iter().chain(["B sends C only", "Merkle trees find"]).rev() {
        session.send(Seek::Back(None));
        assert!(caption(&session).starts_with(beginning), "{beginning} {}", caption(&session));
    }
}

#[test]
fn a_key_of_the_filler_can_be_written_and_drawn_like_any_other() {
    let mut session = playground();
    for request in [get("filler7"), put("filler7", "mine")] {
        session.send_still(request);
        for view in StageView::ALL {
            drop((texts(&session, *view), described(&session, *view)));
        }
    }
    assert!(described(&session, StageView::VERSIONS).contains("after filler:7: current"));
}
