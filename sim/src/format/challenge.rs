//! `[challenge]`: the settings that a reader may change, and the requirements to meet with them.

use super::action::Scope;
use super::{expect, schema};
use crate::model::challenge::{Challenge, Design, Need, Tunable};
use crate::model::lesson::Lesson;
use crate::model::scenario::ScenarioFile;
use crate::model::vocabulary::names;
use crate::support::spelling::read::{Item, Read};

const NEEDS: &str = "a challenge has 1 to 12 needs: write [[challenge.need]], in two brackets, above each";

/// Reads the requirements in `[[challenge.need]]`, which refer to the nodes and requests of the steps.
pub(super) fn needs(item: &Item<'_>, known: &Scope<'_>) -> Read<Vec<Need>> {
    let table = item.table(&names(&schema::challenge()), "a table: write [challenge] above it")?;
    let list = table.get("need").ok_or_else(|| table.error(NEEDS))?;
    let items = list.list("a list of tables: write [[challenge.need]], in two brackets, above each")?;
    if !(1..=Challenge::MAX_NEEDS).contains(&items.len()) {
        return Err(items.get(Challenge::MAX_NEEDS).unwrap_or(&list).error(NEEDS));
    }
    let need = |item: &Item<'_>| {
        let table = item.table(&names(&schema::need()), "tables: write [[challenge.need]] above each")?;
        let text = readable(&table.need("text", "\"No get is stale\"")?, Challenge::MAX_NEED)?;
        Ok(Need { text, expectations: expect::of_need(&table, known)? })
    };
    items.iter().map(need).collect()
}

/// Reads `tune`, `solution` and `because` of `[challenge]`, and checks them against the rest of the file.
pub(super) fn read(item: &Item<'_>, needs: Vec<Need>, file: &ScenarioFile) -> Read<Challenge> {
    let table = item.table(&names(&schema::challenge()), "a table: write [challenge] above it")?;
    if file.scenario().lesson.is_some() {
        return Err(
            table.error("a file has either a lesson or a challenge; move one of them to another file")
        );
    }
    if file.scenario().steps.is_empty() {
        return Err(table.error("a challenge needs steps to check its needs on; add a [[step]]"));
    }
    let [tune, solution, because] = table.need_all([
        ("tune", "[\"r\", \"w\"]"),
        ("solution", "\"r=2 w=2\""),
        ("because", "\"Why that works, and what it costs.\""),
    ])?;
    let tune = tunables(&tune, file)?;
    let text = solution.string("settings such as \"r=2 w=2\", or \"none\"")?;
    let design = (!solution.is_word("none")).then(|| Design::parse(text, &tune, file)).transpose();
    let solution = design.map_err(|why| solution.error(format_args!("solution: {why}")))?;
    Ok(Challenge { tune, solution, because: readable(&because, Lesson::MAX_TEXT)?, needs })
}

fn tunables(item: &Item<'_>, file: &ScenarioFile) -> Read<Vec<Tunable>> {
    const WANTED: &str = "a list of settings, such as [\"r\", \"w\"]";
    let mut given = Vec::new();
    for element in item.list(WANTED)? {
        let tunable = element.choice(&Tunable::ALL.map(|tunable| (tunable.name(), tunable)))?;
        if let Some(why) = tunable.obstacle(file.scenario()) {
            let name = tunable.name();
            return Err(
                element.error(format_args!("the reader cannot choose \"{name}\", since {why}; remove it"))
            );
        }
        given.push(tunable);
    }
    if given.is_empty() {
        return Err(item.error(format_args!("\"tune\" is empty; it must be {WANTED}")));
    }
    Ok(Tunable::ALL.into_iter().filter(|tunable| given.contains(tunable)).collect())
}

fn readable(item: &Item<'_>, most: usize) -> Read<String> {
    let text = item.short_string("a text", most)?;
    if text.trim().is_empty() {
        Err(item.wanted("a text with something to read"))
    } else {
        Ok(text.to_owned())
    }
}
