//! The lessons on gossip and vector clocks under a reader's choices, and the pace of a story of nothing but gossip.

use crate::common::{FRAME, Visit, described, look, open};
use ringside_core::NodeId;
use ringside_player::{Intent, Seek, Session};
use ringside_scene::{Size, StageView, text};
use ringside_sim::ScenarioFile;
use ringside_sim::challenge::Tunable;
use ringside_sim::tuning::Pick;

/// The caption of a lesson's last stop after a choice.
fn chosen(session: &mut Session, view: StageView, pick: Pick) -> String {
    session.send(Seek::Stop(session.lesson().expect("it is a lesson").stops.len() - 1));
    session.handle(Intent::Choose(vec![pick])).expect("the lesson offers it");
    look(session, |scene| view.caption(scene).whole())
}

#[test]
fn whoever_crashes_is_suspected_by_all_others_and_can_be_selected_again() {
    let mut session = open("gossip");
    for set in 0..32_u32 {
        let down: Vec<NodeId> = (0..5).filter(|node| set >> node & 1 == 1).map(NodeId).collect();
        let names = down.iter().map(|node| session.recording().setup().name(*node).to_owned()).collect();
        let expected = match down.len() {
            0 => "Every node is running.".to_owned(),
            5 => "No node is left".to_owned(),
            1 => format!("All running nodes now consider {} down.", text::list(names)),
            _ => format!(" down. {} have crashed.", text::list(names)),
        };
        let caption = chosen(&mut session, StageView::GOSSIP, Pick::Down(down));
        assert!(caption.contains(&expected), "{expected} {caption}");
        let room = Size { width: 390.0, height: 400.0 };
        assert_eq!(look(&session, |scene| StageView::GOSSIP.discs(scene, room).len()), 5);
    }
}

#[test]
fn the_lesson_opens_with_two_tables_and_slows_down_for_their_swap() {
    let mut session = open("gossip");
    session.send(Seek::NextStop);
    let mut frames = vec![described(&session, StageView::GOSSIP)];
    while session.frame(FRAME.into()) {
        frames.push(described(&session, StageView::GOSSIP));
    }
    assert!(frames.iter().all(|frame| frame.contains(" table") && !frame.contains("phi")), "{frames:?}");
    let swapping = frames.iter().filter(|frame| frame.contains("B and D swap tables")).count();
    assert!(swapping as u32 * FRAME > 2_000, "{swapping} frames");
}

#[test]
fn last_write_wins_drops_a_sibling_at_the_get_before_the_merge() {
    let mut session = open("vector-clocks");
    let pick = Pick::Setting(Tunable::Versions, "last-write-wins".to_owned());
    let caption = chosen(&mut session, StageView::VERSIONS, pick);
    assert!(caption.ends_with("discards tea, which the writer of jam had not seen."), "{caption}");
    assert!(!described(&session, StageView::VERSIONS).contains("tea+jam"));
}

#[test]
fn most_of_a_join_without_keys_is_the_news_passing_from_node_to_node() {
    let file = "ringside = 1\ncluster = { nodes = 8, anti_entropy = 'off' }\nstep = [{ join = 'I' }]";
    let mut session = Session::open_scripted(ScenarioFile::parse(file).unwrap(), Vec::new());
    session.simulate_all();
    session.send(Seek::Play);
    let mut frames = Vec::new();
    while session.frame(FRAME.into()) {
        frames.push(described(&session, StageView::GOSSIP).matches(" told ").count());
    }
    let shown = |told: usize| frames.iter().filter(|frame| **frame == told).count();
    assert!((0..8).all(|told| shown(told) >= 4) && shown(8) * 3 < frames.len(), "{frames:?}");
}
