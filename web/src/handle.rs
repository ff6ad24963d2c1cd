//! The page's handle to a session: shared, outside the virtual DOM, with one listener for changes.

mod aside;
mod comparing;
mod kept;
mod what_if;

use ringside_core::Key;
use ringside_player::Session;
use ringside_scene::Experiment;
use ringside_sim::{Deed, MessageId, Placed, ScenarioFile, Setup};
use std::cell::{Cell, Ref, RefCell};
use std::collections::VecDeque;
use std::fmt;
use std::rc::Rc;

/// While playing, the page is updated at most once in this many milliseconds.
const PUBLISH_MS: f64 = 200.0;
/// Events that are simulated between two checks of the time.
const BATCH: u64 = 4;
/// While the clock runs, the panels are updated in this many turns, one per frame: all at once would take longer than
/// a frame.
pub(crate) const TURNS: usize = 6;
/// The update interval of the last turn's panels, in milliseconds. Their content hardly changes during playback.
const SELDOM_MS: f64 = 1_000.0;

/// For each turn, the revision that its panels show.
pub(crate) type Revisions = [u64; TURNS];

/// Called with all revisions whenever one of them is new.
pub(crate) type Listener = Box<dyn Fn(Revisions)>;

/// A shared session. Two handles are equal if they hold the same one.
#[derive(Clone)]
pub(crate) struct Handle(Rc<Shared>);

struct Shared {
    session: RefCell<Session>,
    revisions: Cell<Revisions>,
    /// The turn whose panels are updated next; [`TURNS`] when all are up to date.
    turn: Cell<usize>,
    /// When the page was last updated. `stale` says whether anything has changed since.
    published: Cell<f64>,
    /// When the panels of the last turn were last updated.
    seldom: Cell<f64>,
    stale: Cell<bool>,
    /// Whether the visitor prefers reduced motion.
    still: Cell<bool>,
    /// Whether actions are played out, as in the playground: see [`Session::play_out`].
    plays_out: Cell<bool>,
    /// Whether a moved slider has asked for the worst case.
    what_if: Cell<bool>,
    listener: RefCell<Option<Listener>>,
    /// The name of the open scenario; `None` if it is not built in.
    name: RefCell<Option<String>>,
    /// The sessions that were left for another scenario.
    kept: RefCell<Vec<kept::Kept>>,
    /// The visitor's own session and its name, while a counterexample is on the stage.
    aside: RefCell<Option<(Option<String>, Session)>>,
    /// How many frames there have been.
    frames: Cell<u64>,
    /// Queued slow changes, each with the frame in which it is due. By then the page has painted its busy status.
    waiting: RefCell<VecDeque<(u64, Change)>>,
}

/// A method of the session that runs an experiment.
pub(crate) type BeginExperiment = fn(&mut Session, Experiment, &Key, bool) -> Result<(), String>;

type Change = Box<dyn FnOnce(&mut Session)>;

impl PartialEq for Handle {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.0, &other.0)
    }
}

impl fmt::Debug for Handle {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("Handle").field("revisions", &self.0.revisions.get()).finish_non_exhaustive()
    }
}

const LAID_OUT: &str = "Busy: laying out a large ring …";

/// Whether the ring takes longer than a frame to lay out.
fn is_big(setup: &Setup) -> bool {
    setup.names.len() as u64 * u64::from(setup.vnodes) > Handle::BIG
}

impl Handle {
    /// Opens a scenario with these manual actions.
    pub(crate) fn with_acts(name: Option<String>, scenario: ScenarioFile, acts: Vec<Placed>) -> Self {
        Self(Rc::new(Shared {
            name: RefCell::new(name),
            kept: RefCell::default(),
            aside: RefCell::default(),
            session: RefCell::new(Session::open(scenario, acts)),
            revisions: Cell::default(),
            turn: Cell::new(TURNS),
            published: Cell::new(0.0),
            seldom: Cell::new(0.0),
            stale: Cell::new(false),
            still: Cell::new(false),
            plays_out: Cell::new(false),
            what_if: Cell::new(false),
            listener: RefCell::default(),
            frames: Cell::new(0),
            waiting: RefCell::default(),
        }))
    }

    /// Borrows the session.
    pub(crate) fn read(&self) -> Ref<'_, Session> {
        self.0.session.borrow()
    }

    /// Changes the session and updates the page at once.
    pub(crate) fn change(&self, change: impl FnOnce(&mut Session)) {
        self.apply(change);
        self.publish();
    }

    /// As [`Handle::change`], for a change that is not urgent: during playback it shows at the next regular update.
    pub(crate) fn change_lazily(&self, change: impl FnOnce(&mut Session)) {
        if self.read().playing() {
            change(&mut self.0.session.borrow_mut());
            self.0.stale.set(true);
        } else {
            self.change(change);
        }
    }

    /// Shows the status `said`, waits until it is painted, and only then changes the session. This is for changes that
    /// take longer than a frame.
    pub(crate) fn change_after_notice(&self, said: &str, change: Change) {
        self.0.session.borrow_mut().say(said);
        // The first frame paints the status; the second begins after that.
        self.0.waiting.borrow_mut().push_back((self.0.frames.get() + 2, change));
        self.publish();
    }

    /// Sets whether the visitor prefers reduced motion.
    pub(crate) fn keep_still(&self, still: bool) {
        self.0.still.set(still);
    }

    /// Performs a manual action at the clock's position, and plays to its outcome. If an earlier action's outcome is still pending, the
    /// clock jumps there first. If all this takes long, the page first shows a busy status.
    pub(crate) fn act(&self, act: impl FnOnce(&mut Session) + 'static) {
        self.perform(|session| {
            session.finish();
            act(session);
        });
    }

    /// Performs an action on one message. Unlike [`Handle::act`], it does not jump ahead first: the message might arrive meanwhile.
    pub(crate) fn act_on_message(&self, message: MessageId, deed: Deed) {
        self.perform(move |session| {
            // A running clock would continue to an earlier action's outcome, and this action would not be narrated.
            session.pause();
            session.deed(message, deed);
        });
    }

    fn perform(&self, act: impl FnOnce(&mut Session) + 'static) {
        let (slowly, still) = (self.read().acts_slowly(), self.0.still.get());
        let perform = if self.0.plays_out.get() { Session::play_out } else { Session::by_hand };
        let act: Change = Box::new(act);
        self.change_maybe_slowly(
            slowly,
            Self::REPLAYING,
            Box::new(move |session| perform(session, still, act)),
        );
    }

    /// Sets whether actions are played out.
    pub(crate) fn play_out(&self, plays_out: bool) {
        self.0.plays_out.set(plays_out);
    }

    /// Runs an experiment, or says why it cannot run.
    pub(crate) fn experiment(&self, begin: BeginExperiment, experiment: Experiment, key: Key) {
        let (slowly, still) = (self.read().acts_slowly(), self.0.still.get());
        let run = move |session: &mut Session| {
            if let Err(why) = begin(session, experiment, &key, still) {
                session.pause();
                session.warn(&why);
            }
        };
        self.change_maybe_slowly(slowly, Self::REPLAYING, Box::new(run));
    }

    /// Goes on in the playground; see [`Session::next`].
    pub(crate) fn next(&self, origin: u64) {
        let still = self.0.still.get();
        self.end_what_if();
        self.change(|session| session.next(origin, still));
    }

    /// Plays, or pauses what plays.
    pub(crate) fn play_or_pause(&self) {
        self.change(
            |session| {
                if session.playing() || session.is_touring() { session.pause() } else { session.play() }
            },
        );
    }

    /// Whether [`Handle::act_and_replay`] takes noticeably long.
    pub(crate) fn replays_slowly(&self) -> bool {
        self.read().returns_slowly() || is_big(self.read().recording().setup())
    }

    /// As [`Handle::act`], for changes that restart the run and replay it up to here.
    pub(crate) fn act_and_replay(&self, act: impl FnOnce(&mut Session) + 'static) {
        let slowly = self.replays_slowly();
        let act = |session: &mut Session| {
            session.finish();
            act(session);
        };
        self.change_maybe_slowly(
            slowly,
            "Busy: restarting the run and replaying it up to here …",
            Box::new(act),
        );
    }

    /// Does the task of a lesson's stop for the visitor.
    pub(crate) fn do_task(&self, number: usize) {
        let (slowly, still) = (self.read().acts_slowly(), self.0.still.get());
        self.change_maybe_slowly(
            slowly,
            Self::REPLAYING,
            Box::new(move |session| session.do_task(number, still)),
        );
    }

    /// Goes to the next stop of a lesson; if there is none, towards the end of the run.
    pub(crate) fn next_stop(&self, still: bool) {
        let jumps = still || self.read().playing();
        let far = jumps && self.read().is_far(None);
        self.change_maybe_slowly(far, Self::ON_THE_WAY, Box::new(move |session| session.next_stop(still)));
    }

    /// Goes to a stop of a lesson.
    pub(crate) fn go_to_stop(&self, number: usize) {
        let far = self.read().is_far(Some(number));
        self.change_maybe_slowly(far, Self::ON_THE_WAY, Box::new(move |session| session.go_to_stop(number)));
    }

    /// Goes to the end of the run, simulating it first if necessary.
    pub(crate) fn go_to_end(&self) {
        let far = !self.read().recording().finished();
        let said = "Busy: simulating up to the end …";
        self.change_maybe_slowly(
            far,
            said,
            Box::new(|session| {
                session.run_to_end();
                session.go_to_end();
            }),
        );
    }

    const REPLAYING: &str = "Busy: replaying the run up to here …";
    const ON_THE_WAY: &str = "Busy: simulating up to that step …";

    fn change_maybe_slowly(&self, slowly: bool, said: &str, change: Change) {
        // Queue behind changes that are already waiting, to keep their order.
        if slowly || self.busy() {
            self.change_after_notice(said, change);
        } else {
            self.change(change);
        }
    }

    /// Counts a frame, and applies the queued changes that are due.
    fn catch_up(&self) {
        let frame = self.0.frames.get() + 1;
        self.0.frames.set(frame);
        let next = || self.0.waiting.borrow_mut().pop_front_if(|(due, _)| *due <= frame);
        while let Some((_, change)) = next() {
            self.change(change);
        }
    }

    /// Spends this frame's time on the search for a counterexample, if there is one.
    fn search(&self, out_of_time: &impl Fn() -> bool) {
        if !self.read().is_searching() {
            return;
        }
        while self.0.session.borrow_mut().search_on() {
            if out_of_time() {
                return;
            }
        }
        self.publish();
    }

    /// Whether changes are waiting.
    pub(crate) fn busy(&self) -> bool {
        !self.0.waiting.borrow().is_empty()
    }

    /// Makes a change that restarts the run, which includes laying out its ring.
    pub(crate) fn change_and_restart(&self, change: impl FnOnce(&mut Session) + 'static) {
        let big = is_big(self.read().recording().setup());
        self.change_maybe_slowly(big, LAID_OUT, Box::new(change));
    }

    /// A ring of more tokens than this takes longer than a frame to lay out.
    pub(crate) const BIG: u64 = 4_096;

    /// Whether panels are updated in the frame at `now_ms`, which costs a part of that frame.
    pub(crate) fn updates_panels(&self, now_ms: f64) -> bool {
        self.0.turn.get() + 1 < TURNS || self.0.stale.get() && now_ms - self.0.published.get() >= PUBLISH_MS
    }

    /// One frame: `now_ms` is its time, `frame_ms` the time since the last one. It makes the slow changes that are due,
    /// simulates ahead until `out_of_time` returns true, then moves the clock. The panels are updated a few times a
    /// second, one turn per frame. When play stops, all are updated at once.
    pub(crate) fn frame(&self, now_ms: f64, frame_ms: f64, out_of_time: impl Fn() -> bool) {
        self.catch_up();
        self.search(&out_of_time);
        let was_playing = self.read().playing();
        let was_touring = self.read().is_touring();
        let mut changed = false;
        // A clock that outruns the simulation stands at the last simulated event, whose snapshot needs no replay.
        while self.0.session.borrow_mut().look_ahead(BATCH) {
            changed = true;
            if out_of_time() {
                break;
            }
        }
        let before = self.read().position();
        let narrated = || (self.read().beat(), self.read().skipping().is_some());
        let was_narrated = narrated();
        let has_moved = self.0.session.borrow_mut().frame(frame_ms);
        changed |= has_moved;
        self.0.session.borrow_mut().stop_at_words(before);
        changed |= self.0.session.borrow_mut().head_on();
        if changed {
            self.0.stale.set(true);
        }
        let turn = self.0.turn.get();
        if was_playing && !self.read().playing() || was_touring && has_moved {
            self.publish();
        } else if narrated() != was_narrated {
            // The caption and the name of the view change in the same frame as the picture.
            self.publish_to(0..2);
        } else if turn + 1 < TURNS {
            // The panels of the last turn lie inside those of the turn before, so both are updated together.
            let seldom = turn + 2 == TURNS && now_ms - self.0.seldom.get() >= SELDOM_MS;
            if seldom {
                self.0.seldom.set(now_ms);
            }
            self.publish_to(turn..if seldom { TURNS } else { turn + 1 });
        } else if self.0.stale.get() && now_ms - self.0.published.get() >= PUBLISH_MS {
            self.0.published.set(now_ms);
            self.0.stale.set(false);
            self.publish_to(0..1);
        }
    }

    /// Sets the listener for new revisions, or removes it.
    pub(crate) fn listen(&self, listener: Option<Listener>) {
        *self.0.listener.borrow_mut() = listener;
    }

    fn publish(&self) {
        self.0.stale.set(false);
        self.publish_to(0..TURNS);
    }

    /// Updates the panels of these turns.
    fn publish_to(&self, turns: std::ops::Range<usize>) {
        let mut revisions = self.0.revisions.get();
        let next = revisions.iter().max().map_or(0, |last| last + 1);
        self.0.turn.set(turns.end);
        revisions[turns].fill(next);
        self.0.revisions.set(revisions);
        if let Some(listener) = &*self.0.listener.borrow() {
            listener(revisions);
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_slow_change_waits_until_a_frame_has_shown_that_the_page_is_busy() {
        let handle = Handle::with_acts(None, ScenarioFile::default(), Vec::new());
        let frame = || {
            handle.frame(0.0, 16.0, || true);
            (handle.busy(), handle.read().status().to_owned())
        };
        handle.change_after_notice("Busy.", Box::new(|session| session.say("Done.")));
        assert_eq!(frame(), (true, "Busy.".to_owned()));
        assert_eq!(frame(), (false, "Done.".to_owned()));
    }
}
