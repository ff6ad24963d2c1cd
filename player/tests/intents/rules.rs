//! The rules, checked after each intent against a model that knows only what a visitor has seen.

use crate::ends::{self, Before};
use crate::moves::{Move, caption, shown_key};
use crate::present::{self, Shown};
use crate::reading::Reading;
use crate::{built_in, open, ring};
use proptest::prelude::*;
use proptest::test_runner::TestCaseResult;
use ringside_core::{Config, Key};
use ringside_player::{Action, Bookmark, Intent, Past, RingChange, Seek, Sender, Session, Setting};
use ringside_scene::{Selection, StageView};
use ringside_sim::scenario::PLAYGROUND;
use ringside_sim::tuning::Choices;
use ringside_sim::{Act, Carried, Placed, ScenarioFile};

pub(crate) struct Visitor {
    pub(crate) session: Session,
    opened: ScenarioFile,
    jumps: bool,
    /// What was there before each action that Undo has not taken back.
    done: Vec<Made>,
    /// The control that the last action has moved.
    moving: Option<String>,
}

/// What actions make, and Undo takes back.
#[derive(Clone, Debug, PartialEq)]
struct Made {
    file: ScenarioFile,
    acts: Vec<Placed>,
    versus: Option<String>,
}

impl Made {
    fn of(session: &Session) -> Self {
        let run = session.recording();
        Self { file: run.file().clone(), acts: run.acts().to_vec(), versus: session.bookmark().versus }
    }
}

/// What a visitor sees.
#[derive(Debug, PartialEq)]
struct Seen {
    position: u64,
    view: &'static str,
    caption: String,
    shown_key: Option<Key>,
    typed_key: String,
    controls: Config,
    shows_guarantees: bool,
}

impl Seen {
    fn of(session: &Session) -> Self {
        Self {
            position: session.position(),
            view: session.staged_view(&session.selection(&Selection::default())).name(),
            caption: caption(session),
            shown_key: shown_key(session),
            typed_key: session.key().to_owned(),
            controls: session.tuned_config(),
            shows_guarantees: session.shows_guarantees(),
        }
    }
}

/// All that a refusal must leave as it was.
#[derive(Debug, PartialEq)]
pub(crate) struct Whole {
    seen: Seen,
    bookmark: Bookmark,
    playing: bool,
    status: String,
    branches: usize,
    choices: Option<Choices>,
}

impl Whole {
    pub(crate) fn of(session: &Session) -> Self {
        Self {
            seen: Seen::of(session),
            bookmark: session.bookmark(),
            playing: session.playing(),
            status: session.status().to_owned(),
            branches: session.branches().len(),
            choices: session.tuning().map(|tuning| tuning.choices().clone()),
        }
    }
}

impl Visitor {
    pub(crate) fn new(start: &Bookmark, jumps: bool) -> Self {
        Self {
            session: open(start, Past::default()),
            // The playground starts over with the built-in file, whatever a link has changed in it.
            opened: if start.link.name.as_deref() == Some(PLAYGROUND) {
                built_in(PLAYGROUND)
            } else {
                start.clone()
            }
            .link
            .file,
            jumps,
            done: Vec::new(),
            moving: None,
        }
    }

    /// Turns to a counterexample, as the page does. It has a history of its own.
    pub(crate) fn watch(&mut self, file: &ScenarioFile, remedy: Option<String>) {
        for intent in [Intent::Counterexample(file.clone(), remedy), Seek::AllSteps.into()] {
            self.session.handle(intent).expect("it is never refused");
        }
        self.opened = file.clone();
        self.done.clear();
        self.moving = None;
    }

    pub(crate) fn make(&mut self, next: &Move) -> TestCaseResult {
        self.session.reduce_motion(self.jumps);
        for intent in next.intents(&self.session) {
            self.send(&intent)?;
        }
        if let Move::Wait(frames) = next {
            for _ in 0..*frames {
                self.session.look_ahead(400);
                self.session.frame(100.0);
            }
        }
        let reloaded = self.reloaded()?;
        if *next == Move::Reload {
            self.session = reloaded;
            self.moving = None;
        }
        Ok(())
    }

    /// Sends a get, and checks the rules of the Ring view where it comes to rest. A lesson hides what its questions ask about.
    pub(crate) fn end_with_a_get(&mut self) -> TestCaseResult {
        self.session.reduce_motion(true);
        for intent in Move::Get.intents(&self.session) {
            self.send(&intent)?;
        }
        let selection = self.session.selection(&Selection::default());
        let mut checked = ring::Checked::default();
        self.session.scene(&selection, |scene| {
            let view = scene.view();
            if !view.selection.quiz && !view.selection.asked {
                ring::check(scene, &Reading::at(view.recording, view.position), &mut checked);
            }
        });
        prop_assert!(checked.faults.is_empty(), "{:?}", checked.faults);
        present::check_roles(&self.session)
    }

    fn send(&mut self, intent: &Intent) -> TestCaseResult {
        let before = Whole::of(&self.session);
        let made = Made::of(&self.session);
        let generation = self.session.generation();
        let earlier = Before::of(&self.session);
        let shown = Shown::of(&self.session);
        // Under traffic, each move of a control is an action of its own.
        self.moving.take_if(|_| earlier.traffic.is_some());
        let ends_comparison =
            matches!(intent, Intent::Touch(_)) && self.session.is_playground() && made.versus.is_some();
        if let Err(refusal) = self.session.handle(intent.clone()) {
            prop_assert_eq!(Whole::of(&self.session), before, "a refusal changes nothing: {}", refusal);
            prop_assert!(
                !matches!(intent, Intent::Undo) || self.done.is_empty(),
                "there is something to undo"
            );
            return Ok(());
        }
        prop_assert_eq!(self.session.finish_comparison(), Ok(()));
        let now = Made::of(&self.session);
        if let Intent::Do(action) = intent {
            self.check_tab(action, &before.seen)?;
            self.check_action(action, &before.seen)?;
            ends::check_action(&self.session, action, &earlier)?;
            if now != made || generation != self.session.generation() {
                let is_one_act = matches!(**action, Action::Ask(_) | Action::Act(_) | Action::Set(_));
                // A slider that returns to its first value leaves the run as it was.
                let is_undone = self.done.last() == Some(&now);
                if let Some(shown) = shown.filter(|_| is_one_act && !is_undone) {
                    shown.check_skipped_work(&self.session)?;
                }
                self.note(action, made);
            }
        } else if ends_comparison {
            prop_assert_eq!(now.versus, None, "a touch returns to the run");
            self.note(&Action::EndComparison, made);
        } else if matches!(intent, Intent::Undo) {
            let wanted = self.done.pop();
            prop_assert!(
                wanted.as_ref().is_some_and(|wanted| wanted.file == now.file),
                "Undo has the ring of before"
            );
            prop_assert_eq!(
                Some((now.acts, now.versus)),
                wanted.map(|it| (it.acts, it.versus)),
                "Undo takes back one action"
            );
            self.moving = None;
        } else {
            // The opening sends its get, and a task its later actions, as the clock moves on.
            let may_add = matches!(intent, Intent::Seek(_)) && now.acts.starts_with(&made.acts);
            prop_assert!(
                now.file == made.file && (now.acts == made.acts || may_add),
                "only actions change the run"
            );
            let has_moved_on =
                matches!(intent, Intent::Seek(seek) if *seek != Seek::Pause) && made.versus.is_none();
            self.moving
                .take_if(|_| has_moved_on || before.bookmark.is_workbench != self.session.is_workbench());
        }
        if matches!(intent, Intent::Touch(_)) {
            prop_assert_ne!(
                self.session.picked_view(),
                Some(StageView::WHAT_IF),
                "a touch returns to the run"
            );
        }
        prop_assert!(self.session.is_workbench() || self.session.sender() == Sender::default());
        ends::check_no_specks(&self.session)?;
        self.check_subject()
    }

    #[expect(clippy::wildcard_enum_match_arm, reason = "the other actions are buttons")]
    fn note(&mut self, action: &Action, before: Made) {
        let control = match action {
            Action::Set(Setting::Quorum(which, _)) => Some(which.name().to_owned()),
            Action::Set(_) => Some("sloppy".to_owned()),
            Action::Ring(RingChange::Move(what, _)) => Some(format!("{what:?}")),
            Action::Ring(_) => Some("tokens".to_owned()),
            Action::Tune(..) => Some("challenge".to_owned()),
            _ => None,
        };
        if control.is_none() || control != self.moving {
            self.done.push(before);
        }
        self.moving = control;
    }

    #[expect(clippy::wildcard_enum_match_arm, reason = "the other actions have no rule of their own")]
    fn check_action(&self, action: &Action, before: &Seen) -> TestCaseResult {
        let session = &self.session;
        let run = session.recording();
        match action {
            Action::Ask(_) => {
                let Some(Placed { act: Act::Operation(request), after, .. }) = run.acts().last() else {
                    return Err(TestCaseError::fail("the request is the last action"));
                };
                // A scenario's own step may change the settings while the last action plays out.
                let is_scripted = run.scenario().steps.iter().any(|step| matches!(step.act, Act::Set(_)));
                let used = run.snapshot(*after).config;
                let shown = Config { versions: used.versions, ..before.controls.clone() };
                prop_assert!(
                    used == shown || is_scripted,
                    "a request uses what the controls show: {used:?}, not {shown:?}"
                );
                prop_assert_eq!(request.key.as_str(), &before.typed_key);
                prop_assert_eq!(
                    run.trace().op_named(&request.id).and_then(|op| op.level),
                    session.sender().level
                );
                let is_blind =
                    request.kind.clone().context_mut().is_some_and(|context| *context == Carried::Nothing);
                prop_assert!(!is_blind || session.sender().is_blind);
            }
            Action::Set(Setting::Quorum(which, to)) => {
                let [value, most] = which.slider(&session.shown_config(), run.setup());
                prop_assert_eq!(value, (*to).min(most), "a slider stays where it was released");
            }
            Action::StartOver if session.challenge().is_some() => prop_assert!(session.design().is_none()),
            Action::StartOver => {
                prop_assert!(
                    *run.file() == self.opened && run.acts().is_empty(),
                    "Start over gives the scenario as opened"
                );
                prop_assert!(
                    session.picked_view().is_none()
                        && session.comparison().is_none()
                        && !session.shows_guarantees()
                );
                let key = if session.is_workbench() { &before.typed_key } else { session.first_key() };
                prop_assert_eq!((session.key(), session.answers().all().count()), (key, 0));
            }
            _ => {}
        }
        Ok(())
    }

    /// No action changes the playground's tab, unless that tab does not show the run.
    fn check_tab(&self, action: &Action, before: &Seen) -> TestCaseResult {
        let leads_to_run = matches!(action, Action::RunTraffic(_)) && before.view != "ring"
            || before.view == "quorum" && matches!(action, Action::Experiment(..) | Action::Compare(_));
        if self.session.keeps_tab()
            && self.session.set_aside().is_none()
            && !leads_to_run
            && !matches!(action, Action::StartOver)
        {
            prop_assert_eq!(Seen::of(&self.session).view, before.view, "no action changes the tab");
        }
        Ok(())
    }

    /// Caption and picture have one subject: the ring marks the replicas of the key that the caption is about.
    fn check_subject(&self) -> TestCaseResult {
        let session = &self.session;
        let seen = Seen::of(session);
        if seen.view != "ring"
            || session.comparison().is_some()
            || session.is_sketching()
            || session.lesson().is_some()
        {
            return Ok(());
        }
        let Some(key) = &seen.shown_key else { return Ok(()) };
        if seen.caption.contains(" lives on ") {
            prop_assert!(key.as_str() == seen.typed_key && seen.caption.contains(key.as_str()), "{seen:?}");
        } else if ["The put ", "The get "].iter().any(|request| seen.caption.starts_with(request)) {
            let asked =
                session.scene(&Selection::default(), |scene| scene.view().op().map(|op| op.key.clone()));
            prop_assert_eq!(asked.as_ref(), Some(key), "{}", seen.caption);
        }
        Ok(())
    }

    /// A reload shows what was left, with its key.
    fn reloaded(&self) -> Result<Session, TestCaseError> {
        let session = &self.session;
        let again = open(&session.bookmark(), session.past(usize::MAX));
        prop_assert_eq!(
            again.recording().digest_at(session.position()),
            session.recording().digest_at(session.position())
        );
        if !session.playing() {
            prop_assert_eq!(Seen::of(&again), Seen::of(session), "a reload shows what was left");
        }
        Ok(again)
    }
}
