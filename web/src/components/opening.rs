//! The page's URL: what it asks to open, and keeping it in step with what is shown.

use crate::handle::Handle;
use crate::hooks::{STILL, is_revisited, media};
use crate::scenarios;
use crate::state::route::{Look, Route, clipped};
use crate::state::visit::Visit;
use crate::state::{Depth, Mode, Screen, Ui, UiAction};
use ringside_player::Session;
use ringside_player::clock::Speed;
use ringside_scene::StageView;
use ringside_scene::markdown::plain;
use ringside_sim::scenario::PLAYGROUND;
use ringside_sim::share::link::{FileLink, Place};
use ringside_sim::{Placed, ScenarioFile};
use std::cell::{Cell, RefCell};
use std::rc::Rc;
use wasm_bindgen::JsCast;
use web_sys::HashChangeEvent;
use yew::prelude::*;

thread_local! {
    /// While a [`Screen`] is shown, the fragment from which the visitor came. Going back there keeps the run.
    static BEHIND: RefCell<Option<String>> = RefCell::default();
    /// The fragment that opened the run on the page.
    static OPENED: RefCell<String> = RefCell::default();
    /// Whether the next fragment returns to a kept run, although its history entry is new.
    static RETURNS: Cell<bool> = Cell::default();
}

/// The initial session and UI state: those of the saved visit, or what the URL asks for.
pub(super) fn first(visit: Option<Visit>) -> (Handle, Ui) {
    OPENED.set(Some(fragment()).filter(|now| Screen::at(now).is_none()).unwrap_or_default());
    let opening = visit.as_ref().map_or_else(Opening::of_link, Opening::again);
    let handle = Handle::with_acts(opening.name.clone(), opening.scenario.clone(), opening.acts.clone());
    handle.change(|session| opening.finish(session));
    (handle, Ui { screen: Screen::at(&fragment()), ..opening.ui(visit) })
}

/// Opens what the URL asks for after a `hashchange`.
pub(super) fn follow(change: &Event, handle: &Handle, ui: &UseReducerDispatcher<Ui>) {
    let now = fragment();
    ui.dispatch(UiAction::Screen(Screen::at(&now)));
    if Screen::at(&now).is_some() {
        let old = change.dyn_ref::<HashChangeEvent>().map(HashChangeEvent::old_url).unwrap_or_default();
        let old = old.find('#').map_or("", |hash| &old[hash..]);
        if Screen::at(old).is_none() {
            BEHIND.set(Some(old.to_owned()));
        }
        return handle.change(Session::pause);
    }
    let is_traversal = change.has_type::<HashChangeEvent>() && is_revisited();
    let is_same_run = Route::is_same_run(&OPENED.replace(now.clone()), &now);
    let returns = RETURNS.take();
    if BEHIND.take() == Some(now) && !is_traversal && !returns {
        return;
    }
    let opening = Opening::of_link();
    let stays = is_traversal && is_same_run;
    if !stays {
        ui.dispatch(UiAction::Opened(opening.name.clone()));
    }
    ui.dispatch(UiAction::Depth(opening.look.depth));
    ui.dispatch(if opening.look.guarantees {
        UiAction::Guarantees
    } else {
        UiAction::View(opening.look.view)
    });
    if stays || (is_traversal || returns) && handle.resume(opening.name.as_deref(), &opening.scenario) {
        return;
    }
    let (name, scenario, acts) = (opening.name.clone(), opening.scenario.clone(), opening.acts.clone());
    handle.open_with(name, scenario, acts, Box::new(move |session| opening.finish(session)));
}

/// Goes to the playground, with the run that was left there.
pub(super) fn return_to_playground() {
    RETURNS.set(true);
    go_to(PLAYGROUND, Depth::Story);
}

/// Copies the current history entry, so that Back returns to it after the layout has changed.
pub(super) fn add_history_entry() {
    if let Some(history) = web_sys::window().and_then(|window| window.history().ok()) {
        // Where a page may not do this, such as in a sandboxed frame, Back leaves the page.
        let _ = history.push_state(&history.state().unwrap_or_default(), "");
    }
}

/// The fragment that opens a built-in scenario.
pub(super) fn link(name: &str, depth: Depth) -> String {
    Look::named(depth, None).written("", Some(name))
}

/// Opens a built-in scenario, as a link to it would.
pub(super) fn go_to(name: &str, depth: Depth) {
    let (Some(window), to) = (web_sys::window(), link(name, depth)) else { return };
    // Neither call fails for our own fragment. Setting the current fragment fires no `hashchange`, so dispatch one.
    if fragment() != to {
        let _ = window.location().set_hash(&to);
    } else if let Ok(event) = Event::new("hashchange") {
        let _ = window.dispatch_event(&event);
    }
}

/// Goes to a screen.
pub(super) fn show(screen: Screen) {
    if let Some(window) = web_sys::window() {
        // This does not fail with a fragment of our own.
        let _ = window.location().set_hash(screen.fragment());
    }
}

/// Writes the run's [`Look`] into the URL, without opening anything or adding a history entry.
pub(super) fn remember(look: Look, name: Option<&str>) {
    let history = web_sys::window().and_then(|window| window.history().ok());
    let left_screen = Screen::at(&fragment()).is_some();
    let fragment = if left_screen { BEHIND.take().unwrap_or_default() } else { fragment() };
    let route = Route::parse(&fragment);
    let said = Look::named(route.depth, route.view.as_deref());
    if let Some(history) = history.filter(|_| left_screen || said != look) {
        // Where a page may not do this, such as in a sandboxed frame, the URL stays as it is.
        let _ = history.replace_state_with_url(
            &history.state().unwrap_or_default(),
            "",
            Some(&look.written(&fragment, name)),
        );
    }
}

fn fragment() -> String {
    web_sys::window().and_then(|window| window.location().hash().ok()).unwrap_or_default()
}

/// What the page's URL asks for.
struct Opening {
    /// The built-in scenario's name; `None` where the link carries a scenario of its own.
    name: Option<String>,
    scenario: ScenarioFile,
    acts: Vec<Placed>,
    place: Option<Place>,
    /// The step of its lesson, from 1.
    stop: Option<usize>,
    look: Look,
    versus: Option<String>,
    tune: Option<String>,
    notice: Option<String>,
    /// The manual speed; `None` for the automatic pace.
    speed: Option<Speed>,
}

impl Opening {
    fn of_link() -> Self {
        let fragment = fragment();
        Self::asked(if Screen::at(&fragment).is_some() { "" } else { &fragment })
    }

    /// Opens what a link asks for. Where that fails, it opens something else and says so in the notice.
    fn asked(fragment: &str) -> Self {
        let Route { scenario, link, at, stop, depth, view, versus, tune, mut notice } =
            Route::parse(fragment);
        let (speed, look) = (None, Look::named(depth, view.as_deref()));
        if let Some(name) = view.filter(|_| look.view.is_none() && !look.guarantees) {
            notice.get_or_insert(format!(
                "There is no view “{}”. The views are: {}.",
                clipped(&name),
                StageView::names()
            ));
        }
        let place = at.map(Place::Moment);
        if let Some(link) = link {
            let FileLink { name, file: scenario, acts, place: carried, .. } = *link;
            return Self {
                name,
                scenario,
                acts,
                place: place.or(carried),
                stop,
                look,
                versus,
                tune,
                notice,
                speed,
            };
        }
        let named = scenario.as_deref().unwrap_or(PLAYGROUND);
        let (name, scenario) = match scenarios::open(named) {
            Some(scenario) => (named, scenario),
            None => {
                notice = Some(format!("There is no scenario “{}”; this is the sandbox.", clipped(named)));
                ("sandbox", scenarios::open("sandbox").unwrap_or_else(scenarios::empty))
            }
        };
        Self {
            name: Some(name.to_owned()),
            scenario,
            acts: Vec::new(),
            place,
            stop,
            look,
            versus,
            tune,
            notice,
            speed,
        }
    }

    /// The run of a saved visit. If this release cannot open it, for example because its scenario has changed, the page opens what the URL
    /// asks for.
    fn again(visit: &Visit) -> Self {
        let kept = Self::asked(&visit.run);
        if kept.notice.is_none() {
            return Self { speed: visit.speed, ..kept };
        }
        let notice = Some("Ringside has changed, and cannot open the run that was here before.".to_owned());
        Self { notice, ..Self::of_link() }
    }

    /// The initial UI state, with the choices of the saved visit.
    fn ui(&self, visit: Option<Visit>) -> Ui {
        let opened = UiAction::Opened(self.name.clone());
        let ui = match visit.map(|visit| visit.ui) {
            Some(ui) if self.notice.is_none() => ui,
            // A selection made in another run means nothing in this one.
            ui => Rc::unwrap_or_clone(Rc::new(ui.unwrap_or_default()).reduce(opened)),
        };
        Ui {
            scenario: self.name.clone(),
            depth: self.look.depth,
            view: self.look.view.or(ui.view),
            guarantees: self.look.guarantees,
            ..ui
        }
    }

    /// Once its scenario is open, goes to the moment that the link asks for and shows the notice.
    fn finish(&self, session: &mut Session) {
        let mistake = self.tune.as_ref().and_then(|tune| session.tune_all(tune).err());
        let go = |session: &mut Session| match self.place {
            Some(Place::Moment(at)) => session.go_to_time(at),
            Some(Place::Event(position)) => session.go_to_event(position),
            None if let Some(stop) = self.stop => session.resume_lesson(stop - 1),
            None if scenarios::is_playground(self.name.as_deref()) && session.comparison().is_none() => {
                // A notice would be gone with the first step.
                session.begin_opening(media(STILL) || self.notice.is_some());
            }
            None if self.look.depth == Depth::Story && self.acts.is_empty() && self.versus.is_none() => {
                session.show_attempt();
            }
            None => {}
        };
        go(session);
        if let Some(versus) = self.versus.as_ref().filter(|_| !self.look.guarantees) {
            Handle::compare_now(session, scenarios::origin(self.name.as_deref(), session), Some(versus));
            if session.comparison().is_some() {
                go(session);
            }
        }
        session.set_speed(self.speed);
        let mistake = mistake.map(|why| format!("The settings of this link cannot be used: {why}."));
        if let Some(notice) = self.notice.as_ref().or(mistake.as_ref()) {
            session.warn(notice);
        }
    }
}

/// The window's title for an area of the page, with the scenario's title.
pub(super) fn title(mode: Mode, scenario: &str) -> String {
    let scenario = plain(scenario);
    let about = if scenario.is_empty() { "a seat at the ring" } else { &scenario };
    match mode {
        Mode::Screen(Screen::Lessons) => "Ringside: Lessons".to_owned(),
        Mode::Screen(Screen::Recap) => "Ringside: Recap".to_owned(),
        Mode::Screen(Screen::Editor) => "Ringside: Editor".to_owned(),
        Mode::Workbench => format!("Ringside: {about} (Workbench)"),
        Mode::Playground | Mode::Lesson | Mode::Challenge | Mode::Lecture => format!("Ringside: {about}"),
    }
}
