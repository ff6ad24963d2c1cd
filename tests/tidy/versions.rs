//! A release has one number, wherever that is written.

use serde_json::Value;

use super::{read, root};

#[test]
fn the_crates_the_npm_package_and_the_changelog_have_one_version() {
    let text = |file: &str| read(&root().join(file));
    let after =
        |text: &str, start: &str| Some(text.split_once(start)?.1.split(['"', ' ', '\n']).next()?.to_owned());
    let mut found = vec![("CHANGELOG.md", after(&text("CHANGELOG.md"), "\n## "))];
    for (file, pointer) in [
        ("web/package/package.json", "/version"),
        ("web/package/package-lock.json", "/version"),
        ("web/package/package-lock.json", "/packages//version"),
    ] {
        let json: Value = serde_json::from_str(&text(file)).expect("it is JSON");
        found.push((file, json.pointer(pointer).and_then(Value::as_str).map(str::to_owned)));
    }
    for file in ["Cargo.lock", "bench/peers/Cargo.lock", "tests/fuzz/Cargo.lock"] {
        for name in ["ringside-core", "ringside-sim"] {
            found.push((file, after(&text(file), &format!("name = \"{name}\"\nversion = \""))));
        }
    }
    for line in
        text("Cargo.toml").lines().filter(|line| line.starts_with("ringside-") && line.contains("version"))
    {
        found.push(("Cargo.toml", after(line, "version = \"")));
    }
    found.retain(|(_, version)| version.as_deref() != Some(env!("CARGO_PKG_VERSION")));
    assert_eq!(found, [], "these differ from the version of the workspace");
}
