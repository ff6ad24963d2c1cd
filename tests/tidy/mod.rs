//! House rules that no compiler checks: dependencies between packages, file length, and markers of unfinished work.

mod layers;
mod lists;
mod released;
mod settings;
mod styles;
mod versions;

use std::fs;
use std::path::{Path, PathBuf};

/// Which of the [`WATCHED`] packages each package may depend on. The arrows of `ARCHITECTURE.md`:
/// core ← sim ← scene and report ← player ← web and cli; gif stands alone.
const ARROWS: [(&str, &[&str]); 9] = [
    ("core", &[]),
    ("sim", &["ringside-core"]),
    ("scene", &["ringside-core", "ringside-sim"]),
    (
        "web",
        &[
            "ringside-core",
            "ringside-sim",
            "ringside-scene",
            "ringside-report",
            "ringside-player",
            "yew",
            "web-sys",
            "js-sys",
            "wasm-bindgen",
        ],
    ),
    ("report", &["ringside-core", "ringside-sim"]),
    ("cli", &["ringside-core", "ringside-sim", "ringside-scene", "ringside-report", "ringside-player"]),
    ("gif", &["wasm-bindgen"]),
    ("player", &["ringside-core", "ringside-sim", "ringside-scene"]),
    ("xtask", &[]),
];
/// Our own packages and those that use browser APIs. Other dependencies are unrestricted.
const WATCHED: [&str; 11] = [
    "ringside-core",
    "ringside-sim",
    "ringside-scene",
    "ringside-report",
    "ringside-player",
    "ringside-web",
    "ringside",
    "yew",
    "web-sys",
    "js-sys",
    "wasm-bindgen",
];
/// Lines of a Rust file.
const LONGEST: usize = 600;
/// What is not part of the project.
const SKIPPED: [&str; 5] = [".git", "target", "dist", "screenshots", "node_modules"];

#[test]
fn packages_know_only_those_below_them() {
    let mut wrong = Vec::new();
    for (package, allowed) in ARROWS {
        let folder = root().join(package);
        for name in dependencies(&read(&folder.join("Cargo.toml"))) {
            if WATCHED.contains(&name.as_str()) && !allowed.contains(&name.as_str()) {
                wrong.push(format!("{package}/Cargo.toml depends on {name}"));
            }
        }
        for file in files(&folder.join("src")).filter(|file| is_rust(file)) {
            for (number, line) in read(&file).lines().enumerate() {
                // A package's own program uses its own library.
                let own = format!("ringside-{package}");
                let known = WATCHED.iter().filter(|name| !allowed.contains(name) && **name != own);
                for name in known.filter(|name| uses(line, name)) {
                    let file = file.strip_prefix(root()).expect("it is inside").display();
                    wrong.push(format!("{file}:{}: uses {name}", number + 1));
                }
            }
        }
    }
    assert_eq!(wrong, Vec::<String>::new());
}

#[test]
fn no_rust_file_is_too_long_to_read() {
    let long: Vec<_> = files(&root())
        .filter(|file| is_rust(file))
        .map(|file| (read(&file).lines().count(), file))
        .filter(|(lines, _)| *lines > LONGEST)
        .collect();
    assert_eq!(long, Vec::<(usize, PathBuf)>::new(), "at most {LONGEST} lines");
}

#[test]
fn nothing_unfinished_or_private_is_left_in_the_text() {
    // Written in two halves, so that this file may be searched, too.
    let banned = [concat!("TO", "DO"), concat!("FIX", "ME"), concat!("/wo", "rk/"), concat!("sha", "red/")];
    let mut found = Vec::new();
    for file in files(&root()) {
        // Files that are not text are pictures.
        let Ok(text) = fs::read_to_string(&file) else { continue };
        for (number, line) in text.lines().enumerate() {
            for word in banned.iter().filter(|word| line.contains(**word)) {
                found.push(format!("{}:{}: {word}", file.display(), number + 1));
            }
        }
    }
    assert_eq!(found, Vec::<String>::new());
}

/// Firefox before 128 and Safari before 17.4 drop a `content` that has an alternative text.
#[test]
fn generated_content_has_a_plain_fallback() {
    let is_style =
        |file: &PathBuf| file.extension().is_some_and(|it| it == "css" || it == "js" || it == "html");
    let mut checked = 0;
    for file in files(&root()).filter(is_style) {
        let text = read(&file);
        let declarations: Vec<&str> = text.split([';', '{', '}']).map(str::trim).collect();
        for pair in declarations.windows(2).filter(|pair| pair[1].starts_with("content:")) {
            if let Some((plain, _)) = pair[1].split_once(" / ") {
                assert!(pair[0].ends_with(plain), "{}: before {}", file.display(), pair[1]);
                checked += 1;
            }
        }
    }
    assert!(checked > 0, "the declarations are found");
}

/// The name is not published, so a registry could answer with anyone's code.
#[test]
fn no_documented_command_installs_the_player_from_a_registry() {
    let is_manual =
        |file: &PathBuf| file.extension().is_some_and(|it| it == "md") && !file.ends_with("CHANGELOG.md");
    for file in files(&root()).filter(is_manual) {
        let text = read(&file).replace("npx --no -- ringside-player", "");
        for (before, _) in text.lines().filter_map(|line| line.split_once(" ringside-player")) {
            let fetches = ["npx", "npm ", "dlx", "bunx", "yarn add"].iter().any(|tool| before.contains(tool));
            assert!(!fetches, "{}: {before} ringside-player", file.display());
        }
    }
}

#[test]
fn every_crate_that_can_be_packaged_has_the_licence_texts() {
    let is_packaged = |package: &&str| !read(&root().join(package).join("Cargo.toml")).contains("\npublish");
    let packaged: Vec<&str> = ARROWS.iter().map(|(package, _)| *package).filter(is_packaged).collect();
    assert_eq!(packaged.len(), 7, "{packaged:?}");
    for package in packaged {
        for name in ["LICENSE-MIT", "LICENSE-APACHE"] {
            assert_eq!(read(&root().join(package).join(name)), read(&root().join(name)), "{package}/{name}");
        }
    }
}

#[test]
fn wasm_bindgen_is_pinned() {
    let manifest = read(&root().join("Cargo.toml"));
    let version = manifest
        .lines()
        .find_map(|line| line.strip_prefix("wasm-bindgen = \""))
        .and_then(|rest| rest.strip_suffix('"'))
        .expect("the workspace names a version of wasm-bindgen");
    let exact = version.strip_prefix('=').expect("its command line only works with the very same version");
    let lock = read(&root().join("Cargo.lock"));
    assert!(lock.contains(&format!("name = \"wasm-bindgen\"\nversion = \"{exact}\"\n")), "{exact} is locked");
}

#[test]
fn the_rules_can_fail() {
    let manifest = "[package]\nname = \"x\"\n[dependencies]\nyew = \"1\"\nserde.workspace = true\n\
                    [dependencies.web-sys]\nversion = \"1\"\n[dev-dependencies]\njs-sys = { path = \"\" }\n[lints]\na = 1\n";
    assert_eq!(dependencies(manifest), ["yew", "serde", "web-sys", "js-sys"]);
    assert!(uses("use ringside_sim::World;", "ringside-sim"));
    assert!(uses("    web_sys::window()", "web-sys"));
    assert!(!uses("use ringside_simple::World;", "ringside-sim"));
    assert!(!uses("/// See `ringside_sim::World`.", "ringside-sim"));
}

/// The names of all dependencies in the text of a manifest, those for tests and for one target included.
fn dependencies(manifest: &str) -> Vec<String> {
    let mut names = Vec::new();
    let mut inside = false;
    for line in manifest.lines().map(str::trim) {
        if let Some(section) = line.strip_circumfix('[', ']') {
            inside = section.ends_with("dependencies");
            if let Some((table, name)) = section.rsplit_once('.')
                && table.ends_with("dependencies")
            {
                names.push(name.to_owned());
            }
        } else if inside && let Some((name, _)) = line.split_once(['.', ' ', '=']) {
            names.push(name.trim_matches('"').to_owned());
        }
    }
    names
}

/// Whether a line of code names a path into the package `name`.
fn uses(line: &str, name: &str) -> bool {
    let code = line.trim_start();
    !code.starts_with("//")
        && code.split(|c: char| !c.is_alphanumeric() && c != '_').any(|word| word == name.replace('-', "_"))
        && code.contains(&format!("{}::", name.replace('-', "_")))
}

fn is_rust(file: &Path) -> bool {
    file.extension().is_some_and(|extension| extension == "rs")
}

fn root() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).parent().expect("tests/ lies in the root").to_owned()
}

fn read(file: &Path) -> String {
    fs::read_to_string(file).unwrap_or_else(|error| panic!("{}: {error}", file.display()))
}

/// All files below a folder that are part of the project, in a fixed order.
fn files(folder: &Path) -> impl Iterator<Item = PathBuf> {
    let mut waiting = vec![folder.to_owned()];
    let mut found = Vec::new();
    while let Some(folder) = waiting.pop() {
        let entries = fs::read_dir(&folder).unwrap_or_else(|error| panic!("{}: {error}", folder.display()));
        for entry in entries.filter_map(Result::ok) {
            let path = entry.path();
            if SKIPPED.iter().any(|name| entry.file_name() == *name) {
                continue;
            }
            if entry.file_type().is_ok_and(|kind| kind.is_dir()) {
                waiting.push(path);
            } else {
                found.push(path);
            }
        }
    }
    found.sort();
    found.into_iter()
}
