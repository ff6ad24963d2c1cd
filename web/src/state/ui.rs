//! The reducer of the page's own state: its panels, dialogs, preferences and selection.
//! State about the run, such as an open lesson or comparison, belongs to the session.

use super::{ClusterTab, Panel, Screen, Tab, TypedWorkload};
use ringside_core::Key;
use ringside_player::units::Unit;
use ringside_scene::rumour::Rumour;
use ringside_scene::sift::Filter;
use ringside_scene::{Hues, Selection, Thing};
use std::rc::Rc;
use yew::Reducible;

/// Which theme the visitor wants.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) enum ThemeChoice {
    /// Follows the system's theme.
    #[default]
    Auto,
    /// Dark on light.
    Light,
    /// Light on dark.
    Dark,
}

impl ThemeChoice {
    /// All of them, in the order of the list.
    pub(crate) const ALL: [Self; 3] = [Self::Auto, Self::Light, Self::Dark];

    /// Its name on the page, and in `data-theme`.
    pub(crate) const fn name(self) -> &'static str {
        match self {
            Self::Auto => "auto",
            Self::Light => "light",
            Self::Dark => "dark",
        }
    }
}

/// A dialog of the page. Each is modal, so at most one is open.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum OpenDialog {
    /// Keys and terms.
    Help,
    /// The terms alone.
    Glossary,
    /// The link to this run.
    Share,
    /// How to embed this run.
    Embed,
    /// A picture of this moment.
    Picture,
    /// Paste a cluster.
    Paste,
    /// The availability tables of the Datacenters view.
    Survival,
}

/// The page's own state.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Ui {
    /// The things that are selected or pointed at.
    pub(crate) selection: Selection,
    /// The open tab.
    pub(crate) tab: Tab,
    /// The open view of the cluster.
    pub(crate) cluster: ClusterTab,
    /// The panel shown in a window too small for all of them, if one was chosen.
    pub(crate) panel: Option<Panel>,
    /// Whether the event log is folded. `None` until the visitor chooses: it is then folded only during a lesson.
    pub(crate) folded: Option<bool>,
    /// Which events the log shows; `None` while its filter is closed.
    pub(crate) filter: Option<Filter>,
    /// Whether this is a lecture: ring and narration alone, in large type.
    pub(crate) lecture: bool,
    /// What is shown in place of the run.
    pub(crate) screen: Option<Screen>,
    /// The dialog that is open.
    pub(crate) dialog: Option<OpenDialog>,
    /// The theme.
    pub(crate) theme: ThemeChoice,
    /// Which hues distinguish nodes.
    pub(crate) hues: Hues,
    /// How far a step goes.
    pub(crate) unit: Unit,
    /// The value as typed.
    pub(crate) value: String,
    /// The parameters of the workbench's traffic.
    pub(crate) workload: TypedWorkload,
    /// Whether single letters act as shortcuts in the ring and in the sequence diagram.
    pub(crate) letters: bool,
}

/// A change of the page's own state.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum UiAction {
    /// Selects a thing and shows it in the inspector.
    Select(Thing),
    /// Selects nothing.
    Clear,
    /// Selects no node, message or request, and keeps the key.
    Deselect,
    /// Selects the latest request again, whatever was selected before.
    FollowLatest,
    /// Selects a rumour that spreads by gossip, or none.
    Rumour(Option<Rumour>),
    /// Points at something, or at nothing any more.
    Hover(Option<Thing>),
    /// Opens a tab.
    Open(Tab),
    /// Opens a view of the cluster.
    Cluster(ClusterTab),
    /// Opens a panel of a small window.
    Panel(Panel),
    /// Folds the event log away, or unfolds it.
    Fold(bool),
    /// Opens the filter of the event log or changes it; without one, the log shows everything.
    Filter(Option<Filter>),
    /// Begins or ends a lecture.
    Lecture(bool),
    /// Goes to another screen, or back to the run.
    Screen(Option<Screen>),
    /// Opens a dialog, in place of any other.
    Show(OpenDialog),
    /// Closes a dialog, unless another has taken its place. A browser reports the closing of a dialog some time afterwards.
    Close(OpenDialog),
    /// Sets the theme.
    Theme(ThemeChoice),
    /// Sets the hues.
    Hues(Hues),
    /// Sets how far a step goes.
    Unit(Unit),
    /// Switches single letters on or off.
    Letters(bool),
    /// A key was typed in the workbench, whose inspector follows it.
    Key(String),
    /// A value was typed.
    Value(String),
    /// A parameter of the workbench's traffic was typed or chosen.
    Workload(TypedWorkload),
    /// The value has been put. Unless the visitor typed it, the form suggests another.
    SuggestValue,
    /// A scenario was opened. Selections of the old one are void.
    Opened,
    /// The run has other nodes or requests now, so selections of the old ones are void.
    NewRun,
}

/// The values that the form suggests for successive puts. They differ, so that a stale value never looks like the current one.
pub(crate) const SUGGESTED_VALUES: [&str; 6] = ["honey", "rice", "salt", "oats", "figs", "beans"];

impl Default for Ui {
    fn default() -> Self {
        Self {
            selection: Selection::default(),
            tab: Tab::default(),
            cluster: ClusterTab::default(),
            panel: None,
            folded: None,
            filter: None,
            lecture: false,
            screen: None,
            dialog: None,
            theme: ThemeChoice::default(),
            hues: Hues::default(),
            unit: Unit::default(),
            value: SUGGESTED_VALUES[0].to_owned(),
            workload: TypedWorkload::default(),
            letters: true,
        }
    }
}

impl Ui {
    fn select(&mut self, thing: Thing) {
        match thing {
            Thing::Node(node) => {
                self.selection.node = Some(node);
                self.tab = Tab::Node;
            }
            Thing::Request(request) => {
                self.selection.request = Some(request);
                self.selection.key = None;
                self.tab = Tab::Request;
            }
            Thing::Key(key) => {
                self.selection.key = Some(key);
                self.tab = Tab::Key;
            }
            Thing::Message(message) => {
                self.selection.message = Some(message);
                self.tab = Tab::Message;
            }
        }
    }
}

impl Reducible for Ui {
    type Action = UiAction;

    fn reduce(self: Rc<Self>, action: UiAction) -> Rc<Self> {
        let mut next = (*self).clone();
        match action {
            UiAction::Select(thing) => next.select(thing),
            UiAction::Clear => next.selection = Selection::default(),
            UiAction::Deselect => {
                next.selection = Selection { key: next.selection.key, ..Selection::default() }
            }
            UiAction::FollowLatest => {
                next.selection.request = None;
                next.selection.key = None;
                next.selection.message = None;
                next.tab = Tab::Request;
            }
            UiAction::Rumour(rumour) => next.selection.rumour = rumour,
            UiAction::Hover(hover) => next.selection.hover = hover,
            UiAction::Open(tab) => next.tab = tab,
            UiAction::Cluster(tab) => next.cluster = tab,
            UiAction::Panel(panel) => next.panel = Some(panel),
            UiAction::Fold(folded) => next.folded = Some(folded),
            UiAction::Filter(filter) => next.filter = filter,
            UiAction::Lecture(lecture) => next.lecture = lecture,
            UiAction::Screen(screen) => next.screen = screen,
            UiAction::Show(dialog) => next.dialog = Some(dialog),
            UiAction::Close(dialog) => next.dialog = next.dialog.filter(|open| *open != dialog),
            UiAction::Theme(theme) => next.theme = theme,
            UiAction::Hues(hues) => next.hues = hues,
            UiAction::Unit(unit) => next.unit = unit,
            UiAction::Letters(letters) => next.letters = letters,
            UiAction::Key(key) => {
                let meant = key.trim();
                let fits = !meant.is_empty() && meant.len() <= Key::MAX_BYTES;
                next.selection.key = fits.then(|| Key::new(meant));
            }
            UiAction::Value(value) => next.value = value,
            UiAction::Workload(workload) => next.workload = workload,
            UiAction::SuggestValue => {
                if let Some(at) = SUGGESTED_VALUES.iter().position(|value| *value == next.value) {
                    SUGGESTED_VALUES[(at + 1) % SUGGESTED_VALUES.len()].clone_into(&mut next.value);
                }
            }
            UiAction::Opened => {
                next.selection = Selection::default();
                next.panel = None;
                next.filter = None;
                next.tab = Tab::default();
            }
            UiAction::NewRun => {
                next.selection = Selection::default();
                next.filter = None;
            }
        }
        Rc::new(next)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use ringside_core::{NodeId, RequestId};

    fn after(actions: impl IntoIterator<Item = UiAction>) -> Rc<Ui> {
        actions.into_iter().fold(Rc::new(Ui::default()), Reducible::reduce)
    }

    #[test]
    fn a_suggested_value_changes_after_its_put_and_a_typed_one_stays() {
        assert_eq!(after([UiAction::SuggestValue]).value, "rice");
        assert_eq!(after([UiAction::Value("jam".to_owned()), UiAction::SuggestValue]).value, "jam");
    }

    #[test]
    fn a_dialog_replaces_another_and_only_its_own_closing_ends_it() {
        let mut actions = vec![
            UiAction::Show(OpenDialog::Share),
            UiAction::Show(OpenDialog::Picture),
            UiAction::Close(OpenDialog::Share),
        ];
        assert_eq!(after(actions.clone()).dialog, Some(OpenDialog::Picture));
        actions.push(UiAction::Close(OpenDialog::Picture));
        assert_eq!(after(actions).dialog, None);
    }

    #[test]
    fn selecting_a_thing_opens_its_tab() {
        let ui = after([UiAction::Select(Thing::Node(NodeId(2)))]);
        assert_eq!((ui.tab, ui.selection.node), (Tab::Node, Some(NodeId(2))));
        let ui = after([UiAction::Select(Thing::Key(Key::new("cart")))]);
        assert_eq!((ui.tab, ui.selection.key.clone()), (Tab::Key, Some(Key::new("cart"))));
    }

    #[test]
    fn a_typed_key_is_selected_unless_no_store_would_take_it() {
        let long = "k".repeat(Key::MAX_BYTES + 1);
        assert_eq!(after([UiAction::Key("tea".into())]).selection.key, Some(Key::new("tea")));
        assert_eq!(after([UiAction::Key(long.clone())]).selection.key, None);

        assert_eq!(after([UiAction::Key(String::new())]).selection.key, None);
    }

    #[test]
    fn spaces_around_a_typed_key_do_not_belong_to_it() {
        let ui = after([UiAction::Key(" oat milk ".into())]);
        assert_eq!(ui.selection.key, Some(Key::new("oat milk")));

        assert_eq!(after([UiAction::Key("  ".into())]).selection.key, None);
    }

    #[test]
    fn another_run_is_shown_unfiltered() {
        let filter = Filter { node: Some(NodeId(9)), ..Filter::default() };
        let set = UiAction::Filter(Some(filter.clone()));
        assert_eq!(after([set.clone()]).filter, Some(filter));
        assert_eq!(after([set.clone(), UiAction::NewRun]).filter, None);
        assert_eq!(after([set, UiAction::Opened]).filter, None);
    }

    #[test]
    fn another_scenario_voids_what_was_selected_and_keeps_what_was_typed() {
        let ui = after([
            UiAction::Value("tea".into()),
            UiAction::Select(Thing::Request(RequestId(3))),
            UiAction::Opened,
        ]);
        assert_eq!(ui.selection.request, None);
        assert_eq!(ui.value, "tea");
    }
}
