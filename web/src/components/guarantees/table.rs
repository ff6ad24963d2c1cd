//! Properties by fault class. Equal neighbours in a row are one cell, which is a button that explains it.

use super::card::meaning;
use super::{list, property, word};
use crate::search::OBSERVABLE;
use ringside_report::find::{assumptions, footnotes};
use ringside_sim::explore::find::Fault;
use serde_json::Value as Json;
use std::ops::RangeInclusive;
use yew::prelude::*;

/// What is known about a cell, the worst first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Status {
    Violated,
    Pending,
    NotSearched,
    NoneFound,
    Guaranteed,
}

impl Status {
    fn of(cell: &Json) -> Self {
        match word(&cell["result"]) {
            "guaranteed" => Self::Guaranteed,
            "counterexample" => Self::Violated,
            "not-searched" => Self::NotSearched,
            "none-found" => Self::NoneFound,
            _ => Self::Pending,
        }
    }

    /// Its class, sign and words.
    const fn look(self) -> (&'static str, &'static str, &'static str) {
        match self {
            Self::Violated => ("violated", "✕", "violated"),
            Self::Pending => ("pending", "…", "not searched yet"),
            Self::NotSearched => ("unproved", "?", "not searched"),
            Self::NoneFound => ("unproved", "?", "no violation found"),
            Self::Guaranteed => ("proved", "✓", "guaranteed"),
        }
    }
}

/// The column of a row's counterexample.
pub(super) fn first_violated(row: &Json) -> Option<usize> {
    list(&row["cells"]).iter().position(|cell| Status::of(cell) == Status::Violated)
}

/// The row and column of the observable violation with the mildest fault, once no milder one can turn up.
pub(super) fn mildest_violation(rows: &[Json]) -> Option<(usize, usize)> {
    let status = |(at, column): (usize, usize)| Some(Status::of(&rows.get(at)?["cells"][column]));
    let mut cells = (0..Fault::ALL.len()).flat_map(|column| (0..OBSERVABLE).map(move |at| (at, column)));
    cells
        .find(|cell| status(*cell) <= Some(Status::Pending))
        .filter(|cell| status(*cell) == Some(Status::Violated))
}

pub(super) fn table(
    rows: &[Json],
    chosen: Option<(usize, usize)>,
    choose: &Callback<(usize, usize)>,
    unfolded: bool,
    fold: Callback<MouseEvent>,
) -> Html {
    let head = |fault: &Fault| html! { <th scope="col">{ fault.title() }</th> };
    let shown = &rows[..if unfolded { rows.len() } else { OBSERVABLE.min(rows.len()) }];
    let assumed = assumptions(shown);
    let line = |(at, row): (usize, &Json)| {
        let chosen = chosen.filter(|(row, _)| *row == at).map(|(_, column)| column);
        let choose = choose.reform(move |column| (at, column));
        html! {
            <tr>
                <th scope="row" title={meaning(row)}>{ property(row) }</th>
                { for spans(row).into_iter().map(|(status, columns)| cell(row, (status, columns), &assumed, chosen, &choose)) }
            </tr>
        }
    };
    let internal = rows.get(OBSERVABLE..).unwrap_or_default();
    let count = |(status, rows): (Status, usize)| {
        let (class, sign, words) = status.look();
        let with = if status == Status::NoneFound { "with " } else { "" };
        html! { <>{ " " }<span {class}><span aria-hidden="true">{ sign }{ " " }</span>{ format!("{rows} {with}{words}") }</span></> }
    };
    let note = |(number, assumption): (u32, &&str)| {
        html! { <li><sup>{ number }</sup>{ format!(" Assumes that {assumption}.") }</li> }
    };
    html! {
        <>
            <table aria-label="Properties by fault class">
                <thead><tr><th scope="col">{ "What clients see" }</th>{ for Fault::ALL.iter().map(head) }</tr></thead>
                <tbody>{ for rows.iter().enumerate().take(OBSERVABLE).map(line) }</tbody>
                <tbody>
                    <tr><td colspan={(Fault::ALL.len() + 1).to_string()}>
                        <button type="button" class="internal" aria-expanded={unfolded.to_string()} onclick={fold}>
                            <b>{ format!("{} internal properties", internal.len()) }</b>{ for tally(internal).into_iter().map(count) }
                        </button>
                    </td></tr>
                    if unfolded { { for rows.iter().enumerate().skip(OBSERVABLE).map(line) } }
                </tbody>
            </table>
            if !assumed.is_empty() {
                <ol class="assumptions quiet" aria-label="Assumptions">{ for (1..).zip(&assumed).map(note) }</ol>
            }
        </>
    }
}

/// How many rows have each status as their worst.
fn tally(rows: &[Json]) -> Vec<(Status, usize)> {
    let mut worst: Vec<_> =
        rows.iter().filter_map(|row| list(&row["cells"]).iter().map(Status::of).min()).collect();
    ringside_core::order::sort(&mut worst);
    worst.chunk_by(Status::eq).map(|equal| (equal[0], equal.len())).collect()
}

fn spans(row: &Json) -> Vec<(Status, RangeInclusive<usize>)> {
    let cells: Vec<_> = list(&row["cells"]).iter().map(Status::of).enumerate().collect();
    let equal = cells.chunk_by(|one, next| one.1 == next.1);
    equal.map(|equal| (equal[0].1, equal[0].0..=equal[equal.len() - 1].0)).collect()
}

/// The columns in words, which a narrow table has in place of its head.
fn faults(columns: &RangeInclusive<usize>) -> String {
    let name = |column: usize| {
        let fault = Fault::ALL[column];
        let article = if matches!(fault, Fault::Partition | Fault::Crash) { "a " } else { "" };
        format!("{article}{}", fault.title().to_lowercase())
    };
    match (*columns.start(), *columns.end()) {
        (first, last) if first == last => format!("with {}", name(first)),
        (first, last) if last + 1 == Fault::ALL.len() => format!("with {} or worse", name(first)),
        (_, last) => format!("up to {}", name(last)),
    }
}

fn cell(
    row: &Json,
    (status, columns): (Status, RangeInclusive<usize>),
    assumed: &[&str],
    chosen: Option<usize>,
    choose: &Callback<usize>,
) -> Html {
    let (class, sign, words) = status.look();
    let (first, last) = (*columns.start(), *columns.end());
    let faults = match status {
        Status::Pending => String::new(),
        Status::Guaranteed | Status::NoneFound | Status::NotSearched
            if columns == (0..=Fault::ALL.len() - 1) =>
        {
            " with any of these faults".to_owned()
        }
        Status::Guaranteed | Status::NoneFound | Status::NotSearched | Status::Violated => {
            format!(" {}", faults(&columns))
        }
    };
    // The strongest statement: a violation with the mildest faults, anything else with the worst.
    let onclick = choose.reform(move |_| if status == Status::Violated { first } else { last });
    let cells = &list(&row["cells"])[columns.clone()];
    let notes = footnotes(cells, assumed);
    // The strongest cell has the most assumptions.
    let description =
        list(&row["cells"][last]["assumptions"]).iter().map(word).collect::<Vec<_>>().join("; ");
    let description = (!notes.is_empty()).then(|| format!("Assumes that {description}."));
    let pressed = chosen.is_some_and(|column| columns.contains(&column));
    html! {
        <td key={first} colspan={(last + 1 - first).to_string()}>
            <button type="button" {class} aria-label={format!("{}: {words}{faults}", property(row))} title={description} aria-pressed={pressed.to_string()} {onclick}>
                <span aria-hidden="true">{ sign }{ " " }</span><b>{ words }</b>if !notes.is_empty() { <sup data-notes={notes}/> }<span class="faults">{ faults }</span>
            </button>
        </td>
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use serde_json::json;

    /// Rows from the first letters of their results.
    fn rows(letters: &str) -> Vec<Json> {
        let results = ["guaranteed", "counterexample", "none-found", "pending"];
        let cell = |letter| json!({ "result": results.iter().find(|result| result.starts_with(letter)) });
        letters.split(' ').map(|row| json!({ "cells": row.chars().map(cell).collect::<Vec<_>>() })).collect()
    }

    #[test]
    fn equal_cells_merge_and_name_their_faults() {
        let told = spans(&rows("gnnccc")[0])
            .into_iter()
            .map(|(status, columns)| format!("{} {}", status.look().2, faults(&columns)));
        assert_eq!(
            told.collect::<Vec<_>>(),
            [
                "guaranteed with slow messages",
                "no violation found up to a partition",
                "violated with a crash or worse"
            ]
        );
    }

    #[test]
    fn the_fold_counts_each_row_by_its_worst_cell() {
        assert_eq!(
            tally(&rows("gggggg gggggp gnnnnc ggnnpp gggggn")),
            [(Status::Violated, 1), (Status::Pending, 2), (Status::NoneFound, 1), (Status::Guaranteed, 1)]
        );
    }

    #[test]
    fn the_first_finding_does_not_depend_on_which_worker_is_faster() {
        let first = |letters| mildest_violation(&rows(&format!("{letters} gggggg gggggg gggggg cccccc")));
        assert_eq!(first("gggggp pppppp cccccc"), None);
        assert_eq!(first("gggggp nppppp cccccc"), Some((2, 0)));
        assert_eq!(first("gggggg nnnnnn gggggg"), None, "the violated row is folded away");
    }
}
