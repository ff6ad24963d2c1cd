//! The session: it holds the parts, opens them, routes intents to their handlers, and forwards getters.
//! Its own rules are in `routing`, `aside` and `close_up`, such as what an intent means in a close-up.

mod activity;
mod aside;
mod close_up;
mod frames;
mod lesson;
mod routing;
mod run;
mod stage;

use crate::actions::{challenge, choices, traffic};
use crate::activity::{Activity, Mode};
use crate::deck::Deck;
use crate::history::History;
use crate::history::bookmark::{Bookmark, Past};
use crate::playback::Motion;
use crate::run::verdicts::Verdicts;
use crate::run::{CLIENT, Driver, Run};
use ringside_sim::share::link::FileLink;
use ringside_sim::{Placed, ScenarioFile, Workload};
use std::ops::RangeInclusive;

/// A run, what the visitor is doing with it, and what the stage shows. [`Session::handle`] changes it.
#[derive(Debug)]
pub struct Session {
    deck: Deck,
    activity: Activity,
    history: History,
    verdicts: Verdicts,
    motion: Motion,
    /// See [`Session::writers`]. It belongs to a question about the run, so Undo leaves it alone.
    writers: u32,
    /// The visitor's own session, while this one is a counterexample that stands in for it.
    aside: Option<Box<Self>>,
    /// A bookmark whose close-up opens once its run is simulated far enough.
    awaited: Option<Box<Bookmark>>,
}

impl Session {
    /// The client that sends a visitor's requests, unless another one is chosen.
    pub const CLIENT: &str = CLIENT;
    /// The workload of the playground's *Run traffic*.
    pub const TRAFFIC: Workload = traffic::USUAL;
    /// The requests a second that the playground's slider offers.
    pub const TRAFFIC_RATES: RangeInclusive<u32> = traffic::RATES;

    /// Opens a whole file at its beginning, with these manual actions.
    pub fn open(file: ScenarioFile, acts: Vec<Placed>) -> Self {
        Self::of(Run::new(file, acts, Driver::Visitor)).with_challenge()
    }

    /// Opens a whole file at its beginning, for a program to drive. Such a session has one branch, does not pause at a lesson's
    /// stops, and simulates only what it is asked to.
    pub fn open_scripted(file: ScenarioFile, acts: Vec<Placed>) -> Self {
        Self::of(Run::new(file, acts, Driver::Program))
    }

    /// Opens the run of a bookmark at its beginning, with what came before it.
    pub fn of_bookmark(bookmark: &Bookmark, past: Past) -> Self {
        let FileLink { name, file, acts, .. } = bookmark.link.clone();
        let mut run = Run::new(file, acts, Driver::Visitor);
        if let Some(opened) = past.opened {
            run.set_file(opened);
        }
        let mut session = Self::of(run).with_challenge().named(name).with_picked(&bookmark.picked);
        session.history = History::of_saved(past.actions);
        past.answers.all().for_each(|answer| session.activity.record(answer));
        if let Some(design) = past.design
            && let Err(why) = challenge::restore(&session.deck, &mut session.activity, &design)
        {
            session.deck.playback.warn(format!("Your settings cannot be restored: {why}."));
        }
        session
    }

    /// With the name of the built-in scenario that its file began as.
    #[must_use]
    pub fn named(mut self, name: Option<String>) -> Self {
        self.deck.run.set_name(name);
        self
    }

    /// With these manual requests among [`Recording::picked`](ringside_sim::Recording::picked).
    #[must_use]
    pub fn with_picked(mut self, picked: &[usize]) -> Self {
        self.deck.run.recording_mut().mark_picked(picked.iter().copied());
        self
    }

    /// The run, and what the stage shows of it.
    pub fn bookmark(&self) -> Bookmark {
        let writers = Some(self.writers).filter(|writers| *writers > 1 && self.shows_guarantees());
        Bookmark { writers, ..Bookmark::of(&self.deck, &self.activity) }
    }

    /// The number of clients that write in the runs that Guarantees searches.
    pub const fn writers(&self) -> u32 {
        self.writers
    }

    /// What a reload keeps besides the bookmark, with at most this many actions.
    pub fn past(&self, actions: usize) -> Past {
        self.history.past(self.opened_file(), &self.activity, actions)
    }

    /// Sets whether the visitor prefers reduced motion. Intents then jump to their outcome.
    pub const fn reduce_motion(&mut self, reduces: bool) {
        self.motion = if reduces { Motion::Jumps } else { Motion::Plays };
    }

    /// Prepares this session to replace `other`: it gets a newer generation, so that nothing cached for `other` is reused.
    pub fn succeed(&mut self, other: &Self) {
        self.deck.run.succeed(&other.deck.run);
    }

    fn of(run: Run) -> Self {
        Self {
            activity: Activity::new(Mode::of(&run)),
            deck: Deck::new(run),
            history: History::default(),
            verdicts: Verdicts::default(),
            motion: Motion::default(),
            writers: 1,
            aside: None,
            awaited: None,
        }
    }

    /// Begins the challenge of the file, if it has one.
    fn with_challenge(mut self) -> Self {
        if self.opened_file().challenge().is_some()
            && let Err(why) = challenge::begin(&mut self.deck, &mut self.activity)
        {
            self.deck.playback.warn(format!("The challenge cannot begin: {why}."));
        }
        self
    }

    /// Shows the figure of a lesson's last stop, if the clock has just paused there.
    fn follow_up_stop(&mut self) {
        if self.deck.playback.take_stop_reached() {
            choices::offer_at_last_stop(&mut self.deck, &self.activity);
        }
    }
}
