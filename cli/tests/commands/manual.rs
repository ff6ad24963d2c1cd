//! The commands of the README and the tour, with the files that these name.

use crate::{command, stdout};
use std::fs;
use std::path::Path;

const ROOT: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/..");

fn page(path: &str) -> String {
    fs::read_to_string(Path::new(ROOT).join(path)).expect("the manual has this page").replace('\r', "")
}

fn block<'a>(page: &'a str, language: &str) -> &'a str {
    let (_, rest) = page.split_once(&format!("```{language}\n")).expect(language);
    rest.split_once("```").expect("the block ends").0
}

#[test]
#[ignore = "slow: cargo xtask test --only native"]
fn the_commands_of_the_readme_and_of_the_page_on_export_succeed() {
    let folder = Path::new(env!("CARGO_TARGET_TMPDIR")).join("manual");
    fs::create_dir_all(&folder).unwrap();
    let readme = page("README.md");
    let export = page("docs/tour/export.md");
    fs::write(folder.join("put.toml"), block(&export, "ringside")).unwrap();
    let in_table = readme.lines().filter_map(|row| row.strip_suffix("` |")?.rsplit_once("`ringside "));
    let in_blocks = export.lines().filter_map(|line| line.strip_prefix("ringside render "));
    let lines: Vec<String> = in_table
        .map(|(_, line)| line.to_owned())
        .chain(in_blocks.map(|rest| format!("render {rest}")))
        .collect();
    assert_eq!(lines.len(), 9);
    for line in lines {
        let in_clone =
            |word: &str| if word.starts_with("docs/") { format!("{ROOT}/{word}") } else { word.to_owned() };
        let output = command(&[]).args(line.split(' ').map(in_clone)).current_dir(&folder).output().unwrap();
        assert!(output.status.success(), "{line}: {output:?}");
    }
}

#[test]
fn the_tour_sizes_a_cluster_as_ring_does() {
    let page = page("docs/tour/capacity.md");
    let file = block(&page, "toml");
    let shown = block(&page, "console").split("…\n").nth(1).unwrap();
    assert!(stdout(&["ring", "-"], file).contains(shown));
    let limit = |nodes: &u32| {
        let report =
            stdout(&["ring", "-", "--json"], &file.replace("nodes = 12", &format!("nodes = {nodes}")));
        let report: serde_json::Value = serde_json::from_str(&report).unwrap();
        report["saturation"]["puts_per_second"].as_f64().unwrap()
    };
    let needed = [12_000.0, 15_000.0].map(|rate| (12..20).find(|nodes| limit(nodes) > rate).unwrap());
    assert_eq!(needed, [14, 17]);
    assert!(page.contains("which here takes 14.") && page.contains("Here that takes 17."));
}

#[test]
#[ignore = "slow: cargo xtask test --only native"]
fn a_crash_overloads_the_smaller_cluster_of_the_tour_and_not_the_larger_one() {
    let page = page("docs/tour/capacity.md");
    let (_, section) = page.split_once("### Testing the result").unwrap();
    let report = |file: &str| stdout(&["run", "-", "--memory", "4"], file);
    let file = block(section, "toml");
    assert!(report(file).contains(block(section, "console").split("…\n").nth(1).unwrap()));
    assert!(!report(&file.replace("nodes = 14", "nodes = 17")).contains("Overload"));
}

#[test]
fn the_step_of_the_guide_to_importing_leaves_the_put_a_coordinator() {
    let cluster = stdout(&["import", "-"], &page("docs/nodetool-status.txt"));
    let report =
        stdout(&["run", "-"], &format!("{cluster}{}", block(&page("docs/guides/import.md"), "toml")));
    assert!(report.contains("unavailable: 1 of 2 acks"), "{report}");
}
