//! Stored files and links give the runs that they gave. Each line in `links/` has a name, a digest and a link.

use ringside_sim::scenario::builtin;
use ringside_sim::share::link::FileLink;
use ringside_sim::{Placed, Recording, ScenarioFile};
use std::fs;
use std::path::Path;

/// A line in `links/`.
struct Pin {
    name: &'static str,
    digest: &'static str,
    link: &'static str,
}

fn pins(lines: &'static str, count: usize) -> impl Iterator<Item = Pin> {
    assert_eq!(lines.lines().count(), count);
    lines.lines().map(|line| {
        let [name, digest, link] = line.split(' ').collect::<Vec<_>>()[..] else { panic!("{line}") };
        Pin { name, digest, link }
    })
}

impl Pin {
    /// Opens the link, and checks the digest of its run.
    fn open(&self) -> FileLink {
        let link = FileLink::parse(self.link).unwrap_or_else(|error| panic!("{}: {error}", self.name));
        assert_eq!(digest(&link.file, &link.acts), self.digest, "the link of {}", self.name);
        link
    }

    /// The generated file of this name.
    fn file(&self) -> ScenarioFile {
        let path = Path::new(env!("CARGO_MANIFEST_DIR")).join(format!("stored/files/{}.toml", self.name));
        let text = fs::read_to_string(path).expect("each line has its file");
        ScenarioFile::parse(&text).unwrap_or_else(|error| panic!("{}.toml:{error}", self.name))
    }

    /// The built-in scenario of this name.
    fn built_in(&self) -> ScenarioFile {
        ScenarioFile::parse(builtin(self.name).expect("it is still built in")).expect("it is valid")
    }
}

fn digest(file: &ScenarioFile, acts: &[Placed]) -> String {
    let mut run = Recording::open(file.clone(), acts.to_vec());
    run.run_to_end();
    format!("{:016x}", run.digest())
}

#[test]
fn a_file_keeps_its_digest() {
    for pin in pins(include_str!("links/files.txt"), 100) {
        assert_eq!(digest(&pin.file(), &[]), pin.digest, "{}.toml", pin.name);
    }
}

#[test]
fn a_link_holds_its_whole_file_and_is_written_as_it_was() {
    for pin in pins(include_str!("links/files.txt"), 100) {
        assert_eq!(pin.open().file, pin.file(), "{}.toml", pin.name);
        assert_eq!(FileLink::to(pin.file()).to_text(), pin.link, "{}.toml", pin.name);
    }
}

#[test]
fn a_short_link_opens_its_built_in_scenario_and_is_written_as_it_was() {
    for pin in pins(include_str!("links/built-in.txt"), 62) {
        assert_eq!(pin.open().file, pin.built_in(), "{}", pin.name);
        assert_eq!(FileLink::to(pin.built_in()).to_text(), pin.link, "{}", pin.name);
    }
}

#[test]
fn a_short_link_keeps_its_changes_its_manual_action_and_its_place() {
    for pin in pins(include_str!("links/changed.txt"), 12) {
        let link = pin.open();
        assert_ne!(link.file.setup().seed, pin.built_in().setup().seed, "{}", pin.name);
        assert!(link.acts.len() == 1 && link.place.is_some(), "{}", pin.name);
        assert_eq!(link.to_text(), pin.link, "{}", pin.name);
    }
}

#[test]
fn a_link_that_names_a_view_in_its_bytes_opens() {
    for pin in pins(include_str!("links/with-view.txt"), 6) {
        assert_eq!(pin.open().file, pin.built_in(), "{}", pin.name);
    }
}
