//! The results of `ringside find` as text.

use ringside_report::find::{Cell, Counterexample, Finding, Footnotes, Row, Status, Table};
use ringside_sim::preset::Store;
use ringside_sim::{Claim, plural};
use std::collections::BTreeSet;

pub(super) fn warnings(warnings: &[String]) -> String {
    warnings.iter().map(|warning| warning.clone() + "\n\n").collect()
}

pub(super) fn table(Table { runs, properties: rows, .. }: &Table, store: Option<Store>) -> String {
    let notes = Footnotes::of(rows);
    let mut grid = vec![("", rows[0].cells.iter().map(|cell| cell.fault.name().to_owned()).collect())];
    for row in rows {
        grid.push((
            row.property.name(),
            row.cells.iter().map(|one| cell(row, one, &notes)).collect::<Vec<_>>(),
        ));
    }
    let width = grid.iter().flat_map(|(_, cells)| cells).map(String::len).fold(17, usize::max);
    let line = |(name, cells): &(&str, Vec<String>)| {
        let cells: String = cells.iter().map(|cell| format!("{cell:<width$}  ")).collect();
        format!("{name:<19}{cells}").trim_end().to_owned()
    };
    let mut lines: Vec<String> = grid.iter().map(line).collect();
    lines.push(format!(
        "\nEach column allows its fault and those to its left, with fixed members and settings. All nodes begin up.\n\
         {runs} runs searched; \"none found (runs)\" is not a proof."
    ));
    lines.extend(
        (1..)
            .zip(notes.assumptions())
            .map(|(number, assumption)| format!("[{number}] Assumes that {assumption}.")),
    );
    lines.extend(rows.iter().filter_map(|row| row.not_searched.clone()).collect::<BTreeSet<_>>());
    let violated = || rows.iter().filter_map(|row| Some((row.property, row.counterexample.as_ref()?)));
    lines.extend(violated().map(|(property, found)| {
        format!("\n{}\n  {}", story(property, found), remedy(found, store).replace('\n', "\n  "))
    }));
    lines.extend(violated().next().map(|(property, _)| {
        format!(
            "\nEach row has only its mildest counterexample. To see one of another class, add: --faults clock\n\
             To save one as a scenario, add: --break {} --out FILE",
            property.name()
        )
    }));
    lines.join("\n") + "\n"
}

fn cell(row: &Row, cell: &Cell, notes: &Footnotes<'_>) -> String {
    match (cell.result, &row.counterexample) {
        (Status::Violated, Some(found)) if found.fault == cell.fault => {
            format!("VIOLATED, {}", plural::count(found.steps, "step"))
        }
        (Status::Violated, _) => "violated".to_owned(),
        (Status::NoneFound, _) => format!("none found ({})", cell.runs),
        (Status::Guaranteed, _) if !cell.assumptions.is_empty() => {
            format!("guaranteed[{}]", notes.numbers(std::slice::from_ref(cell)))
        }
        (other, _) => other.name().replace('-', " "),
    }
}

pub(super) fn finding(finding: &Finding, store: Option<Store>) -> String {
    if let Some(found) = &finding.counterexample {
        let why = found.why.replace(". ", ".\n");
        return format!("{}\n\n{why}\n\n{}\n", story(finding.property, found), remedy(found, store));
    }
    let (property, runs, why) = (finding.property.name(), finding.runs, &finding.why);
    if finding.guaranteed {
        return format!("{property}: none found in {runs} runs. It is guaranteed: {why}.\n");
    }
    let further =
        finding.not_searched.as_deref().unwrap_or("More --tries, --faults or --writers may find one.");
    format!(
        "{property}: none found in {runs} runs, which is not a proof.\nIt is not guaranteed: {why}.\n{further}\n"
    )
}

fn story(property: Claim, found: &Counterexample) -> String {
    let steps: String =
        (1..).zip(&found.story).map(|(number, step)| format!("\n  {number}. {step}")).collect();
    let difference = found.difference.as_ref().map(|text| format!("\n  {text}")).unwrap_or_default();
    format!("{} is violated ({}): {}.{steps}{difference}", property.name(), found.fault.name(), found.title)
}

fn remedy(found: &Counterexample, store: Option<Store>) -> String {
    let effect = found.remedy_effect("with these faults", store);
    match found.remedy.found() {
        Some(remedy) => format!("Remedy: {}\n{effect}\nCost: {}", remedy.setting, remedy.cost),
        None => format!("Remedy: none. {effect}"),
    }
}
