//! A small handbook in the source form of a documentation tool, with the snippets of `docs/guides/embedding.md` in it.

use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

use ringside_tests::browser::{Site, dist, root};

use super::tools::install_player;

/// The snippets' placeholder for the URL of the hosted page.
const PLAYER: &str = "https://example.org/ringside/";
/// The projects' placeholder for the URL of the handbook.
const HANDBOOK: &str = "https://example.org/handbook/";

/// The snippets' example of a base path.
const BASE: &str = "\"/handbook/\"";

/// A handbook and two servers: one for it, and one for the player.
pub(crate) struct Project {
    /// Where the tool finds its input.
    pub(crate) source: PathBuf,
    /// Where the tool writes the pages.
    pub(crate) out: PathBuf,
    /// The pages.
    pub(crate) site: Site,
    /// The page of Ringside, on a host of its own.
    pub(crate) player: Site,
    /// Its section of the manual.
    pub(crate) heading: &'static str,
}

impl Project {
    /// Writes the project of `tests/hosts/NAME/`, with the snippets that `docs/guides/embedding.md` has under `heading`.
    pub(crate) fn new(name: &str, heading: &'static str) -> Self {
        // Below the tool, where Node.js looks for packages.
        let folder = root().join("target").join("hosts").join(name).join("handbook");
        let (source, out) = (folder.join("source"), folder.join("out"));
        // What an earlier run has left is not part of this one.
        let _ = fs::remove_dir_all(&folder);
        let (site, player) = (Site::start(&out, &[]), Site::start(&dist(), &[]));
        let project = Self { source, out, site, player, heading };
        project.copy(&root().join("tests").join("hosts").join(name), Path::new(""));
        let snippets = snippets(&manual("guides/embedding.md"), heading);
        assert!(!snippets.is_empty(), "docs/guides/embedding.md has files under {heading:?}");
        for (file, text) in snippets {
            project.add(Path::new(&file), &text);
        }
        project
    }

    /// Appends the manual's example of a fence to a Markdown file.
    pub(crate) fn with_fence(self, file: &str) -> Self {
        let (_, fence) = snippets(&manual("guides/embedding.md"), "Write a fence").remove(0);
        self.add(Path::new(file), &fence);
        self
    }

    /// Installs the npm package, runs the manual's commands for this tool, and checks the documents.
    pub(crate) fn with_package(self) -> Self {
        let executable = install_player(&self.source);
        let guide = manual("guides/embedding.md");
        let commands: Vec<&str> = section(&guide, self.heading)
            .filter_map(|line| line.strip_prefix("npx --no -- ringside-player "))
            .collect();
        assert_eq!(!commands.is_empty(), self.has_stills(), "the command under {:?} is run", self.heading);
        for arguments in commands {
            self.run(Command::new(&executable).args(arguments.split(' ')));
        }
        self.run(Command::new(&executable).args(["check", "."]));
        self
    }

    /// Whether the manual's recipe for this tool copies the site, which it always does with stills.
    pub(crate) fn has_stills(&self) -> bool {
        section(&manual("guides/embedding.md"), self.heading)
            .any(|line| line.contains("ringside-player copy"))
    }

    /// Serves the source itself: pages that no tool has to build.
    pub(crate) fn as_it_is(&self) {
        fs::rename(&self.source, &self.out).expect("both lie in one folder");
    }

    /// Runs a program in the folder of the source, which has to succeed.
    pub(crate) fn run(&self, command: &mut Command) {
        run(command.current_dir(&self.source));
    }

    fn copy(&self, from: &Path, inside: &Path) {
        for entry in fs::read_dir(from.join(inside)).expect("a folder").map(|entry| entry.expect("an entry"))
        {
            let inside = inside.join(entry.file_name());
            if entry.path().is_dir() {
                self.copy(from, &inside);
            } else {
                self.add(&inside, &read(&entry.path()));
            }
        }
    }

    /// Appends text to a file, with the URLs of the two servers filled in.
    fn add(&self, file: &Path, text: &str) {
        let file = self.source.join(file);
        let before = fs::read_to_string(&file).unwrap_or_default();
        let text = text.replace(PLAYER, &self.player.url("")).replace(HANDBOOK, &self.site.url(""));
        let text = text.replace(BASE, "\"/some/where/\"");
        fs::create_dir_all(file.parent().expect("a file lies in a folder")).expect("a folder to write to");
        fs::write(&file, before + &text).unwrap_or_else(|error| panic!("{}: {error}", file.display()));
    }
}

/// The text of a page of `docs/`.
pub(crate) fn manual(page: &str) -> String {
    read(&root().join("docs").join(page))
}

/// The lines between a heading and the next one.
fn section<'a>(doc: &'a str, heading: &'a str) -> impl Iterator<Item = &'a str> {
    let start = doc.lines().skip_while(move |line| line.trim_start_matches('#').trim() != heading);
    start.skip(1).take_while(|line| !line.starts_with("##"))
}

/// The blocks of code under a heading that have the name of a file in front: the name, and the text.
pub(crate) fn snippets(doc: &str, heading: &str) -> Vec<(String, String)> {
    let mut lines = section(doc, heading);
    let mut found = Vec::new();
    let mut file = None;
    while let Some(line) = lines.next() {
        if let Some(name) = line.strip_circumfix('`', "`:") {
            file = Some(name.to_owned());
        } else if line.starts_with("```") {
            let fence: String = line.chars().take_while(|&c| c == '`').collect();
            let text: String =
                lines.by_ref().take_while(|line| *line != fence).map(|line| format!("{line}\n")).collect();
            found.extend(file.take().map(|file| (file, text)));
        }
    }
    found
}

/// Runs a command that has to succeed, and returns its standard output.
pub(crate) fn run(command: &mut Command) -> String {
    let output = command.output().unwrap_or_else(|error| panic!("cannot run {command:?}: {error}"));
    let said = [output.stdout, output.stderr].map(String::from_utf8_lossy_owned);
    assert!(output.status.success(), "{command:?}: {}\n{}", output.status, said.join("\n"));
    said[0].clone()
}

fn read(file: &Path) -> String {
    fs::read_to_string(file).unwrap_or_else(|error| panic!("{}: {error}", file.display()))
}

#[test]
fn snippets_are_the_blocks_behind_the_name_of_a_file() {
    let doc = "## Tool\n\n`a/b.md`:\n\n````markdown\nText\n```toml\nx\n```\n````\n\n```sh\nrun\n```\n\n## Next\n\n`c`:\n\n```\ny\n```\n";
    assert_eq!(snippets(doc, "Tool"), [("a/b.md".to_owned(), "Text\n```toml\nx\n```\n".to_owned())]);
    assert_eq!(snippets(doc, "Next"), [("c".to_owned(), "y\n".to_owned())]);
}
