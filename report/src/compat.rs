//! Deprecated: the functions of [`find`](crate::find) that take or return JSON values. They forward to the result types.

use crate::find::json::{Field, insert};
use crate::find::{Finding, RemedyStatus, Table, distinct, effect_in_words, footnote_numbers};
use ringside_sim::Claim;
use ringside_sim::explore::find::{Found, Remedy, Row, Search};
use serde_json::Value as Json;

/// [`Table::of`] as JSON. Its counterexamples have no `remedy` yet: see [`add_remedies`].
#[must_use]
#[deprecated(note = "use `Table::of`")]
pub fn table(search: &Search, rows: &[Row]) -> Json {
    Table::of(search, rows).to_json()
}

/// As [`Table::add_remedies`], for the JSON of a [`table`].
#[deprecated(note = "use `Table::add_remedies`")]
pub fn add_remedies(table: &mut Json, search: &Search, rows: &[Row], progress: &mut dyn FnMut(&Json)) {
    for (at, row) in rows.iter().enumerate() {
        let Some(found) = &row.counterexample else { continue };
        progress(table);
        let remedy = RemedyStatus::of(search.remedy(found).as_ref());
        insert(&mut table["properties"][at]["counterexample"], "remedy", remedy.write());
    }
}

/// [`Finding::of`] as JSON.
#[must_use]
#[deprecated(note = "use `Finding::of`")]
pub fn one(search: &Search, property: Claim, found: &Found, change: Option<&Remedy>) -> Json {
    Finding::of(search, property, found, change).to_json()
}

/// As [`Footnotes::of`](crate::find::Footnotes::of), for rows of a [`table`]. Their order numbers the footnotes.
#[must_use]
#[deprecated(note = "use `Footnotes::of`")]
pub fn assumptions(rows: &[Json]) -> Vec<&str> {
    distinct(rows.iter().filter_map(|row| row["cells"].as_array()).flatten().flat_map(assumed))
}

/// As [`Footnotes::numbers`](crate::find::Footnotes::numbers), for cells of a [`table`].
#[must_use]
#[deprecated(note = "use `Footnotes::numbers`")]
pub fn footnotes(cells: &[Json], assumptions: &[&str]) -> String {
    footnote_numbers(assumptions, |one| cells.iter().flat_map(assumed).any(|it| it == one))
}

/// As [`RemedyStatus::effect`], for the JSON of a remedy, which may be null.
#[must_use]
#[deprecated(note = "use `RemedyStatus::effect`")]
pub fn effect(remedy: &Json, faults: &str) -> String {
    let Some(guaranteed) = remedy["guaranteed"].as_bool() else {
        return RemedyStatus::NoneFound.effect(faults);
    };
    let assumptions: Vec<_> = assumed(remedy).map(str::to_owned).collect();
    effect_in_words(guaranteed, &assumptions, &remedy["runs"], remedy["advice"].as_str(), faults)
}

fn assumed(object: &Json) -> impl Iterator<Item = &str> {
    object["assumptions"].as_array().into_iter().flatten().filter_map(Json::as_str)
}
