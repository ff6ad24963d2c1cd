//! A worker's reply, which reaches the page as JSON text.

use ringside_report::find::Table;
use serde_json::Value as Json;

#[derive(Debug, PartialEq)]
pub(super) struct Reply {
    /// The cell that was searched; `None` for the first job, which only fetches the blank table.
    pub(super) task: Option<usize>,
    /// A table of just the task's row; without a task, the whole table before any search.
    pub(super) table: Table,
}

impl Reply {
    pub(super) fn to_text(&self) -> String {
        let mut json = self.table.to_json();
        if let Some(task) = self.task {
            json["task"] = task.into();
        }
        json.to_string()
    }

    /// Reads [`Reply::to_text`]. The error is that of `{ error }`, which the scripts send if a job fails, or says that
    /// the text is invalid.
    pub(super) fn parse(text: &str) -> Result<Self, String> {
        let json: Json = serde_json::from_str(text).map_err(|error| error.to_string())?;
        match Table::from_json(&json) {
            Some(table) => Ok(Self { task: json["task"].as_u64().map(|task| task as usize), table }),
            None => Err(json["error"]
                .as_str()
                .unwrap_or("the search sent an invalid result; reload the page")
                .to_owned()),
        }
    }
}
