//! `cargo xtask bench`: runs benchmarks, and writes their tables into `docs/contributing/performance.md`.

use std::fs;
use std::process::Command;

use crate::failure::Failure;
use crate::page;
use crate::steps::run;
use crate::tools::Toolbox;

/// The benchmarks that measure the simulator alone.
const WITHOUT_PAGE: [&str; 4] = ["peers", "growth", "native", "search"];
/// Those that need the page and a browser.
const WITH_PAGE: [&str; 11] = [
    "editor",
    "guarantees",
    "load",
    "manual",
    "small",
    "large",
    "seeks",
    "stills",
    "lessons",
    "traffic",
    "wasm",
];
/// Those that the document leaves out. One that misses a budget belongs there.
const ONLY_PRINTED: [&str; 5] = ["native", "wasm", "search", "manual", "lessons"];
/// The end of a table in the document. `<!-- bench NAME -->` is its beginning.
const END: &str = "<!-- end -->";

/// Runs the benchmarks called `names`, or all, one after another.
///
/// # Errors
/// When a name is unknown, something does not build or run, or the document has no place for a table.
pub(crate) fn measure(tools: &mut Toolbox, names: &[String]) -> Result<(), Failure> {
    let mut all = [&WITHOUT_PAGE[..], &WITH_PAGE].concat();
    if let Some(name) = names.iter().find(|name| !all.contains(&name.as_str())) {
        return Err(Failure::unusable(format!(
            "there is no benchmark {name}; there are: {}",
            all.join(", ")
        )));
    }
    all.retain(|name| names.is_empty() || names.iter().any(|wanted| wanted == name));
    if all.iter().any(|name| WITH_PAGE.contains(name)) {
        page::build(tools)?;
        tools.for_browser()?;
    }
    let document = tools.root().join("docs/contributing/performance.md");
    for name in all {
        let table = table(tools, name)?;
        print!("{table}");
        if ONLY_PRINTED.contains(&name) {
            continue;
        }
        let failed = |error| Failure::at(&document, &error);
        let text = fs::read_to_string(&document).map_err(failed)?;
        let text = with_table(&text, name, table.trim_end())?;
        let text = with_table(&text, "machine", &format!("The machine has {}.", machine()))?;
        fs::write(&document, text).map_err(failed)?;
    }
    Ok(())
}

/// Runs one benchmark, and returns the table that it prints.
fn table(tools: &Toolbox, name: &str) -> Result<String, Failure> {
    let folder = tools.root().join("target");
    let file = folder.join(format!("bench-{name}.md"));
    let failed = |error| Failure::at(&file, &error);
    fs::create_dir_all(&folder).map_err(failed)?;
    run(command(tools, name).stdout(fs::File::create(&file).map_err(failed)?))?;
    fs::read_to_string(&file).map_err(failed)
}

fn command(tools: &Toolbox, name: &str) -> Command {
    let arguments = ["run", "--release", "--locked"];
    if name == "peers" {
        return on_peers(tools, arguments);
    }
    let mut command = tools.cargo(arguments);
    command.args(["--package", "ringside-bench", "--", name]).env("RINGSIDE_DIST", tools.root().join("dist"));
    command
}

/// A Cargo command for the benchmark of peers, which is outside the workspace.
pub(crate) fn on_peers<const N: usize>(tools: &Toolbox, arguments: [&str; N]) -> Command {
    let (root, mut command) = (tools.root(), tools.cargo(arguments));
    // Its folder has the flags that madsim needs.
    command.current_dir(root.join("bench").join("peers"));
    command.arg("--target-dir").arg(root.join("target").join("peers"));
    command
}

/// The cores and the processor; its architecture where the system does not name it.
fn machine() -> String {
    let known = fs::read_to_string("/proc/cpuinfo").unwrap_or_default();
    let model = known.lines().find_map(|line| line.strip_prefix("model name")?.split_once(": "));
    let cores = std::thread::available_parallelism().map_or(1, usize::from);
    format!("{cores} cores, {}", model.map_or(std::env::consts::ARCH, |(_, model)| model))
}

/// The document with a new table of this benchmark.
fn with_table(document: &str, name: &str, table: &str) -> Result<String, Failure> {
    let begin = format!("<!-- bench {name} -->");
    let missing =
        || Failure::failed(format!("docs/contributing/performance.md needs the lines {begin} and {END}"));
    let (before, rest) = document.split_once(&begin).ok_or_else(missing)?;
    let (_, after) = rest.split_once(END).ok_or_else(missing)?;
    Ok(format!("{before}{begin}\n{table}\n{END}{after}"))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_table_replaces_its_own_and_no_other() {
        let document = "a\n<!-- bench one -->\n1\n<!-- end -->\nb\n<!-- bench two -->\n2\n<!-- end -->\n";
        assert_eq!(with_table(document, "one", "7"), Ok(document.replace('1', "7")));
        assert!(with_table(document, "three", "7").is_err());
    }

    #[test]
    fn the_document_has_a_place_for_every_benchmark() {
        for name in
            WITHOUT_PAGE.iter().chain(&WITH_PAGE).chain(&["machine"]).filter(|it| !ONLY_PRINTED.contains(it))
        {
            assert!(
                with_table(include_str!("../../docs/contributing/performance.md"), name, "").is_ok(),
                "{name}"
            );
        }
    }
}
