//! Finds the rows of `nodetool status` among prompts, quote marks, log prefixes and notes.
//!
//! Columns are recognised by their content, since pasting rarely keeps their alignment. A *row* has a status or an IP address,
//! and then two adjacent columns. A row that cannot be read is an error, and so is a shortened one: skipping it would drop a node.
//! Any other line is a heading, a header or prose.

mod cells;
mod line;
mod markup;

use crate::model::setup::Setup;
use crate::support::names::MAX_NAME;
use crate::support::spelling::ScenarioError;
use crate::support::spelling::read::Read;
use crate::support::spelling::text::{quoted, same_word};
use cells::{
    after_load, bare, can_be_in_name, columns, ends_in_other_name, is_code, is_full_uuid, is_ip, is_masked,
    is_printed_code, is_share, is_uuid, share, without_fraction,
};
use line::{Column, Line};
use markup::Markup;

pub(super) const EXAMPLE: &str = "\"UN 192.0.2.1 1.2 GiB 16 50.0% HOST-ID rack1\"";

const KEEP_ONE: &str = "keep one output of nodetool status";

/// The datacenter of the rows whose table has no name.
const UNNAMED: &str = "datacenter1";

const NO_HEADING: &str = "this row has no heading, so its datacenter is unknown; paste the whole output of nodetool status, or \
                          write \"Datacenter: NAME\" above the rows of each datacenter";

const RIAK: &str = "this lists the members of a Riak cluster, and only nodetool status can be imported; write a scenario \
                    with preset = \"riak\" and your number of nodes in [cluster]";

const DESCRIBERING: &str = "this is the output of nodetool describering, which does not say which nodes are up; use that of nodetool status";

/// 100 % in the unit of [`Row::owns`].
pub(super) const WHOLE: u32 = 10_000;
/// The longest host name that DNS allows, in bytes.
const MAX_ADDRESS: usize = 253;

/// One node's row in the output of `nodetool status`.
pub(super) struct Row {
    pub(super) line: u32,
    /// Status and state, such as `UN`.
    pub(super) code: String,
    pub(super) address: String,
    pub(super) tokens: Option<u32>,
    /// Its ownership in hundredths of a percent.
    pub(super) owns: Option<u32>,
    /// Whether the header calls the ownership effective; `None` without a header.
    pub(super) effective: Option<bool>,
    pub(super) datacenter: String,
    /// Whether no heading named its datacenter.
    pub(super) unplaced: bool,
    /// Whether the last words of its rack were taken for a note.
    pub(super) is_annotated: bool,
    /// The node's rack; empty if the column is missing.
    pub(super) rack: String,
    /// Its host ID, which may be shortened; empty if that is missing or masked.
    pub(super) host_id: String,
    /// Whether it ends in a word that was skipped, but could be its rack.
    pub(super) ends_in_other_name: bool,
    /// The column that its header has after Rack, as that of `dsetool status` does.
    pub(super) further_column: Option<String>,
}

impl Row {
    pub(super) fn is_up(&self) -> bool {
        // A stopped node still gossips, but serves nothing.
        self.code.starts_with('U') && !self.code.ends_with('S')
    }

    pub(super) fn is_joining(&self) -> bool {
        self.code.ends_with('J')
    }

    /// A node without tokens holds no data, unless the Owns column says that it does.
    pub(super) fn is_tokenless(&self) -> bool {
        self.tokens == Some(0) && self.owns.unwrap_or(0) == 0
    }

    /// Whether it can be a replica now.
    pub(super) fn is_on_ring(&self) -> bool {
        !self.is_joining() && !self.is_tokenless()
    }
}

#[derive(Default)]
struct Reader {
    rows: Vec<Row>,
    datacenter: String,
    /// Whether the last heading has no name. The rows below such a heading may have no rack, either.
    is_unnamed: bool,
    /// Whether a row has followed the last heading.
    has_rows: bool,
    /// Whether the previous line was a header or a row.
    is_in_table: bool,
    /// The number of words before the status in the last row, such as those of a log's prefix.
    prefix: usize,
    /// Whether a datacenter's heading or a table's header has been read. `grep` drops both, and with them the datacenters.
    has_heading: bool,
    /// Whether a header has announced the Rack column.
    has_racks: bool,
    /// The column after Rack in the last header.
    further_column: Option<String>,
    /// Whether the last header has `Owns (effective)`.
    effective: Option<bool>,
    /// The line at which a second output of the command begins, and the error for any row below that line.
    second_output: Option<(u32, String)>,
    /// Whether this is a log that names the command on every line.
    command_in_prefix: bool,
    /// The first line that looks like the output of another command, and the error to report if the text has no rows.
    other_command: Option<(u32, &'static str)>,
}

/// All nodes in the text, in order.
pub(super) fn rows(text: &str) -> Read<Vec<Row>> {
    let mut reader = Reader::default();
    let markup = Markup::of(text);
    for (number, line) in (1..).zip(text.lines()) {
        // A JSON log holds the whole output in one line.
        let plain = markup.strip(&line.replace("\\r", "").replace("\\n", "\n"));
        for part in plain.replace("center:", "center: ").replace(" %", "%").trim().split('\n') {
            let line = Line::of(part);
            let before = reader.rows.len();
            reader.line(number, &line).map_err(|message| at_line(number, message))?;
            reader.check_source(number, &line.words, reader.rows.len() > before)?;
        }
    }
    refuse_repeated_table(&reader.rows)?;
    remove_annotations(&mut reader.rows);
    match reader.other_command {
        Some((line, message)) if reader.rows.is_empty() => Err(at_line(line, message.to_owned())),
        Some(_) | None => Ok(reader.rows),
    }
}

/// Refuses a table that was pasted twice, which only the host IDs show if the addresses are masked. A single ID that repeats may
/// be a placeholder, and a joining node may have the ID of the node that it replaces.
fn refuse_repeated_table(rows: &[Row]) -> Read<()> {
    let mut seen: Vec<&Row> = Vec::new();
    let mut first_repeat = None;
    for row in rows.iter().filter(|row| !row.is_joining() && is_full_uuid(&row.host_id)) {
        let has_same_id = |other: &Row| other.host_id.eq_ignore_ascii_case(&row.host_id);
        if let Some(earlier) = seen.iter().find(|other| has_same_id(other)) {
            let (original, repeat) = *first_repeat.get_or_insert((*earlier, row));
            if !has_same_id(repeat) {
                let message = format!(
                    "this row repeats the host ID of line {}, and another ID repeats too; {KEEP_ONE}",
                    original.line
                );
                return Err(at_line(repeat.line, message));
            }
        }
        seen.push(row);
    }
    Ok(())
}

/// Shortens a rack such as `r1 DOWN`, which one row has, to the rack `r1` of other rows. A rack of its own would make the cluster
/// seem to survive more than it does.
fn remove_annotations(rows: &mut [Row]) {
    for index in 0..rows.len() {
        let Row { rack, datacenter, .. } = &rows[index];
        let racks = || rows.iter().filter(|row| row.datacenter == *datacenter).map(|row| &row.rack);
        let is_beginning =
            |other: &&String| rack.strip_prefix(*other).is_some_and(|rest| rest.starts_with(' '));
        if let Some(shorter) = racks().find(is_beginning)
            && racks().filter(|other| *other == rack).count() == 1
        {
            rows[index].rack = shorter.clone();
            rows[index].is_annotated = true;
        }
    }
}

pub(super) fn at_line(line: u32, message: String) -> ScenarioError {
    ScenarioError { place: Some((line, 1)), message }
}

fn is_command(words: &[&str]) -> bool {
    let mut rest = words.iter().skip_while(|word| bare(word) != "nodetool");
    rest.any(|word| bare(word) == "status")
}

/// Splits at white space, quotes and table borders.
pub(super) fn words(line: &str) -> Vec<&str> {
    Line::of(line).words
}

/// The index of the status that an address and a load follow, in a row whose adjacent columns begin at the word `columns`.
fn readable_status(line: &Line<'_>, columns: usize) -> Result<usize, String> {
    let words = &line.words;
    let mut statuses = (0..columns).filter(|at| is_code(words[*at]));
    let has_load = |at: &usize| is_code(words[*at]) && line.end_of(Column::Load, at + 2).is_some();
    let has_further_row = line.status_from(columns).is_some_and(|next| line.columns_from(next).is_some());
    if has_further_row || (0..words.len()).filter(has_load).nth(1).is_some() {
        return Err("this line has several nodes; paste the output with its line breaks".to_owned());
    }
    statuses.clone().find(has_load).ok_or_else(|| {
        match statuses.clone().find(|at| is_printed_code(words[*at])).or_else(|| statuses.next()) {
            Some(status) => unreadable(line, status),
            None => without_status(words[columns - 1]),
        }
    })
}

fn without_status(address: &str) -> String {
    format!("the row of {} does not begin with a status such as UN or DN", quoted(address))
}

/// What is wrong with a row that is no node. Its status is the word at index `status`, and is not the last.
fn unreadable(line: &Line<'_>, status: usize) -> String {
    let words = &line.words[status..];
    let why = match after_load(&words[2..]) {
        Some(rest) => columns(line.text, rest).err().unwrap_or_else(|| "is incomplete".to_owned()),
        None if is_ip(words[1]) => "has no load with a unit".to_owned(),
        None => {
            let end = (2..words.len()).find(|at| after_load(&words[*at..]).is_some()).unwrap_or(words.len());
            return format!(
                "the row {} cannot be read; write its address as one word, and its load as a size or ?: {EXAMPLE}",
                quoted(&words[..end].join(" "))
            );
        }
    };
    format!("the row of {} {why}; expected {EXAMPLE}", quoted(words[1]))
}

impl Reader {
    fn line(&mut self, number: u32, line: &Line<'_>) -> Result<(), String> {
        let was_in_table = std::mem::take(&mut self.is_in_table);
        if let Some(columns) = line.row() {
            self.has_rows = true;
            self.is_in_table = true;
            let status = readable_status(line, columns)?;
            self.prefix = status;
            let rest = after_load(&line.words[status + 2..]).unwrap_or_default();
            return self.row(number, line.text, bare(line.words[status]), line.words[status + 1], rest);
        }
        self.heading(number, &line.words, was_in_table)?;
        self.refuse_shortened_row(line, was_in_table)
    }

    /// Reads the heading of a datacenter or the header of a table, if the line is one.
    fn heading(&mut self, line: u32, words: &[&str], was_in_table: bool) -> Result<(), String> {
        let has = |name: &str| words.iter().any(|word| same_word(word, name));
        let is_header_of_nodetool = has("address") && has("load") && has("owns");
        // Other tools, such as `dsetool status`, have no column Owns.
        let is_header =
            words.windows(2).any(|pair| same_word(pair[0], "address") && same_word(pair[1], "load"));
        if is_header {
            let next = words.iter().skip_while(|word| !same_word(word, "rack")).nth(1);
            self.further_column = next.filter(|word| can_be_in_name(word)).map(|word| (*word).to_owned());
        }
        let label = words.iter().position(|word| word.ends_with(':') && same_word(bare(word), "datacenter"));
        if let Some(at) = label {
            self.begin_datacenter(line, &words[at + 1..]);
            return Ok(());
        }
        if is_header || is_header_of_nodetool {
            self.begin_table(line);
        }
        if is_header_of_nodetool {
            if has("state") && has("token") {
                return Err("this is the output of nodetool ring; use that of nodetool status".to_owned());
            }
            self.is_in_table = true;
            self.has_racks = has("rack");
            self.effective = Some(words.iter().any(|word| same_word(bare(word), "effective")));
        } else if was_in_table && !self.has_rows && words.last() == Some(&"Rack") {
            // The header is wrapped, and so the rows probably are.
            (self.has_racks, self.is_in_table) = (true, true);
        } else if !self.has_rows && !words.iter().any(|word| word.contains(char::is_alphanumeric)) {
            // A paste may have an empty line after every line.
            self.is_in_table = was_in_table;
        }
        Ok(())
    }

    /// Reads the heading of a datacenter. `words` are those after its label.
    fn begin_datacenter(&mut self, line: u32, words: &[&str]) {
        let is_name = |word: &&&str| word.starts_with(char::is_alphanumeric) && !word.ends_with(':');
        self.datacenter = words[..words.iter().take_while(is_name).count()].join(" ").replace('*', "");
        self.is_unnamed = self.datacenter.is_empty();
        self.has_heading = true;
        self.has_rows = false;
        if self.rows.iter().any(|row| row.datacenter == self.datacenter_of_rows()) {
            let error = if self.is_unnamed {
                "this heading has no name; write \"Datacenter: NAME\"".to_owned()
            } else {
                format!("the heading of datacenter {} repeats; {KEEP_ONE}", quoted(&self.datacenter))
            };
            self.second_output = Some((line, error));
        }
    }

    fn begin_table(&mut self, line: u32) {
        self.has_heading = true;
        if self.has_rows {
            let error =
                format!("this table has no heading; write \"Datacenter: NAME\" above it, or {KEEP_ONE}");
            self.second_output.get_or_insert((line, error));
        }
    }

    fn datacenter_of_rows(&self) -> &str {
        if self.datacenter.is_empty() { UNNAMED } else { &self.datacenter }
    }

    /// Refuses a line that has too few columns for a row, but lists a new node. A note may mention one that is listed above it.
    fn refuse_shortened_row(&self, line: &Line<'_>, is_in_table: bool) -> Result<(), String> {
        let words = &line.words;
        let is_new = |word: &str| is_masked(word) || self.row_of(word.trim_end_matches(['.', ':'])).is_none();
        let is_new_ip = |word: &str| is_ip(word) && self.row_of(word.trim_end_matches(['.', ':'])).is_none();
        let has_begun = !self.datacenter.is_empty() || !self.rows.is_empty();
        if let Some(at) =
            words.windows(2).position(|pair| has_begun && is_code(pair[0]) && is_new_ip(pair[1]))
        {
            return Err(unreadable(line, at));
        }
        let has_load = |at: &usize| is_new_ip(words[*at]) && line.end_of(Column::Load, at + 1).is_some();
        if let Some(at) = (0..words.len()).find(has_load).filter(|_| is_in_table) {
            return Err(without_status(words[at]));
        }
        let status = words.windows(2).position(|pair| is_printed_code(pair[0]));
        let Some(at) = status.filter(|at| is_new(words[at + 1])) else { return Ok(()) };
        let address = words[at + 1];
        let has_gap = line.has_gap_after(at);
        let mut later = (at + 1..words.len()).filter(|it| words[*it] != "?" || *it == at + 2);
        let end =
            later.find_map(|it| line.end_of(Column::Load, it).or_else(|| line.end_of(Column::HostId, it)));
        let is_aligned =
            at == self.prefix || !words[..at].iter().any(|word| word.contains(char::is_alphanumeric));
        if end.is_some_and(|end| has_gap || is_aligned && (is_in_table || end == words.len())) {
            return Err(unreadable(line, at));
        }
        let is_host =
            address.starts_with(char::is_alphabetic) && address.contains(|it: char| it.is_ascii_digit());
        if (is_host || is_masked(address)) && (has_begun && has_gap || is_in_table && at + 2 == words.len()) {
            return Err(format!("the row of {} is incomplete; expected {EXAMPLE}", quoted(address)));
        }
        Ok(())
    }

    /// Notices a line that shows the text to be something other than one output of `nodetool status`.
    fn check_source(&mut self, line: u32, words: &[&str], is_row: bool) -> Read<()> {
        let has = |name: &str| words.iter().any(|word| same_word(word, name));
        if is_row {
            if let Some((line, error)) = &self.second_output {
                return Err(at_line(*line, error.clone()));
            }
            if !self.has_heading {
                return Err(at_line(line, NO_HEADING.to_owned()));
            }
            self.command_in_prefix = is_command(words);
        } else if is_command(words) && !self.rows.is_empty() && !self.command_in_prefix {
            self.second_output.get_or_insert((line, format!("a second output begins here; {KEEP_ONE}")));
        } else if has("ring") && has("pending") || has("valid") && words.iter().any(|word| word.contains('@'))
        {
            self.other_command.get_or_insert((line, RIAK));
        } else if words.iter().any(|word| word.contains("TokenRange(")) {
            self.other_command.get_or_insert((line, DESCRIBERING));
        }
        Ok(())
    }

    fn row_of(&self, address: &str) -> Option<&Row> {
        self.rows.iter().find(|row| row.address == address)
    }

    fn row(&mut self, line: u32, text: &str, code: &str, address: &str, rest: &[&str]) -> Result<(), String> {
        let wrong = |why: &str| format!("the row of {} {why}", quoted(address));
        let (tokens, rack) =
            columns(text, rest).map_err(|why| wrong(&format!("{why}; expected {EXAMPLE}")))?;
        let rack = if self.further_column.is_some() { without_fraction(&rack).to_owned() } else { rack };
        if rack.is_empty() && self.has_racks && !self.is_unnamed {
            return Err(wrong("has no rack; put each node on one line that ends with its rack"));
        }
        let address = match self.row_of(address) {
            None => address.replace('#', "x"),
            Some(_) if is_masked(address) => {
                format!("{address}-{}", self.rows.len() + 1)
            }
            Some(first) => {
                return Err(wrong(&format!(
                    "repeats line {}; give each node its own address, and {KEEP_ONE}",
                    first.line
                )));
            }
        };
        for (name, most) in [(&address, MAX_ADDRESS), (&rack, MAX_NAME), (&self.datacenter, MAX_NAME)] {
            if name.len() > most {
                return Err(wrong(&format!("has a name of more than {most} bytes; shorten it")));
            }
        }
        if self.rows.len() == Setup::MAX_NODES as usize {
            return Err(wrong("exceeds the limit of 1,024 nodes"));
        }
        let owns = rest.iter().take(2).filter(|word| is_share(word)).find_map(|word| share(word));
        let host_id = rest.iter().take(3).find(|word| is_uuid(word)).copied().unwrap_or_default();
        let unplaced = self.datacenter.is_empty();
        let datacenter = self.datacenter_of_rows().to_owned();
        self.rows.push(Row {
            line,
            code: code.to_ascii_uppercase(),
            address,
            tokens,
            owns,
            effective: self.effective,
            datacenter,
            unplaced,
            is_annotated: false,
            host_id: host_id.to_owned(),
            ends_in_other_name: ends_in_other_name(rest, &rack),
            further_column: self.further_column.clone(),
            rack,
        });
        Ok(())
    }
}
