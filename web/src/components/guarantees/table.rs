//! Properties by fault class. Adjacent cells with the same status merge into one button, which opens its explanation.

use super::property;
use crate::search::OBSERVABLE;
use ringside_report::find::{Footnotes, Row, Status};
use ringside_sim::guarantee::Fault;
use std::ops::RangeInclusive;
use yew::prelude::*;

/// The CSS class, sign and label of a status.
const fn look(status: Status) -> (&'static str, &'static str, &'static str) {
    match status {
        Status::Violated => ("violated", "✕", "violated"),
        Status::NotSearched => ("unproved", "?", "not searched"),
        Status::NoneFound => ("unproved", "?", "no violation found"),
        Status::Guaranteed => ("proved", "✓", "guaranteed"),
        Status::Pending => ("pending", "…", "not searched yet"),
    }
}

/// The column of a row's counterexample.
pub(super) fn first_violated(row: &Row) -> Option<usize> {
    row.cells.iter().position(|cell| cell.result == Status::Violated)
}

/// The row and column of the observable violation with the mildest fault, once no milder cell is pending.
pub(super) fn mildest_violation(rows: &[Row]) -> Option<(usize, usize)> {
    let status = |(at, column): (usize, usize)| Some(rows.get(at)?.cells[column].result);
    let mut cells = (0..Fault::ALL.len()).flat_map(|column| (0..OBSERVABLE).map(move |at| (at, column)));
    cells
        .find(|cell| status(*cell) <= Some(Status::Pending))
        .filter(|cell| status(*cell) == Some(Status::Violated))
}

pub(super) fn table(
    rows: &[Row],
    chosen: Option<(usize, usize)>,
    choose: &Callback<(usize, usize)>,
    unfolded: bool,
    fold: Callback<MouseEvent>,
) -> Html {
    let head = |fault: &Fault| html! { <th scope="col">{ fault.title() }</th> };
    let shown = &rows[..if unfolded { rows.len() } else { OBSERVABLE.min(rows.len()) }];
    let footnotes = Footnotes::of(shown);
    let line = |(at, row): (usize, &Row)| {
        let chosen = chosen.filter(|(row, _)| *row == at).map(|(_, column)| column);
        let choose = choose.reform(move |column| (at, column));
        html! {
            <tr>
                <th scope="row" title={row.property.meaning()}>{ property(row) }</th>
                { for spans(row).into_iter().map(|(status, columns)| cell(row, (status, columns), &footnotes, chosen, &choose)) }
            </tr>
        }
    };
    let internal = rows.get(OBSERVABLE..).unwrap_or_default();
    let count = |(status, rows): (Status, usize)| {
        let (class, sign, words) = look(status);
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
            if !footnotes.assumptions().is_empty() {
                <ol class="assumptions quiet" aria-label="Assumptions">{ for (1..).zip(footnotes.assumptions()).map(note) }</ol>
            }
        </>
    }
}

/// How many rows have each status as their worst.
fn tally(rows: &[Row]) -> Vec<(Status, usize)> {
    let mut worst: Vec<_> =
        rows.iter().filter_map(|row| row.cells.iter().map(|cell| cell.result).min()).collect();
    ringside_core::order::sort(&mut worst);
    worst.chunk_by(Status::eq).map(|equal| (equal[0], equal.len())).collect()
}

fn spans(row: &Row) -> Vec<(Status, RangeInclusive<usize>)> {
    let cells: Vec<_> = row.cells.iter().map(|cell| cell.result).enumerate().collect();
    let equal = cells.chunk_by(|one, next| one.1 == next.1);
    equal.map(|equal| (equal[0].1, equal[0].0..=equal[equal.len() - 1].0)).collect()
}

/// The columns in words, which a narrow table shows instead of its header.
fn faults(columns: &RangeInclusive<usize>) -> String {
    let name = |column: usize| {
        let fault = Fault::ALL[column];
        let article = if matches!(fault, Fault::Partition | Fault::Crash) { "a " } else { "" };
        format!("{article}{}", fault.title().to_ascii_lowercase())
    };
    match (*columns.start(), *columns.end()) {
        (first, last) if first == last => format!("with {}", name(first)),
        (first, last) if last + 1 == Fault::ALL.len() => format!("with {} or worse", name(first)),
        (_, last) => format!("up to {}", name(last)),
    }
}

fn cell(
    row: &Row,
    (status, columns): (Status, RangeInclusive<usize>),
    footnotes: &Footnotes<'_>,
    chosen: Option<usize>,
    choose: &Callback<usize>,
) -> Html {
    let (class, sign, words) = look(status);
    let (first, last) = (*columns.start(), *columns.end());
    let faults = if status == Status::Pending {
        String::new()
    } else if status != Status::Violated && columns == (0..=Fault::ALL.len() - 1) {
        " with any of these faults".to_owned()
    } else {
        format!(" {}", faults(&columns))
    };
    // Clicking merged cells selects the one that says the most: the mildest fault for a violation, otherwise the worst fault.
    let onclick = choose.reform(move |_| if status == Status::Violated { first } else { last });
    let cells = &row.cells[columns.clone()];
    let notes = footnotes.numbers(cells);
    // Of the merged cells, the one with the worst fault has the most assumptions, so the tooltip lists those.
    let description = row.cells[last].assumptions.join("; ");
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
    use ringside_report::find::Table;
    use ringside_sim::explore::find::Search;
    use ringside_sim::{Claim, Setup};

    /// Rows from the first letters of their results.
    fn rows(letters: &str) -> Vec<Row> {
        let search = Search::of(&Setup::default().into()).unwrap();
        let results = [Status::Guaranteed, Status::Violated, Status::NoneFound, Status::Pending];
        let row = |letters: &str| {
            let mut row = Table::of(&search, &[search.row(Claim::FreshReads)]).properties.remove(0);
            for (cell, letter) in row.cells.iter_mut().zip(letters.chars()) {
                cell.result = results.into_iter().find(|result| result.name().starts_with(letter)).unwrap();
            }
            row
        };
        letters.split(' ').map(row).collect()
    }

    #[test]
    fn equal_cells_merge_and_name_their_faults() {
        let labels = spans(&rows("gnnccc")[0])
            .into_iter()
            .map(|(status, columns)| format!("{} {}", look(status).2, faults(&columns)));
        assert_eq!(
            labels.collect::<Vec<_>>(),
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
