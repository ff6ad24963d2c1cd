//! Cache busting for the built page. Browsers and hosts cache files, so a script with a fixed name gets the build's version in
//! its URL. `release.json` lists the current names of the other files.

use std::fs;
use std::path::{Path, PathBuf};

use xxhash_rust::xxh3::Xxh3Default;

use crate::failure::Failure;
use crate::folders;

/// The beginning of the names of the glue and the wasm. A hash of the content follows it.
const HASHED: &str = "ringside-web-";

/// Stamps the version on the page in `folder`.
///
/// # Errors
/// When a file of the page is missing.
pub(crate) fn stamp(folder: &Path) -> Result<(), Failure> {
    let files = folders::files(folder)?;
    let version = version(folder, &files)?;
    let names: Vec<&str> = files.iter().filter_map(|file| file.to_str()).collect();
    let fixed: Vec<&str> =
        names.iter().copied().filter(|name| is_script(name) && !name.starts_with(HASHED)).collect();
    for page in names.iter().filter(|name| name.ends_with(".html")) {
        let path = folder.join(page);
        let text = fs::read_to_string(&path).map_err(|error| Failure::at(&path, &error))?;
        let text = with_version(&text, &fixed, &version);
        fs::write(&path, text).map_err(|error| Failure::at(&path, &error))?;
    }
    stamp_modules(folder, &files, &version)?;
    let page = folder.join("index.html");
    let page = fs::read_to_string(&page).map_err(|error| Failure::at(&page, &error))?;
    let path = folder.join("release.json");
    let wasm = folder.join(hashed_name(&names, ".wasm")?);
    let bytes = fs::metadata(&wasm).map_err(|error| Failure::at(&wasm, &error))?.len();
    fs::write(&path, release(&page, &names, &version, bytes)?).map_err(|error| Failure::at(&path, &error))
}

/// Puts the version into the imports of the modules in folders, so that a cache never mixes those of two releases.
fn stamp_modules(folder: &Path, files: &[PathBuf], version: &str) -> Result<(), Failure> {
    let scripts = || files.iter().filter(|file| file.extension().is_some_and(|end| end == "js"));
    for script in scripts() {
        let imports: Vec<String> = scripts().filter_map(|module| import(script, module)).collect();
        let imports: Vec<&str> = imports.iter().map(String::as_str).collect();
        let path = folder.join(script);
        let text = fs::read_to_string(&path).map_err(|error| Failure::at(&path, &error))?;
        fs::write(&path, with_version(&text, &imports, version))
            .map_err(|error| Failure::at(&path, &error))?;
    }
    Ok(())
}

/// The URL by which a script imports a module, if that is in a folder. Folders are one level deep.
fn import(script: &Path, module: &Path) -> Option<String> {
    let (folder, name) = (module.parent()?.file_name()?.to_str()?, module.file_name()?.to_str()?);
    Some(match script.parent()?.to_str()? {
        "" => format!("./{folder}/{name}"),
        own if own == folder => format!("./{name}"),
        _ => format!("../{folder}/{name}"),
    })
}

/// Whether it is a script beside the page.
fn is_script(name: &str) -> bool {
    name.ends_with(".js") && !name.contains('/')
}

/// The text of a page with the version in the URLs of these scripts.
fn with_version(page: &str, scripts: &[&str], version: &str) -> String {
    let mut page = page.to_owned();
    for name in scripts {
        for before in ["\"", "\"./"] {
            page = page.replace(&format!("{before}{name}\""), &format!("{before}{name}?v={version}\""));
        }
    }
    page
}

/// The name of the glue or the wasm, by its `end`.
fn hashed_name<'a>(names: &[&'a str], end: &str) -> Result<&'a str, Failure> {
    let found = names.iter().copied().find(|name| name.starts_with(HASHED) && name.ends_with(end));
    found.ok_or_else(|| Failure::failed(format!("the page has no {HASHED}*{end}")))
}

/// The text of `release.json`: the style sheets in the order of the page, since later ones win. `bytes` is the size of the wasm.
fn release(page: &str, names: &[&str], version: &str, bytes: u64) -> Result<String, Failure> {
    let mut styles: Vec<(usize, String)> = names
        .iter()
        .filter(|name| name.ends_with(".css"))
        .filter_map(|name| Some((page.find(name)?, format!("\"{name}\""))))
        .collect();
    styles.sort();
    let styles: Vec<String> = styles.into_iter().map(|(_, name)| name).collect();
    let mut lines = vec![
        format!("\"version\": \"{version}\""),
        format!("\"glue\": \"{}\"", hashed_name(names, ".js")?),
        format!("\"wasm\": \"{}\"", hashed_name(names, ".wasm")?),
        format!("\"bytes\": {bytes}"),
        format!("\"styles\": [{}]", styles.join(", ")),
    ];
    if names.contains(&"player.js") {
        lines.push(format!("\"player\": \"player.js?v={version}\""));
    }
    Ok(format!("{{\n  {}\n}}\n", lines.join(",\n  ")))
}

/// A hash of the names and contents of all files, as 16 hex digits. It need not be secure: nobody gains by a collision.
fn version(folder: &Path, files: &[PathBuf]) -> Result<String, Failure> {
    let mut all = Vec::new();
    for file in files {
        let path = folder.join(file);
        all.extend(file.to_string_lossy().bytes());
        all.extend(fs::read(&path).map_err(|error| Failure::at(&path, &error))?);
    }
    Ok(format!("{:016x}", hashed(&all)))
}

/// XXH3. A debug wasm has tens of megabytes, and xtask itself is not optimised: `update` is compiled in the library, which is.
pub(crate) fn hashed(bytes: &[u8]) -> u64 {
    let mut hasher = Xxh3Default::new();
    hasher.update(bytes);
    hasher.digest()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn scripts_with_fixed_names_carry_the_version() {
        let page =
            "<script src=\"./boot.js\" data-js=\"./ringside-web-1.js\"></script><script src=\"player.js\">";
        assert_eq!(
            with_version(page, &["boot.js", "player.js"], "7"),
            "<script src=\"./boot.js?v=7\" data-js=\"./ringside-web-1.js\"></script><script src=\"player.js?v=7\">"
        );
    }

    #[test]
    fn modules_in_folders_are_imported_by_relative_urls() {
        let from = |script: &str, module: &str| import(Path::new(script), Path::new(module));
        assert_eq!(from("ringside.js", "embed/files.js").as_deref(), Some("./embed/files.js"));
        assert_eq!(from("embed/live.js", "embed/files.js").as_deref(), Some("./files.js"));
        assert_eq!(from("editor/index.js", "embed/files.js").as_deref(), Some("../embed/files.js"));
        assert_eq!(from("judges.js", "worker.js"), None);
    }

    #[test]
    fn a_release_names_what_changes_its_name() {
        let page = "<link href=\"./time-3.css\"><link href=\"./style-2.css\">";
        let names = ["boot.js", "ringside-web-1.js", "ringside-web-1_bg.wasm", "style-2.css", "time-3.css"];
        let expected = "{\n  \"version\": \"7\",\n  \"glue\": \"ringside-web-1.js\",\n  \"wasm\": \"ringside-web-1_bg.wasm\",\n  \
                        \"bytes\": 9,\n  \"styles\": [\"time-3.css\", \"style-2.css\"]\n}\n";
        assert_eq!(release(page, &names, "7", 9), Ok(expected.to_owned()));
        let with_player = release(page, &[&names[..], &["player.js"]].concat(), "7", 9).expect("it is whole");
        assert!(with_player.contains("\"player\": \"player.js?v=7\""), "{with_player}");
        assert!(release(page, &names[..2], "7", 9).is_err(), "a page without its wasm is none");
    }
}
