//! `ringside schema`: the keys of scenario files as a JSON Schema, for editors.

use crate::failure::Failure;
use crate::print;
use ringside_report::schema;
use std::process::ExitCode;

pub(crate) const NOTES: &str = "\
Example:
  ringside schema > scenario.schema.json

An editor with Taplo, such as VS Code with Even Better TOML, finds it by the first line of a scenario file:
  #:schema ./scenario.schema.json";

pub(crate) fn run() -> Result<ExitCode, Failure> {
    print(&format!("{:#}\n", schema()))
}
