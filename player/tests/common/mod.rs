//! Using and watching a session as a visitor would.

#![allow(dead_code, reason = "several test programs share this module, and none needs all of it")]

use ringside_core::{Key, NodeId};
use ringside_player::{
    Action, Bookmark, Intent, Quorum, Refusal, Request, RingChange, Seek, Session, Setting, Until,
};
use ringside_scene::{Experiment, Scene, Selection, Shape, Size, StageView};
use ringside_sim::recording::Effect;
use ringside_sim::{Judged, ScenarioFile, scenario};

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

/// Sends intents that must not be refused.
pub(crate) trait Visit {
    /// Sends an intent. An action then plays towards its outcome, frame by frame.
    fn send(&mut self, intent: impl Into<Intent>);

    /// Sends an intent under reduced motion, so that it jumps to its outcome.
    fn send_still(&mut self, intent: impl Into<Intent>);

    /// Sends an intent, and pauses before the first frame.
    fn send_paused(&mut self, intent: impl Into<Intent>);

    /// Simulates the whole story, as a host does between frames. The clock stays.
    fn simulate_all(&mut self);
}

impl Visit for Session {
    #[track_caller]
    fn send(&mut self, intent: impl Into<Intent>) {
        self.handle(intent).expect("it is possible");
        self.finish_comparison().expect("it can be compared");
    }

    #[track_caller]
    fn send_still(&mut self, intent: impl Into<Intent>) {
        self.reduce_motion(true);
        self.send(intent);
        self.reduce_motion(false);
    }

    #[track_caller]
    fn send_paused(&mut self, intent: impl Into<Intent>) {
        self.send(intent);
        self.send(Seek::Pause);
    }

    fn simulate_all(&mut self) {
        while self.run_on(10_000) {}
    }
}

pub(crate) fn put(key: &str, value: &str) -> Action {
    Action::Ask(Request::put(key, value))
}

pub(crate) fn get(key: &str) -> Action {
    Action::Ask(Request::get(key))
}

/// A request to this coordinator, or else to the one that the session picks.
pub(crate) fn through(session: &Session, via: Option<NodeId>, request: Request) -> Action {
    Action::Ask(match via {
        Some(node) => request.near(session.client_at(node), vec![node]),
        None => request,
    })
}

/// Opens the workbench, where an action happens where the clock stands, and playback pauses at its answer.
pub(crate) fn workbench(mut session: Session) -> Session {
    session.send(Intent::Workbench(true));
    session
}

pub(crate) fn open(name: &str) -> Session {
    let file = ScenarioFile::parse(scenario::builtin(name).expect("it is built in"));
    Session::open(file.expect("it is valid"), Vec::new())
}

pub(crate) fn cluster(settings: &str) -> Session {
    Session::open(
        ScenarioFile::parse(&format!("ringside = 1\n[cluster]\n{settings}")).expect("it is valid"),
        Vec::new(),
    )
}

pub(crate) fn caption(session: &Session) -> String {
    look(session, |scene| scene.caption().whole())
}

/// The playground's cluster with 1,000 keys, as the experiments need them.
pub(crate) fn playground() -> Session {
    let mut session = Session::open(open(scenario::PLAYGROUND).opened_file().with_filler(1_000), Vec::new());
    play_last_step(&mut session);
    session
}

/// Goes to where the request of the scenario's last step has finished.
pub(crate) fn play_last_step(session: &mut Session) {
    session.send(Seek::LastStep);
    let end = session.recording().end_of(Effect::Requests, session.position()).expect("it is simulated");
    session.send(Seek::Position(end));
}

/// Follows a link to a stop of the lesson, which does the tasks before it.
pub(crate) fn resume_lesson(session: &mut Session, stop: usize) {
    let mut bookmark = Bookmark::default();
    bookmark.stop = Some(stop);
    session.send(Intent::Resume(Box::new(bookmark)));
}

/// Checks the lesson's tasks, as a host does when the clock has paused.
pub(crate) fn check_tasks(session: &mut Session) {
    if let Some(question) = session.question() {
        let tasks = ringside_sim::lesson::done(session.recording(), question.position);
        session.answer(question.moment, Ok(Judged { tasks, ..Judged::default() }));
    }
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

/// Runs an experiment through all its stops. While a fault lasts, it comes from the workbench, since the playground would
/// first end that fault.
pub(crate) fn try_experiment(session: &mut Session, experiment: Experiment) -> Result<(), Refusal> {
    let was_open = session.is_workbench();
    let has_fault = session.experiments()[..2] != [Experiment::Crash, Experiment::Split];
    let uses_workbench = was_open || has_fault;
    let until = if uses_workbench { Until::FirstStop } else { Until::Outcome };
    session.send(Intent::Workbench(uses_workbench));
    let result = session.handle(Action::Experiment(experiment, cart().to_string(), until));
    session.send(Intent::Workbench(was_open));
    result
}

/// Runs an experiment, which then plays towards its outcome.
#[track_caller]
pub(crate) fn begin(session: &mut Session, experiment: Experiment) {
    try_experiment(session, experiment).expect("it is possible");
}

/// Runs an experiment and jumps to its outcome.
#[track_caller]
pub(crate) fn jump(session: &mut Session, experiment: Experiment) {
    session.reduce_motion(true);
    begin(session, experiment);
    session.reduce_motion(false);
}

/// Moves a slider, and returns from its worst case to the run.
pub(crate) fn set_quorum(session: &mut Session, which: Quorum, to: u32) {
    session.send_still(Action::Set(Setting::Quorum(which, to)));
    session.send(Intent::View(None));
}

/// The playground with other values of N, R and W.
pub(crate) fn tuned(values: [u32; 3]) -> Session {
    let mut session = playground();
    for (which, to) in [Quorum::N, Quorum::R, Quorum::W].into_iter().zip(values) {
        set_quorum(&mut session, which, to);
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
    session.send(Action::Ring(change));
}
