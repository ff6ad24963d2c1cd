//! Names steps as their file has them. A scenario has one step for each node where its file has one for a rack or a datacenter.

use crate::model::act::Act;
use crate::model::scenario::{Scenario, Step, When};
use crate::model::setup::Setup;
use ringside_core::Span;

/// The most steps that are named; the rest are only counted.
pub(super) const NAMED: usize = 5;

/// Names the first few of `chosen`, which have their indices, as in `step 2 (get r1, at 5 s)`, and counts the rest. Steps after
/// those of a whole rack get no number, since the file may or may not have listed its nodes one by one.
pub(crate) fn named_steps(scenario: &Scenario, mut chosen: &[(u32, &Step)]) -> Vec<String> {
    let Scenario { setup, steps, .. } = scenario;
    let first_group = first_group(scenario);
    let mut names = Vec::new();
    while let Some(&(index, step)) = chosen.first().filter(|_| names.len() < NAMED) {
        let index = index as usize;
        let (what, count) = match group(setup, &steps[index..]) {
            Some((name, count)) => (format!("{} {name}", step.act.name()), count),
            None => (act(setup, &step.act), 1),
        };
        let is_later = first_group.is_some_and(|first| first < index);
        let which = if is_later { "a later step".to_owned() } else { format!("step {}", index + 1) };
        let when = if let When::At(at) = step.when { format!(", at {at}") } else { String::new() };
        names.push(format!("{which} ({what}{when})"));
        chosen = &chosen[chosen.partition_point(|(other, _)| (*other as usize) < index + count)..];
    }
    names.extend((!chosen.is_empty()).then(|| format!("{} more", chosen.len())));
    names
}

/// The index of the first step that is one of several for a whole datacenter or rack.
pub(crate) fn first_group(Scenario { setup, steps, .. }: &Scenario) -> Option<usize> {
    (0..steps.len()).find(|index| group(setup, &steps[*index..]).is_some())
}

/// The name and the size of the datacenter or rack to all of whose nodes the first of `steps` do the same, at one moment.
fn group(setup: &Setup, steps: &[Step]) -> Option<(String, usize)> {
    let first = steps.first().filter(|step| !matches!(step.act, Act::Operation(_)))?;
    let [node] = first.act.nodes()[..] else { return None };
    let together =
        if first.when.pause().is_some() { When::AfterPrevious(Span::ZERO) } else { first.when.clone() };
    let is_repeated = |step: &&Step| step.when == together && step.act.name() == first.act.name();
    let repeats = steps[1..].iter().take_while(is_repeated);
    repeats.clone().next()?;
    let datacenter = setup.centre(node).map(str::to_owned);
    let rack = setup.zone(node).map(str::to_owned);
    let both =
        datacenter.as_ref().zip(rack.as_ref()).map(|(datacenter, rack)| format!("{datacenter}/{rack}"));
    [datacenter, rack, both].into_iter().flatten().find_map(|name| {
        let members = setup.group(&name);
        let named = [node].into_iter().chain(repeats.clone().flat_map(|step| step.act.nodes()));
        (members.len() > 1 && named.take(members.len()).eq(members.iter().copied()))
            .then_some((name, members.len()))
    })
}

/// Describes an action briefly: `get r1`, `crash B`, `heal`.
fn act(setup: &Setup, act: &Act) -> String {
    let about = if let Act::Operation(operation) = act {
        operation.id.clone()
    } else if matches!(act, Act::Partition(_)) {
        String::new()
    } else {
        act.nodes().into_iter().map(|node| setup.name(node)).collect::<Vec<_>>().join(" ")
    };
    format!("{} {about}", act.name()).trim_end().to_owned()
}
