//! Watching a session as a visitor would.

use ringside_core::Key;
use ringside_player::{Action, Quorum, RingChange, Session};
use ringside_scene::{Experiment, Scene, Selection, Shape, Size, StageView};
use ringside_sim::{Scenario, ScenarioFile, scenario};

/// The milliseconds of a frame.
pub(crate) const FRAME: u32 = 100;
pub(crate) const DESKTOP: Size = Size { width: 1060.0, height: 530.0 };

/// A caption, its view, and how many milliseconds the two were on screen.
#[derive(Debug)]
pub(crate) struct Seen {
    pub(crate) view: StageView,
    pub(crate) caption: String,
    pub(crate) ms: u32,
    pub(crate) skipped: bool,
}

pub(crate) fn open(name: &str) -> Session {
    let file = ScenarioFile::parse(scenario::builtin(name).expect("it is built in"));
    Session::open(file.expect("it is valid"), Vec::new())
}

pub(crate) fn cluster(settings: &str) -> Session {
    Session::new(Scenario::parse(&format!("ringside = 1\n[cluster]\n{settings}")).expect("it is valid"))
}

pub(crate) fn caption(session: &Session) -> String {
    look(session, |scene| scene.caption().whole())
}

/// The playground's cluster with 1,000 keys, as the experiments need them.
pub(crate) fn playground() -> Session {
    let mut session = Session::open(open(scenario::PLAYGROUND).opened_file().with_filler(1_000), Vec::new());
    session.play_last_step(true);
    session
}

/// Plays until the clock pauses.
pub(crate) fn watch(session: &mut Session) -> Vec<Seen> {
    let mut seen: Vec<Seen> = Vec::new();
    loop {
        let (view, caption) =
            session.scene(&Selection::default(), |scene| (scene.best_view(), scene.caption().whole()));
        if seen.last().is_none_or(|last| (last.view, &last.caption) != (view, &caption)) {
            seen.push(Seen { view, caption, ms: 0, skipped: false });
        }
        session.look_ahead(400);
        if !session.frame(FRAME.into()) {
            return seen;
        }
        let last = seen.last_mut().expect("one was pushed");
        last.ms += FRAME;
        last.skipped |= session.skipping().is_some();
        assert!(total(&seen) < 200_000, "playback does not pause: {seen:#?}");
    }
}

pub(crate) fn total(seen: &[Seen]) -> u32 {
    seen.iter().map(|seen| seen.ms).sum()
}

pub(crate) fn cart() -> Key {
    Key::new("cart")
}

/// Runs an experiment and jumps to its outcome.
pub(crate) fn jump(session: &mut Session, experiment: Experiment) {
    session.experiment(experiment, &cart(), true).expect("it is possible");
}

/// The playground with other values of N, R and W.
pub(crate) fn tuned(values: [u32; 3]) -> Session {
    let mut session = playground();
    for (which, to) in [Quorum::N, Quorum::R, Quorum::W].into_iter().zip(values) {
        session.play_out(true, |session| session.set_quorum(which, to));
    }
    assert_eq!(session.snapshot().replicas(), values[0]);
    session
}

pub(crate) fn look<T>(session: &Session, at: impl FnOnce(&Scene<'_>) -> T) -> T {
    session.scene(&Selection::default(), at)
}

/// The texts in a view's picture.
pub(crate) fn texts(session: &Session, view: StageView) -> Vec<String> {
    let marks = look(session, |scene| view.marks(scene, view.fit(DESKTOP).0));
    marks
        .into_iter()
        .filter_map(|mark| if let Shape::Text { text, .. } = mark.shape { Some(text) } else { None })
        .collect()
}

pub(crate) fn described(session: &Session, view: StageView) -> String {
    look(session, |scene| view.describe(scene).join(" "))
}

/// Repeats the run on another ring.
pub(crate) fn repeat(session: &mut Session, change: RingChange) {
    session.handle(Action::Ring(change)).expect("it is possible");
}
