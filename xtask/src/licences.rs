//! The licences of the packages that are compiled into the page, as a file beside it.
//!
//! Hosting the page distributes these packages, and most licences require their text to be included. Cargo lists the packages
//! and their source folders; the texts are the packages' own files.

use std::collections::BTreeMap;
use std::fmt::Write;
use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

use cargo_metadata::MetadataCommand;

use crate::failure::Failure;
use crate::tools::Toolbox;

/// The file beside `index.html`.
const FILE: &str = "licences.txt";
/// The notices of Rust's standard library, which is in every wasm: its name beside `index.html`, and in the toolchain.
const OF_RUST: (&str, &str) = ("licences-rust.html", "share/doc/rust/COPYRIGHT-library.html");
/// The prefixes of licence file names, in lower case.
const NAMES: [&str; 6] = ["license", "licence", "copying", "copyright", "notice", "unlicense"];

/// A package in the page: its name and version, and what it says of its licence.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
struct Package {
    name: String,
    version: String,
    licence: String,
    repository: String,
}

/// Writes the licences of all that the packages `roots` depend on for `target` into `dist`.
///
/// # Errors
/// When Cargo cannot list the packages, or a file cannot be read or written.
pub(crate) fn write(tools: &Toolbox, roots: &[&str], target: &str, dist: &Path) -> Result<(), Failure> {
    let mut tree = tools.cargo(["tree", "--locked", "--target", target, "--format", "{p}|{l}|{r}"]);
    tree.args(["--edges", "normal,no-proc-macro", "--prefix", "none", "--no-dedupe"]);
    let mut packages = listed(&ask(tree.args(roots.iter().map(|root| format!("--package={root}"))))?);
    packages.sort();
    packages.dedup();
    let all = ["metadata", "--locked", "--format-version", "1", "--filter-platform", target];
    let sources = sources(&ask(&mut tools.cargo(all))?)?;
    let toolchain = ask(Command::new("rustc").args(["--print", "sysroot"]))?;
    let of_rust = fs::read(Path::new(toolchain.trim()).join(OF_RUST.1)).ok();
    let mut text = introduction(of_rust.is_some());
    text.push_str(&notices_of(&packages, &sources, tools.root())?);
    save(&dist.join(FILE), text.as_bytes())?;
    of_rust.map_or(Ok(()), |notices| save(&dist.join(OF_RUST.0), &notices))
}

/// The packages that `cargo tree` lists, without our own: in its output, these have a folder after their version.
fn listed(tree: &str) -> Vec<Package> {
    let package = |line: &str| {
        let mut fields = line.split('|');
        let mut words = fields.next()?.split(' ');
        let (name, version) = (words.next()?, words.next()?.strip_prefix('v')?);
        let ours = words.next().is_some_and(|word| word.starts_with('('));
        let mut field = || fields.next().unwrap_or_default().to_owned();
        let (licence, repository) = (field(), field());
        (!ours).then(|| Package { name: name.to_owned(), version: version.to_owned(), licence, repository })
    };
    tree.lines().filter_map(package).collect()
}

/// Where a package is, and who wrote it.
struct Source {
    folder: PathBuf,
    authors: Vec<String>,
}

/// The sources of all packages in the output of `cargo metadata`, by name and version.
fn sources(json: &str) -> Result<BTreeMap<(String, String), Source>, Failure> {
    let metadata = MetadataCommand::parse(json).map_err(|error| Failure::failed(error.to_string()))?;
    let source = |package: cargo_metadata::Package| {
        let source = Source { folder: package.manifest_path.parent()?.into(), authors: package.authors };
        Some(((package.name.to_string(), package.version.to_string()), source))
    };
    Ok(metadata.packages.into_iter().filter_map(source).collect())
}

/// The text above the list.
fn introduction(with_rust: bool) -> String {
    let rust = if with_rust {
        format!("The notices of that library are in {}.", OF_RUST.0)
    } else {
        "The notices of that library come with its source, https://github.com/rust-lang/rust.".to_owned()
    };
    format!(
        "Ringside is licensed under MIT or Apache-2.0, at your choice.\n\n\
         This build also contains Rust's standard library, under MIT or Apache-2.0, and the packages below. {rust}\n\n"
    )
}

/// The list of packages, then the text of each licence file once, with the packages that have it.
fn notices_of(
    packages: &[Package],
    sources: &BTreeMap<(String, String), Source>,
    root: &Path,
) -> Result<String, Failure> {
    let mut list = String::new();
    let mut texts: Vec<(String, Vec<String>)> = Vec::new();
    add(&mut texts, "Ringside", files(root)?);
    for package in packages {
        let Package { name, version, licence, repository } = package;
        let Source { folder, authors } = sources.get(&(name.clone(), version.clone())).ok_or_else(|| {
            Failure::failed(format!(
                "{name} {version} is in the page, but Cargo does not say where its source is"
            ))
        })?;
        let files = [files(folder)?, asset_licences(folder)?].concat();
        let mut line = format!("{name} {version}: {licence}");
        if files.is_empty() {
            let by =
                authors.iter().filter_map(|author| author.split(" <").next()).collect::<Vec<_>>().join(", ");
            let by = if by.is_empty() { String::new() } else { format!(", by {by}") };
            line = format!("{line}{by}; its package has no licence file");
        }
        let _ = writeln!(list, "{line}. {repository}");
        add(&mut texts, &format!("{name} {version}"), files);
    }
    for (text, names) in texts {
        let _ = write!(list, "\n{}\n{}\n\n{}\n", "-".repeat(80), names.join(", "), text.trim_matches('\n'));
    }
    Ok(list)
}

/// Adds the licence files of `name`. Texts that differ in white space alone are the same.
fn add(texts: &mut Vec<(String, Vec<String>)>, name: &str, files: Vec<String>) {
    for file in files {
        let same = |known: &str| known.split_whitespace().eq(file.split_whitespace());
        match texts.iter_mut().find(|(known, _)| same(known)) {
            // A package may bring one text twice.
            Some((_, names)) if names.last().is_some_and(|last| last == name) => {}
            Some((_, names)) => names.push(name.to_owned()),
            None => texts.push((file, vec![name.to_owned()])),
        }
    }
}

/// The texts of the licence files in a folder, by the order of their names.
fn files(folder: &Path) -> Result<Vec<String>, Failure> {
    let entries = fs::read_dir(folder).map_err(|error| Failure::at(folder, &error))?;
    let mut paths: Vec<_> = entries.filter_map(Result::ok).map(|entry| entry.path()).collect();
    paths.retain(|path| {
        let name = path.file_name().unwrap_or_default().to_string_lossy().to_lowercase();
        path.is_file() && NAMES.iter().any(|known| name.starts_with(known))
    });
    paths.sort();
    paths.iter().map(|path| read(path)).collect()
}

/// The licences in `assets/*/` of a package. The font of the command line has its own there.
fn asset_licences(package: &Path) -> Result<Vec<String>, Failure> {
    let assets = package.join("assets");
    if !assets.is_dir() {
        return Ok(Vec::new());
    }
    let entries = fs::read_dir(&assets).map_err(|error| Failure::at(&assets, &error))?;
    let mut folders: Vec<_> =
        entries.flatten().map(|entry| entry.path()).filter(|path| path.is_dir()).collect();
    folders.sort();
    Ok(folders.iter().map(|folder| files(folder)).collect::<Result<Vec<_>, _>>()?.concat())
}

/// The output of a command that has to succeed.
fn ask(command: &mut Command) -> Result<String, Failure> {
    let program = command.get_program().to_string_lossy().into_owned();
    let output =
        command.output().map_err(|error| Failure::unusable(format!("cannot run {program}: {error}")))?;
    if output.status.success() {
        return Ok(String::from_utf8_lossy_owned(output.stdout));
    }
    let said = String::from_utf8_lossy(&output.stderr);
    Err(Failure::failed(format!("{program} does not tell the packages of the page: {}", said.trim())))
}

fn read(path: &Path) -> Result<String, Failure> {
    fs::read(path).map(String::from_utf8_lossy_owned).map_err(|error| Failure::at(path, &error))
}

fn save(path: &Path, bytes: &[u8]) -> Result<(), Failure> {
    fs::write(path, bytes).map_err(|error| Failure::at(path, &error))
}

#[cfg(test)]
mod tests {
    use super::*;

    /// A folder of its own for one test, removed when dropped.
    struct Folder(PathBuf);

    impl Folder {
        fn with(name: &str, files: &[(&str, &str)]) -> Self {
            let folder = std::env::temp_dir().join(format!("ringside-{name}-{}", std::process::id()));
            for (file, text) in files {
                let file = folder.join(file);
                fs::create_dir_all(file.parent().expect("it lies in a folder")).expect("a folder");
                fs::write(file, text).expect("a file");
            }
            Self(folder)
        }
    }

    impl Drop for Folder {
        fn drop(&mut self) {
            let _ = fs::remove_dir_all(&self.0);
        }
    }

    fn package(name: &str) -> Package {
        let [version, licence, repository] = ["1.0.0", "MIT", "https://example.org"].map(str::to_owned);
        Package { name: name.to_owned(), version, licence, repository }
    }

    #[test]
    fn our_own_packages_and_repeated_ones_are_not_listed() {
        let tree = "ringside-web v0.1.0 (/some/where)|MIT|\nyew v1.0.0|MIT|https://example.org\n\nserde v1.0.0 (*)|MIT|";
        assert_eq!(listed(tree), [package("yew")]);
    }

    #[test]
    fn each_text_stands_once_and_a_missing_one_is_said() {
        let folder = Folder::with(
            "licences",
            &[
                ("LICENSE-MIT", "ours"),
                ("one/LICENSE", "May be\nused."),
                ("one/assets/font/LICENSE", "Of the font."),
                ("two/COPYING.md", "May be used.\n"),
                ("two/LICENSE", "May be used."),
                ("bare/README.md", "No licence."),
            ],
        );
        let sources = BTreeMap::from(["one", "two", "bare"].map(|name| {
            let authors = vec!["Ada <a@example.org>".to_owned(), "Bob".to_owned()];
            ((name.to_owned(), "1.0.0".to_owned()), Source { folder: folder.0.join(name), authors })
        }));
        let packages = ["bare", "one", "two"].map(package);
        let text = notices_of(&packages, &sources, &folder.0).expect("all is there");
        assert!(text.contains("\none 1.0.0, two 1.0.0\n\nMay be\nused.\n"), "{text}");
        assert!(
            text.contains(
                "bare 1.0.0: MIT, by Ada, Bob; its package has no licence file. https://example.org"
            ),
            "{text}"
        );
        assert!(text.contains("\none 1.0.0\n\nOf the font.\n"), "{text}");
        assert!(!text.contains("No licence."), "{text}");
        let failure = notices_of(&[package("strange")], &sources, &folder.0).expect_err("nobody knows it");
        assert!(failure.message.starts_with("strange 1.0.0 is in the page"), "{}", failure.message);
    }
}
