//! Divides the table among workers. A task is a cell, numbered row by row.
//!
//! A cell is needed only if those to its left have no counterexample. Free workers search ahead, but a reply counts only once
//! that is known. So workers change how soon the table is complete, and nothing else.

use ringside_report::find as report;
use ringside_sim::explore::find::{Fault, Search};
use serde_json::{Value as Json, json};
use std::collections::BTreeMap;

/// The number of rows, from the top, whose properties a client can observe. They are searched first.
pub(crate) const OBSERVABLE: usize = 6;
const COLUMNS: usize = Fault::ALL.len();

/// Searches a cell, and returns a table of its row alone, as if nothing had been found to its left. `interim` gets a
/// counterexample before its remedy is searched. Without a task, it returns the whole table, not searched yet.
pub(super) fn perform(search: &Search, task: Option<usize>, interim: &mut dyn FnMut(&Json)) -> Json {
    let Some(task) = task else {
        let rows: Vec<_> = Search::PROPERTIES.iter().map(|property| search.row(*property)).collect();
        return report::table(search, &rows);
    };
    let (mut row, column) = (search.row(Search::PROPERTIES[task / COLUMNS]), task % COLUMNS);
    row.cells[..column].iter_mut().for_each(|cell| cell.runs = Some(0));
    search.fill(&mut row, column);
    let rows = [row];
    let mut reply = report::table(search, &rows);
    reply["task"] = json!(task);
    report::add_remedies(&mut reply, search, &rows, interim);
    reply
}

#[derive(Default)]
pub(super) struct Schedule {
    /// The table before any search, or `{ error }`.
    blank: Json,
    /// The tasks that have started, each with its row once there is a reply.
    started: BTreeMap<usize, Option<Json>>,
}

impl Schedule {
    /// Takes a reply of [`perform`], or `{ error }`, which ends the search.
    pub(super) fn enter(&mut self, mut reply: Json) {
        match reply["task"].as_u64() {
            Some(task) => drop(self.started.insert(task as usize, Some(reply["properties"][0].take()))),
            None => self.blank = reply,
        }
    }

    /// Starts a task: of the observable rows first; then the one least likely to be in vain, with the mildest faults.
    pub(super) fn next_task(&mut self) -> Option<usize> {
        let candidates = (0..self.blank_rows().len()).filter_map(|at| {
            let ahead = self.needed(at).filter(|task| self.started.get(task) == Some(&None)).count();
            let task = self.needed(at).find(|task| !self.started.contains_key(task))?;
            Some((at >= OBSERVABLE, ahead, task % COLUMNS, task))
        });
        let (.., task) = candidates.min()?;
        self.started.insert(task, None);
        Some(task)
    }

    /// The table so far, with `done` once it has all cells and remedies.
    pub(super) fn table(&self) -> Json {
        let (mut table, mut runs, mut done) = (self.blank.clone(), 0, true);
        for at in 0..self.blank_rows().len() {
            let row = &mut table["properties"][at];
            for task in self.needed(at) {
                let Some(Some(reply)) = self.started.get(&task) else {
                    done = false;
                    break;
                };
                let before = std::mem::replace(row, reply.clone());
                for column in 0..task % COLUMNS {
                    row["cells"][column]["runs"] = before["cells"][column]["runs"].clone();
                }
                runs += row["cells"][task % COLUMNS]["runs"].as_u64().unwrap_or(0);
            }
            done &= row["counterexample"].is_null() || row["counterexample"].get("remedy").is_some();
        }
        (table["runs"], table["done"]) = (json!(runs), json!(done));
        table
    }

    fn blank_rows(&self) -> &[Json] {
        self.blank["properties"].as_array().map_or(&[], Vec::as_slice)
    }

    /// The tasks of a row, up to the first that is known to have a counterexample.
    fn needed(&self, at: usize) -> impl Iterator<Item = usize> {
        let tasks = at * COLUMNS..(at + 1) * COLUMNS;
        let mut replies = self.started.range(tasks.clone());
        let hit =
            replies.find(|(_, reply)| reply.as_ref().is_some_and(|row| !row["counterexample"].is_null()));
        let (last, cells) = (hit.map_or(tasks.end, |(task, _)| *task), &self.blank_rows()[at]["cells"]);
        tasks.filter(move |task| *task <= last && cells[task % COLUMNS]["result"] == "pending")
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use ringside_sim::{Claim, Scenario};

    fn search() -> Search {
        let scenario = Scenario::parse("ringside = 1\ncluster = { anti_entropy = 'off' }").unwrap();
        Search::new(&scenario.setup).unwrap().with_tries(150)
    }

    #[test]
    fn any_number_of_workers_gives_the_table_of_the_command_line() {
        let search = search();
        let rows = search.table(&mut |_| ());
        let mut expected = report::table(&search, &rows);
        report::add_remedies(&mut expected, &search, &rows, &mut |_| ());
        expected["done"] = json!(true);
        for workers in [1, 3, 8] {
            let (mut schedule, mut running) = (Schedule::default(), vec![None]);
            // The latest task ends first, so replies come out of order.
            while schedule.blank.is_null() || schedule.table()["done"] == false {
                let reply = perform(&search, running.pop().unwrap(), &mut |reply| {
                    schedule.enter(reply.clone());
                    assert_eq!(schedule.table()["done"], false, "a remedy is missing");
                });
                schedule.enter(reply);
                let free = workers - running.len();
                running.extend(std::iter::from_fn(|| schedule.next_task()).take(free).map(Some));
            }
            assert_eq!(schedule.table(), expected, "{workers} workers");
        }
    }

    #[test]
    fn observable_rows_start_first_and_an_error_ends_the_search() {
        let mut schedule = Schedule::default();
        schedule.enter(perform(&search(), None, &mut |_| ()));
        let rows: Vec<_> = std::iter::from_fn(|| schedule.next_task()).map(|task| task / COLUMNS).collect();
        assert_eq!(rows[..5], [0, 1, 2, 3, 4], "no row is searched ahead while another waits");
        assert!(rows.is_sorted_by_key(|at| *at >= OBSERVABLE) && rows.contains(&OBSERVABLE), "{rows:?}");
        assert_eq!(
            Search::PROPERTIES[OBSERVABLE - 1..=OBSERVABLE],
            [Claim::NoResurrection, Claim::Convergence]
        );

        schedule.enter(json!({ "error": "out of memory" }));
        schedule.enter(perform(&search(), Some(0), &mut |_| ()));
        assert_eq!((schedule.next_task(), &schedule.table()["error"]), (None, &json!("out of memory")));
    }
}
