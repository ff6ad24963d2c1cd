//! The context that every component needs: the session, its revision, the page's own state.

use crate::handle::{Handle, Revisions};
use crate::paint::Stage;
use crate::scenarios;
use crate::state::{Depth, Mode, Ui, UiAction};
use ringside_player::Session;
use ringside_scene::{Palette, Scene, Selection, StageView, Thing, View};

use std::cell::Ref;
use std::rc::Rc;
use yew::prelude::*;

/// The context of all components; a new one with each revision.
#[derive(Clone)]
pub(crate) struct Page {
    /// The session.
    pub(crate) handle: Handle,
    /// For each turn, the revision of the session that its panels show.
    pub(crate) revisions: Revisions,
    /// The page's own state.
    pub(crate) ui: UseReducerHandle<Ui>,
    /// The colours in force.
    pub(crate) palette: Palette,
    /// The pictures that the frame loop paints.
    pub(crate) stage: Rc<Stage>,
}

impl PartialEq for Page {
    fn eq(&self, other: &Self) -> bool {
        self.handle == other.handle
            && self.revisions == other.revisions
            && self.ui == other.ui
            && self.palette == other.palette
    }
}

impl Page {
    /// The colours of the page's drawings: its palette, with the author's colours of nodes.
    pub(crate) fn inks(&self) -> ringside_scene::Inks {
        self.with_view(|view| ringside_scene::Inks::of_nodes(view.recording.file(), self.palette))
    }

    /// Borrows the session.
    pub(crate) fn session(&self) -> Ref<'_, Session> {
        self.handle.read()
    }

    /// Changes the page's own state.
    pub(crate) fn dispatch(&self, action: UiAction) {
        self.ui.dispatch(action);
    }

    /// A callback that changes the session.
    pub(crate) fn on<E: 'static>(&self, change: impl Fn(&mut Session) + 'static) -> Callback<E> {
        let handle = self.handle.clone();
        Callback::from(move |_| handle.change(&change))
    }

    /// A callback that performs a manual action.
    pub(crate) fn does<E: 'static>(&self, act: impl Fn(&mut Session) + 'static) -> Callback<E> {
        let (handle, act) = (self.handle.clone(), Rc::new(act));
        Callback::from(move |_| {
            let act = Rc::clone(&act);
            handle.act(move |session| act(session));
        })
    }

    /// Calls `look` with the view at the clock's position.
    pub(crate) fn with_view<T>(&self, look: impl FnOnce(&View<'_>) -> T) -> T {
        self.with_scene(|scene| look(scene.view()))
    }

    /// Calls `look` with the scene at the clock's position: the view and what is being narrated.
    pub(crate) fn with_scene<T>(&self, look: impl FnOnce(&Scene<'_>) -> T) -> T {
        self.session().scene(&self.selection(), look)
    }

    /// As [`Page::with_scene`], laid out as on the stage.
    pub(crate) fn with_staged_scene<T>(&self, look: impl FnOnce(&Scene<'_>) -> T) -> T {
        self.with_scene(|scene| look(&scene.presented(self.stage.presentation())))
    }

    /// The view that the visitor has asked for, with a tab or a slider.
    pub(crate) fn picked(&self) -> Option<StageView> {
        if self.shows_what_if() { Some(StageView::WHAT_IF) } else { self.ui.view }
    }

    /// Whether the ring shows the worst case for the settings instead of the run.
    pub(crate) fn shows_what_if(&self) -> bool {
        self.handle.is_what_if()
            && self.mode() == Mode::Playground
            && !self.ui.guarantees
            && self.ui.view.is_none_or(|view| view == StageView::RING)
    }

    /// Whether the stage shows the worst case for the settings, on the ring or in the Quorum view.
    pub(crate) fn shows_worst_case(&self) -> bool {
        self.shows_what_if() || self.ui.view == Some(StageView::QUORUM)
    }

    /// The page's own state as links, embeds and the saved visit keep it. They know the worst case only as the Quorum view.
    pub(crate) fn shared_ui(&self) -> Ui {
        Ui { view: self.picked().map(StageView::shared), ..(*self.ui).clone() }
    }

    /// The view on the stage: the visitor's pick, or else that of the story.
    pub(crate) fn view(&self) -> StageView {
        let compared = || self.session().pair(|pair| pair.best_view());
        self.picked().or_else(compared).unwrap_or_else(|| self.with_scene(|scene| scene.best_view()))
    }

    /// Whether the stage shows a comparison.
    pub(crate) fn compares(&self) -> bool {
        self.session().comparison().is_some()
    }

    /// Whether steps go by exact events, as in the workbench, instead of following the story.
    pub(crate) fn steps_by_events(&self) -> bool {
        self.mode() == Mode::Workbench && !self.compares()
    }

    /// One step. A `large` one by events takes the next larger unit.
    pub(crate) fn step(&self, forward: bool, large: bool) {
        let (by_events, origin) = (self.steps_by_events(), self.origin());
        // At the end of the run, a step moves nothing.
        self.handle.end_what_if();
        let unit = if large { self.ui.unit.larger() } else { self.ui.unit };
        self.handle.change(|session| match (by_events, forward) {
            (true, true) => session.step_forward(unit),
            (true, false) => session.step_back(unit),
            (false, _) => session.step_story(forward, origin),
        });
    }

    /// The layout of the page.
    pub(crate) fn mode(&self) -> Mode {
        match self.ui.depth {
            _ if let Some(screen) = self.ui.screen => Mode::Screen(screen),
            _ if self.ui.lecture => Mode::Lecture,
            Depth::Explore => Mode::Workbench,
            Depth::Story if self.session().lesson().is_some() => Mode::Lesson,
            Depth::Story if self.session().challenge().is_some() => Mode::Challenge,
            Depth::Story => Mode::Playground,
        }
    }

    /// Whether the run is the playground's own, whose first steps only preload the store.
    pub(crate) fn is_preloaded(&self) -> bool {
        scenarios::is_playground(self.ui.scenario.as_deref())
    }

    /// The position at which the timeline begins.
    pub(crate) fn origin(&self) -> u64 {
        scenarios::origin(self.ui.scenario.as_deref(), &self.session())
    }

    /// Selects a thing; with a message also its request.
    pub(crate) fn select(&self, thing: Thing) {
        if let Thing::Message(id) = thing {
            let request = self.session().recording().trace().message(id).envelope.message.request();
            if let Some(request) = request {
                self.dispatch(UiAction::Select(Thing::Request(request)));
            }
        }
        self.dispatch(UiAction::Select(thing));
    }

    /// Selects a thing that was pressed on the stage. The playground has one at a time, and pauses so that it stays in its place.
    pub(crate) fn touch(&self, thing: Thing) {
        if self.mode() != Mode::Playground {
            return self.select(thing);
        }
        if matches!(thing, Thing::Message(_)) || self.session().is_touring() {
            self.handle.change(Session::pause);
        }
        self.dispatch(UiAction::Deselect);
        self.dispatch(UiAction::Select(thing));
    }

    /// The selection. If it has no key, it gets the typed key before the first request, and afterwards the key of a task of selecting
    /// nodes.
    pub(crate) fn selection(&self) -> Selection {
        let session = self.session();
        session.complete_selection(session.existing(&self.ui.selection), &self.ui.answers, &self.key())
    }

    /// The key of the next request: the typed one, or else the first that the scenario asks for. Spaces around a typed
    /// key cannot be seen, so they do not belong to it.
    pub(crate) fn key(&self) -> String {
        match &self.ui.key {
            Some(typed) => typed.trim().to_owned(),
            None => self.session().first_key().to_owned(),
        }
    }
}

/// The page context of this component.
#[hook]
pub(crate) fn use_page() -> Page {
    use_context::<Page>().expect("every component stands inside the page")
}
