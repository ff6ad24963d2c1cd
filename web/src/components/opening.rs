//! The page's URL: what it asks to open, and keeping it in step with what is shown.

use crate::handle::{Handle, is_of};
use crate::hooks::{Page, STILL, is_revisited, media};
use crate::scenarios;
use crate::state::navigation::{Arrival, Entry, Navigation, is_aside};
use crate::state::route::{Look, Route};
use crate::state::visit::Visit;
use crate::state::{Depth, Mode, Screen, Ui, UiAction, alias, lesson_link, share};
use ringside_player::{Bookmark, Intent, Past, Seek, Session};
use ringside_scene::markdown::plain;
use ringside_sim::ScenarioFile;
use ringside_sim::scenario::PLAYGROUND;
use std::cell::RefCell;
use std::rc::Rc;
use wasm_bindgen::JsCast;
use web_sys::HashChangeEvent;
use yew::prelude::*;

/// The initial routing state, from the URL with which the page has loaded.
pub(super) fn first_navigation() -> Navigation {
    Navigation::at(&fragment())
}

/// The initial session and UI state: those of the saved visit, or what the URL asks for.
pub(super) fn first(saved: Option<(Visit, Option<Visit>)>) -> (Handle, Ui) {
    let (mut visit, left) = saved.unzip();
    let resumed = visit.as_mut().and_then(Visit::session);
    let is_lost = visit.is_some() && resumed.is_none();
    // In a lesson that the URL names, release 0.1 has saved only the run that the visitor had left for it.
    let covers_saved_run = resumed.as_ref().is_some_and(|(session, _)| {
        lesson_link::is_asked(&fragment()) && session.name() != asked().0.link.name.as_deref()
    });
    let (session, intents) = resumed.unwrap_or_else(|| {
        let (bookmark, notice) = asked();
        let lost =
            is_lost.then(|| "Ringside has changed, and cannot open the run that was here before.".to_owned());
        let session = Session::of_bookmark(&bookmark, Past::default());
        (
            session,
            [Intent::Resume(Box::new(bookmark))]
                .into_iter()
                .chain(lost.or(notice).map(Intent::Warn))
                .collect(),
        )
    });
    let handle = Handle::new(session);
    handle.keep_still(media(STILL));
    if let Some((session, intents)) = left.flatten().and_then(|mut left| left.session()) {
        handle.keep(session, intents);
    }
    intents.into_iter().for_each(|intent| handle.send(intent));
    if covers_saved_run {
        open_asked(&handle);
    }
    let mut ui = visit.map(|visit| visit.ui).unwrap_or_default();
    if is_lost || covers_saved_run {
        // A selection made in another run means nothing in this one.
        ui = Rc::unwrap_or_clone(Rc::new(ui).reduce(UiAction::Opened));
    }
    (handle, Ui { screen: Screen::at(&fragment()), ..ui })
}

/// Opens what the URL asks for after a `hashchange`.
pub(super) fn follow(
    change: &Event,
    handle: &Handle,
    ui: &UseReducerDispatcher<Ui>,
    navigation: &RefCell<Navigation>,
) {
    let now = fragment();
    ui.dispatch(UiAction::Screen(Screen::at(&now)));
    if is_aside(&now) {
        let old = change.dyn_ref::<HashChangeEvent>().map(HashChangeEvent::old_url);
        if let Some(old) = old {
            navigation
                .borrow_mut()
                .step_aside(&alias::resolved(old.find('#').map_or("", |hash| &old[hash..])));
        }
        return handle.send(Seek::Pause);
    }
    let is_traversal = change.has_type::<HashChangeEvent>() && is_revisited();
    let entry = if is_traversal { Entry::Revisited } else { Entry::New };
    let arrival = navigation.borrow_mut().arrive(&now, entry);
    if arrival == Arrival::RunBehind {
        return;
    }
    let (bookmark, _) = asked();
    if arrival == Arrival::SameRun {
        show_depth(handle, ui, Depth::of(bookmark.is_workbench));
        if !bookmark.shows_guarantees {
            return handle.send(Intent::View(bookmark.view));
        }
        handle.send(Intent::Guarantees);
        return handle.send(Intent::Writers(bookmark.writers.unwrap_or(1)));
    }
    ui.dispatch(UiAction::Opened);
    if !(arrival == Arrival::KeptRun && handle.resume(&bookmark)) {
        open_asked(handle);
    }
}

/// Opens a new run of what the URL asks for.
fn open_asked(handle: &Handle) {
    let (bookmark, notice) = asked();
    handle.open(bookmark);
    notice.into_iter().for_each(|notice| handle.send(Intent::Warn(notice)));
}

/// Writes a lesson's step and choices into the URL, if that has opened the lesson in this form.
pub(super) fn follow_lesson(navigation: &mut Navigation, to: &str) {
    if lesson_link::is_asked(&fragment()) {
        replace_fragment(to);
        navigation.rename(to);
    }
}

/// Switches to the simple layout or the workbench with the current run. A screen that covers the run is closed.
pub(super) fn show_own_run(page: &Page, depth: Depth) {
    if page.ui.screen.is_some() || page.depth() != depth {
        add_history_entry();
    }
    page.dispatch(UiAction::Screen(None));
    show_depth(&page.handle, &page.ui.dispatcher(), depth);
}

/// Goes to the workbench, with the current run. From the playground, it returns to the visitor's own file, if that was left for it.
pub(super) fn show_workbench(page: &Page) {
    let own_file = page.navigation.borrow().own_file().map(str::to_owned);
    match own_file.filter(|_| page.session().is_preloaded()) {
        Some(fragment) => {
            page.navigation.borrow_mut().expect_return();
            go_to_fragment(
                &Look { depth: Depth::Explore, ..Route::parse(&fragment).look() }.written(&fragment, None),
            );
        }
        None => show_own_run(page, Depth::Explore),
    }
}

/// Opens a scenario that is not built in. Back returns to the run before it.
pub(super) fn open_file(page: &Page, file: ScenarioFile) {
    add_history_entry();
    page.dispatch(UiAction::Opened);
    page.handle.open_file(file);
}

/// Goes to the playground. The current run stays if it is the playground's own scenario; otherwise the run that the visitor left
/// in the playground is restored.
pub(super) fn show_playground(page: &Page) {
    if page.session().is_preloaded() {
        show_own_run(page, Depth::Story);
    } else {
        page.navigation.borrow_mut().expect_return();
        go_to(PLAYGROUND, Depth::Story);
    }
}

/// Enters or leaves the workbench, with the same run.
fn show_depth(handle: &Handle, ui: &UseReducerDispatcher<Ui>, depth: Depth) {
    let leaves = depth == Depth::Story && handle.read().is_workbench();
    if leaves {
        // Clear the selection and the picked view: outside the workbench, no control clears the selection or,
        // in a lesson, the view.
        ui.dispatch(UiAction::NewRun);
        handle.send(Intent::View(None));
    }
    handle.send(Intent::Workbench(depth == Depth::Explore));
}

/// Copies the current history entry, so that Back returns to it after the layout has changed.
fn add_history_entry() {
    if let Some(history) = web_sys::window().and_then(|window| window.history().ok()) {
        // Where a page may not do this, such as in a sandboxed frame, Back leaves the page.
        let _ = history.push_state(&history.state().unwrap_or_default(), "");
    }
}

/// The fragment that opens a built-in scenario.
pub(super) fn link(name: &str, depth: Depth) -> String {
    if depth == Depth::Story && scenarios::stops(name) > 0 {
        return lesson_link::to(name);
    }
    Look::named(depth, None).written("", Some(name))
}

/// Opens a built-in scenario, as a link to it would.
pub(super) fn go_to(name: &str, depth: Depth) {
    go_to_fragment(&link(name, depth));
}

/// Opens a fragment of the page's own, as a link to it would.
pub(super) fn go_to_fragment(to: &str) {
    let Some(window) = web_sys::window() else { return };
    // Neither call fails for our own fragment. Setting the current fragment fires no `hashchange`, so dispatch one.
    if fragment() != to {
        let _ = window.location().set_hash(&alias::concealed(to));
    } else if let Ok(event) = Event::new("hashchange") {
        let _ = window.dispatch_event(&event);
    }
}

/// Goes to a screen.
pub(super) fn show(screen: Screen) {
    if let Some(window) = web_sys::window() {
        // Setting the hash does not fail for the page's own fragments.
        let _ = window.location().set_hash(screen.fragment());
    }
}

/// Writes the session's scenario and [`Look`] into the URL, without opening anything or adding a history entry.
pub(super) fn remember(navigation: &mut Navigation, session: &Session) {
    let look = Look::of(session);
    let has_returned = is_aside(&fragment());
    let mut fragment = if has_returned { navigation.take_behind() } else { fragment() };
    let (named, _) = Route::parse(&fragment).bookmark();
    let is_other = !is_of(session, &named.link);
    if is_other {
        fragment = share::unsolved(session);
        alias::assign(&fragment);
    }
    if has_returned || is_other || Look::of_bookmark(&named) != look {
        fragment = look.written(&fragment, session.name());
        replace_fragment(&fragment);
    }
    if is_other {
        navigation.rename(&fragment);
    }
    // A counterexample stands in for the visitor's run, and does not replace it.
    if session.set_aside().is_none() && (session.name().is_none() || session.is_workbench()) {
        navigation.keep_own_file(session.name().is_none().then_some(fragment));
    }
}

/// Writes a fragment into the URL, without opening anything or adding a history entry.
fn replace_fragment(fragment: &str) {
    let url = alias::concealed(fragment);
    if let Some(history) = web_sys::window().and_then(|window| window.history().ok()) {
        // Where a page may not do this, such as in a sandboxed frame, the URL stays as it is.
        let _ = history.replace_state_with_url(&history.state().unwrap_or_default(), "", Some(&url));
    }
}

/// The fragment of the page's URL, with the link of its alias.
fn fragment() -> String {
    alias::resolved(&web_sys::window().and_then(|window| window.location().hash().ok()).unwrap_or_default())
}

/// What the page's URL asks for, and a notice about what of that cannot be opened.
fn asked() -> (Bookmark, Option<String>) {
    let fragment = fragment();
    Route::parse(if is_aside(&fragment) { "" } else { &fragment }).bookmark()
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
        Mode::Playground | Mode::Lesson | Mode::Challenge | Mode::Lecture => {
            format!("Ringside: {about}")
        }
    }
}
