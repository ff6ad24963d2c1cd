//! Reading the values of options, with errors that name the option and its bounds.

use crate::failure::Failure;
use clap::builder::{OsStringValueParser, TypedValueParser};
use ringside_sim::Recording;
use std::ops::RangeInclusive;
use std::path::PathBuf;
use std::thread::available_parallelism;

/// The limit of `--jobs`, above the core count of any machine.
const MAX_JOBS: u32 = 1_024;

#[derive(Debug, clap::Args)]
pub(crate) struct Jobs {
    /// Threads; the result does not depend on them [default: all cores]
    #[arg(long, value_name = "N", value_parser = number("--jobs", 1..=MAX_JOBS))]
    jobs: Option<u32>,
}

impl Jobs {
    pub(crate) fn count(&self) -> u32 {
        self.jobs.unwrap_or_else(|| {
            available_parallelism().map_or(1, |cores| cores.get().min(MAX_JOBS as usize) as u32)
        })
    }
}

#[derive(Debug, clap::Args)]
pub(crate) struct Memory {
    /// Memory limit in GiB, 0.01 to 1024; a run that reaches it is incomplete [default: 0.75]
    #[arg(long, value_name = "GIB", value_parser = memory)]
    memory: Option<u64>,
}

impl Memory {
    pub(crate) fn bytes(&self) -> u64 {
        self.memory.unwrap_or(Recording::ROOM)
    }
}

/// Parses the value of `option`: a whole number within `bounds`.
pub(crate) fn number(
    option: &'static str,
    bounds: RangeInclusive<u32>,
) -> impl TypedValueParser<Value = u32> {
    move |given: &str| {
        given.parse().ok().filter(|number| bounds.contains(number)).ok_or_else(|| {
            let (given, least, most) = (given.escape_debug(), bounds.start(), bounds.end());
            Failure::usage(format!("{option} {given} is not a whole number from {least} to {most}"))
        })
    }
}

/// The values of a repeated option as one list; `None` if the option is absent.
pub(crate) fn joined(values: &[String]) -> Option<String> {
    (!values.is_empty()).then(|| values.join(","))
}

/// As [`joined`], for a list of `NAME=VALUE` that may begin with a value for all names. Of those values, the last wins.
pub(crate) fn joined_by_name(values: &[String]) -> Option<String> {
    let mut for_all = None;
    let mut named = Vec::new();
    for value in values {
        let mut items = value.split(',').peekable();
        for_all = items.next_if(|first| !first.contains(['=', ':'])).or(for_all);
        named.extend(items);
    }
    (!values.is_empty()).then(|| Vec::from_iter(for_all.into_iter().chain(named)).join(","))
}

/// Any path. An empty one is left to the command, which explains it like any other that cannot be opened.
pub(crate) fn path() -> impl TypedValueParser<Value = PathBuf> {
    OsStringValueParser::new().map(PathBuf::from)
}

/// The value of `--memory`, given in GiB, as bytes.
fn memory(given: &str) -> Result<u64, Failure> {
    let gib = given.parse::<f64>().ok().filter(|gib| (0.01..=1024.0).contains(gib));
    gib.map(|gib| (gib * f64::from(1 << 30)) as u64).ok_or_else(|| {
        let given = given.escape_debug();
        Failure::usage(format!(
            "--memory {given} is not a number of GiB from 0.01 to 1024, such as 0.75 or 4"
        ))
    })
}

/// The value of `--seed`.
pub(crate) fn seed(given: &str) -> Result<u64, Failure> {
    given.parse().map_err(|_| {
        Failure::usage(format!(
            "--seed {} is not a whole number from 0 to {}",
            given.escape_debug(),
            u64::MAX
        ))
    })
}
