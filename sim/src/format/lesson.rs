//! `[lesson]`: the stops at which playing pauses, with their texts, questions and tasks.

use super::action::{self, Scope};
use super::nodes::Nodes;
use super::ops::Ops;
use super::{Versus, expect, schema, step};
use crate::model::lesson::{Deed, Lesson, Question, Stop, Task, Way};
use crate::model::scenario::When;
use crate::model::setup::Setup;
use crate::model::tune::{Knob, Tune};
use crate::model::vocabulary::names;
use crate::support::spelling::read::{Item, Read, Table};
use ringside_core::{Span, Time};

/// The ways to do a task. A stop with `act` has exactly one of them.
const WAYS: [&str; 3] = ["do", "select", "vnodes"];

/// The keys that a question needs, with examples.
const QUESTION: [(&str, &str); 3] =
    [("choices", "[\"milk\", \"oat milk\"]"), ("answer", "1"), ("because", "\"Why that one is right.\"")];

const DEEDS: &str = "a task has 1 to 32 actions";

/// A lesson whose stops and actions are found but not yet read.
pub(super) struct Raw<'t> {
    number: u32,
    takeaways: Option<Item<'t>>,
    tune: Option<Item<'t>>,
    stops: Vec<RawStop<'t>>,
}

struct RawStop<'t> {
    table: Table<'t>,
    deeds: Vec<RawAction<'t>>,
}

struct RawAction<'t> {
    plus: Option<Item<'t>>,
    action: Item<'t>,
}

/// Finds the stops of a lesson and the actions of their tasks.
pub(super) fn raw<'t>(item: &Item<'t>) -> Read<Raw<'t>> {
    let table = item.table(&names(&schema::lesson()), "a table: write [lesson] above it")?;
    let number = table.get("number").map_or(Ok(1), |item| item.count(Lesson::MAX_NUMBER))?;
    let list = table
        .get("stop")
        .ok_or_else(|| table.error("a lesson needs a stop: write [[lesson.stop]] with at = \"10ms\""))?;
    let items = list.list("a list of tables: write [[lesson.stop]], in two brackets, above each")?;
    within(&list, &items, 1..=Lesson::MAX_STOPS, "a lesson has 1 to 64 stops")?;
    let stops = items.iter().map(raw_stop).collect::<Read<_>>()?;
    Ok(Raw { number, takeaways: table.get("takeaways"), tune: table.get("tune"), stops })
}

fn raw_stop<'t>(item: &Item<'t>) -> Read<RawStop<'t>> {
    let table = item.table(&names(&schema::stop()), "tables: write [[lesson.stop]] above each")?;
    let deeds = match table.get("do") {
        Some(list) => {
            let wanted = "a list of actions, such as [{ get = { key = \"cart\" } }]";
            let items = list.list(wanted)?;
            within(&list, &items, 1..=Lesson::MAX_DEEDS, DEEDS)?;
            items.iter().map(raw_action).collect::<Read<_>>()?
        }
        None => Vec::new(),
    };
    Ok(RawStop { table, deeds })
}

fn raw_action<'t>(item: &Item<'t>) -> Read<RawAction<'t>> {
    let keys = names(&schema::deed());
    let table = item.table(&keys, "a table such as { get = { key = \"cart\" } }")?;
    let action = step::only(&table, &keys[1..])?;
    Ok(RawAction { plus: table.get("plus"), action })
}

impl<'t> Raw<'t> {
    /// The actions of all tasks, in file order.
    pub(super) fn actions(&self) -> Vec<Item<'t>> {
        self.deeds().map(|deed| deed.action).collect()
    }

    /// Reads the lesson and adds the operations of its tasks to `ops`. Only the lesson itself can refer to them.
    pub(super) fn read(&self, setup: &Setup, nodes: &Nodes<'_>, ops: &mut Ops) -> Read<Lesson> {
        let names = ops.extend(&self.actions())?;
        let known = Scope { nodes, ops };
        let mut names = names.iter().map(Option::as_deref);
        let mut stops: Vec<Stop> = Vec::new();
        for raw in &self.stops {
            let mut deeds = Vec::new();
            for deed in &raw.deeds {
                let mut plus = deed.plus.map_or(Ok(Span::ZERO), |item| item.span())?;
                for act in action::acts(&deed.action, &known, names.next().flatten())? {
                    // An action on a datacenter or a zone affects all its nodes at once, so only the first gets the delay.
                    deeds.push(Deed { plus: std::mem::take(&mut plus), act });
                }
            }
            if let Some(list) = raw.table.get("do").filter(|_| deeds.len() > Lesson::MAX_DEEDS) {
                let count = deeds.len();
                return Err(list.error(format_args!("{DEEDS}, one for each node; these are {count}")));
            }
            let may_look_back = self.tune.is_some() && stops.len() + 1 == self.stops.len();
            let after = last_time(&stops).filter(|_| !may_look_back);
            let stop = stop(raw, deeds, &known, &stops, after)?;
            stops.push(Stop { versus: versus(&raw.table, setup)?, ..stop });
        }
        let takeaways = self.takeaways.as_ref().map(takeaways).transpose()?.unwrap_or_default();
        let tune = self.tune.as_ref().map(|list| self.tune(list)).transpose()?.unwrap_or_default();
        Ok(Lesson { number: self.number, stops, takeaways, tune })
    }

    fn tune(&self, list: &Item<'_>) -> Read<Tune> {
        const WANTED: &str = "a list of what the reader may change, such as [\"r\", \"w\"]";
        let names: Vec<(&str, Knob)> = Knob::all().map(|knob| (knob.name(), knob)).collect();
        let tune = list.list(WANTED)?.iter().map(|item| item.choice(&names)).collect::<Read<Tune>>()?;
        let tune = tune.checked().map_err(|why| list.error(why))?;
        if tune.is_empty() {
            return Err(list.error(format_args!("\"tune\" is empty; it must be {WANTED}")));
        }
        let last = &self.stops.last().expect("a lesson has a stop").table;
        match ["question", "act", "versus"].into_iter().find_map(|key| Some((key, last.get(key)?))) {
            Some((key, item)) => Err(item.error(format_args!(
                "the last stop offers \"tune\", so it cannot have \"{key}\"; add a stop after it"
            ))),
            None => Ok(tune),
        }
    }

    fn deeds(&self) -> impl Iterator<Item = &RawAction<'t>> {
        self.stops.iter().flat_map(|stop| &stop.deeds)
    }
}

fn takeaways(list: &Item<'_>) -> Read<Vec<String>> {
    let items = list.list("a list of sentences, such as [\"Quorums overlap if R + W > N.\"]")?;
    within(list, &items, 1..=Lesson::MAX_TAKEAWAYS, "a lesson has 1 to 5 takeaways")?;
    items.iter().map(|item| text(item, Lesson::MAX_TEXT)).collect()
}

/// Reads a stop's `versus`, which must suit the cluster.
fn versus(stop: &Table<'_>, setup: &Setup) -> Read<Option<String>> {
    let Some(item) = stop.get("versus") else { return Ok(None) };
    let versus = text(&item, Lesson::MAX_TEXT)?;
    Versus::parse(&versus, &setup.clone().into(), &setup.config).map_err(|why| item.error(why))?;
    Ok(Some(versus))
}

/// The time of the last stop so far that has a fixed one.
fn last_time(stops: &[Stop]) -> Option<Time> {
    stops.iter().rev().find_map(|stop| if let When::At(at) = stop.when { Some(at) } else { None })
}

/// Reads one stop, except its `versus`. If the stop has an `at`, that time must be later than `after`.
fn stop(
    raw: &RawStop<'_>,
    deeds: Vec<Deed>,
    known: &Scope<'_>,
    earlier: &[Stop],
    after: Option<Time>,
) -> Read<Stop> {
    let table = &raw.table;
    check_complete(table)?;
    let when = step::when(table, known.ops)?;
    if let (When::At(at), Some(item), Some(before)) = (&when, table.get("at"), after)
        && *at <= before
    {
        return Err(item.error(format_args!("stops must be in order of time; one above this is at {before}")));
    }
    let say = table.get("say").map_or(Ok(String::new()), |item| text(&item, Lesson::MAX_TEXT))?;
    let (question, task) = (question(table)?, task(table, deeds, known)?);
    let view =
        table.get("view").map(|item| item.choice(&schema::VIEWS.map(|name| (name, name)))).transpose()?;
    let mut stop = Stop { when, name: String::new(), say, view, versus: None, question, task };
    let number = 1 + earlier.iter().filter(|other| kind(other) == kind(&stop)).count();
    let numbered = || Ok(format!("{} {number}", kind(&stop)));
    stop.name = table.get("name").map_or_else(numbered, |item| text(&item, Lesson::MAX_NAME))?;
    Ok(stop)
}

/// The word that begins the default name of a stop, as in `Question 2`.
const fn kind(stop: &Stop) -> &'static str {
    match (&stop.question, &stop.task) {
        (Some(_), _) => "Question",
        (None, Some(_)) => "Task",
        (None, None) => "Stop",
    }
}

/// Reports several missing keys of a stop in one error. A single missing key is left to the code that reads it, which gives a
/// fuller message.
fn check_complete(table: &Table<'_>) -> Read<()> {
    let has = |keys: &[&'static str]| !table.present(keys).is_empty();
    let mut missing = Vec::new();
    missing.extend((!has(&["at", "after"])).then_some(("at", "\"10ms\"")));
    missing.extend(QUESTION.into_iter().filter(|(key, _)| has(&["question"]) && !has(&[key])));
    missing.extend((has(&["act"]) && !has(&WAYS)).then_some(("do", "[{ get = { key = \"cart\" } }]")));
    if missing.len() > 1 { Err(table.lacks(&missing)) } else { Ok(()) }
}

fn question(table: &Table<'_>) -> Read<Option<Question>> {
    let Some(ask) = table.get("question") else {
        return stray(table, &["choices", "answer", "because"], "question").map(|()| None);
    };
    let [list, answer, because] = table.need_all(QUESTION)?;
    let items = list.list("a list of texts, such as [\"milk\", \"oat milk\"]")?;
    within(&list, &items, 2..=Lesson::MAX_CHOICES, "a question has 2 to 5 choices")?;
    let choices = items.iter().map(|item| text(item, Lesson::MAX_CHOICE)).collect::<Read<Vec<String>>>()?;
    let most = u32::try_from(choices.len()).expect("at most 5");
    Ok(Some(Question {
        ask: text(&ask, Lesson::MAX_TEXT)?,
        answer: answer.count(most)?,
        because: text(&because, Lesson::MAX_TEXT)?,
        choices,
    }))
}

fn task(table: &Table<'_>, deeds: Vec<Deed>, known: &Scope<'_>) -> Read<Option<Task>> {
    let Some(ask) = table.get("act") else {
        return stray(table, &["do", "select", "vnodes", "done", "then"], "act").map(|()| None);
    };
    let way = match table.present(&WAYS)[..] {
        [item] if item.name() == "do" => Way::Deeds(deeds),
        [item] if item.name() == "select" => {
            let nodes =
                known.nodes.resolve_all(&item, "a list of nodes, such as [\"cart#1\", \"cart#2\"]")?;
            if nodes.is_empty() {
                return Err(item.error("\"select\" needs a node to select"));
            }
            Way::Select(nodes)
        }
        [item] => Way::Vnodes(item.count(Setup::MAX_VNODES)?),
        [_, second, ..] => {
            return Err(second.error("a task is done in one way: give \"do\", or \"select\", or \"vnodes\""));
        }
        [] => {
            return Err(ask.error(
                "\"act\" needs \"do\", or \"select\", or \"vnodes\", which the button \"Do it for me\" does, such as do = [{ get = { key \
                 = \"cart\" } }]",
            ));
        }
    };
    let done = table.get("done").map(|item| expect::untimed(&item, known)).transpose()?;
    let then = table.get("then").map_or(Ok(String::new()), |item| text(&item, Lesson::MAX_TEXT))?;
    Ok(Some(Task { ask: text(&ask, Lesson::MAX_TEXT)?, way, done, then }))
}

/// Refuses keys that make sense only beside the key `with`, which this stop does not have.
fn stray(table: &Table<'_>, keys: &[&'static str], with: &str) -> Read<()> {
    match table.present(keys).first() {
        Some(item) => {
            Err(item.error(format_args!("\"{}\" needs \"{with}\", which this stop lacks", item.name())))
        }
        None => Ok(()),
    }
}

/// A text of at most `most` bytes that is not blank.
fn text(item: &Item<'_>, most: usize) -> Read<String> {
    let text = item.short_string("a text", most)?;
    if text.trim().is_empty() { Err(item.wanted("a text that is not empty")) } else { Ok(text.to_owned()) }
}

fn within<T>(list: &Item<'_>, items: &[T], bounds: std::ops::RangeInclusive<usize>, what: &str) -> Read<()> {
    if bounds.contains(&items.len()) {
        return Ok(());
    }
    Err(list.error(format_args!("{what}, not {}", items.len())))
}
