//! The page's handle to a session: shared, outside the virtual DOM, with one listener for changes. Components can
//! only read it and send it intents.
//!
//! The panels are rendered again only on a new revision. While the clock runs, they take turns, one in each frame.

pub(crate) mod busy;
mod kept;

pub(crate) use kept::is_of;

use ringside_player::{Intent, Moment, Refusal, Session};
use ringside_sim::Judged;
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

/// For each update turn (see `TURNS`), the session revision that the panels of that turn show.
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
    listener: RefCell<Option<Listener>>,
    /// The sessions that were left for another scenario.
    kept: RefCell<Vec<Session>>,
    /// How many frames there have been.
    frames: Cell<u64>,
    /// Queued slow changes, each with the frame in which it is due. By then the page has painted its busy status.
    waiting: RefCell<VecDeque<(u64, Change)>>,
}

type Change = Box<dyn FnOnce(&Handle)>;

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

impl Handle {
    /// Shares a session.
    pub(crate) fn new(session: Session) -> Self {
        Self(Rc::new(Shared {
            kept: RefCell::default(),
            session: RefCell::new(session),
            revisions: Cell::default(),
            turn: Cell::new(TURNS),
            published: Cell::new(0.0),
            seldom: Cell::new(0.0),
            stale: Cell::new(false),
            still: Cell::new(false),
            listener: RefCell::default(),
            frames: Cell::new(0),
            waiting: RefCell::default(),
        }))
    }

    /// Borrows the session.
    pub(crate) fn read(&self) -> Ref<'_, Session> {
        self.0.session.borrow()
    }

    /// Sends an intent, and shows a refusal as a warning.
    pub(crate) fn send(&self, intent: impl Into<Intent>) {
        let handle = self.clone();
        self.send_then(
            intent.into(),
            Box::new(move |result| {
                if let Err(refusal) = result {
                    handle.send(Intent::Warn(refusal.to_string()));
                }
            }),
        );
    }

    /// Sends an intent, and passes its result to `then`. If it takes long, the page first paints a busy status.
    pub(crate) fn send_then(&self, intent: Intent, then: Box<dyn FnOnce(Result<(), Refusal>)>) {
        let notice = busy::notice(&self.read(), &intent);
        // A field must show what is typed at once.
        let is_urgent = matches!(intent, Intent::TypeKey(_));
        let change: Change = Box::new(move |handle| {
            let result = handle.apply(intent);
            handle.publish();
            then(result);
        });
        if is_urgent {
            change(self);
        } else {
            self.schedule(notice, change);
        }
    }

    fn apply(&self, intent: Intent) -> Result<(), Refusal> {
        let mut session = self.0.session.borrow_mut();
        session.reduce_motion(self.0.still.get());
        session.handle(intent)
    }

    /// Applies a change now or, given a busy `notice`, once that notice is painted.
    /// Changes keep their order: this one waits behind any that are queued.
    fn schedule(&self, notice: Option<&str>, change: Change) {
        if let Some(notice) = notice {
            tell(&mut self.0.session.borrow_mut(), Intent::Say(notice.to_owned()));
        } else if !self.busy() {
            return change(self);
        }
        // The first frame paints the status; the second begins after that.
        let due = self.0.frames.get() + if notice.is_some() { 2 } else { 0 };
        self.0.waiting.borrow_mut().push_back((due, change));
        self.publish();
    }

    /// Takes the checkers' answer. During playback it shows at the next regular update.
    pub(crate) fn take_verdicts(&self, moment: Moment, judged: Result<Judged, String>) {
        self.0.session.borrow_mut().answer(moment, judged);
        if self.read().playing() {
            self.0.stale.set(true);
        } else {
            self.publish();
        }
    }

    /// Forgets the checkers' last answer, so that they are asked again.
    pub(crate) fn check_again(&self) {
        self.0.session.borrow_mut().ask_judges_again();
        self.publish();
    }

    /// Sets whether the visitor prefers reduced motion.
    pub(crate) fn keep_still(&self, still: bool) {
        self.0.still.set(still);
    }

    /// Counts a frame, and applies the queued changes that are due.
    fn catch_up(&self) {
        let frame = self.0.frames.get() + 1;
        self.0.frames.set(frame);
        let next = || self.0.waiting.borrow_mut().pop_front_if(|(due, _)| *due <= frame);
        while let Some((_, change)) = next() {
            change(self);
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
        let was_gliding = self.read().glide().is_some();
        let mut changed = false;
        // Simulate before moving the clock: a clock that outruns the simulation then stops at the last simulated event, whose
        // snapshot needs no replay.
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
        let has_arrived = was_gliding && self.read().glide().is_none();
        if was_playing && !self.read().playing() || has_arrived || was_touring && has_moved {
            self.publish();
        } else if narrated() != was_narrated {
            // The caption and the name of the view change in the same frame as the picture.
            self.publish_to(0..2);
        } else if turn + 1 < TURNS {
            // The last turn's panels are nested in those of the turn before, so they are updated only together with that turn.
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

/// Sends an intent that no session refuses, such as a status or a pause, at once and without updating the page.
fn tell(session: &mut Session, intent: impl Into<Intent>) {
    let result = session.handle(intent);
    debug_assert!(result.is_ok(), "{result:?}");
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_slow_change_waits_until_a_frame_has_shown_that_the_page_is_busy() {
        let handle = Handle::new(Session::open(Default::default(), Vec::new()));
        let frame = || {
            handle.frame(0.0, 16.0, || true);
            (handle.busy(), handle.read().status().to_owned())
        };
        let slow = |handle: &Handle| handle.apply(Intent::Say("Slow.".to_owned())).unwrap();
        handle.schedule(Some("Busy."), Box::new(slow));
        handle.send(Intent::Say("Done.".to_owned()));
        assert_eq!(frame(), (true, "Busy.".to_owned()));
        assert_eq!(frame(), (false, "Done.".to_owned()));
    }
}
