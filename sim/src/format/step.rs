//! `[[step]]`: the time and the narration of a step. Its action is read in `action`.

use super::action::{self, Scope};
use super::nodes::Nodes;
use super::ops::Ops;
use super::{cluster, schema};
use crate::model::act::Act;
use crate::model::scenario::{Step, When};
use crate::model::setup::Setup;
use crate::model::vocabulary::{ConfigChange, names};
use crate::support::spelling::ScenarioError;
use crate::support::spelling::read::{Item, Read, Table, grouped};
use ringside_core::order::by_number;
use ringside_core::{Span, Time};

/// The most steps of a scenario.
pub(crate) const MAX_STEPS: usize = 10_000;

/// A step whose keys are checked and whose action is found but not yet read.
struct Raw<'t> {
    table: Table<'t>,
    action: Item<'t>,
}

/// The steps of a file.
pub(super) struct Steps {
    pub(super) all: Vec<Step>,
    /// For each step in the file, the index in `all` of the last step that it expands to.
    pub(super) written: Vec<usize>,
    /// Their operations, which expectations refer to.
    pub(super) ops: Ops,
}

pub(super) fn steps(items: &[Item<'_>], setup: &Setup, nodes: &Nodes<'_>) -> Read<Steps> {
    let raws: Vec<Raw<'_>> = items.iter().map(raw).collect::<Read<_>>()?;
    let actions: Vec<Item<'_>> = raws.iter().map(|raw| raw.action).collect();
    let ops = Ops::name(&actions)?;
    let known = Scope { nodes, ops: &ops };
    let mut steps = Vec::with_capacity(raws.len());
    let mut waits = Vec::new();
    // A step on a datacenter or a rack expands to one action per node. This holds, for each step, all but the last of them.
    let mut before = Vec::with_capacity(raws.len());
    let mut count = raws.len();
    for (number, raw) in raws.iter().enumerate() {
        let when = if raw.table.present(&["at", "after"]).is_empty() {
            When::AfterPrevious(raw.table.get("plus").map_or(Ok(When::PAUSE), |item| item.span())?)
        } else {
            when(&raw.table, &ops)?
        };
        if !matches!(when, When::At(_)) {
            waits.push((
                number,
                when.awaited().map(str::to_owned),
                raw.table.get("after").unwrap_or(raw.action),
            ));
        }
        let mut acts = action::acts(&raw.action, &known, ops.of_step(number))?;
        let act = acts.pop().ok_or_else(|| raw.action.error("this names no node"))?;
        count += acts.len();
        if count > MAX_STEPS {
            let most = grouped(MAX_STEPS as u64);
            return Err(raw.action.error(format_args!(
                "a step for each node of a datacenter or rack makes more than {most} steps, the most there may be"
            )));
        }
        before.push(acts);
        let say = raw.table.get("say").map(|item| item.string("a text").map(str::to_owned)).transpose()?;
        steps.push(Step { when, act, say });
    }
    ops.check_order(&waits)?;
    check_changes(&raws, &steps, setup)?;
    let (mut all, mut written) = (Vec::with_capacity(count), Vec::new());
    for (acts, mut step) in before.into_iter().zip(steps) {
        for act in acts {
            all.push(Step { when: step.when.clone(), act, say: None });
            // All nodes of a datacenter or a rack are affected at the same moment, so only the first action keeps the pause.
            if step.when.pause().is_some() {
                step.when = When::AfterPrevious(Span::ZERO);
            }
        }
        written.push(all.len());
        all.push(step);
    }
    Ok(Steps { all, written, ops })
}

/// The action of each of these steps.
pub(super) fn actions<'t>(items: &[Item<'t>]) -> Read<Vec<Item<'t>>> {
    items.iter().map(|item| Ok(raw(item)?.action)).collect()
}

/// The names of the nodes that a file's membership changes add and take away, in file order.
#[derive(Default)]
pub(super) struct MemberChanges<'t> {
    pub(super) joiners: Vec<Item<'t>>,
    pub(super) leavers: Vec<Item<'t>>,
}

impl<'t> MemberChanges<'t> {
    pub(super) fn of(actions: &[Item<'t>]) -> Read<Self> {
        let mut changes = Self::default();
        for action in actions {
            changes.joiners.extend(joiner(action)?);
            changes.leavers.extend(match action.name() {
                "leave" | "remove" => Some(*action),
                "replace" => Some(action::replaced(action)?[0]),
                _ => None,
            });
        }
        Ok(changes)
    }
}

/// The name of the node that joins, or takes another one's place, by this action.
pub(super) fn joiner<'t>(action: &Item<'t>) -> Read<Option<Item<'t>>> {
    Ok(match action.name() {
        "join" => Some(*action),
        "replace" => Some(action::replaced(action)?[1]),
        _ => None,
    })
}

fn raw<'t>(item: &Item<'t>) -> Read<Raw<'t>> {
    let table = item.table(&names(&schema::step()), "tables: write [[step]] above each")?;
    let action = only(&table, &names(&schema::actions()))?;
    Ok(Raw { table, action })
}

/// The one action of a step.
pub(super) fn only<'t>(table: &Table<'t>, actions: &[&'static str]) -> Read<Item<'t>> {
    match table.present(actions)[..] {
        [action] => Ok(action),
        [] => {
            Err(table.error("this step does nothing: give it one action, such as get = { key = \"cart\" }"))
        }
        [first, second, ..] => {
            let (first, second) = (first.name(), (second.name(), second));
            Err(second.1.error(format_args!(
                "a step has one action, and this one has both \"{first}\" and \"{}\": give each a [[step]] of its own",
                second.0
            )))
        }
    }
}

/// Reads `at`, or `after` and `plus`: the time of a lesson's stop, or of a step that gives a time.
pub(super) fn when(table: &Table<'_>, ops: &Ops) -> Read<When> {
    let plus = table.get("plus");
    match (table.get("at"), table.get("after")) {
        (Some(at), None) => {
            if let Some(plus) = plus {
                return Err(plus.error("\"plus\" goes with \"after\"; add it to \"at\" instead"));
            }
            Ok(When::At(at.time()?))
        }
        (None, Some(after)) => {
            let (op, _) = ops.resolve(&after)?;
            let plus = plus.map_or(Ok(Span::ZERO), |item| item.span())?;
            Ok(When::After { op, plus })
        }
        (None, None) => {
            Err(table.error("no time is given: write at = \"10ms\", or after = the id of an operation"))
        }
        (Some(at), Some(after)) => {
            let later = if at.start() > after.start() { at } else { after };
            Err(later.error("write either \"at\" or \"after\", not both"))
        }
    }
}

/// Refuses a `set` that contradicts the settings in force before it. The changes are applied in order of time if every
/// `set` has a fixed time, otherwise in file order.
fn check_changes(raws: &[Raw<'_>], steps: &[Step], setup: &Setup) -> Read<()> {
    let change = |step: &Step| -> Option<(Option<Time>, ConfigChange)> {
        let time = if let When::At(at) = step.when { Some(at) } else { None };
        if let Act::Set(change) = &step.act { Some((time, change.clone())) } else { None }
    };
    let mut changes: Vec<_> =
        raws.iter().zip(steps.iter().map(change)).filter_map(|(raw, change)| Some((raw, change?))).collect();
    if changes.iter().all(|(_, (time, _))| time.is_some()) {
        by_number(&mut changes, |(_, (time, _))| time.map_or(0, |time| time.as_micros()));
    }
    let mut config = setup.config.clone();
    let mut capacity = setup.capacity;
    for (raw, (_, change)) in changes {
        let table = action::table(&raw.action)?;
        cluster::check_copies(&table, setup)?;
        config = change.apply(&config);
        capacity = change.capacity.unwrap_or(capacity);
        cluster::check(&table, &change, &config)?;
        cluster::check_capacity(&table, capacity, &config)?;
    }
    check_gossip(raws, steps, setup)
}

/// Refuses a membership change while gossip is off, since no node would learn of it. The order of changes is found as in
/// [`check_changes`].
fn check_gossip(raws: &[Raw<'_>], steps: &[Step], setup: &Setup) -> Read<()> {
    let changes = names(&schema::members());
    let of_members = |raw: &Raw<'_>| changes.contains(&raw.action.name());
    let of_gossip = |step: &Step| matches!(step.act, Act::Set(ConfigChange { gossip: Some(_), .. }));
    let mut all: Vec<(&Raw<'_>, &Step)> = raws.iter().zip(steps).collect();
    all.retain(|(raw, step)| of_members(raw) || of_gossip(step));
    if all.iter().all(|(_, step)| matches!(step.when, When::At(_))) {
        by_number(&mut all, |(_, step)| if let When::At(at) = step.when { at.as_micros() } else { 0 });
    }
    let mut gossip = setup.config.gossip.is_some();
    for (raw, step) in all {
        if let Act::Set(ConfigChange { gossip: Some(interval), .. }) = &step.act {
            gossip = interval.is_some();
        }
        if of_members(raw) && !gossip {
            return Err(needs_gossip(&raw.action));
        }
    }
    Ok(())
}

/// The error for a membership change while gossip is off.
pub(super) fn needs_gossip(action: &Item<'_>) -> ScenarioError {
    let name = action.name();
    action.error(format_args!(
        "\"{name}\" needs gossip, which informs the other nodes: write gossip = \"1s\" in [cluster]"
    ))
}
