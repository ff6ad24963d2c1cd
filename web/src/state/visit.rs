//! The saved form of a visit: the run as a link, and the visitor's choices, one per line. A reload
//! brings them back.

use super::route::Route;
use super::{ClusterTab, Panel, Tab, ThemeChoice, Ui, lesson_link, share};
use ringside_core::{Key, NodeId, RequestId};
use ringside_player::clock::Speed;
use ringside_player::units::Unit;
use ringside_player::{Answer, Answers, Bookmark, Intent, Past, Sender, Session, Via};
use ringside_scene::{Hues, StageView};
use ringside_sim::MessageId;
use ringside_sim::vocabulary::{LEVELS, level_name};

/// The word for any node as coordinator.
const ANY: &str = "any";

/// How many actions Undo can take back exactly after a reload. Each is saved as a link.
const UNDONE: usize = 10;

/// A saved visit.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Visit {
    /// The fragment that the page's URL had.
    pub(crate) address: String,
    /// The fragment that opens the run.
    pub(crate) run: String,
    /// The manual speed; `None` for the automatic pace.
    pub(crate) speed: Option<Speed>,
    /// The fragment that opens the scenario as it was opened; `None` in visits that earlier releases saved.
    opened: Option<String>,
    /// The last actions: the label of each, and the fragment that opens what was there before it.
    actions: Vec<(String, String)>,
    /// The key as typed.
    key: Option<String>,
    /// The picked view, for visits saved by early releases, whose `run` fragment lacks it.
    view: Option<StageView>,
    sender: Sender,
    answers: Answers,
    /// See [`Past::design`].
    design: Option<String>,
    /// The visitor's preferences, panels and selection.
    pub(crate) ui: Ui,
}

impl Visit {
    /// Reads what [`write`] wrote. A line that another version wrote and this one does not know is left out.
    pub(crate) fn read(text: &str) -> Self {
        let mut visit = Self::default();
        for (name, value) in text.split('\n').filter_map(|line| line.split_once(' ')) {
            match name {
                "address" => value.clone_into(&mut visit.address),
                "run" => value.clone_into(&mut visit.run),
                "speed" => visit.speed = value.parse().ok().map(Speed::new),
                "opened" => visit.opened = Some(value.to_owned()),
                "design" => visit.design = Some(value.to_owned()),
                "undo" => visit
                    .actions
                    .extend(value.split_once(' ').map(|(run, label)| (label.to_owned(), run.to_owned()))),
                _ => drop(choose(&mut visit, name, value)),
            }
        }
        visit
    }

    /// The session, and the intents that take it to where it was left. `None` if this release cannot open its run.
    pub(crate) fn session(&mut self) -> Option<(Session, Vec<Intent>)> {
        let open = |fragment: &str| {
            let (bookmark, notice) = Route::parse(fragment).bookmark();
            notice.is_none().then_some(bookmark)
        };
        let mut bookmark = open(&self.run)?;
        let lesson = lesson_link::is_asked(&self.address).then(|| open(&self.address)).flatten();
        // A lesson's URL has the choices, and the stop that the clock was on its way to. Only the run's own link has manual actions.
        if let Some(lesson) = lesson.filter(|lesson| lesson.link.name == bookmark.link.name) {
            let is_as_written = bookmark.link.acts.is_empty() && self.actions.is_empty();
            bookmark = if is_as_written { lesson } else { Bookmark { tune: lesson.tune, ..bookmark } };
        }
        bookmark.key = self.key.clone().or(bookmark.key);
        bookmark.view = bookmark.view.or(self.view);
        // In visits saved by earlier releases, a selected key stands for a lookup of the typed key.
        bookmark.looks_up |= !bookmark.is_workbench && self.ui.selection.key.take().is_some();
        let opened = match &self.opened {
            Some(opened) => open(opened),
            None => open(&self.address)
                .filter(|first| first.link.name.is_some() && first.link.name == bookmark.link.name),
        };
        let mut past = Past::default();
        past.opened = opened.map(|opened| opened.link.file);
        // Undo must not skip an action that this release cannot open, so it ends there.
        past.actions =
            self.actions.iter().rev().map_while(|(label, run)| Some((label.clone(), open(run)?))).collect();
        past.actions.reverse();
        past.answers = self.answers.clone();
        past.design = self.design.clone();
        let session = Session::of_bookmark(&bookmark, past);
        let sender = bookmark.is_workbench.then(|| Intent::Sender(self.sender.clone()));
        Some((
            session,
            [Intent::Resume(Box::new(bookmark)), Intent::Speed(self.speed)]
                .into_iter()
                .chain(sender)
                .collect(),
        ))
    }

    /// Whether a page with the fragment `address` resumes the visit: always for an empty fragment, and otherwise only on a reload (`again`)
    /// with the same fragment.
    pub(crate) fn goes_on(&self, address: &str, again: bool) -> bool {
        !self.run.is_empty() && (address.len() <= 1 || again && address == self.address)
    }
}

/// The visit as text. `address` is the fragment of the page's URL.
pub(crate) fn write(session: &Session, ui: &Ui, address: &str) -> String {
    let mut text = String::new();
    let mut line = |name: &str, value: &str| {
        // Skip a value with a line break: the format is line-based, and no input of the page accepts one.
        if !value.contains('\n') {
            text.extend([name, " ", value, "\n"]);
        }
    };
    line("address", address);
    line("run", &share::fragment(&session.bookmark()));
    line("opened", &share::unsolved(session));
    let past = session.past(UNDONE);
    for (label, before) in past.actions {
        line("undo", &format!("{} {label}", share::fragment(&before)));
    }
    let sender = session.sender();
    if let Some(speed) = session.speed() {
        line("speed", &speed.step().to_string());
    }
    line("theme", ui.theme.name());
    line("palette", ui.hues.name());
    line("letters", if ui.letters { "on" } else { "off" });
    line("lecture", if ui.lecture { "on" } else { "off" });
    line("context", if sender.is_blind { "off" } else { "on" });
    line("step", ui.unit.name());
    line("tab", ui.tab.name());
    line("cluster", ui.cluster.name());
    line("value", &ui.value);
    let selection = &ui.selection;
    let chosen = [
        ("design", past.design),
        ("panel", ui.panel.map(|panel| panel.name().to_owned())),
        ("key", (session.key_text() != session.key()).then(|| session.key_text().to_owned())),
        ("client", sender.client),
        ("via", via(sender.via)),
        ("level", sender.level.map(level_name)),
        ("selected-node", selection.node.map(|node| node.0.to_string())),
        ("selected-request", selection.request.map(|request| request.0.to_string())),
        ("selected-message", selection.message.map(|message| message.0.to_string())),
        ("selected-key", selection.key.as_ref().map(|key| key.as_str().to_owned())),
    ];
    for (name, value) in chosen {
        if let Some(value) = value {
            line(name, &value);
        }
    }
    for answer in session.answers().all() {
        match answer {
            Answer::Choice(stop, choice) => line("answer", &format!("{stop} {choice}")),
            Answer::Shown(stop, choice) => line("shown", &format!("{stop} {choice}")),
            Answer::Pick(stop, node, count) => line("pick", &format!("{stop} {} {count}", node.0)),
            Answer::Reset => {}
        }
    }
    text
}

/// The saved form of the chosen coordinator; `None` for the default.
fn via(via: Via) -> Option<String> {
    if let Via::Node(node) = via {
        Some(node.0.to_string())
    } else {
        (via == Via::Any).then(|| ANY.to_owned())
    }
}

/// Restores one saved choice; `None` if this version does not understand the line.
fn choose(visit: &mut Visit, name: &str, value: &str) -> Option<()> {
    let ui = &mut visit.ui;
    let on = value == "on";
    match name {
        "theme" => ui.theme = named(ThemeChoice::ALL, ThemeChoice::name, value)?,
        "palette" => ui.hues = named(Hues::ALL, Hues::name, value)?,
        "letters" => ui.letters = on,
        "lecture" => ui.lecture = on,
        "view" => visit.view = Some(StageView::named(value)?),
        "context" => visit.sender.is_blind = !on,
        "step" => ui.unit = Unit::named(value)?,
        "tab" => ui.tab = named(Tab::ALL, Tab::name, value)?,
        // Visits saved by earlier releases may name `Claims`, `Charts`, `Merkle` or `Versions` as a tab of the inspector.
        "cluster" if value == "Claims" => ui.cluster = ClusterTab::Claims,
        "cluster" if value == "Charts" => visit.view = visit.view.or(Some(StageView::CHARTS)),
        "cluster" if matches!(value, "Merkle" | "Versions") => visit.view = StageView::named(value),
        "cluster" => ui.cluster = named(ClusterTab::ALL, ClusterTab::name, value)?,
        "panel" => ui.panel = Some(named(Panel::ALL, Panel::name, value)?),
        "value" => value.clone_into(&mut ui.value),
        "key" => visit.key = Some(value.to_owned()),
        "client" => visit.sender.client = Some(value.to_owned()),
        "via" if value == ANY => visit.sender.via = Via::Any,
        "via" => visit.sender.via = Via::Node(NodeId(value.parse().ok()?)),
        "level" => visit.sender.level = Some(LEVELS.iter().find(|(name, _)| *name == value)?.1),
        "selected-node" => ui.selection.node = Some(NodeId(value.parse().ok()?)),
        "selected-request" => ui.selection.request = Some(RequestId(value.parse().ok()?)),
        "selected-message" => ui.selection.message = Some(MessageId(value.parse().ok()?)),
        "selected-key" => ui.selection.key = Some(Key::new(value)),
        "shown" => {
            let (stop, choice) = value.split_once(' ')?;
            visit.answers.take(Answer::Shown(stop.parse().ok()?, choice.parse().ok()?));
        }
        "answer" | "pick" => read_answer(&mut visit.answers, value)?,
        _ => return None,
    }
    Some(())
}

/// Restores a lesson's answer: a stop and a choice, or a stop, a node and how many nodes the stop asks for.
fn read_answer(answers: &mut Answers, value: &str) -> Option<()> {
    let numbers: Vec<u32> = value.split(' ').map_while(|number| number.parse().ok()).collect();
    answers.take(match numbers[..] {
        [stop, choice] => Answer::Choice(stop as usize, choice),
        [stop, node, count] => Answer::Pick(stop as usize, NodeId(node), count as usize),
        _ => return None,
    });
    Some(())
}

fn named<T: Copy, const N: usize>(all: [T; N], name: fn(T) -> &'static str, value: &str) -> Option<T> {
    all.into_iter().find(|one| name(*one) == value)
}

#[cfg(test)]
mod tests;
