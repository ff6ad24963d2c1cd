//! The context that every component needs: the session, its revision, the page's own state.

use crate::handle::{Handle, Revisions};
use crate::paint::Stage;
use crate::state::navigation::Navigation;
use crate::state::{Depth, Mode, Ui, UiAction};
use ringside_player::{Intent, Seek, Session};
use ringside_scene::{Palette, Path, Scene, Selection, StageView, Thing, View};

use std::cell::{Ref, RefCell};
use std::rc::Rc;
use yew::prelude::*;

/// The context of all components; a new one with each revision.
#[derive(Clone)]
pub(crate) struct Page {
    /// The session.
    pub(crate) handle: Handle,
    /// For each update turn (see `handle::TURNS`), the session revision that the panels of that turn show.
    pub(crate) revisions: Revisions,
    /// The page's own state.
    pub(crate) ui: UseReducerHandle<Ui>,
    /// The colours in force.
    pub(crate) palette: Palette,
    /// The pictures that the frame loop paints.
    pub(crate) stage: Rc<Stage>,
    /// What routing remembers of earlier URLs. Nothing is drawn from it, so a change renders nothing.
    pub(crate) navigation: Rc<RefCell<Navigation>>,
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

    /// Sends an intent to the session.
    pub(crate) fn send(&self, intent: impl Into<Intent>) {
        self.handle.send(intent);
    }

    /// A callback that sends an intent.
    pub(crate) fn on<E: 'static>(&self, intent: impl Into<Intent>) -> Callback<E> {
        let handle = self.handle.clone();
        let intent: Intent = intent.into();
        Callback::from(move |_| handle.send(intent.clone()))
    }

    /// Sets the status line.
    pub(crate) fn say(&self, status: impl Into<String>) {
        self.send(Intent::Say(status.into()));
    }

    /// Clears the selection, then sends an intent that leads to another run, where the selected request or
    /// message would not exist.
    pub(crate) fn switch_run(&self, intent: impl Into<Intent>) {
        self.dispatch(UiAction::NewRun);
        self.send(intent);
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
        let presentation = self.session().presentation(self.stage.presentation());
        self.with_scene(|scene| look(&scene.presented(presentation)))
    }

    /// Whether the ring's panel shows the worst case for the settings.
    pub(crate) fn shows_what_if(&self) -> bool {
        self.session().picked_view() == Some(StageView::WHAT_IF)
    }

    /// The view on the stage.
    pub(crate) fn view(&self) -> StageView {
        self.session().staged_view(&self.selection())
    }

    /// The path of the request on the stage. While the picture glides, it is that of the step before.
    pub(crate) fn path(&self) -> Option<Path> {
        let held = self.session().departure().map(|from| from.path.clone());
        held.unwrap_or_else(|| self.with_scene(|scene| scene.path_of_subject()))
    }

    /// Whether the stage shows a comparison.
    pub(crate) fn compares(&self) -> bool {
        self.session().comparison().is_some()
    }

    /// Whether the stage shows two runs: the visitor's comparison, or that of a lesson's stop.
    pub(crate) fn shows_two_runs(&self) -> bool {
        self.session().pair(|_| ()).is_some()
    }

    /// Whether steps go by exact events, as in the workbench, instead of following the story.
    pub(crate) fn steps_by_events(&self) -> bool {
        self.mode() == Mode::Workbench && !self.compares() && !self.session().is_close_up()
    }

    /// Steps forward or back once. When stepping by events, `large` uses the next larger unit.
    pub(crate) fn step(&self, forward: bool, large: bool) {
        let unit = self.steps_by_events().then(|| if large { self.ui.unit.larger() } else { self.ui.unit });
        self.send(if forward { Seek::Forward(unit) } else { Seek::Back(unit) });
    }

    /// Plays, or pauses what plays.
    pub(crate) fn play_or_pause(&self) {
        let plays = self.session().playing() || self.session().is_touring();
        self.send(if plays { Seek::Pause } else { Seek::Play });
    }

    /// How much of the page is shown.
    pub(crate) fn depth(&self) -> Depth {
        Depth::of(self.session().is_workbench())
    }

    /// The built-in scenario that is open; `None` for a file of the visitor.
    pub(crate) fn scenario(&self) -> Option<String> {
        self.session().name().map(str::to_owned)
    }

    /// The layout of the page.
    pub(crate) fn mode(&self) -> Mode {
        match self.depth() {
            _ if let Some(screen) = self.ui.screen => Mode::Screen(screen),
            _ if self.ui.lecture => Mode::Lecture,
            Depth::Explore => Mode::Workbench,
            Depth::Story if self.session().lesson().is_some() => Mode::Lesson,
            Depth::Story if self.session().challenge().is_some() => Mode::Challenge,
            Depth::Story => Mode::Playground,
        }
    }

    /// Points at a thing, or at nothing any more.
    pub(crate) fn hover(&self, thing: Option<Thing>) {
        if thing != self.ui.selection.hover {
            self.dispatch(UiAction::Hover(thing));
        }
    }

    /// Selects a thing. Selecting a message also selects the request that it belongs to.
    pub(crate) fn select(&self, thing: Thing) {
        if let Thing::Message(id) = thing {
            let request = self.session().recording().trace().message(id).envelope.message.request();
            if let Some(request) = request {
                self.dispatch(UiAction::Select(Thing::Request(request)));
            }
        }
        self.dispatch(UiAction::Select(thing));
    }

    /// Selects a thing that was pressed on the stage.
    /// The playground selects one thing at a time, and pauses for a message, so that the message stays in place.
    pub(crate) fn touch(&self, thing: Thing) {
        let node = if let Thing::Node(node) = thing { Some(node) } else { None };
        let is_choice =
            self.session().tuning().is_some() || node.is_some() && self.session().chosen_side().is_some();
        self.send(Intent::Touch(node));
        if self.mode() == Mode::Playground {
            self.dispatch(UiAction::Deselect);
            match thing {
                Thing::Key(key) => self.send(Intent::TypeKey(key.as_str().to_owned())),
                Thing::Message(_) => {
                    self.send(Seek::Pause);
                    self.dispatch(UiAction::Select(thing));
                }
                Thing::Node(_) | Thing::Request(_) => self.dispatch(UiAction::Select(thing)),
            }
        } else if !is_choice {
            self.select(thing);
        }
    }

    /// The selection to draw with.
    pub(crate) fn selection(&self) -> Selection {
        self.session().selection(&self.ui.selection)
    }

    /// The key of the next request.
    pub(crate) fn key(&self) -> String {
        self.session().key().to_owned()
    }
}

/// The page context of this component.
#[hook]
pub(crate) fn use_page() -> Page {
    use_context::<Page>().expect("every component stands inside the page")
}
