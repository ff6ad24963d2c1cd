//! The tabs that choose the stage's view, and the buttons beside them.

use crate::components::layout::{Width, use_width};
use crate::components::widgets::tabs::{PANEL, TabList, id};
use crate::components::{guarantees, scrolling};
use crate::hooks::{Page, use_page};
use crate::state::Mode;
use ringside_player::{Action, Intent};
use ringside_scene::StageView;
use web_sys::Element;
use yew::prelude::*;

const LABEL: &str = "View";

#[function_component]
pub(crate) fn ViewTabs() -> Html {
    let page = use_page();
    let width = use_width();
    let shows_more = use_state_eq(|| false);
    if !has_tabs(&page) {
        return Html::default();
    }
    let shown = page.view();
    let is_folded = page.mode() == Mode::Playground && !*shows_more;
    let offered = |view: &StageView| {
        let is_common = [StageView::RING, StageView::QUORUM, StageView::SEQUENCE].contains(view);
        let session = page.session();
        let has_charts = || session.recording().load_period(session.position()).is_some();
        let has_tab = view.has_tab(session.recording().setup()) || *view == StageView::CHARTS && has_charts();
        *view == shown || (is_common || !is_folded) && has_tab
    };
    let views: Vec<StageView> = StageView::ALL.iter().copied().filter(offered).collect();
    let has_guarantees =
        !is_folded || page.session().shows_guarantees() || page.session().set_aside().is_some();
    let names: Vec<_> =
        views.iter().map(|view| view.title()).chain(has_guarantees.then_some(guarantees::TITLE)).collect();
    let last = views.len();
    let open =
        views.iter().position(|view| *view == shown && !page.session().shows_guarantees()).unwrap_or(last);
    let chooser = page.clone();
    let choose = Callback::from(move |at: usize| {
        scrolling::show_picture();
        match views.get(at) {
            Some(view) => chooser.send(Intent::View(Some(*view))),
            None => guarantees::open(&chooser),
        }
    });
    // Several rows of tabs would part a narrow window's picture from its controls, so a click on one folds them. An arrow key
    // does not, since it may only be passing a tab.
    let unfolded = shows_more.setter();
    let onclick = move |event: MouseEvent| {
        let is_on_tab =
            event.target_dyn_into::<Element>().is_some_and(|it| it.matches("[role=tab]") == Ok(true));
        if width == Width::Narrow && is_on_tab {
            unfolded.set(false);
        }
    };
    html! {
        <div class="views" {onclick}>
            <TabList label={LABEL} {names} {open} choose={choose.clone()}/>
            if page.mode() == Mode::Playground {
                <button type="button" class="more-views" aria-label="More views" aria-expanded={shows_more.to_string()}
                    onclick={move |_| shows_more.set(!*shows_more)}>{ "More" }</button>
            }
            if page.session().set_aside().is_some() {
                <button type="button" class="follow primary" onclick={choose.reform(move |_| last)}>{ "Back to your run" }</button>
            } else if page.compares() && page.mode() == Mode::Playground {
                // A narrow window has this button beside the caption.
                if width != Width::Narrow {
                    <button type="button" class="follow" onclick={page.on(Action::EndComparison)}>{ "Back to your run" }</button>
                }
            } else if page.session().chosen_view().is_some() && !page.session().keeps_tab() {
                <button type="button" class="follow" title="Let the stage follow what is being narrated"
                    onclick={page.on(Intent::View(None))}>{ "Follow" }</button>
            }
        </div>
    }
}

/// The id of the element that the tabs control.
pub(super) fn panel_id() -> String {
    id(LABEL, PANEL)
}

/// The id of the open tab; `None` if the page has no tabs.
pub(super) fn open_tab(page: &Page) -> Option<String> {
    let title = || if page.session().shows_guarantees() { guarantees::TITLE } else { page.view().title() };
    has_tabs(page).then(|| id(LABEL, title()))
}

/// A lesson and a challenge choose the view themselves, unless a link has named one.
fn has_tabs(page: &Page) -> bool {
    matches!(page.mode(), Mode::Playground | Mode::Workbench)
        || page.session().chosen_view().is_some()
        || page.session().shows_guarantees()
}
