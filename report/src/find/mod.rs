//! The results of a search: what `ringside find` prints, and what the page's workers report.
//!
//! A [`Table`] covers all properties, and a [`Finding`] one. The names of their fields are the keys of `ringside find --json`.

pub(crate) mod json;
#[cfg(test)]
mod tests;

use json::{Field, objects};
use ringside_sim::Claim;
use ringside_sim::explore::find::{self, Search};
use ringside_sim::guarantee::Fault;
use ringside_sim::preset::Store;
use ringside_sim::share::link::FileLink;
use serde_json::Value as Json;

/// The version of the JSON format.
const FORMAT: u64 = 1;

objects! {
    /// Properties by fault class.
    #[derive(Default)]
    pub struct Table {
        /// The runs searched, in all cells.
        pub runs: u64,
        /// A row per property.
        pub properties: Vec<Row>,
    }

    /// One property under each fault class.
    pub struct Row {
        /// The property.
        pub property: Claim,
        /// A cell per class, the mildest first.
        pub cells: Vec<Cell>,
        /// A violation under the mildest class that has one.
        pub counterexample: Option<Counterexample>,
        /// What the search leaves out, as a sentence; only if a cell is [`Status::NoneFound`] or [`Status::NotSearched`].
        pub not_searched: Option<String>,
    }

    /// One property under one fault class and all milder ones.
    pub struct Cell {
        /// The class.
        pub fault: Fault,
        /// What is known.
        pub result: Status,
        /// The runs searched.
        pub runs: u64,
        /// Why the property is guaranteed or why not, as a clause.
        pub why: String,
        /// What a guarantee assumes besides the settings, as clauses.
        pub assumptions: Vec<String>,
    }

    /// The result of a search for one property.
    pub struct Finding {
        /// The property.
        pub property: Claim,
        /// The runs searched.
        pub runs: u64,
        /// Whether the settings guarantee it under all allowed faults.
        pub guaranteed: bool,
        /// Why or why not, as a clause.
        pub why: String,
        /// What the search leaves out, as a sentence; only without a guarantee or a counterexample.
        pub not_searched: Option<String>,
        /// `None` proves nothing.
        pub counterexample: Option<Counterexample>,
    }

    /// A run that violates a property.
    pub struct Counterexample {
        /// The most severe fault class that it needs.
        pub fault: Fault,
        /// The title of its scenario.
        pub title: String,
        /// The number of steps.
        pub steps: u64,
        /// A sentence for each step, with its outcome.
        pub story: Vec<String>,
        /// The checker's explanation.
        pub why: String,
        /// Sentences that say so, if the violation comes from a rule that a preset's store does not share.
        pub difference: Option<String>,
        /// The fragment of its share link.
        pub link: String,
        /// Its scenario file.
        pub scenario: String,
        /// The settings that remove the violation.
        pub remedy: RemedyStatus,
    }

    /// Settings under which the property is guaranteed or, failing that, under which the search finds no violation.
    pub struct Remedy {
        /// One or two lines of `[cluster]`, separated by ", ".
        pub setting: String,
        /// Whether the property is then guaranteed under the counterexample's fault classes.
        pub guaranteed: bool,
        /// What that guarantee assumes, as clauses.
        pub assumptions: Vec<String>,
        /// Without a guarantee: the number of runs in which no violation was found.
        pub runs: u64,
        /// What it costs, as sentences.
        pub cost: String,
        /// If the settings resemble a preset: what an operator of its store does, as a sentence.
        pub advice: Option<String>,
        /// The fragment of a share link to the counterexample's steps with the new settings.
        pub link: String,
    }
}

/// What is known about a cell. The order is from worst to best.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Status {
    /// The row's counterexample needs no worse fault than this cell allows.
    Violated,
    /// It has not been searched yet.
    Pending,
    /// It is not guaranteed, and the search cannot cover it.
    NotSearched,
    /// It is not guaranteed, but the search found no violation.
    NoneFound,
    /// It follows from the settings.
    Guaranteed,
}

/// The state of the search for a counterexample's remedy.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum RemedyStatus {
    /// It has not been searched yet. JSON omits the key.
    Pending,
    /// No change of one or two settings helps. JSON has `null`.
    NoneFound,
    /// This change helps.
    Found(Remedy),
}

/// The assumptions of guaranteed cells, numbered from 1.
#[derive(Debug)]
pub struct Footnotes<'a>(Vec<&'a str>);

impl Table {
    /// The table of these rows. Its remedies are pending until [`Table::add_remedies`].
    #[must_use]
    pub fn of(search: &Search, rows: &[find::Row]) -> Self {
        Self {
            runs: rows.iter().flat_map(|row| &row.cells).filter_map(|cell| cell.runs).sum(),
            properties: rows.iter().map(|row| Row::of(search, row)).collect(),
        }
    }

    /// Searches a remedy for each counterexample of `rows`, which the table was made of. `progress` gets the table before
    /// each search.
    pub fn add_remedies(&mut self, search: &Search, rows: &[find::Row], progress: &mut dyn FnMut(&Self)) {
        for (at, row) in rows.iter().enumerate() {
            let Some(found) = &row.counterexample else { continue };
            progress(self);
            if let Some(Row { counterexample: Some(example), .. }) = self.properties.get_mut(at) {
                example.remedy = RemedyStatus::of(search.remedy(found).as_ref());
            }
        }
    }

    /// The object of `ringside find --json`, without its `warnings`.
    #[must_use]
    pub fn to_json(&self) -> Json {
        with_format(self.write())
    }

    /// Reads [`Table::to_json`], and ignores further keys. `None` if a key is missing or has an invalid value.
    #[must_use]
    pub fn from_json(json: &Json) -> Option<Self> {
        Self::read(Some(json).filter(|json| json["format"].as_u64() == Some(FORMAT)))
    }
}

impl Row {
    fn of(search: &Search, row: &find::Row) -> Self {
        let cells: Vec<_> = row.cells.iter().map(|cell| Cell::of(row, cell)).collect();
        let undecided =
            cells.iter().any(|cell| matches!(cell.result, Status::NoneFound | Status::NotSearched));
        Self {
            property: row.property,
            cells,
            counterexample: row
                .counterexample
                .as_ref()
                .map(|found| Counterexample::of(found, RemedyStatus::Pending)),
            not_searched: search.blind_spot(row.property).filter(|_| undecided),
        }
    }
}

impl Cell {
    fn of(row: &find::Row, cell: &find::Cell) -> Self {
        let result = match cell.runs {
            _ if row.counterexample.as_ref().is_some_and(|found| found.fault <= cell.fault) => {
                Status::Violated
            }
            _ if cell.guarantee.is_ok() => Status::Guaranteed,
            _ if cell.unsearchable.is_some() => Status::NotSearched,
            Some(_) => Status::NoneFound,
            None => Status::Pending,
        };
        let (Ok(why) | Err(why)) = &cell.guarantee;
        let (runs, assumptions) = (cell.runs.unwrap_or(0), cell.assumptions.clone());
        Self { fault: cell.fault, result, runs, why: why.clone(), assumptions }
    }
}

impl Finding {
    /// The result of [`Search::find`], with that of [`Search::remedy`] for its counterexample.
    #[must_use]
    pub fn of(search: &Search, property: Claim, found: &find::Found, remedy: Option<&find::Remedy>) -> Self {
        let counterexample =
            found.counterexample.as_ref().map(|found| Counterexample::of(found, RemedyStatus::of(remedy)));
        let guarantee = search.guarantee(property);
        let guaranteed = guarantee.is_ok();
        let (Ok(why) | Err(why)) = guarantee;
        let not_searched = search.blind_spot(property).filter(|_| counterexample.is_none() && !guaranteed);
        Self { property, runs: found.runs, guaranteed, why, not_searched, counterexample }
    }

    /// The object of `ringside find --break PROPERTY --json`, without its `warnings`.
    #[must_use]
    pub fn to_json(&self) -> Json {
        with_format(self.write())
    }
}

impl Counterexample {
    fn of(found: &find::Counterexample, remedy: RemedyStatus) -> Self {
        Self {
            fault: found.fault,
            title: found.scenario.title.clone(),
            steps: found.scenario.steps.len() as u64,
            story: found.story.clone(),
            why: found.why.clone(),
            difference: found.difference.clone(),
            link: FileLink::to(found.file()).to_text(),
            scenario: found.file().to_toml(),
            remedy,
        }
    }

    /// What the remedy achieves, or why there is none, as sentences. `faults` names the classes that it was checked with.
    /// If the settings resemble the preset of a [`Search::store`], only those of that store were tried, and this says so.
    #[must_use]
    pub fn remedy_effect(&self, faults: &str, store: Option<Store>) -> String {
        match store.filter(|_| self.remedy == RemedyStatus::NoneFound) {
            Some(store) => format!(
                "No setting of {}, nor any two, is known to keep the property under these faults.",
                store.name()
            ),
            None => self.remedy.effect(faults),
        }
    }
}

impl Status {
    const ALL: &[Self] =
        &[Self::Violated, Self::Pending, Self::NotSearched, Self::NoneFound, Self::Guaranteed];

    /// Its name in JSON.
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Self::Violated => "counterexample",
            Self::Pending => "pending",
            Self::NotSearched => "not-searched",
            Self::NoneFound => "none-found",
            Self::Guaranteed => "guaranteed",
        }
    }
}

impl RemedyStatus {
    pub(crate) fn of(remedy: Option<&find::Remedy>) -> Self {
        remedy.map_or(Self::NoneFound, |remedy| {
            Self::Found(Remedy {
                setting: remedy.setting.clone(),
                guaranteed: remedy.guaranteed,
                assumptions: remedy.assumptions.clone(),
                runs: remedy.runs,
                cost: remedy.cost.clone(),
                advice: remedy.advice.clone(),
                link: FileLink::to(remedy.file()).to_text(),
            })
        })
    }

    /// The remedy, if one has been found.
    #[must_use]
    pub const fn found(&self) -> Option<&Remedy> {
        if let Self::Found(remedy) = self { Some(remedy) } else { None }
    }

    /// What the remedy achieves, or why there is none, as sentences. `faults` names the classes that it was checked with.
    #[must_use]
    pub(crate) fn effect(&self, faults: &str) -> String {
        match self {
            Self::Pending => "The search for a remedy comes last.".to_owned(),
            Self::NoneFound => {
                "No change of one or two settings is known to keep the property under these faults."
                    .to_owned()
            }
            Self::Found(Remedy { guaranteed, assumptions, runs, advice, .. }) => {
                let effect = if !guaranteed {
                    format!("This is unproved: no violation was found in {runs} runs {faults}.")
                } else if assumptions.is_empty() {
                    format!("That makes it guaranteed {faults}.")
                } else {
                    format!("That makes it guaranteed {faults}, assuming that {}.", assumptions.join("; "))
                };
                if let Some(advice) = advice { format!("{advice} {effect}") } else { effect }
            }
        }
    }
}

impl<'a> Footnotes<'a> {
    /// The assumptions in these rows, each once, in order of appearance.
    #[must_use]
    pub fn of(rows: &'a [Row]) -> Self {
        let mut distinct = Vec::new();
        for assumption in rows.iter().flat_map(|row| &row.cells).flat_map(|cell| &cell.assumptions) {
            if !distinct.contains(&assumption.as_str()) {
                distinct.push(assumption.as_str());
            }
        }
        Self(distinct)
    }

    /// The assumptions, as clauses. The first is footnote 1.
    #[must_use]
    pub fn assumptions(&self) -> &[&'a str] {
        &self.0
    }

    /// The numbers of the footnotes that any of these cells has: `1,3`.
    #[must_use]
    pub fn numbers(&self, cells: &[Cell]) -> String {
        let applies = |one: &str| cells.iter().any(|cell| cell.assumptions.iter().any(|it| it == one));
        let numbers = (1..).zip(&self.0).filter(|(_, one)| applies(one));
        numbers.map(|(number, _): (u32, _)| number.to_string()).collect::<Vec<_>>().join(",")
    }
}

fn with_format(object: Option<Json>) -> Json {
    let mut object = object.unwrap_or_default();
    json::insert(&mut object, "format", FORMAT.write());
    object
}
