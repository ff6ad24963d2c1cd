//! The table of all properties by fault class.

use super::rules::{self, Ruling};
use super::{Counterexample, Search};
use crate::check::guarantee::Fault;
use crate::model::claim::Claim;

const ROWS: [Claim; Claim::ALL.len()] = [
    Claim::FreshReads,
    Claim::ReadYourWrites,
    Claim::MonotonicReads,
    Claim::Linearizable,
    Claim::NoLostWrites,
    Claim::NoResurrection,
    Claim::Convergence,
    Claim::CausalSiblings,
    Claim::UniqueDots,
    Claim::HintConservation,
    Claim::RingAgreement,
];

/// One property under each fault class.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Row {
    /// The property.
    pub property: Claim,
    /// A cell per class, the mildest first.
    pub cells: Vec<Cell>,
    /// A violation under the mildest class that has one. It holds for all later classes too.
    pub counterexample: Option<Counterexample>,
}

/// One property under one fault class and all milder ones.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Cell {
    /// The most severe fault class that this cell allows.
    pub fault: Fault,
    /// Why the property is guaranteed or why not, as a clause. This follows from rules, never from the search.
    pub guarantee: Result<String, String>,
    /// What a guarantee rests on besides the settings, as clauses. The text of `guarantee` ends with them.
    pub assumptions: Vec<String>,
    /// Why the cell is not searched although the property is not guaranteed, as a sentence.
    pub unsearchable: Option<String>,
    /// How many runs were searched; `None` if it has not been searched.
    pub runs: Option<u64>,
}

impl Cell {
    /// Whether a search can add anything to what the rules say.
    #[must_use]
    pub const fn needs_search(&self) -> bool {
        self.guarantee.is_err() && self.unsearchable.is_none()
    }
}

impl Search {
    /// The rows of the table. The properties that a client can observe come first.
    pub const PROPERTIES: &[Claim] = &ROWS;

    /// Searches every cell that needs it, column by column. `progress` gets the table before each of them.
    pub fn table(&self, progress: &mut dyn FnMut(&[Row])) -> Vec<Row> {
        let mut rows = Vec::from(ROWS.map(|property| self.row(property)));
        for column in 0..self.faults.len() {
            // Monotonic reads and linearizability take the least to violate, so they give the first results.
            for at in (2..4).chain(0..2).chain(4..rows.len()) {
                if rows[at].counterexample.is_none() && rows[at].cells[column].needs_search() {
                    progress(&rows);
                    self.fill(&mut rows[at], column);
                }
            }
        }
        rows
    }

    /// A row with what the rules say about each cell, before any search.
    #[must_use]
    pub fn row(&self, property: Claim) -> Row {
        let lab = self.lab(self.setup.clone());
        let cell = |(column, fault): (usize, &Fault)| {
            let Ruling { guarantee, assumptions, unsearchable } =
                rules::ruling(&lab, &self.goal(property, &self.faults[..=column]));
            Cell { fault: *fault, guarantee, assumptions, unsearchable, runs: None }
        };
        Row { property, cells: self.faults.iter().enumerate().map(cell).collect(), counterexample: None }
    }

    /// Searches one cell of a [`Search::row`], and replaces the row's counterexample by the result. That does not depend on
    /// other cells, so cells can be searched in parallel. A column that does not exist changes nothing.
    pub fn fill(&self, row: &mut Row, column: usize) {
        if let Some(cell) = row.cells.get_mut(column).filter(|_| column < self.faults.len()) {
            let found = self.column(row.property, column, &mut |_| ());
            (cell.runs, row.counterexample) = (Some(found.runs), found.counterexample);
        }
    }
}
