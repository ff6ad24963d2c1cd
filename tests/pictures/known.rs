//! The known faults of layout, and the kinds of sentence without a rule. Each has a list in `known/`, so that a new one fails a test.

use std::collections::BTreeSet;
use std::fs;
use std::path::{Path, PathBuf};

/// The beginnings of sentences that enumerate messages or a tally, in hundreds of combinations. Each family is listed once.
const FAMILIES: [&str; 6] =
    ["‹node› to …", "‹client› to …", "‹client›, …", "Tally of …", "In the tally, …", "Not described: …"];

/// A figure with faults of layout.
pub(super) struct Illegible {
    /// Its story, moment, view and width.
    pub(super) figure: String,
    pub(super) faults: Vec<String>,
    /// Its scenario, to draw it again.
    pub(super) place: String,
}

impl Illegible {
    fn lines(&self) -> impl Iterator<Item = String> {
        self.faults.iter().map(|fault| format!("{}: {fault}", self.figure))
    }

    pub(super) fn report(&self) -> String {
        format!("illegible: {}: {} {}", self.figure, self.faults.join("; "), self.place)
    }
}

/// Fails unless `found` has exactly the faults of `known/NAME.txt`. With `RINGSIDE_WRITE`, it first removes what no longer occurs.
pub(super) fn assert_listed(name: &str, found: &[Illegible]) {
    let path = path_of(name);
    let current: BTreeSet<String> = found.iter().flat_map(Illegible::lines).collect();
    let differences = differences(&read(&path, |line| current.contains(line)), found);
    assert!(
        differences.is_empty(),
        "{}\nFix the new faults. Then RINGSIDE_WRITE=1 removes the fixed ones from {}",
        differences.join("\n"),
        path.display()
    );
}

/// Fails if `found` has a fault that `known/NAME.txt` lacks. This is for a test that draws only some figures of that list.
pub(super) fn assert_none_new(name: &str, found: &[Illegible]) {
    let list = fs::read_to_string(path_of(name)).expect("the list exists");
    let new = unlisted(&list.lines().collect(), found);
    assert!(new.is_empty(), "{}", new.join("\n"));
}

/// Fails unless `known/unchecked.txt` has exactly these kinds of sentence. With `RINGSIDE_WRITE`, it first removes what no longer occurs.
pub(super) fn assert_unchecked(kinds: &BTreeSet<&str>) {
    let family =
        |kind: &str| FAMILIES.into_iter().find(|family| kind.starts_with(family.trim_end_matches('…')));
    let kinds: &BTreeSet<&str> = &kinds.iter().map(|kind| family(kind).unwrap_or(kind)).collect();
    let path = path_of("unchecked");
    let list = read(&path, |line| kinds.contains(line));
    let known: BTreeSet<&str> = list.lines().collect();
    let new: Vec<_> = kinds.difference(&known).collect();
    assert!(new.is_empty(), "write a rule for each new kind of sentence: {new:#?}");
    let gone: Vec<_> = known.difference(kinds).collect();
    assert!(gone.is_empty(), "remove these lines from {}: {gone:#?}", path.display());
}

/// Reads a list. With `RINGSIDE_WRITE`, the file keeps only the lines that still occur. It never gains one.
fn read(path: &Path, occurs: impl Fn(&str) -> bool) -> String {
    let list = fs::read_to_string(path).expect("the list exists");
    if std::env::var_os("RINGSIDE_WRITE").is_none() {
        return list;
    }
    let kept: String = list.lines().filter(|line| occurs(line)).flat_map(|line| [line, "\n"]).collect();
    fs::write(path, &kept).expect("the list can be written");
    kept
}

fn path_of(name: &str) -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join(format!("pictures/known/{name}.txt"))
}

fn unlisted(known: &BTreeSet<&str>, found: &[Illegible]) -> Vec<String> {
    let new = found.iter().filter(|figure| figure.lines().any(|line| !known.contains(line.as_str())));
    new.map(Illegible::report).collect()
}

/// The figures with a fault that the list lacks, and the lines of the list that no longer hold.
fn differences(list: &str, found: &[Illegible]) -> Vec<String> {
    let known: BTreeSet<&str> = list.lines().collect();
    let current: BTreeSet<String> = found.iter().flat_map(Illegible::lines).collect();
    let fixed = known.iter().filter(|line| !current.contains(**line));
    unlisted(&known, found).into_iter().chain(fixed.map(|line| format!("fixed: {line}"))).collect()
}

#[test]
fn a_new_fault_and_a_fixed_one_are_both_noticed() {
    let figure = |faults: &[&str]| Illegible {
        figure: "seed 1".to_owned(),
        faults: faults.iter().map(ToString::to_string).collect(),
        place: "here".to_owned(),
    };
    let list = "seed 1: cut\r\n";
    assert_eq!(differences(list, &[figure(&["cut"])]), [""; 0]);
    assert_eq!(differences(list, &[figure(&["cut", "small"])]), ["illegible: seed 1: cut; small here"]);
    assert_eq!(differences(list, &[]), ["fixed: seed 1: cut"]);
}
