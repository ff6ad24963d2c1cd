//! Divides the search of the Guarantees table among workers. A task is one cell, and cells are numbered row by row.
//!
//! A cell is needed only if those to its left have no counterexample. Idle workers search cells speculatively, but a reply is
//! used only once its cell is known to be needed. So the number of workers changes how soon the table is complete, and nothing else.

use super::reply::Reply;
use ringside_report::find::{RemedyStatus, Row, Status, Table};
use ringside_sim::explore::find::Search;
use ringside_sim::guarantee::Fault;
use std::collections::BTreeMap;

/// The number of rows, from the top, whose properties a client can observe. They are searched first.
pub(crate) const OBSERVABLE: usize = 6;
const COLUMNS: usize = Fault::ALL.len();

/// Searches a cell, and returns a table of its row alone, as if nothing had been found to its left. `interim` gets a
/// counterexample before its remedy is searched. Without a task, it returns the whole table, not searched yet.
pub(super) fn perform(search: &Search, task: Option<usize>, interim: &mut dyn FnMut(Reply)) -> Reply {
    let Some(task) = task else {
        let rows: Vec<_> = Search::PROPERTIES.iter().map(|property| search.row(*property)).collect();
        return Reply { task: None, table: Table::of(search, &rows) };
    };
    let (mut row, column) = (search.row(Search::PROPERTIES[task / COLUMNS]), task % COLUMNS);
    row.cells[..column].iter_mut().for_each(|cell| cell.runs = Some(0));
    search.fill(&mut row, column);
    let rows = [row];
    let mut table = Table::of(search, &rows);
    table.add_remedies(search, &rows, &mut |table| interim(Reply { task: Some(task), table: table.clone() }));
    Reply { task: Some(task), table }
}

/// The state of a search.
#[derive(Debug, Default, PartialEq)]
pub(crate) struct Progress {
    /// The results so far. It has no rows before the first reply, or after an error.
    pub(crate) table: Table,
    /// Whether no task is left: the table has all cells and remedies, or a task has failed.
    pub(crate) done: bool,
    pub(crate) error: Option<String>,
}

#[derive(Default)]
pub(super) struct Schedule {
    /// The rows before any search. An error removes them, so that no further task starts.
    blank: Vec<Row>,
    error: Option<String>,
    /// The tasks that have started, each with its row once there is a reply.
    started: BTreeMap<usize, Option<Row>>,
}

impl Schedule {
    /// Takes a reply of [`perform`], or an error, which ends the search.
    pub(super) fn receive(&mut self, reply: Result<Reply, String>) {
        match reply {
            Ok(Reply { task: Some(task), mut table }) => {
                self.started.insert(task, table.properties.pop());
            }
            Ok(Reply { task: None, table }) => self.blank = table.properties,
            Err(why) => (self.blank, self.error) = (Vec::new(), Some(why)),
        }
    }

    /// Starts a task. It prefers observable rows, then rows with the fewest running tasks, then the mildest faults.
    pub(super) fn next_task(&mut self) -> Option<usize> {
        let candidates = (0..self.blank.len()).filter_map(|at| {
            let running = self.needed(at).filter(|task| matches!(self.started.get(task), Some(None))).count();
            let task = self.needed(at).find(|task| !self.started.contains_key(task))?;
            Some((at >= OBSERVABLE, running, task % COLUMNS, task))
        });
        let (.., task) = candidates.min()?;
        self.started.insert(task, None);
        Some(task)
    }

    /// Merges the replies so far.
    pub(super) fn progress(&self) -> Progress {
        let (mut table, mut done) = (Table::default(), true);
        table.properties = self.blank.clone();
        for (at, row) in table.properties.iter_mut().enumerate() {
            for task in self.needed(at) {
                let Some(Some(reply)) = self.started.get(&task) else {
                    done = false;
                    break;
                };
                let before = std::mem::replace(row, reply.clone());
                for column in 0..task % COLUMNS {
                    row.cells[column].runs = before.cells[column].runs;
                }
                table.runs += row.cells[task % COLUMNS].runs;
            }
            done &= row
                .counterexample
                .as_ref()
                .is_none_or(|found| !matches!(found.remedy, RemedyStatus::Pending));
        }
        Progress { table, done, error: self.error.clone() }
    }

    /// The tasks of a row, up to the first that is known to have a counterexample.
    fn needed(&self, at: usize) -> impl Iterator<Item = usize> {
        let tasks = at * COLUMNS..(at + 1) * COLUMNS;
        let mut replies = self.started.range(tasks.clone());
        let hit = replies.find(|(_, reply)| reply.as_ref().is_some_and(|row| row.counterexample.is_some()));
        let (last, cells) = (hit.map_or(tasks.end, |(task, _)| *task), &self.blank[at].cells);
        tasks.filter(move |task| *task <= last && cells[task % COLUMNS].result == Status::Pending)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use ringside_sim::{Claim, Scenario};

    fn search() -> Search {
        let scenario = Scenario::parse("ringside = 1\ncluster = { anti_entropy = 'off' }").unwrap();
        Search::of(&scenario.setup.clone().into()).unwrap().with_tries(150)
    }

    #[test]
    fn any_number_of_workers_gives_the_table_of_the_command_line() {
        let search = search();
        let rows = search.table(&mut |_| ());
        let mut table = Table::of(&search, &rows);
        table.add_remedies(&search, &rows, &mut |_| ());
        let expected = Progress { table, done: true, error: None };
        for workers in [1, 3, 8] {
            let (mut schedule, mut running) = (Schedule::default(), vec![None]);
            // The latest task ends first, so replies come out of order.
            while schedule.blank.is_empty() || !schedule.progress().done {
                let reply = perform(&search, running.pop().unwrap(), &mut |reply| {
                    schedule.receive(Reply::parse(&reply.to_text()));
                    assert!(!schedule.progress().done, "a remedy is missing");
                });
                schedule.receive(Reply::parse(&reply.to_text()));
                let free = workers - running.len();
                running.extend(std::iter::from_fn(|| schedule.next_task()).take(free).map(Some));
            }
            assert_eq!(schedule.progress(), expected, "{workers} workers");
        }
    }

    #[test]
    fn observable_rows_start_first_and_an_error_ends_the_search() {
        let mut schedule = Schedule::default();
        schedule.receive(Ok(perform(&search(), None, &mut |_| ())));
        let rows: Vec<_> = std::iter::from_fn(|| schedule.next_task()).map(|task| task / COLUMNS).collect();
        assert_eq!(rows[..5], [0, 1, 2, 3, 4], "no row is searched ahead while another waits");
        assert!(rows.is_sorted_by_key(|at| *at >= OBSERVABLE) && rows.contains(&OBSERVABLE), "{rows:?}");
        assert_eq!(
            Search::PROPERTIES[OBSERVABLE - 1..=OBSERVABLE],
            [Claim::NoResurrection, Claim::Convergence]
        );

        schedule.receive(Reply::parse(r#"{ "error": "out of memory" }"#));
        schedule.receive(Ok(perform(&search(), Some(0), &mut |_| ())));
        assert_eq!(
            (schedule.next_task(), schedule.progress().error.as_deref()),
            (None, Some("out of memory"))
        );
        assert!(Reply::parse(r#"{ "format": 1, "task": 0 }"#).unwrap_err().contains("invalid result"));
    }
}
