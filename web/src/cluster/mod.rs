//! The scripting API: a run that can be stepped in both directions and changed by manual actions. It needs no page.
//!
//! The player does the work. This module parses arguments and shapes results; `api` exports them to JavaScript as the class `Cluster`.

mod api;
mod buttons;
mod challenge;
mod controls;
mod dropped;
mod lesson;
mod marks;
mod picture;
mod room;
pub(crate) mod source;
#[cfg(test)]
mod tests;
mod tuned;

use crate::state::share;
use dropped::Dropped;
use ringside_core::order::inserted;
use ringside_core::{Key, NodeId, Time};
use ringside_player::units::Unit;
use ringside_player::{Action, Intent, Press, Seek, Session};
use ringside_report::{Operation, Property};
use ringside_scene::{Presentation, StageView, figure, text};
use ringside_sim::check::BreachSearch;
use ringside_sim::scenario::span;
use ringside_sim::share::link::Place;
use ringside_sim::{Act, Scenario, Setup};
use serde_json::{Map, Value as Json, json};
use source::Opened;
use std::cell::RefCell;

/// A run, and the clock's place in it.
#[derive(Debug)]
pub(crate) struct Cluster {
    session: Session,
    /// The pending destination of [`Cluster::head_on`].
    destination: Option<Seek>,
    /// Intents from the opened link, which are sent once the clock reaches `destination`.
    on_arrival: Vec<Intent>,
    /// The view that the embed keeps to. At moments when that view has nothing to draw, the story's view is shown instead.
    awaited: Option<StageView>,
    presentation: Presentation,
    /// The picture size that was chosen to fit the story; `None` while the host sets the height.
    chosen: Option<room::Chosen>,
    /// The pointer press in progress on a grip (a draggable key or node).
    press: Option<Press>,
    dropped: Dropped,
    /// The incremental search for violations, with the generation of the run that it searches.
    violations: RefCell<(u64, BreachSearch)>,
}

impl Cluster {
    /// The number of events that can be simulated in no noticeable time.
    const SOON: u64 = 1_000;

    /// Opens a scenario's text, a link, or settings as a JSON object. The clock stands at the beginning;
    /// [`Cluster::head_on`] goes to the moment of a link. `seed` replaces the scenario's seed.
    ///
    /// # Errors
    /// Why the input or the seed is invalid, with the same message as the command line.
    pub(crate) fn open(given: &str, seed: Option<&str>) -> Result<Self, String> {
        let Opened { name, mut scenario, acts, picked, place, on_arrival, versus, tune } =
            source::open(given)?;
        if let Some(seed) = seed {
            let number = seed.parse().ok().filter(|seed| *seed <= i64::MAX.unsigned_abs());
            let seed = number.ok_or_else(|| {
                format!("seed {} is not a whole number from 0 to {}", text::clipped(seed, 40), i64::MAX)
            })?;
            scenario = scenario.edited(|scenario| scenario.setup.seed = seed);
        }
        let mut cluster = Self {
            session: Session::open_scripted(scenario, acts).named(name).with_picked(&picked),
            destination: place.map(|place| match place {
                Place::Event(position) => Seek::Position(position),
                Place::Moment(at) => Seek::Time(at),
            }),
            on_arrival,
            awaited: None,
            presentation: Presentation::default(),
            chosen: None,
            press: None,
            dropped: Dropped::default(),
            violations: RefCell::default(),
        };
        // In the link of a lesson, `tune` has the choices in its last figure, which a player does not offer.
        let tune = tune.filter(|_| cluster.session.recording().scenario().lesson.is_none());
        tune.map_or(Ok(()), |tune| cluster.send(Action::TuneAll(tune)))
            .map_err(|why| format!("tune: {why}"))?;
        versus.map_or(Ok(()), |versus| cluster.begin_comparison(&versus)).map(|()| cluster)
    }

    /// Shows the latest story beside the same steps under other settings, such as `r=2 w=2`.
    ///
    /// # Errors
    /// The settings are invalid, or the story cannot be compared.
    pub(crate) fn compare(&mut self, versus: &str) -> Result<(), String> {
        self.begin_comparison(versus)?;
        self.finish_comparison()
    }

    /// As [`Cluster::compare`], but [`Cluster::compare_on`] has to simulate a long story.
    pub(crate) fn begin_comparison(&mut self, versus: &str) -> Result<(), String> {
        self.send(Action::Compare(Some(versus.to_owned())))
    }

    /// Simulates a little more of a pending comparison. Returns whether none is pending any more.
    ///
    /// # Errors
    /// The story cannot be compared.
    pub(crate) fn compare_on(&mut self) -> Result<bool, String> {
        self.session.compare_on().map_err(|refusal| refusal.reason().to_owned())?;
        Ok(!self.session.is_comparing())
    }

    pub(crate) fn finish_comparison(&mut self) -> Result<(), String> {
        self.session.finish_comparison().map_err(|refusal| refusal.reason().to_owned())
    }

    /// Simulates a little more of the run, unless [`Cluster::go_to_figure`] has all that it needs. Returns whether it has.
    pub(crate) fn simulate_for_figure(&mut self) -> bool {
        self.is_placed() || self.session.lesson().is_some() || self.session.simulate_for_figure()
    }

    /// Whether something else than the figure decides the first moment.
    fn is_placed(&self) -> bool {
        self.destination.is_some() || self.session.comparison().is_some() || self.session.is_seeking()
    }

    /// Sends an intent. The error is worded as on the command line.
    fn send(&mut self, intent: impl Into<Intent>) -> Result<(), String> {
        let at_stake = self.actions_at_stake();
        self.session.handle(intent).map_err(|refusal| refusal.reason().to_owned())?;
        if let Some(((before, actions), tuning)) = at_stake.zip(self.session.tuning())
            && *tuning.choices() != before
        {
            self.dropped.by_choices += actions;
        }
        Ok(())
    }

    /// Sends intents up to the first that is refused. Returns whether the run has changed.
    fn send_all(&mut self, intents: Vec<Intent>) -> Result<bool, String> {
        let run = |session: &Session| (session.generation(), session.comparison_revision());
        let before = run(&self.session);
        intents.into_iter().try_for_each(|intent| self.send(intent))?;
        Ok(run(&self.session) != before)
    }

    /// Sends an intent that cannot be refused, such as one that only moves the clock or switches the view.
    fn show(&mut self, intent: impl Into<Intent>) {
        self.send(intent).expect("only actions and answers are refused");
    }

    /// The state of the run: `{ position, events, at_ms, playing }`.
    pub(crate) fn state(&self) -> Json {
        json!({
            "position": self.session.position(), "events": self.session.recording().len(),
            "at_ms": ringside_report::ms(self.session.time().as_micros()), "playing": self.session.playing(),
        })
    }

    /// Runs until the cluster is quiet or, with a time such as `20ms`, for that long.
    pub(crate) fn run(&mut self, lasts: Option<&str>) -> Result<(), String> {
        self.send(Seek::RunFor(lasts.map(span).transpose()?))
    }

    /// Goes this many events, messages, requests or gossip rounds on.
    pub(crate) fn step(&mut self, count: u32, unit: &str) -> Result<(), String> {
        self.send(Seek::Steps(count, unit_of(unit)?))
    }

    /// Goes this many events, messages, requests or gossip rounds back.
    pub(crate) fn back(&mut self, count: u32, unit: &str) -> Result<(), String> {
        let unit = unit_of(unit)?;
        self.show(Seek::Pause);
        (0..u64::from(count).min(self.session.position())).for_each(|_| self.show(Seek::Back(Some(unit))));
        Ok(())
    }

    /// Sets the clock's destination: a moment such as `120ms` or `end`, or a number of events.
    pub(crate) fn head_for(&mut self, when: &str) -> Result<(), String> {
        self.set_destination(when, |at| if at == figure::END { Seek::FigureAt(at) } else { Seek::Time(at) })
    }

    /// As [`Cluster::head_for`], for the attribute `at`: a time after the end of the story means that end.
    pub(crate) fn begin_at(&mut self, when: &str) -> Result<(), String> {
        self.set_destination(when, Seek::FigureAt)
    }

    fn set_destination(&mut self, when: &str, to_moment: fn(Time) -> Seek) -> Result<(), String> {
        self.destination = Some(match when.trim().parse() {
            Ok(event) => Seek::Position(event),
            Err(_) => to_moment(
                figure::time_named(when)
                    .map_err(|why| format!("{why}; or the number of an event, such as 18"))?,
            ),
        });
        self.on_arrival.clear();
        self.send(Seek::Pause)
    }

    /// Goes to the destination once the run is simulated that far; in a shorter run, to its end. Until then it
    /// simulates a little more and returns false.
    pub(crate) fn head_on(&mut self) -> bool {
        let destination = self.destination;
        match destination {
            Some(Seek::FigureAt(at)) if self.session.recording().ended() <= at && !self.look_ahead() => {
                return false;
            }
            Some(Seek::FigureAt(at)) => self.show(Seek::FigureAt(at.min(self.session.recording().ended()))),
            Some(seek) => self.show(seek),
            None => {}
        }
        self.destination = None;
        if self.session.is_seeking() {
            self.session.run_on(Self::SOON);
            self.session.head_on();
        }
        let has_arrived = !self.session.is_seeking();
        if has_arrived {
            std::mem::take(&mut self.on_arrival).into_iter().for_each(|intent| self.show(intent));
        }
        has_arrived
    }

    /// Goes to the moment that the figure of this view shows, unless the clock has another destination. A lesson stays at
    /// its beginning if it has an introduction, and otherwise opens at its first stop. A challenge opens where it fails.
    pub(crate) fn go_to_figure(&mut self, view: Option<&str>) {
        if self.is_placed() {
            return;
        }
        if self.session.challenge().is_some() {
            self.show(Seek::Figure(None));
        } else if self.session.lesson().is_none() {
            let view = view.and_then(|name| StageView::named(if name == "both" { "ring" } else { name }));
            self.show(Seek::Figure(view));
        } else if self.session.opened().about.trim().is_empty() {
            self.session.reduce_motion(true);
            self.show(Seek::NextStop);
        }
    }

    /// Simulates a little more of the run. Returns whether all of it is simulated.
    pub(crate) fn look_ahead(&mut self) -> bool {
        if !self.session.is_complete() {
            self.session.run_on(Self::SOON);
        }
        self.session.is_complete()
    }

    /// Whether the run has many tokens, or many events so far.
    pub(crate) fn is_large(&self) -> bool {
        let tokens = self.session.recording().ring().tokens().len();
        (tokens as u64).max(self.session.recording().len()) > 4 * Self::SOON
    }

    /// Starts the clock. From the embed's first picture or from the end, playback restarts at the beginning.
    pub(crate) fn play(&mut self) {
        self.look_ahead();
        self.show(Seek::Play);
    }

    /// Moves the clock on by this many real milliseconds, if it runs.
    pub(crate) fn frame(&mut self, frame_ms: f64) {
        if self.session.playing() {
            // A lesson's next stop may lie in a stretch where the run only waits.
            if self.look_ahead() && self.session.lesson().is_some() {
                self.session.look_ahead(Self::SOON);
            }
            self.session.frame(frame_ms);
        }
    }

    /// Sends a client's request. `kind` is `put`, `get` or `delete`; `options` are the other keys of such a step.
    /// Returns the operation's id.
    ///
    /// The request goes to the first node of the key's preference list that is up, unless `via` names another.
    pub(crate) fn ask(
        &mut self,
        kind: &str,
        key: &str,
        options: Map<String, Json>,
    ) -> Result<String, String> {
        let id = self.carry_out(self.request(kind, key, options)?, None)?;
        Ok(id.expect("a request is an operation"))
    }

    /// The action for a `put`, `get` or `delete` of a key. `via` defaults to the key's first node that is up.
    fn request(&self, kind: &str, key: &str, mut options: Map<String, Json>) -> Result<Vec<Act>, String> {
        options.insert("key".to_owned(), json!(key));
        if let Some(via) = self.first_up(key).filter(|_| !options.contains_key("via")) {
            options.insert("via".to_owned(), json!(self.session.recording().setup().name(via)));
        }
        self.parse(&source::fields(&alone(kind, options))).map(|(acts, _)| acts)
    }

    /// Parses a scenario step into its actions and the resulting setup, which has one more node if the step adds one.
    fn parse(&self, step: &str) -> Result<(Vec<Act>, Setup), String> {
        Scenario::parse_acts(step, self.session.recording(), &self.session.snapshot().config)
            .map_err(|error| error.message)
    }

    fn first_up(&self, key: &str) -> Option<NodeId> {
        self.session.own_snapshot().first_up(&Key::new(key), |_| true)
    }

    /// Carries out a step of a scenario file, such as `crash = "A"`, here and now. The future that it replaces is
    /// discarded. Returns the id of the operation, if the step is one.
    pub(crate) fn apply(&mut self, step: &str) -> Result<Option<String>, String> {
        let (acts, setup) = self.parse(step)?;
        self.carry_out(acts, Some(setup))
    }

    /// Performs these actions at the clock's position. `setup` is the run's own, or has one more machine.
    fn carry_out(&mut self, acts: Vec<Act>, setup: Option<Setup>) -> Result<Option<String>, String> {
        let id = if let [Act::Operation(operation)] = &acts[..] { Some(operation.id.clone()) } else { None };
        let position = self.session.position();
        let later = self.session.recording().acts().iter().filter(|placed| placed.after >= position).count();
        self.send(Intent::Apply(acts, setup.map(Box::new)))?;
        self.dropped.by_actions += later;
        Ok(id)
    }

    /// The settings in force, by the keys of `[cluster]`.
    pub(crate) fn config(&self) -> Map<String, Json> {
        let now = self.session.snapshot();
        let mut settings =
            ringside_report::settings(self.session.recording().file(), &now.config, now.capacity);
        // A report leaves out the default of format 1, but settings without a format open with that of format 2.
        settings.entry("coordinator").or_insert_with(|| "replica".into());
        settings
    }

    /// Changes settings from here on. Settings that are in force already are ignored.
    pub(crate) fn set(&mut self, mut config: Map<String, Json>) -> Result<(), String> {
        let now = self.config();
        config.retain(|key, value| now.get(key) != Some(value));
        if config.is_empty() {
            return Ok(());
        }
        self.apply(&source::fields(&alone("set", config))).map(drop)
    }

    /// The operations that have begun, in their state at the clock's position.
    pub(crate) fn ops(&self) -> Vec<Operation> {
        ringside_report::ops(self.session.recording(), self.session.position())
    }

    /// The operation with this id, if it has begun.
    pub(crate) fn op(&self, id: &str) -> Result<Operation, String> {
        let mut ops = self.ops();
        let at = ops.iter().position(|op| op.id == id);
        at.map(|at| ops.swap_remove(at)).ok_or_else(|| {
            let id = text::clipped(id, 40);
            format!("there is no operation \"{id}\" yet; ops() lists those so far")
        })
    }

    /// The verdict on every property at this position.
    pub(crate) fn claims(&self) -> Vec<Property> {
        ringside_report::properties(self.session.recording(), self.session.position())
    }

    /// The link that opens this run here: `#v1.…`.
    pub(crate) fn link(&self) -> String {
        share::of_embed(&self.session.bookmark())
    }

    /// The digest of the run so far, as 16 hex digits. At the end of the run it equals that of `ringside digest`.
    pub(crate) fn digest(&self) -> String {
        format!("{:016x}", self.session.recording().digest_at(self.session.position()))
    }

    /// Every simulated event, one JSON object per line, as `ringside run --trace` writes them.
    pub(crate) fn trace(&self) -> String {
        ringside_report::trace(self.session.recording())
    }
}

/// The JSON object `{ name: table }`.
fn alone(name: &str, table: Map<String, Json>) -> Map<String, Json> {
    inserted([(name.to_owned(), Json::Object(table))])
}

/// A string as it is, and any other value as JSON.
fn word(value: &Json) -> String {
    value.as_str().map_or_else(|| value.to_string(), str::to_owned)
}

fn unit_of(name: &str) -> Result<Unit, String> {
    Unit::named(name).ok_or_else(|| {
        let name = text::clipped(name, 40);
        let names = Unit::ALL.map(Unit::name).join(", ");
        format!("\"{name}\" is not a unit of steps; the units are: {names}")
    })
}
