//! Stored files and links give the runs that they gave. Each line in `links/` has a name, a digest and a link.
//!
//! `corrected.txt` has a second line for each file whose defaults were corrected after its first link was made.

use ringside_core::RuleSet;
use ringside_sim::scenario::builtin;
use ringside_sim::share::link::FileLink;
use ringside_sim::{Act, Capacity, ClientRouting, Placed, Recording, ScenarioFile, WorkloadRole};
use std::fs;
use std::path::Path;

/// A line in `links/`.
#[derive(Clone, Copy)]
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

    /// The line that holds for the file today.
    fn current(self) -> Self {
        pins(include_str!("links/corrected.txt"), 18).find(|pin| pin.name == self.name).unwrap_or(self)
    }

    /// Checks that this line's link holds its file as it was meant then, and that the current link holds it as it is meant now.
    fn assert_holds_its_file(self) {
        let (file, first, current) = (self.file(), self.open(), self.current());
        assert_eq!(first.to_text(), self.link, "{}", self.name);
        assert_eq!(FileLink::to(file.clone()).to_text(), current.link, "{}", self.name);
        let linked = current.open().file;
        assert!(linked == file || linked == file.with_named_vias(), "{}", self.name);
        if current.link != self.link {
            let has_routing = self.text().contains("client_routing");
            let as_meant = file.with_named_vias().edited(|scenario| {
                scenario.setup.config.rules = RuleSet::Dynamo;
                if !has_routing {
                    scenario.setup.client_routing = ClientRouting::Any;
                }
            });
            assert_eq!(first.file, as_meant, "{}", self.name);
        }
    }

    /// The text of the built-in scenario or the generated file of this name.
    fn text(&self) -> String {
        let path = Path::new(env!("CARGO_MANIFEST_DIR")).join(format!("stored/files/{}.toml", self.name));
        builtin(self.name)
            .map_or_else(|| fs::read_to_string(path).expect("each line has its file"), str::to_owned)
    }

    fn file(&self) -> ScenarioFile {
        ScenarioFile::parse(&self.text()).unwrap_or_else(|error| panic!("{}.toml:{error}", self.name))
    }
}

fn digest(file: &ScenarioFile, acts: &[Placed]) -> String {
    let mut run = Recording::open(file.clone(), acts.to_vec());
    run.run_to_end();
    format!("{:016x}", run.digest())
}

#[test]
fn a_file_keeps_its_digest() {
    for pin in pins(include_str!("links/files.txt"), 101) {
        assert_eq!(digest(&pin.file(), &[]), pin.current().digest, "{}.toml", pin.name);
    }
}

#[test]
fn a_link_holds_its_whole_file_and_is_written_as_it_was() {
    for pin in pins(include_str!("links/files.txt"), 101) {
        pin.assert_holds_its_file();
    }
}

#[test]
fn a_short_link_opens_its_built_in_scenario_and_is_written_as_it_was() {
    for pin in pins(include_str!("links/built-in.txt"), 62) {
        pin.assert_holds_its_file();
    }
}

#[test]
fn a_short_link_keeps_its_changes_its_manual_action_and_its_place() {
    for pin in pins(include_str!("links/changed.txt"), 12) {
        let link = pin.open();
        assert_ne!(link.file.setup().seed, pin.file().setup().seed, "{}", pin.name);
        assert!(link.acts.len() == 1 && link.place.is_some(), "{}", pin.name);
        assert_eq!(link.to_text(), pin.link, "{}", pin.name);
    }
}

#[test]
fn a_link_keeps_the_capacity_the_rates_and_the_extension_of_its_traffic() {
    for pin in pins(include_str!("links/traffic.txt"), 1) {
        let link = pin.open();
        let role =
            |placed: &Placed| if let Act::Workload(load) = placed.act { Some(load.role) } else { None };
        let roles: Vec<_> = link.acts.iter().filter_map(role).collect();
        assert_eq!(
            roles,
            [WorkloadRole::Limited(Capacity::of(200)), WorkloadRole::NewRate, WorkloadRole::Extension]
        );
        assert_eq!(link.to_text(), pin.link);
    }
}

#[test]
fn a_link_that_names_a_view_in_its_bytes_opens() {
    for pin in pins(include_str!("links/with-view.txt"), 6) {
        assert_eq!(pin.open().file, pin.file(), "{}", pin.name);
    }
}
