//! The playground under traffic.

mod captions;
mod close_ups;
mod generated;
mod moves;
mod overload;
mod rules;
mod scaling;
mod scope;

use crate::built_in;
use ringside_core::{NodeId, Quorum, Time};
use ringside_player::{Action, Intent, Past, Session, Setting, Until};
use ringside_scene::{Experiment, Selection};
use ringside_sim::ConfigChange;
use ringside_sim::scenario::PLAYGROUND;
use ringside_sim::traffic::Traffic;
use std::sync::Arc;

const C: NodeId = NodeId(2);
const D: NodeId = NodeId(3);

/// The playground as it opens, with this seed.
fn fresh(seed: u64) -> Session {
    let mut bookmark = built_in(PLAYGROUND);
    bookmark.link.file = bookmark.link.file.edited(|scenario| scenario.setup.seed = seed);
    let mut session = Session::of_bookmark(&bookmark, Past::default());
    send(&mut session, Intent::Resume(Box::new(bookmark)));
    session
}

/// The playground after three seconds of traffic.
fn running(seed: u64) -> Session {
    let mut session = fresh(seed);
    send(&mut session, Action::RunTraffic(Session::TRAFFIC));
    play(&mut session, 3_000);
    session
}

fn send(session: &mut Session, intent: impl Into<Intent>) {
    session.handle(intent).expect("it is possible");
    session.finish_comparison().expect("it can be compared");
}

/// The scoreboard of the comparison, in sentences.
fn scoreboard(session: &Session) -> String {
    session.pair(|pair| pair.describe(ringside_scene::StageView::RING).remove(0)).expect("it compares")
}

fn caption(session: &Session) -> String {
    session.caption(&Selection::default()).whole()
}

/// Plays for this many milliseconds, and returns the captions that have followed each other.
fn play(session: &mut Session, millis: u64) -> Vec<String> {
    let mut captions = Vec::new();
    for _ in 0..millis / 100 {
        session.look_ahead(2_000);
        session.frame(100.0);
        captions.push(caption(session));
    }
    captions.dedup();
    captions
}

fn play_to_end(session: &mut Session) {
    while session.playing() {
        play(session, 1_000);
    }
}

/// The count of the requests that have begun since a time.
fn since(session: &Session, time: Time) -> Arc<Traffic> {
    let run = session.recording();
    run.traffic_between(run.position_at(time), session.position())
}

fn all_requests(session: &Session) -> usize {
    session.recording().traffic(session.position()).counts().all()
}

fn choose(quorum: Quorum) -> Action {
    let change = ConfigChange { quorum: Some(quorum), ..ConfigChange::default() };
    Action::Set(Setting::Named("Quorum".to_owned(), format!("{quorum:?}"), change))
}

fn add_node() -> Action {
    Action::Experiment(Experiment::AddNode, "cart".to_owned(), Until::Outcome)
}
