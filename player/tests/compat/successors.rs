//! Each deprecated method has an effect, and the same one as its intent.

use crate::common::{Visit, caption, cart, open, playground, put, workbench};
use ringside_core::{NodeId, Span, Time};
use ringside_player::clock::Speed;
use ringside_player::units::Unit;
use ringside_player::{
    Action, Asked, Bookmark, Drag, Intent, Quorum, Request, Restart, RingChange, Seek, Session, Setting,
    Until, sites,
};
use ringside_scene::{Experiment, Movable, Selection};
use ringside_sim::challenge::Tunable;
use ringside_sim::preset::Store;
use ringside_sim::scenario::PLAYGROUND;
use ringside_sim::{Act, Deed, MessageId, OperationKind, Setup};

const CRASH: Act = Act::Crash(NodeId(1));

/// What a host can read of a session.
#[derive(Debug, PartialEq)]
struct Shown {
    bookmark: Bookmark,
    caption: String,
    status: String,
    branches: Vec<String>,
    playing: bool,
    speed: Option<Speed>,
    slider: Option<(Quorum, u32)>,
    /// `None` without a challenge.
    is_solved: Option<bool>,
    is_playground: bool,
}

impl Shown {
    fn of(session: &Session) -> Self {
        Self {
            bookmark: session.bookmark(),
            caption: caption(session),
            status: session.status().to_owned(),
            branches: session.branches().iter().map(|branch| branch.name.clone()).collect(),
            playing: session.playing(),
            speed: session.speed(),
            slider: session.previewed(),
            is_solved: session.challenge().map(|challenge| challenge.is_done),
            is_playground: session.is_playground(),
        }
    }
}

/// Calls a method on one session, and sends an intent to an equal one, under reduced motion.
#[track_caller]
fn same<T>(start: impl Fn() -> Session, call: impl FnOnce(&mut Session) -> T, intent: impl Into<Intent>) {
    let [mut called, mut sent] = [start(), start()];
    let before = Shown::of(&called);
    call(&mut called);
    sent.send_still(intent);
    assert_ne!(Shown::of(&called), before, "the method has an effect");
    assert_eq!(Shown::of(&called), Shown::of(&sent));
}

/// A session after one more intent.
fn after(mut session: Session, intent: impl Into<Intent>) -> Session {
    session.send_still(intent);
    session
}

/// The workbench, at the answer to a put.
fn answered() -> Session {
    after(workbench(open("sandbox")), put("cart", "milk"))
}

fn pending() -> Session {
    after(answered(), Seek::Position(1))
}

fn embed(name: &str) -> Session {
    Session::open_scripted(open(name).opened_file().clone(), Vec::new())
}

fn resume(stop: Option<usize>) -> Intent {
    let mut bookmark = Bookmark::default();
    bookmark.stop = stop;
    Intent::Resume(Box::new(bookmark))
}

#[test]
fn moves_of_the_clock() {
    let time = Time::from_micros(500);
    let waypoint = after(answered(), Seek::Back(None)).waypoint();
    let playing = || after(pending(), Seek::Play);
    same(pending, Session::play, Seek::Play);
    same(playing, Session::pause, Seek::Pause);
    same(pending, Session::go_to_start, Seek::Start);
    same(pending, Session::go_to_end, Seek::TowardsEnd);
    same(pending, |session| session.go_to(3), Seek::Position(3));
    same(pending, |session| session.go_to_event(3), Seek::Position(3));
    same(pending, |session| session.step_to(3), Seek::Event(3));
    same(pending, |session| session.go_to_time(time), Seek::Time(time));
    same(pending, |session| session.go_to_waypoint(waypoint), Seek::Waypoint(waypoint));
    same(pending, |session| session.step_forward(Unit::Message), Seek::Forward(Some(Unit::Message)));
    same(answered, |session| session.step_back(Unit::Event), Seek::Back(Some(Unit::Event)));
    same(pending, |session| session.step_story(true, 0), Seek::Forward(None));
    same(answered, |session| session.step_story(false, 0), Seek::Back(None));
    same(pending, |session| session.next(0, true), Seek::Next);
    same(answered, |session| session.scrub(0, 0.3), Seek::Timeline(0.3));
    same(|| open(PLAYGROUND), |session| session.play_steps(true), Seek::AllSteps);
    same(pending, |session| session.set_speed(Some(Speed::new(32))), Intent::Speed(Some(Speed::new(32))));
}

#[test]
fn actions_and_settings() {
    let asked = Asked::new(cart(), Some(NodeId(2)), OperationKind::Get);
    let get = || Action::Ask(Request::get("cart").near(Session::CLIENT.into(), vec![NodeId(2)]));
    let crashes = || vec![CRASH, Act::Crash(NodeId(2))];
    let named = Setting::Named("R".into(), "1".into(), Quorum::R.alone(1));
    same(answered, |session| session.act(CRASH), Action::Act(CRASH));
    same(answered, |session| session.act_all(crashes(), "two"), Action::ActAll(crashes(), "two".into()));
    same(answered, |session| session.by_hand(true, |it| it.ask_as(None, asked.clone())), get());
    same(playground, |session| session.play_out(true, |it| it.ask_as(None, asked.clone())), get());
    let ask_and_play = |session: &mut Session| {
        session.ask_as(None, asked.clone());
        session.play_last_action(true);
    };
    same(playground, ask_and_play, get());
    let hold = |session: &mut Session| session.deed(MessageId(0), Deed::Hold);
    same(pending, |session| session.by_hand(true, hold), Action::OnMessage(MessageId(0), Deed::Hold));
    same(answered, |session| session.welcome("F", None), Action::Join("F".into(), None));
    same(answered, |session| session.set_quorum(Quorum::W, 3), Action::Set(Setting::Quorum(Quorum::W, 3)));
    same(answered, |session| session.set_r_and_w(1, 3), Action::Set(Setting::ReadAndWrite(1, 3)));
    same(answered, |session| session.set_mechanism("R", "1", Quorum::R.alone(1)), Action::Set(named));
    same(answered, |session| session.say("Hello."), Intent::Say("Hello.".into()));
    same(answered, |session| session.warn("Oh."), Intent::Warn("Oh.".into()));
}

#[test]
fn experiments_and_comparisons() {
    let crash = |until| Action::Experiment(Experiment::Crash, "cart".into(), until);
    let compared = || after(answered(), Action::Compare(None));
    same(answered, |session| session.experiment(Experiment::Crash, &cart(), true), crash(Until::FirstStop));
    same(
        playground,
        |session| session.begin_experiment(Experiment::Crash, &cart(), true),
        crash(Until::FirstStop),
    );
    same(
        playground,
        |session| session.watch_experiment(Experiment::Crash, &cart(), true),
        crash(Until::Outcome),
    );
    same(answered, |session| session.compare(0, Some("w=3")), Action::Compare(Some("w=3".into())));
    same(compared, Session::end_comparison, Action::EndComparison);
    let preloaded = || open(PLAYGROUND).named(Some(PLAYGROUND.to_owned()));
    same(preloaded, |session| session.begin_opening(true), resume(None));
}

#[test]
fn branches_and_new_runs() {
    let copied = || after(answered(), Action::CopyBranch);
    let racks: fn(&mut Setup) = |setup| sites::racks(setup, 2);
    same(answered, Session::copy_branch, Action::CopyBranch);
    same(answered, Session::start_over, Action::StartOver);
    same(copied, |session| session.choose_branch(0), Action::ChooseBranch(0));
    same(copied, |session| session.rename_branch(0, "mine"), Action::RenameBranch(0, "mine".into()));
    same(copied, |session| session.remove_branch(0), Action::RemoveBranch(0));
    same(answered, |session| session.set_nodes(4), Action::Restart(Restart::Nodes(4)));
    same(answered, |session| session.set_vnodes(2), Action::Restart(Restart::Tokens(2)));
    same(answered, |session| session.set_seed(7), Action::Restart(Restart::Seed(7)));
    same(
        answered,
        |session| session.begin_with("Racks", "two", racks),
        Action::Restart(Restart::Setup("Racks", "two".into(), racks)),
    );
    same(
        answered,
        |session| session.begin_like(Store::Cassandra, "it"),
        Action::Restart(Restart::Preset(Store::Cassandra, "it")),
    );
}

#[test]
fn gestures_and_other_rings() {
    let node = || Movable::Node(NodeId(1));
    let side = || vec![NodeId(0)];
    let selection = playground().selection(&Selection::default());
    let dragging = || after(playground(), Intent::Drag(Some(Drag::Cut(side()))));
    let other = playground().opened_file().with_vnodes(4);
    same(
        playground,
        |session| session.sketch_move(&node(), 40, &selection),
        Intent::Drag(Some(Drag::Move(node(), 40))),
    );
    same(playground, |session| session.sketch_cut(side(), &selection), Intent::Drag(Some(Drag::Cut(side()))));
    same(dragging, Session::end_sketch, Intent::Drag(None));
    same(
        playground,
        |session| session.repeat_with_moved(&node(), 40),
        Action::Ring(RingChange::Move(node(), 40)),
    );
    same(playground, |session| session.repeat_with_vnodes(4), Action::Ring(RingChange::Tokens(4)));
    same(playground, Session::hash_again, Action::Ring(RingChange::HashAgain));
    same(
        playground,
        |session| session.repeat_on_ring_of(&other),
        Action::Ring(RingChange::TokensOf(other.clone())),
    );
}

#[test]
fn lessons() {
    let at = |name, stop| move || after(open(name), Seek::Stop(stop));
    let lesson = at("stale-read", 2);
    let slider = Some((Quorum::R, 3));
    same(lesson, |session| session.next_stop(true), Seek::NextStop);
    same(lesson, Session::previous_stop, Seek::PreviousStop);
    same(lesson, |session| session.go_to_stop(0), Seek::Stop(0));
    same(lesson, |session| session.resume_lesson(3), resume(Some(3)));
    same(lesson, |session| session.do_task(2, true), Action::SolveTask(2));
    same(lesson, |session| session.act_for_task(&CRASH), Action::ForTask(CRASH));
    same(lesson, |session| session.preview_quorum(slider), Intent::Slide(slider));
    same(
        at("virtual-nodes", 1),
        |session| session.set_vnodes_at(1, 16),
        Action::Restart(Restart::TokensAtStop(16)),
    );
}

#[test]
fn challenges() {
    let challenge = || open("design-account");
    let strict = || after(challenge(), Action::Tune(Tunable::Quorum, "strict".into()));
    let rewound = || after(strict(), Seek::Start);
    same(challenge, |session| session.tune(Tunable::R, "2"), Action::Tune(Tunable::R, "2".into()));
    same(challenge, |session| session.tune_all("r=2 w=2"), Action::TuneAll("r=2 w=2".into()));
    same(challenge, Session::show_solution, Action::ShowSolution);
    same(challenge, Session::say_impossible, Intent::Impossible);
    same(rewound, Session::show_attempt, Seek::Figure(None));
    same(rewound, |session| session.watch(2, true), Intent::Watch(2));
    same(|| embed("design-account"), Session::begin_challenge, Intent::BeginChallenge);
}

#[test]
fn embeds() {
    let story = || embed("stale-read");
    let ended = || after(story(), Seek::End);
    let span = Some(Span::from_millis(5));
    same(story, |session| session.apply(vec![CRASH], None), Intent::Apply(vec![CRASH], None));
    same(story, |session| session.run_for(span), Seek::RunFor(span));
    same(story, |session| session.step_by(3, Unit::Message), Seek::Steps(3, Unit::Message));
    same(story, |session| session.go_to_figure(None), Seek::Figure(None));
    same(|| after(ended(), Seek::Start), |session| session.next_words(true), Seek::NextStop);
    same(ended, Session::previous_words, Seek::PreviousStop);
    same(|| embed("sandbox"), Session::teach, Intent::BeginLesson);
}
