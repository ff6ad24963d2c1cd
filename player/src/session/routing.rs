//! Routes each intent to its handler, with the parts that the handler needs.

use super::Session;
use crate::actions::rings::RingChange;
use crate::actions::seek::Seek;
use crate::actions::{Action, challenge, choices, clock, lesson, response, seek, views};
use crate::activity::answers::Answer;
use crate::activity::challenge::Reply;
use crate::history::bookmark::Bookmark;
use crate::intent::Intent;
use crate::refusal::Refusal;
use ringside_core::NodeId;
use ringside_sim::explore::find::Search;

impl Session {
    /// Carries out an intent.
    ///
    /// # Errors
    /// Why it is not possible now. The session is then as it was.
    pub fn handle(&mut self, intent: impl Into<Intent>) -> Result<(), Refusal> {
        let intent = intent.into();
        if self.is_close_up() {
            self.route_in_close_up(intent)?;
        } else {
            self.route(intent)?;
        }
        self.activity.forget_missing_nodes(&self.deck.run);
        // `offer_at_last_stop` runs after every intent, so this clears the flag that would make the next frame call it again.
        self.deck.playback.take_stop_reached();
        choices::offer_at_last_stop(&mut self.deck, &self.activity);
        // Before its first stop, a lesson begins again.
        if self.lesson_step() == 0 && !self.is_seeking() && !self.is_close_up() {
            self.activity.record(Answer::Reset);
        }
        Ok(())
    }

    pub(super) fn route(&mut self, intent: Intent) -> Result<(), Refusal> {
        self.awaited.take_if(|_| matches!(intent, Intent::Do(_) | Intent::Undo | Intent::Seek(_)));
        if ends_transition(&intent) {
            self.deck.playback.end_transition();
        }
        let Self { deck, activity, history, motion, .. } = self;
        let motion = *motion;
        match intent {
            Intent::Do(action) => self.carry_out(*action)?,
            Intent::Undo => {
                history.all_or_nothing(deck, activity, |history, deck, activity| {
                    history.undo(deck, activity, motion)
                })?;
            }
            Intent::Seek(seek) => {
                if seek.returns_to_run(deck) {
                    history.end_move();
                }
                seek::seek(deck, activity, seek, motion);
            }
            Intent::Speed(speed) => deck.playback.set_speed(speed),
            Intent::Loop(true) => deck.playback.begin_looping(),
            Intent::Loop(false) => deck.playback.end_looping(),
            Intent::Resume(bookmark) => self.resume(&bookmark),
            Intent::View(view) => views::pick(deck, activity, view),
            Intent::Guarantees => self.show_guarantees(),
            Intent::Writers(writers) => self.set_writers(writers),
            Intent::Counterexample(file, remedy) => self.open_counterexample(file, remedy),
            Intent::CloseUp(Some(request)) => self.open_close_up(request)?,
            // `route_in_close_up` has returned to the traffic already.
            Intent::CloseUp(None) => {}
            Intent::Touch(node) => self.touch(node)?,
            Intent::Drag(drag) if deck.stage.tuning().is_some() => choices::drag(deck, activity, drag)?,
            Intent::Drag(drag) => {
                history.drag(deck, activity, |deck, activity| views::drag(deck, activity, drag));
            }
            Intent::Slide(slider) => {
                history.drag(deck, activity, |deck, activity| response::slide(deck, activity, slider));
            }
            Intent::TypeKey(text) => views::type_key(deck, activity, text),
            Intent::Workbench(true) => self.open_workbench(),
            Intent::Workbench(false) => self.close_workbench(),
            Intent::Sender(sender) => activity.set_sender(sender)?,
            Intent::ChooseSide(side) => activity.choose_side(side)?,
            Intent::BeginLesson => lesson::begin(deck, activity),
            Intent::NextInLesson => self.next_in_lesson()?,
            Intent::Answer(choice) => lesson::answer(deck, activity, choice)?,
            Intent::BeginChallenge => challenge::begin(deck, activity).map_err(Refusal::failed)?,
            Intent::Impossible => {
                challenge::reply(deck, activity, Reply::Impossible).map_err(Refusal::failed)?;
            }
            Intent::Watch(requirement) => challenge::watch(deck, activity, requirement, motion),
            Intent::BeginTuning(tune) => choices::begin(deck, activity, tune)?,
            Intent::BeginCases(cases) => choices::begin_cases(deck, activity, cases)?,
            Intent::Choose(picks) => choices::choose(deck, activity, picks)?,
            Intent::ResetChoices => choices::reset(deck, activity)?,
            Intent::Apply(acts, setup) => history.all_or_nothing(deck, activity, |_, deck, _| {
                deck.on_both_sides(|deck| deck.apply(acts, setup.map(|setup| *setup)).map_err(Refusal::new))
            })?,
            Intent::Say(status) => deck.playback.notify(status),
            Intent::Warn(warning) => clock::warn(deck, activity, warning),
        }
        Ok(())
    }

    pub(super) fn carry_out(&mut self, action: Action) -> Result<(), Refusal> {
        let Self { deck, activity, history, motion, .. } = self;
        // In a figure, a move is a choice, which Undo does not take back.
        if let Action::Ring(RingChange::Move(what, position)) = &action
            && deck.stage.tuning().is_some()
        {
            return choices::move_to(deck, activity, what.clone(), *position);
        }
        history.all_or_nothing(deck, activity, |history, deck, activity| {
            history.carry_out(deck, activity, action, *motion)
        })
    }

    fn touch(&mut self, node: Option<NodeId>) -> Result<(), Refusal> {
        let Self { deck, activity, history, motion, .. } = self;
        if let Some(pick) = node.and_then(|node| deck.stage.tuning()?.toggled(node)) {
            choices::choose(deck, activity, vec![pick])
        } else if activity.is_playground(&deck.run) && deck.stage.comparison().is_some() {
            history.carry_out(deck, activity, Action::EndComparison, *motion)
        } else {
            views::touch(deck, activity, node);
            Ok(())
        }
    }

    fn resume(&mut self, bookmark: &Bookmark) {
        if bookmark.is_workbench {
            self.open_workbench();
        } else {
            self.close_workbench();
        }
        self.history.resume(&mut self.deck, &mut self.activity, &bookmark.of_traffic(), self.motion);
        self.awaited = bookmark.request.is_some().then(|| Box::new(bookmark.clone()));
        self.resume_close_up();
        if bookmark.shows_guarantees && self.set_aside().is_some() {
            self.show_guarantees();
        }
        if bookmark.shows_guarantees {
            self.set_writers(bookmark.writers.unwrap_or(1));
        }
    }

    fn set_writers(&mut self, writers: u32) {
        self.writers = writers.clamp(1, Search::MAX_WRITERS);
    }

    pub(super) fn open_workbench(&mut self) {
        if !self.is_workbench() {
            self.history.end_move();
            views::open_workbench(&mut self.deck, &mut self.activity);
        }
    }

    pub(super) fn close_workbench(&mut self) {
        if self.is_workbench() {
            self.history.end_move();
            views::close_workbench(&mut self.deck, &mut self.activity);
        }
    }
}

/// Whether an intent takes the clock off the way to a lesson's next stop, or to where that way's caption is not shown.
fn ends_transition(intent: &Intent) -> bool {
    matches!(intent, Intent::Do(_) | Intent::Undo | Intent::Resume(_) | Intent::Workbench(_))
        || matches!(intent, Intent::Seek(seek) if *seek != Seek::Pause)
}
