//! The results of `ringside find` for people, from the same JSON as on the page.

use ringside_report::find::{assumptions, effect, footnotes};
use serde_json::Value as Json;
use std::collections::BTreeSet;

pub(super) fn warnings(result: &Json) -> String {
    list(&result["warnings"]).iter().map(|warning| format!("{}\n\n", word(warning))).collect()
}

pub(super) fn table(table: &Json) -> String {
    let rows = list(&table["properties"]);
    let assumed = assumptions(rows);
    let mut grid = vec![(
        "",
        list(&rows[0]["cells"]).iter().map(|cell| word(&cell["fault"]).to_owned()).collect::<Vec<_>>(),
    )];
    for row in rows {
        let found = &row["counterexample"];
        let cell = |cell: &Json| match word(&cell["result"]) {
            "counterexample" if cell["fault"] == found["fault"] => {
                format!("VIOLATED, {} steps", found["steps"])
            }
            "counterexample" => "violated".to_owned(),
            "none-found" => format!("none found ({})", cell["runs"]),
            "guaranteed" if !list(&cell["assumptions"]).is_empty() => {
                format!("guaranteed[{}]", footnotes(std::slice::from_ref(cell), &assumed))
            }
            other => other.replace('-', " "),
        };
        grid.push((word(&row["property"]), list(&row["cells"]).iter().map(cell).collect()));
    }
    let width = grid.iter().flat_map(|(_, cells)| cells).map(String::len).fold(17, usize::max);
    let line = |(name, cells): &(&str, Vec<String>)| {
        let cells: String = cells.iter().map(|cell| format!("{cell:<width$}  ")).collect();
        format!("{name:<19}{cells}").trim_end().to_owned()
    };
    let mut lines: Vec<String> = grid.iter().map(line).collect();
    lines.push(format!(
        "\nEach column allows its fault and those to its left, with fixed members and settings. All nodes begin up.\n\
         {} runs searched; \"none found (runs)\" is not a proof.",
        table["runs"]
    ));
    lines.extend(
        (1..).zip(&assumed).map(|(number, assumption)| format!("[{number}] Assumes that {assumption}.")),
    );
    lines.extend(
        rows.iter()
            .filter_map(|row| row["not_searched"].as_str().map(str::to_owned))
            .collect::<BTreeSet<_>>(),
    );
    let violated = || rows.iter().filter(|row| !row["counterexample"].is_null());
    lines.extend(
        violated().map(|row| {
            format!("\n{}\n  {}", story(row), remedy(&row["counterexample"]).replace('\n', "\n  "))
        }),
    );
    lines.extend(violated().next().map(|row| {
        format!(
            "\nEach row has only its mildest counterexample. To see one of another class, add: --faults clock\n\
             To save one as a scenario, add: --break {} --out FILE",
            word(&row["property"])
        )
    }));
    lines.join("\n") + "\n"
}

pub(super) fn one(result: &Json) -> String {
    let (property, runs, found) = (word(&result["property"]), &result["runs"], &result["counterexample"]);
    let why = word(&result["why"]);
    if !found.is_null() {
        return format!(
            "{}\n\n{}\n\n{}\n",
            story(result),
            word(&found["why"]).replace(". ", ".\n"),
            remedy(found)
        );
    }
    if result["guaranteed"] == true {
        return format!("{property}: none found in {runs} runs. It is guaranteed: {why}.\n");
    }
    let further =
        result["not_searched"].as_str().unwrap_or("More --tries, --faults or --writers may find one.");
    format!(
        "{property}: none found in {runs} runs, which is not a proof.\nIt is not guaranteed: {why}.\n{further}\n"
    )
}

fn story(result: &Json) -> String {
    let found = &result["counterexample"];
    let steps: String = (1..)
        .zip(list(&found["story"]))
        .map(|(number, step)| format!("\n  {number}. {}", word(step)))
        .collect();
    let difference = found["difference"].as_str().map(|text| format!("\n  {text}")).unwrap_or_default();
    format!(
        "{} is violated ({}): {}.{steps}{difference}",
        word(&result["property"]),
        word(&found["fault"]),
        word(&found["title"])
    )
}

fn remedy(found: &Json) -> String {
    let remedy = &found["remedy"];
    let effect = effect(remedy, "with these faults");
    if remedy.is_null() {
        return format!("Remedy: none. {effect}");
    }
    format!("Remedy: {}\n{effect}\nCost: {}", word(&remedy["setting"]), word(&remedy["cost"]))
}

fn word(json: &Json) -> &str {
    json.as_str().unwrap_or_default()
}

fn list(json: &Json) -> &[Json] {
    json.as_array().map_or(&[], Vec::as_slice)
}
