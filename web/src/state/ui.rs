//! The reducer of the page's own state.

use super::{ClusterTab, Panel, Screen, Tab};
use ringside_core::{Key, Level, NodeId};
use ringside_player::units::Unit;
use ringside_player::{Answer, Answers, Via};
use ringside_scene::rumour::Rumour;
use ringside_scene::sift::Filter;
use ringside_scene::{Hues, Selection, StageView, Thing};
use std::rc::Rc;
use yew::Reducible;

/// How much of the page is shown.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) enum Depth {
    /// The playground or a lesson.
    Story,
    /// The workbench.
    #[default]
    Explore,
}

/// Which theme the visitor wants.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) enum ThemeChoice {
    /// That of the system.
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

/// The page's own state.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Ui {
    /// The things that are selected or pointed at.
    pub(crate) selection: Selection,
    /// The open tab.
    pub(crate) tab: Tab,
    /// The open view of the cluster.
    pub(crate) cluster: ClusterTab,
    /// How much of the page is shown.
    pub(crate) depth: Depth,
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
    /// Whether the Keys and terms dialog is open.
    pub(crate) help: bool,
    /// Whether the glossary is open.
    pub(crate) glossary: bool,
    /// Whether the link to this run is shown.
    pub(crate) sharing: bool,
    /// Whether the page shows how to embed this run.
    pub(crate) embedding: bool,
    /// Whether the page offers a picture of this moment.
    pub(crate) picturing: bool,
    /// Whether the dialog for pasting a cluster is open.
    pub(crate) pasting: bool,
    /// The theme.
    pub(crate) theme: ThemeChoice,
    /// The nodes chosen for one side of a new partition; `None` while no partition is being made.
    pub(crate) cutting: Option<Vec<NodeId>>,
    /// The view that the visitor has picked; `None` while the stage follows the story.
    pub(crate) view: Option<StageView>,
    /// Whether the Guarantees view covers the stage.
    pub(crate) guarantees: bool,
    /// Which hues distinguish nodes.
    pub(crate) hues: Hues,
    /// How far a step goes.
    pub(crate) unit: Unit,
    /// The key as typed. While it is `None`, [`Page::key`](crate::hooks::Page::key) gives the scenario's first key.
    pub(crate) key: Option<String>,
    /// The value as typed.
    pub(crate) value: String,
    /// The coordinator of the next request.
    pub(crate) via: Via,
    /// The level of the next request; `None` for that of the settings.
    pub(crate) level: Option<Level>,
    /// The client that sends the requests; `None` for the default client.
    pub(crate) client: Option<String>,
    /// Whether writes carry no context, which makes them concurrent with everything.
    pub(crate) blind: bool,
    /// Whether single letters act as shortcuts in the ring and in the sequence diagram.
    pub(crate) letters: bool,
    /// The built-in scenario that is open; `None` for a file of the visitor.
    pub(crate) scenario: Option<String>,
    /// The visitor's answers in its lesson.
    pub(crate) answers: Answers,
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
    /// Picks a view, or lets the stage follow the story.
    View(Option<StageView>),
    /// Opens the Guarantees view.
    Guarantees,
    /// Opens a tab.
    Open(Tab),
    /// Opens a view of the cluster.
    Cluster(ClusterTab),
    /// Shows more or less of the page.
    Depth(Depth),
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
    /// Opens or closes the Keys and terms dialog.
    Help(bool),
    /// Opens or closes the glossary.
    Glossary(bool),
    /// Shows the link to this run, or closes it.
    Share(bool),
    /// Opens or closes the Embed dialog.
    Embed(bool),
    /// Opens or closes the Save picture dialog.
    Picture(bool),
    /// Opens or closes the dialog for pasting a cluster.
    Paste(bool),
    /// Sets the theme.
    Theme(ThemeChoice),
    /// Begins or ends the choice of one side of a partition.
    Cutting(Option<Vec<NodeId>>),
    /// Adds a node to that side, or removes it.
    CutToggle(NodeId),
    /// Sets the hues.
    Hues(Hues),
    /// Sets how far a step goes.
    Unit(Unit),
    /// Switches single letters on or off.
    Letters(bool),
    /// A key was typed.
    Key(String),
    /// A value was typed.
    Value(String),
    /// A client was chosen.
    Client(Option<String>),
    /// Something was answered in a lesson.
    Answer(Answer),
    /// Sets whether writes carry no context, or all that the client has seen.
    Blind(bool),
    /// A coordinator was chosen.
    Via(Via),
    /// A level was chosen for single requests; `None` uses the level of the settings.
    Level(Option<Level>),
    /// A scenario was opened: the name of a built-in one, `None` for a file. Selections of the old one are void.
    Opened(Option<String>),
    /// The run has other nodes or requests now, so selections of the old ones are void.
    NewRun,
}

impl Default for Ui {
    fn default() -> Self {
        Self {
            selection: Selection::default(),
            tab: Tab::default(),
            cluster: ClusterTab::default(),
            depth: Depth::default(),
            panel: None,
            folded: None,
            filter: None,
            lecture: false,
            screen: None,
            help: false,
            glossary: false,
            sharing: false,
            embedding: false,
            picturing: false,
            pasting: false,
            theme: ThemeChoice::default(),
            cutting: None,
            hues: Hues::default(),
            unit: Unit::default(),
            key: None,
            value: "milk".to_owned(),
            via: Via::Replica,
            level: None,
            client: None,
            blind: false,
            view: None,
            guarantees: false,
            letters: true,
            scenario: None,
            answers: Answers::default(),
        }
    }
}

impl Ui {
    /// Adds a node to the chosen side of a partition, or removes it. Returns whether a side is being chosen.
    fn toggle(&mut self, node: NodeId) -> bool {
        let Some(side) = &mut self.cutting else { return false };
        match side.iter().position(|other| *other == node) {
            Some(at) => drop(side.remove(at)),
            None => side.push(node),
        }
        true
    }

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
            // While a side of a partition is being chosen, selecting a node adds it to that side or removes it.
            UiAction::Select(Thing::Node(node)) if next.toggle(node) => {}
            UiAction::Select(thing) => next.select(thing),
            UiAction::Cutting(side) => next.cutting = side,
            UiAction::CutToggle(node) => drop(next.toggle(node)),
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
            UiAction::View(view) => (next.view, next.guarantees) = (view, false),
            UiAction::Guarantees => (next.view, next.guarantees) = (None, true),
            UiAction::Open(tab) => next.tab = tab,
            UiAction::Cluster(tab) => next.cluster = tab,
            UiAction::Depth(depth) => next.depth = depth,
            UiAction::Panel(panel) => next.panel = Some(panel),
            UiAction::Fold(folded) => next.folded = Some(folded),
            UiAction::Filter(filter) => next.filter = filter,
            UiAction::Lecture(lecture) => next.lecture = lecture,
            UiAction::Screen(screen) => next.screen = screen,
            UiAction::Help(help) => next.help = help,
            UiAction::Glossary(glossary) => next.glossary = glossary,
            UiAction::Share(sharing) => next.sharing = sharing,
            UiAction::Embed(embedding) => next.embedding = embedding,
            UiAction::Picture(picturing) => next.picturing = picturing,
            UiAction::Paste(pasting) => next.pasting = pasting,
            UiAction::Theme(theme) => next.theme = theme,
            UiAction::Hues(hues) => next.hues = hues,
            UiAction::Unit(unit) => next.unit = unit,
            UiAction::Letters(letters) => next.letters = letters,
            UiAction::Key(key) => {
                let meant = key.trim();
                let fits = !meant.is_empty() && meant.len() <= Key::MAX_BYTES;
                next.selection.key = fits.then(|| Key::new(meant));
                next.key = Some(key);
            }
            UiAction::Value(value) => next.value = value,
            UiAction::Client(client) => next.client = client,
            UiAction::Answer(answer) => next.answers.take(answer),
            UiAction::Blind(blind) => next.blind = blind,
            UiAction::Via(via) => next.via = via,
            UiAction::Level(level) => next.level = level,
            UiAction::Opened(scenario) => {
                (next.view, next.guarantees) = (None, false);
                next.scenario = scenario;
                next.selection = Selection::default();
                next.cutting = None;
                next.via = Via::Replica;
                next.key = None;
                next.panel = None;
                next.filter = None;
                next.tab = Tab::default();
            }
            UiAction::NewRun => {
                next.selection = Selection::default();
                next.filter = None;
                next.cutting = None;
                next.via = Via::Replica;
            }
        }
        Rc::new(next)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use ringside_core::RequestId;

    fn after(actions: impl IntoIterator<Item = UiAction>) -> Rc<Ui> {
        actions.into_iter().fold(Rc::new(Ui::default()), Reducible::reduce)
    }

    #[test]
    fn selecting_a_thing_opens_its_tab() {
        let ui = after([UiAction::Select(Thing::Node(NodeId(2)))]);
        assert_eq!((ui.tab, ui.selection.node), (Tab::Node, Some(NodeId(2))));
        let ui = after([UiAction::Select(Thing::Key(Key::new("cart")))]);
        assert_eq!((ui.tab, ui.selection.key.clone()), (Tab::Key, Some(Key::new("cart"))));
    }

    #[test]
    fn while_a_side_is_chosen_selecting_a_node_chooses_it() {
        let (one, two) = (NodeId(1), NodeId(2));
        let node = |id| UiAction::Select(Thing::Node(id));
        let ui = after([UiAction::Cutting(Some(vec![one])), node(two), node(one)]);
        assert_eq!((ui.cutting.clone(), ui.selection.node), (Some(vec![two]), None));
        let ui = after([UiAction::Cutting(Some(vec![one])), UiAction::Cutting(None), node(two)]);
        assert_eq!((ui.cutting.clone(), ui.selection.node), (None, Some(two)));
        let ui = after([UiAction::Cutting(Some(vec![one])), UiAction::NewRun]);
        assert_eq!(ui.cutting, None, "another run may not have that node");
    }

    #[test]
    fn a_typed_key_is_selected_unless_no_store_would_take_it() {
        let long = "k".repeat(Key::MAX_BYTES + 1);
        assert_eq!(after([UiAction::Key("tea".into())]).selection.key, Some(Key::new("tea")));
        assert_eq!(after([UiAction::Key(long.clone())]).selection.key, None);
        assert_eq!(after([UiAction::Key(long.clone())]).key, Some(long.clone()));
        assert_eq!(after([UiAction::Key(String::new())]).selection.key, None);
    }

    #[test]
    fn spaces_around_a_typed_key_do_not_belong_to_it() {
        let ui = after([UiAction::Key(" oat milk ".into())]);
        assert_eq!(ui.selection.key, Some(Key::new("oat milk")));
        assert_eq!(ui.key.as_deref(), Some(" oat milk "), "the field keeps what is being typed");
        assert_eq!(after([UiAction::Key("  ".into())]).selection.key, None);
    }

    #[test]
    fn another_run_is_shown_unfiltered() {
        let filter = Filter { node: Some(NodeId(9)), ..Filter::default() };
        let set = UiAction::Filter(Some(filter.clone()));
        assert_eq!(after([set.clone()]).filter, Some(filter));
        assert_eq!(after([set.clone(), UiAction::NewRun]).filter, None);
        assert_eq!(after([set, UiAction::Opened(None)]).filter, None);
    }

    #[test]
    fn another_scenario_voids_what_was_selected_and_keeps_what_was_typed() {
        let ui = after([
            UiAction::Value("tea".into()),
            UiAction::Via(Via::Node(NodeId(9))),
            UiAction::Select(Thing::Request(RequestId(3))),
            UiAction::Opened(Some("sandbox".into())),
        ]);
        assert_eq!((ui.selection.request, ui.via), (None, Via::Replica));
        assert_eq!(ui.value, "tea");
    }
}
