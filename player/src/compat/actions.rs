//! Released methods that act on the run. Unlike [`Intent::Do`](crate::Intent::Do), they act where the clock stands, and keep no history.

use crate::actions::experiments::{self, Until};
use crate::actions::requests::{self, Asked};
use crate::actions::settings::{Change, Setting};
use crate::actions::{lesson, sender};
use crate::deck::Deck;
use crate::session::Session;
use crate::stage::sliders::Quorum;
use ringside_core::{Key, NodeId};
use ringside_scene::Experiment;
use ringside_sim::{Act, ConfigChange, Deed, MessageId, Setup};

impl Session {
    /// Performs a manual action at the clock's position. The future that it replaces is kept as another branch.
    #[deprecated(note = "use `Session::handle` with `Action::Act`")]
    pub fn act(&mut self, act: Act) {
        self.with_parts(|deck, _| deck.act_or_say(act));
    }

    /// Does several actions at one moment; one Undo takes them all back. `label` describes them together.
    #[deprecated(note = "use `Session::handle` with `Action::ActAll`")]
    pub fn act_all(&mut self, acts: Vec<Act>, label: &str) {
        self.with_parts(|deck, _| {
            if let Err(refusal) = deck.act_all(acts, label) {
                deck.playback.say(refusal.reason());
            }
        });
    }

    /// Performs one of [`TaskState::actions`](crate::TaskState::actions) where the clock stands.
    #[deprecated(note = "use `Session::handle` with `Action::ForTask`")]
    pub fn act_for_task(&mut self, act: &Act) {
        self.with_parts(|deck, _| deck.act_or_say(lesson::for_task(&deck.run, act.clone())));
    }

    /// Performs an action on one message at the clock's position.
    #[deprecated(note = "use `Session::handle` with `Action::OnMessage`")]
    pub fn deed(&mut self, message: MessageId, deed: Deed) {
        self.act(Act::ToMessage { message, deed });
    }

    /// Sends a request at the clock's position, from the `chosen` client or else from the client of the coordinator's group.
    #[deprecated(note = "use `Session::handle` with `Action::Ask`")]
    pub fn ask_as(&mut self, chosen: Option<&str>, asked: Asked) {
        self.with_parts(|deck, _| {
            if let Some(via) = asked.via.or_else(|| sender::default_coordinator(&deck.run, &asked.key)) {
                let operation = requests::operation(&deck.run, chosen, via, asked.key, asked.kind);
                deck.act_or_say(Act::Operation(operation));
            }
        });
    }

    /// Performs actions where the clock stands, and discards the future that they replace. `setup` is the run's own, or has
    /// one more machine.
    ///
    /// # Errors
    /// Why one of them is impossible.
    #[deprecated(note = "use `Session::handle` with `Intent::Apply`")]
    pub fn apply(&mut self, acts: Vec<Act>, setup: Option<Setup>) -> Result<(), String> {
        self.with_parts(|deck, _| deck.apply(acts, setup))
    }

    /// Makes the node `name` join at the clock's position, or replace the node `dead`. A new name adds a machine to the run.
    ///
    /// # Errors
    /// The name is not valid, or a member has it already.
    #[deprecated(note = "use `Session::handle` with `Action::Join`")]
    pub fn welcome(&mut self, name: &str, dead: Option<NodeId>) -> Result<(), String> {
        self.with_parts(|deck, _| deck.add_node(name, dead))
    }

    /// Performs a manual action, then plays to its outcome and pauses there. With `still` (reduced motion), it
    /// jumps there. A clock that runs already simply goes on.
    #[deprecated(note = "use `Session::handle` with `Intent::Do`, which plays to the outcome")]
    pub fn by_hand(&mut self, still: bool, act: impl FnOnce(&mut Self)) {
        self.with_parts(|deck, _| deck.run.take_acted());
        act(self);
        self.with_parts(|deck, activity| deck.play_to_answer(activity.extent(&deck.run), still.into()));
    }

    /// As [`Session::by_hand`], but also plays to the end of a request, and skips to where a new N is in effect.
    #[deprecated(note = "use `Session::handle` with `Intent::Do`, which plays to the outcome")]
    pub fn play_out(&mut self, still: bool, act: impl FnOnce(&mut Self)) {
        self.with_parts(|deck, _| {
            deck.run.take_acted();
            deck.playback.halt();
        });
        act(self);
        self.with_parts(|deck, activity| {
            if let Some(position) = deck.run.take_acted() {
                deck.play_out_from(position, activity.extent(&deck.run), still.into());
            }
        });
    }

    /// Plays to the outcome of the action that was just performed, as [`Session::play_out`] does.
    #[deprecated(note = "`Session::handle` plays an action to its outcome")]
    pub fn play_last_action(&mut self, still: bool) {
        self.with_parts(|deck, activity| {
            if !deck.run.is_scripted() {
                deck.playback.run_a_slice(&mut deck.run);
            }
            deck.play_out(activity.extent(&deck.run), still.into());
        });
    }

    /// Sets N, R or W where the clock stands, for the requests that follow. R and W never exceed N: a lower N lowers
    /// them in the same action, and higher values are cut to N.
    ///
    /// In a comparison, this and the other changes of settings apply to the right side.
    #[deprecated(note = "use `Session::handle` with `Action::Set`")]
    pub fn set_quorum(&mut self, which: Quorum, to: u32) {
        self.with_parts(|deck, _| set(deck, &Setting::Quorum(which, to)));
    }

    /// Sets R and W where the clock stands, in one action. Neither exceeds N.
    #[deprecated(note = "use `Session::handle` with `Action::Set`")]
    pub fn set_r_and_w(&mut self, r: u32, w: u32) {
        self.with_parts(|deck, _| set(deck, &Setting::ReadAndWrite(r, w)));
    }

    /// Sets a mechanism where the clock stands, and reports it. Settings that depend on it change with it.
    #[deprecated(note = "use `Session::handle` with `Action::Set`")]
    pub fn set_mechanism(&mut self, name: &str, word: &str, change: ConfigChange) {
        self.with_parts(|deck, _| set(deck, &Setting::Named(name.to_owned(), word.to_owned(), change)));
    }

    /// Runs an experiment with a key, and plays to its outcome. With `still`, it jumps there.
    ///
    /// # Errors
    /// Why it cannot run on this cluster, and what would make it possible.
    #[deprecated(note = "use `Session::handle` with `Action::Experiment`")]
    pub fn experiment(&mut self, experiment: Experiment, key: &Key, still: bool) -> Result<(), String> {
        self.with_parts(|deck, activity| {
            experiments::run_as_things_are(deck, activity, experiment, key, still.into())
        })
    }

    /// Runs an experiment, and plays to its first stop. With `still`, it jumps there. It first ends what the previous experiment has left.
    ///
    /// # Errors
    /// Why it cannot run on this cluster, and what would make it possible.
    #[deprecated(note = "use `Session::handle` with `Action::Experiment`")]
    pub fn begin_experiment(&mut self, experiment: Experiment, key: &Key, still: bool) -> Result<(), String> {
        self.with_parts(|deck, activity| {
            experiments::run_after_remedy(deck, activity, experiment, key, Until::FirstStop, still.into())
        })
    }

    /// As [`Session::begin_experiment`], but it plays through to the experiment's outcome.
    ///
    /// # Errors
    /// Why it cannot run on this cluster, and what would make it possible.
    #[deprecated(note = "use `Session::handle` with `Action::Experiment`")]
    pub fn watch_experiment(&mut self, experiment: Experiment, key: &Key, still: bool) -> Result<(), String> {
        self.with_parts(|deck, activity| {
            experiments::run_after_remedy(deck, activity, experiment, key, Until::Outcome, still.into())
        })
    }
}

/// Changes a setting where the clock stands, or on the right side of a comparison.
fn set(deck: &mut Deck, setting: &Setting) {
    let change = Change::of(deck, setting);
    let now = deck.stage.tuned_config(&deck.run);
    deck.stage.release_slider();
    if change.change.apply(&now) == now {
        return;
    }
    let result = if deck.stage.comparison().is_some() {
        deck.change_right_side(&change.change)
    } else {
        change.make(deck)
    };
    if let Err(refusal) = result {
        deck.playback.warn(refusal.to_string());
    }
}
