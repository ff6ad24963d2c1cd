//! The results of a search as JSON: what `ringside find --json` prints, and what the page's worker reports.

use ringside_sim::Claim;
use ringside_sim::explore::find::{Cell, Counterexample, Found, Remedy, Row, Search};
use ringside_sim::share::link::FileLink;
use serde_json::{Value as Json, json};

/// The table. Its counterexamples have no `remedy` yet: see [`add_remedies`].
#[must_use]
pub fn table(search: &Search, rows: &[Row]) -> Json {
    let runs: u64 = rows.iter().flat_map(|row| &row.cells).filter_map(|cell| cell.runs).sum();
    let row = |row: &Row| {
        let cells: Vec<Json> = row.cells.iter().map(|one| cell(row, one)).collect();
        let open =
            cells.iter().any(|cell| cell["result"] == "none-found" || cell["result"] == "not-searched");
        json!({
            "property": row.property.name(), "cells": cells, "counterexample": row.counterexample.as_ref().map(counterexample),
            "not_searched": search.blind_spot(row.property).filter(|_| open),
        })
    };
    json!({ "format": 1, "runs": runs, "properties": rows.iter().map(row).collect::<Vec<_>>() })
}

/// Searches a remedy for each counterexample of a [`table`]. `progress` gets the table before each search.
pub fn add_remedies(table: &mut Json, search: &Search, rows: &[Row], progress: &mut dyn FnMut(&Json)) {
    for (at, found) in
        rows.iter().enumerate().filter_map(|(at, row)| Some((at, row.counterexample.as_ref()?)))
    {
        progress(table);
        table["properties"][at]["counterexample"]["remedy"] = remedy(search.remedy(found).as_ref());
    }
}

/// The result for one property, with the remedy for its counterexample.
#[must_use]
pub fn one(search: &Search, property: Claim, found: &Found, change: Option<&Remedy>) -> Json {
    let mut example = found.counterexample.as_ref().map(counterexample);
    if let Some(example) = &mut example {
        example["remedy"] = remedy(change);
    }
    let guarantee = search.guarantee(property);
    let (Ok(why) | Err(why)) = &guarantee;
    json!({
        "format": 1, "property": property.name(), "runs": found.runs, "guaranteed": guarantee.is_ok(), "why": why,
        "not_searched": search.blind_spot(property).filter(|_| example.is_none() && guarantee.is_err()), "counterexample": example,
    })
}

fn cell(row: &Row, cell: &Cell) -> Json {
    let result = match cell.runs {
        _ if row.counterexample.as_ref().is_some_and(|found| found.fault <= cell.fault) => "counterexample",
        _ if cell.guarantee.is_ok() => "guaranteed",
        _ if cell.unsearchable.is_some() => "not-searched",
        Some(_) => "none-found",
        None => "pending",
    };
    let (Ok(why) | Err(why)) = &cell.guarantee;
    json!({
        "fault": cell.fault.name(), "result": result, "runs": cell.runs.unwrap_or(0), "why": why, "assumptions": cell.assumptions,
    })
}

fn counterexample(found: &Counterexample) -> Json {
    json!({
        "fault": found.fault.name(), "title": found.scenario.title, "steps": found.scenario.steps.len(), "story": found.story,
        "why": found.why, "difference": found.difference, "link": FileLink::to(found.file()).to_text(), "scenario": found.file().to_toml(),
    })
}

fn remedy(remedy: Option<&Remedy>) -> Json {
    remedy.map_or(Json::Null, |remedy| {
        json!({
            "setting": remedy.setting, "guaranteed": remedy.guaranteed, "runs": remedy.runs, "cost": remedy.cost,
            "assumptions": remedy.assumptions, "advice": remedy.advice, "link": FileLink::to(remedy.file()).to_text(),
        })
    })
}

/// The assumptions of the guaranteed cells in these rows of a [`table`], each once. Their places number the footnotes.
#[must_use]
pub fn assumptions(rows: &[Json]) -> Vec<&str> {
    let cells = rows.iter().filter_map(|row| row["cells"].as_array()).flatten();
    let mut all = Vec::new();
    for assumption in
        cells.filter_map(|cell| cell["assumptions"].as_array()).flatten().filter_map(Json::as_str)
    {
        if !all.contains(&assumption) {
            all.push(assumption);
        }
    }
    all
}

/// The numbers of the footnotes that any of these cells has: `1,3`.
#[must_use]
pub fn footnotes(cells: &[Json], assumptions: &[&str]) -> String {
    let has = |cell: &Json, one: &str| {
        cell["assumptions"].as_array().is_some_and(|its| its.iter().any(|it| it == one))
    };
    let numbers = (1..).zip(assumptions).filter(|(_, one)| cells.iter().any(|cell| has(cell, one)));
    numbers.map(|(number, _): (u32, _)| number.to_string()).collect::<Vec<_>>().join(",")
}

/// What the remedy of a counterexample achieves, as sentences. `faults` names the classes that it was checked with.
#[must_use]
pub fn effect(remedy: &Json, faults: &str) -> String {
    let assumed: Vec<&str> =
        remedy["assumptions"].as_array().into_iter().flatten().filter_map(Json::as_str).collect();
    let effect = match remedy["guaranteed"].as_bool() {
        None => {
            return "No change of one or two settings is known to keep the property under these faults."
                .to_owned();
        }
        Some(true) if assumed.is_empty() => format!("That makes it guaranteed {faults}."),
        Some(true) => format!("That makes it guaranteed {faults}, assuming that {}.", assumed.join("; ")),
        Some(false) => {
            format!("This is unproved: no violation was found in {} runs {faults}.", remedy["runs"])
        }
    };
    remedy["advice"].as_str().map_or_else(|| effect.clone(), |advice| format!("{advice} {effect}"))
}
